package sampling

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/sampling/posterior"
	"github.com/kelvin-ebm/kelvin/internal/support/hostmem"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Request has what a user has said about sampling an energy of which nothing is known. Zero values leave the choice to [Request.Plan].
type Request struct {
	Length
	Sampler, Tempering []string // keys of these sections, as key=value
	Tune               *bool    // whether the number of rungs adapts; nil: unless it is given
	// OnDevice says that the user has chosen something else that only the ladder on the device has, such as a reference.
	OnDevice bool
}

// Length has what a user has said about the length of a sampling, of an energy or of a trained model.
type Length struct {
	Samples int
	// AnySamples says that Samples is only a default, so that with Scans or Stop it does not end the scans.
	AnySamples bool
	Burn       *int // scans before the measured ones
	Gap        int  // scans between two samples of a chain
	MinScans   int  // measured scans, over which the samples are spread
	Scans      int  // measured scans, at most
	Stop       Until
}

// limited reports whether the user has a rule that ends the scans.
func (l Length) limited() bool { return l.Scans > 0 || l.Stop != Until{} }

// CheckLimits returns an error for each number of scans above its limit.
func (l Length) CheckLimits() error {
	return experiment.CheckCounts(map[string]int{"burn": *cmp.Or(l.Burn, new(0)), "gap": l.Gap, "scans": max(l.MinScans, l.Scans)})
}

// CheckMemory returns an error if this process cannot hold the samples, of dim numbers each. With a rule that ends the scans they may be fewer.
func (l Length) CheckMemory(dim int) error {
	if err := hostmem.Check(float64(l.Samples), 4*dim+hostmem.SampleOverhead, hostmem.Limit()); err != nil && !l.limited() {
		return fmt.Errorf("%d of %d numbers %w: draw fewer at once, with several seeds", l.Samples, dim, err)
	}
	return nil
}

// Measured returns the gap, the measured scans and the scans up to which ladders go on while they do not agree yet, see [TemperOptions], for
// a number of ladders. usualGap is the default, and verdictScans is the number that may be needed for a verdict, however few the samples are.
func (l Length) Measured(ladders, usualGap, verdictScans int) (gap, scans, beyond int) {
	draws := (l.Samples + ladders - 1) / ladders
	gap = max(cmp.Or(l.Gap, usualGap), (l.MinScans+draws-1)/draws)
	scans = draws * gap
	switch {
	case l.limited() && l.AnySamples:
		return gap, cmp.Or(l.Scans, math.MaxInt32), 0
	case l.limited():
		return gap, min(cmp.Or(l.Scans, scans), scans), 0
	case l.Gap > 0 || l.MinScans > 0:
		return gap, scans, Beyond * scans
	}
	return gap, scans, Beyond * max(scans, verdictScans)
}

// Plan returns the options for an energy. Real numbers are sampled by package posterior, unless the user has chosen a part of the kernel, the
// reference or the path; settings about the length never change the sampler. The error names every faulty key.
func (r Request) Plan(e models.Energy) (o SampleOptions, err error) {
	if r.Samples < 1 {
		return o, fmt.Errorf("samples: %d, want at least 1", r.Samples)
	}
	if err := r.CheckLimits(); err != nil {
		return o, err
	}
	_, discrete := e.(models.Discrete)
	o = SampleOptions{Samples: r.Samples, Burn: *cmp.Or(r.Burn, new(Burn)), Seed: Seed, ReferenceStd: ReferenceStd, FindReference: !discrete, Stop: r.Stop}
	ladder := []string{fmt.Sprintf("chains=%d", Chains)}
	if !has(r.Tempering, "rungs") && !has(r.Tempering, "betas") {
		ladder = append(ladder, fmt.Sprintf("rungs=%d", Rungs))
		o.Tune = true
	}
	o.Tune = *cmp.Or(r.Tune, &o.Tune)
	if o.Tempering, err = TemperingConfig(append(ladder, r.Tempering...)); err != nil {
		return o, err
	}
	laddered := o.Tempering.Rungs > 1
	if o.Sampler, err = SamplerConfig(kernelKeys(r.Sampler, laddered && !discrete)); err != nil {
		return o, err
	}
	chains := o.Tempering.Chains
	if !laddered {
		o.Gap, _, _ = r.Measured(chains, Gap, 0)
		return o, o.Validate()
	}
	o.Gap, o.Scans, o.Beyond = r.Measured(chains, gapFor(r.Samples, chains), 0)
	o.AddSlices = o.Sampler.Mass.Adapts() && !has(r.Sampler, "slices")
	chosen := func(set string) bool { return !strings.HasPrefix(set, "chains=") && !strings.HasPrefix(set, "rungs=") }
	if !discrete && !r.OnDevice && len(r.Sampler) == 0 && !slices.ContainsFunc(r.Tempering, chosen) {
		o.automatic = r.automatic(o)
	}
	return o, o.Validate()
}

// automatic returns the request in the terms of package posterior.
func (r Request) automatic(o SampleOptions) *posterior.Options {
	p := &posterior.Options{MaxScans: r.Scans, Time: r.Stop.Time, RHat: r.Stop.RHat, Restarts: r.Stop.Restarts}
	if has(r.Tempering, "chains") {
		p.Ladders = o.Tempering.Chains
	} else if r.Gap > 0 { // it counts scans for this number, which a black box would not have
		p.Ladders = posterior.Ladders
	}
	if !o.Tune {
		p.Rungs = o.Tempering.Rungs
	}
	if r.Burn != nil {
		p.Burn = *r.Burn
	}
	if p.MinScans = r.MinScans; r.Gap > 0 {
		p.MinScans = max(r.MinScans, (r.Samples+p.Ladders-1)/p.Ladders*r.Gap)
	}
	if p.RHat == 0 && p.Restarts == 0 {
		p.MinScans = max(p.MinScans, r.Scans)
	}
	return p
}

// kernelKeys returns the user's keys of the sampler section after the defaults for their kind. adaptive is for real numbers of unknown scales on
// a ladder: every rung then learns its own, and in these units a few leapfrog steps decorrelate a state.
func kernelKeys(keys []string, adaptive bool) []string {
	if adaptive && !has(keys, "kind") {
		return append(kernel(), keys...)
	}
	kind := "mala" // for discrete states the sampling replaces it
	for _, set := range keys {
		if value, ok := strings.CutPrefix(set, "kind="); ok {
			kind = strings.Trim(value, `"' `)
		}
	}
	usual := KindKeys(kind)
	if adaptive && (kind == "mala" || kind == "hmc") {
		usual = append(usual, "mass=adapt")
	}
	return append(usual, keys...)
}

// KindKeys returns the keys of the sampler section for a kind, with its defaults for a fixed energy.
func KindKeys(kind string) []string {
	if kind == "mala" || kind == "langevin" { // whose scans have many short steps
		return []string{"kind=" + kind, "steps=10", "step_size=0.01"}
	}
	return []string{"kind=" + kind}
}

func has(keys []string, key string) bool {
	return slices.ContainsFunc(keys, func(set string) bool { return strings.HasPrefix(set, key+"=") })
}
