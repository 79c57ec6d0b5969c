package datasets

import (
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"slices"
	"strings"

	"github.com/parquet-go/parquet-go"
	"github.com/parquet-go/parquet-go/encoding/thrift"
	"github.com/parquet-go/parquet-go/format"

	"github.com/kelvin-ebm/kelvin/internal/data/tables"
)

// readParquet reads the table of a Parquet file.
func readParquet(cfg Config, path string, view View) (t *table, err error) {
	defer func() { // the library panics on some corrupt files
		if fault := recover(); fault != nil {
			t, err = nil, fmt.Errorf("%s: %w", path, undecodable(fmt.Errorf("%v", fault)))
		}
	}()
	file, err := openParquetFile(path)
	if err != nil {
		return nil, err
	}
	defer file.close()
	cfg.Header = new(true)
	t, err = decodeCells(cfg, path, view, file.cells)
	switch notes := file.schema.notes; {
	case err == nil:
		t.notes = append(notes, t.notes...)
	case len(notes) > 0:
		err = fmt.Errorf("%w (%s)", err, strings.Join(notes, "; "))
	}
	return t, err
}

// parquetFile is an open Parquet file.
type parquetFile struct {
	f      *os.File
	groups []parquet.RowGroup
	schema *parquetSchema
	rows   *parquetRows // nil before the first call of cells
}

// openParquetFile reads the metadata of a file. Errors begin with its path.
func openParquetFile(path string) (opened *parquetFile, err error) {
	f, size, err := openFile("parquet", path)
	if err != nil {
		return nil, err
	}
	defer func() {
		if opened == nil {
			f.Close()
		}
	}()
	r, size, err := seekable(f, size)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	file, err := openParquet(r, size)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	schema, err := readSchema(file)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, undecodable(err))
	}
	return &parquetFile{f: f, groups: file.RowGroups(), schema: schema}, nil
}

// cells starts reading at the first row.
func (p *parquetFile) cells() (tables.Cells, error) {
	p.rows.close()
	p.rows = &parquetRows{columns: slices.Clone(p.schema.columns), groups: p.groups}
	cells, err := p.rows.begin()
	if err != nil {
		err = fmt.Errorf("%s: %w", p.f.Name(), err)
	}
	return cells, err
}

// close accepts nil.
func (p *parquetFile) close() {
	if p != nil {
		p.rows.close()
		p.f.Close()
	}
}

const rewriteParquet = `write it again, as by pandas.read_parquet(file).to_parquet(other)`

// openParquet reads the metadata of a file.
func openParquet(r io.ReaderAt, size int64) (*parquet.File, error) {
	var end [4]byte
	if _, err := r.ReadAt(end[:], size-4); err != nil || string(end[:]) != "PAR1" {
		return nil, errors.New("not a Parquet file, or a truncated or encrypted one: it does not end in PAR1")
	}
	file, err := parquet.OpenFile(r, size, parquet.SkipPageIndex(true), parquet.SkipBloomFilters(true))
	if _, lacks := errors.AsType[*thrift.MissingField](err); lacks { // the library requires fields that the format makes optional
		return nil, fmt.Errorf("unsupported Parquet metadata, such as a key without a value: %s", rewriteParquet)
	}
	if err != nil {
		return nil, undecodable(err)
	}
	for _, group := range file.Metadata().RowGroups {
		for _, chunk := range group.Columns {
			if codec := chunk.MetaData.Codec; codec == format.Lz4 || codec == format.LZO {
				return nil, fmt.Errorf("unsupported Parquet compression %s, want Snappy, gzip, Brotli, Zstandard or LZ4_RAW: %s", codec, rewriteParquet)
			}
		}
	}
	return file, nil
}

// undecodable explains an error of the library, which fails in the same way for corrupt files and for some rare valid ones.
func undecodable(err error) error {
	return fmt.Errorf("an unsupported feature of Parquet, or a corrupt file (%w): if other programs read it, %s", err, rewriteParquet)
}

// parquetRows returns the rows of a file as text, or as numbers.
type parquetRows struct {
	columns []parquetColumn

	groups []parquet.RowGroup
	rows   parquet.Rows // rows of the current group; nil between groups
	batch  []parquet.Row
	left   []parquet.Row // rest of the batch
	number int           // number of the latest row, from 1

	// The cells of the latest row.
	leaves []*parquetColumn // to which each belongs
	isFlat bool             // each leaf is one cell
	stored []parquet.Value
	texts  []string
	values []float64
}

// begin reads the first rows, which show how long the lists are.
func (p *parquetRows) begin() (tables.Cells, error) {
	rows := 0
	for _, group := range p.groups {
		rows += int(group.NumRows())
	}
	if err := p.fill(); err != nil && err != io.EOF {
		return tables.Cells{}, err
	}
	for _, row := range p.left {
		row.Range(func(i int, values []parquet.Value) bool {
			if p.columns[i].list {
				p.columns[i].width = max(p.columns[i].width, len(values))
			}
			return true
		})
	}
	var names []string
	var numbers []bool
	var index []int
	p.isFlat = true
	for i, c := range p.columns {
		p.columns[i].first = len(names)
		p.isFlat = p.isFlat && c.width == 1 && !c.list && c.of == nil
		for _, name := range c.names() {
			if c.index {
				index = append(index, len(names))
			}
			names, numbers, p.leaves = append(names, name), append(numbers, c.number), append(p.leaves, &p.columns[i])
		}
	}
	if len(names) == 0 {
		return tables.Cells{}, errors.New("a Parquet file without columns that can be read")
	}
	p.stored, p.texts, p.values = make([]parquet.Value, len(names)), make([]string, len(names)), make([]float64, len(names))
	return tables.Cells{
		NextValues: p.nextValues, Text: p.text, Rows: max(0, rows),
		Next: p.next, Numbers: func() []bool { return numbers }, Records: true, Names: names, Index: index,
		Place: func(row, column int) string {
			return fmt.Sprintf("row %d, column %s", row, names[min(column, len(names))-1])
		},
	}, nil
}

// fill reads the next rows of the file.
func (p *parquetRows) fill() error {
	if p.batch == nil {
		p.batch = make([]parquet.Row, 256)
	}
	for {
		if p.rows == nil {
			if len(p.groups) == 0 {
				return io.EOF
			}
			next := p.groups[0]
			if p.groups = p.groups[1:]; next.NumRows() == 0 { // an empty group has no pages to read
				continue
			}
			p.rows = next.Rows()
		}
		n, err := p.rows.ReadRows(p.batch)
		if err != nil && err != io.EOF {
			return fmt.Errorf("row %d: %w", p.number+1, undecodable(err))
		}
		if err == io.EOF || n == 0 {
			p.close()
		}
		if n > 0 {
			p.left = p.batch[:n]
			return nil
		}
	}
}

func (p *parquetRows) close() {
	if p != nil && p.rows != nil {
		p.rows.Close()
		p.rows = nil
	}
}

// next gives the cells of the next row as text.
func (p *parquetRows) next() ([]string, error) {
	if err := p.advance(); err != nil {
		return nil, err
	}
	for i := range p.texts {
		p.texts[i] = p.text(i)
	}
	return p.texts, nil
}

// text returns a cell of the latest row. A null is an empty cell.
func (p *parquetRows) text(cell int) string {
	if p.stored[cell].IsNull() {
		return ""
	}
	return p.leaves[cell].text(p.stored[cell])
}

// nextValues gives the cells of the next row as numbers; see [tables.Cells].
func (p *parquetRows) nextValues() ([]float64, error) {
	if err := p.advance(); err != nil {
		return nil, err
	}
	for i, leaf := range p.leaves {
		if v := &p.stored[i]; leaf.value != nil && !v.IsNull() {
			p.values[i] = leaf.value(v)
		} else {
			p.values[i] = math.NaN()
		}
	}
	return p.values, nil
}

// advance makes stored the cells of the next row.
func (p *parquetRows) advance() (err error) {
	if len(p.left) == 0 {
		if err := p.fill(); err != nil {
			return err
		}
	}
	row := p.left[0]
	p.left, p.number = p.left[1:], p.number+1
	if p.isFlat {
		if len(row) != len(p.leaves) {
			return fmt.Errorf("row %d: %w", p.number, undecodable(fmt.Errorf("%d values for %d columns", len(row), len(p.leaves))))
		}
		p.stored = row
		return nil
	}
	clear(p.stored)
	var keys []parquet.Value // of the latest map, whose values follow them
	row.Range(func(i int, values []parquet.Value) bool {
		c := &p.columns[i]
		if c.width == 0 {
			keys = values
			return true
		}
		if c.of == nil && (len(values) > c.width || len(values) > 1 && len(values) < c.width) {
			err = fmt.Errorf("row %d: column %s has a list of %d values, others have %d: want lists of one length", p.number, c.name, len(values), c.width)
			return false
		}
		for k, v := range values {
			if v.IsNull() {
				continue
			}
			if c.of != nil {
				k, _ = slices.BinarySearch(c.of.keys, p.columns[c.of.column].text(keys[k]))
			}
			p.stored[c.first+k] = v
		}
		return true
	})
	return err
}
