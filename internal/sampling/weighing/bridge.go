package model

import (
	"cmp"
	"context"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/fit/importance"
	"github.com/kelvin-ebm/kelvin/internal/fit/students"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// This file measures log Z of a blend p = q·w/Z with fresh draws of its mixture q. If the weights w have a heavy tail, their mean lacks the
// mass that no draw has hit. They are then cut off at some c, and chains of the blend measure what that loses:
//
//	Z = E_q[min(w, c)] / E_p[min(1, c/w)]
//
// That is bridge sampling (Meng and Wong 1996) with two means of bounded numbers.

const (
	// Each chain makes bridgeSteps, of which the first eighth adapts their size, and the second half counts.
	bridgeSteps = 1024
	// The error of the bridge includes hiddenDrift, which its chains are too few to show. Beyond maxBridgeError a ladder takes its place.
	hiddenDrift, maxBridgeError = 0.05, 0.25 // nats
	// cutESS is the ESS of the draws whose weights are cut off, at least.
	cutESS = 2000
)

// blendEffort limits plain importance sampling to a part of the time of the chains.
var blendEffort = importance.Effort{MinDraws: 20_000, MaxDraws: 160_000, ESS: 2 * MinBlendESS}

// measureLogZ sets log Z of found, whose draws are the pilot. It gets at least [MinBlendESS] samples of the blend, in random order.
func (b *blendWeigher) measureLogZ(ctx context.Context, stream *rng.Stream, samples [][]float32, found *Weighed) error {
	stage, _ := blendEffort.Next(importance.Stage{Draws: found.Draws, IsPilot: true}, found.ESS, false)
	logWeights, err := b.drawWeights(ctx, stream, stage.Draws, math.Inf(-1))
	if err != nil {
		return err
	}
	w, offset := importance.Normalise(logWeights), b.model.measureLogMass(b.q)+LogZOffset(b.model)
	if blendEffort.Trusts(w.ESS, importance.HasHeavyTail(logWeights)) {
		found.LogZ, found.LogZError = w.LogZ+offset, w.LogZError()
		return nil
	}
	chains, err := b.startChains(ctx, samples)
	if err != nil {
		return err
	}
	logCut := stat.Quantile(0.5, stat.Empirical, slices.Sorted(slices.Values(chains.logWeights[:len(chains.places)/2])), nil)
	logKept, keptErr, err := chains.measureKept(ctx, stream, logCut)
	if err != nil {
		return err
	}
	logMean, meanErr, err := b.measureCut(ctx, stream, logCut, w.LogZ)
	if err != nil {
		return err
	}
	found.LogZ, found.LogZError, found.Chains = logMean-logKept+offset, floats.Norm([]float64{meanErr, keptErr, hiddenDrift}, 2), len(chains.places)
	if !(found.LogZError <= maxBridgeError) {
		return errNeedsLadder
	}
	return nil
}

// drawWeights returns the log weights of n fresh draws, [n], in any order. Those below logLight are thinned out.
func (b *blendWeigher) drawWeights(ctx context.Context, stream *rng.Stream, n int, logLight float64) (logWeights []float64, err error) {
	for drawn := 0; drawn < n; drawn += b.block {
		_, some, err := b.draw(ctx, stream, min(b.block, n-drawn), logLight)
		if err != nil {
			return nil, err
		}
		logWeights = append(logWeights, some...)
	}
	return append(logWeights, slices.Repeat([]float64{math.Inf(-1)}, n-len(logWeights))...), nil
}

// measureCut returns log E_q[min(w, c)] with its standard error. A rough log Z fixes the number of draws.
func (b *blendWeigher) measureCut(ctx context.Context, stream *rng.Stream, logCut, roughLogZ float64) (logMean, stdErr float64, err error) {
	const lightShare, maxDraws = 0.25, maxDrawsPerSample * MinBlendESS
	n := int(min(cutESS*max(1, math.Exp(logCut-roughLogZ)), maxDraws))
	logWeights, err := b.drawWeights(ctx, stream, n, logCut+math.Log(lightShare))
	if err != nil {
		return 0, 0, err
	}
	for i, logWeight := range logWeights {
		logWeights[i] = min(logWeight, logCut)
	}
	w := importance.Normalise(logWeights)
	return w.LogZ, w.LogZError(), nil
}

// blendChains are Markov chains of a blend, with the moves of its mixture.
type blendChains struct {
	weigher    *blendWeigher
	q          *students.Mixture
	places     []students.Place
	logWeights []float64 // [chains]
	logStep    float64   // the typical one of [students.Mixture.Propose]
}

// startChains returns chains at some of the samples, and then as many at held-out rows. The samples lack the places with the heaviest
// weights. The rows do not, since the mixture has not chosen them, and β gives the blend their mean log weight.
func (b *blendWeigher) startChains(ctx context.Context, samples [][]float32) (*blendChains, error) {
	const firstStep = 0.3
	const minStarts, maxStarts, maxProducts = 64, 256, 1 << 28 // of each kind; a very large mixture gets fewer
	q, canMove := b.q.(*students.Mixture)                      // The small mixture of an earlier version is the reference of the ladder.
	with, err := WithRows(b.model)
	if !canMove || err != nil || cmp.Or(with.Data.Validation, with.Test).N() == 0 {
		return nil, errNeedsLadder
	}
	n := max(minStarts, min(maxStarts, maxProducts/len(q.Whitenings)))
	starts := backend.To64(slices.Concat(samples[:n]...))
	rows := subset.Representative(cmp.Or(with.Data.Validation, with.Test), n, with.Config.Seed)
	rows = slices.Repeat(rows, len(starts)/len(rows)+1)[:len(starts)]
	c := &blendChains{weigher: b, q: q, logStep: math.Log(firstStep)}
	c.places, c.logWeights, err = c.weigh(ctx, backend.Single(slices.Concat(starts, rows)))
	return c, err
}

// weigh returns the places of states [n·dim] and their log weights, [n] each. A state beyond a bound has no weight.
func (c *blendChains) weigh(ctx context.Context, states []float64) (places []students.Place, logWeights []float64, err error) {
	places = c.q.Locate(states)
	if logWeights, err = c.weigher.evaluateNetwork(ctx, states); err != nil {
		return nil, nil, err
	}
	bounds := c.weigher.model.bounds()
	for i, place := range places {
		logWeights[i] = -c.weigher.beta * (logWeights[i] + place.LogDensity)
		if bounds.HasBounds() && bounds.Outside(place.State) >= 0 {
			logWeights[i] = math.Inf(-1)
		}
	}
	return places, logWeights, nil
}

// move makes a step of every chain, and returns the share that has moved.
func (c *blendChains) move(ctx context.Context, stream *rng.Stream) (accepted float64, err error) {
	const spread = 0.5 // of the log steps, since components and peaks of the weight want different ones
	steps := make([]float64, len(c.places))
	for i := range steps {
		steps[i] = min(1, math.Exp(c.logStep+float64(spread*stream.Normal())))
	}
	moved, logRatios := c.q.Propose(stream, c.places, steps)
	places, logWeights, err := c.weigh(ctx, backend.Single(c.weigher.model.coordinates.Embed(moved)))
	for i, place := range places {
		if math.Log(stream.Float64()) < logRatios[i]+logWeights[i]-c.logWeights[i] {
			copy(c.places[i].State, place.State) // The block of all proposals can then be freed.
			place.State = c.places[i].State
			c.places[i], c.logWeights[i] = place, logWeights[i]
			accepted++
		}
	}
	return accepted / float64(len(c.places)), err
}

// advance makes some steps, and returns each chain's mean of min(1, c/w) over them, [chains].
func (c *blendChains) advance(ctx context.Context, stream *rng.Stream, steps int, logCut float64, adapts bool) (kept []float64, err error) {
	const targetAccept = 0.25
	kept = make([]float64, len(c.places))
	for range steps {
		accepted, err := c.move(ctx, stream)
		if err != nil {
			return nil, err
		}
		if adapts {
			c.logStep = min(0, c.logStep+accepted-targetAccept)
		}
		for i, logWeight := range c.logWeights {
			kept[i] += math.Exp(min(0, logCut-logWeight)) / float64(steps)
		}
	}
	return kept, nil
}

// measureKept returns log E_p[min(1, c/w)], of the share of the mass that the cut keeps, with its standard error. That includes what the
// chains may remember of their starts: the difference between their two kinds, and their drift since the first steps.
func (c *blendChains) measureKept(ctx context.Context, stream *rng.Stream, logCut float64) (logKept, stdErr float64, err error) {
	first, err := c.advance(ctx, stream, bridgeSteps/8, logCut, true)
	if err != nil {
		return 0, 0, err
	}
	if _, err := c.advance(ctx, stream, bridgeSteps*3/8, logCut, false); err != nil {
		return 0, 0, err
	}
	kept, err := c.advance(ctx, stream, bridgeSteps/2, logCut, false)
	if err != nil {
		return 0, 0, err
	}
	mean, std := stat.MeanStdDev(kept, nil)
	parts := []float64{stat.StdErr(std, float64(len(kept))), stat.Mean(kept[:len(kept)/2], nil) - mean, stat.Mean(first, nil) - mean}
	return math.Log(mean), floats.Norm(parts, 2) / mean, nil
}
