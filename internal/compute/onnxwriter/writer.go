package onnxwriter

import (
	"fmt"
	"slices"
)

// writer collects the nodes of a file. Its methods return the name of the value that they add, and panic at what cannot be written.
type writer struct {
	graph      message
	count      int
	states     string // the input that gives the size of the batch
	float64    bool
	isServed   bool   // see [Graph.Outputs]
	opset      int    // in whose form the operators are written
	needed     int    // the lowest opset that has all of them
	batch      string // the size of the batch as a list, in a file for other runtimes; "" until it is written
	values     map[pair]string
	unexpanded map[pair]unexpanded
	varies     map[*Node]bool    // see dependsOnInput
	constants  map[string]string // by their encoding
	operators  map[string]string // of a file for other runtimes, by their kind and arguments
}

func newWriter(g Graph, opset int) *writer {
	return &writer{states: g.Inputs[0].Name, opset: opset, values: map[pair]string{}, unexpanded: map[pair]unexpanded{}, varies: map[*Node]bool{},
		constants: map[string]string{}, operators: map[string]string{}, isServed: g.Outputs != nil}
}

// require notes that an operator needs an opset.
func (w *writer) require(opset int) { w.needed = max(w.needed, opset) }

// writeNode adds a node and all that it depends on.
func (w *writer) writeNode(p pair) string {
	if name, written := w.values[p]; written {
		return name
	}
	w.check(p)
	name := p[0].Name
	if name == "" && w.isServed {
		name = w.writeServed(p)
	}
	if name == "" {
		name = w.translate(p)
	}
	if p[0].Detached && !w.isServed { // The reader knows PyTorch's detach by the name of its result.
		name = w.namedOp("detach", "Identity", name)
	}
	w.values[p] = name
	return name
}

// check panics unless both traces have the same node, of a type that a file can have.
func (w *writer) check(p pair) {
	if p[0].Op != p[1].Op || p[0].Name != p[1].Name || len(p[0].Inputs) != len(p[1].Inputs) || p.rank() != len(p[1].Dims) {
		panic(errBatchSize)
	}
	w.elementType(p[0].DType)
}

// op adds an operator. Each argument is the name of an operand, or an attribute. A file for other runtimes has none twice.
func (w *writer) op(operator string, arguments ...any) string {
	if !w.isServed || operator == "Constant" {
		return w.namedOp("value", operator, arguments...)
	}
	key := fmt.Sprintf("%s %q", operator, arguments)
	if w.operators[key] == "" {
		w.operators[key] = w.namedOp("value", operator, arguments...)
	}
	return w.operators[key]
}

func (w *writer) namedOp(stem, operator string, arguments ...any) string {
	w.count++
	return w.addNode(fmt.Sprintf("kelvin.%s_%d", stem, w.count), operator, arguments...)
}

func (w *writer) addNode(name, operator string, arguments ...any) string {
	node := message{}.text(nodeOutput, name).text(nodeOp, operator)
	for _, argument := range arguments {
		if operand, is := argument.(string); is {
			node = node.text(nodeInput, operand)
		} else {
			node = node.bytes(nodeAttribute, argument.(message))
		}
	}
	w.graph = w.graph.bytes(graphNode, node)
	return name
}

func (w *writer) constant(dims []int, flat any) string {
	tensor := w.encodeTensor(dims, flat)
	name, written := w.constants[string(tensor)]
	if !written {
		name = w.op("Constant", beginAttribute("value", attributeTensor).bytes(attributeTensor, tensor))
		w.constants[string(tensor)] = name
	}
	return name
}

func (w *writer) scalar(dtype string, v float64) string {
	if w.isServed && dtype != "Float64" { // Some runtimes have no float64.
		return w.cast(w.constant(nil, []float32{float32(v)}), dtype)
	}
	number := w.constant(nil, []float64{v})
	if isFloat(dtype) {
		return number
	}
	return w.cast(number, dtype)
}

func (w *writer) list(v ...int) string { return w.constant([]int{len(v)}, v) }

// sizes adds a list whose entries are affine functions of the batch size.
func (w *writer) sizes(sizes ...size) string {
	offsets := make([]int, len(sizes))
	slopes := make([]int, len(sizes))
	for i, s := range sizes {
		slopes[i] = (s[1] - s[0]) / (BatchSizes[1] - BatchSizes[0])
		offsets[i] = s[0] - slopes[i]*BatchSizes[0]
		if offsets[i]+slopes[i]*BatchSizes[1] != s[1] {
			panic(errBatchSize)
		}
	}
	if !slices.ContainsFunc(slopes, func(slope int) bool { return slope != 0 }) {
		return w.list(offsets...)
	}
	batch := w.batchSize()
	return w.op("Add", w.list(offsets...), w.op("Mul", w.list(slopes...), batch))
}

// batchSize adds the size of the batch, as a list of one number.
func (w *writer) batchSize() string {
	if !w.isServed {
		return w.op("Shape", w.states, intAttribute("end", 1))
	}
	if w.batch == "" {
		w.batch = w.op("Gather", w.op("Shape", w.states), w.list(0))
	}
	return w.batch
}

func (w *writer) cast(x, dtype string) string {
	return w.op("Cast", x, intAttribute("to", w.elementType(dtype)))
}

func (w *writer) reshape(x string, dims []size) string {
	follows := func(s size) bool { return s[0] != s[1] || s[0] < 0 }
	if at := slices.IndexFunc(dims, follows); w.isServed && at >= 0 && !slices.ContainsFunc(dims[at+1:], follows) {
		dims = slices.Clone(dims)
		dims[at] = fixed(-1) // The runtime then computes no shape, which takes as long as a small layer.
	}
	return w.op("Reshape", x, w.sizes(dims...))
}

func (w *writer) transpose(x string, order []int) string {
	if slices.IsSorted(order) {
		return x
	}
	return w.op("Transpose", x, intsAttribute("perm", order))
}

func (w *writer) sliceAxis(x string, axis int, start, limit size, step int) string {
	return w.op("Slice", x, w.sizes(start), w.sizes(limit), w.list(axis), w.list(step))
}

// arange adds the integers from 0 to n−1 along one axis of an array whose other axes have the length 1.
func (w *writer) arange(n size, axis, rank int) string {
	dims := ones(rank)
	dims[axis] = n
	return w.reshape(w.op("Range", w.scalar("Int64", 0), w.op("Squeeze", w.sizes(n)), w.scalar("Int64", 1)), dims)
}
