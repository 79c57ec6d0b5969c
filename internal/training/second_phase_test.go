package training

import (
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// The first phase has the checks 0 to 3, and the second one those up to 9.
func TestHeldOutRowsDecideTheSecondPhase(t *testing.T) {
	const first, end = 3, 9
	type curve = [end + 1]float64
	gaining := curve{9, 6, 5.2, 5, 4.9, 4.8, 4.7, 4.6, 4.5, 4.4}
	for _, tc := range []struct {
		name       string
		mixtureGap float64
		allSteps   bool
		nlls, gaps curve
		kept, last int
	}{
		{"the prior's mixture is right", 0.01, false, gaining, curve{}, first, first},
		{"but the steps are given", 0.01, true, gaining, curve{}, end, end},
		{"it is wrong, and the phase gains", 0.3, false, gaining, curve{}, end, end},
		{"a plateau before it ends nothing", 0.3, false, curve{5, 5, 5, 5, 5, 5, 5, 5, 4.9, 4.8}, curve{}, end, end},
		{"only its end counts", 0.3, false, curve{9, 6, 5.2, 5, 4.5, 4.5, 4.5, 4.5, 4.5, 5.1}, curve{}, first, end},
		{"mass far from the rows", 0.3, false, curve{9, 6, 5.2, 5, 4.9, 4.8, 4.7, 4.6, 4.5, 25}, curve{}, first, end},
		{"it overfits", 0.3, false, curve{9, 6, 5.2, 5, 5.01, 5.2, 5.4, 5.6, 4, 4}, curve{4: 0.1, 0.4, 0.8, 1.2}, first, 7},
	} {
		early := earlyStop{patience: 2, rough: true, keepsLatest: true, allSteps: tc.allSteps, second: secondPhase{from: first}}
		for step := 0; step <= end && !early.over(); step++ {
			rec := runlog.Record{Step: step}
			rec.Set(evaluate.NLLInDoubtKey, tc.nlls[step])
			rec.Set("log_z_std_err", 0.05)
			rec.Set(evaluate.CheckConvergedKey, 1)
			rec.Set(evaluate.ValidationGapKey, tc.gaps[step])
			rec.Set(evaluate.MixtureGapKey, tc.mixtureGap)
			if step > first {
				rec.Set(evaluate.EndsPhaseKey, float64(step/end))
			}
			early.see(rec)
		}
		if early.step != tc.kept || early.last != tc.last || early.shown != tc.nlls[tc.kept] {
			t.Errorf("%s: kept step %d of %d with an NLL of %g, want %d of %d", tc.name, early.step, early.last, early.shown, tc.kept, tc.last)
		}
	}
}
