package imported

import (
	"errors"
	"fmt"
	"slices"

	. "github.com/gomlx/gomlx/core/graph"
)

// take selects entries of an axis, like numpy.take: the axes of places replace the axis. Negative places count from the end.
func (b *builder) take(x, places value, axis int) value {
	if places.hot != nil {
		return b.embed(x, places, axis)
	}
	dims := x.dims()
	n := dims[axis]
	to := slices.Concat(dims[:axis], places.dims(), dims[axis+1:])
	if places.known != nil {
		at := places.known.ints()
		for i := range at {
			if at[i] < 0 {
				at[i] += n
			}
			if at[i] < 0 || at[i] >= n {
				panic(fmt.Errorf("place %v of %d on axis %d", places.known.data[i], n, axis))
			}
		}
		if foldable(x) {
			step := strides(dims)[axis]
			inner := size(dims[axis+1:])
			flat := x.known.pick([]int{size(dims[:axis]), len(at), inner}, 0, func(index []int) int {
				return index[0]*n*step + at[index[1]]*step + index[2]
			})
			return b.reshape(constant(flat), to...)
		}
		if len(at) == 0 {
			panic(fmt.Errorf("an empty part of %v", dims))
		}
		if step, even := evenly(at); even {
			return b.reshape(b.cut(x, axis, at[0], len(at), step), to...)
		}
		places = constant(integers(at...))
	} else {
		if places.kind != integer {
			panic(fmt.Errorf("places that are %s", places.kind))
		}
		if places.labels > n {
			panic(fmt.Errorf("a table of %d rows for %d labels, the last of which means no label: want an embedding of %d", n, places.labels, places.labels))
		}
		if places.labels == 0 {
			at := b.on(places)
			places.node = Where(LessThan(at, ZerosLike(at)), AddScalar(at, n), at)
		}
	}
	// GoMLX can only gather along the first axis.
	flat := b.on(b.reshape(places, -1, 1))
	if axis == 0 {
		return b.reshape(b.made(Gather(b.on(x), flat)), to...)
	}
	front := b.transpose(x, append([]int{axis}, others(len(dims), axis)...)...)
	picked := b.made(Gather(b.on(front), flat))
	order := others(len(dims), 0)
	order = slices.Insert(order, axis, 0)
	return b.reshape(b.transpose(picked, order...), to...)
}

// evenly reports whether places are evenly spaced, and by which step.
func evenly(at []int) (step int, even bool) {
	if len(at) == 1 {
		return 1, true
	}
	step = at[1] - at[0]
	for i := 2; i < len(at); i++ {
		if at[i]-at[i-1] != step {
			return 0, false
		}
	}
	return step, step != 0
}

// gathering describes which numbers of an array x gather reads and scatter writes, with the attributes of StableHLO. ONNX's operations are
// special cases. Each place is the first corner of a window in x, and has an index for each of axes.
type gathering struct {
	axes   []int // start_index_map: the axes of x that places have an index for
	gone   []int // collapsed_slice_dims: axes of x where windows have the size 1, which the result does not have
	offset []int // offset_dims: the axes of the result that belong to the windows; the others belong to the places
	vector int   // index_vector_dim: the axis with the indices of a place; equal to the rank if each place is a single index
	along  []int // operand_batching_dims: batch axes of x, along which the places differ
	lines  []int // start_indices_batching_dims: the axes of the places that correspond to them
}

// arranged returns the places as [..., axes], with an index for the batch axes too.
func (b *builder) arranged(at value, g gathering) (value, gathering) {
	if g.vector == at.rank() {
		at = b.reshape(at, append(slices.Clone(at.dims()), 1)...)
	}
	at = b.transpose(at, append(others(at.rank(), g.vector), g.vector)...)
	last := at.rank() - 1
	d, parts := slices.Clone(at.dims()), []value{}
	d[last] = 1
	for _, line := range g.lines {
		parts = append(parts, b.iota(integer, line-int(truth(line > g.vector)), d...))
	}
	g.axes, g.gone = slices.Concat(g.along, g.axes), slices.Concat(g.along, g.gone)
	return b.join(last, append(parts, at)...), g
}

// gather returns the windows of x at the places. Windows that would extend beyond x are moved inside.
func (b *builder) gather(x, at value, sizes []int, g gathering) value {
	if x.rank() == len(g.along)+1 && len(g.along) > 0 && sizes[g.axes[0]] == 1 && at.known == nil && g.vector >= at.rank()-1 {
		return b.takeAlong(x, at, g)
	}
	at, g = b.arranged(at, g)
	y, from := b.windows(x, at, g.axes, sizes)
	// Move the axes of the windows to where offset wants them, and drop those in gone.
	n := at.rank() - 1
	places, window, order := from[:n], []int{}, []int{}
	for axis, i := range from[n:] {
		if !slices.Contains(g.gone, axis) {
			window = append(window, i)
		}
	}
	for i := range n + len(window) {
		if slices.Contains(g.offset, i) {
			order, window = append(order, window[0]), window[1:]
		} else {
			order, places = append(order, places[0]), places[1:]
		}
	}
	kept := len(order)
	for _, axis := range g.gone {
		order = append(order, from[n+axis])
	}
	y = b.transpose(y, order...)
	return b.reshape(y, y.dims()[:kept]...)
}

// windows returns the windows of x at places [..., axes]. from lists where y has the axes of the places, followed by those of x.
func (b *builder) windows(x, at value, axes, sizes []int) (y value, from []int) {
	n := at.rank() - 1
	front, from := at.dims()[:n], span(0, n+x.rank())
	alone := at.known != nil && size(front) == 1
	var wide, rest []int
	order := slices.Clone(axes)
	for _, axis := range axes {
		wide = append(wide, sizes[axis])
	}
	for axis, k := range sizes {
		if i := slices.Index(axes, axis); i < 0 {
			x, order, rest = b.cut(x, axis, 0, k, 1), append(order, axis), append(rest, k)
		} else if alone {
			x = b.cut(x, axis, min(max(at.known.ints()[i], 0), x.dims()[axis]-k), k, 1)
		}
	}
	if alone {
		return b.reshape(x, slices.Concat(front, sizes)...), from
	}
	if len(axes) == 1 && wide[0] == 1 {
		axis := axes[0]
		at = b.clamp(b.reshape(at, front...), constant(scalar(integer, 0)), constant(scalar(integer, float64(x.dims()[axis]-1))))
		y = b.take(x, at, axis)
		for i := range from {
			if i < n {
				from[i] = axis + i // take replaces the axis by those of the places; reshape adds it after them
			} else if i < n+axis {
				from[i] = i - n
			}
		}
		return b.reshape(y, slices.Insert(slices.Clone(y.dims()), axis+n, 1)...), from
	}
	rows, _ := b.within(x, b.reshape(at, -1, len(axes)), axes, wide, true)
	table := b.reshape(b.transpose(x, order...), append([]int{size(x.dims()) / max(1, size(rest))}, rest...)...)
	for i, axis := range order {
		from[n+axis] = n + i
	}
	return b.reshape(b.take(table, b.reshape(rows, -1), 0), slices.Concat(front, wide, rest)...), from
}

// takeAlong is gather for places that depend on the states and select single numbers along one axis, like numpy.take_along_axis. It is the
// sum over the axis of x times (its index is the wanted one).
func (b *builder) takeAlong(x, at value, g gathering) value {
	front := slices.Clone(at.dims())[:min(g.vector, at.rank())]
	axis, n := g.axes[0], len(front)
	d := x.dims()[axis]
	at = b.clamp(b.reshape(at, front...), constant(scalar(integer, 0)), constant(scalar(integer, float64(d-1))))
	var order, dims []int
	for i, k := range front {
		if line := slices.Index(g.lines, i); line >= 0 {
			x, order, dims = b.cut(x, g.along[line], 0, k, 1), append(order, g.along[line]), append(dims, k)
		} else {
			dims = append(dims, 1)
		}
	}
	x = b.reshape(b.transpose(x, append(order, axis)...), append(dims, d)...)
	y := b.reduce("sum", b.where(b.chosen(at, n-1, d), x, constant(scalar(x.kind, 0))), []int{n}, false)
	for _, i := range g.offset { // the result keeps the axis with the size 1
		y = b.reshape(y, slices.Insert(slices.Clone(y.dims()), i, 1)...)
	}
	return y
}

// scatter writes updates into x, or combines them with what is there. Updates whose window is not fully inside x are ignored.
func (b *builder) scatter(x, at, updates value, g gathering, reduction string) value {
	at, g = b.arranged(at, g)
	n := at.rank() - 1
	if len(g.offset)+len(g.gone) != x.rank() || updates.rank() != n+len(g.offset) {
		panic(fmt.Errorf("updates of %v at places of %v in %v", updates.dims(), at.dims(), x.dims()))
	}
	// The updates become [places..., axes of x], with g.axes before the other axes of x.
	updates = b.transpose(updates, append(slices.DeleteFunc(span(0, updates.rank()), func(axis int) bool { return slices.Contains(g.offset, axis) }), g.offset...)...)
	dims, order := slices.Clone(updates.dims()), slices.Clone(g.axes)
	for axis, k := range x.dims() {
		if slices.Contains(g.gone, axis) {
			dims = slices.Insert(dims, n+axis, 1)
		}
		if !slices.Contains(g.axes, axis) {
			if dims[n+axis] != k {
				panic(fmt.Errorf("a part of axis %d", axis))
			}
			order = append(order, axis)
		}
	}
	all := span(0, n)
	for _, axis := range order {
		all = append(all, n+axis)
	}
	updates = b.transpose(b.reshape(updates, dims...), all...)
	wide, inner := updates.dims()[n:n+len(g.axes)], updates.dims()[n+len(g.axes):]
	rows, fits := b.within(x, b.reshape(at, -1, len(g.axes)), g.axes, wide, false)
	turned, count := b.transpose(x, order...), size(x.dims())/max(1, size(inner))
	table := b.reshape(turned, append([]int{count}, inner...)...)
	if rows.known != nil && fits.known != nil && !slices.Contains(fits.known.data, 0) {
		table = b.put(table, updates, rows, count, inner, reduction)
	} else { // updates that do not fit go to an additional last row
		last := make([]int, table.rank())
		last[0] = 1
		table = b.pad(table, constant(scalar(x.kind, 0)), make([]int, table.rank()), last, nil)
		rows = b.where(fits, rows, constant(scalar(integer, float64(count))))
		table = b.cut(b.putMoving(table, updates, rows, count+1, inner, reduction), 0, 0, count, 1)
	}
	home := make([]int, len(order))
	for i, axis := range order {
		home[axis] = i
	}
	return b.transpose(b.reshape(table, turned.dims()...), home...)
}

// within returns the rows [n, Π wide] that windows cover if x is flattened along axes, and whether each window is inside x. at [n, axes]
// has the corners and wide the sizes. With held, windows are moved inside.
func (b *builder) within(x, at value, axes, wide []int, held bool) (rows, fits value) {
	whole := func(n int) value { return constant(scalar(integer, float64(n))) }
	n, step := at.dims()[0], strides(wide)
	rows, fits = b.expand(whole(0), n, size(wide)), b.expand(constant(scalar(boolean, 1)), n, size(wide))
	for i, axis := range axes {
		last := whole(x.dims()[axis] - wide[i])
		from := b.cut(at, 1, i, 1, 1)
		if held {
			from = b.clamp(from, whole(0), last)
		}
		fits = b.logic("and", fits, b.logic("and", b.compare("ge", from, whole(0)), b.compare("le", from, last)))
		further := &array{kind: integer, dims: []int{1, size(wide)}}
		for w := range size(wide) {
			further.data = append(further.data, float64(w/step[i]%wide[i]))
		}
		rows = b.add(b.mul(rows, whole(x.dims()[axis])), b.add(from, constant(further)))
	}
	return rows, fits
}

// updated returns x with part written at a place that depends on the states, with an index for each axis.
func (b *builder) updated(x, part, at value) value {
	rows, _ := b.within(x, b.reshape(at, 1, x.rank()), span(0, x.rank()), part.dims(), true)
	return b.reshape(b.putMoving(x, part, rows, size(x.dims()), nil, "none"), x.dims()...)
}

// places concatenates scalars.
func (b *builder) places(numbers []value) value {
	for i, v := range numbers {
		numbers[i] = b.reshape(v, 1)
	}
	return b.join(0, numbers...)
}

// fromFront converts negative places on an axis of size n, which count from the end. Constant places must be on the axis.
func (b *builder) fromFront(at value, n int) value {
	if at.known != nil {
		for _, p := range at.known.data {
			if p < float64(-n) || p >= float64(n) {
				panic(fmt.Errorf("place %v of %d", p, n))
			}
		}
	}
	return b.where(b.compare("lt", at, constant(scalar(integer, 0))), b.add(at, constant(scalar(integer, float64(n)))), at)
}

// chosen compares places with 0 to n−1, along a new axis after axis: a one-hot encoding.
func (b *builder) chosen(at value, axis, n int) value {
	row := slices.Repeat([]int{1}, at.rank()+1)
	row[axis+1] = n
	at = b.reshape(at, slices.Insert(slices.Clone(at.dims()), axis+1, 1)...)
	return b.compare("eq", b.fromFront(at, n), b.iota(integer, axis+1, row...))
}

// put writes updates into the rows of x [n, inner], or combines them with what is there: none, add, mul, max or min. It concatenates old
// and new rows and selects the result from them.
func (b *builder) put(x, updates, places value, n int, inner []int, reduction string) value {
	if places.known == nil {
		return b.putMoving(x, updates, places, n, inner, reduction)
	}
	rows := places.known.ints()
	m := len(rows)
	old := b.reshape(x, append([]int{n}, inner...)...)
	news := b.reshape(updates, append([]int{m}, inner...)...)
	to, most := make([][]int, n), 0 // for each row, the indices of its updates
	for i, row := range rows {
		to[row] = append(to[row], i)
		most = max(most, len(to[row]))
	}
	if reduction == "none" {
		if most > 1 {
			panic(errors.New("several numbers for one place, where PyTorch's older exporter loses sums: use torch.onnx.export(…, dynamo=True)"))
		}
		most = 1
	}
	if m == 0 {
		return old
	}
	// All rows must select equally many entries: rows with fewer updates also select themselves, or values without effect.
	rest, itself := old, 1
	if reduction == "add" || reduction == "mul" {
		rest, itself = b.expand(constant(scalar(float, truth(reduction == "mul"))), append([]int{1}, inner...)...), 0
	}
	var picked []int
	for row, from := range to {
		picked = append(picked, from...)
		for range most - len(from) {
			picked = append(picked, m+row*itself)
		}
	}
	all := b.take(b.join(0, news, rest), constant(integers(picked...)), 0)
	if reduction == "none" {
		return all
	}
	all = b.reshape(all, append([]int{n, most}, inner...)...)
	switch reduction {
	case "add":
		return b.add(old, b.reduce("sum", all, []int{1}, false))
	case "mul":
		return b.mul(old, b.reduce("prod", all, []int{1}, false))
	case "max", "min":
		return b.combine(reduction, old, b.reduce(reduction, all, []int{1}, false))
	}
	panic(fmt.Errorf("reduction %s, want none, add, mul, max or min", reduction))
}

// putMoving is [builder.put] for rows that depend on the states. If a row has several updates, the last one wins, as in PyTorch.
func (b *builder) putMoving(x, updates, rows value, n int, inner []int, reduction string) value {
	m := size(rows.dims())
	at := b.on(b.reshape(rows, m, 1))
	old := b.reshape(x, append([]int{n}, inner...)...)
	news := b.reshape(updates, append([]int{m}, inner...)...)
	if m == 0 {
		return old
	}
	switch reduction {
	case "add":
		return b.made(ScatterSum(b.on(old), at, b.on(news), false, false))
	case "none":
		order := b.on(b.add(b.iota(integer, 0, m), constant(scalar(integer, 1))))
		last := b.made(StopGradient(ScatterMax(b.on(b.expand(constant(scalar(integer, 0)), n)), at, order, false, false))) // 0: no update
		from := b.combine("max", b.sub(last, constant(scalar(integer, 1))), constant(scalar(integer, 0)))
		changed := b.reshape(b.compare("gt", last, constant(scalar(integer, 0))), append([]int{n}, slices.Repeat([]int{1}, len(inner))...)...)
		return b.where(changed, b.take(news, from, 0), old)
	}
	panic(fmt.Errorf("reduction %s at places that depend on the states, want none or add", reduction))
}

// gathering reads the attributes of StableHLO's gather, or those of scatter, which have other names.
func (o hloOp) gathering(axes, gone, offset, along, lines string) gathering {
	g := gathering{axes: o.list(axes), gone: o.list(gone), offset: o.list(offset), along: o.list(along), lines: o.list(lines)}
	if v := o.list("index_vector_dim"); v != nil { // the text leaves 0 out
		g.vector = v[0]
	}
	return g
}

// ONNX has two forms of places.

// onLines converts places on one axis that differ along all others, as in GatherElements.
func (b *builder) onLines(at value, dims []int, axis int) (value, gathering) {
	if at.rank() != len(dims) {
		panic(fmt.Errorf("places of %v in %v", at.dims(), dims))
	}
	rest := others(len(dims), axis)
	return b.fromFront(at, dims[axis]), gathering{axes: []int{axis}, gone: []int{axis}, vector: at.rank(), along: rest, lines: rest}
}

// onFirst converts places [..., k] on the first k axes after the batch axes, as in GatherND.
func (b *builder) onFirst(at value, dims []int, batch int) (value, gathering) {
	last := at.rank() - 1
	if last < batch || at.dims()[last] == 0 || batch+at.dims()[last] > len(dims) {
		panic(fmt.Errorf("places of %v in %v", at.dims(), dims))
	}
	axes, parts := span(batch, batch+at.dims()[last]), []value{}
	for i, axis := range axes {
		parts = append(parts, b.fromFront(b.cut(at, last, i, 1, 1), dims[axis]))
	}
	lines, left := span(0, batch), len(dims)-batch-len(axes)
	return b.join(last, parts...), gathering{axes: axes, gone: axes, offset: span(last, last+left), vector: last, along: lines, lines: lines}
}

// gather builds GatherElements and GatherND.
func (c *onnxCall) gather(at value, g gathering) value {
	sizes := slices.Clone(c.arg(0).dims())
	for _, axis := range slices.Concat(g.along, g.axes) {
		sizes[axis] = 1
	}
	return c.b.gather(c.arg(0), at, sizes, g)
}

// scatter builds ScatterElements and ScatterND.
func (c *onnxCall) scatter(at value, g gathering) value {
	return c.b.scatter(c.arg(0), at, c.arg(2), g, c.text("reduction", "none"))
}
