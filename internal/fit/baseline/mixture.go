package baseline

import (
	"context"
	"fmt"
	"math"

	"github.com/kelvin-ebm/kelvin/internal/fit/em"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// The names of estimates that are mixtures.
const MixtureName, StudentsName = "Gaussian mixture", "Student mixture"

// Components formats the size of a mixture.
func Components(k int) string {
	if k == 1 {
		return "1 component"
	}
	return fmt.Sprintf("%d components", k)
}

const (
	mixtureIterations = 8
	// mixturePasses estimates how often a search computes the distance of a row from some component.
	mixturePasses = 150
	// Above coarseDim dimensions only a few sizes are tried.
	coarseDim = 16
	// minMixtureGain is what further components must gain on the validation rows, in nats per row.
	minMixtureGain = 0.01
	// A component with fewer rows than minComponentRows is removed.
	minComponentRows = 5
)

// Mixture fits up to 16 Gaussians with full covariances and heavy tails, by the EM of package em from k-means. ok is false if Options.Work
// or the data allow fewer than two rows for each dimension, or if ctx has ended.
func (t *Task) Mixture(ctx context.Context) (_ Estimate, ok bool) {
	dim := float64(t.dim)
	n := int(min(float64(t.numRows()), t.options.Work/(mixturePasses*dim*dim/2)))
	if n < max(MinRows, 2*t.dim) {
		return Estimate{}, false
	}
	sizes := []int{1, 2, 3, 4, 6, 8, 12, 16}
	if t.dim > coarseDim {
		sizes = []int{1, 4, 16}
	}
	fit, validation := t.split(n)
	best := candidate{likelihood: math.Inf(-1)}
	for _, k := range sizes {
		if ctx.Err() != nil {
			return Estimate{}, false
		}
		c := t.fitMixture(fit, validation, k)
		if c.likelihood > best.likelihood+minMixtureGain {
			best = c
		}
	}
	if best.mixture == nil {
		return Estimate{}, false
	}
	// One iteration is cheap enough for several times the rows of the search.
	const finalRows = 4
	rows := t.train[:min(t.numRows(), finalRows*n)*t.dim]
	m := best.mixture.For(t.withNoise(rows), em.Normal()).Improved(rows, best.options)
	k := len(m.Weights)
	return t.inUnits(Estimate{Name: MixtureName, Setting: Components(k), LogDensity: m.Distances(t.test).LogDensity(best.tails)}), true
}

// DiagonalMixture fits up to 16 Gaussians with diagonal covariances, which start as a Gaussian scale mixture. It is meant for photographs
// along their principal axes: these differ above all in contrast, which it learns from far fewer rows than [Task.Mixture] needs. It takes some
// hundred multiplications for each training number. Only Options.Noise keeps its variances from 0, so that should be positive.
func (t *Task) DiagonalMixture() Estimate {
	const maxComponents, rowsPerComponent = 16, 500
	k := min(maxComponents, 1+t.numRows()/rowsPerComponent)
	o := em.Options{Shrink: 1, Iterations: mixtureIterations, Tolerance: 1e-3, Sparse: true, Fewest: minComponentRows}
	rows := t.withNoise(t.train) // without their noise, rows would go to components of too little contrast
	m := em.ByNorm(rows, t.dim, k).Improved(rows, o)
	k = len(m.Weights)
	return t.inUnits(Estimate{Name: MixtureName, Setting: Components(k) + ", diagonal", LogDensity: m.Distances(t.test).LogDensity(em.Normal())})
}

// candidate is a mixture with the settings that suit the validation rows, and their mean log density.
type candidate struct {
	mixture    *em.Mixture
	options    em.Options
	tails      em.Tails
	likelihood float64
}

// fitMixture fits at most k components, and selects their shrinkage and their tails.
func (t *Task) fitMixture(fit, validation []float64, k int) candidate {
	shrinkages := []float64{0.01, 0.15, 1, 8} // in rows for each dimension
	o := em.Options{Shrink: shrinkages[1] * float64(t.dim), Iterations: mixtureIterations, Tolerance: 1e-3, Sparse: true,
		Fewest: minComponentRows, Floor: t.floor}
	start := em.KMeans(fit, t.dim, k, false, rng.New(t.options.Seed, rng.Evaluate, centreStream, uint32(k))).Improved(fit, o)
	o.Iterations = 1
	best := candidate{likelihood: math.Inf(-1)}
	for _, shrinkage := range shrinkages {
		o.Shrink = shrinkage * float64(t.dim)
		c := candidate{mixture: start.Improved(fit, o), options: o}
		c.tails, c.likelihood = c.mixture.Distances(validation).BestTails()
		if !(c.likelihood > best.likelihood) {
			break
		}
		best = c
	}
	return best
}
