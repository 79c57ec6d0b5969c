package query

import (
	"context"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/model"
)

// WithBlend returns the run as the overrides of model.blend among sets ask for it, and the other overrides. Unless the run's evaluation has
// β, its held-out rows choose it. The result shares the device of m.
func (m *Model) WithBlend(ctx context.Context, sets []string) (_ *Model, others []string, err error) {
	ofBlend, others := model.SplitBlendSets(sets)
	if ofBlend == nil || m.run == nil {
		return m, sets, nil
	}
	changed, err := m.With(ofBlend)
	if err != nil {
		return nil, nil, err
	}
	run := changed.run
	parts, learner, blend, err := evaluate.UseBlend(ctx, run.Backend, run.Parts, run.Trainer, m.blend)
	if err != nil {
		return nil, nil, err
	}
	run.Parts = parts
	run.Trainer = learner
	changed.blend = blend
	changed.dropOtherEvaluation()
	return changed, others, nil
}

// isBlend reports whether the model is the blend of a run's network and its mixture.
func (m *Model) isBlend() bool { return m.run != nil && m.run.Parts.Config.Model.Blend }

// dropOtherEvaluation forgets an evaluation of the network alone if the model is its blend, and the other way round.
func (m *Model) dropOtherEvaluation() {
	if m.evaluation == nil || evaluate.IsOfBlend(m.evaluation) == m.isBlend() {
		return
	}
	m.evaluation = nil
	m.evaluationErr = failed(Outdated, "", "the run was evaluated with model.blend: %t: resume it with model.blend: %t, which trains nothing", !m.isBlend(), m.isBlend())
}
