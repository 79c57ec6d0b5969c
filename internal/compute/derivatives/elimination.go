package derivatives

import (
	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"
	. "github.com/gomlx/gomlx/core/graph"
)

// Factors are the LU factors of any square matrices a [batch, n, n]: order a = L U. L is lower triangular with ones on its diagonal, U is
// upper triangular. The pivot of a column is the number with the largest absolute value in the remaining rows; the choice of the pivot has
// no derivative.
type Factors struct {
	// Packed has U and, below the diagonal, L without its diagonal of ones.
	Packed *Node
	// Order [batch, n, n] is a permutation matrix: each row has a 1 in the column of the row of a that moves there.
	Order *Node

	a, raw, inverse *Node // raw is Packed without derivatives
}

// Factor factorises matrices a [batch, n, n]. Matrices without an inverse have factors, but no derivatives.
func Factor(a *Node) *Factors {
	f := &Factors{a: a}
	f.raw, f.Order = eliminated(StopGradient(a))
	f.Packed = Set(f.raw, By{a, func(v *Node) *Node {
		l := Lower(f.Packed, true)
		u := Lower(transpose(f.Packed), false) // Uᵀ
		ones := Sub(lower(OnesLike(a), 0), lower(OnesLike(a), -1))
		inner := lower(product(Add(lower(f.Packed, -1), ones), lower(v, -1), true, false), -1)
		inner = Add(inner, transpose(lower(product(lower(u.L, 0), Sub(v, lower(v, -1)), true, true), 0)))
		return product(f.Order, product(l.Inverse(), product(inner, u.Inverse(), false, false), true, false), true, false)
	}})
	return f
}

// Inverse returns the inverses of the matrices.
func (f *Factors) Inverse() *Node {
	if f.inverse == nil {
		low, up := Lower(f.raw, true).Inverse(), Lower(transpose(f.raw), false).Inverse()
		f.inverse = Set(product(up, product(low, f.Order, false, false), true, false), By{f.a, func(v *Node) *Node {
			return Neg(product(f.inverse, product(v, f.inverse, false, true), true, false))
		}})
	}
	return f.inverse
}

// LogDet returns the signs of the determinants [batch], −1, 0 or 1, and the logarithms of their absolute values, which themselves may be
// too large or too small for the type.
func (f *Factors) LogDet() (sign, log *Node) {
	diagonal := ReduceSum(Sub(lower(f.raw, 0), lower(f.raw, -1)), 2)
	sign = Mul(f.sign(), ReduceMultiply(Sign(diagonal), 1))
	log = Set(ReduceSum(Log(Abs(diagonal)), 1), By{f.a, func(v *Node) *Node { return Mul(Reshape(v, -1, 1, 1), transpose(f.Inverse())) }})
	return sign, log
}

// Permutation returns the row numbers of a in their new order, [batch, n], as int32.
func (f *Factors) Permutation() *Node {
	return ArgMax(f.Order, 2, dtypes.Int32)
}

// Pivots returns the rows [batch, n] that are swapped with rows 0, 1, …, one pair after the other, as in LAPACK, but counted from 0.
func (f *Factors) Pivots() *Node {
	n, g := side(f.a), f.a.Graph()
	permutation := f.Permutation()
	batch := permutation.Shape().Dimensions[0]
	column := func(x *Node, i int) *Node { return BroadcastToDims(Slice(x, AxisRange(), AxisRange(i, i+1)), batch, n) }
	rows := Iota(g, permutation.Shape(), 1)
	now := rows // the current order of the rows of a
	out := make([]*Node, n)
	for i := range n {
		wanted := column(permutation, i)
		at := ArgMax(ConvertDType(Equal(now, wanted), dtypes.Int32), 1, dtypes.Int32)
		out[i] = InsertAxes(at, 1)
		now = Where(Equal(rows, BroadcastToDims(out[i], batch, n)), column(now, i), now) // the row that was at i is needed only there
	}
	return joined(1, out)
}

// sign returns the sign of the permutation: −1 for an odd number of pairs in reversed order.
func (f *Factors) sign() *Node {
	g, dims := f.a.Graph(), f.a.Shape().Dimensions
	at := shapes.Make(dtypes.Int32, dims...)
	permutation, earlier := f.Permutation(), LessThan(Iota(g, at, 1), Iota(g, at, 2))
	swapped := And(GreaterThan(BroadcastToDims(InsertAxes(permutation, 2), dims...), BroadcastToDims(InsertAxes(permutation, 1), dims...)), earlier)
	pairs := ReduceSum(ConvertDType(swapped, dtypes.Int32), 1, 2)
	odd := Rem(pairs, Const(g, int32(2)))
	return OneMinus(MulScalar(ConvertDType(odd, f.a.DType()), 2))
}

// eliminated returns the packed factors and the order. Rows stay where they are until the end; rows that were already pivots are masked out.
func eliminated(a *Node) (packed, order *Node) {
	n, dims, g := side(a), a.Shape().Dimensions, a.Graph()
	rows := Iota(g, shapes.Make(dtypes.Int32, dims[0], n, 1), 1)
	left := BroadcastToDims(Const(g, true), dims[0], n, 1) // rows that were not yet pivots
	rest := a
	var factors, chosen, upper []*Node
	for from := 0; from < n; from += block {
		k := min(block, n-from)
		columns := part(rest, 0, n, 0, k)
		var f, e, top []*Node
		for i := range k {
			column := part(columns, 0, n, i, 1)
			at := ArgMax(Where(left, Abs(column), MulScalar(OnesLike(column), -1)), 1) // [batch, 1]
			here := Equal(rows, BroadcastToDims(Reshape(at, dims[0], 1, 1), dims[0], n, 1))
			row := ReduceAndKeep(Where(BroadcastToDims(here, dims[0], n, k), columns, ZerosLike(columns)), ReduceSum, 1)
			pivot := part(row, 0, 1, i, 1)
			pivot = Where(Equal(pivot, ZerosLike(pivot)), OnesLike(pivot), pivot) // then the whole column is 0
			left = And(left, Not(here))
			factor := Div(Where(left, column, ZerosLike(column)), pivot)
			columns = Sub(columns, Mul(factor, row))
			f, e, top = append(f, factor), append(e, ConvertDType(here, a.DType())), append(top, row)
		}
		factor, here, own := joined(2, f), joined(2, e), joined(1, top)
		factors, chosen = append(factors, factor), append(chosen, here)
		if m := n - from - k; m > 0 {
			others := part(rest, 0, n, k, m)
			solved := product(inverseByBlocks(product(here, factor, true, false), true), product(here, others, true, false), false, false)
			rest = Sub(others, product(factor, solved, false, false))
			own = Concatenate([]*Node{own, solved}, 2)
		}
		upper = append(upper, pads(own, 0, 0, from, 0))
	}
	order = transpose(joined(2, chosen))
	u := joined(1, upper)
	return Add(Sub(u, lower(u, -1)), lower(product(order, joined(2, factors), false, false), -1)), order
}
