package evaluate

import (
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// baselineKey is the key of the held-out NLL of a baseline in the records of a training, in nats and in the units of the data.
const baselineKey = "baseline_nll"

// HasNLL reports whether a record of a training has a held-out NLL, also one in doubt.
func HasNLL(rec runlog.Record) bool {
	_, quoted := rec.Number(NLLKey)
	_, doubted := rec.Number(NLLInDoubtKey)
	return quoted || doubted
}

// addBaseline adds the NLL of the baseline to the values of a check, if the training has fitted one anyway.
func (m *Monitor) addBaseline(e Evaluator, l engine.Learner, values []runlog.Value) []runlog.Value {
	rec := runlog.Record{Values: values}
	if !HasNLL(rec) {
		return values
	}
	if gain, onBase := rec.Number(GainKey); onBase {
		nll, quoted := rec.Number(NLLKey)
		if !quoted {
			nll, _ = rec.Number(NLLInDoubtKey)
		}
		m.baseline = new(nll + gain)
	} else if m.baseline == nil {
		m.baseline = e.measureFittedBaseline(l)
	}
	if m.baseline == nil {
		return values
	}
	return append(values, runlog.Value{Key: baselineKey, Number: *m.baseline})
}

// measureFittedBaseline returns the NLL of the test rows under independent sites, or under the mixture of the blend; nil
// if the model has neither.
func (e Evaluator) measureFittedBaseline(l engine.Learner) *float64 {
	if e.Kind() == model.Discrete {
		sites := e.Discrete().Sites()
		return new(-e.averageTestRows(func(i int) float64 { return sites.LogProb(backend.To32(e.Test.Row(i))) }))
	}
	if model.WhyNoBlend(e.Model) != "" {
		return nil
	}
	network, mixture, err := e.readBothEnergies(l, e.Test, e.Test.N())
	if err != nil { // The next check tries again.
		return nil
	}
	nll, _ := network.with(mixture).mean()
	return new(nll - model.ScalingLogDet(e.Constants()))
}
