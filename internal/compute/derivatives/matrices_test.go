package derivatives_test

import (
	"math"
	"testing"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/gomlx/core/autodiff"
	. "github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/derivatives"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// matrices returns batch·n·n irregular numbers, with pivots that are not on the diagonal.
func matrices(batch, n int) testutil.Tensor {
	out := testutil.Filled(0, batch, n, n)
	for i := range out.Data {
		out.Data[i] = math.Sin(float64(i*i)) + 0.3*math.Cos(float64(7*i))
	}
	return out
}

func times(x, y *Node) *Node { return DotGeneral(x, []int{2}, []int{0}, y, []int{1}, []int{0}) }

func transpose(x *Node) *Node { return TransposeAllAxes(x, 0, 2, 1) }

// The factors give the matrices again, for sizes within a group of columns, within a block, and with several blocks.
func TestFactorsOfMatrices(t *testing.T) {
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		for _, n := range []int{1, 2, 5, 17, 40} {
			if b.Kind() != backend.Go && n != 17 { // compiling is slow there
				continue
			}
			x := matrices(2, n)
			got := testutil.Eval(t, b, dtypes.Float64, []testutil.Tensor{x}, func(in []*Node) []*Node {
				a := in[0]
				one := ConvertDType(Equal(Iota(a.Graph(), a.Shape(), 1), Iota(a.Graph(), a.Shape(), 2)), a.DType())
				positive := Add(times(a, transpose(a)), MulScalar(one, 0.1))
				l := derivatives.Cholesky(positive)
				f := derivatives.Factor(a)
				up := Where(LessOrEqual(Iota(a.Graph(), a.Shape(), 1), Iota(a.Graph(), a.Shape(), 2)), f.Packed, ZerosLike(a))
				return []*Node{
					Sub(times(l.L, transpose(l.L)), positive), Sub(times(l.Inverse(), l.L), one),
					Sub(times(f.Order, a), times(Add(Sub(f.Packed, up), one), up)), Sub(times(a, f.Inverse()), one),
				}
			})
			for i, name := range []string{"L Lᵀ", "the inverse of L", "L U", "the inverse"} {
				for _, v := range got[i] {
					if !(math.Abs(v) < 1e-9) {
						t.Fatalf("%d columns: %s is %g off", n, name, v)
					}
				}
			}
		}
	})
}

// Determinants of known matrices: of an exchange of rows, of a triangle, and of rows that depend on each other.
func TestDeterminants(t *testing.T) {
	x := testutil.Array([]float64{0, 1, 0, 1, 0, 0, 0, 0, 3, 2, 0, 0, 5, -1, 0, 1, 1, 4, 1, 2, 3, 2, 4, 6, 1, 0, 1}, 3, 3, 3)
	got := testutil.Eval(t, testutil.Backend(t, backend.Go), dtypes.Float64, []testutil.Tensor{x}, func(in []*Node) []*Node {
		sign, log := derivatives.Factor(in[0]).LogDet()
		return []*Node{Mul(sign, Exp(log)), sign}
	})
	for i, want := range []float64{-3, -8, 0} {
		if math.Abs(got[0][i]-want) > 1e-12 {
			t.Errorf("determinant %d is %g, want %g", i, got[0][i], want)
		}
	}
}

// The first and the second derivative of every operation agree with differences.
func TestDerivativesOfFactors(t *testing.T) {
	b := testutil.Backend(t, backend.Go)
	weighted := func(x *Node) *Node {
		at := ConvertDType(Add(Iota(x.Graph(), x.Shape(), 1), MulScalar(Iota(x.Graph(), x.Shape(), 2), 3)), x.DType())
		return ReduceAllSum(Mul(x, Cos(at)))
	}
	for name, f := range map[string]func(a *Node) *Node{
		"cholesky": func(a *Node) *Node { return weighted(derivatives.Cholesky(times(a, transpose(a))).L) },
		"inverse of a factor": func(a *Node) *Node {
			return weighted(derivatives.Cholesky(Add(times(a, transpose(a)), OnesLike(a))).Inverse())
		},
		"inverse of a triangle": func(a *Node) *Node { return weighted(derivatives.Lower(a, false).Inverse()) },
		"inverse with ones":     func(a *Node) *Node { return weighted(derivatives.Lower(a, true).Inverse()) },
		"solution": func(a *Node) *Node {
			return weighted(derivatives.Lower(a, false).Solve(Cos(derivatives.CutAxis(a, 2, derivatives.Part{From: 0, N: 2, Step: 1})), false))
		},
		"solution with the transpose": func(a *Node) *Node {
			return weighted(derivatives.Lower(a, true).Solve(Sin(derivatives.CutAxis(a, 2, derivatives.Part{From: 1, N: 2, Step: 1})), true))
		},
		"factors":                    func(a *Node) *Node { return weighted(derivatives.Factor(a).Packed) },
		"inverse":                    func(a *Node) *Node { return weighted(derivatives.Factor(a).Inverse()) },
		"logarithm of a determinant": func(a *Node) *Node { _, log := derivatives.Factor(a).LogDet(); return ReduceAllSum(Sin(log)) },
	} {
		t.Run(name, func(t *testing.T) {
			x := matrices(1, 5)
			for i := range 5 {
				x.Data[6*i] += 2
			}
			p := testutil.Compile(t, b, dtypes.Float64, testutil.ShapesOf([]testutil.Tensor{x}), func(in []*Node) []*Node {
				e := f(in[0])
				first := autodiff.Gradient(e, in[0])[0]
				slope := weighted(first)
				return []*Node{e, first, slope, autodiff.Gradient(slope, in[0])[0]}
			})
			got := p.Run(t, x)
			const h = 1e-5
			for i := range x.Data {
				at := func(d float64) [][]float64 {
					y := testutil.Array(append([]float64{}, x.Data...), 1, 5, 5)
					y.Data[i] += d
					return p.Run(t, y)
				}
				up, down := at(h), at(-h)
				for order, of := range []int{0, 2} {
					want := (up[of][0] - down[of][0]) / (2 * h)
					if d := math.Abs(got[of+1][i]-want) / max(1, math.Abs(want)); !(d < 1e-6) {
						t.Fatalf("derivative %d in number %d: %g, by differences %g", order+1, i, got[of+1][i], want)
					}
				}
			}
		})
	}
}

// The stripes give the whole product, and its first two derivatives.
func TestTimesLowerLeavesOutOnlyZeros(t *testing.T) {
	const dim, rows = 101, 3
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		for _, n := range []int{1, 3} {
			lower, x := matrices(n, dim), testutil.Filled(0, rows, dim)
			copy(x.Data, lower.Data)
			for at := range lower.Data {
				if at%dim > at/dim%dim {
					lower.Data[at] = 0
				}
			}
			got := testutil.Eval(t, b, dtypes.Float32, []testutil.Tensor{x, lower}, func(in []*Node) (out []*Node) {
				x, w := in[0], Reshape(in[1], n*dim, dim)
				for _, y := range []*Node{derivatives.TimesLower(x, w), DotGeneral(x, []int{1}, nil, w, []int{1}, nil)} {
					slope := autodiff.Gradient(ReduceAllSum(Square(y)), x)[0]
					out = append(out, y, slope, autodiff.Gradient(ReduceAllSum(Square(slope)), x)[0])
				}
				return out
			})
			for order := range 3 {
				if want := got[3+order]; !(floats.Distance(got[order], want, 2) < 1e-5*floats.Norm(want, 2)) {
					t.Errorf("%d matrices: derivative %d differs from that of the whole product", n, order)
				}
			}
		}
	})
}
