package recipes

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

// This file gives a run that continues the defaults that it began with, and suits them to a new length.

// KeepDefaults lets a run continue with the defaults that it began with. earlier is the same experiment as [experiment.Marshal] wrote it then: keys
// that were not set take their values from there. A key that a program has changed counts as set, and a section whose kind differs gets the
// defaults of that kind. Files of the model or the loss that only earlier names are read into Files, since their names are relative to its
// folder. If one cannot be read, building the model reports that.
func KeepDefaults(c, earlier *experiment.Config) {
	in, own := c.Inputs(), c.ModelFiles()
	in.Earlier = earlier.Clone()
	*c = *decide(inGroupsOf(c, earlier), in, "").Config
	for key, name := range c.ModelFiles() {
		if _, isOwn := own[key]; isOwn {
			continue
		}
		if content, err := earlier.ReadFile(name); err == nil {
			files := map[string][]byte{name: content}
			maps.Copy(files, c.Files)
			c.Files = files
		}
	}
}

// fillFromEarlier also takes the zeros of the earlier experiment, so that no later layer turns on what the run did not have.
func (d *draft) fillFromEarlier() {
	earlier := d.in.Earlier
	if earlier == nil {
		return
	}
	ownLength := d.Train.Steps != 0 || d.Train.Epochs != 0
	skipped := map[string]bool{
		"name": true, "seed": true,
		"train.steps": ownLength, "train.epochs": ownLength, // Only one of the two may have a value.
		"train.chain_steps":     d.IsSet("sampler.steps") && d.Sampler.Steps != earlier.Sampler.Steps, // It would hide the new number.
		"tempering.gradient_on": d.Optimizer.MaxKL > 0,                                                // A new bound decides it.
	}
	for _, kind := range []string{"data.dataset", "model.kind", "loss.kind", "sampler.kind", "optimizer.kind", "backend.kind"} {
		section, _, _ := strings.Cut(kind, ".")
		skipped[section] = d.IsSet(kind) && d.TextOf(kind) != earlier.TextOf(kind) // Its keys mean something else.
	}
	d.FillFrom(earlier, func(path string) bool {
		section, _, _ := strings.Cut(path, ".")
		return skipped[path] || skipped[section] && path != threadsKey
	})
	if !d.IsWritten("loss.coupling.within_classes") && d.Loss.Coupling.Kind == earlier.Loss.Coupling.Kind {
		d.Loss.Coupling.WithinClasses = earlier.Loss.Coupling.WithinClasses
	}
}

// Continue prepares the experiment for resuming a run at a step. Its stored experiment is earlier, and it was to make so many steps. It includes
// [experiment.Config.Reopen]. Another train.max_time drops the run's cooldown, and a first one replaces a length that the user does not state again.
// Further steps are all made, also after an early stop: the rate rises again, so the likelihood is worse before it is better.
func Continue(c *experiment.Config, earlier *experiment.Config, step, steps int) {
	if c.Train.MaxTime != earlier.Train.MaxTime {
		dropUnlessStated(c, "optimizer.cooldown")
		if earlier.Train.MaxTime == 0 && !c.Tempering.OnNoise() {
			dropUnlessStated(c, "train.steps")
			dropUnlessStated(c, "train.epochs")
		}
	}
	// The steps of a run with a second phase are only a limit, so any length that is given replaces them.
	replacesLimit := earlier.Recipe().SecondPhase > 0 && (c.IsStated("train.steps") && !earlier.Train.AllSteps || c.Train.Steps != earlier.Train.Steps)
	hasMoreSteps := c.Train.Steps > earlier.Train.Steps || replacesLimit && c.Train.Steps > step
	isLonger := hasMoreSteps || c.Train.Epochs > earlier.Train.Epochs || replacesLimit && c.Train.Epochs > 0
	if isLonger && c.Train.Patience > 0 && !c.IsStated("train.patience") && !c.IsStated("train.all_steps") {
		c.Train.AllSteps = true
	}
	c.Reopen(cmp.Or(earlier.KnownSteps(), steps))
	if replacesLimit && c.Train.Steps != step {
		continuePhases(c, earlier, step)
	}
	if hasMoreSteps && c.Recipe().IsPlain && step > 0 {
		restartRate(c, step)
	}
	settleRecipe(c)
}

// restartRate lets the reopened cosine of a plain energy fall anew from a step. A stretched one would give a run that is doubled twice only
// half of the planned sum of rates. It falls for at least half of the run, so a few further steps do not undo the earlier decay.
func restartRate(c *experiment.Config, step int) {
	const maxHold = 0.5
	rate := &c.Optimizer.LR
	if (rate.Kind == "cosine" || rate.Kind == "hold_cosine") && rate.Steps == schedules.WholeRun && !c.IsStated("optimizer.lr") {
		rate.Kind = "hold_cosine"
		rate.Hold = min(maxHold, twoDigits(float64(step)/float64(c.Train.Steps)))
		c.Forget("optimizer.lr")
	}
}

// dropUnlessStated turns a key off that only the stored experiment of a run has set.
func dropUnlessStated(c *experiment.Config, path string) {
	if !c.IsStated(path) {
		c.Unset(path)
	}
}

// continuePhases suits the rate of a run with a second phase to a length that the user now gives at a step. Before that phase the run becomes
// one without it, since nothing says that its prior may fall. After its end, a further phase follows.
func continuePhases(c *experiment.Config, earlier *experiment.Config, step int) {
	if c.IsStated("optimizer.lr") {
		return
	}
	rate := &c.Optimizer.LR
	switch {
	case step <= earlier.Recipe().SecondPhase:
		*rate = schedules.Config{Kind: "cosine", Start: rate.Start, End: rate.Start / 100, Steps: schedules.WholeRun}
	case step == earlier.Train.Steps:
		rate.Milestones = append(slices.Clone(rate.Milestones), step)
	}
	c.Forget("optimizer.lr")
}
