package experiment

import (
	"cmp"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

// This file has what a dense network gets if it is the model by itself, and maximises the likelihood: Hamiltonian chains, and a second
// phase if held-out rows ask for one. internal/experiment/DESIGN.md has the reasons, and benchmarks/learning measures the numbers.

const (
	// A trajectory of narrowLeapfrogs costs about as much as the steps of MALA and their further scans, and goes three times as far.
	narrowLeapfrogs = 4
	// Both phases together take lengthOfPhases times the steps of the first. Each rises for phaseWarmup steps.
	lengthOfPhases, phaseWarmup = 3, 20
	secondRateFactor            = 0.6
)

// hasNarrowRecipe reports whether the run gets the defaults of this file.
func (c *Config) hasNarrowRecipe() bool {
	return c.CheckRecipe().Level == WholeRecipe && c.Model.Base == flatBase && c.hasTunedChains() && c.hasLargerSteps() && !c.facts.ownLoop &&
		!c.isMolecule() && cmp.Or(c.Sampler.Kind, pick(c.hasKeysOfMALA(), "mala", "hmc")) == "hmc"
}

// hasKeysOfMALA reports whether the chains have keys that only MALA reads, or a step size, which is taken as that of MALA.
func (c *Config) hasKeysOfMALA() bool {
	size := c.Sampler.StepSize
	isUsual := size.Kind == "" || size.IsConstant(samplers.Config{Kind: "hmc"}.WithDefaults().StepSize.Start)
	return !isUsual || c.isGiven("train.chain_steps") || c.isGiven("train.max_scans")
}

// fillTrajectories lets each scan make one Hamiltonian trajectory.
func (c *Config) fillTrajectories() {
	if c.hasNarrowRecipe() {
		fill(c, "sampler.kind", &c.Sampler.Kind, "hmc")
		fill(c, "sampler.steps", &c.Sampler.Steps, 1)
		fill(c, "sampler.leapfrog_steps", &c.Sampler.LeapfrogSteps, narrowLeapfrogs)
	}
}

// fillSecondPhase makes the budget of steps a first phase, which ends at a check, and plans a second one after it. It replaces the default
// of train.steps, which the interval of the checks has followed. A schedule of a step size or of a term would not end with the first phase.
func (c *Config) fillSecondPhase() {
	const key = "train.steps"
	t, every := &c.Train, c.Evaluate.Every
	isOpen := c.hasDefault(key) && t.MaxTime == 0 && c.Sampler.StepSize.Steps == 0 && len(c.Loss.Terms) == 0 && t.KeepLatest && !t.AllSteps
	if !isOpen || !c.hasNarrowRecipe() || every == 0 || every*checksOfShort > t.Steps {
		return
	}
	if !c.isSet("optimizer.lr") {
		first := every * int(math.Round(float64(t.Steps)/float64(every)))
		fill(c, "optimizer.lr", &c.Optimizer.LR, schedules.Config{Kind: "trapezoid", Start: c.UsualRate().Start, Milestones: []int{first},
			Gamma: secondRateFactor, WarmupSteps: phaseWarmup, Steps: schedules.WholeRun})
	}
	if first := FindSecondPhase(c); first > 0 {
		t.Steps = lengthOfPhases * first
		c.defaults[key] = decision{layer: c.layer}
	}
}

// FindSecondPhase returns the step at which the second phase of a dense network begins, with its weaker prior and higher momentum; 0 if it has none. A stored
// run is known by its rate: a trapezoid with a milestone and no hold.
func FindSecondPhase(c *Config) int {
	if rate := c.Optimizer.LR; rate.Kind == "trapezoid" && rate.Hold == 0 && len(rate.Milestones) > 0 && c.CheckRecipe().Level == WholeRecipe {
		return rate.Milestones[0]
	}
	return 0
}

// EndsPhase reports whether the rate of a run with a second phase reaches 0 at a step.
func EndsPhase(c *Config, step int) bool {
	o := c.Optimizer
	return slices.Contains(o.LR.Milestones, step) || step == o.LR.Steps || len(o.Cooldown) == 2 && step == o.Cooldown[1]
}

// continuePhases suits the rate of a run with a second phase to a length that the user now gives at a step. Before that phase the run becomes
// one without it, since nothing says that its prior may fall. After its end, a further phase follows.
func (c *Config) continuePhases(earlier *Config, step int) {
	if c.isStated("optimizer.lr") {
		return
	}
	rate := &c.Optimizer.LR
	switch {
	case step <= FindSecondPhase(earlier):
		*rate = schedules.Config{Kind: "cosine", Start: rate.Start, End: rate.Start / 100, Steps: schedules.WholeRun}
	case step == earlier.Train.Steps:
		rate.Milestones = append(slices.Clone(rate.Milestones), step)
	}
	delete(c.origins, "optimizer.lr")
}
