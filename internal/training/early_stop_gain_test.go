package training

import (
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

func TestASmallGainDoesNotProlongTheTraining(t *testing.T) {
	for _, tc := range []struct {
		rules []string
		gain  float64
		over  bool
	}{{[]string{"auto"}, 0.02, true}, {[]string{"auto"}, 0.2, false}, {nil, 0.02, false}} {
		var cfg experiment.Config
		cfg.Train.Patience, cfg.Model.Rules = 2, tc.rules
		early := newEarlyStop(&cfg)
		for step := 1; step <= 3; step++ {
			rec := runlog.Record{Step: step}
			rec.Set(evaluate.NLLKey, 10-tc.gain)
			rec.Set(evaluate.GainKey, tc.gain)
			rec.Set(evaluate.GainStdErrKey, 0.003)
			early.see(rec)
		}
		if early.over() != tc.over {
			t.Errorf("a steady gain of %g with the rules %v: over is %t", tc.gain, tc.rules, early.over())
		}
	}
}

func TestANetworkThatAddsNothingIsGivenUp(t *testing.T) {
	for _, tc := range []struct {
		name                  string
		rules                 []string
		patience, every, want int
		gain                  float64 // of each evaluation over the one before
	}{
		{"after a third of its patience", []string{"auto"}, 6, 125, 250, -0.001},
		{"sooner if it does harm", []string{"auto"}, 6, 125, 125, -0.01},
		{"although it creeps upwards", []string{"auto"}, 6, 125, 250, 0.005},
		{"later with more patience", []string{"auto"}, 12, 125, 500, -0.001},
		{"not within the first steps", []string{"auto"}, 12, 25, 250, -0.0001},
		{"not if it gains", []string{"auto"}, 6, 125, 3000, 0.02},
		{"not in an earlier experiment", nil, 6, 125, 750, -0.01},
	} {
		var cfg experiment.Config
		cfg.Train.Patience, cfg.Model.Rules, cfg.Optimizer.WeightDecay = tc.patience, tc.rules, 1
		early, step := newEarlyStop(&cfg), -tc.every
		for !early.over() && step < 3000 {
			step += tc.every
			rec, gain := runlog.Record{Step: step}, tc.gain*float64(step/tc.every)
			rec.Set(evaluate.NLLKey, 10-gain)
			rec.Set(evaluate.GainKey, gain)
			rec.Set(evaluate.GainStdErrKey, 0.003)
			early.see(rec)
		}
		if step != tc.want {
			t.Errorf("%s: the last step is %d, want %d", tc.name, step, tc.want)
		}
	}
}
