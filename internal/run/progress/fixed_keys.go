package progress

import (
	"cmp"
	"strings"
)

// fixedKeys has the keys and sections that the state in a cut depends on, with the reason why a run cannot continue with another value. All
// other keys may change.
var fixedKeys = map[string]string{
	"name":                "a run keeps its name",
	"seed":                "every draw so far depends on it",
	"data":                "the model's scaling and the order of the rows depend on it",
	"model":               "the weights are those of this model",
	"loss.kind":           "the chains and their buffer are those of this loss",
	"loss.compat":         "the chains and their buffer are those of this loss",
	"optimizer.kind":      "its moments are those of this optimizer",
	"sampler.kind":        "the step sizes are those of this sampler",
	"tempering.rungs":     "`coordinator ladder set --run DIR` gives a run another ladder",
	"tempering.betas":     "`coordinator ladder set --run DIR` gives a run another ladder",
	"tempering.ladder":    "`coordinator ladder set --run DIR` gives a run another ladder",
	"tempering.path":      "the energies on the ladder are of this path",
	"tempering.chains":    "there is a state for each of them",
	"tempering.placement": "the state holds the chains in this layout",
	"tempering.split":     "the state holds the chains in this layout",
	"buffer":              "the state holds the chains in this form",
	"averaging":           "each group has a state of its own",
	"train.split":         "the state holds the rows in this layout",
}

// WhyFixed returns why a run cannot continue with another value of a key than was; "" if it can. hasBase says whether its model has a
// Gaussian base.
func WhyFixed(key, was string, hasBase bool) string {
	section, _, _ := strings.Cut(key, ".")
	switch {
	case key == "optimizer.ema" && was == "0":
		return "the run has kept no average so far"
	case key == "tempering.reference_scale" && hasBase:
		return "the base of the model is as wide"
	}
	return cmp.Or(fixedKeys[key], fixedKeys[section])
}
