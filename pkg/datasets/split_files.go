package datasets

import (
	"cmp"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
)

// This file divides the files of a data section into rows for training, validation and testing.

// sourceTables are the tables of a data section. Those of the held-out rows are nil if these are a share of the data.
type sourceTables struct{ data, validation, test *table }

// openFiles reads the files of cfg. See [openData] for its arguments.
func openFiles(cfg Config, seed uint64, path, validation string, view View) (f sourceTables, err error) {
	if f.data, err = openTable(cfg, seed, path, view); err != nil {
		return f, advice.Keyf("data", "%w", err)
	}
	if cfg.TestPath != "" {
		if f.test, err = f.data.openTest(cfg, seed, view); err != nil {
			return f, advice.Keyf("data", "test_path: %w", err)
		}
	}
	if validation == "" {
		return f, nil
	}
	from := cfg
	from.TestPath = validation
	if f.validation, err = f.data.openTest(from, seed, view); err != nil {
		return f, advice.Keyf("data", "%w", err)
	}
	if f.test != nil {
		f.test.space = f.data.space // the validation rows may have added values
	}
	if share := cfg.ValidationFraction; share != nil && *share > 0 { // It takes the place of the file.
		f.validation = nil
	}
	return f, nil
}

// inOrderOfUse returns the tables, beginning with the one that a training learns most from.
func (f sourceTables) inOrderOfUse() []*table {
	return slices.DeleteFunc([]*table{f.data, f.validation, f.test}, func(t *table) bool { return t == nil })
}

func (f sourceTables) ofValidation() *table { return cmp.Or(f.validation, f.data) }

func (f sourceTables) ofTest() *table { return cmp.Or(f.test, f.data) }

// split returns the rows of each set, as indices into its own table. The second result is nil for rows that are only shown or scored.
func (f sourceTables) split(cfg Config, seed uint64, view View) (sets, *dependence.Split, error) {
	const otherRows = "give test rows that no training has seen in data.test_path"
	t, how := f.data, &dependence.Split{}
	isIdentified := t.content.keys != nil
	how.HasCopies = isIdentified && f.findCopies(cfg)
	how.Subject = t.subject.Name
	f.groupSubjects()
	f.divide(cfg)
	var earlier *earlierRows
	switch {
	case view.Earlier == nil || !isIdentified:
	case view.Earlier.Covers(t.content.layout):
		earlier = t.findEarlier(view.Earlier)
	case f.test == nil:
		how.Withheld = "it is not known which of these rows the earlier model of the warm start was trained on: " + otherRows
	}
	rows, isClean, err := t.split(cfg, seed, earlier)
	if err != nil {
		return rows, nil, err
	}
	if !isClean && f.test == nil {
		how.Withheld = "the earlier model of the warm start was trained on nearly all of these rows: " + otherRows
	}
	if f.validation != nil {
		rows.validation, _ = f.heldOutRows(f.validation, dependence.Validated, earlier)
	}
	if f.test != nil {
		if rows.test, isClean = f.heldOutRows(f.test, dependence.Tested, earlier); !isClean {
			how.Withheld = "all test rows are training rows too: " + otherRows
			if slices.Contains(f.test.sharesSubject, true) {
				how.Withheld = "all test rows belong to subjects of the training: give other subjects in data.test_path, or use data.subject: none to test on known ones"
			}
		}
	}
	if isIdentified {
		f.describe(how, view.Earlier, rows)
	} else {
		how = nil
	}
	rows, err = f.repeated(rows)
	return rows, how, err
}
