package datasets

import (
	"errors"
	"fmt"
	"io"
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
