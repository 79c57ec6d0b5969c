package ask

import (
	"math"
	"slices"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/interval"
	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
)

// This file keeps the gaps of a row within the domain of the leading model. Its bounds become those of the ladder. Its subspace differs from
// row to row, so the energy moves the gaps into it, and gives the length of that move a standard normal distribution.

// outsideDomain is the doubt about a row that no values of its gaps can complete.
const outsideDomain = "the known cells are outside of the model's bounds or subspace"

// sharesDomain reports whether a factor has a density wherever the leading model has one.
func (t *term) sharesDomain(lead *term) bool {
	sameStates := slices.IsSorted(t.from) && slices.Equal(t.Data.Scale, lead.Data.Scale) && slices.Equal(t.Data.Shift, lead.Data.Shift)
	return sameStates && t.Domain.SameBounds(lead.Domain) && t.Domain.SameSubspace(lead.Domain)
}

// bounds returns those of the free coordinates u; nil if they have none.
func (c *conditioned) bounds() *domain.Domain {
	intervals := make([]interval.Interval, len(c.free))
	for k, j := range c.free {
		in := c.p.lead().Domain.Interval(j)
		intervals[k] = interval.Interval{Lo: (in.Lo - c.centre[k]) / c.width[k], Hi: (in.Hi - c.centre[k]) / c.width[k], Periodic: in.Periodic}
	}
	return domain.New(intervals)
}

// correction returns the move into the subspace that changes only the gaps, [dim].
func (c *conditioned) correction(gaps []bool) domain.Correction {
	states := c.p.lead().Domain
	if states.Constraints() == 0 {
		return domain.Correction{}
	}
	units := make([]float64, len(gaps))
	for k, j := range c.free {
		if gaps[j] {
			units[j] = c.width[k]
		}
	}
	return states.CorrectionIn(units)
}

// corrected builds states z [batch, dim] within the subspace, and the energy of their moves, [batch]. gain is [batch, constraints·dim].
func (c *conditioned) corrected(z, gain *Node) (inside, cost *Node) {
	states, batch, dim := c.p.lead().Domain, z.Shape().Dim(0), z.Shape().Dim(1)
	shift := states.Shift(z, Reshape(gain, batch, states.Constraints(), dim))
	inUnits := Div(picked(shift, c.free), constant(z, c.width, 1, len(c.free)))
	return Sub(z, shift), MulScalar(ReduceSum(Square(inUnits), -1), 0.5)
}

// correctionsLogMass returns by how much the moves raise log Z above the integral of the density over the gaps; 0 without a subspace.
func (c *conditioned) correctionsLogMass(gaps []bool) float64 {
	move := c.correction(gaps)
	return float64(move.Rank)*math.Log(2*math.Pi)/2 + move.LogDet
}

// periodOf returns the interval of cell j of a row in the units of the data if it is periodic; else a free one.
func (p *Product) periodOf(j int) interval.Interval {
	lead := p.lead()
	at := lead.cells[slices.Index(lead.cellOf, j)].At
	in := lead.Domain.Interval(at)
	if in.Periodic {
		lo, hi := lead.value(at, in.Lo), lead.value(at, in.Hi)
		in.Lo, in.Hi = min(lo, hi), max(lo, hi)
		return in
	}
	return interval.Free()
}
