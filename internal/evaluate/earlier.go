package evaluate

import (
	"cmp"
	"regexp"
	"strconv"
	"strings"
)

// This file has what only the evaluations that earlier versions have stored need.

// RestoreUnits converts the likelihoods and every log Z of an evaluation that an earlier version has stored to the units of the data. Its
// NLLOffset must be set, and is 0 afterwards. It leaves other evaluations as they are.
func RestoreUnits(ev *Evaluation) {
	by := ev.NLLOffset
	if b := ev.Blend; b != nil && b.NLL != nil {
		ofBlend := by
		if b.NLLDataUnits != nil { // The network alone may have had no likelihood, and so no offset.
			ofBlend = *b.NLLDataUnits - *b.NLL
		}
		b.NLL = cmp.Or(b.NLLDataUnits, shifted(b.NLL, by))
		b.NLLDataUnits, b.MixtureNLL = b.NLL, shifted(b.MixtureNLL, ofBlend)
	}
	if by == 0 {
		return
	}
	if ev.LogZOffset == 0 {
		restoreLogZ(ev, by)
	}
	ev.NLL, ev.TrainNLL, ev.BaseNLL = shifted(ev.NLL, by), shifted(ev.TrainNLL, by), shifted(ev.BaseNLL, by)
	ev.NLLDataUnits, ev.NLLOffset = ev.NLL, 0
	for i := range ev.Estimates {
		ev.Estimates[i].NLL += by
	}
}

// restoreLogZ adds a number of nats to every log Z.
func restoreLogZ(ev *Evaluation, by float64) {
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

// hasScaledDistances reports whether an earlier version has measured the distances of an evaluation between scaled rows.
func hasScaledDistances(ev *Evaluation) bool { return ev.Checksum == nil && ev.LogZOffset != 0 }
