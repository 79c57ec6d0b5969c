package engine

import (
	"math"
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

// The rate stays exactly as it is while chains follow, also if a few steps move them far. Once they have fallen behind for some steps it
// falls, and rises again to at most its schedule.
func TestPace(t *testing.T) {
	t.Parallel()
	p := newPace(0.9)
	see := func(share float64, times int) float64 {
		for range times {
			p.see([]float64{1, share, 0.99})
		}
		return p.now.Factor
	}
	for range 20 {
		if got := see(0.01, 3); got != 1 || see(0.95, 12) != 1 {
			t.Fatalf("factor %g after three large steps in a row, want 1", got)
		}
	}
	p.see(nil) // not measured
	if got := see(0.01, 12); !(got < 0.1) {
		t.Errorf("factor %g after 12 steps that lost the chains, want below a tenth", got)
	}
	before := p.now.Factor
	if got := see(0.8, 1); !(got < before && got > 0.8*before) {
		t.Errorf("factor %g after %g, want a little less at a share below the wanted one", got, before)
	}
	if got := see(math.NaN(), 1000); got != leastPace {
		t.Errorf("factor %g with energies that are not finite, want %g", got, leastPace)
	}
	if got := see(0.95, 1000); got != 1 {
		t.Errorf("factor %g after chains that follow, want 1", got)
	}
	fixed := newPace(0)
	for range 50 {
		fixed.see([]float64{0.01})
	}
	if fixed.now.Factor != 1 {
		t.Errorf("factor %g with min_drift_ess: 0, want 1", fixed.now.Factor)
	}
}

// hasty is a training whose rate is far too high for its chains.
func hasty(c *TrainerConfig) {
	c.Spec.Optimizer.LR, c.Spec.Optimizer.MinDriftESS = schedules.Constant(1), 0.9
}

// A rate that chains cannot follow falls until they do. A restored training continues with the same rate.
func TestRateFollowsTheChains(t *testing.T) {
	b := testutil.Backend(t, backend.Go)
	cfg := groupTraining(t, Layout{Placement: "ladder", Split: 1, Rungs: 3, Chains: 64, Groups: 1}, "state", hasty)
	// train returns the number of steps after which the chains had fallen behind, and the last rate.
	train := func(tr *Trainer, steps int) (behind int, rate float64) {
		for range steps {
			r := trainSteps(t, tr, 1)
			behind += b2i(len(r.Drift) > 0 && slices.Min(r.Drift) < 0.5)
			rate = r.Rate
		}
		return behind, rate
	}
	tr := startTrainer(t, b, cfg)
	train(tr, 15)
	cut, err := tr.Cut()
	if err != nil {
		t.Fatal(err)
	}
	behind, rate := train(tr, 100)
	want := digest(t, tr)
	again := newTrainer(t, b, cfg)
	if err := again.Restore(&cut); err != nil {
		t.Fatal(err)
	}
	if train(again, 100); digest(t, again) != want {
		t.Error("the restored training went another way")
	}
	cfg.Spec.Optimizer.MinDriftESS = 0
	fixed := startTrainer(t, b, cfg)
	train(fixed, 15)
	if n, kept := train(fixed, 100); kept != 1 || !(rate < 0.5 && behind < n/4) {
		t.Errorf("chains fell behind in %d of 100 steps, with a rate of %g at the end; in %d at a fixed rate of %g", behind, rate, n, kept)
	}
}

// The rate does not depend on which process holds which shard, and groups that share every gradient share the rate.
func TestGroupsAgreeOnTheRate(t *testing.T) {
	b := testutil.Backend(t, backend.Go)
	layout := Layout{Placement: "ladder", Split: 2, Rungs: 3, Chains: 8, Groups: 1}
	cfg := groupTraining(t, layout, "state", hasty)
	if one, two := trainGroup(t, b, cfg, [][]uint32{{0, 1}}, false), trainGroup(t, b, cfg, [][]uint32{{1}, {0}}, true); one != two {
		t.Errorf("digest %.12s in two processes, want %.12s as in one", two, one)
	}

	thetas, reports := trainSync(t, b, 30, hasty)
	if reports[0].Rate != reports[1].Rate || !(reports[0].Rate < 1) || !slices.Equal(thetas[0], thetas[1]) {
		t.Errorf("learning rates %g and %g, want one below 1, and the same parameters", reports[0].Rate, reports[1].Rate)
	}
}
