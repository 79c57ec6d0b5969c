package datasets

import (
	"errors"
	"fmt"
	"math"
)

// This file has what an archive may say about its array of rows: how often each row is trained on, and the names of the columns.

// maxRepeatedRows limits the rows that data.repeats makes, of which each takes an index.
const maxRepeatedRows = maxRows

// repeats reads an array that says how often each of the given number of rows occurs in the training. Messages call the rows data.
func (f *archive) repeats(name string, rows int, data string) ([]int, error) {
	a, err := f.read(name, turning{})
	if err != nil {
		return nil, fmt.Errorf("repeats: %w", err)
	}
	if a.len() != rows {
		return nil, fmt.Errorf("repeats: array %q has shape %v, want [%d]: one number for each row of %s", name, a.shape, rows, data)
	}
	out, total := make([]int, rows), 0.0
	for i, v := range a.float64s() {
		if total += v; v < 0 || v != math.Trunc(v) || total > maxRepeatedRows {
			return nil, fmt.Errorf("repeats: array %q: row %d is %g, want whole numbers from 0 on, with a sum of at most %d", name, i, v, maxRepeatedRows)
		}
		out[i] = int(v)
	}
	return out, nil
}

// repeated returns the sets with each row for training and validation as often as the table says. A test row stays one row.
func (f sourceTables) repeated(s sets) (sets, error) {
	t := f.data
	if t.repeats == nil {
		return s, nil
	}
	repeat := func(rows []int) (out []int) {
		for _, row := range rows {
			for range t.repeats[row] {
				out = append(out, row)
			}
		}
		return out
	}
	if f.validation == nil {
		s.validation = repeat(s.validation)
	}
	if s.train = repeat(s.train); s.train == nil {
		return s, errors.New("repeats: 0 for all training rows, want some of at least 1")
	}
	return s, nil
}

// columnNamesArray is the array of words that names the columns of an archive's rows.
const columnNamesArray = "column_names"

// columnNames returns the names of the columns of rows with this shape; nil unless the archive has a different word for each.
func (f *archive) columnNames(shape []int) []string {
	if len(shape) != 2 || !f.has(columnNamesArray) || !f.isText(columnNamesArray) {
		return nil
	}
	words, err := f.labels(columnNamesArray, shape[1], "")
	if err != nil || len(words.names) != shape[1] {
		return nil // it is an array like any other
	}
	names := make([]string, shape[1])
	for j, word := range words.of {
		names[j] = words.names[word]
	}
	return names
}
