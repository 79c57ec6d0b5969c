package contexts

import (
	"slices"

	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/compute/mixing"
	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// This file turns the states that ladders have drawn for one context into its [Result]. A marginal is the distribution of one coordinate of y.

// ladderResult reads the answers for context i off its ladders.
func (p *problem) ladderResult(row sampling.Row, i int) Result {
	const maxCoordinates = 32 // for the ESS
	states := backend.To64(row.States)
	if !stats.AllFinite(states) {
		return p.failed(ByLadders, "its chains have diverged")
	}
	z, err := row.LogZ()
	if err != nil {
		return p.failed(ByLadders, "its energy is not finite")
	}
	coordinates := rng.Column(rng.Indices(p.Dim), ceilDiv(p.Dim, maxCoordinates), 0)
	r := Result{LogZ: z.Bridge, LogZError: z.BridgeErr, Method: ByLadders, ESS: row.ESS(coordinates, false)}
	if p.Box != nil { // The reference is normalised in all of space.
		r.LogZ += p.Box.LogMass(*p.Ladder.Spec.Gaussian())
	}
	r.Doubt = row.Doubt(mixing.Context, r.ESS, r.LogZError)
	p.describeDraws(&r, i, states)
	spaced := func(n int) []float64 { // at most n states, from draws that are as far apart as possible
		some := rng.Thin(states, row.Ladders()*p.Dim, ceilDiv(n, row.Ladders()))
		return slices.Clone(some[:min(len(some), n*p.Dim)])
	}
	if p.Samples > 0 {
		r.Samples = spaced(p.Samples)
	}
	if p.Mode {
		r.Starts = spaced(maxStarts)
	}
	return r
}

// empirical returns the marginal of draws, which it sorts. The k-th of n has the level k/(n+1), the expected share below it.
func empirical(draws []float64) (m marginal) {
	m.mean, m.std = stat.MeanStdDev(draws, nil)
	slices.Sort(draws)
	m.knots = slices.Concat(draws[:1], draws, draws[len(draws)-1:])
	for k := range m.knots {
		m.levels = append(m.levels, float64(k)/float64(len(draws)+1))
	}
	return m
}
