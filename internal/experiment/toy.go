package experiment

import (
	"slices"

	"github.com/kelvin-ebm/kelvin/pkg/losses"
)

// This file says when the rows of a toy set get the recipe of rows in a file.

// drawnForValidation is the share of its training rows that a toy set draws in addition. They cost no training rows.
const drawnForValidation = 0.5

// followsRows reports whether the recipe may follow the rows of the data section: those of a file, or of a toy set that is trained on.
func (c *Config) followsRows() bool {
	return c.Data.Path != "" || c.readsFiles() && !c.facts.replacesRows && !c.showsLadder()
}

// showsLadder reports whether an experiment on a toy set states a ladder of temperatures. It is there to show what that ladder does, which the
// proposals of a mixture would do in its place. So it is trained as it is written, from a Gaussian.
func (c *Config) showsLadder() bool {
	isTempered := c.Loss.Kind == "" || c.Loss.Negatives() == losses.NegativesTempered
	return c.Data.Path == "" && isTempered && slices.ContainsFunc([]string{"tempering.rungs", "tempering.betas", "tempering.chains"}, c.isGiven)
}

// ForOwnRows returns the experiment for a program that brings its own rows, without the defaults that follow a toy set in their place.
func ForOwnRows(c *Config) *Config {
	if c.Data.Path != "" || !c.followsRows() || c.facts.text.isStored() {
		return c
	}
	own, f := c.Clone(), c.facts
	f.replacesRows = true
	own.update(f)
	return own
}
