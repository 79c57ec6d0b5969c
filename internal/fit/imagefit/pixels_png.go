package imagefit

import (
	"bytes"
	"image"
	"image/png"
	"math"
)

// PNG encodes an image [channels·height·width] of 1 or 3 channels with 8 bits: Low becomes 0, and High 255.
func (r PixelRange) PNG(values []float64, height, width int) ([]byte, error) {
	level := func(v float64) uint8 {
		return uint8(math.Round(math.MaxUint8 * min(max((v-r.Low)/(r.High-r.Low), 0), 1)))
	}
	size, frame := height*width, image.Rect(0, 0, width, height)
	var picture image.Image
	if len(values) == size {
		grey := image.NewGray(frame)
		for i, v := range values {
			grey.Pix[i] = level(v)
		}
		picture = grey
	} else {
		colour := image.NewNRGBA(frame)
		for i := range size {
			copy(colour.Pix[4*i:], []uint8{level(values[i]), level(values[size+i]), level(values[2*size+i]), math.MaxUint8})
		}
		picture = colour
	}
	var file bytes.Buffer
	err := png.Encode(&file, picture)
	return file.Bytes(), err
}
