package engine

import (
	"math"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/states"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// Ladders of six even β from independent sites, uniform or with the model's own frequencies: log Z, the barrier and the share of rejected
// swaps are those that enumeration gives for independent draws, and so is the distribution of the last rung.
func TestLaddersOfDiscreteModels(t *testing.T) {
	testlength.Heavy(t)
	bits := must[*models.Pairwise](t)(models.NewPairwise(models.UniformSites(states.Space{Sites: 8, Values: 2})))
	var bitWeights []float32
	for i := range 8 {
		bitWeights = append(bitWeights, float32(0.4*math.Cos(1+float64(i))))
	}
	for i := range 8 {
		for j := range 8 {
			bitWeights = append(bitWeights, float32(1.2*math.Sin(1+float64(2*i*j+i+j))))
		}
	}
	ring := must[*models.PottsRing](t)(models.NewPottsRing(6, 1, []float64{0.3, 0, -0.2}))
	fitted := func(space states.Space, mean []float64) *models.Sites {
		q := models.UniformSites(space)
		for i, p := range mean {
			if q.Logs[i] = math.Log(p); space.Binary() {
				q.Logs[i] = math.Log(p / (1 - p))
			}
		}
		return &q
	}
	uniform := models.UniformSites(states.Space{Sites: 16, Values: 2})
	for _, tc := range []struct {
		name       string
		energy     models.Discrete
		weights    []float32
		q          *models.Sites
		seeds      int
		logZ, near float64
		barrier    float64
		rejections []float64
		gibbs      bool    // by vectors, 16 chains at a time, in place of dmala
		first      float64 // the frequency of the first value, where all sites have the same
	}{
		{"spins that order", must[*models.IsingLattice](t)(models.NewIsingLattice(4, 0.6)), nil, &uniform, testutil.Often(1, 3), 20.056533, 0.1, 2.207579,
			[]float64{.363726, .413582, .540998, .514903, .256219}, false, 0},
		{"ring", ring, nil, fitted(ring.Space(), ring.Known().Mean), 1, 9.790059, 0.03, 0.637798, []float64{.124060, .125853, .126826, .127889, .130442}, false, 0.541065},
		{"coupled bits", bits, bitWeights, fitted(bits.Space(), []float64{.746859, .678571, .736944, .477303, .404806, .670659, .938165, .563453}), 1, 8.420001, 0.03, 0.568423,
			[]float64{.116259, .115761, .114261, .111772, .108552}, false, 0},
		{"coupled bits by vectors", bits, bitWeights, fitted(bits.Space(), []float64{.746859, .678571, .736944, .477303, .404806, .670659, .938165, .563453}), 1, 8.420001, 0.03, 0.568423,
			[]float64{.116259, .115761, .114261, .111772, .108552}, true, 0},
	} {
		t.Run(tc.name, func(t *testing.T) {
			cfg := tempering.Config{Rungs: 6, Betas: []float64{0, .2, .4, .6, .8, 1}, Chains: 32}.WithDefaults()
			b, kind := testutil.Backend(t, backend.Go), "dmala"
			if tc.gibbs {
				b, kind = must[*backend.Backend](t)(backend.Open(t.Context(), backend.Config{Kind: backend.Go, Threads: 2, Chains: backend.Go}, backend.Options{})), "gibbs"
			}
			s := must[*Sampler](t)(NewSampler(b, SamplerConfig{Tempering: cfg, Spec: Spec{Network: tc.energy, Space: tc.energy.Space(),
				Reference: tc.q, Rungs: cfg.Rungs, Chains: cfg.Chains, Sampler: samplers.Config{Kind: kind, Steps: 3}.WithDefaults()}}))
			t.Cleanup(s.Close)
			for seed := range tc.seeds {
				s.reseed(uint64(seed + 1))
				if err := s.StartFrom(tc.weights, Adapted{}); err != nil {
					t.Fatal(err)
				}
				round(t, s, RoundOptions{Scans: 50}, nil)
				// Over 300 scans, log Z of the spins has a standard deviation of 0.05 from seed to seed, as the jackknife says too, since
				// walkers pass the transition slowly. Five times as many scans make it 0.05/√5 = 0.022: the tolerance is 4.5 of these.
				scans := 300
				if tc.barrier > 2 {
					scans *= 5
				}
				values := tc.energy.Space().Values
				shares := make([]float64, cfg.Chains) // of the first value in each ladder: they are independent of each other
				r := round(t, s, RoundOptions{Scans: scans}, func(x []float32) {
					for i := 0; i < len(x); i += values {
						shares[i*cfg.Chains/len(x)] += float64(x[i]) / float64(scans*tc.energy.Space().Sites)
					}
				})
				if tc.first > 0 {
					m := mean(shares)
					near(t, "share of the first value", m, tc.first, 5*math.Sqrt(variance(backend.To32(shares), m)/float64(cfg.Chains)))
				}
				near(t, "log Z", r.LogZ.Bridge, tc.logZ, tc.near)
				near(t, "barrier", r.Barrier, tc.barrier, 0.05*max(1, tc.barrier))
				for i, want := range tc.rejections {
					near(t, "rejected swaps", r.Rejections[i], want, 0.02)
				}
				t.Logf("log Z %.4f, barrier %.4f, rejections %.4f", r.LogZ.Bridge, r.Barrier, r.Rejections)
			}
		})
	}
}
