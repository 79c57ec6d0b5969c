// Package programs builds, caches and runs the compiled programs of a training. A program is a graph with a list of inputs: their names,
// their shapes and where their values come from. Equal programs are compiled only once.
//
//	d := programs.On(b, &programs.Cache{})
//	double := programs.Program{Name: "double", Of: d.Of(network), In: []programs.Input{programs.State("x", &x)},
//		Graph: func(n programs.Nodes) []*Node { n["x"] = MulScalar(n["x"], 2); return nil }}
//	_, err := d.Run(double) // doubles x on the device
package programs

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"unsafe"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"
	. "github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/internal/energy/mdn"
	"github.com/kelvin-ebm/kelvin/internal/support/hostmem"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// Program is a graph with everything that it needs.
type Program struct {
	Name string // distinguishes graphs with the same source
	Of   Source // everything that the graph depends on, except the shapes of its inputs
	In   []Input
	// Graph gets the nodes of the inputs by name. It stores the new value of a state under the state's name, and returns the other results.
	Graph func(n Nodes) []*Node
}

// New makes a program from its parts.
func New(name string, of Source, in []Input, graph func(n Nodes) []*Node) Program {
	return Program{name, of, in, graph}
}

// Nodes has the nodes of a program's inputs, by name.
type Nodes map[string]*Node

// Input is one input of a program: its name in the graph, its shape, and where its value comes from.
type Input struct {
	name  string
	shape shapes.Shape
	bring func(to *backend.Backend) (*tensors.Tensor, error) // returns the value for a call, if it comes from the host
	at    **tensors.Tensor                                   // the array on the device; nil if the value comes from the host
	state bool                                               // the graph replaces the array
	words []float32                                          // the memory of numbers from the host, of any type, which may be sent together with others, see packInputs
	host  bool                                               // the input has words, unless a program is only compiled
}

// Brought is an array that is sent from the host at every call. values may be nil if a program is only compiled.
func Brought[T float32 | float64 | int32 | uint64](name string, values []T, dims ...int) Input {
	in := Input{name: name, shape: shapes.Make(dtypes.FromGenericsType[T](), dims...)}
	in.bring = func(to *backend.Backend) (*tensors.Tensor, error) {
		if err := in.fits(len(values)); err != nil {
			return nil, err
		}
		return to.Upload(values, in.shape)
	}
	in.words, in.host = unsafe.Slice((*float32)(unsafe.Pointer(unsafe.SliceData(values))), len(values)*in.wordsEach()), true
	return in
}

// fits returns an error if an input cannot have n numbers.
func (in Input) fits(n int) error {
	if want := in.shape.Size(); n != want {
		return fmt.Errorf("engine: %s: length %d, want %d", in.name, n, want)
	}
	return nil
}

// Shaped is an input with a shape and no value, for a program that is analysed and never run.
func Shaped(name string, dtype dtypes.DType, dims ...int) Input {
	return Input{name: name, shape: shapes.Make(dtype, dims...)}
}

// Kept is an array on the device that the program reads.
func Kept(name string, t **tensors.Tensor) Input { return Input{name: name, shape: shapeOf(*t), at: t} }

// Moved is an array on another device, from which every call copies it.
func Moved(name string, t **tensors.Tensor) Input {
	return Input{name: name, shape: shapeOf(*t), bring: func(to *backend.Backend) (moved *tensors.Tensor, err error) {
		reading := (*t).ConstFlatData(func(flat any) { moved, err = to.Upload(flat, (*t).Shape()) })
		return moved, cmp.Or(reading, err)
	}}
}

// State is an array on the device that the program replaces.
func State(name string, t **tensors.Tensor) Input {
	return Input{name: name, shape: shapeOf(*t), at: t, state: true}
}

func shapeOf(t *tensors.Tensor) shapes.Shape {
	if t == nil { // compiling it is an error that names the input
		return shapes.Invalid()
	}
	return t.Shape()
}

// Key is the key of the random numbers that a program draws.
func Key(name string, seed uint64, purpose rng.Purpose, at uint64, shard, block uint32) Input {
	return Brought(name, []uint64{rng.Uint64(seed, purpose, at, shard, block), 0, 0}, samplers.KeyShape.Dimensions...)
}

// Joined combines several programs into one. Common inputs are passed once, and all results are concatenated into one vector.
func Joined(parts ...Program) Program {
	inputs := 0
	for _, p := range parts {
		inputs += len(p.In)
	}
	all := Program{In: make([]Input, 0, inputs)}
	names := make([]string, len(parts))
	for i, p := range parts {
		names[i], all.Of = p.Name, all.Of+p.Of
		for _, in := range p.In {
			switch i := slices.IndexFunc(all.In, func(other Input) bool { return other.name == in.name }); {
			case i < 0:
				all.In = append(all.In, in)
			case in.state:
				all.In[i] = in
			}
		}
	}
	all.Name = strings.Join(names, " + ")
	all.Graph = func(n Nodes) (out []*Node) {
		for _, p := range parts {
			out = append(out, p.Graph(n)...)
		}
		return []*Node{Concatenate(out, 0)}
	}
	return all
}

// Device runs programs on a backend, each of which is compiled once.
type Device struct {
	Backend *backend.Backend
	cache   *Cache
	trains  bool // see Training

	encodesOn *backend.Backend // runs frozen encoders; nil for Backend
}

// On returns the device for a backend, with a cache for its programs.
func On(b *backend.Backend, c *Cache) Device { return Device{Backend: b, cache: c} }

// Training returns the device for the programs of a training, see [backend.CompileForTraining], or for all others if on is false. Both have
// the same arrays.
func (d Device) Training(on bool) Device {
	d.trains = on && d.Backend.Kind() == backend.CUDA
	return d
}

// Run runs a program and returns its results on the device.
func (d Device) Run(p Program) ([]*tensors.Tensor, error) {
	compiled, encodings, err := d.compiled(p)
	if err != nil {
		return nil, err
	}
	if err := d.moveStates(p.In); err != nil {
		return nil, err
	}
	in := p.In
	if sendsTogether(d.Backend) {
		if in, err = packInputs(in, d.Backend); err != nil {
			return nil, err
		}
	}
	args, donated := make([]*tensors.Tensor, len(in)), make([]bool, len(in))
	var ours []*tensors.Tensor
	defer func() { backend.Release(ours...) }()
	for i, in := range in {
		donated[i] = in.at == nil || in.state
		if in.at != nil {
			args[i] = *in.at
			continue
		}
		if args[i], err = in.bring(d.Backend); err != nil {
			return nil, err
		}
		ours = append(ours, args[i])
	}
	for _, e := range encodings {
		features, err := d.encode(e, p.In)
		if err != nil {
			return nil, err
		}
		args, ours = append(args, features), append(ours, features)
	}
	out, err := compiled.RunDonating(donated, args...)
	if err != nil {
		return nil, fmt.Errorf("engine: %w", err)
	}
	for _, in := range p.In {
		if in.state {
			backend.Release(*in.at) // frees the host's part of a donated tensor
			*in.at, out = out[0], out[1:]
		}
	}
	return out, nil
}

// largeState is the number of elements from which a second copy of a state is worth a garbage collection.
const largeState = 4 << 20

// moveStates moves large states that were loaded on the host to the device. GoMLX would copy them, and keep the originals until the program
// has run, when memory is scarcest.
func (d Device) moveStates(inputs []Input) error {
	var large []Input
	for _, in := range inputs {
		if in.state && in.shape.Size() >= largeState && !(*in.at).IsOnAnyDevice() {
			large = append(large, in)
		}
	}
	for _, in := range large {
		moved, err := Moved(in.name, in.at).bring(d.Backend)
		if err != nil {
			return err
		}
		backend.Release(*in.at)
		*in.at = moved
		if len(large) > 1 { // the parameters alone may be replaced at every step, which a collection would slow down
			hostmem.Release()
		}
	}
	return nil
}

// Read runs a program that returns one vector, and copies that to the host.
func (d Device) Read(p Program) ([]float32, error) {
	out, err := d.Run(p)
	if err != nil {
		return nil, err
	}
	return ReadOnce(out[0])
}

// ReadOnce copies numbers to the host and frees them on the device.
func ReadOnce(t *tensors.Tensor) ([]float32, error) {
	values, err := backend.Read[float32](t)
	backend.Release(t)
	if err != nil {
		return nil, fmt.Errorf("engine: read results: %w", err)
	}
	return values, nil
}

// Vector converts a scalar to a vector of one number, since programs return vectors.
func Vector(scalar *Node) *Node { return Reshape(scalar, 1) }

// Distribution is a distribution among the inputs of programs: its numbers are an input if it is [models.Packed], else constants.
type Distribution struct {
	name    string
	kind    models.Density // the distribution without its numbers, which may change; nil for no distribution
	numbers *tensors.Tensor
}

// NewDistribution makes the input for a distribution, which may be nil.
func NewDistribution(name string, distribution models.Density) *Distribution {
	d := &Distribution{name: name, kind: distribution}
	if q, ok := distribution.(models.Packed); ok {
		d.kind = q.Kind()
		d.Set(q)
	}
	return d
}

// Set replaces the numbers by those of another distribution of the same kind.
func (d *Distribution) Set(distribution models.Packed) {
	d.Close()
	numbers := distribution.Packed()
	d.numbers = tensors.FromFlatDataAndDimensions(numbers, len(numbers))
}

// Clone copies the distribution, for programs on another device.
func (d *Distribution) Clone() (*Distribution, error) {
	out := &Distribution{name: d.name, kind: d.kind}
	if d.numbers == nil {
		return out, nil
	}
	var err error
	out.numbers, err = d.numbers.LocalClone()
	return out, err
}

// Close frees the device memory.
func (d *Distribution) Close() {
	backend.Release(d.numbers)
	d.numbers = nil
}

// Kind returns the distribution without its numbers, for the source of programs.
func (d *Distribution) Kind() models.Density { return d.kind }

// Inputs returns the inputs of programs that use the distribution.
func (d *Distribution) Inputs() []Input {
	if d.numbers == nil {
		return nil
	}
	return []Input{Kept(d.name, &d.numbers)}
}

// In returns the distribution in a graph with these inputs, at their contexts if it depends on these.
func (d *Distribution) In(n Nodes) models.Density {
	numbers := n[d.name]
	if numbers == nil {
		return d.kind
	}
	if q, conditional := d.kind.(*mdn.Network); conditional {
		return q.Given(numbers, n[Context])
	}
	return d.kind.(models.Packed).Unpacked(numbers)
}

// PointsAtOnce returns how many of n points to evaluate in one call: fewer for large states, and all if their energies depend on each other.
func PointsAtOnce(network models.Network, n int) int {
	if e, ok := network.(models.Energy); ok && models.IsCoupled(e) {
		return n
	}
	return max(64, min(4096, 1<<18/network.Dim()))
}

// AtPoints evaluates an energy with inputs that stay on the device at any number of points x [n·dim], in chunks of size points, computed in
// the type T: E [n] and, if the graph returns it too, ∂E/∂x [n·dim]. One program serves all chunks.
func AtPoints[T, X float32 | float64](ctx context.Context, d Device, of Source, kept []Input, x []X, size, dim int, graph func(n Nodes, x *Node) []*Node) (energy, gradient []float64, err error) {
	if len(x)%dim != 0 {
		return nil, nil, fmt.Errorf("engine: energies: %d numbers, want a multiple of the dimension %d", len(x), dim)
	}
	out := [2][]float64{make([]float64, 0, len(x)/dim)}
	for at := 0; at < len(x); at += size * dim {
		if err := ctx.Err(); err != nil {
			return nil, nil, err
		}
		chunk := make([]T, size*dim)
		n := min(size, (len(x)-at)/dim)
		for i, v := range x[at : at+n*dim] {
			chunk[i] = T(v)
		}
		in := append(slices.Clip(kept), Brought("x", chunk, size, dim))
		res, err := d.Run(Program{"energies", of, in, func(n Nodes) []*Node { return graph(n, n["x"]) }})
		if err != nil {
			return nil, nil, err
		}
		for i, width := range []int{1, dim}[:len(res)] {
			values, err := backend.Read[T](res[i])
			if err != nil {
				backend.Release(res...)
				return nil, nil, fmt.Errorf("engine: %w", err)
			}
			for _, v := range values[:n*width] { // the rest belongs to the padding
				out[i] = append(out[i], float64(v))
			}
		}
		backend.Release(res...)
	}
	return out[0], out[1], nil
}

// Theta returns the inputs with the parameters of a network, followed by the numbers that depend on its data, see [models.Fitted]. As
// constants, these would require a new program for every dataset.
func Theta(network models.Network, theta Input) []Input {
	var numbers []float32
	if f, ok := network.(models.Fitted); ok {
		for _, v := range f.Fitted() {
			numbers = append(numbers, float32(v))
		}
	}
	if numbers == nil {
		return []Input{theta}
	}
	return []Input{theta, Brought("fitted", numbers, len(numbers))}
}

// Context is the name of the input with the contexts of a conditional model, [B, numbers].
const Context = "context"

// Weights returns the parameters of a network in a graph with the inputs of [Theta], followed by the numbers that depend on its data, or by
// the contexts of a [models.Contextual] network.
func (n Nodes) Weights(network models.Network) []*Node {
	weights := models.Unpack(network, n["theta"])
	if fitted := n["fitted"]; fitted != nil {
		weights = append(weights, fitted)
	}
	if contexts := n[Context]; contexts != nil {
		weights = append(weights, contexts)
	}
	return weights
}
