package em

import (
	"math"

	"gonum.org/v1/gonum/floats"
)

// Tails has the widths that every component has, relative to its own, and their shares: a scale mixture of at most maxWidths terms.
type Tails struct{ Shares, Widths []float64 }

const maxWidths = 3

// Normal returns the tails of a normal distribution.
func Normal() Tails { return beginnings[0] }

// Heavy returns tails with which a fit is robust: a row far from its component moves it little.
func Heavy() Tails { return beginnings[2] }

// logs returns the logarithm of each term's share, divided by its volume.
func (t Tails) logs(dim int) (out [maxWidths]float64) {
	for w, s := range t.Widths {
		out[w] = math.Log(t.Shares[w]) - float64(float64(dim)*math.Log(s))
	}
	return out
}

// moments has what a maximisation of tails needs: for each width its mass of rows, and their sum of squared distances.
type moments struct{ mass, squares [maxWidths]float64 }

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

// Distances describes held-out rows by the components that are nearest to them, Each for every row.
type Distances struct {
	Dim, Each int
	Squares   []float64 // [n·Each], squared Mahalanobis distances
	Scales    []float64 // [n·Each], log density at the component's mean, including its weight; −Inf pads a row with fewer components
}

// Distances measures rows [n·Dim] by the given number of components: for each row those that contribute most to its density.
func (m *Mixture) Distances(rows []float64, each int) Distances {
	dim, k := m.Dim, len(m.Weights)
	d := Distances{Dim: dim, Each: each}
	logs, apart := m.Tails.logs(dim), make([]float64, dim)
	squares, best, order := make([]float64, k), make([]float64, k), make([]int, k)
	buffer := make([]float64, k)
	known := m.squaresByProducts(rows)
	for r := range len(rows) / dim {
		row, scales := rows[r*dim:][:dim], m.scalesAt(r, buffer)
		for c := range k {
			if known != nil {
				squares[c] = float64(known[r*k+c])
			} else {
				squares[c] = m.square(c, row, apart, math.Inf(1))
			}
			best[c], order[c] = math.Inf(-1), c
			for w, s := range m.Tails.Widths {
				best[c] = max(best[c], scales[c]+logs[w]-squares[c]/(2*s*s))
			}
		}
		for i := range each {
			if i >= k {
				d.Squares, d.Scales = append(d.Squares, 0), append(d.Scales, math.Inf(-1))
				continue
			}
			for j := i + 1; each < k && j < k; j++ { // selection of the best ones
				if best[order[j]] > best[order[i]] {
					order[i], order[j] = order[j], order[i]
				}
			}
			d.Squares, d.Scales = append(d.Squares, squares[order[i]]), append(d.Scales, scales[order[i]])
		}
	}
	return d
}

// Join returns the distances of all rows of several parts, which have the same Dim and Each.
func Join(parts []Distances) Distances {
	d := Distances{Dim: parts[0].Dim, Each: parts[0].Each}
	for _, part := range parts {
		d.Squares, d.Scales = append(d.Squares, part.Squares...), append(d.Scales, part.Scales...)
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
	k, j := d.Each, len(from.Widths)
	terms, before := make([]float64, k*j), math.Inf(-1)
	t, each = from, make([]float64, len(d.Squares)/k)
	for round := 0; ; round++ {
		var sums moments
		logs, density := t.logs(d.Dim), 0.0
		for i := range each {
			for c := range k {
				for w, s := range t.Widths {
					terms[c*j+w] = d.Scales[i*k+c] + logs[w] - d.Squares[i*k+c]/(2*s*s)
				}
			}
			each[i] = normalise(terms, exactCutoff)
			density += each[i] / float64(len(each))
			for c := range k {
				for w := range j {
					sums.mass[w] += terms[c*j+w]
					sums.squares[w] += float64(terms[c*j+w] * d.Squares[i*k+c])
				}
			}
		}
		if round == maxIterations || !(density-before >= tolerance) {
			return t, each
		}
		t, before = sums.maximised(from, d.Dim), density
	}
}
