package engine

import (
	"math"
	"testing"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
	"github.com/kelvin-ebm/kelvin/pkg/states"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// along samples the last of the models along the others, and compares means and log Z with exact ones.
func along(t *testing.T, cfg TrajectoryConfig, logZ float64, mean []float64) *tempering.Round {
	t.Helper()
	s := must[*Trajectory](t)(NewTrajectory(testutil.Backend(t, backend.Go), cfg))
	t.Cleanup(s.Close)
	if err := s.Adapt(t.Context(), 40); err != nil {
		t.Fatal(err)
	}
	means := newLadderMeans(cfg.Spec.Chains, s.Dim())
	r, err := s.Measure(t.Context(), RoundOptions{Scans: testutil.Often(100, 400), Each: func(Standing) error {
		x, err := s.TargetChains()
		means.add(x)
		return err
	}})
	if err != nil {
		t.Fatal(err)
	}
	means.check(t, mean)
	if r.LogZ == nil || math.Abs(r.LogZ.Bridge-logZ) > 5*r.LogZ.BridgeErr+1e-3 {
		t.Errorf("log Z %+v, want %.4f", r.LogZ, logZ)
	}
	return r
}

// A training of a discrete model increases its couplings from 0. Along its past models every kernel samples the last one as enumeration has it,
// with uniform sites as reference and with sites that are the base as well.
func TestDiscreteStatesAlongPastModels(t *testing.T) {
	testlength.Slow(t)
	spins, colours := states.Space{Sites: 8, Values: 2}, states.Space{Sites: 4, Values: 3}
	skewed := models.SitesOf(spins, []float64{.7, .3, .4, .6, .5, .5, .8, .2, .5, .5, .3, .7, .6, .4, .5, .5}, 50)
	for name, c := range map[string]struct {
		network models.Discrete
		kind    string
		base    models.Density
	}{
		"Ising, metropolis":       {must[*models.Pairwise](t)(models.NewPairwise(models.UniformSites(spins))), "metropolis", nil},
		"Ising on a base, gibbs":  {must[*models.Pairwise](t)(models.NewPairwise(skewed)), "gibbs", &skewed},
		"Potts, gibbs":            {must[*models.Pairwise](t)(models.NewPairwise(models.UniformSites(colours))), "gibbs", nil},
		"Potts, dmala":            {must[*models.Pairwise](t)(models.NewPairwise(models.UniformSites(colours))), "dmala", nil},
		"Boltzmann machine":       {must[*models.RBM](t)(models.NewRBM(models.UniformSites(spins), 3, true)), "gibbs", nil},
		"the same on a base, gwg": {must[*models.RBM](t)(models.NewRBM(skewed, 3, true)), "gwg", &skewed},
	} {
		t.Run(name, func(t *testing.T) {
			space := c.network.Space()
			var past [][]float32
			for _, strength := range []float64{0.2, 0.6, 1} {
				theta := make([]float32, models.NumParams(c.network))
				for i := range theta {
					theta[i] = float32(1.5 * strength * math.Sin(float64(1+i*i)))
				}
				past = append(past, theta)
			}
			q := models.UniformSites(space)
			if c.base != nil {
				q = *c.base.(*models.Sites)
			}
			spec := Spec{Network: c.network, Space: space, Base: c.base, Reference: &q, Rungs: 1, Chains: 64, Seed: 3,
				Sampler: samplers.Config{Kind: c.kind, Steps: 4}.WithDefaults()}
			logZ, mean := enumerated(t, space, func(x []float32) ([]float64, error) {
				two := spec
				two.Rungs = 2
				s, err := NewSampler(testutil.Backend(t, backend.Go), SamplerConfig{Spec: two, Tempering: tempering.Config{Rungs: 2, Chains: 64}.WithDefaults()})
				if err != nil {
					return nil, err
				}
				defer s.Close()
				if err := s.Start(past[2]); err != nil {
					return nil, err
				}
				return s.Energies(x)
			})
			if r := along(t, TrajectoryConfig{Spec: spec, Models: past}, logZ, mean); r.Reference != "sites" || !r.Discrete {
				t.Errorf("reference %s, discrete %t, want sites", r.Reference, r.Discrete)
			}
		})
	}
}

// tilted is the energy −w·x, which moves every component of a mixture by its covariance times w and changes their weights.
type tilted struct{ dim int }

func (t tilted) Dim() int { return t.dim }
func (t tilted) Params() []models.Param {
	return []models.Param{{Name: "tilt", Shape: []int{t.dim}, Init: func(shape []int, _ *models.Stream) []float64 { return make([]float64, shape[0]) }}}
}
func (t tilted) Energy(x *Node, weights []*Node) *Node { return Neg(DotProduct(x, weights[0])) }

// On a mixture of Gaussians with correlations as base and reference, exp(w·x) gives another mixture, whose means and log Z are known:
// Z = Σ aₖ with aₖ = wₖ exp(w·mₖ + wᵀΣₖw/2), and component k moves to mₖ + Σₖw.
func TestMixtureAlongPastModels(t *testing.T) {
	q := &models.NormalMixture{Weights: []float64{0.7, 0.3}, Means: [][]float64{{-1, 0}, {2, 1}}, Factors: [][]float64{{1, 0, 0.9, 0.3}, {0.5, 0, 0, 0.8}},
		Shares: []float64{1}, Widths: []float64{1}}
	if err := q.Validate(); err != nil {
		t.Fatal(err)
	}
	tilt := []float64{0.8, -0.5}
	z, mean := 0.0, make([]float64, 2)
	for k, m := range q.Means {
		l := q.Factors[k]
		lt := []float64{l[0]*tilt[0] + l[2]*tilt[1], l[3] * tilt[1]} // Lᵀw
		a := q.Weights[k] * math.Exp(m[0]*tilt[0]+m[1]*tilt[1]+(lt[0]*lt[0]+lt[1]*lt[1])/2)
		z += a
		mean[0] += a * (m[0] + l[0]*lt[0])
		mean[1] += a * (m[1] + l[2]*lt[0] + l[3]*lt[1])
	}
	mean[0], mean[1] = mean[0]/z, mean[1]/z
	spec := Spec{Network: tilted{2}, Base: q, Reference: q, Rungs: 1, Chains: 64, Seed: 2,
		Sampler: samplers.Config{Kind: "mala", Steps: 5, StepSize: schedules.Constant(0.3)}}
	along(t, TrajectoryConfig{Spec: spec, Models: [][]float32{{0.2, -0.1}, {0.5, -0.3}, backend.To32(tilt)}}, math.Log(z), mean)
}
