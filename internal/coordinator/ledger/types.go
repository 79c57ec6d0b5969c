package ledger

import (
	"encoding/hex"
	"errors"
	"math"
	"strconv"
	"time"
)

// ID identifies an experiment permanently: a name can be used again after the experiment was deleted, an ID never.
type ID [16]byte

func (id ID) String() string { return hex.EncodeToString(id[:]) }

// Digest is the SHA-256 of a blob.
type Digest [32]byte

func (d Digest) String() string { return hex.EncodeToString(d[:]) }

// Desired is the state that the user has requested for an experiment.
type Desired uint8

// The values of Desired.
const (
	Run    Desired = iota + 1
	Pause          // take a cut, then stop the work
	Cancel         // take a cut, then end the experiment
)

func (d Desired) String() string { return word(uint8(d), "run", "pause", "cancel") }

// Phase is the state of an experiment's work. ExpPhase may make these changes:
//
//	from     to  queued  waiting  running  paused  completed  cancelled  failed  inconsistent  degraded
//	queued          ·       ✓        ✓        ✓                   ✓         ✓                     ✓
//	waiting         ✓       ·        ✓        ✓        ✓          ✓         ✓                     ✓
//	running         ✓       ✓        ·        ✓        ✓          ✓         ✓          ✓          ✓
//	paused          ✓       ✓        ✓        ·                   ✓         ✓                     ✓
//
// In addition, a refused CutCommit changes each of these four phases to inconsistent, and ExpSet{Run} changes inconsistent and degraded to
// queued, from feature level 10 on also failed, and from 12 on also cancelled. Only ExpAmend changes the phase completed.
type Phase uint8

// The values of Phase. Those from Completed on have ended.
const (
	Queued       Phase = iota + 1 // waits until it may run
	Waiting                       // may run, but has too few replicas
	Running                       //
	Paused                        //
	Completed                     // all steps are done
	Cancelled                     //
	Failed                        // the training cannot continue: the message contains the reason
	Inconsistent                  // a cut violated the conservation laws
	Degraded                      // every copy of a blob of the last cuts is damaged
)

func (p Phase) String() string {
	return word(uint8(p), "queued", "waiting", "running", "paused", "completed", "cancelled", "failed", "inconsistent", "degraded")
}

// Final reports whether the phase never changes without a user's action.
func (p Phase) Final() bool { return p >= Completed }

// Scope is the set of requests that a token allows.
type Scope uint8

// The values of Scope. Each one includes those before it, except Join, which only allows a replica to ask for work.
const (
	Read    Scope = iota + 1
	Operate       // submit, pause, resume, cancel, scale …
	Admin         // members, tokens, quotas, backup
	Join
)

func (s Scope) String() string { return word(uint8(s), "read", "operate", "admin", "join") }

// word returns the word for a value that starts at 1.
func word(v uint8, words ...string) string {
	if v < 1 || int(v) > len(words) {
		return strconv.Itoa(int(v))
	}
	return words[v-1]
}

// Command is one of the commands of this package.
type Command interface {
	kind() kind
}

// Entry is an entry of the log: a command, its experiment (zero for commands that apply to the cluster), and the time according to the
// proposer's clock. This time is only shown to users; no decision depends on it.
type Entry struct {
	Exp     ID
	At      time.Time // in milliseconds
	Command Command
	By      string // name of the token that requested it; "": the cluster itself. It needs feature level 3
}

// The commands. Each one contains fields that identify it, so that applying it again has the same outcome and changes nothing.
type (
	// ClusterInit gives the cluster its identity. If it already has a different one, the error is ErrConflict.
	ClusterInit struct {
		Cluster ID
		Secret  [32]byte // the secrets of the experiments are derived from it
	}
	// NodePut sets the addresses of a coordinator. Feature is the newest feature level that it supports; if this is below the level in use,
	// the error is ErrUnsupported.
	NodePut struct {
		Name, Peer, API, NATS string
		Feature               uint32
	}
	// NodeDelete deletes a coordinator.
	NodeDelete struct{ Name string }
	// FeatureLevel raises the level of commands that may be used. A level that is already reached changes nothing. If a node does not
	// support the level, the error is ErrUnsupported.
	FeatureLevel struct{ Level uint32 }

	// ExpCreate creates the experiment Entry.Exp. If another experiment has the name, the error is ErrExists; if a data file that it refers
	// to is incomplete, ErrNotFound. The quota of Owner is checked, see [Quota].
	ExpCreate struct {
		Name, Owner string
		Spec        []byte // the resolved experiment, YAML
		Dir         string // folder for its relative paths, on the replicas
		Steps       uint64 // in all
		Shards      uint32
		Want        uint32 // maximum number of replicas; 0: one for each shard
		Min         uint32 // number of replicas that it needs to start
		Priority    int32  // experiments with a higher priority start first, then older ones
		CutEvery    time.Duration
		Labels      []Label // sorted by their keys; they need feature level 5
		Terms       Terms
	}
	// ExpSet changes the settings of an experiment that users can change. Version is the version that the user has seen, 0 for any; if the
	// current one is different, the error is ErrConflict, unless the state already is as requested. Cancel cannot be undone
	// before the experiment has ended. In a final phase only Keep can be changed, from feature level 12 on also Limit, and Run has an effect
	// if the experiment can continue; other changes are ErrConflict. Quotas are checked.
	ExpSet struct {
		Version  uint64
		Desired  Desired // 0: unchanged
		Want     *uint32 // nil: unchanged
		Priority *int32
		Limit    *time.Duration // see Terms, also for Keep; both need feature level 6
		Keep     *time.Duration
	}
	// ExpPhase reports the phase of an experiment; the leader proposes it. [Phase] lists the allowed changes; others are ErrConflict. A
	// final phase never changes, except by a user's command. [Clip] converts any text to a valid Message.
	ExpPhase struct {
		Phase   Phase
		Message string
	}
	// ExpDelete deletes an experiment in a final phase, with its cuts; in another phase the error is ErrConflict.
	ExpDelete struct{ Version uint64 }

	// Register gives a replica a lease. Outcome.Value is the token of the lease, the index of the entry. If the same incarnation registers
	// again, it gets the same token. If another incarnation has a valid lease, the error is ErrConflict unless Takeover is set.
	Register struct {
		Replica          string
		Incarnation      uint64
		Device, Platform string
		Takeover         bool
	}
	// LeaseEnd ends a lease because the replica has left or was lost. It has no effect unless Token is the current one.
	LeaseEnd struct {
		Replica string
		Token   uint64
		Lost    bool
	}
	// GenerationOpen begins a generation. Number must be one more than that of the last generation, otherwise the error is ErrStale. From
	// is the step of the cut that it starts from, or Start if there is no cut. Later cuts are deleted. Holders are the replicas that hold
	// the shards; one without a lease is ErrNotFound. Without holders no replica works.
	GenerationOpen struct {
		Number  uint64
		Holders []string
		From    int64
	}
	// CutCommit stores a cut. The blobs must be durable on a quorum before it is proposed. Errors: ErrStale if the generation is not the
	// current one; ErrConflict if the step is not larger than that of the last cut, unless it is the same cut again; ErrInconsistent if a
	// conservation law is violated, which also changes the phase; ErrQuota if the cut exceeds the quota.
	CutCommit struct {
		Generation   uint64
		Step         uint64
		Manifest     Digest
		Parts        []Part // at least one, sorted by name
		Conservation Conservation
		// Replace replaces the cut of the same step, in a generation without holders, after a user has changed it. If it violates a
		// conservation law, it is refused and the phase does not change. Only logs of the first version contain it: it was replaced by
		// CutReplace, which does more in one entry.
		Replace bool
	}

	// CutReplace makes the cut of a step the last one of an experiment, and opens a generation without replicas. The experiment must be
	// inconsistent, degraded, or paused by a user. Later cuts are deleted. Without Parts, the cut must be a kept one, otherwise the error
	// is ErrNotFound. With Parts, it is a new cut, which replaces a kept one of the same step, if there is one. If it violates a
	// conservation law, the error is ErrInconsistent, and the phase does not change. Version is as in ExpSet. Quotas are checked. A refused
	// command changes nothing.
	CutReplace struct {
		Version      uint64
		Step         uint64 // at most the last step of the experiment
		Manifest     Digest // durable on a quorum, like the parts; zero without parts, like Conservation
		Parts        []Part // by name
		Conservation Conservation
	}

	// ExpRespec changes the ladder of an experiment that a user has paused, and adds a cut for the new ladder. Step must be that of the
	// last cut, otherwise the error is ErrConflict. All earlier cuts are deleted, since the new ladder cannot continue from them. If the
	// cut violates a conservation law, the error is ErrInconsistent, and the phase does not change. Version is as in ExpSet. Quotas are
	// checked.
	ExpRespec struct {
		Version      uint64
		Spec         []byte // as in ExpCreate, like Shards
		Shards       uint32
		Step         uint64
		Manifest     Digest
		Parts        []Part // at least one, sorted by name; durable on a quorum, like the manifest
		Conservation Conservation
	}

	// ExpAmend replaces the text of an experiment by one with which its cuts can continue. It must name the same files. It needs feature
	// level 11.
	//
	// With a Generation it is the decision of the leader of a running training; the error is ErrStale if that is not the current one. With 0 it
	// is that of a user, and Version is as in ExpSet. The experiment must then be paused, completed or failed, or the error is ErrConflict. It
	// is queued again, and its last cut loses its evaluation. From feature level 12 on it may also be cancelled, and gets a [Revision].
	// Quotas are checked.
	ExpAmend struct {
		Version    uint64
		Generation uint64
		Spec       []byte // as in ExpCreate, like Steps and CutEvery
		Steps      uint64 // at least the step of the last cut, or the error is ErrInvalid
		CutEvery   time.Duration
		Changes    string // for the event
	}

	// CutAttach adds a part to the last cut, or replaces the one with that name: the state of work that follows the cut, such as an
	// evaluation. The blob must be durable on a quorum. Errors: ErrStale if the generation is not the current one; ErrConflict if the last cut
	// has another step or too many parts, or the experiment has ended; ErrQuota. It needs feature level 9.
	CutAttach struct {
		Generation uint64
		Step       uint64
		Part       Part
	}

	// CutDelete deletes the cuts of a step that the revisions of an experiment keep, in any phase. Without such cuts it changes nothing.
	// Version is as in ExpSet. It needs feature level 13.
	CutDelete struct {
		Version uint64
		Step    uint64
	}

	// ExpNote adds an event for users. If it is the same as the last event of its kind, nothing changes.
	ExpNote struct{ Kind, Text string }

	// HistoryPut records the metrics of an experiment so far: it keeps the first Keep segments of the history, adds Segments after them,
	// and replaces Totals. If the generation is not the current one, the error is ErrStale; if the new records do not come after the kept
	// ones, ErrConflict. The version of the experiment does not change, since no decision of a user depends on the history.
	HistoryPut struct {
		Generation uint64
		Keep       uint32
		Segments   []Segment
		Totals     []byte // counts since the start of the experiment, in the encoding of their writer
	}

	// TokenPut adds or replaces a token of the HTTP interface. If another token has the secret, the error is ErrConflict.
	TokenPut struct{ Token Token }
	// TokenCreate adds a token. If a token with another secret has the name, the error is ErrExists.
	TokenCreate struct{ Token Token }
	// TokenUse counts a use of the join token with this name and secret; if there is none, the error is ErrNotFound. Left is the number of
	// remaining uses. If it is not one less than before, the error is ErrConflict. A token without remaining uses is Spent.
	TokenUse struct {
		Name string
		Hash Digest
		Left uint32
	}
	// TokenRevoke deletes a token.
	TokenRevoke struct{ Name string }
	// QuotaPut sets the quota of an owner. Fields that are zero mean no limit.
	QuotaPut struct{ Quota Quota }
	// Noop does nothing.
	Noop struct{}
)

// Start is the value of GenerationOpen.From for a start without a cut.
const Start int64 = -1

// Part is a blob of a cut.
type Part struct {
	Name   string // name of the file in the cut
	Digest Digest
	Bytes  uint64
}

// Segment is a part of an experiment's history: a blob with records of its metrics, which must already be durable on a quorum.
type Segment struct {
	First, Last uint64 // steps of its first and its last record
	Digest      Digest
	Bytes       uint64 // of the blob
}

// Conservation summarises the walkers of a cut. Every ladder must have each walker label and each rung exactly once, and the number of live
// walkers must be that of the created ones minus that of the retired ones.
type Conservation struct {
	Ladders, Rungs         uint64 // Rungs is the number for one ladder; both are 0 without chains
	Labels                 uint64 // (ladder, label) pairs seen exactly once
	Created, Retired, Live uint64
}

// Token is a credential for the HTTP interface. Its secret is not stored.
type Token struct {
	Name        string
	Hash        Digest // SHA-256 of the secret
	Scope       Scope
	Owner       string    // owner of the experiments that it creates, whose quota applies
	Experiments string    // name, or a prefix followed by *; "": all
	Expires     time.Time // zero: never
	Uses        uint32    // remaining uses of a Join token; 0: any number; or Spent
}

// Spent is the value of Token.Uses for a join token without remaining uses. The token exists until a user revokes it, which also ends the
// replicas that use it.
const Spent = math.MaxUint32

// Quota limits the resources that the experiments of an owner may use together; a command that would exceed it is ErrQuota. Only the
// replicas of waiting and running experiments count; other experiments remain queued until there is enough left. Below feature level 5, all
// experiments count that are not in a final phase.
type Quota struct {
	Owner       string
	Experiments uint32 // number of experiments that are not in a final phase
	Replicas    uint32 // number of replicas that the experiments request
	Bytes       uint64 // total size of blobs
	Share       uint32 // share of the replicas, relative to other owners; 0: 1. It needs feature level 6, like Top
	Capped      bool   // Top is set
	Top         int32  // highest priority that a user may set
}

// Outcome is the result of a command, the same on every node.
type Outcome struct {
	Value uint64 // for Register the token, for ExpDelete 0, for other commands about an experiment its version; 0 with an error
	Err   error  // one of the errors below, wrapped with details; or nil
}

// Errors of commands.
var (
	ErrInvalid      = errors.New("invalid")
	ErrNotFound     = errors.New("not found")
	ErrExists       = errors.New("exists")
	ErrConflict     = errors.New("conflict")
	ErrStale        = errors.New("stale")
	ErrInconsistent = errors.New("inconsistent")
	ErrQuota        = errors.New("quota exceeded")
	ErrUnsupported  = errors.New("unsupported")
)

// Limits of the log and the state.
const (
	MaxEntry = 256 << 10 // bytes
	MaxSpec  = 32 << 10
	KeptCuts = 3 // number of cuts of an experiment that are kept
	MaxParts = 4096
	Kept     = 64 // number of regular events of an experiment that are kept, such as cuts
	// KeptLasting is the number of other events of an experiment that are kept: lost replicas, leaders, failures, requests of users. Below
	// feature level 3, Kept is the limit for all events together.
	KeptLasting = 4096
	MaxSegments = 1024     // of an experiment's history
	MaxTotals   = 16 << 10 // bytes
)

// Experiment is an experiment in the ledger.
type Experiment struct {
	ID ID
	ExpCreate
	Created, Changed time.Time
	Version          uint64 // index of the last entry that changed it
	Desired          Desired
	Phase            Phase
	Message          string

	Generation uint64    // number of the last generation; 0 before the first
	Holders    []string  // the replicas that hold its shards
	From       int64     // step of the cut that the generation started from
	Replicas   []Replica // by name
	Cuts       []Cut     // oldest first, KeptCuts at most
	Refused    *Cut      // the cut that violated the conservation laws
	Events     []Event   // sorted by index; shared with the state, must not be changed

	Lost    uint64    // leases that were lost, since feature level 3
	History []Segment // sorted by step; shared with the state, must not be changed
	Totals  []byte    // see HistoryPut; also shared

	Revisions []Revision // oldest first, since feature level 12; also shared
}

// Replica is a replica with a lease.
type Replica struct {
	Name             string
	Token            uint64 // index of the entry that created the lease
	Incarnation      uint64
	Device, Platform string
	Since            time.Time
}

// Cut is a committed cut.
type Cut struct {
	Step, Generation uint64
	Manifest         Digest
	Parts            []Part
	Conservation     Conservation
	Index            uint64
	At               time.Time
}

// Event describes something that happened to an experiment, for users to read.
type Event struct {
	Index uint64
	At    time.Time
	Kind  string // such as "registered", "lost", "generation", "cut", "refused", "phase", "leader"
	Text  string // the same on every node: the text is a part of the state
}

// Node is a coordinator.
type Node struct {
	Name, Peer, API, NATS string
	Feature               uint32
}
