package evaluate

import "github.com/kelvin-ebm/kelvin/internal/model"

// This file converts between the states of the chains, which data.standardise and data.divide have scaled, and the units of the data.

// SetUnits sets how the likelihoods of an evaluation are converted to the units of the data, from the constants of its model.
func SetUnits(ev *Evaluation, c model.Constants) {
	ev.NLLOffset = -model.ScalingLogDet(c)
	ev.NLLDataUnits = ev.inDataUnits(ev.NLL)
}

// inDataUnits converts an NLL of scaled rows, which may be nil, to the units of the data.
func (ev *Evaluation) inDataUnits(nll *float64) *float64 { return shifted(nll, ev.NLLOffset) }

// shifted returns the sum of two numbers; nil for nil.
func shifted(value *float64, by float64) *float64 {
	if value == nil || by == 0 {
		return value
	}
	return new(*value + by)
}

// StateLogZ returns log Z of an evaluation as the integral over the states of the chains; nil if it has none.
func StateLogZ(ev *Evaluation) *float64 { return shifted(ev.LogZ, -ev.LogZOffset) }
