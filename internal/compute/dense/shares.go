package dense

import (
	"math"
	"math/bits"

	"github.com/kelvin-ebm/kelvin/internal/compute/lanes"
)

// This file computes the responsibilities of a mixture for some pairs of a row and a component. Most other pairs have none worth computing.

// Pairs has some rows for each of K components.
type Pairs struct {
	Starts []int32 // [K+1], where the rows of each component begin, and their end
	Rows   []int32 // ascending within a component
}

// NewPairs returns the pairs in the sets of [Block.FindNear] for successive blocks, [blocks·K].
func NewPairs(sets []uint64, components int) Pairs {
	count := 0
	for _, set := range sets {
		count += bits.OnesCount64(set)
	}
	p := Pairs{Starts: make([]int32, components+1), Rows: make([]int32, 0, count)}
	for k := range components {
		for block := range len(sets) / components {
			for set := sets[block*components+k]; set != 0; set &= set - 1 {
				p.Rows = append(p.Rows, int32(block*BlockRows+bits.TrailingZeros64(set)))
			}
		}
		p.Starts[k+1] = int32(len(p.Rows))
	}
	return p
}

// AllPairs returns every pair of so many rows and components.
func AllPairs(rows, components int) Pairs {
	p := Pairs{Starts: make([]int32, components+1), Rows: make([]int32, 0, rows*components)}
	for k := range components {
		for i := range int32(rows) {
			p.Rows = append(p.Rows, i)
		}
		p.Starts[k+1] = int32(len(p.Rows))
	}
	return p
}

// Range returns where the pairs of component k begin and end.
func (p Pairs) Range(k int) (from, to int) { return int(p.Starts[k]), int(p.Starts[k+1]) }

// Measured are pairs with what their terms depend on.
type Measured struct {
	Pairs
	NumRows int       // each of which has a pair
	Squares []float32 // of each pair, the result of [Mahalanobis.SquaresOfPairs]
	Offsets []float32 // of each pair, added to the logarithms of its terms
}

// Shares are pairs with their responsibilities.
type Shares struct {
	Pairs
	Squares []float32
	Masses  []float32 // the responsibility of the component for the row
	// Pulls are the masses with each part divided by the square of its width: the weight of the row in the mean and the covariance of a
	// Gaussian component.
	Pulls []float32
}

// Weighed is the result of an E step.
type Weighed struct {
	Shares
	LogDensities []float64 // of each row
	// WidthSums has for each width of Gaussian components the sum of its responsibilities, and that of these times the squared distances.
	WidthSums [][2]float64
}

// Weigh makes the E step for some pairs. It leaves out those whose terms are all cutoff nats or more below the largest of their row, and no
// bit of the result depends on whether they were given.
func (t *Terms) Weigh(m Measured, cutoff float64) Weighed {
	const stripPairs = 512 // whose arrays stay in the first-level cache
	memory := takeScratch()
	defer scratches.Put(memory)
	c := &memory.calculator
	shares, tops, gaps := t.selectPairs(m, float32(cutoff), memory)
	n, size := len(shares.Rows), padded(len(shares.Rows))
	masses, pulls := aligned(size), aligned(size)
	terms := grow(&memory.terms, t.widths()*size)
	for from := 0; from < n; from += stripPairs {
		c.shape(1, min(stripPairs, n-from))
		mass, pull := masses[from:], pulls[from:]
		if t.rates != nil {
			c.apply(lanes.Exp, mass, c.whole(gaps[from:]))
			continue
		}
		for w := range t.widths() {
			own := terms[w*size+from:]
			t.decay(c, own, shares.Squares[from:], w)
			c.apply(lanes.Add, own, c.whole(own), c.whole(gaps[from:]))
			exponentiate(c, own)
			c.apply(lanes.Add, mass, c.whole(mass), c.whole(own))
			c.apply(lanes.MulAdd, pull, c.whole(own), constant(t.precisions[w*lanes.Lanes:]), c.whole(pull))
		}
	}

	sums, factors := grow(&memory.squares, padded(m.NumRows)), grow(&memory.panels, 2*size)
	clear(sums[:m.NumRows])
	for at, row := range shares.Rows {
		sums[row] += masses[at]
	}
	for at, row := range shares.Rows {
		factors[at] = 1 / sums[row]
	}
	clear(factors[n:size])
	shares.Masses, shares.Pulls = masses[:n], pulls[:n]
	out := Weighed{Shares: shares, LogDensities: make([]float64, m.NumRows)}
	c.shape(1, m.NumRows)
	c.apply(lanes.Log, sums, c.whole(sums))
	for i, top := range tops {
		out.LogDensities[i] = t.highest + float64(top) + float64(sums[i])
	}
	if n == 0 { // No distance is a number.
		return out
	}
	c.shape(1, n)
	c.apply(lanes.Mul, masses, c.whole(masses), c.whole(factors))
	if t.rates == nil {
		c.apply(lanes.Mul, pulls, c.whole(pulls), c.whole(factors))
		c.apply(lanes.Mul, factors[size:], c.whole(shares.Squares), c.whole(factors))
		c.sumProducts(gaps, grow(&memory.result, 2*t.widths()*lanes.Lanes), c.whole(terms), t.widths(), c.whole(factors), 2)
		for w := range t.widths() {
			out.WidthSums = append(out.WidthSums, [2]float64{float64(gaps[2*w]), float64(gaps[2*w+1])})
		}
	}
	return out
}

// Select returns the pairs that [Terms.Weigh] would keep.
func (t *Terms) Select(m Measured, cutoff float64) Pairs {
	memory := takeScratch()
	defer scratches.Put(memory)
	kept, _, _ := t.selectPairs(m, float32(cutoff), memory)
	return kept.Pairs
}

// selectPairs returns the pairs that count, and the logarithm of the largest term of each row. gaps has what to add to the [Terms.decay] of a
// Gaussian pair for its terms relative to that, and these themselves for Student components. tops and gaps are in the memory.
func (t *Terms) selectPairs(m Measured, cutoff float32, memory *scratch) (kept Shares, tops, gaps []float32) {
	c := &memory.calculator
	size := padded(len(m.Rows))
	decays, best := grow(&memory.result, size), grow(&memory.panels, size)
	tops, gaps = grow(&memory.tops, m.NumRows)[:m.NumRows], grow(&memory.offsets, size)
	c.shape(1, len(m.Rows))
	switch {
	case len(m.Rows) == 0:
	case t.rates == nil:
		t.leastDecay(c, decays, best, m.Squares)
	default:
		for k := range t.components() {
			from, to := m.Range(k)
			for at, square := range m.Squares[from:to] {
				decays[from+at] = square * t.rates[k*lanes.Lanes]
			}
		}
		c.apply(lanes.Log1p, decays, c.whole(decays))
	}
	for i := range tops {
		tops[i] = float32(math.Inf(-1))
	}
	for k := range t.components() {
		peak, exponent := t.peaks[k*lanes.Lanes], float32(1)
		if t.rates != nil {
			exponent = t.exponents[k*lanes.Lanes]
		}
		from, to := m.Range(k)
		rows := m.Rows[from:to]
		offsets, decays, best := m.Offsets[from:][:len(rows)], decays[from:][:len(rows)], best[from:][:len(rows)]
		for at, row := range rows {
			best[at] = peak + offsets[at] + float32(exponent*decays[at])
			tops[row] = max(tops[row], best[at])
		}
	}
	if t.rates != nil {
		clear(decays[:len(m.Rows)])
	}
	starts, rows, squares, n := make([]int32, len(m.Starts)), make([]int32, size), aligned(size), 0
	for k := range t.components() {
		from, to := m.Range(k)
		for at := from; at < to; at++ {
			row := m.Rows[at]
			gap := best[at] - tops[row] // exactly 0 for the largest term, however far the row is
			rows[n], squares[n], gaps[n] = row, m.Squares[at], gap-decays[at]
			counts := 0
			if gap > -cutoff {
				counts = 1
			}
			n += counts
		}
		starts[k+1] = int32(n)
	}
	for at := n; at < padded(n); at++ {
		squares[at], gaps[at] = 0, -math.MaxFloat32
	}
	return Shares{Pairs: Pairs{starts, rows[:n]}, Squares: squares[:n]}, tops, gaps
}
