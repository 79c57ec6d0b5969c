package flat

import (
	"math"
	"testing"

	. "github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// formula is an energy of three numbers with one weight.
type formula func(x *Node) *Node

func (formula) Dim() int { return 3 }

func (formula) Params() []models.Param {
	return []models.Param{{Name: "w", Shape: []int{1}, Init: func([]int, *models.Stream) []float64 { return []float64{0} }}}
}

func (f formula) Energy(x *Node, weights []*Node) *Node { return Mul(ReduceSum(f(x), -1), weights[0]) }

func TestTheWallBeginsAtTheFarthestRow(t *testing.T) {
	rows := [][]float64{{1, 0, 0}, {7, 4, 0}}
	base := Fit(models.Gaussian{Mean: []float64{1, 0, 0}, Std: []float64{2, 1, 1}}, 0, len(rows), func(out []float64, i int) { copy(out, rows[i]) })
	if base.Radius() != 5 || base.Validate(3) != nil || base.Validate(2) == nil {
		t.Fatalf("%v, want the radius 5 in three dimensions", base)
	}
	// The centre, a point within, and one that is two standard deviations beyond.
	got, err := gradientsAt(models.WithDensity(formula(Square), base), []float64{0}, []float64{1, 0, 0, 6, 4, 0, 15, 0, 0})
	if want := []float64{0, 0, 0, 0, 0, 0, 4, 0, 0}; err != nil || !floats.EqualApprox(got, want, 1e-5) {
		t.Errorf("gradients %v, %v, want %v", got, err, want)
	}
}

func TestWhichNetworksConfine(t *testing.T) {
	const narrow, wide = 4, 100
	normalised := func(x *Node) *Node { return Div(x, Sqrt(OnePlus(ReduceAndKeep(Square(x), ReduceSum, -1)))) }
	for name, tc := range map[string]struct {
		f      formula
		radius float64
		want   bool
	}{
		"quadratic":                   {Square, wide, true},
		"linear":                      {Neg, narrow, false},
		"tanh":                        {Tanh, narrow, false},
		"translation-invariant":       {func(x *Node) *Node { return Square(Sub(x, ReduceAndKeep(x, ReduceMean, -1))) }, narrow, false},
		"normalised":                  {normalised, narrow, true},
		"normalised, with an outlier": {normalised, wide, false},
	} {
		if got, err := Confines(tc.f, nil, nil, tc.radius); err != nil || got != tc.want {
			t.Errorf("%s: %t, %v, want %t", name, got, err, tc.want)
		}
	}
}

func TestLinearGrowthSuitsAnyRadius(t *testing.T) {
	if !growsEnough(1, 8, 30) || growsEnough(math.NaN(), 2, 4) {
		t.Error("want an MLP on the flat base, and no energy whose gradient is not a number")
	}
}

func TestAnOutlierIsNoHeavyTail(t *testing.T) {
	for distant, want := range map[int]bool{0: false, 1: false, 10: true} {
		const n = 1000
		read := func(out []float64, i int) {
			if out[0] = 0; i < distant {
				out[0] = 20
			}
		}
		if Fit(models.Gaussian{Mean: []float64{0}, Std: []float64{1}}, 0, n, read).HasHeavyTails(n, read) != want {
			t.Errorf("%d distant rows of %d: want %t", distant, n, want)
		}
	}
}

// wide is a formula of very many numbers.
type wide struct{ formula }

func (wide) Dim() int { return 5000 }

func TestWideFormulasAreProbedAtFewPoints(t *testing.T) {
	centred := func(x *Node) *Node { return Square(Sub(x, ReduceAndKeep(x, ReduceMean, -1))) }
	for i, f := range []formula{Square, Neg, centred} {
		if got, err := Confines(wide{f}, nil, nil, 4); err != nil || got != (i == 0) {
			t.Errorf("formula %d: %t, %v, want only the first to confine", i, got, err)
		}
	}
}

func TestUnitsDoNotChangeTheKindOfAnEnergy(t *testing.T) {
	smoothAbs := func(x *Node) *Node { return Sqrt(OnePlus(Square(x))) }
	for _, tc := range []struct{ unit, origin float64 }{{1e-6, 0}, {1e6, 0}, {1, 1e4}, {100, 300}} {
		rows := &Spread{Centre: []float64{tc.origin, tc.origin, tc.origin}, Width: []float64{tc.unit, tc.unit, tc.unit}}
		for i, f := range []formula{smoothAbs, Tanh} {
			scaling := func(x *Node) *Node { return f(DivScalar(AddScalar(x, -tc.origin), tc.unit)) }
			for _, network := range []formula{f, scaling} {
				if got, err := Confines(network, rows, nil, 4); err != nil || got != (i == 0) {
					t.Errorf("%+v, formula %d: %t, %v, want only the first to confine", tc, i, got, err)
				}
			}
		}
		if is, err := isQuadratic(listViews(formula(Square), rows)); err != nil || !is {
			t.Errorf("%+v: %t, %v, want a quadratic energy", tc, is, err)
		}
	}
}

func TestUnwhitenInvertsWhiten(t *testing.T) {
	x := []float64{3, -4}
	for _, b := range []Base{{1, 2, 0.5, 4, 1}, {1, 2, 2, 0, 7, 0.25, 1}} { // Both double areas.
		if got := b.Unwhiten(b.Whiten(x, 2), 2); !floats.EqualApprox(got, x, 1e-12) || math.Abs(b.LogVolume(2)-math.Ln2) > 1e-12 {
			t.Errorf("%v: %v with the log volume %g, want %v and log 2", b, got, b.LogVolume(2), x)
		}
	}
}
