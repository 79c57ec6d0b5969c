package posterior

import (
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/support/subsample"
)

// This file searches a black box for modes. A descent costs hundreds of calls there, so a pass chooses a few starts among its probes, and
// the passes grow only while they find something.

const (
	firstProbes   = 256
	maxPassEffort = 8 // the factor by which a pass has more descents than the first
	// maxUnseen is the share of descents that end in a minimum of their own, above which the search goes on.
	maxUnseen = 0.4
)

// beginByValues is [run.begin] for a black box. It finds a first place with few calls, so that a small budget has a result too.
func (r *run) beginByValues(known [][]float64) error {
	var ys [][]float64
	if r.Prior != nil {
		var valid []point
		for _, x := range subsample.Evenly(slices.Collect(slices.Chunk(r.Prior, r.dim())), 1, maxFitted) {
			if y := r.unbounded(x); finite(floats.Sum(y)) {
				valid = append(valid, point{y: y})
			}
		}
		if len(valid) > 1 {
			r.prior = fitTo(valid, around(valid, 8), 2, r.z)
		}
		for _, p := range subsample.Evenly(valid, 1, firstProbes) {
			ys = append(ys, p.y)
		}
	}
	for len(ys) < firstProbes {
		ys = append(ys, r.blind(2*r.Scale))
	}
	var told [][]float64
	for _, x := range known {
		told = append(told, r.unbounded(x))
	}
	given := insideOnly(r.energiesAt(told))
	if origin := r.unbounded(make([]float64, r.dim())); finite(floats.Sum(origin)) {
		ys[0] = origin // spikes of priors are there
	}
	var probes []point
	for batch := range slices.Chunk(ys, blockRows) {
		if len(probes)+len(given) == 0 || !r.late(searchTime/4) {
			probes = append(probes, insideOnly(r.energiesAt(batch))...)
		}
	}
	if len(probes)+len(given) == 0 {
		probes = r.findFeasible()
	}
	r.feasibleStarts = slices.Concat(subsample.Evenly(probes, 1, blockRows), given)
	r.settle(lowestPoints(slices.Concat(probes, given), 1))
	for batch := range slices.Chunk(given, maxOdd) {
		r.settle(batch)
	}
	if r.err == nil && len(r.places) == 0 {
		return fmt.Errorf("%w: give bounds (--lower, --upper) or a starting point (--starts)", ErrNoSupport)
	}
	return r.err
}

// probeByValues evaluates the probes of a pass: half or more from the prior or all over the bounds if there are any, and the others at all
// widths. In few dimensions they are more, since they can hit small basins there.
func (r *run) probeByValues() (probes []point) {
	n, widths := min(max(12288/r.dim(), 512), 1536), []int{0, 1, 2}
	if !r.boxed() {
		n, widths = n*5/4, slices.Concat(subsample.Indices(5), subsample.Indices(5), subsample.Indices(denseWidths), subsample.Indices(firstWidths))
	}
	r.widest = r.width(slices.Max(widths))
	ys := make([][]float64, n)
	for i := range ys {
		switch {
		case i%2 == 0 && r.prior != nil:
			ys[i] = r.prior.draw(r.z)
		case i%4 != 3 && r.boxed():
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

// passByValues is [run.searchPass] for a black box.
func (r *run) passByValues() (over bool) {
	const maxIdlePasses, enoughDescents = 6, 200
	r.idlePasses++
	if r.scanLines() {
		r.idlePasses = 0
	}
	probes := slices.DeleteFunc(r.probeByValues(), func(p point) bool {
		to := r.explaining(p)
		if to != nil {
			to.hits++
		}
		return to != nil
	})
	modes, _ := r.modes()
	each := max(2, 12/r.dim()) * min(max(modes, r.passes, 1), maxPassEffort)
	starts := slices.Concat(r.localMinima(probes, each), r.surprising(probes, each), probes[:min(len(probes), each/2)])
	if len(r.settle(starts)) > 0 {
		r.idlePasses = 0
		r.scanLines()
	}
	r.passes++
	modes, once := r.modes()
	singletons, deep := r.singletons()
	rugged := float64(singletons) > maxUnseen*float64(deep)+1 && deep < enoughDescents && r.places[0].isolated
	exhausted := r.idlePasses >= min(max(modes, 2), 3) && (once == 0 && !r.unsaturated() || r.idlePasses >= maxIdlePasses) && !rugged
	r.cutShort = r.late(searchTime)
	r.tooManyModes = r.tooManyModes || !exhausted && r.passes == maxPasses
	return exhausted || r.cutShort || r.tooManyModes
}

// localMinima returns up to n points that are lower than all their nearest neighbours, the lowest first (Törn and Viitanen, "Topographical
// global optimization", 1992). It leaves out those from which the energy falls all the way to a minimum that is known.
func (r *run) localMinima(points []point, n int) (minima []point) {
	const testsPerStart = 4
	all := slices.Concat(lowestPoints(points, len(points)), r.ends)
	positions := r.standardised(all)
	neighbours, squares := min(r.dim()+3, 12), make([]float64, len(all))
	for i := range points {
		toLower := math.Inf(1)
		for k, other := range all {
			squares[k] = 0
			for j, v := range positions[k] {
				squares[k] += (v - positions[i][j]) * (v - positions[i][j])
			}
			if other.energy < all[i].energy {
				toLower = min(toLower, squares[k])
			}
		}
		nearer := 0
		for _, square := range squares {
			if square < toLower && square > 0 {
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

// surprising returns the n points whose energies are lowest, compared with what the curvatures of the places predict. Beside modes that are
// normal distributions, these are in other basins. It extrapolates in the user's coordinates, since a logit would flatten every tail.
func (r *run) surprising(points []point, n int) []point {
	linear, scratch := make([]float64, r.dim()), make([]float64, r.dim())
	return highest(points, n, func(p point) float64 {
		predicted := math.Inf(1)
		for _, to := range r.places[:min(len(r.places), maxParts)] {
			energy := to.energy
			for j, b := range r.bounds {
				x, _, logSlope, _ := b.at(p.y[j])
				centre, slope, centreLogSlope, _ := b.at(to.y[j])
				linear[j], energy = to.y[j]+(x-centre)/slope, energy+centreLogSlope-logSlope
			}
			predicted = min(predicted, energy+to.shape.distance(linear, scratch)/2)
		}
		offset := 1 + recordMargin - r.lowest
		return (predicted + offset) / (p.energy + offset)
	})
}

// settleByValues is [run.settleEnds] for a black box.
func (r *run) settleByValues(ends []*valueDescent) (fruitful []int) {
	for _, i := range highest(subsample.Indices(len(ends)), len(ends), func(i int) float64 { return -ends[i].energy }) {
		d := ends[i]
		if len(r.places) > 0 && r.lateForDescents() {
			break
		}
		all, to := r.logMass(), d.joined
		light := (&descent{point: d.point, variance: d.variances()}).roughMass() < all-negligible
		if to == nil && !light {
			to = r.known(d.point)
		}
		if to != nil {
			to.hits++
			r.minima = append(r.minima, to.energy)
			continue
		}
		if r.noteEnd(d); light {
			continue
		}
		p := r.weighByValues(d)
		if r.isNew(p, all) {
			fruitful = append(fruitful, i)
		}
		r.keep(p)
	}
	return fruitful
}

// noteEnd remembers the end of a descent that is not at a place. These descents are too rough for [run.singletons] to tell minima apart
// by their energies, so one that is known already counts with its first energy.
func (r *run) noteEnd(d *valueDescent) {
	const tolerance, maxEnds = 0.05, 4 * maxModes // nats
	variances := d.variances()
	same := slices.IndexFunc(r.ends, func(end point) bool {
		for j, v := range variances {
			if math.Pow(end.y[j]-d.y[j], 2) > v {
				return false
			}
		}
		return math.Abs(end.energy-d.energy) < tolerance
	})
	if same >= 0 {
		r.minima = append(r.minima, r.ends[same].energy)
		return
	}
	if r.ends = lowestPoints(append(r.ends, d.point), maxEnds); d.converged {
		r.minima = append(r.minima, d.energy)
	}
}
