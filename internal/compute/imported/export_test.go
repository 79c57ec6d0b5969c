package imported

import (
	"fmt"
	"slices"

	. "github.com/gomlx/gomlx/core/graph"
)

// Case is a graph of ONNX with arrays for its inputs and outputs, as the cases of the onnx package are.
type Case struct {
	f       *onnxFile
	In, Out []Array
	elems   []elem
}

// NewCase reads a model and its arrays, each as a TensorProto.
func NewCase(model []byte, in, out [][]byte) (c Case, err error) {
	if c.f, err = parseONNX(model); err != nil {
		return c, err
	}
	for _, b := range slices.Concat(in, out) {
		t, err := parseONNXTensor(b)
		if err != nil {
			return c, err
		}
		c.In, c.elems = append(c.In, Array{t.name, append([]int{}, t.dims...), t.values()}), append(c.elems, t.elem)
	}
	c.Out = c.In[len(in):]
	c.In = c.In[:len(in)]
	return c, nil
}

// NewOperation is a graph of one operation with one operand.
func NewOperation(domain, op string, x Array) Case {
	f := &onnxFile{opset: newestONNX}
	f.graph.inputs, f.graph.outputs = []input{{name: "x"}}, []string{"y"}
	f.graph.nodes = []*onnxNode{{op: op, domain: domain, in: []string{"x"}, out: []string{"y"}}}
	c := Case{f: f}
	c.Give(x)
	return c
}

// Give adds floating-point numbers for the next input.
func (c *Case) Give(a Array) { c.In, c.elems = append(c.In, a), append(c.elems, elem{float, 4, 'f'}) }

// Tolerance is how far results may be off: those of 16 bits are computed with more.
func (c Case) Tolerance(relative, absolute float64) (float64, float64) {
	absolute = max(absolute, 3e-7) // as far as numbers of float32 are off that are compared with 0
	for _, e := range c.elems {
		if e.kind == float && e.width == 2 {
			return max(relative, 0.02), max(absolute, 1e-3)
		}
	}
	return relative, absolute
}

// Build makes the results in a graph. Inputs whose nodes are nil are known while it is built.
func (c Case) Build(g *Graph, nodes []*Node, like *Node) (out []*Node, err error) {
	defer func() {
		if r := recover(); r != nil {
			err = Recovered(r)
		}
	}()
	if err := c.f.readable(); err != nil {
		return nil, err
	}
	b := newBuilder(like)
	s := &onnxScope{b: b, file: c.f, opset: c.f.opset, values: map[string]value{}}
	for _, t := range c.f.graph.tensors {
		s.values[t.name] = t.value()
	}
	given := c.f.graph.inputs
	if len(given) != len(c.In) {
		return nil, fmt.Errorf("%d inputs for %d", len(c.In), len(given))
	}
	for i, in := range given {
		v := constant(&array{c.elems[i].kind, c.In[i].Shape, c.In[i].Data})
		if nodes[i] != nil {
			v = b.convert(b.made(nodes[i]), v.kind)
		}
		if v.kind == integer {
			v.whole = c.elems[i]
		}
		s.values[in.name] = v
	}
	for _, v := range s.run(c.f.graph.nodes, c.f.graph.outputs) {
		out = append(out, b.on(b.convert(v, float)))
	}
	return out, nil
}

// Elementwise is an elementwise function for the host and for graphs.
type Elementwise struct {
	Now  func(v float64) float64
	Node func(x *Node) *Node
}

// Functions returns all of one argument, by their names.
func Functions() map[string]Elementwise {
	all := map[string]Elementwise{}
	for name, f := range functions {
		all[name] = Elementwise{f.now, f.node}
	}
	return all
}

// Quotient is the division of imported models.
var Quotient = quotient
