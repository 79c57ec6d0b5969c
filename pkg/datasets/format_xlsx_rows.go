package datasets

import (
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"
)

// sheetRows reads the rows of a sheet.
type sheetRows struct {
	*workbook
	name    string
	dec     *xml.Decoder
	row     int // number of the row in cells, from 1
	blank   int // empty rows before it that were not yet returned
	held    bool
	cells   []string
	numbers []bool // which of the cells are stored as numbers
	column  int    // of the latest cell in the file, from 1; it is not in cells if it is empty

	width  int // width of the widest row so far, up to its last value
	widest int // number of that row
	filled int // cells with a value so far
	gaps   int // empty cells before such a cell in its row, so far
	padded int // empty cells after the last value of a row, so far
}

func (w *workbook) open(name string) (*sheetRows, error) {
	i := slices.IndexFunc(w.sheets, func(s sheetAbout) bool { return s.name == name })
	r, err := w.part(w.sheets[i].file, maxSheetBytes)
	if err != nil {
		return nil, fmt.Errorf("sheet %s: %w", name, err)
	}
	return &sheetRows{workbook: w, name: name, dec: xml.NewDecoder(r)}, nil
}

// next returns the cells of the next row.
func (s *sheetRows) next() ([]string, error) {
	if !s.held {
		before := s.row
		if err := s.read(); err != nil {
			if err != io.EOF {
				err = fmt.Errorf("sheet %s: after row %d: %w", s.name, before, err)
			}
			return nil, err
		}
		if err := s.pad(); err != nil {
			return nil, err
		}
		s.held, s.blank = true, s.row-before-1
	}
	if s.blank > 0 {
		s.blank--
		return nil, nil
	}
	s.held = false
	return s.cells, nil
}

// pad makes a row with values as wide as the widest so far. It refuses a small file that would take much memory in this way.
func (s *sheetRows) pad() error {
	if len(s.cells) > s.width {
		s.width, s.widest = len(s.cells), s.row
	}
	if len(s.cells) > 0 {
		s.padded += s.width - len(s.cells)
		s.cells = append(s.cells, make([]string, s.width-len(s.cells))...)
	}
	if empty := s.gaps + s.padded; empty > maxStrayGaps && empty > 100*s.filled {
		return fmt.Errorf("sheet %s: cell %s%d has a value, but nearly all cells up to its column are empty: delete it, or move it next to the table", s.name, columnName(s.width), s.widest)
	}
	return nil
}

func attribute(e xml.StartElement, name string) string {
	for _, a := range e.Attr {
		if a.Name.Local == name {
			return a.Value
		}
	}
	return ""
}

// read reads the next row that is in the file.
func (s *sheetRows) read() error {
	in := false
	for {
		token, err := s.dec.RawToken()
		if err != nil {
			return err
		}
		switch e := token.(type) {
		case xml.StartElement:
			switch e.Name.Local {
			case "row":
				number := s.row + 1
				if at := attribute(e, "r"); at != "" {
					if number, err = strconv.Atoi(at); err != nil || number <= s.row || number > maxSheetRows {
						return fmt.Errorf("a row of the number %.20q, want a larger one, up to %d", at, maxSheetRows)
					}
				}
				s.row, s.cells, s.numbers, s.column, in = number, s.cells[:0], s.numbers[:0], 0, true
			case "c":
				if in {
					if err := s.cell(e); err != nil {
						return err
					}
				}
			}
		case xml.EndElement:
			if e.Name.Local == "row" && in {
				return nil
			}
			if e.Name.Local == "sheetData" {
				return io.EOF
			}
		}
	}
}

// cell appends a cell to the row, unless it is empty: a file has such cells for their style, up to the last column.
func (s *sheetRows) cell(c xml.StartElement) error {
	at, before := attribute(c, "r"), s.column
	s.column++
	if letters := strings.TrimRight(at, "0123456789"); letters != "" {
		column := 0
		for _, l := range []byte(strings.ToUpper(letters)) {
			if column = 26*column + int(l) - 'A' + 1; l < 'A' || l > 'Z' || column > maxSheetColumns {
				return fmt.Errorf("a cell %.20q", at)
			}
		}
		if s.column = column; column <= before {
			return fmt.Errorf("cell %s: after a cell of column %s, want them in order", at, columnName(before))
		}
	}
	if s.column > maxSheetColumns {
		return fmt.Errorf("more than %d cells in a row", maxSheetColumns)
	}
	kind, value, text, formula := attribute(c, "t"), "", "", ""
	computed := false // the cell has a result, which may be the empty text
	for done := false; !done; {
		token, err := s.dec.RawToken()
		if err != nil {
			return errors.Join(err, io.ErrUnexpectedEOF)
		}
		switch e := token.(type) {
		case xml.StartElement:
			switch e.Name.Local {
			case "is":
				text, err = textWithin(s.dec, "is")
				computed = true
			case "v":
				value, err = charsOf(s.dec)
				computed = computed || value != "" || kind == "str"
			case "f":
				formula, err = charsOf(s.dec)
				formula = "=" + formula
			}
			if err != nil {
				return err
			}
		case xml.EndElement:
			done = e.Name.Local == "c"
		}
	}
	style, _ := strconv.Atoi(attribute(c, "s"))
	text, err := s.text(kind, value, text, style >= 0 && style < len(s.dates) && s.dates[style])
	if err != nil {
		return fmt.Errorf("cell %s: %w", at, err)
	}
	if formula != "" && !computed {
		return fmt.Errorf("cell %s has the formula %.40s without its value, which Excel and LibreOffice keep with it when they save the workbook", at, formula)
	}
	if text == "" {
		return nil
	}
	gap := s.column - 1 - len(s.cells)
	if s.gaps, s.filled = s.gaps+gap, s.filled+1; s.gaps > maxSheetGaps {
		return fmt.Errorf("cell %s: more than %d empty cells between others, want the cells of a table next to each other", at, maxSheetGaps)
	}
	s.cells = append(append(s.cells, make([]string, gap)...), text)
	s.numbers = append(append(s.numbers, make([]bool, gap)...), (kind == "" || kind == "n") && text == value) // a date has other text
	return nil
}

// charsOf returns the text up to the end of an element.
func charsOf(dec *xml.Decoder) (string, error) {
	var text strings.Builder
	for {
		token, err := dec.RawToken()
		if err != nil {
			return "", errors.Join(err, io.ErrUnexpectedEOF)
		}
		switch e := token.(type) {
		case xml.CharData:
			text.Write(e)
		case xml.EndElement:
			return text.String(), nil
		}
	}
}

// text returns the value of a cell as text.
func (s *sheetRows) text(kind, value, inline string, date bool) (string, error) {
	switch kind {
	case "s":
		if value == "" {
			return "", nil
		}
		i, err := strconv.Atoi(strings.TrimSpace(value))
		if err != nil || i < 0 || i >= len(s.words) {
			return "", fmt.Errorf("word %.20q of %d", value, len(s.words))
		}
		return s.words[i], nil
	case "inlineStr":
		return inline, nil
	case "b":
		return map[string]string{"1": "true", "0": "false"}[strings.TrimSpace(value)], nil
	case "", "n":
		if date && value != "" {
			return s.date(value), nil
		}
	}
	return value, nil // a number, a word, a date, or an error such as #N/A
}

// date converts the number of days since the workbook's epoch to a date, with the time if there is one.
func (s *sheetRows) date(value string) string {
	days, err := strconv.ParseFloat(strings.TrimSpace(value), 64)
	if err != nil || !(days >= 0 && days < 1e7) {
		return value
	}
	whole := int(days)
	at := s.since.AddDate(0, 0, whole).Add(time.Duration((days-float64(whole))*86400e3+0.5) * time.Millisecond)
	switch {
	case whole == 0:
		return at.Format("15:04:05.999")
	case whole < 60 && s.since.Equal(excelEpoch):
		at = at.AddDate(0, 0, 1)
	}
	if days == float64(whole) {
		return at.Format(time.DateOnly)
	}
	return at.Format("2006-01-02 15:04:05.999")
}

// columnName is the name of a column in spreadsheets: A, …, Z, AA, ….
func columnName(column int) string {
	name := ""
	for ; column > 0; column = (column - 1) / 26 {
		name = string(rune('A'+(column-1)%26)) + name
	}
	return name
}
