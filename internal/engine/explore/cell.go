package explore

import (
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// confine draws the rows that are outside of Spec.Cell from the reference until they are inside. These are the new rows of rung 0, which
// then follow the reference restricted to the cell, and first states.
func (c *Chains) confine(scan uint64) error {
	const (
		maxDraws = 100_000
		streams  = 3 << 29 // added to the number of a row, for random numbers that no sweep uses
	)
	cell, sites, unknown := c.spec.Cell, c.spec.Space.Sites, c.spec.rows()
	if c.onlySwapped() {
		unknown = c.spec.drawnRows()
	}
	for r := 0; cell != nil && r < unknown; r++ {
		row, uniform := c.indexed.live[r*sites:][:sites], rng.New(c.Seed, rng.Sweep, scan, streams+c.firstRow()+uint32(r)).Float64
		for draws := 0; !cell.Holds(row); draws++ {
			if draws == maxDraws {
				return fmt.Errorf("engine: none of %d draws of the reference is in cell %d, want a reference that covers it", maxDraws, cell.Number)
			}
			copy(row, c.spec.Reference.(*models.Sites).Draw(uniform))
		}
	}
	return nil
}

// sweepInCell makes the sweeps of a scan under Spec.Cell, and returns V of all rows, given that before. With so few chains, each pass over the
// couplings takes as long as a sweep. So V follows the changes, and the runs of gaps of the cold rungs are only redrawn in some scans.
func (c *Chains) sweepInCell(scan uint64, before []float64) ([]float64, error) {
	const endsEvery = 3 // scans
	x, s, logs := c.indexed, c.spec, logsOf(c.spec.Reference)
	if !c.hasSweeps() {
		x.sweeps = s.Cell.Table.Confined(s.Cell.Partition, logs)
		c.sweeps, c.sweepsOf = &x.sweeps, c.version()
	}
	sites, hot, v := s.Space.Sites, s.drawnRows(), slices.Clone(before)
	if cold := s.coldRow(); s.Aligned && scan%endsEvery == 0 {
		was := slices.Clone(x.live)
		x.sweeps.RedrawEnds(x.live[cold*sites:], c.betas[cold:], c.Seed, scan, c.firstRow()+uint32(cold))
		for r := cold; r < len(v); r++ {
			if row := x.live[r*sites:][:sites]; !slices.Equal(row, was[r*sites:][:sites]) {
				changed, err := c.valuesOf(row)
				if err != nil {
					return nil, err
				}
				v[r] = changed[0]
			}
		}
	}
	was := slices.Clone(x.live)
	if err := x.sweeps.RunTracked(x.live[hot*sites:], c.betas[hot:], s.Sampler.Steps, c.Seed, scan, c.firstRow()+uint32(hot), v[hot:]); err != nil {
		return nil, err
	}
	for at, value := range x.live {
		site := at % sites * s.Space.Values
		v[at/sites] -= logs[site+int(value)] - logs[site+int(was[at])]
	}
	return v, nil
}
