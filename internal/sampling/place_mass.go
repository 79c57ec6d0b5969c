package sampling

import (
	"cmp"
	"context"
	"math"
	"slices"

	"gonum.org/v1/gonum/mat"

	"github.com/kelvin-ebm/kelvin/internal/support/subsample"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// Settings for the comparison of the mass around a minimum with the states that a ladder has there.
const (
	leastMass     = 0.05 // the smallest share that matters
	fewerFound    = 4    // the factor by which the states may be fewer, since the mass is an estimate
	mostWeighed   = 200  // the largest dimension, since a whole matrix is needed
	statesWeighed = 4096 // states that are looked at
	mostDescents  = 4    // from states that belong to no known minimum
	emptyMass     = 1e-3 // the share below which a minimum is none of the distribution's modes
	steepest      = 3    // change of the energy over a deviation of the reference above which a descent has not ended
)

// weigh looks for a minimum of the energy around which the ladder has far fewer states than the distribution, notes it in the last round,
// and returns its place, or nil. A ladder may enter a narrow mode so rarely that its chains agree without it, and leave it so fast that chains
// that begin there seem to forget it. The places are those given, and those to which the lowest states outside of them lead.
func (o SampleOptions) weigh(ctx context.Context, b *backend.Backend, e models.Energy, places []float32, t *Tempering) (missed []float32, err error) {
	last, dim := t.Final(), e.Dim()
	if last.LogZ == nil || len(t.X) == 0 || dim > mostWeighed {
		return nil, nil
	}
	at, err := engine.NewEvaluator(b, e, o.Weights, 2*dim+1)
	if err != nil {
		return nil, err
	}
	defer at.Close()
	states, err := lowestFirst(ctx, at, backend.To64(t.X), dim)
	if err != nil {
		return nil, err
	}
	var known []ellipsoid
	weigh := func(x []float64) (fresh bool, err error) {
		near, logMass, err := laplace(ctx, at, x)
		if err != nil || near == nil || slices.ContainsFunc(known, func(k ellipsoid) bool { return k.holds(x) }) {
			return false, err
		}
		known = append(known, *near)
		expected, found := 1/(1+math.Exp(last.LogZ.Bridge-logMass)), near.share(states) // of the distribution together with this place
		if expected > leastMass && found*fewerFound < expected && expected > last.Elsewhere.Expected {
			last.Elsewhere.Expected, last.Elsewhere.Found, missed = expected, found, backend.To32(x)
		}
		return true, nil
	}
	for place := range slices.Chunk(backend.To64(places), dim) {
		if _, err := weigh(place); err != nil {
			return nil, err
		}
	}
	for range mostDescents {
		low := slices.IndexFunc(states, func(x []float64) bool {
			return !slices.ContainsFunc(known, func(k ellipsoid) bool { return k.holds(x) })
		})
		if low < 0 {
			break
		}
		d := newDescent(dim)
		copy(d.trial, states[low])
		if err := descend(ctx, at, []*descent{d}); err != nil {
			return nil, err
		}
		if d.x == nil {
			break
		}
		if fresh, err := weigh(d.x); err != nil || !fresh {
			return missed, err
		}
	}
	return missed, nil
}

// lowestFirst returns some of the states x [n·dim], those with the lowest energy first.
func lowestFirst(ctx context.Context, at *engine.Evaluator, x []float64, dim int) ([][]float64, error) {
	some := subsample.Evenly(x, dim, statesWeighed)
	energy, _, err := at.At(ctx, some)
	if err != nil {
		return nil, err
	}
	order := make([]int, len(energy))
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order, func(i, j int) int { return cmp.Compare(energy[i], energy[j]) })
	states := make([][]float64, len(order))
	for i, from := range order {
		states[i] = some[from*dim : (from+1)*dim]
	}
	return states, nil
}

// massless reports whether the distribution has practically no mass around the end of a descent: the energy still falls there, as in the
// neck of a funnel, where it has no minimum, or the minimum is too narrow for its depth. std is that of the reference; z may be nil.
func massless(ctx context.Context, at *engine.Evaluator, d *descent, std []float64, z *tempering.LogZ) (bool, error) {
	fall := 0.0
	for i, g := range d.gradient {
		fall += g * g * std[i] * std[i]
	}
	if math.Sqrt(fall) > steepest {
		return true, nil
	}
	if z == nil || len(std) > mostWeighed {
		return false, nil
	}
	near, logMass, err := laplace(ctx, at, d.x)
	return near != nil && logMass < z.Bridge+math.Log(emptyMass), err
}

// ellipsoid is the region around a minimum of an energy that has 99 % of a Gaussian with the same curvature.
type ellipsoid struct {
	centre []float64
	factor mat.TriDense // U of the Hessian UᵀU
}

func (e ellipsoid) holds(x []float64) bool {
	dim := len(x)
	off, along := mat.NewVecDense(dim, nil), mat.NewVecDense(dim, nil)
	for j, v := range x {
		off.SetVec(j, v-e.centre[j])
	}
	along.MulVec(&e.factor, off)
	return mat.Dot(along, along) < float64(dim)+3*math.Sqrt(2*float64(dim))
}

// share is that of the states inside.
func (e ellipsoid) share(states [][]float64) float64 {
	count := 0
	for _, x := range states {
		if e.holds(x) {
			count++
		}
	}
	return float64(count) / float64(len(states))
}

// laplace returns the region around a minimum x of the energy, and Laplace's approximation of the logarithm of ∫exp(−E) there: −E(x) +
// ½ log|2πH⁻¹|, with the Hessian H from differences of gradients. The region is nil if x is no minimum.
func laplace(ctx context.Context, at *engine.Evaluator, x []float64) (near *ellipsoid, logMass float64, err error) {
	const step = 1e-3 // of the largest coordinate, or of 1
	dim, size := len(x), step
	for _, v := range x {
		size = max(size, step*math.Abs(v))
	}
	points := slices.Clone(x)
	for i := range dim {
		for _, side := range []float64{-size, size} {
			points = append(points, x...)
			points[len(points)-dim+i] += side
		}
	}
	energy, slopes, err := at.At(ctx, points)
	if err != nil || !finiteAll(slopes) || !finiteAll(energy) {
		return nil, 0, err
	}
	h := mat.NewSymDense(dim, nil)
	for i := range dim {
		for j := i; j < dim; j++ {
			slope := func(i, j int) float64 { return (slopes[(2*i+2)*dim+j] - slopes[(2*i+1)*dim+j]) / (2 * size) }
			h.SetSym(i, j, (slope(i, j)+slope(j, i))/2)
		}
	}
	var hessian mat.Cholesky
	var newton mat.VecDense
	gradient := mat.NewVecDense(dim, slopes[:dim])
	if !hessian.Factorize(h) || hessian.SolveVecTo(&newton, gradient) != nil || mat.Dot(&newton, gradient) > 0.1 { // not yet at the minimum
		return nil, 0, nil
	}
	near = &ellipsoid{centre: x}
	hessian.UTo(&near.factor)
	return near, -energy[0] + 0.5*(float64(dim)*math.Log(2*math.Pi)-hessian.LogDet()), nil
}
