package evaluate

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/fit/baseline"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/summary"
)

// This file says what the network has earned: its gain over the mixture that Kelvin fits without one.

// findMixture returns the baseline that counts as the mixture: the Student mixture, else the model's own base, else the best other mixture.
// It is nil if there is none.
func (ev *Evaluation) findMixture() *Estimate {
	isMixture := func(e Estimate) bool { return strings.Contains(e.Name, "mixture") }
	return cmp.Or(ev.bestBaseline(func(e Estimate) bool { return e.Name == baseline.StudentsName }),
		ev.bestBaseline(func(e Estimate) bool { return isMixture(e) && strings.HasPrefix(e.Setting, ownBase) }), ev.bestBaseline(isMixture))
}

// AddGain sets the NLL of the mixture and the gain over it from the baselines of an evaluation, unless it has them.
func AddGain(ev *Evaluation) {
	mixture := ev.findMixture()
	if mixture == nil {
		return
	}
	if ev.MixtureNLL == nil && ev.NLLRows == 0 {
		ev.MixtureNLL = new(mixture.NLL)
	}
	if ev.Gain, ev.GainError = nil, nil; ev.Quoted() != nil {
		ev.Gain, ev.GainError = new(0-*mixture.Better), mixture.StdErr
	}
}

// measureMixture returns the NLL of all test rows of an encoded model under the mixture of an evaluation; nil if that was not kept.
func (e Evaluator) measureMixture(ev *Evaluation) (*float64, error) {
	var nll float64
	switch mixture := ev.findMixture(); {
	case mixture == nil:
		return nil, nil
	case mixture.Name == baseline.StudentsName:
		large, err := model.FitBaseline(e.Model)
		if large == nil {
			return nil, err
		}
		var logs []float64
		for n, step := e.Test.N(), max(1, subset.MaxBlock/e.Test.Dim); len(logs) < n; {
			var rows []float64
			for i := len(logs); i < min(n, len(logs)+step); i++ {
				rows = append(rows, e.Test.Row(i)...)
			}
			logs = append(logs, large.LogDensities(rows)...)
		}
		nll = -e.averageTestRows(func(i int) float64 { return logs[i] })
	default:
		own, logProb := e.recipe().builtInBaseline()
		if logProb == nil || own.Name != mixture.Name || own.Setting != mixture.Setting {
			return nil, nil
		}
		nll = -e.averageTestRows(func(i int) float64 { return logProb(e.Test.Row(i)) + e.baselineLogDet(i) })
	}
	if !stats.IsFinite(nll) {
		return nil, nil
	}
	return e.inDataUnits(nll), nil
}

// completeMixture gives the mixture of an encoded model its NLL on all test rows, where the baselines or a flow had only some.
func (e Evaluator) completeMixture(ev *Evaluation) (err error) {
	if e.comparedRows() == e.Test.N() && ev.NLLRows == 0 {
		return nil
	}
	if ev.MixtureNLL, err = e.measureMixture(ev); ev.MixtureNLL != nil && ev.NLLRows == 0 {
		mixture := ev.findMixture()
		mixture.NLL, mixture.Better = *ev.MixtureNLL, new(*ev.NLL-*ev.MixtureNLL)
	}
	return err
}

// gainNumber returns the gain as a metric. nats is the format of a likelihood.
func (ev *Evaluation) gainNumber(nats string) Number {
	n := Number{Key: summary.GainKey, Title: "gain over the mixture", Unit: "nats", Format: nats, Better: Higher, Value: ev.Gain}
	if mixture := ev.findMixture(); mixture != nil {
		n.Remark = fmt.Sprintf("± %.2g nats, over the %s", valueOrZero(ev.GainError), mixture.Name)
	}
	return n
}

// codeIdle is the finding that a model is hardly more than its mixture.
const codeIdle = "idle_network"

// describeIdleNetwork returns the warning for a blend, or a plain energy on a mixture, that is no better than that mixture; else the zero
// value. One that is clearly worse, and a discarded network, have warnings of their own.
func (ev *Evaluation) describeIdleNetwork() (none advice.Finding) {
	isDiscarded := ev.Kept != nil && *ev.Kept == 0
	if ev.Gain == nil || *ev.Gain > minBaselineLead || ev.betterBaseline() != nil || isDiscarded || !IsOfBlend(ev) && !ev.statesGain {
		return none
	}
	gain := strings.Replace(fmt.Sprintf("%.3f", *ev.Gain), "-0.000", "0.000", 1)
	f := advice.Warnf(codeIdle, "the network adds next to nothing to its mixture (%s ± %.3f nats", gain, valueOrZero(ev.GainError))
	if IsOfBlend(ev) {
		f.Problem += fmt.Sprintf(", in a blend with β = %.2f", ev.Blend.Beta)
	}
	f.Problem += "), so the results are those of the mixture: credit them to neither the network nor the loss"
	return f
}
