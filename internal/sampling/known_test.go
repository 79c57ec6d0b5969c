package sampling

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/gomlx/gomlx/core/graph"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

func analytic(t *testing.T, name string, dim int, params map[string]any) models.Energy {
	t.Helper()
	e, err := AnalyticEnergy(name, dim, params)
	if err != nil {
		t.Fatal(err)
	}
	return e
}

// Chains without swaps get a verdict like ladders: it says why they are not samples of the distribution.
func TestVerdictWithoutALadder(t *testing.T) {
	b := testBackend(t, backend.Go)
	apart := map[string]any{"means": [][]float64{{-4, 0}, {4, 0}}, "stds": []float64{0.5}}
	mala := samplers.Config{Kind: "mala", Steps: 10, StepSize: schedules.Constant(0.3)}
	for _, tc := range []struct {
		name    string
		energy  models.Energy
		sampler samplers.Config
		chains  int
		samples int
		verdict string // its beginning
	}{
		{"one mode", analytic(t, "harmonic", 2, nil), mala, 32, 1280, "mixes: R̂ 1.00"},
		{"two modes that no chain leaves", analytic(t, "gaussian_mixture", 2, apart), mala, 32, 640, "does not mix: the chains disagree on "},
		{"a bias that the known distribution shows", analytic(t, "harmonic", 2, nil), samplers.Config{Kind: "langevin", Steps: 10, StepSize: schedules.Constant(0.5)}, 32, 3200, "misses the known distribution: the variance of x_"},
		{"two chains", analytic(t, "harmonic", 2, nil), mala, 2, 200, "not known: R̂ compares chains, and there are 2; do: use 4 or more --chains"},
		{"one chain", analytic(t, "harmonic", 2, nil), mala, 1, 100, "not known: R̂ compares chains, and there is 1; do: use 4 or more --chains"},
		{"very few draws", analytic(t, "harmonic", 2, nil), mala, 32, 32, "too short to say: 5 scans of 32 chains"},
		{"no distribution", analytic(t, "ackley", 2, nil), mala, 8, 80, "no distribution: ackley stays below 22.72 everywhere"},
		{"minima", analytic(t, "harmonic", 2, nil), samplers.Config{Kind: "gradient_descent", Steps: 10, StepSize: schedules.Constant(0.1)}, 8, 8, ""},
	} {
		got, err := SampleEnergy(t.Context(), b, tc.energy, SampleOptions{Samples: tc.samples, Burn: 20, Gap: 5, Seed: 1, ReferenceStd: 2, Sampler: tc.sampler,
			Tempering: tempering.Config{Rungs: 1, Chains: tc.chains}, accepted: []string{"improper"}})
		if err != nil {
			t.Fatalf("%s: %v", tc.name, err)
		}
		if verdict := got.Verdict(); !strings.HasPrefix(verdict, tc.verdict) || (verdict == "") != (tc.verdict == "") {
			t.Errorf("%s: %q, want %q", tc.name, verdict, tc.verdict)
		}
		if len(got.Energy) != tc.samples {
			t.Errorf("%s: %d samples, want %d", tc.name, len(got.Energy), tc.samples)
		}
	}
}

// halfLine is the Gamma(3, 1) distribution, with NaN, or +Inf, to the left of 0.
type halfLine struct{ infinite bool }

func (halfLine) Dim() int               { return 1 }
func (halfLine) Params() []models.Param { return nil }
func (e halfLine) Energy(x *graph.Node, _ []*graph.Node) *graph.Node {
	x = graph.Reshape(x, -1)
	inside := graph.GreaterThan(x, graph.ScalarZero(x.Graph(), x.DType()))
	if !e.infinite {
		return graph.Sub(x, graph.MulScalar(graph.Log(x), 2))
	}
	safe := graph.Where(inside, x, graph.OnesLike(x))
	return graph.Where(inside, graph.Sub(safe, graph.MulScalar(graph.Log(safe), 2)), graph.Infinity(x.Graph(), x.DType(), 1))
}

// With and without a ladder, no sample is where the density is 0; a sampler that cannot ensure this reports it.
func TestSamplesStayWhereTheDistributionIs(t *testing.T) {
	testlength.Heavy(t)
	b := testBackend(t, backend.Go)
	for _, infinite := range []bool{false, true} {
		for _, rungs := range []int{1, 4} {
			o := SampleOptions{Samples: 3200, Burn: 60, Gap: 2, Seed: 1, ReferenceStd: 4, Sampler: samplers.Config{Kind: "mala", Steps: 10, StepSize: schedules.Constant(0.5)},
				Tempering: tempering.Config{Rungs: rungs, Chains: 64}}
			got, err := SampleEnergy(t.Context(), b, halfLine{infinite}, o)
			if err != nil {
				t.Fatal(err)
			}
			if slices.Min(got.X) <= 0 || !(math.Abs(got.Mean[0]-3) < 5*got.StdErr[0]) {
				t.Errorf("infinite %t, %d rungs: mean %.3f ± %.3f, least %g, want 3 and nothing below 0", infinite, rungs, got.Mean[0], got.StdErr[0], slices.Min(got.X))
			}
			if z := got.Round.LogZ; rungs > 1 && infinite && (z == nil || math.Abs(z.Bridge-math.Log(2)) > 5*z.BridgeErr) {
				t.Errorf("log Z %+v %s, want ln Γ(3) = 0.6931", z, got.Round.LogZFault)
			}
			o.Sampler = samplers.Config{Kind: "langevin", Steps: 10, StepSize: schedules.Constant(0.5)}
			if _, err := SampleEnergy(t.Context(), b, halfLine{infinite}, o); err == nil {
				t.Errorf("infinite %t, %d rungs: langevin crosses the wall, want an error", infinite, rungs)
			}
		}
	}
}

// Known values apply only to the unchanged distribution: an option that changes it removes them.
func TestKnownDistributionIsThatOfTheSampler(t *testing.T) {
	harmonic := analytic(t, "harmonic", 1, nil)
	for _, tc := range []struct {
		sampler samplers.Config
		other   string
	}{
		{samplers.Config{Kind: "mala"}, ""},
		{samplers.Config{Kind: "langevin", Integrator: "heun", NoiseScale: schedules.Constant(1)}, ""},
		{samplers.Config{Kind: "annealed_langevin"}, ""},
		{samplers.Config{Kind: "hmc", Box: []float64{0, 4}}, "sampler.box"},
		{samplers.Config{Kind: "langevin", Clamp: []float64{-1, 1}}, "sampler.clamp"},
		{samplers.Config{Kind: "langevin", NoiseScale: schedules.Constant(2)}, "sampler.noise_scale"},
		{samplers.Config{Kind: "langevin", NoiseScale: schedules.Config{Kind: "linear", Start: 2, End: 1, Steps: schedules.WholeRun}}, "sampler.noise_scale"},
		{samplers.Config{Kind: "nesterov"}, "sampler.kind"},
	} {
		facts, because := KnownFacts(harmonic, tc.sampler)
		if (facts.LogZ == nil) != (tc.other != "") || (facts.Mean == nil) != (tc.other != "") || !strings.Contains(because, tc.other) {
			t.Errorf("%s, %v: log Z %v, %q, want %q named", tc.sampler.Kind, tc.sampler.NoiseScale, facts.LogZ, because, tc.other)
		}
	}
}

// All analytic energies with a known log Z have an integral, and the one without an integral reports it.
func TestImproperEnergies(t *testing.T) {
	params := map[string]map[string]any{"gaussian_mixture": {"means": [][]float64{{0, 0}}}, "gaussian": {"mean": []float64{0, 0}, "cov": [][]float64{{1, 0}, {0, 1}}},
		"interaction": {"of": "ackley", "sigma_w": 1, "strength": 0.1}}
	for _, name := range models.AnalyticKinds() {
		e := analytic(t, name, 0, params[name])
		err := CheckNormalisable(e, samplers.Config{Kind: "mala"})
		if want := name == "ackley" || name == "interaction"; (err != nil) != want {
			t.Errorf("%s: %v", name, err)
		}
		if err := CheckNormalisable(e, samplers.Config{Kind: "mala", Box: []float64{-5, 5}}); err != nil {
			t.Errorf("%s in a box: %v", name, err)
		}
	}
}

// The errors of the comparison are right for independent chains: in many sets of exact draws, the largest deviation is rarely large.
func TestComparisons(t *testing.T) {
	b := testBackend(t, backend.Go)
	far := 0
	for seed := range uint64(20) {
		got, err := SampleEnergy(t.Context(), b, analytic(t, "harmonic", 3, nil), SampleOptions{Samples: 640, Burn: 10, Gap: 2, Seed: seed + 1, ReferenceStd: 1,
			Sampler: samplers.Config{Kind: "hmc", Steps: 1, LeapfrogSteps: 5, StepSize: schedules.Constant(0.3)}, Tempering: tempering.Config{Rungs: 1, Chains: 32}})
		if err != nil {
			t.Fatal(err)
		}
		c, ok := got.Round.FarthestOff()
		if !ok || len(got.Round.Known) != 6 || got.Round.OffKnown() {
			t.Errorf("seed %d: %+v", seed+1, got.Round.Known)
		}
		if math.Abs(c.Off()) > 2.4 { // one in 45 of Student's distribution with 31 degrees, times six
			far++
		}
	}
	if far > 9 { // 2.7 are expected
		t.Errorf("%d of 20 are far off", far)
	}
	if got := fmt.Sprint(comparisons(models.Facts{Mean: []float64{0}, Variance: []float64{1}}, make([]float32, 8), 1, 2)); got != "[]" {
		t.Errorf("two chains: %s, want no comparison", got)
	}
}
