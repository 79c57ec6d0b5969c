package ask

import (
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file has the rare values of a category, which share its last index, see [datasets.Category.Rare]. In a row, a fraction added to
// that index says which of them is meant: its place in their cumulative distribution. Models see only the index.

// isPool reports whether v stands for all rare values.
func (c Cell) isPool(v float64) bool { return c.rare != nil && v == float64(len(c.Values)-1) }

// setRare sets the rare values from their numbers of rows.
func (c *Cell) setRare(values []string, rows []int) {
	if len(values) == 0 || len(values) != len(rows) {
		return
	}
	c.rare, c.rareEdges = values, []float64{0}
	for i, n := range rows {
		c.rareEdges = append(c.rareEdges, c.rareEdges[i]+float64(n))
	}
	for i := range c.rareEdges {
		c.rareEdges[i] /= c.rareEdges[len(rows)]
	}
}

// rareValue returns the number in a row for rare value i.
func (c Cell) rareValue(i int) float64 {
	return float64(len(c.Values)-1) + (c.rareEdges[i]+c.rareEdges[i+1])/2
}

// rareIndex is the inverse of rareValue. It reads only the fraction of v.
func (c Cell) rareIndex(v float64) int {
	i, _ := slices.BinarySearch(c.rareEdges[1:], v-math.Floor(v))
	return i
}

// withRare returns a copy of a row with a rare value, drawn at its share, for each pool.
func withRare(cells []Cell, row []float64, stream *rng.Stream) []float64 {
	row = slices.Clone(row)
	for j, c := range cells {
		if c.isPool(row[j]) {
			row[j] = c.rareValue(c.rareIndex(stream.Float64()))
		}
	}
	return row
}
