package datasets

import (
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/data/cells"
	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/data/tables"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
)

// Kelvin keeps an image as [channels, height, width], as PyTorch does. NumPy arrays of photographs are often [rows, height, width,
// channels]. Their rows are converted if they are used as images, by a model or for display.

// View says in which form the caller needs the rows. The zero value asks for images.
type View struct {
	Image []int // [channels, height, width] shape that a model expects; nil if any shape is right
	Flat  bool  // the model reads a row as a vector: its numbers stay in the order of the file

	// Untyped reads workbooks, Parquet and JSON Lines by all the rules of text, alignments without regard to annotations, and text with a
	// separator that need not divide the header, as earlier versions did. It is only for runs that were trained on rows that were read in this
	// way.
	Untyped bool
	// Gaps is for [About.ToScore]. With "known", a row that lacks values is not unfit, and [Dataset.Gaps] marks them. With "fill", an empty
	// cell is a gap even if the training took it for a category, and [Dataset.Sheet] has the cells of a table.
	Gaps string
	// Content, unless it is nil, is read in place of the file, whose path then only names it in messages. It is for [ToScore] of npy, JSON
	// Lines and aligned sequences.
	Content []byte

	// FitNone leaves data of more than 8 million numbers unscaled under data.standardise. It is for callers that need only their size, or
	// that have the scaling from an earlier reading, for [Dataset.Rescale].
	FitNone bool
	// FitAll fits data.standardise to all training rows even if they have more than 2²⁶ numbers, as earlier versions did. It is only for
	// runs that began in this way. Otherwise a sample of such data is used.
	FitAll bool
	// Indices keeps categories as a byte for each site from a million one-hot numbers on, for callers that read [Dataset.States].
	Indices bool
	// Earlier has the rows of the model at which a training begins, of which those that it has learnt from are not held out; nil for a cold start.
	Earlier *dependence.Record

	plain        bool       // return the numbers as the file has them, without noise
	withSubjects bool       // with plain: data.subject still counts, so that the columns are those of a training
	scored       bool       // the rows will be scored: keys that select rows for training are ignored
	second       bool       // the file has test rows, and may lack columns that the training rows leave out
	largest      float64    // largest number allowed if later scaling makes it usable; else 0
	categories   []Category // categories of the training rows, which apply here too; nil if this file decides
	records      *records   // sequences that were read from a table already; else nil
	like         *About     // training rows of the model that will score these; nil if not known

	times  map[string]cells.TimeFormat // of the training rows
	survey *tables.Survey              // see [tables.Options.Survey]

	folder string // where the relative paths of other files start
	total  int64  // bytes of all shards, if the file is one of several
}

// turning decides which arrays have their channels moved from the last axis to the first.
type turning struct {
	View
	channels string        // the key data.channels
	file     *files.Mapped // the file that is being read, if its arrays are to be mapped; else nil
}

// decide reports whether the rows of an array with this shape have their channels last and must be converted.
func (t turning) decide(shape []int) bool { return !t.Flat && len(shape) == 4 && t.last(shape[1:]) }

// last reports whether a row has its channels last.
func (t turning) last(row []int) bool {
	last, sure := channelsLast(row)
	switch {
	case t.channels != "":
		return t.channels == "last"
	case len(t.Image) == 3 && !slices.Equal(t.Image, channelsFirst(row, last)) && slices.Equal(t.Image, channelsFirst(row, !last)):
		return !last // the model's configuration decides
	}
	return last && sure
}

// channelsFirst returns the shape [channels, height, width] of the image that a row is.
func channelsFirst(row []int, last bool) []int {
	if last {
		return []int{row[2], row[0], row[1]}
	}
	return slices.Clone(row)
}

// few is the largest last axis that is taken for channels.
const few = 4

// channelsLast guesses from its shape whether a row with three axes has its channels last: these are 1 to 4, and of two readings, the one
// with a square image wins. sure is false if neither decides.
func channelsLast(row []int) (last, sure bool) {
	switch a, b, c := row[0], row[1], row[2]; {
	case c > few, b == c:
		return false, true
	case a == b, a > few:
		return true, true
	}
	return false, false
}

// see finds out which image a row of the table is.
func (t *table) see(turn turning) {
	switch {
	case len(t.shape) == 3:
		t.image = []int{1, t.shape[1], t.shape[2]}
	case len(t.shape) != 4:
	case t.inFile != nil:
		t.image = t.shape[1:]
		t.notes = append(t.notes, fmt.Sprintf("channels come last in the file: its rows of %v were turned to %v", t.inFile[1:], t.image))
	default:
		row := t.shape[1:]
		t.last = turn.last(row)
		t.image = channelsFirst(row, t.last)
		if _, sure := channelsLast(row); !sure && turn.channels == "" && !slices.Equal(turn.Image, t.image) {
			t.unsure = fmt.Errorf("rows of shape %v may have their channels first or last: use data.channels: first, or last", row)
			t.notes = append(t.notes, t.unsure.Error()+"; taken as first")
		}
	}
}

// ImageFor returns the shape [channels, height, width] of the image that a model reads from a row. said is the shape in the model's
// section, if any; the data must agree with it. The result is nil for rows without a shape, which the model interprets itself.
func (d *Dataset) ImageFor(said []int) ([]int, error) {
	switch {
	case len(d.image) == 0:
		return said, nil
	case len(said) == 0 && d.unsure != nil:
		return nil, fmt.Errorf("%s: %w", d.Name, d.unsure)
	case len(said) == 0 || slices.Equal(said, d.image):
		return d.image, nil
	case d.image[0] == 1 && said[0] == d.image[1] && said[0] <= few && len(said) == 3 && said[1]*said[2] == d.image[2]:
		return said, nil // [channels, pixels]
	}
	return nil, advice.Keyf("image", "%v, but the rows of %s are images %v, [channels, height, width]: want that, or no image", said, d.Name, d.image)
}

// Picture returns the size of the image that a row can be drawn as, also if the model reads the row as a vector. ok is false for rows that
// are not images.
func (d *Dataset) Picture() (channels, height, width int, ok bool) {
	if len(d.image) == 3 {
		return d.image[0], d.image[1], d.image[2], true
	}
	return d.Image()
}

// Pictures converts rows [n, Dim], scaled as in the dataset, to images [n, channels, height, width] with the numbers of the file.
func (d *Dataset) Pictures(rows []float64) []float64 {
	raw := d.Raw(rows)
	if !d.last {
		return raw
	}
	out := make([]float64, len(raw))
	order := columnOrder([]int{1, d.image[1], d.image[2], d.image[0]}, layout{last: true})
	for i, v := range raw {
		out[i-i%d.Dim+order[i%d.Dim]] = v
	}
	return out
}
