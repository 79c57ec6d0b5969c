package blocks

import (
	"math"
	"slices"

	"github.com/gomlx/gomlx/backends"
	"github.com/gomlx/gomlx/pkg/core/dtypes"

	"github.com/kelvin-ebm/kelvin/pkg/internal/lanes"
)

// Operations that only this package has: an activation function φ(x) and its derivative φ′(x), which one kernel computes, the 3×3
// neighbours of each pixel, see [neighbourhoods], a matrix whose axes are only its own, see [simplifier.apart], and random numbers, see [uniform].
const (
	opActivation backends.OpType = 10000 + iota
	opSlope
	opNeighbours
	opApart
	opUniform
)

// activation is an activation function with one kernel for its values and its slopes. GoMLX builds the function from several operations,
// and its derivative from a dozen.
type activation struct {
	kernel   lanes.Kernel
	f, slope func(x float64) float64
}

var activations = []activation{
	{lanes.Silu, func(x float64) float64 { return x / (1 + math.Exp(-x)) }, func(x float64) float64 {
		s := 1 / (1 + math.Exp(-x))
		return s + x*s*(1-s)
	}},
	{lanes.Softplus, func(x float64) float64 { return max(x, 0) + math.Log1p(math.Exp(-math.Abs(x))) }, func(x float64) float64 { return 1 / (1 + math.Exp(-x)) }},
	{lanes.Gelu, func(x float64) float64 { return x / 2 * (1 + math.Tanh(geluInner(x))) }, func(x float64) float64 {
		t := math.Tanh(geluInner(x))
		return (1+t)/2 + x/2*(1-t*t)*math.Sqrt(2/math.Pi)*(1+3*0.044715*x*x)
	}},
	{lanes.TanhSlope, math.Tanh, func(x float64) float64 { return 1 - math.Tanh(x)*math.Tanh(x) }}, // the last one, since others contain it
}

func geluInner(x float64) float64 { return math.Sqrt(2/math.Pi) * x * (1 + 0.044715*x*x) }

// probes are the values of x at which functions are compared: many where the functions are curved, and some far away on both sides.
var probes = func() (all []float64) {
	for _, x := range []float64{1e-3, 0.01, 0.1, 0.21, 0.33, 0.5, 0.7, 0.9, 1, 1.3, 1.7, 2, 2.4, 2.9, 3.5, 4, 5, 6.1, 7, 8, 10, 13, 17, 25, 40, 60, 90, 200, 1000, 1e4} {
		all = append(all, x, -x)
	}
	return all
}()

// curve holds the results of an operation at the probes, as a function of x. If other is not nil, the operation is also proportional to
// that operand.
type curve struct {
	values []float64 // for other = 1
	other  *node
	scaled bool // multiplied by other
}

// withActivations replaces the operations that compute an activation or its derivative by one operation. It finds them by their results: a
// function of one operation's result that has the same values as a known activation at all probes.
func withActivations(nodes, outputs []*node) (all, out []*node) {
	readers := map[*node][]*node{}
	for _, n := range nodes {
		for _, in := range n.in {
			if r := readers[in]; len(r) == 0 || r[len(r)-1] != n {
				readers[in] = append(r, n)
			}
		}
	}
	replaced := map[*node]*node{}
	added := map[*node][]*node{} // after an operation
	for _, n := range nodes {
		if n.op == backends.OpTypeTanh || n.op == backends.OpTypeExp || n.op == backends.OpTypeLogistic {
			replace(upstream(n), readers, replaced, added)
		}
	}
	if len(replaced) == 0 {
		return nodes, outputs
	}
	s := &simplifier{same: map[string]*node{}, to: map[*node]*node{}}
	to := func(n *node) *node {
		if r := replaced[n]; r != nil {
			n = r
		}
		return s.to[n]
	}
	put := func(n *node) {
		c := *n
		c.in = slices.Clone(n.in)
		for i, in := range c.in {
			c.in[i] = to(in)
		}
		s.to[n] = s.add(&c)
	}
	for _, n := range nodes {
		if replaced[n] == nil {
			put(n)
		}
		for _, a := range added[n] {
			put(a)
		}
	}
	for _, n := range outputs {
		out = append(out, to(n))
	}
	return s.live(out), out
}

// upstream returns the operations that n may be a function of, the nearest first: its operands and their operands, as long as n depends on
// one of them alone.
func upstream(n *node) (all []*node) {
	seen := []*node{n}
	for range 12 {
		if len(seen) == 0 { // a function of constants
			return all
		}
		// Replace the latest of the operations seen by its operands.
		slices.SortFunc(seen, func(a, b *node) int { return a.id - b.id })
		last := seen[len(seen)-1]
		if !elementwise[last.op] || last.shape.DType != dtypes.Float32 && last.shape.DType != dtypes.Bool {
			return all
		}
		seen = seen[:len(seen)-1]
		for _, in := range last.in {
			if in.shape.Size() > 1 && !slices.Contains(seen, in) && !even(in) {
				seen = append(seen, in)
			}
		}
		if len(seen) == 1 && seen[0].shape.DType == dtypes.Float32 && seen[0].shape.EqualDimensions(n.shape) {
			all = append(all, seen[0])
		}
	}
	return all
}

// even reports whether all numbers of an operation are the same constant.
func even(n *node) bool { _, ok := evenly(n); return ok }

func evenly(n *node) (float64, bool) {
	switch n.op {
	case backends.OpTypeBroadcastInDim, backends.OpTypeReshape:
		return evenly(n.in[0])
	case backends.OpTypeConstant:
		if v, ok := n.at.([]float32); ok && len(v) == 1 {
			return float64(v[0]), true
		}
	}
	return 0, false
}

// curvesOf returns the operations that are functions of x alone, or of x and one other operand.
func curvesOf(x *node, readers map[*node][]*node) map[*node]curve {
	curves := map[*node]curve{x: {values: probes}}
	queue := slices.Clone(readers[x])
	for steps := 0; len(queue) > 0 && steps < 64; steps++ {
		at := 0 // the earliest one: all its operands are known by now
		for i := range queue {
			if queue[i].id < queue[at].id {
				at = i
			}
		}
		n := queue[at]
		queue = slices.Delete(queue, at, at+1)
		if _, known := curves[n]; known || !n.shape.EqualDimensions(x.shape) {
			continue
		}
		if c, ok := through(n, curves); ok {
			curves[n] = c
			for _, r := range readers[n] {
				if !slices.Contains(queue, r) {
					queue = append(queue, r)
				}
			}
		}
	}
	return curves
}

// replace looks for an activation of one of the candidates, and for products with its slope.
func replace(candidates []*node, readers map[*node][]*node, replaced map[*node]*node, added map[*node][]*node) {
	curves := make([]map[*node]curve, len(candidates))
	for i, x := range candidates {
		curves[i] = curvesOf(x, readers)
	}
	for _, a := range activations {
		for i, x := range candidates {
			if a.replace(x, curves[i], replaced, added) {
				return
			}
		}
	}
}

// replace replaces the operations that compute the activation of x, or its slope. One of the two may be missing: a graph for the gradient
// alone does not compute the energy.
func (a activation) replace(x *node, curves map[*node]curve, replaced map[*node]*node, added map[*node][]*node) bool {
	value := &node{op: opActivation, in: []*node{x}, shape: x.shape, at: a.kernel}
	slope := &node{op: opSlope, in: []*node{x}, shape: x.shape, at: a.kernel}
	found, valued := false, false
	for _, c := range curves {
		valued = valued || c.other == nil && equal(c.values, a.f)
	}
	for n, c := range curves {
		if n == x || n.shape.DType != dtypes.Float32 || replaced[n] != nil {
			continue
		}
		switch {
		case c.other == nil && equal(c.values, a.f):
			replaced[n] = value
		case !equal(c.values, a.slope) || c.other == nil && !valued: // without another operand, this is an ordinary function
			continue
		case c.other == nil:
			replaced[n] = slope
		case c.scaled:
			product := &node{op: backends.OpTypeMul, in: []*node{c.other, slope}, shape: n.shape, again: func(b backends.Builder, in []op) ([]op, error) {
				out, err := b.Mul(in[0], in[1])
				return []op{out}, err
			}}
			added[n] = append(added[n], product)
			replaced[n] = product
		}
		found = true
	}
	if found {
		added[x] = append(added[x], value, slope)
	}
	return found
}

func equal(values []float64, f func(float64) float64) bool {
	for i, v := range values {
		if want := f(probes[i]); !(math.Abs(v-want) <= 2e-6*(1+math.Abs(want))) {
			return false
		}
	}
	return true
}

// through returns the curve of an operation whose operands are curves and constants.
func through(n *node, curves map[*node]curve) (out curve, ok bool) {
	f := functions[n.op]
	if f == nil {
		return out, false
	}
	in := make([]curve, len(n.in))
	scaled := 0
	for i, x := range n.in {
		c, known := curves[x]
		switch v, same := evenly(x); {
		case known:
			in[i] = c
		case same:
			in[i] = curve{values: slices.Repeat([]float64{v}, len(probes))}
		case x.shape.DType == dtypes.Float32 && x.shape.EqualDimensions(n.shape):
			in[i] = curve{slices.Repeat([]float64{1}, len(probes)), x, true}
		default:
			return out, false
		}
		if in[i].other != nil {
			if out.other != nil && out.other != in[i].other {
				return out, false
			}
			out.other = in[i].other
		}
		if in[i].scaled {
			scaled++
		}
	}
	// Some operations keep the result proportional to the other operand.
	if out.other != nil {
		switch n.op {
		case backends.OpTypeAdd, backends.OpTypeSub:
			if scaled != 2 {
				return out, false
			}
		case backends.OpTypeMul:
			if scaled != 1 {
				return out, false
			}
		case backends.OpTypeDiv:
			if !in[0].scaled || in[1].scaled {
				return out, false
			}
		case backends.OpTypeNeg:
		case backends.OpTypeWhere:
			zero := func(c curve) bool { return !slices.ContainsFunc(c.values, func(v float64) bool { return v != 0 }) }
			if in[0].scaled || !in[1].scaled && !zero(in[1]) || !in[2].scaled && !zero(in[2]) {
				return out, false
			}
		default:
			return out, false
		}
		out.scaled = true
	}
	out.values = make([]float64, len(probes))
	for i := range probes {
		var a, b, c float64
		a = in[0].values[i]
		if len(in) > 1 {
			b = in[1].values[i]
		}
		if len(in) > 2 {
			c = in[2].values[i]
		}
		out.values[i] = f(a, b, c)
	}
	return out, true
}

func truth(t bool) float64 {
	if t {
		return 1
	}
	return 0
}

// functions holds the operations for float64.
var functions = map[backends.OpType]func(a, b, c float64) float64{
	backends.OpTypeAdd: func(a, b, _ float64) float64 { return a + b }, backends.OpTypeSub: func(a, b, _ float64) float64 { return a - b },
	backends.OpTypeMul: func(a, b, _ float64) float64 { return a * b }, backends.OpTypeDiv: func(a, b, _ float64) float64 { return a / b },
	backends.OpTypeNeg: func(a, _, _ float64) float64 { return -a }, backends.OpTypeTanh: func(a, _, _ float64) float64 { return math.Tanh(a) },
	backends.OpTypeExp: func(a, _, _ float64) float64 { return math.Exp(a) }, backends.OpTypeLog1p: func(a, _, _ float64) float64 { return math.Log1p(a) },
	backends.OpTypeLogistic:    func(a, _, _ float64) float64 { return 1 / (1 + math.Exp(-a)) },
	backends.OpTypeGreaterThan: func(a, b, _ float64) float64 { return truth(a > b) },
	backends.OpTypeWhere: func(a, b, c float64) float64 {
		if a != 0 {
			return b
		}
		return c
	},
}
