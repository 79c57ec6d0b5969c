package tape

import (
	"math"
	"slices"
	"sync"
	"testing"

	"github.com/gomlx/gomlx/core/autodiff"
	. "github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/mat"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// The energy ½|Wx|² has the gradient WᵀWx, for dense, triangular and sparse W of sizes around those of tiles, on either side of x.
func TestProductsWithConstantMatrices(t *testing.T) {
	z := rng.New(1, rng.Sample, 0, 0)
	for trial := range 60 {
		const n = Lanes + 1
		rows, dim := 1+z.IntN(3*tileOutputs), 1+z.IntN(3*tileInputs)
		weights := z.Normals(rows * dim)
		for i := range weights {
			if trial%3 == 1 && i%dim > i/dim || trial%3 == 2 && z.IntN(tileSpeedup) > 0 {
				weights[i] = 0
			}
		}
		p, err := Record(dim, func(x *Node) []*Node {
			w := Reshape(Const(x.Graph(), weights), rows, dim)
			y := Einsum("bd,rd->br", x, w)
			if trial%2 == 1 {
				y = Einsum("rd,bd->rb", w, x)
			}
			energy := MulScalar(ReduceAllSum(Square(y)), 0.5)
			return []*Node{y, autodiff.Gradient(energy, x)[0]}
		})
		if err != nil {
			t.Fatal(err)
		}
		if trial%3 == 0 && min(rows, dim) > 20 && len(p.code) > rows*dim/2 {
			t.Errorf("%d×%d: %d single operations, want tiles", rows, dim, len(p.code))
		}
		x := z.Normals(n * dim)
		w := mat.NewDense(rows, dim, weights)
		var y, gradient mat.Dense
		y.Mul(mat.NewDense(n, dim, x), w.T())
		gradient.Mul(&y, w)
		var callers sync.WaitGroup
		for range 3 {
			callers.Go(func() {
				got := make([]float64, n*(rows+dim))
				p.Run(x, got[:n*rows], got[n*rows:])
				if !floats.EqualApprox(got, slices.Concat(y.RawMatrix().Data, gradient.RawMatrix().Data), 1e-10) {
					t.Errorf("trial %d, %d×%d: other products than gonum's", trial, rows, dim)
				}
			})
		}
		callers.Wait()

		vector := make([]register, p.registers)
		for i := range vector {
			vector[i] = register(z.Normals(Lanes))
		}
		plain := slices.Clone(vector)
		for _, tile := range p.tiles {
			runTile(&tile, vector)
			tile.run(plain)
		}
		if !slices.Equal(vector, plain) {
			t.Errorf("trial %d: the results differ in plain Go", trial)
		}
	}
}

func TestSinesAreRightAndIndependentOfOtherRows(t *testing.T) {
	p, err := Record(1, func(x *Node) []*Node { return []*Node{Concatenate([]*Node{Sin(x), Cos(x)}, 1)} })
	if err != nil {
		t.Fatal(err)
	}
	z := rng.New(1, rng.Sample, 0, 0)
	for exponent := -60; exponent < 60; exponent++ {
		x := z.Normals(Lanes)
		floats.Scale(math.Ldexp(1, exponent), x)
		got, again := make([]float64, 2*Lanes), make([]float64, 2*Lanes)
		p.Run(x, got)
		for i, v := range x {
			sin, cos := math.Sincos(v)
			if math.Abs(got[2*i]-sin) > 1e-15*min(1, math.Abs(v)) || math.Abs(got[2*i+1]-cos) > 1e-15 {
				t.Fatalf("sin and cos of %g: %v, want %g and %g", v, got[2*i:2*i+2], sin, cos)
			}
		}
		x[0] = 1e300
		p.Run(x, again)
		if !slices.Equal(got[2:], again[2:]) {
			t.Fatalf("angles of 2^%d: the results differ beside a large one", exponent)
		}
	}
}
