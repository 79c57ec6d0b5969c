package training

import (
	"testing"

	"github.com/kelvin-ebm/kelvin/pkg/evaluation"
	"github.com/kelvin-ebm/kelvin/pkg/experiment"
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
			rec.Set(evaluation.NLLKey, 10-tc.gain)
			rec.Set(evaluation.GainKey, tc.gain)
			rec.Set(evaluation.GainStdErrKey, 0.003)
			early.see(rec)
		}
		if early.over() != tc.over {
			t.Errorf("a steady gain of %g with the rules %v: over is %t", tc.gain, tc.rules, early.over())
		}
	}
}
