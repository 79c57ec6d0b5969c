package datasets

import (
	"cmp"
	"math"
	"slices"
	"sync/atomic"

	"github.com/kelvin-ebm/kelvin/internal/data/rowset"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/states"

	"gonum.org/v1/gonum/stat"
)

// source holds rows of a file in the type that the file has.
type source struct {
	numbers *array
	files   []*files.Mapped // that numbers reads
	rows    []int           // indices of these rows in numbers, in the order of the file
	noise   *uint64         // seed of the dequantisation; nil for none
	noisy   []bool          // which columns are dequantised; nil for all
	space   states.Space    // of discrete states, one number for each site

	relatives *kinship // of all rows of the file, if they were split by clusters; else nil

	// The numbers never change, and a training asks for their checksum several times.
	sampled, hash atomic.Pointer[[]byte] // see [Dataset.hashSampled] and [hashNumbers]; nil until they are needed
}

// read fills out with the numbers of row i from the given column on, with noise but unscaled.
func (s *source) read(out []float64, i, column int) {
	if s.space.Discrete() {
		s.readStates(out, i, column)
		return
	}
	row := s.rows[i]
	s.numbers.read(out, row*s.numbers.row()+column)
	if s.noise == nil {
		return
	}
	// The noise depends on the row's number in the file, so that it is the same for any test fraction.
	z := rng.New(*s.noise, rng.Dequantise, uint64(row), 0)
	z.Skip(column)
	var noise [256]float64
	for part := range slices.Chunk(out, len(noise)) {
		z.Floats(noise[:len(part)])
		for j := range part {
			if s.noisy == nil || s.noisy[column+j] {
				part[j] += noise[j]
			}
		}
		column += len(part)
	}
}

// isAllNumbers reports whether the rows are the numbers as they are, so that they need not be copied one by one.
func (s *source) isAllNumbers() bool {
	for i, row := range s.rows {
		if row != i {
			return false
		}
	}
	return len(s.rows) == s.numbers.shape[0] && s.noise == nil && !s.space.Discrete()
}

// held is the largest number of values that are kept as float64, which takes 64 MiB. Tests lower it.
var held = 8 << 20

// openData reads, checks, splits and scales the files of cfg, which has its defaults filled in. validation is a file with the rows that
// judge the training while it runs; "" to use a share of the rows.
func openData(cfg Config, seed uint64, path, validation string, view View) (train, test *Dataset, err error) {
	f, err := openFiles(cfg, seed, path, validation, view)
	if err != nil {
		return nil, nil, err
	}
	rows, split, err := f.split(cfg, seed, view)
	if err != nil {
		return nil, nil, advice.Keyf("data", "%s: %w", path, err)
	}
	if train, test, err = f.assemble(cfg, seed, rows, view); err == nil {
		train.Split = split
	}
	return train, test, err
}

// assemble returns some sets of the files, scaled.
func (f sourceTables) assemble(cfg Config, seed uint64, rows sets, view View) (train, test *Dataset, err error) {
	t := f.data
	augment, err := t.augmentation(cfg, seed)
	if err != nil {
		return nil, nil, advice.Keyf("data", "%s: %w", t.path, err)
	}
	testSeed, validationSeed := seed, seed
	if f.test != nil {
		testSeed = seed + 1
	}
	if f.ofValidation() != t {
		validationSeed = seed + 2
	}
	train, test = t.part(cfg, rows.train, seed), f.ofTest().part(cfg, rows.test, testSeed)
	train.augment = augment
	all := []*Dataset{train, test}
	if len(rows.validation) > 0 {
		train.Validation = f.ofValidation().part(cfg, rows.validation, validationSeed)
		all = append(all, train.Validation)
	}
	scaling := Affine{}
	if !t.space.Discrete() && !(view.FitNone && *cfg.Standardise && t.len() > held) {
		var weights []float64
		if cfg.normalisesWeights(view) {
			weights = train.Weights
		}
		scaling = train.scaling(*cfg.Divide, *cmp.Or(cfg.Subtract, new(0.0)), *cfg.Standardise, view.FitAll, weights)
	}
	for _, d := range all {
		d.Affine = scaling
		size := t.len()
		if d.Space.Discrete() {
			if !view.scored {
				d.weigh(cfg)
			}
			size = d.N() * d.Dim
			if view.Indices && d.Space.Width() > 1 {
				size *= 8
			}
		}
		switch {
		case size > held && d.Gaps == nil: // Callers put their own values into gaps.
		case view.plain && d.Scale == nil && d.source.isAllNumbers():
			if !view.scored { // Rows that are only scored need no checksum.
				d.sums = d.hashes()
			}
			d.Rows, d.source = d.source.numbers.float64s(), nil
		default:
			d.hold()
		}
	}
	for _, t := range f.inOrderOfUse() {
		if err := verify(t.mapped); err != nil {
			return nil, nil, advice.Keyf("data", "%w", err)
		}
	}
	return train, test, nil
}

// hold copies all rows into Rows.
func (d *Dataset) hold() {
	if d.source != nil {
		d.sums = d.hashes()
		d.Rows, d.source = d.Block(0, d.N()), nil
	}
}

// scaling returns the scaling by divide and subtract or, with standardise, by the moments of the training rows (n − 1). Of large
// data it takes a sample, unless all is set. weights [N] may be nil.
func (d *Dataset) scaling(divide, subtract float64, standardise, all bool, weights []float64) Affine {
	if divide == 1 && subtract == 0 && !standardise {
		return Affine{}
	}
	a := Affine{Shift: make([]float64, d.Dim), Scale: make([]float64, d.Dim)}
	for j := range a.Scale {
		a.Shift[j], a.Scale[j] = subtract*divide, 1/divide
	}
	if !standardise {
		return a
	}
	rows := rowset.ChooseByWeight(d.N(), d.Dim, all, weights)
	if d.augment != nil {
		d.standardiseAugmented(a, rows)
		return a
	}
	// Several columns at once, always whole and starting at an even index: the order of the additions must not change, so that runs stay
	// equal bit for bit.
	const maxNumbers = 64 << 20 / 8
	n := len(rows)
	stride := n + n%2
	width := min(d.Dim, max(1, maxNumbers/stride))
	columns, part := make([]float64, width*stride), make([]float64, width)
	for from := 0; from < d.Dim; from += width {
		part = part[:min(width, d.Dim-from)]
		for i, row := range rows {
			if d.source == nil {
				copy(part, d.Rows[row*d.Dim+from:])
			} else {
				d.source.read(part, row, from)
			}
			for k, v := range part {
				columns[k*stride+i] = v
			}
		}
		for k := range part {
			mean, sd := stat.MeanStdDev(columns[k*stride:k*stride+n], nil)
			a.Shift[from+k] = mean
			if sd > 1e-12*math.Abs(mean) { // false for constant columns, and for the NaN of a single row
				a.Scale[from+k] = 1 / sd
			}
		}
	}
	return a
}
