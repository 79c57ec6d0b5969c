package experiment

import (
	"cmp"
	"maps"
	"slices"

	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

// This file has the length of a run, and what follows it.

// openSteps stands for the length of a training that only train.max_time limits. A schedule over so many steps stays near its first value.
const openSteps = 1_000_000_000

// TotalSteps is the number of optimizer steps of a run on nTrain training rows: [Config.PlannedSteps], unless optimizer.cooldown ends earlier.
func (c *Config) TotalSteps(nTrain int) int {
	if span := c.Optimizer.Cooldown; len(span) == 2 {
		return min(span[1], c.PlannedSteps(nTrain))
	}
	return c.PlannedSteps(nTrain)
}

// PlannedSteps is the length with which a run on nTrain training rows begins, and which its schedules span. A batch may contain the end of
// one epoch and the start of the next; the last epoch is complete. It is 10⁹ if only train.max_time limits the training.
func (c *Config) PlannedSteps(nTrain int) int {
	if c.Train.OnlyTimed() {
		return openSteps
	}
	if c.Train.Epochs == 0 {
		return c.Train.Steps
	}
	if c.Train.Batch == AllRows {
		return c.Train.Epochs
	}
	rows := c.Train.Epochs * nTrain
	return (rows + c.Train.Batch - 1) / c.Train.Batch
}

// knownSteps is PlannedSteps as far as the facts tell; else 0.
func (c *Config) knownSteps() int {
	if c.Train.Epochs != 0 && (c.facts.rows == 0 || c.Train.Batch == 0) {
		return 0
	}
	return c.PlannedSteps(c.facts.rows)
}

// Complete sets what depends on the number of training rows: the length of schedules without their own, and the batch if it is all rows. 0
// means that the number is not known yet.
func (c *Config) Complete(nTrain int) {
	if f := c.facts; nTrain > 0 && c.Train.Epochs > 0 {
		f.rows = nTrain
		c.update(f)
	}
	if c.lacksPhases() {
		c.Resolve()
	}
	c.followChangedSteps()
	c.dropStaleDefaults()
	c.stretch(max(1, c.PlannedSteps(nTrain)))
	c.SetCooldown(c.Optimizer.Cooldown)
	if nTrain > 0 {
		c.countRows(nTrain)
		c.completeContext(nTrain)
	}
}

// countRows replaces AllRows by the number of training rows.
func (c *Config) countRows(nTrain int) {
	for _, n := range []*int{&c.Train.Batch, &c.Tempering.Chains} {
		if *n == AllRows {
			*n = nTrain
		}
	}
}

// schedules returns the keys that take a schedule, apart from the weights of loss.terms.
func (c *Config) schedules() map[string]*schedules.Config {
	return map[string]*schedules.Config{"loss.sigma": &c.Loss.Sigma, "loss.lambda_cd": &c.Loss.LambdaCD,
		"sampler.step_size": &c.Sampler.StepSize, "sampler.noise_scale": &c.Sampler.NoiseScale, "optimizer.lr": &c.Optimizer.LR}
}

// stretch gives a length to the schedules that have none.
func (c *Config) stretch(steps int) {
	c.Loss = c.Loss.Over(steps)
	for _, s := range c.schedules() {
		*s = s.Over(steps)
	}
}

// Reopen is for continuing a run of the given number of steps with another length: schedules that ended with the earlier run will end with
// the new one, unless the experiment sets their length.
func (c *Config) Reopen(steps int) {
	for path, s := range c.schedules() {
		if !c.isStated(path) {
			*s = s.Reopen(steps)
		}
	}
}

// SetCooldown sets optimizer.cooldown, which changes none of the steps before it. The chains of noise levels begin with it at the latest.
func (c *Config) SetCooldown(span []int) {
	c.Optimizer.Cooldown = span
	if len(span) == 2 && value(c.Loss.ContrastFrom) > span[0] {
		c.Loss.ContrastFrom = new(span[0])
	}
}

// Continue prepares the experiment for resuming a run at a step. Its stored experiment is earlier, and it was to make so many steps. It includes
// [Config.Reopen]. Another train.max_time drops the run's cooldown, and a first one replaces a length that the user does not state again.
// Further steps are all made, also after an early stop: the rate rises again, so the likelihood is worse before it is better.
func (c *Config) Continue(earlier *Config, step, steps int) {
	if c.Train.MaxTime != earlier.Train.MaxTime {
		c.dropUnlessStated("optimizer.cooldown")
		if earlier.Train.MaxTime == 0 && !c.onNoise() {
			c.dropUnlessStated("train.steps")
			c.dropUnlessStated("train.epochs")
		}
	}
	// The steps of a run with a second phase are only a limit, so any length that is given replaces them.
	replacesLimit := FindSecondPhase(earlier) > 0 && (c.isStated("train.steps") && !earlier.Train.AllSteps || c.Train.Steps != earlier.Train.Steps)
	hasMoreSteps := c.Train.Steps > earlier.Train.Steps || replacesLimit && c.Train.Steps > step
	isLonger := hasMoreSteps || c.Train.Epochs > earlier.Train.Epochs || replacesLimit && c.Train.Epochs > 0
	if isLonger && c.Train.Patience > 0 && !c.isStated("train.patience") && !c.isStated("train.all_steps") {
		c.Train.AllSteps = true
	}
	c.Reopen(cmp.Or(earlier.knownSteps(), steps))
	if replacesLimit && c.Train.Steps != step {
		c.continuePhases(earlier, step)
	}
	if hasMoreSteps && c.CheckRecipe().IsPlain && step > 0 {
		c.restartRate(step)
	}
}

// restartRate lets the reopened cosine of a plain energy fall anew from a step. A stretched one would give a run that is doubled twice only
// half of the planned sum of rates. It falls for at least half of the run, so a few further steps do not undo the earlier decay.
func (c *Config) restartRate(step int) {
	const maxHold = 0.5
	rate := &c.Optimizer.LR
	if (rate.Kind == "cosine" || rate.Kind == "hold_cosine") && rate.Steps == schedules.WholeRun && !c.isStated("optimizer.lr") {
		rate.Kind = "hold_cosine"
		rate.Hold = min(maxHold, twoDigits(float64(step)/float64(c.Train.Steps)))
		delete(c.origins, "optimizer.lr")
	}
}

// isStated reports whether a flag or a file that a person wrote sets a key.
func (c *Config) isStated(path string) bool {
	_, fromFile := c.Line(path)
	return c.origins[path] != (Origin{}) && (!fromFile || c.facts.text == byHand)
}

// dropUnlessStated turns a key off that only the stored experiment of a run has set.
func (c *Config) dropUnlessStated(path string) {
	if !c.isStated(path) {
		c.field(path).SetZero()
		delete(c.origins, path)
	}
}

// validateOpenLength reports the schedules that would never reach their end. The learning rate has its cooldown instead.
func (c *Config) validateOpenLength() (errs clashes) {
	all := c.schedules()
	for _, path := range slices.Sorted(maps.Keys(all)) {
		errs.when(c.Train.OnlyTimed() && path != "optimizer.lr" && all[path].Steps == openSteps,
			"%s: its schedule spans the run, whose steps train.max_time leaves open: give the schedule its steps, or set train.steps too", path)
	}
	return errs
}
