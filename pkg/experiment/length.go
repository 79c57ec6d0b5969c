package experiment

import "github.com/kelvin-ebm/kelvin/pkg/schedules"

// This file has the length of a run, and what follows it.

// TotalSteps is the number of optimizer steps of a run on nTrain training rows. A batch may contain the end of one epoch and the start of
// the next; the last epoch is complete.
func (c *Config) TotalSteps(nTrain int) int {
	if c.Train.Epochs == 0 {
		return c.Train.Steps
	}
	if c.Train.Batch == AllRows {
		return c.Train.Epochs
	}
	rows := c.Train.Epochs * nTrain
	return (rows + c.Train.Batch - 1) / c.Train.Batch
}

// knownSteps is TotalSteps as far as the facts tell; else 0.
func (c *Config) knownSteps() int {
	if c.Train.Epochs != 0 && (c.facts.rows == 0 || c.Train.Batch == 0) {
		return 0
	}
	return c.TotalSteps(c.facts.rows)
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
	c.dropStaleReference()
	c.stretch(max(1, c.TotalSteps(nTrain)))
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
		if _, fromFile := c.Line(path); c.origins[path] == (Origin{}) || fromFile && c.facts.text != byHand {
			*s = s.Reopen(steps)
		}
	}
}
