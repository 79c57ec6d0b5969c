package columns

import (
	"cmp"
	"math"
	"slices"

	"gonum.org/v1/gonum/mathext"

	"github.com/kelvin-ebm/kelvin/internal/data/categorical"
)

// This file has the coordinates of columns that stay discrete, as package categorical describes them.

// withNoise returns coordinate j for a whole number, and log ∂z/∂u. noise is that of [Transform.Forward].
func withNoise(whole float64, noise []float64, j int) (z, logSlope float64) {
	const edge = 1e-9 // keeps the coordinate finite
	r := 0.0
	if noise != nil {
		r = float64(categorical.Noise * mathext.NormalQuantile(min(max(noise[j], edge), 1-edge)))
	}
	return whole + r, -categorical.LogNoise(r)
}

// forwardDiscrete is [Category.Forward] for indicators that stay indicators.
func (c *Category) forwardDiscrete(z, row, noise []float64) (logJacobian float64) {
	has := c.Value(row)
	for value := range c.Order {
		whole := 0.0
		if value == has {
			whole = 1
		}
		var logSlope float64
		z[c.At+value], logSlope = withNoise(whole, noise, c.At+value)
		logJacobian += logSlope
	}
	return logJacobian
}

// levelWidth is the length of the interval that each of Levels stands for in a likelihood.
func (n *Number) levelWidth() float64 { return cmp.Or(n.Step, n.Width, n.Std/1000) }

// Level returns the index of x in Levels, or their number if it is none of them.
func (n *Number) Level(x float64) int {
	if n.Edges != nil {
		return n.bin(x)
	}
	tolerance := n.levelWidth() / 2
	i, exact := slices.BinarySearch(n.Levels, x)
	if !exact && i > 0 && (i == len(n.Levels) || x-n.Levels[i-1] < n.Levels[i]-x) {
		i--
	}
	if math.Abs(x-n.Levels[i]) <= tolerance {
		return i
	}
	return len(n.Levels)
}

// withinLevel is the density of x given its level. Unseen values have Cauchy's distribution, so that a remote one is less likely.
func (n *Number) withinLevel(x float64) float64 {
	switch level := n.Level(x); {
	case level == len(n.Levels):
	case n.Edges != nil:
		_, density := n.inBin(level, x)
		return density
	default:
		return 1 / n.levelWidth()
	}
	first, last := n.Levels[0], n.Levels[len(n.Levels)-1]
	width := last - first + n.Std
	t := (x - (first+last)/2) / width
	return 1 / (math.Pi * width * (1 + float64(t*t)))
}

// Inverse returns the value whose coordinate is z. The few points of an unseen level get the middle one.
func (n *Number) Inverse(z float64) float64 {
	if n.Levels == nil {
		return n.Map.Inverse(z)
	}
	switch level := max(math.Round(z), 0); {
	case !(level < float64(len(n.Levels))):
		return n.Levels[(len(n.Levels)-1)/2]
	case n.Edges != nil:
		return n.fromBin(int(level), z)
	default:
		return n.Levels[int(level)]
	}
}

// forwardLevel is [Number.Forward] with Levels.
func (n *Number) forwardLevel(x float64, noise []float64) (z, slope float64) {
	place := 0.5
	if noise != nil {
		place = noise[n.At]
	}
	if n.Edges != nil {
		x += float64(n.Interval(x) * (place - 0.5))
	}
	level := n.Level(x)
	if n.Edges != nil && level < len(n.Levels) {
		place, _ = n.inBin(level, x)
	}
	z, logSlope := withNoise(float64(level), []float64{place}, 0)
	return z, math.Exp(logSlope) * n.withinLevel(x)
}

// meanWithinLevel is the mean of withinLevel over the interval that x stands for.
func (n *Number) meanWithinLevel(x float64) float64 {
	level, width := n.Level(x), n.Interval(x)
	if n.Edges == nil || level == len(n.Levels) || width < n.Width/1000 {
		return n.withinLevel(x)
	}
	from, _ := n.inBin(level, max(x-width/2, n.Edges[level]))
	to, _ := n.inBin(level, min(x+width/2, n.Edges[level+1]))
	return (to - from) / width
}
