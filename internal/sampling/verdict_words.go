package sampling

import (
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// MixingAnswer answers a report's question whether the chains have mixed: in a word or two, and with the verdict without its remedy.
func MixingAnswer(status tempering.Status, conclusion advice.Finding) (short, reasons string) {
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

// Remedies that several errors and findings share.
var (
	oneRung      = advice.Set("tempering.rungs", 1)
	severalRungs = advice.Larger("tempering.rungs", 6).Say("{} of at least 2")
	exampleBox   = advice.Set("sampler.box", []float64{-5, 5})
)
