package model

import (
	"bufio"
	"cmp"
	"fmt"
	"io"
	"math"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/sampling/ask"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// TableFile, in a run's folder, has the samples of the default model of tables, and of any model for a table of words, in the same form.
const TableFile = "samples.csv"

// HasEnding reports whether the name of a file has an ending such as .csv, in upper or lower case.
func HasEnding(path, ending string) bool { return strings.EqualFold(filepath.Ext(path), ending) }

// WriteTable writes samples as CSV, or as Parquet if the name ends in .parquet: one row each, with the columns, units and words of the data. The columns of arrays are called x1, x2, …;
// a table of real numbers without a header gets none. If the samples have labels, these are the last column.
func (sw SampleWriter) WriteTable(path string, s *Samples) error {
	m := sw.model
	if s.isNoise && (m.Data.Categories != nil || slices.Contains(m.dequantisedColumns(), true)) {
		return fmt.Errorf("%s: noise has no words or whole numbers, as the columns of the data have: use a file .npz", path)
	}
	names, record, err := m.recipe().records(s)
	if err != nil {
		return err
	}
	if s.Labels != nil && names != nil {
		name := "label"
		if m.Config.Data.IsTable() {
			name = cmp.Or(m.Config.Data.Labels, name)
		}
		names = append(slices.Clone(names), name)
	}
	table := sw.tableOf(s)
	records := func(yield func([]string) bool) {
		var fields []string
		for i := range len(s.X) / m.Data.Dim {
			fields = record(fields[:0], i)
			if table != nil {
				table.Patch(fields, i, s.Missing)
			}
			if s.Labels != nil {
				fields = append(fields, wordFor(m.Data.ClassNames, int(s.Labels[i])))
			}
			if !yield(fields) {
				return
			}
		}
	}
	return files.StreamAtomic(path, 0o666, func(w io.Writer) error {
		if HasEnding(path, ".parquet") {
			text := m.recipe().textColumns()
			if s.Labels != nil {
				text = append(text, m.Data.ClassNames != nil)
			}
			return datasets.WriteParquet(w, names, text, records)
		}
		out := bufio.NewWriter(w) // Flush reports the first error
		if names != nil {
			writeRecord(out, names)
		}
		for fields := range records {
			writeRecord(out, fields)
		}
		return out.Flush()
	})
}

// tableOf returns the times, rare values and missing values of samples; nil if the data have none.
func (sw SampleWriter) tableOf(s *Samples) *ask.Table {
	m := sw.model
	asked := &ask.Model{Data: m.Data, Transform: m.table.transform}
	if !asked.NeedsTable() || s.isNoise {
		return nil
	}
	x := slices.Clone(m.InUnits(s))
	for row := range slices.Chunk(x, m.Data.Dim) {
		for _, c := range m.Data.Categories { // without a transform, no indicator may be above ½
			own := row[c.At:][:len(c.Values)]
			own[floats.MaxIdx(own)] = math.Inf(1)
		}
	}
	rows, _ := asked.Rows(x, m.Data.Dim, nil) // real rows of the model's width have no errors
	table := asked.Table(rows, nil)
	if s.complete {
		table.Complete()
	}
	return table
}

// EmptyCells marks the numbers of samples whose cells [SampleWriter.WriteTable] leaves empty by default, [n][dim]; nil if the model has no such cells.
func (sw SampleWriter) EmptyCells(s *Samples) [][]bool {
	if table := sw.tableOf(s); table != nil {
		return table.Empty()
	}
	return nil
}

// isNumbered reports whether columns are called 1, 2, …, as in a table without a header.
func isNumbered(names []string) bool {
	for j, name := range names {
		if name != strconv.Itoa(j+1) {
			return false
		}
	}
	return true
}

// wordFor returns the word for a value, or its number if it has none.
func wordFor(words []string, v int) string {
	if v >= 0 && v < len(words) {
		return words[v]
	}
	return strconv.Itoa(v)
}

// writeRecord writes a line of CSV.
func writeRecord(out *bufio.Writer, fields []string) {
	for j, text := range fields {
		if j > 0 {
			out.WriteByte(',')
		}
		out.WriteString(CSVField(usertext.EscapeFormula(text)))
	}
	out.WriteByte('\n')
}

// CSVField formats a field of a CSV table, with quotes if necessary. A single empty field also needs them, since the line would be empty.
func CSVField(text string) string {
	if text == "" || strings.ContainsAny(text, "\",;\t\r\n ") {
		return `"` + strings.ReplaceAll(text, `"`, `""`) + `"`
	}
	return text
}
