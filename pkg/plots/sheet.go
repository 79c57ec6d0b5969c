package plots

import (
	"errors"
	"fmt"
	"image"
	"image/color"
	"math"

	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// Sheet is a block of images, such as "data" or "model".
type Sheet struct {
	Name   string
	Images []float64 // [n, channels·height·width]: each channel row-major from the top
}

// SheetOptions says how SampleSheet draws.
type SheetOptions struct {
	Title, Subtitle string
	Height, Width   int     // of an image, in its pixels
	Channels        int     // 1 for grey, by default, or 3 for red, green and blue
	Columns         int     // images in a row, 16 by default
	Rows            int     // at most, in each sheet; 4 by default
	scale           int     // pixels of the PNG per pixel of an image; by default a sheet has about 1,400 pixels
	Lo, Hi          float64 // the values of black and white, 0 and 1 by default; values beyond are black or white too
}

// SampleSheet draws sheets of small images below each other, such as data above and a model's samples below. If a sheet has more images
// than places, the first ones are shown.
func SampleSheet(o SheetOptions, sheets ...Sheet) (*Figure, error) {
	if o.Columns == 0 {
		o.Columns = 16
	}
	if o.Rows == 0 {
		o.Rows = 4
	}
	if o.Lo == 0 && o.Hi == 0 {
		o.Hi = 1
	}
	if o.Channels == 0 {
		o.Channels = 1
	}
	var errs []error
	if o.Channels != 1 && o.Channels != 3 {
		errs = append(errs, fmt.Errorf("%d channels, want 1 or 3", o.Channels))
	}
	if o.Height < 1 || o.Width < 1 || o.Columns < 1 || o.Rows < 1 || o.scale < 0 {
		errs = append(errs, fmt.Errorf("images %d×%d, %d columns, %d rows, scale %d: want at least 1 of each", o.Height, o.Width, o.Columns, o.Rows, o.scale))
	}
	errs = append(errs, checkFinite("lo and hi", []float64{o.Lo, o.Hi}), rising("lo and hi", o.Lo, o.Hi))
	if len(sheets) == 0 {
		errs = append(errs, errors.New("no sheets"))
	}
	size := o.numbers()
	for _, s := range sheets {
		if size > 0 && (len(s.Images) == 0 || len(s.Images)%size != 0) {
			errs = append(errs, fmt.Errorf("%s: %d numbers, want images of %d×%d", s.Name, len(s.Images), o.Height, o.Width))
			continue
		}
		for i, v := range s.Images {
			if math.IsNaN(v) || math.IsInf(v, 0) {
				errs = append(errs, fmt.Errorf("%s: image %d, row %d, column %d: %g, want a finite number", s.Name, i/size, i/o.Width%o.Height, i%o.Width, v))
				break
			}
		}
	}
	if err := errors.Join(errs...); err != nil {
		return nil, fmt.Errorf("plots: sample sheet: %w", err)
	}
	columns := 0
	for _, s := range sheets {
		columns = max(columns, min(o.Columns, len(s.Images)/size))
	}
	const gap = 4 // pixels between images
	if o.scale == 0 {
		o.scale = max(1, min(16, (1400/columns-gap)/o.Width))
	}
	points := func(pixels int) vg.Length { return vg.Length(pixels) * 72 / dpi }
	const heading, space = 16, 12
	width := points(columns*(o.Width*o.scale+gap) - gap)
	rasters := make([]*image.NRGBA, len(sheets))
	names := make([]string, len(sheets))
	for i, s := range sheets {
		rasters[i], names[i] = raster(s, o, gap), s.Name
	}
	return newFigure(o.Title, o.Subtitle, names, func(l layout) page {
		f := page{width: 2*l.margin + max(width, style(titleSize, true, nil).Width(l.title), style(subtitleSize, false, nil).Width(l.subtitle)), height: l.around() - space}
		scale := vg.Length(1)
		if l.width > 0 {
			f.width, scale = l.width, l.room(0)/width
		}
		for i := range sheets {
			if l.shown(i) {
				f.height += heading + scale*points(rasters[i].Bounds().Dy()) + space
			}
		}
		f.draw = func(c draw.Canvas, th Theme) {
			c = l.header(c, th)
			for i, s := range sheets {
				if !l.shown(i) {
					continue
				}
				note := ""
				if shown, all := o.Columns*o.Rows, len(s.Images)/size; shown < all {
					note = count(shown) + " of " + count(all)
				}
				panelTitle(c, th, c.Min.X, s.Name, note)
				h := scale * points(rasters[i].Bounds().Dy())
				top := c.Max.Y - heading
				c.DrawImage(vg.Rectangle{
					Min: vg.Point{X: c.Min.X, Y: top - h},
					Max: vg.Point{X: c.Min.X + scale*points(rasters[i].Bounds().Dx()), Y: top},
				}, rasters[i])
				frames(c, th, vg.Point{X: c.Min.X, Y: top}, min(o.Columns*o.Rows, len(s.Images)/size), o, gap, scale*points(1))
				c = draw.Crop(c, 0, 0, 0, -heading-h-space)
			}
		}
		return f
	}), nil
}

// frames draws a line around each of n images below a corner, in the gap between them: otherwise white images have no visible edge on white paper,
// nor black ones on a dark page. pixel is the side of a pixel.
func frames(c draw.Canvas, th Theme, corner vg.Point, n int, o SheetOptions, gap int, pixel vg.Length) {
	w, h := vg.Length(o.Width*o.scale)*pixel, vg.Length(o.Height*o.scale)*pixel
	line := draw.LineStyle{Color: th.Muted, Width: pixel}
	for k := range n {
		x := corner.X + vg.Length(k%o.Columns)*(w+vg.Length(gap)*pixel) - pixel/2
		y := corner.Y - vg.Length(k/o.Columns)*(h+vg.Length(gap)*pixel) + pixel/2
		c.StrokeLines(line, []vg.Point{{X: x, Y: y}, {X: x + w + pixel, Y: y}, {X: x + w + pixel, Y: y - h - pixel}, {X: x, Y: y - h - pixel}, {X: x, Y: y}})
	}
}

// numbers returns how many numbers an image has.
func (o SheetOptions) numbers() int { return o.Channels * o.Height * o.Width }

// raster draws a sheet's images into one picture, which is transparent between them.
func raster(s Sheet, o SheetOptions, gap int) *image.NRGBA {
	size := o.numbers()
	n := min(o.Columns*o.Rows, len(s.Images)/size)
	columns := min(n, o.Columns)
	rows := (n + columns - 1) / columns
	cellW, cellH := o.Width*o.scale+gap, o.Height*o.scale+gap
	img := image.NewNRGBA(image.Rect(0, 0, columns*cellW-gap, rows*cellH-gap))
	for k := range n {
		x0, y0 := k%columns*cellW, k/columns*cellH
		for y := range o.Height * o.scale {
			for x := range o.Width * o.scale {
				var rgb [3]uint8
				for channel := range rgb {
					at := min(channel, o.Channels-1)*o.Height*o.Width + y/o.scale*o.Width + x/o.scale
					v := (s.Images[k*size+at] - o.Lo) / (o.Hi - o.Lo)
					rgb[channel] = uint8(math.Round(255 * math.Min(1, math.Max(0, v))))
				}
				img.SetNRGBA(x0+x, y0+y, color.NRGBA{rgb[0], rgb[1], rgb[2], 255})
			}
		}
	}
	return img
}
