package imported

import (
	"fmt"
	"math"
	"slices"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/derivatives"
)

// reduce computes sum, mean, max, min or prod over axes. For truth values, min is and, max is or. Without axes it changes nothing.
func (b *builder) reduce(name string, x value, axes []int, keep bool) value {
	dims, left := slices.Clone(x.dims()), []int{}
	count := 1
	for axis, d := range dims {
		if slices.Contains(axes, axis) {
			dims[axis] = 1
			count *= d
		} else {
			left = append(left, d)
		}
	}
	if keep {
		left = dims
	}
	if len(axes) == 0 {
		return x
	}
	k := x.kind
	if k == boolean {
		x = b.convert(x, integer)
	}
	if name == "mean" {
		return b.div(b.convert(b.reduce("sum", x, axes, keep), float), num(float64(count)))
	}
	if foldable(x) {
		rule := map[string]struct {
			first float64
			f     func(sum, v float64) float64
		}{"sum": {0, func(s, v float64) float64 { return s + v }}, "prod": {1, func(s, v float64) float64 { return s * v }},
			"max": {math.Inf(-1), math.Max}, "min": {math.Inf(1), math.Min}}[name]
		if k == boolean && count == 0 {
			rule.first = truth(name == "min") // the result for no values: true for and, false for or
		}
		return b.convert(b.reshape(constant(x.known.fold(axes, rule.first, rule.f)), left...), k)
	}
	if count == 0 {
		panic(fmt.Errorf("%s of nothing, over axes %v of %v", name, axes, x.dims()))
	}
	var out *Node
	switch name {
	case "sum":
		out = ReduceSum(b.on(x), axes...)
	case "max", "min":
		out = extreme(b.on(b.lines(x, axes)), name == "min")
	case "prod":
		return b.convert(b.product(x, axes, left), k)
	}
	return b.convert(b.reshape(b.made(out), left...), k)
}

// lines rearranges x for a reduction over axes: [results, numbers for each].
func (b *builder) lines(x value, axes []int) value {
	order := others(x.rank(), -1)
	slices.SortStableFunc(order, func(p, q int) int {
		return int(truth(slices.Contains(axes, p)) - truth(slices.Contains(axes, q)))
	})
	count := 1
	for axis, d := range x.dims() {
		if slices.Contains(axes, axis) {
			count *= d
		}
	}
	return b.reshape(b.transpose(x, order...), -1, count)
}

// extreme returns the largest or the smallest number in each row of x [rows, numbers]. All numbers equal to it share the slope, as in
// PyTorch's amax and in JAX.
//
// It compares one half of the numbers with the other until one is left. Comparing them with their maximum would be shorter, but XLA may
// compute x twice and round differently, so that no number is equal; and the index of the maximum is slow on the Go backend.
func extreme(x *Node, smallest bool) *Node {
	if !x.DType().IsFloat() {
		if smallest {
			return ReduceMin(StopGradient(x), 1)
		}
		return ReduceMax(StopGradient(x), 1)
	}
	half := func(v *Node, from, to int) *Node {
		return derivatives.CutAxis(v, 1, derivatives.Part{From: from, N: to - from, Step: 1})
	}
	wins := GreaterThan
	if smallest {
		wins = LessThan
	}
	equal := OnesLike(x) // how many numbers are equal to each of x, which stands for them
	for n := x.Shape().Dimensions[1]; n > 1; n = x.Shape().Dimensions[1] {
		to := n / 2 * 2
		a, b, equalA, equalB := half(x, 0, n/2), half(x, n/2, to), half(equal, 0, n/2), half(equal, n/2, to)
		share := Div(equalA, Add(equalA, equalB))
		top := Where(wins(a, b), a, Where(wins(b, a), b, Add(Mul(share, a), Mul(OneMinus(share), b))))
		count := Where(wins(a, b), equalA, Where(wins(b, a), equalB, Add(equalA, equalB)))
		if to < n {
			top, count = derivatives.Join(1, top, half(x, to, n)), derivatives.Join(1, count, half(equal, to, n))
		}
		x, equal = top, count
	}
	return Reshape(x, -1)
}

// product multiplies one half of the numbers with the other until one is left, so that the derivative is correct if a factor is 0.
func (b *builder) product(x value, axes, left []int) value {
	x = b.lines(x, axes)
	for n := x.dims()[1]; n > 1; n = x.dims()[1] {
		half := n / 2
		y := b.mul(b.cut(x, 1, 0, half, 1), b.cut(x, 1, half, half, 1))
		if n%2 == 1 {
			y = b.join(1, y, b.cut(x, 1, n-1, 1, 1))
		}
		x = y
	}
	return b.reshape(x, left...)
}

// largest returns the index of the largest or smallest number along an axis. If there are several, it is the first, or with last the last one.
func (b *builder) largest(x value, axis int, smallest, last, keep bool) value {
	if x.kind == boolean {
		x = b.convert(x, integer)
	}
	count := x.dims()[axis]
	if foldable(x) {
		name, none := "max", -1
		if smallest {
			name = "min"
		}
		row := slices.Repeat([]int{1}, x.rank())
		row[axis] = count
		first := "min"
		if last {
			first = "max"
		} else {
			none = count
		}
		top := b.compare("eq", x, b.reduce(name, x, []int{axis}, true))
		return b.reduce(first, b.where(top, b.iota(integer, axis, row...), constant(scalar(integer, float64(none)))), []int{axis}, keep)
	}
	find, n := ArgMax, b.on(x) // not by comparing with the maximum, for the reason in extreme
	if smallest {
		find = ArgMin
	}
	if last {
		n = Reverse(n, axis)
	}
	place := StopGradient(find(n, axis))
	if last {
		place = AddScalar(Neg(place), float64(count-1))
	}
	if keep {
		place = InsertAxes(place, axis)
	}
	return b.made(place)
}

// sums returns the cumulative sums along an axis, as a product with a triangle of ones.
func (b *builder) sums(x value, axis int, exclusive, reverse bool) value {
	n := x.dims()[axis]
	triangle := &array{float, []int{n, n}, make([]float64, size([]int{n, n}))}
	for i := range n { // from i to j
		for j := range n {
			triangle.data[i*n+j] = truth((i < j || i == j && !exclusive) && !reverse || (i > j || i == j && !exclusive) && reverse)
		}
	}
	k := x.kind
	if k != float { // whole numbers stay whole
		return b.convert(b.apply("round", b.sums(b.convert(x, float), axis, exclusive, reverse)), integer)
	}
	return b.along(x, constant(triangle), axis)
}

// along multiplies x along an axis by a matrix [from, to].
func (b *builder) along(x, matrix value, axis int) value {
	out := b.dot(x, matrix, []int{axis}, nil, []int{0}, nil)
	order := slices.Insert(others(x.rank()-1, -1), axis, x.rank()-1)
	return b.transpose(out, order...)
}

func (b *builder) softmax(x value, axes []int) value {
	top := b.made(ReduceAndKeep(StopGradient(b.on(x)), ReduceMax, axes...))
	e := b.apply("exp", b.sub(x, top))
	return b.div(e, b.reduce("sum", e, axes, true))
}

// logSoftmax subtracts the maximum first: x − log Σ exp x would have the rounding error of the largest x.
func (b *builder) logSoftmax(x value, axes []int) value {
	x = b.sub(x, b.made(ReduceAndKeep(StopGradient(b.on(x)), ReduceMax, axes...)))
	return b.sub(x, b.apply("log", b.reduce("sum", b.apply("exp", x), axes, true)))
}

// exponents returns exp(x − max x) with the maximum over axes, which cannot overflow. If all numbers are −∞, the result is 0.
func (b *builder) exponents(x value, axes []int) value {
	top := ReduceAndKeep(StopGradient(b.on(x)), ReduceMax, axes...)
	return b.apply("exp", b.sub(x, b.made(Where(Equal(top, Infinity(top.Graph(), top.DType(), -1)), ZerosLike(top), top))))
}

// logSum is log Σ exp x over axes.
func (b *builder) logSum(x value, axes []int, keep bool) value {
	top := ReduceAndKeep(StopGradient(b.on(x)), ReduceMax, axes...)
	// If all numbers are −∞, so is the maximum, and −∞ − −∞ would be NaN.
	finite := Where(IsFinite(top), top, ZerosLike(top))
	sum := b.reduce("sum", b.apply("exp", b.sub(x, b.made(finite))), axes, true)
	out := b.add(b.apply("log", sum), b.made(finite))
	if keep {
		return out
	}
	return b.reduce("sum", out, axes, false) // over axes of size 1
}

// normal scales x to mean 0 and variance 1 over axes.
func (b *builder) normal(x value, axes []int, epsilon float64) value {
	x = b.sub(x, b.reduce("mean", x, axes, true))
	variance := b.reduce("mean", b.mul(x, x), axes, true)
	return b.mul(x, b.apply("rsqrt", b.add(variance, num(epsilon))))
}

// channels reshapes a vector so that it broadcasts along axis 1.
func (b *builder) channels(v value, rank int) value {
	dims := slices.Repeat([]int{1}, rank)
	dims[1] = size(v.dims())
	return b.reshape(v, dims...)
}

// fewLargest is the largest k for which topK searches one number after another. For more, sorting is cheaper.
const fewLargest = 16

// inOrder returns numbers without slopes whose order is StableHLO's total order of x: −0 is below 0, and NaN is above all numbers.
func (b *builder) inOrder(x value) value {
	if x.kind != float {
		return x
	}
	x = b.withoutGradient(x)
	below := num(-1.1754943508222875e-38) // the largest negative float32 that every device distinguishes from 0
	x = b.where(b.logic("and", b.compare("eq", x, num(0)), b.compare("lt", b.div(num(1), x), num(0))), below, x)
	return b.where(b.compare("ne", x, x), num(math.Inf(1)), x)
}

// topK returns the k numbers along an axis with the largest or smallest keys, sorted, and their indices.
func (b *builder) topK(x, key value, axis, k int, smallest bool) []value {
	n := x.dims()[axis]
	if k < 1 || k > n {
		panic(fmt.Errorf("the %d largest of %d", k, n))
	}
	row := slices.Repeat([]int{1}, x.rank())
	row[axis] = n
	places := b.iota(integer, axis, row...)
	if k > fewLargest {
		out := b.sorted([]value{x, b.expand(places, x.dims()...), key}, axis, func(left, right []value) value {
			if smallest {
				return b.compare("lt", left[2], right[2])
			}
			return b.compare("gt", left[2], right[2])
		})
		return []value{b.cut(out[0], axis, 0, k, 1), b.cut(out[1], axis, 0, k, 1)}
	}
	gone := num(math.Inf(-1))
	if smallest {
		gone = num(math.Inf(1))
	}
	var values, at []value
	rest, left := key, b.expand(constant(scalar(integer, 1)), x.dims()...)
	for i := range k {
		place := b.largest(rest, axis, smallest, false, true)
		here := b.compare("eq", places, place)
		if i > 0 { // if the rest is infinite too, any of it can be the next
			again := b.compare("eq", b.reduce("sum", b.where(here, left, constant(scalar(integer, 0))), []int{axis}, true), constant(scalar(integer, 0)))
			place = b.where(again, b.largest(left, axis, false, false, true), place)
			here = b.compare("eq", places, place)
		}
		values = append(values, b.reduce("sum", b.where(here, x, constant(scalar(x.kind, 0))), []int{axis}, true))
		at = append(at, place)
		rest, left = b.where(here, gone, rest), b.where(here, constant(scalar(integer, 0)), left)
	}
	return []value{b.join(axis, values...), b.join(axis, at...)}
}

// sorted sorts several arrays together along an axis. before compares entries, and reports whether the left one comes first; equal entries
// keep their order. The new index of an entry is the number of entries before it, so that values keep their slopes.
func (b *builder) sorted(in []value, axis int, before func(left, right []value) value) []value {
	n, rank := in[0].dims()[axis], in[0].rank()
	if n > 4096 {
		panic(fmt.Errorf("%d numbers in order, want at most 4096", n))
	}
	// All pairs of entries are compared: the left one varies along axis, the right one along the next axis.
	var left, right []value
	for _, x := range in {
		d := x.dims()
		left = append(left, b.reshape(x, slices.Insert(slices.Clone(d), axis+1, 1)...))
		right = append(right, b.reshape(x, slices.Insert(slices.Clone(d), axis, 1)...))
	}
	first, second := b.convert(before(left, right), integer), b.convert(before(right, left), integer)
	row := slices.Repeat([]int{1}, rank+1)
	row[axis] = n
	column := slices.Repeat([]int{1}, rank+1)
	column[axis+1] = n
	earlier := b.convert(b.compare("lt", b.iota(integer, axis, row...), b.iota(integer, axis+1, column...)), integer)
	none := constant(scalar(integer, 0))
	equal := b.compare("eq", b.add(first, second), none)
	places := b.reduce("sum", b.where(equal, earlier, first), []int{axis}, false) // new indices of the right entries
	// Select for each index along axis the entry along axis+1 that belongs there.
	here := b.compare("eq", b.reshape(places, slices.Insert(slices.Clone(places.dims()), axis, 1)...), b.iota(integer, axis, row...))
	out := make([]value, len(in))
	for i, x := range in {
		out[i] = b.reduce("sum", b.where(here, right[i], constant(scalar(x.kind, 0))), []int{axis + 1}, false)
	}
	return out
}
