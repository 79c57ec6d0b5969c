package engine

import (
	"math"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// While a model trains, its rungs learn the scales of its present distribution, here those of the data: 0.5 in both coordinates.
func TestTrainingLearnsScales(t *testing.T) {
	tr := startTrainer(t, testutil.Backend(t, backend.Go), scaling(toy(tempering.Config{})))
	trainSteps(t, tr, 520)
	l := tr.Adapted().Scales[4].Factor
	if a, b := math.Hypot(l[0], l[1]), math.Hypot(l[2], l[3]); math.Abs(a-0.5) > 0.1 || math.Abs(b-0.5) > 0.1 || math.Abs(l[0]*l[2]+l[1]*l[3]) > 0.03 {
		t.Errorf("factor %.3f, want that of two coordinates of deviation 0.5", l)
	}
}

// On a distribution with a correlation of 0.999 and widths of 100 and 0.01 a rung learns its covariance, and steps in its units give thousands of
// effective samples a million gradients, where round ones give next to none.
func TestRungsLearnTheirScales(t *testing.T) {
	b := testutil.Backend(t, backend.Go)
	cov := [][]float64{{1e4, 0.999}, {0.999, 1e-4}}
	e, err := models.NewGaussianEnergy([]float64{0, 0}, cov)
	if err != nil {
		t.Fatal(err)
	}
	q := &models.Gaussian{Mean: []float64{0, 0}, Std: []float64{200, 0.02}}
	for _, tc := range []struct {
		sampler  samplers.Config
		minYield float64 // effective samples a million gradients
	}{
		{samplers.Config{Kind: "mala", Steps: 4, Mass: samplers.AdaptMass}, 8000},
		{samplers.Config{Kind: "hmc", Steps: 1, LeapfrogSteps: 3, StepSize: schedules.Constant(0.1), Mass: samplers.AdaptMass}, 40000},
	} {
		s, err := NewSampler(b, SamplerConfig{Tempering: tempering.Config{Rungs: 4, Chains: 16}.WithDefaults(),
			Spec: Spec{Network: e, Reference: q, Rungs: 4, Chains: 16, Sampler: tc.sampler.WithDefaults(), Seed: 1}})
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close()
		if err := s.Start(nil); err != nil {
			t.Fatal(err)
		}
		for scans := 2; scans <= 128; scans *= 2 {
			if _, err := s.Round(t.Context(), RoundOptions{Scans: scans, Adapt: true}); err != nil {
				t.Fatal(err)
			}
		}
		l := s.Adapted().Scales[3].Factor
		for i := range 2 {
			for j := range 2 {
				got, want := l[2*i]*l[2*j]+l[2*i+1]*l[2*j+1], cov[i][j]
				if math.Abs(got/want-1) > 0.15 {
					t.Errorf("%s: covariance %d,%d is %g, want %g", tc.sampler.Kind, i, j, got, want)
				}
			}
		}
		r, err := s.Round(t.Context(), RoundOptions{Scans: 400})
		if err != nil {
			t.Fatal(err)
		}
		if _, _, _, perGradient := r.Yield(); !(1e6*perGradient > tc.minYield) {
			t.Errorf("%s: %.0f effective samples a million gradients, want %.0f: %s", tc.sampler.Kind, 1e6*perGradient, tc.minYield, r.Verdict())
		}
		if want := math.Log(2*math.Pi) + math.Log(1e4*1e-4-0.999*0.999)/2; math.Abs(r.LogZ.Bridge-want) > 5*r.LogZ.BridgeErr {
			t.Errorf("%s: log Z %g ± %g, want %g", tc.sampler.Kind, r.LogZ.Bridge, r.LogZ.BridgeErr, want)
		}
	}
}

// Where slopes say nothing, as on a plateau, and where draws are fewer than coordinates, the factor is one that steps can be made with.
func TestFactorOfFewDraws(t *testing.T) {
	const dim = 5
	slopes := make([]float64, dim*dim)
	for i := range dim - 1 {
		for j := range dim - 1 {
			slopes[i*dim+j] = float64((i + 1) * (j + 1)) // one draw: rank 1
		}
	}
	l := factorOf(slopes, 1, []float64{1, 1, 1, 1, 2}, 1)
	for i := range dim {
		if v := l[i*dim+i]; !(v > 0) || v > 64 {
			t.Errorf("factor %d is %g", i, v)
		}
	}
}
