// Package imported reads models that were written in Python and exported to one file: ONNX, as PyTorch writes it, and StableHLO, as
// JAX does. Both use the same operations of GoMLX, which have derivatives of every order.
//
//	m, err := imported.ReadONNX(content)
//	weights := m.Params()                               // with PyTorch's names and first values
//	e := m.Build([]imported.Argument{{Node: x}}, nodes) // in a graph; x [batch, dim]
package imported

import (
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/gomlx/compute/dtypes"
	. "github.com/gomlx/gomlx/core/graph"
	"github.com/x448/float16"
)

// Model is a function that was read from a file. Its arguments are states, and sometimes times, labels or contexts.
type Model struct {
	// Format is onnx or jax.
	Format string

	params []*tensor // the trained arrays, with their initial values
	fixed  []*tensor // the other arrays: buffers and frozen parameters
	inputs []input
	// nameless has single numbers that the older exporter computed in advance, perhaps from a parameter.
	nameless []*tensor
	compute  func(b *builder, in []value, weights map[string]value) []value
	columns  atomic.Int64 // of the largest matrix that was factorised
	single   atomic.Bool  // one was factorised in float32

	large    sync.Map // see [builder.readLarge]
	dividing sync.Once
	division *division // see [Model.findDivision]
}

// Columns is the size of the largest matrix that the model factorises, 0 for none. It is only known after Build.
func (m *Model) Columns() int { return int(m.columns.Load()) }

// SingleMatrices reports whether the model factorises matrices in float32, which fails if they are nearly singular. It is only known after Build.
func (m *Model) SingleMatrices() bool { return m.single.Load() }

// Float64 reports whether the inputs of the model are float64 in the file.
func (m *Model) Float64() bool {
	return slices.ContainsFunc(m.inputs, func(in input) bool { return in.double })
}

// Param is an array of a model's file.
type Param struct {
	Name  string
	Shape []int
	// First returns the values in the file, row by row, as a new slice.
	First func() []float64
}

func listed(tensors []*tensor) []Param {
	out := make([]Param, len(tensors))
	for i, t := range tensors {
		out[i] = Param{t.name, append([]int{}, t.dims...), t.values}
	}
	return out
}

// Params returns the arrays that are trained, in the order of the file.
func (m *Model) Params() []Param { return listed(m.params) }

// Fixed returns the arrays that have a name in the module and are not trained: buffers and frozen parameters.
func (m *Model) Fixed() []Param { return listed(m.fixed) }

// Notes tells what was changed or assumed when the file was read, one line each; nil if there is nothing.
func (m *Model) Notes() (notes []string) {
	if len(m.nameless) > 0 {
		notes = append(notes, fmt.Sprintf("its file has numbers that were computed beforehand and are not trained: %s; use do_constant_folding=False and training=TrainingMode.PRESERVE in the older exporter if they depend on a parameter", some(m.nameless)))
	}
	widths := map[int]string{8: "float64", 2: "half precision"}
	for _, t := range m.params {
		if name := widths[t.elem.width]; name != "" {
			return append(notes, fmt.Sprintf("its weights are of %s, and are trained in float32", name))
		}
	}
	return notes
}

// Freeze excludes parameters from training, so that they keep the values of the file. A name may end in *. A tied weight has all of
// its names.
func (m *Model) Freeze(names []string) error {
	for _, name := range names {
		prefix, pattern := strings.CutSuffix(name, "*")
		isMeant := func(own string) bool { return own == name || pattern && strings.HasPrefix(own, prefix) }
		matches := func(t *tensor) bool { return isMeant(t.name) || slices.ContainsFunc(t.aliases, isMeant) }
		if !slices.ContainsFunc(m.params, matches) && !slices.ContainsFunc(m.fixed, matches) {
			return fmt.Errorf("%q: no parameter of the model, want some of %s", name, some(m.params))
		}
		for _, t := range m.params {
			if matches(t) {
				m.fixed = append(m.fixed, t)
			}
		}
		m.params = slices.DeleteFunc(slices.Clone(m.params), matches)
	}
	return nil
}

// some lists the first names of tensors for messages.
func some(tensors []*tensor) string {
	var names []string
	for _, t := range tensors[:min(len(tensors), 8)] {
		names = append(names, t.name)
	}
	if len(tensors) > 8 {
		names = append(names, "…")
	}
	return strings.Join(names, ", ")
}

// Role is what an input of a model is for.
type Role uint8

// The roles of inputs. The first input is the states; further ones are times if they are floating-point numbers, and labels if they are
// whole numbers. The last input of a conditional model is its context, see [Model.RolesWithContext].
const (
	State Role = iota
	Time
	Label
	Context
)

// Roles returns the roles of the inputs, in their order.
func (m *Model) Roles() ([]Role, error) {
	var out []Role
	for i, in := range m.inputs {
		role := State
		switch {
		case i == 0 && in.kind != float && !m.Categories():
			return nil, fmt.Errorf("its input %s holds %s, want floating-point ones: bits come as 0 and 1, and categories as one-hot numbers, [batch, sites, values]", in.name, in.kind)
		case i > 0 && in.kind == float:
			role = Time
		case i > 0:
			role = Label
		}
		if slices.Contains(out, role) {
			return nil, fmt.Errorf("its inputs are %s: want a state x, and for a field also a time t and a label y", inputNames(m.inputs))
		}
		out = append(out, role)
	}
	if len(out) == 0 {
		return nil, errors.New("it has no input, want states")
	}
	return out, nil
}

// Inputs returns the names of the inputs, in their order.
func (m *Model) Inputs() []string {
	names := make([]string, len(m.inputs))
	for i, in := range m.inputs {
		names[i] = in.name
	}
	return names
}

func inputNames(inputs []input) string {
	var names []string
	for _, in := range inputs {
		names = append(names, fmt.Sprintf("%s %s", in.name, sizes(in.dims)))
	}
	return strings.Join(names, ", ")
}

// sizes formats dimensions, with "batch" for one without a fixed size.
func sizes(dims []int) string {
	var parts []string
	for _, d := range dims {
		if d < 0 {
			parts = append(parts, "batch")
		} else {
			parts = append(parts, fmt.Sprint(d))
		}
	}
	return "[" + strings.Join(parts, ", ") + "]"
}

// Categories reports whether the model takes states as one whole number from 0 on for each site.
func (m *Model) Categories() bool {
	return m.Format == "onnx" && len(m.inputs) > 0 && m.inputs[0].kind == integer
}

// StateShape is the shape of one state in the file, such as [2], or [1, 28, 28] for images. −1 stands for a size that the file does not fix.
func (m *Model) StateShape() []int {
	if len(m.inputs) == 0 || len(m.inputs[0].dims) == 0 {
		return nil
	}
	return slices.Clone(m.inputs[0].dims[1:])
}

// Batch is the size of the batches that the file was exported for; 0 for any.
func (m *Model) Batch() int {
	if len(m.inputs) == 0 || len(m.inputs[0].dims) == 0 {
		return 0
	}
	return max(0, m.inputs[0].dims[0])
}

// Argument is an input in a graph: states [batch, …], in any shape with the right number of values, or for categories in one-hot form
// [batch, …, values]; times [batch]; contexts [batch, …]; or labels [batch] in int32. Labels is the number of labels including the null label, 0 if not known.
type Argument struct {
	Node   *Node
	Labels int
}

// Build adds the model to the graph of its arguments and gives its result, in the type of the states. weights are the parameters in
// the order and shapes of Params. Like graph functions, it panics on errors, and names the operation.
//
// A model whose inputs are float64 in the file is computed in float64, for any type of the states.
func (m *Model) Build(in []Argument, weights []*Node) *Node { return m.build(in, weights, nil, nil) }

// build is Build with an observer of a conditional model's operations, and for its head alone. Both may be nil.
func (m *Model) build(in []Argument, weights []*Node, observe observer, head *part) *Node {
	dtype := in[0].Node.DType()
	if m.Float64() && dtype != dtypes.Float64 {
		in, weights = slices.Clone(in), slices.Clone(weights)
		for i, a := range in {
			if a.Node.DType().IsFloat() {
				in[i].Node = ConvertDType(a.Node, dtypes.Float64)
			}
		}
		for i, w := range weights {
			weights[i] = ConvertDType(w, dtypes.Float64)
		}
	}
	var b *builder
	out := m.run(in, weights, func(made *builder) {
		b, made.part = made, head
		if observe != nil {
			of := newDependence(in, weights)
			if head != nil {
				for _, features := range head.given {
					of[features] = onContext
				}
			}
			b.observe = func(operation string, out []value) { observe(operation, out, of) }
		}
	})
	if head == nil {
		m.columns.Store(int64(b.solved.columns))
		m.single.Store(b.solved.single)
	}
	result := b.on(b.convert(out, float))
	if result.DType() != dtype {
		result = ConvertDType(result, dtype)
	}
	return result
}

// run builds the operations of the file with a builder that prepare has set up, and returns their result.
func (m *Model) run(in []Argument, weights []*Node, prepare func(*builder)) value {
	b := newBuilder(in[0].Node)
	b.large = &m.large
	prepare(b)
	batch := in[0].Node.Shape().Dimensions[0]
	args := make([]value, len(in))
	for i, a := range in {
		args[i] = b.made(a.Node)
		if m.Categories() && m.inputs[i].kind == integer && a.Node.DType().IsFloat() { // states in one-hot form
			args[i] = categories(a.Node)
		}
		args[i].labels = a.Labels
		dims := slices.Clone(m.inputs[i].dims)
		for k := range dims { // another batch size must change only the first axis
			if k == 0 && (i > 0 || len(dims) > 1) {
				dims[k] = batch
			}
		}
		args[i] = b.reshape(args[i], dims...)
	}
	named := map[string]value{}
	for i, t := range m.params {
		named[t.name] = b.made(weights[i])
	}
	for _, t := range m.fixed {
		named[t.name] = b.step(t, nil, func() []value { return []value{b.read(t)} })[0]
	}
	return m.compute(b, args, named)[0]
}

// Recovered converts the panic of a graph function into an error.
func Recovered(r any) error {
	if err, ok := r.(error); ok && errors.As(err, new(fault)) {
		return err
	}
	text, _, _ := strings.Cut(fmt.Sprint(r), "\n") // GoMLX's panics carry a stack trace
	return errors.New(text)
}

// input is an argument of a model. −1 stands for a dimension that the file does not fix.
type input struct {
	name   string
	kind   kind
	dims   []int
	double bool // float64; the whole model is then computed in float64
}

// elem is a type of numbers in a file: float (f), signed (i), unsigned (u) or bfloat16 (b).
type elem struct {
	kind  kind
	width int
	form  byte
}

// tensor is an array of a file, stored as bytes.
type tensor struct {
	name  string
	dims  []int
	elem  elem
	raw   []byte
	given []float64 // the numbers, instead of bytes

	aliases []string // the other names of a tied weight
}

// check returns an error unless the number of bytes fits the shape.
func (t *tensor) check() error {
	n := 1
	for _, d := range t.dims {
		if d < 0 || d > 0 && n > maxSize/d {
			return fmt.Errorf("tensor %q: shape %v, want at most %d numbers", t.name, t.dims, maxSize)
		}
		n *= d
	}
	if len(t.raw) != n*t.elem.width {
		return fmt.Errorf("tensor %q: %d bytes, want %d for shape %v: the file is damaged", t.name, len(t.raw), n*t.elem.width, t.dims)
	}
	return nil
}

func (t *tensor) values() []float64 {
	if t.given != nil {
		return slices.Clone(t.given)
	}
	return decode(t.raw, t.elem)
}

func (t *tensor) array() *array {
	return &array{t.elem.kind, append([]int{}, t.dims...), t.values()}
}

// value returns the array as a constant of a graph.
func (t *tensor) value() value {
	v := constant(t.array())
	if t.elem.kind == integer {
		v.whole = t.elem
	}
	return v
}

// decode reads little-endian numbers, and ignores an incomplete last one.
func decode(raw []byte, e elem) []float64 {
	out := make([]float64, 0, len(raw)/max(1, e.width))
	for ; len(raw) >= e.width; raw = raw[e.width:] {
		var bits uint64
		switch e.width {
		case 1:
			bits = uint64(raw[0])
		case 2:
			bits = uint64(binary.LittleEndian.Uint16(raw))
		case 4:
			bits = uint64(binary.LittleEndian.Uint32(raw))
		case 8:
			bits = binary.LittleEndian.Uint64(raw)
		}
		v := float64(bits)
		switch {
		case e.form == 'i':
			shift := 64 - 8*e.width
			v = float64(int64(bits<<shift) >> shift)
		case e.form == 'b':
			v = float64(math.Float32frombits(uint32(bits) << 16))
		case e.form == 'f' && e.width == 2:
			v = float64(float16.Frombits(uint16(bits)).Float32())
		case e.form == 'f' && e.width == 4:
			v = float64(math.Float32frombits(uint32(bits)))
		case e.form == 'f':
			v = math.Float64frombits(bits)
		}
		out = append(out, v)
	}
	return out
}

// ReadWeights reads the arrays of a safetensors file, in the order of their names. (Package checkpoint, which reads and writes such files
// for runs, imports the models.)
func ReadWeights(content []byte) ([]Array, error) {
	if what := foreign(content); what != "" && what != foreignWeights {
		return nil, fmt.Errorf("%s, want a safetensors file", what)
	}
	if len(content) < 8 || binary.LittleEndian.Uint64(content) > uint64(len(content)-8) {
		return nil, errors.New("no safetensors file, or truncated")
	}
	n := binary.LittleEndian.Uint64(content)
	header, data := map[string]json.RawMessage{}, content[8+n:]
	if err := json.Unmarshal(content[8:8+n], &header); err != nil {
		return nil, fmt.Errorf("no safetensors file, or damaged: %w", err)
	}
	types := map[string]elem{"F64": {float, 8, 'f'}, "F32": {float, 4, 'f'}, "F16": {float, 2, 'f'}, "BF16": {float, 2, 'b'}}
	var out []Array
	for _, name := range slices.Sorted(maps.Keys(header)) {
		if name == "__metadata__" {
			continue
		}
		var entry struct {
			DType   string `json:"dtype"`
			Shape   []int  `json:"shape"`
			Offsets [2]int `json:"data_offsets"`
		}
		if err := json.Unmarshal(header[name], &entry); err != nil {
			return nil, fmt.Errorf("tensor %q: %w", name, err)
		}
		from, to := entry.Offsets[0], entry.Offsets[1]
		elem, ok := types[entry.DType]
		if !ok {
			return nil, fmt.Errorf("tensor %q: numbers of type %s, want floating-point ones", name, entry.DType)
		}
		if from < 0 || to < from || to > len(data) {
			return nil, fmt.Errorf("tensor %q: bytes %d to %d of %d: the file is truncated", name, from, to, len(data))
		}
		t := tensor{name: name, dims: entry.Shape, elem: elem, raw: data[from:to]}
		if err := t.check(); err != nil {
			return nil, err
		}
		out = append(out, Array{name, append([]int{}, entry.Shape...), t.values()})
	}
	return out, nil
}

func set(names string) map[string]bool {
	out := map[string]bool{}
	for name := range strings.FieldsSeq(names) {
		out[name] = true
	}
	return out
}
