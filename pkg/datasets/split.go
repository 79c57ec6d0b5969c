package datasets

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/data/rowset"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// sets are the indices of the rows for training, for judging the training while it runs, and for testing the model.
type sets struct{ train, validation, test []int }

// split assigns rows to the sets at random, or blocks of neighbours, or whole clusters of similar sequences. Rows follow their leaders.
// isClean is false if too few rows are left to hold out that the earlier model has not learnt from.
func (t *table) split(cfg Config, seed uint64, earlier *earlierRows) (_ sets, isClean bool, err error) {
	const minSubjects = 3 // one for each set
	distinct := t.leadingRows()
	test, validation, err := countHeldOut(cfg, t.shape[0], len(distinct))
	if err != nil && t.subjects != nil && len(distinct) < minSubjects {
		err = fmt.Errorf("subject: column %s has %d different values, want at least %d to hold some out: use another column, or none", t.subject.Name, len(distinct), minSubjects)
	}
	if err != nil {
		return sets{}, false, err
	}
	var usual sets
	var unseen func() sets
	if cfg.Split == "clusters" && test+validation > 0 {
		if usual, err = t.drawClusters(cfg, seed, test, validation); err != nil {
			return sets{}, false, err
		}
		unseen = func() sets { return earlier.filter(usual).sorted() }
	} else {
		order := distinct
		if test+validation > 0 || t.blocks.IsSeries() { // Otherwise all rows are sorted again.
			order = selectEntries(distinct, rng.New(seed, rng.Split, 0, 0).Perm(len(distinct)))
		}
		usual = t.complete(cfg, t.draw(order, test, validation))
		unseen = func() sets { return t.complete(cfg, t.drawUnseen(order, test, validation, earlier)) }
	}
	if earlier.allows(usual) {
		return usual, true, nil
	}
	if s := unseen(); s.areEnough(usual) {
		return s, true, nil
	}
	return usual, false, nil
}

// countHeldOut returns how many different rows are held out, of n rows with so many different ones.
func countHeldOut(cfg Config, n, distinct int) (test, validation int, err error) {
	share := func(key string, of *float64) (int, error) {
		if of == nil || *of == 0 {
			return 0, nil
		}
		rows := int(math.Round(*of * float64(n)))
		if rows == 0 || rows >= n {
			return 0, fmt.Errorf("%s: %g leaves a set without rows, as there are %d in all: want 0, or another share", key, *of, n)
		}
		return max(1, int(math.Round(*of*float64(distinct)))), nil
	}
	if test, err = share("test_fraction", cfg.TestFraction); err != nil {
		return 0, 0, err
	}
	if validation, err = share("validation_fraction", cfg.ValidationFraction); err != nil {
		return 0, 0, err
	}
	if test+validation >= distinct {
		return 0, 0, fmt.Errorf("validation_fraction: %g with test_fraction: %g of %d rows leaves none to train on",
			*cmp.Or(cfg.ValidationFraction, new(0.0)), *cmp.Or(cfg.TestFraction, new(0.0)), distinct)
	}
	return test, validation, nil
}

// draw holds out so many of some rows in a random order.
func (t *table) draw(order []int, test, validation int) sets {
	if t.blocks.IsSeries() {
		order = t.blocks.Split(order, test, test+validation)
	}
	return sets{order[test+validation:], order[test : test+validation], order[:test]}
}

// complete returns drawn sets with the rows that follow them, in the order of the file.
func (t *table) complete(cfg Config, drawn sets) sets {
	s := sets{slices.Clone(drawn.train), slices.Clone(drawn.validation), slices.Clone(drawn.test)}
	if t.labels != nil && (t.leaders() != nil || t.blocks != nil && len(cfg.Context) == 0) {
		s.keepClasses(t.labels)
	}
	return t.addFollowers(s).sorted()
}

// sorted sorts each set in place.
func (s sets) sorted() sets {
	for _, rows := range [][]int{s.train, s.validation, s.test} {
		slices.Sort(rows)
	}
	return s
}

// drawClusters holds out about so many sequences in whole clusters.
func (t *table) drawClusters(cfg Config, seed uint64, test, validation int) (sets, error) {
	relatives := relate(t.stored.Bytes, t.space.Sites, cfg.identity())
	t.relatives = &relatives
	parts, train := relatives.splitClusters(seed, test, validation)
	for i, want := range []int{test, validation} {
		if want > 0 && len(parts[i]) == 0 {
			return sets{}, errors.New("split: clusters leaves no row for a held-out set, as all sequences are alike: use split: random")
		}
	}
	return sets{train, parts[1], parts[0]}, nil
}

// title returns the name of the table's file.
func (t *table) title() string { return cmp.Or(t.name, filepath.Base(t.path)) }

// part returns some rows of a table as a dataset, in the order of the file and not yet scaled. noise is the seed of their dequantisation.
func (t *table) part(cfg Config, rows []int, noise uint64) *Dataset {
	var noisy []bool
	var seed *uint64
	if cfg.Dequantise == "uniform" || len(cfg.DequantiseColumns) > 0 {
		seed = &noise
		for _, name := range t.columns {
			noisy = append(noisy, cfg.dequantises(name))
		}
	}
	dim := t.row()
	if t.space.Discrete() {
		dim = t.space.Dim()
	}
	d := &Dataset{Name: t.title(), Dim: dim, Space: t.space, Shape: t.shape[1:], ClassNames: t.classes, Columns: t.columns, ValueNames: t.values, Categories: t.encoded, Times: t.times, Letters: t.letters, Layout: t.layout, Notes: t.notes, unseenNotes: t.unseenNotes, unseen: t.unseen,
		source: &source{numbers: &t.array, files: t.files(), rows: rows, noise: seed, noisy: noisy, space: t.space, relatives: t.relatives}, advice: t.advice, numbers: t.numbers, image: t.image, last: t.last, unsure: t.unsure, Sheet: t.sheet, turned: t.inFile != nil}
	d.Blocks = t.blocks.Part(rows)
	d.positions = t.positionsOf(rows)
	if len(d.Shape) == 0 || cfg.Flatten != nil && *cfg.Flatten {
		d.Shape = []int{d.Dim}
	}
	for to, i := range rows {
		if t.names != nil {
			d.Names = append(d.Names, t.names[i])
		}
		if why, ok := t.unfit[i]; ok {
			if d.Unfit == nil {
				d.Unfit = map[int]string{}
			}
			d.Unfit[to] = why
		}
		if t.gaps != nil {
			d.Gaps = append(d.Gaps, t.gaps[i])
		}
		if t.labels != nil {
			d.Labels = append(d.Labels, t.labels[i])
		}
		if t.weights != nil {
			d.Weights = append(d.Weights, t.weights[i])
		}
	}
	return d
}

// openTable reads a file, and turns its numbers into states if they are discrete.
func openTable(cfg Config, seed uint64, path string, view View) (_ *table, err error) {
	defer func() { err = inFile(path, err) }()
	t, err := readTable(cfg, path, view)
	if err != nil {
		return nil, err
	}
	t.path = path
	if err := t.weightRows(cfg, path); err != nil {
		return nil, err
	}
	if cfg.normalisesWeights(view) {
		if err := t.normaliseWeights(cfg, view); err != nil {
			return nil, err
		}
	}
	if err := t.findGaps(cfg, seed, view); err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	if !view.plain && !view.scored {
		t.identify(cfg)
	}
	if err := t.readSubjects(cfg, view); err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	if size := t.row(); len(cfg.Resize) > 0 {
		if err := t.resize(cfg); err != nil {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
		if t.gaps != nil && t.row() != size {
			return nil, fmt.Errorf("%s: images with NaN cannot be resized to %v: give them that size, or mark the pixels by a mask", path, cfg.Resize)
		}
	}
	if len(cfg.Categories) > 0 {
		if err := t.encode(seed, cfg.MinCount, view); err != nil {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
	}
	if t.space.Sites == 0 {
		if err := t.discretise(cfg, seed, view.scored); err != nil {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
	}
	return t, nil
}

// openTest reads the rows of data.test_path. They must match the training rows t in width, values and classes.
func (t *table) openTest(cfg Config, seed uint64, view View) (*table, error) {
	if cfg.kind().file("labels") { // a file of labels belongs to one set
		cfg.Labels = cfg.TestLabels
	}
	if cfg.kind().file("row_weights") { // as do the weights
		cfg.RowWeights = ""
	}
	if t.letters != "" {
		cfg.Alphabet = t.letters
		view.like = &About{Letters: t.letters, Space: t.space, Layout: t.layout}
	}
	found := t.labels != nil && cfg.Labels == ""                                // the column of the classes was detected, not named
	if cfg.Columns == nil && !found && slices.ContainsFunc(t.columns, isName) { // columns without names are numbered
		cfg.Columns = t.columns // detection could choose others if there are few test rows
	}
	cfg.Subject = t.subject.Name
	view.second, view.categories, view.times = true, t.encoded, t.times
	if t.encoded != nil {
		cfg.Columns = FileColumns(t.columns, t.encoded)
		cfg.Categories = categoryNames(t.encoded)
	}
	path, note := packedOrNot(Locate(cfg.TestPath, rowset.Folder(t.path)))
	other, err := openTable(cfg, seed, path, view)
	if err != nil {
		return nil, err
	}
	if note != "" {
		t.notes = append(t.notes, note)
	}
	t.notes = append(t.notes, other.notesOnLines()...)
	if found && t.columns != nil && other.labels == nil {
		return nil, fmt.Errorf("%s: the column of the classes, which %s has, is not clear: name it in data.labels", other.path, t.path)
	}
	if !slices.Equal(other.shape[1:], t.shape[1:]) {
		return nil, fmt.Errorf("%s: rows of shape %v, those of %s have %v", other.path, other.shape[1:], t.path, t.shape[1:])
	}
	if !cfg.kind().Table && (other.columns == nil || t.columns == nil) { // an array need not name its columns
		other.columns = t.columns
	}
	if !slices.Equal(other.columns, t.columns) {
		return nil, fmt.Errorf("%s: columns %s, %s has %s", other.path, listed(other.columns), t.path, listed(t.columns))
	}
	if err := t.shareClasses(other); err != nil {
		return nil, err
	}
	return other, t.shareValues(other)
}

// packedOrNot returns path, or if it does not exist, the path of the same file with or without .gz; note then says so.
func packedOrNot(path string) (found, note string) {
	other, packed := strings.CutSuffix(path, ".gz")
	if !packed {
		other += ".gz"
	}
	if _, err := os.Stat(path); !errors.Is(err, fs.ErrNotExist) {
		return path, ""
	}
	if _, err := os.Stat(other); err != nil {
		return path, ""
	}
	return other, fmt.Sprintf("test_path: %s is not there, %s was read", filepath.Base(path), filepath.Base(other))
}

// shareClasses renumbers the labels of other so that they match those of t.
func (t *table) shareClasses(other *table) error {
	switch {
	case t.labels == nil:
		other.labels, other.classes = nil, nil
		return nil
	case other.labels == nil:
		return fmt.Errorf("%s: no labels, but %s has some: both need them, or neither", other.path, t.path)
	}
	name := func(t *table, label int) string {
		if t.classes == nil {
			return strconv.Itoa(label)
		}
		return t.classes[label]
	}
	numbers := map[string]int{}
	for _, label := range t.labels {
		numbers[name(t, label)] = label
	}
	for i, label := range other.labels {
		number, known := numbers[name(other, label)]
		if !known {
			return fmt.Errorf("%s: row %d has the label %s, which no training row has", other.path, i, name(other, label))
		}
		other.labels[i] = number
	}
	other.classes = t.classes
	return nil
}

// shareValues gives two tables of discrete states a common space, with the values of both.
func (t *table) shareValues(other *table) error {
	if !t.space.Discrete() {
		return nil
	}
	if t.values == nil && other.values == nil {
		t.space.Values = max(t.space.Values, other.space.Values)
		other.space = t.space
		return nil
	}
	all := make([][]string, t.space.Sites)
	for site := range all {
		a, b := t.wordsOf(site), other.wordsOf(site)
		if (a == nil) != (b == nil) {
			return fmt.Errorf("%s: column %s has words in one of the files and numbers in the other: %s", other.path, t.columns[site], t.path)
		}
		all[site] = slices.Compact(slices.Sorted(slices.Values(slices.Concat(a, b))))
	}
	for _, part := range []*table{t, other} {
		for i, v := range part.stored.Bytes {
			if words := part.wordsOf(i % part.space.Sites); words != nil {
				number, _ := slices.BinarySearch(all[i%part.space.Sites], words[v])
				part.stored.Bytes[i] = uint8(number)
			}
		}
	}
	t.values, other.values = all, all
	if err := t.countValues(other); err != nil {
		return err
	}
	other.space = t.space
	return nil
}

// wordsOf returns the words for the values of a site; nil if they are numbers.
func (t *table) wordsOf(site int) []string {
	if t.values == nil {
		return nil
	}
	return t.values[site]
}

// countValues sets the space of a table with columns of words. A column of words has as many values as different words, and one of numbers
// has those up to the largest. others are tables with the same words, which count too.
func (t *table) countValues(others ...*table) error {
	of := make([]int, t.space.Sites)
	for _, part := range append(others, t) {
		for i, v := range part.stored.Bytes {
			of[i%len(of)] = max(of[i%len(of)], int(v)+1)
		}
	}
	for site := range of {
		if words := t.wordsOf(site); words != nil {
			of[site] = len(words)
		}
		if of[site] > states.MaxValues {
			return fmt.Errorf("column %s has %d different values, want at most %d; columns can leave it out", t.columns[site], of[site], states.MaxValues)
		}
	}
	t.space = states.Space{Sites: len(of), Values: max(2, slices.Max(of))}
	if slices.Min(of) == 1 { // binary sites have two values, but a column with a single value must have only that
		t.space.Values = max(3, t.space.Values)
	}
	if t.space.Values > 2 && slices.Min(of) < t.space.Values {
		t.space.Of = of
	}
	return nil
}
