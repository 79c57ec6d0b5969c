package evaluation

import (
	"fmt"
	"slices"
	"sync"

	"github.com/kelvin-ebm/kelvin/internal/fit/conditional"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file gives states to rows with gaps (data.missing: keep). The gaps are drawn from the mixture, given the other cells: multiple
// imputation. The network then learns a lower bound of the likelihood of the known cells, which is tight while it is near 0.

// gapNoise is the stream of rng.Dequantise that draws the gaps of a row.
const gapNoise = 8

// imputer keeps the completions of rows, each made when it is first needed. They depend only on the mixture, the seed and the row.
type imputer struct {
	mixture func() *conditional.Mixture
	rows    sync.Map // imputedRow → *completions
}

// newImputer returns an imputer that costs nothing until a row has a gap.
func newImputer(q *models.NormalMixture) *imputer {
	return &imputer{mixture: sync.OnceValue(func() *conditional.Mixture { return conditional.New(q) })}
}

type imputedRow struct {
	of *datasets.Dataset
	i  int
}

// completions are states of a row with gaps.
type completions struct {
	states     []float64 // [copies·dim]
	likelihood float64   // log density of the known cells under the mixture, in the units of the file
}

// prepareGaps gives every model with a transform an imputer, since one that was opened without its rows may read them later.
// Test rows get one completion as their values, for pictures and distances.
func (p *Parts) prepareGaps() error {
	if p.transform != nil {
		p.imputer = newImputer(p.Mixture)
	}
	if !slices.ContainsFunc([]*datasets.Dataset{p.Data, p.Data.Validation, p.Test}, func(d *datasets.Dataset) bool { return d != nil && d.Gaps != nil }) {
		return nil
	}
	if p.transform == nil {
		return fmt.Errorf("data: %s has rows with missing values, and the model has no transform of the columns to draw them with: use data.missing: drop", p.Data.Name)
	}
	drawn := make([]float64, p.Test.Dim)
	for i, gaps := range p.Test.Gaps {
		if gaps == nil {
			continue
		}
		p.transform.Record(drawn, p.completed(p.Test, i).states)
		for j, v := range p.rowsOfRecorded(drawn) {
			if gaps[j] {
				p.Test.Row(i)[j] = v
			}
		}
	}
	return nil
}

// completed returns the completions of row i, which has gaps.
func (p *Parts) completed(d *datasets.Dataset, i int) *completions {
	if c, ok := p.imputer.rows.Load(imputedRow{d, i}); ok {
		return c.(*completions)
	}
	const draws, mostCopies, mostNumbers = 64, 16, 32 << 20
	row := slices.Clone(d.Row(i))
	p.unscale(row)
	lo, hi, logScale := p.transform.Box(row, d.Gaps[i])
	c, copies := &completions{}, max(1, min(mostCopies, mostNumbers/(d.N()*d.Dim)))
	c.states, c.likelihood = p.imputer.mixture().Given(conditional.Box{Lo: lo, Hi: hi}).Resampled(rng.New(p.Config.Seed, rng.Dequantise, uint64(i), gapNoise), draws, copies)
	c.likelihood += logScale
	p.imputer.rows.Store(imputedRow{d, i}, c)
	return c
}

// state writes a random state of row i under a transform, [dim]. It returns log |det ∂z/∂x| for a complete row, else the completions.
func (p *Parts) state(out []float64, d *datasets.Dataset, i int, stream *rng.Stream) (jacobian float64, of *completions) {
	if d.Gaps == nil || d.Gaps[i] == nil {
		d.ReadRow(out, i)
		return p.dequantise(out, stream), nil
	}
	of = p.completed(d, i)
	copy(out, of.states[stream.IntN(len(of.states)/d.Dim)*d.Dim:])
	return 0, of
}
