package imported

import (
	"fmt"
	"slices"

	"github.com/gomlx/compute/dtypes"
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/derivatives"
)

// maxColumns limits the size of a matrix that is factorised: XLA needs some seconds to compile a hundred columns.
const maxColumns = 512

// solved caches the factorizations in a graph by the nodes of the matrices, so that the determinant and the solution in one energy share a
// factorization.
type solved struct {
	triangles [2]map[*Node]*derivatives.Triangular // the second map is for matrices with ones on the diagonal
	factors   map[*Node]*derivatives.Factors
	inverses  map[*Node]inverted // by the node of the inverse
	columns   int                // of the largest matrix
	single    bool               // a matrix has numbers of float32 or less
}

// inverted is a triangular matrix whose inverse, or that of its transpose, is a node of the graph.
type inverted struct {
	t      *derivatives.Triangular
	turned bool
}

func newSolved() solved {
	return solved{triangles: [2]map[*Node]*derivatives.Triangular{{}, {}}, factors: map[*Node]*derivatives.Factors{}, inverses: map[*Node]inverted{}}
}

// square returns matrices [..., n, n] as [batch, n, n], and the node that is their key in the cache.
func (b *builder) square(x value) (own, matrices *Node) {
	d := x.dims()
	if len(d) < 2 || d[len(d)-1] != d[len(d)-2] || d[len(d)-1] > maxColumns || d[len(d)-1] < 1 {
		panic(fmt.Errorf("a matrix of %v, want a square one of at most %d columns", d, maxColumns))
	}
	b.solved.columns = max(b.solved.columns, d[len(d)-1])
	x = b.convert(x, float)
	own = b.on(x)
	b.solved.single = b.solved.single || own.DType() != dtypes.Float64
	return own, b.on(b.reshape(x, -1, d[len(d)-1], d[len(d)-1]))
}

// cholesky is the triangular L with L Lᵀ = x, or its transpose, for matrices x [..., n, n] that are symmetric and positive definite.
func (b *builder) cholesky(x value, lower bool) value {
	if !lower {
		x = b.turn(x) // only the upper triangle is read
	}
	_, a := b.square(x)
	t := derivatives.Cholesky(a)
	out := b.reshape(b.made(t.L), x.dims()...)
	b.solved.triangles[0][out.node] = t
	if !lower {
		return b.turn(out)
	}
	return out
}

// turn transposes the last two axes.
func (b *builder) turn(x value) value {
	order := span(0, x.rank())
	slices.Reverse(order[len(order)-2:])
	return b.transpose(x, order...)
}

// triangle says which part of a triangular matrix is used, and on which side of the product it is.
type triangle struct {
	upper, unit   bool // unit: the diagonal counts as ones, whatever the array has there
	turned, right bool
}

// solveTriangular is X with A X = y, or X A = y for a matrix on the right: a product with the inverse of A.
func (b *builder) solveTriangular(a, y value, t triangle) value {
	inverse := b.inverseTriangular(a, t)
	if t.right {
		return b.matMul(y, inverse)
	}
	return b.matMul(inverse, y)
}

// inverseTriangular returns the inverse of the triangular matrix in a.
func (b *builder) inverseTriangular(a value, t triangle) value {
	if t.upper { // the transpose is a lower triangle
		a, t.turned = b.turn(a), !t.turned
	}
	own, l := b.square(a)
	known := b.solved.triangles[int(truth(t.unit))]
	if known[own] == nil {
		known[own] = derivatives.Lower(l, t.unit)
	}
	inverse := b.reshape(b.made(known[own].Inverse()), a.dims()...)
	if t.turned {
		inverse = b.turn(inverse)
	}
	b.solved.inverses[b.on(inverse)] = inverted{known[own], t.turned}
	return inverse
}

// solvedProduct is x y if x is the inverse of a triangular matrix, and y has fewer columns: the solution of linear equations. Otherwise ok is false.
func (b *builder) solvedProduct(x, y value) (out value, ok bool) {
	p, q := x.dims(), y.dims()
	if x.node == nil || len(p) != len(q) || !slices.Equal(p[:len(p)-2], q[:len(q)-2]) || q[len(q)-1] >= p[len(p)-1] {
		return value{}, false
	}
	of, ok := b.solved.inverses[x.node]
	if !ok {
		return value{}, false
	}
	matrices := b.on(b.reshape(b.convert(y, float), -1, q[len(q)-2], q[len(q)-1]))
	return b.reshape(b.made(of.t.Solve(matrices, of.turned)), q...), true
}

func (b *builder) factored(x value) *derivatives.Factors {
	own, a := b.square(x)
	if b.solved.factors[own] == nil {
		b.solved.factors[own] = derivatives.Factor(a)
	}
	return b.solved.factors[own]
}

// factors factorises square matrices x [..., n, n] as LAPACK's getrf does: P x = L U. packed has U, and L below the diagonal, without its
// diagonal of ones; pivots [..., n] are the rows that are exchanged with rows 0, 1, …, in this order.
func (b *builder) factors(x value) (packed, pivots value) {
	f, d := b.factored(x), x.dims()
	packed, pivots = b.reshape(b.made(f.Packed), d...), b.reshape(b.made(f.Pivots()), d[:len(d)-1]...)
	pivots.order = b.on(b.reshape(b.made(f.Permutation()), d[:len(d)-1]...))
	return packed, pivots
}

// determinant returns the determinants of square matrices [..., n, n]. For up to three columns it is the polynomial, which has correct
// derivatives for singular matrices too.
func (b *builder) determinant(x value) value {
	d := x.dims()
	if len(d) < 2 || d[len(d)-1] != d[len(d)-2] || d[len(d)-1] > 3 || d[len(d)-1] < 1 {
		sign, log := b.logDeterminant(x)
		return b.mul(sign, b.apply("exp", log))
	}
	n, rank := d[len(d)-1], len(d)
	at := func(i, j int) value {
		return b.reshape(b.cut(b.cut(x, rank-2, i%n, 1, 1), rank-1, j%n, 1, 1), d[:rank-2]...)
	}
	switch n {
	case 1:
		return at(0, 0)
	case 2:
		return b.sub(b.mul(at(0, 0), at(1, 1)), b.mul(at(0, 1), at(1, 0)))
	}
	sum := num(0)
	for j := range 3 {
		minor := b.sub(b.mul(at(1, j+1), at(2, j+2)), b.mul(at(1, j+2), at(2, j+1)))
		sum = b.add(sum, b.mul(at(0, j), minor))
	}
	return sum
}

// logDeterminant returns the signs of the determinants of square matrices [..., n, n], and the logarithms of their absolute values, which
// themselves could overflow.
func (b *builder) logDeterminant(x value) (sign, log value) {
	s, l := b.factored(x).LogDet()
	d := x.dims()[:x.rank()-2]
	return b.reshape(b.made(s), d...), b.reshape(b.made(l), d...)
}

// inverse returns the inverses of square matrices [..., n, n].
func (b *builder) inverse(x value) value {
	return b.reshape(b.made(b.factored(x).Inverse()), x.dims()...)
}
