package contexts

import (
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// What the ladders of a context must reach. The ESS is that of all its ladders together, so it is also low if they disagree.
const (
	minRestartsOfLadder = 2
	minESS              = 30
	maxLogZError        = 0.25 // nats
)

// ladderResult reads the answers for context i off the trace of the batch in which it has a row.
func (p *problem) ladderResult(t *trace, row, i int) Result {
	dim := p.Dim
	states := t.statesOf(row, dim)
	if !allFinite(states) {
		return p.failed(ByLadders, "its chains have diverged")
	}
	z, err := t.logZ(row)
	if err != nil {
		return p.failed(ByLadders, "its energy is not finite")
	}
	r := Result{LogZ: z.Bridge + p.logMass(), LogZError: z.BridgeErr, Method: ByLadders, ESS: t.ess(states, dim)}
	switch {
	case t.restarts[row] < minRestartsOfLadder*t.ladders:
		r.Doubt = fmt.Sprintf("its %d ladders had %d restarts, so modes may be missing", t.ladders, t.restarts[row])
	case r.ESS < minESS:
		r.Doubt = fmt.Sprintf("its %d ladders have an ESS of only %.0f", t.ladders, r.ESS)
	case !(r.LogZError <= maxLogZError):
		r.Doubt = fmt.Sprintf("its log Z has a standard error of %.2g nats", r.LogZError)
	}
	p.describeDraws(&r, i, states)
	if p.Samples > 0 {
		r.Samples = t.spaced(states, p.Samples, dim)
	}
	if p.Mode {
		r.Starts = t.spaced(states, maxStarts, dim)
	}
	return r
}

// statesOf returns the states of context i, one draw of all its ladders after another, [draws·ladders·dim].
func (t *trace) statesOf(i, dim int) (states []float64) {
	for _, draw := range t.states {
		for ladder := range t.ladders {
			states = append(states, backend.To64(draw[(ladder*t.rows+i)*dim:][:dim])...)
		}
	}
	return states
}

// spaced returns n of the states of a context, at most all, from draws that are as far apart as possible.
func (t *trace) spaced(states []float64, n, dim int) (out []float64) {
	draws, size := len(t.states), t.ladders*dim
	taken := min(draws, ceilDiv(n, t.ladders))
	for k := range taken {
		out = append(out, states[((k+1)*draws/taken-1)*size:][:size]...)
	}
	return out[:min(len(out), n*dim)]
}

// logZ returns the bridge estimate for context i. A jackknife over four ladders would give a rough error, so it takes their halves.
func (t *trace) logZ(i int) (tempering.LogZ, error) {
	const parts = 2
	rungs, length := len(t.betas), len(t.v)/parts
	record, err := tempering.NewRecord(rungs, parts*t.ladders, max(2, length))
	if err != nil {
		return tempering.LogZ{}, err
	}
	v := make([]float64, 0, rungs*parts*t.ladders)
	for scan := range length {
		v = v[:0]
		for rung := range rungs {
			for part := range parts {
				for ladder := range t.ladders {
					v = append(v, float64(t.v[part*length+scan][(rung*t.ladders+ladder)*t.rows+i]))
				}
			}
		}
		record.Add(v)
	}
	return record.LogZ(t.betas)
}

// ess returns the effective sample size of the slowest coordinates. The lowest of many noisy estimates would be too low, so it is their
// first decile.
func (t *trace) ess(states []float64, dim int) float64 {
	const maxCoordinates = 32
	var sizes []float64
	for j := 0; j < dim; j += ceilDiv(dim, maxCoordinates) {
		values, chains := column(states, dim, j), make([][]float64, t.ladders)
		for ladder := range chains {
			chains[ladder] = column(values, t.ladders, ladder)
		}
		ess, err := diagnostics.ESS(chains)
		if err != nil || math.IsNaN(ess) { // too few draws, or chains that have not moved
			ess = 0
		}
		sizes = append(sizes, ess)
	}
	slices.Sort(sizes)
	return min(sizes[len(sizes)/10], float64(len(states)/dim))
}

// column returns number j of each row of a matrix [n·width].
func column(matrix []float64, width, j int) []float64 {
	out := make([]float64, 0, len(matrix)/width)
	for at := j; at < len(matrix); at += width {
		out = append(out, matrix[at])
	}
	return out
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
