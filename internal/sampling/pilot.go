package sampling

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/sampling/posterior"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file puts the search of package posterior before chains on the device.

// needsPilot reports whether a search can help or check the chains. Known moments check them better.
func (o SampleOptions) needsPilot(e models.Energy) bool {
	if _, discrete := e.(models.Discrete); discrete || models.IsCoupled(e) {
		return false
	}
	_, analytic := e.(models.Known)
	facts, _ := KnownFacts(e, o.Sampler)
	return o.FindReference || o.keepsTarget() && facts.Mean == nil && (o.Tempering.Rungs > 1 || !analytic)
}

// keepsTarget reports whether the chains are meant to follow exp(−βE), perhaps within a box.
func (o SampleOptions) keepsTarget() bool {
	s := o.Sampler
	s.Box = nil
	return s.OtherTarget() == "" && !s.Settles()
}

// runPilot searches exp(−βE). The pilot is nil if no point with a finite energy was found, which the chains will report.
func (o SampleOptions) runPilot(ctx context.Context, b *backend.Backend, e models.Energy) (*posterior.Pilot, error) {
	host, err := o.hostEnergy(b, e)
	if err != nil {
		return nil, err
	}
	defer host.free()
	if host.at == nil {
		return nil, errNoGradient
	}
	p := posterior.Options{Seed: o.Seed, Names: o.names, Cost: host.cost, Threads: threadsOn(host.by), Searching: jobOf(ctx).Searching}
	if stored, ok := readLadderState(jobOf(ctx).Checkpoint.peek()); ok {
		p.PilotVersion = stored.Pilot
	}
	if box, walled := o.Sampler.Bounds(); walled {
		p.Lower, p.Upper = slices.Repeat([]float64{box.Lo}, e.Dim()), slices.Repeat([]float64{box.Hi}, e.Dim())
	} else if o.Reference != nil {
		p.Starts = o.Reference.Mean
	}
	o.recorder = nil
	energy, values := o.target(host)
	p.Values = values
	pilot, err := posterior.RunPilot(ctx, energy, e.Dim(), p, o.describePlainChains())
	if errors.Is(err, posterior.ErrNoSupport) {
		return nil, nil
	}
	return pilot, err
}

// describePlainChains returns the job of chains without a ladder; nil for a ladder.
func (o SampleOptions) describePlainChains() *posterior.PlainChains {
	if o.Tempering.Rungs > 1 {
		return nil
	}
	samples, steps := float64(o.Samples), float64(o.Sampler.Steps)
	all := samples * steps
	if !o.Sampler.Settles() {
		all = float64(o.Tempering.Chains)*float64(o.Burn)*steps + samples*cmp.Or(float64(o.Thin), float64(o.Gap)*steps)
	}
	return &posterior.PlainChains{Gradients: all * float64(max(1, o.Sampler.LeapfrogSteps)), NeedStarts: o.FindReference}
}

// chooseReference sets the reference from the box or from the pilot, and reports whether it is the pilot's. Unless the ladder adapts, it is a
// single Gaussian.
func (o *SampleOptions) chooseReference(dim int, adapts bool) (fromPilot bool) {
	const widening = 1.1 // on top of the mixture's tails: a narrow reference misses mass, while a wide one costs little
	if box, walled := o.Sampler.Bounds(); walled {
		o.Reference = &models.Gaussian{Mean: slices.Repeat([]float64{(box.Lo + box.Hi) / 2}, dim), Std: slices.Repeat([]float64{(box.Hi - box.Lo) / 2}, dim)}
		return false
	}
	if o.pilot == nil {
		return false
	}
	q := o.pilot.Mixture()
	if q == nil {
		return false
	}
	o.Reference = new(q.Moments())
	floats.Scale(widening, o.Reference.Std)
	switch t := &o.Tempering; {
	case t.Rungs < 2 || t.Path != "linear" || t.Reference != "gaussian":
	case len(q.Weights) > 1 && adapts:
		o.mixture = q
	default:
		t.Reference = "variational"
	}
	return true
}

// checkChains adds to the measured round of chains on the device what they cannot see. x [n·dim] has their states, and energy [n] may be nil.
func (o SampleOptions) checkChains(r *tempering.Round, x []float32, energy []float64, dim int) {
	if o.mixture != nil {
		r.Reference = tempering.MixtureReference
	}
	if len(r.Betas) > 1 || o.keepsTarget() && r.Ladders > 1 { // A single chain that is stuck has no spread either.
		checkRounding(r, backend.To64(x), energy, dim, o.names)
	}
	if o.pilot != nil && o.keepsTarget() {
		o.pilot.Check(r, backend.To64(x))
	}
}

// dispersedStarts returns other starting points for the chains of an energy; nil without a search.
func (o SampleOptions) dispersedStarts() *dispersedStarts {
	if o.pilot == nil || o.pilot.Improper() != "" || o.mixture != nil {
		return nil
	}
	modes := o.pilot.Modes(numMinima)
	if modes == nil {
		return nil
	}
	return &dispersedStarts{modes: backend.To32(modes)}
}
