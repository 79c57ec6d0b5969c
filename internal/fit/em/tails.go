package em

import (
	"math"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/dense"
)

// Tails has the widths that every component has, relative to its own, and their shares: a scale mixture of at most maxWidths terms.
type Tails struct{ Shares, Widths []float64 }

const maxWidths = 3

// Normal returns the tails of a normal distribution.
func Normal() Tails { return beginnings[0] }

// Heavy returns tails with which a fit is robust: a row far from its component moves it little.
func Heavy() Tails { return beginnings[2] }

// moments has what a maximisation of tails needs: for each width its mass of rows, and their sum of squared distances.
type moments struct{ mass, squares [maxWidths]float64 }

// add adds the [dense.Weighed.WidthSums] of some rows.
func (of *moments) add(sums [][2]float64) {
	for w, own := range sums {
		of.mass[w] += own[0]
		of.squares[w] += own[1]
	}
}

// maximised returns the tails with the largest likelihood. prior counts like one additional row, so that no width disappears.
func (of moments) maximised(prior Tails, dim int) Tails {
	var t Tails
	for w, s := range prior.Widths {
		count := of.mass[w] + prior.Shares[w]
		t.Widths = append(t.Widths, max(narrowestTail, math.Sqrt((of.squares[w]/float64(dim)+float64(prior.Shares[w]*s*s))/count)))
		t.Shares = append(t.Shares, count)
	}
	floats.Scale(1/floats.Sum(t.Shares), t.Shares)
	return t
}

// beginnings has the first tails of a fit, by the number of widths.
var beginnings = []Tails{
	{[]float64{1}, []float64{1}},
	{[]float64{0.9, 0.1}, []float64{1, 2.5}},
	{[]float64{0.6, 0.35, 0.05}, []float64{0.9, 1.4, 4}},
}

// worthIt is the smallest gain for which another width is used, in nats per row, since a width costs time in every chain step of a training.
const worthIt = 0.005

// narrowestTail prevents extremely narrow peaks when rows repeat.
const narrowestTail = 0.5

// Distances describes held-out rows by the components that are near them.
type Distances struct {
	dim   int
	parts []measuredPart
}

type measuredPart struct {
	dense.Measured
	terms     *dense.Terms
	couplings []float64 // see [Mixture.logCouplings]
}

// Distances measures rows [n·Dim] by the components of a Gaussian mixture. If it has heavy tails, which reach at least as far as any that are
// fitted later, it leaves out those that add next to nothing to the density of a row.
func (m *Mixture) Distances(rows []float64) Distances {
	cutoff := float64(heldCutoff)
	if len(m.Tails.Widths) == 1 {
		cutoff = math.Inf(1)
	}
	e, couplings := m.newExpectation(dense.NewRows(rows, m.Dim), nil), m.logCouplings()
	d := Distances{m.Dim, make([]measuredPart, countParts(e.rows.Len()))}
	sideBySide(len(d.parts), e.rows.Len()*len(m.Weights)*m.triangle(), func(part int) {
		own := measuredPart{Measured: e.measure(part, e.screen(part, cutoff)), terms: e.terms}
		if couplings != nil {
			own.couplings = couplings[part*partRows:][:own.NumRows]
		}
		d.parts[part] = own
	})
	return d
}

// heldCutoff is the [sparseCutoff] of held-out rows.
const heldCutoff = 9

// Join returns the distances of all rows of several sets, which have the same dimension.
func Join(sets []Distances) Distances {
	d := Distances{dim: sets[0].dim}
	for _, set := range sets {
		d.parts = append(d.parts, set.parts...)
	}
	return d
}

// BestTails finds the number of widths and their values with the largest likelihood for held-out rows: a covariance that was fitted to few
// rows is too narrow for others, and real tables have outliers. It also returns the mean log density of the rows, in nats.
func (d Distances) BestTails() (best Tails, density float64) {
	density = math.Inf(-1)
	for _, start := range beginnings {
		t, each := d.Fit(start, 1e-4)
		if mean := floats.Sum(each) / float64(len(each)); mean > density+worthIt || best.Shares == nil {
			best, density = t, mean
		}
	}
	return best, density
}

// LogDensity returns the log density of each row with the given tails, in nats.
func (d Distances) LogDensity(t Tails) []float64 {
	_, each := d.fit(t, 0, 0)
	return each
}

// Fit moves the shares and widths of tails by EM, until an iteration gains less than tolerance nats per row. It also returns the log
// density of each row.
func (d Distances) Fit(from Tails, tolerance float64) (t Tails, each []float64) {
	return d.fit(from, tolerance, defaultIterations)
}

func (d Distances) fit(from Tails, tolerance float64, maxIterations int) (t Tails, each []float64) {
	t, before := from, math.Inf(-1)
	for round := 0; ; round++ {
		var sums moments
		each = each[:0]
		for _, part := range d.parts {
			weighed := part.terms.WithWidths(t.Shares, t.Widths, d.dim).Weigh(part.Measured, exactCutoff)
			if part.couplings != nil {
				floats.Add(weighed.LogDensities, part.couplings)
			}
			each = append(each, weighed.LogDensities...)
			sums.add(weighed.WidthSums)
		}
		density := sum(each) / float64(len(each))
		if round == maxIterations || !(density-before >= tolerance) {
			return t, each
		}
		t, before = sums.maximised(from, d.dim), density
	}
}
