package residues

import (
	"fmt"
	"math"
	"slices"
)

// Costs of gaps in nats, about those of BLAST's defaults for proteins.
const (
	gapOpen   = 4.0
	gapExtend = 0.35
)

// Profile is a family's model of independent sites.
type Profile struct {
	Alphabet string    // with the gap first
	Logs     []float64 // [sites·letters], log probabilities
}

// Sites is the number of columns.
func (p Profile) Sites() int { return len(p.Logs) / len(p.Alphabet) }

// Align returns the sequence of r with the columns of its best alignment to the family. It is an error if that covers less than half of the
// columns, or is hardly better than for an unrelated sequence.
func (p Profile) Align(r *Reference) (*Reference, error) {
	if len(r.Sequence) > longest {
		return nil, fmt.Errorf("%s has %d residues, want at most %d", r.Name, len(r.Sequence), longest)
	}
	q, sites := len(p.Alphabet), p.Sites()
	background := make([]float64, q)
	for k, log := range p.Logs {
		background[k%q] += math.Exp(log) / float64(sites)
	}
	for v := 1; v < q; v++ {
		background[v] = math.Log(background[v] / (1 - background[0]))
	}
	out := *r
	out.Sites = sites
	var score float64
	out.Columns, score = align(len(r.Sequence), sites, func(i, column int) float64 {
		if v := Value(p.Alphabet, r.Sequence[i]); v > 0 {
			return p.Logs[column*q+v] - background[v]
		}
		return 0
	}, func(column int) float64 { return -p.Logs[column*q] })
	// An unrelated sequence reaches about the logarithm of the number of places to begin (Karlin and Altschul 1990).
	if chance := math.Log(float64(len(r.Sequence) * sites)); 2*out.Covered() < sites || score < chance {
		return nil, fmt.Errorf("%s does not fit the family: it covers %d of %d columns with log odds of %.1f, want half of them and %.1f", r.Name, out.Covered(), sites, score, chance)
	}
	return &out, nil
}

// Renumber gives the row of r the numbers of a complete sequence, for a row whose insertions were removed.
func (r *Reference) Renumber(whole *Reference) (*Reference, error) {
	const match, mismatch = gapOpen, -2 * gapOpen
	own, _ := align(len(whole.Sequence), len(r.Sequence), func(i, k int) float64 {
		switch c := whole.Sequence[i]; {
		case c == unknown:
			return 0
		case same(c, r.Sequence[k]):
			return match
		}
		return mismatch
	}, func(int) float64 { return gapOpen })
	letters, equal := []byte(whole.Sequence), 0
	for i, k := range own {
		if k == none {
			continue
		}
		if same(letters[i], r.Sequence[k]) {
			equal++
		}
		letters[i], own[i] = r.Sequence[k], r.Columns[k]
	}
	if 10*equal < 9*len(r.Sequence) {
		return nil, fmt.Errorf("%s, and %s has only %d of them", r.Doubt, whole.Name, equal)
	}
	return &Reference{Name: r.Name, Sequence: string(letters), First: whole.First, Columns: own, Sites: r.Sites}, nil
}

// align returns the column of each of n residues in the best alignment with affine gaps (Gotoh 1982), and its score. Gaps at the ends are
// free. skip lowers the cost of leaving out a column, where the family often does.
func align(n, sites int, match func(i, column int) float64, skip func(column int) float64) (columns []int, score float64) {
	const matched, inserted, deleted = 0, 1, 2
	best := func(of ...float64) (float64, uint8) {
		maxScore := slices.Max(of)
		return maxScore, uint8(slices.Index(of, maxScore))
	}
	edge := [3]float64{0, math.Inf(-1), math.Inf(-1)}
	above := slices.Repeat([][3]float64{edge}, sites+1)
	here, from := slices.Clone(above), make([][3]uint8, n*sites)
	lastResidue, lastColumn := none, none
	for i := range n {
		for j := range sites {
			cell, step, up, left := &here[j+1], &from[i*sites+j], above[j+1], here[j]
			cell[matched], step[matched] = best(above[j][:]...)
			cell[matched] += match(i, j)
			cell[inserted], step[inserted] = best(up[matched]-gapOpen, up[inserted]-gapExtend)
			cell[deleted], step[deleted] = best(left[matched]-min(gapOpen, skip(j)), math.Inf(-1), left[deleted]-min(gapExtend, skip(j)))
			if (i == n-1 || j == sites-1) && cell[matched] > score {
				score, lastResidue, lastColumn = cell[matched], i, j
			}
		}
		above, here = here, above
	}
	columns = slices.Repeat([]int{none}, n)
	for i, j, state := lastResidue, lastColumn, uint8(matched); i >= 0 && j >= 0; {
		before := from[i*sites+j][state]
		if state == matched {
			columns[i] = j
		}
		if state != deleted {
			i--
		}
		if state != inserted {
			j--
		}
		state = before
	}
	return columns, score
}
