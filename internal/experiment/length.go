package experiment

import (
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

// KnownSteps is PlannedSteps as far as the facts tell; else 0.
func (c *Config) KnownSteps() int {
	if c.Train.Epochs != 0 && (c.inputs.Built.Rows == 0 || c.Train.Batch == 0) {
		return 0
	}
	return c.PlannedSteps(c.inputs.Built.Rows)
}

// CountRows replaces AllRows by the number of training rows.
func (c *Config) CountRows(nTrain int) {
	for _, n := range []*int{&c.Train.Batch, &c.Tempering.Chains} {
		if *n == AllRows {
			*n = nTrain
		}
	}
}

// Schedules returns the keys that take a schedule, apart from the weights of loss.terms.
func (c *Config) Schedules() map[string]*schedules.Config {
	return map[string]*schedules.Config{"loss.sigma": &c.Loss.Sigma, "loss.lambda_cd": &c.Loss.LambdaCD,
		"sampler.step_size": &c.Sampler.StepSize, "sampler.noise_scale": &c.Sampler.NoiseScale, "optimizer.lr": &c.Optimizer.LR}
}

// Stretch gives a length to the schedules that have none.
func (c *Config) Stretch(steps int) {
	c.Loss = c.Loss.Over(steps)
	for _, s := range c.Schedules() {
		*s = s.Over(steps)
	}
}

// Reopen is for continuing a run of the given number of steps with another length: schedules that ended with the earlier run will end with
// the new one, unless the experiment sets their length.
func (c *Config) Reopen(steps int) {
	for path, s := range c.Schedules() {
		if !c.IsStated(path) {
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

// validateOpenLength reports the schedules that would never reach their end. The learning rate has its cooldown instead.
func (c *Config) validateOpenLength() (errs clashes) {
	all := c.Schedules()
	for _, path := range slices.Sorted(maps.Keys(all)) {
		errs.when(c.Train.OnlyTimed() && path != "optimizer.lr" && all[path].Steps == openSteps,
			"%s: its schedule spans the run, whose steps train.max_time leaves open: give the schedule its steps, or set train.steps too", path)
	}
	return errs
}

// MeasuringChains returns the number of ladders, or of chains without a ladder, with which the model is validated, evaluated and sampled.
func (c *Config) MeasuringChains() int {
	return pick(c.Evaluate.Ladders > 0, c.Evaluate.Ladders, c.Tempering.Chains)
}
