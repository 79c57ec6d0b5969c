package evaluate

import (
	"context"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// This file has what the checks of a training measure for its second phase, see [experiment.Recipe].

// Keys in the checks of such a training.
const (
	// MixtureGapKey is that of the lead of the large mixture over the prior's on the validation rows, in nats.
	MixtureGapKey = "mixture_gap"
	// EndsPhaseKey is only in checks after the first phase: 1 at the end of a phase, and else 0.
	EndsPhaseKey = "ends_phase"
)

// longerAtEndOfPhase is the factor on the measured scans of the checks that choose between the phases.
const longerAtEndOfPhase = 8

// endsPhase reports whether the rate of a run with a second phase reaches 0 at a step.
func (e Evaluator) endsPhase(step int) bool {
	o := e.Config.Optimizer
	return e.Config.Recipe().SecondPhase > 0 && (slices.Contains(o.LR.Milestones, step) || step == o.LR.Steps || len(o.Cooldown) == 2 && step == o.Cooldown[1])
}

func (e Evaluator) isInSecondPhase(step int) bool {
	from := e.Config.Recipe().SecondPhase
	return from > 0 && step > from
}

// addPhase adds these to the values of the check of a step. The gap is winsorised, since a Student mixture always leads at an outlier.
func (m *Monitor) addPhase(e Evaluator, step int, values []runlog.Value) []runlog.Value {
	if e.Config.Recipe().SecondPhase == 0 || !HasNLL(runlog.Record{Values: values}) {
		return values
	}
	if e.isInSecondPhase(step) {
		ends := runlog.Value{Key: EndsPhaseKey}
		if e.endsPhase(step) {
			ends.Number = 1
		}
		values = append(values, ends)
	}
	if m.mixtureGap == nil {
		leads := model.CompareMixtures(e.Model, subset.Evenly(e.Test, e.Test.N()))
		if len(leads) == 0 || !stats.AllFinite(leads) {
			return values
		}
		gap, _ := weighted{values: leads, weights: e.Test.Weights}.winsorise().meanOverRows()
		m.mixtureGap = &gap
	}
	return append(values, runlog.Value{Key: MixtureGapKey, Number: *m.mixtureGap})
}

// addFarMass returns the log Z of a check's ladder, with the mass that a search finds far from the rows if the check ends a second phase.
// Its weights replace sound ones, so they must not win by mass that the ladder has missed.
func (m *Monitor) addFarMass(ctx context.Context, e Evaluator, b *backend.Backend, w model.Snapshot, logZ float64) (float64, error) {
	const maxShare = 1 - 1e-9 // A record has only finite numbers.
	if !e.isInSecondPhase(w.Step) || !e.endsPhase(w.Step) || !e.isSearchedForFarMass() {
		return logZ, nil
	}
	states, err := m.sampler.TargetChains()
	if err != nil {
		return 0, err
	}
	missed, err := e.findMissedMass(ctx, b, e.Spec(), w.Theta, backend.To64(states), logZ, 1)
	if missed == nil {
		return logZ, err
	}
	return logZ - math.Log1p(-min(missed.Expected, maxShare)), nil
}
