package plots

import (
	"fmt"
	"image"
	"slices"
	"strings"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// MutantMap draws the scores [residue][letter] of all single mutants as a heat map. first is the number of the first residue, a nil row stays
// empty, and wild has the letter of each residue, which gets a dot.
func MutantMap(title, subtitle string, scores [][]float64, first int, letters, wild string) (*Figure, error) {
	all := slices.Concat(scores...)
	if len(all) == 0 || len(wild) != len(scores) || slices.ContainsFunc(scores, func(row []float64) bool { return row != nil && len(row) != len(letters) }) {
		return nil, fmt.Errorf("plots: mutants: %d scores in %d rows, want %d rows of %d", len(all), len(scores), len(wild), len(letters))
	}
	if err := checkFinite("scores", all); err != nil {
		return nil, fmt.Errorf("plots: mutants: %w", err)
	}
	scale := colorScale{lo: slices.Min(all), hi: slices.Max(all), label: "score (nats)"}
	const left, bottom, rowHeight = 40, 34, 12
	beside, height := left+barGap+barWidth+scale.labelWidth(), vg.Length(max(100, rowHeight*len(letters)))
	y := func(letter int) float64 { return float64(len(letters) - 1 - letter) }
	var names plot.ConstantTicks
	for a := range len(letters) {
		names = append(names, plot.Tick{Value: y(a), Label: letters[a : a+1]})
	}
	var dots []float64
	for i, row := range scores {
		if a := strings.IndexByte(letters, wild[i]); row != nil && a >= 0 {
			dots = append(dots, float64(first+i), y(a))
		}
	}
	return newFigure(title, subtitle, nil, func(l layout) page {
		width := l.room(vg.Length(min(1000, max(480, 7*len(scores))))+beside+2*l.margin) - beside
		f := page{width: 2*l.margin + width + beside, height: l.around() + 6 + height + bottom}
		f.draw = func(c draw.Canvas, th Theme) {
			c = draw.Crop(l.header(c, th), 0, 0, 0, -6)
			p := newAxes(th, "residue", "substitution")
			p.X.Min, p.X.Max, p.Y.Min, p.Y.Max = float64(first)-0.5, float64(first+len(scores))-0.5, -0.5, float64(len(letters))-0.5
			p.X.Tick.Marker, p.Y.Tick.Marker = plot.TickerFunc(wholeTicks), names
			p.Add(heatColumns(scores, len(letters), scale, th), cloud(dots, Heat[0], 1.3))
			area := frame(p, c, width, height)
			p.Draw(area)
			scale.bar(c, th, p.DataCanvas(area).Rectangle)
		}
		return f
	}), nil
}

// heatColumns fills the data area with columns of n numbers, the first on top.
func heatColumns(columns [][]float64, n int, scale colorScale, th Theme) drawing {
	return func(c draw.Canvas, _ *plot.Plot) {
		width, height := max(len(columns), th.pixels(c.Size().X)), max(n, th.pixels(c.Size().Y))
		img := image.NewNRGBA(image.Rect(0, 0, width, height))
		for x := range width {
			column := columns[x*len(columns)/width]
			for y := 0; y < height && column != nil; y++ {
				img.SetNRGBA(x, y, scale.at(column[y*n/height]))
			}
		}
		c.DrawImage(c.Rectangle, img)
	}
}

// ContactMap draws pairs of positions [n·2] and their mirror images: the contacts of a structure in grey, and on them the predicted pairs
// that are right and wrong. axis names the positions.
func ContactMap(title, subtitle, axis string, known, right, wrong []float64) (*Figure, error) {
	all := slices.Concat(known, right, wrong)
	if len(all) == 0 || (len(known)|len(right)|len(wrong))%2 != 0 {
		return nil, fmt.Errorf("plots: contacts: %d positions, want some pairs", len(all))
	}
	if err := checkFinite("positions", all); err != nil {
		return nil, fmt.Errorf("plots: contacts: %w", err)
	}
	const side = 420
	span := spanOf(all)
	radius := vg.Length(min(6, max(1.5, side/2/(span[1]-span[0]))))
	mirrored := func(pairs []float64) []float64 {
		out := slices.Concat(pairs, pairs)
		slices.Reverse(out[len(pairs):])
		return out
	}
	return stack(title, subtitle, side+80, 0, 0, strip{height: side, keys: func(th Theme) []key {
		if len(known)+len(wrong) == 0 {
			return []key{{"predicted", th.Data, markDot}}
		}
		return []key{{"in the structure", withAlpha(th.Muted, 0.3), markDot}, {"predicted, right", th.Data, markDot}, {"predicted, wrong", th.Model, markDot}}
	}, axes: func(th Theme) *plot.Plot {
		p := newAxes(th, axis, axis)
		p.X.Min, p.X.Max, p.Y.Min, p.Y.Max = span[0], span[1], span[0], span[1]
		p.X.Tick.Marker, p.Y.Tick.Marker = plot.TickerFunc(wholeTicks), plot.TickerFunc(wholeTicks)
		p.Add(cloud(mirrored(known), withAlpha(th.Muted, 0.3), radius), cloud(mirrored(right), th.Data, radius), cloud(mirrored(wrong), th.Model, radius))
		return p
	}}), nil
}
