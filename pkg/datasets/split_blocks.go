package datasets

import (
	"math"
	"reflect"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
)

// This file keeps rows that depend on their neighbours together in a split.

var blockRowsParam = Param{Key: "block_rows", Want: "auto, or a whole number of at least 1",
	valid: func(v reflect.Value) bool {
		return v.Int() >= 1 || v.Int() == dependence.Auto || v.Int() == dependence.EarlierAuto
	},
	Doc: "neighbouring rows, or subjects, that are held out together, for time series and trajectories; 1 holds out single rows. " +
		"auto, the default of a new run, measures the autocorrelation in the file's order, and the run stores what it has found"}

// divide sets the blocks of the rows in all files. Copies do not count as neighbours, and a subject counts as its first row.
func (f sourceTables) divide(cfg Config) {
	const minBlocks = 5 // of another file, for its standard errors
	t := f.data
	var found dependence.Result
	length := 0
	if cfg.BlockRows != nil && *cfg.BlockRows != 1 {
		rows := t.inOrder()
		if t.leaders() != nil {
			distinct, read := t.leadingRows(), rows.Read
			rows.N, rows.Labels = len(distinct), selectEntries(t.labels, distinct)
			rows.Read = func(out []float64, i int) { read(out, distinct[i]) }
		}
		found = dependence.Measure(rows)
		length = found.Choose(*cfg.BlockRows)
	}
	if length == 0 && found.Classes > 0 {
		t.notes = append(t.notes, found.DescribeClasses())
	}
	for _, file := range f.inOrderOfUse() {
		n, own := file.shape[0], length
		if file.leaders() != nil {
			n = len(file.leadingRows())
		}
		if file != t {
			own = min(length, n/minBlocks)
		}
		blocks := dependence.Divide(n, own, found.Time)
		if file.subjects != nil {
			file.blocks = blocks.WithSubjects(file.subjects, file.originals)
		} else {
			file.blocks = blocks.WithCopies(file.originals)
		}
	}
}

// inOrder returns all rows as the file has them.
func (t *table) inOrder() dependence.Rows {
	rows := dependence.Rows{N: t.shape[0], Dim: t.row(), Labels: t.labels}
	for _, c := range t.encoded {
		rows.Categories = append(rows.Categories, [2]int{c.At, len(c.Values)})
	}
	for j, name := range t.columns {
		if _, isTime := t.times[name]; isTime {
			rows.Times = append(rows.Times, j)
		}
	}
	rows.Read = func(out []float64, i int) {
		t.read(out, i*len(out))
		for j := 0; t.gaps != nil && j < len(t.gaps[i]); j++ {
			if t.gaps[i][j] {
				out[j] = math.NaN()
			}
		}
	}
	return rows
}

// keepClasses trains on the rows of classes that lie wholly within held-out blocks, since models need training rows of every class.
func (s *sets) keepClasses(labels []int) {
	trained := map[int]bool{}
	for _, i := range s.train {
		trained[labels[i]] = true
	}
	for _, held := range []*[]int{&s.validation, &s.test} {
		var kept, returned []int
		for _, i := range *held {
			if trained[labels[i]] {
				kept = append(kept, i)
			} else {
				returned = append(returned, i)
			}
		}
		if kept != nil {
			*held, s.train = kept, slices.Concat(s.train, returned)
		}
	}
}
