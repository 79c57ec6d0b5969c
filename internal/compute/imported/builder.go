package imported

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"sync"

	"github.com/gomlx/compute/dtypes"
	. "github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/core/tensors"
)

// value is an array in the model: a constant (known), or computed on the device (node).
type value struct {
	kind  kind
	node  *Node
	known *array
	// labels is set for values that are computed only from labels: the largest possible label plus 1. Otherwise it is 0.
	labels int
	list   []value    // a sequence of arrays, as PyTorch's chunk returns it; all other fields are empty
	hot    *Node      // set for categories, without any other field: see [categories]
	soft   *Node      // set for truth values about categories, without any other field: 0 and 1, with slopes
	whole  elem       // type of whole numbers in the file, if it is known
	order  *Node      // set for the pivots of a factorization: the order of rows after their exchanges, see [builder.factors]
	from1  *value     // set for pivots that count from 1: the same pivots counted from 0
	rows   *rowUpdate // set within a loop for an array that is filled row by row, without any other field
	fill   *array     // set for an array of equal numbers that is too large for known: one of them

	from      int  // in a [trace], the number of the step that has made it, counted from 1
	isLeftOut bool // its step is not needed by the [part] that is being built; all other fields are empty
}

func (v value) ok() bool {
	return v.node != nil || v.known != nil || v.list != nil || v.hot != nil || v.soft != nil || v.rows != nil || v.isLeftOut
}

func (v value) dims() []int {
	switch {
	case v.node != nil:
		return v.node.Shape().Dimensions
	case v.list != nil:
		panic(errors.New("a sequence of arrays, want one"))
	case v.hot != nil:
		return v.hot.Shape().Dimensions[:v.hot.Rank()-1]
	case v.soft != nil:
		return v.soft.Shape().Dimensions
	}
	return v.known.dims
}

// allInfinite reports whether v is a constant with only infinite numbers.
func (v value) allInfinite() bool {
	return v.known != nil && v.kind == float && len(v.known.data) > 0 && !slices.ContainsFunc(v.known.data, func(w float64) bool { return !math.IsInf(w, 0) })
}

// same returns the number if all numbers of a constant are equal, else nil.
func (v value) same() *array {
	if v.known == nil || len(v.known.data) == 0 {
		return v.fill
	}
	if first := v.known.data[0]; slices.ContainsFunc(v.known.data, func(w float64) bool { return w != first }) {
		return nil
	}
	return scalar(v.kind, v.known.data[0])
}

func (v value) rank() int { return len(v.dims()) }

func constant(a *array) value { return value{kind: a.kind, known: a} }

// builder has the operations that ONNX and StableHLO share. Constants are computed on the host, so shapes and what depends only on them
// never reach the device. All operations have the derivatives of every order that the function has.
type builder struct {
	g     *Graph
	dtype dtypes.DType // type of the states
	sent  map[*array]*Node
	// repeated has for a constant that is a broadcast the smaller one, which the device gets instead: a bias is not sent once for each row.
	repeated map[*array]*array
	// calls and affines say how nodes were computed, for the rules of identities.go.
	calls   map[*Node]call
	affines map[*Node]affine
	solved
	// built counts operations, and held the numbers in constants that they computed. Both are limited, because nested functions and loops
	// can need more than a machine has.
	built, held int
	observe     func(operation string, out []value) // see [observer]

	large        *sync.Map                // the model's [largeArray]s
	decoded      map[*float64]*largeArray // those that are known in this graph, by their first number
	transposed   map[*Node]*Node          // the large matrices behind their transposes
	passesInputs bool                     // the model has large arrays, and the graph takes them as inputs

	trace    *trace // nil unless the steps are recorded
	part     *part  // nil for the whole model
	steps    int    // so far
	isInStep bool
}

const (
	maxBuilt = 1 << 19
	maxHeld  = 1 << 27
)

// count updates built and held for an operation.
func (b *builder) count(in, out []value) {
	if b.built++; b.built > maxBuilt {
		panic(fmt.Errorf("more than %d operations, counted with the rounds of loops", maxBuilt))
	}
	for _, v := range out {
		if v.known == nil || len(v.known.data) == 0 || slices.ContainsFunc(in, func(x value) bool {
			return x.known != nil && len(x.known.data) > 0 && &x.known.data[0] == &v.known.data[0] // shares the numbers of an operand
		}) {
			continue
		}
		if b.held += len(v.known.data); b.held > maxHeld {
			panic(fmt.Errorf("constants of more than %d numbers", maxHeld))
		}
	}
}

func newBuilder(x *Node) *builder {
	return &builder{g: x.Graph(), dtype: x.DType(), sent: map[*array]*Node{}, repeated: map[*array]*array{},
		calls: map[*Node]call{}, affines: map[*Node]affine{}, solved: newSolved(),
		observe: func(string, []value) {}, large: new(sync.Map), decoded: map[*float64]*largeArray{}, transposed: map[*Node]*Node{}}
}

func (b *builder) typeOf(k kind) dtypes.DType {
	return [...]dtypes.DType{b.dtype, dtypes.Int32, dtypes.Bool}[k]
}

func (b *builder) made(n *Node) value {
	k := integer
	switch {
	case n.DType() == dtypes.Bool:
		k = boolean
	case n.DType().IsFloat():
		k = float
	}
	return value{kind: k, node: n}
}

// on returns the value as a node, and moves constants to the device.
func (b *builder) on(v value) *Node {
	if v.node != nil {
		return v.node
	}
	if !v.ok() {
		panic(fmt.Errorf("an operand is missing"))
	}
	if v.hot != nil || v.soft != nil {
		panic(errCategories)
	}
	if n := b.sent[v.known]; n != nil {
		return n
	}
	a := v.known
	if len(a.data) == 0 {
		panic(fmt.Errorf("an array of %v without numbers", a.dims))
	}
	var n *Node
	same := len(a.data) > 0 && !slices.ContainsFunc(a.data, func(w float64) bool { return w != a.data[0] })
	switch {
	case b.isInput(a) && !same:
		n = b.input(a)
	case a.kind == boolean:
		flags := make([]bool, len(a.data))
		for i, w := range a.data {
			flags[i] = w != 0
		}
		n = Reshape(Const(b.g, flags), a.dims...)
	case same && len(a.data) > 1:
		n = BroadcastToDims(b.number(a.kind, a.data[0]), a.dims...)
	case b.repeated[a] != nil:
		n = BroadcastToDims(ExpandLeftToRank(b.on(constant(b.repeated[a])), len(a.dims)), a.dims...)
	case len(a.dims) == 0:
		n = b.number(a.kind, a.data[0])
	case a.kind == integer:
		whole := make([]int32, len(a.data))
		for i, w := range a.data {
			whole[i] = onDevice(w)
		}
		n = Reshape(Const(b.g, whole), a.dims...)
	default:
		n = Reshape(ConvertDType(Const(b.g, b.makeTensor(a.data)), b.dtype), a.dims...)
	}
	b.sent[a] = n
	return n
}

// makeTensor returns a vector in float32 if the builder computes so, else in float64. GoMLX would visit each number of a slice by
// reflection, which for fixed weights takes longer than a short sampling.
func (b *builder) makeTensor(data []float64) *tensors.Tensor {
	if flat, isSingle := convertFlat(data, b.dtype).([]float32); isSingle {
		return tensors.FromFlatDataAndDimensions(flat, len(flat))
	}
	return tensors.FromFlatDataAndDimensions(data, len(data))
}

func (b *builder) number(k kind, v float64) *Node {
	if k == integer {
		return Const(b.g, onDevice(v))
	}
	return Scalar(b.g, b.typeOf(k), v)
}

// foldable reports whether an operation on these values can be computed while the graph is built.
func foldable(values ...value) bool {
	for _, v := range values {
		if v.known == nil || v.kind == float && len(v.known.data) > maxHost {
			return false
		}
	}
	return true
}

// withoutGradient returns x with derivatives of 0.
func (b *builder) withoutGradient(x value) value {
	if x.node == nil || x.kind != float {
		return x
	}
	return b.made(StopGradient(x.node))
}

// pair converts two values to nodes of the same kind and rank.
func (b *builder) pair(x, y value) (*Node, *Node) {
	broadcast(x.dims(), y.dims()) // panics with both shapes if they do not fit
	k := min(x.kind, y.kind)      // prefers floating-point numbers to whole numbers to truth values
	p, q := b.on(b.convert(x, k)), b.on(b.convert(y, k))
	if p.Rank() == 0 || q.Rank() == 0 {
		return p, q
	}
	rank := max(p.Rank(), q.Rank())
	return ExpandLeftToRank(p, rank), ExpandLeftToRank(q, rank)
}

// convert changes the kind of numbers. Conversion to whole numbers drops the fraction and the derivative.
func (b *builder) convert(x value, to kind) value {
	if x.kind == to {
		return x
	}
	if x.soft != nil {
		if to == float {
			return b.made(x.soft)
		}
		return value{kind: to, soft: x.soft}
	}
	if foldable(x) {
		f := func(v float64) float64 { return v }
		switch to {
		case integer:
			f = math.Trunc
		case boolean:
			f = func(v float64) float64 { return truth(v != 0) }
		}
		return constant(x.known.each(to, f))
	}
	n := b.on(x)
	if to == boolean {
		return b.made(NotEqual(n, ZerosLike(n)))
	}
	made := ConvertDType(n, b.typeOf(to))
	if to == float && x.unsigned() {
		made = Where(LessThan(n, ZerosLike(n)), AddScalar(made, 1<<32), made)
	}
	out := b.made(made)
	out.labels = x.labels
	return out
}

// where selects elementwise from x or y.
func (b *builder) where(c, x, y value) value {
	k := min(x.kind, y.kind)
	if c.soft != nil && k == float {
		return b.add(b.mul(b.made(c.soft), x), b.mul(b.made(OneMinus(c.soft)), y))
	}
	dims := broadcast(broadcast(c.dims(), x.dims()), y.dims())
	if always := c.same(); always != nil { // for example the result of a check that always succeeds
		if always.data[0] == 0 {
			x = y
		}
		return b.expand(b.convert(x, k), dims...)
	}
	if foldable(c, x, y) && size(dims) <= maxHost {
		x, y := b.convert(x, k).known.expand(dims), b.convert(y, k).known.expand(dims)
		out := &array{k, dims, slices.Clone(y.data)}
		for i, v := range c.known.expand(dims).data {
			if v != 0 {
				out.data[i] = x.data[i]
			}
		}
		return constant(out)
	}
	node := func(v value) *Node {
		if v.rank() == 0 && len(dims) > 0 && v.kind != boolean {
			return b.on(v) // scalars need no broadcasting here
		}
		return b.on(b.expand(v, dims...))
	}
	return b.made(Where(b.on(b.expand(b.convert(c, boolean), dims...)), node(b.convert(x, k)), node(b.convert(y, k))))
}

// iota counts along an axis, from 0 on.
func (b *builder) iota(k kind, axis int, dims ...int) value {
	n := dims[axis]
	row := &array{k, slices.Repeat([]int{1}, len(dims)), make([]float64, n)}
	row.dims[axis] = n
	for i := range row.data {
		row.data[i] = float64(i)
	}
	return b.expand(constant(row), dims...)
}

// dot sums the products of x and y over the contracted axes; the result has the axes of batch, then those of x, then those of y.
func (b *builder) dot(x, y value, contractX, batchX, contractY, batchY []int) value {
	left, right := b.on(b.convert(x, float)), b.on(b.convert(y, float))
	if matrix := b.transposed[right]; matrix != nil && len(contractY) == 1 && len(batchY) == 0 { // The Go backend would copy it in every call.
		right, contractY = matrix, []int{1 - contractY[0]}
	}
	return b.made(DotGeneral(left, contractX, batchX, right, contractY, batchY))
}
