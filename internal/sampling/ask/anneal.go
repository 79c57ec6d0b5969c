package ask

import (
	"context"
	"math"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/dense"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// This file has annealed importance sampling (Neal 2001) for the gaps of a row that no proposal fits. Independent chains begin at draws of the
// guide, and make a step of HMC on each rung of the linear path to the energy. Unlike a ladder they begin in every mode of the mixture, and
// their weights measure the likelihood of the known cells.
//
// The annealer of package weighing does not suit this: every row has other gaps and another mixture, for which its graph would be compiled
// again, and its draws share their component in groups, of which a row has too few.

const (
	// pilotChains choose among firstRungs and four times as many, and fix the number of chains.
	pilotChains, firstRungs, maxRungs = 48, 32, 128
	leapfrogSteps                     = 3
)

// anneal returns the last states of enough chains for about an ESS. If the pilots show that too many are needed, it returns the last pilot,
// with its doubt.
func (d *gapDensity) anneal(ctx context.Context, ess float64) (*weighted, error) {
	const (
		enoughShare, minShare = 0.25, 0.08 // of the chains that are effective
		margin                = 1.5        // A small sample overrates its ESS.
	)
	for rungs := firstRungs; ; rungs *= 4 {
		stepSizes := make([]float64, rungs)
		pilot, err := d.runChains(ctx, pilotChains, stepSizes, true)
		if err != nil {
			return nil, err
		}
		switch share := pilot.ess / pilotChains; {
		case share >= enoughShare || rungs == maxRungs && share >= minShare:
			return d.runChains(ctx, int(margin*ess/share), stepSizes, false)
		case rungs == maxRungs:
			return pilot, nil
		}
	}
}

// chainStates has what HMC knows about the points of n chains.
type chainStates struct {
	points                     []float64 // [n·gaps]
	logGuide, logTarget        []float64 // [n]
	guideScores, networkScores []float64 // [n·gaps]
}

// locate evaluates points [n·gaps]. Within a trajectory only the scores are needed, and logTarget stays nil.
func (d *gapDensity) locate(ctx context.Context, points []float64, isEnd bool) (s chainStates, err error) {
	s.points = points
	s.logGuide, s.guideScores = d.guideScores()(points)
	states := d.embed(points)
	var energies []float64
	if energies, s.networkScores, err = d.evaluateNetwork(ctx, states, true); err != nil || !isEnd {
		return s, err
	}
	err = d.addRest(ctx, energies, points, states)
	floats.Scale(-1, energies)
	s.logTarget = energies
	return s, err
}

// runChains returns n chains with their weights, after a rung for each step size. A pilot adapts and writes these instead, so its weights are
// not exact.
func (d *gapDensity) runChains(ctx context.Context, n int, stepSizes []float64, isPilot bool) (*weighted, error) {
	const firstStep, targetAccept, adaptation = 0.4, 0.7, 0.5
	points, _ := d.guide.Draw(d.stream, n)
	now, err := d.locate(ctx, points, true)
	if err != nil {
		return nil, err
	}
	_, factor := d.given.Component(floats.MaxIdx(d.given.LogWeights))
	gaps, rungs := len(d.gaps), len(stepSizes)
	moves := leapfrog{gapDensity: d, step: firstStep, whiten: dense.NewFactor(factor, gaps, gaps), colour: dense.NewFactor(dense.Transposed(factor, gaps), gaps, gaps)}
	energies := make([]float64, n) // of the paths
	for rung := 1; rung <= rungs; rung++ {
		for i := range energies {
			energies[i] += (now.logGuide[i] - now.logTarget[i]) / float64(rungs)
		}
		if isPilot {
			stepSizes[rung-1] = moves.step
		}
		moves.step = stepSizes[rung-1]
		accepted, err := moves.move(ctx, now, float64(rung)/float64(rungs))
		if err != nil {
			return nil, err
		}
		moves.step *= math.Exp(adaptation * (accepted - targetAccept))
	}
	w := d.newWeighted(now.points, make([]float64, n))
	w.finish(energies)
	return w, nil
}

// leapfrog moves chains by HMC, in the coordinates in which the heaviest component is round.
type leapfrog struct {
	*gapDensity
	step           float64
	whiten, colour *dense.Factor // of scores, and of momenta
}

// move makes a step of every chain under guide^(1−t)·target^t, in place. It returns the share of the chains with a weight that have moved.
func (l leapfrog) move(ctx context.Context, now chainStates, t float64) (accepted float64, err error) {
	gaps, n := len(l.gaps), len(now.logGuide)
	momenta, steps, logRatios := l.stream.Normals(n*gaps), make([]float64, n), make([]float64, n)
	addHamiltonians := func(sign float64, at chainStates) {
		for i := range logRatios {
			own := momenta[i*gaps:][:gaps]
			logRatios[i] += sign * (floats.Dot(own, own)/2 - (1-t)*at.logGuide[i] - t*at.logTarget[i])
		}
	}
	for i := range steps { // Components differ in their widths.
		steps[i] = l.step * (0.5 + l.stream.Float64())
	}
	product := make([]float32, n*gaps)
	advance := func(values, rates []float64, by *dense.Factor, share float64) {
		by.Product(product, backend.To32(rates))
		for i, step := range steps {
			for at := i * gaps; at < (i+1)*gaps; at++ {
				values[at] += share * step * float64(product[at])
			}
		}
	}
	// The guide stands for the mixture of a blend too, since a force only steers.
	kick := func(at chainStates, share float64) {
		forces := floats.ScaleTo(make([]float64, n*gaps), 1-t*(1-l.power()), at.guideScores)
		floats.AddScaled(forces, t, at.networkScores)
		advance(momenta, forces, l.whiten, share)
	}
	addHamiltonians(1, now)
	kick(now, 0.5)
	next := chainStates{points: append([]float64(nil), now.points...)}
	for leap := 1; leap <= leapfrogSteps; leap++ {
		advance(next.points, momenta, l.colour, 1)
		if next, err = l.locate(ctx, next.points, leap == leapfrogSteps); err != nil {
			return 0, err
		}
		if leap < leapfrogSteps {
			kick(next, 1)
		}
	}
	kick(next, 0.5)
	addHamiltonians(-1, next)
	alive := 0.0
	for i, logRatio := range logRatios {
		if !(now.logTarget[i] > math.Inf(-1)) { // It has begun outside of the domain, and has no weight.
			continue
		}
		if alive++; math.Log(l.stream.Float64()) < logRatio {
			accepted++
			now.logGuide[i], now.logTarget[i] = next.logGuide[i], next.logTarget[i]
			copy(now.points[i*gaps:][:gaps], next.points[i*gaps:])
			copy(now.guideScores[i*gaps:][:gaps], next.guideScores[i*gaps:])
			copy(now.networkScores[i*gaps:][:gaps], next.networkScores[i*gaps:])
		}
	}
	return accepted / max(1, alive), nil
}
