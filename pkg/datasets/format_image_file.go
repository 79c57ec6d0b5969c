package datasets

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"image"
	"image/color"
	"image/draw"
	"image/gif"
	_ "image/jpeg" // registers the format for image.Decode, like those below
	_ "image/png"
	"io"
	"slices"
	"strings"

	_ "golang.org/x/image/bmp"
	_ "golang.org/x/image/tiff"
	_ "golang.org/x/image/webp"
)

// imageEndings are the usual endings of readable formats, for messages. The content of a file decides, not its name.
var imageEndings = []string{".png", ".jpg", ".jpeg", ".gif", ".bmp", ".webp", ".tif", ".tiff"}

// imageHeader is what an image file says about itself.
type imageHeader struct {
	format        string
	height, width int  // after turning by the orientation
	grey          bool // only grey levels, also if they come from a palette
	deep          bool // 16 bits a channel
	orientation   int  // of EXIF, 1 to 8
	negative      bool // the decoder swaps black and white
	pages         bool // the file has several images; the first is read
}

// imageReader is a file, or its content.
type imageReader interface {
	io.ReadSeeker
	io.ReaderAt
}

func readImageHeader(r imageReader, size int64) (imageHeader, error) {
	config, format, err := image.DecodeConfig(r)
	if err != nil {
		return imageHeader{}, imageFault("no image, or a truncated one", err)
	}
	h := imageHeader{format: format, height: config.Height, width: config.Width, orientation: 1}
	// The decoders trust the header, so the size is checked here: deflate compresses at most 1032 bytes to one, and a byte has up to 8 pixels.
	if h.width < 1 || h.height < 1 || int64(h.width) > 8*deflateRatio*size/int64(h.height) {
		return h, fmt.Errorf("%d by %d pixels in %d bytes, which cannot hold them", h.width, h.height, size)
	}
	switch m := config.ColorModel; m {
	case color.GrayModel:
		h.grey = true
	case color.Gray16Model:
		h.grey, h.deep = true, true
	case color.RGBA64Model, color.NRGBA64Model:
		h.deep = true
	default:
		palette, ok := m.(color.Palette)
		h.grey = ok && isGrey(palette)
	}
	switch format {
	case "jpeg":
		h.orientation = jpegOrientation(io.NewSectionReader(r, 0, size))
	case "png":
		var colour [1]byte // colour type of the header; 4 is grey with transparency
		if _, err := r.ReadAt(colour[:], 25); err != nil {
			return h, err
		}
		h.grey = h.grey || colour[0] == 4
	case "tiff":
		tags, next := tiffDirectory(r, 0)
		h.orientation = orientationOf(tags)
		// With fax compression, the decoder always reads 0 as white; libtiff does so only if the file says it.
		h.negative = (tags[tiffCompression] == 3 || tags[tiffCompression] == 4) && tags[tiffPhotometric] == 1
		if next > 0 {
			second, _ := tiffDirectory(r, next)
			h.pages = second != nil && second[tiffSubfile]&1 == 0 // a reduced copy of the first image does not count
		}
	}
	if h.orientation > 4 {
		h.height, h.width = h.width, h.height
	}
	return h, nil
}

// imageFault says what is wrong with an image. If the decoder lacks a feature, it adds what to save instead.
func imageFault(what string, err error) error {
	if strings.Contains(err.Error(), "unsupported") {
		return fmt.Errorf("%w: save the image as PNG, or its numbers with numpy.save", err)
	}
	return fmt.Errorf("%s: %w", what, err)
}

func isGrey(palette color.Palette) bool {
	for _, c := range palette {
		if r, g, b, _ := c.RGBA(); r != g || g != b {
			return false
		}
	}
	return true
}

// decode writes the pixels of an image to a row: grey levels, or red, green and blue planes.
func (s *imageSet) decode(r imageReader, size int64, row []byte) error {
	h, err := readImageHeader(r, size)
	if err != nil {
		return err
	}
	if _, err := r.Seek(0, io.SeekStart); err != nil {
		return err
	}
	img, err := decodeImage(r, h)
	if err != nil {
		return err
	}
	if b := img.Bounds(); h.orientation <= 4 && (b.Dx() != s.width || b.Dy() != s.height) || h.orientation > 4 && (b.Dx() != s.height || b.Dy() != s.width) {
		return errors.New("changed while it was read")
	}
	at := func(x, y int) (int, int) { return x, y }
	if h.orientation > 1 {
		at = func(x, y int) (int, int) { return upright(h.orientation, x, y, s.width, s.height) }
	}
	if img, err = s.opaque(img); err != nil {
		return err
	}
	put := func(i int, v uint32) { row[i] = byte(v >> 8) }
	if s.deep {
		put = func(i int, v uint32) { binary.BigEndian.PutUint16(row[2*i:], uint16(v)) }
	}
	origin, plane := img.Bounds().Min, s.width*s.height
	for y := range s.height {
		for x := range s.width {
			fromX, fromY := at(x, y)
			r, g, b := levels(img, origin.X+fromX, origin.Y+fromY)
			if h.negative {
				r, g, b = 0xffff-r, 0xffff-g, 0xffff-b
			}
			i := y*s.width + x
			put(i, r)
			if s.colour {
				put(plane+i, g)
				put(2*plane+i, b)
			}
		}
	}
	return nil
}

// levels returns red, green and blue of an opaque pixel, from 0 to 65535. Common types of images are read without allocating a color.Color.
func levels(img image.Image, x, y int) (r, g, b uint32) {
	switch img := img.(type) {
	case *image.Gray:
		v := uint32(img.GrayAt(x, y).Y) * 257
		return v, v, v
	case *image.RGBA:
		c := img.RGBAAt(x, y)
		return uint32(c.R) * 257, uint32(c.G) * 257, uint32(c.B) * 257
	}
	r, g, b, _ = img.At(x, y).RGBA()
	return r, g, b
}

func decodeImage(r io.Reader, h imageHeader) (image.Image, error) {
	fail := func(err error) (image.Image, error) { return nil, imageFault("truncated or damaged", err) }
	if h.format == "gif" {
		all, err := gif.DecodeAll(r)
		switch {
		case err != nil:
			return fail(err)
		case len(all.Image) != 1:
			return nil, fmt.Errorf("an animation of %d images, want one", len(all.Image))
		}
		return all.Image[0], nil
	}
	img, _, err := image.Decode(r)
	if err != nil {
		return fail(err)
	}
	return img, nil
}

// opaque draws an image with transparent pixels on the background.
func (s *imageSet) opaque(img image.Image) (image.Image, error) {
	if o, ok := img.(interface{ Opaque() bool }); !ok || o.Opaque() {
		return img, nil
	}
	ground, ok := map[string]image.Image{"black": image.Black, "white": image.White}[s.background]
	if !ok {
		b := img.Bounds()
		for i := range b.Dx() * b.Dy() {
			if x, y := i%b.Dx(), i/b.Dx(); !isOpaque(img.At(b.Min.X+x, b.Min.Y+y)) {
				return nil, fmt.Errorf("pixel %d, %d is not opaque, use images without transparency, or data.background: black or white", x, y)
			}
		}
	}
	out := draw.Image(image.NewRGBA(img.Bounds()))
	if s.deep {
		out = image.NewRGBA64(img.Bounds())
	}
	draw.Draw(out, out.Bounds(), ground, image.Point{}, draw.Src)
	draw.Draw(out, out.Bounds(), img, img.Bounds().Min, draw.Over)
	return out, nil
}

func isOpaque(c color.Color) bool {
	_, _, _, a := c.RGBA()
	return a == 0xffff
}

// upright returns the stored pixel that is shown at x, y. width and height are those of the image as it is shown (EXIF 2.3, tag Orientation).
func upright(orientation, x, y, width, height int) (int, int) {
	switch orientation {
	case 2:
		return width - 1 - x, y
	case 3:
		return width - 1 - x, height - 1 - y
	case 4:
		return x, height - 1 - y
	case 5:
		return y, x
	case 6:
		return y, width - 1 - x
	case 7:
		return height - 1 - y, width - 1 - x
	case 8:
		return height - 1 - y, x
	}
	return x, y
}

// jpegOrientation is the orientation of the camera, from the EXIF block of a JPEG file; 1 if it does not say.
func jpegOrientation(r io.Reader) int {
	var marker [4]byte
	if _, err := io.ReadFull(r, marker[:2]); err != nil {
		return 1
	}
	for { // each segment before the pixels has a marker, a length and its content
		if _, err := io.ReadFull(r, marker[:]); err != nil || marker[0] != 0xff || marker[1] == 0xda {
			return 1
		}
		length := int(binary.BigEndian.Uint16(marker[2:])) - 2
		if length < 0 {
			return 1
		}
		content := make([]byte, length)
		if _, err := io.ReadFull(r, content); err != nil {
			return 1
		}
		if tiff, ok := bytes.CutPrefix(content, []byte("Exif\x00\x00")); marker[1] == 0xe1 && ok {
			tags, _ := tiffDirectory(bytes.NewReader(tiff), 0)
			return orientationOf(tags)
		}
	}
}

// Tags of TIFF 6.0, which EXIF has too.
const (
	tiffSubfile     = 254
	tiffCompression = 259
	tiffPhotometric = 262
	tiffOrientation = 274
)

// tiffDirectory reads the tags of an image that are single whole numbers. at is the offset of the directory, 0 for the first; next is the
// offset of the one after it, 0 for none. tags is nil if there is no directory.
func tiffDirectory(r io.ReaderAt, at int64) (tags map[uint16]int, next int64) {
	var head [8]byte
	if _, err := r.ReadAt(head[:], 0); err != nil {
		return nil, 0
	}
	var order binary.ByteOrder = binary.LittleEndian
	if head[0] == 'M' {
		order = binary.BigEndian
	}
	if at == 0 {
		at = int64(order.Uint32(head[4:]))
	}
	if _, err := r.ReadAt(head[:2], at); err != nil {
		return nil, 0
	}
	entries := make([]byte, 12*int(order.Uint16(head[:]))+4)
	n, _ := r.ReadAt(entries, at+2)
	if n == len(entries) {
		next = int64(order.Uint32(entries[n-4:]))
	}
	tags = map[uint16]int{}
	for entry := range slices.Chunk(entries[:min(n, len(entries)-4)], 12) {
		switch {
		case len(entry) < 12 || order.Uint32(entry[4:]) != 1:
		case order.Uint16(entry[2:]) == 3:
			tags[order.Uint16(entry)] = int(order.Uint16(entry[8:]))
		case order.Uint16(entry[2:]) == 4:
			tags[order.Uint16(entry)] = int(order.Uint32(entry[8:]))
		}
	}
	return tags, next
}

// orientationOf is the orientation of the camera, 1 if the tags do not say.
func orientationOf(tags map[uint16]int) int {
	if v := tags[tiffOrientation]; v >= 1 && v <= 8 {
		return v
	}
	return 1
}
