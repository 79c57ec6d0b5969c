package api

import (
	"encoding/json"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/support/summary"
)

// Version is the apiVersion of all objects.
const Version = "kelvin/v1"

// Meta holds the version and the kind of an object. It is part of every answer.
type Meta struct {
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
}

// Kind returns the Meta for an object of a kind in this version.
func Kind(kind string) Meta { return Meta{Version, kind} }

// List is a list of objects of one kind.
type List[T any] struct {
	Meta
	Index      uint64  `json:"index"`       // of the last log entry that the answer includes
	AgeSeconds float64 `json:"age_seconds"` // maximum age of the answer; 0 from the leader
	Items      []T     `json:"items"`
}

// The states that a user can request for an experiment, see Experiment.Desired.
const (
	Run    = "run"
	Pause  = "pause"
	Cancel = "cancel"
)

// The phases of an experiment, see Experiment.Phase. From Completed on, a phase only changes if a user acts.
const (
	Queued       = "queued"  // waits until it may start
	Waiting      = "waiting" // may start, but does not have enough replicas yet
	Running      = "running"
	Paused       = "paused"
	Completed    = "completed"
	Cancelled    = "cancelled"
	Failed       = "failed"
	Inconsistent = "inconsistent" // a cut violated the conservation laws
	Degraded     = "degraded"     // every copy of a blob of the last cuts is damaged
)

// Final reports whether a phase never changes without a user's action.
func Final(phase string) bool {
	switch phase {
	case Completed, Cancelled, Failed, Inconsistent, Degraded:
		return true
	}
	return false
}

// Submit asks for a new experiment: POST /v1/experiments.
type Submit struct {
	UID             string  `json:"uid,omitempty"`               // 32 random hex digits: another request with the same uid means the same experiment. The client sets it
	Name            string  `json:"name,omitempty"`              // "": the name in the file
	YAML            string  `json:"yaml"`                        // the experiment file
	Dir             string  `json:"dir,omitempty"`               // the folder for its relative paths, on the replicas
	Owner           string  `json:"owner,omitempty"`             // the owner whose quota applies; "": the token's owner. Another owner requires the scope admin
	Replicas        uint32  `json:"replicas,omitempty"`          // maximum number of replicas; 0: one for each shard
	MinReplicas     uint32  `json:"min_replicas,omitempty"`      // number of replicas that it needs to start; 0: 1
	Priority        int32   `json:"priority,omitempty"`          // experiments with a higher priority start first, then older ones
	CutEverySeconds float64 `json:"cut_every_seconds,omitempty"` // 0: the value in the file
	DryRun          bool    `json:"dry_run,omitempty"`           // only check the request, without creating an experiment

	Labels Labels `json:"labels,omitempty"` // at most 32 labels, for finding the experiment

	TimeLimitSeconds float64 `json:"time_limit_seconds,omitempty"` // time with replicas after which it is cancelled; 0: none
	KeepSeconds      float64 `json:"keep_seconds,omitempty"`       // time from its end until it is deleted; 0: the coordinators' default
}

// Experiment is an experiment and its progress.
type Experiment struct {
	Meta
	Name            string    `json:"name"`
	UID             string    `json:"uid"` // unique forever: a name can be used again, a uid never
	Owner           string    `json:"owner"`
	Version         uint64    `json:"version"` // increases with every change; also the ETag
	Created         time.Time `json:"created"`
	Changed         time.Time `json:"changed"`
	Desired         string    `json:"desired"`
	Phase           string    `json:"phase"`
	Message         string    `json:"message,omitempty"` // why it is in this phase
	Priority        int32     `json:"priority"`
	Replicas        uint32    `json:"replicas"` // maximum number of replicas; 0: one for each shard
	MinReplicas     uint32    `json:"min_replicas"`
	LiveReplicas    uint32    `json:"live_replicas"` // replicas that have a lease
	Shards          uint32    `json:"shards"`
	Steps           uint64    `json:"steps"` // in all
	Step            uint64    `json:"step"`  // completed steps; while no driver works on it, those of the last cut
	StepsRedone     uint64    `json:"steps_redone"`
	Loss            *float64  `json:"loss,omitempty"`       // loss of the last record; only while a driver works on it
	LossTrend       *float64  `json:"loss_trend,omitempty"` // mean loss of the last 10 records, minus that of the 10 records before
	Generation      uint64    `json:"generation"`           // 0 before the first generation
	From            *uint64   `json:"from"`                 // step of the cut that the generation started from; null: the start of the training
	CutEverySeconds float64   `json:"cut_every_seconds"`
	LastCut         *CutMark  `json:"last_cut"` // null before the first cut
	Cuts            uint32    `json:"cuts"`     // number of kept cuts
	Bytes           uint64    `json:"bytes"`    // total size of its blobs, each counted once
	Dir             string    `json:"dir,omitempty"`
	YAML            string    `json:"yaml,omitempty"` // the resolved experiment; not in lists and watches

	// Held means that the coordinators have paused it, since it kept failing or losing replicas without progress. Message says more.
	Held bool `json:"held,omitempty"`
	// Restarts is the number of generations in a row that have ended without a new checkpoint; 0 unless it is waiting or running.
	Restarts uint32 `json:"restarts_without_progress,omitempty"`

	// Evaluation is absent before the last step, for a sampling, and if the replicas or the coordinators are of a version that only trains.
	Evaluation *Evaluation `json:"evaluation,omitempty"`

	// Summary has the figures by which `coordinator compare` compares it. It is absent for a sampling.
	Summary *summary.Run `json:"summary,omitempty"`

	Labels Labels `json:"labels,omitempty"`
	Note   string `json:"note,omitempty"` // the last note of a user
	Tags   Tags   `json:"tags,omitempty"` // tags of users, which can change; labels are set at submission and never change

	WorkedSeconds    float64    `json:"worked_seconds"`               // time during which it had replicas
	TimeLimitSeconds float64    `json:"time_limit_seconds,omitempty"` // limit for WorkedSeconds; 0: none
	KeepSeconds      float64    `json:"keep_seconds,omitempty"`       // time from its end until it is deleted; 0: the coordinators' default
	Expires          *time.Time `json:"expires,omitempty"`            // when it will be deleted; null: never automatically, or it has not ended
}

// ShownPhase is the phase as people see it: "evaluating" while a running experiment is evaluated. Phase stays running for programs.
func (e Experiment) ShownPhase() string {
	if e.Phase == Running && e.Evaluation != nil && e.Evaluation.State == Running {
		return "evaluating"
	}
	return e.Phase
}

// Evaluation is the evaluation of a trained model by its replicas. The experiment is running until it has ended.
type Evaluation struct {
	State    string `json:"state"`              // running, completed or failed; a failure does not fail the experiment
	Scans    uint64 `json:"scans"`              // of its ladders that are in a durable checkpoint, while it is running
	Progress string `json:"progress,omitempty"` // the same for people
	Tasks    []int  `json:"tasks,omitempty"`    // that each replica has done in the last generation
	Error    string `json:"error,omitempty"`    // why it has failed

	NLL       *float64 `json:"nll,omitempty"` // of the test rows, in nats and in the units of the data; absent unless it is reliable
	NLLError  *float64 `json:"nll_std_err,omitempty"`
	NLLDoubt  string   `json:"nll_doubt,omitempty"` // why it is not reliable
	LogZ      *float64 `json:"log_z,omitempty"`
	Verdict   string   `json:"verdict,omitempty"`   // about the mixing of its chains
	Fit       string   `json:"fit,omitempty"`       // how the model compares with baselines, and its samples with the data
	Sentences []string `json:"sentences,omitempty"` // the summary and the advice, as the page shows them
}

// CutMark identifies a cut.
type CutMark struct {
	Step uint64    `json:"step"`
	At   time.Time `json:"at"`
}

// Patch changes the settings of an experiment that users can change: PATCH /v1/experiments/{name}. Fields that are nil or "" do not change.
type Patch struct {
	Desired  string  `json:"desired,omitempty"`
	Replicas *uint32 `json:"replicas,omitempty"`
	Priority *int32  `json:"priority,omitempty"`
	Note     *string `json:"note,omitempty"` // replaces the previous note; also possible after the experiment has ended
	Tags     *Tags   `json:"tags,omitempty"` // likewise
	// Set has overrides such as "train.steps=20000", with which a paused, completed, cancelled or failed training continues. Desired must be run.
	Set *[]string `json:"set,omitempty"`

	TimeLimitSeconds *float64 `json:"time_limit_seconds,omitempty"` // can also be set after the end; 0: none
	KeepSeconds      *float64 `json:"keep_seconds,omitempty"`       // can also be set after the end; 0: the coordinators' default
}

// Replica is a replica of an experiment.
type Replica struct {
	Meta
	Name        string    `json:"name"`
	State       string    `json:"state"`  // active, standby or draining
	Shards      []uint32  `json:"shards"` // the shards that it holds
	Lease       uint64    `json:"lease"`  // fencing number
	Incarnation uint64    `json:"incarnation,string"`
	Device      string    `json:"device"`
	Platform    string    `json:"platform"`
	Since       time.Time `json:"since"`
	// Busy is the share of its recent time in which it waited neither for other replicas nor for the coordinator, in [0, 1]; absent if not known.
	Busy *float64 `json:"busy,omitempty"`
	// Process is the id of a process with several cards, of which this replica has one; see [Ask].
	Process string `json:"process,omitempty"`
	// Slow says that the other replicas wait for its card.
	Slow bool `json:"slow,omitempty"`
}

// States of a replica.
const (
	Active   = "active"   // holds shards
	Standby  = "standby"  // has a lease, but no shards
	Draining = "draining" // was asked to leave, or wants to leave
)

// Shard is a shard of an experiment.
type Shard struct {
	Meta
	Shard   uint32 `json:"shard"`
	Replica string `json:"replica"` // "": none
	Group   uint32 `json:"group"`
	Rung    *int   `json:"rung"` // the rung of all its rows; null if it holds whole ladders
	Rows    uint32 `json:"rows"`
}

// Rung is a rung of an experiment's ladder.
type Rung struct {
	Meta
	Rung           uint32   `json:"rung"`
	Beta           float64  `json:"beta"`
	ModelStep      *int     `json:"model_step,omitempty"` // training step of its model, if the rungs are earlier models; −1 for the reference
	StepSize       float64  `json:"step_size"`
	ExplorerAccept *float64 `json:"explorer_accept"` // mean acceptance of its chain steps; null if unknown
	SwapAccept     *float64 `json:"swap_accept"`     // mean acceptance of swaps with the next rung; null for the last rung, or if there was no swap
	SwapAttempts   uint64   `json:"swap_attempts"`
	SwapAccepted   uint64   `json:"swap_accepted"`
}

// Ladder is the ladder of an experiment.
type Ladder struct {
	Meta
	Step          uint64  `json:"step"` // step at which this was the ladder
	Rungs         []Rung  `json:"rungs"`
	Barrier       float64 `json:"barrier"`
	Restarts      uint64  `json:"restarts"`
	RoundTrips    uint64  `json:"round_trips"`
	RoundTripRate float64 `json:"round_trip_rate"` // round trips per scan, summed over all ladders
}

// Buffer is the replay buffer of an experiment.
type Buffer struct {
	Meta
	Step    uint64  `json:"step"`    // step of the cut that contains it
	Groups  uint32  `json:"groups"`  //
	Columns uint64  `json:"columns"` // of one group
	Live    uint64  `json:"live"`    // columns of one group that chains currently work on
	Rungs   uint32  `json:"rungs"`   // number of states in a column
	Dim     uint64  `json:"dim"`     // number of values in a state
	Fill    float64 `json:"fill"`    // fraction of the columns that were drawn at least once
	AgeMin  uint64  `json:"age_min"` // smallest number of scans since a column's last restart
	AgeMean float64 `json:"age_mean"`
	AgeMax  uint64  `json:"age_max"`
	Bytes   uint64  `json:"bytes"` // size of the files of the cut that contain chains
}

// Event describes something that happened to an experiment, for users to read.
type Event struct {
	Meta
	Experiment string    `json:"experiment"`
	Index      uint64    `json:"index"`
	At         time.Time `json:"at"`
	Reason     string    `json:"reason"` // such as registered, lost, generation, cut, refused, phase
	Text       string    `json:"text"`
}

// Title is the reason as tables and the live page show it: what programs know as a cut is a checkpoint to people.
func (e Event) Title() string {
	if e.Reason == "cut" {
		return "checkpoint"
	}
	return e.Reason
}

// Metric is one record of an experiment's metrics: a line of metrics.jsonl.
type Metric struct {
	Step uint64
	Line json.RawMessage // an object of numbers and lists of numbers, including step and seconds
}

// Cut is a cut of an experiment.
type Cut struct {
	Meta
	Step         uint64          `json:"step"`
	Generation   uint64          `json:"generation"`
	Index        uint64          `json:"index"` // of its log entry
	At           time.Time       `json:"at"`
	Bytes        uint64          `json:"bytes"`    // of its parts, identical ones counted once
	Manifest     string          `json:"manifest"` // digest of the blob manifest.json
	Parts        []Part          `json:"parts"`
	Conservation Conservation    `json:"conservation"`
	Refused      bool            `json:"refused,omitempty"`  // it violated the conservation laws, and is kept for examination
	Contents     json.RawMessage `json:"contents,omitempty"` // the manifest; only in the answer to a request for a single cut

	// Kept says that this was the last cut when a user changed the experiment. Unless it is a Result, it goes at the next change.
	Kept bool `json:"kept,omitempty"`
	// Result says that the experiment was completed with this cut, and has been changed since. Such a cut is kept with its evaluation. A request
	// for its step gets it, even if the step has another cut too.
	Result bool `json:"result,omitempty"`
	// Experiment is the experiment to which the cut belongs, with its YAML: the present one for the last cut, otherwise as it was then. Changes
	// are those that users had made until then, oldest first. Both are only in the answer to a request for a single cut.
	Experiment *Experiment      `json:"experiment,omitempty"`
	Changes    []ChangedSetting `json:"changes,omitempty"`
}

// ChangedSetting is a setting of an experiment that a user has changed.
type ChangedSetting struct {
	Step uint64 `json:"step"` // of the cut from which the experiment continued
	Key  string `json:"key"`  // such as optimizer.lr
	Was  string `json:"was"`  // the earlier value as YAML; "" if the key was not there
	Is   string `json:"is"`   // likewise the new one
}

// Part is a file of a cut.
type Part struct {
	Name   string `json:"name"`
	Digest string `json:"digest"` // SHA-256 of the blob, in hex
	Bytes  uint64 `json:"bytes"`
}

// Conservation summarises the chains of a cut: labels = ladders × rungs and created − retired = live.
type Conservation struct {
	Ladders uint64 `json:"ladders"`
	Rungs   uint64 `json:"rungs"`
	Labels  uint64 `json:"labels"`
	Created uint64 `json:"created"`
	Retired uint64 `json:"retired"`
	Live    uint64 `json:"live"`
}

// ReplaceCut makes a cut the last one of a paused experiment: POST /v1/experiments/{name}/cuts/{step}. Later cuts are deleted. Without a
// manifest, it is the kept cut of this step. With a manifest, it is a new cut, which replaces a kept one of the same step; its blobs must
// already be uploaded. A refused request changes nothing.
type ReplaceCut struct {
	Manifest     string       `json:"manifest,omitempty"`
	Parts        []Part       `json:"parts,omitempty"`
	Conservation Conservation `json:"conservation,omitzero"`
}

// PutLadder gives a paused experiment another ladder: PUT /v1/experiments/{name}/ladder. Only the ladder may differ in the YAML. The cut is
// the last one, converted to the new ladder: it has the same step, and its blobs must already be uploaded. It replaces all kept cuts, since
// the new ladder cannot continue from them.
type PutLadder struct {
	YAML         string       `json:"yaml"`
	Manifest     string       `json:"manifest"`
	Parts        []Part       `json:"parts"`
	Conservation Conservation `json:"conservation"`
}
