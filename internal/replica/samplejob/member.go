package samplejob

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
)

// A step is a span of time in which the other replicas answer the tasks of the lead. The sampler knows nothing of steps: between them its
// messages wait, and the tasks that have begun go on.
const (
	stepTime = time.Second
	// stepBytes of tasks and answers end a step early, since the mesh keeps them until the next one.
	stepBytes = 64 << 20
	leadShard = 0
)

// The first byte of a message. At the beginning of a step, every shard of another replica sends one of the first three.
const (
	messageSpare   byte = iota // an earlier shard stands for its replica
	messageLoading             // its replica takes no task in this step
	messageReady
	messageTask
	messageEnd   // of the step
	messageSetup // see [sampling.Stage]
	answerDone
	answerRefused  // followed by the reason, unless the helper just lacks the network
	messagePoll    // asks again for the answer to a message of an earlier step
	messageRelease // ends the step and the helper's work
)

var errNoParameters = errors.New("a sampling has no parameters")

// Job says what the replicas of a sampling or an evaluation do.
type Job struct {
	// Help returns the part of a replica that answers tasks.
	Help func(context.Context, *backend.Backend) (sampling.Helper, error)
	// Lead does the work under a context with a [sampling.Job], and returns the result that the cluster stores. It is nil if a process
	// leads that is no replica of the cluster, see [Local].
	Lead func(context.Context, Leading) (result []byte, err error)
	// Conclude describes such a result.
	Conclude func(result []byte) (Conclusion, error)

	Every  time.Duration // between two checkpoints
	Resume []byte        // a [sampling.Checkpoint] to begin with; may be nil
	Divide bool          // see [sampling.Job]
	// Transient says that nobody has asked for the checkpoint: it is dropped at the end, and replaced if it does not fit.
	Transient bool
}

// Replica returns the job for package replica.
func (j Job) Replica() *replica.Job {
	return &replica.Job{
		Leads:    j.Lead != nil,
		Progress: func(l engine.Learner) ([]byte, error) { return l.(*lead).report() },
		Member: func(b *backend.Backend, shards int, local []uint32, mesh engine.Mesh) (engine.Member, error) {
			m := newMember(b, shards, local, mesh)
			if m.Lead() {
				return &lead{hub: hub{member: m}, job: j, state: j.Resume}, nil
			}
			return newHelper(m, j), nil
		},
	}
}

// member has what the lead and the helpers share of [engine.Member]. It lives for one generation.
type member struct {
	backend *backend.Backend
	shards  int      // of all replicas
	local   []uint32 // shards, in order
	mesh    engine.Mesh
	step    int

	ctx     context.Context
	cancel  context.CancelFunc
	running sync.WaitGroup
	ended   chan struct{} // closed when the work of start has returned err
	err     error
}

func newMember(b *backend.Backend, shards int, local []uint32, mesh engine.Mesh) *member {
	m := &member{backend: b, shards: shards, local: local, mesh: mesh, ended: make(chan struct{})}
	m.ctx, m.cancel = context.WithCancel(context.Background())
	return m
}

// start runs the work that outlasts the steps. A panic becomes its error: it would otherwise end one replica after the other.
func (m *member) start(work func() error) {
	m.running.Go(func() {
		defer close(m.ended)
		defer func() {
			if p := recover(); p != nil {
				m.err = fmt.Errorf("internal error: %v", p)
			}
		}()
		m.err = work()
	})
}

// key names message n of the current step between two shards.
func (m *member) key(from, to, n uint32) engine.Key {
	return engine.Key{Kind: engine.RowsBlob, Scan: uint64(m.step)<<32 | uint64(n), Shard: from, To: to}
}

// nextStep drops the messages of the last step. All replicas have ended it, since the coordinator asks for one step at a time.
func (m *member) nextStep() {
	m.step++
	for _, shard := range m.local {
		m.mesh.Release(shard, m.key(shard, shard, 0).Scan)
	}
}

// spare tells the lead that some shards take no tasks in this step.
func (m *member) spare(shards []uint32) {
	for _, shard := range shards {
		m.mesh.Post(m.key(shard, leadShard, 0), []byte{messageSpare})
	}
}

func (m *member) Lead() bool   { return m.local[0] == leadShard }
func (m *member) Step() int    { return m.step }
func (m *member) Start() error { return nil }

func (m *member) Restore(cut *checkpoint.Cut) error {
	m.step = cut.Step
	return nil
}

func (m *member) Close() {
	m.cancel()
	m.running.Wait()
}

func (*member) StartAt([]float32) error               { return errNoParameters }
func (*member) SetTheta([]float32) error              { return errNoParameters }
func (*member) Theta() ([]float32, error)             { return nil, errNoParameters }
func (*member) Weights() ([]float32, error)           { return nil, errNoParameters }
func (*member) Params() ([]checkpoint.Tensor, error)  { return nil, errNoParameters }
func (*member) Energies([]float32) ([]float64, error) { return nil, errNoParameters }
