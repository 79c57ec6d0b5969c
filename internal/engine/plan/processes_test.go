package plan_test

import (
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/plan"
)

// The peaks are those of "Memory of processes" in docs/benchmarks/cluster.md. Requests add a quarter, so an estimate may be a tenth too low.
func TestEstimatesForLargeMLPsAreNearMeasuredPeaks(t *testing.T) {
	const wide, big = 10_052_065, 30_052_321
	rungs := engine.Layout{Placement: "rung", Split: 1, Rungs: 4, Chains: 4, Groups: 1}
	single := engine.Layout{Placement: "ladder", Split: 1, Rungs: 2, Chains: 4, Groups: 1}
	planOf := func(layout engine.Layout, params int, onGo bool, ema float64) *plan.Plan {
		e := small()
		e.Layout, e.Accept, e.Params, e.OnGo, e.Optimizer.EMA = layout, nil, params, onGo, ema
		return must(t, e, engine.Spread(layout.NumShards(), layout.NumShards())...)
	}
	onGo, onXLA := planOf(rungs, wide, true, 0), planOf(rungs, wide, false, 0)
	frozen := func(megabytes int, onGo bool) *plan.Plan {
		e := small()
		e.Layout, e.Accept, e.Fixed, e.OnGo = single, nil, megabytes*1e6, onGo
		return must(t, e, engine.Spread(1, 1)...)
	}
	for _, tc := range []struct {
		name                string
		estimate, megabytes int
	}{
		{"the lead on go", onGo.Replicas[3].Process, 614},
		{"another rung on go", onGo.Replicas[1].Process, 583},
		{"the lead on XLA", onXLA.Replicas[3].Process, 979},
		{"another rung on XLA", onXLA.Replicas[1].Process, 830},
		{"a single replica on go", planOf(single, wide, true, 0).Replicas[0].Process, 531},
		{"no replica on go", planOf(single, wide, true, 0.99).Alone, 500},
		{"no replica on XLA", planOf(single, big, false, 0.99).Alone, 1473},
		{"frozen arrays in a replica on go", frozen(200, true).Replicas[0].Process, 1472},
		{"frozen arrays in a replica on XLA", frozen(100, false).Replicas[0].Process, 1063},
		{"frozen arrays with train", frozen(200, true).Coordinator.Train, 1610},
		{"frozen arrays with serve", frozen(250, true).Coordinator.Serve, 101},
	} {
		if ratio := float64(tc.estimate) / 1e6 / float64(tc.megabytes); ratio < 0.9 || ratio > 1.5 {
			t.Errorf("%s: %d bytes, want 0.9 to 1.5 times the measured %d MB", tc.name, tc.estimate, tc.megabytes)
		}
	}
}
