package ask

import (
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/data/rules"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// Table has what the numbers of samples do not say: the text of times and of rare categories, and which cells the data would lack.
type Table struct {
	cells []Cell
	rows  [][]float64
	gaps  [][]bool // [n][dim], at the first number of a cell; nil if the model knows no gaps
	empty [][]bool // those of them that are shown by default; nil if the model has none such
}

// NeedsTable reports whether a [Table] adds anything to the samples of the model.
func (m *Model) NeedsTable() bool {
	return m.knowsGaps() || slices.ContainsFunc(m.Cells(), Cell.hasOwnText)
}

func (m *Model) knowsGaps() bool {
	return m.showsGaps() || m.Transform != nil && m.Transform.Missing != nil
}

// showsGaps reports whether samples can have empty cells by default.
func (m *Model) showsGaps() bool {
	return m.Transform != nil && m.Transform.ShownGaps != nil || slices.ContainsFunc(m.rules().All(), func(r rules.Rule) bool { return r.Kind == rules.Empty })
}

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
	for i := 0; i < len(rows) && m.showsGaps(); i++ {
		empty := make([]bool, m.Data.Dim)
		for _, at := range m.Transform.ShownGaps {
			empty[at] = t.gaps[i][at] && given == nil
		}
		for _, j := range m.rules().Emptied(rows[i]) {
			at := f.cells[j].At
			empty[at], t.gaps[i][at] = !known[at], !known[at]
		}
		t.empty = append(t.empty, empty)
	}
	return t
}

// Complete makes the table show no gaps by default.
func (t *Table) Complete() { t.empty = nil }

// Empty marks all numbers of the cells that are empty by default, [n][dim]; nil if the model has no such cells. These are the cells that a
// rule empties, and if nothing was given, the gaps of the columns that many training rows lack.
func (t *Table) Empty() (marks [][]bool) {
	for _, empty := range t.empty {
		var row []bool
		for _, c := range t.cells {
			row = append(row, slices.Repeat(empty[c.At:c.At+1], c.Width)...)
		}
		marks = append(marks, row)
	}
	return marks
}

// Patch writes the times and rare values of row i into its fields [cells], and empties those of [Table.Empty], or with missing all its gaps.
func (t *Table) Patch(fields []string, i int, missing bool) {
	for j, c := range t.cells {
		if missing && t.gaps != nil && t.gaps[i][c.At] || t.empty != nil && t.empty[i][c.At] {
			fields[j] = ""
		} else if c.hasOwnText() {
			fields[j] = c.Text(t.rows[i][j])
		}
	}
}

// Arrays returns, for an npz file, text [n, k] with its text_columns [k], and missing and empty [n, cells]; each only if the model has such cells.
func (t *Table) Arrays() (arrays []datasets.Array) {
	var text []string
	for _, row := range t.rows {
		for j, c := range t.cells {
			if c.hasOwnText() {
				text = append(text, c.Text(row[j]))
			}
		}
	}
	if text != nil {
		names := namesOf(slices.DeleteFunc(slices.Clone(t.cells), func(c Cell) bool { return !c.hasOwnText() }))
		arrays = append(arrays, datasets.Array{Name: "text", Shape: []int{len(t.rows), len(names)}, Data: text},
			datasets.Array{Name: "text_columns", Shape: []int{len(names)}, Data: names})
	}
	return slices.Concat(arrays, t.marks("missing", t.gaps), t.marks("empty", t.empty))
}

// marks returns an array [n, cells] with 1 where gaps [n][dim] marks a cell; none for nil.
func (t *Table) marks(name string, gaps [][]bool) []datasets.Array {
	if gaps == nil {
		return nil
	}
	marks := make([]uint8, len(gaps)*len(t.cells))
	for at := range marks {
		if gaps[at/len(t.cells)][t.cells[at%len(t.cells)].At] {
			marks[at] = 1
		}
	}
	return []datasets.Array{{Name: name, Shape: []int{len(gaps), len(t.cells)}, Data: marks}}
}
