package samplejob

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/replica"
)

// A step is a span of time in which the other replicas answer the tasks of the lead. The sampler knows nothing of steps: between them the
// lead does all tasks itself.
const (
	stepTime = time.Second
	// stepBytes of tasks and answers end a step early, since the mesh keeps them until the next one.
	stepBytes = 64 << 20
	leadShard = 0
)

// The first byte of a message, except of an answer. At the beginning of a step, every shard of another replica sends one of the first three.
const (
	messageSpare   byte = iota // an earlier shard stands for its replica
	messageLoading             // its replica takes no task in this step
	messageReady
	messageTask
	messageEnd // of the step
)

var errNoParameters = errors.New("a sampling has no parameters")

// Replicated builds the experiment for a replica.
func (s Spec) Replicated(files Files) (replica.Experiment, error) {
	energy, options, err := s.Open(files)
	if err != nil {
		return replica.Experiment{}, err
	}
	return replica.Experiment{
		Backend:   s.backend(),
		Layout:    s.Layout(),
		Averaging: s.Averaging(),
		Surface:   func(l engine.Learner) ([]byte, error) { return l.(*lead).report() },
		Member: func(b *backend.Backend, _ int, local []uint32, mesh engine.Mesh) (engine.Member, error) {
			m := &member{spec: s, energy: energy, options: options, backend: b, local: local, mesh: mesh, ended: make(chan struct{})}
			m.ctx, m.cancel = context.WithCancel(context.Background())
			if m.Lead() {
				return &lead{member: m, state: files[s.Sample.Resume], full: make(chan struct{}, 1)}, nil
			}
			return newHelper(m), nil
		},
	}, nil
}

// member has what the lead and the helpers share of [engine.Member]. It lives for one generation.
type member struct {
	spec    Spec
	energy  models.Energy
	options sampling.SampleOptions
	backend *backend.Backend
	local   []uint32 // shards, in order
	mesh    engine.Mesh
	step    int

	ctx     context.Context
	cancel  context.CancelFunc
	running sync.WaitGroup
	ended   chan struct{} // closed when the work of start has returned err
	err     error
}

// start runs the work that outlasts the steps.
func (m *member) start(work func() error) {
	m.running.Go(func() {
		defer close(m.ended)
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

func (m *member) Lead() bool   { return m.local[0] == leadShard }
func (m *member) Step() int    { return m.step }
func (m *member) Start() error { return nil }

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
