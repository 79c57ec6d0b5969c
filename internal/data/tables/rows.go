package tables

import (
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"math"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/data/cells"
)

// column is a column whose numbers are read.
type column struct {
	name     string
	field    int
	nameless bool   // the file has no name for it
	booleans bool   // true and false are 1 and 0
	unit     string // written with each number
	plain    bool   // text is only a number if it has no unit and no separators
	whole    bool   // its numbers must be whole
	lacks    int    // rows without a value
	at       string // where the first such cell is
	problem  string // what is wrong with that cell
	words    *words // for a column of words; else nil

	time  *cells.TimeFormat // for a column of dates or times; else nil
	known *cells.TimeFormat // that of the rows that were read before, if it is another one; else nil
}

// rows has the rows of a table while they are read.
type rows struct {
	*reader
	head    *head
	columns []*column
	data    []float64 // [n, len(columns)], NaN for a missing value
	n       int
	needed  int // the smallest number of fields in a row: up to the last column that is read
	label   *labels
	unread  []*unreadColumn
	telling []int // the fields of columns without numbers: their words tell what a row is
	sums    []*sumRow
	footers []footer
	line    int           // the number of lines above the first record
	stored  func() []bool // which fields of the latest row are stored as numbers
	empty   tally         // the lines with only empty cells
	blank   tally         // those of a sheet since the last row, which only count above another
	bare    int           // how many of the latest rows are lines of separators alone; for Sheet
	cut     bool          // some line ended before a column of numbers, as in a file that was cut off
	ended   bool          // some line ended before a column of words

	unspelled   *cellRows // the source, if it may give numbers without their text; else nil
	valueFields []int     // with it, the field of each column; −1 where only text will do

	positions []int // see [Table.Positions]

	namesIn    map[int]bool    // whether rows have words in a column; filled by hasNames
	totals     map[string]bool // the results of isTotalAmongCategories
	nameFields []int           // the fields with the names of the rows; for Every
	names      []string        // of each row
	unfit      map[int]string  // the rows that lack numbers, and why
	sheet      *cells.Sheet
}

// footer is a line that may follow the last row, where it is not a fault.
type footer struct {
	line int
	text string
	err  error
}

// reserve allocates memory for the numbers of a text of size bytes, estimated from the sample.
func (b *rows) reserve(size int64, sample []byte, whole bool) {
	n := float64(len(b.head.sample))
	if !whole && size > 0 && n > 0 {
		n *= 1.02 * float64(size) / float64(len(sample))
	}
	b.data = make([]float64, 0, int(n+1)*len(b.columns))
}

// lines returns the records of a table one after another, like csv.Reader, and io.EOF after the last. It also tells where a field of the
// latest record begins.
type lines interface {
	Read() ([]string, error)
	FieldPos(field int) (line, column int)
}

// read reads the rows. line is the number of lines above them in the file.
func (b *rows) read(r lines, line int) error {
	b.line = line
	for {
		record, err := r.Read()
		if err == io.EOF {
			break
		}
		if err != nil {
			return b.readError(err)
		}
		if err := b.add(r, record); err != nil {
			return err
		}
	}
	b.dropBareEnd()
	if b.n == 0 && len(b.footers) > 0 {
		return b.footers[0].err
	}
	if err := b.noteLines(); err != nil {
		return err
	}
	for _, f := range b.footers {
		b.note("line %d below the rows is left out: %s", f.line, f.text)
	}
	return nil
}

func (b *rows) readError(err error) error {
	if at, ok := errors.AsType[*csv.ParseError](err); ok {
		problem := fmt.Sprint(at.Err)
		switch at.Err {
		case csv.ErrQuote:
			problem = "a quote that does not end its cell: within quotes, one is written as two"
		case csv.ErrBareQuote:
			problem = "a quote within a cell without quotes: put the cell in quotes, and write two for the one"
		}
		return refuse(b.at(at.Line+b.line, at.Column), Keys{}, "%s", problem)
	}
	return fmt.Errorf("%s: %w", b.path, err)
}

// add appends a record as a row.
func (b *rows) add(r lines, fields []string) error {
	var values []float64
	if b.unspelled != nil {
		values = b.unspelled.values
	}
	width := len(fields)
	for values == nil && width > 0 && tidy(fields[width-1]) == "" {
		width--
	}
	lineOf := func() int { line, _ := r.FieldPos(0); return line + b.line }
	records, stored := b.source == fromRecords, b.stored()
	if width == 0 && !records && !(b.Sheet && b.source == fromText && len(fields) == len(b.head.names)) { // empty rows of a spreadsheet are not data
		if b.source == fromSheet { // pandas writes a row of NaN in the same way
			b.blank.add(lineOf(), 1)
		} else if len(fields) > 1 || len(b.head.names) == 1 {
			b.empty.add(lineOf(), 1)
		}
		return nil
	}
	if b.placeOf == nil { // a text
		last, _ := r.FieldPos(len(fields) - 1)
		if last+b.line > lineOf() || strings.Contains(fields[len(fields)-1], "\n") {
			if err := b.countJoined(fields, lineOf()); err != nil {
				return err
			}
		}
	}
	if !records {
		if is, err := b.isCommentAmongRows(fields, width, lineOf()); is || err != nil {
			b.remarks.add(lineOf(), 1)
			return err
		}
	}
	if !records && width > 0 {
		if is, err := b.repeatsHead(fields, lineOf); is || err != nil {
			return err
		}
	}
	place := func(field int) string {
		line, column := r.FieldPos(max(0, min(field, len(fields)-1)))
		return b.at(line+b.line, column)
	}
	if want := len(b.head.names); width > want {
		return b.tooWide(place(0), fields[:width])
	}
	var sum *sumRow
	if !records { // Every record is data.
		sum = b.sumIn(fields)
	}
	numbers, at, short := 0, len(b.data), false
	var fault *refusal
	for i := 0; i < len(b.columns); i++ {
		if values != nil {
			taken := b.takeValues(values, b.valueFields[i:])
			if i, numbers = i+taken, numbers+taken; i == len(b.columns) {
				break
			}
			fields[b.columns[i].field] = b.unspelled.Text(b.columns[i].field)
		}
		c := b.columns[i]
		cell := ""
		if c.field < len(fields) {
			cell = fields[c.field]
		} else if c.words != nil {
			short = true
		}
		v, err := b.number(c, cell, isStored(stored, c.field))
		if err == nil {
			numbers++
		} else if v = math.NaN(); !b.lacksValue(tidy(cell)) {
			if f, whole := figureOf(tidy(cell)); f != noFigure && !records && sum == nil && c.words == nil && c.field == firstFilled(fields) {
				sum = &sumRow{word: strings.Clone(tidy(cell)), figure: f, whole: whole}
			} else if fault == nil && (sum == nil || sum.word != tidy(cell)) {
				fault = b.wrong(c, place(c.field), tidy(cell), err)
			}
		}
		b.data = append(b.data, v)
	}
	if fault != nil && numbers == 0 && !records && b.repeatsNames(fields) {
		b.data = b.data[:at]
		b.note("line %d has the names of the columns again: left out", lineOf())
		return nil
	}
	if fault != nil && sum == nil {
		if numbers == 0 && !records && (width < b.needed || b.needed == 1 && strings.ContainsAny(tidy(fields[0]), " :")) {
			// Only words, and fewer than in a row: this is not a fault if no row follows.
			b.data = b.data[:at]
			b.footers = append(b.footers, footer{lineOf(), brief(record{fields: slices.Clone(fields)}), fault})
			return nil
		}
		if !b.Every {
			return b.adviseOnLine(fault, fields, lineOf())
		}
	}
	if fault == nil && sum == nil && numbers == 0 && !records && width < b.needed && b.Missing != "drop" && !b.Every && len(fields) == 1 {
		// A cell without a separator: a source below the rows, or a heading among them.
		fault = refuse(place(0), Keys{Missing: "drop"}, "%.40q alone on its line, want numbers", tidy(fields[0]))
		fault.Does = "leaves out rows that lack a value"
		b.data = b.data[:at]
		b.footers = append(b.footers, footer{lineOf(), brief(record{fields: slices.Clone(fields)}), fault})
		return nil
	}
	if len(b.footers) > 0 {
		return b.footers[0].err
	}
	for i, c := range b.columns {
		if numbers == len(b.columns) {
			break
		}
		if !math.IsNaN(b.data[at+i]) {
			continue
		}
		l := lack{column: c}
		b.cut = b.cut || c.field >= len(fields) && sum == nil && b.source == fromText
		if c.lacks == 0 || sum != nil {
			if c.field >= len(fields) {
				l.at, l.problem = place(0), fmt.Sprintf("%d fields, want %d as the first line has", width, len(b.head.names))
			} else {
				l.at, l.problem = place(c.field), fmt.Sprintf("%.40q, want a number", tidy(fields[c.field]))
			}
		}
		if sum != nil {
			sum.lacks = append(sum.lacks, l)
		} else {
			l.count()
		}
	}
	if short && !b.ended {
		b.ended = true
		b.note("line %d has %d of %d fields: what a line lacks counts as empty", lineOf(), len(fields), len(b.head.names))
	}
	if sum != nil {
		sum.row, sum.line, sum.fault = b.n, lineOf(), fault
		b.sums = append(b.sums, sum)
	}
	if b.label != nil {
		cell := ""
		if b.label.field < len(fields) {
			cell = tidy(fields[b.label.field])
		}
		line, column := r.FieldPos(max(0, min(b.label.field, len(fields)-1)))
		b.label.add(cell, line+b.line, column)
	}
	for _, c := range b.unread {
		c.add(fields)
	}
	if b.Every {
		b.keep(fields, at, numbers == len(b.columns), fault)
	}
	if b.Sheet {
		b.keepCells(r, fields)
	}
	b.bare++
	if width > 0 || records || len(fields) == 1 {
		b.bare = 0
	}
	if b.blank.n > 0 {
		b.empty.add(b.blank.first[0], b.blank.n)
		b.blank = tally{}
	}
	b.n++
	return nil
}

// lack describes a cell without a value.
type lack struct {
	column      *column
	at, problem string
}

func (l lack) count() {
	if l.column.lacks++; l.column.lacks == 1 {
		l.column.at, l.column.problem = l.at, l.problem
	}
}

// keep stores the name of a row and, if a number is missing, why the row cannot be used.
func (b *rows) keep(fields []string, at int, isComplete bool, fault *refusal) {
	if len(b.nameFields) > 0 {
		parts := make([]string, len(b.nameFields))
		for i, field := range b.nameFields {
			if field < len(fields) {
				parts[i] = strings.Clone(tidy(fields[field]))
			}
		}
		b.names = append(b.names, strings.Join(parts, ", "))
	}
	if isComplete {
		return
	}
	for i, c := range b.columns {
		if math.IsNaN(b.data[at+i]) && b.unfit[b.n] == "" && (fault != nil || !b.Gaps) {
			if b.unfit == nil {
				b.unfit = map[int]string{}
			}
			b.unfit[b.n] = "no value in column " + c.name
			if fault != nil {
				b.unfit[b.n] = fault.Problem
			}
		}
	}
}

// tooWide returns the error for a line with more fields than columns.
func (b *rows) tooWide(at string, fields []string) error {
	want := len(b.head.names)
	out := refuse(at, Keys{}, "%d fields, want %d as the first line has%s", len(fields), want, b.commaHint(want, len(fields)))
	if b.commaHint(want, len(fields)) == "" {
		out.Else = "a cell that has the separator in it wants quotes around it"
	}
	return out
}

// repeatsNames reports whether a line has the names of the columns again, as in files that were joined.
func (b *rows) repeatsNames(fields []string) bool {
	for i, name := range b.head.names {
		if !b.head.blank[i] && (i >= len(fields) || tidy(fields[i]) != name) {
			return false
		}
	}
	return b.head.named
}

// lacksValue reports whether a tidy cell stands for a missing value, by the usual rules or by data.missing_values.
func (b *rows) lacksValue(cell string) bool {
	if isMissing(cell) || slices.Contains(b.MissingValues, cell) {
		return true
	}
	return len(b.marked) > 0 && b.isMarked(cell)
}

// number reads a cell of a column. stored says that the file has it as a number.
func (b *rows) number(c *column, cell string, stored bool) (float64, error) {
	if c.words != nil {
		if cell = tidy(cell); b.isGap(cell) {
			return 0, errNumber
		}
		return c.words.code(cell), nil
	}
	if c.time != nil {
		v, ok := c.time.Parse(tidy(cell))
		if !ok || slices.Contains(b.MissingValues, tidy(cell)) {
			return 0, errTime
		}
		return v, nil
	}
	parse := b.numbers.parse
	if stored || c.plain {
		parse = storedNumber
	}
	v, err := parse(cell)
	if err == nil && isShare(c.unit) {
		return 0, errNumber
	}
	if err != nil {
		if cell = tidy(cell); cell == "" {
			return 0, errNumber
		}
		if digits, unit, ok := amountOf(cell); ok && unit == c.unit {
			cell = digits
		}
		v, err = parse(cell)
	}
	if err == errNumber && c.booleans {
		if v, ok := truth(cell); ok {
			return v, nil
		}
	}
	switch {
	case err != nil:
		return 0, err
	case len(b.marked) > 0 && slices.Contains(b.marked, float32(v)):
		return 0, errNumber
	case c.name == b.Weights:
	case v > b.largest || v < -b.largest:
		return 0, errLarge
	case c.whole && v != math.Trunc(v):
		return 0, errWhole
	}
	return v, nil
}

// isMarked reports whether a cell is one of the numbers of data.missing_values.
func (b *rows) isMarked(cell string) bool {
	if digits, _, ok := amountOf(cell); ok {
		cell = digits
	}
	n := *b.numbers
	v, err := n.parse(cell)
	if err != nil && b.source != fromText {
		v, err = storedNumber(cell)
	}
	return err == nil && slices.Contains(b.marked, float32(v))
}

var (
	errTime  = errors.New("want a date or time like the others of its column")
	errWhole = errors.New("want whole numbers with dequantise: uniform")
	errLarge = errors.New("too large for float32, in which models compute: want numbers up to 3.4e38")
)

// maxMarks is the largest number of different words among numbers that are taken for marks of a missing value.
const maxMarks = 5

// wrong returns the refusal for a cell, with a solution.
func (b *rows) wrong(c *column, at, cell string, err error) *refusal {
	if err == errWhole {
		v, err := b.numbers.parse(cell)
		if err != nil {
			v, _ = storedNumber(cell)
		}
		return refuse(at, Keys{}, "%g, %v", v, errWhole)
	}
	out := refuse(at, Keys{}, "%.40q, %v", cell, err)
	switch err {
	case errAmbiguous:
		out.Way, out.Else = Keys{Decimal: "point"}, "or data.decimal: comma, whichever it is"
		return out
	case errPoint, errComma, errFinite, errLarge, errNumber:
	}
	if why := cause(cell); why != "" && err == errNumber {
		out.Problem += ": this is " + why
	}
	if !b.head.named && b.Header != nil && kindOf(cell) == word && b.n == 0 {
		out.Way, out.Does = Keys{Header: new(true)}, "reads the first line as the names of the columns"
		return out
	}
	odd, usable := b.oddCells(c, cell)
	switch {
	case err == errLarge && !usable:
		out.Way, out.Does = Keys{Standardise: true}, "scales such columns"
	case b.keepsGaps() && usable && len(odd) <= maxMarks:
		out.Way, out.Does = Keys{MissingValues: odd}, "reads such cells as missing values, and keeps their rows"
	case usable && len(odd) <= maxMarks:
		out.Way, out.Does = Keys{MissingValues: odd, Missing: "drop"}, "leave out such rows"
	case b.Discrete && !b.Words:
		out.Way, out.Does = Keys{States: "categorical"}, "takes words"
	case len(b.columns) > 1:
		out.Way, out.Does = b.without(c.name), fmt.Sprintf("leaves out column %q", c.name)
	case len(b.head.names) == 1:
		out.Else = "data.separator says what separates the columns, if there are several"
	}
	return out
}

// oddCells returns the cells of a column that are not numbers, including the given one; usable reports whether most of the others are numbers.
func (b *rows) oddCells(c *column, cell string) (odd []string, usable bool) {
	odd = []string{cell}
	numbers, others := 0, 1
	for _, r := range b.head.sample {
		if c.field >= len(r.fields) || r.fields[c.field] == cell || b.lacksValue(r.fields[c.field]) || len(b.head.names) > 1 && r.filled() == 1 {
			continue
		}
		f := r.fields[c.field]
		if _, err := b.number(c, f, isStored(r.numbers, c.field)); err == nil {
			numbers++
			continue
		}
		if figure, _ := figureOf(f); figure == noFigure && !isUnit(tidy(f)) { // otherwise it is a line of units below the names
			others++
			if !slices.Contains(odd, f) && len(odd) < 10 {
				odd = append(odd, f)
			}
		}
	}
	return odd, numbers > 3*others
}

// listed names up to ten things.
func listed(names []string) string {
	if len(names) > 10 {
		return strings.Join(names[:10], ", ") + fmt.Sprintf(", … (%d)", len(names))
	}
	return strings.Join(names, ", ")
}

// firstFilled returns the first field that is not empty.
func firstFilled(fields []string) int {
	return slices.IndexFunc(fields, func(f string) bool { return tidy(f) != "" })
}
