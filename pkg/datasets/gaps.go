package datasets

import (
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/data/tables"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// gapsToFill is the value of [View.Gaps] for rows whose gaps will be filled.
const gapsToFill = "fill"

// standIns is the stream of rng.Dequantise that chooses the rows whose values stand in gaps.
const standIns = 7

// gapsOf returns the gaps of row i; nil for none.
func (d *Dataset) gapsOf(i int) []bool {
	if d.Gaps == nil {
		return nil
	}
	return d.Gaps[i]
}

// findGaps sets t.gaps, and puts numbers in their places, so that code that knows no gaps gets valid rows: for a training the value of
// another row (hot-deck imputation), otherwise 0.
func (t *table) findGaps(cfg Config, seed uint64, view View) error {
	if view.Gaps == "" && (cfg.Missing != "keep" || view.scored) || t.space.Discrete() || t.typed() && t.dtype.whole() {
		return nil
	}
	n, width := t.shape[0], t.row()
	row, missing := make([]float64, width), t.missingWords(cfg, view)
	for i := range n {
		t.read(row, i*width)
		for j, v := range row {
			if !math.IsNaN(v) && (missing[j] == nil || !missing[j][int(v)]) {
				continue
			}
			if t.gaps == nil {
				t.gaps = make([][]bool, n)
			}
			if t.gaps[i] == nil {
				t.gaps[i] = make([]bool, width)
			}
			t.gaps[i][j] = true
		}
	}
	if t.gaps == nil {
		return nil
	}
	if err := fits(8 * int64(t.len())); err != nil {
		return fmt.Errorf("with its missing values %w", err)
	}
	t.array = array{data: t.float64s(), shape: t.shape, inFile: t.inFile}
	for j := range width {
		var known []float64
		for i, gaps := range t.gaps {
			if !view.scored && (gaps == nil || !gaps[j]) {
				known = append(known, t.data[i*width+j])
			}
		}
		if known == nil && !view.scored {
			return fmt.Errorf("column %d is NaN in every row: leave it out", j)
		}
		stream := rng.New(seed, rng.Dequantise, uint64(j), standIns)
		for i, gaps := range t.gaps {
			if gaps != nil && gaps[j] {
				if t.data[i*width+j] = 0; known != nil {
					t.data[i*width+j] = known[stream.IntN(len(known))]
				}
			}
		}
	}
	return nil
}

// missingWords says for each column of words, in rows to be scored, which of them are gaps: marks of a missing value that the model does
// not know as a category. It is nil for other columns.
func (t *table) missingWords(cfg Config, view View) [][]bool {
	out := make([][]bool, t.row())
	if view.Gaps == "" || view.like == nil {
		return out
	}
	for j, words := range t.values {
		var known []string
		if at := categoryNamed(view.categories, t.columns[j]); at >= 0 {
			known = slices.Concat(view.categories[at].Values, view.categories[at].Rare)
		} else if j < len(view.like.ValueNames) {
			known = view.like.ValueNames[j]
		}
		for _, word := range words {
			marks := tables.IsMissing(word) || slices.Contains(cfg.MissingValues, word)
			out[j] = append(out[j], marks && (!slices.Contains(known, word) || word == "" && view.Gaps == gapsToFill))
		}
	}
	return out
}

// widened repeats each mark as often as its column has numbers.
func widened(gaps []bool, numbers func(column int) int) (out []bool) {
	for j, gap := range gaps {
		out = append(out, slices.Repeat([]bool{gap}, numbers(j))...)
	}
	return out
}

// AsInFile returns rows [n·Dim] with their numbers in the order of the file, which may have the channels of images last, and the shape of
// such a row.
func (d *Dataset) AsInFile(rows []float64) (out []float64, shape []int) {
	if !d.turned {
		return rows, d.Shape
	}
	channels, pixels := d.image[0], d.image[1]*d.image[2]
	out = make([]float64, len(rows))
	for i, v := range rows {
		at := i % d.Dim
		out[i-at+at%pixels*channels+at/pixels] = v
	}
	return out, []int{d.image[1], d.image[2], channels}
}

// IsMissing reports whether a cell of a table is empty, or has a usual mark of a missing value such as NA.
func IsMissing(cell string) bool { return tables.IsMissing(cell) }
