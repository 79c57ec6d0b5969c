package contexts

import (
	"context"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/energy/mdn"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

const (
	firstReach   = 5 // of the first grid, in standard deviations of the reference
	maxWidenings = 5 // doublings of that, where the density has mass at the edge
	maxGridSize  = 1 << 19
	maxWanted    = 1 << 16 // new points of one refinement
	maxLevels    = 12      // of refinement, after which float32 would not tell the points apart
	gridsAtOnce  = 64

	// A grid is refined until its sum has this error, in nats, and its roughness is small enough. At the limits of its size it is still used
	// with the larger error and roughness.
	wantedError, tolerableError = 0.005, 0.05
	tolerableRoughness          = 1.0
)

// firstPoints returns the points along each axis of the first grid.
func firstPoints(dim int) int {
	if dim == 1 {
		return 6*statesOfBlock - 1
	}
	return 33
}

// maxRoughness returns the roughness at which a grid is fine enough. A sum needs far less than samples and quantiles, whose variance the
// cells raise by a twelfth of it.
func (p *problem) maxRoughness() float64 {
	switch {
	case !p.needsShape():
		return 1.0 / 2
	case p.Dim == 1:
		return 1.0 / 32
	}
	return 1.0 / 6
}

// integral is the quadrature of one context.
type integral struct {
	context           int
	grid              *grid // nil when it has ended
	widenings, levels int
	last              *grid // which has given a result; else nil
}

// integrate answers contexts on grids, and returns those that a grid cannot resolve.
func (p *problem) integrate(ctx context.Context, contexts []int) (unresolved []int, err error) {
	for some := range slices.Chunk(contexts, gridsAtOnce) {
		before := len(unresolved)
		var open []*integral
		for _, i := range some {
			if g := p.firstGrid(i, 0); g != nil {
				open = append(open, &integral{context: i, grid: g})
			} else {
				unresolved = append(unresolved, i)
			}
		}
		all := slices.Clone(open)
		for len(open) > 0 {
			var blocks []block
			for _, in := range open {
				blocks = append(blocks, p.blocksOf(p.context(in.context), in.grid.states(in.grid.wanted))...)
			}
			energies, _, err := p.evaluate(ctx, blocks, statesOfBlock, false)
			if err != nil {
				return nil, err
			}
			for _, in := range open {
				count := len(in.grid.wanted)
				in.grid.set(energies[:count])
				energies = energies[count:]
				if !p.step(in) {
					unresolved = append(unresolved, in.context)
				}
			}
			open = slices.DeleteFunc(open, func(in *integral) bool { return in.grid == nil })
		}
		missed, err := p.checkGrids(ctx, all)
		if err != nil {
			return nil, err
		}
		unresolved = append(unresolved, missed...)
		p.advance(len(some) - (len(unresolved) - before))
	}
	return unresolved, nil
}

// checkGrids returns the contexts whose grids have missed a peak: a draw of the mixture has a much lower energy than the points around it.
// A narrow peak that lies between the points of the first grid leaves no trace in the sums, while the mixture has seen its rows.
func (p *problem) checkGrids(ctx context.Context, integrals []*integral) (missed []int, err error) {
	const tolerated = 1 // nats; the energy on a fine grid is within a fraction of that of its neighbours
	draws := statesOfBlock * p.Dim * p.Dim * p.Dim
	integrals = slices.DeleteFunc(integrals, func(in *integral) bool { return in.last == nil || p.Mixture == nil })
	states := make([][]float64, len(integrals))
	var blocks []block
	for k, in := range integrals {
		states[k] = drawsOf(nil, p.Mixture.At(p.context(in.context)), draws, p.Dim, rng.New(p.Seed, rng.Sample, uint64(in.context), checkStream))
		blocks = append(blocks, p.blocksOf(p.context(in.context), states[k])...)
	}
	energies, _, err := p.evaluate(ctx, blocks, statesOfBlock, false)
	if err != nil {
		return nil, err
	}
	for k, in := range integrals {
		floor := in.last.lowest() + negligible/2 // far above the lowest energy, points are not refined
		for d, energy := range energies[k*draws:][:draws] {
			if energy < min(floor, in.last.around(states[k][d*p.Dim:]))-tolerated {
				missed = append(missed, in.context)
				break
			}
		}
	}
	return missed, nil
}

// firstGrid returns the grid with which context i begins; nil if it would be too large. The network is smooth on a coarse grid, but a narrow
// component of a base may hide between its points, so these are at most two of its standard deviations apart.
func (p *problem) firstGrid(i, widenings int) *grid {
	const maxPoints = 1 << 12
	centre, reach, finest := p.Spread.Mean, slices.Clone(p.Spread.Std), slices.Repeat([]float64{math.Inf(1)}, p.Dim)
	floats.Scale(firstReach, reach)
	if _, isMixture := p.Ladder.Spec.Base.(*mdn.Network); isMixture {
		centre, reach, finest = extentOf(p.Mixture.At(p.context(i)), p.Dim)
	}
	floats.Scale(float64(int(1)<<widenings), reach)
	points := [2]int{1, 1}
	for j := range reach {
		needed := reach[j] / finest[j]
		if !(needed < maxPoints) {
			return nil
		}
		points[j] = max(firstPoints(p.Dim), int(needed)+2)
	}
	if points[0]*points[1] > maxPoints {
		return nil
	}
	return newGrid(centre, reach, points)
}

// step widens or refines an evaluated grid, or ends the integral. It returns false if that has ended without a result.
func (p *problem) step(in *integral) bool {
	g := in.grid
	s := g.survey()
	in.grid = nil
	switch {
	case math.IsInf(s.lowest, 0):
		p.results[in.context] = p.failed(ByQuadrature, "its energy is not finite")
		return true
	case in.levels == 0 && s.atEdge && in.widenings == maxWidenings:
		why := "its density does not fall far from the data, and may have no finite integral"
		p.results[in.context] = p.failed(ByQuadrature, why)
		return true
	case in.levels == 0 && s.atEdge:
		in.widenings++
		in.grid = p.firstGrid(in.context, in.widenings)
		return in.grid != nil
	}
	axes := [2]bool{s.roughness[0] > p.maxRoughness(), s.roughness[1] > p.maxRoughness()}
	if axes == [2]bool{} && s.error > wantedError {
		axes = [2]bool{true, true}
	}
	if axes != [2]bool{} && in.levels < maxLevels {
		if fine := g.refined(s.active, axes, maxGridSize); fine != nil && len(fine.wanted) <= maxWanted {
			in.grid = fine
			in.levels++
			return true
		}
	}
	if s.error > tolerableError || max(s.roughness[0], s.roughness[1]) > tolerableRoughness {
		return false
	}
	p.results[in.context], in.last = p.gridResult(in.context, g, s), g
	return true
}

// gridResult reads the answers for context i off its last grid.
func (p *problem) gridResult(i int, g *grid, s survey) Result {
	r := Result{LogZ: s.logZ, LogZError: s.error, Method: ByQuadrature, ESS: math.Inf(1)}
	if !p.needsShape() {
		return r
	}
	masses := g.masses(s)
	marginals := make([]marginal, g.dim)
	for j := range marginals {
		marginals[j] = g.marginal(s, masses, j)
	}
	p.describe(&r, i, marginals)
	if p.Samples > 0 {
		r.Samples = g.draw(s, masses, p.Samples, rng.New(p.Seed, rng.Sample, uint64(i), gridStream))
	}
	if p.Mode {
		r.Starts = g.best(s, func(state []float64) float64 { return p.logJacobian(state, nil) })
	}
	return r
}
