package tempering

import (
	"fmt"
	"strings"
)

// ownFlags are the flags of `coordinator sample` and `coordinator tempering` for single keys of an experiment.
var ownFlags = map[string]string{
	"sampler.steps": "--steps", "sampler.step_size": "--step-size", "sampler.kind": "--sampler",
	"tempering.chains": "--chains", "tempering.rungs": "--rungs",
}

// key names a key of an experiment in a cure, or its flag if flags have set the round.
func (r *Round) key(name string) string {
	if !r.Flags {
		return name
	}
	if flag, ok := ownFlags[name]; ok {
		return flag
	}
	if key, ok := strings.CutPrefix(name, "tempering."); ok {
		return "--tempering " + key
	}
	return "--set " + name
}

// set is key with a value.
func (r *Round) set(name, value string) string {
	between := ": "
	if _, own := ownFlags[name]; r.Flags && own {
		between = " "
	} else if r.Flags {
		between = "="
	}
	return r.key(name) + between + value
}

// longer, moreSteps and moreRungs are remedies.
func (r *Round) longer() string {
	if !r.Flags {
		return "measure longer"
	}
	flag := "--scans"
	if len(r.Betas) < 2 { // The rules for the end of a measurement need a ladder.
		flag = "--min-scans"
	}
	return fmt.Sprintf("measure longer (%s %d)", flag, 4*r.Scans)
}

func (r *Round) moreSteps() string {
	if r.Search != nil {
		return "write the model so that the scales of its parameters do not depend on each other (non-centred)"
	}
	return fmt.Sprintf("raise %s above %d", r.key("sampler.steps"), r.ChainSteps)
}

// moreRungs has one number for all findings of a round, which is enough for all of its pairs.
func (r *Round) moreRungs() string {
	rungs := len(r.Betas) + max(1, r.missingRungs())
	if r.hasFewRungs() {
		rungs = SuggestRungs(r.Barrier)
	}
	if !r.Flags {
		return fmt.Sprintf("add %s (tempering.rungs: %d)", number(rungs-len(r.Betas), "rung"), rungs)
	}
	return fmt.Sprintf("use --rungs %d", rungs)
}
