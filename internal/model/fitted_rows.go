package model

import (
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/data/rowset"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// fittedRows are the rows to which a mixture is fitted. They all count equally.
type fittedRows struct {
	values []float64 // [n·dim]
	gaps   [][]bool  // [n]; nil if no set has any
	copies []bool    // see [tablefit.Options.Copies]
	blocks *dependence.Blocks
}

// selectFittedRows returns the rows of some sets, or a sample if there are more than limit. Weighted rows are resampled.
func (m *Model) selectFittedRows(sets []*datasets.Dataset, limit int) (out fittedRows) {
	all := 0
	for _, d := range sets {
		all += d.N()
	}
	hasGaps := slices.ContainsFunc(sets, func(d *datasets.Dataset) bool { return d.Gaps != nil })
	row := make([]float64, m.Data.Dim)
	var blocks []*dependence.Blocks
	for _, d := range sets {
		indices := m.chooseFittedRows(d, min(d.N(), max(1, d.N()*limit/all)))
		blocks = append(blocks, subset.BlocksOf(d, indices))
		read := subset.Augmented(d)
		for k, i := range indices {
			read(row, i)
			out.values = append(out.values, row...)
			if d.Gaps != nil {
				out.gaps = append(out.gaps, d.Gaps[i])
			} else if hasGaps {
				out.gaps = append(out.gaps, nil)
			}
			if sets[0].Weights != nil || sets[0].Blocks.HasCopies() {
				out.copies = append(out.copies, k > 0 && d.Blocks.Original(i) == d.Blocks.Original(indices[k-1]))
			}
		}
	}
	out.blocks = dependence.Join(blocks...)
	if out.blocks.HasCopies() && !out.blocks.HasRelatives() && !slices.Contains(out.copies, true) { // These rows are independent.
		out.blocks, out.copies = nil, nil
	}
	return out
}

// chooseFittedRows returns the indices of at most n rows that represent a set, with copies next to each other.
func (m *Model) chooseFittedRows(d *datasets.Dataset, n int) []int {
	const drawsPerESS = 2 // Further draws would mostly be copies, which weaken the priors of the fit.
	if ess := rowset.ESS(d.Weights); ess > 0 {
		if d.Blocks.HasCopies() {
			ess = min(ess, float64(d.Blocks.CountDistinct()))
		}
		return d.Blocks.SortByOriginal(subset.Random(d.N(), d.Weights, min(n, int(drawsPerESS*ess)), m.Config.Seed))
	}
	choose := func(total int) []int {
		if m.hasPlainMixture() { // An even step could miss one of several interleaved modes.
			return subset.Random(total, nil, n, m.Config.Seed)
		}
		return rowset.ChooseEvenly(total, min(n, total), nil)
	}
	if !d.Blocks.HasCopies() {
		return choose(d.N())
	}
	reduced := d.Blocks.Reduced()
	return rng.Rows(reduced, 1, choose(len(reduced)))
}
