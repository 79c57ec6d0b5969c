package evaluate

import "github.com/kelvin-ebm/kelvin/internal/model"

// This file converts between the states of the chains, which data.standardise and data.divide have scaled, and the units of the data.

// inDataUnits converts an NLL of scaled rows to the units of the data.
func (e Evaluator) inDataUnits(nll float64) *float64 { return shifted(&nll, model.LogZOffset(e.Model)) }

// shifted returns the sum of two numbers; nil for nil.
func shifted(value *float64, by float64) *float64 {
	if value == nil || by == 0 {
		return value
	}
	return new(*value + by)
}

// StateLogZ returns log Z of an evaluation as the integral over the states of the chains; nil if it has none.
func StateLogZ(ev *Evaluation) *float64 { return shifted(ev.LogZ, -ev.LogZOffset) }
