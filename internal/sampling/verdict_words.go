package sampling

import (
	"strings"

	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// beforeRemedy separates the findings of a verdict from its remedy.
const beforeRemedy = "; do: "

// MixingAnswer answers a report's question whether the chains have mixed: in a word or two, and with the verdict without its remedy.
func MixingAnswer(status tempering.Status, verdict string) (short, reasons string) {
	findings, _, _ := strings.Cut(verdict, beforeRemedy)
	reasons = "Verdict: " + findings + "."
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

// Remedy returns what a verdict advises; "" for nothing.
func Remedy(verdict string) string {
	_, remedy, _ := strings.Cut(verdict, beforeRemedy)
	return remedy
}
