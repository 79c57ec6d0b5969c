package datasets

import (
	"cmp"
	"fmt"
	"math"
	"os"
	"slices"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/data/rowset"
	"github.com/kelvin-ebm/kelvin/internal/data/tables"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file reads the weights of rows, and normalises them.

var normaliseWeightsParam = Param{Key: "normalise_weights", Want: "true or false",
	Doc: "rows with the weight 0 are removed before the split, the other weights are divided by the largest, and the scaling and the base follow them. " +
		"true is the default of a new run with row_weights; false is for repeating runs that lack this key"}

var rowWeightsParam = Param{Key: "row_weights", Want: "a name", File: true,
	Doc: "the weight of each row, for tables, plain energies, bits and categories: an array of the npz file, a column of the table, or a file with one number on each line, whose relative path starts at the folder of path; left out, all are equal"}

// readWeights reads a file with one number on each line, plain or packed by gzip. It adds a note that counts its comments.
func readWeights(path string, notes *[]string) ([]float64, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, plain(path, err)
	}
	defer f.Close()
	r, err := openASCII(f)
	if err != nil {
		return nil, plain(path, err)
	}
	var out []float64
	lines, comments := newLines(r), 0
	for number := 1; lines.Scan(); number++ {
		text := strings.TrimSpace(lines.Text())
		if text == "" {
			continue
		}
		if text[0] == '#' {
			comments++
			continue
		}
		w, err := strconv.ParseFloat(text, 64)
		if err != nil {
			return nil, fmt.Errorf("%s:%d: %.40q, want a weight, one on each line", path, number, text)
		}
		out = append(out, w)
	}
	if err := lines.Err(); err != nil {
		return nil, plain(path, err)
	}
	for _, note := range commentsNote(comments) {
		*notes = append(*notes, "weights: "+note)
	}
	return out, checkWeights(path, out)
}

// checkEachWeight returns an error unless all weights are finite and at least 0.
func checkEachWeight(from string, weights []float64) error {
	for i, w := range weights {
		if !(w >= 0) || math.IsInf(w, 0) {
			return fmt.Errorf("%s: weight %d is %g, want finite numbers of at least 0: correct or remove row %[2]d", from, i+1, w)
		}
	}
	return nil
}

// checkWeights is [checkEachWeight] for the weights of all rows, of which some must be positive.
func checkWeights(from string, weights []float64) error {
	if err := checkEachWeight(from, weights); err != nil {
		return err
	}
	if len(weights) > 0 && slices.Max(weights) == 0 {
		return fmt.Errorf("%s: all weights are 0, want some above it", from)
	}
	return nil
}

// weightRows reads the weights of the rows, unless the reader of the format has done so.
func (t *table) weightRows(cfg Config, path string) (err error) {
	if cfg.RowWeights == "" {
		return nil
	}
	if t.weights != nil || cfg.kind().Table && !cfg.kind().file("row_weights") { // A table to be scored needs none.
		return checkWeights(path, t.weights)
	}
	from := Locate(cfg.RowWeights, rowset.Folder(path))
	if t.weights, err = readWeights(from, &t.notes); err != nil {
		return err
	}
	if n := t.shape[0]; len(t.weights) != n {
		return fmt.Errorf("%s: %d weights, want %d as %s has rows", from, len(t.weights), n, path)
	}
	return nil
}

// takeWeights removes the column with the weights from the data of a table and returns it.
func takeWeights(t *tables.Table, name, path string) ([]float64, error) {
	at := slices.Index(t.Columns, name)
	switch {
	case at < 0:
		return nil, fmt.Errorf("%s: row_weights: no column %q with numbers, want one of %s", path, name, listed(t.Columns))
	case len(t.Columns) == 1:
		return nil, fmt.Errorf("%s: row_weights: %q is the only column, use others with the data", path, name)
	case t.Values != nil && t.Values[at] != nil:
		return nil, fmt.Errorf("%s: row_weights: column %q has words, want numbers", path, name)
	}
	width := len(t.Columns)
	var weights []float64
	data := t.Data[:0]
	for i, v := range t.Data {
		if i%width == at {
			weights = append(weights, v)
		} else {
			data = append(data, v)
		}
	}
	t.Data, t.Columns = data, slices.Delete(t.Columns, at, at+1)
	if t.Values != nil {
		t.Values = slices.Delete(t.Values, at, at+1)
	}
	return weights, checkWeights(path+": column "+name, weights)
}

// normalisesWeights reports whether data.normalise_weights applies. Rows to be scored are all kept.
func (c Config) normalisesWeights(view View) bool {
	return c.RowWeights != "" && c.NormaliseWeights != nil && *c.NormaliseWeights && !view.scored
}

// normaliseWeights divides the weights by the largest, and removes the rows with the weight 0. Equal weights become none.
func (t *table) normaliseWeights(cfg Config, view View) error {
	largest := slices.Max(t.weights)
	var kept []int
	for i, w := range t.weights {
		t.weights[i] = float64(float32(w / largest)) // This hides the rounding error of a common factor.
		if t.weights[i] > 0 {
			kept = append(kept, i)
		}
	}
	if t.source != "" { // The check of an array has waited for its weights.
		if err := checkNumbers(&t.array, cfg, view, t.weights); err != nil {
			return cmp.Or(verify(t.mapped), fmt.Errorf("%s: %s: %w", t.path, t.source, err))
		}
	}
	if len(kept) < len(t.weights) {
		t.keepRows(kept)
	}
	if slices.Min(t.weights) == 1 && !cfg.Aligned() { // Sequences without weights would get those of data.reweight.
		t.weights = nil
	}
	return nil
}

// keepRows removes all rows but those with some ascending indices.
func (t *table) keepRows(rows []int) {
	t.array = t.selectRows(rows)
	t.positions = t.positionsOf(rows)
	t.weights = selectEntries(t.weights, rows)
	t.repeats = selectEntries(t.repeats, rows)
	t.names = selectEntries(t.names, rows)
	for k, c := range t.unread {
		t.unread[k].Values = selectEntries(c.Values, rows)
	}
	if t.labels != nil { // A class may have lost all its rows.
		areWords := t.classes != nil && (t.labelled == nil || t.labelled.words)
		left := joinLabels([]*labels{{of: selectEntries(t.labels, rows), names: t.classes, words: areWords}})
		t.labels = left.of
		t.classes = left.names
	}
}

// positionsOf returns the indices that some rows had before any were removed for their weight.
func (t *table) positionsOf(rows []int) []int {
	if t.positions == nil {
		return rows
	}
	return selectEntries(t.positions, rows)
}

// selectEntries returns the entries of some rows; nil if there are no entries.
func selectEntries[T any](entries []T, rows []int) []T {
	if entries == nil {
		return nil
	}
	return rng.Rows(entries, 1, rows)
}
