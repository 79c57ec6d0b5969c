package posterior

import (
	"context"
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/mixing"
	"github.com/kelvin-ebm/kelvin/internal/engine/ladder"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// Pilot is a short run for the benefit of another sampler, which takes its reference from it and is checked against it.
type Pilot struct {
	run *run
}

const (
	// The search of a pilot and its ladders each take as many gradients as pilotOperations allow. The upper limit is for the ladders: those on
	// the device take about ten million.
	minPilotGradients, maxPilotGradients = 5e5, 5e6
	pilotOperations                      = 2e11
	maxReferenceParts                    = 128 // more take long to compile
)

// PilotVersion is raised by every change to the bits of a pilot's reference. A sampling on the device runs its pilot again when it resumes, and
// its ladders continue only with the same reference.
const PilotVersion = 2

// FirstPilotVersion is the earliest that [Options.PilotVersion] can select. It lacks [run.searchByMass].
const FirstPilotVersion = 1

// RunPilot searches for modes and tempers as [Sample] does, with limited work. Of the options it uses those that describe the density, the
// seed, Threads and Searching. The energy is not called after it returns.
func RunPilot(ctx context.Context, energy Energy, dim int, o Options) (*Pilot, error) {
	o = Options{Samples: MinESS, LogZError: LogZError, MaxScans: 2 * minMeasured, Seed: o.Seed, Cost: o.Cost, Values: o.Values, Threads: o.Threads, Searching: o.Searching,
		Lower: o.Lower, Upper: o.Upper, Prior: o.Prior, Starts: o.Starts, Scale: o.Scale, Names: o.Names, PilotVersion: o.PilotVersion}
	if err := o.Validate(dim); err != nil {
		return nil, err
	}
	r := newRun(ctx, energy, dim, o)
	r.pilot, r.maxGradients = true, uint64(max(pilotOperations/r.cost, minPilotGradients))
	if err := r.advance(ctx, annealing); err != nil {
		return nil, err
	}
	r.gradients, r.maxGradients = 0, min(r.maxGradients, maxPilotGradients)
	if err := r.advance(ctx, finished); err != nil {
		return nil, err
	}
	return &Pilot{r}, ctx.Err()
}

// Improper is as in [Result].
func (p *Pilot) Improper() string { return p.run.result.Improper }

// ListFindings returns what the search has found out about itself and the support.
func (p *Pilot) ListFindings() []advice.Finding { return p.run.searchAdvice() }

// Mixture returns the fitted reference as normal distributions in the coordinates of the user; nil if there is no valid one.
func (p *Pilot) Mixture() *models.NormalMixture {
	r := p.run
	if r.isImproper() {
		return nil
	}
	out := &models.NormalMixture{Shares: []float64{0.9, 0.1}, Widths: []float64{1, 3}}
	for _, k := range highest(rng.Indices(len(r.fit.parts)), maxReferenceParts, func(k int) float64 { return r.fit.weights[k] }) {
		mean, factor := r.linearised(r.fit.parts[k])
		out.Weights = append(out.Weights, r.fit.weights[k])
		out.Means = append(out.Means, mean)
		out.Factors = append(out.Factors, factor)
	}
	floats.Scale(1/floats.Sum(out.Weights), out.Weights)
	if out.Validate() != nil {
		return nil
	}
	return out
}

// linearised maps a component to the coordinates of the user, by the secant over a standard deviation to each side. factor is [dim·dim], or
// [dim] where components have no correlations.
func (r *run) linearised(c *component) (mean, factor []float64) {
	var slopes []float64
	for j, b := range r.bounds {
		centre, slope := c.mean[j], 1.0
		if !b.free() {
			below, _, _, _ := b.at(centre - c.std(j))
			above, _, _, _ := b.at(centre + c.std(j))
			centre, slope = (above+below)/2, (above-below)/(2*c.std(j))
		}
		mean, slopes = append(mean, centre), append(slopes, slope)
	}
	for i, row := range c.factor {
		if r.dim() > fullUpTo {
			factor = append(factor, math.Abs(slopes[i])*c.std(i))
			continue
		}
		dense := make([]float64, r.dim())
		copy(c.factor.part(i, dense), row)
		for j := range dense {
			dense[j] *= slopes[i] * math.Copysign(1, slopes[j]) // the sign of a column is free, and the diagonal must be positive
		}
		factor = append(factor, dense...)
	}
	return mean, factor
}

// Modes returns the heaviest isolated minima with mass, [n·dim], at most n.
func (p *Pilot) Modes(n int) (rows []float64) { return p.run.heaviestModes(n) }

func (r *run) heaviestModes(n int) (rows []float64) {
	minLogMass := r.logMass() + math.Log(10*noMass)
	for _, p := range r.places {
		if p.isolated && p.logMass > minLogMass && len(rows) < n*r.dim() {
			x, _ := r.original(p.y)
			rows = append(rows, x...)
		}
	}
	return rows
}

// ModesFrom descends from starts [m·dim] and from scans along the coordinates, and returns the heaviest isolated minima, [n·dim], at most n.
// It is the search for a trained energy, which means nothing far from its data. logZ says which masses matter; −Inf if it is not known.
func ModesFrom(ctx context.Context, energy Energy, dim int, starts []float64, logZ float64, n int, seed uint64) ([]float64, error) {
	const gradients = 50_000
	r := newRun(ctx, energy, dim, Options{})
	r.onlyLines = true // the scan of a group takes more gradients than this search has
	r.z, r.logZ, r.maxGradients = rng.New(seed, rng.Sample, 1<<32, 0), logZ, gradients
	r.settle(insideOnly(r.at(slices.Collect(slices.Chunk(starts, dim)))))
	if len(r.places) > 0 {
		r.scanLines()
	}
	return r.heaviestModes(n), r.err
}

// Check adds to the measured round of another sampler what the search has found, and where that sampler differs from the pilot. x [n·dim] has
// states of its target chains, and may be empty.
func (p *Pilot) Check(round *tempering.Round, x []float64) {
	const remedy = "leave the kernel, the reference and the ladder to Kelvin"
	r := p.run
	for _, a := range r.searchAdvice() {
		ladder.AddCheck(round, a)
	}
	if r.isImproper() {
		return
	}
	if r.cutShort {
		ladder.AddCheck(round, advice.Finding{Code: "many_modes", Level: "warn", Problem: "the search for modes ended at its limit of work", Remedies: []advice.Remedy{{Words: remedy}}})
	}
	var states []point
	for row := range slices.Chunk(x, r.dim()) {
		states = append(states, point{y: r.unbounded(row)})
	}
	own := r.rounds[len(r.rounds)-1]
	if len(states) > 0 && round.Status() != tempering.StatusTooShort {
		if problem := r.missed(own, states); problem != "" {
			ladder.AddCheck(round, advice.Finding{Code: "missed_mode", Level: "bad", Problem: "the ladder misses a part of the distribution: " + problem, Remedies: []advice.Remedy{{Words: remedy}}})
		}
	}
	if problem := lacksMass(round, own); problem != "" {
		ladder.AddCheck(round, advice.Finding{Code: "missed_mass", Level: "bad", Problem: problem, Remedies: []advice.Remedy{{Words: remedy}}})
	}
	if _, deep := r.neckDepth(r.measured.states(0)); deep && own.Divergences > 0 {
		a := r.measured.divergenceAdvice()
		a.Problem = "in a pilot run " + a.Problem
		ladder.AddCheck(round, a)
	}
}

// lacksMass describes how log Z of a round that seems to mix falls short of the pilot's; "" if it does not. A higher one is no fault of the
// round: whatever a sampler misses makes its estimate too low.
func lacksMass(round, pilot *tempering.Round) string {
	const minShortfall = 0.01 // nats
	if round.LogZ == nil || pilot.LogZ == nil || !round.Mixes() || !mixing.LogZ.HasRestarts(pilot.Restarts, pilot.Ladders) {
		return ""
	}
	got, want := round.LogZ, pilot.LogZ
	if !(want.Bridge-got.Bridge > max(minShortfall, tempering.DifferentPaths*math.Hypot(got.BridgeErr, want.BridgeErr))) {
		return ""
	}
	return fmt.Sprintf("the ladder misses a part of the distribution: log Z is %.3f ± %.3f, and %.3f ± %.3f in a pilot run with a fitted reference",
		got.Bridge, got.BridgeErr, want.Bridge, want.BridgeErr)
}
