package regularise

import (
	"math"
	"slices"
	"testing"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/interval"
	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

const (
	testDim    = 6
	wallRadius = 100
)

// newConfig has standard normal rows, with one outlier at the wall on the first axis.
func newConfig() Config {
	zeros, ones, one := make([]float64, testDim), slices.Repeat([]float64{1}, testDim), []float64{1}
	wide := slices.Repeat([]float64{wallRadius / 2}, testDim)
	return Config{
		Mixture:   &models.NormalMixture{Weights: one, Means: [][]float64{zeros}, Factors: [][]float64{ones}, Shares: one, Widths: one},
		Reference: &models.NormalMixture{Weights: []float64{0.1, 0.9}, Means: [][]float64{zeros, zeros}, Factors: [][]float64{wide, ones}, Shares: one, Widths: one, Defensive: 1},
		Wall:      flat.Base(slices.Concat(zeros, ones, []float64{wallRadius})),
		Rows:      func(n int) []float64 { return rng.New(1, rng.Sample, 0, 0).Normals(n * testDim) },
		Outliers:  func() [][]float64 { return [][]float64{append([]float64{wallRadius}, zeros[1:]...)} },
	}
}

// newNetwork returns E = precision·‖x‖²/2. With a valley, E does not rise along the first axis within a distance of 2 from it.
func newNetwork(precision float64, hasValley bool) Network {
	return func(points []float32) (energy, gradient []float32, err error) {
		for x := range slices.Chunk(backend.To64(points), testDim) {
			if hasValley && floats.Norm(x[1:], 2) < 2 && x[0] > 0 {
				x[0] = 0
			}
			energy = append(energy, float32(precision*floats.Dot(x, x)/2))
			floats.Scale(precision, x)
			gradient = append(gradient, backend.To32(x)...)
		}
		return energy, gradient, nil
	}
}

// For E = a‖x‖²/2 every d is (a − 1)²‖x‖². The rows then give the derivative Prior·2/(a − 1), and the draws that times the mean of
// d/(D + d), which is a little below a half.
func TestThePriorPullsAPrecisionTowardsThatOfTheMixture(t *testing.T) {
	c := newConfig()
	c.Prior = 0.3
	c.Reference = c.Mixture
	for _, precision := range []float64{0.2, 3} {
		terms := New(c)
		points, err := terms.Step(0, nil, newNetwork(precision, false))
		if err != nil || len(points.Weights) != terms.NumPoints() {
			t.Fatal(len(points.Weights), err)
		}
		derivatives, _, _ := newNetwork(1, false)(points.X)
		sumUp := func(from, to int) float64 {
			return floats.Dot(backend.To64(derivatives[from:to]), backend.To64(points.Weights[from:to])) / (c.Prior * 2 / (precision - 1))
		}
		ofRows, ofDraws := sumUp(0, 2*rowsPerStep), sumUp(2*rowsPerStep, len(derivatives))
		if math.Abs(ofRows-1) > 0.01 || math.Abs(ofDraws-0.47) > 0.1 {
			t.Errorf("precision %g: %g of the expected derivative from the rows, and %g from the draws", precision, ofRows, ofDraws)
		}
	}
}

func TestTheWeakPriorKeepsItsPullAtTheDraws(t *testing.T) {
	c := newConfig()
	c.Prior = 0.3
	weak := c
	weak.WeakFrom = 5
	for step, ofRows := range map[int]float32{4: 1, 5: 0.05} {
		want, _ := New(c).Step(step, nil, newNetwork(3, false))
		for i := range 2 * rowsPerStep {
			want.Weights[i] *= ofRows
		}
		got, err := New(weak).Step(step, nil, newNetwork(3, false))
		if err != nil || !slices.Equal(got.X, want.X) || !floats.EqualApprox(backend.To64(got.Weights), backend.To64(want.Weights), 1e-6) {
			t.Errorf("step %d: weights %v (%v), want %v", step, got.Weights, err, want.Weights)
		}
	}
}

func TestTheSearchRaisesOnlyTheValleyToAnOutlier(t *testing.T) {
	c := newConfig()
	c.SearchPoints = 16
	for _, hasValley := range []bool{false, true} {
		terms := New(c)
		state := make([]float32, terms.StateSize())
		raised := 0
		for step := range 50 {
			points, err := terms.Step(step, state, newNetwork(1, hasValley))
			if err != nil {
				t.Fatal(err)
			}
			if sum := floats.Sum(backend.To64(points.Weights)); math.Abs(sum) > 1e-6 {
				t.Fatalf("step %d: a constant of the energy has the derivative %g", step, sum)
			}
			for i, weight := range points.Weights {
				if x := backend.To64(points.X[i*testDim:][:testDim]); weight < 0 {
					raised++
					if x[0] < 4 || floats.Norm(x[1:], 2) > 2 {
						t.Fatalf("step %d: %v is raised", step, x)
					}
				}
			}
		}
		if raised > 0 != hasValley {
			t.Errorf("valley %t: %d points were raised", hasValley, raised)
		}
	}
}

// Beyond its bounds, this network repeats the rows along the first axis. That copy is no spurious minimum, but a valley within the bounds is.
func TestAllPointsStayWithinTheBounds(t *testing.T) {
	const period = 12
	copies := func(points []float32) ([]float32, []float32, error) {
		points = slices.Clone(points)
		for i := 0; i < len(points); i += testDim {
			points[i] = float32(math.Remainder(float64(points[i]), period))
		}
		return newNetwork(1, false)(points)
	}
	for _, tc := range []struct {
		name     string
		first    interval.Interval
		network  Network
		isRaised bool
	}{
		{"copies without bounds", interval.Free(), copies, true},
		{"copies beyond bounds", interval.Interval{Lo: -period / 2, Hi: period / 2}, copies, false},
		{"copies beyond a period", interval.Interval{Lo: -period / 2, Hi: period / 2, Periodic: true}, copies, false},
		{"a valley within bounds", interval.Interval{Lo: -period / 2, Hi: wallRadius / 2}, newNetwork(1, true), true},
	} {
		c := newConfig()
		c.Prior, c.SearchPoints = 0.3, 16
		c.Bounds = domain.New(append([]interval.Interval{tc.first}, slices.Repeat([]interval.Interval{interval.Free()}, testDim-1)...))
		check := func(points []float32) {
			for x := range slices.Chunk(backend.To64(points), testDim) {
				if c.Bounds.Outside(x) >= 0 {
					t.Fatalf("%s: %v is outside", tc.name, x)
				}
			}
		}
		terms := New(c)
		state, isRaised := make([]float32, terms.StateSize()), false
		for step := range 200 {
			points, err := terms.Step(step, state, func(x []float32) ([]float32, []float32, error) {
				check(x)
				return tc.network(x)
			})
			if err != nil {
				t.Fatal(err)
			}
			check(points.X)
			isRaised = isRaised || slices.Min(points.Weights[2*terms.numAnchors():]) < 0
		}
		if isRaised != tc.isRaised {
			t.Errorf("%s: raised %t", tc.name, isRaised)
		}
	}
}

func TestPointsThatAreNotFiniteGetNoWeight(t *testing.T) {
	c := newConfig()
	c.Prior = 0.3
	c.SearchPoints = 8
	terms := New(c)
	points, err := terms.Step(0, make([]float32, terms.StateSize()), func(x []float32) ([]float32, []float32, error) {
		nan := []float32{float32(math.NaN())}
		return slices.Repeat(nan, len(x)/testDim), slices.Repeat(nan, len(x)), nil
	})
	if err != nil || floats.Norm(backend.To64(points.Weights), 1) != 0 || floats.HasNaN(backend.To64(points.X)) {
		t.Error(points.Weights, err)
	}
}

// The gradient of −log q, with a full factor and two widths, is that of central differences.
func TestTheScoreOfAMixture(t *testing.T) {
	q := &models.NormalMixture{Weights: []float64{0.3, 0.7}, Means: [][]float64{{0, 0}, {1, 2}}, Factors: [][]float64{{1, 0, 0.5, 2}, {0.7, 0, -1, 1}},
		Shares: []float64{0.8, 0.2}, Widths: []float64{1, 3}}
	const h = 1e-5
	x := []float64{0.4, 1.1}
	want := []float64{
		(q.LogProb([]float64{x[0] - h, x[1]}) - q.LogProb([]float64{x[0] + h, x[1]})) / (2 * h),
		(q.LogProb([]float64{x[0], x[1] - h}) - q.LogProb([]float64{x[0], x[1] + h})) / (2 * h),
	}
	if got := measureMixture(q, x).slope; !floats.EqualApprox(got, want, 1e-6) {
		t.Errorf("%v, want %v", got, want)
	}
}
