package model

import (
	"slices"
	"sync"

	"github.com/kelvin-ebm/kelvin/internal/fit/normals"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Rows with missing values (data.missing: keep) get their states by multiple imputation: the missing cells are drawn from the mixture, given
// the others. The network then learns a lower bound of the likelihood of the known cells, which is tight while its output is near 0.

// imputationNoise is the stream of rng.Dequantise that draws the missing values of a row.
const imputationNoise = 8

// imputer keeps the completions of rows, each made when it is first needed. They depend only on the mixture, the seed and the row.
type imputer struct {
	mixture func() *normals.Mixture
	rows    sync.Map // imputedRow → *completions
}

// newImputer returns an imputer that costs nothing until a row has a missing value.
func newImputer(q *models.NormalMixture) *imputer {
	return &imputer{mixture: sync.OnceValue(func() *normals.Mixture { return normals.NewMixture(q) })}
}

type imputedRow struct {
	of *datasets.Dataset
	i  int
}

// completions are states of a row with missing values.
type completions struct {
	states        []float64 // [copies·dim]
	likelihood    float64   // log density of the known cells under the base, in the units of the file
	logCorrection float64   // the trees' part of it
}

// completed returns the completions of row i, which has missing values.
func (tb Tabular) completed(d *datasets.Dataset, i int) *completions {
	if c, ok := tb.imputer.rows.Load(imputedRow{d, i}); ok {
		return c.(*completions)
	}
	const maxCopies, maxNumbers = 16, 32 << 20
	draws := tb.imputationDraws(d)
	row := slices.Clone(d.Row(i))
	tb.model.Unscale(row)
	lo, hi, logScale, given := tb.transform.KnownBox(row, d.Gaps[i])
	c, copies := &completions{}, max(1, min(maxCopies, maxNumbers/(d.N()*d.Dim)))
	within, stream := tb.imputer.mixture().Given(normals.Box{Lo: lo, Hi: hi}), rng.New(tb.model.Config.Seed, rng.Dequantise, uint64(i), imputationNoise)
	if given == nil && !tb.transform.Corrected() {
		c.states, c.likelihood = within.Resampled(stream, draws, copies)
	} else {
		drawn, logMass := within.Resampled(stream, draws, draws)
		c = tb.weighCompletions(stream, drawn, given, copies)
		c.likelihood += logMass
	}
	c.likelihood += logScale
	tb.imputer.rows.Store(imputedRow{d, i}, c)
	return c
}

// imputationDraws returns the number of draws from which the completions of a row of d are chosen. Few bias its likelihood a little,
// which only matters for test rows, so large sets of other rows get fewer.
func (tb Tabular) imputationDraws(d *datasets.Dataset) int {
	const usual, minDraws, enough = 64, 8, 100_000 // draws; the last for all rows
	isTest := d == tb.model.Test && d != tb.model.Data.Validation
	if len(tb.model.Config.Model.Rules) == 0 || isTest {
		return usual
	}
	return min(usual, max(minDraws, enough/d.N()))
}

// hasMissing reports whether row i of d has missing values.
func hasMissing(d *datasets.Dataset, i int) bool { return d.Gaps != nil && d.Gaps[i] != nil }

// imputeTestRows gives the missing values of the test rows one completion, for pictures and distances.
func (m tableRecipe) imputeTestRows() {
	drawn := make([]float64, m.model.Test.Dim)
	for i, missing := range m.model.Test.Gaps {
		if missing == nil {
			continue
		}
		m.table.transform.Record(drawn, m.table.completed(m.model.Test, i).states)
		for j, v := range m.table.rowsOfPoints(drawn) {
			if missing[j] {
				m.model.Test.Row(i)[j] = v
			}
		}
	}
}
