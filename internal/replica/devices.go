package replica

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"strconv"
	"sync"
	"time"

	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/collective"
	"github.com/kelvin-ebm/kelvin/internal/replica/direct"
	"github.com/kelvin-ebm/kelvin/internal/support/messages"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// OnDevices returns the options of n replicas of this process that divide the devices among them. Run each with [Main] or [Pool]. Those that
// work for the same group pass gradients and parameters from device to device, and send other processes one sum.
//
// Replica i has the id ID-i, or i if ID is empty. They share the port of DirectListen. Status shows the first replica that
// is stuck, and is ready when all are. Opened is not used. With an ID, their pools may share a client, and are one use of its token.
func (o Options) OnDevices(devices *backend.Devices, n int) []Options {
	all, process := make([]Options, n), &process{id: rand.Text(), name: o.ID, workers: map[workerKey]*worker{}, links: map[linkKey]*link{}}
	process.incarnation = process.leaseIncarnation() // which names the process in the report of a bad card too
	statuses := make([]*Status, n)
	for i, device := range engine.Spread(n, devices.Count()) {
		own := o
		own.Opened, own.process = nil, process
		own.Backend.Devices, own.Backend.Device = devices, device
		if own.ID = strconv.Itoa(i); o.ID != "" {
			own.ID = o.ID + "-" + own.ID
		}
		statuses[i] = new(Status)
		own.Status = statuses[i]
		all[i] = own
	}
	o.Status.change(func() { o.Status.parts = statuses })
	return all
}

// process lets the replicas of [Options.OnDevices] find each other. All methods work on nil, for a replica that is alone.
type process struct {
	id string // random
	// Coordinators know the process by these two, see [api.Ask].
	name        string
	incarnation uint64
	port        direct.Port

	mu      sync.Mutex
	workers map[workerKey]*worker
	links   map[linkKey]*link
}

// directPort returns the port for direct connections.
func (p *process) directPort() *direct.Port {
	if p == nil {
		return new(direct.Port)
	}
	return &p.port
}

// leaseIncarnation returns a new [transport.Register.Incarnation] for a replica of the process.
func (p *process) leaseIncarnation() uint64 {
	if p == nil || p.name == "" {
		return incarnation()
	}
	return messages.Incarnation(p.name, incarnation())
}

// with returns a worker, followed by the others of the process that work for its experiment.
func (p *process) with(w *worker) []*worker {
	all := []*worker{w}
	if p == nil {
		return all
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	for key, other := range p.workers {
		if key.experiment == w.place.Experiment && other != w {
			all = append(all, other)
		}
	}
	return all
}

type workerKey struct {
	experiment uint64
	replica    string
}

// enter makes a worker known until leave is called.
func (p *process) enter(w *worker) (leave func()) {
	if p == nil {
		return func() {}
	}
	key := workerKey{w.place.Experiment, w.self}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.workers[key] = w
	return func() {
		p.mu.Lock()
		defer p.mu.Unlock()
		delete(p.workers, key)
	}
}

// processID returns the value of [Answer.Process].
func (w *worker) processID() string {
	if w.process == nil || w.backend.Devices() == nil {
		return ""
	}
	return w.process.id
}

// sibling returns another replica of this process with its mesh of a generation.
func (w *worker) sibling(id string, generation uint64) (*worker, *Mesh, error) {
	w.process.mu.Lock()
	other := w.process.workers[workerKey{w.place.Experiment, id}]
	w.process.mu.Unlock()
	if other == nil {
		return nil, nil, &LostError{id, errors.New("it has ended")}
	}
	other.mu.Lock()
	defer other.mu.Unlock()
	if other.mesh == nil || other.mesh.generation != generation {
		return nil, nil, errAborted
	}
	return other, other.mesh, nil
}

// passed is an array on the receiver's device, with some numbers of the host.
type passed struct {
	array   *tensors.Tensor
	numbers []float32
}

// inbox has the arrays that other replicas of the process have passed to this one in a generation. The zero value is ready for use.
type inbox struct {
	mu     sync.Mutex
	slots  map[engine.Key]chan passed
	closed bool
}

// slot returns the channel of a key, which has room for its one array; b.mu is held.
func (b *inbox) slot(key engine.Key) chan passed {
	if b.slots == nil {
		b.slots = map[engine.Key]chan passed{}
	}
	if b.slots[key] == nil {
		b.slots[key] = make(chan passed, 1)
	}
	return b.slots[key]
}

func (b *inbox) put(key engine.Key, p passed) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.closed {
		backend.Release(p.array)
		return
	}
	b.slot(key) <- p
}

func (b *inbox) take(ctx context.Context, key engine.Key) (passed, error) {
	b.mu.Lock()
	slot := b.slot(key)
	b.mu.Unlock()
	select {
	case p := <-slot:
		b.mu.Lock()
		defer b.mu.Unlock()
		delete(b.slots, key)
		return p, nil
	case <-ctx.Done():
		return passed{}, context.Cause(ctx)
	}
}

// close frees the arrays that nobody has taken.
func (b *inbox) close() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.closed = true
	for _, slot := range b.slots {
		select {
		case p := <-slot:
			backend.Release(p.array)
		default:
		}
	}
}

// Replicas returns the number of the replica of each shard.
func (g *groupMesh) Replicas() []int {
	numbers, _ := collective.Number(g.holders)
	return numbers
}

// Pass copies an array of this replica's device to the replica with the shard key.To, which is in this process.
func (g *groupMesh) Pass(key engine.Key, array *tensors.Tensor, numbers []float32) error {
	// A gradient may still be computed. If the receiver's card waited for it, that card would look slow, or would hang with this one.
	if key.Kind == engine.PartBlob {
		if err := g.worker.backend.Await(); err != nil {
			return err
		}
	}
	start := time.Now()
	other, mesh, err := g.worker.sibling(g.holders[key.To], g.generation)
	if err != nil {
		return err
	}
	copied, err := other.backend.Copy(array, g.worker.backend)
	if err != nil {
		return err
	}
	mesh.inbox.put(key, passed{copied, numbers})
	if g.timeline != nil {
		g.timeline.Add(g.track, spanSend, "copy "+blobName(key), start, map[string]any{"blob": key.String(), "to": other.self})
	}
	return nil
}

// Take waits for an array that another replica of this process passes. It ends with the generation.
func (g *groupMesh) Take(key engine.Key) (*tensors.Tensor, []float32, error) {
	defer g.status.owes(key, g.holders[key.Shard])()
	defer g.waitsFor(key)()
	p, err := g.inbox.take(g.ctx, key)
	if err != nil {
		return nil, nil, fmt.Errorf("generation %d: %v: %w", g.generation, key, err)
	}
	return p.array, p.numbers, nil
}
