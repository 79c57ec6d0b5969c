package potts

import (
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/lanes"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// Partition divides all states into cells. Each cell has one or more profiles, and a state belongs to the cell of the profile that scores
// it highest, the first one if several do. Scores are integers, so that they do not depend on the order of additions.
type Partition struct {
	Space  states.Space
	Terms  []int32 // [dim][profiles], what a value at a site adds to each score
	Priors []int32 // [profiles], the scores before that
	Starts []int   // [cells + 1]: cell k has the profiles from Starts[k] to before Starts[k+1]
}

// Cells returns the number of cells.
func (p *Partition) Cells() int { return len(p.Starts) - 1 }

// terms returns what a value at a site adds to the scores, [profiles].
func (p *Partition) terms(site int, value uint8) []int32 {
	n := len(p.Priors)
	return p.Terms[(site*p.Space.Values+int(value))*n:][:n]
}

// score writes the scores of a row, [profiles].
func (p *Partition) score(row []uint8, into []int32) {
	copy(into, p.Priors)
	site := 0
	for ; site+4 <= len(row); site += 4 { // four sites at once load and store the scores less often
		addFour(into, p.terms(site, row[site]), p.terms(site+1, row[site+1]), p.terms(site+2, row[site+2]), p.terms(site+3, row[site+3]))
	}
	for ; site < len(row); site++ {
		for k, term := range p.terms(site, row[site]) {
			into[k] += term
		}
	}
}

// addFour adds four arrays to sums. Inlined, its loop would run out of registers.
//
//go:noinline
func addFour(sums, a, b, c, d []int32) {
	a, b, c, d = a[:len(sums)], b[:len(sums)], c[:len(sums)], d[:len(sums)]
	for k := range sums {
		sums[k] += a[k] + b[k] + c[k] + d[k]
	}
}

// Of returns the cell of a row, and its highest score.
func (p *Partition) Of(row []uint8) (cell int, score int32) {
	scores := make([]int32, len(p.Priors))
	p.score(row, scores)
	return p.best(scores)
}

// Cell is a model restricted to a cell of a partition. Several goroutines may use it, and cells may share their table.
type Cell struct {
	Partition *Partition
	Number    int
	Table     *Sweeps // of the model; it is only read
}

// Holds reports whether a row is in the cell.
func (c *Cell) Holds(row []uint8) bool {
	cell, _ := c.Partition.Of(row)
	return cell == c.Number
}

// shift replaces terms in scores, and returns the highest score.
func shift(scores, removed, added []int32) int32 {
	highest := int32(math.MinInt32)
	removed, added = removed[:len(scores)], added[:len(scores)]
	for k := range scores {
		scores[k] += added[k] - removed[k]
		highest = max(highest, scores[k])
	}
	return highest
}

// testDraws copies the draws at a site from offsets to rows, except for those that would leave their cell, which it takes back. It adds to
// gains, unless that is nil, how much the energy of each row falls.
func (s *Sweeps) testDraws(rows []uint8, offsets [][lanes.Lanes]uint16, confined []confinedRow, site int, fields []float32, gains []float64) {
	sites := s.space.Sites
	for r := range confined {
		drawn, old := &offsets[r/lanes.Lanes*sites+site][r%lanes.Lanes], rows[r*sites+site]
		if *drawn == s.offset(old) {
			continue
		}
		value := uint8(*drawn / s.offset(1))
		if !s.partition.move(confined[r], site, old, value) {
			*drawn = s.offset(old)
			continue
		}
		if rows[r*sites+site] = value; gains != nil {
			gains[r] += float64(fields[r*s.width+int(value)] - fields[r*s.width+int(old)])
		}
	}
}

func (p *Partition) best(scores []int32) (cell int, score int32) {
	score = math.MinInt32
	for k := range p.Cells() {
		for _, s := range scores[p.Starts[k]:p.Starts[k+1]] {
			if s > score {
				cell, score = k, s
			}
		}
	}
	return cell, score
}

// Confined returns sweeps that reject each move of a row out of its cell. That is a Metropolis test, so each chain follows the distribution
// of [Sweeps.Set] with these logs, restricted to the cell in which it starts. The result shares the table, and its Set must not be called.
func (s *Sweeps) Confined(p *Partition, logs []float64) Sweeps {
	out := *s
	out.partition, out.logs = p, make([]float32, len(s.logs))
	for k, v := range logs {
		out.logs[k] = float32(v)
	}
	return out
}

// sameCell reports whether a move from one row to another is allowed.
func (s *Sweeps) sameCell(a, b []uint8) bool {
	if s.partition == nil || slices.Equal(a, b) {
		return true
	}
	from, _ := s.partition.Of(a)
	to, _ := s.partition.Of(b)
	return from == to
}

// confinedRow is what the test of a row's moves needs.
type confinedRow struct {
	scores []int32
	cell   int
}

// move changes the scores of a row for a new value at a site, unless the row would leave its cell, and reports whether it did.
func (p *Partition) move(r confinedRow, site int, from, to uint8) bool {
	lo, hi := p.Starts[r.cell], p.Starts[r.cell+1]
	removed, added := p.terms(site, from), p.terms(site, to)
	before := shift(r.scores[:lo], removed, added)
	own := shift(r.scores[lo:hi], removed[lo:], added[lo:])
	after := shift(r.scores[hi:], removed[hi:], added[hi:])
	if own > before && own >= after {
		return true
	}
	shift(r.scores, added, removed)
	return false
}

// confine returns the scores and cells of rows; nil without a partition.
func (s *Sweeps) confine(rows []uint8) (confined []confinedRow) {
	for at := 0; s.partition != nil && at < len(rows); at += s.space.Sites {
		r := confinedRow{scores: make([]int32, len(s.partition.Priors))}
		s.partition.score(rows[at:][:s.space.Sites], r.scores)
		r.cell, _ = s.partition.best(r.scores)
		confined = append(confined, r)
	}
	return confined
}

// WithReferences returns confined sweeps in which each cell has logs of its own, [cells][dim], in place of the common ones. RedrawEnds does
// not read them.
func (s *Sweeps) WithReferences(logs [][]float64) Sweeps {
	out := *s
	out.references = logs
	return out
}

// temper writes the logits of a site for rows whose cells have references of their own, [chain][width].
func (s *Sweeps) temper(logits, fields, beta []float32, confined []confinedRow, site int) {
	for r, c := range confined {
		into, from := logits[r*s.width:], fields[r*s.width:]
		for v, log := range s.references[c.cell][site*s.space.Values:][:s.space.Values] {
			into[v] = beta[r]*from[v] + (1-beta[r])*float32(log)
		}
	}
}
