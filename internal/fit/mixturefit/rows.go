package mixturefit

import (
	"errors"
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/support/notice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// Rows are those of a fit, in random order. The copies of a row stay together, since held-out rows would otherwise favour a component for each.
type Rows struct {
	Dim       int
	Values    []float64 // [n·dim]
	Uniforms  []float64 // [n·dim], for the dequantisation
	Order     []int     // of the rows that are fitted
	Originals []int     // the rows that are no copies

	options Options
}

// CheckRows returns an error unless values has at least one row of dim finite numbers.
func CheckRows(values []float64, dim int) error {
	if dim < 1 || len(values) == 0 || len(values)%dim != 0 {
		return fmt.Errorf("%d numbers, want at least one row of %d", len(values), dim)
	}
	if !stats.AllFinite(values) {
		return errors.New("a number is not finite")
	}
	return nil
}

// Shuffle returns the rows of values [n·dim], which it does not copy.
func Shuffle(values []float64, dim int, o Options) Rows {
	stream := rng.New(o.Seed, rng.Split, 1, 0)
	t := Rows{Dim: dim, Values: values, Uniforms: make([]float64, len(values)), Order: stream.Perm(len(values) / dim), options: o}
	for i := range t.Uniforms {
		t.Uniforms[i] = stream.Float64()
	}
	t.Originals, t.Order = t.withCopiesTogether()
	return t
}

// DropOutliers leaves out the marked rows, unless they are many: with many heavy-tailed columns, such rows are not exceptions.
func (t *Rows) DropOutliers(gross []bool) {
	if usual := slices.DeleteFunc(slices.Clone(t.Order), func(i int) bool { return gross[i] }); 20*len(usual) >= 19*len(gross) {
		t.Order = usual
	}
}

// Say reports the progress of a slow fit.
func (t *Rows) Say(format string, args ...any) {
	const slowFit = 500_000 // rows times the square of their length
	if len(t.Values)*t.Dim >= slowFit && !t.options.Quiet {
		notice.Say("fitting a mixture: " + fmt.Sprintf(format, args...))
	}
}

// ComponentLimit returns the largest number of components.
func (t *Rows) ComponentLimit() int { return max(1, min(t.options.Components, len(t.Order)/MinRows)) }

// CountSearched returns the number of rows on which the components are grown, which earlier fits did not limit. The final fit has all.
func (t *Rows) CountSearched(isLimited bool) int {
	const enough = 20_000 // for the usual limit of 128 components
	if isLimited {
		return min(len(t.Order), max(enough, enough*t.options.Components/128))
	}
	return len(t.Order)
}

// GrowMixture returns the best trial of a search on these rows. With discrete columns it also returns all others, for [Trial.Partners].
func (t *Rows) GrowMixture(s *Search) (best Trial, tried []Trial) {
	t.Say("%d training and validation rows, at most %d components", len(t.Order), t.ComponentLimit())
	best = s.Grow(s.First(), t.ComponentLimit(), func(tr Trial) {
		if s.Tree != nil {
			tried = append(tried, tr)
		}
		t.Say("%d components, NLL %.3f on held-out rows", tr.Components(), -tr.Held)
	})
	return best, tried
}

// column returns the values of some rows in column j.
func (t *Rows) column(j int, rows []int) []float64 {
	out := make([]float64, len(rows))
	for k, i := range rows {
		out[k] = t.Values[i*t.Dim+j]
	}
	return out
}

// Parts are the indices of the held-out rows of a fold, and of the rest.
type Parts struct{ Held, Rest []int }

// Split divides the first n rows for a cross-validation. If a fifth of them is enough to judge by, there is only one fold.
func (t *Rows) Split(n int) (out []Parts) {
	rows := t.Order[:min(n, len(t.Order))]
	shares, folds := 5, 5
	n = len(rows)
	switch effective := int(t.options.Blocks.Effective(n)); {
	case n == 1:
		return []Parts{{rows, rows}}
	case effective >= 4000:
		folds = 1
	case effective > 1000:
		shares, folds = 4, 4-effective/1500
	}
	shares = min(shares, n)
	for f := range min(folds, shares) {
		from, to := f*n/shares, (f+1)*n/shares
		if first, end := t.pastCopies(rows, from), t.pastCopies(rows, to); first < end && end-first < n {
			from, to = first, end
		}
		held := t.options.Blocks.Split(rows, from, to)[from:to]
		isHeld := map[int]bool{}
		for _, i := range held {
			isHeld[t.options.Blocks.Original(i)] = true
		}
		rest := slices.DeleteFunc(slices.Clone(rows), func(i int) bool { return isHeld[t.options.Blocks.Original(i)] })
		if len(rest) == 0 { // All are copies of one row.
			rest = held
		}
		out = append(out, Parts{held, rest})
	}
	return out
}

// isCopy reports whether row i is a copy of the row before it.
func (t *Rows) isCopy(i int) bool {
	if t.options.Copies != nil && t.options.Copies[i] {
		return true
	}
	return t.options.Repeated && i > 0 && slices.Equal(t.Values[(i-1)*t.Dim:][:t.Dim], t.Values[i*t.Dim:][:t.Dim])
}

// withCopiesTogether returns the rows that are no copies in their random order, and all rows with the copies after their original.
func (t *Rows) withCopiesTogether() (originals, all []int) {
	n := len(t.Order)
	for _, i := range t.Order {
		if t.isCopy(i) {
			continue
		}
		originals, all = append(originals, i), append(all, i)
		for next := i + 1; next < n && t.isCopy(next); next++ {
			all = append(all, next)
		}
	}
	return originals, all
}

// pastCopies returns the first position in rows, from the given one on, that does not have a copy.
func (t *Rows) pastCopies(rows []int, at int) int {
	for at < len(rows) && t.isCopy(rows[at]) {
		at++
	}
	return at
}
