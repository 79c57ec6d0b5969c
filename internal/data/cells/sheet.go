package cells

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// This file keeps the cells of a table as its file has them, so that the table can be written again with its gaps filled and nothing
// else changed.

// Sheet has all cells of a table's rows, including the columns that are not data.
type Sheet struct {
	Names  []string   // of all columns; the number from 1 on for one without a name
	Header []string   // the names as the file has them; nil if it has none
	Fields []int      // for each column of the data its index in Names
	Rows   [][]string // [rows][len(Names)]; a row of a text may be shorter
	// Examples has a cell of each column of the data whose numbers have a unit, or are written as true and false.
	Examples map[int]string
	// Times has a function that writes a date for each column of the data whose dates have another form than those of the training rows.
	Times map[int]func(v float64) string

	// The other fields are for a table of text.
	Separator    rune
	DecimalComma bool
	Places       map[int][]Place // where the fields of a row begin, for rows with an empty or missing value
	// Text returns the whole file as UTF-8 with its own line ends, and a function that encodes a text as the file is encoded. It is nil
	// for other formats.
	Text func() (text []byte, encode func([]byte) ([]byte, error), err error)
}

// Place is a line and a byte in it, both from 1 on.
type Place struct{ Line, Column int }

// Cell is the place of a value in the data: a row, and an index of [Sheet.Fields].
type Cell struct{ Row, Column int }

// Number returns the text of a number, which has a decimal point, as the file would write it.
func (s *Sheet) Number(text string) string {
	if s.DecimalComma {
		return strings.Replace(text, ".", ",", 1)
	}
	return text
}

// IsBoolean reports whether a column of the data has true and false for 1 and 0.
func (s *Sheet) IsBoolean(column int) bool {
	return slices.Contains([]string{"true", "false"}, strings.ToLower(s.Examples[column]))
}

// Like returns the number v, whose plain text is given, as a column of the data has its numbers: with its unit, or as true or false.
func (s *Sheet) Like(column int, v float64, text string) string {
	example := s.Examples[column]
	if !s.IsBoolean(column) {
		isDigit := func(r rune) bool { return '0' <= r && r <= '9' }
		before := strings.TrimRight(example[:max(0, strings.IndexFunc(example, isDigit))], "+-−.,")
		return before + s.Number(text) + example[strings.LastIndexFunc(example, isDigit)+1:]
	}
	word := strconv.FormatBool(v >= 0.5)
	switch example {
	case strings.ToLower(example):
		return word
	case strings.ToUpper(example):
		return strings.ToUpper(word)
	}
	return strings.ToUpper(word[:1]) + word[1:]
}

// Row returns a copy of row i with all its fields.
func (s *Sheet) Row(i int) []string {
	out := make([]string, len(s.Names))
	copy(out, s.Rows[i])
	return out
}

// Patched returns the file of a table of text with other texts in some cells, which must lack a value. All other bytes are those of the file.
func (s *Sheet) Patched(cells map[Cell]string) ([]byte, error) {
	text, encode, err := s.Text()
	if err != nil {
		return nil, err
	}
	byRow := map[int]map[int]string{}
	for cell, value := range cells {
		if byRow[cell.Row] == nil {
			byRow[cell.Row] = map[int]string{}
		}
		byRow[cell.Row][s.Fields[cell.Column]] = s.quoted(value)
	}
	starts, done := lineStarts(text), 0
	var out bytes.Buffer
	for _, row := range slices.Sorted(maps.Keys(byRow)) {
		places, fields := s.Places[row], len(s.Places[row])
		for _, field := range slices.Sorted(maps.Keys(byRow[row])) {
			own := min(field, len(places)-1)
			if own < 0 || places[own].Line > len(starts) {
				return nil, changed(row)
			}
			from := min(starts[places[own].Line-1]+places[own].Column-1, len(text))
			to := from + s.fieldLength(text[from:])
			if own < field { // the line ends before this field
				from = max(to, done)
				to = from
			} else if from < done || strings.Trim(string(text[from:to]), "\" \t") != strings.Trim(s.Rows[row][own], "\" \t") {
				return nil, changed(row)
			}
			out.Write(text[done:from])
			for ; fields <= field; fields++ {
				out.WriteRune(s.Separator)
			}
			out.WriteString(byRow[row][field])
			done = to
		}
	}
	out.Write(text[done:])
	return encode(out.Bytes())
}

func changed(row int) error {
	return fmt.Errorf("row %d is not where it was read: the file may have changed, try again", row+1)
}

// lineStarts returns where the lines of a text begin; they end with LF, CRLF or CR.
func lineStarts(text []byte) []int {
	starts := []int{0}
	for i, b := range text {
		if b == '\n' || b == '\r' && !bytes.HasPrefix(text[i+1:], []byte("\n")) {
			starts = append(starts, i+1)
		}
	}
	return starts
}

// fieldLength returns the number of bytes of the field with which a text begins.
func (s *Sheet) fieldLength(text []byte) int {
	quoted := false
	end := bytes.IndexFunc(text, func(r rune) bool {
		if r == '"' {
			quoted = !quoted
		}
		return !quoted && s.ends(r)
	})
	if end < 0 {
		return len(text)
	}
	return end
}

// ends reports whether a character ends a field that has no quotes.
func (s *Sheet) ends(r rune) bool {
	return r == s.Separator || r == '\n' || r == '\r' || r == '\t' && s.Separator == ' '
}

func (s *Sheet) quoted(text string) string {
	if strings.ContainsFunc(text, func(r rune) bool { return r == '"' || s.ends(r) }) {
		return `"` + strings.ReplaceAll(text, `"`, `""`) + `"`
	}
	return text
}
