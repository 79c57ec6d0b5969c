package tails

import (
	"math"
	"slices"
	"testing"

	. "github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

const rows = 1000

// formula is an energy with one weight, which is added to it.
type formula struct {
	dim int
	of  models.Fn
}

func (f formula) Dim() int { return f.dim }

func (formula) Params() []models.Param {
	return []models.Param{{Name: "offset", Shape: []int{1}, Init: func([]int, *models.Stream) []float64 { return []float64{0} }}}
}

func (f formula) Energy(x *Node, weights []*Node) *Node {
	return Add(f.of(x), ReduceAllSum(weights[0]))
}

// sum returns the energy that adds a function of each coordinate.
func sum(dim int, of models.Fn) formula {
	return formula{dim, func(x *Node) *Node { return ReduceSum(of(x), 1) }}
}

func gaussian(x *Node) *Node { return MulScalar(Square(x), 0.5) }

// enclose returns the model of a network for rows with the mean 0 and the standard deviation 1, within a wall of a radius.
func enclose(network models.Energy, radius float64, isStructured bool) Model {
	spread := models.Gaussian{Mean: make([]float64, network.Dim()), Std: slices.Repeat([]float64{1}, network.Dim())}
	wall := flat.Base(slices.Concat(spread.Mean, spread.Std, []float64{radius}))
	return Model{Network: network, Wall: wall, Ellipsoid: wall, Spread: spread, Rows: rows,
		Enclose:      func(f models.Energy) models.Energy { return models.WithDensity(f, wall) },
		IsStructured: func() (bool, error) { return isStructured, nil }}
}

func fit(t *testing.T, m Model, offset float64) *Tails {
	t.Helper()
	found, err := Fit(m, []float64{offset})
	if err != nil {
		t.Fatal(err)
	}
	return found
}

func evaluate(t *testing.T, e models.Energy, offset float64, points []float64) []float64 {
	t.Helper()
	energies, err := flat.Evaluate(e, []float64{offset}, points)
	if err != nil {
		t.Fatal(err)
	}
	return energies
}

func TestADenseNetworkFallsLikeAStudentDensityWithTheWeightOfOneRow(t *testing.T) {
	for _, offset := range []float64{0, -500} {
		delivered := fit(t, enclose(sum(1, gaussian), 3.5, false), offset).Energy()
		logZ := math.Log(2*math.Pi)/2 - offset
		points := []float64{0, 1, -3, 10, -300, 1e5}
		for i, energy := range evaluate(t, delivered, offset, points) {
			x := points[i]
			want, tolerance := offset+x*x/2, 1e-4
			if math.Abs(x) > 3.5 { // Student's density with two degrees of freedom is (2 + x²)^(−3/2). The level is measured by draws.
				want, tolerance = 1.5*math.Log(2+x*x)+math.Log(rows)-logZ, 0.1
			}
			if math.Abs(energy-want) > tolerance {
				t.Errorf("offset %g: E(%g) = %g, want %g", offset, x, energy, want)
			}
		}
	}
}

func TestTheFloorBeginsWhereTheRowsEnd(t *testing.T) {
	steep := sum(1, func(x *Node) *Node { return MulScalar(Square(x), 50) })
	m := enclose(steep, 100, false) // as after a typo among the training rows
	points := []float64{0.5, -3, 7.9, 9, 50}
	got, own := evaluate(t, fit(t, m, 0).Energy(), 0, points), evaluate(t, steep, 0, points)
	if !slices.Equal(got[:3], own[:3]) || floats.Max(got[3:]) > 25 || !slices.Equal(m.FindBeyond(points), []int{3, 4}) {
		t.Errorf("energies %g, want those of the network up to 8 standard deviations, %g, and then less than 25", got, own[:3])
	}
}

func TestAFormulaKeepsItsTailsOnlyIfItConfinesItself(t *testing.T) {
	saddle := formula{12, func(x *Node) *Node { // It falls along one diagonal, and along no axis.
		return Sub(ReduceSum(gaussian(x), 1), MulScalar(Square(ReduceSum(x, 1)), 0.55/12))
	}}
	for _, tc := range []struct {
		name    string
		network formula
		radius  float64
		want    Shape
	}{
		{"Laplace", sum(1, Abs), 7, Own},
		{"normal in many dimensions", sum(30, gaussian), 8.5, Own},
		{"independent Student coordinates", sum(5, func(x *Node) *Node { return MulScalar(Log(AddScalar(Square(x), 3)), 2) }), 25, Own},
		{"normal, with much mass beyond the wall", sum(1, func(x *Node) *Node { return MulScalar(Square(x), 0.05) }), 1.7, Softened},
		{"a well in a plain", formula{3, func(x *Node) *Node { return MulScalar(Exp(Neg(ReduceSum(Square(x), 1))), -20) }}, 4, Softened},
		{"a quartic that falls far away", sum(2, func(x *Node) *Node { return Sub(gaussian(x), MulScalar(Square(Square(x)), 1e-4)) }), 4, Projected},
		{"a saddle", saddle, 6, Projected},
	} {
		m := enclose(tc.network, tc.radius, true)
		found := fit(t, m, 0)
		if found.Shape != tc.want {
			t.Errorf("%s: shape %d, want %d", tc.name, found.Shape, tc.want)
			continue
		}
		dim := tc.network.dim
		alongDiagonal := func(radii ...float64) (points []float64) {
			for _, radius := range radii {
				points = append(points, slices.Repeat([]float64{radius / math.Sqrt(float64(dim))}, dim)...)
			}
			return points
		}
		points := alongDiagonal(0.5, tc.radius, 1e3, 1e4)
		got, own := evaluate(t, found.Energy(), 0, points), evaluate(t, tc.network, 0, points)
		if !floats.EqualApprox(got[:2], own[:2], 1e-5) || tc.want == Own && !slices.Equal(got, own) {
			t.Errorf("%s: energies %g, want those of the formula, %g", tc.name, got, own)
		}
		if rise, want := got[3]-got[2], float64(dim+degrees)*math.Log(10); tc.want == Projected && math.Abs(rise-want) > 0.02*want {
			t.Errorf("%s: the energy rises by %g over a factor of ten, want %g", tc.name, rise, want)
		}
	}
}

func TestAFormulaIsJudgedWithinItsBounds(t *testing.T) {
	m := enclose(sum(2, func(x *Node) *Node { return x }), 8, true) // It falls for ever towards negative numbers.
	m.Domain = domain.NewBox(-1, math.Inf(1), 2)
	if shape := fit(t, m, 0).Shape; shape != Own {
		t.Errorf("shape %d, want %d", shape, Own)
	}
}

// The grid is even in asinh x, and reaches beyond 10⁶.
func TestTailsKeepLogZ(t *testing.T) {
	const step = 0.01
	var points, logWidths []float64
	for u := -15.0; u < 15; u += step {
		points, logWidths = append(points, math.Sinh(u)), append(logWidths, math.Log(step*math.Cosh(u)))
	}
	integrate := func(energies []float64) float64 {
		return floats.LogSumExp(floats.SubTo(make([]float64, len(energies)), logWidths, energies))
	}
	level := sum(1, func(x *Node) *Node { return MulScalar(Tanh(x), 0.1) })
	for name, m := range map[string]Model{
		"floored":   enclose(sum(1, gaussian), 3.5, false),
		"softened":  enclose(level, 1.7, true),
		"projected": enclose(sum(1, func(x *Node) *Node { return MulScalar(x, 0.3) }), 1.7, true),
	} {
		found := fit(t, m, 0)
		delivered, energies := evaluate(t, found.Energy(), 0, points), evaluate(t, m.Enclose(m.Network), 0, points)
		if added := integrate(delivered) - integrate(energies); added < -1e-6 || added > 1.0/rows {
			t.Errorf("%s: log Z rises by %g, want at most the share of one row", name, added)
		}
	}
}

func TestTheFloorIsIntegratedOverGaps(t *testing.T) {
	m := enclose(sum(2, gaussian), 4, false)
	m.Mixture = &models.NormalMixture{Weights: []float64{0.3, 0.7}, Means: [][]float64{{1, -1}, {0, 0.5}},
		Factors: [][]float64{{1, 0, 0.8, 0.5}, {0.7, 0, -0.2, 1}}, Shares: []float64{0.9, 0.1}, Widths: []float64{1.3, 3}}
	found := fit(t, m, 0)
	const known, step = 40, 0.005
	var points, logs []float64
	for u := -12.0; u < 12; u += step {
		points, logs = append(points, math.Sinh(u), known), append(logs, math.Log(step*math.Cosh(u)))
	}
	floats.Add(logs, found.Floor.LogDensities(points))
	if got, want := found.IntegrateFloor([]float64{math.NaN(), known}), found.Level-floats.LogSumExp(logs); math.Abs(got-want) > 1e-3 {
		t.Errorf("%g, want %g by quadrature", got, want)
	}
	if got := found.IntegrateFloor([]float64{math.NaN(), 3}); !math.IsInf(got, 1) {
		t.Errorf("%g among the rows, want no floor", got)
	}
}
