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

	// A pilot of plain chains takes chainsShare of their operations, but may always make the evaluations with which a search of a single mode
	// ends by itself: those of a few passes, and for each coordinate those of its lines.
	chainsShare                         = 0.125
	minSearchPoints, minPointsOfOneAxis = 8000, 200
)

// PilotVersion is raised by every change to the bits of a pilot's reference. A sampling on the device runs its pilot again when it resumes, and
// its ladders continue only with the same reference.
const PilotVersion = 2

// FirstPilotVersion is the earliest that [Options.PilotVersion] can select. It lacks [run.searchByMass].
const FirstPilotVersion = 1

// PlainChains describes a job of chains without a ladder, whose length limits its pilot.
type PlainChains struct {
	Gradients  float64 // of all chains and steps
	NeedStarts bool    // they start from [Pilot.Mixture]
}

// RunPilot searches for modes and tempers as [Sample] does, with limited work. Of the options it uses those that describe the density, the
// seed, Threads and Searching. chains is nil for the pilot of a ladder. The energy is not called after it returns.
//
// For short chains it only searches, unless the search cannot describe the density, as in a funnel.
func RunPilot(ctx context.Context, energy Energy, dim int, o Options, chains *PlainChains) (*Pilot, error) {
	o = Options{Samples: MinESS, LogZError: LogZError, MaxScans: 2 * minMeasured, Seed: o.Seed, Cost: o.Cost, Values: o.Values, Threads: o.Threads, Searching: o.Searching,
		Lower: o.Lower, Upper: o.Upper, Prior: o.Prior, Starts: o.Starts, Scale: o.Scale, Names: o.Names, PilotVersion: o.PilotVersion}
	if err := o.Validate(dim); err != nil {
		return nil, err
	}
	r := newRun(ctx, energy, dim, o)
	r.pilot, r.maxGradients = true, uint64(max(pilotOperations/r.cost, minPilotGradients))
	if chains != nil {
		r.maxGradients = uint64(min(float64(r.maxGradients), r.limitSearch(*chains)/searchTime))
	}
	if err := r.advance(ctx, annealing); err != nil {
		return nil, err
	}
	if r.maxGradients < minPilotGradients {
		if heaviest := r.places[0]; r.isImproper() || heaviest.isolated && (!chains.NeedStarts || heaviest.effective >= likeNormal) {
			return &Pilot{r}, ctx.Err()
		}
		r.maxGradients = minPilotGradients
		if r.cutShort {
			r.phase = searching
		}
		if err := r.advance(ctx, annealing); err != nil {
			return nil, err
		}
	}
	r.gradients, r.maxGradients = 0, min(r.maxGradients, maxPilotGradients)
	if err := r.advance(ctx, finished); err != nil {
		return nil, err
	}
	return &Pilot{r}, ctx.Err()
}

// limitSearch returns the evaluations that a search may make for some chains. It spends more on each than they do.
func (r *run) limitSearch(chains PlainChains) float64 {
	dim := float64(r.dim())
	return max(chainsShare*chains.Gradients*(1-costOfCoordinate*dim/r.cost), minSearchPoints+minPointsOfOneAxis*dim)
}

// Improper is as in [Result].
func (p *Pilot) Improper() string { return p.run.noIntegral.String() }

// ListFindings returns what the search has found out about itself and the support.
func (p *Pilot) ListFindings() []advice.Finding { return p.run.searchAdvice() }

// Mixture returns the fitted reference, or after a mere search the modes, as normal distributions in the coordinates of the user; nil if there
// is no valid one.
func (p *Pilot) Mixture() *models.NormalMixture {
	r := p.run
	if r.isImproper() {
		return nil
	}
	fit := r.fit
	if fit == nil {
		fit = r.mixPlaces()
	}
	out := &models.NormalMixture{Shares: []float64{0.9, 0.1}, Widths: []float64{1, 3}}
	for _, k := range highest(rng.Indices(len(fit.parts)), maxReferenceParts, func(k int) float64 { return fit.weights[k] }) {
		mean, factor := r.linearised(fit.parts[k])
		out.Weights = append(out.Weights, fit.weights[k])
		out.Means = append(out.Means, mean)
		out.Factors = append(out.Factors, factor)
	}
	floats.Scale(1/floats.Sum(out.Weights), out.Weights)
	if out.Validate() != nil {
		return nil
	}
	return out
}

// mixPlaces returns the shapes of the places, weighted by their masses.
func (r *run) mixPlaces() *mixture {
	var parts []*component
	var weights []float64
	for _, p := range r.places {
		parts, weights = append(parts, p.shape), append(weights, max(math.Exp(p.logMass-r.places[0].logMass), noMass))
	}
	return newMixture(parts, weights)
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
	if len(states) > 0 && round.Status() != tempering.StatusTooShort {
		if problem := r.missedOf(p.estimateLogZ(states), states); problem != "" {
			ladder.AddCheck(round, advice.Finding{Code: "missed_mode", Level: "bad", Problem: "the ladder misses a part of the distribution: " + problem, Remedies: []advice.Remedy{{Words: remedy}}})
		}
	}
	if len(r.rounds) == 0 {
		return
	}
	own := r.rounds[len(r.rounds)-1]
	if problem := lacksMass(round, own); problem != "" {
		ladder.AddCheck(round, advice.Finding{Code: "missed_mass", Level: "bad", Problem: problem, Remedies: []advice.Remedy{{Words: remedy}}})
	}
	if _, deep := r.neckDepth(r.measured.states(0)); deep && own.Divergences > 0 {
		a := r.measured.divergenceAdvice()
		a.Problem = "in a pilot run " + a.Problem
		ladder.AddCheck(round, a)
	}
}

// estimateLogZ returns log Z of the pilot's ladders. A mere search knows only the mass in the cores of its places, so the share of the states
// in these says how much lies outside. If the search has ended by itself, states that avoid all cores are the ones in error.
func (p *Pilot) estimateLogZ(states []point) float64 {
	const minShareInCores = 0.1
	r := p.run
	if len(r.rounds) > 0 {
		return r.logZOf(r.rounds[len(r.rounds)-1])
	}
	states, z := rng.Evenly(states, 1, maxFitted), make([]float64, r.dim())
	share := 0.0
	for _, s := range states {
		if slices.ContainsFunc(r.places, func(p *place) bool { return p.inCore(s.y, z) }) {
			share += 1 / float64(len(states))
		}
	}
	if !r.cutShort && !r.tooManyModes {
		share = max(share, minShareInCores)
	}
	return r.logMass() - math.Log(share)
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
