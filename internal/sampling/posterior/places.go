package posterior

import (
	"math"
	"slices"
	"sync"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/fit/importance"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

const (
	placeDraws = 64   // that weigh a place
	maxModes   = 256  // isolated ones that a search keeps
	maxRidges  = 32   // places that are not isolated
	maxOdd     = 24   // ridges that are weighed in a batch of descents, and places without mass before it gets stricter
	noMass     = 1e-4 // the share below which a place is ignored
	// likeNormal is the share of effective draws from which a place needs no chains to find its shape.
	likeNormal = 0.5
)

// place is a minimum of the energy, with a first approximation of the density around it.
type place struct {
	point
	shape     *component
	isolated  bool    // not on a ridge or a plateau
	logMass   float64 // log ∫exp(−E) over the core of the shape, by importance sampling
	effective float64 // share of the draws for that
	hits      int     // descents that ended here
	explored  bool    // it has a part in the reference
}

// inCore reports whether y is in the region that has about 99 % of a normal distribution with the shape of the place.
func (p *place) inCore(y, scratch []float64) bool {
	dim := float64(len(y))
	return p.shape.distance(y, scratch) < dim+3*math.Sqrt(2*dim)+2
}

// maxMass bounds the log mass of a place from above: uneven weights underestimate it.
func (p *place) maxMass() float64 {
	if p.effective >= likeNormal {
		return p.logMass
	}
	return p.logMass + 5 + float64(len(p.y))/2
}

// reaches returns for each coordinate the distance from p within which the energy rises by about ½, on the side where it rises less.
func (r *run) reaches(p point, guess []float64) []float64 {
	reach, short, long := make([]float64, len(guess)), make([]float64, len(guess)), slices.Repeat([]float64{math.Inf(1)}, len(guess))
	var open []int
	for j, v := range guess {
		reach[j], open = max(math.Sqrt(v)/100, 1e-12*math.Abs(p.y[j])), append(open, j) // from below, so as not to land in the next mode
	}
	for tries := 0; len(open) > 0 && tries < 16; tries++ {
		var shifts []shift
		for _, j := range open {
			shifts = append(shifts, shift{j, p.y[j] + reach[j]}, shift{j, p.y[j] - reach[j]})
		}
		sides := energiesAlong(r.energiesAt, p.y, shifts)
		open = slices.DeleteFunc(open, func(j int) bool {
			rise := min(sides[0], sides[1]) - p.energy
			if sides = sides[2:]; rise > 0.2 && rise < 1.2 {
				return true
			} else if rise < 0.5 {
				short[j] = reach[j]
			} else {
				long[j] = reach[j]
			}
			if reach[j] *= min(max(math.Sqrt(0.5/max(rise, 0)), 1.0/30), 30); short[j] > 0 && stats.IsFinite(long[j]) {
				reach[j] = math.Sqrt(short[j] * long[j])
			}
			return long[j] < 1.5*short[j]
		})
	}
	return reach
}

// curvature returns the factor of the inverse Hessian at p, from differences of gradients over a share of the reach; nil if it is not
// positive definite, or does not fit the reach. At the edge of the support differences are one-sided.
func (r *run) curvature(p point, reach []float64, share float64) triangle {
	dim := len(reach)
	var ys [][]float64
	for j, h := range reach {
		ys = append(ys, shifted(p.y, j, p.y[j]+share*h), shifted(p.y, j, p.y[j]-share*h))
	}
	sides, hessian := r.at(ys), newTriangle(dim, true)
	for i := range sides {
		if !sides[i].inside() {
			sides[i] = p
		}
	}
	slope := func(i, j int) float64 {
		return (sides[2*i].gradient[j] - sides[2*i+1].gradient[j]) / (sides[2*i].y[i] - sides[2*i+1].y[i])
	}
	for i, row := range hessian {
		for j := range row {
			row[j] = (slope(i, j) + slope(j, i)) / 2
		}
		if fit := row[i] * reach[i] * reach[i]; !(fit > 0.1 && fit < 10) {
			return nil
		}
	}
	return hessian.inverseFactor()
}

// weigh finds the shape and the mass around the end of a descent.
func (r *run) weigh(d *descent) *place {
	dim, p := r.dim(), &place{point: d.point, hits: 1}
	reach := sync.OnceValue(func() []float64 { return r.reaches(d.point, d.variance) }) // a black box seldom needs it
	// The second step of the differences is for kinks, flat bottoms and the errors of a solver.
	converged, steps := d.done || dim > fullUpTo, []float64{1e-3, 1}
	curvature := func(share float64) triangle { return r.curvature(d.point, reach(), share) }
	if v := d.byValues; v != nil {
		converged, steps = v.converged, []float64{differenceStep, 1.5}
		curvature = func(h float64) triangle { return r.curvatureByValues(v, h) }
	}
	var factor triangle
	p.isolated = converged && dim > fullUpTo
	for _, step := range steps {
		if dim > fullUpTo || p.isolated || factor != nil && (!converged || !r.blackBox) {
			break
		}
		if l := curvature(step); l != nil && r.describes(l, d.point, 0.5) {
			factor, p.isolated = l, converged && r.describes(l, d.point, 1.5)
		}
	}
	if factor == nil {
		factor = diagonalOf(reach())
	}
	r.measureMass(p, factor)
	return p
}

// measureMass gives a place the shape with a factor of the covariance, and the mass that draws of it show.
func (r *run) measureMass(p *place, factor triangle) {
	dim := r.dim()
	p.shape = newComponent(p.y, factor, nearlyNormal(dim))
	ys, logs, z := make([][]float64, placeDraws), make([]float64, placeDraws), make([]float64, dim)
	for i := range ys {
		ys[i] = p.shape.draw(r.z)
	}
	for i, q := range r.energiesAt(ys) {
		if logs[i] = -q.energy - p.shape.logAt(p.shape.distance(q.y, z)); !p.inCore(q.y, z) {
			logs[i] = math.Inf(-1)
		}
	}
	w := importance.Normalise(logs)
	p.logMass, p.effective = w.LogZ, w.ESS/placeDraws
	p.shape.proven = p.effective > 0.8
	if w.ESS == 0 { // in a corner of the support
		p.logMass = -p.energy - p.shape.logPeak - float64(dim)
	}
}

// describes reports whether the energy rises about as a normal distribution with this factor says, so many deviations along each of its columns. On a curved
// ridge it rises far more.
func (r *run) describes(factor triangle, p point, deviations float64) bool {
	var ys [][]float64
	for j := range factor {
		for _, side := range []float64{deviations, -deviations} {
			y := slices.Clone(p.y)
			factor.addTimes(y, side, shifted(make([]float64, len(y)), j, 1))
			ys = append(ys, y)
		}
	}
	for pair := range slices.Chunk(r.energiesAt(ys), 2) {
		if rise := min(pair[0].energy, pair[1].energy) - p.energy; rise > 10 || rise < -0.05 {
			return false
		}
	}
	return true
}

// nearest returns the n places that are closest to y in their own shapes.
func (r *run) nearest(y []float64, n int) []*place {
	z := make([]float64, len(y))
	return highest(r.places, n, func(p *place) float64 { return -p.shape.distance(y, z) })
}

// known returns the place at which p is, or to which a straight line leads from p without a hill; nil if there is none.
func (r *run) known(p point) *place {
	near := slices.DeleteFunc(r.nearest(p.y, 3), func(to *place) bool { return p.energy < to.energy-1 })
	if len(near) > 0 && near[0].isolated && p.energy < near[0].energy+1 && near[0].shape.distance(p.y, make([]float64, len(p.y))) < 0.25 {
		return near[0]
	}
	shares := []float64{0.04, 0.17, 0.33, 0.52, 0.71, 0.89} // uneven, since modes may lie on a lattice
	var ys [][]float64
	for _, to := range near {
		for _, share := range shares {
			ys = append(ys, moved(p.y, share, difference(to.y, p.y)))
		}
	}
	between := r.energiesAt(ys)
	for i, to := range near {
		if slices.MaxFunc(between[i*len(shares):][:len(shares)], lowerEnergy).energy < max(p.energy, to.energy)+0.1 {
			return to
		}
	}
	return nil
}

// logMass is the best lower estimate of log Z so far.
func (r *run) logMass() float64 {
	logs := []float64{math.Inf(-1)}
	for _, p := range r.places {
		if p.isolated {
			logs = append(logs, p.logMass)
		} else { // these overlap
			logs[0] = max(logs[0], p.logMass)
		}
	}
	return max(floats.LogSumExp(logs), r.logZ)
}

// settle descends from points, and adds the minima that are new and may have mass to the places. It reports whether that has found a new
// mode, or a ridge that is deeper than all before or that the reference lacks.
func (r *run) settle(starts []point) bool { return r.settleEnds(r.descend(starts)) }

// settleEnds is settle for descents that have ended.
func (r *run) settleEnds(ends []*descent) (fruitful bool) {
	minimumOf := map[int]int{} // for an end, its index in r.minima
	for i, d := range ends {
		energy, counts := d.energy, d.atMinimum()
		first, known := r.noteEnd(d.point, d.variance)
		if r.blackBox { // its descents are too rough for [run.singletons] to tell minima apart by their own energies
			energy, counts = first, counts || known || d.byValues.joined != nil
		}
		if counts {
			minimumOf[i], r.minima = len(r.minima), append(r.minima, energy)
		}
	}
	apart := slices.Repeat([]float64{math.Inf(1)}, len(ends)) // from the nearest end that was looked at
	order := highest(rng.Indices(len(ends)), len(ends), func(i int) float64 { return -ends[i].energy })
	var weighed []point
	for turn, light, ridges := 0, 0, 0; ridges < maxOdd && len(order) > 0 && (len(r.places) == 0 || !r.lateForDescents()); turn++ {
		next := 0
		for k, i := range order { // the lowest and the most remote in turn, so that one ridge does not use up all attempts
			if turn%2 == 1 && apart[i] > apart[order[next]] {
				next = k
			}
		}
		i, d := order[next], ends[order[next]]
		order = slices.Delete(order, next, next+1)
		for _, k := range order {
			apart[k] = min(apart[k], floats.Distance(ends[k].y, d.y, 2))
		}
		all := r.logMass()
		var p *place
		switch {
		case r.blackBox && d.byValues.joined != nil:
			p = d.byValues.joined
		case r.blackBox && d.roughMass() < all-negligible, max(d.roughMass(), -d.energy) < all-30-3*float64(r.dim()),
			light >= maxOdd && d.roughMass() < all+math.Log(noMass)-2-float64(r.dim())/2:
			continue
		default:
			p = r.known(d.point)
		}
		if p == nil && r.dim() > fullUpTo { // weighing takes far more evaluations than a descent, which is better finished first
			if !d.done {
				d = r.descend([]point{d.point})[0]
				p = r.known(d.point)
			}
			if p == nil && slices.ContainsFunc(weighed, func(q point) bool { return sameMinimum(d.point, q) }) { // it had no mass
				continue
			}
			weighed = append(weighed, d.point)
		}
		if p != nil {
			p.hits++
			if at, counted := minimumOf[i]; counted { // in a narrow valley descents stall at many energies
				r.minima[at] = p.energy
			}
			continue
		}
		p = r.weigh(d)
		if r.isNew(p, all) {
			fruitful = true
		} else if p.maxMass() < all+math.Log(noMass) {
			if light++; !p.isolated && light > maxOdd {
				ridges++
			}
		} else if !p.isolated {
			ridges++
		}
		r.keep(p)
	}
	return fruitful
}

// noteEnd remembers the end of a descent, where the density has some variances. If it is known already, noteEnd
// returns its first energy.
func (r *run) noteEnd(d point, variances []float64) (first float64, known bool) {
	const tolerance, maxEnds = 0.05, 4 * maxModes // nats
	same := slices.IndexFunc(r.ends, func(end point) bool {
		for j, v := range variances {
			if math.Pow(end.y[j]-d.y[j], 2) > v {
				return false
			}
		}
		return math.Abs(end.energy-d.energy) < tolerance
	})
	if same >= 0 {
		return r.ends[same].energy, true
	}
	r.ends = lowestPoints(append(r.ends, point{y: d.y, energy: d.energy}), maxEnds)
	return d.energy, false
}

// sameMinimum reports whether two descents have converged to the same point.
func sameMinimum(a, b point) bool {
	const tolerance = 1e-3
	return math.Abs(a.energy-b.energy) < tolerance && floats.Distance(a.y, b.y, 2) < tolerance*floats.Norm(a.y, 2)
}

// isNew reports whether a place adds to the known log mass: as a mode, or as a ridge that is deeper or that the reference lacks.
func (r *run) isNew(p *place, known float64) bool {
	weighty := p.logMass > known+math.Log(10*noMass)
	return weighty && (p.isolated || r.fit != nil && -p.energy-r.fit.logDensity(p.y) > known+uncovered) || p.logMass > known+2
}

// keep adds a place, and drops those that have no mass or are too many.
func (r *run) keep(p *place) {
	if r.phase <= searching && p.isolated && r.logMass() < p.logMass+math.Log(noMass) { // however many the earlier ones were, they no longer matter
		r.tooManyModes = false
	}
	r.places = append(r.places, p)
	minLogMass, modes, ridges := r.logMass()+math.Log(noMass), 0, 0
	r.places = highest(r.places, len(r.places), func(p *place) float64 { return p.logMass })
	heaviest := r.places[0]
	r.places = slices.DeleteFunc(r.places, func(p *place) bool {
		switch {
		case p != heaviest && p.maxMass() < minLogMass:
			return true
		case !p.isolated && (r.fit == nil || p.explored):
			ridges++
			return ridges > maxRidges
		}
		modes++
		r.tooManyModes = r.tooManyModes || modes > maxModes && p.logMass > minLogMass-math.Log(maxModes)
		return modes > maxModes
	})
}
