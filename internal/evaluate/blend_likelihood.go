package evaluate

import (
	"cmp"
	"fmt"
	"math"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/sampling/weighing"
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
func (m *Monitor) checkBlend(e Evaluator, l engine.Learner) ([]runlog.Value, error) {
	if m.blendDraws == nil {
		m.blendDraws = model.DrawMixtureOfBlend(e.Model, blendDraws, 0)
	}
	sample, err := weighDraws(l, m.blendDraws)
	if err != nil || len(sample.v) == 0 {
		return nil, err
	}
	network, mixture, err := e.readBothEnergies(l, e.Test, blendDraws)
	if err != nil {
		return nil, err
	}
	meanV, stdErrOfV := averageV(network, mixture)
	blend := sample.describe(float64(sample.fitBeta(meanV, betaSteps)) / betaSteps)
	ofMixture, _ := network.with(mixture).mean()
	return e.describeCheck(blend, ofMixture, meanV, stdErrOfV), nil
}

// describeCheck returns the values of a record for a blend, from the NLL of the rows under the mixture and their mean of V.
func (e Evaluator) describeCheck(blend *Blend, ofMixture, meanV, stdErrOfV float64) []runlog.Value {
	gain, stdErr := -float64(blend.Beta*meanV)-blend.stateLogZ, blend.Beta*stdErrOfV // log p − log q = −βV − log Z
	values := append(e.nllValues(ofMixture-gain, blend.Doubt != ""), runlog.Value{Key: logZKey, Number: blend.stateLogZ})
	if !math.IsNaN(stdErr) {
		values = append(values, runlog.Value{Key: GainKey, Number: beyondRounding(gain, stdErr)}, runlog.Value{Key: GainStdErrKey, Number: stdErr})
	}
	return values
}
