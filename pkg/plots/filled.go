package plots

import (
	"errors"
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/plot"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
)

// FilledColumn is a column of a table in which some cells were filled.
type FilledColumn struct {
	Name         string
	Values       []float64 // [rows]; NaN is not drawn
	Filled       []bool    // [rows]
	Lower, Upper []float64 // [rows], the intervals of filled cells; nil for none
}

// FilledCells draws each column over the numbers of the rows, from 1 on: given cells small, filled ones in the colour of the model, with
// their intervals.
func FilledCells(title, subtitle string, columns ...FilledColumn) (*Figure, error) {
	if len(columns) == 0 {
		return nil, errors.New("plots: filled cells: no column of numbers")
	}
	strips := make([]strip, len(columns))
	for k, c := range columns {
		if n := len(c.Values); len(c.Filled) != n || len(c.Lower) != len(c.Upper) || c.Lower != nil && len(c.Lower) != n {
			return nil, fmt.Errorf("plots: filled cells: %s: %d values, %d marks and %d intervals, want as many", c.Name, n, len(c.Filled), len(c.Lower))
		}
		shown := slices.DeleteFunc(slices.Concat(c.Values, c.Lower, c.Upper), stats.IsNotFinite)
		if len(shown) == 0 {
			shown = []float64{0}
		}
		span, last := spanOf(shown), k == len(columns)-1
		strips[k] = strip{title: c.Name, height: 80, axes: func(th Theme) *plot.Plot {
			p := newAxes(th, map[bool]string{true: "row"}[last], c.Name)
			p.X.Min, p.X.Max, p.Y.Min, p.Y.Max = 0, float64(len(c.Values)+1), span[0], span[1]
			var given, filled []float64
			for i, v := range c.Values {
				row := float64(i + 1)
				if !c.Filled[i] {
					given = append(given, row, v)
					continue
				}
				if filled = append(filled, row, v); c.Lower != nil && !math.IsNaN(v) {
					p.Add(curve(Series{X: []float64{row, row}, Y: []float64{c.Lower[i], c.Upper[i]}}, withAlpha(th.Model, 0.5), 1.2))
				}
			}
			p.Add(cloud(given, th.Data, 1.4), cloud(filled, th.Model, 2.4))
			return p
		}}
	}
	strips[0].keys = func(th Theme) []key { return []key{{"given", th.Data, markDot}, {"filled", th.Model, markDot}} }
	return stack(title, subtitle, temperingWidth, 0, 0, strips...), nil
}
