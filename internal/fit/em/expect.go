package em

import (
	"math"

	"gonum.org/v1/gonum/floats"
)

// This file has the E step. Most components are far from most rows, so a distance is abandoned as soon as its term is certain to count as 0.
// That changes no result.

// square returns the squared Mahalanobis distance of a row from component c, or a part of it that is above limit. apart is memory for Dim numbers.
func (m *Mixture) square(c int, row, apart []float64, limit float64) (sum float64) {
	mean, inverse := m.Means[c][:len(apart)], m.inverse[c]
	for j, v := range row[:len(apart)] {
		apart[j] = v - mean[j]
		z := 0.0
		switch {
		case m.Diagonal:
			z = inverse[j] * apart[j]
		case j >= vectors:
			z, inverse = floats.Dot(inverse[:j+1], apart[:j+1]), inverse[j+1:]
		default:
			line := inverse[:j+1]
			for l, v := range apart[:len(line)] {
				z += float64(line[l] * v)
			}
			inverse = inverse[j+1:]
		}
		if sum += float64(z * z); sum > limit {
			break
		}
	}
	return sum
}

// expectAll finds the responsibilities and the likelihood. earlier, which may be nil, has responsibilities that say where to look first.
func (m *Mixture) expectAll(rows []float64, earlier [][]share, sparse bool) {
	cutoff := float64(exactCutoff)
	if sparse {
		cutoff = sparseCutoff
	}
	squares := m.squaresByProducts(rows)
	m.expect(rows, cutoff, func(e *expectation, i int, row []float64) {
		if squares != nil {
			e.known = squares[i*len(m.Weights):]
		}
		if earlier != nil {
			e.earlier = earlier[i]
		}
		scales := m.scalesAt(i, e.buffer)
		if c := likeliest(earlier, i); c < len(scales) {
			e.try(c, scales[c], row)
			e.forget() // it keeps its place in the sums
		}
		if m.students != nil && squares != nil {
			e.tryStudents(scales, row)
			return
		}
		for c, scale := range scales {
			if scale+e.peak >= e.floor {
				e.try(c, scale, row)
			}
		}
	})
}

// likeliest returns the component with the largest responsibility for row i; 0 if there are none.
func likeliest(shares [][]share, i int) int {
	var best share
	if shares == nil {
		return 0
	}
	for _, s := range shares[i] {
		if s.mass > best.mass {
			best = s
		}
	}
	return int(best.of)
}

// expectAmong is a sparse [Mixture.expectAll] in which a row only gets the components that it has in among.
func (m *Mixture) expectAmong(rows []float64, among [][]share) {
	m.expect(rows, sparseCutoff, func(e *expectation, i int, row []float64) {
		e.listed, e.earlier = e.listed[:0], among[i]
		for _, s := range among[i] {
			e.listed = append(e.listed, int(s.of))
		}
		for at, scale := range m.scalesOf(i, e.listed, e.buffer) {
			e.try(e.listed[at], scale, row)
		}
	})
}

// expect makes an E step. tryAll calls [expectation.try] for the candidates of row i.
func (m *Mixture) expect(rows []float64, cutoff float64, tryAll func(e *expectation, i int, row []float64)) {
	n := len(rows) / m.Dim
	var all [parts]*expectation
	m.shares = make([][]share, n)
	inParts(n, n*len(m.Weights)*m.triangle(), func(part, from, to int) {
		e := m.newExpectation(cutoff)
		for i := from; i < to; i++ {
			e.forget()
			e.floor = math.Inf(-1)
			tryAll(e, i, rows[i*m.Dim:])
			m.shares[i] = e.finishRow(to - i)
		}
		all[part] = e
	})
	m.Likelihood, m.sums = 0, moments{}
	for _, e := range all {
		m.Likelihood += e.density / float64(n)
		floats.Add(m.sums.mass[:], e.sums.mass[:])
		floats.Add(m.sums.squares[:], e.sums.squares[:])
	}
	if m.students != nil {
		m.students = m.students.fit(m.shares, m.Dim)
	}
}

// expectation is the E step of one goroutine.
type expectation struct {
	of               *Mixture
	cutoff           float64
	logs, precisions []float64 // of each width
	reaches          []float64 // 2/precision
	peak             float64   // the largest of logs

	// Of the current row: the components that may count, their squared distances and their terms, [components·widths].
	components     []int
	squares, terms []float64
	known          []float32 // its squared distances from all components; nil if they are computed as needed
	earlier        []share   // its responsibilities in the M step before; nil if it had no part in that
	floor          float64   // a term below it counts as 0

	sums    moments
	density float64 // sum of the rows' log densities

	apart, buffer []float64
	listed        []int
	memory        []share
}

func (m *Mixture) newExpectation(cutoff float64) *expectation {
	logs := m.Tails.logs(m.Dim)
	e := &expectation{of: m, cutoff: cutoff, logs: logs[:len(m.Tails.Widths)], apart: make([]float64, m.Dim), buffer: make([]float64, len(m.Weights))}
	for _, s := range m.Tails.Widths {
		e.precisions, e.reaches = append(e.precisions, 1/(s*s)), append(e.reaches, 2*s*s)
	}
	e.peak = floats.Max(e.logs)
	if m.students != nil {
		e.peak = math.Inf(1)
	}
	return e
}

// forget removes the components of the current row, but keeps its floor.
func (e *expectation) forget() {
	e.components, e.squares, e.terms = e.components[:0], e.squares[:0], e.terms[:0]
}

// try adds component c, whose log density at its mean is scale, to the current row, unless all its terms are below the floor.
func (e *expectation) try(c int, scale float64, row []float64) {
	const margin = 1e-9 // relative, for the rounding of the limit
	if e.of.students != nil {
		e.tryStudent(c, scale, row)
		return
	}
	limit := 0.0
	for w, reach := range e.reaches {
		if l := (scale + e.logs[w] - e.floor) * reach; l > limit {
			limit = l
		}
	}
	var square float64
	if e.known != nil {
		square = float64(e.known[c])
	} else {
		square = e.of.square(c, row, e.apart, limit)
	}
	if square > limit {
		return
	}
	e.components, e.squares = append(e.components, c), append(e.squares, square)
	for w, precision := range e.precisions {
		term := scale + e.logs[w] - float64(0.5*square*precision)
		e.terms = append(e.terms, term)
		if floor := term - e.cutoff - margin*(e.cutoff+square+math.Abs(term)); floor > e.floor {
			e.floor = floor
		}
	}
}

// finishRow returns the responsibilities for the current row, and adds it to the sums. So many rows are left, with this one.
func (e *expectation) finishRow(left int) []share {
	const block = 1024 // responsibilities that are allocated at once
	e.density += normalise(e.terms, e.cutoff)
	if cap(e.memory) < len(e.components) {
		e.memory = make([]share, 0, max(len(e.buffer), min(block, left*len(e.components))))
	}
	widths := len(e.precisions)
	for at, c := range e.components {
		s := share{of: int32(c), square: float32(e.squares[at])}
		for w, mass := range e.terms[at*widths : (at+1)*widths] {
			s.mass, s.pull = s.mass+mass, s.pull+float64(mass*e.precisions[w])
			e.sums.mass[w] += mass
			e.sums.squares[w] += float64(mass * e.squares[at])
		}
		if s.mass > 0 {
			e.memory = append(e.memory, s)
		}
	}
	shares := e.memory
	e.memory = e.memory[len(e.memory):]
	return shares
}
