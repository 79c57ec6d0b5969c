package model

import (
	"errors"
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/data/rowset"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// A rowReader reads the rows of an experiment, and compares them with those that a trained model has seen.
type rowReader struct {
	facts *Facts // of the trained model; nil for a new one

	// The results of [rowReader.read], which the fields of [Model] describe.
	data, test  *datasets.Dataset
	missing     error
	changed     string
	note        string
	reordered   bool
	earlierRows *dependence.Record
}

// read reads the rows of the data in the scaling of the model. A trained model has its own scaling and needs no rows, so they are only read
// if wanted, and only used if they have the right form.
func (r *rowReader) read(cfg *experiment.Config, o Own, given *Constants, wanted bool) (err error) {
	if r.facts == nil && o.Data == nil {
		r.earlierRows = findEarlierRows(cfg, o.params)
	}
	if f := r.facts; f != nil {
		r.earlierRows = f.earlierRows
		scaling := datasets.Affine{}
		if !given.Data.Identity() {
			scaling = given.Data
		}
		r.data, r.test = f.Data.Empty(scaling), f.Data.Empty(scaling)
		given.scaleContexts(r.data, r.test)
		if !wanted {
			return nil
		}
		if o.Data == nil && cfg.Data.Path == "" && f.Data.Checksum != "" {
			r.missing = errors.New("the rows were those of a program, which alone has them")
			return nil
		}
	}
	data, test, err := r.checkedRows(cfg, o, false, given != nil)
	if r.changed != "" && o.Data == nil && measuresLength(cfg) { // A cluster may store auto.
		if d, t, ok := r.readAsEarlier(cfg, o, func(c *datasets.Config) { c.BlockRows = new(dependence.EarlierAuto) }); ok {
			data, test, r.changed = d, t, ""
		}
	}
	if (err != nil || r.changed != "") && r.facts != nil && o.Data == nil && slices.Contains([]string{"csv", "xlsx"}, cfg.Data.Dataset) {
		if d, t, ok := r.readAsEarlier(cfg, o, func(c *datasets.Config) { c.EarlierGuesses = true }); ok {
			data, test, err, r.changed = d, t, nil, ""
			r.note = fmt.Sprintf("the titles, names and comments of %s are guessed, as by the earlier version that trained the run; a new run would get other rows or need a key, see `coordinator data show`", d.Name)
		}
	}
	if (err != nil || r.changed != "") && r.facts != nil && o.Data == nil && slices.Contains([]string{"csv", "xlsx", "parquet", "jsonl", "fasta"}, cfg.Data.Dataset) {
		earlier := &rowReader{facts: r.facts, earlierRows: r.earlierRows}
		if d, t, failed := earlier.checkedRows(cfg, o, true, true); failed == nil && earlier.changed == "" {
			data, test, err, r.changed = d, t, nil, ""
			how := "by the rules of text"
			if cfg.Data.Aligned() {
				how = "without regard to its annotations"
			} else if cfg.Data.Dataset == "csv" {
				how = "by other rules for separators, headers and totals"
			}
			r.note = fmt.Sprintf("%s is read %s, as the earlier version that trained the run did; a new run would get other rows or columns, see `coordinator data show`", d.Name, how)
		}
	}
	if err != nil {
		if r.facts == nil {
			return err
		}
		r.missing = err
		return nil
	}
	r.data, r.test = data, test
	if given != nil && o.Data == nil && cfg.Data.Path != "" {
		for _, d := range []*datasets.Dataset{data, data.Validation, test} {
			if d != nil && !sameScaling(d.Affine, given.Data) {
				d.Rescale(given.Data)
			}
		}
		given.scaleContexts(data, data.Validation, test)
	}
	return nil
}

// checkedRows reads the rows and compares them with the facts, if there are any. It sets changed, or returns an error if their form differs.
func (r *rowReader) checkedRows(cfg *experiment.Config, o Own, untyped, scaled bool) (data, test *datasets.Dataset, err error) {
	if data, test, err = r.rowsInOrder(cfg, o, untyped, scaled); err != nil || r.facts == nil {
		return data, test, err
	}
	was := r.facts.Data
	if err := was.Fits(data); err != nil {
		if text := identify(was, datasets.AboutOf(data, nil)).describeColumns(); text != "" && isNamed(was) {
			err = fmt.Errorf("%w: %s", err, text)
		}
		return data, test, err
	}
	if was.Checksum == "" {
		return data, test, nil
	}
	switch now := checksum(cfg, data, test); {
	case !rowset.ChecksumsAgree(now, was.Checksum):
		r.changed = now
	case o.Data == nil && !slices.Equal(data.ClassNames, was.ClassNames): // the checksum covers only the numbers of the classes
		r.changed = now + " with other names of the classes"
	case o.Data == nil && !slices.Equal(data.Shape, was.Shape):
		r.changed = fmt.Sprintf("%s with the shape %v instead of %v", now, data.Shape, was.Shape)
	case rowset.ChecksumExtends(now, was.Checksum):
		r.note = fmt.Sprintf("the run is from an earlier version, whose checksum covers only evenly spaced rows: whether other rows of %s have changed is not known", data.Name)
	}
	return data, test, nil
}

// rowsInOrder is [Own.rows] with the columns of a table in the order of the model's facts, or of the model that a warm start begins at.
func (r *rowReader) rowsInOrder(cfg *experiment.Config, o Own, untyped, scaled bool) (data, test *datasets.Dataset, err error) {
	like := o.like
	if r.facts != nil {
		like = &r.facts.Data
	}
	if data, test, err = o.rows(cfg, r.earlierRows, untyped, scaled); err != nil || like == nil || o.Data != nil {
		return data, test, err
	}
	ordered := inOrderOf(*like, cfg, data)
	if r.reordered = ordered != nil; !r.reordered {
		return data, test, nil
	}
	o.read = [2]*datasets.Dataset{}
	return o.rows(ordered, r.earlierRows, untyped, scaled)
}

// readAsEarlier returns the rows of a trained model under the change that gives the reading of an earlier version. ok is false unless the
// model was trained on these.
func (r *rowReader) readAsEarlier(cfg *experiment.Config, o Own, change func(*datasets.Config)) (data, test *datasets.Dataset, ok bool) {
	cfg = cfg.Clone()
	change(&cfg.Data)
	o.read = [2]*datasets.Dataset{}
	earlier := &rowReader{facts: r.facts, earlierRows: r.earlierRows}
	data, test, err := earlier.checkedRows(cfg, o, false, true)
	return data, test, err == nil && earlier.changed == ""
}
