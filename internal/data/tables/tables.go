// Package tables reads tables of users in text files: rows of numbers, perhaps with a column of classes.
//
// The form of a file is found from its beginning: the separator, the decimal mark, titles, the names of the columns, and
// which columns are numbers or words. If something was left out or assumed, there is a note; if something can have two meanings, there is
// an error that names the key of the experiment which decides it. The rows are then read one by one, so that only their numbers need
// memory. Workbooks, Parquet and JSON tell some of this themselves, and it is then not inferred, see [Cells].
package tables

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"math"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/data/cells"
	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
)

// Options has the keys of an experiment about a table; with the zero value everything is found from the file. Errors use the names of the
// keys, data.separator and so on.
type Options struct {
	Separator string   // comma, semicolon, tab, space, pipe or the character itself
	Decimal   string   // point or comma
	Encoding  string   // see usertext.NewReader
	Comments  string   // which lines with the mark of a comment are one: [AutoComments], also for "", [AllComments] or [NoComments]
	Multiline *bool    // whether a cell in quotes may have several lines; nil: unless they look like rows
	Skip      int      // the number of lines above the table
	Header    *bool    // whether a line has the names of the columns
	Columns   []string // the columns to read, in this order
	Labels    string   // the column of the classes
	Weights   string   // the column of the weights, which may have any size; rows whose weight is 0 or missing are left out
	Subject   string   // a column for [Table.Unread], or auto for all that may name subjects
	LeaveOut  []string // columns that are not data, by name or by a pattern such as sensor_*
	Missing   string   // keep keeps rows that lack a value, drop leaves them out, refuse makes them a fault, and "" leaves out up to a quarter

	MissingValues []string // more cells that stand for a missing value: words, or numbers in any notation
	Largest       float64  // larger numbers are refused; 0: the limit is that of float32
	Other         bool     // the rows belong to a dataset that was read before: columns of LeaveOut may be missing
	Every         bool     // every row is kept: a row that lacks numbers is listed in Unfit, and is not an error
	Gaps          bool     // with Every: a cell without a value is NaN, and its row is not unfit
	Sheet         bool     // with Gaps: [Table.Sheet] is wanted, and a line of separators alone is a row unless only such lines follow

	// Earlier finds the form of a table as earlier versions did, for runs that were trained on rows that were read in this way:
	// the separator need not divide the header, a line is no header if one of its names is also a value of that column, and Total in a
	// column of categories is a category.
	Earlier bool
	// EarlierLines is for such runs too: the first rows of a text are comments if they begin like one, and quotes among them are not checked.
	EarlierLines bool
	// EarlierGuesses is for such runs too: a line that could be a title, names or a row is not refused, and names among rows of words are rows.
	EarlierGuesses bool
	// Whole reports whether the numbers of a column must be whole.
	Whole func(column string) bool
	// Discrete says that few different values are expected. With Words, a column that has words or empty cells is data too: each word
	// becomes a number, in alphabetical order.
	Discrete, Words bool
	// Categories has columns whose cells are always read as words, while the other columns have numbers. They are given by name, or by
	// patterns, which select only columns with repeated words.
	Categories []string
	// Times has, with Other, the [Table.Times] of the rows that were read before.
	Times map[string]cells.TimeFormat
	// Survey, if it is not nil, is filled from the first rows. The reading then ends with an error.
	Survey *Survey
}

// Table is the result.
type Table struct {
	Columns []string   // the names of the columns; a column without a name has its number, from 1 on
	Data    []float64  // [rows, len(Columns)], finite except for the NaN of gaps that were to be kept
	Labels  []int      // the class of each row, from 0 on without gaps; nil if there are none
	Classes []string   // the names of the classes; nil if these are just the numbers
	Values  [][]string // for each column the words for which its numbers stand, or nil for a column of numbers; nil if no column has words
	Notes   []string   // what was left out or assumed, one line each
	Numbers []string   // if columns that identify rows were left out, the names of all columns of numbers; else nil
	Advice  Keys       // the keys that a training on these columns should set, for the reasons in Notes

	Times map[string]cells.TimeFormat // of the columns of dates and times, by their names; nil for none

	Unread []dependence.Candidate // with Options.Subject: columns that need not be data

	Positions []int // with Options.Weights: the index of each row among all rows of the file

	Names []string       // with Options.Every: the names of the rows, nil if the file has none
	Unfit map[int]string // with Options.Every: the rows that cannot be used, by their number from 0, and why; their numbers have no meaning

	Sheet *cells.Sheet // with Options.Sheet; its Text is left to the caller
}

// reader has the state while a table is read.
type reader struct {
	Options
	path         string
	source       source
	index        []int // see [Cells.Index]
	comma        rune
	open         doubt // whether the file may be one column of numbers with decimal commas
	sample       []byte
	raw          []byte   // the sample before a cleaner
	skipped      int      // lines above the sample
	skippedLines []record // the last ones of Options.Skip in a text, with the line 0
	unclean      bool     // comments or formulas contain quotes, see cleaner
	numbers      *numbers
	notes        []string
	advice       Keys
	placeOf      func(line, column int) string // the name of a cell in messages if it is not line:column; else nil
	marked       []float32                     // the numbers that stand for a missing value
	largest      float64

	layout                                layout // of a text
	remarks, disabled, markedRows, joined tally  // see [marking] and countJoined; remarks includes disabled
}

func newReader(path string, o Options) *reader {
	t := &reader{Options: o, path: path, largest: o.Largest}
	if t.largest == 0 {
		t.largest = math.MaxFloat32
	}
	for _, mark := range o.MissingValues {
		if v, err := strconv.ParseFloat(mark, 64); err == nil {
			t.marked = append(t.marked, float32(v))
		}
	}
	return t
}

// Read reads a table of text from r. path is its name in errors, which begin with path:line:column, with the column in bytes; size is the
// length of the text if known, or 0.
func Read(r io.Reader, path string, size int64, o Options) (*Table, error) {
	t := newReader(path, o)
	out, err := t.read(r, size)
	if at := (*usertext.Error)(nil); errors.As(err, &at) {
		return nil, RefuseText(path, at)
	}
	return out, err
}

// RefuseText returns the refusal of a file whose bytes are no text in its encoding.
func RefuseText(path string, at *usertext.Error) error {
	return &refusal{At: fmt.Sprintf("%s:%d", path, at.Line), Problem: at.Problem, Else: at.Remedy("data.encoding"), cause: at}
}

// Head describes the beginning of a table of text.
type Head struct {
	Rows    bool // it has some; otherwise Lines is not known
	Lines   int  // above the first row, including those of Options.Skip
	Named   bool // these lines name the columns
	Columns int
}

// ReadHead is [Read] up to the first row, for a text in UTF-8 whose lines end with \n.
func ReadHead(r io.Reader, path string, o Options) (Head, error) {
	t := newReader(path, o)
	h, _, err := t.readHead(bufio.NewReader(r))
	if err != nil {
		return Head{}, err
	}
	return Head{Rows: len(h.sample) > 0, Lines: t.skipped + max(0, h.first-1), Named: h.named, Columns: len(h.names)}, nil
}

// readHead takes the sample, and finds the form of the table from it. whole says that the sample is the rest of the text.
func (t *reader) readHead(text *bufio.Reader) (h *head, whole bool, err error) {
	var skipped [][]byte
	for ; t.skipped < t.Skip; t.skipped++ {
		line, err := text.ReadBytes('\n')
		if err != nil {
			return nil, false, fmt.Errorf("%s: data.skip: %d, but the file has %d lines", t.path, t.Skip, t.skipped)
		}
		if t.Skip-t.skipped <= maxTitleLines {
			skipped = append(skipped, line)
		}
	}
	sample, whole, err := takeSample(text)
	if err != nil {
		return nil, false, fmt.Errorf("%s: %w", t.path, err)
	}
	t.raw = sample
	if t.unclean = needsCleaning(sample); t.unclean {
		sample = cleaned(sample, t.keepsQuotes)
	}
	records, err := t.findForm(sample, whole)
	if err != nil {
		return nil, false, err
	}
	if !t.EarlierLines {
		t.layout = t.layoutOf(records)
		if t.unclean { // With the layout, the rows that begin like a comment keep their quotes.
			t.sample = cleaned(t.raw[len(t.raw)-len(t.sample):], t.keepsQuotes)
			records = t.split(t.sample, whole, t.comma)
			t.layout = t.layoutOf(records)
		}
		if err := t.checkQuotes(records, whole); err != nil {
			return nil, false, err
		}
	}
	for _, line := range skipped {
		for _, r := range t.split(line, true, t.comma) {
			r.line = 0
			t.skippedLines = append(t.skippedLines, r)
		}
	}
	if h, err = t.findHead(records); err != nil {
		return nil, false, err
	}
	return h, whole, t.checkAbove(h, records, whole)
}

func (t *reader) read(r io.Reader, size int64) (*Table, error) {
	decoded, err := usertext.NewReader(r, t.Encoding)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", t.path, err)
	}
	text := bufio.NewReader(decoded)
	h, whole, err := t.readHead(text)
	if err != nil {
		return nil, err
	}
	body, err := t.plan(h)
	if err != nil {
		return nil, err
	}
	var rows []byte
	if len(h.sample) > 0 {
		rows = t.from(h.first)
		if !t.EarlierLines { // The sample may end within a line, which a cleaner must see whole.
			rows = t.raw[len(t.raw)-len(rows):]
		}
	}
	body.reserve(size, rows, whole)
	lines := io.MultiReader(bytes.NewReader(rows), text)
	if t.unclean {
		lines = newCleaner(lines, t.keepsQuotes)
	}
	if err := body.read(newRecords(lines, t.comma), max(0, h.first-1)+t.skipped); err != nil {
		return nil, err
	}
	return body.finish()
}

// from returns the sample from a line on; the first line is 1.
func (t *reader) from(line int) []byte {
	rest := t.sample
	for range line - 1 {
		rest = rest[bytes.IndexByte(rest, '\n')+1:]
	}
	return rest
}

// findForm finds the separator and the decimal mark, and splits the sample.
func (t *reader) findForm(sample []byte, whole bool) ([]record, error) {
	asked := t.Separator
	if first, rest, ok := bytes.Cut(sample, []byte("\n")); ok && len(first) == 5 && strings.EqualFold(string(first[:4]), "sep=") {
		sample = rest // the line names the separator for Excel
		t.skipped++
		if asked == "" {
			asked = string(first[4:])
		}
	}
	var s separator
	var records []record
	if asked != "" {
		var err error
		if s, err = separatorOf(asked); err != nil {
			return nil, fmt.Errorf("%s: separator: %w", t.path, err)
		}
		records = t.split(sample, whole, s.comma)
	} else {
		s, records, t.open = t.findSeparator(sample, whole)
	}
	t.comma, t.sample = s.comma, sample
	t.numbers = &numbers{lenient: s.comma != ';' && s.comma != '\t'}
	switch t.Decimal {
	case "point":
		t.numbers.decimal = '.'
	case "comma":
		t.numbers.decimal = ','
	default:
		t.numbers.learn(records)
	}
	if t.open != sure && t.Header != nil && !*t.Header {
		if t.open == likely {
			out := refuse(t.place(records[0], 0), Keys{Decimal: "comma"}, "%s may be one number with a decimal comma, or two numbers", strings.Join(records[0].fields, ","))
			out.Does, out.Else = "reads one", "data.separator: comma reads two"
			return nil, out
		}
		t.note("each line has one comma: read as two columns; data.decimal: comma reads one number")
	}
	return records, nil
}

// learn finds the decimal mark from numbers that have only one meaning.
func (n *numbers) learn(records []record) {
	points, commas := 0, 0
	for _, r := range records {
		for c, f := range r.fields {
			if isStored(r.numbers, c) {
				continue
			}
			if digits, _, ok := amountOf(f); ok {
				f = digits
			}
			if cell, ok := numeralOf(f); ok {
				switch {
				case cell.marks == point, cell.marks == pointOrGroups && n.lenient:
					points++
				case cell.marks == comma:
					commas++
				}
			}
		}
	}
	switch {
	case points > 0 && points >= commas:
		n.decimal = '.'
	case commas > 0:
		n.decimal = ','
	}
}

func (t *reader) note(format string, args ...any) {
	t.notes = append(t.notes, fmt.Sprintf(format, args...))
}

func (t *reader) lineOf(r record) int { return t.skipped + r.line }

func (t *reader) place(r record, field int) string {
	if len(r.columns) == 0 { // a record without values
		return t.at(t.lineOf(r), 1)
	}
	return t.at(t.lineOf(r), r.columns[min(field, len(r.columns)-1)])
}

// at returns the name of a place in the file, for messages.
func (t *reader) at(line, column int) string {
	if t.placeOf != nil {
		return t.path + ": " + t.placeOf(line, column)
	}
	return fmt.Sprintf("%s:%d:%d", t.path, line, column)
}
