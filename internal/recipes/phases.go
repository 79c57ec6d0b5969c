package recipes

import (
	"math"
	"reflect"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

// This file plans the second phase of a dense network that is the model by itself. DESIGN.md has the reasons.

const (
	// Both phases together take lengthOfPhases times the steps of the first. Each rises for phaseWarmup steps.
	lengthOfPhases, phaseWarmup = 3, 20
	secondRateFactor            = 0.6
)

// fillSecondPhase makes the budget of steps a first phase, which ends at a check, and plans a second one after it. It replaces the default
// of train.steps, which the interval of the checks has followed. A schedule of a step size or of a term would not end with the first phase.
func (d *draft) fillSecondPhase() {
	const key = "train.steps"
	t, every := &d.Train, d.Evaluate.Every
	isOpen := d.HasDefault(key) && t.MaxTime == 0 && d.Sampler.StepSize.Steps == 0 && len(d.Loss.Terms) == 0 && t.KeepLatest && !t.AllSteps
	if !isOpen || !d.isNarrow() || every == 0 || every*checksOfShort > t.Steps {
		return
	}
	first := every * int(math.Round(float64(t.Steps)/float64(every)))
	planned := schedules.Config{Kind: "trapezoid", Start: d.chooseRate().Start, Milestones: []int{first}, Gamma: secondRateFactor, WarmupSteps: phaseWarmup, Steps: schedules.WholeRun}
	fill(d, "optimizer.lr", &d.Optimizer.LR, planned)
	if length := lengthOfPhases * first; reflect.DeepEqual(d.Optimizer.LR.Over(length), planned.Over(length)) { // The user may restate the default.
		d.recipe.SecondPhase = first
	}
	if first := d.recipe.SecondPhase; first > 0 && first == findMilestone(d.Optimizer.LR) { // An explained experiment has its recipe, also if it is edited.
		experiment.Replace(d.Draft, key, &t.Steps, lengthOfPhases*first)
	}
}

// findMilestone returns the first step at which a rate reaches 0 and rises again; 0 if it has no such shape.
func findMilestone(rate schedules.Config) int {
	if rate.Kind == "trapezoid" && rate.Hold == 0 && len(rate.Milestones) > 0 {
		return rate.Milestones[0]
	}
	return 0
}
