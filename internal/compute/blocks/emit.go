package blocks

import (
	"slices"

	"github.com/gomlx/compute"

	"github.com/kelvin-ebm/kelvin/internal/compute/lanes"
	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
)

// value is the result of an operation in a block. Its numbers for a row have the order of the graph's array with the dimensions dims, in
// which the axis of the rows only has the entries of one row.
type value struct {
	ref
	dims []int
	// A uniform value is the same for all rows: each number fills a whole vector, in the memory of the call.
	uniform bool
}

func (v value) features() int { return size(v.dims) }

// emitter writes the instructions of a fused loop.
type emitter struct {
	*compiler
	family     family
	vectors    int // of a block
	values     map[*node]value
	block      []instr
	after      []func() // functions that add the operations after the blocks
	partitions int
	uses       map[*node]int         // how often the operations of this fused loop use each node
	inside     map[*node]bool        // nodes that are computed in this fused loop
	spread     map[*node]ref         // uniform operands, with each number in a vector
	curves     map[curveKey][2]value // activations and their slopes
	transposes map[transposeKey]ref  // values that are transposed already
	angles     map[curveKey]bool     // sines and cosines of this fused loop
	cleared    []*place              // sums over rows that start with zeros
	folded     []*place              // large sums over rows, see [emitter.partialSums]
	fused      map[*node]bool        // operations that the one that reads them includes
	near       map[*node]bool        // neighbourhoods that are not made, see convolutions
}

type panelKey struct {
	weights        *node
	outputs, stepO int
	inputs, stepI  int
}

type curveKey struct {
	x      *node
	kernel lanes.Kernel
}

// activated returns an activation of a node and its slope. The first call computes both.
func (e *emitter) activated(in *node, k lanes.Kernel) [2]value {
	key := curveKey{in, k}
	both, known := e.curves[key]
	if !known {
		x := e.own(e.operand(in))
		both = [2]value{{e.room(x.features()), x.dims, false}, {e.room(x.features()), x.dims, false}}
		e.add(instr{kernel: key.kernel, out: both[0].ref, a: x.ref, c: both[1].ref, op: lanes.Op{N: int64(x.features()), M: int64(e.vectors)}})
		e.curves[key] = both
	}
	return both
}

// sine returns a sine or a cosine. Normal random numbers need both of one angle, and one kernel then computes them.
func (e *emitter) sine(n *node, dims []int) value {
	if !e.angles[curveKey{n.in[0], lanes.Sin}] || !e.angles[curveKey{n.in[0], lanes.Cos}] {
		return e.elementwise(n, dims)
	}
	if n.op == compute.OpTypeSin {
		return e.activated(n.in[0], lanes.SinCos)[0]
	}
	return e.activated(n.in[0], lanes.SinCos)[1]
}

func (e *emitter) feature() int { return e.vectors * vector } // bytes

// room returns a new array for a number of features in the block's memory.
func (e *emitter) room(features int) ref {
	return ref{&place{space: inWorkspace, bytes: (features) * e.feature()}, 0}
}

func (e *emitter) add(i instr) { e.block = append(e.block, i) }

// rowDims returns the dimensions of a node's array for one row.
func (e *emitter) rowDims(n *node) (dims []int, row int) {
	row, times := e.plan.axes.rowAxis(n, e.family)
	dims = slices.Clone(n.shape.Dimensions)
	if row >= 0 {
		dims[row] = times
	}
	return dims, row
}

// operand returns an operand of an operation of the fused loop: it was computed in the fused loop, is loaded from outside, or is the same
// for all rows.
func (e *emitter) operand(n *node) value {
	if v, ok := e.values[n]; ok {
		return v
	}
	dims, row := e.rowDims(n)
	if row < 0 {
		return value{e.uniform(n), dims, true}
	}
	v := value{e.room(size(dims)), dims, false}
	from := e.whole(n)
	e.add(instr{kernel: lanes.Load, out: v.ref, a: from, op: e.transfer(n, dims, row)})
	e.values[n] = v
	return v
}

func (e *emitter) transfer(n *node, dims []int, row int) lanes.Op {
	lead := e.plan.axes.countBefore(n, e.family, row)
	return lanes.Op{N: int64(size(dims) / lead), M: int64(e.vectors), X: int64(e.family.rows), Y: int64(lead)}
}

func (e *emitter) uniform(n *node) ref {
	if r, ok := e.spread[n]; ok {
		return r
	}
	r := e.temporary(n.shape.Size() * vector)
	e.now(instr{kernel: lanes.Spread, out: r, a: e.whole(n), op: lanes.Op{N: int64(n.shape.Size())}})
	e.spread[n] = r
	return r
}

// fitted returns an operand with the strides for reading it into a result of the given dimensions.
func (e *emitter) fitted(v value, dims []int) (r ref, feature, vec int32) {
	n := size(dims)
	if f := v.features(); f != n && f != 1 {
		v = e.moved(v, spreadPlaces(dims, v.dims), dims)
	}
	if v.uniform {
		feature, vec = vector, 0
	} else {
		feature, vec = int32(e.feature()), vector
	}
	if v.features() == 1 {
		feature = 0
	}
	return v.ref, feature, vec
}

// moved brings the features of a value into another order. places holds the old feature for each new one, −1 for fill.
func (e *emitter) moved(v value, places []int32, dims []int, fill ...ref) value {
	i := instr{kernel: lanes.Move, a: v.ref, c: kept(places), op: lanes.Op{N: int64(len(places)), M: int64(e.vectors)}}
	if len(fill) > 0 {
		i.b = fill[0]
	}
	if v.uniform {
		i.out, i.op.M = e.temporary(len(places)*vector), 1
		e.now(i)
	} else {
		i.out = e.room(len(places))
		e.add(i)
	}
	return value{i.out, dims, v.uniform}
}

// own returns a value with separate numbers for each row, even if all rows are the same.
func (e *emitter) own(v value) value {
	if !v.uniform {
		return v
	}
	n := v.features()
	out := value{e.room(n), v.dims, false}
	e.add(instr{kernel: lanes.Or, out: out.ref, a: v.ref, b: v.ref, op: lanes.Op{N: int64(n), M: int64(e.vectors), FA: vector, FB: vector}})
	return out
}

// padded returns a bias in the form that a product reads, with extra numbers at the end.
func (e *emitter) padded(bias *node, n int) ref {
	from, out := e.whole(bias), e.temporary(4*n)
	e.then(func(f *frame) error {
		to := view[float32](f, out)
		clear(to[copy(to, view[float32](f, from)[:bias.shape.Size()]):])
		return nil
	}, from, out)
	return out
}

// several adds an operation of up to three operands.
func (e *emitter) several(k lanes.Kernel, dims []int, in ...value) value {
	n := size(dims)
	i := instr{kernel: k, out: e.room(n), op: lanes.Op{N: int64(n), M: int64(e.vectors), X: 1}}
	full := int32(e.feature())
	for at, v := range in {
		r, feature, vec := e.fitted(v, dims)
		if feature != full && n > 1 || vec != vector {
			i.op.X = 0
		}
		switch at {
		case 0:
			i.a, i.op.FA, i.op.VA = r, feature, vec
		case 1:
			i.b, i.op.FB, i.op.VB = r, feature, vec
		default:
			i.c, i.op.FC, i.op.VC = r, feature, vec
		}
	}
	e.add(i)
	return value{i.out, dims, false}
}

// write adds the instructions of an operation.
func (e *emitter) write(n *node) {
	dims, row := e.rowDims(n)
	if e.plan.sums[n.id] {
		e.sum(n)
		return
	}
	var out value
	switch n.op {
	case compute.OpTypeReshape:
		out = e.own(e.operand(n.in[0]))
		out.dims = dims
	case compute.OpTypeDotGeneral:
		out = e.product(n, dims, nil)
	case compute.OpTypeConcatenate:
		out = e.joined(n, dims)
	case compute.OpTypeReduceSum, compute.OpTypeReduceProduct, compute.OpTypeReduceMax, compute.OpTypeReduceMin:
		out = e.reduced(n.op, e.operand(n.in[0]), n.attributes.([]int), dims)
	case compute.OpTypeConvertDType:
		k := lanes.Copy
		switch from, to := n.in[0].shape.DType, n.shape.DType; {
		case from == to:
		case to.IsFloat():
			k = lanes.Number
		default:
			k = lanes.Truth
		}
		out = e.single(k, e.operand(n.in[0]), dims)
	case compute.OpTypeTranspose, compute.OpTypeBroadcastInDim, compute.OpTypeSlice, compute.OpTypeReverse, compute.OpTypePad, compute.OpTypeGather:
		v := e.operand(n.in[0])
		var fill []ref
		if n.op == compute.OpTypePad {
			fill = []ref{e.uniform(n.in[1])}
		}
		out = e.own(e.moved(v, places(n, dims, v.dims, row), dims, fill...))
	case opNeighbours:
		if e.near[n] {
			return
		}
		v := e.operand(n.in[0])
		out = e.own(e.moved(v, places(n, dims, v.dims, row), dims, e.zeros(lanes.Lanes)))
	case opActivation:
		out = e.activated(n.in[0], n.attributes.(lanes.Kernel))[0]
	case opSlope:
		out = e.activated(n.in[0], n.attributes.(lanes.Kernel))[1]
	case compute.OpTypeSin, compute.OpTypeCos:
		out = e.sine(n, dims)
	default:
		out = e.elementwise(n, dims)
	}
	e.values[n] = out
}

func (e *emitter) single(k lanes.Kernel, v value, dims []int) value {
	v = e.own(v)
	out := value{e.room(v.features()), v.dims, false}
	e.add(instr{kernel: k, out: out.ref, a: v.ref, op: lanes.Op{N: int64(v.features()), M: int64(e.vectors)}})
	if out.features() != size(dims) {
		return e.moved(out, spreadPlaces(dims, v.dims), dims)
	}
	out.dims = dims
	return out
}

func (e *emitter) elementwise(n *node, dims []int) value {
	k := kernelOf[n.op]
	if len(n.in) == 1 {
		return e.single(k, e.operand(n.in[0]), dims)
	}
	if len(n.in) == 2 {
		if v, ok := e.together(n, dims); ok {
			return v
		}
	}
	in := make([]value, len(n.in))
	for i := range in {
		in[i] = e.operand(n.in[i])
	}
	if turnedRound(n.op) {
		slices.Reverse(in)
	}
	return e.several(k, dims, in...)
}

// together merges two operations into one if only the second one reads the first: the sums of a product start with the bias, and a
// product of numbers is added with a single rounding.
func (e *emitter) together(n *node, dims []int) (value, bool) {
	for i, in := range n.in {
		other := n.in[1-i]
		if !e.fused[in] {
			continue
		}
		switch {
		case in.op == compute.OpTypeDotGeneral:
			return e.product(in, dims, other), true
		case n.op == compute.OpTypeAdd:
			return e.several(lanes.MulAdd, dims, e.operand(in.in[0]), e.operand(in.in[1]), e.operand(other)), true
		default: // other − in
			return e.several(lanes.MulSub, dims, e.operand(in.in[0]), e.operand(in.in[1]), e.operand(other)), true
		}
	}
	return value{}, false
}

// fuse finds the operations that another operation of the fused loop can include.
func (e *emitter) fuse(nodes []*node) {
	taken := map[*node]bool{}
	for _, n := range nodes {
		if n.op != compute.OpTypeAdd && n.op != compute.OpTypeSub || n.shape.DType.IsInt() {
			continue
		}
		for i, in := range n.in {
			other := n.in[1-i]
			if !e.inside[in] || e.plan.sums[in.id] || e.uses[in] != 1 || e.read[in] != 1 || taken[in] || !in.shape.EqualDimensions(n.shape) || in == other {
				continue
			}
			if n.op == compute.OpTypeSub && i == 0 {
				continue
			}
			if in.op == compute.OpTypeMul || in.op == compute.OpTypeDotGeneral && n.op == compute.OpTypeAdd && e.biased(in, other) {
				e.fused[in], taken[in] = true, true
				break
			}
		}
	}
}

// biased reports whether a node is a bias for a product with weights: it has one number for each of the last outputs.
func (e *emitter) biased(product, bias *node) bool {
	if e.inside[bias] {
		return false
	}
	if _, row := e.rowDims(bias); row >= 0 {
		return false
	}
	_, x := e.rowDims(product.in[0])
	_, y := e.rowDims(product.in[1])
	outputs := product.in[1].shape.Size() / size(stats.Pick(product.in[1].shape.Dimensions, product.attributes.(productAttributes).summed[1]))
	last := bias.shape.Dimensions
	return x >= 0 && y < 0 && bias.shape.Size() == outputs && len(last) > 0 && last[len(last)-1] == outputs
}

// joined concatenates the operands.
func (e *emitter) joined(n *node, dims []int) value {
	axis := n.attributes.(int)
	lead, rest := size(dims[:axis]), size(dims[axis+1:])
	out, at := value{e.room(size(dims)), dims, false}, 0
	for _, in := range n.in {
		v := e.own(e.operand(in))
		width := v.dims[axis] * rest
		for i := range lead {
			e.add(instr{kernel: lanes.Copy, out: out.plus((i*dims[axis]*rest + at) * e.feature()), a: v.plus(i * width * e.feature()), op: lanes.Op{N: int64(width), M: int64(e.vectors)}})
		}
		at += width
	}
	return out
}

// reduced reduces the features along some axes, in order.
func (e *emitter) reduced(op compute.OpType, v value, over []int, dims []int) value {
	v = e.own(v)
	// The axes to reduce must be next to each other.
	over = slices.Sorted(slices.Values(over))
	over = slices.DeleteFunc(over, func(a int) bool { return v.dims[a] == 1 })
	if len(over) == 0 {
		v.dims = dims
		return v
	}
	first, last := over[0], over[len(over)-1]
	for a := first; a <= last; a++ {
		if !slices.Contains(over, a) && v.dims[a] > 1 {
			order := make([]int, 0, len(v.dims))
			for a := range v.dims {
				if !slices.Contains(over, a) {
					order = append(order, a)
				}
			}
			v = e.ordered(v, append(order, over...))
			first, last = len(v.dims)-len(over), len(v.dims)-1
			break
		}
	}
	lead, count, rest := size(v.dims[:first]), size(v.dims[first:last+1]), size(v.dims[last+1:])
	out := value{e.room(lead * rest), dims, false}
	e.add(instr{kernel: kernelOf[op], out: out.ref, a: v.ref, op: lanes.Op{N: int64(lead), M: int64(e.vectors), X: int64(count), Y: int64(rest)}})
	return out
}

// ordered returns a value with its axes in another order.
func (e *emitter) ordered(v value, order []int) value {
	last, same := -1, true
	for _, a := range order {
		if v.dims[a] > 1 {
			same, last = same && a > last, a
		}
	}
	dims, step, all := make([]int, len(order)), make([]int, len(order)), strides(v.dims)
	for i, a := range order {
		dims[i], step[i] = v.dims[a], all[a]
	}
	if same {
		v.dims = dims
		return v
	}
	return e.moved(v, walk(dims, step, 0), dims)
}
