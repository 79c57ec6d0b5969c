package sampling

import (
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

const (
	Seed   = 1
	Chains = 64  // ladders in parallel
	Rungs  = 8   // at first; the ladder then takes as many as its barrier needs
	Burn   = 500 // scans in which the ladder adapts
	Gap    = 10  // scans between two samples of a chain, at least
	// Beyond is the multiple of the planned scans that a ladder may make if its chains nearly agree by then.
	Beyond = 8
	// ReferenceStd is the standard deviation of the reference around 0 if no search finds a better one.
	ReferenceStd = 3

	minScans = 2500 // that are measured, also for few samples: the chains need them to show that they agree
)

// gapFor returns the scans between two samples of a chain, for so many samples and ladders.
func gapFor(samples, chains int) int { return max(Gap, (minScans*chains+samples-1)/samples) }

// kernel returns keys of the sampler section for real numbers on a ladder. Every rung learns its own scales, and in these units a few
// leapfrog steps decorrelate a state.
func kernel() []string {
	return []string{"kind=hmc", "steps=2", "step_size=0.1", "leapfrog_steps=3", "mass=adapt"}
}

// Defaults is [Request.Plan] for n samples, with keys of the sections sampler and tempering.
func Defaults(e models.Energy, n int, sampler, ladder []string) (SampleOptions, error) {
	return Request{Length: Length{Samples: n}, Sampler: sampler, Tempering: ladder}.Plan(e)
}
