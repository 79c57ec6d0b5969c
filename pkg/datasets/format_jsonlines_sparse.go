package datasets

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/data/tables"
)

// A table has a cell for every key of any record. If records have keys of their own, it grows with the square of the file. So a table of
// more than smallTable cells must have a value in one of maxCellsPerValue.
const (
	smallTable       = 1 << 18
	maxCellsPerValue = 100
)

// isSparse reports whether the table of the learnt records is too large for its values.
func (j *jsonRecords) isSparse() bool {
	values := 0
	for _, name := range j.names {
		values += j.uses[name]
	}
	cells := int64(j.learnt) * int64(len(j.names))
	return cells > smallTable && cells > maxCellsPerValue*int64(values)
}

// isRare reports whether too few records have a key for its share of the table.
func (j *jsonRecords) isRare(name string) bool { return j.uses[name]*maxCellsPerValue < j.learnt }

// dropRareKeys makes no columns of the rare keys of a sparse table that cfg does not read. It is an error if the table stays sparse.
func (j *jsonRecords) dropRareKeys(cfg Config) error {
	if !j.isSparse() {
		return nil
	}
	chosen := map[string]bool{cfg.Labels: true, cfg.RowWeights: true}
	for _, name := range slices.Concat(cfg.Columns, cfg.Context, cfg.Categories) {
		chosen[name] = true
	}
	unread := map[string]bool{}
	if cfg.Columns != nil && !slices.ContainsFunc(cfg.Columns, func(name string) bool { return j.uses[name] == 0 }) { // else they may be positions
		for _, name := range j.names {
			unread[name] = true
		}
	}
	for _, pattern := range cfg.LeaveOut {
		matches := tables.LikePattern(pattern)
		for _, name := range j.names {
			if matches.MatchString(name) {
				unread[name] = true
			}
		}
		if i := slices.IndexFunc(j.names, matches.MatchString); i >= 0 { // a pattern must find a column
			chosen[j.names[i]] = true
		}
	}
	j.names = slices.DeleteFunc(j.names, func(name string) bool {
		j.at[name] = droppedKey
		return unread[name] && !chosen[name] && j.isRare(name)
	})
	for i, name := range j.names {
		j.at[name] = i
	}
	if !j.isSparse() {
		return nil
	}
	rare := j.names[slices.IndexFunc(j.names, j.isRare)]
	remedy := "name those to read in data.columns"
	if object, _, nested := strings.Cut(rare, "."); nested {
		remedy += fmt.Sprintf(", or set data.leave_out: [%q]", object+".*")
	}
	return fmt.Errorf("%d records have %d different keys, such as %.60q, so that less than 1 cell in %d has a value: %s",
		j.learnt, len(j.names), rare, maxCellsPerValue, remedy)
}
