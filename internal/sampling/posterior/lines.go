package posterior

import (
	"math"
	"slices"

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

// scanLines descends from the best points on the lines through the best places, and reports whether that has found a new mode.
func (r *run) scanLines() (found bool) {
	for p := r.nextToScan(); p != nil; p = r.nextToScan() {
		r.scanned = append(r.scanned, scannedPlace{p.energy, p.logMass})
		var starts []point
		for j := 0; j < r.dim() && len(r.unresolved) < 2; j++ { // more would cost much, and leave the verdict as it is
			if r.dim() <= maxScannedDim || r.bounds[j].closed() {
				starts = append(starts, r.scanLine(r.lineThrough(p, j))...)
			}
		}
		if len(r.settle(starts)) > 0 {
			found = true
		}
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

// scanLine returns starts for descents: the lowest minima on a line, and the lowest points after a Newton step in the other coordinates,
// whose best values differ from mode to mode.
func (r *run) scanLine(l line) []point {
	var minima, relaxed []point
	budget := min(max(int(lineOperations/r.cost), minLinePoints), maxLinePoints)
	open, width := []float64{0, 0.5}, 0.5 // the beginnings of the segments
	for level := 0; len(open) > 0; level++ {
		budget -= len(open) * segmentPoints
		if budget < 0 {
			r.unresolved = append(r.unresolved, l.coordinate)
			break
		}
		if level == 1 && !slices.Contains(r.rugged, l.coordinate) {
			r.rugged = append(r.rugged, l.coordinate)
		}
		var next []float64
		for batch := range slices.Chunk(open, probesAtOnce/segmentPoints) {
			if r.late(searchTime) {
				return nil
			}
			grid := r.at(l.grid(batch, width, r.z))
			var resolved []point
			for i, from := range batch {
				segment := grid[i*segmentPoints:][:segmentPoints]
				lows := prominentMinima(segment)
				minima = append(minima, lows...)
				if len(lows) >= unresolvedMinima {
					for part := range segmentSplit {
						next = append(next, from+width*float64(part)/segmentSplit)
					}
				} else if level > 0 { // all points: with amplitudes of another phase, a mode is no minimum of the line
					resolved = append(resolved, segment...)
					minima = append(minima, insideOnly(lowestPoints(segment, 1))...) // it may lie at an end
				}
			}
			for segment := range slices.Chunk(insideOnly(r.at(l.newtonSteps(insideOnly(resolved)))), segmentPoints) {
				relaxed = append(relaxed, slices.MinFunc(segment, lowerEnergy))
			}
			relaxed = lowestPoints(relaxed, lineStarts)
			minima = lowestPoints(slices.DeleteFunc(minima, l.atPlace), lineStarts)
		}
		open, width = next, width/segmentSplit
	}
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
			ys = append(ys, shifted(l.through.y, l.coordinate, l.centre+l.scale*math.Log(u/(1-u))))
		}
	}
	return ys
}

// newtonSteps moves points by a step of Newton's method that keeps the line's coordinate, with the curvature of the place.
func (l line) newtonSteps(points []point) (ys [][]float64) {
	factor, dim, j := l.through.shape.factor, len(l.through.y), l.coordinate
	timesCovariance := func(v []float64) []float64 {
		half, out := make([]float64, dim), make([]float64, dim)
		factor.addTransposed(half, 1, v)
		factor.addTimes(out, 1, half)
		return out
	}
	column := timesCovariance(shifted(make([]float64, dim), j, 1))
	for _, p := range points {
		step := timesCovariance(p.gradient)
		addScaled(step, -step[j]/column[j], column)
		ys = append(ys, moved(p.y, -1, step))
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
