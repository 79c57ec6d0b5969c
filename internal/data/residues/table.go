package residues

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
)

// Table has the cells of a table of mutants, sequences or distances, as text.
type Table struct {
	Head  []string   // names of the columns; their numbers from 1 if the file has none
	Rows  [][]string // at least one, each as long as Head
	Notes []string   // about lines that are no rows
}

// maxTable limits the text of a table, in bytes. It allows ten million mutants with their whole sequences of 400 residues.
const maxTable = 4 << 30

// ReadTable reads a text file, plain or packed by gzip, see parseTable, and [usertext.NewReader] for the encoding. Errors name it.
func ReadTable(path, encoding string) (*Table, error) {
	data, err := files.ReadWhole(path, maxTable)
	if err != nil {
		return nil, err
	}
	return DecodeTable(path, data, encoding)
}

// DecodeTable is [ReadTable] for the content of a file. path is its name in errors.
func DecodeTable(path string, data []byte, encoding string) (_ *Table, err error) {
	if packed, plain := gzip.NewReader(bytes.NewReader(data)); plain == nil {
		data, err = files.ReadAll(packed, maxTable)
	}
	var text io.Reader
	if err == nil {
		text, err = usertext.NewReader(bytes.NewReader(data), encoding)
	}
	if err == nil {
		data, err = io.ReadAll(text)
	}
	if _, unread := errors.AsType[*usertext.Error](err); unread {
		err = fmt.Errorf("%w: save the file as UTF-8", err)
	}
	var t *Table
	if err == nil {
		t, err = parseTable(string(data))
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return t, nil
}

// parseTable reads cells that are separated by tabs, semicolons, commas or spaces, whichever the first line has first in this list. Lines
// that begin with # are comments, except for those below the first that have its separators and no space after the #. The first line has
// names unless it has a mutant, or only numbers.
func parseTable(text string) (*Table, error) {
	lines := strings.FieldsFunc(text, func(c rune) bool { return c == '\n' || c == '\r' })
	lines = slices.DeleteFunc(lines, func(line string) bool { return strings.TrimSpace(line) == "" })
	all, first := len(lines), ""
	lines = slices.DeleteFunc(lines, func(line string) bool {
		if line[0] != '#' {
			first = cmp.Or(first, line)
			return false
		}
		at := strings.IndexFunc("\t;,", func(c rune) bool { return strings.ContainsRune(first, c) })
		return at < 0 || strings.HasPrefix(line, "# ") || strings.Count(line, "\t;,"[at:at+1]) < strings.Count(first, "\t;,"[at:at+1])
	})
	if len(lines) == 0 {
		return nil, errors.New("no rows, want a table as text")
	}
	separator := '\t' // also for a single column, whose cells may have commas
	switch at := strings.IndexFunc("\t;,", func(c rune) bool { return strings.ContainsRune(lines[0], c) }); {
	case isMutant(lines[0]):
	case at >= 0:
		separator = rune("\t;,"[at])
	case len(strings.Fields(lines[0])) > 1:
		for i, line := range lines {
			lines[i] = strings.Join(strings.Fields(line), "\t")
		}
	}
	cells := csv.NewReader(strings.NewReader(strings.Join(lines, "\n")))
	cells.Comma, cells.LazyQuotes, cells.FieldsPerRecord = separator, true, -1
	rows, err := cells.ReadAll()
	if err != nil {
		return nil, err
	}
	t := &Table{Head: rows[0], Rows: rows[1:]}
	if comments := all - len(lines); comments > 0 {
		t.Notes = append(t.Notes, fmt.Sprintf("comments are left out: %d", comments))
	}
	for i, row := range rows {
		if slices.ContainsFunc(row, func(cell string) bool { return strings.Contains(cell, "\n") }) {
			return nil, fmt.Errorf("a quote in %.40q is not closed in its line: remove it, or write each row on one line", lines[i])
		}
	}
	if headless(rows) {
		t.Head, t.Rows = nil, rows
		for j := range rows[0] {
			t.Head = append(t.Head, strconv.Itoa(j+1))
		}
	}
	if len(t.Rows) == 0 {
		return nil, errors.New("no rows below the names of the columns")
	}
	for i, row := range t.Rows {
		if len(row) > len(t.Head) {
			return nil, fmt.Errorf("row %d has %d cells, want %d: put cells with a separator in quotes", i+1, len(row), len(t.Head))
		}
		t.Rows[i] = append(row, make([]string, len(t.Head)-len(row))...)
	}
	return t, nil
}

// headless reports whether the first row has data. A name may look like a mutant, as that of a measurement in the background T2F does.
func headless(rows [][]string) bool {
	numbers, last := 0, rows[len(rows)-1]
	for j, cell := range rows[0] {
		_, err := parse(cell)
		wordBelow := j < len(last) && last[j] != "" && math.IsNaN(number(last[j]))
		if err == nil && (j == 0 || wordBelow && isMutant(last[j])) || wordBelow && isSequence(cell) && len(cell) > longestName && len(cell) == len(last[j]) {
			return true
		}
		if !math.IsNaN(number(cell)) {
			numbers++
		}
	}
	return numbers == len(rows[0])
}

// longestName is the length above which a word is a sequence, and no name of a column.
const longestName = 15

// number returns NaN for a cell without a finite number.
func number(cell string) float64 {
	v, err := strconv.ParseFloat(strings.Replace(strings.TrimSpace(cell), ",", ".", 1), 64)
	if err != nil || math.IsInf(v, 0) {
		return math.NaN()
	}
	return v
}

func isSequence(cell string) bool {
	return !strings.ContainsFunc(cell, func(c rune) bool {
		return (c < 'A' || c > 'Z') && (c < 'a' || c > 'z') && !strings.ContainsRune("-.*", c)
	})
}

// Column returns the cells of a column.
func (t *Table) Column(j int) []string {
	out := make([]string, len(t.Rows))
	for i, row := range t.Rows {
		out[i] = strings.TrimSpace(row[j])
	}
	return out
}

// Numbers returns those of a column, with NaN for other cells.
func (t *Table) Numbers(j int) []float64 {
	out := make([]float64, len(t.Rows))
	for i, row := range t.Rows {
		out[i] = number(row[j])
	}
	return out
}

// Mutants returns the index of the column with the most mutants, or −1 if none has any.
func (t *Table) Mutants() int { return t.bestColumn(isMutant) }

// Sequences is like Mutants for sequences of at least some letters.
func (t *Table) Sequences(letters int) int {
	return t.bestColumn(func(cell string) bool { return len(cell) >= letters && isSequence(cell) && math.IsNaN(number(cell)) })
}

func (t *Table) bestColumn(is func(cell string) bool) int {
	best, maxCount := none, 0
	for j := range t.Head {
		if n := len(t.Rows) - len(slices.DeleteFunc(t.Column(j), is)); n > maxCount {
			best, maxCount = j, n
		}
	}
	return best
}

// Distances reads rows with two positions first and their distance last, and returns the smallest distance of each pair of columns i < j,
// from 0. Positions are residues of ref, or without one the columns from 1; residues without a column are left out.
func (t *Table) Distances(ref *Reference, sites int) (map[[2]int]float64, error) {
	if len(t.Head) < 3 {
		return nil, fmt.Errorf("%d columns, want two positions and their distance", len(t.Head))
	}
	out := map[[2]int]float64{}
	for n, row := range t.Rows {
		pair, distance := [2]int{none, none}, number(row[len(row)-1])
		for k := range pair {
			switch at := number(row[k]); {
			case at != math.Trunc(at) || math.Abs(at) > math.MaxInt32 || !(distance >= 0):
				return nil, fmt.Errorf("row %d: %.60q, want two whole numbers first and a distance last", n+1, strings.Join(row, " "))
			case ref == nil && (at < 1 || int(at) > sites):
				return nil, fmt.Errorf("row %d: column %g, want 1 to %d, or residue numbers with --numbering residues", n+1, at, sites)
			case ref == nil:
				pair[k] = int(at) - 1
			case int(at) >= ref.First && int(at)-ref.First < len(ref.Columns):
				pair[k] = ref.Columns[int(at)-ref.First]
			}
		}
		slices.Sort(pair[:])
		if before, seen := out[pair]; pair[0] != none && (!seen || distance < before) {
			out[pair] = distance
		}
	}
	if len(out) == 0 {
		return nil, errors.New("no pair has two residues with a column: check the reference, or use --numbering columns")
	}
	return out, nil
}
