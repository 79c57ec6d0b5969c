package progress

import (
	"cmp"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// fixedKeys has the keys and sections that the state in a cut depends on, with the reason why a run cannot continue with another value.
// TestEveryAllowedChangeResumes in package runs tries all other keys.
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

// WhyFixed returns why a run of the experiment was cannot continue with the value that a key has in the experiment is; "" if it can. It needs
// no model, so that a coordinator can refuse a change before anything is touched.
func WhyFixed(key string, was, is *experiment.Config) string {
	if key == "model.blend" { // It changes no weight.
		return whyNoBlend(is)
	}
	section, _, _ := strings.Cut(key, ".")
	why := cmp.Or(fixedKeys[key], fixedKeys[section], whyWeightsDiffer(key, was, is))
	if why != "" || !was.Loss.Chains() {
		return why
	}
	return cmp.Or(whyChainsDiffer(key, was, is), whyChainsFail(key, is))
}

// whyNoBlend is [WhyFixed] for model.blend, as far as the experiment tells. Only its network shows whether it is a formula.
func whyNoBlend(is *experiment.Config) string {
	if status := is.Recipe(); is.Model.Blend && status.Level < experiment.RecipeWall {
		return "a blend does not work with " + status.Obstacle
	}
	return ""
}

// whyWeightsDiffer is [WhyFixed] for values that need other weights, or another state of the optimizer.
func whyWeightsDiffer(key string, was, is *experiment.Config) string {
	hasCouplings := is.Model.Kind == "pairwise" || is.Model.Kind == "rbm" || was.Loss.L1+was.Loss.L2 > 0
	switch {
	case key == "optimizer.ema" && was.Optimizer.EMA == 0:
		return "the run has kept no average so far"
	case key == "optimizer.momentum" && was.Optimizer.Momentum == 0:
		return "the run has kept no velocity so far"
	case key == "tempering.reference_scale" && (was.Model.Base == "gaussian" || was.Model.Base == "mixture"):
		return "the base of the model is as wide"
	case key == "train.batch" && !was.Loss.Chains():
		return "the order of the rows depends on it"
	case (key == "loss.l1" || key == "loss.l2") && !hasCouplings:
		return "the model has no couplings to shrink, unlike with optimizer.weight_decay"
	}
	return ""
}

// whyChainsDiffer is [WhyFixed] for values with which the chains need a state that their checkpoint lacks.
func whyChainsDiffer(key string, was, is *experiment.Config) string {
	adaptsSteps := func(c *experiment.Config) bool {
		return c.Sampler.TargetAccept() > 0 && (c.Tempering.Rungs > 1 || c.Sampler.AcceptTarget != nil)
	}
	switch {
	case key == "tempering.exchange":
		return "the state holds the chains in this order"
	case key == "tempering.virtual_swaps" && is.Tempering.VirtualSwaps:
		return "the run has kept no weights of its negatives so far"
	case key == "tempering.reference" && is.Tempering.Reference == "variational":
		return "the run has not refitted its reference so far"
	case key == "tempering.schedule" && was.Tempering.Schedule == "windowed":
		return "the state has pairs that wait for the end of their window"
	case key == "sampler.mass" && is.Sampler.Mass.Adapts():
		return "the run has learned no scales so far"
	case strings.HasPrefix(key, "sampler.") && adaptsSteps(is) && !adaptsSteps(was):
		return "the run has adapted no step sizes so far"
	}
	return ""
}

// whyChainsFail is [WhyFixed] for options of the sampler that the fixed settings of a run rule out.
func whyChainsFail(key string, is *experiment.Config) string {
	_, isWalled := is.Sampler.Bounds()
	hasMixture := is.Model.Base == "mixture" || is.Tempering.Reference == "mixture"
	switch {
	case (key == "sampler.box" || key == "sampler.clamp") && isWalled && hasMixture:
		return "the mixture of the run was fitted without it"
	case key == "sampler.independent" && (!is.Tempering.Fresh() || is.Tempering.Path == tempering.PathTrajectory):
		return "its proposals need a linear path of at least 2 rungs"
	case key == "sampler.slices" && is.Tempering.Exchange == "label":
		return "it needs tempering.exchange: state"
	}
	return ""
}
