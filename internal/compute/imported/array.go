package imported

import (
	"fmt"
	"math"
	"slices"

	"github.com/gomlx/compute/dtypes"
	. "github.com/gomlx/gomlx/core/graph"
)

// kind is the kind of numbers in an array. Floating-point numbers of every width are computed in the type of the states.
type kind uint8

const (
	float kind = iota
	integer
	boolean
)

func (k kind) String() string { return [...]string{"numbers", "whole numbers", "truth values"}[k] }

// array is a value that is known while the graph is built: constants, shapes, and what is computed from these. Truth
// values are 0 and 1.
type array struct {
	kind kind
	dims []int
	data []float64 // row by row
}

const (
	// maxSize limits the length of an array, so that products of sizes do not overflow and a damaged file cannot request more memory than a
	// machine has.
	maxSize = 1 << 31
	// maxHost limits the arrays that are computed while the graph is built; larger ones are computed on the device.
	maxHost = 1 << 20
)

// size returns the product of dimensions. It panics if the product exceeds maxSize.
func size(dims []int) int {
	n := 1
	for _, d := range dims {
		if d < 0 || d > 0 && n > maxSize/d {
			panic(fmt.Errorf("an array of %v, want at most %d numbers", dims, maxSize))
		}
		n *= d
	}
	return n
}

func integers(v ...int) *array {
	a := &array{integer, []int{len(v)}, make([]float64, len(v))}
	for i, n := range v {
		a.data[i] = float64(n)
	}
	return a
}

func scalar(k kind, v float64) *array { return &array{k, []int{}, []float64{v}} }

// ints returns the numbers of an array as sizes or indices. Exporters write the largest number for "to the end of the axis"; it stays
// larger than any axis.
func (a *array) ints() []int {
	out := make([]int, len(a.data))
	for i, v := range a.data {
		switch {
		case v >= math.MaxInt32:
			out[i] = math.MaxInt32
		case v <= math.MinInt32:
			out[i] = math.MinInt32
		default:
			out[i] = int(v)
		}
	}
	return out
}

// strides returns the distance between neighbours along each axis.
func strides(dims []int) []int {
	out := make([]int, len(dims))
	n := 1
	for i := len(dims) - 1; i >= 0; i-- {
		out[i] = n
		n *= dims[i]
	}
	return out
}

// broadcast returns the shape of the elementwise combination of two arrays, as in NumPy.
func broadcast(a, b []int) []int {
	out := make([]int, max(len(a), len(b)))
	for i := range out {
		x, y := 1, 1
		if k := i - len(out) + len(a); k >= 0 {
			x = a[k]
		}
		if k := i - len(out) + len(b); k >= 0 {
			y = b[k]
		}
		if x != y && x != 1 && y != 1 {
			panic(fmt.Errorf("arrays of %v and %v do not fit", a, b))
		}
		out[i] = max(x, y)
		if x == 0 || y == 0 {
			out[i] = 0
		}
	}
	return out
}

// pick makes an array of the given dimensions. at returns the position in a.data for each index, or −1 for fill.
func (a *array) pick(dims []int, fill float64, at func(index []int) int) *array {
	n := size(dims)
	if n > 64*maxHost {
		panic(fmt.Errorf("a constant of %v, want at most %d numbers", dims, 64*maxHost))
	}
	out := &array{a.kind, slices.Clone(dims), make([]float64, n)}
	index := make([]int, len(dims))
	for i := range out.data {
		if from := at(index); from >= 0 {
			out.data[i] = a.data[from]
		} else {
			out.data[i] = fill
		}
		for axis := len(dims) - 1; axis >= 0; axis-- {
			if index[axis]++; index[axis] < dims[axis] {
				break
			}
			index[axis] = 0
		}
	}
	return out
}

// expand broadcasts an array to dims, as in NumPy.
func (a *array) expand(dims []int) *array {
	if slices.Equal(a.dims, dims) {
		return a
	}
	if n := size(dims); len(dims) > 0 && n > 0 && n <= maxHost && a.isRowOf(dims) {
		return &array{a.kind, slices.Clone(dims), slices.Repeat(a.data, n/len(a.data))}
	}
	step := strides(a.dims)
	lead := len(dims) - len(a.dims)
	return a.pick(dims, 0, func(index []int) int {
		at := 0
		for i, s := range step {
			if a.dims[i] > 1 {
				at += index[lead+i] * s
			}
		}
		return at
	})
}

// isRowOf reports whether the array, without its first axes of size 1, has the last of dims.
func (a *array) isRowOf(dims []int) bool {
	own := a.dims
	for len(own) > 0 && own[0] == 1 {
		own = own[1:]
	}
	return len(own) <= len(dims) && slices.Equal(own, dims[len(dims)-len(own):])
}

func (a *array) each(k kind, f func(v float64) float64) *array {
	out := &array{k, a.dims, make([]float64, len(a.data))}
	for i, v := range a.data {
		out.data[i] = f(v)
	}
	return out
}

// with combines two arrays elementwise.
func (a *array) with(b *array, k kind, f func(v, w float64) float64) *array {
	dims := broadcast(a.dims, b.dims)
	a, b = a.expand(dims), b.expand(dims)
	out := &array{k, dims, make([]float64, len(a.data))}
	for i, v := range a.data {
		out.data[i] = f(v, b.data[i])
	}
	return out
}

// fold reduces some axes, which keep the size 1.
func (a *array) fold(axes []int, first float64, f func(sum, v float64) float64) *array {
	dims := slices.Clone(a.dims)
	for _, axis := range axes {
		dims[axis] = 1
	}
	out := &array{a.kind, dims, slices.Repeat([]float64{first}, size(dims))}
	to, from := strides(dims), strides(a.dims)
	for i, v := range a.data {
		at := 0
		for axis := range dims {
			if dims[axis] > 1 {
				at += i / from[axis] % a.dims[axis] * to[axis]
			}
		}
		out.data[at] = f(out.data[at], v)
	}
	return out
}

func truth(v bool) float64 {
	if v {
		return 1
	}
	return 0
}

// Whole numbers are exact up to 32 bits on the device, and up to 53 bits while a graph is built. If the file gives them a narrower type,
// they wrap around as ONNX and StableHLO define.

// exact is the limit up to which float64 represents every whole number.
const exact = 1 << 53

// elem is the type of v in the file. If the file does not say, whole numbers have 64 bits.
func (v value) elem() elem {
	if v.kind == integer && v.whole.width > 0 {
		return v.whole
	}
	return map[kind]elem{float: {float, 4, 'f'}, integer: {integer, 8, 'i'}, boolean: {boolean, 1, 'u'}}[v.kind]
}

// cast converts a value to a type of the file. Floating-point numbers keep their precision.
func (b *builder) cast(x value, to elem) value { return b.fit(b.convert(x, to.kind), to) }

// unsigned reports whether v has unsigned numbers of 32 bits. The device stores those from 2³¹ on as negative numbers.
func (v value) unsigned() bool {
	return v.node != nil && v.kind == integer && v.labels == 0 && v.whole.width == 4 && v.whole.form == 'u'
}

// shares returns quotient and remainder of unsigned numbers of 32 bits.
func (b *builder) shares(x, y value) (times, rest value) {
	p, q := b.pair(x, y)
	whole := func(n *Node) *Node { // float64 represents all of them exactly
		n = ConvertDType(n, dtypes.Float64)
		return Where(LessThan(n, ZerosLike(n)), AddScalar(n, 1<<32), n)
	}
	n := ConvertDType(ConvertDType(Floor(Div(whole(p), whole(q))), dtypes.Int64), p.DType())
	return b.made(n), b.made(Sub(p, Mul(n, q)))
}

// fit wraps whole numbers into the range of a type.
func (b *builder) fit(x value, to elem) value {
	if x.kind != integer || to.kind != integer || x.list != nil || x.hot != nil || x.soft != nil {
		return x
	}
	span := math.Ldexp(1, 8*to.width)
	signed := to.form == 'i'
	switch {
	case x.known != nil && slices.ContainsFunc(x.known.data, func(v float64) bool { return to.beyond(v) }):
		x = constant(x.known.each(integer, func(v float64) float64 {
			if math.Abs(v) > exact {
				panic(fmt.Errorf("the whole number %.0f, want at most 2⁵³", v))
			}
			if v -= span * math.Floor(v/span); signed && v >= span/2 {
				v -= span
			}
			return v
		}))
	case x.known == nil && to.width < 4 && (x.labels == 0 || to.beyond(float64(x.labels))):
		shift, all := 0.0, constant(scalar(integer, span))
		if signed {
			shift = span / 2
		}
		x = b.sub(b.combine("mod", b.add(x, constant(scalar(integer, shift))), all), constant(scalar(integer, shift)))
	}
	x.whole = to
	return x
}

// beyond reports whether a whole number is outside the range of a type. All numbers count as inside 64 bits, since exporters write the
// largest one for "as far as possible".
func (e elem) beyond(v float64) bool {
	if e.width == 8 {
		return false
	}
	low, high := 0.0, math.Ldexp(1, 8*e.width)
	if e.form == 'i' {
		low, high = -high/2, high/2
	}
	return v < low || v >= high
}

// onDevice converts a known whole number to 32 bits. Those beyond 2⁵³ mean "as far as possible".
func onDevice(v float64) int32 {
	if math.Abs(v) < exact && (v < math.MinInt32 || v > math.MaxInt32) {
		panic(fmt.Errorf("the whole number %.0f next to ones that depend on the states, want at most 2³¹", v))
	}
	return int32(min(max(v, math.MinInt32), math.MaxInt32))
}

// bits computes and, or, xor or not (of x only) of the bits of whole numbers.
func (b *builder) bits(name string, x, y value) value {
	if name == "not" {
		return b.sub(constant(scalar(integer, -1)), x)
	}
	f := map[string]struct {
		now  func(v, w int64) int64
		node func(x, y *Node) *Node
	}{"and": {func(v, w int64) int64 { return v & w }, BitwiseAnd}, "or": {func(v, w int64) int64 { return v | w }, BitwiseOr},
		"xor": {func(v, w int64) int64 { return v ^ w }, BitwiseXor}}[name]
	if foldable(x, y) {
		return constant(x.known.with(y.known, integer, func(v, w float64) float64 { return float64(f.now(int64(v), int64(w))) }))
	}
	dims := broadcast(x.dims(), y.dims())
	return b.made(f.node(b.on(b.expand(x, dims...)), b.on(b.expand(y, dims...))))
}
