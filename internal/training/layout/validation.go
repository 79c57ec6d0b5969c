package layout

import (
	"context"
	"math"
)

// This file lengthens the default interval of validation. One replica makes a check while all others wait, so its share of the time grows
// with the GPUs.

const (
	// maxCheckShare is the time that checks may add to that of the steps.
	maxCheckShare = 0.1
	// minChecks is the number of checks that a training keeps, which is that of a plain energy on many rows.
	minChecks = 12
	// minPatience is the number of checks without a gain that a training waits for at least, since one can be bad by chance.
	minPatience = 2
)

// chooseCheckFactor returns the factor on the interval between the checks of a candidate, at most its number of GPUs.
func (c *candidate) chooseCheckFactor() int {
	if c.checks <= 0 {
		return 1
	}
	needed := int(math.Ceil(c.checks / (maxCheckShare * (c.step - c.checks))))
	factor := min(needed, c.cards, c.steps/(minChecks*c.config.Evaluate.Every))
	if train := c.config.Train; !train.AllSteps {
		factor = min(factor, train.Patience/minPatience)
	}
	return max(1, factor)
}

// spaceChecks returns a candidate with fewer checks, or c if it needs none or the user has set them. A training that may stop early keeps
// its patience in steps.
func (e estimator) spaceChecks(ctx context.Context, c *candidate) (*candidate, error) {
	factor := c.chooseCheckFactor()
	if factor == 1 {
		return c, nil
	}
	d, patience := c.division, c.config.Train.Patience
	d.Growth.CheckEvery = factor * c.config.Evaluate.Every
	if !c.config.Train.AllSteps {
		patience = (patience + factor - 1) / factor
		d.Growth.Patience = patience
	}
	spaced, err := e.planDivision(ctx, d)
	if spaced == nil || spaced.config.Evaluate.Every != d.Growth.CheckEvery || spaced.config.Train.Patience != patience {
		return c, err
	}
	return spaced, nil
}
