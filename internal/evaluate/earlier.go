package evaluate

import (
	"regexp"
	"strconv"
	"strings"
)

// This file has what only the evaluations that earlier versions have stored need.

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

// hasScaledDistances reports whether an earlier version has measured the distances of an evaluation between scaled rows.
func hasScaledDistances(ev *Evaluation) bool { return ev.Checksum == nil && ev.LogZOffset != 0 }
