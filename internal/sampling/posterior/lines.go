package posterior

import (
	"cmp"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file scans the energy along single coordinates. A period, a frequency or a delay has thousands of minima, of which the deepest may have
// a basin that no random start hits. A grid that is refined until it resolves them all finds it, as a periodogram does.

const (
	segmentPoints = 32 // of the grid in a segment of a line
	segmentSplit  = 3  // parts into which an unresolved segment is divided
	// unresolvedMinima is the number of minima in a segment from which its grid is too coarse. Independent values have about ten.
	unresolvedMinima = 5
	minProminence    = 0.5 // nats by which the energy must rise on both sides of a minimum
	lineStarts       = 24  // descents for each ranking of the minima of a line
	noiseLevels      = 3   // of refinement at which minima are tested for being rounding errors
	maxScannedPlaces = 6
	maxScannedDim    = 128 // beyond it only coordinates with two bounds are scanned

	// The grid of a line has as many points as lineOperations allow, within these limits.
	minLinePoints, maxLinePoints = 1 << 17, 1 << 20
	lineOperations               = 4e9
)

// line runs through a place along a coordinate. A position u in (0, 1) stands for centre + scale·logit(u): between two bounds that is uniform,
// also if the model has made the transformation itself.
type line struct {
	through       *place
	coordinate    int
	centre, scale float64
}

// lineThrough returns the line along a coordinate.
func (r *run) lineThrough(p *place, j int) line {
	l := line{through: p, coordinate: j, scale: 1}
	if r.bounds[j].free() {
		l.scale = max(r.Scale, math.Abs(p.y[j])/2)
	} else if !r.bounds[j].closed() {
		l.centre = p.y[j]
	}
	return l
}

// valueAt returns the value of the coordinate at a position u of the line, and positionOf is its inverse.
func (l line) valueAt(u float64) float64 { return l.centre + l.scale*math.Log(u/(1-u)) }

func (l line) positionOf(value float64) float64 { return 1 / (1 + math.Exp((l.centre-value)/l.scale)) }

// profile is what a scan has seen along a line.
type profile struct {
	line
	rugged   bool      // the first grid was too coarse
	resolved bool      // the last one was not
	segments []segment // that are resolved, in their order; each has a few minima
	minima   int       // in these
	partners partners
}

// segment is a range of positions on a line.
type segment struct{ from, width float64 }

// quantile maps [0, 1) to the positions of a resolved line, such that the minima are about evenly spaced.
func (l *profile) quantile(share float64) float64 {
	whole, part := math.Modf(share * float64(len(l.segments)))
	s := l.segments[int(whole)]
	return s.from + part*s.width
}

// scannedCoordinates returns those along which lines are scanned.
func (r *run) scannedCoordinates() []int {
	return slices.DeleteFunc(rng.Indices(r.dim()), func(j int) bool { return r.dim() > maxScannedDim && !r.bounds[j].closed() })
}

// scanLines descends from the best points on the lines through the best places, and in the boxes of their groups. It reports whether that has
// found a new mode.
func (r *run) scanLines() (found bool) {
	const maxExamined = 16 // lines through a place whose partners are looked for
	for p := r.nextToScan(); p != nil; p = r.nextToScan() {
		r.scanned = append(r.scanned, scannedPlace{p.energy, p.logMass})
		covered, examined := r.coveredByGroup(), 0
		var starts []point
		var lines []*profile
		for _, j := range r.scannedCoordinates() {
			if slices.Contains(covered, j) || len(r.unresolved) >= 2 { // more would cost much, and leave the verdict as it is
				continue
			}
			l := &profile{line: r.lineThrough(p, j)}
			starts = append(starts, r.scanLine(l, func(grid []point) {
				if (l.rugged || l.flat(grid)) && !r.onlyLines && examined < maxExamined {
					examined++
					l.partners = r.findPartners(l, grid)
				}
			})...)
			lines = append(lines, l)
		}
		found = r.settle(starts) || found
		found = r.scanGroups(lines) || found
	}
	return found
}

// scannedPlace is what is remembered of a place whose lines were scanned.
type scannedPlace struct{ Energy, LogMass float64 }

// nextToScan returns the heaviest place or the deepest mode, if it is clearly better in that than all scanned ones; else nil. The heaviest
// alone will not do: it may be the ridge on which an amplitude is 0, and a period has no effect.
func (r *run) nextToScan() *place {
	const margin = 1 // nats
	if len(r.scanned) == maxScannedPlaces {
		return nil
	}
	heaviest := r.places[0]
	if !slices.ContainsFunc(r.scanned, func(s scannedPlace) bool { return s.LogMass >= heaviest.logMass-margin }) {
		return heaviest
	}
	for _, p := range highest(r.places, len(r.places), func(p *place) float64 { return -p.energy }) {
		if p.isolated && !slices.ContainsFunc(r.scanned, func(s scannedPlace) bool { return s.Energy <= p.energy+margin }) {
			return p
		}
	}
	return nil
}

// scanLine fills in a profile, and returns starts for descents, which may lack their gradients: the lowest minima on the line, and the lowest
// points after a Newton step in the other coordinates, whose best values differ from mode to mode. It calls surveyed with the first grid.
// If that sets partners, the scan of their group makes the Newton steps.
func (r *run) scanLine(l *profile, surveyed func(grid []point)) []point {
	var minima, relaxed []point
	budget := min(max(int(lineOperations/r.cost), minLinePoints), maxLinePoints)
	open, width := []float64{0, 0.5}, 0.5 // the beginnings of the segments
	for level := 0; len(open) > 0; level++ {
		budget -= len(open) * segmentPoints
		if budget < 0 {
			r.unresolved = append(r.unresolved, l.coordinate)
			return append(minima, relaxed...)
		}
		if level == 1 && !slices.Contains(r.rugged, l.coordinate) {
			r.rugged = append(r.rugged, l.coordinate)
		}
		evaluate, alone := r.at, l.partners.coordinates == nil
		if !alone || r.blackBox {
			evaluate = r.energiesAt
		}
		var next []float64
		for batch := range slices.Chunk(open, probesAtOnce/segmentPoints) {
			if r.late(searchTime) {
				return nil
			}
			grid := evaluate(l.grid(batch, width, r.z))
			var toRelax []point
			for i, from := range batch {
				points := grid[i*segmentPoints:][:segmentPoints]
				lows := prominentMinima(points)
				minima = append(minima, lows...)
				// No grid resolves rounding errors, as those deep in a funnel. A few tests suffice, since they fill whole segments.
				if len(lows) >= unresolvedMinima && (level > noiseLevels || !r.jumpsBy(lows[0], minProminence/10)) {
					l.rugged = true
					for part := range segmentSplit {
						next = append(next, from+width*float64(part)/segmentSplit)
					}
					continue
				}
				l.segments, l.minima = append(l.segments, segment{from, width}), l.minima+len(lows)
				if level > 0 {
					minima = append(minima, insideOnly(lowestPoints(points, 1))...) // it may lie at an end
				}
				if level > 0 && alone { // all points: with amplitudes of another phase, a mode is no minimum of the line
					toRelax = append(toRelax, points...)
				}
			}
			steps := r.energiesAt(newtonSteps(l.through, []int{l.coordinate}, r.withGradients(toRelax)))
			for points := range slices.Chunk(insideOnly(steps), segmentPoints) {
				relaxed = append(relaxed, slices.MinFunc(points, lowerEnergy))
			}
			relaxed = lowestPoints(relaxed, lineStarts)
			minima = lowestPoints(slices.DeleteFunc(minima, l.atPlace), lineStarts)
			if level == 0 {
				surveyed(grid)
			}
		}
		open, width = next, width/segmentSplit
	}
	l.resolved = true
	slices.SortFunc(l.segments, func(a, b segment) int { return cmp.Compare(a.from, b.from) })
	return append(minima, relaxed...)
}

func lowestPoints(points []point, n int) []point {
	return highest(points, n, func(p point) float64 { return -p.energy })
}

// atPlace reports whether a point of the line belongs to the place that the line runs through.
func (l line) atPlace(p point) bool {
	const deviations = 3
	return math.Abs(p.y[l.coordinate]-l.through.y[l.coordinate]) < deviations*l.through.shape.std(l.coordinate)
}

// grid returns the positions of segments. They are jittered, since an even grid would show a periodic energy as a smooth one.
func (l line) grid(segments []float64, width float64, z *rng.Stream) (ys [][]float64) {
	for _, from := range segments {
		for i := range segmentPoints {
			u := from + width*(float64(i)+0.25+z.Float64()/2)/segmentPoints
			ys = append(ys, shifted(l.through.y, l.coordinate, l.valueAt(u)))
		}
	}
	return ys
}

// prominentMinima returns the local minima of the energy along a grid, without those that rounding can explain.
func prominentMinima(grid []point) (minima []point) {
	const rounding = 1e-5 // of float32, with a margin
	extreme, direction := grid[0], 1.0
	for _, p := range grid[1:] {
		change := direction * (p.energy - extreme.energy)
		if change > 0 {
			extreme = p
		} else if -change > minProminence+rounding*math.Abs(min(p.energy, extreme.energy)) {
			if direction < 0 {
				minima = append(minima, extreme)
			}
			extreme, direction = p, -direction
		}
	}
	return minima
}

// flat reports whether the place of a line is a well that is narrower than the first grid, with no slope that leads to it.
func (l line) flat(grid []point) bool {
	const maxSlope = 1 // nats from beside the well to a typical point
	beside := highest(grid, 4, func(p point) float64 { return -math.Abs(p.y[l.coordinate] - l.through.y[l.coordinate]) })[2:]
	typical := lowestPoints(grid, len(grid))[len(grid)/2].energy
	return stats.IsFinite(typical) && typical > l.through.energy+minWellDepth && slices.MinFunc(beside, lowerEnergy).energy > typical-maxSlope
}

// newtonSteps moves points by a step of Newton's method that holds some coordinates, with the curvature of a place.
func newtonSteps(by *place, held []int, points []point) (ys [][]float64) {
	factor, dim := by.shape.factor, len(by.y)
	var columns [][]float64 // of the covariance, each given the held coordinates before it
	timesCovariance := func(v []float64) []float64 {
		half, out := make([]float64, dim), make([]float64, dim)
		factor.addTransposed(half, 1, v)
		factor.addTimes(out, 1, half)
		for i, column := range columns {
			addScaled(out, -out[held[i]]/column[held[i]], column)
		}
		return out
	}
	for _, j := range held {
		columns = append(columns, timesCovariance(shifted(make([]float64, dim), j, 1)))
	}
	for _, p := range points {
		ys = append(ys, moved(p.y, -1, timesCovariance(p.gradient)))
	}
	return ys
}
