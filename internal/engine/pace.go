package engine

import (
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/internal/engine/learn"

	"gonum.org/v1/gonum/floats"
)

// pace lowers the learning rate of a training whose chains cannot follow the parameters, see [driftMeter], and raises it again when they
// can. Until they first fall behind it does nothing, so that the training has the same bits as without it: a few large changes, such as
// those of Adam's first steps, do no harm, and a lower rate would only learn less. If it may, it gives a step more scans first.
type pace struct {
	minShare float64 // optimizer.min_drift_ess; 0: the rate is never lowered
	horizon  float64 // optimizer.drift_horizon, in steps; 0: the speed of the chains does not count
	maxExtra float64 // scans that a step may make beyond tempering.scans
	now      cuts.Pace
}

const (
	behindBelow = 0.25 // effective share of a rung's chains that have fallen behind in a step; trainings with 0.3 to 0.6 learn well
	behindOver  = 10   // number of steps over which the share of such steps is a running mean; above ½ the rate is steered from then on
	tooFast     = 0.5  // factor of the rate after such a step
	aboveMin    = 1.05 // factor after a step with at least the wanted share
	belowMin    = 0.9  // and after one with less: on average, one step in three
)

const (
	// The extra scans rise and fall by so much in a step. They settle where the chains lag in one step of three.
	moreScans, fewerScans = 0.1, 0.05
	// Chains whose energies keep a correlation of slowAbove over a step lag even if each step is small, since momentum gives many steps
	// one direction.
	slowAbove = 0.92
)

func newPace(o learn.OptimizerConfig, maxExtraScans int) pace {
	return pace{o.MinDriftESS, o.DriftHorizon, float64(max(0, maxExtraScans)), cuts.Pace{Factor: 1}}
}

// extraScans returns the scans of the next step beyond tempering.scans.
func (p *pace) extraScans() int { return int(math.Round(min(p.now.ExtraScans, p.maxExtra))) }

// see takes the effective shares of the rungs' chains after a step, [K], or nil if they were not measured, and the correlations of their
// energies over the scans of a step, [K], each in [0, 1] or NaN.
func (p *pace) see(shares, correlations []float64) {
	if p.minShare == 0 || len(shares) == 0 {
		return
	}
	behind := 0.0
	if !(slices.Min(shares) >= behindBelow) { // NaN if an energy is not finite
		behind = 1
	}
	p.now.Behind += float64((behind - p.now.Behind) / behindOver)
	share := 1.0
	for k := range shares {
		share = min(share, p.discounted(shares[k], correlations[k]))
	}
	hasSpareScans := p.now.ExtraScans < p.maxExtra
	if share < p.minShare || slices.ContainsFunc(correlations, func(c float64) bool { return c > slowAbove }) {
		p.now.ExtraScans = min(p.now.ExtraScans+moreScans, p.maxExtra)
	} else if p.now.Factor == 1 {
		p.now.ExtraScans = max(p.now.ExtraScans-fewerScans, 0)
	}
	if p.now.Steered = p.now.Steered || p.now.Behind > 0.5; !p.now.Steered {
		return
	}
	switch {
	case share < min(behindBelow, p.minShare):
		p.now.Factor = max(p.now.Factor*tooFast, minPace)
	case share < p.minShare && hasSpareScans:
	case share < p.minShare:
		p.now.Factor = max(p.now.Factor*belowMin, minPace)
	default:
		p.now.Factor = min(p.now.Factor*aboveMin, 1)
	}
}

// discounted returns the effective share of a rung's chains with credit for their speed. −log(share) is the variance of the log weights
// of one step, and chains accumulate it for about 1/(1 − correlation) steps. So chains that decorrelate n times within the horizon lag no
// more than slow ones with an n-th of that variance.
func (p *pace) discounted(share, correlation float64) float64 {
	if math.IsNaN(share) { // an energy is not finite
		return 0
	}
	if times := p.horizon * (1 - correlation); times > 1 { // false for the NaN of energies that do not vary
		return math.Pow(share, 1/times)
	}
	return share
}

// minPace limits how far the rate is lowered, since a share can also be small because the chains stand still.
const minPace = 1e-4

// countScans returns the scans of the present training step.
func (t *Trainer) countScans() int {
	return max(1, t.cfg.Tempering.Scans) + t.learning.pace.extraScans()
}

// steer adapts the pace to the first of the scans of a training step.
func (t *Trainer) steer(r Result, scans int) {
	if t.learning.pace.minShare == 0 || len(t.drift.ess) == 0 {
		return
	}
	rungs := len(t.drift.ess)
	scan := newCorrelations(rungs, len(r.V)/rungs)
	scan.add(r.V0, r.V)
	correlations := scan.rates(t.cfg.Spec.drawn() / t.cfg.Spec.Chains)
	for k, c := range correlations {
		correlations[k] = math.Pow(max(c, 0), float64(scans))
	}
	t.learning.pace.see(t.drift.ess, correlations)
}

// shortStepFactor multiplies the step sizes of a scan with short steps.
const shortStepFactor = 0.05

// laterScan makes scan number i of a training step, counted from 0. The first extra scan of real states has short steps: chains may lag
// because they are stuck where the energy is far steeper than elsewhere, and the network would dig a well below them.
func (t *Trainer) laterScan(i, scans int) (Result, error) {
	if i != max(1, t.cfg.Tempering.Scans) || t.cfg.Spec.Sampler.Discrete() {
		return t.scanInStep(i == scans-1)
	}
	usual := t.rungStepSizes(t.tablesAt.eps)
	t.group.SetLadder(t.betas(), floats.ScaleTo(make([]float64, len(usual)), shortStepFactor, usual))
	t.shortSteps = true
	r, err := t.scanInStep(i == scans-1)
	t.shortSteps = false
	t.group.SetLadder(t.betas(), usual)
	return r, err
}
