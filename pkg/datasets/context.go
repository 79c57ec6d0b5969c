package datasets

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/data/cells"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
)

// This file reads the contexts x of a conditional model p(y | x): columns of a table, or a second array of an archive.

// OwnContext is the one name in data.context, for any dataset, if a program brings its own rows with their [Dataset.Context].
const OwnContext = "own"

// contextParam is the key data.context with its description for a format.
func contextParam(doc, want string, valid func(reflect.Value) bool) Param {
	return Param{Key: "context", Doc: doc + "; the model is then conditional, p(y | x), and data.standardise scales x too; with data.labels, the word labels makes the class the context", Want: want, valid: valid}
}

// validateContext checks the keys that a context excludes.
func (c Config) validateContext() error {
	if len(c.Context) == 0 {
		return nil
	}
	var errs []error
	if c.StateKind() != "real" {
		errs = append(errs, fmt.Errorf("context: with states: %s, want real numbers as the rows of a conditional model; only the context may have categories", c.StateKind()))
	}
	if (c.RandomFlip != "" || c.RandomShift != nil) && !c.HasLabelContext() {
		errs = append(errs, errors.New("context: with random_flip or random_shift, which would change a row and not its context: leave them out"))
	}
	if c.Missing == "keep" {
		errs = append(errs, errors.New("missing: keep with a context, which no conditional model imputes: use drop, or fill the cells in"))
	}
	if c.HasLabelContext() {
		return errors.Join(errs...)
	}
	for _, name := range c.Context {
		if slices.Contains(c.Columns, name) || slices.Contains(c.LeaveOut, name) || slices.Contains(c.DequantiseColumns, name) || name == c.Array || name == c.Labels {
			errs = append(errs, fmt.Errorf("context: %q is also named by columns, leave_out, dequantise_columns, array or labels: want it in only one of them", name))
		}
	}
	return errors.Join(errs...)
}

// openConditional is open for a file with contexts; cfg has its defaults filled in.
func openConditional(cfg Config, seed uint64, path string, view View) (train, test *Dataset, err error) {
	if cfg.Path == "" {
		return nil, nil, advice.Keyf("data.context", "dataset %s has no contexts: want a table or an archive of arrays", cfg.Dataset)
	}
	if cfg.kind().Table {
		return openContextColumns(cfg, seed, path, view)
	}
	f, err := openFiles(cfg, seed, path, "", view)
	if err != nil {
		return nil, nil, err
	}
	of := Config{Dataset: cfg.Dataset, Path: cfg.Path, Array: cfg.Context[0], TestPath: cfg.TestPath}.WithDefaults()
	asContext := func(err error) error {
		return advice.Keyf("data.context", "%s", strings.TrimPrefix(err.Error(), "data: "))
	}
	contexts, err := openFiles(of, seed, path, "", View{Flat: true})
	if err != nil {
		return nil, nil, asContext(err)
	}
	for k, t := range f.inOrderOfUse() {
		x := contexts.inOrderOfUse()[k]
		if x.shape[0] != t.shape[0] {
			return nil, nil, advice.Keyf("data.context", "%s: array %q has %d rows, and the data have %d: want one context for each row", t.path, cfg.Context[0], x.shape[0], t.shape[0])
		}
		if t.content.keys != nil {
			t.setContexts(x)
		}
	}
	rows, split, err := f.split(cfg, seed, view)
	if err != nil {
		return nil, nil, advice.Keyf("data", "%s: %w", path, err)
	}
	if train, test, err = f.assemble(cfg, seed, rows, view); err != nil {
		return nil, nil, err
	}
	train.Split = split
	x, xTest, err := contexts.assemble(of, seed, rows, View{Flat: true})
	if err != nil {
		return nil, nil, asContext(err)
	}
	for i, d := range parts(train, test) {
		d.Context = parts(x, xTest)[i]
		d.Context.Columns = nil // the archive's names are those of the rows
	}
	x.Validation, x.Notes = nil, nil
	if *cfg.Standardise && len(x.Shape) == 1 {
		standardiseContexts(train, test, view.FitAll)
	}
	return train, test, nil
}

// parts returns the training, the test and, if there are any, the validation rows.
func parts(train, test *Dataset) []*Dataset {
	if train.Validation == nil {
		return []*Dataset{train, test}
	}
	return []*Dataset{train, test, train.Validation}
}

// withContexts returns the sets, which may be nil, followed by their contexts.
func withContexts(sets []*Dataset) []*Dataset {
	all := slices.Clone(sets)
	for _, d := range sets {
		if d != nil && d.Context != nil {
			all = append(all, d.Context)
		}
	}
	return all
}

// standardiseContexts scales the unscaled contexts of all sets by the moments of the training rows, except for the indicators of categories.
func standardiseContexts(train, test *Dataset, all bool) {
	x := train.Context
	scaling := x.scaling(1, 0, true, all, nil)
	for _, c := range x.Categories {
		for j := c.At; j < c.At+len(c.Values); j++ {
			scaling.Shift[j], scaling.Scale[j] = 0, 1
		}
	}
	for _, d := range parts(train, test) {
		d.Context.Rescale(scaling)
	}
}

// openContextColumns reads the columns of the rows and of their contexts together, so that a row with a missing value is dropped from both, and
// then separates them.
func openContextColumns(cfg Config, seed uint64, path string, view View) (train, test *Dataset, err error) {
	both := cfg
	both.Standardise, both.Divide, both.Subtract = new(false), new(1.0), nil
	if cfg.Columns != nil {
		both.Columns = slices.Concat(cfg.Columns, cfg.Context)
	}
	if cfg.Categories == nil {
		probe := cfg
		probe.Path, probe.Context, probe.Columns = path, nil, cfg.Context
		both.Categories = FindCategories(probe, "")
	}
	if train, test, err = openData(both, seed, path, "", view); err != nil {
		return nil, nil, err
	}
	y, x, err := contextColumns(train, cfg.Context)
	if err != nil {
		return nil, nil, advice.Keyf("data.context", "%s: %w", path, err)
	}
	for _, d := range parts(train, test) {
		d.sums = d.hashes() // of all columns as the file has them
		contexts := d.selected(x)
		for _, c := range contexts.Categories { // without their noise, which only a density needs
			for row := range slices.Chunk(contexts.Rows, contexts.Dim) {
				for j := c.At; j < c.At+len(c.Values); j++ {
					row[j] = float64(int(row[j] + 0.5))
				}
			}
		}
		contexts.sums = contexts.hashes()
		rows := d.selected(y)
		d.Dim, d.Shape, d.Rows, d.Columns, d.Categories, d.Times = rows.Dim, rows.Shape, rows.Rows, rows.Columns, nil, rows.Times
		d.source, d.numbers, d.Context = nil, nil, contexts
	}
	subtract := 0.0
	if cfg.Subtract != nil {
		subtract = *cfg.Subtract
	}
	scaling := train.scaling(*cfg.Divide, subtract, *cfg.Standardise, view.FitAll, nil)
	for _, d := range parts(train, test) {
		d.Rescale(scaling)
	}
	if *cfg.Standardise {
		standardiseContexts(train, test, view.FitAll)
	}
	return train, test, nil
}

// contextColumns returns the places in a row of d of the numbers that are modelled, and of those of the named columns, in their order.
func contextColumns(d *Dataset, names []string) (y, x []int, err error) {
	for _, name := range names {
		at, width := slices.Index(d.Columns, name), 1
		if c := categoryNamed(d.Categories, name); at < 0 && c >= 0 {
			at, width = d.Categories[c].At, len(d.Categories[c].Values)
		} else if at < 0 {
			at = slices.IndexFunc(d.Columns, func(column string) bool { return strings.EqualFold(column, name) })
		}
		if at < 0 || slices.Contains(x, at) {
			return nil, nil, fmt.Errorf("no column %q among those read, %s: a column of text needs data.categories, and one that is left out needs data.columns for the others",
				name, listed(FileColumns(d.Columns, d.Categories)))
		}
		for j := range width {
			x = append(x, at+j)
		}
	}
	for _, c := range d.Categories {
		if !slices.Contains(x, c.At) {
			return nil, nil, fmt.Errorf("column %s has categories, and a conditional model draws real numbers: add it to the context, or leave it out", c.Name)
		}
	}
	for j := range d.Dim {
		if !slices.Contains(x, j) {
			y = append(y, j)
		}
	}
	if y == nil {
		return nil, nil, errors.New("it names every column of numbers, want at least one left to model")
	}
	return y, x, nil
}

// selected returns a table with some of the numbers of each row, in memory. It must have all or none of the numbers of a category.
func (d *Dataset) selected(places []int) *Dataset {
	out := &Dataset{Name: d.Name, Dim: len(places), Shape: []int{len(places)}, Rows: make([]float64, 0, d.N()*len(places))}
	for to, at := range places {
		name := d.Columns[at]
		out.Columns = append(out.Columns, name)
		if i := slices.IndexFunc(d.Categories, func(c Category) bool { return c.At == at }); i >= 0 {
			c := d.Categories[i]
			c.At = to
			out.Categories = append(out.Categories, c)
		}
		if format, ok := d.Times[name]; ok {
			if out.Times == nil {
				out.Times = map[string]cells.TimeFormat{}
			}
			out.Times[name] = format
		}
	}
	row := make([]float64, d.Dim)
	for i := range d.N() {
		d.ReadRow(row, i)
		for _, at := range places {
			out.Rows = append(out.Rows, row[at])
		}
	}
	return out
}
