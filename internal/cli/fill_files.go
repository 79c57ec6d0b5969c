package cli

import (
	"fmt"
	"math"
	"slices"
	"strconv"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/data/cells"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/sampling/ask"
	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
)

// This file writes the results of fill.

// write writes the filled rows in the format that the name says.
func (f *filling) write(cmd console.Call, path string) error {
	format := console.FormatOf(path)
	if format == "npz" || format == "" && f.points.Sheet == nil || findPipe(cmd, path) != nil {
		return writeArrays(cmd, path, f.arrays())
	}
	s := f.sheet()
	if format != "parquet" && s.Text != nil && f.Lower == nil && f.Draws == nil {
		filled := map[cells.Cell]string{}
		for i, row := range f.Rows {
			for j, v := range row {
				if f.WasMissing(i, j) && !math.IsNaN(v) {
					filled[cells.Cell{Row: i, Column: j}] = usertext.EscapeFormula(f.text(s, j, v))
				}
			}
		}
		text, err := s.Patched(filled)
		if err != nil {
			return fmt.Errorf("%s: %w", f.points.Name, err)
		}
		return runs.WriteFile(path, text)
	}
	separator := ','
	if format == "tsv" {
		separator = '\t'
	}
	if s.Text != nil && format != "parquet" && slices.Contains([]rune{';', '\t', '|'}, s.Separator) {
		separator = s.Separator
	}
	header, records := f.records(s)
	return writeRecordsKeeping(path, header, records, separator, typedFormulas(s))
}

// typedFormulas returns the formulas that a text file had already: its own cells stay as they were typed.
func typedFormulas(s *cells.Sheet) map[string]bool {
	typed := map[string]bool{}
	if s.Text != nil {
		for _, cell := range append(slices.Concat(s.Rows...), s.Header...) {
			if usertext.EscapeFormula(cell) != cell {
				typed[cell] = true
			}
		}
	}
	return typed
}

// sheet returns the cells of the file; those of an array are its numbers.
func (f *filling) sheet() *cells.Sheet {
	if s := f.points.Sheet; s != nil && len(s.Fields) == len(f.Cells) {
		return s
	}
	s := &cells.Sheet{Header: headerOf(f.Cells)}
	for j, c := range f.Cells {
		s.Names, s.Fields = append(s.Names, c.Name), append(s.Fields, j)
	}
	for _, row := range f.Given {
		s.Rows = append(s.Rows, textsOf(f.Cells, row))
	}
	return s
}

// text returns a value of cell j as the file writes that column.
func (f *filling) text(s *cells.Sheet, j int, v float64) string {
	if text := s.Times[j]; text != nil && !math.IsNaN(v) {
		return text(v)
	}
	if c := f.Cells[j]; c.IsText() && !s.IsBoolean(j) || math.IsNaN(v) {
		return c.Text(v)
	}
	return s.Like(j, v, f.Cells[j].Text(v))
}

// record returns all fields of row i, with the gaps taken from a completion.
func (f *filling) record(s *cells.Sheet, i int, completion []float64) []string {
	record := s.Row(i)
	for j, v := range completion {
		if f.WasMissing(i, j) && !math.IsNaN(v) {
			record[s.Fields[j]] = f.text(s, j, v)
		}
	}
	return record
}

// records returns the table with the columns for intervals and draws.
func (f *filling) records(s *cells.Sheet) (header []string, records [][]string) {
	header, detailed := slices.Clone(s.Header), f.Lower != nil || f.Draws != nil
	if header == nil && detailed {
		header = slices.Clone(s.Names)
	}
	add := func(names ...string) {
		for _, name := range names {
			for slices.Contains(header, name) {
				name += "_"
			}
			header = append(header, name)
		}
	}
	if f.Draws != nil {
		add("row", "draw")
	}
	var gapped []int
	for j, c := range f.Cells {
		if f.Lower == nil || !slices.ContainsFunc(f.Given, func(row []float64) bool { return row != nil && math.IsNaN(row[j]) }) {
			continue
		}
		name := s.Names[s.Fields[j]]
		if gapped = append(gapped, j); c.Values != nil {
			add(name + "_probability")
		} else {
			add(name+"_lower", name+"_upper")
		}
	}
	if detailed {
		add("ess", "note")
	}
	for i := range f.Given {
		more, completions := f.details(s, i, gapped), [][]float64{f.Rows[i]}
		if f.Draws != nil && f.Draws[i] != nil {
			completions = f.Draws[i]
		}
		for k, completion := range completions {
			record := f.record(s, i, completion)
			if f.Draws != nil {
				record = append(record, strconv.Itoa(i+1), strconv.Itoa(k+1))
			}
			if detailed {
				record = append(record, more...)
			}
			records = append(records, record)
		}
	}
	return header, records
}

// details returns the intervals of some cells of row i, its ESS and its note.
func (f *filling) details(s *cells.Sheet, i int, cells []int) (fields []string) {
	for _, j := range cells {
		switch c := f.Cells[j]; {
		case f.Given[i] == nil && c.Values != nil:
			fields = append(fields, "")
		case f.Given[i] == nil:
			fields = append(fields, "", "")
		case c.Values != nil:
			fields = append(fields, s.Number(strconv.FormatFloat(f.Lower[i][j], 'g', 4, 64)))
		case c.Time != nil:
			fields = append(fields, c.Text(f.Lower[i][j]), c.Text(f.Upper[i][j]))
		default:
			fields = append(fields, s.Number(c.Text(f.Lower[i][j])), s.Number(c.Text(f.Upper[i][j])))
		}
	}
	ess := "inf"
	if !math.IsInf(f.ESS[i], 1) {
		ess = strconv.FormatFloat(f.ESS[i], 'f', 0, 64)
	}
	return append(fields, ess, f.Doubts[i])
}

// arrays returns the result with the shape and the layout of the file's rows.
func (f *filling) arrays() []datasets.Array {
	n, d := len(f.Given), f.points
	// A file has the values of its sites, and indicators for the categories of a table.
	compact := d.Space.Discrete() || d.Dim != f.Density.Data.Dim
	numbers := func(rows [][]float64) (out []float64) {
		for _, row := range rows {
			if row == nil {
				row = slices.Repeat([]float64{math.NaN()}, len(f.Cells))
			}
			if !compact || f.Density.Spins {
				row = f.Density.Numbers([][]float64{row})
			}
			out = append(out, row...)
		}
		return out
	}
	shaped := func(name string, x []float64, leading ...int) datasets.Array {
		x, shape := d.AsInFile(x)
		return datasets.Array{Name: name, Shape: append(leading, shape...), Data: x}
	}
	gaps := shaped("filled", numbers(f.Given), n)
	marks := make([]uint8, len(gaps.Data.([]float64)))
	for at, v := range gaps.Data.([]float64) {
		if math.IsNaN(v) && f.Given[at/(len(marks)/n)] != nil {
			marks[at] = 1
		}
	}
	gaps.Data = marks
	notes := make([]string, n)
	for i, why := range f.Doubts {
		notes[i] = why
	}
	arrays := []datasets.Array{shaped("x", numbers(f.Rows), n), gaps, {Name: "ess", Shape: []int{n}, Data: f.ESS}, {Name: "note", Shape: []int{n}, Data: notes}}
	if f.Lower != nil {
		arrays = append(arrays, shaped("lower", f.Density.PerNumber(f.Lower, compact), n), shaped("upper", f.Density.PerNumber(f.Upper, compact), n))
	}
	if f.Draws != nil {
		var all [][]float64
		for _, completions := range f.Draws {
			all = append(all, append(completions, make([][]float64, f.draws-len(completions))...)...)
		}
		arrays = append(arrays, shaped("draws", numbers(all), n, f.draws))
	}
	if d.Sheet != nil && slices.ContainsFunc(f.Cells, ask.Cell.IsText) {
		arrays = append(arrays, datasets.Array{Name: "words", Shape: arrays[0].Shape, Data: f.words(compact)})
	}
	if compact && len(d.Columns) == len(f.Cells) {
		return append(arrays, datasets.Array{Name: "columns", Shape: []int{len(d.Columns)}, Data: d.Columns})
	}
	return append(arrays, columnArrays(d)...)
}

// words returns the value of each filled category or time as text, for each of its numbers or, if compact, once; "" for all other numbers.
func (f *filling) words(compact bool) (out []string) {
	for i := range f.Given {
		for j, c := range f.Cells {
			word := ""
			if c.IsText() && f.WasMissing(i, j) {
				word = c.Text(f.Rows[i][j])
			}
			if compact {
				c.Width = 1
			}
			out = append(out, slices.Repeat([]string{word}, c.Width)...)
		}
	}
	return out
}

// writePage writes a page with the figure and, for a table, its first rows with gaps.
func (f *filling) writePage(path, title string, summary *fillSummary, figure func() (*plots.Figure, error)) error {
	const maxShownRows, maxShownColumns = 200, 60
	fig, err := figure()
	if err != nil {
		return err
	}
	page := plots.ReportData{Name: title, Subtitle: fmt.Sprintf("%d cells in %d of %d rows", summary.Cells, summary.RowsWithGaps, summary.Rows), Verdict: summary.verdict(), Warnings: summary.doubts(20),
		Figures: []plots.ReportFigure{{Figure: fig, Title: "Given and filled", Wide: true}}}
	if s := f.sheet(); len(s.Names) <= maxShownColumns {
		table := plots.DataTable{Title: "Filled cells are marked", Columns: append([]string{"row"}, s.Names...)}
		for i, row := range f.Given {
			if len(table.Rows) == maxShownRows || !slices.ContainsFunc(row, math.IsNaN) {
				continue
			}
			marked := make([]bool, len(table.Columns))
			for j, field := range s.Fields {
				marked[1+field] = f.WasMissing(i, j)
			}
			table.Rows, table.Marked = append(table.Rows, append([]string{strconv.Itoa(i + 1)}, f.record(s, i, f.Rows[i])...)), append(table.Marked, marked)
		}
		page.Sections = []plots.Section{{Title: fmt.Sprintf("%d of %d rows with missing values", len(table.Rows), summary.RowsWithGaps), Tables: []plots.DataTable{table}}}
	}
	return plots.Report(path, page)
}
