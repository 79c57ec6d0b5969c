package evaluate

import (
	"context"
	"math"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/sampling/contexts"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// monitor returns the conditional likelihood of held-out rows. Every call takes the same rows and the same draws, so that the differences
// between steps are precise.
func (e conditionalRecipe) monitor(ctx context.Context, m *Monitor, b *backend.Backend, w model.Snapshot, _ engine.Learner) (_ []runlog.Value, err error) {
	if m.solver == nil {
		if m.solver, err = e.model.Contexts().NewSolver(b, w); err != nil {
			return nil, err
		}
	}
	m.solver.Weights, m.solver.IsMixture = w.Theta, false
	if e.model.Contexts().Mixture() != nil {
		return e.gainOverMixture(ctx, m)
	}
	if e.model.Contexts().AreClasses() {
		return e.monitorClasses(ctx, m, b, w)
	}
	return e.monitorRows(ctx, m)
}

// monitorRows returns the likelihood from the solver's log Z of each row's context.
func (e conditionalRecipe) monitorRows(ctx context.Context, m *Monitor) ([]runlog.Value, error) {
	const maxRows, allowed = 512, 5e5
	rows, err := e.measureRows(ctx, m.solver, e.model.Test, maxRows, allowed, false)
	if err != nil {
		return nil, err
	}
	nll, _ := rows.weighted(e.model.Test, rows.nll).mean()
	if math.IsNaN(nll) || math.IsInf(nll, 0) { // this can happen for a while, for a network without a base
		return nil, nil
	}
	return e.evaluator.nllValues(nll, rows.doubt() != ""), nil
}

// gainOverMixture returns the likelihood from the draws of the model's mixture density network, see [contexts.Ranking].
func (e conditionalRecipe) gainOverMixture(ctx context.Context, m *Monitor) ([]runlog.Value, error) {
	const maxRows = 2000
	rows := measuredRows{rows: subset.Random(e.model.Test.N(), nil, maxRows, e.model.Config.Seed)}
	if m.ranking == nil {
		y, x := model.RowsWithContexts(e.model.Test, rows.rows)
		states, logDets := e.model.Contexts().StatesOfRows(y)
		m.ranking = contexts.NewRanking(m.solver, states, x, e.model.Config.Seed)
		floats.Add(m.ranking.LogMixture, logDets)
	}
	gains, err := m.ranking.Gains(ctx)
	if err != nil {
		return nil, err
	}
	gain, gainErr := rows.weighted(e.model.Test, gains).mean()
	gain = beyondRounding(gain, gainErr)
	logDensity, _ := rows.weighted(e.model.Test, m.ranking.LogMixture).mean()
	if math.IsNaN(gain) || math.IsInf(gain, 0) {
		return nil, nil
	}
	out := e.evaluator.nllValues(-logDensity-gain, false)
	if e.model.Contexts().CorrectsMixture() && !math.IsNaN(gainErr) { // early stopping then keeps the mixture unless the gain is certain
		out = append(out, runlog.Value{Key: GainKey, Number: gain}, runlog.Value{Key: GainStdErrKey, Number: gainErr})
	}
	return out, nil
}
