package engine

import (
	"fmt"
	"math"
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/engine/learn"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

// The rate stays exactly as it is while chains follow, also if a few steps move them far. Once they have fallen behind for some steps it
// falls, and rises again to at most its schedule.
func TestPace(t *testing.T) {
	t.Parallel()
	p := newPace(learn.OptimizerConfig{MinDriftESS: 0.9}, 0)
	see := func(share float64, times int) float64 {
		for range times {
			p.see([]float64{1, share, 0.99}, []float64{0, 0, 0}) // without a horizon, fast chains get no credit
		}
		return p.now.Factor
	}
	for range 20 {
		if got := see(0.01, 3); got != 1 || see(0.95, 12) != 1 {
			t.Fatalf("factor %g after three large steps in a row, want 1", got)
		}
	}
	p.see(nil, nil) // not measured
	if got := see(0.01, 12); !(got < 0.1) {
		t.Errorf("factor %g after 12 steps that lost the chains, want below a tenth", got)
	}
	before := p.now.Factor
	if got := see(0.8, 1); !(got < before && got > 0.8*before) {
		t.Errorf("factor %g after %g, want a little less at a share below the wanted one", got, before)
	}
	if got := see(math.NaN(), 1000); got != minPace {
		t.Errorf("factor %g with energies that are not finite, want %g", got, minPace)
	}
	if got := see(0.95, 1000); got != 1 {
		t.Errorf("factor %g after chains that follow, want 1", got)
	}
	fixed := newPace(learn.OptimizerConfig{}, 0)
	for range 50 {
		fixed.see([]float64{0.01}, []float64{1})
	}
	if fixed.now.Factor != 1 {
		t.Errorf("factor %g with min_drift_ess: 0, want 1", fixed.now.Factor)
	}
}

// At the same drift, the rate falls for chains that stand still and recovers when they mix. With a horizon of 100 steps, the wanted share
// is 0.9 at a correlation of 0.99 or more, 0.9¹⁰ = 0.349 at 0.9, and 0.9⁵⁰ = 0.005 at 0.5.
func TestPaceRecoversWhenChainsMix(t *testing.T) {
	t.Parallel()
	p := newPace(learn.OptimizerConfig{MinDriftESS: 0.9, DriftHorizon: 100}, 0)
	for _, tc := range []struct{ share, correlation, want float64 }{
		{0.1, 0.999, minPace},
		{0.1, 0.5, 1},
		{0.34, 0.9, minPace},
		{0.36, 0.9, 1},
		{0.89, math.NaN(), minPace},
		{0.91, 1, 1},
		{math.NaN(), 0, minPace},
	} {
		for range 300 {
			p.see([]float64{1, tc.share, 0.95}, []float64{0, tc.correlation, 0.999})
		}
		if p.now.Factor != tc.want {
			t.Errorf("factor %g at a share of %g and a correlation of %g, want %g", p.now.Factor, tc.share, tc.correlation, tc.want)
		}
	}
}

// withBothRules runs a test with the rule of earlier versions and with a horizon.
func withBothRules(t *testing.T, test func(t *testing.T, hasty func(*TrainerConfig))) {
	for _, horizon := range []float64{0, 5} {
		t.Run(fmt.Sprint("horizon ", horizon), func(t *testing.T) {
			test(t, func(c *TrainerConfig) {
				hasty(c)
				c.Spec.Optimizer.DriftHorizon = horizon
			})
		})
	}
}

// hasty is a training whose rate is far too high for its chains.
func hasty(c *TrainerConfig) {
	c.Spec.Optimizer.LR, c.Spec.Optimizer.MinDriftESS = schedules.Constant(1), 0.9
}

// A rate that chains cannot follow falls until they do. A restored training continues with the same rate.
func TestRateFollowsTheChains(t *testing.T) { withBothRules(t, rateFollowsTheChains) }

func rateFollowsTheChains(t *testing.T, hasty func(*TrainerConfig)) {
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
func TestGroupsAgreeOnTheRate(t *testing.T) { withBothRules(t, groupsAgreeOnTheRate) }

func groupsAgreeOnTheRate(t *testing.T, hasty func(*TrainerConfig)) {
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

func TestScansRiseBeforeTheRateFallsAndFallAfterItHasRecovered(t *testing.T) {
	const extra, steps = 2, 400
	p := newPace(learn.OptimizerConfig{MinDriftESS: 0.9}, extra)
	p.now.Steered = true
	for _, phase := range []struct {
		share, correlation float64
		scans              int
		lowered            bool
	}{{1, 0.5, 0, false}, {0.8, 0.5, extra, true}, {1, 0.5, 0, false}, {1, 0.99, extra, false}} {
		for range steps {
			if p.see([]float64{phase.share}, []float64{phase.correlation}); p.now.Factor < 1 && p.extraScans() < extra {
				t.Fatalf("%+v: a lower rate with scans to spare: %+v", phase, p.now)
			}
		}
		if p.extraScans() != phase.scans || (p.now.Factor < 1) != phase.lowered {
			t.Errorf("%+v: it ends at %+v", phase, p.now)
		}
	}
}

func TestProcessesAgreeOnTheScansAlsoAfterARestart(t *testing.T) {
	b := testutil.Backend(t, backend.Go)
	for _, exchange := range []string{"state", "label"} {
		cfg := groupTraining(t, Layout{Placement: "ladder", Split: 2, Rungs: 3, Chains: 8, Groups: 1}, exchange, hasty)
		cfg.MaxScans, cfg.Spec.Optimizer.MinDriftESS = cfg.Tempering.Scans+2, 0.99999
		if r := trainSteps(t, startTrainer(t, b, cfg), 9); r.Scans <= cfg.Tempering.Scans {
			t.Errorf("%s: %d scans in the last step, want more than %d", exchange, r.Scans, cfg.Tempering.Scans)
		}
		if one, two := trainGroup(t, b, cfg, [][]uint32{{0, 1}}, false), trainGroup(t, b, cfg, [][]uint32{{1}, {0}}, true); one != two {
			t.Errorf("%s: digest %.12s in two processes, want %.12s as in one", exchange, two, one)
		}
	}
}

func TestOnlyTheFirstExtraScanHasShortSteps(t *testing.T) {
	cfg := groupTraining(t, Layout{Placement: "ladder", Split: 1, Rungs: 3, Chains: 64, Groups: 1}, "state", func(c *TrainerConfig) {
		c.Spec.Sampler.StepSize = schedules.Constant(10)
	})
	tr, first := startTrainer(t, testutil.Backend(t, backend.Go), cfg), max(1, cfg.Tempering.Scans)
	var accept [2]float64
	for i := range accept {
		r, err := tr.laterScan(first+i, first+len(accept))
		if err != nil {
			t.Fatal(err)
		}
		accept[i] = r.Accept[tr.Rungs()-1]
	}
	if !(1-accept[0] < (1-accept[1])/4) { // Rejections fall faster than the step size.
		t.Errorf("acceptance rates %v, want far fewer rejections in the first extra scan", accept)
	}
}
