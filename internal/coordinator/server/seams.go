package server

import (
	"context"
	"io"
	"net/http"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/backups"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/blobs"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/support/summary"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// Node has the methods of the consensus that the server uses, see [*consensus.Node].
type Node interface {
	Apply(ctx context.Context, exp ledger.ID, cmd ledger.Command) (ledger.Outcome, error)
	View(ctx context.Context, c consensus.Consistency, see func(*ledger.State)) (index uint64, age time.Duration, err error)
	Changed() <-chan struct{}
	Leadership(ctx context.Context) (context.Context, error)
	Leader() (name, peer string)
	Leads() bool
	Forward(w http.ResponseWriter, r *http.Request) error
	Ready() error
	Stats() consensus.Stats

	Blob(ctx context.Context, digest ledger.Digest) ([]byte, error)
	OpenBlob(ctx context.Context, digest ledger.Digest) (r io.ReadSeekCloser, size int64, err error)
	SpreadBlob(ctx context.Context, digest ledger.Digest) error
	Blobs() *blobs.Store
	Collect(ctx context.Context) error

	Members(ctx context.Context) ([]consensus.Member, error)
	AddNonvoter(ctx context.Context, name, peer string) error
	Promote(ctx context.Context, name string) error
	Remove(ctx context.Context, name string) error
	Transfer(ctx context.Context, to string) error

	Backup(ctx context.Context, w io.Writer) error
	RestoreFrom(ctx context.Context, r io.Reader, force string) error
}

// momentary is a [Node] that makes backups without blobs, and backups for folders. Programs of earlier versions have nodes without it.
type momentary interface {
	Moment(ctx context.Context) (m backups.Moment, release func(), err error)
	ForBackup(ctx context.Context, digest ledger.Digest) (content io.ReadCloser, size int64, err error)
}

var _ interface {
	Node
	momentary
} = (*consensus.Node)(nil)

// Work has the tasks of the leader apart from answering requests: it assigns replicas to experiments, and runs the experiments. The methods
// are safe for concurrent use. They are also called on coordinators that do not lead, where nothing runs.
type Work interface {
	// Lead works until the leadership, and with it ctx, ends and everything is written.
	Lead(ctx context.Context) error

	// Facts returns the driver's numbers since the experiment began; false if no driver runs here.
	Facts(exp ledger.ID) (Facts, bool)
	// Shards returns the shards of an experiment, without their replicas.
	Shards(exp ledger.Experiment) ([]api.Shard, error)
	// Ladder returns the current ladder, from the driver or the last cut. Without one, the error is an *api.Error with code NotFound.
	Ladder(ctx context.Context, exp ledger.Experiment) (api.Ladder, error)
	// Buffer returns the replay buffer of the last cut. Without one, the error is an *api.Error with code NotFound.
	Buffer(ctx context.Context, exp ledger.Experiment) (api.Buffer, error)
	// Metrics returns the records after a step that this coordinator has, oldest first, each as a line of JSON without its newline, and a
	// channel that is closed when there are more. If Work is a Historian, the server calls Records instead.
	Metrics(exp ledger.ID, from int64) (lines [][]byte, more <-chan struct{})
	// Draining reports whether a replica will leave, at its own or a user's request.
	Draining(exp ledger.ID, replica string) bool
	// Drain asks a replica to leave after its shards have moved.
	Drain(ctx context.Context, exp ledger.ID, replica string) error
	// Settle takes a cut of every running experiment, so that the next leader repeats hardly any steps.
	Settle(ctx context.Context)
	// Evict ends a replica's lease at once. It returns an error if no driver runs the experiment.
	Evict(ctx context.Context, exp ledger.ID, replica string) error

	// Ask waits until there is work for a replica; false if ctx ends first.
	Ask(ctx context.Context, ask api.Ask) (api.Assignment, bool, error)
	// Pool returns the replicas that ask for work or have some, by id.
	Pool() []api.PoolReplica
}

// attendant is a [Work] that records what replicas do before they can start.
type attendant interface {
	Prepares(p api.Preparing) error
}

// historian is a [Work] that may have too many records for one answer.
type historian interface {
	// Records returns records after a step, oldest first, each as a line of JSON without its newline. They may not be all, but there are
	// some if any exist. The channel is closed when there are more; nil: never.
	Records(ctx context.Context, exp ledger.Experiment, from int64) (lines [][]byte, more <-chan struct{}, err error)
}

// tailer is a [Work] that finds the end of a long history without reading all of it.
type tailer interface {
	// Before returns the step after which there are the last n records of an experiment; −1 if there are no more than n.
	Before(ctx context.Context, exp ledger.Experiment, n int) (step int64, err error)
}

// Facts has numbers of an experiment since it began, for clients and for Prometheus. All except Step and BufferFill only grow. They are
// written with every cut, as JSON.
type Facts struct {
	Step       uint64
	Redone     uint64 // steps that were repeated after a loss
	LeasesLost uint64
	Steps      Timing        // of steps
	Worked     time.Duration // time with replicas; it counts for the time limit
	Cuts       Timing        // from the request for a cut to its commit
	Rounds     Timing        // of averaging
	RoundsLate uint64        // rounds that waited for a replica beyond the deadline
	Pairs      []Pair        // for the rungs k and k+1, over all groups
	RoundTrips uint64
	BufferFill float64         // share of the columns that were drawn at least once
	Evaluation *api.Evaluation `json:",omitempty"` // nil before it begins; it is replaced, never changed

	// These are as in a [summary.Source]. Result counts only while Evaluation is completed.
	Result   *summary.Result `json:",omitempty"`
	Checksum string          `json:",omitempty"`
	Seconds  float64         `json:",omitempty"`
	Losses   []float64       `json:",omitempty"` // at most twice trendOver

	Troubles []string `json:"-"` // problems of the training, see progress.Trouble

	busy map[string]float64 // see [busyMeter.shares]; it is replaced, never changed
	slow []string           // see [coordinator.Fleet.Slow]; likewise
}

// trendOver is the number of records whose mean loss is compared with the same number before them.
const trendOver = summary.LossRecords / 2

// trend returns how the loss has changed recently; false if too little is known.
func (f Facts) trend() (float64, bool) {
	if len(f.Losses) < 2*trendOver {
		return 0, false
	}
	before, last := 0.0, 0.0
	for i := range trendOver {
		before += f.Losses[i] / trendOver
		last += f.Losses[trendOver+i] / trendOver
	}
	return last - before, true
}

// Timing counts events and adds up how long they took.
type Timing struct {
	Count uint64
	Time  time.Duration
}

// Pair counts the swaps of a pair of rungs.
type Pair struct{ Attempted, Accepted uint64 }

// Submitted is a valid experiment that a client has submitted.
type Submitted struct {
	Name     string
	YAML     []byte // with all defaults filled in
	Rest     []byte // the experiment without its ladder, for comparisons
	Steps    uint64
	Shards   uint32
	CutEvery time.Duration // 0: only at the end

	timed bool // it has train.max_time
}
