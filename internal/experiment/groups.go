package experiment

import (
	"fmt"
	"slices"
)

// This file divides a new run into groups that average their parameters, and has the defaults of their outer step.

// The outer step of a new run. DiLoCo's 0.7 and 0.9 need many rounds: with 15 they are worse than one group alone. A loss with
// chains gets no momentum, which moves the weights to where no chain has been. See "Groups" in docs/benchmarks/cluster.md.
const (
	usualOuterRate     = 1.0
	usualOuterMomentum = 0.5
)

// chosenGroups is the choice of [Config.ChooseGroups]; zero without one.
type chosenGroups struct {
	groups, every int
}

// ChooseGroups divides a new run that has got its shards from [Config.ChooseShards] into groups that average their parameters every so
// many steps, or for 1 their gradients in bfloat16. Each gets an equal part of the shards, the rows of a step, the chains and the buffer, so
// a step has the same work as before.
//
// The experiment is then as if these keys had been set, and [Config.KeepDefaults] repeats the division for a resumed run. If it cannot be
// divided, it stays as it is, and why says so.
func (c *Config) ChooseGroups(groups, every int) (why string) {
	if why := c.whyNoGroups(groups); why != "" {
		return why
	}
	divided, f := c.Clone(), c.facts
	f.groups = chosenGroups{groups, every}
	divided.update(f)
	for _, path := range c.listKeysOfGroups() {
		total := int(c.field(path).Int())
		if total%groups != 0 {
			return fmt.Sprintf("%s: %d is no multiple of %d", path, total, groups)
		}
		divided.field(path).SetInt(int64(total / groups))
	}
	if c.followsPlainRecipe() && !c.isGiven("evaluate.ladders") && c.unread("evaluate.ladders") == "" { // They stay those of one model.
		divided.Evaluate.Ladders = c.MeasuringChains()
	}
	s := newSplitting(c, 0, "")
	for _, fault := range s.faultsOf(divided) {
		if !slices.Contains(s.faults, fault) {
			return fault
		}
	}
	*c = *divided
	return ""
}

// setsAveraging reports whether the user has given a key of the section averaging, or the experiment is that of a run which has begun.
func (c *Config) setsAveraging() bool {
	keys := []string{"averaging.groups", "averaging.every", "averaging.outer", "averaging.lr", "averaging.momentum", "averaging.format", "averaging.delay"}
	return c.defaults == nil || c.facts.earlier != nil || c.facts.text.isStored() || slices.ContainsFunc(keys, c.isGiven)
}

// whyNoGroups returns why Kelvin does not choose so many groups; "" if it may.
func (c *Config) whyNoGroups(groups int) string {
	switch {
	case c.setsAveraging():
		return "the experiment sets its averaging"
	case c.Optimizer.MaxKL > 0 || c.Train.CorrectShares:
		return "optimizer.max_kl and train.correct_shares need all chains in one group"
	case c.facts.wholeBatch && c.facts.growth.Batch < groups:
		return "the loss needs the whole batch"
	case c.facts.chainSplit+c.facts.rowSplit == 0: // Given shards have the same results on any replicas.
		return "the experiment sets its own shards"
	case c.Train.Epochs > 0:
		return "each group would make all train.epochs: give train.steps"
	case c.Train.Batch == AllRows || c.Tempering.Chains == AllRows:
		return "a step has all rows"
	case c.Loss.Chains() && c.Tempering.Placement != "ladder":
		return "tempering.placement is " + c.Tempering.Placement
	}
	return ""
}

// listKeysOfGroups returns the keys that count for each group, so that chosen groups divide them.
func (c *Config) listKeysOfGroups() []string {
	if !c.Loss.Chains() {
		return []string{"train.split", "train.batch"}
	}
	return []string{"tempering.split", "tempering.chains", "buffer.size", "train.batch"}
}

// fillGroups sets what [Config.ChooseGroups] has chosen.
func (c *Config) fillGroups() {
	if g := c.facts.groups; g.groups > 0 {
		fill(c, "averaging.groups", &c.Averaging.Groups, g.groups)
		fill(c, "averaging.every", &c.Averaging.Every, g.every)
		if g.every == 1 {
			fill(c, "averaging.outer", &c.Averaging.Outer, "sync")
			fill(c, "averaging.format", &c.Averaging.Format, "bf16")
		}
	}
}

// fillOuterStep sets the outer step of a new run.
func (c *Config) fillOuterStep() {
	if a := &c.Averaging; a.Outer == "nesterov" {
		fill(c, "averaging.lr", &a.LR, usualOuterRate)
		fill(c, "averaging.momentum", &a.Momentum, pick(c.Loss.Chains(), 0, usualOuterMomentum))
	} else if a.Outer == "sync" && (a.WithDefaults().Format != "fp32" || a.Delay) {
		fill(c, "averaging.round_gradients", &a.RoundGradients, true)
	}
}

// inGroupsOf returns the experiment with the division of an earlier one whose groups were chosen: keys that have the totals of its groups
// get the part of one.
func (c *Config) inGroupsOf(earlier *Config) *Config {
	groups := int64(earlier.Averaging.Groups)
	if groups < 2 || c.isGiven("averaging.groups") {
		return c
	}
	c = c.Clone()
	for _, path := range c.listKeysOfGroups() {
		if each := earlier.field(path).Int(); c.isGiven(path) && c.field(path).Int() == groups*each {
			c.field(path).SetInt(each)
		}
	}
	return c
}
