package programs

import (
	"cmp"
	"reflect"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/blocks"
	"github.com/kelvin-ebm/kelvin/internal/compute/compiled"
	"github.com/kelvin-ebm/kelvin/internal/compute/fixed"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// Cache keeps compiled programs, so that each is compiled once for all users of the cache, whether they run at the same time or one after
// another. The zero value is ready for use; it is safe for concurrent use.
type Cache struct {
	mu      sync.Mutex
	sources []source            // without duplicates
	slots   map[string]*slot    // by the key of a program
	names   map[Source][]string // names of the results of a source's graphs, if they are known
	early   sync.WaitGroup      // compilations in the background
	// onChains says by the key of a program whether [Device.ForChains] moves it to the backend for chains.
	onChains sync.Map
}

// Source identifies the objects from which graphs are made. In a cache, equal objects have the same Source, and different objects have
// different ones.
type Source string

type source struct {
	backend *backend.Backend
	things  []any
}

// slot is a program that is compiled, or will be.
type slot struct {
	mu      sync.Mutex // held while it is compiled
	program atomic.Pointer[backend.Program]
	// encodings has the features that it takes after its inputs. They are set before the program.
	encodings []fixed.Encoding
}

// Of returns the Source for graphs on this backend that depend only on the given objects. Objects are compared by [reflect.DeepEqual];
// those that contain functions are only equal if they are the same pointer.
func (d Device) Of(things ...any) Source {
	c := d.cache
	c.mu.Lock()
	defer c.mu.Unlock()
	at := slices.IndexFunc(c.sources, func(s source) bool { return s.backend.SharesPrograms(d.Backend) && reflect.DeepEqual(s.things, things) })
	if at < 0 {
		at = len(c.sources)
		c.sources = append(c.sources, source{d.Backend, things})
	}
	return Source("#" + strconv.Itoa(at))
}

// key identifies a program by its source, its name and the shapes of its inputs.
func (p Program) key() string {
	key := append(append([]byte(p.Of), ' '), p.Name...)
	for _, in := range p.In {
		key = append(append(key, ' '), in.name...)
		for _, n := range in.shape.Dimensions {
			key = strconv.AppendInt(append(key, ','), int64(n), 10)
		}
	}
	return string(key)
}

// compiled returns the compiled form of a program, and compiles it if necessary. Different programs can be compiled at the same time.
func (d Device) compiled(what Program) (*backend.Program, []fixed.Encoding, error) {
	c, b := d.cache, d.Backend
	key, compile := what.key(), backend.Compile
	if d.trains {
		key, compile = key+" for training", backend.CompileForTraining
	}
	c.mu.Lock()
	if c.slots == nil {
		c.slots = map[string]*slot{}
	}
	s := c.slots[key]
	if s == nil {
		s = &slot{}
		c.slots[key] = s
	}
	c.mu.Unlock()
	if p := s.program.Load(); p != nil {
		return p.On(b), s.encodings, nil
	}
	defer b.Compilations().Begin()() // Another card of the process may be the one that compiles.
	s.mu.Lock()
	defer s.mu.Unlock()
	if p := s.program.Load(); p != nil {
		return p.On(b), s.encodings, nil
	}
	inputs, build := what.inputs(), what.build
	if sendsTogether(b) {
		inputs, build = what.unpacking(b)
	}
	p, err := compile(b, what.Name, inputs, func(in []*Node) []*Node {
		out := build(in)
		if len(in) > 0 {
			s.encodings = fixed.ListEncodings(in[0].Graph())
		}
		return out
	})
	s.program.Store(p)
	return p, s.encodings, err
}

// minAliased is the number of elements from which a second array for a state pushes others out of the processor's cache.
const minAliased = 64 << 10

// aliasLargeStates lets XLA update large states in place, on the CPU and on a card, so that a step does not need parameters and moments twice.
func aliasLargeStates(declared []backend.Input, inputs []Input) {
	output := 0
	for i, in := range inputs {
		if !in.state {
			continue
		}
		if in.shape.Size() >= minAliased {
			declared[i].Name = compiled.MarkAlias(in.name, output)
		}
		output++
	}
}

func (p Program) inputs() []backend.Input { return declared(p.In) }

func declared(in []Input) []backend.Input {
	out := make([]backend.Input, len(in))
	for i := range in {
		out[i] = backend.Input{Name: in[i].name, Shape: in[i].shape}
	}
	return out
}

// build makes the graph of a program: its new states, followed by its results.
func (p Program) build(inputs []*Node) (out []*Node) {
	n := Nodes{}
	for i, in := range p.In {
		n[in.name] = inputs[i]
		if in.mayBeEncoded() {
			fixed.Offer(inputs[i], in.name)
		}
	}
	rest := p.Graph(n)
	for _, in := range p.In {
		if in.state {
			out = append(out, n[in.name])
		}
	}
	return append(out, rest...)
}

// ForChains returns the device for chain steps such as those of a program: this one or another, see [backend.Backend.ForChains].
func (d Device) ForChains(step Program) Device {
	// The choice takes as long as a compilation for Go, so it is kept if the program has a source.
	key := step.key()
	isOnChains, isKnown := d.cache.onChains.Load(key)
	if !isKnown || step.Of == "" {
		isOnChains = d.Backend.ForChains(blocks.TypicalSteps, blocks.TypicalCopies, step.inputs(), step.build) != d.Backend
		d.cache.onChains.Store(key, isOnChains)
	}
	if isOnChains.(bool) {
		return d.moveTo(d.Backend.Chains())
	}
	return d
}

// ForLoss returns the device for a loss of rows whose energies a program gives: this one or another, see [backend.Backend.ForLoss].
func (d Device) ForLoss(energies Program) (Device, error) {
	b, err := d.Backend.ForLoss(energies.inputs(), energies.build)
	return d.moveTo(b), err
}

// moveTo returns the device with another backend. Encoders stay on the first, so that its features serve all.
func (d Device) moveTo(b *backend.Backend) Device {
	if b != d.Backend { // Callers compare devices to see whether they must copy arrays.
		d.encodesOn, d.Backend = cmp.Or(d.encodesOn, d.Backend), b
	}
	return d
}

// Ahead compiles programs in parallel, while the caller continues. The next run of a program waits for it. If compiling failed, that run
// compiles again and returns the error.
func (d Device) Ahead(programs ...Program) {
	for _, what := range programs {
		d.cache.early.Go(func() { _, _, _ = d.compiled(what) })
	}
}

// SetNames stores the names of the results of a source's graphs, which are only known when a graph is built.
func (d Device) SetNames(of Source, names []string) {
	d.cache.mu.Lock()
	defer d.cache.mu.Unlock()
	if d.cache.names == nil {
		d.cache.names = map[Source][]string{}
	}
	d.cache.names[of] = names
}

// Names returns the names from SetNames; nil before a graph of the source was built.
func (d Device) Names(of Source) []string {
	d.cache.mu.Lock()
	defer d.cache.mu.Unlock()
	return d.cache.names[of]
}

// Compiled is the number of programs that are compiled.
func (c *Cache) Compiled() (n int) {
	c.early.Wait()
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, s := range c.slots {
		if s.program.Load() != nil {
			n++
		}
	}
	return n
}

// Close frees the programs, which must not be running. They can be used again, and are then compiled again.
func (c *Cache) Close() {
	c.early.Wait()
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, s := range c.slots {
		if p := s.program.Load(); p != nil {
			p.Close()
		}
	}
	c.slots = nil
}
