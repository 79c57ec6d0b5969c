package datasets

import (
	"cmp"
	"fmt"
	"math"
	"reflect"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// augmentParams are the keys of data augmentation.
func augmentParams() []Param {
	return []Param{
		{Key: "random_flip", Want: "none, horizontal, vertical or both",
			Doc: "augmentation: a training image is mirrored with probability ½ whenever it is in a batch; horizontal exchanges left and right",
			valid: func(v reflect.Value) bool {
				return slices.Contains([]string{"none", "horizontal", "vertical", "both"}, v.String())
			}},
		{Key: "random_shift", Want: "a whole number of at least 0", valid: func(v reflect.Value) bool { return v.Int() >= 0 },
			Doc: "augmentation: a training image is moved by up to this many pixels along each axis whenever it is in a batch; the pixels of its edge fill the gap"},
	}
}

// augmentation moves the pixels of training images at random.
type augmentation struct {
	pixelGrid
	horizontal, vertical bool
	shift                int // largest shift, in pixels
	seed                 uint64
}

// augmentation returns what cfg asks for; nil if it is nothing.
func (t *table) augmentation(cfg Config, seed uint64) (*augmentation, error) {
	a := &augmentation{horizontal: cfg.RandomFlip == "horizontal" || cfg.RandomFlip == "both", vertical: cfg.RandomFlip == "vertical" || cfg.RandomFlip == "both",
		shift: *cmp.Or(cfg.RandomShift, new(0)), seed: seed}
	key := "random_flip"
	switch {
	case a.shift > 0:
		key = "random_shift"
	case !a.horizontal && !a.vertical:
		return nil, nil
	}
	var err error
	if a.pixelGrid, err = t.asImages(key); err != nil {
		return nil, err
	}
	if side := min(a.height, a.width); a.shift >= side {
		return nil, fmt.Errorf("random_shift: %d moves images of %d × %d out of their frame, want less than %d", a.shift, a.height, a.width, side)
	}
	return a, nil
}

// Augment flips and shifts a training row [Dim] in place, as data.random_flip and data.random_shift say; without these keys, and for test
// rows, it does nothing. The result depends only on the seed of the data, the number of the batch and the place in it. Batch −1 is for
// statistics of the rows, such as the moments of a model's base.
func (d *Dataset) Augment(row []float64, batch, place int) {
	a := d.augment
	if a == nil {
		return
	}
	random := rng.New(a.seed, rng.Augment, uint64(batch+1), uint32(place))
	mirrorX, mirrorY := random.IntN(2) == 1 && a.horizontal, random.IntN(2) == 1 && a.vertical
	dx, dy := random.IntN(2*a.shift+1)-a.shift, random.IntN(2*a.shift+1)-a.shift
	source := func(i, shift, n int, mirror bool) int {
		if i = min(max(i-shift, 0), n-1); mirror {
			return n - 1 - i
		}
		return i
	}
	old, width := slices.Clone(row), len(row)/a.len() // a categorical pixel has several numbers
	for c := range a.channels {
		for y := range a.height {
			fromY := source(y, dy, a.height, mirrorY)
			for x := range a.width {
				to, from := a.at(c, y, x)*width, a.at(c, fromY, source(x, dx, a.width, mirrorX))*width
				copy(row[to:to+width], old[from:])
				if d.Scale != nil && (d.Scale[from] != d.Scale[to] || d.Shift[from] != d.Shift[to]) { // standardised: each pixel has its own units
					row[to] = (old[from]/d.Scale[from] + d.Shift[from] - d.Shift[to]) * d.Scale[to]
				}
			}
		}
	}
}

// standardiseAugmented puts the moments of some augmented rows (n − 1) into a scaling. A pixel that is nearly constant in the file would
// otherwise get huge values from its neighbours. The dataset is not scaled yet.
func (d *Dataset) standardiseAugmented(a Affine, rows []int) {
	row, squares := make([]float64, d.Dim), make([]float64, d.Dim)
	for k, i := range rows {
		d.source.read(row, i, 0)
		d.Augment(row, -1, i)
		for j, v := range row {
			off := v - a.Shift[j]
			a.Shift[j] += off / float64(k+1)
			squares[j] += float64(off * (v - a.Shift[j]))
		}
	}
	for j, sum := range squares {
		if sd := math.Sqrt(sum / float64(len(rows)-1)); sd > 1e-12*math.Abs(a.Shift[j]) {
			a.Scale[j] = 1 / sd
		}
	}
}
