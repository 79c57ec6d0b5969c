package engine

import (
	"context"
	"errors"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// Every kernel with a Metropolis test, path, exchange and schedule keeps the distributions of all rungs, with step sizes and ladders
// that are given and with such that adapted before; a Langevin step of half the inverse curvature does not.
func TestScansKeepTheDistributionOfEveryRung(t *testing.T) {
	testlength.Slow(t)
	still := new(0.)
	betas := []float64{0, 0.06, 0.2, 0.5, 1}
	for _, tc := range []struct {
		name      string
		sampler   samplers.Config
		tempering tempering.Config
		keeps     bool
	}{
		{"mala, adapting", samplers.Config{Kind: "mala", Steps: 3}, tempering.Config{}, true},
		{"mala by labels with a coin", samplers.Config{Kind: "mala", Steps: 2, StepSize: schedules.Constant(0.1), AcceptTarget: still},
			tempering.Config{Rungs: 5, Ladder: "fixed", Betas: betas, Exchange: "label", Schedule: "seo"}, true},
		{"hmc by labels along powers", samplers.Config{Kind: "hmc", Steps: 1, LeapfrogSteps: 3, StepSize: schedules.Constant(0.4), AcceptTarget: still},
			tempering.Config{Path: "power", Ladder: "geometric", Exchange: "label"}, true},
		{"rmhmc", samplers.Config{Kind: "rmhmc", Steps: 1, LeapfrogSteps: 2, StepSize: schedules.Constant(0.2), AcceptTarget: still},
			tempering.Config{Ladder: "cubic"}, true},
		// Steps of a quarter of a turn, which forget the energy: windows need that.
		{"hmc in windows by labels", samplers.Config{Kind: "hmc", Steps: 2, LeapfrogSteps: 3, StepSize: schedules.Constant(0.166), AcceptTarget: still},
			tempering.Config{Ladder: "cubic", Schedule: "windowed", Window: 2, Exchange: "label"}, true},
		{"mala in learnt scales", samplers.Config{Kind: "mala", Steps: 3, Mass: samplers.AdaptMass}, tempering.Config{}, true},
		{"hmc in learnt scales", samplers.Config{Kind: "hmc", Steps: 1, LeapfrogSteps: 4, Mass: samplers.AdaptMass}, tempering.Config{}, true},
		{"slices", samplers.Config{Kind: "slice", Steps: 1}, tempering.Config{}, true},
		{"slices among mala", samplers.Config{Kind: "mala", Steps: 2, Slices: 1}, tempering.Config{}, true},
		{"proposals from the reference", samplers.Config{Kind: "mala", Steps: 1, Independent: 2}, tempering.Config{}, true},
		{"the same by labels, in two programs", samplers.Config{Kind: "mala", Steps: 12, Independent: 1}, tempering.Config{Exchange: "label"}, true},
		{"langevin", samplers.Config{Kind: "langevin", Steps: 2, StepSize: schedules.Constant(0.05)}, tempering.Config{Ladder: "cubic"}, false},
	} {
		t.Run(tc.name, func(t *testing.T) {
			testutil.Chains(t, func(t *testing.T, b *backend.Backend) {
				if tc.name == "rmhmc" && b.Kind() != backend.Go && testutil.Often(0, 1) == 0 {
					return // a long program, whose steps the tests of pkg/samplers check against as many distributions
				}
				cfg := InvarianceConfig{Sampler: tc.sampler, Tempering: tc.tempering, Seed: 1, Ladders: testutil.Often(2000, 20_000)}
				r, err := Invariance(t.Context(), b, cfg)
				if err != nil {
					t.Fatal(err)
				}
				if r.Passed != tc.keeps {
					t.Errorf("passed %t, want %t: level %.2g of %+v", r.Passed, tc.keeps, r.Level, r.Rungs)
				}
			})
		})
	}
}

// Chains that left for infinity have no distribution; the report says so in numbers.
func TestInvarianceOfChainsThatLeave(t *testing.T) {
	r, err := Invariance(t.Context(), testutil.Backend(t, backend.Go), InvarianceConfig{Ladders: 50, Seed: 1,
		Sampler:   samplers.Config{Kind: "langevin", Steps: 100, StepSize: schedules.Constant(10)},
		Tempering: tempering.Config{Rungs: 2, Ladder: "cubic"}})
	if err != nil {
		t.Fatal(err)
	}
	if target := r.Rungs[1]; r.Passed || !(target.P < 1e-9) || !(target.D > 0.9) {
		t.Errorf("passed %t: %+v", r.Passed, r.Rungs)
	}
}

func TestInvarianceRefusesWhatItCannotTest(t *testing.T) {
	b := testutil.Backend(t, backend.Go)
	for _, tc := range []struct {
		cfg  InvarianceConfig
		want string
	}{
		{InvarianceConfig{Sampler: samplers.Config{Kind: "flow"}}, "engine: invariance: sampler.kind: flow does not keep a distribution, use mala, hmc, slice, rmhmc or langevin"},
		{InvarianceConfig{Sampler: samplers.Config{Kind: "gibbs"}}, "engine: invariance: sampler.kind: gibbs moves bits and categories, and this test has real numbers: use mala, hmc, slice, rmhmc or langevin"},
		{InvarianceConfig{Sampler: samplers.Config{Kind: "nesterov"}}, "engine: invariance: sampler.kind: nesterov does not keep a distribution, use mala, hmc, slice, rmhmc or langevin"},
		{InvarianceConfig{Sampler: samplers.Config{Steps: 1, Box: []float64{-1, 1}}}, "engine: invariance: sampler.box: [-1 1], want none: the distributions of the test are Gaussians"},
		{InvarianceConfig{Sampler: samplers.Config{Steps: 1}, Ladders: -1}, "engine: invariance: ladders: -1, want at least 1, or 0 for 20000"},
		{InvarianceConfig{Sampler: samplers.Config{Steps: 1}, Tempering: tempering.Config{Rungs: 1}}, "engine: invariance: engine: sampler: 1 rungs, want at least 2"},
	} {
		if _, err := Invariance(t.Context(), b, tc.cfg); err == nil || err.Error() != tc.want {
			t.Errorf("%+v: %v, want %s", tc.cfg, err, tc.want)
		}
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := Invariance(ctx, b, InvarianceConfig{Sampler: samplers.Config{Steps: 1}, Ladders: 10}); !errors.Is(err, context.Canceled) {
		t.Errorf("cancelled: %v", err)
	}
}
