package ask

import (
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// Table has what the numbers of samples do not say: the text of times and of rare categories, and which cells the data would lack.
type Table struct {
	cells []Cell
	rows  [][]float64
	gaps  [][]bool // [n][dim], at the first number of a cell; nil if the model knows no gaps
}

// NeedsTable reports whether a [Table] adds anything to the samples of the model.
func (m *Model) NeedsTable() bool {
	return m.knowsGaps() || slices.ContainsFunc(m.Cells(), Cell.hasOwnText)
}

func (m *Model) knowsGaps() bool { return m.Transform != nil && m.Transform.Missing != nil }

func (c Cell) hasOwnText() bool { return c.Time != nil || c.rare != nil }

// Table draws the rare values and the gaps of samples. The cells whose indices are given get no gaps. The draws are seeded by the rows, so
// that all files of the same samples agree.
func (m *Model) Table(rows [][]float64, given []int) *Table {
	const prime = 1099511628211 // of the hash FNV
	f, seed := formOf(m), uint64(0)
	for _, row := range rows {
		for _, v := range row {
			seed = (seed ^ uint64(math.Float32bits(float32(v)))) * prime
		}
	}
	known := make([]bool, m.Data.Dim)
	for _, j := range given {
		known[f.cells[j].At] = true
	}
	t, stream := &Table{cells: f.cells}, rng.New(seed, rng.Sample, 0, choiceStream)
	for _, row := range rows {
		t.rows = append(t.rows, withRare(f.cells, row, stream))
		if m.knowsGaps() {
			x, _ := f.expand(row)
			t.gaps = append(t.gaps, m.Transform.Missing.Draw(x, known, stream.Float64))
		}
	}
	return t
}

// Patch writes the times and rare values of row i into its fields [cells], and with missing empties its gaps.
func (t *Table) Patch(fields []string, i int, missing bool) {
	for j, c := range t.cells {
		if missing && t.gaps != nil && t.gaps[i][c.At] {
			fields[j] = ""
		} else if c.hasOwnText() {
			fields[j] = c.Text(t.rows[i][j])
		}
	}
}

// Arrays returns, for an npz file, text [n, k] with its text_columns [k], and missing [n, cells]; each only if the model has such cells.
func (t *Table) Arrays() (arrays []datasets.Array) {
	var text []string
	var missing []uint8
	for i, row := range t.rows {
		for j, c := range t.cells {
			if c.hasOwnText() {
				text = append(text, c.Text(row[j]))
			}
			if t.gaps != nil && t.gaps[i][c.At] {
				missing = append(missing, 1)
			} else if t.gaps != nil {
				missing = append(missing, 0)
			}
		}
	}
	if text != nil {
		names := namesOf(slices.DeleteFunc(slices.Clone(t.cells), func(c Cell) bool { return !c.hasOwnText() }))
		arrays = append(arrays, datasets.Array{Name: "text", Shape: []int{len(t.rows), len(names)}, Data: text},
			datasets.Array{Name: "text_columns", Shape: []int{len(names)}, Data: names})
	}
	if missing != nil {
		arrays = append(arrays, datasets.Array{Name: "missing", Shape: []int{len(t.rows), len(t.cells)}, Data: missing})
	}
	return arrays
}
