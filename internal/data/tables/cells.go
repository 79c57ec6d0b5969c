package tables

import (
	"fmt"
	"io"
	"math"
	"slices"
)

// Cells gives the rows of a table that is already divided into cells: a sheet of a workbook, a table of a database.
type Cells struct {
	// Next returns the cells of the next row as text, and io.EOF after the last row. Numbers have a decimal point and no separators between
	// thousands. Rows may differ in length, and an empty row counts too. The slice may be reused for the next row.
	Next func() ([]string, error)
	// Numbers reports for each cell of the latest row whether the file stores it as a number. The slice may be shorter than the row, and
	// may be reused. If Numbers is nil, the cells are read as those of a text.
	Numbers func() []bool
	// Place names a cell in messages, such as "Sheet1!B3"; row and column count from 1 on.
	Place func(row, column int) string

	// Records says that every row is data, even if it has no values: there are no titles, comments, units or totals. It needs Numbers.
	Records bool
	// Names are the names of the columns of records; nil if the file has none.
	Names []string
	// Index has the columns, from 0 on, that the file declares to be the index of its records. They are only data if a key names them.
	Index []int
	// Rows is their number if the file tells it; else 0. It only saves copies.
	Rows int

	// NextValues is Next for records that are stored as numbers, and may be nil. It gives for each cell the number that its text would be
	// read as, or NaN if only the text can tell. The slice may be reused. Text then makes the text of a cell of that row, from 0 on.
	NextValues func() ([]float64, error)
	Text       func(field int) string
}

// Untyped returns the cells as a text would have them: without types, and with the names in the first row.
func (c Cells) Untyped() Cells {
	if c.Names == nil {
		return Cells{Next: c.Next, Place: c.Place}
	}
	named := false
	return Cells{
		Next: func() ([]string, error) {
			if !named {
				named = true
				return c.Names, nil
			}
			return c.Next()
		},
		Place: func(row, column int) string { return c.Place(row-1, max(column, 1)) },
	}
}

// sampleCells is the number of rows from which the form of a table is found.
const sampleCells = 5000

// maxReserved limits the numbers for which memory is taken on the word of a file.
const maxReserved = 1 << 27

// ReadCells reads a table as [Read] does, but infers only what the file does not tell. Options about text (the separator, the encoding)
// have no effect, and the decimal mark applies only to cells of text. path is the name of the file in errors.
func ReadCells(c Cells, path string, o Options) (*Table, error) {
	t := newReader(path, o)
	t.placeOf, t.comma, t.numbers, t.index = c.Place, none.comma, &numbers{lenient: true}, c.Index
	t.EarlierLines = true // only earlier versions read cells by the rules of text
	rows := &cellRows{Cells: c}
	switch {
	case c.Records:
		t.source = fromRecords
	case c.Numbers != nil:
		t.source = fromSheet
	default:
		rows.Numbers = func() []bool { return nil }
	}
	for ; t.skipped < t.Skip; t.skipped++ {
		if _, err := c.Next(); err == io.EOF {
			return nil, fmt.Errorf("%s: data.skip: %d, but the table has %d rows", path, t.Skip, t.skipped)
		} else if err != nil {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
	}
	records, err := rows.sample()
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	for i, r := range records {
		records[i].marked = len(r.fields) > 0 && t.isComment(r.fields[0])
	}
	switch o.Decimal {
	case "point":
		t.numbers.decimal = '.'
	case "comma":
		t.numbers.decimal = ','
	default:
		t.numbers.learn(records)
	}
	var h *head
	if c.Records {
		h, err = t.recordsHead(c.Names, records)
	} else {
		h, err = t.findHead(records)
	}
	if err != nil {
		return nil, err
	}
	body, err := t.plan(h)
	if err != nil {
		return nil, err
	}
	body.data = make([]float64, 0, min(c.Rows, maxReserved/max(1, len(body.columns)))*len(body.columns))
	rows.seek(h.first)
	body.stored = rows.numbers
	if c.NextValues != nil && c.Records && !o.Sheet {
		body.leaveUnspelled(rows)
	}
	if err := body.read(rows, t.skipped); err != nil {
		return nil, err
	}
	return body.finish()
}

// leaveUnspelled lets the source give values in place of text, for the columns whose cells mean the numbers that they spell.
func (b *rows) leaveUnspelled(source *cellRows) {
	b.unspelled, source.spelled = source, []int{}
	for _, c := range b.columns {
		field := c.field
		if c.words != nil || c.time != nil || c.unit != "" || c.whole {
			field = -1
		}
		b.valueFields = append(b.valueFields, field)
	}
	if b.Every {
		source.spelled = append(source.spelled, b.nameFields...)
	}
	for _, c := range b.unread {
		source.spelled = append(source.spelled, c.field)
	}
	if b.label != nil {
		source.spelled = append(source.spelled, b.label.field)
	}
}

// takeValues appends the values of some fields to the data, up to the first that [rows.number] has to judge by its text, and returns their
// number.
func (b *rows) takeValues(values []float64, fields []int) int {
	data, largest, marked := b.data, b.largest, b.marked
	for _, field := range fields {
		if field < 0 || !(math.Abs(values[field]) <= largest) || len(marked) > 0 && slices.Contains(marked, float32(values[field])) {
			break
		}
		data = append(data, values[field])
	}
	taken := len(data) - len(b.data)
	b.data = data
	return taken
}

// cellRows returns the rows of the sample again, and then the others.
type cellRows struct {
	Cells
	kept  [][]string // the sample
	types [][]bool   // the result of Numbers for each row of the sample
	row   int        // number of the latest row, from 1 on

	// After the sample, a file with NextValues makes only the text that is needed.
	spelled []int     // the fields besides the columns whose text is; nil if all rows come from Next
	values  []float64 // of the latest row; nil if it has all its text
	fields  []string  // of that row; those that were not asked for have the text of an earlier one
}

// sample keeps the first rows, and returns those that are records or not empty.
func (c *cellRows) sample() (records []record, err error) {
	for len(c.kept) < sampleCells {
		cells, err := c.Next()
		if err == io.EOF {
			break
		}
		if err != nil {
			return nil, err
		}
		c.kept, c.types = append(c.kept, slices.Clone(cells)), append(c.types, slices.Clone(c.Numbers()))
		r := record{line: len(c.kept), fields: make([]string, len(cells)), columns: make([]int, len(cells)), numbers: c.types[len(c.kept)-1]}
		for i, cell := range cells {
			r.fields[i], r.columns[i] = tidy(cell), i+1
		}
		if c.Records || r.width() > 0 {
			records = append(records, r)
		}
	}
	return records, nil
}

// seek goes to a row of the sample, from 1 on; 0 is the end of the sample.
func (c *cellRows) seek(row int) {
	if c.row = row - 1; row == 0 {
		c.row = len(c.kept)
	}
}

// Read implements lines.
func (c *cellRows) Read() (_ []string, err error) {
	c.row++
	if c.row <= len(c.kept) {
		return c.kept[c.row-1], nil
	}
	if c.spelled == nil {
		return c.Next()
	}
	if c.values, err = c.NextValues(); err != nil {
		return nil, err
	}
	if c.fields == nil {
		c.fields = make([]string, len(c.values))
	}
	for _, field := range c.spelled {
		c.fields[field] = c.Text(field)
	}
	return c.fields, nil
}

// numbers is Numbers for the latest row of Read.
func (c *cellRows) numbers() []bool {
	if c.row <= len(c.kept) {
		return c.types[c.row-1]
	}
	return c.Numbers()
}

// FieldPos implements lines.
func (c *cellRows) FieldPos(field int) (line, column int) { return c.row, field + 1 }
