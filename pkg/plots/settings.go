package plots

import (
	"errors"
	"fmt"
	"image/color"
	"math"
	"slices"
	"strconv"

	"gonum.org/v1/plot"
)

// Setting is a setting that differed between trainings, with their results.
type Setting struct {
	Name    string
	Values  []string  // one for each training, numbers or words
	Results []float64 // one for each training
	Share   float64   // share of the differences between results that this setting explains, from 0 to 1; NaN if it is not known
}

// Settings draws the results of trainings against each of their settings, a panel for each. Numbers that span more than two decades have a
// logarithmic axis; words are side by side. The axis of the results leaves out the worst tenth if it is far from the others.
func Settings(title, subtitle, result string, of ...Setting) (*Figure, error) {
	if len(of) == 0 {
		return nil, errors.New("plots: settings: none")
	}
	var strips []strip
	for _, s := range of {
		if len(s.Values) != len(s.Results) || len(s.Values) == 0 {
			return nil, fmt.Errorf("plots: settings: %s: %d values and %d results, want as many, and some", s.Name, len(s.Values), len(s.Results))
		}
		if err := checkFinite(s.Name, s.Results); err != nil {
			return nil, fmt.Errorf("plots: settings: %w", err)
		}
		x, names, logarithm := s.axis()
		lo, hi := resultRange(s.Results)
		heading := s.Name
		if !math.IsNaN(s.Share) {
			heading += " decides " + percent(s.Share)
		}
		strips = append(strips, strip{title: heading, height: 110, axes: func(th Theme) *plot.Plot {
			p := newAxes(th, s.Name, result)
			p.X.Min, p.X.Max, p.Y.Min, p.Y.Max = slices.Min(x), slices.Max(x), lo, hi
			switch {
			case names != nil:
				p.X.Min, p.X.Max, p.X.Tick.Marker = -0.5, float64(len(names))-0.5, names
			case p.X.Min == p.X.Max:
				p.X.Min, p.X.Max = p.X.Min-0.5, p.X.Max+0.5
			case logarithm:
				p.X.Min, p.X.Max = p.X.Min/1.2, p.X.Max*1.2
				logarithmic(&p.X)
			default:
				pad := 0.04 * (p.X.Max - p.X.Min)
				p.X.Min, p.X.Max = p.X.Min-pad, p.X.Max+pad
				if !slices.ContainsFunc(x, func(v float64) bool { return v != math.Trunc(v) }) {
					p.X.Tick.Marker = plot.TickerFunc(wholeTicks)
				}
			}
			var inX, inY []float64
			for i, y := range s.Results {
				if y <= hi {
					inX, inY = append(inX, x[i]), append(inY, y)
				}
			}
			p.Add(dots(inX, inY, func(int) color.Color { return withAlpha(th.Series[0], 0.75) }, 2.6), edges(th))
			return p
		}})
	}
	return stack(title, subtitle, temperingWidth, 0, 0, strips...), nil
}

// axis returns the positions of the values: numbers as they are, words in their order.
func (s Setting) axis() (x []float64, names plot.ConstantTicks, logarithm bool) {
	x = make([]float64, len(s.Values))
	for i, text := range s.Values {
		v, err := strconv.ParseFloat(text, 64)
		if err != nil || math.IsInf(v, 0) || math.IsNaN(v) {
			words := slices.Compact(slices.Sorted(slices.Values(s.Values)))
			for i, text := range s.Values {
				at, _ := slices.BinarySearch(words, text)
				x[i] = float64(at)
			}
			for at, word := range words {
				if word == "" {
					word = "–"
				}
				names = append(names, plot.Tick{Value: float64(at), Label: word})
			}
			return x, names, false
		}
		x[i] = v
	}
	minValue := slices.Min(x)
	return x, nil, minValue > 0 && slices.Max(x) > 30*minValue
}

// resultRange returns the range of an axis that shows the better results, or all.
func resultRange(results []float64) (lo, hi float64) {
	all := slices.Sorted(slices.Values(results))
	lo, hi = all[0], all[len(all)-1]
	if upperDecile := all[(len(all)-1)*9/10]; hi-lo > 5*(upperDecile-lo) && upperDecile > lo {
		hi = lo + 1.3*(upperDecile-lo)
	}
	pad := 0.06 * (hi - lo)
	if pad == 0 {
		pad = max(1e-3, 0.1*math.Abs(hi))
	}
	return lo - pad, hi + pad
}
