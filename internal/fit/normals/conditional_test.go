package normals

import (
	"math"
	"testing"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

var inf = math.Inf(1)

// Two separate modes with correlations of opposite signs, and heavy tails.
var twoModes = &models.NormalMixture{Weights: []float64{0.3, 0.7}, Means: [][]float64{{-3, 0}, {3, 1}},
	Factors: [][]float64{{1, 0, 0.8, 0.6}, {0.5, 0, -0.9, 0.5}}, Shares: []float64{0.9, 0.1}, Widths: []float64{1, 2}}

// onGrid integrates the density and its first moments over a box by the midpoint rule.
func onGrid(q *models.NormalMixture, box Box) (logMass float64, mean [2]float64) {
	var points [2][]float64
	volume := 1.0
	for j := range points {
		lo, hi := max(box.Lo[j], -14), min(box.Hi[j], 14)
		if points[j] = []float64{lo}; lo < hi {
			step := (hi - lo) / 400
			points[j], volume = floats.Span(make([]float64, 400), lo+step/2, hi-step/2), volume*step
		}
	}
	sum := 0.0
	for _, x := range points[0] {
		for _, y := range points[1] {
			p := math.Exp(q.LogProb([]float64{x, y}))
			sum, mean[0], mean[1] = sum+p, mean[0]+p*x, mean[1]+p*y
		}
	}
	return math.Log(sum * volume), [2]float64{mean[0] / sum, mean[1] / sum}
}

func TestDrawsAgreeWithQuadrature(t *testing.T) {
	testlength.Slow(t)
	diagonal := *twoModes
	diagonal.Factors = [][]float64{{1, 0.6}, {0.5, 0.5}}
	for _, q := range []*models.NormalMixture{twoModes, &diagonal} {
		for name, box := range map[string]Box{
			"nothing":               {[]float64{-inf, -inf}, []float64{inf, inf}},
			"a value":               {[]float64{-inf, 0.5}, []float64{inf, 0.5}},
			"both values":           {[]float64{2, 0.5}, []float64{2, 0.5}},
			"a narrow interval":     {[]float64{-inf, 0.49}, []float64{inf, 0.51}},
			"a tail":                {[]float64{-inf, 5}, []float64{inf, inf}},
			"a value and a tail":    {[]float64{-inf, -1}, []float64{1, -1}},
			"two opposed intervals": {[]float64{3.5, 1}, []float64{inf, 2}},
		} {
			const n = 40_000 // the standard deviations are below 3.2, so 0.06 is four standard errors of a mean
			states, logWeights := make([]float64, 2*n), make([]float64, n)
			NewMixture(q).Given(box).Draw(rng.New(1, rng.Sample, 0, 0), states, logWeights)
			total := floats.LogSumExp(logWeights)
			var mean [2]float64
			for i, w := range logWeights {
				floats.AddScaled(mean[:], math.Exp(w-total), states[2*i:2*i+2])
			}
			logMass, want := onGrid(q, box)
			if got := total - math.Log(n); math.Abs(got-logMass) > 0.02 || !floats.EqualApprox(mean[:], want[:], 0.03) {
				t.Errorf("%s, %d numbers a factor: log mass %.3f and mean %.3f, want %.3f and %.3f", name, len(q.Factors[0]), got, mean, logMass, want)
			}
		}
	}
}

func TestFarTailsKeepTheirMass(t *testing.T) {
	for _, b := range []float64{-29, -31, -500} {
		want := logNormal(b) - math.Log(-b) + math.Log1p(-1/(b*b)) // Mills' ratio, to 3/b⁴
		for _, u := range []float64{0, 0.3, 0.9} {
			if at, got := truncated(-inf, b, u); !(at <= b && at > b-2) || u > 0 && math.Abs(got-want) > 0.01 {
				t.Errorf("below %g, u %g: %g with the log weight %g, want %g", b, u, at, got, want)
			}
		}
	}
}

// A component far from the known cell reaches it only by the tail of gross errors. Moderation must not follow its regression out there.
func TestModerationRaisesNoComponentByItsWidestTail(t *testing.T) {
	q := &models.NormalMixture{Weights: []float64{0.5, 0.5}, Means: [][]float64{{0, 0}, {-60, 0}}, Factors: [][]float64{{1, 0, 0, 1}, {1, 0, 1, 1}},
		Shares: []float64{0.999, 0.001}, Widths: []float64{1, 20}}
	remoteShare := func(maxWidth float64) float64 {
		given := NewMixture(q).Given(Box{Lo: []float64{4, -inf}, Hi: []float64{4, inf}})
		given.Moderate(20, 0, maxWidth)
		return given.Share(1)
	}
	if limited, unlimited := remoteShare(5), remoteShare(inf); limited > 0.01 || unlimited < 0.1 {
		t.Errorf("the remote component has the share %.3g, and %.3g without a limit; want next to none, and much", limited, unlimited)
	}
}
