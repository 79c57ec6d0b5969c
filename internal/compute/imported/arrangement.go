package imported

import (
	"fmt"
	"slices"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/fixed"

	"github.com/kelvin-ebm/kelvin/internal/compute/derivatives"
)

// reshape returns the same numbers with other dimensions, one of which may be −1.
func (b *builder) reshape(x value, dims ...int) value {
	n, known, open := size(x.dims()), 1, -1
	dims = slices.Clone(dims)
	for i, d := range dims {
		if d == -1 && open < 0 {
			open = i
		} else {
			known *= size([]int{d})
		}
	}
	if open >= 0 && known > 0 {
		dims[open] = n / known
	}
	if size(dims) != n {
		panic(fmt.Errorf("%v as %v: %d numbers do not fit", x.dims(), dims, n))
	}
	if slices.Equal(dims, x.dims()) {
		return x
	}
	if x.known != nil {
		return constant(&array{x.kind, dims, x.known.data})
	}
	switch {
	case x.hot != nil:
		return categories(Reshape(x.hot, append(dims, x.hot.Shape().Dimensions[x.rank()])...))
	case x.soft != nil:
		return value{kind: x.kind, soft: Reshape(x.soft, dims...)}
	}
	return value{kind: x.kind, node: Reshape(x.node, dims...), labels: x.labels}
}

// transpose puts axis order[i] at i.
func (b *builder) transpose(x value, order ...int) value {
	if len(order) != x.rank() {
		panic(fmt.Errorf("axes %v of an array of %v", order, x.dims()))
	}
	if slices.IsSorted(order) {
		return x
	}
	if foldable(x) && !(x.kind == float && b.isInput(x.known)) { // A product reads an input in either order.
		from, step := x.dims(), strides(x.dims())
		dims := make([]int, len(order))
		for i, axis := range order {
			dims[i] = from[axis]
		}
		return constant(x.known.pick(dims, 0, func(index []int) int {
			at := 0
			for i, axis := range order {
				at += index[i] * step[axis]
			}
			return at
		}))
	}
	out := TransposeAllAxes(b.on(x), order...)
	if b.passesInputs && x.rank() == 2 && size(x.dims()) >= fixed.MinSize {
		b.transposed[out] = b.on(x)
	}
	return b.made(out)
}

// expand repeats x along axes of size 1 and new ones in front, as NumPy does.
func (b *builder) expand(x value, dims ...int) value {
	if slices.Equal(x.dims(), dims) {
		return x
	}
	size(dims)
	if foldable(x) && size(dims) <= maxHost {
		wide := x.known.expand(dims)
		if x.kind == float && len(wide.data) > len(x.known.data) {
			b.repeated[wide] = x.known
		}
		return constant(wide)
	}
	n := b.on(x)
	if n.Rank() > 0 {
		n = ExpandLeftToRank(n, len(dims))
	}
	out := b.made(BroadcastToDims(n, dims...))
	out.fill = x.same()
	return out
}

// spread is StableHLO's broadcast_in_dim: axis i of x becomes axis axes[i].
func (b *builder) spread(x value, dims, axes []int) value {
	ones := slices.Repeat([]int{1}, len(dims))
	for i, a := range axes {
		ones[a] = x.dims()[i]
	}
	return b.expand(b.reshape(x, ones...), dims...)
}

// cut returns n entries of an axis, starting at from, with the given step, which may be negative.
func (b *builder) cut(x value, axis, from, n, step int) value {
	dims := slices.Clone(x.dims())
	if n < 0 || n > 0 && (from < 0 || from >= dims[axis] || from+(n-1)*step < 0 || from+(n-1)*step >= dims[axis]) {
		panic(fmt.Errorf("%d numbers from %d on, step %d, of axis %d of %v", n, from, step, axis, dims))
	}
	if from == 0 && n == dims[axis] && step == 1 {
		return x
	}
	if foldable(x) {
		at := strides(dims)
		dims[axis] = n
		return constant(x.known.pick(dims, 0, func(index []int) int {
			sum := 0
			for i, s := range at {
				k := index[i]
				if i == axis {
					k = from + k*step
				}
				sum += k * s
			}
			return sum
		}))
	}
	if n == 0 {
		dims[axis] = 0
		return constant(&array{x.kind, dims, nil})
	}
	node := b.on(x)
	if step < 0 {
		node = derivatives.CutAxis(node, axis, derivatives.Part{From: from + (n-1)*step, N: n, Step: -step})
		return b.made(Reverse(node, axis))
	}
	return b.made(derivatives.CutAxis(node, axis, derivatives.Part{From: from, N: n, Step: step}))
}

// join concatenates arrays along an axis.
func (b *builder) join(axis int, parts ...value) value {
	k, rank := boolean, parts[0].rank()
	for _, p := range parts {
		k = min(k, p.kind)
		if p.rank() != rank {
			panic(fmt.Errorf("arrays of %v and %v side by side", parts[0].dims(), p.dims()))
		}
	}
	parts = slices.DeleteFunc(slices.Clone(parts), func(v value) bool { return v.dims()[axis] == 0 })
	switch {
	case len(parts) == 0:
		return constant(&array{k, make([]int, rank), nil})
	case len(parts) == 1:
		return parts[0]
	}
	if foldable(parts...) {
		dims := slices.Clone(parts[0].dims())
		dims[axis] = 0
		outer, inner := size(dims[:axis]), size(dims[axis+1:])
		out := &array{kind: k}
		for i := range outer {
			for _, p := range parts {
				row := p.dims()[axis] * inner
				if len(p.known.data) != outer*row {
					panic(fmt.Errorf("arrays of %v and %v side by side", parts[0].dims(), p.dims()))
				}
				out.data = append(out.data, p.known.data[i*row:(i+1)*row]...)
			}
		}
		for _, p := range parts {
			dims[axis] += p.dims()[axis]
		}
		out.dims = dims
		return constant(out)
	}
	nodes := make([]*Node, len(parts))
	for i, p := range parts {
		nodes[i] = b.on(b.convert(p, k))
	}
	return b.made(derivatives.Join(axis, nodes...))
}

// pad adds copies of fill before and after the entries of x, and spread copies between neighbours. Negative low and high crop.
func (b *builder) pad(x value, fill value, low, high, spread []int) value {
	for axis := range low {
		if low[axis] < 0 || high[axis] < 0 {
			from, n := max(0, -low[axis]), x.dims()[axis]-max(0, -low[axis])-max(0, -high[axis])
			if spread != nil && spread[axis] > 0 {
				panic(fmt.Errorf("a negative padding with gaps"))
			}
			x = b.cut(x, axis, from, n, 1)
		}
	}
	low, high = atLeast0(low), atLeast0(high) // the negative parts are done
	dims := x.dims()
	out, parts := slices.Clone(dims), make([]derivatives.Part, len(dims))
	for axis, d := range dims {
		step := 1
		if spread != nil {
			step += spread[axis]
		}
		parts[axis] = derivatives.Part{From: low[axis], N: d, Step: step}
		out[axis] = low[axis] + (d-1)*step + 1 + high[axis]
	}
	if slices.Equal(out, dims) {
		return x
	}
	if foldable(x, fill) && size(out) <= maxHost {
		at := strides(dims)
		return constant(x.known.pick(out, fill.known.data[0], func(index []int) int {
			sum := 0
			for axis, p := range parts {
				k := index[axis] - p.From
				if k < 0 || k%p.Step != 0 || k/p.Step >= p.N {
					return -1
				}
				sum += k / p.Step * at[axis]
			}
			return sum
		}))
	}
	placed := b.made(derivatives.Place(b.on(b.convert(x, float)), out, parts...))
	if fill.known == nil || fill.known.data[0] != 0 {
		inside := b.pad(constant(&array{boolean, dims, slices.Repeat([]float64{1}, size(dims))}), constant(scalar(boolean, 0)), low, high, spread)
		placed = b.where(inside, placed, b.convert(fill, float))
	}
	return b.convert(placed, x.kind)
}

func atLeast0(sizes []int) []int {
	out := make([]int, len(sizes))
	for i, n := range sizes {
		out[i] = max(0, n)
	}
	return out
}

// others returns all axes of an array except one.
func others(rank, axis int) []int {
	out := []int{}
	for a := range rank {
		if a != axis {
			out = append(out, a)
		}
	}
	return out
}
