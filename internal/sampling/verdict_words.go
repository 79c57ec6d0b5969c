package sampling

import "github.com/kelvin-ebm/kelvin/pkg/tempering"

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
