package subfamily

import (
	"context"
	"errors"
	"math"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/compute/mixing"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file tempers one cell.

// Settings of the chains from training rows to which the reference of a cell is fitted.
const (
	pilotChains           = 64
	pilotBurn, pilotScans = 5, 10
	familyShare           = 0.03 // of the family's frequencies in the reference, for values that the chains have not shown
	referenceDraws        = 2000 // for the mass of the reference in the cell
	minInside             = 0.01 // of that mass, below which no rung can be drawn from it
	energyDraws           = 64   // of these, for the barrier
)

// Settings of the ladders of a cell.
const (
	ladders            = 4
	minRungs, maxRungs = 4, 48
	startStates        = 3    // at which the target rungs begin
	wantedRHat         = 1.05 // with which they may end
	lateRHat           = 1.08 // the same in the second half of the longest round
	checkEvery         = 32   // scans
	lengthOfAll        = 12   // times Lengths.Scans, for a cell with all rows
)

// Lengths are those of the ladders of each cell.
type Lengths struct {
	Adapt int // scans that place the rungs
	// Scans is the smallest number of measured scans. Large subfamilies make more, by the root of their share, since their errors count more.
	Scans int
	// Longest is the largest number, for ladders that lack restarts or disagree.
	Longest int
	Draws   int // largest number of states to keep of each cell
}

// measured is the result of one cell.
type measured struct {
	Rounds    []*tempering.Round // log Z in them is that of the cell; nil if the cell has no reference
	InsideErr float64            // the part of its standard error that the mass of the reference adds
	States    []uint8            // of the target rung, [n·sites]
}

// pilot is what chains from the training rows of a cell say about it.
type pilot struct {
	reference models.Sites
	inside    float64 // mass of the reference in the cell
	rungs     int
	// starts has the ends with the highest importance weights, [n·sites]. If the cell has a mode to which the ladder does not lead, they are
	// likely to be in it, and then stay on the target rung and prevent restarts.
	starts []uint8
}

func (s *Subfamilies) runPilot(ctx context.Context, k int) (p pilot, err error) {
	space, seed := s.family.space(), derive(s.seed, seedPilot, k)
	c := chains{rows: s.drawRows(k, pilotChains, seed), sites: space.Sites, seed: seed}
	visited, err := c.run(ctx, s.table.Confined(s.partition, nil), pilotBurn+pilotScans)
	if err != nil {
		return p, err
	}
	logs := s.family.frequencies()
	floats.Scale(familyShare, logs)
	addCounts(logs, space, visited[pilotBurn*len(c.rows):], (1-familyShare)/(pilotChains*pilotScans))
	for at, frequency := range logs {
		logs[at] = math.Log(frequency)
	}
	p.reference = models.Sites{Space: space, Logs: logs}

	var draws []uint8
	draws, p.inside = s.drawInside(k, logs, referenceDraws, seed+1)
	v := s.logWeights(c.rows, logs)
	p.starts = rng.Rows(c.rows, space.Sites, rng.Descending(v)[:startStates])
	if p.inside >= minInside {
		// The mean of V rises by the integral of its variance over β, and the local barrier is its standard deviation over √π.
		rise := stat.Mean(v, nil) - stat.Mean(s.logWeights(draws[:min(len(draws), energyDraws*space.Sites)], logs), nil)
		p.rungs = min(max(tempering.SuggestRungs(math.Sqrt(max(rise, 0)/math.Pi)), minRungs), maxRungs)
	}
	return p, nil
}

// logWeights returns V = −E − log q of rows, for a reference q with these logs.
func (s *Subfamilies) logWeights(rows []uint8, logs []float64) []float64 {
	v, space := s.family.model().Energies(rows), s.family.space()
	for i := range v {
		v[i] = -v[i] - sumAt(logs, space.Values, rows[i*space.Sites:][:space.Sites])
	}
	return v
}

// sumAt adds up the numbers [dim] of a row's values.
func sumAt(numbers []float64, values int, row []uint8) (sum float64) {
	for site, value := range row {
		sum += numbers[site*values+int(value)]
	}
	return sum
}

// temper measures cell k in this process.
func (s *Subfamilies) temper(ctx context.Context, k int, l Lengths) (out measured, err error) {
	p, err := s.runPilot(ctx, k)
	if err != nil || p.inside < minInside {
		return measured{States: p.starts}, err
	}
	b, err := backend.Open(ctx, backend.Config{Kind: backend.Go, Chains: backend.Go, Threads: 1}, backend.Options{NoInstall: true})
	if err != nil {
		return out, err
	}
	defer func() { err = errors.Join(err, b.Close()) }()
	space := s.family.space()
	starts := make([]float32, startStates*space.Dim())
	space.Expand(p.starts, starts)
	cfg := engine.SamplerConfig{
		Spec: engine.Spec{Network: s.family.Network, Space: space, Reference: &p.reference, Cell: s.cell(k), Aligned: true,
			Rungs: p.rungs, Chains: ladders, Sampler: samplers.Config{Kind: "gibbs", Steps: 1}.WithDefaults(), Seed: derive(s.seed, seedLadder, k)},
		Tempering: tempering.Config{Rungs: p.rungs, Chains: ladders, Path: "linear", Reference: "sites", Ladder: "adaptive"}.WithDefaults(),
		Init:      "data", Data: backend.To64(starts),
	}
	if s.family.Base != nil {
		cfg.Spec.Base = s.family.Base
	}
	shortest := min(l.Longest, int(float64(l.Scans)*max(1, lengthOfAll*math.Sqrt(s.shares[k]))))
	o := sampling.EndedBy(sampling.Thinned(sampling.TemperOptions{AdaptScans: l.Adapt, Scans: l.Longest}), func(at engine.Standing) bool {
		return at.Scans >= shortest && (at.Scans-shortest)%checkEvery == 0 && decided(at, l.Longest)
	})
	// The cell is itself a part of the job, so its ladders have neither replicas nor a checkpoint.
	t, _, err := sampling.DrawLadder(sampling.WithJob(ctx, sampling.Job{}), b, cfg, s.family.Theta, l.Draws, o)
	if err = errors.Join(err, ctx.Err()); err != nil {
		return out, err
	}
	out.Rounds, out.InsideErr = t.Rounds, math.Sqrt((1-p.inside)/(p.inside*referenceDraws))
	for _, r := range out.Rounds {
		if r.LogZ != nil {
			r.LogZ = new(r.LogZ.From(math.Log(p.inside)))
		}
	}
	out.States, err = space.Compact(t.X)
	return out, err
}

// decided reports whether ladders are reliable, or will not be within the longest round. Restarts grow in proportion to the scans, and R̂ − 1
// falls in that way.
func decided(at engine.Standing, longest int) bool {
	want, part := mixing.Subfamily, float64(at.Scans)/float64(longest)
	if !want.HasRestarts(at.Restarts, ladders) {
		return part >= 0.25 && float64(at.Restarts) < part*float64(want.MinRestarts(ladders))
	}
	rhat := at.RHat()
	return rhat < wantedRHat || part >= 0.5 && (rhat < lateRHat || 1+(rhat-1)*part > want.MaxRHat)
}
