// Package scales is a Gaussian scale mixture of images with noise (Wainwright and Simoncelli 2000), with several sets of principal axes:
//
//	q(y) = Σₖ Σₛ wₖₛ N(Uₖ(y − cₖ); mₖₛ, diag(vₖₛ) + σ²)
//
// Small images differ above all in contrast. The Gaussians of a set share their axes, so each further one costs 2·dim numbers, and a density
// takes one matrix product for each set. Without σ², q describes the clean images. Package scalefit fits it.
//
//	q := scales.New(noise, sets)
//	logDensities := q.LogDensities(rows)
package scales

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"sync"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/mat"
)

// Set has the Gaussians that share their axes.
type Set struct {
	Centre           []float64 // c, [dim]
	Axes             []float64 // U, [dim·dim], an axis in each row, orthonormal
	Weights          []float64 // w, [S]; those of all sets add up to 1
	Means, Variances []float64 // m and v, [S·dim], without the noise
}

// Mixture is q. It must not be changed, and several goroutines may use it. Component s of set k has the number k·S + s.
type Mixture struct {
	Noise float64 // σ, above 0
	Sets  []Set   // each with the same number of components

	precisions [][]float64 // 1/(v + σ²), [K][S·dim]
	logPeaks   []float64   // the log of each weighted component at its mean, [K·S]
	factors    func() []setFactors
}

// New returns the mixture of some sets, which it keeps.
func New(noise float64, sets []Set) *Mixture {
	q := &Mixture{Noise: noise, Sets: sets}
	dim := q.Dim()
	for _, set := range sets {
		precisions := make([]float64, len(set.Variances))
		for s, weight := range set.Weights {
			peak := math.Log(weight)
			for i := s * dim; i < (s+1)*dim; i++ {
				precisions[i] = 1 / (set.Variances[i] + float64(noise*noise))
				peak += math.Log(precisions[i]/(2*math.Pi)) / 2
			}
			q.logPeaks = append(q.logPeaks, peak)
		}
		q.precisions = append(q.precisions, precisions)
	}
	q.factors = sync.OnceValue(q.newFactors)
	return q
}

// Dim is the number of coordinates.
func (q *Mixture) Dim() int { return len(q.Sets[0].Centre) }

// Scales is S, the number of components in a set.
func (q *Mixture) Scales() int { return len(q.Sets[0].Weights) }

// Components is K·S.
func (q *Mixture) Components() int { return len(q.logPeaks) }

// String gives the size in words.
func (q *Mixture) String() string {
	count := func(n int, noun string) string {
		if n == 1 {
			return "1 " + noun
		}
		return fmt.Sprintf("%d %ss", n, noun)
	}
	return count(len(q.Sets), "set") + " of axes with " + count(q.Scales(), "scale")
}

// Numbers returns the stored form: K, S and σ, and then c, U, w, m and v of each set.
func (q *Mixture) Numbers() []float64 {
	parts := [][]float64{{float64(len(q.Sets)), float64(q.Scales()), q.Noise}}
	for _, set := range q.Sets {
		parts = append(parts, set.Centre, set.Axes, set.Weights, set.Means, set.Variances)
	}
	return slices.Concat(parts...)
}

// Parse is the inverse of [Mixture.Numbers], for states of dim numbers. The result shares their memory.
func Parse(numbers []float64, dim int) (*Mixture, error) {
	const header = 3
	if len(numbers) <= header || dim < 1 || slices.ContainsFunc(numbers, func(v float64) bool { return v-v != 0 }) {
		return nil, fmt.Errorf("%d numbers, want more than %d, all finite", len(numbers), header)
	}
	k, s, noise, rest := math.Floor(numbers[0]), math.Floor(numbers[1]), numbers[2], numbers[header:]
	if d := float64(dim); k < 1 || s < 1 || k*(d+d*d+s+2*s*d) != float64(len(rest)) {
		return nil, fmt.Errorf("%d numbers, which are not %g sets with %g scales of %d coordinates", len(rest), numbers[0], numbers[1], dim)
	}
	take := func(n int) (taken []float64) {
		taken, rest = rest[:n], rest[n:]
		return taken
	}
	sets, total := make([]Set, int(k)), 0.0
	for i := range sets {
		sets[i] = Set{take(dim), take(dim * dim), take(int(s)), take(int(s) * dim), take(int(s) * dim)}
		if slices.Min(sets[i].Weights) <= 0 || slices.Min(sets[i].Variances) < 0 {
			return nil, fmt.Errorf("set %d has a weight or a variance that is not positive", i)
		}
		total += floats.Sum(sets[i].Weights)
	}
	if noise <= 0 || math.Abs(total-1) > 1e-4 {
		return nil, errors.New("want a positive noise, and weights that add up to 1")
	}
	return New(noise, sets), nil
}

// coefficients writes U(y − c) of set k into out, [dim].
func (q *Mixture) coefficients(out []float64, k int, y []float64) {
	set, dim := &q.Sets[k], len(out)
	centred := floats.SubTo(make([]float64, dim), y, set.Centre)
	for i := range out {
		out[i] = floats.Dot(set.Axes[i*dim:][:dim], centred)
	}
}

// addAlongAxes adds the axes of set k, times their coefficients [dim], to y.
func (q *Mixture) addAlongAxes(y []float64, k int, coefficients []float64) {
	dim := len(coefficients)
	for i, c := range coefficients {
		floats.AddScaled(y[:dim], c, q.Sets[k].Axes[i*dim:][:dim])
	}
}

// component returns the means, the variances without noise and the precisions with noise of component s of set k, [dim] each.
func (q *Mixture) component(k, s int) (means, variances, precisions []float64) {
	dim := q.Dim()
	return q.Sets[k].Means[s*dim:][:dim], q.Sets[k].Variances[s*dim:][:dim], q.precisions[k][s*dim:][:dim]
}

// logTerm is the log of a weighted component at coefficients [dim].
func (q *Mixture) logTerm(k, s int, coefficients []float64) float64 {
	means, _, precisions := q.component(k, s)
	square := 0.0
	for i, c := range coefficients {
		square += float64((c - means[i]) * (c - means[i]) * precisions[i])
	}
	return q.logPeaks[k*q.Scales()+s] - square/2
}

// LogProb is log q(y) in float64. For many rows, [Mixture.LogDensities] is much faster.
func (q *Mixture) LogProb(y []float64) float64 {
	terms, c := make([]float64, 0, q.Components()), make([]float64, q.Dim())
	for k := range q.Sets {
		q.coefficients(c, k, y)
		for s := range q.Scales() {
			terms = append(terms, q.logTerm(k, s, c))
		}
	}
	return floats.LogSumExp(terms)
}

// weights returns those of all components, [K·S].
func (q *Mixture) weights() (all []float64) {
	for _, set := range q.Sets {
		all = append(all, set.Weights...)
	}
	return all
}

// Choose returns the first index whose cumulative share is above u.
func Choose(shares []float64, u float64) int {
	for i, share := range shares {
		if u -= share; u < 0 {
			return i
		}
	}
	return floats.MaxIdx(shares) // their sum was rounded down
}

// Draw draws one image with its noise. uniform returns numbers in [0, 1), normal returns standard normals.
func (q *Mixture) Draw(uniform, normal func() float64, into []float64) {
	chosen := Choose(q.weights(), uniform())
	k, c := chosen/q.Scales(), make([]float64, q.Dim())
	means, _, precisions := q.component(k, chosen%q.Scales())
	for i := range c {
		c[i] = means[i] + normal()/math.Sqrt(precisions[i])
	}
	copy(into, q.Sets[k].Centre)
	q.addAlongAxes(into, k, c)
}

// componentMeans returns the mean image of each component, [K·S][dim].
func (q *Mixture) componentMeans() (all [][]float64) {
	for k, set := range q.Sets {
		for means := range slices.Chunk(set.Means, q.Dim()) {
			image := slices.Clone(set.Centre)
			q.addAlongAxes(image, k, means)
			all = append(all, image)
		}
	}
	return all
}

// mean returns the mean image, [dim].
func (q *Mixture) mean() []float64 {
	mean, weights := make([]float64, q.Dim()), q.weights()
	for j, image := range q.componentMeans() {
		floats.AddScaled(mean, weights[j], image)
	}
	return mean
}

// Moments returns the mean, [dim], and the covariance with the noise.
func (q *Mixture) Moments() (mean []float64, covariance *mat.SymDense) {
	dim, weights := q.Dim(), q.weights()
	mean, covariance = q.mean(), mat.NewSymDense(dim, nil)
	for j, image := range q.componentMeans() {
		covariance.SymRankOne(covariance, weights[j], mat.NewVecDense(dim, floats.SubTo(image, image, mean)))
	}
	for k, set := range q.Sets {
		scaled := slices.Clone(set.Axes)
		for i := range dim {
			variance := 0.0
			for s, weight := range set.Weights {
				variance += weight / q.precisions[k][s*dim+i]
			}
			floats.Scale(math.Sqrt(variance), scaled[i*dim:][:dim])
		}
		covariance.SymRankK(covariance, 1, mat.NewDense(dim, dim, scaled).T())
	}
	return mean, covariance
}
