package regularise

import (
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/energy/farmass"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// This file has the search. One outlier puts the wall far from the other rows, and in between a network can fall along valleys so narrow that
// no chain enters them. So some points descend the energy on spheres there. The chains would get too few draws of a point whose importance
// weight is far above that of the rows, and such a point is raised in their place.

// UsualSearchPoints is the default of [Config.SearchPoints].
const UsualSearchPoints = 64

const (
	// The spheres begin at innerMargin times the radius that holds innerShare of the rows. Nearer ones would blunt curved tails.
	innerMargin, innerShare = 1.5, 0.99
	// meanLifetime is the number of steps after which a point that has found nothing begins again.
	meanLifetime = 200
	// A point is raised by raiseWeight for each nat, up to maxExcess, by which its log weight is more than tolerance above that of the rows.
	raiseWeight, tolerance, maxExcess = 0.1, 2, 10
)

// searcher is a point of the search.
type searcher struct {
	farmass.Descent
	radius float64 // 0 if it is to begin again
	excess float64 // in nats, at its last step
}

// sizeOfSearcher is the length of its state: the radius, the excess, the point and its last move.
func sizeOfSearcher(dim int) int { return 2 + 2*dim }

// findInnerRadius returns the radius of the smallest sphere for rows [n·dim].
func (t *Terms) findInnerRadius(rows []float64) float64 {
	var radii []float64
	for z := range slices.Chunk(t.Wall.Whiten(rows, t.dim), t.dim) {
		radii = append(radii, floats.Norm(z, 2))
	}
	slices.Sort(radii)
	return innerMargin * radii[int(innerShare*float64(len(radii)))]
}

// readSearchers returns the points of a state on their spheres. Some of those that have found nothing begin again.
func (t *Terms) readSearchers(state []float32, stream *rng.Stream) (searchers []searcher) {
	inner := t.anchors().inner
	for v := range slices.Chunk(backend.To64(state), sizeOfSearcher(t.dim)) {
		s := searcher{radius: v[0], excess: v[1], Descent: farmass.Descent{Z: v[2:][:t.dim], Moves: v[2+t.dim:]}}
		if s.radius == 0 || s.excess == 0 && stream.IntN(meanLifetime) == 0 {
			u := stream.Float64() // Its square leaves points near the rows if the wall is very far.
			s.radius = inner + float64(u*u*max(0, t.Wall.Radius()+1-inner))
			s.Z = farmass.ChooseStart(t.anchors().outliers, t.dim, stream)
			clear(s.Moves)
		}
		s.Project(s.radius)
		searchers = append(searchers, s)
	}
	return searchers
}

// writeSearchers is the inverse of readSearchers.
func (t *Terms) writeSearchers(state []float32, searchers []searcher) {
	for i, s := range searchers {
		copy(state[i*sizeOfSearcher(t.dim):], backend.To32(slices.Concat([]float64{s.radius, s.excess}, s.Z, s.Moves)))
	}
}

// locate returns the coordinates of the searchers, [n][dim]. One beyond a bound is folded back, and goes on from there on another sphere.
// It gives up if that has brought it among the rows.
func (t *Terms) locate(searchers []searcher) (points [][]float64) {
	for _, s := range searchers {
		points = append(points, slices.Clone(s.Z))
	}
	t.wallRoot.multiply(points)
	for i, x := range points {
		floats.Add(x, t.Wall[:t.dim])
		if s := &searchers[i]; t.fold(x) {
			s.Z = t.Wall.Whiten(x, t.dim)
			if s.radius = floats.Norm(s.Z, 2); s.radius < t.anchors().inner {
				s.radius = 0
			}
		}
	}
	return points
}

// findUsualLogWeight returns the median of −f − log Reference over rows, whose probes come first. A mean would follow outliers.
func findUsualLogWeight(rows []anchor, probes []probe) float64 {
	logWeights := make([]float64, len(rows))
	for i, a := range rows {
		logWeights[i] = -probes[i].energy - a.logReference
	}
	return stats.Median(logWeights)
}

// raiseMinima returns a term for each searcher at its probe, and moves the searchers on. usual is the log weight of the rows.
func (t *Terms) raiseMinima(searchers []searcher, probes []probe, usual float64) (terms []term) {
	if len(probes) == 0 {
		return nil
	}
	x := make([]float64, 0, len(probes)*t.dim)
	slopes := make([][]float64, len(probes)) // in the coordinates of the wall
	for i, p := range probes {
		x, slopes[i] = append(x, p.x...), slices.Clone(p.gradient)
	}
	t.wallRoot.multiplyTransposed(slopes)
	logReferences := t.logReferences(x)
	for i, p := range probes {
		s := &searchers[i]
		if !p.isFinite() || !stats.AllFinite(slopes[i]) || s.radius == 0 {
			s.radius = 0
			terms = append(terms, term{x: p.x})
			continue
		}
		s.excess = 0
		if excess := -p.energy - t.Wall.EnergyAt(s.radius) - logReferences[i] - usual - tolerance; excess > 0 {
			s.excess = min(excess, maxExcess)
		}
		terms = append(terms, term{p.x, -raiseWeight * s.excess / float64(len(probes))})
		s.Step(slopes[i], s.radius, true)
	}
	return terms
}
