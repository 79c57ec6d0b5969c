package datasets

import (
	"errors"
	"fmt"
	"io"
	"iter"
	"math"
	"slices"

	"github.com/parquet-go/parquet-go"

	"github.com/kelvin-ebm/kelvin/internal/data/tables"
)

// parquetBatch is the number of rows that are read at a time.
const parquetBatch = 256

// parquetRows returns the rows of a file as text, or as numbers. Columns of plain numbers are read as columns. The library's reader of rows,
// which takes twice as long, has the others, since it divides lists and keeps the memory of words.
type parquetRows struct {
	columns []parquetColumn
	groups  []parquet.RowGroup // those that have not been begun

	// The readers of the current group, which are nil between groups.
	direct map[int]parquet.ColumnChunkValueReader // by the index of the leaf
	others parquet.RowReadSeekCloser              // also nil if direct has all leaves

	// The current batch.
	plain  [][]parquet.Value // for each leaf, if it is read directly, [parquetBatch]
	rows   []parquet.Row     // of the other leaves
	cells  []parquetCell
	values []float64 // [parquetBatch·cells]; see [tables.Cells]
	n, at  int       // the number of its rows, and the index of the latest one
	before int       // the number of rows above it
	fault  error     // of the row after it

	texts []string // of the latest row
}

// parquetCell is a column of the table.
type parquetCell struct {
	leaf   *parquetColumn
	stored []parquet.Value // [parquetBatch]
}

// begin reads the first rows, which show how long the lists are.
func (p *parquetRows) begin() (tables.Cells, error) {
	table := tables.Cells{Next: p.next, NextValues: p.nextValues, Text: p.text, Records: true}
	for _, group := range p.groups {
		table.Rows = max(0, table.Rows+int(group.NumRows()))
	}
	p.plain, p.rows = make([][]parquet.Value, len(p.columns)), make([]parquet.Row, parquetBatch)
	if err := p.readBatch(); err != nil && err != io.EOF {
		return table, err
	}
	for _, row := range p.rows[:p.n] {
		for i, values := range splitByLeaf(row) {
			if p.columns[i].list {
				p.columns[i].width = max(p.columns[i].width, len(values))
			}
		}
	}
	var numbers []bool
	for i := range p.columns {
		c := &p.columns[i]
		c.first = len(p.cells)
		for _, name := range c.names() {
			if c.index {
				table.Index = append(table.Index, len(p.cells))
			}
			table.Names, numbers, p.cells = append(table.Names, name), append(numbers, c.number), append(p.cells, parquetCell{c, p.plain[i]})
		}
	}
	names := table.Names
	if len(names) == 0 {
		return table, errors.New("a Parquet file without columns that can be read")
	}
	table.Numbers = func() []bool { return numbers }
	table.Place = func(row, column int) string {
		return fmt.Sprintf("row %d, column %s", row, names[min(column, len(names))-1])
	}
	p.texts = make([]string, len(names))
	p.fillCells()
	return table, nil
}

// readBatch reads the next rows of the file into plain and rows.
func (p *parquetRows) readBatch() error {
	p.before, p.n, p.at = p.before+p.n, 0, -1
	for p.n == 0 {
		if p.direct == nil {
			if len(p.groups) == 0 {
				return io.EOF
			}
			next := p.groups[0]
			if p.groups = p.groups[1:]; next.NumRows() == 0 { // an empty group has no pages to read
				continue
			}
			p.openGroup(next)
		}
		n, err := p.readGroup()
		if err != nil {
			return fmt.Errorf("row %d: %w", p.before+1, undecodable(err))
		}
		if p.n = n; n < parquetBatch {
			p.close()
		}
	}
	return nil
}

func (p *parquetRows) openGroup(group parquet.RowGroup) {
	p.direct = map[int]parquet.ColumnChunkValueReader{}
	var others []parquet.ColumnChunk
	for i, chunk := range group.ColumnChunks() {
		if !p.columns[i].isPlain {
			others = append(others, chunk)
			continue
		}
		if p.direct[i] = parquet.NewColumnChunkValueReader(chunk); p.plain[i] == nil {
			p.plain[i] = make([]parquet.Value, parquetBatch)
		}
	}
	if others != nil {
		p.others = parquet.NewColumnChunkRowReader(others)
	}
}

// readGroup reads a batch of the current group, and returns its length, which is short only at the end.
func (p *parquetRows) readGroup() (n int, err error) {
	if n = -1; p.others != nil {
		if n, err = p.others.ReadRows(p.rows); err != nil && err != io.EOF {
			return 0, err
		}
	}
	for i, values := range p.plain {
		if values == nil {
			continue
		}
		got := 0
		for reader := p.direct[i]; got < len(values); {
			more, err := reader.ReadValues(values[got:])
			if got += more; err == io.EOF {
				break
			} else if err != nil {
				return 0, err
			}
		}
		if n >= 0 && got != n {
			return 0, fmt.Errorf("column %s has another length than the others", p.columns[i].name)
		}
		n = got
	}
	return max(0, n), nil
}

// close ends the current group. It accepts nil.
func (p *parquetRows) close() {
	if p == nil {
		return
	}
	for _, reader := range p.direct {
		reader.Close()
	}
	if p.others != nil {
		p.others.Close()
	}
	p.direct, p.others = nil, nil
}

// splitByLeaf yields the index and the values of each leaf that a row has.
func splitByLeaf(row parquet.Row) iter.Seq2[int, []parquet.Value] {
	return func(yield func(int, []parquet.Value) bool) {
		for len(row) > 0 {
			leaf, n := row[0].Column(), 1
			for n < len(row) && row[n].Column() == leaf {
				n++
			}
			if !yield(leaf, row[:n]) {
				return
			}
			row = row[n:]
		}
	}
}

// fillCells completes the cells of a batch, and converts its numbers. A row with a fault ends the batch.
func (p *parquetRows) fillCells() {
	for i := range p.cells {
		if c := &p.cells[i]; !c.leaf.isPlain {
			c.stored = slices.Grow(c.stored[:0], p.n)[:p.n]
			clear(c.stored)
		}
	}
	for at, row := range p.rows[:p.n] {
		if p.fault = p.spreadRow(at, row); p.fault != nil {
			p.n = at
			break
		}
	}
	width := len(p.cells)
	p.values = slices.Grow(p.values[:0], p.n*width)[:p.n*width]
	for i, c := range p.cells {
		values, convert := p.values, c.leaf.value
		for at := range c.stored[:p.n] {
			if v := &c.stored[at]; convert != nil && !v.IsNull() {
				values[at*width+i] = convert(v)
			} else {
				values[at*width+i] = math.NaN()
			}
		}
	}
}

// spreadRow puts the values of a row of the batch into their cells.
func (p *parquetRows) spreadRow(at int, row parquet.Row) error {
	var keys []parquet.Value // of the latest map, whose values follow them
	for i, values := range splitByLeaf(row) {
		c := &p.columns[i]
		if c.width == 0 {
			keys = values
			continue
		}
		if c.of == nil && (len(values) > c.width || len(values) > 1 && len(values) < c.width) {
			return fmt.Errorf("row %d: column %s has a list of %d values, others have %d: want lists of one length", p.before+at+1, c.name, len(values), c.width)
		}
		for k, v := range values {
			if v.IsNull() {
				continue
			}
			if c.of != nil {
				k, _ = slices.BinarySearch(c.of.keys, p.columns[c.of.column].text(keys[k]))
			}
			p.cells[c.first+k].stored[at] = v
		}
	}
	return nil
}

// nextValues gives the cells of the next row as numbers; see [tables.Cells].
func (p *parquetRows) nextValues() ([]float64, error) {
	for p.at+1 == p.n {
		if p.fault != nil {
			return nil, p.fault
		}
		if err := p.readBatch(); err != nil {
			return nil, err
		}
		p.fillCells()
	}
	p.at++
	return p.values[p.at*len(p.cells):][:len(p.cells)], nil
}

// next gives the cells of the next row as text.
func (p *parquetRows) next() ([]string, error) {
	if _, err := p.nextValues(); err != nil {
		return nil, err
	}
	for i := range p.texts {
		p.texts[i] = p.text(i)
	}
	return p.texts, nil
}

// text returns a cell of the latest row. A null is an empty cell.
func (p *parquetRows) text(cell int) string {
	if c := p.cells[cell]; !c.stored[p.at].IsNull() {
		return c.leaf.text(c.stored[p.at])
	}
	return ""
}
