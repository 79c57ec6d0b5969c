package evaluate

import (
	"context"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/fit/baseline"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// mixtureRecipe evaluates a plain energy on a fitted mixture. Unlike the network of a table, its network may be far from 0, so a ladder
// measures log Z.
type mixtureRecipe struct{ plainRecipe }

func (e mixtureRecipe) describe(ev *Evaluation) {
	tableRecipe(e).describe(ev)
	ev.statesGain = true
}

func (e mixtureRecipe) directLikelihood(ctx context.Context, b *backend.Backend, w model.Snapshot, ev *Evaluation, l engine.Learner, maxStates float64) error {
	if ev.statesGain { // The checks of a training do not need it.
		ev.BaseNLL = e.evaluator.inDataUnits(tableRecipe(e).nllOfBase())
	}
	return e.plainRecipe.directLikelihood(ctx, b, w, ev, l, maxStates)
}

// monitor adds the gain of the network over its mixture.
func (e mixtureRecipe) monitor(ctx context.Context, m *Monitor, b *backend.Backend, w model.Snapshot, l engine.Learner) ([]runlog.Value, error) {
	values, err := e.plainRecipe.monitor(ctx, m, b, w, l)
	logZ, measured := runlog.Record{Values: values}.Number(logZKey)
	if err != nil || !measured {
		return values, err
	}
	nll, _, err := e.evaluator.nllWith(logZ, l)
	return append(values, runlog.Value{Key: GainKey, Number: tableRecipe(e).nllOfBase() - nll}), err
}

func (e mixtureRecipe) builtInBaseline() (baseline.Estimate, func([]float64) float64) {
	return tableRecipe(e).builtInBaseline()
}

func (e mixtureRecipe) networkEnergies(d *datasets.Dataset, energy weighted) weighted {
	return tableRecipe(e).networkEnergies(d, energy)
}
