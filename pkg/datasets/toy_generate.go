package datasets

import (
	"math"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"
)

// draws is the source of random numbers for a generator: a stream of a counter, or recorded numbers in tests.
type draws interface {
	Normals(n int) []float64  // standard normal
	Uniforms(n int) []float64 // uniform in [0, 1)
	Perm(n int) []int         // a uniform permutation of 0..n-1
}

type streamDraws struct{ *rng.Stream }

func (s streamDraws) Uniforms(n int) []float64 {
	out := make([]float64, n)
	for i := range out {
		out[i] = s.Float64()
	}
	return out
}

// generate draws n rows [n, dim] of a toy set, and their labels. cfg has its defaults filled in. dim is 2, or for mixtures that of their
// means. Swiss rolls are not yet scaled.
func generate(cfg Config, n int, src draws) (rows []float64, labels []int) {
	return cfg.kind().draw(cfg, n, src)
}

// linspace returns n evenly spaced numbers from lo to hi, both included; the last one is exactly hi.
func linspace(lo, hi float64, n int) []float64 {
	out := make([]float64, n)
	step := 0.0
	if n > 1 {
		step = (hi - lo) / float64(n-1)
	}
	for i := range out {
		if i < n/2 || n == 1 {
			out[i] = lo + float64(step*float64(i))
		} else {
			out[i] = hi - float64(step*float64(n-1-i)) // counted from the nearer end, so that the grid is symmetric in floating point
		}
	}
	return out
}

// balanced returns how many of n points component i of k gets. If n is not a multiple of k, the first components get one more.
func balanced(n, k, i int) int {
	if i < n%k {
		return n/k + 1
	}
	return n / k
}

func addNoise(rows []float64, sigma float64, src draws) {
	for i, z := range src.Normals(len(rows)) {
		rows[i] += float64(sigma * z)
	}
}

// shuffled puts the rows (and labels) in the order of a permutation from src.
func shuffled(rows []float64, labels []int, src draws) ([]float64, []int) {
	out, outLabels := make([]float64, 0, len(rows)), make([]int, 0, len(labels))
	for _, j := range src.Perm(len(labels)) {
		out = append(out, rows[2*j], rows[2*j+1])
		outLabels = append(outLabels, labels[j])
	}
	return out, outLabels
}

func twoMoons(n int, sigma float64, src draws) ([]float64, []int) {
	rows, labels := make([]float64, 0, 2*n), make([]int, n)
	for _, angle := range linspace(0, math.Pi, n/2) {
		sin, cos := math.Sincos(angle)
		rows = append(rows, cos, sin)
	}
	for i, angle := range linspace(0, math.Pi, n-n/2) {
		sin, cos := math.Sincos(angle)
		rows = append(rows, 1-cos, 0.5-sin)
		labels[n/2+i] = 1
	}
	addNoise(rows, sigma, src)
	return rows, labels
}

// ofCentres returns the traits of a mixture of equal Gaussians with the standard deviation std.
func ofCentres(centres func(c Config) [][]float64) Traits {
	return Traits{
		draw: func(c Config, n int, src draws) ([]float64, []int) { return mixture(n, centres(c), *c.Std, src) },
		distribution: func(c Config) *Distribution {
			l := mixtureDistribution(centres(c), *c.Std)
			if std, m := *c.Std, l.Modes; std > 0 {
				l.LogDensity = func(x []float64) float64 { return ringLogDensity(x, m, std) }
				l.entropy = func() float64 { return ringEntropy(m, std) }
			}
			return l
		},
	}
}

func ringCentres(c Config) (out [][]float64) {
	k := *c.Components
	for i := range k {
		sin, cos := math.Sincos(2 * math.Pi * float64(i) / float64(k))
		out = append(out, []float64{*c.Radius * cos, *c.Radius * sin})
	}
	return out
}

func compassCentres(c Config) [][]float64 {
	s, q := *c.Scale, *c.Scale/math.Sqrt2
	return [][]float64{{s, 0}, {-s, 0}, {0, s}, {0, -s}, {q, q}, {q, -q}, {-q, q}, {-q, -q}}
}

func gridCentres(c Config) (out [][]float64) {
	axis := linspace(-*c.RangeLimit, *c.RangeLimit, *c.PerDim)
	for _, x := range axis {
		for _, y := range axis {
			out = append(out, []float64{x, y})
		}
	}
	return out
}

func mixture(n int, centres [][]float64, std float64, src draws) ([]float64, []int) {
	rows, labels := make([]float64, 0, 2*n), make([]int, 0, n)
	for i, c := range centres {
		z := src.Normals(2 * balanced(n, len(centres), i))
		for j := 0; j < len(z); j += 2 {
			rows = append(rows, c[0]+float64(std*z[j]), c[1]+float64(std*z[j+1]))
			labels = append(labels, i)
		}
	}
	return shuffled(rows, labels, src)
}

func swissRoll(n int, sigma, arclength float64, src draws) []float64 {
	rows := make([]float64, 0, 2*n)
	for _, u := range src.Uniforms(n) {
		t := arclength * math.Pi * (1 + 2*u)
		sin, cos := math.Sincos(t)
		rows = append(rows, t*cos, t*sin)
	}
	addNoise(rows, sigma, src)
	return rows
}

// rollScaling subtracts the column means and divides by twice the mean of the columns' standard deviations (n − 1).
func rollScaling(rows []float64) Affine {
	var columns [2][]float64
	for i, v := range rows {
		columns[i%2] = append(columns[i%2], v)
	}
	mx, sx := stat.MeanStdDev(columns[0], nil)
	my, sy := stat.MeanStdDev(columns[1], nil)
	scale := 1 / (sx + sy)
	return Affine{Shift: []float64{mx, my}, Scale: []float64{scale, scale}}
}

func circle(n int, sigma, radius float64, src draws) []float64 {
	rows := make([]float64, 0, 2*n)
	for _, u := range src.Uniforms(n) {
		sin, cos := math.Sincos(2 * math.Pi * u)
		rows = append(rows, radius*cos, radius*sin)
	}
	addNoise(rows, sigma, src)
	return rows
}

func checkerboard(n int, sigma, limit float64, src draws) []float64 {
	rows := make([]float64, 0, 2*n)
	for len(rows) < 2*n {
		u := src.Uniforms(2 * max(1000, n*5/2))
		for i := 0; i < len(u) && len(rows) < 2*n; i += 2 {
			x, y := limit*(2*u[i]-1), limit*(2*u[i+1]-1)
			// math.Mod is −1 for −1, −3 and so on, hence the absolute value. …
			if odd := math.Abs(math.Mod(math.Floor(x)+math.Floor(y), 2)); odd == 1 {
				rows = append(rows, x, y)
			}
		}
	}
	addNoise(rows, sigma, src)
	return rows
}

func pinwheel(cfg Config, n int, src draws) ([]float64, []int) {
	rows, labels := make([]float64, 0, 2*n), make([]int, 0, n)
	k := *cfg.Classes
	for i := range k {
		u := src.Uniforms(balanced(n, k, i))
		z := src.Normals(len(u))
		for j := range u {
			t := math.Sqrt(u[j])
			sin, cos := math.Sincos(2*math.Pi*float64(i)/float64(k) + float64(*cfg.SpiralScale*t) + float64(*cfg.AngularScale*z[j]))
			rows = append(rows, *cfg.RadialScale*t*cos, *cfg.RadialScale*t*sin)
			labels = append(labels, i)
		}
	}
	rows, labels = shuffled(rows, labels, src)
	if *cfg.Noise > 0 {
		addNoise(rows, *cfg.Noise, src)
	}
	return rows, labels
}

// grid returns n points, each near one of the m² grid points in turn. The training set has n = m²; a test set can have any number.
func grid(n, m int, limit, sigma float64, src draws) []float64 {
	axis := linspace(-limit, limit, m)
	rows := make([]float64, 0, 2*n)
	for i := range n {
		cell := i % (m * m)
		rows = append(rows, axis[cell/m], axis[cell%m])
	}
	if sigma > 0 {
		addNoise(rows, sigma, src)
	}
	return rows
}

// shares are the probabilities of the components of a mixture.
func shares(cfg Config) []float64 {
	out := slices.Clone(cfg.Weights)
	if len(out) == 0 {
		out = slices.Repeat([]float64{1}, len(cfg.Means))
	}
	sum := floats.Sum(out)
	for k := range out {
		out[k] /= sum
	}
	return out
}

// weighted draws the component of every row at random, so the number of rows per component varies.
func weighted(n int, means [][]float64, shares []float64, std float64, src draws) ([]float64, []int) {
	below := floats.CumSum(make([]float64, len(shares)), shares)
	dim := len(means[0])
	rows, labels := src.Normals(n*dim), make([]int, n)
	for i, u := range src.Uniforms(n) {
		k := 0
		for k < len(below)-1 && u >= below[k] {
			k++
		}
		labels[i] = k
		for j, m := range means[k] {
			rows[i*dim+j] = m + float64(std*rows[i*dim+j])
		}
	}
	return rows, labels
}

// Generated describes a toy set without drawing it: the numbers in a row, and whether rows have labels. ok is false for files, and for a
// section with faults.
func (c Config) Generated() (dim int, labelled, ok bool) {
	if c.kind().draw == nil || c.Validate() != nil {
		return 0, false, false
	}
	const few = 2 // a swiss roll needs two rows
	rows, labels := generate(c.WithDefaults(), few, streamDraws{rng.New(0, rng.Dataset, 0, 0)})
	return len(rows) / few, labels != nil, true
}

// otherKind returns an addition to the error of a file that could not be read: the kind that the file really has, if that is certain.
func otherKind(cfg Config, path string) string {
	kind, err := KindOf(path)
	table := strings.HasSuffix(strings.TrimSuffix(strings.ToLower(path), ".gz"), ".csv")
	if err != nil || kind == cfg.Dataset || cfg.Dataset == "csv" || kind == "csv" && !table { // the reader of tables says so itself, and any text may be a table
		return ""
	}
	return ": use data.dataset: " + kind + ", or another data.path"
}
