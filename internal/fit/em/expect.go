package em

import (
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/dense"
)

// This file has the E step. Most components are far from most rows. So a product of all rows with all components only screens the pairs, and
// the near ones are measured again and weighed. No bit depends on the rounding of the screen, which may therefore run on any device.

// A Device returns the squared distances ‖Wₖ(x − mₖ)‖² of rows from K components in the precision of float32, [n·K]. They have means [K][dim]
// and whitenings [K][triangle], the rows of lower triangles one after another. It returns nil to leave the work to the host, and is safe for
// concurrent use.
type Device func(rows dense.Rows, means, whitenings [][]float64) []float32

const (
	// partRows are the work of one goroutine at a time, and stay in its cache.
	partRows = 2048
	// With so few components, a screen takes longer than it saves.
	fewComponents = 2
	// deviceMargin widens the screen of a device, in nats, since it sums in another order.
	deviceMargin = 2
)

func countParts(rows int) int { return (rows + partRows - 1) / partRows }

// expectation has what the parts of an E step share.
type expectation struct {
	*Mixture
	rows      dense.Rows
	distances *dense.Mahalanobis
	terms     *dense.Terms
	table     *dense.Table // of the discrete columns; nil for none

	earlier  []dense.Shares // of each part in the M step before; nil if the rows had no part in it
	onDevice []float32      // the result of the Device; nil if the host screens
}

func (m *Mixture) newExpectation(rows dense.Rows, earlier []dense.Shares) *expectation {
	e := &expectation{Mixture: m, rows: rows, earlier: earlier, distances: m.prepareDistances(m.Means, m.inverse), table: m.tabulateDiscrete()}
	peaks := dense.GaussianPeaks(m.Weights, m.Factors, m.Dim)
	if m.students != nil {
		e.terms = m.students.prepareTerms(peaks, m.Dim)
	} else {
		e.terms = dense.NewGaussianTerms(peaks, m.Tails.Shares, m.Tails.Widths, m.Dim)
	}
	return e
}

func (m *Mixture) prepareDistances(means, whitenings [][]float64) *dense.Mahalanobis {
	return dense.NewMahalanobis(make([]float64, m.Dim), means, func(c int) []float64 { return whitenings[c] })
}

// expectAll finds the responsibilities and the likelihood. earlier has those with which the M step has made m, or is nil.
func (m *Mixture) expectAll(rows dense.Rows, earlier []dense.Shares, sparse bool) {
	cutoff := float64(exactCutoff)
	if sparse {
		cutoff = sparseCutoff
	}
	e := m.newExpectation(rows, earlier)
	e.askDevice()
	m.shortlist, m.age = nil, 0
	if m.students == nil || len(m.Weights) <= 2*refresh {
		e.weigh(cutoff, func(part int) dense.Measured { return e.measure(part, e.screen(part, cutoff)) })
		return
	}
	m.shortlist = make([]dense.Pairs, countParts(rows.Len()))
	wider := cutoff + float64(shortlistReach*math.Sqrt(float64(m.Dim)))
	e.weigh(cutoff, func(part int) dense.Measured {
		pairs := e.measure(part, e.screen(part, wider))
		m.shortlist[part] = e.terms.Select(pairs, wider)
		return pairs
	})
}

// expectAmong is a sparse [Mixture.expectAll] among the shortlist or else the shares of the earlier mixture, of which an M step has made m.
func (m *Mixture) expectAmong(rows dense.Rows, earlier *Mixture) {
	m.shortlist, m.age = earlier.shortlist, earlier.age+1
	e := m.newExpectation(rows, earlier.shares)
	if m.shortlist != nil {
		e.askDevice()
	}
	e.weigh(sparseCutoff, func(part int) dense.Measured {
		switch {
		case m.shortlist == nil:
			return e.measure(part, earlier.shares[part].Pairs)
		case e.onDevice == nil:
			return e.measure(part, m.shortlist[part])
		}
		e.hideUnlisted(part) // Only a device screens all pairs faster than the host measures the listed ones.
		return e.measure(part, e.screen(part, sparseCutoff))
	})
}

// askDevice sets onDevice.
func (e *expectation) askDevice() {
	if e.Device != nil && !e.Diagonal && len(e.Weights) > fewComponents {
		e.onDevice = e.Device(e.rows, e.Means, e.inverse)
	}
}

// hideUnlisted gives the pairs of a part that are not on the shortlist an infinite distance.
func (e *expectation) hideUnlisted(part int) {
	k, listed := len(e.Weights), e.shortlist[part]
	squares := e.onDevice[part*partRows*k : min(len(e.onDevice), (part+1)*partRows*k)]
	kept := slices.Repeat([]float32{float32(math.Inf(1))}, len(squares))
	for c := range k {
		for at, to := listed.Range(c); at < to; at++ {
			i := int(listed.Rows[at])*k + c
			kept[i] = squares[i]
		}
	}
	copy(squares, kept)
}

// weigh sets the responsibilities, the likelihood and the sums of the mixture. measure returns the pairs of a part that may count.
func (e *expectation) weigh(cutoff float64, measure func(part int) dense.Measured) {
	m, n := e.Mixture, e.rows.Len()
	parts := make([]dense.Weighed, countParts(n))
	sideBySide(len(parts), n*len(m.Weights)*m.triangle(), func(part int) {
		parts[part] = e.terms.Weigh(measure(part), cutoff)
	})
	m.rows, m.shares, m.Likelihood, m.sums = n, nil, 0, moments{}
	for _, part := range parts {
		m.shares = append(m.shares, part.Shares)
		m.Likelihood += sum(part.LogDensities) / float64(n)
		m.sums.add(part.WidthSums)
	}
	m.Likelihood += sum(m.logCouplings()) / float64(n)
	if m.students != nil {
		m.students = m.students.fit(m.shares, m.Dim)
	}
}

// screen returns at least the pairs of a part that have a term less than cutoff nats below the largest of their row.
func (e *expectation) screen(part int, cutoff float64) dense.Pairs {
	rows, k := e.rows.Slice(part*partRows, partRows), len(e.Weights)
	if k <= fewComponents || math.IsInf(cutoff, 1) {
		return dense.AllPairs(rows.Len(), k)
	}
	if e.onDevice != nil {
		cutoff += deviceMargin
	}
	block := e.terms.NewBlock()
	defer block.Close()
	sets := make([]uint64, (rows.Len()+dense.BlockRows-1)/dense.BlockRows*k)
	own := e.listOwnRows(part)
	for first := 0; first < rows.Len(); first += dense.BlockRows {
		some, ofBlock := rows.Slice(first, dense.BlockRows), sets[first/dense.BlockRows*k:][:k]
		if e.onDevice != nil {
			block.Load(e.onDevice[(part*partRows+first)*k:][:some.Len()*k])
		} else {
			block.Measure(e.distances, some)
		}
		if e.table != nil {
			block.LookUp(e.table, e.values.codes, part*partRows+first)
		}
		for c := range own {
			own[c].leaveOutOfBlock(block.Squares(c), first)
		}
		block.FindNear(ofBlock, cutoff)
		for c := range own {
			ofBlock[c] |= own[c].inBlock
		}
	}
	return dense.NewPairs(sets, k)
}

// measure computes what the terms of some pairs of a part depend on.
func (e *expectation) measure(part int, pairs dense.Pairs) dense.Measured {
	rows := e.rows.Slice(part*partRows, partRows)
	out := dense.Measured{Pairs: pairs, NumRows: rows.Len(), Squares: e.distances.SquaresOfPairs(rows, pairs), Offsets: make([]float32, len(pairs.Rows))}
	if own := e.listOwnRows(part); own != nil {
		leaveOutOfPairs(own, out)
	}
	if e.table != nil {
		for _, codes := range e.values.codes {
			e.table.AddToPairs(out.Offsets, pairs, codes[part*partRows:])
		}
	}
	return out
}

// findLikeliest returns the component with the largest responsibility for each row.
func (m *Mixture) findLikeliest() []int {
	of, largest := make([]int, m.rows), make([]float32, m.rows)
	for part, shares := range m.shares {
		for c := range m.Weights {
			for at, to := shares.Range(c); at < to; at++ {
				if i := part*partRows + int(shares.Rows[at]); shares.Masses[at] > largest[i] {
					of[i], largest[i] = c, shares.Masses[at]
				}
			}
		}
	}
	return of
}

// assignShares returns the responsibilities under which row i belongs to component of[i] of k.
func assignShares(of []int, k int) (parts []dense.Shares) {
	for part := range slices.Chunk(of, partRows) {
		sets := make([]uint64, (len(part)+dense.BlockRows-1)/dense.BlockRows*k)
		for i, c := range part {
			sets[i/dense.BlockRows*k+c] |= 1 << (i % dense.BlockRows)
		}
		ones := slices.Repeat([]float32{1}, len(part))
		parts = append(parts, dense.Shares{Pairs: dense.NewPairs(sets, k), Masses: ones, Pulls: ones})
	}
	return parts
}

// sum adds in float64, in the same order on every architecture.
func sum[T float32 | float64](v []T) (total float64) {
	for _, x := range v {
		total += float64(x)
	}
	return total
}
