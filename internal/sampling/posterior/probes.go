package posterior

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file draws the probes of the search, and ranks them as starts of descents. A probe costs one energy, and a descent hundreds.

const (
	firstWidths  = 17 // that are searched without a prior or bounds: 1, √10, … 10⁸, times Options.Scale
	denseWidths  = 9  // of these get many probes; beyond them only modes with large basins are found
	maxWidths    = 27 // the search widens while it finds modes near its edge
	probesAtOnce = 2048
)

// width returns the standard deviation of the starting points with an index.
func (r *run) width(i int) float64 { return r.Scale * math.Pow(10, float64(i)/2) }

// boxed reports whether every coordinate has two bounds.
func (r *run) boxed() bool {
	return !slices.ContainsFunc(r.bounds, func(b interval) bool { return !b.closed() })
}

// hasRegion reports whether a prior or the bounds say where the modes are.
func (r *run) hasRegion() bool { return r.prior != nil || r.boxed() }

// fromRegion draws a point of the prior, or else a uniform one within the bounds.
func (r *run) fromRegion() []float64 {
	if r.prior != nil {
		return r.prior.draw(r.z)
	}
	return r.blind(math.Inf(1))
}

// needsWiderStarts reports whether a mode is so far out that there may be more beyond a number of widths.
func (r *run) needsWiderStarts(widths int) bool {
	return !r.boxed() && widths < maxWidths && slices.ContainsFunc(r.places, func(p *place) bool {
		return p.isolated && 10*floats.Norm(p.y, math.Inf(1)) > r.width(widths-1)
	})
}

// blind draws a point without knowledge of the energy. Bounded coordinates are spread over their range.
func (r *run) blind(width float64) []float64 {
	y, kind := normals(r.z, r.dim()), r.z.IntN(3)
	for j, b := range r.bounds {
		switch plain := b.of(width * y[j]); {
		case b.free() || kind == 0 && stats.IsFinite(plain):
			y[j] = plain
		case b.closed():
			u := r.z.Float64() + 0x1p-54
			y[j] = math.Log(u / (1 - u))
		case kind == 1:
			y[j] = math.Log(width * math.Abs(y[j]))
		default:
			y[j] *= math.Log(2 + width)
		}
	}
	return y
}

// findFeasible returns points inside of the support. If normal draws are not, it tries those that usual constraints allow: positive ones,
// small ones, ordered ones, and equal ones.
func (r *run) findFeasible() (found []point) {
	for i := 0; i < 4*denseWidths && len(found) < 32 && r.err == nil; i++ {
		var ys [][]float64
		width := r.width(i / 2 * (1 - 2*(i%2)) % denseWidths)
		for k := range 320 {
			y := r.blind(2 * width)
			for j, b := range r.bounds {
				switch u := r.z.Float64(); {
				case !b.free() || k < 64:
				case k < 128:
					y[j] = width * u
				case k < 192:
					y[j] = width * u / float64(len(y))
				case k < 256:
					y[j] = width * (float64(j) + u) / float64(len(y))
				default:
					y[j] = width * (float64(k-288) + u) / 8
				}
			}
			ys = append(ys, y)
		}
		inside := insideOnly(r.energiesAt(ys))
		found = append(found, inside[:min(len(inside), 32)]...)
	}
	return found
}

// probe draws a point for a width: blindly, around a known place, on a line through one, or of the coordinates of several, since modes
// often combine those of others in basins that are too small to hit.
func (r *run) probe(width float64) []float64 {
	y, p := r.blind(width), r.places[r.z.IntN(len(r.places))]
	switch kind := r.z.IntN(8); {
	case kind == 0: // in the units of the place
		y = slices.Clone(p.y)
		p.shape.factor.addTimes(y, 2*width/r.Scale, normals(r.z, len(y)))
	case kind == 1:
		j := r.z.IntN(len(y))
		y = shifted(p.y, j, y[j])
	case kind == 5 && r.z.IntN(2) == 0: // the diagonal, through the place or the origin
		y = moved(floats.ScaleTo(y, float64(r.z.IntN(2)), p.y), width*r.z.Normal(), slices.Repeat([]float64{1}, len(y)))
	case kind == 6 && len(r.places) > 1: // as far apart as the known ones
		other := r.places[r.z.IntN(len(r.places))]
		y = moved(moved(p.y, 0.5, difference(other.y, p.y)), r.z.Float64()*floats.Distance(p.y, other.y, 2)/math.Sqrt(float64(len(y))), normals(r.z, len(y)))
	case kind == 2: // through the origin, or mirrored in some coordinates, or with two exchanged
		y = floats.ScaleTo(y, []float64{-1, 1, 3 * r.z.Normal()}[r.z.IntN(3)], p.y)
		i, j := r.z.IntN(len(y)), r.z.IntN(len(y))
		if y[i], y[j] = y[j], y[i]; i == j {
			y[i] = -y[i]
		}
	case kind == 3 && len(r.places) > 1:
		a, b := r.places[r.z.IntN(len(r.places))], r.places[r.z.IntN(len(r.places))]
		lattice := r.z.IntN(2) == 0
		for j := range y {
			if y[j] = r.places[r.z.IntN(len(r.places))].y[j]; lattice {
				y[j] = p.y[j] + a.y[j] - b.y[j]
			}
		}
	case kind == 4 && r.prior != nil:
		y = r.prior.draw(r.z)
	case kind == 4:
		floats.Add(y, p.y)
	}
	return y
}

// passSize returns the probes of a pass in a region. In few dimensions they are more, since they can hit small basins there.
func (r *run) passSize() int { return min(max(12288/r.dim(), 512), 1536) }

// probesOfPass evaluates the probes of a pass, and returns those that are inside. Most are from the region if there is one, and the others
// at all widths.
func (r *run) probesOfPass() (probes []point) {
	const nearWidths, usualWidths = 3, 5
	n, widths := r.passSize(), rng.Indices(nearWidths)
	if !r.hasRegion() {
		all := firstWidths
		for r.needsWiderStarts(all) {
			all++
		}
		n, widths = n*5/4, slices.Concat(slices.Repeat(rng.Indices(usualWidths), 2), rng.Indices(denseWidths), rng.Indices(all))
	}
	r.widest = r.width(slices.Max(widths))
	ys := make([][]float64, n)
	for i := range ys {
		switch {
		case i%2 == 0 && r.hasRegion():
			ys[i] = r.fromRegion()
		case i%4 == 1 && r.boxed():
			ys[i] = r.blind(math.Inf(1))
		default:
			ys[i] = r.probe(r.width(widths[r.z.IntN(len(widths))]) * math.Pow(10, (r.z.Float64()-0.5)/2))
		}
	}
	for batch := range slices.Chunk(ys, firstProbes) {
		if !r.late(searchTime) {
			probes = append(probes, insideOnly(r.energiesAt(batch))...)
		}
	}
	return probes
}

// localMinima returns up to n points that are lower than all their nearest neighbours, the lowest first (Törn and Viitanen, "Topographical
// global optimization", 1992). It leaves out those from which the energy falls all the way to a minimum that is known.
func (r *run) localMinima(points []point, n int) (minima []point) {
	const testsPerStart = 4
	all := slices.Concat(lowestPoints(points, len(points)), r.ends)
	positions := r.standardised(all)
	neighbours := min(r.dim()+3, 12)
	for i := range points {
		toLower := math.Inf(1)
		for k := range all {
			if all[k].energy < all[i].energy {
				toLower = min(toLower, sumSquaresUpTo(positions[k], positions[i], toLower))
			}
		}
		nearer := 0
		for k := 0; k < len(all) && nearer < neighbours; k++ {
			if all[k].energy < all[i].energy { // none of these is nearer
				continue
			}
			if square := sumSquaresUpTo(positions[k], positions[i], toLower); square < toLower && square > 0 {
				nearer++
			}
		}
		if nearer >= neighbours && !slices.ContainsFunc(minima, func(p point) bool { return p.energy == all[i].energy }) {
			if minima = append(minima, all[i]); len(minima) == testsPerStart*n {
				break
			}
		}
	}
	minima = r.apartFromEnds(minima)
	return minima[:min(n, len(minima))]
}

// sumSquaresUpTo returns the squared distance of two points, or any number of at least limit if it is that large.
func sumSquaresUpTo(a, b []float64, limit float64) (sum float64) {
	b = b[:len(a)]
	for j, v := range a {
		if sum += (v - b[j]) * (v - b[j]); sum >= limit {
			break
		}
	}
	return sum
}

// standardised returns positions in units in which the region of the search is about as wide along every coordinate.
func (r *run) standardised(points []point) [][]float64 {
	positions := make([][]float64, len(points))
	for i, p := range points {
		positions[i] = slices.Clone(p.y)
		for j, b := range r.bounds {
			switch {
			case r.prior != nil:
				positions[i][j] /= r.prior.parts[0].std(j)
			case b.closed():
				positions[i][j] = math.Sqrt(12) / (1 + math.Exp(-p.y[j]))
			case b.free():
				positions[i][j] /= r.Scale
			}
		}
	}
	return positions
}

// apartFromEnds returns the points from which the energy does not fall steadily along the line to the nearest lower end of a descent.
func (r *run) apartFromEnds(points []point) (apart []point) {
	shares := []float64{0.04, 0.23, 0.52, 0.81} // uneven, since modes may lie on a lattice
	ends := r.standardised(r.ends)
	var ys [][]float64
	var tested []point
	for i, position := range r.standardised(points) {
		p, nearest, distance := points[i], -1, math.Inf(1)
		for k, end := range r.ends {
			if d := floats.Distance(position, ends[k], 2); d < distance && end.energy < p.energy {
				nearest, distance = k, d
			}
		}
		if nearest < 0 {
			apart = append(apart, p)
			continue
		}
		tested = append(tested, p)
		for _, share := range shares {
			ys = append(ys, moved(p.y, share, difference(r.ends[nearest].y, p.y)))
		}
	}
	between := r.energiesAt(ys)
	for i, p := range tested {
		line := append([]point{p}, between[i*len(shares):][:len(shares)]...)
		if slices.Reverse(line); !slices.IsSortedFunc(line, lowerEnergy) {
			apart = append(apart, p)
		}
	}
	return apart
}

// surprise returns a score of how low the energy of a point is, compared with what the curvatures of the places predict. Beside modes that are
// normal distributions, the highest scores are in other basins. It extrapolates in the user's coordinates, since a logit would flatten every tail.
func (r *run) surprise() func(point) float64 {
	type mapped struct {
		x, slopes []float64 // the user's coordinates, and their derivatives
		logSlope  float64
	}
	inUserCoordinates := func(y []float64) mapped {
		m := mapped{x: make([]float64, len(y)), slopes: make([]float64, len(y))}
		for j, b := range r.bounds {
			var log float64
			m.x[j], m.slopes[j], log, _ = b.at(y[j])
			m.logSlope += log
		}
		return m
	}
	var centres []mapped
	for _, to := range r.places[:min(len(r.places), maxParts)] {
		centres = append(centres, inUserCoordinates(to.y))
	}
	linear, scratch := make([]float64, r.dim()), make([]float64, r.dim())
	return func(p point) float64 {
		predicted, own := math.Inf(1), inUserCoordinates(p.y)
		for k, centre := range centres {
			to := r.places[k]
			for j, x := range own.x {
				linear[j] = to.y[j] + (x-centre.x[j])/centre.slopes[j]
			}
			predicted = min(predicted, to.energy+centre.logSlope-own.logSlope+to.shape.distance(linear, scratch)/2)
		}
		offset := 1 + recordMargin - r.lowest
		return (predicted + offset) / (p.energy + offset)
	}
}
