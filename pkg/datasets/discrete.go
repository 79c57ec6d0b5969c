package datasets

import (
	"cmp"
	"fmt"
	"math"
	"reflect"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/support/hostmem"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// stateParams are the keys of files that report whether their numbers are bits or categories.
func stateParams() []Param {
	words := func(of ...string) func(reflect.Value) bool {
		return func(v reflect.Value) bool { return slices.Contains(of, v.String()) }
	}
	return []Param{
		{Key: "states", Want: "real, binary or categorical", valid: words("real", "binary", "categorical"),
			Doc: "what a number is: real; binary: 0 or 1 (or −1 and 1); categorical: a whole number for one of a few values, such as 0, 1, 2; left out, real"},
		{Key: "binarise", Want: "threshold or sample", valid: words("threshold", "sample"),
			Doc: "how numbers become bits, after dividing: threshold: 1 from `level` on; sample: 1 with the number as its probability, drawn once by counter; left out, they must be bits"},
		{Key: "level", Want: "a finite number", valid: func(v reflect.Value) bool { return !math.IsNaN(v.Float()) && !math.IsInf(v.Float(), 0) },
			Doc: "threshold of binarise, ½ if it is left out"},
		rowWeightsParam, normaliseWeightsParam,
		{Key: "values", Want: fmt.Sprintf("a whole number from 2 to %d", states.MaxValues), valid: func(v reflect.Value) bool { return v.Int() >= 2 && v.Int() <= states.MaxValues },
			Doc: "categorical: number of values of a site; left out, one more than the largest of the file"},
	}
}

// StateKind is the type of the numbers in a row: real, binary or categorical.
func (c Config) StateKind() string {
	return cmp.Or(c.kind().States, c.States, "real")
}

// Aligned reports whether the rows are aligned sequences. Their columns are counted from 1 in messages.
func (c Config) Aligned() bool { return c.kind().Aligned }

// discretise turns the numbers of a table into states, one byte for each site. A number that is no state is an error; with every, it only
// makes its row unfit.
func (t *table) discretise(cfg Config, seed uint64, every bool) error {
	if cfg.StateKind() == "real" {
		if cfg.Binarise != "" {
			return fmt.Errorf("binarise: %s makes bits, want states: binary", cfg.Binarise)
		}
		return nil
	}
	n, sites := t.shape[0], t.row()
	if err := fits(int64(n) * int64(sites)); err != nil {
		return fmt.Errorf("states: %s are kept in memory, a byte each: %w", cfg.StateKind(), err)
	}
	out := hostmem.New(n * sites)
	for i := range t.values {
		if n := len(t.wordsOf(i)); n > states.MaxValues {
			return fmt.Errorf("column %s has %d different words, want at most %d: columns can leave it out", t.columns[i], n, states.MaxValues)
		}
	}
	toState, err := t.reader(cfg, seed)
	if err != nil {
		return err
	}
	row := make([]float64, sites)
	largest := uint8(1)
	for i := range n {
		t.read(row, i*sites)
		if err := toState(i, row, out.Bytes[i*sites:(i+1)*sites]); err != nil {
			if !every {
				return err
			}
			t.spoil(i, err.Error())
			clear(out.Bytes[i*sites : (i+1)*sites])
		}
		largest = max(largest, slices.Max(out.Bytes[i*sites:(i+1)*sites]))
	}
	t.space = states.Space{Sites: sites, Values: 2}
	switch {
	case t.values != nil && cfg.Values != nil:
		return fmt.Errorf("values: %d, but columns of words have as many as there are words, leave it out", *cfg.Values)
	case cfg.States == "categorical":
		if t.space.Values = int(largest) + 1; cfg.Values != nil {
			t.space.Values = *cfg.Values
		}
		if err := t.space.Check(out.Bytes); err != nil {
			return fmt.Errorf("values: %d, but %w", t.space.Values, err)
		}
	}
	shape := t.shape
	t.array = bytesArray(out, shape)
	if t.values != nil {
		return t.countValues()
	}
	return nil
}

// bytesArray is an array of whole numbers of one byte each.
func bytesArray(b *hostmem.Block, shape []int) array {
	a := array{dtype: "|u1", shape: shape, stored: b}
	a.size, a.decode, _ = a.dtype.numbers()
	return a
}

// reader returns the function that turns the numbers of row i into states.
func (t *table) reader(cfg Config, seed uint64) (func(i int, row []float64, into []uint8) error, error) {
	fault := func(i, j int, v float64, want string) error {
		return fmt.Errorf("states: %s, but %s is %g: want %s", cfg.States, t.place(i*t.row()+j), v, want)
	}
	if cfg.States == "categorical" {
		return func(i int, row []float64, into []uint8) error {
			for j, v := range row {
				if v != math.Trunc(v) || v < 0 || v >= states.MaxValues {
					return fault(i, j, v, fmt.Sprintf("whole numbers from 0 to %d", states.MaxValues-1))
				}
				into[j] = uint8(v)
			}
			return nil
		}, nil
	}
	divide, level := *cfg.Divide, 0.5
	if cfg.Level != nil {
		level = *cfg.Level
	}
	switch cfg.Binarise {
	case "threshold":
		return func(_ int, row []float64, into []uint8) error {
			for j, v := range row {
				if v/divide >= level {
					into[j] = 1
				}
			}
			return nil
		}, nil
	case "sample":
		return func(i int, row []float64, into []uint8) error {
			random := rng.New(seed, rng.Dequantise, uint64(i), 1)
			for j, v := range row {
				if p := v / divide; !(p >= 0 && p <= 1) {
					return fault(i, j, p, "probabilities from 0 to 1 with binarise: sample: see divide")
				} else if random.Float64() < p {
					into[j] = 1
				}
			}
			return nil
		}, nil
	}
	spins := t.hasNegative()
	return func(i int, row []float64, into []uint8) error {
		for j, v := range row {
			switch {
			case v == 1:
				into[j] = 1
			case spins && v == -1, !spins && v == 0:
			case spins:
				return fault(i, j, v, "−1 and 1, as others are, or binarise: threshold")
			default:
				return fault(i, j, v, "0 and 1, or binarise: threshold")
			}
		}
		return nil
	}, nil
}

// hasNegative reports whether any number is below 0: then the bits are spins, −1 and 1.
func (t *table) hasNegative() bool {
	buf := make([]float64, min(t.len(), 1<<16))
	for from := 0; from < t.len(); from += len(buf) {
		part := buf[:min(len(buf), t.len()-from)]
		t.read(part, from)
		if slices.ContainsFunc(part, func(v float64) bool { return v < 0 }) { // slices.Min would return NaN, which rows to be scored may have
			return true
		}
	}
	return false
}

// States returns the values of the sites of all rows, [N·Sites]; nil for real numbers.
func (d *Dataset) States() []uint8 {
	if !d.Space.Discrete() {
		return nil
	}
	row, wide := make([]float64, d.Dim), make([]float32, d.Dim)
	out := make([]uint8, 0, d.N()*d.Space.Sites)
	for i := range d.N() {
		if s := d.source; s != nil && s.space.Discrete() {
			s.numbers.read(row[:s.space.Sites], s.rows[i]*s.space.Sites)
			for _, v := range row[:s.space.Sites] {
				out = append(out, uint8(v))
			}
			continue
		}
		d.ReadRow(row, i)
		for j, v := range row {
			wide[j] = float32(v)
		}
		values, err := d.Space.Compact(wide)
		if err != nil {
			panic(err) // cannot happen: every row was checked when it was read
		}
		out = append(out, values...)
	}
	return out
}

// readStates is read for discrete states: a bit stays one number, a category becomes one number for each possible value.
func (s *source) readStates(out []float64, i, column int) {
	row, width := make([]float64, s.space.Sites), s.space.Width()
	s.numbers.read(row, s.rows[i]*s.space.Sites)
	if width == 1 {
		copy(out, row[column:])
		return
	}
	clear(out)
	for site, value := range row {
		if k := site*width + int(value) - column; k >= 0 && k < len(out) {
			out[k] = 1
		}
	}
}
