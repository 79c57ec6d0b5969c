package blocks

import (
	"slices"

	"github.com/gomlx/compute"

	"github.com/kelvin-ebm/kelvin/internal/compute/lanes"
	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
)

// freeAxes returns the axes of an operand that a product neither sums over nor pairs.
func freeAxes(n *node, side int) (free []int) {
	p := n.attributes.(productAttributes)
	for a := range n.in[side].shape.Rank() {
		if !slices.Contains(p.summed[side], a) && !slices.Contains(p.batch[side], a) {
			free = append(free, a)
		}
	}
	return free
}

// unpacked reports whether a product reads weights [outputs, inputs] where they are. Small ones take no time to pack. Longer rows compete for
// the same sets of the cache, and are faster in panels.
func (e *emitter) unpacked(w *node, summed []int) bool {
	const minSize, maxInputs = 1 << 14, 256
	dims := w.shape.Dimensions
	return e.owner.kernels.Unpacked && len(dims) == 2 && slices.Equal(summed, []int{1}) && dims[0]%2 == 0 && dims[1] <= maxInputs && w.shape.Size() >= minSize
}

// product multiplies a value by weights, or two values of each row. A product with weights can have a bias.
func (e *emitter) product(n *node, dims []int, bias *node) value {
	if e.near[n.in[0]] {
		return e.convolved(n, dims, bias)
	}
	p := n.attributes.(productAttributes)
	side := 0
	_, x := e.rowDims(n.in[0])
	_, y := e.rowDims(n.in[1])
	if x >= 0 && y >= 0 {
		return e.pairs(n, dims)
	}
	if x < 0 {
		side = 1
	}
	v, w := e.own(e.operand(n.in[side])), n.in[1-side]
	// The rows that share weights come first, then the axes that are summed over.
	free := freeAxes(n, side)
	v = e.ordered(v, append(slices.Clone(free), p.summed[side]...))
	inputs := size(stats.Pick(w.shape.Dimensions, p.summed[1-side]))
	times := v.features() / inputs
	outputs := w.shape.Size() / inputs
	panels := (outputs + lanes.Panel - 1) / lanes.Panel
	out := e.room((times-1)*outputs + panels*lanes.Panel)
	i := instr{kernel: lanes.Product, out: out, a: v.ref,
		op: lanes.Op{N: int64(panels), M: int64(e.vectors), X: int64(inputs), Y: int64(times), Z: int64(outputs), FA: int32(up(e.family.rows, lanes.Lanes))}}
	if e.unpacked(w, p.summed[1-side]) {
		i.b, i.op.VA = e.whole(w), 1
	} else {
		i.b = e.packed(w, freeAxes(n, 1-side), p.summed[1-side])
	}
	if bias != nil {
		i.c = e.padded(bias, panels*lanes.Panel)
	} else {
		i.c = e.zeros(panels * lanes.Panel)
	}
	e.add(i)
	if side == 0 || times == 1 {
		return value{out, dims, false}
	}
	got := value{out, []int{times, outputs}, false} // in the graph, the weights' axes come first
	got = e.ordered(got, []int{1, 0})
	got.dims = dims
	return got
}

// packed returns the weights as panels. Some of their axes are for outputs, the others for inputs.
func (e *emitter) packed(w *node, outputs, inputs []int) ref {
	dims, step := w.shape.Dimensions, strides(w.shape.Dimensions)
	single := func(axes []int) (count, by int, ok bool) { // reports whether the axes have a common stride
		count, by, ok = 1, 1, true
		for _, a := range slices.Backward(axes) {
			if dims[a] == 1 {
				continue
			}
			if count == 1 {
				by = step[a]
			} else if step[a] != by*count {
				ok = false
			}
			count *= dims[a]
		}
		return count, by, ok
	}
	n, stepO, ok := single(outputs)
	k, stepI, okI := single(inputs)
	key := panelKey{w, n, stepO, k, stepI}
	if r, known := e.panels[key]; known && ok && okI {
		return r
	}
	from := e.whole(w)
	if !ok || !okI {
		order := append(slices.Clone(outputs), inputs...)
		by := make([]int, len(order))
		for i, a := range order {
			by[i] = step[a]
		}
		ordered := e.temporary(4 * w.shape.Size())
		e.rearranged(ordered, from, walk(stats.Pick(dims, order), by, 0))
		from, stepO, stepI = ordered, k, 1
	}
	r := e.temporary(4 * ((n + lanes.Panel - 1) / lanes.Panel * lanes.Panel) * k)
	e.now(instr{kernel: lanes.Pack, out: r, a: from, op: lanes.Op{N: int64(n), X: int64(k), Y: int64(stepO), Z: int64(stepI)}})
	if ok && okI {
		e.panels[key] = r
	}
	return r
}

// pairs multiplies two values of each row, for each entry of their common axes.
func (e *emitter) pairs(n *node, dims []int) value {
	p := n.attributes.(productAttributes)
	var in [2]value
	for side := range in {
		free := freeAxes(n, side)
		v := e.ordered(e.own(e.operand(n.in[side])), slices.Concat(p.batch[side], free, p.summed[side]))
		in[side] = value{v.ref, []int{size(v.dims[:len(p.batch[side])]), size(v.dims[len(p.batch[side]):][:len(free)]), size(v.dims[len(p.batch[side])+len(free):])}, false}
	}
	times, rows, columns, inputs := in[0].dims[0], in[0].dims[1], in[1].dims[1], in[0].dims[2]
	out, f := e.room(times*rows*columns), e.feature()
	for t := range times {
		e.add(instr{kernel: lanes.Pairs, out: out.plus(t * rows * columns * f), a: in[0].plus(t * rows * inputs * f), b: in[1].plus(t * columns * inputs * f),
			op: lanes.Op{N: int64(rows), M: int64(e.vectors), X: int64(inputs), Z: int64(columns), FA: int32(inputs * f), VA: int32(f), FB: int32(inputs * f), VB: int32(f)}})
	}
	return value{out, dims, false}
}

// sum adds the rows of a block to a sum over all rows. Each partition has its own sums, which are added in order after the last block.
func (e *emitter) sum(n *node) {
	if n.op == compute.OpTypeReduceSum {
		e.total(n)
		return
	}
	if e.near[n.in[0]] {
		e.kernelSum(n)
		return
	}
	p := n.attributes.(productAttributes)
	var in [2]value
	for side := range in {
		free := freeAxes(n, side)
		v := e.ordered(e.own(e.operand(n.in[side])), append(slices.Clone(p.summed[side]), free...))
		in[side] = value{v.ref, []int{size(v.dims[:len(p.summed[side])]), size(v.dims[len(p.summed[side]):])}, false}
	}
	cost := func(x, y int) int {
		return (x + lanes.Panel - 1) / lanes.Panel * lanes.Panel * ((y + lanes.Lanes - 1) / lanes.Lanes)
	}
	left, right := in[0], in[1]
	times, swapped := left.dims[0], cost(right.dims[1], left.dims[1]) < cost(left.dims[1], right.dims[1])
	if swapped {
		left, right = right, left
	}
	rows, columns := left.dims[1], right.dims[1]
	width := (columns + lanes.Lanes - 1) / lanes.Lanes
	sums := e.partialSums((rows + lanes.Panel - 1) / lanes.Panel * lanes.Panel * width * vector)
	transposed := e.transposed(right, times, width, 1)
	for t := range times {
		e.add(instr{kernel: lanes.Across, out: sums, a: left.plus(t * rows * e.feature()), b: transposed.plus(t * e.vectors * lanes.Lanes * width * vector), begins: t == 0,
			ends: t == times-1 && e.foldsInTurn(sums.place), op: lanes.Op{N: int64(rows), M: int64(e.vectors), X: int64(e.family.rows), Y: int64(width), Z: -1}})
	}
	e.after = append(e.after, func() {
		switch total := e.sumOfPartitions(sums); {
		case swapped:
			e.now(instr{kernel: lanes.Store, out: e.result(n), a: total, op: lanes.Op{N: int64(rows), M: int64(width), X: int64(columns), Y: 1}})
		case columns%lanes.Lanes == 0:
			e.where[n] = total
		default:
			e.rearranged(e.result(n), total, walk([]int{rows, columns}, []int{width * lanes.Lanes, 1}, 0))
		}
	})
}

// transposeKey has what [emitter.transposed] depends on.
type transposeKey struct {
	ref
	times, features, together int
}

// transposed returns a value with the features of each row next to each other: of its width in vectors, so many together.
func (e *emitter) transposed(v value, times, width, together int) ref {
	key := transposeKey{v.ref, times, v.dims[1], together}
	if out, known := e.transposes[key]; known {
		return out
	}
	out, f := ref{&place{space: inWorkspace, bytes: times * e.vectors * lanes.Lanes * width * vector}, 0}, v.dims[1]
	e.transposes[key] = out
	for t := range times {
		e.add(instr{kernel: lanes.Turn, out: out.plus(t * e.vectors * lanes.Lanes * width * vector), a: v.plus(t * f * e.feature()),
			op: lanes.Op{N: int64(f), M: int64(e.vectors), Y: int64(together * lanes.Lanes)}})
	}
	return out
}

func (e *emitter) total(n *node) {
	v := e.own(e.operand(n.in[0]))
	v = e.reduced(n.op, v, n.attributes.([]int), n.shape.Dimensions)
	features := n.shape.Size()
	sums := e.partialSums(features * vector)
	e.add(instr{kernel: lanes.Total, out: sums, a: v.ref, begins: true, op: lanes.Op{N: int64(features), M: int64(e.vectors), X: int64(e.family.rows)}})
	e.after = append(e.after, func() {
		e.now(instr{kernel: lanes.Gather, out: e.result(n), a: e.sumOfPartitions(sums), op: lanes.Op{N: int64(features)}})
	})
}
