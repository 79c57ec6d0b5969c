// Package diagnostics measures how good a trained energy is: its exact negative log-likelihood in one and two dimensions,
// and, in any dimension, how far samples are from data (maximum mean discrepancy, sliced Wasserstein distance, Fréchet
// distance), which modes they reach, and whether a classifier finds the class that they should show. For the chains
// behind the samples, it estimates the effective number of draws and checks whether the chains agree. For importance
// weights, it checks whether the tail is reliable.
//
//	nll, err := diagnostics.NLL2D(energies, test.Rows, diagnostics.Quadrature{})
//	if err != nil {
//		return err // such as: the energy does not grow outwards
//	}
//	fmt.Printf("%.4f ± %.4f nats, log Z %.4f\n", nll.NLL, nll.StdErr, nll.LogZ)
//	mmd, err := diagnostics.MMD2(samples, test.Rows, 2, diagnostics.MMDOptions{Seed: 7})
//	w, err := diagnostics.SlicedWasserstein(samples, test.Rows, 2, diagnostics.SlicedOptions{Seed: 7})
//	modes, err := diagnostics.Coverage(samples, distribution.Modes, distribution.ModeWeights, distribution.ModeRadius)
//	c, err := diagnostics.TrainClassifier(images, labels, 64, 10, diagnostics.ClassifierOptions{Seed: 7})
//	accuracy, err := c.Accuracy(sampledImages, askedLabels)
//	draws, err := diagnostics.ESS(energiesOfChains)
//	rhat, err := diagnostics.SplitRHat(energiesOfChains) // above 1.01 they have not mixed
//
// All functions are deterministic: random choices depend only on a seed.
package diagnostics

import (
	"errors"
	"fmt"
	"math"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"
)

// Energies evaluates an energy at points [n, dim], row-major, and returns n numbers.
type Energies func(points []float64) ([]float64, error)

// Quadrature has the settings for integrating exp(−E). The zero value has the defaults.
type Quadrature struct {
	// Lo and Hi are the corners of the first box, [dim] each. Nil: the rows' own box, half its longest side wider on
	// every side. The box grows on sides where exp(−E) has mass at its rim.
	Lo, Hi []float64
	// Fixed keeps the first box and treats the density as zero outside. The result then depends on the box, but also exists for energies
	// that do not grow outwards.
	Fixed bool
	// Tolerance is how much log Z may change when the resolution doubles; 1e-4 nats by default.
	Tolerance float64
	// Rim is the share of the mass allowed in the outer sixteenth of the box on each side, and in each ring further out
	// that is probed; 1e-6 by default.
	Rim float64
	// MaxPoints is the largest grid, in cells; 2²⁴ by default.
	MaxPoints int
	// Batch is the number of points in every call of Energies; 8192 by default. The last call is padded with copies of a point, so that a
	// compiled graph needs only one shape.
	Batch int
}

// NLL is a negative log-likelihood with its parts.
type NLL struct {
	NLL    float64 // mean E(row) + log Z, in nats
	StdErr float64 // standard error of the mean over the rows
	LogZ   float64 // log ∫ exp(−E)
	// LogZError is the difference between log Z and its value with every second point along each axis. For a smooth energy, the true error
	// is much smaller.
	LogZError float64
	Rim       float64   // the largest share of the mass in the outer sixteenth at a side of the box
	Rows      int       // number of rows
	Lo, Hi    []float64 // the box integrated over, [dim] each
	Nodes     []int     // grid points along each axis, [dim]
	Points    int       // total number of evaluated points, without padding
}

// ErrNotIntegrable is returned if exp(−E) seems to have no finite integral.
var ErrNotIntegrable = errors.New("the energy is not integrable, or grows too slowly")

const (
	maxGrowth = 64   // largest growth of the box, relative to the first one
	furthest  = 1024 // the outermost ring probed, in radii of the box
	angles    = 512  // points per ring
)

// NLL2D is the exact negative log-likelihood of rows [n, 2] under the density exp(−E)/Z, with Z by quadrature.
//
// Z is the trapezoidal sum over a box: for a smooth density that decays inside the box, the error decreases faster than any power of the
// spacing. The box grows until there is almost no mass at its rim. Then rings up to 1024 times as far out are probed, in case the energy
// decreases again there, as that of a network without a base can. Then the resolution doubles until every second point gives the same log
// Z. It returns an error with the location if the energy cannot be integrated, or is NaN or −Inf; +Inf is a density of zero. As with any
// quadrature, an isolated peak much smaller than a 256th of the first box can be missed.
func NLL2D(energies Energies, rows []float64, q Quadrature) (NLL, error) {
	return nll(energies, rows, 2, q)
}

// NLL1D is NLL2D on the line: rows are [n].
func NLL1D(energies Energies, rows []float64, q Quadrature) (NLL, error) {
	return nll(energies, rows, 1, q)
}

func nll(energies Energies, rows []float64, dim int, q Quadrature) (NLL, error) {
	fail := func(err error) (NLL, error) { return NLL{}, fmt.Errorf("diagnostics: nll in %d-d: %w", dim, err) }
	if err := checkRows("rows", rows, dim, 1); err != nil {
		return fail(err)
	}
	if q.Tolerance == 0 {
		q.Tolerance = 1e-4
	}
	if q.Rim == 0 {
		q.Rim = 1e-6
	}
	if q.MaxPoints == 0 {
		q.MaxPoints = 1 << 24
	}
	if q.Batch == 0 {
		q.Batch = 1 << 13
	}
	if !(q.Tolerance > 0 && q.Rim > 0 && q.Rim < 1 && q.MaxPoints > 0 && q.Batch > 0) {
		return fail(fmt.Errorf("quadrature %+v, want positive numbers and a rim below 1", q))
	}
	g, err := newGrid(energies, rows, dim, q)
	if err != nil {
		return fail(err)
	}
	if err := g.integrate(); err != nil {
		return fail(err)
	}
	var rowEnergies []float64
	if err := g.evaluate(len(rows)/dim, func(i int, x []float64) { copy(x, rows[i*dim:(i+1)*dim]) },
		func(_ int, _ []float64, e float64) { rowEnergies = append(rowEnergies, e) }); err != nil {
		return fail(err)
	}
	n := float64(len(rowEnergies))
	mean, sd := stat.MeanStdDev(rowEnergies, nil)
	if n == 1 {
		sd = math.NaN() // not known for a single row
	}
	if math.IsInf(mean, 1) {
		return fail(errors.New("the energy is +Inf at one of the rows, want a density above zero wherever there are data"))
	}
	return NLL{NLL: mean + g.logZ, StdErr: sd / math.Sqrt(n), LogZ: g.logZ, LogZError: g.moved, Rim: g.rim, Rows: len(rowEnergies),
		Lo: g.lo, Hi: g.hi, Nodes: g.nodes(g.level), Points: g.points}, nil
}

// sum returns log ∫ exp(−E) by the trapezoidal rule, the same with every second point along each axis, and the shares of the mass in the
// outer sixteenth at each side of the box, [lower, upper] for each axis.
func (g *grid) sum(nodes []int) (logZ, half float64, rim []float64, err error) {
	step := make([]float64, g.dim)
	volume := 1.0
	for a := range step {
		step[a] = (g.hi[a] - g.lo[a]) / float64(nodes[a]-1)
		volume *= step[a]
	}
	top, total, second, strips := math.Inf(-1), 0.0, 0.0, make([]float64, 2*g.dim)
	index := func(i int, at []int) {
		for a := g.dim - 1; a >= 0; a-- {
			at[a], i = i%nodes[a], i/nodes[a]
		}
	}
	at := make([]int, g.dim)
	err = g.evaluate(product(nodes), func(i int, x []float64) {
		index(i, at)
		for a, k := range at {
			x[a] = g.lo[a] + step[a]*float64(k)
		}
	}, func(i int, _ []float64, e float64) {
		if -e > top { // keep the sums relative to the largest term
			shrink := math.Exp(top + e)
			total *= shrink
			second *= shrink
			floats.Scale(shrink, strips)
			top = -e
		}
		if math.IsInf(e, 1) {
			return
		}
		w := math.Exp(-e - top)
		index(i, at)
		even := true
		for a, k := range at {
			if k == 0 || k == nodes[a]-1 {
				w /= 2
			}
			even = even && k%2 == 0
		}
		total += w
		if even {
			second += w
		}
		for a, k := range at {
			// The strip's inner edge, like every end of a trapezoidal sum, counts half.
			edge, far := (nodes[a]-1)/16, nodes[a]-1-k
			switch {
			case k < edge:
				strips[2*a] += w
			case k == edge:
				strips[2*a] += w / 2
			case far < edge:
				strips[2*a+1] += w
			case far == edge:
				strips[2*a+1] += w / 2
			}
		}
	})
	floats.Scale(1/total, strips)
	return top + math.Log(total*volume), top + math.Log(second*volume*float64(int(1)<<g.dim)), strips, err
}

// checkRows refuses a table that is not [n, dim] with finite numbers and at least the given number of rows.
func checkRows(name string, rows []float64, dim, minRows int) error {
	if dim < 1 || len(rows)%dim != 0 {
		return fmt.Errorf("%s: %d numbers, want a multiple of the dimension %d", name, len(rows), dim)
	}
	if len(rows)/dim < minRows {
		return fmt.Errorf("%s: %d of them, want at least %d", name, len(rows)/dim, minRows)
	}
	for i, v := range rows {
		if math.IsNaN(v) || math.IsInf(v, 0) {
			return fmt.Errorf("%s: row %d, column %d is %g, want finite numbers", name, i/dim, i%dim, v)
		}
	}
	return nil
}
