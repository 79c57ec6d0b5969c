package recipes

import (
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
)

// This file divides a new run into groups that average their parameters, and has the defaults of their outer step.

// The outer step of a new run. DiLoCo's 0.7 and 0.9 need many rounds: with 15 they are worse than one group alone. A loss with
// chains gets no momentum, which moves the weights to where no chain has been. See "Groups" in docs/benchmarks/cluster.md.
const (
	usualOuterRate     = 1.0
	usualOuterMomentum = 0.5
)

// ChooseGroups divides a new run that has got its shards from [ChooseShards] into groups that average their parameters every so
// many steps, or for 1 their gradients in bfloat16. Each gets an equal part of the shards, the rows of a step, the chains and the buffer, so
// a step has the same work as before.
//
// The experiment is then as if these keys had been set, and [KeepDefaults] repeats the division for a resumed run. If it cannot be
// divided, it stays as it is, and why says so.
func ChooseGroups(c *experiment.Config, groups, every int) (why string) {
	if why := whyNoGroups(c, groups); why != "" {
		return why
	}
	divided := withLayout(c, func(l *experiment.Layout) { l.Groups, l.Every = groups, every })
	for _, path := range listKeysOfGroups(c) {
		total := *c.Count(path)
		if total%groups != 0 {
			return fmt.Sprintf("%s: %d is no multiple of %d", path, total, groups)
		}
		*divided.Count(path) = total / groups
	}
	if c.Recipe().LengthFactor > 0 && !c.IsGiven("evaluate.ladders") && c.WhyUnread("evaluate.ladders") == "" { // They stay those of one model.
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

// whyNoGroups returns why Kelvin does not choose so many groups; "" if it may.
func whyNoGroups(c *experiment.Config, groups int) string {
	keys := []string{"averaging.groups", "averaging.every", "averaging.outer", "averaging.lr", "averaging.momentum", "averaging.format", "averaging.delay"}
	switch l := c.Inputs().Layout; {
	case c.Recipe().Name == "" || !c.IsNew() || slices.ContainsFunc(keys, c.IsGiven):
		return "the experiment sets its averaging"
	case c.Optimizer.MaxKL > 0 || c.Train.CorrectShares:
		return "optimizer.max_kl and train.correct_shares need all chains in one group"
	case l.WholeBatch && l.Growth.Batch < groups:
		return "the loss needs the whole batch"
	case l.ChainSplit+l.RowSplit == 0: // Given shards have the same results on any replicas.
		return "the experiment sets its own shards"
	case c.Train.Epochs > 0:
		return "each group would make all train.epochs: give train.steps"
	case c.Train.Batch == experiment.AllRows || c.Tempering.Chains == experiment.AllRows:
		return "a step has all rows"
	case c.Loss.Chains() && c.Tempering.Placement != "ladder":
		return "tempering.placement is " + c.Tempering.Placement
	}
	return ""
}

// listKeysOfGroups returns the keys that count for each group, so that chosen groups divide them.
func listKeysOfGroups(c *experiment.Config) []string {
	if !c.Loss.Chains() {
		return []string{"train.split", "train.batch"}
	}
	return []string{"tempering.split", "tempering.chains", "buffer.size", "train.batch"}
}

// inGroupsOf returns the experiment with the division of an earlier one whose groups were chosen: keys that have the totals of its groups
// get the part of one.
func inGroupsOf(c *experiment.Config, earlier *experiment.Config) *experiment.Config {
	groups := earlier.Averaging.Groups
	if groups < 2 || c.IsGiven("averaging.groups") {
		return c
	}
	c = c.Clone()
	for _, path := range listKeysOfGroups(c) {
		if each := *earlier.Count(path); c.IsGiven(path) && *c.Count(path) == groups*each {
			*c.Count(path) = each
		}
	}
	return c
}

// fillOuterStep sets the outer step of a new run.
func (d *draft) fillOuterStep() {
	if a := &d.Averaging; a.Outer == "nesterov" {
		fill(d, "averaging.lr", &a.LR, usualOuterRate)
		fill(d, "averaging.momentum", &a.Momentum, pick(d.Loss.Chains(), 0, usualOuterMomentum))
	} else if a.Outer == "sync" && (a.WithDefaults().Format != "fp32" || a.Delay) {
		fill(d, "averaging.round_gradients", &a.RoundGradients, true)
	}
}
