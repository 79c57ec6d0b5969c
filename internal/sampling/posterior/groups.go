package posterior

import (
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
)

// This file scans several coordinates together. A line along a frequency runs at one phase, and passes by a narrow pulse at any other; a line
// along one coordinate of a point source passes by every source but its own. Coordinates that locate a mode together form a group, whose
// box is filled with ever more points of a Halton sequence until descents from the best of them keep returning to the deepest mode.

const (
	pointsPerCell = 8 // that a group needs at least; a cell is the box between neighbouring minima of its lines
	enoughHits    = 5 // batches that must lead to the deepest mode: a deeper one of the same shape would have been reached too
	// Where no mode stands out of the noise, none is reached often. The scan then ends at so many points for each cell.
	pointsPerNoisyCell = 48
	maxSmoothCells     = 8 // of all coordinates with one or two minima together, along which descents find their way

	minGroupBatch, maxGroupBatch = 1 << 11, 1 << 16 // points between two rounds of descents
	groupStarts                  = 32               // descents after a batch
	groupStrata                  = 256              // along the first coordinate; each gives one start, so that a broad mode cannot take all

	// A group gets as many points as groupOperations allow, within these limits.
	minGroupPoints, maxGroupPoints = 1 << 19, 1 << 24
	groupOperations                = 4e10

	minWellDepth = 3 // nats; a place that is less deep below its line tells nothing about partners
)

// group has the lines of coordinates that are scanned together. The first has many minima, or one that no gradient leads to.
type group struct {
	lines []*profile
	relax bool // see [partners]
}

func (g group) coordinates() (all []int) {
	for _, l := range g.lines {
		all = append(all, l.coordinate)
	}
	return all
}

func (g group) rugged() bool {
	return slices.ContainsFunc(g.lines, func(l *profile) bool { return l.rugged })
}

// cells estimates the number of minima in the box of a group.
func (g group) cells() float64 {
	many, smooth := 1.0, 1.0
	for _, l := range g.lines {
		if l.minima > 2 {
			many *= float64(l.minima)
		} else {
			smooth *= 2
		}
	}
	return many * min(smooth, maxSmoothCells)
}

// scannedGroup is what is remembered of a group.
type scannedGroup struct {
	Coordinates []int
	Finished    bool
}

// partners says how the well of a place along one coordinate depends on the others.
type partners struct {
	coordinates []int // at most of whose values the well is gone, as at other phases of a pulse
	// relax says that another coordinate can turn the well into a hill, as the amplitude of a sine can. A scan then needs Newton steps.
	relax bool
}

// findPartners compares the place of a line with typical points of it, while each other coordinate runs through its range. A partner removes
// the well, and puts other minima among the typical points without changing their level. An amplitude or a noise level only scales the line,
// and is better left at its value.
func (r *run) findPartners(l *profile, grid []point) (found partners) {
	const (
		backgrounds, values = 8, 16
		// These are shares of the well's depth. As an amplitude goes to 0, the typical points fall by a half.
		gone, deeper, turned, unchanged = 0.4, 1.3, -0.1, 0.3
		jacobian                        = 1   // nats by which the typical points may change anyway
		reshuffled                      = 0.3 // of the line's roughness, by which they must then differ from each other
	)
	p, j := l.through, l.coordinate
	sorted := lowestPoints(insideOnly(slices.Clone(grid)), len(grid))
	if len(sorted) < 2*backgrounds {
		return found
	}
	typical := sorted[(len(sorted)-backgrounds)/2:][:backgrounds]
	background := meanEnergy(typical)
	depth := background - p.energy
	if depth < minWellDepth {
		return found
	}
	minScatter := 0.0
	if l.rugged {
		minScatter = reshuffled * roughness(grid)
	}
	for _, k := range r.scannedCoordinates() {
		if k == j || r.late(searchTime) {
			continue
		}
		other := r.lineThrough(p, k)
		own := other.positionOf(p.y[k])
		positions := []float64{own / 2, (1 + own) / 2} // one side of the place may be a tiny part of the range
		for i := range values {
			positions = append(positions, (float64(i)+0.5)/values)
		}
		var ys [][]float64
		for _, u := range positions {
			well := shifted(p.y, k, other.valueAt(u))
			ys = append(ys, well)
			for _, q := range typical {
				ys = append(ys, shifted(well, j, q.y[j]))
			}
		}
		inside, removed, mirrored, deepest := 0, 0, 0, 1.0
		for row := range slices.Chunk(r.energiesAt(ys), 1+backgrounds) {
			level := meanEnergy(row[1:])
			share := (level - row[0].energy) / depth
			if !stats.IsFinite(share) {
				continue
			}
			inside, deepest = inside+1, max(deepest, share)
			if share < gone && math.Abs(level-background) < unchanged*depth+jacobian && scatter(row[1:], level) >= minScatter {
				removed++
			}
			if share < turned && level < background+depth { // far beyond its value, any amplitude turns the well
				mirrored++
			}
		}
		if removed > 1 && 3*removed > inside && deepest < deeper {
			found.coordinates = append(found.coordinates, k)
		} else if mirrored > 0 {
			found.relax = true
		}
	}
	return found
}

func meanEnergy(points []point) (mean float64) {
	for _, p := range points {
		mean += p.energy / float64(len(points))
	}
	return mean
}

// scatter returns the mean distance of the energies of points from a level.
func scatter(points []point, level float64) (mean float64) {
	for _, p := range points {
		mean += math.Abs(p.energy-level) / float64(len(points))
	}
	return mean
}

// roughness returns the median difference of the energies of neighbours on a grid, which must have some that are inside.
func roughness(grid []point) float64 {
	var steps []float64
	inside := insideOnly(slices.Clone(grid))
	for i, p := range inside[1:] {
		steps = append(steps, math.Abs(p.energy-inside[i].energy))
	}
	return stats.Median(steps)
}

// groupsOf returns the groups of the lines through a place, without those that are a part of another.
func groupsOf(lines []*profile) (groups []group) {
	for _, l := range highest(lines, len(lines), func(l *profile) float64 { return float64(l.minima) }) {
		g := group{lines: []*profile{l}, relax: l.partners.relax}
		for _, other := range lines {
			if slices.Contains(l.partners.coordinates, other.coordinate) {
				g.lines = append(g.lines, other)
			}
		}
		contains := func(earlier group) bool { return isSubset(g.coordinates(), earlier.coordinates()) }
		if len(g.lines) > 1 && !slices.ContainsFunc(groups, contains) {
			groups = append(groups, g)
		}
	}
	return groups
}

func isSubset(part, whole []int) bool {
	return !slices.ContainsFunc(part, func(j int) bool { return !slices.Contains(whole, j) })
}

// scanGroups scans the groups of the lines through a place, and reports whether that has found a new mode.
func (r *run) scanGroups(lines []*profile) (found bool) {
	for _, g := range groupsOf(lines) {
		finished, fruitful := r.scanGroup(g)
		found = found || fruitful
		r.Groups = slices.DeleteFunc(r.Groups, func(s scannedGroup) bool { return isSubset(s.Coordinates, g.coordinates()) })
		r.Groups = append(r.Groups, scannedGroup{g.coordinates(), finished})
		if !finished { // more would cost much, and leave the verdict as it is
			break
		}
	}
	return found
}

// coveredByGroup returns the coordinates of the only group, if it is finished and has all rugged ones; else nil. Scans through other places
// would repeat it.
func (r *run) coveredByGroup() []int {
	if len(r.Groups) != 1 || !r.Groups[0].Finished || !isSubset(r.rugged, r.Groups[0].Coordinates) {
		return nil
	}
	return r.Groups[0].Coordinates
}

// scanGroup reports whether the scan of a group is finished, and whether it has found a new mode.
func (r *run) scanGroup(g group) (finished, found bool) {
	const hopeless, fewOthers = 16, 3
	budget := min(max(int(groupOperations/r.cost), minGroupPoints), maxGroupPoints)
	cells, through := g.cells(), g.lines[0].through
	if cells > hopeless*float64(budget) || slices.ContainsFunc(g.lines, func(l *profile) bool { return !l.resolved }) {
		return false, false
	}
	sequence := newHalton(len(g.lines), r.z.Float64)
	deepest, hits, others := through.point, 0, 0
	for made := 0; made < budget && !r.late(searchTime); {
		n := min(max(int(cells), made/4, minGroupBatch), maxGroupBatch)
		ends := r.descend(r.bestOfBatch(g, sequence, n))
		made += n
		found = r.settleEnds(ends) || found
		for _, d := range ends {
			if d.energy < deepest.energy-minProminence {
				if !g.together(d.y, deepest.y) {
					hits = 0
				}
				deepest = d.point
			}
		}
		hit := false
		for _, d := range ends {
			if g.together(d.y, deepest.y) {
				hit = true
			} else if d.atMinimum() && !g.together(d.y, through.y) && r.isWell(g, d.point) {
				others++
			}
		}
		if hit {
			hits++
		}
		perCell := float64(made) / cells
		switch {
		case perCell >= pointsPerCell && hits >= enoughHits:
			return true, found
		case g.rugged() && perCell >= pointsPerNoisyCell && made >= enoughHits*maxGroupBatch:
			return true, found
		case !g.rugged() && made >= 2*maxGroupBatch && others < fewOthers: // a single well in a flat energy, and no sign of more
			return true, found
		}
	}
	return false, found
}

// together reports whether two positions belong to one mode, by the widths of the place that the group's lines run through.
func (g group) together(a, b []float64) bool {
	const deviations = 5
	return !slices.ContainsFunc(g.lines, func(l *profile) bool {
		return math.Abs(a[l.coordinate]-b[l.coordinate]) > deviations*l.through.shape.std(l.coordinate)
	})
}

// isWell reports whether a minimum is narrow along the first line of a group, unlike one that the prior alone makes. Rugged groups have
// wells everywhere, and are not asked.
func (r *run) isWell(g group, p point) bool {
	const step = 1.0 / (2 * segmentPoints)
	if g.rugged() {
		return true
	}
	l := g.lines[0]
	u := l.positionOf(p.y[l.coordinate])
	aside := shifted(p.y, l.coordinate, l.valueAt(u+math.Copysign(step, 0.5-u)))
	return r.energiesAt([][]float64{aside})[0].energy > p.energy+minWellDepth
}

// bestOfBatch evaluates the next n points of a sequence in the box of a group, and returns the best ones. They may lack their gradients.
func (r *run) bestOfBatch(g group, sequence *halton, n int) []point {
	through := g.lines[0].through
	best := slices.Repeat([]point{{energy: math.Inf(1)}}, groupStrata)
	for ; n > 0 && !r.late(searchTime); n -= probesAtOnce {
		var ys [][]float64
		var strata []int
		for range min(n, probesAtOnce) {
			y, quantiles := slices.Clone(through.y), sequence.next()
			for i, l := range g.lines {
				y[l.coordinate] = l.valueAt(l.quantile(quantiles[i]))
			}
			ys, strata = append(ys, y), append(strata, int(quantiles[0]*groupStrata))
		}
		var points []point
		if g.relax {
			points = r.relaxed(through, g.coordinates(), r.at(ys))
		} else {
			points = r.energiesAt(ys)
		}
		for i, p := range points {
			if p.energy < best[strata[i]].energy {
				best[strata[i]] = p
			}
		}
	}
	return lowestPoints(insideOnly(best), groupStarts)
}

// relaxed replaces each point by its Newton step, which holds some coordinates, if that is lower.
func (r *run) relaxed(by *place, held []int, points []point) []point {
	steps := r.energiesAt(newtonSteps(by, held, insideOnly(slices.Clone(points))))
	for i, p := range points {
		if !p.inside() {
			continue
		}
		if steps[0].energy < p.energy {
			points[i] = steps[0]
		}
		steps = steps[1:]
	}
	return points
}

// halton is the sequence of Halton (Numerische Mathematik 2, 1960) with a random shift. Its first n points fill boxes of any proportions
// evenly, for every n.
type halton struct {
	bases        []uint32
	shift, point []float64
	index        uint32
}

func newHalton(dim int, uniform func() float64) *halton {
	h := &halton{point: make([]float64, dim)}
	for n := uint32(2); len(h.bases) < dim; n++ {
		if !slices.ContainsFunc(h.bases, func(prime uint32) bool { return n%prime == 0 }) {
			h.bases, h.shift = append(h.bases, n), append(h.shift, uniform())
		}
	}
	return h
}

// next returns a point of [0, 1)ᵈⁱᵐ, which the next call overwrites.
func (h *halton) next() []float64 {
	h.index++
	for j, base := range h.bases {
		var reversed, power uint64 = 0, 1
		for rest := h.index; rest > 0; rest /= base {
			reversed, power = reversed*uint64(base)+uint64(rest%base), power*uint64(base)
		}
		v := h.shift[j] + float64(reversed)/float64(power)
		h.point[j] = v - math.Floor(v)
	}
	return h.point
}
