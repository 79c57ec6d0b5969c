package tablefit

import (
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute"
	"github.com/kelvin-ebm/kelvin/internal/data/columns"
	"github.com/kelvin-ebm/kelvin/internal/fit/em"
	"github.com/kelvin-ebm/kelvin/internal/fit/mixturefit"
	"github.com/kelvin-ebm/kelvin/internal/fit/normals"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file fits rows with gaps by stochastic EM (Celeux and Diebolt 1985): the gaps are drawn from the present mixture, given the rest of
// their rows, and the mixture is fitted to the completed rows. That assumes that whether a cell is missing does not depend on its value.

// gapStream is the stream of rng.Split that draws gaps; smaller ones split rows and components.
const gapStream = 1 << 20

// lacks reports whether row i has a gap in column j.
func (t *table) lacks(i, j int) bool { return t.Gaps != nil && t.Gaps[i] != nil && t.Gaps[i][j] }

// iterations returns how many EM iterations remove nearly all of an error in the gaps. Each keeps about the share of the error that is
// missing from a pair of columns. A refined fit does not count cells that are empty by a rule, whose values nobody sees, and limits the work
// for many rows: their gaps come from the coarse mixtures before, so little error is left.
func (t *table) iterations() int {
	worst := 0
	for j := range t.Dim {
		if !t.isEmptied(j) {
			worst = max(worst, len(t.Order)-len(t.column(j, t.Order)))
		}
	}
	if t.hasFewGaps() {
		return 1
	}
	complete := max(0.2, 1-float64(worst)/float64(len(t.Order)))
	iterations := min(40, int(4/(complete*complete)))
	if t.Refined {
		const maxRedrawn = 40_000 // rows in all iterations
		iterations = min(iterations, max(1, maxRedrawn/len(t.Order)))
	}
	return iterations
}

// redraw draws the gaps of all rows again from a mixture in the coordinates of a transform.
func (t *table) redraw(by *columns.Transform, m *em.Mixture) {
	const draws = 16 // among which one is chosen, if steps or categories make the known cells intervals
	t.redraws++
	mixture := normals.NewMixture(mixturefit.NormalMixture(m))
	compute.Parallel(len(t.Order), func(k int) {
		i := t.Order[k]
		if t.Gaps[i] == nil {
			return
		}
		lo, hi, _ := by.Box(t.Values[i*t.Dim:(i+1)*t.Dim], t.Gaps[i])
		if t.Refined {
			t.pinKnown(by, i, lo, hi)
		}
		z, _ := mixture.Given(normals.Box{Lo: lo, Hi: hi}).Resampled(rng.New(t.Seed, rng.Split, gapStream+t.redraws, uint32(i)), draws, 1)
		drawn := make([]float64, t.Dim)
		by.Record(drawn, z)
		t.fillGaps(i, drawn)
	})
}

// fillGaps gives the gaps of row i the values of a drawn row, [dim].
func (t *table) fillGaps(i int, drawn []float64) {
	for j, gap := range t.Gaps[i] {
		if gap {
			t.Values[i*t.Dim+j] = float64(float32(drawn[j])) // its last bits depend on the architecture
		}
	}
}

// pinKnown narrows the box of row i to the dequantised values of its known numbers, which are what EM fits. The draws are then exact, and
// several times faster than within intervals.
func (t *table) pinKnown(by *columns.Transform, i int, lo, hi []float64) {
	for k := range by.Numbers {
		if n := &by.Numbers[k]; n.Levels == nil && !t.lacks(i, n.At) {
			lo[n.At], _ = n.Forward(t.Values[i*t.Dim+n.At], t.Uniforms[i*t.Dim:])
			hi[n.At] = lo[n.At]
		}
	}
}

// hasFewGaps reports whether a refined fit has too few gaps for their errors to matter. Cells that are empty by a rule do not count.
func (t *table) hasFewGaps() bool {
	const fewGaps = 0.02 // share of the rows
	counted := make([]bool, t.Dim)
	for j := range counted {
		counted[j] = !t.isEmptied(j)
	}
	lacking := 0
	for _, gaps := range t.Gaps {
		for j, gap := range gaps {
			if gap && counted[j] {
				lacking++
				break
			}
		}
	}
	return t.Refined && float64(lacking) < fewGaps*float64(len(t.Gaps))
}

// imputeFinely imputes with a mixture of up to half the components. Gaps from a coarse one would blur the rows, and the search would stop
// early. A refined fit finds that mixture with some of the rows.
func (t *table) imputeFinely(kinds []columns.Kind) {
	rows := len(t.Order)
	if t.Refined {
		rows = choiceRows
	}
	if !t.hasFewGaps() {
		t.imputeUpTo(kinds, t.Components/2, rows)
	}
}

// impute improves the values in the gaps with the mixture of a trial, and returns the mixture.
func (t *table) impute(kinds []columns.Kind, s *mixturefit.Search, from mixturefit.Trial) *em.Mixture {
	by, o := t.transform(t.Order, kinds), s.Options(from.Shrink)
	o.Iterations, o.FitTails = 3, false
	z, _ := t.coordinates(by, t.Order)
	m := from.Fits[0].WithValues(t.discreteValues(t.Order)).For(z, from.Fits[0].Tails)
	for range t.iterations() {
		t.redraw(by, m)
		z, _ = t.coordinates(by, t.Order)
		m = m.WithValues(t.discreteValues(t.Order)).For(z, m.Tails).Improved(z, o)
	}
	t.redraw(by, m)
	return m
}

// imputeUpTo imputes with the best mixture of at most so many components. Held-out rows choose it, since a mixture that overfits would
// confirm itself through the gaps.
func (t *table) imputeUpTo(kinds []columns.Kind, components, rows int) *em.Mixture {
	s := t.search(t.Split(rows), kinds)
	return t.impute(kinds, s, s.Grow(s.First(), max(1, min(t.ComponentLimit(), components)), func(mixturefit.Trial) {}))
}

// imputeCoarsely imputes with a small mixture of normal scores. A refined fit needs only the rows that choose the transforms for it, and
// redraws the others from the last such mixture.
func (t *table) imputeCoarsely(components int, last bool) {
	some := *t
	if t.Refined {
		some.Order = t.Order[:min(len(t.Order), choiceRows)]
	}
	kinds := some.uniform(columns.NormalScores)
	m := some.imputeUpTo(kinds, components, choiceRows)
	if t.redraws = some.redraws; len(some.Order) < len(t.Order) && last {
		t.redraw(some.transform(some.Order, kinds), m)
	}
}

// completions returns the coordinates and discrete values of several completions of all rows, one after another, and their number. A fit to all of them has
// less of the noise of the draws (multiple imputation), which matters for small tables.
func (t *table) completions(kinds []columns.Kind, s *mixturefit.Search, best mixturefit.Trial) (z []float64, values []int, copies int) {
	const enough, enoughRefined, maxCopies = 40_000, 8000, 8 // rows; copies
	m, by := t.impute(kinds, s, best), t.transform(t.Order, kinds)
	switch {
	case t.hasFewGaps():
		copies = 1
	case t.Refined:
		copies = max(1, min(maxCopies, enoughRefined/len(t.Order)))
	default:
		copies = max(1, min(maxCopies, enough/len(t.Order)))
	}
	for k := range copies {
		if k > 0 {
			t.redraw(by, m)
		}
		one, _ := t.coordinates(by, t.Order)
		z = append(z, one...)
		values = append(values, t.discreteValues(t.Order)...)
	}
	return z, values, copies
}

// fitMissing fits the model of which cells are empty, to the rows as they are completed.
func (t *table) fitMissing(by *columns.Transform) columns.Missingness {
	var starts []int
	for _, n := range by.Numbers {
		starts = append(starts, n.At)
	}
	rows := make([][]float64, min(len(t.Order), choiceRows))
	for k := range rows {
		rows[k] = slices.Clone(t.Values[t.Order[k]*t.Dim:][:t.Dim])
	}
	for _, c := range t.Categories {
		starts = append(starts, c[0])
		for _, row := range rows {
			for j := c[0]; j < c[0]+c[1]; j++ {
				row[j] = math.Floor(row[j] + 0.5) // without the noise of indicators
			}
		}
	}
	return columns.FitMissingness(rows, starts, func(k, at int) bool { return t.lacks(t.Order[k], at) })
}
