// Package sampling draws from a fixed energy by parallel tempering, measures log Z, and says whether the result can be trusted. [Defaults]
// has the options for an energy of which nothing is known, such as a posterior; the commands start from the same values, and their flags
// replace single ones. The package evaluation exports the main types and functions to users, so their exported fields and methods are
// promises.
//
//	o, err := sampling.Defaults(energy, 4000, nil, nil)
//	samples, err := SampleEnergy(ctx, backend, energy, o)
package sampling

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/sampling/posterior"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

const (
	Seed   = 1
	Chains = 64  // ladders in parallel
	Rungs  = 8   // at first; the ladder then takes as many as its barrier needs
	Burn   = 500 // scans in which the ladder adapts
	Gap    = 10  // scans between two samples of a chain, at least
	// Beyond is the multiple of the planned scans that a ladder may make if its chains nearly agree by then.
	Beyond = 4
	// ReferenceStd is the standard deviation of the draws around 0 from which the search for a reference starts.
	ReferenceStd = 3

	fewestScans = 2500 // that are measured, also for few samples: the chains need them to show that they agree
)

// GapFor returns the scans between two samples of a chain, for so many samples and ladders.
func GapFor(samples, chains int) int { return max(Gap, (fewestScans*chains+samples-1)/samples) }

// Kernel returns keys of the sampler section for real numbers on a ladder. Every rung learns its own scales, and in these units a few
// leapfrog steps decorrelate a state.
func Kernel() []string {
	return []string{"kind=hmc", "steps=2", "step_size=0.1", "leapfrog_steps=3", "mass=adapt"}
}

// AddsSlices reports whether a ladder may mix in slice steps by itself, given the keys that the user set for the sampler.
func AddsSlices(s samplers.Config, keys []string) bool {
	return s.Mass.Adapts() && !has(keys, "slices")
}

func has(keys []string, key string) bool {
	return slices.ContainsFunc(keys, func(set string) bool { return strings.HasPrefix(set, key+"=") })
}

// Defaults returns the options for n samples of an energy. sampler and ladder have keys of the sections sampler and tempering, as
// key=value, that replace the defaults. Real numbers without any but chains and rungs are sampled by package posterior, see [Automatic].
// The error names every faulty key.
func Defaults(e models.Energy, n int, sampler, ladder []string) (o SampleOptions, err error) {
	if n < 1 {
		return o, fmt.Errorf("samples: %d, want at least 1", n)
	}
	_, discrete := e.(models.Discrete)
	o = SampleOptions{Samples: n, Burn: Burn, Gap: Gap, Seed: Seed, ReferenceStd: ReferenceStd, FindReference: !discrete}
	usual := []string{fmt.Sprintf("chains=%d", Chains)}
	if o.Tune = !has(ladder, "rungs") && !has(ladder, "betas"); o.Tune {
		usual = append(usual, fmt.Sprintf("rungs=%d", Rungs))
	}
	if o.Tempering, err = TemperingConfig(append(usual, ladder...)); err != nil {
		return o, err
	}
	laddered := o.Tempering.Rungs > 1
	switch {
	case has(sampler, "kind"):
		usual = nil
	case discrete || !laddered: // for discrete states the sampling chooses the kind
		usual = []string{"kind=mala"}
	default:
		usual = Kernel()
	}
	if o.Sampler, err = SamplerConfig(append(usual, sampler...)); err != nil {
		return o, err
	}
	if chains := o.Tempering.Chains; laddered {
		o.Gap, o.AddSlices = GapFor(n, chains), AddsSlices(o.Sampler, sampler)
		o.Scans = (n + chains - 1) / chains * o.Gap
		o.Beyond = Beyond * o.Scans
	}
	chosen := func(set string) bool { return !strings.HasPrefix(set, "chains=") && !strings.HasPrefix(set, "rungs=") }
	if laddered && !discrete && len(sampler) == 0 && !slices.ContainsFunc(ladder, chosen) {
		o.automatic = &posterior.Options{}
		if has(ladder, "chains") {
			o.automatic.Ladders = o.Tempering.Chains
		}
		if has(ladder, "rungs") {
			o.automatic.Rungs = o.Tempering.Rungs
		}
	}
	return o, o.Validate()
}
