package derivatives

import (
	"fmt"
	"math/bits"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/lanes"
)

// Factors of square matrices [batch, n, n]. The Go backend has neither loops nor factorizations, so the graph contains every step: column by
// column within blocks of [block] columns, and matrix products for the rest. A derivative is a formula of a few products with the inverses
// of triangular factors (Giles, Collected Matrix Derivative Results for Forward and Reverse Mode Algorithmic Differentiation, 2008). It
// uses the operations of this package, so that there are derivatives of every order, and it does not go through the columns again.

// Columns are eliminated in groups: a group number by number, the rest of its block by a product with the group, and the rest of the matrix
// by a product with the block. XLA compiles a kernel for each division and repeats the operations between two divisions for each of their
// uses, so that it would need minutes for longer groups.
const (
	group = 4
	block = 16
)

// Triangular has lower triangular matrices [batch, n, n] and, after the first use, their inverses.
type Triangular struct {
	L       *Node
	unit    bool
	inverse *Node
}

// Lower returns l [batch, n, n] as lower triangular matrices. The numbers above the diagonal are ignored; with unit also those on the
// diagonal, which then count as 1.
func Lower(l *Node, unit bool) *Triangular {
	side(l)
	return &Triangular{L: l, unit: unit}
}

// Cholesky is the lower triangular L with L Lᵀ = a, for symmetric positive definite matrices a [batch, n, n]. The value depends only on the
// lower triangle of a; the derivative is symmetric. A matrix that is not positive definite gives NaN.
func Cholesky(a *Node) *Triangular {
	n := side(a)
	rest := StopGradient(a)
	var columns, pivots []*Node // a = U D Uᵀ, with ones on the diagonal of U
	for from := 0; from < n; from += block {
		k, m := min(block, n-from), n-from
		left := part(rest, 0, m, 0, k)
		var unit, whole []*Node // U and U D of this block, starting at its first row
		for at := 0; at < k; at += group {
			g := min(group, k-at)
			u, w, d := eliminate(part(left, 0, m-at, 0, g))
			unit, whole, pivots = append(unit, pads(u, at, 0, 0, 0)), append(whole, pads(w, at, 0, 0, 0)), append(pivots, d)
			if at+g < k {
				left = Sub(part(left, g, m-at-g, g, k-at-g), product(part(u, g, m-at-g, 0, g), part(w, g, k-at-g, 0, g), false, true))
			}
		}
		u := joined(2, unit)
		columns = append(columns, pads(u, from, 0, 0, 0))
		if k < m {
			rest = Sub(part(rest, k, m-k, k, m-k), product(part(u, k, m-k, 0, k), part(joined(2, whole), k, m-k, 0, k), false, true))
		}
	}
	t := &Triangular{}
	t.L = Set(lower(Mul(joined(2, columns), Sqrt(joined(2, pivots))), 0), By{a, func(v *Node) *Node {
		inverse, inner := t.Inverse(), product(t.L, v, true, false)
		inner = MulScalar(Add(lower(inner, 0), lower(inner, -1)), 0.5)
		s := product(inverse, product(inner, inverse, false, false), true, false)
		return MulScalar(Add(s, transpose(s)), 0.5)
	}})
	return t
}

// eliminate computes, from the first columns [batch, m, k] of a symmetric matrix, the same columns of U and U D, and the numbers of D,
// [batch, 1, k]. The numbers above the diagonal have no meaning.
func eliminate(a *Node) (unit, whole, pivots *Node) {
	m, k := a.Shape().Dimensions[1], a.Shape().Dimensions[2]
	u, w, d := make([]*Node, k), make([]*Node, k), make([]*Node, k)
	for i := range k {
		w[i] = part(a, 0, m, i, 1)
		for j := range i {
			w[i] = Sub(w[i], Mul(u[j], part(w[j], i, 1, 0, 1)))
		}
		d[i] = part(w[i], i, 1, 0, 1)
		u[i] = Div(w[i], d[i])
	}
	return joined(2, u), joined(2, w), joined(2, d)
}

func joined(axis int, parts []*Node) *Node {
	if len(parts) == 1 {
		return parts[0]
	}
	return Concatenate(parts, axis)
}

// Inverse returns the inverses of the matrices, which are lower triangular too.
func (t *Triangular) Inverse() *Node {
	if t.inverse != nil {
		return t.inverse
	}
	last := 0 // the diagonal that has a derivative
	if t.unit {
		last = -1
	}
	t.inverse = Set(inverseByBlocks(StopGradient(t.L), t.unit), By{t.L, func(v *Node) *Node {
		return Neg(lower(product(t.inverse, product(v, t.inverse, false, true), true, false), last))
	}})
	return t.inverse
}

// Solve returns X [batch, n, k] with L X = y, or with Lᵀ X = y if transposed. Its derivative with respect to L is a product of n × k
// matrices, which for few columns costs much less than that of the inverse.
func (t *Triangular) Solve(y *Node, transposed bool) *Node {
	inverse := t.Inverse()
	last := 0
	if t.unit {
		last = -1
	}
	var x *Node
	back := func(v *Node) *Node { return product(inverse, v, !transposed, false) } // ∂L/∂y
	x = Set(product(StopGradient(inverse), StopGradient(y), transposed, false), By{y, back}, By{t.L, func(v *Node) *Node {
		if transposed {
			return Neg(lower(product(x, back(v), false, true), last))
		}
		return Neg(lower(product(back(v), x, false, true), last))
	}})
	return x
}

// inverseByBlocks inverts the blocks on the diagonal together, all of the same size, and joins neighbours until one block is left.
func inverseByBlocks(l *Node, unit bool) *Node {
	n, size, count := side(l), side(l), 1
	for size > block {
		size, count = (size+1)/2, 2*count
	}
	if more := size*count - n; more > 0 { // ones on the diagonal change nothing
		l = Add(pads(l, 0, more, 0, more), ConvertDType(maskOf(l, n+more, func(row, column int) bool { return row == column && row >= n }), l.DType()))
	}
	blocks := make([]*Node, count)
	for i := range blocks {
		blocks[i] = part(l, i*size, size, i*size, size)
	}
	all := inverseByLevels(joined(0, blocks), unit)
	batch := l.Shape().Dimensions[0]
	for i := range blocks {
		blocks[i] = Slice(all, AxisRange(i*batch, (i+1)*batch))
	}
	for ; len(blocks) > 1; size *= 2 {
		next := make([]*Node, len(blocks)/2)
		for i := range next {
			first, second := blocks[2*i], blocks[2*i+1]
			below := Neg(product(second, product(part(l, (2*i+1)*size, size, 2*i*size, size), first, false, false), false, false))
			next[i] = Concatenate([]*Node{pads(first, 0, 0, 0, size), Concatenate([]*Node{below, second}, 2)}, 1)
		}
		blocks = next
	}
	return part(blocks[0], 0, n, 0, n)
}

// inverseByLevels inverts the diagonal, then blocks of 2, 4, 8 … rows: for two neighbouring blocks A and D with C below A, the inverse has
// −D⁻¹ C A⁻¹ in the place of C.
func inverseByLevels(l *Node, unit bool) *Node {
	n := side(l)
	eye := mask(l, func(row, column int) bool { return row == column })
	x := ConvertDType(eye, l.DType())
	if !unit {
		x = Div(x, Where(eye, l, OnesLike(l)))
	}
	for level := range bits.Len(uint(n - 1)) {
		below := mask(l, func(row, column int) bool { return row>>level == column>>level+1 && column>>level%2 == 0 })
		x = Sub(x, product(x, product(Where(below, l, ZerosLike(l)), x, false, false), false, false))
	}
	return x
}

func side(a *Node) int {
	d := a.Shape().Dimensions
	if len(d) != 3 || d[1] != d[2] {
		panic(fmt.Errorf("matrices %s, want [batch, n, n]", a.Shape()))
	}
	return d[1]
}

// mask returns f(row, column) for every element of matrices like a.
func mask(a *Node, f func(row, column int) bool) *Node {
	n := side(a)
	return BroadcastToDims(maskOf(a, n, f), a.Shape().Dimensions...)
}

// maskOf is mask as [1, n, n].
func maskOf(a *Node, n int, f func(row, column int) bool) *Node {
	data := make([]bool, n*n)
	for i := range data {
		data[i] = f(i/n, i%n)
	}
	return Reshape(Const(a.Graph(), data), 1, n, n)
}

// lower keeps the diagonal number last and everything below it; 0 is the main diagonal, −1 the next one below.
func lower(a *Node, last int) *Node {
	at := shapes.Make(dtypes.Int32, 1, side(a), side(a))
	kept := LessOrEqual(Sub(Iota(a.Graph(), at, 2), Iota(a.Graph(), at, 1)), Const(a.Graph(), int32(last)))
	return Where(BroadcastToDims(kept, a.Shape().Dimensions...), a, ZerosLike(a))
}

// part returns a block of each matrix. It has no derivative.
func part(a *Node, row, rows, column, columns int) *Node {
	if d := a.Shape().Dimensions; rows == d[1] && columns == d[2] {
		return a
	}
	return Slice(a, AxisRange(), AxisRange(row, row+rows), AxisRange(column, column+columns))
}

// pads adds zeros above and below matrices, and to their left and right.
func pads(a *Node, above, below, left, right int) *Node {
	if above+below+left+right == 0 {
		return a
	}
	return Pad(a, ScalarZero(a.Graph(), a.DType()), PadAxis{}, PadAxis{Start: above, End: below}, PadAxis{Start: left, End: right})
}

// product multiplies matrices [batch, …], each of which may be transposed.
func product(x, y *Node, turnX, turnY bool) *Node {
	summedX, summedY := 2, 1
	if turnX {
		summedX = 1
	}
	if turnY {
		summedY = 2
	}
	return DotGeneral(x, []int{summedX}, []int{0}, y, []int{summedY}, []int{0})
}

func transpose(a *Node) *Node { return TransposeAllAxes(a, 0, 2, 1) }

// TimesLower builds the products of rows x [batch, dim] with n lower triangular matrices [n·dim, dim], as [batch, n·dim]. Large matrices are
// cut into stripes of rows, so that the products and their derivatives leave out most of the zeros.
func TimesLower(x, matrices *Node) *Node {
	const minDim, stripes = 96, 4
	times := func(x, w *Node) *Node { return DotGeneral(x, []int{1}, nil, w, []int{1}, nil) }
	batch, dim := x.Shape().Dim(0), x.Shape().Dim(1)
	if dim < minDim {
		return times(x, matrices)
	}
	n := matrices.Shape().Dim(0) / dim
	matrices = Reshape(matrices, n, dim, dim)
	parts, to := make([]*Node, stripes), dim
	for i := stripes - 1; i >= 0; i-- {
		from := i * dim / stripes / lanes.Panel * lanes.Panel // The kernels of a CPU compute whole panels.
		stripe := Slice(matrices, AxisRange(), AxisRange(from, to), AxisRange(0, to))
		parts[i] = Reshape(times(Slice(x, AxisRange(), AxisRange(0, to)), Reshape(stripe, n*(to-from), to)), batch, n, to-from)
		to = from
	}
	return Reshape(Concatenate(parts, 2), batch, n*dim)
}
