package weighing

import (
	"cmp"
	"context"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/fit/importance"
	"github.com/kelvin-ebm/kelvin/internal/fit/students"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// This file measures Z of a blend p = q·w/Z whose weights w have a heavy tail, so that their mean lacks the mass that no draw has hit. They
// are cut off at some c, and chains of the blend measure what that loses:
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
	// A ladder is more reliable than maxDrawsPerESS, which minJudgedDraws show. One heavy draw can divide the ESS by ten for a while.
	maxDrawsPerESS, minJudgedDraws = 20_000, 200_000
)

// measureByBridge sets log Z and the chains among the findings of a pool, whose method it uses.
func (w *weigher) measureByBridge(ctx context.Context, p *pool) error {
	const minStarts, maxStarts, maxProducts = 64, 256, 1 << 28 // of each kind; a very large mixture gets fewer
	const firstStep = 0.3
	// The small mixture of an earlier version is the reference of the ladder. A correction that annealing cannot reach is beyond these chains too.
	if w.large == nil || w.IsCorrection {
		return ErrNeedsLadder
	}
	n := max(minStarts, min(maxStarts, maxProducts/len(w.large.Whitenings)))
	rows := w.HeldOut(n)
	if len(rows) == 0 {
		return ErrNeedsLadder
	}
	pilot := w.newPool(p.Findings, MinESS)
	pilot.maxDraws = maxDrawsPerESS * MinESS
	err := w.fill(ctx, pilot, func() bool {
		return pilot.draws >= minJudgedDraws && float64(pilot.draws) > maxDrawsPerESS*pilot.sample.ESS()
	})
	if err != nil {
		return err
	}

	// The chains begin at samples, and as many at held-out rows. The samples lack the places with the heaviest weights. The rows do not,
	// since the mixture has not chosen them, and β gives the blend their mean log weight.
	samples := w.embed(slices.Concat(pilot.resample(w.stream)[:n]...))
	rows = slices.Repeat(rows, len(samples)/len(rows)+1)[:len(samples)]
	c, err := w.startChains(ctx, backend.Single(slices.Concat(samples, rows)), firstStep)
	if err != nil {
		return err
	}
	logCut := stat.Quantile(0.5, stat.Empirical, slices.Sorted(slices.Values(c.logWeights[:n])), nil)
	logKept, keptErr, err := c.measureKept(ctx, logCut)
	if err != nil {
		return err
	}
	logMean, meanErr, err := w.measureCut(ctx, p.Method, logCut, pilot.logMean())
	if err != nil {
		return err
	}
	p.LogZ, p.LogZError = logMean-logKept, floats.Norm([]float64{meanErr, keptErr, hiddenDrift}, 2)
	p.Chains, p.ChainStep = 2*n, math.Exp(c.logStep)
	if !(p.LogZError <= maxBridgeError) {
		return ErrNeedsLadder
	}
	return nil
}

// measureCut returns log E_q[min(w, c)] with its standard error. A rough log Z fixes the number of draws.
func (w *weigher) measureCut(ctx context.Context, method Method, logCut, roughLogZ float64) (logMean, stdErr float64, err error) {
	var logWeights []float64
	for left := int(min(cutESS*max(1, math.Exp(logCut-roughLogZ)), maxDrawsPerSample*MinESS)); left > 0; {
		some, err := w.draw(ctx, method)
		if err != nil {
			return 0, 0, err
		}
		for i, logWeight := range some.logWeights {
			logWeights = append(logWeights, logWeight+min(0, logCut-some.logOwn[i]))
		}
		left -= some.draws
	}
	weights := importance.Normalise(logWeights)
	return weights.LogZ, weights.LogZError(), nil
}

// moveSamples returns where chains end that begin at samples [n·dim], with a typical step. They reach the heavy places that no draw has
// hit, and separate the samples that are repeated.
func (w *weigher) moveSamples(ctx context.Context, samples []float64, step float64) (moved []float64, err error) {
	for block := range slices.Chunk(samples, w.rows*w.Network.Dim()) {
		c, err := w.startChains(ctx, block, step)
		if err != nil {
			return nil, err
		}
		for range bridgeSteps / 4 {
			if _, err := c.move(ctx); err != nil {
				return nil, err
			}
		}
		for _, place := range c.places {
			moved = append(moved, place.State...)
		}
	}
	return moved, nil
}

// chains are Markov chains of a blend, with the moves of its mixture.
type chains struct {
	*weigher
	places     []students.Place
	logWeights []float64 // [chains], as draws of the mixture would have them
	logStep    float64   // the typical one of [students.Mixture.Propose]
}

// startChains returns chains at states [n·dim], whose memory they use.
func (w *weigher) startChains(ctx context.Context, states []float64, step float64) (c *chains, err error) {
	c = &chains{weigher: w, logStep: math.Log(step)}
	c.places, c.logWeights, err = c.weigh(ctx, states)
	return c, err
}

// weigh returns the places of states [n·dim] and their log weights, [n] each. A state beyond a bound has no weight.
func (c *chains) weigh(ctx context.Context, states []float64) (places []students.Place, logWeights []float64, err error) {
	energies, _, err := engine.AtPointsAgain(ctx, c.device.Backend, &c.compiled, c.Network, c.Theta, states, false)
	if err = cmp.Or(err, ctx.Err()); err != nil {
		return nil, nil, err
	}
	places = c.large.Locate(states)
	reweighed := c.large.Reweigh(c.LogFactors).LogDensitiesOf(places)
	for i, place := range places {
		logWeight := c.convertLogWeight((1-c.Beta)*reweighed[i]-c.Beta*energies[i]-place.LogDensity, c.logMass)
		if c.Bounds.Outside(place.State) >= 0 {
			logWeight = math.Inf(-1)
		} else if stats.IsNotFinite(logWeight) {
			return nil, nil, ErrNeedsLadder
		}
		logWeights = append(logWeights, logWeight)
	}
	return places, logWeights, nil
}

// move makes a step of every chain, and returns the share that has moved.
func (c *chains) move(ctx context.Context) (accepted float64, err error) {
	const spread = 0.5 // of the log steps, since components and peaks of the weight want different ones
	steps := make([]float64, len(c.places))
	for i := range steps {
		steps[i] = min(1, math.Exp(c.logStep+float64(spread*c.stream.Normal())))
	}
	moved, logRatios := c.large.Propose(c.stream, c.places, steps)
	places, logWeights, err := c.weigh(ctx, backend.Single(c.Coordinates.Embed(moved)))
	for i, place := range places {
		if math.Log(c.stream.Float64()) < logRatios[i]+logWeights[i]-c.logWeights[i] {
			copy(c.places[i].State, place.State) // The block of all proposals can then be freed.
			place.State = c.places[i].State
			c.places[i], c.logWeights[i] = place, logWeights[i]
			accepted++
		}
	}
	return accepted / float64(len(c.places)), err
}

// advance makes some steps, and returns each chain's mean of min(1, c/w) over them, [chains].
func (c *chains) advance(ctx context.Context, steps int, logCut float64, adapts bool) (kept []float64, err error) {
	const targetAccept = 0.25
	kept = make([]float64, len(c.places))
	for range steps {
		accepted, err := c.move(ctx)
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
func (c *chains) measureKept(ctx context.Context, logCut float64) (logKept, stdErr float64, err error) {
	first, err := c.advance(ctx, bridgeSteps/8, logCut, true)
	if err != nil {
		return 0, 0, err
	}
	if _, err := c.advance(ctx, bridgeSteps*3/8, logCut, false); err != nil {
		return 0, 0, err
	}
	kept, err := c.advance(ctx, bridgeSteps/2, logCut, false)
	if err != nil {
		return 0, 0, err
	}
	mean, std := stat.MeanStdDev(kept, nil)
	parts := []float64{stat.StdErr(std, float64(len(kept))), stat.Mean(kept[:len(kept)/2], nil) - mean, stat.Mean(first, nil) - mean}
	return math.Log(mean), floats.Norm(parts, 2) / mean, nil
}
