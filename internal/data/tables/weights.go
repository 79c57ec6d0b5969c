package tables

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// leaveOutWeightless removes the rows whose weight is 0, so that their words and their missing values do not count. If rows with gaps are
// kept, it also removes those that lack their weight. It leaves invalid weights to the caller, which reports them by their rows.
func (b *rows) leaveOutWeightless() {
	at := slices.IndexFunc(b.columns, func(c *column) bool { return c.name == b.Weights && c.words == nil })
	if at < 0 {
		return
	}
	width := len(b.columns)
	weights := rng.Column(b.data, width, at)
	if floats.Min(weights) < 0 || !(floats.Max(weights) > 0) {
		return
	}
	if c := b.columns[at]; c.lacks > 0 && b.keepsGaps() {
		b.note("%s of %d left out because the weight in column %s is missing", count(c.lacks, "row"), b.n, c.name)
	}
	if zeros := floats.Count(func(w float64) bool { return w == 0 }, weights); zeros > 0 {
		b.note("%s of %d left out because the weight is 0", count(zeros, "row"), b.n)
	}
	b.positions = rng.Indices(b.n)
	b.dropRows(func(row int) bool { return weights[row] == 0 || math.IsNaN(weights[row]) && b.keepsGaps() })
	for i, c := range b.columns {
		c.lacks = floats.Count(math.IsNaN, rng.Column(b.data, width, i))
	}
}
