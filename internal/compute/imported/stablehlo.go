package imported

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
)

// Array is an array of numbers, row by row.
type Array struct {
	Name  string
	Shape []int
	Data  []float64
}

// ReadStableHLO reads a model f(params, x), or f(params, x, t, y), from the text that jax.export makes of it, and the first values of its
// parameters under the names of jax.tree_util.keystr: ['net'][0]['w'].
func ReadStableHLO(content []byte, first []Array) (*Model, error) {
	if bytes.HasPrefix(content, []byte("ML\xefR")) {
		return nil, errors.New("bytecode of MLIR, save its text: exported.mlir_module()")
	}
	if what := foreign(content); what != "" && !strings.HasPrefix(what, "a text of MLIR") {
		return nil, fmt.Errorf("%s, want the text of exported.mlir_module()", what)
	}
	funcs, err := parseHLO(content)
	if err != nil {
		return nil, fmt.Errorf("no text of jax.export, or damaged: %w", err)
	}
	values := map[string]Array{}
	for _, a := range first {
		values[a.Name] = a
	}
	m, places := &Model{Format: "jax"}, hloPlaces(content)
	main := funcs["main"]
	names := main.names
	if inner := funcs["_wrapped_jax_export_main"]; inner != nil && len(inner.names) >= len(main.args) {
		names = inner.names[len(inner.names)-len(main.args):] // the inner function has the sizes as first arguments
	}
	order := make([]*string, len(main.args)) // for each argument, the name of its parameter, which is empty for a bare array; nil for inputs
	for i, t := range main.types {
		of := hloName.FindString(names[i])
		name := names[i][len(of):] // the rest after the name of the argument
		a, ok := values[name]
		if ok && len(t.dims) == 0 && slices.Equal(a.Shape, []int{1}) { // NumPy's ascontiguousarray turns a scalar into an array of one number
			a.Shape = t.dims
		}
		switch {
		case ok && i < len(main.args)-1:
			if !slices.Equal(a.Shape, t.dims) {
				return nil, fmt.Errorf("parameter %s has the shape %v in the file of weights, %v in the model", name, a.Shape, t.dims)
			}
			order[i] = &name
			m.params = append(m.params, &tensor{name: name, dims: t.dims, elem: t.elem, given: a.Data})
			delete(values, name)
		case name != "" && of == hloName.FindString(names[0]): // otherwise it belongs to another argument, as args[0] in flax's apply(variables, *args)
			return nil, fmt.Errorf("parameter %s is not in the file of weights, want those of jax.tree_util.tree_flatten_with_path under keystr's names", name)
		default:
			m.inputs = append(m.inputs, input{names[i], t.elem.kind, t.dims, t.elem == hloTypes["f64"]})
		}
	}
	if len(values) > 0 {
		return nil, fmt.Errorf("the file of weights has %s, which the model does not", slices.Sorted(maps.Keys(values))[0])
	}
	m.compute = func(b *builder, in []value, weights map[string]value) []value {
		args := make([]value, len(order))
		for i, name := range order {
			if name != nil {
				args[i] = weights[*name]
			} else {
				args[i], in = in[0], in[1:]
			}
		}
		return (&hloScope{b, funcs, places, 0, 0}).call("main", args)
	}
	return m, nil
}

// stripHLO removes the Python files and lines that operations come from, and the mark of the exporter.
func stripHLO(content []byte) []byte {
	var out bytes.Buffer
	for line := range bytes.Lines(content) {
		if !bytes.HasPrefix(line, []byte("#loc")) && !bytes.HasPrefix(line, []byte(exporterComment)) {
			out.Write(line)
		}
	}
	return out.Bytes()
}

type hloScope struct {
	b      *builder
	funcs  map[string]*hloFunc
	places map[string]string
	depth  int
	loops  int // around the current operation
}

func (s *hloScope) call(name string, in []value) []value {
	f := s.funcs[name]
	if f == nil || len(f.args) != len(in) || s.depth > 4*maxNested {
		panic(fmt.Errorf("the function %s with %d operands", name, len(in)))
	}
	s.depth++
	defer func() { s.depth-- }()
	return s.run(name, f, in, map[string]value{})
}

// run builds the operations of a function. values are those of the code around it, which it can use.
func (s *hloScope) run(name string, f *hloFunc, in []value, values map[string]value) []value {
	for i, a := range f.args {
		values[a] = in[i]
	}
	for _, o := range f.ops {
		s.build(o, values)
	}
	out := make([]value, len(f.result))
	for i, r := range f.result {
		if out[i] = values[r]; !out[i].ok() {
			panic(fmt.Errorf("the function %s gives %s, which no operation makes", name, r))
		}
	}
	s.b.noteUses(out)
	return out
}

// maxRounds is the largest number of iterations of a loop, which are built one after another.
const maxRounds = 1 << 14

// loop builds all iterations of a loop, such as lax.scan and lax.fori_loop write. Their number must not depend on the states.
func (s *hloScope) loop(o hloOp, in []value, values map[string]value) []value {
	if len(o.regions) != 2 || len(o.regions[0].args) != len(in) {
		panic(errors.New("a loop without its functions"))
	}
	if out := s.exchanges(o, in, values); out != nil {
		return out
	}
	return s.rounds(o, in, values)
}

func (s *hloScope) rounds(o hloOp, in []value, values map[string]value) []value {
	s.loops++
	defer func() { s.loops-- }()
	for range maxRounds {
		goes := s.run("cond", o.regions[0], in, maps.Clone(values))
		if len(goes) != 1 || goes[0].known == nil {
			panic(errors.New("a loop whose length depends on the states, use one that is the same for all"))
		}
		if goes[0].known.data[0] == 0 {
			return s.b.wholes(in)
		}
		if in = s.run("do", o.regions[1], in, maps.Clone(values)); len(in) != len(o.regions[1].args) {
			panic(errors.New("a loop that loses a value"))
		}
	}
	panic(fmt.Errorf("a loop of more than %d rounds", maxRounds))
}

// exchanges recognises the loop that converts the pivots of a factorization into an order of rows, by running it with test pivots. The
// order is already known from [builder.factors]. It returns nil for any other loop.
func (s *hloScope) exchanges(o hloOp, in []value, values map[string]value) []value {
	pivots := slices.IndexFunc(in, func(v value) bool { return v.order != nil })
	if pivots < 0 || in[pivots].rank() == 0 {
		return nil
	}
	dims := in[pivots].dims()
	n, iota := dims[len(dims)-1], s.b.iota(integer, len(dims)-1, dims...)
	if iota.known == nil {
		return nil
	}
	rows := slices.IndexFunc(in, func(v value) bool {
		return v.known != nil && slices.Equal(v.known.dims, dims) && slices.Equal(v.known.data, iota.known.data)
	})
	if rows < 0 || slices.ContainsFunc(in, func(v value) bool { return v.known == nil && v.order == nil }) {
		return nil
	}
	sample, want := &array{kind: integer, dims: dims}, &array{kind: integer, dims: dims}
	for line := range size(dims[:len(dims)-1]) {
		order := make([]float64, n)
		for i := range order {
			order[i] = float64(i)
		}
		for i := range n {
			p := i + (5*i+line+1)%(n-i)
			sample.data = append(sample.data, float64(p))
			order[i], order[p] = order[p], order[i]
		}
		want.data = append(want.data, order...)
	}
	in = slices.Clone(in)
	real := in[pivots]
	in[pivots] = constant(sample)
	out := s.rounds(o, in, values)
	if out[rows].known == nil || !slices.Equal(out[rows].known.data, want.data) || out[pivots].known == nil || !slices.Equal(out[pivots].known.data, sample.data) {
		return nil
	}
	out = slices.Clone(out)
	out[pivots], out[rows] = real, s.b.made(real.order)
	return out
}

// hloCallee matches the name of a function, which has quotes if it is not a word: @"<lambda>".
var hloCallee = lazyregexp.New(`@([\w.$-]+|"[^"]*")`)

func (s *hloScope) build(o hloOp, values map[string]value) {
	defer func() {
		r := recover()
		if r == nil {
			return
		}
		f, ok := r.(fault)
		if !ok {
			text, _, _ := strings.Cut(fmt.Sprint(r), "\n")
			f = fault{error: fmt.Errorf("operation %s: %s", o.op, text)}
		}
		if line := pythonOf(s.places, o.mark, 0); line != "" && !f.placed { // operations in functions of JAX itself get the line of the call
			f = fault{fmt.Errorf("%w (%s)", f.error, line), true}
		}
		panic(f)
	}()
	in := make([]value, len(o.in))
	for i, name := range o.in {
		if in[i] = values[name]; !in[i].ok() {
			panic(fmt.Errorf("its operand %s is made by no operation before it", name))
		}
	}
	var out []value
	if (o.op == "call" || o.op == "func.call") && !hloNamed.MatchString(findCallee(o.text)) {
		out = s.compute(o, in, values) // Its operations are steps of their own, since it may have both an encoder and a head.
	} else {
		out = s.b.step([2]string{o.op, o.out}, in, func() []value { return s.compute(o, in, values) })
	}
	name, _, several := strings.Cut(o.out, ":")
	for i, v := range out {
		if several {
			values[fmt.Sprintf("%s#%d", name, i)] = v
		} else {
			values[name] = v
		}
	}
}

// findCallee returns the first name of a function in a text; "" if it has none.
func findCallee(text string) string {
	if found := hloCallee.FindStringSubmatch(text); found != nil {
		return found[1]
	}
	return ""
}

// compute builds the results of an operation.
func (s *hloScope) compute(o hloOp, in []value, values map[string]value) (out []value) {
	if strings.Contains(o.text, "complex<") {
		panic(errors.New("complex numbers, want real ones: a Fourier transform is a product with cosines and one with sines"))
	}
	if o.op == "composite" && strings.HasPrefix(strings.TrimSpace(o.text), `"chlo.top_k"`) {
		o.op = "chlo.top_k" // its decomposition sorts all numbers
	}
	if o.op == "composite" && len(in) == 1 {
		// Decompositions are not meant to be differentiated: their slopes are NaN at 0, or in the tails.
		name, _, _ := strings.Cut(strings.TrimPrefix(strings.TrimSpace(o.text), `"`), `"`)
		if strings.HasPrefix(name, "chlo.") && hloApplied[name] != "" {
			o.op = name
		}
	}
	if o.op != "call" && o.op != "func.call" && o.op != "dynamic_update_slice" { // these pass an unfinished array on
		in = s.b.wholes(in)
	}
	switch o.op {
	case "dynamic_update_slice":
		if out = s.updateRow(in); out == nil {
			out = []value{s.b.hlo(o, s.b.wholes(in))}
		}
	case "call", "func.call", "composite":
		text := o.text
		if o.op == "composite" {
			_, text, _ = strings.Cut(text, "decomposition = ")
		}
		callee := findCallee(text)
		if callee == "" {
			panic(errors.New("no function"))
		}
		if out = s.b.hloByName(callee, in); out == nil {
			out = s.call(callee, in)
		}
	case "optimization_barrier":
		out = in
	case "while":
		out = s.loop(o, in, values)
	case "case", "if":
		out = s.choose(o, in[0], values)
	case "reduce_window":
		out = []value{s.pool(o, in, values)}
	case "sort":
		out = s.sort(o, in, values)
	case "chlo.top_k":
		out = s.b.topK(in[0], s.b.inOrder(in[0]), in[0].rank()-1, o.list("k")[0], false)
	case "custom_call":
		out = s.b.hloCustom(o, in)
	default:
		if o.op == "reduce" && len(o.regions) > 0 {
			out = s.fold(o, in, values)
			break
		}
		out = []value{s.b.hlo(o, in)}
	}
	s.b.count(in, out)
	s.b.observe(o.op, out)
	return out
}
