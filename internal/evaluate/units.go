package evaluate

import (
	"regexp"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/model"
)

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

// RestoreLogZUnits converts every log Z of an evaluation that an earlier version has stored to the units of the data. Its NLLOffset must
// be set. It leaves other evaluations as they are.
func RestoreLogZUnits(ev *Evaluation) {
	by := ev.NLLOffset
	if by == 0 || ev.LogZOffset != 0 {
		return
	}
	ev.LogZOffset, ev.LogZ = by, shifted(ev.LogZ, by)
	if ev.Blend != nil {
		ev.Blend.LogZ = shifted(ev.Blend.LogZ, by)
	}
	if ev.Evidence != nil {
		ev.Evidence = new(ev.Evidence.From(by))
	}
	if ev.Temperatures != nil {
		ev.Temperatures.LogZ += by
	}
	stated := regexp.MustCompile(`log Z -?\d+(\.\d+)?`)
	for _, verdict := range []*string{&ev.Verdict, &ev.SamplesVerdict, &ev.Diagnosis.Verdict.Problem, &ev.Diagnosis.SamplesVerdict.Problem} {
		*verdict = stated.ReplaceAllStringFunc(*verdict, func(text string) string {
			number := strings.TrimPrefix(text, "log Z ")
			_, decimals, _ := strings.Cut(number, ".")
			logZ, _ := strconv.ParseFloat(number, 64) // The pattern admits only numbers.
			return "log Z " + strconv.FormatFloat(logZ+by, 'f', len(decimals), 64)
		})
	}
}
