package replica

import (
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/fxamacker/cbor/v2"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/averaging"
	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// Times that both sides use.
const (
	Lease     = 5 * time.Second // a replica that is silent for this long is lost
	Heartbeat = time.Second
	// Hold is how long a request waits for the end of a command. After that the answer tells the coordinator to ask again.
	Hold = time.Second / 2
)

// Op is the kind of a command.
type Op uint8

const (
	// Open starts the generation of the message, with the shards that Holders assigns to the replica. The previous generation is over.
	Open Op = iota + 1
	// Start draws the initial weights and chains; with Bulk, the weights [P] float32 come from there.
	Start
	// Restore returns to a cut. Bulk has the files of each group's cut, see package cutfiles.
	Restore
	// Run makes training steps up to step To.
	Run
	// Reset clears the statistics of the pairs.
	Reset
	// Cut requests the cut of each group from its lead, file by file.
	Cut
	// Contribute requests each group's contribution to an averaging round from its lead, as bulk.
	Contribute
	// Update sends the result of the round, as bulk. The groups in Refused drop the changes that they have not sent yet.
	Update
	// Theta, Params, Energies and Chains ask the lead of group 0, which answers as bulk. Theta: the parameters [P] float32; Params: the
	// same by name as safetensors; Energies: E float64 at the points [n, dim] float32 in Bulk; Chains: the states on the target rung,
	// float32.
	Theta
	Params
	Energies
	Chains
	// Abort ends all waits of a generation, so that the running command returns an error. Ping does nothing. Leave ends the replica. These
	// three are answered immediately, even while another command runs.
	Abort
	Ping
	Leave
	// Judge asks the lead of group 0 to evaluate its model on the held-out rows. The answer is a [Judgement], as bulk.
	Judge
	// Surface asks the lead of group 0 for the energies of its model on a grid, for a picture of the training. The answer is the result of
	// [Experiment.Surface], as bulk.
	Surface
)

var opNames = [...]string{Open: "open", Start: "start", Restore: "restore", Run: "run", Reset: "reset", Cut: "cut", Contribute: "contribute", Update: "update",
	Theta: "theta", Params: "params", Energies: "energies", Chains: "chains", Abort: "abort", Ping: "ping", Leave: "leave", Judge: "judge", Surface: "surface"}

func (o Op) String() string {
	if int(o) < len(opNames) && opNames[o] != "" {
		return opNames[o]
	}
	return fmt.Sprintf("command %d", uint8(o))
}

// collective reports whether the members of a group wait for each other in this command.
func (o Op) collective() bool {
	return o != Theta && o != Params && o != Energies && o != Judge && o != Surface
}

// Command is a command of the coordinator to a replica. Its generation is in the header of the message.
type Command struct {
	// Seq numbers the commands of a coordinator. A repeated command is not executed again, since only its answer was lost.
	Seq     uint64
	Op      Op
	From    string   // the coordinator
	Holders []string // Open: the replica of each shard
	To      int      // Run
	Job     bool     `cbor:",omitempty"` // Open: the generation is of [Experiment.Job]
	Bulk    bool     // its blobs must be pulled from the coordinator under BulkKey
	Refused []int    // Update
	// Records has the steps of a Run, in order, after which the replica keeps the facts of its chains for [GroupAnswer.Recorded] and clears the
	// statistics of the pairs, as Reset would.
	Records []int `cbor:",omitempty"`
	// Thetas has the steps of a Run, in order, after which the lead of group 0 keeps what Theta would answer. These parameters are its bulk,
	// [n, P] float32, with fewer rows if the Run fails.
	Thetas []int `cbor:",omitempty"`
	// Files is always set with Cut and Restore. Only the replicas of commit e4d96bfa read it, during an upgrade.
	Files bool `cbor:",omitempty"`
	// Keep is the number of an earlier command whose blobs the coordinator is still pulling. Those of all others are released.
	Keep uint64 `cbor:",omitempty"`
	// Outer is the number of slices in which the replicas make the outer step themselves; 0 if the coordinator makes it. Contribute is then
	// the whole round with the number Round, and its bulk has the momentum and the residual of each slice. With Cut, the owners offer the
	// state of their slices.
	Outer  int     `cbor:",omitempty"`
	Median float64 `cbor:",omitempty"` // Contribute with Outer: see [averaging.Round.Median]
	Round  uint64  `cbor:",omitempty"`
	// Processes is for Start and Restore: the [Answer.Process] of the replicas that have one, by their ids. Each other replica counts
	// as a process.
	Processes map[string]string `cbor:",omitempty"`
	// Cooldown is for Open: the experiment's optimizer.cooldown, which the leader may have chosen after its [Offer].
	Cooldown []int `cbor:",omitempty"`
}

// Answer is the answer of a replica when a command is done.
type Answer struct {
	Groups []GroupAnswer // of the groups whose lead it holds
	Failed *Failure      // nil if there was no error
	Moved  Moved         // Run: traffic of the replica since it was started
	At     int           `cbor:",omitempty"` // Open: the step that the replica had reached in the previous generation; 0 if there was none
	Rows   string        `cbor:",omitempty"` // Open: see [Experiment]
	Took   time.Duration `cbor:",omitempty"` // Run: how long the steps took, without the way of the command and its answer
	Leads  bool          `cbor:",omitempty"` // Open: see [Job]
	// Records, Thetas and Outer are always set in the answer to Open. Only the coordinators of commit e4d96bfa read them, during an upgrade.
	Records, Thetas, Outer bool `cbor:",omitempty"`
	// Process answers Open. It is equal for the replicas of one call of [Options.OnDevices], and "" for others.
	Process string `cbor:",omitempty"`
	// Settings answers Open with the [Offer.Settings] that the replica has built.
	Settings uint64 `cbor:",omitempty"`
	// Warning answers Start and Restore with what slows the training down, since nobody may read the replica's own log.
	Warning string `cbor:",omitempty"`
}

// GroupAnswer is the part of one group.
type GroupAnswer struct {
	Group   int
	Reports []engine.Report // Run: one a step
	Facts   *Facts          // Run, Start, Restore: the state of the group; nil without chains
	Bulk    bool            // its blob must be pulled from the replica under BulkKey
	Files   bool            `cbor:",omitempty"` // always set in the answer to Cut, as [Answer.Records] is in that to Open
	// Recorded answers Run with the facts at each of [Command.Records] before the last step, whose facts are Facts.
	Recorded []Recorded `cbor:",omitempty"`
	// Measure answers Contribute with Outer, in place of the contribution.
	Measure *averaging.Measure `cbor:",omitempty"`
}

// Recorded is the state of a group at a step of a Run at which it did not stop.
type Recorded struct {
	Step  int
	Facts *Facts        // without the reference and the scales, which can be large; nil without chains
	After time.Duration // since the Run began
}

// Facts is the state of a group's chains.
type Facts struct {
	Stats       tempering.Stats
	TripRate    float64
	Exploration []float64
	Adapted     engine.Adapted
	StepSizes   []float64
	Explored    cuts.Explored
}

// Judgement is that of [runlog.Judgement].
type Judgement = runlog.Judgement

// Rounds reports whether the coordinator runs averaging rounds. With outer: sync, the groups' leads exchange gradients instead.
func Rounds(c averaging.Config) bool { return c.Travels() && c.Outer != "sync" }

// Failure describes why a command failed. At most one of the fields after Text is set, except that BadCard comes with Lost.
type Failure struct {
	Text      string
	NonFinite *engine.NonFiniteError // a number was not finite, which ends the training
	Lost      string                 // a replica that could not be reached
	Aborted   bool                   // the generation ended meanwhile
	NoEnergy  bool                   // the error is engine.ErrNoEnergy
	BadCard   bool                   `cbor:",omitempty"` // the GPU of Lost is broken or hangs, or its cache is damaged, which explains the errors of other replicas too
}

func failureOf(err error) *Failure {
	f := &Failure{Text: err.Error()}
	var lost *LostError
	switch {
	case errors.As(err, &f.NonFinite):
	case errors.As(err, &lost):
		f.Lost = lost.Replica
	case errors.Is(err, engine.ErrNoEnergy):
		f.NoEnergy = true
	case errors.Is(err, errAborted):
		f.Aborted = true
	}
	return f
}

// BulkKey returns the key of the blob that a command sends to a group or requests from it.
func BulkKey(generation, seq uint64, group int) transport.Key {
	return transport.Key{Kind: transport.KindBulk, Generation: generation, Scan: seq, Shard: uint32(group)}
}

// Encode writes a [Command], [Answer] or [Judgement], as CBOR: floating-point numbers keep all their bits, infinite ones too.
func Encode(v any) []byte {
	data, err := cbor.Marshal(v)
	if err != nil {
		panic(err) // cannot happen: the types are fixed
	}
	return data
}

// Decode reads what Encode wrote.
func Decode[T Command | Answer | sentOffer | Judgement](data []byte) (v T, err error) {
	if err := cbor.Unmarshal(data, &v); err != nil {
		return v, fmt.Errorf("%w: %T: %w", transport.ErrMalformed, v, err)
	}
	return v, nil
}

// Meeting has the subjects and the number of an experiment.
type Meeting struct {
	Experiment uint64
	Subjects   transport.Subjects
}

// Meet derives them from the token, so that a replica needs to know only the token.
func Meet(token string) Meeting {
	sum := sha256.Sum256([]byte("kelvin experiment " + token))
	id := binary.LittleEndian.Uint64(sum[:])
	return Meeting{id, transport.SubjectsOf(id)}
}

// Platform is what the results of a run depend on, bit for bit, besides the experiment: the program and the backend.
func Platform(version, fingerprint string) string { return version + " on " + fingerprint }

// OnGPU reports whether a [Platform] is that of a GPU.
func OnGPU(platform string) bool { return strings.Contains(platform, " on "+backend.CUDA+",") }

// VersionOf is the version of the program in a [Platform].
func VersionOf(platform string) string {
	version, _, _ := strings.Cut(platform, " on ")
	return version
}

// Fingerprint returns the fingerprint of the backend in a [Platform]; "" if there is none.
func Fingerprint(platform string) string {
	_, fingerprint, _ := strings.Cut(platform, " on ")
	return fingerprint
}

// Sequence makes sure that a replica executes each command once and in order, even if messages are repeated or arrive out of order, and no
// command of an old generation. The zero Sequence has executed none.
type Sequence struct{ generation, number uint64 }

// Take returns nil if the command may be executed. repeated is true if it is the latest command again, whose answer was lost. For commands
// of another generation and older ones, the error is a *transport.StaleError. Only Open starts a newer generation, and with it the
// numbering of the new leader.
func (s *Sequence) Take(generation uint64, cmd Command) (repeated bool, err error) {
	switch {
	case cmd.Seq > 0 && cmd.Seq == s.number && generation == s.generation:
		return true, nil
	case cmd.Op == Open && generation <= s.generation, cmd.Op != Open && (generation != s.generation || cmd.Seq <= s.number):
		return false, &transport.StaleError{Message: generation, Current: s.generation}
	}
	s.generation, s.number = generation, cmd.Seq
	return false, nil
}
