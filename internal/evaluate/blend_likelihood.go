package evaluate

import (
	"cmp"
	"context"
	"fmt"
	"math"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/sampling/weighing"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// This file measures the likelihood of a blend by importance sampling from its mixture, in an evaluation and in the checks of a training.

// addBlendLikelihood sets the NLL of a blend whose samples importance sampling has drawn, unless it has one.
func (e Evaluator) addBlendLikelihood(ev *Evaluation, l engine.Learner) error {
	if ev.NLL != nil || ev.samples == nil || model.WeighedOf(ev.samples) == nil {
		return nil
	}
	weighed := model.WeighedOf(ev.samples)
	logZ := weighed.LogZ - model.LogZOffset(e.Model)
	nll, stdErr, err := e.nllWith(logZ, l)
	if err == nil {
		e.setNLL(ev, byImportance, nll, logZ, math.Hypot(stdErr, weighed.LogZError))
		ev.LogZError = &weighed.LogZError
		ev.NLLDoubt = cmp.Or(ev.NLLDoubt, doubtAnnealing(weighed))
	}
	return err
}

// doubtAnnealing returns why annealed draws may lack mass; "" unless a few of them have most of the weight. Their moves aim at a third.
func doubtAnnealing(found *weighing.Findings) string {
	const maxDrawsPerESS = 15
	if found.StepSizes == nil || found.ESS*maxDrawsPerESS >= float64(found.Draws) {
		return ""
	}
	return fmt.Sprintf("the annealed draws for log Z have an ESS of %.0f in %d, and may lack mass: train with fewer steps, or more weight decay", found.ESS, found.Draws)
}

// checkBlend returns the likelihood of the evaluator's test rows under the best blend of the learner's network, as values of a record; nil
// if no draw lies within the bounds. All checks have the same draws, so their differences are far more precise than log Z, and no ladder
// is needed. The gains over the mixture are winsorised as they are for β: one row beyond the wall would otherwise favour the first weights.
func (m *Monitor) checkBlend(ctx context.Context, e Evaluator, b *backend.Backend, l engine.Learner) ([]runlog.Value, error) {
	network, mixture, err := e.readBothEnergies(l, e.Test, blendDraws)
	if err != nil {
		return nil, err
	}
	meanV, stdErrOfV := averageV(network, mixture)
	var blend *Blend
	if model.IsCorrection(e.Model) {
		blend, err = m.annealForCheck(ctx, e, b, l, meanV)
	} else {
		blend, err = m.weighForCheck(e, l, meanV)
	}
	if err != nil || blend == nil {
		return nil, err
	}
	ofMixture, _ := network.with(mixture).mean()
	gain, stdErr := -float64(blend.Beta*meanV)-blend.stateLogZ, blend.Beta*stdErrOfV // log p − log q = −βV − log Z
	values := append(e.nllValues(ofMixture-gain, blend.Doubt != ""), runlog.Value{Key: logZKey, Number: blend.stateLogZ})
	if !math.IsNaN(stdErr) {
		values = append(values, runlog.Value{Key: GainKey, Number: beyondRounding(gain, stdErr)}, runlog.Value{Key: GainStdErrKey, Number: stdErr})
	}
	if model.IsCorrection(e.Model) { // Annealing amplifies any change of the weights, so its errors do not cancel between checks.
		values = append(values, runlog.Value{Key: logZStdErrKey, Number: blend.logZError})
	}
	return values, nil
}

// weighForCheck returns the likeliest blend of rows with a mean of V, without factors; nil if no draw lies within the bounds.
func (m *Monitor) weighForCheck(e Evaluator, l engine.Learner, meanV float64) (*Blend, error) {
	if m.blendDraws == nil {
		m.blendDraws = model.DrawMixtureOfBlend(e.Model, blendDraws, 0)
	}
	sample, err := weighDraws(l, m.blendDraws)
	if err != nil || len(sample.v) == 0 {
		return nil, err
	}
	return sample.describe(float64(sample.fitBeta(meanV, betaSteps)) / betaSteps), nil
}
