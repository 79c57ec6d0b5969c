package posterior

import (
	"context"
	"math"
	"slices"

	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// A centred hierarchy has a funnel: the smaller a scale parameter, the narrower the density of the others. Chains seldom enter its neck, so a
// reference that is fitted to their states lacks it too. This file follows a neck without chains. It holds the scale parameter at one value
// after another and makes a Laplace approximation in the rest (Tierney and Kadane, JASA 81, 1986), each of which becomes a component.

const (
	maxNecks     = 3    // coordinates that are followed
	maxNeckParts = 48   // components along one
	minNeckMass  = 3e-3 // the share of the mass from which a neck gets them
	// neckOverlap is the norm of the change in the logarithms of the widths from one component to the next, with which the two still overlap.
	neckOverlap = 1.5
)

// neckDepth returns how far the energy falls below all states, and whether that is more than around an ordinary mode.
func (r *run) neckDepth(states []point) (depth float64, deep bool) {
	const margin = 10 // nats; the states of a normal distribution lie dim/2 above its minimum
	depth = slices.MinFunc(states, lowerEnergy).energy - r.lowest
	return depth, depth > margin+float64(r.dim())/2
}

// coverNecks adds components for the necks below states of the target to the fitted mixture, and reports whether there are any.
func (r *run) coverNecks(states []point) (added bool) {
	const minCorrelation = 0.3 // of a scale parameter with the energy
	if _, deep := r.neckDepth(states); !deep || r.tooManyModes || r.dim() > fullUpTo || !stats.IsFinite(r.logZ) {
		return false
	}
	energies, column := make([]float64, len(states)), make([]float64, len(states))
	correlations := make([]float64, r.dim())
	for j := range correlations {
		for i, p := range states {
			energies[i], column[i] = p.energy, p.y[j]
		}
		correlations[j] = stat.Correlation(column, energies, nil)
	}
	spread := around(states, 1)
	for _, j := range highest(rng.Indices(r.dim()), maxNecks, func(j int) float64 { return math.Abs(correlations[j]) }) {
		if !(math.Abs(correlations[j]) > minCorrelation) {
			break
		}
		step := -math.Copysign(spread.std(j)/2, correlations[j])
		inwards := highest(states, len(states), func(p point) float64 { return step * p.y[j] })
		// Chains that are stuck in the neck may be the whole tail, with nothing between them and the rest.
		parts, shares := r.followNeck(inwards[len(states)/3].y, j, step/2, inwards[0].y[j])
		if parts == nil {
			parts, shares = r.followNeck(inwards[len(states)/20].y, j, step, inwards[0].y[j])
		}
		if parts != nil {
			r.fit = newMixture(slices.Concat(r.fit.parts, parts), slices.Concat(r.fit.weights, shares))
			added = true
		}
	}
	return added
}

// followNeck returns components along coordinate j from a position on, with their shares of the mass. They are nil if there is little mass
// beyond the value that the chains have reached, and where the fitted mixture is thin.
func (r *run) followNeck(y []float64, j int, step, reached float64) (parts []*component, shares []float64) {
	unreached := 0.0
	for len(parts) < maxNeckParts && !r.late(adaptTime) {
		width := math.Abs(step) / 2
		p := r.conditionalMode(y, j, width)
		if p == nil || p.effective < minEffective {
			break
		}
		share := math.Exp(min(p.logMass-r.logZ, 10)) * math.Abs(step) / (width * math.Sqrt(2*math.Pi))
		if share < noMass {
			break
		}
		if (y[j]-reached)*step > 0 {
			unreached += share
		} else { // a single chain that is stuck in the neck has reached it too
			unreached += share * r.lacks(p.shape, share)
		}
		y = shifted(p.y, j, y[j]+step)
		if len(parts) > 0 {
			step *= min(max(neckOverlap/widthChange(parts[len(parts)-1], p.shape, j), 0.5), 2)
		}
		p.shape.proven = true
		parts, shares = append(parts, p.shape), append(shares, share)
	}
	if unreached < minNeckMass {
		return nil, nil
	}
	return parts, shares
}

// lacks returns the part of a component with a share of the mass in which the fitted mixture is several times as thin.
func (r *run) lacks(c *component, share float64) (part float64) {
	const draws, thinner = 16, 1 // the latter is a logarithm
	scratch := make([]float64, r.dim())
	for range draws {
		y := c.draw(r.z)
		if math.Log(share)+c.logAt(c.distance(y, scratch)) > r.fit.logDensity(y)+thinner {
			part += 1.0 / draws
		}
	}
	return part
}

// widthChange returns the norm of the differences of the log widths of two components, without coordinate j.
func widthChange(a, b *component, j int) (norm float64) {
	for i := range a.factor {
		if i != j {
			norm = math.Hypot(norm, math.Log(a.factor.diagonal(i)/b.factor.diagonal(i)))
		}
	}
	return norm
}

// conditionalMode descends from y with coordinate j held, and weighs the minimum; nil if y is outside. Along j the place is normal with a
// width, so its mass is the marginal density times width·√(2π).
func (r *run) conditionalMode(y []float64, j int, width float64) *place {
	dim := r.dim()
	held := func(_ context.Context, x []float64) (energy, gradient []float64, err error) {
		var ys [][]float64
		for row := range slices.Chunk(x, dim) {
			ys = append(ys, shifted(row, j, y[j]))
		}
		gradient = make([]float64, len(x))
		for i, p := range r.evaluated(ys, !r.blackBox) {
			off := (x[i*dim+j] - y[j]) / width
			energy = append(energy, p.energy+off*off/2)
			copy(gradient[i*dim:], p.gradient)
			gradient[i*dim+j] = off / width
		}
		return energy, gradient, r.err
	}
	conditional := newRun(r.ctx, held, dim, Options{NoGradients: r.blackBox})
	conditional.z = r.z
	ends := conditional.descend(conditional.energiesAt([][]float64{y}))
	if len(ends) == 0 {
		return nil
	}
	return conditional.weigh(ends[0])
}
