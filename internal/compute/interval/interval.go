// Package interval has the range of one coordinate, and the normal distribution within it.
package interval

import (
	"cmp"
	"fmt"
	"math"
	"strconv"
	"strings"
)

// singleRounding is the relative error of a number that was stored in float32.
const singleRounding = 2.4e-7

// Interval is the range of one coordinate. An end may be infinite, unless the two are the same point.
type Interval struct {
	Lo, Hi   float64
	Periodic bool
}

// Free is the interval of a coordinate without bounds.
func Free() Interval { return Interval{Lo: math.Inf(-1), Hi: math.Inf(1)} }

// ParseInterval reads low..high, of which either may be missing. An error begins with what is wanted.
func ParseInterval(text string) (in Interval, err error) {
	lo, hi, found := strings.Cut(text, "..")
	in.Lo, err = strconv.ParseFloat(cmp.Or(strings.TrimSpace(lo), "-Inf"), 64)
	if err == nil {
		in.Hi, err = strconv.ParseFloat(cmp.Or(strings.TrimSpace(hi), "Inf"), 64)
	}
	if err != nil || !found || !(in.Lo < in.Hi) {
		return in, fmt.Errorf("want low..high with the lower end first, such as %q or %q", "0..1", "rent=0..")
	}
	return in, nil
}

// Closed reports whether both ends are finite.
func (in Interval) Closed() bool { return !math.IsInf(in.Width(), 1) }

// Width is infinite unless the interval is closed.
func (in Interval) Width() float64 { return in.Hi - in.Lo }

// Contains allows for the rounding of v, and of the ends, to float32. It is false for NaN.
func (in Interval) Contains(v float64) bool {
	slack := singleRounding * math.Abs(v)
	if in.Closed() {
		slack = singleRounding * max(math.Abs(in.Lo), math.Abs(in.Hi))
	}
	return v >= in.Lo-slack && v <= in.Hi+slack
}

// Wrap moves v into a periodic interval by a multiple of its width. Other intervals leave it as it is.
func (in Interval) Wrap(v float64) float64 {
	if !in.Periodic || v >= in.Lo && v <= in.Hi {
		return v
	}
	return in.Lo + Modulo(v-in.Lo, in.Width())
}

// Fold wraps v, or mirrors it at the ends until it is inside.
func (in Interval) Fold(v float64) float64 {
	switch {
	case in.Periodic || v >= in.Lo && v <= in.Hi:
		return in.Wrap(v)
	case in.Closed():
		return in.Hi - math.Abs(Modulo(v-in.Lo, 2*in.Width())-in.Width())
	case v < in.Lo:
		return in.Lo + (in.Lo - v)
	}
	return in.Hi - (v - in.Hi)
}

// Modulo is in [0, period].
func Modulo(v, period float64) float64 {
	if v = math.Mod(v, period); v < 0 {
		return v + period
	}
	return v
}

// Unwrapped returns weighted draws of a periodic interval, each moved by whole periods to lie around their circular mean. Other intervals
// return draws itself.
func (in Interval) Unwrapped(draws, weights []float64) []float64 {
	if !in.Periodic {
		return draws
	}
	radius := in.Width() / (2 * math.Pi)
	var sin, cos float64
	for i, v := range draws {
		sin += weights[i] * math.Sin((v-in.Lo)/radius)
		cos += weights[i] * math.Cos((v-in.Lo)/radius)
	}
	mean := in.Wrap(in.Lo + radius*math.Atan2(sin, cos))
	around := Interval{mean - in.Width()/2, mean + in.Width()/2, true}
	out := make([]float64, len(draws))
	for i, v := range draws {
		out[i] = around.Wrap(v)
	}
	return out
}

// Walls returns the ends at which an interval reflects.
func (in Interval) Walls() Interval {
	if in.Periodic {
		return Free()
	}
	return in
}
