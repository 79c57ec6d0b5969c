package weighing

import (
	"math"
	"slices"
	"testing"

	. "github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/integrate/quad"
	"gonum.org/v1/gonum/stat"
	"gonum.org/v1/gonum/stat/distuv"

	"github.com/kelvin-ebm/kelvin/internal/fit/importance"
	"github.com/kelvin-ebm/kelvin/internal/fit/students"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// uniform is the density 1.
type uniform struct{}

func (uniform) LogDensity(x *Node) *Node { return ZerosLike(ReduceSum(x, 1)) }

// newCorrection returns the density of [newBlend] as a correction.
func newCorrection(dim int, precision float64) (Blend, narrowed) {
	blend, e := newBlend(dim, precision)
	e.q = uniform{}
	blend.Network, blend.IsCorrection = e, true
	return blend, e
}

func TestACorrectionIsSampledAndMeasured(t *testing.T) {
	for name, dim := range map[string]int{"by draws": 3, "by annealing": 21} {
		t.Run(name, func(t *testing.T) {
			blend, e := newCorrection(dim, 6)
			blend.Mixture = blend.Mixture.(*students.Mixture).Scale(2)
			states, found, err := Sample(t.Context(), openBackend(t, 1), blend, 1000, newStream(0), nil)
			if err != nil {
				t.Fatal(err)
			}
			if (found.StepSizes != nil) != (dim > 3) {
				t.Errorf("the method is that of %q", found.Verdict())
			}
			checkLogZ(t, found, e.logZ()+2)
			checkSamples(t, e, states, min(found.ESS, 1000)/2)

			// These factors make the two modes equal.
			blend.LogFactors = []float32{0, float32(-math.Log(3))}
			if states, found, err = Sample(t.Context(), openBackend(t, 1), blend, 1000, newStream(1), nil); err != nil {
				t.Fatal(err)
			}
			checkLogZ(t, found, e.logZ()+2-math.Log(2))
			right := 0.0
			for state := range slices.Chunk(states, dim) {
				right += (1 + math.Copysign(1, float64(state[0]))) / 2000
			}
			if math.Abs(right-0.5) > 0.08 {
				t.Errorf("with the factors, %g of the samples are in the right mode, want 0.5", right)
			}
		})
	}
}

// bowl is the energy |x|²/2.
type bowl struct{ narrowed }

func (bowl) Energy(x *Node, weights []*Node) *Node {
	return Add(MulScalar(ReduceSum(Square(x), 1), 0.5), ReduceAllSum(weights[0]))
}

// Under heavy tails the spread of a draw decides its weight. Given its precision τ a draw is normal, so Z and the mean energy are integrals
// over τ.
func TestThePathFindsBetaUnderHeavyTails(t *testing.T) {
	const dim, degrees, trueBeta = 20, 4, 0.8
	integrate := func(beta float64, factor func(tau float64) float64) float64 {
		return quad.Fixed(func(tau float64) float64 {
			return distuv.Gamma{Alpha: degrees / 2, Beta: degrees / 2}.Prob(tau) * math.Pow(tau/(tau+beta), dim/2) * factor(tau)
		}, 0, 40, 400, nil, 0)
	}
	z := func(beta float64) float64 { return integrate(beta, func(float64) float64 { return 1 }) }
	meanEnergy := func(beta float64) float64 {
		return integrate(beta, func(tau float64) float64 { return dim / 2 / (tau + beta) }) / z(beta)
	}
	blend, e := newCorrection(dim, 1)
	p := blend.Mixture.(*students.Mixture).Parameters
	p.Degrees, p.Means = []float64{degrees, degrees}, make([]float64, 2*dim)
	blend.Mixture, blend.Network = students.New(p), models.Energy(bowl{e})

	path := NewPath(t.Context(), openBackend(t, 1), blend)
	defer path.Close()
	path.Use(blend.Theta, newStream(0))
	fit, err := path.FitBeta(t.Context(), meanEnergy(trueBeta), Search{MaxBeta: 1.5, Draws: 2048, Moves: 128, MaxGradients: 1000})
	if err != nil {
		t.Fatal(err)
	}
	if want := math.Log(z(fit.Beta)); math.Abs(fit.Beta-trueBeta) > 0.1 || math.Abs(fit.LogZ-want) > 4*fit.LogZError {
		t.Errorf("β = %g with log Z %g ± %g, want %g, and %g there", fit.Beta, fit.LogZ, fit.LogZError, trueBeta, want)
	}
	draws, err := path.Draw(t.Context(), fit, 8192)
	if err != nil {
		t.Fatal(err)
	}
	var energies []float64
	for state := range slices.Chunk(backend.Single(draws.States), dim) {
		energies = append(energies, stat.MomentAbout(2, state, 0, nil)*dim/2)
	}
	weights := importance.Normalise(draws.LogWeights)
	mean, std := stat.PopMeanStdDev(energies, weights.Shares)
	if want := meanEnergy(fit.Beta); math.Abs(mean-want) > 4*std/math.Sqrt(weights.ESS) || math.Abs(weights.LogZ-math.Log(z(fit.Beta))) > 4*weights.LogZError() {
		t.Errorf("the draws have the mean energy %g and log Z %g, want %g and %g", mean, weights.LogZ, want, math.Log(z(fit.Beta)))
	}

	// Rows at the lowest energy would want any β, but the draws cannot follow.
	if fit, err = path.FitBeta(t.Context(), 0, Search{MaxBeta: 1e6, Draws: 256, Moves: 64, MaxGradients: 1000}); err != nil || fit.Gradients() > 1000 || fit.Beta > 1e5 {
		t.Errorf("β = %g with the work %g, want one that annealing can measure: %v", fit.Beta, fit.work, err)
	}
	if fit, err = path.FitBeta(t.Context(), 1e3, Search{MaxBeta: 1.5, Draws: 256, Moves: 16, MaxGradients: 1000}); err != nil || fit.Beta != 0 {
		t.Errorf("β = %g for rows that the correction makes less likely, want 0: %v", fit.Beta, err)
	}
}
