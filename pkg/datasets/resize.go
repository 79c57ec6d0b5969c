package datasets

import (
	"encoding/binary"
	"fmt"
	"math"
	"reflect"
	"runtime"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/support/hostmem"
)

// largestSide limits the height and the width of data.resize.
const largestSide = 16384

var resizeParam = Param{Key: "resize", Want: fmt.Sprintf("[height, width], each from 1 to %d", largestSide),
	Doc: "size of the images, before all other keys: a pixel is the mean of the area that it covers, so [14, 14] takes 2 × 2 means of MNIST; rounded to whole numbers with dequantise",
	valid: func(v reflect.Value) bool {
		size := v.Interface().([]int)
		return len(size) == 2 && slices.Min(size) >= 1 && slices.Max(size) <= largestSide
	}}

// pixelGrid gives the place of a pixel in a row.
type pixelGrid struct {
	channels, height, width int
	last                    bool // rows are [height, width, channels]
}

func (g pixelGrid) len() int { return g.channels * g.height * g.width }

func (g pixelGrid) at(channel, y, x int) int {
	if g.last {
		return (y*g.width+x)*g.channels + channel
	}
	return (channel*g.height+y)*g.width + x
}

// overlap is the length that an old pixel shares with a new one.
type overlap struct{ pixel, length int }

// overlaps returns the old pixels that each new one covers along an axis. In units in which an old pixel has the length to and a new one
// the length from, all lengths are whole numbers.
func overlaps(from, to int) [][]overlap {
	out := make([][]overlap, to)
	for i := range out {
		for j := i * from / to; j*to < (i+1)*from; j++ {
			out[i] = append(out[i], overlap{j, min((j+1)*to, (i+1)*from) - max(j*to, i*from)})
		}
	}
	return out
}

// resampler resizes images by area averaging.
type resampler struct {
	from, to      pixelGrid
	rows, columns [][]overlap
	whole         bool // results are rounded
}

func newResampler(from pixelGrid, cfg Config) resampler {
	to := from
	to.height, to.width = cfg.Resize[0], cfg.Resize[1]
	return resampler{from, to, overlaps(from.height, to.height), overlaps(from.width, to.width), cfg.Dequantise == "uniform"}
}

// write resizes an image, and writes it as little-endian float32.
func (r resampler) write(out []byte, image []float64) {
	area := float64(r.from.height * r.from.width)
	for c := range r.to.channels {
		for y, rows := range r.rows {
			for x, columns := range r.columns {
				sum := 0.0
				for _, row := range rows {
					for _, column := range columns {
						sum += float64(float64(row.length*column.length) * image[r.from.at(c, row.pixel, column.pixel)])
					}
				}
				mean := sum / area
				if r.whole {
					mean = math.RoundToEven(mean)
				}
				binary.LittleEndian.PutUint32(out[4*r.to.at(c, y, x):], math.Float32bits(float32(mean)))
			}
		}
	}
}

// newFloat32s allocates an array for the results of a resampler.
func newFloat32s(shape []int) (a array, err error) {
	a = array{dtype: "<f4", shape: shape}
	if a.size, a.decode, err = a.dtype.numbers(); err != nil {
		return a, err
	}
	n, err := sizeOf(shape)
	if err == nil {
		err = fits(int64(n) * int64(a.size))
	}
	if err != nil {
		return a, fmt.Errorf("resize: %w", err)
	}
	a.stored = hostmem.New(n * a.size)
	return a, nil
}

// asImages returns the layout of the rows for a key that needs images. Vectors whose length is a square are taken for grey images, as
// models of images take them.
func (t *table) asImages(key string) (pixelGrid, error) {
	if t.unsure != nil {
		return pixelGrid{}, fmt.Errorf("%s: %w", key, t.unsure)
	}
	if t.image == nil {
		side := int(math.Round(math.Sqrt(float64(t.row()))))
		if len(t.shape) != 2 || side < 2 || side*side != t.row() || t.values != nil {
			return pixelGrid{}, fmt.Errorf("%s: rows of shape %v are no images: want [height, width], [channels, height, width] or a square number of pixels, or leave the key out", key, t.shape[1:])
		}
		t.image = []int{1, side, side}
		t.notes = append(t.notes, fmt.Sprintf("%s: rows of %d numbers are taken for grey images of %d × %[3]d", key, t.row(), side))
	}
	return pixelGrid{t.image[0], t.image[1], t.image[2], t.last}, nil
}

// resize gives the images the size of data.resize.
func (t *table) resize(cfg Config) error {
	from, err := t.asImages("resize")
	if err != nil {
		return err
	}
	r, n := newResampler(from, cfg), t.shape[0]
	if r.to == from && len(t.shape) > 2 {
		return nil
	}
	shape := []int{n, r.to.channels, r.to.height, r.to.width}
	switch {
	case len(t.shape) < 4:
		shape = []int{n, r.to.height, r.to.width}
	case from.last:
		shape = []int{n, r.to.height, r.to.width, r.to.channels}
	}
	out, err := newFloat32s(shape)
	if err != nil {
		return err
	}
	image := make([]float64, from.len())
	for i := range n {
		t.read(image, i*len(image))
		r.write(out.stored.Bytes[i*r.to.len()*out.size:], image)
	}
	runtime.KeepAlive(out.stored)
	t.array, t.image, t.columns = out, []int{r.to.channels, r.to.height, r.to.width}, nil
	return nil
}

// readResized is [imageSet.read] for files of any sizes: each is resized when it is decoded.
func (s *imageSet) readResized(cfg Config) (array, error) {
	channels, shape := 1, []int{len(s.paths), cfg.Resize[0], cfg.Resize[1]}
	if s.colour {
		channels, shape = 3, slices.Insert(shape, 1, 3)
	}
	out, err := newFloat32s(shape)
	if err != nil {
		return out, err
	}
	for i, path := range s.paths {
		if s.unfit[i] != "" {
			continue
		}
		h, err := openImage(path, readImageHeader)
		var image array
		if err == nil {
			one := imageSet{paths: []string{path}, background: s.background, height: h.height, width: h.width, colour: s.colour, deep: s.deep}
			image, err = one.read()
		}
		if err == nil {
			newResampler(pixelGrid{channels: channels, height: h.height, width: h.width}, cfg).write(out.stored.Bytes[i*out.row()*out.size:], image.float64s())
		} else if !s.leave(i, err) {
			return out, err
		}
	}
	return out, nil
}
