package plots

import (
	"bytes"
	"encoding/binary"
	"encoding/gob"
	"fmt"
	"image"
	"image/color"
	imagedraw "image/draw"
	"math"

	"gonum.org/v1/plot/font"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// This file lets another process make the PNG file of a figure. Laying a figure out takes a small part of the time, so that is done here,
// and the other process gets a display list: the calls of the canvas.

// Prepare makes the PNG file in the light or the dark theme ahead, for Save and for reports. With an ask, that must return what [Rasterise]
// returns for its argument, perhaps in another process. Figures and themes may be prepared at the same time.
func (f *Figure) Prepare(dark bool, ask func(list []byte) ([]byte, error)) (err error) {
	th, file := Light, &f.light
	if dark {
		th, file = Dark, &f.dark
	}
	var png []byte
	if ask == nil || f.paper {
		png, err = f.png(th)
	} else {
		png, err = f.askPNG(th, ask)
	}
	if err != nil {
		return err
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	*file = png
	return nil
}

func (f *Figure) askPNG(th Theme, ask func([]byte) ([]byte, error)) ([]byte, error) {
	list := &displayList{Width: f.width, Height: f.height, Background: rgba64(th.Background)}
	th.dots = dpi
	f.draw(draw.NewCanvas(list, f.width, f.height), th)
	var out bytes.Buffer
	if err := gob.NewEncoder(&out).Encode(list); err != nil {
		return nil, fmt.Errorf("plots: display list: %w", err)
	}
	return ask(out.Bytes())
}

// Rasterise returns the PNG file for a display list of [Figure.Prepare]. The format of the list is private to a version of this package.
func Rasterise(list []byte) (png []byte, err error) {
	var l displayList
	if err := gob.NewDecoder(bytes.NewReader(list)).Decode(&l); err != nil {
		return nil, fmt.Errorf("plots: display list: %w", err)
	}
	defer func() {
		if p := recover(); p != nil { // the canvas panics on some numbers
			err = fmt.Errorf("plots: display list: %v", p)
		}
	}()
	canvas := newPixels(l.Width, l.Height, dpi, l.Background)
	for len(l.Calls) > 0 {
		l.play(canvas)
	}
	return encodePNG(canvas.Image())
}

// displayList is a [vg.Canvas] that records its calls.
type displayList struct {
	Width, Height vg.Length
	Background    color.RGBA64
	Calls         []byte // each one's kind and arguments, as float64
	Texts         []listedText
	Images        []*image.RGBA
}

type listedText struct {
	Font font.Font
	Text string
}

// The kinds of calls.
const (
	callWidth = iota
	callDash
	callColour
	callRotate
	callTranslate
	callScale
	callPush
	callPop
	callStroke
	callFill
	callDisc
	callText
	callImage
)

func rgba64(c color.Color) color.RGBA64 {
	if c == nil {
		c = color.Black
	}
	return color.RGBA64Model.Convert(c).(color.RGBA64)
}

func (l *displayList) add(numbers ...vg.Length) {
	for _, v := range numbers {
		l.Calls = binary.LittleEndian.AppendUint64(l.Calls, math.Float64bits(float64(v)))
	}
}

func (l *displayList) next() vg.Length {
	v := math.Float64frombits(binary.LittleEndian.Uint64(l.Calls))
	l.Calls = l.Calls[8:]
	return vg.Length(v)
}

func (l *displayList) point() vg.Point { return vg.Point{X: l.next(), Y: l.next()} }

func (l *displayList) SetLineWidth(w vg.Length) { l.add(callWidth, w) }
func (l *displayList) Rotate(angle float64)     { l.add(callRotate, vg.Length(angle)) }
func (l *displayList) Translate(by vg.Point)    { l.add(callTranslate, by.X, by.Y) }
func (l *displayList) Scale(x, y float64)       { l.add(callScale, vg.Length(x), vg.Length(y)) }
func (l *displayList) Push()                    { l.add(callPush) }
func (l *displayList) Pop()                     { l.add(callPop) }
func (l *displayList) Stroke(p vg.Path)         { l.addPath(callStroke, p) }

func (l *displayList) SetLineDash(pattern []vg.Length, offset vg.Length) {
	l.add(callDash, offset, vg.Length(len(pattern)))
	l.add(pattern...)
}

func (l *displayList) SetColor(c color.Color) {
	v := rgba64(c)
	l.add(callColour, vg.Length(v.R), vg.Length(v.G), vg.Length(v.B), vg.Length(v.A))
}

func (l *displayList) Fill(p vg.Path) {
	if isDisc(p) {
		l.add(callDisc, p[1].Pos.X, p[1].Pos.Y, p[1].Radius)
		return
	}
	l.addPath(callFill, p)
}

func (l *displayList) FillString(f font.Face, at vg.Point, text string) {
	l.add(callText, at.X, at.Y)
	l.Texts = append(l.Texts, listedText{f.Font, text})
}

func (l *displayList) DrawImage(r vg.Rectangle, img image.Image) {
	l.add(callImage, r.Min.X, r.Min.Y, r.Max.X, r.Max.Y)
	own := image.NewRGBA(img.Bounds())
	imagedraw.Draw(own, own.Rect, img, own.Rect.Min, imagedraw.Src)
	l.Images = append(l.Images, own)
}

func (l *displayList) addPath(kind vg.Length, p vg.Path) {
	l.add(kind, vg.Length(len(p)))
	for _, part := range p {
		l.add(vg.Length(part.Type), part.Pos.X, part.Pos.Y)
		switch part.Type {
		case vg.ArcComp:
			l.add(part.Radius, vg.Length(part.Start), vg.Length(part.Angle))
		case vg.CurveComp:
			l.add(vg.Length(len(part.Control)))
			for _, at := range part.Control {
				l.add(at.X, at.Y)
			}
		}
	}
}

// path is the inverse of addPath.
func (l *displayList) path() (p vg.Path) {
	for range int(l.next()) {
		part := vg.PathComp{Type: int(l.next()), Pos: l.point()}
		switch part.Type {
		case vg.ArcComp:
			part.Radius, part.Start, part.Angle = l.next(), float64(l.next()), float64(l.next())
		case vg.CurveComp:
			for range int(l.next()) {
				part.Control = append(part.Control, l.point())
			}
		}
		p = append(p, part)
	}
	return p
}

// play makes the first call on a canvas, and removes it from the list.
func (l *displayList) play(c vg.Canvas) {
	switch l.next() {
	case callWidth:
		c.SetLineWidth(l.next())
	case callDash:
		var pattern []vg.Length
		offset := l.next()
		for range int(l.next()) {
			pattern = append(pattern, l.next())
		}
		c.SetLineDash(pattern, offset)
	case callColour:
		c.SetColor(color.RGBA64{R: uint16(l.next()), G: uint16(l.next()), B: uint16(l.next()), A: uint16(l.next())})
	case callRotate:
		c.Rotate(float64(l.next()))
	case callTranslate:
		c.Translate(l.point())
	case callScale:
		c.Scale(float64(l.next()), float64(l.next()))
	case callPush:
		c.Push()
	case callPop:
		c.Pop()
	case callStroke:
		c.Stroke(l.path())
	case callFill:
		c.Fill(l.path())
	case callDisc:
		at := l.point()
		draw.CircleGlyph{}.DrawGlyph(&draw.Canvas{Canvas: c}, draw.GlyphStyle{Radius: l.next()}, at)
	case callText:
		text := l.Texts[0]
		l.Texts = l.Texts[1:]
		c.FillString(font.DefaultCache.Lookup(text.Font, text.Font.Size), l.point(), text.Text)
	case callImage:
		c.DrawImage(vg.Rectangle{Min: l.point(), Max: l.point()}, l.Images[0])
		l.Images = l.Images[1:]
	}
}
