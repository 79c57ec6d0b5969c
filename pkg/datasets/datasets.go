// Package datasets makes and reads training data: the eight two-dimensional toy sets of the field, mixtures of Gaussians in
// any dimension, NumPy and IDX files, folders of images and CSV tables.
//
// Load turns the `data` section of an experiment into a training and a test Dataset. A toy set comes with the Distribution that it was drawn from,
// if that is known, so that a trained model can be compared with it:
//
//	train, test, err := datasets.Load(datasets.Config{Dataset: "two_moons", Samples: new(3000)}, 7, ".")
//	if err != nil {
//		return err
//	}
//	next := datasets.NewBatcher(train.N(), 128, 7)
//	for step := range 9600 {
//		for _, i := range next.Indices(step) {
//			use(train.Row(i))
//		}
//	}
//
// Open is Load for data of any size: it keeps them in the type of their file, maps large files, and converts rows when they are read.
//
// All draws come from counters keyed by the seed; nothing here touches or keeps a generator. The toy sets are those of
// the Python library TorchEBM 0.8.9, point by point when given its draws, with these differences: the generator is
// private to the set (there, a seed reseeds the whole process), and a negative noise or standard deviation is refused.
package datasets

import (
	"fmt"
	"math"
	"os"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/data/cells"
	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/data/residues"
	"github.com/kelvin-ebm/kelvin/internal/data/tables"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// Dataset is a table of rows, in memory or in mapped files.
type Dataset struct {
	Name   string        // the dataset's kind, or the file's name
	Dim    int           // numbers in a row
	Rows   []float64     // [n, Dim], row-major; nil if Open keeps more than 8 million numbers in the type of the file: use Row and Block
	Labels []int         // the class of each row (component, moon, blade, or the file's labels); nil if there are none
	Shape  []int         // shape of one row: [2], [8, 8] for grey images, [3, 8, 8] for colour; its product is Dim
	Law    *Distribution // the distribution of the rows; nil if it is unknown
	Affine               // the scaling that was applied to the raw numbers

	// ClassNames are the names of labels 0, 1, …: sub-folders, or the words of a CSV column. Nil where labels are numbers.
	ClassNames []string

	// ValueNames are the words for the values of a table's columns, nil for a column of numbers. Nil if there are no words.
	ValueNames [][]string

	// Categories describes the columns of categories, which became several numbers each, in their order. Nil if there are none.
	Categories []Category
	// Times says, by the names of columns, which numbers stand for dates or times. Nil if none do.
	Times map[string]cells.TimeFormat

	// Letters are the letters of aligned sequences in the order of their values, the gap first. "" for other data.
	Letters string
	// Layout relates the columns of aligned sequences to their file and to the residues of a reference.
	Layout residues.Layout

	// Columns are the names of a table's columns, one for each number of a row. Nil if the numbers have no names.
	Columns []string
	// Notes say what was left out, turned or assumed while reading, one line each without the file's name.
	Notes []string

	// Space describes discrete states, whose rows consist of 0 and 1 as [states.Space] says. Its zero value stands for real numbers.
	Space states.Space
	// Weights are the weights of the rows, [N]; nil if they are equal.
	Weights []float64
	// Names are the names of the rows, [N], such as those of sequences. Nil if the file has none.
	Names []string
	// Unfit has the rows that [ToScore] could not read, by their number from 0, with the reason. Their numbers have no meaning, and they
	// get no energy.
	Unfit map[int]string
	// Gaps marks the numbers that the file lacks, [N][Dim], with nil for a complete row; it is nil if no row has any. In rows for a training
	// (data.missing: keep), such a number is that of another, random row. See [View.Gaps] for rows to be scored.
	Gaps [][]bool
	// Blocks says which rows were kept together under [Config.BlockRows], [Config.Copies] and [Config.Subject]; nil if the rows count as independent.
	Blocks *dependence.Blocks
	// Split says how the training rows of a file were split off; nil for other sets.
	Split *dependence.Split
	// Sheet has the cells of a table as they are in the file, if [View.Gaps] asks for them.
	Sheet *cells.Sheet
	// Validation holds the rows that were set aside to judge the training while it runs; nil if none were requested.
	Validation *Dataset
	// Context has the context x of every row, for a conditional model p(y | x): as many rows, with a shape, columns and a scaling of their
	// own. Its categories are 0 and 1, without noise. It is nil for other data.
	Context *Dataset

	scaleNote   string         // see [Dataset.ScaleNote]
	unseenNotes []string       // see [Dataset.UnseenNotes]
	unseen      map[int]string // see [Dataset.UnseenValues]

	transform func(row []float64) // of the rows of source, see [Dataset.Transformed]; nil for none

	augment   *augmentation // nil for none
	source    *source       // the rows if Rows is nil
	advice    tables.Keys
	positions []int // see [Dataset.RowNumber]
	numbers   []string
	sums      rowHashes // of rows that were in a source, see [Checksum]
	counts    bool      // Weights were computed from the rows
	image     []int     // [channels, height, width] of a row, also if Shape is flat; nil if not known
	last      bool      // a row has its channels last
	turned    bool      // the file has the channels last, and a row has them first
	unsure    error     // why the order of the image's axes could not be decided
}

// N is the number of rows.
func (d *Dataset) N() int {
	switch {
	case d.source != nil:
		return len(d.source.rows)
	case d.Dim == 0:
		return 0
	}
	return len(d.Rows) / d.Dim
}

// Row returns row i, [Dim]. It shares the memory of Rows; if Rows is nil, it is a copy.
func (d *Dataset) Row(i int) []float64 { return d.Block(i, i+1) }

// Block returns the rows from (included) to (excluded), [to − from, Dim]. They share the memory of Rows; if Rows is nil, they are a copy.
func (d *Dataset) Block(from, to int) []float64 {
	if d.source == nil {
		return d.Rows[from*d.Dim : to*d.Dim : to*d.Dim]
	}
	out := make([]float64, (to-from)*d.Dim)
	for i := from; i < to; i++ {
		d.ReadRow(out[(i-from)*d.Dim:(i-from+1)*d.Dim], i)
	}
	return out
}

// RowNumber returns the position of row i in the data from which it was split off, counted from 1.
func (d *Dataset) RowNumber(i int) int {
	if len(d.positions) != d.N() {
		return i + 1
	}
	return d.positions[i] + 1
}

// Positions returns the indices of the rows in their file, from 0. It is an error if reading has left out rows whose places are not known.
func (d *Dataset) Positions() ([]int, error) {
	if i := slices.IndexFunc(d.Notes, aboutLostRows.MatchString); i >= 0 {
		return nil, fmt.Errorf("%s: %s, so the indices of the others are not known: remove these rows from the data", d.Name, d.Notes[i])
	}
	positions := make([]int, d.N())
	for i := range positions {
		positions[i] = d.RowNumber(i) - 1
	}
	return positions, nil
}

// Bytes is the memory that the rows take in this process. The numbers in mapped files do not count, see [Dataset.Mapped].
func (d *Dataset) Bytes() int {
	if d.source == nil {
		return 8 * len(d.Rows)
	}
	all := d.source.numbers
	return d.N() * (int(all.loaded()/int64(all.shape[0])) + 8) // 8 bytes for the index of each row
}

// NumberColumns returns the names of all columns of numbers of a table, in their order, if reading left out columns that identify rows; else nil.
func (d *Dataset) NumberColumns() []string { return d.numbers }

// ReadRow writes row i to out, [Dim].
func (d *Dataset) ReadRow(out []float64, i int) {
	if d.source == nil {
		copy(out, d.Rows[i*d.Dim:(i+1)*d.Dim])
		return
	}
	d.source.read(out, i, 0)
	d.apply(out)
	if d.transform != nil {
		d.transform(out)
	}
}

// Transformed returns a copy of the set in which transform has changed each scaled row, [Dim], in place. Rows that are not in memory are
// changed whenever they are read. The copy has the [Checksum] of the set, and shares its Validation.
func (d *Dataset) Transformed(transform func(row []float64)) *Dataset {
	out := *d
	if d.source == nil {
		out.sums = d.hashes()
		out.Rows = slices.Clone(d.Rows)
		for i := range out.N() {
			transform(out.Row(i))
		}
		return &out
	}
	out.transform = func(row []float64) {
		if d.transform != nil {
			d.transform(row)
		}
		transform(row)
	}
	return &out
}

// Classes is the number of classes: the largest label plus one, or 0 without labels. Ask the training set, since a test set may lack the
// last class. CheckLabels reports whether a model can be trained on the labels.
func (d *Dataset) Classes() int {
	if len(d.Labels) == 0 {
		return 0
	}
	return max(slices.Max(d.Labels)+1, 0)
}

// CheckLabels returns an error unless every row has a label and every label from 0 to Classes − 1 has a row. Models that are conditioned on
// labels need this.
func (d *Dataset) CheckLabels() error {
	if len(d.Labels) != d.N() || d.N() == 0 {
		return fmt.Errorf("%s: %d labels for %d rows, want one for each row", d.Name, len(d.Labels), d.N())
	}
	seen := map[int]bool{}
	for i, label := range d.Labels {
		if label < 0 {
			return fmt.Errorf("%s: row %d has label %d, want labels from 0 on", d.Name, i, label)
		}
		seen[label] = true
	}
	for label := range d.Classes() {
		if !seen[label] {
			return fmt.Errorf("%s: no row has label %d, but one has %d, want rows of every label from 0 on", d.Name, label, d.Classes()-1)
		}
	}
	return nil
}

// Image returns the size of the image that a row is: a row of shape [height, width] has one channel, one of shape [channels, height, width]
// has several. ok is false for other shapes.
func (d *Dataset) Image() (channels, height, width int, ok bool) {
	switch s := d.Shape; len(s) {
	case 2:
		return 1, s[0], s[1], true
	case 3:
		return s[0], s[1], s[2], true
	}
	return 0, 0, 0, false
}

// Affine scales each column: x = (raw − Shift)·Scale. The zero value changes nothing.
type Affine struct {
	Shift, Scale []float64 // [Dim] each, or both nil
}

// Raw converts scaled rows [n, Dim] back to the numbers of the file (plus dequantisation noise) or of the generator.
func (a Affine) Raw(rows []float64) []float64 {
	out := make([]float64, len(rows))
	copy(out, rows)
	for i := range out {
		if a.Scale != nil {
			out[i] = out[i]/a.Scale[i%len(a.Scale)] + a.Shift[i%len(a.Shift)]
		}
	}
	return out
}

// apply scales rows in place.
func (a Affine) apply(rows []float64) {
	if a.Scale == nil {
		return
	}
	for row := range slices.Chunk(rows, len(a.Scale)) {
		for i, v := range row {
			row[i] = (v - a.Shift[i]) * a.Scale[i]
		}
	}
}

// Load makes or reads the data that cfg asks for, and holds all rows as float64. seed is the experiment's, used unless cfg has its own;
// baseDir is the folder that a relative path starts at.
//
// The test set of a toy distribution is a fresh draw from it; that of a file is a part of its rows chosen by counter (rows keep the order
// of the file in both parts). It is never nil, but empty if cfg requests no test rows. Errors name the key, or the file with the array,
// row and column, or the line.
func Load(cfg Config, seed uint64, baseDir string) (train, test *Dataset, err error) {
	if train, test, err = Open(cfg, seed, baseDir, View{}); err != nil {
		return nil, nil, err
	}
	sets, rows := []*Dataset{train, test}, 0
	if train.Validation != nil {
		sets = append(sets, train.Validation)
	}
	for _, d := range sets {
		rows += d.N()
	}
	if err := fits(8 * int64(rows) * int64(train.Dim)); err != nil {
		return nil, nil, advice.Keyf("data", "%s: as float64 %w; datasets.Open reads them as they are", train.Name, err)
	}
	for _, d := range withContexts(sets) {
		was := *d
		d.hold()
		if err := was.Verify(nil); err != nil {
			return nil, nil, advice.Keyf("data", "%w", err)
		}
	}
	return train, test, nil
}

// Open is Load for data of any size: numbers stay in the type of their file, and Rows is nil if there are more than 8 million of them. view
// says how a model reads images.
func Open(cfg Config, seed uint64, baseDir string, view View) (train, test *Dataset, err error) {
	if train, test, err = open(cfg, seed, baseDir, view); err == nil && cfg.Path != "" && (cfg.Standardise == nil || !*cfg.Standardise) {
		train.noteSpread()
	}
	return train, test, err
}

func open(cfg Config, seed uint64, baseDir string, view View) (train, test *Dataset, err error) {
	if err := cfg.Validate(); err != nil {
		return nil, nil, advice.Keyf("data", "%w", err)
	}
	if cfg.HasLabelContext() {
		return openLabelled(cfg, seed, baseDir, view)
	}
	if cfg.Seed != nil {
		seed = *cfg.Seed
	}
	if cfg.Dataset == "images" {
		path := Locate(cfg.Path, baseDir)
		if sets, found := findImageSets(path); found {
			if view.scored {
				return nil, nil, advice.Keyf("data", "%s: has a folder for each set, want one of them, as %s", path, sets.train)
			}
			return openImageSets(cfg, seed, path, sets, view)
		}
	}
	if cfg.Dataset == "cifar10" {
		path := Locate(cfg.Path, baseDir)
		if info, err := os.Stat(path); err == nil && info.IsDir() {
			return openCIFARFolder(cfg, seed, path, view)
		}
	}
	if cfg.Dataset == "idx" {
		path := Locate(cfg.Path, baseDir)
		if info, err := os.Stat(path); err == nil && info.IsDir() {
			if first, _ := firstShard(path); first == "" { // a folder has no errors
				return openIDXFolder(cfg, seed, path, view)
			}
		}
	}
	cfg = cfg.WithDefaults()
	if len(cfg.Context) > 0 {
		return openConditional(cfg, seed, Locate(cfg.Path, baseDir), view)
	}
	if cfg.Path != "" {
		return openData(cfg, seed, Locate(cfg.Path, baseDir), "", view)
	}
	train, test = drawSets(cfg, seed)
	return train, test, nil
}

// drawSets makes the training, the validation and the test set of a toy distribution.
func drawSets(cfg Config, seed uint64) (train, test *Dataset) {
	n := 0
	switch {
	case cfg.Samples != nil:
		n = *cfg.Samples
	case cfg.PerDim != nil: // the training set has a row for each point of the grid
		n = *cfg.PerDim * *cfg.PerDim
	}
	distribution, dim := distributionOf(cfg), 0
	made := func(index uint64, n int) *Dataset {
		rows, labels := generate(cfg, n, streamDraws{rng.New(seed, rng.Dataset, index, 0)})
		if n > 0 {
			dim = len(rows) / n
		}
		return &Dataset{Name: cfg.Dataset, Dim: dim, Rows: rows, Labels: labels, Shape: []int{dim}, Law: distribution}
	}
	train, test = made(0, n), made(1, *cfg.TestSamples)
	if share := cfg.ValidationFraction; share != nil && *share > 0 {
		train.Validation = made(2, int(math.Ceil(*share*float64(n))))
	}
	if scale := cfg.kind().scale; scale != nil {
		// All sets are scaled like the training set, so that they follow one distribution.
		scaling := scale(train.Rows)
		for _, d := range []*Dataset{train, train.Validation, test} {
			if d != nil {
				d.Affine = scaling
				d.apply(d.Rows)
			}
		}
	}
	return train, test
}
