package model

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/sampling/weighing"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file samples a plain energy by importance sampling from its large mixture: a blend, and a network alone as the blend with β = 1.

const (
	// minWeighedSamples of a network alone would take its ladder some seconds.
	minWeighedSamples = 10_000
	// The ladder's log Z shows whether the draws lack mass, if its error is at most maxLadderError, in nats.
	maxLadderError = 0.01
)

// Evaluated is what the evaluation of a model's weights has found about its samples. At most one field is set.
type Evaluated struct {
	Weighed *weighing.Findings // of importance sampling
	Ladder  *tempering.LogZ    // in the units of the data, of a ladder that has mixed
}

// KeepingEvaluated returns options with which a sampling without chains does not find that out again, see [Directly].
func KeepingEvaluated(o DrawOptions, found Evaluated) DrawOptions {
	o.evaluated = found
	return o
}

// WeighedOf returns what importance sampling has found; nil unless it has drawn the samples.
func WeighedOf(s *Samples) *weighing.Findings { return s.weighed }

// sampleByWeights returns samples without chains; nil if importance sampling does not apply, or does not suffice.
func (sm Sampler) sampleByWeights(ctx context.Context, b *backend.Backend, w Snapshot, o DrawOptions) (_ *Samples, err error) {
	m, n, stream := sm.model, sm.countDirect(o), rng.New(o.Seed, rng.Sample, 0, directStream)
	if m.trainedWith != nil && !sameBox(m) {
		o.evaluated = Evaluated{}
	}
	var states []float32
	var found *weighing.Findings
	switch ladder := o.evaluated.Ladder; {
	case BlendingOf(m) != nil:
		states, found, err = weighing.Sample(ctx, b, describeForWeighing(m, w, *m.blending), n, stream, o.evaluated.Weighed)
	case IsCorrection(m) && WhyNoBlend(m) == "":
		states, found, err = weighing.Sample(ctx, b, describeForWeighing(m, w, flat.Blending{Beta: 1}), n, stream, o.evaluated.Weighed)
	case ladder == nil || n < minWeighedSamples || !(ladder.BridgeErr > 0 && ladder.BridgeErr <= maxLadderError):
	case m.Config.Sampler.Adjusted() && m.studentMixtures().largeMixture() != nil && WhyNoBlend(m) == "":
		states, found, err = weighing.SampleInsteadOfLadder(ctx, b, describeForWeighing(m, w, flat.Blending{Beta: 1}), n, stream, ladder.Bridge, ladder.BridgeErr)
	}
	if errors.Is(err, weighing.ErrNeedsLadder) {
		return nil, nil
	}
	if found == nil {
		return nil, err
	}
	s := sm.arrangeDirect(states, o)
	s.weighed = found
	return s, nil
}

// sameBox reports whether the settings of a question have left the box of the run's sampler, and so its density.
func sameBox(m *Model) bool {
	box, walled := m.Config.Sampler.Bounds()
	trainedBox, wasWalled := m.trainedWith.Sampler.Bounds()
	return box == trainedBox && walled == wasWalled
}

// describeForWeighing returns a blend of some weights. [WhyNoBlend] must have no objection.
func describeForWeighing(m *Model, w Snapshot, blending flat.Blending) weighing.Blend {
	const defensiveFactor = 0.25 // Annealed draws of the wide components seldom count, and take as long as any.
	start := *m.reference
	start.Weights = slices.Clone(start.Weights)
	floats.Scale(defensiveFactor, start.Weights[:start.Defensive])
	floats.Scale(1/floats.Sum(start.Weights), start.Weights)
	blend := weighing.Blend{Network: m.blendedEnergy(), IsCorrection: IsCorrection(m), Theta: w.Theta, Blending: blending, Mixture: SmallBaseline(m), Start: &start,
		Coordinates: m.coordinates, Bounds: m.bounds(), LogZOffset: LogZOffset(m)}
	if large := m.studentMixtures().largeMixture(); large != nil {
		blend.Mixture = large
	}
	blend.HeldOut = func(n int) []float64 {
		with, err := WithRows(m)
		if err != nil || cmp.Or(with.Data.Validation, with.Test).N() == 0 { // The ladder needs none.
			return nil
		}
		return subset.Representative(cmp.Or(with.Data.Validation, with.Test), n, with.Config.Seed)
	}
	return blend
}
