package posterior

import (
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file probes the support and the tails of the target before it is sampled. It answers two questions, by evaluating the energy E
// along lines through the main mode, r.places[0]:
//
//   - Does the energy have bounds that the user did not declare, as when it is +Inf for σ < 0? See [run.implicitBounds].
//   - Is the posterior improper, so that exp(−E) has no finite integral? See [run.checkProper].
//
// Both are heuristics on finitely many points. Positions are in the unconstrained coordinates y, see [interval].

// pointsNearMode returns n points of the support near the main mode. It proposes ever closer to the mode until enough proposals have a
// finite energy, and falls back on n copies of the mode.
func (r *run) pointsNearMode(n int) []point {
	const proposalsPerPoint, shrink, minSpread = 8, 8, 1e-6
	mode := r.places[0]
	for spread := 1.0; spread > minSpread; spread /= shrink {
		ys := make([][]float64, proposalsPerPoint*n)
		for i := range ys {
			ys[i] = moved(mode.y, spread, difference(mode.shape.draw(r.z), mode.y))
			// If the mode lies in a corner of the support, few draws around it are inside. So every other proposal lies on the way
			// to a point that is known to be inside.
			if other := r.feasibleStarts[i%len(r.feasibleStarts)]; i%2 == 1 {
				ys[i] = moved(mode.y, spread*r.z.Float64(), difference(other.y, mode.y))
			}
		}
		if inside := insideOnly(r.energiesAt(ys)); len(inside) >= n {
			return inside[:n]
		}
	}
	return slices.Repeat([]point{mode.point}, n)
}

// boundTolerance is the relative precision to which an implicit bound is trusted.
const boundTolerance = 1e-9

// implicitBounds returns the declared bounds together with those that the energy has by itself, and whether there are any of the latter.
//
// An implicit bound is a value of an unbounded coordinate beyond which the energy is not finite, whatever the other coordinates are. Once it
// is declared, the coordinate is transformed, so that chains no longer propose beyond it. A candidate is rejected if any point that was
// evaluated so far has a finite energy beyond it.
func (r *run) implicitBounds() (bounds []interval, found bool) {
	bounds = slices.Clone(r.bounds)
	from := r.pointsNearMode(4)
	unbounded := r.unboundedSides(from[0])
	for j, b := range r.bounds {
		for k, side := range []float64{-1, 1} {
			if !b.free() || unbounded[2*j+k] {
				continue
			}
			bound := r.findBound(from, j, side)
			slack := boundTolerance * math.Abs(bound)
			if !stats.IsFinite(bound) || side < 0 && r.seen[j].lo < bound-slack || side > 0 && r.seen[j].hi > bound+slack {
				continue
			}
			found = true
			if side < 0 {
				bounds[j].lo = bound
			} else {
				bounds[j].hi = bound
			}
		}
	}
	return bounds, found
}

// overflowRise is a rise of the energy, in nats, that only the far tails have. If the energy becomes infinite after such a rise, the cause
// is floating-point overflow, not a bound; and differences between such energies are mostly rounding.
const overflowRise = 1e6

// unboundedSides reports which sides certainly have no implicit bound, [dim·2]: entry 2j is the lower side of coordinate j, and 2j+1 the
// upper one. It is a cheap filter, with a few large batches, before [run.findBound] spends hundreds of evaluations on each remaining side.
//
// It steps from p very far along each side, and comes closer while the energy there is not finite. The side is unbounded if the farthest
// point is finite, or if the first finite one has risen by [overflowRise], or one of a few more between that and the last that was not.
func (r *run) unboundedSides(p point) []bool {
	const maxDistance, shrink, tries, bisections = 2e8, 8, 10, 3 // distances are in units of r.Scale
	unbounded := make([]bool, 2*r.dim())
	distances := slices.Repeat([]float64{maxDistance}, 2*r.dim())
	valueOf := func(i int) float64 { return p.y[i/2] + float64(2*(i%2)-1)*r.Scale*distances[i] }
	energiesOf := func(sides []int) (energies []float64) {
		for batch := range slices.Chunk(sides, probesAtOnce) {
			var shifts []shift
			for _, i := range batch {
				shifts = append(shifts, shift{i / 2, valueOf(i)})
			}
			energies = append(energies, energiesAlong(r.energiesAt, p.y, shifts)...)
		}
		return energies
	}
	undecided, bracketed := rng.Indices(2*r.dim()), []int{}
	for try := 0; try < tries && len(undecided) > 0; try++ {
		var outside []int
		for k, energy := range energiesOf(undecided) {
			switch i := undecided[k]; {
			case !stats.IsFinite(energy):
				outside = append(outside, i)
				distances[i] /= shrink
			case try == 0 || energy > p.energy+overflowRise || r.farFromMass(valueOf(i), energy-p.energy):
				unbounded[i] = true
			default:
				bracketed = append(bracketed, i)
				distances[i] *= math.Sqrt(shrink)
			}
		}
		undecided = outside
	}
	factor := math.Sqrt(shrink)
	for range bisections {
		factor = math.Sqrt(factor)
		for k, energy := range energiesOf(bracketed) {
			if i := bracketed[k]; stats.IsFinite(energy) {
				unbounded[i] = energy > p.energy+overflowRise || r.farFromMass(valueOf(i), energy-p.energy)
				distances[i] *= factor
			} else {
				distances[i] /= factor
			}
		}
		bracketed = slices.DeleteFunc(bracketed, func(i int) bool { return unbounded[i] })
	}
	return unbounded
}

// farFromMass reports whether a bound beyond a value, at which the energy has risen so much, is not worth finding. With many coordinates, each
// of which may overflow somewhere, that would take more evaluations than the sampling.
func (r *run) farFromMass(value, rise float64) bool {
	const minDistance = 10 // from 0, where bounds are usual, in units of r.Scale
	return r.dim() > maxScannedDim && rise > clippedPlateau && math.Abs(value) > minDistance*r.Scale
}

// findBound returns the implicit bound of coordinate j on one side, −1 or +1: the value nearest to from[0] at which the energy is not
// finite. It returns NaN if there is none, if it comes from overflow, or if it is not the same for all points of from.
func (r *run) findBound(from []point, j int, side float64) float64 {
	const (
		coarsePoints, growth, stepsBelowScale = 64, 1.5, 16 // the first grid is geometric, from 1.5⁻¹⁶ to 1.5⁴⁷ times r.Scale
		finePoints, rounds                    = 32, 12      // each further grid is uniform, and narrows the bracket 31 times
		zeroTolerance                         = 1e-14       // relative to the start of the search
		nearBound                             = 0.9         // share of the way to the bound at which overflow is looked for
		minUnderflow, maxUnderflow            = 150, 760    // exp(x) to exp(4x) become 0 in this range, which is no bound if it has no mass
	)
	p := from[0]
	evaluate := func(values []float64) []point {
		ys := make([][]float64, len(values))
		for i, v := range values {
			ys[i] = shifted(p.y, j, v)
		}
		return r.energiesAt(ys)
	}

	// Bracket the bound between the last value inside the support and the first one outside, on ever finer grids.
	inside, outside := p.y[j], math.NaN()
	grid := make([]float64, coarsePoints)
	for i := range grid {
		grid[i] = inside + side*r.Scale*math.Pow(growth, float64(i-stepsBelowScale))
	}
	for range rounds {
		points := evaluate(grid)
		firstOutside := slices.IndexFunc(points, func(p point) bool { return !p.inside() })
		if firstOutside < 0 && math.IsNaN(outside) {
			return math.NaN()
		}
		if firstOutside >= 0 {
			outside, points = grid[firstOutside], points[:firstOutside]
		}
		if len(points) > 0 {
			inside = grid[len(points)-1]
		}
		grid = floats.Span(make([]float64, finePoints), inside, outside)
	}
	bound := outside
	if math.Abs(bound) < zeroTolerance*math.Abs(p.y[j]) { // the most common bound, which the grids only approach
		bound = 0
	}

	// One batch confirms it: a point shortly before the bound, and for each other start a pair just inside and just outside.
	margin := boundTolerance * math.Abs(bound-p.y[j])
	ys := [][]float64{shifted(p.y, j, p.y[j]+nearBound*(bound-p.y[j]))}
	for _, q := range from[1:] {
		ys = append(ys, shifted(q.y, j, bound-side*margin), shifted(q.y, j, bound+side*margin))
	}
	points := r.energiesAt(ys)
	underflows := math.Abs(bound) > minUnderflow && math.Abs(bound) < maxUnderflow && points[0].energy > p.energy+minPlateau
	if points[0].energy > p.energy+overflowRise || underflows {
		return math.NaN()
	}
	for pair := range slices.Chunk(points[1:], 2) {
		if !pair[0].inside() || pair[1].inside() {
			return math.NaN()
		}
	}
	return bound
}

// checkProper returns why the posterior is improper and what to do about it, or the zero value if exp(−E) seems to have a finite integral.
//
// It estimates the tail exponent α, for a density that falls like distance^−α, from the energies at two very distant points of a ray. An
// integral needs α > 1 along almost every line, which is tried on both sides of each coordinate, and α > dim along almost every ray from a
// point, which is tried in a few random directions. These miss a flat ridge that is oblique to the axes: [run.findEndlessRidge] follows one.
func (r *run) checkProper() advice.Finding {
	const (
		divergedEnergy = -1e30 // a descent that gets below it has run away
		nearDistance   = 1e13  // in units of the coordinate's size
		distanceRatio  = 4     // of the far point to the near one
		nearBounded    = 150   // for bounded coordinates, which are logarithms or logits
		randomRays     = 4
		steepFall      = -1e3  // a tail exponent below it means that the energy is unbounded below
		exponentMargin = 0.001 // by which α must exceed its limit
	)
	p, dim := r.pointsNearMode(1)[0], r.dim()
	improper := func(problem, remedy string) advice.Finding {
		return advice.Finding{Code: "improper", Level: "bad", Problem: "the posterior is improper: " + problem, Remedies: []advice.Remedy{{Words: remedy}}}
	}
	unboundedBelow := func(name string) advice.Finding {
		return improper("the energy falls without end along "+name, "check its sign, which is that of minus the log density, or bound this parameter")
	}
	if mode := r.places[0]; mode.energy < divergedEnergy {
		return unboundedBelow(r.Names[highest(rng.Indices(dim), 1, func(j int) float64 { return math.Abs(mode.y[j]) })[0]])
	}

	// A near and a far point for each ray: first 2·dim rays along the axes, then the random ones.
	var shifts []shift
	for j, b := range r.bounds {
		for _, side := range []float64{1, -1} {
			near, far := side*nearBounded, side*(distanceRatio*nearBounded)
			if size := r.Scale + math.Abs(r.feasibleStarts[0].y[j]); b.free() {
				near, far = side*size*nearDistance, side*size*(distanceRatio*nearDistance)
			}
			shifts = append(shifts, shift{j, near}, shift{j, far})
		}
	}
	tails := energiesAlong(r.uncheckedEnergies, p.y, shifts)
	var ys [][]float64
	for range randomRays {
		direction := r.z.Normals(dim)
		ys = append(ys, moved(p.y, nearDistance*r.Scale, direction), moved(p.y, distanceRatio*nearDistance*r.Scale, direction))
	}
	for _, q := range r.uncheckedEnergies(ys) {
		tails = append(tails, q.energy)
	}
	for ray := range len(tails) / 2 {
		near, far := tails[2*ray], tails[2*ray+1]
		alongAxis, j := ray < 2*dim, ray/2
		exponent := (far - near) / math.Log(distanceRatio)
		switch {
		case !stats.IsFinite(near) || !stats.IsFinite(far) || near > p.energy+overflowRise: // the density has vanished
		case alongAxis && exponent < steepFall && near < r.feasibleStarts[0].energy:
			return unboundedBelow(r.Names[j])
		case alongAxis && exponent >= 1+exponentMargin, !alongAxis && exponent >= float64(dim)+exponentMargin: // the tail is integrable
		case math.Abs(exponent) < flatExponent && far > p.energy+minPlateau:
			if alongAxis {
				r.notePlateau(j, far-p.energy)
			}
		case alongAxis:
			return improper("the density does not fall off along "+r.Names[j], "give this parameter a prior, or bounds")
		default:
			return improper("its tails are too heavy for an integral", "give the parameters priors, or bounds")
		}
	}
	if a, b, found := r.findEndlessRidge(); found {
		problem := fmt.Sprintf("the energy stays as low without end along a direction of %s and %s, which the data do not tell apart", r.Names[a], r.Names[b])
		return improper(problem, "give them priors, or bounds")
	}
	return advice.Finding{}
}

// Libraries clip probabilities at the smallest float, so that an energy becomes flat far above its minimum: by 708 nats times the concentration
// for a Dirichlet distribution in float64, and by 87 in float32. Strictly, such a posterior is improper. The plateau is an artefact, though,
// and counts as outside of the support.
const (
	flatExponent   = 0.05 // a tail exponent of a smaller magnitude may be rounding, and counts as flat
	minPlateau     = 50   // height in nats from which a plateau has no mass, even if it is 10¹³ wide
	clippedPlateau = 300  // height in nats below which a missing prior is as likely a cause as clipping
)

// notePlateau records the advice about a plateau along coordinate j, at a height in nats above the mode. A low plateau is a warning, which
// later ones do not replace.
func (r *run) notePlateau(j int, height float64) {
	if r.plateau.Level == "warn" {
		return
	}
	r.plateau = advice.Finding{Code: "plateau", Level: "note",
		Problem:  fmt.Sprintf("far along %s the energy is flat, %.0f nats above the samples, which counts as outside of the support", r.Names[j], height),
		Remedies: []advice.Remedy{{Words: "if no clipped probability explains it, give this parameter a prior, or bounds"}}}
	if height < clippedPlateau {
		r.plateau.Level = "warn"
	}
}

// findEndlessRidge looks for parameters that are not identified, as a and b in a likelihood of a + b without priors. It reports whether a
// ridge of the density reaches ten orders of magnitude away from the main mode, and the two coordinates that change most along it.
//
// Descents from different starts end at different points of such a ridge. From each end that is as low as the mode, it extrapolates the
// line from the mode, descends back onto the ridge, and repeats. Around an isolated mode the descents return instead, and are dropped.
func (r *run) findEndlessRidge() (a, b int, found bool) {
	const (
		maxStarts, maxRounds = 8, 16
		extrapolation        = 30   // factor by which each round extends the distance from the mode
		endlessDistance      = 1e10 // in units of r.Scale
		energyTolerance      = 1    // nats above the mode that still count as on the ridge
		maxRetreat           = 3    // a descent that shrinks its distance by this factor is returning to the mode
	)
	mode := r.places[0].point
	if r.blackBox && (r.places[0].isolated || r.boxed()) { // its descents are too expensive for a mere precaution
		return 0, 0, false
	}
	ends := r.descend(r.feasibleStarts[:min(maxStarts, len(r.feasibleStarts))])
	for range maxRounds {
		var ys [][]float64
		for _, p := range ends {
			if offset := difference(p.y, mode.y); p.energy < mode.energy+energyTolerance && floats.Norm(offset, 2) > 0 {
				if floats.Norm(offset, 2) > endlessDistance*r.Scale && p.energy > mode.energy-overflowRise {
					order := highest(rng.Indices(len(offset)), 2, func(j int) float64 { return math.Abs(offset[j]) })
					return order[0], order[len(order)-1], true
				}
				ys = append(ys, moved(mode.y, extrapolation, offset))
			}
		}
		starts := insideOnly(r.energiesAt(ys))
		ends = nil
		for i, d := range r.descend(starts) {
			if floats.Distance(d.y, mode.y, 2) > max(floats.Distance(starts[i].y, mode.y, 2)/maxRetreat, r.Scale) {
				ends = append(ends, d)
			}
		}
	}
	return 0, 0, false
}

// shift is a value for one coordinate of a position.
type shift struct {
	coordinate int
	to         float64
}

// energiesAlong evaluates a position with each of some shifts. There may be several for every coordinate, so it keeps only a batch in memory.
func energiesAlong(evaluate func([][]float64) []point, from []float64, shifts []shift) (energies []float64) {
	const maxNumbers = 1 << 23
	for batch := range slices.Chunk(shifts, max(blockRows, maxNumbers/len(from))) {
		ys := make([][]float64, len(batch))
		for i, s := range batch {
			ys[i] = shifted(from, s.coordinate, s.to)
		}
		for _, p := range evaluate(ys) {
			energies = append(energies, p.energy)
		}
	}
	return energies
}
