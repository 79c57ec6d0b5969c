package datasets

import (
	"fmt"
	"io"
	"math"
	"reflect"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/data/tables"
	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
)

// readCSV reads a table of text. Errors begin with file:line:column, the column in bytes.
func readCSV(cfg Config, path string, view View) (*table, error) {
	if err := mustBeText(path); err != nil {
		return nil, err
	}
	encoding := cfg.encodingOf(path)
	return tableOf(cfg, path, view, func(o tables.Options) (*tables.Table, error) {
		o.Encoding = encoding
		f, size, err := openFile("csv", path) // opened again for each set of keys that is tried
		if err != nil {
			return nil, err
		}
		defer f.Close()
		r, err := unpacked(f)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
		t, err := tables.Read(r, path, size, o)
		if err != nil {
			return nil, err
		}
		if t.Sheet != nil {
			t.Sheet.Text = func() ([]byte, func([]byte) ([]byte, error), error) { return readSheetText(path, encoding) }
		}
		if encoding != cfg.Encoding {
			t.Notes = append(t.Notes, earlierEncodingNote(encoding))
		}
		return t, nil
	})
}

// mustBeText returns an error if a file has another format than a table of text.
func mustBeText(path string) error {
	kind, err := KindOf(path)
	if err == nil && kind != "csv" {
		return fmt.Errorf("%s: not a table of text, use data.dataset: %s", path, kind)
	}
	return err
}

// readSheetText returns the text of a file for [sheet.Sheet.Text].
func readSheetText(path, encoding string) ([]byte, func([]byte) ([]byte, error), error) {
	f, size, err := openFile("csv", path)
	if err != nil {
		return nil, nil, err
	}
	defer f.Close()
	r, size, err := seekable(f, size)
	if err != nil {
		return nil, nil, fmt.Errorf("%s: %w", path, err)
	}
	data, err := io.ReadAll(io.NewSectionReader(r, 0, size))
	if err != nil {
		return nil, nil, fmt.Errorf("%s: %w", path, err)
	}
	of, err := usertext.EncodingOf(data, encoding)
	if err != nil {
		return nil, nil, err
	}
	text, err := of.NewDecoder().Bytes(data)
	return text, func(text []byte) ([]byte, error) {
		out, err := of.NewEncoder().Bytes(text)
		if err != nil {
			return nil, fmt.Errorf("a character that %s does not have: save the file as UTF-8", encoding)
		}
		return out, nil
	}, err
}

// decodeCells reads a table that already consists of cells, such as a sheet of a workbook, with the keys that tables in text have. open
// starts at the first row. If the table is refused, open is called again to find keys that work.
func decodeCells(cfg Config, path string, view View, open func() (tables.Cells, error)) (*table, error) {
	return tableOf(cfg, path, view, func(o tables.Options) (*tables.Table, error) {
		cells, err := open()
		if err != nil {
			return nil, err
		}
		if view.Untyped {
			cells = cells.Untyped()
		}
		return tables.ReadCells(cells, path, o)
	})
}

// tableOf returns what read makes of the table with the keys of cfg. If read refuses the table, other keys are tried, and the error names
// those that work.
func tableOf(cfg Config, path string, view View, read func(tables.Options) (*tables.Table, error)) (*table, error) {
	o := tables.Options{Separator: cfg.Separator, Decimal: cfg.Decimal, Encoding: cfg.Encoding, Header: cfg.Header, Columns: cfg.Columns, LeaveOut: cfg.LeaveOut, Labels: cfg.Labels, Missing: cfg.Missing, MissingValues: cfg.MissingValues,
		Whole: cfg.dequantises, Discrete: cfg.StateKind() != "real", Words: cfg.StateKind() == "categorical", Largest: max(view.largest, cfg.largest()), Every: view.scored, Other: view.scored || view.second, Categories: cfg.Categories,
		Gaps: view.Gaps != "", Sheet: view.Gaps == gapsToFill, Times: view.times, Survey: view.survey, Earlier: view.Untyped,
		Subject: cfg.subjectKey(view), Comments: cfg.Comments, Multiline: cfg.Multiline, EarlierLines: cfg.EarlierText && !view.scored}
	o.EarlierGuesses = cfg.EarlierGuesses || o.Earlier || o.EarlierLines
	if cfg.Skip != nil {
		o.Skip = *cfg.Skip
	}
	if view.scored && o.Columns != nil && !slices.Contains(o.Columns, cfg.RowWeights) { // Such a file need not have weights.
		cfg.RowWeights = ""
	}
	if cfg.normalisesWeights(view) {
		o.Weights = cfg.RowWeights
	}
	if cfg.RowWeights != "" && o.Columns != nil && !slices.Contains(o.Columns, cfg.RowWeights) {
		o.Columns = append(slices.Clone(o.Columns), cfg.RowWeights)
	}
	t, err := read(o)
	if view.survey != nil {
		return nil, err
	}
	if err != nil && o.Columns != nil && !o.Earlier { // experiments and stored runs may name columns that only earlier versions found
		earlier := o
		earlier.Earlier = true
		if again, failed := read(earlier); failed == nil {
			t, err = again, nil
			t.Notes = append(t.Notes, earlierNote)
		}
	}
	if err != nil {
		return nil, tables.Advise(err, func(k tables.Keys) error {
			_, err := read(o.With(k))
			return err
		})
	}
	var weights []float64
	if cfg.RowWeights != "" {
		if weights, err = takeWeights(t, cfg.RowWeights, path); err != nil {
			return nil, err
		}
	}
	for _, name := range cfg.Categories {
		if slices.Contains(cfg.DequantiseColumns, name) {
			return nil, fmt.Errorf("%s: data.dequantise_columns: %q is one of data.categories, which have noise anyway: name it in only one of the two", path, name)
		}
	}
	for _, name := range cfg.DequantiseColumns {
		if !slices.Contains(t.Columns, name) {
			return nil, fmt.Errorf("%s: data.dequantise_columns: no column %q among those read: %s", path, name, listed(t.Columns))
		}
	}
	return &table{array: array{data: t.Data, shape: []int{len(t.Data) / len(t.Columns), len(t.Columns)}}, labels: t.Labels, classes: t.Classes, columns: t.Columns, values: t.Values, weights: weights, positions: t.Positions, unread: t.Unread, notes: t.Notes, advice: t.Advice, numbers: t.Numbers, names: t.Names, unfit: t.Unfit, sheet: t.Sheet, times: t.Times}, nil
}

// dequantises reports whether noise is added to the numbers of a column: to those that dequantise_columns names, else to all with
// dequantise: uniform.
func (c Config) dequantises(column string) bool {
	if slices.Contains(c.Context, column) {
		return false
	}
	if len(c.DequantiseColumns) > 0 {
		return slices.Contains(c.DequantiseColumns, column)
	}
	return c.Dequantise == "uniform"
}

// scalable is the largest number that data.standardise can scale: its square is finite too.
const scalable = 1e150

// largest is the largest number in a file that models can use after scaling: they compute in float32.
func (c Config) largest() float64 {
	switch {
	case c.Standardise != nil && *c.Standardise:
		return scalable
	case c.Divide != nil:
		return math.MaxFloat32 * max(1, *c.Divide)
	}
	return math.MaxFloat32
}

// tableParams are the keys of tables in text: the path, their own keys, then the keys that all files have. What is left out is detected
// from the file.
func tableParams(file []Param) []Param {
	text := func(valid func(string) error) func(reflect.Value) bool {
		return func(v reflect.Value) bool { return valid(v.String()) == nil }
	}
	oneOf := func(words ...string) func(reflect.Value) bool {
		return func(v reflect.Value) bool { return slices.Contains(words, v.String()) }
	}
	names := func(v reflect.Value) bool {
		names := slices.Sorted(slices.Values(v.Interface().([]string)))
		return len(names) > 0 && !slices.Contains(names, "") && len(slices.Compact(names)) == v.Len()
	}
	own := []Param{
		{Key: "header", Doc: "whether a line above the rows names the columns; without one they are called 1, 2, …; left out, found where it is certain", Want: "true or false"},
		{Key: "columns", Doc: "names of the columns to take, in the order of a row; left out, all that hold numbers but the labels and row numbers", Want: "a list of different names", valid: names},
		contextParam("names of the columns that are the context x of a row, numbers or categories; y is the other columns", "a list of different names", names),
		{Key: "leave_out", Doc: "columns that are not data, by their names or by patterns such as sensor_*; marks in them such as Total still count", Want: "a list of different names", valid: names},
		{Key: "labels", Doc: "name of the column of classes: whole numbers, or words, which are numbered in alphabetical order; left out, a single column of repeated words, or none", Want: "a name"},
		subjectParam,
		{Key: "categories", Doc: "columns of categories in a model of real numbers, by their names or by patterns: \"*\" takes all with words that repeat; each value becomes a column that is 1 in its rows and 0 in others, and of more than 256 values the rare ones share a column; left out, the default model of tables detects them if the table has ranks, codes or dates, and [] takes none", Want: "a list of different names", valid: func(v reflect.Value) bool { return v.Len() == 0 || names(v) }},
		{Key: "min_count", Doc: "values of a category that fewer rows have become one value, (rare), so that neither samples nor checkpoints have them; left out, 2 for the default model of tables and for a built-in conditional model, else 1", Want: "a whole number of at least 1", valid: func(v reflect.Value) bool { return v.Int() >= 1 }},
		{Key: "missing", Doc: "for rows that lack a value (an empty cell, NA, NaN, null, ?, …). keep: their other cells are used, which is the default with model.transform: auto and needs it; drop: they are left out; refuse: they are an error; for other models, up to a quarter of the rows are dropped by default, with a note", Want: "keep, drop or refuse", valid: oneOf("keep", "drop", "refuse")},
		{Key: "missing_values", Doc: "numbers and words that stand for a missing value in this file, such as -200, besides the usual ones", Want: "a list of different numbers and words", valid: names},
		{Key: "separator", Doc: "what separates the fields; left out, found", Want: "comma, semicolon, tab, space, pipe or the character itself", valid: text(tables.CheckSeparator)},
		{Key: "decimal", Doc: "the decimal mark; left out, found, and refused where 1,234 can mean two numbers", Want: "point or comma", valid: oneOf("point", "comma")},
		encodingParam,
		{Key: "comments", Doc: "which of the lines that begin with #, %, !, ; or // are comments. auto, the default of a new run: those that do not look like a row; all; none", Want: "auto, all or none",
			valid: oneOf(tables.AutoComments, tables.AllComments, tables.NoComments)},
		{Key: "multiline", Doc: "whether a cell in quotes may have several lines; left out, unless they look like rows between two stray quotes", Want: "true or false"},
		{Key: "skip", Doc: "lines above the table that do not belong to it; left out, titles are found", Want: "a whole number of at least 0", valid: func(v reflect.Value) bool { return v.Int() >= 0 }},
		{Key: "dequantise_columns", Doc: "columns to dequantise, if not all", Want: "a list of different names", valid: names},
	}
	return slices.Concat(file[:1], own, file[1:])
}

// cellParams are the keys of tables that already consist of cells: the keys of tables in text without those that only text needs, and
// perhaps one of their own.
func cellParams(own *Param, without ...string) []Param {
	out := slices.DeleteFunc(tableParams(FileParams("the file")), func(p Param) bool {
		return p.Key == "comments" || p.Key == "multiline" || slices.Contains(without, p.Key)
	})
	if own != nil {
		out = slices.Insert(out, 1, *own)
	}
	return out
}

var sheetParam = &Param{Key: "sheet", Doc: "name of the sheet; left out, the first that has numbers", Want: "a name"}
