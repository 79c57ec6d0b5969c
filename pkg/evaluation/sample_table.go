package evaluation

import (
	"bufio"
	"cmp"
	"io"
	"math"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/sampling/ask"
	"github.com/kelvin-ebm/kelvin/internal/support/atomicfile"
	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// TableFile, in a run's folder, has the samples of the default model of tables, and of any model for a table of words, in the same form.
const TableFile = "samples.csv"

// hasEnding reports whether the name of a file has an ending such as .csv, in upper or lower case.
func hasEnding(path, ending string) bool { return strings.EqualFold(filepath.Ext(path), ending) }

// tabular reports whether samples are rows of a table of bits or categories with named columns.
func (p *Parts) tabular() bool {
	return p.Data.Space.Discrete() && len(p.Data.Columns) == p.Data.Space.Sites
}

// WriteTable writes samples as CSV, or as Parquet if the name ends in .parquet: one row each, with the columns, units and words of the data. The columns of arrays are called x1, x2, …;
// a table of real numbers without a header gets none. If the samples have labels, these are the last column.
func (p *Parts) WriteTable(path string, s *Samples) error {
	names, record, err := p.sampleRecords(s)
	if err != nil {
		return err
	}
	if s.Labels != nil && names != nil {
		name := "label"
		if p.Config.Data.IsTable() {
			name = cmp.Or(p.Config.Data.Labels, name)
		}
		names = append(slices.Clone(names), name)
	}
	table := p.tableOf(s)
	records := func(yield func([]string) bool) {
		var fields []string
		for i := range len(s.X) / p.Data.Dim {
			fields = record(fields[:0], i)
			if table != nil {
				table.Patch(fields, i, s.Missing)
			}
			if s.Labels != nil {
				fields = append(fields, wordFor(p.Data.ClassNames, int(s.Labels[i])))
			}
			if !yield(fields) {
				return
			}
		}
	}
	return atomicfile.Write(path, 0o644, func(w io.Writer) error {
		if hasEnding(path, ".parquet") {
			return datasets.WriteParquet(w, names, p.textColumns(s.Labels != nil), records)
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

// tableOf returns the times, rare values and gaps of samples; nil if the data have none.
func (p *Parts) tableOf(s *Samples) *ask.Table {
	m := &ask.Model{Data: p.Data, Transform: p.transform}
	if !m.NeedsTable() {
		return nil
	}
	x := slices.Clone(p.InUnits(s))
	for row := range slices.Chunk(x, p.Data.Dim) {
		for _, c := range p.Data.Categories { // without a transform, no indicator may be above ½
			own := row[c.At:][:len(c.Values)]
			own[floats.MaxIdx(own)] = math.Inf(1)
		}
	}
	rows, _ := m.Rows(x, p.Data.Dim, nil) // real rows of the model's width have no errors
	return m.Table(rows, nil)
}

// textColumns reports for each column of a table of samples whether it has words.
func (p *Parts) textColumns(labelled bool) (text []bool) {
	d := p.Data
	for site := range d.Space.Sites {
		text = append(text, d.Letters != "" || d.ValueNames != nil && d.ValueNames[site] != nil)
	}
	if !d.Space.Discrete() {
		for _, c := range (&ask.Model{Data: d}).Cells() {
			text = append(text, c.IsText())
		}
	}
	if labelled {
		text = append(text, d.ClassNames != nil)
	}
	return text
}

// sampleRecords returns the header of a table of samples, nil for none, and a function that appends the fields of sample i.
func (p *Parts) sampleRecords(s *Samples) (names []string, record func(out []string, i int) []string, err error) {
	d := p.Data
	if space := d.Space; space.Discrete() {
		states, err := space.Compact(s.X)
		letters := strings.Split(d.Letters, "")
		return namesOr(d.Columns, space.Sites), func(out []string, i int) []string {
			for site, v := range states[i*space.Sites : (i+1)*space.Sites] {
				words := letters
				if d.ValueNames != nil {
					words = d.ValueNames[site]
				}
				out = append(out, wordFor(words, int(v)))
			}
			return out
		}, err
	}
	of, columns, whole, rows := p.Config.Data, namesOr(d.Columns, d.Dim), p.noisyColumns(), p.inUnits(s.X, s.recorded)
	if names = datasets.FileColumns(columns, d.Categories); isNumbered(names) && (of.Header == nil || !*of.Header) {
		names = nil // a header of numbers would be read as a row
	}
	return names, func(out []string, i int) []string {
		row := slices.Clone(rows[i*d.Dim : (i+1)*d.Dim])
		for j := range row {
			if whole[j] {
				row[j] = math.Floor(row[j])
			}
		}
		return datasets.Record(out, row, d.Categories)
	}, nil
}

// noisyColumns reports for each column of Data whether it has whole numbers with noise from 0 to 1, by data.dequantise or
// data.dequantise_columns. The indicators of categories have other noise.
func (p *Parts) noisyColumns() []bool {
	of, d := p.Config.Data, p.Data
	whole := make([]bool, d.Dim)
	if of.Dequantise != "uniform" && len(of.DequantiseColumns) == 0 {
		return whole
	}
	for j, name := range namesOr(d.Columns, d.Dim) {
		whole[j] = len(of.DequantiseColumns) == 0 || slices.Contains(of.DequantiseColumns, name)
	}
	for _, c := range d.Categories {
		clear(whole[c.At : c.At+len(c.Values)])
	}
	return whole
}

// namesOr returns the names of n columns, or x1, x2, … if they have none.
func namesOr(names []string, n int) []string {
	if len(names) == n {
		return names
	}
	names = make([]string, n)
	for j := range names {
		names[j] = "x" + strconv.Itoa(j+1)
	}
	return names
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
		out.WriteString(csvField(usertext.EscapeFormula(text)))
	}
	out.WriteByte('\n')
}

// csvField formats a field of a CSV table, with quotes if necessary. A single empty field also needs them, since the line would be empty.
func csvField(text string) string {
	if text == "" || strings.ContainsAny(text, "\",;\t\r\n ") {
		return `"` + strings.ReplaceAll(text, `"`, `""`) + `"`
	}
	return text
}
