// Package farmass searches a trained energy for mass that is far from all rows. No row lowers the energy there and few negatives raise it,
// so a network may have a spurious mode that neither its training nor a ladder has seen.
//
//	region := farmass.NewRegion(train, heldOut, dim)
//	logMass, err := farmass.Search(ctx, farmass.Whiten(energy, mean, factor), radius, outliers, region, stream)
//
// All points are whitened, so that the wall is a sphere.
// Descents from the wall find local minima. Chains then measure the shape of those that are far from the rows, and importance sampling
// measures their mass. The result is a lower bound.
package farmass

import (
	"cmp"
	"context"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// Energy returns E [n] and ∇E [n·dim] at points [n·dim].
type Energy func(ctx context.Context, x []float64) (energy, gradient []float64, err error)

const (
	// paths is the number of descents, and of chains.
	paths = 128
	// Half of the descents first follow the wall to its lowest parts. Then all are free.
	stepsOnWall = 40
	freeSteps   = 80
	// maxMinima limits the minima whose mass is measured.
	maxMinima = 3
)

// Search returns the logarithm of ∫ exp(−E) around the minima of the energy in a region; −Inf if it finds none. outliers are the
// farthest rows, see [ChooseStart]. Its errors are those of energy.
func Search(ctx context.Context, energy Energy, radius float64, outliers [][]float64, region *Region, stream *rng.Stream) (float64, error) {
	s := search{energy: energy, radius: radius, region: region, stream: stream, dim: region.dim}
	ends, err := s.descend(ctx, outliers)
	if err != nil {
		return 0, err
	}
	minima := s.chooseMinima(ends)
	if minima == nil {
		return math.Inf(-1), nil
	}
	return s.measureMass(ctx, minima)
}

type search struct {
	energy Energy
	radius float64 // of the wall
	region *Region
	stream *rng.Stream
	dim    int
}

// point has coordinates z [dim], with the energy and its gradient in these coordinates.
type point struct {
	z, gradient []float64
	energy      float64
}

// evaluate sets the energies and gradients of points. Where these are not finite, the energy is +Inf and the gradient 0.
func (s search) evaluate(ctx context.Context, points []point) error {
	var x []float64
	for _, p := range points {
		x = append(x, p.z...)
	}
	energy, gradient, err := s.energy(ctx, x)
	if err != nil {
		return err
	}
	for i := range points {
		p := &points[i]
		p.energy = energy[i]
		p.gradient = gradient[i*s.dim:][:s.dim]
		if sum := p.energy + floats.Sum(p.gradient); math.IsNaN(sum) || math.IsInf(sum, 0) {
			p.energy = math.Inf(1)
			clear(p.gradient)
		}
	}
	return nil
}

// descend returns the ends of descents from points of the wall.
func (s search) descend(ctx context.Context, outliers [][]float64) ([]point, error) {
	points := make([]point, paths)
	descents := make([]Descent, paths)
	for i := range points {
		points[i].z = ChooseStart(outliers, s.dim, s.stream)
		descents[i] = Descent{Z: points[i].z, Moves: make([]float64, s.dim)}
	}
	for step := range stepsOnWall + freeSteps {
		isOnWall := func(i int) bool { return step == 0 || step < stepsOnWall && i%2 == 0 }
		for i, d := range descents {
			if isOnWall(i) {
				d.Project(s.radius)
			}
			if step == stepsOnWall {
				clear(d.Moves)
			}
		}
		if err := s.evaluate(ctx, points); err != nil {
			return nil, err
		}
		for i, d := range descents {
			d.Step(points[i].gradient, s.radius, isOnWall(i))
		}
	}
	return points, s.evaluate(ctx, points)
}

// chooseMinima returns the lowest ends of descents that are in the region, and as far from each other as from the rows.
func (s search) chooseMinima(ends []point) (minima []point) {
	slices.SortStableFunc(ends, func(a, b point) int { return cmp.Compare(a.energy, b.energy) })
	var chosen []float64
	for _, p := range ends {
		if len(minima) == maxMinima || math.IsInf(p.energy, 1) {
			break
		}
		if x := p.z; s.region.isFarFrom(chosen, x) && s.region.Contains(x) {
			minima = append(minima, p)
			chosen = append(chosen, x...)
		}
	}
	return minima
}
