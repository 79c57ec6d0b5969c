package recipes

import (
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
)

// This file lets the defaults follow the machines of a run, and the barrier of its ladder. benchmarks/learning/scaling.py measures what a
// larger batch buys.

// fillLayout sets the keys that the functions of this file, [ChooseShards] and [ChooseGroups] have chosen.
func (d *draft) fillLayout() {
	l := d.in.Layout
	fillChosen := func(layer, path string, n int) {
		if n > 0 {
			d.fillAs(layer, func() { d.FillValue(path, n) })
		}
	}
	const ofReplicas, ofMachines = "default for the replicas", "default for the machines"
	fillChosen(ofReplicas, "tempering.split", l.ChainSplit)
	fillChosen(ofReplicas, "train.split", l.RowSplit)
	fillChosen(ofMachines, "averaging.groups", l.Groups)
	fillChosen(ofMachines, "averaging.every", l.Every)
	fillChosen("default for the measured barrier", "tempering.rungs", l.Rungs)
	fillChosen("default for the cores and the work", threadsKey, l.Threads)
	if l.Every == 1 {
		d.fillAs(ofMachines, func() {
			fill(d, "averaging.outer", &d.Averaging.Outer, "sync")
			fill(d, "averaging.format", &d.Averaging.Format, "bf16")
		})
	}
}

// withLayout is [Revise] for the layout.
func withLayout(c *experiment.Config, change func(*experiment.Layout)) *experiment.Config {
	return Revise(c, func(in *experiment.Inputs) { change(&in.Layout) })
}

// LeavesRungsOpen reports whether the measured barrier may choose the rungs of a new run. That needs a plain energy on an adaptive ladder
// that the user has left alone, and that does not start from a mixture, whose proposals reach the model on every rung. For large images a
// pilot run on the host would take minutes.
func LeavesRungsOpen(c *experiment.Config) bool {
	t, r := c.Tempering, c.Recipe()
	isOpen := c.HasDefault("tempering.rungs") && !c.IsGiven("tempering.betas") && c.IsNew() && !c.Inputs().Own.Loop
	return isOpen && r.IsPlain && r.Name != LargeImages && t.HasLadder() && t.Reference != mixtureReference && t.Ladder == "adaptive" && t.Placement == "ladder"
}

// ChooseRungs gives a new run that [LeavesRungsOpen] so many rungs, and the defaults that follow from them. 0 changes nothing. It must
// precede [Grow] and [ChooseShards].
func ChooseRungs(c *experiment.Config, rungs int) {
	if rungs > 0 && LeavesRungsOpen(c) {
		*c = *withLayout(c, func(l *experiment.Layout) { l.Rungs = rungs })
	}
}

const threadsKey = "backend.threads"

// LeavesThreadsOpen reports whether [ChooseThreads] has an effect: the run is new, and its user has not set backend.threads.
func LeavesThreadsOpen(c *experiment.Config) bool { return c.HasDefault(threadsKey) && c.IsNew() }

// ChooseThreads gives a run that [LeavesThreadsOpen] so many threads.
func ChooseThreads(c *experiment.Config, threads int) {
	if threads != c.Backend.Threads && LeavesThreadsOpen(c) {
		*c = *withLayout(c, func(l *experiment.Layout) { l.Threads = threads })
	}
}

// FindGrowth returns whether a new run leaves its batch and its chains to Kelvin. A given rate or schedule needs a given length too, since it
// could not follow a shorter one. The factor is the largest one on the batch for a single card: as much as the default length of a plain
// energy has grown, so that small jobs are the same on every device, and 1 if the user has set a key that would have to follow.
func FindGrowth(c *experiment.Config) (canGrow bool, factorOnOneCard int) {
	keys := []string{"train.batch", "train.epochs", "tempering.chains"}
	if !leavesShardsOpen(c) || slices.ContainsFunc(keys, c.IsGiven) || c.Train.Batch == experiment.AllRows || c.Optimizer.Kind == "sgd" || c.Loss.LikeTorchEBM() {
		return false, 1
	}
	hasSchedule := c.IsGiven("optimizer.lr") || c.IsGiven("loss.contrast_from")
	for path, s := range c.Schedules() {
		hasSchedule = hasSchedule || c.IsGiven(path) && s.Kind != "constant"
	}
	if hasSchedule {
		return hasGivenLength(c) || c.Train.MaxTime > 0, 1
	}
	return true, pick(c.IsGiven("buffer.size") || c.HasDomain(), 1, max(1, c.Recipe().LengthFactor))
}

// Grow gives a new run a larger batch, if [FindGrowth] allows it. It must precede [ChooseShards]. A given length or rate stays.
func Grow(c *experiment.Config, g experiment.Growth) {
	*c = *withLayout(c, func(l *experiment.Layout) { l.Growth = g })
}

// fillBatch sets the default of train.batch, which is n on one card.
func (d *draft) fillBatch(n int) { fill(d, "train.batch", &d.Train.Batch, d.growCount(n)) }

// growCount returns a default number of rows or chains in a step under the run's [experiment.Growth].
func (d *draft) growCount(n int) int { return n * max(1, d.in.Layout.Growth.Batch) }

// shrinkLength returns a default number of steps under the run's [experiment.Growth].
func (d *draft) shrinkLength(steps int) int {
	return int(scaleDefault(float64(steps), d.in.Layout.Growth.Steps))
}

// scaleDefault returns a default times a factor of [experiment.Growth].
func scaleDefault(value, factor float64) float64 {
	return pick(factor == 0, value, twoDigits(value*factor))
}
