package engine

import (
	"math"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/states"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// twoModeRBM is an RBM of 20 bits and 4 hidden ones whose two modes are far apart: between them, block Gibbs sampling needs 33,674
// steps. Its weights are 1.2t, −2.4t and 0.2 with t = ±1 in turn.
func twoModeRBM(t *testing.T) (models.Conditional, []float32) {
	e := must[*models.RBM](t)(models.NewRBM(models.UniformSites(states.Space{Sites: 20, Values: 2}), 4, false))
	var w, b []float32
	for i := range 20 {
		sign := float32(1 - 2*(i%2))
		w = append(w, 1.2*sign, 1.2*sign, 1.2*sign, 1.2*sign)
		b = append(b, -2.4*sign)
	}
	return e, append(append(w, b...), 0.2, 0.2, 0.2, 0.2)
}

// Log Z and expectations of models whose states can be counted, by tempering from independent sites. Of the long
// ones a third of the scans is made, with √3 times the error, but in make test-long.
func TestTemperedDiscreteStates(t *testing.T) {
	testlength.Heavy(t)
	rbm, rbmWeights := twoModeRBM(t)
	potts := must[*models.Pairwise](t)(models.NewPairwise(models.UniformSites(states.Space{Sites: 4, Values: 3})))
	var pottsWeights []float32
	for k := range 12 {
		pottsWeights = append(pottsWeights, float32(0.5*math.Sin(2+float64(k))))
	}
	for k := range 12 {
		for l := range 12 {
			pottsWeights = append(pottsWeights, float32(0.9*math.Cos(1+float64(k*l)+2*float64(k)+2*float64(l))))
		}
	}
	spins := func(x []float32) float64 { // of 20 bits: whether the pattern 1010… leads
		sum := 0.0
		for i, v := range x {
			sum += float64(1-2*(i%2)) * (2*float64(v) - 1)
		}
		return float64(b2i(sum > 0))
	}
	magnetisation := func(x []float32) float64 {
		sum := 0.0
		for _, v := range x {
			sum += 2*float64(v) - 1
		}
		return math.Abs(sum) / float64(len(x))
	}
	first := func(x []float32) float64 { return float64(x[0]) }
	even := func(k int) []float64 {
		out := make([]float64, k)
		for i := range out {
			out[i] = float64(i) / float64(k-1)
		}
		return out
	}
	for _, tc := range []struct {
		name      string
		energy    models.Discrete
		weights   []float32
		sampler   samplers.Config
		betas     []float64
		ladders   int
		scans     int
		logZ      float64
		within    float64
		statistic func([]float32) float64
		mean      float64
		near      float64
		on        string // backends, of which XLA takes long to compile
	}{
		{"two modes, dmala", rbm, rbmWeights, samplers.Config{Kind: "dmala", Steps: 3}, []float64{0, .12, .25, .4, .6, 1}, 64, 1500, 26.908633, 0.05, spins, 0.689893, 0.03, "go"},
		{"two modes, gibbs", rbm, rbmWeights, samplers.Config{Kind: "gibbs", Steps: 2}, []float64{0, .12, .25, .4, .6, 1}, 64, 1500, 26.908633, 0.05, spins, 0.689893, 0.03, "go"},
		{"lattice, gibbs", must[*models.IsingLattice](t)(models.NewIsingLattice(4, 0.6)), nil, samplers.Config{Kind: "gibbs", Steps: 3}, even(6), 32, 600, 20.056533, 0.1, magnetisation, 0.972867, 0.01, "go"},
		{"ring, gibbs", must[*models.PottsRing](t)(models.NewPottsRing(7, 1, []float64{0.3, 0, -0.2})), nil, samplers.Config{Kind: "gibbs", Steps: 1}, even(3), 64, 400, 11.418442, 0.04, first, 0.541535, 0.02, "go"},
		{"pairwise, dmala", potts, pottsWeights, samplers.Config{Kind: "dmala", Steps: 2}, even(3), 64, 400, 5.709769, 0.07, first, 0.490075, 0.05, "xla"},
		{"pairwise, gibbs on the host", potts, pottsWeights, samplers.Config{Kind: "gibbs", Steps: 1}, even(3), 64, 800, 5.709769, 0.03, first, 0.490075, 0.015, "go, xla"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
				if kind, _, _ := strings.Cut(b.Kind(), ":"); !strings.Contains(tc.on, kind) {
					return
				}
				fewer := 1
				if tc.scans > 1000 {
					fewer = testutil.Often(3, 1)
				}
				wider := math.Sqrt(float64(fewer))
				q := models.UniformSites(tc.energy.Space())
				cfg := tempering.Config{Rungs: len(tc.betas), Betas: tc.betas, Chains: tc.ladders}.WithDefaults()
				s := must[*Sampler](t)(NewSampler(b, SamplerConfig{Tempering: cfg, Spec: Spec{Network: tc.energy, Space: tc.energy.Space(), Reference: &q,
					Rungs: cfg.Rungs, Chains: cfg.Chains, Sampler: tc.sampler.WithDefaults(), Seed: 1}}))
				t.Cleanup(s.Close)
				if err := s.Start(tc.weights); err != nil {
					t.Fatal(err)
				}
				round(t, s, RoundOptions{Scans: 100}, nil)
				sum, n, dim := 0.0, 0.0, tc.energy.Dim()
				r := round(t, s, RoundOptions{Scans: tc.scans / fewer}, func(x []float32) {
					for at := 0; at < len(x); at += dim {
						sum += tc.statistic(x[at : at+dim])
						n++
					}
				})
				if r.LogZ == nil {
					t.Fatalf("no log Z: %s", r.LogZFault)
				}
				if math.Abs(r.LogZ.Bridge-tc.logZ) > wider*tc.within || math.Abs(sum/n-tc.mean) > wider*tc.near {
					t.Errorf("log Z %.4f, want %.4f ± %g; mean %.4f, want %.4f ± %g", r.LogZ.Bridge, tc.logZ, wider*tc.within, sum/n, tc.mean, wider*tc.near)
				}
				if tc.name == "two modes, dmala" || tc.name == "two modes, gibbs" { // of independent draws, between the β of the table
					for i, want := range []float64{.181891, .255126, .356293, .480479, .692639} {
						if math.Abs(r.Rejections[i]-want) > 0.015 {
							t.Errorf("rungs %d and %d: %.4f of the swaps rejected, want %.4f ± 0.015", i, i+1, r.Rejections[i], want)
						}
					}
				}
				t.Logf("log Z %.4f, mean %.4f, accept %.2f", r.LogZ.Bridge, sum/n, r.Accept)
			})
		})
	}
}
