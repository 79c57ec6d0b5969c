package tempering

import (
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/support/advice"
)

// caller returns for whom the methods of a round word their remedies.
func (r *Round) caller() advice.Caller {
	switch {
	case !r.Flags:
		return advice.Caller{}
	case len(r.Betas) < 2:
		return advice.Caller{Language: advice.Command, Task: advice.SampleEnergy}
	}
	return advice.Caller{Language: advice.Command, Task: advice.DiagnoseEnergy}
}

// newFinding returns the result of a rule, which still lacks its code.
func newFinding(level, problem string, remedies ...advice.Remedy) advice.Finding {
	return advice.Finding{Level: level, Problem: problem, Remedies: remedies}
}

func useSetting(key, value string) advice.Remedy { return advice.Set(key, value).Say("use {}") }

// longer, moreSteps and moreRungs are remedies.
func (r *Round) longer() advice.Remedy {
	const factor, minScans = 4, 100
	return advice.Set("scans", max(minScans, factor*r.Scans)).Say("measure longer")
}

// addLonger lets a finding advise more scans too, if they are too few for a round trip on any ladder of this size.
func (r *Round) addLonger(f advice.Finding) advice.Finding {
	longer := r.longer()
	if r.Scans <= 2*len(r.Betas) && !slices.ContainsFunc(f.Remedies, func(other advice.Remedy) bool { return other.Key == longer.Key }) {
		f.Remedies = append(slices.Clip(f.Remedies), longer)
	}
	return f
}

func (r *Round) moreSteps() advice.Remedy {
	if r.Search != nil {
		return advice.Say("write the model so that the scales of its parameters do not depend on each other (non-centred)")
	}
	return advice.More("sampler.steps", r.ChainSteps).Say("raise {} above %d", r.ChainSteps)
}

// moreRungs has one number for all findings of a round, which is enough for all of its pairs.
func (r *Round) moreRungs() advice.Remedy {
	rungs := len(r.Betas) + max(1, r.missingRungs())
	if r.hasFewRungs() {
		rungs = SuggestRungs(r.Barrier)
	}
	remedy := advice.Set("tempering.rungs", rungs).Say("add %s", number(rungs-len(r.Betas), "rung"))
	switch {
	case r.Flags:
		return remedy.Say("use {}")
	case r.Path == PathNoise: // The network has learnt these levels.
		return remedy.OnlyIn(advice.Train)
	case r.Path == PathTrajectory: // The rungs are those that the training offers.
		return r.longer()
	}
	return remedy
}

// targetStepSize returns that of the target rung; 0 if it is not known.
func (r *Round) targetStepSize() float64 {
	if len(r.StepSizes) == 0 {
		return 0
	}
	return r.StepSizes[len(r.StepSizes)-1]
}
