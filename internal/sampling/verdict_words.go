package sampling

import (
	"strings"

	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// MixingAnswer answers a report's question whether the chains have mixed: in a word or two, and with the verdict without its remedy.
func MixingAnswer(status tempering.Status, conclusion tempering.Advice) (short, reasons string) {
	reasons = "Verdict: " + conclusion.Problem + "."
	switch status {
	case tempering.StatusMixes:
		return "Yes.", reasons
	case tempering.StatusNotYetMixed:
		return "Not yet.", reasons
	case tempering.StatusDoesNotMix, tempering.StatusMissesKnown, tempering.StatusImproper:
		return "No.", reasons
	}
	return "Not known.", reasons
}

// ListDetails returns the problems of a round that its verdict and its warnings leave out, since they need no further remedy.
func ListDetails(r *tempering.Round) (problems []string) {
	shown := strings.Join(append(r.Warnings(), r.Verdict()), "\n")
	for _, a := range r.Advice() {
		if a.Level == "warn" && !strings.Contains(shown, a.Problem) {
			problems = append(problems, a.Problem)
		}
	}
	return problems
}
