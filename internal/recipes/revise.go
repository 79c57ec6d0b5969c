package recipes

import (
	"cmp"
	"slices"
	"sync"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file decides the defaults again when more is known.

// Resolve returns an experiment with all defaults anew, as if its user's keys had just been read. Keys that a program has changed count as
// the user's.
func Resolve(c *experiment.Config) *experiment.Config { return decide(c, c.Inputs(), "").Config }

// Revise returns a copy of an experiment with the defaults that follow further inputs. Only the defaults that follow these change, and not
// those that would follow a key which a program has changed since it was read: the program may rely on them.
func Revise(c *experiment.Config, change func(*experiment.Inputs)) *experiment.Config {
	in, family := c.Inputs(), recipes()[c.Recipe().Name].family
	change(&in)
	revised := c.Clone()
	if revised.SetInputs(in); in.Earlier == nil && c.Recipe().Name != "" {
		after := decide(c, in, family).Config
		if recipes()[after.Recipe().Name].family != family {
			return after
		}
		revised.TakeChanges(decide(c, c.Inputs(), family).Config, after)
	}
	settleRecipe(revised)
	return revised
}

// WithParts returns the experiment for a program that brings some parts in place of sections, and c itself if it brings none. Rows with
// contexts make the model conditional; the error says which keys do not go with that.
func WithParts(c *experiment.Config, network models.Network, loss losses.Loss, rows *datasets.Dataset) (*experiment.Config, error) {
	if network == nil && loss == nil && rows == nil {
		return c, nil
	}
	if rows != nil && rows.Context == nil && c.Data.HasContext() {
		return nil, advice.Keyf("data.context", "%v, and the caller's rows have no Context: give them one, or leave the key out", c.Data.Context)
	}
	bring := func(in *experiment.Inputs) {
		own := &in.Own
		own.Rows, own.Cache = cmp.Or(rows, own.Rows), &sync.Map{}
		if network != nil {
			own.Network, own.Energy = network, models.AsEnergyOfStates(network)
		}
		if own.HasSteps = own.HasSteps || loss != nil; loss != nil && !c.Loss.Chains() {
			own.Loss = loss
		}
	}
	if rows == nil || rows.Context == nil || c.Data.HasContext() {
		return Revise(c, bring), nil
	}
	conditional, in := c.Clone(), c.Inputs()
	conditional.Data.Context = []string{datasets.OwnContext}
	bring(&in)
	conditional = decide(conditional, in, "").Config
	return conditional, conditional.Validate()
}

// WithStart returns the experiment for first weights that were trained on a model.base, and on rows with a scaling, which may be zero. If
// that base is flat, student, student_mixture, mixture, gaussian or sites, it is the default wherever another of these would be.
func WithStart(c *experiment.Config, base string, scaling datasets.Affine) *experiment.Config {
	if base == "none" && c.Data.Discrete() { // A uniform base leaves no constants.
		base = flatBase
	}
	return Revise(c, func(in *experiment.Inputs) {
		if slices.Contains([]string{flatBase, studentBase, largeBase, mixtureBase, gaussianBase, "sites"}, base) {
			in.Start.Base = base
		}
		in.Start.Scaling = scaling
	})
}

// WithOwnKernel returns the experiment for a program that brings the kernel of its chains.
func WithOwnKernel(c *experiment.Config) *experiment.Config {
	return Revise(c, func(in *experiment.Inputs) { in.Own.HasSteps = true })
}

// WithOwnLoop returns the experiment for chains whose weights a program sets. mixture allows a mixture as their reference.
func WithOwnLoop(c *experiment.Config, mixture bool) *experiment.Config {
	return Revise(c, func(in *experiment.Inputs) { in.Own.Loop, in.Own.LoopMixture = true, mixture })
}
