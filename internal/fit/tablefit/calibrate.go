package tablefit

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat/distuv"

	"github.com/kelvin-ebm/kelvin/internal/data/columns"
	"github.com/kelvin-ebm/kelvin/internal/fit/em"
	"github.com/kelvin-ebm/kelvin/internal/fit/mixturefit"
)

// calibrate tries for each column the map of its quantiles onto those of the mixture, and changes kinds where held-out rows prefer it.
// Such a map follows peaks for which no components are left beside categories. It is close to the map that it replaces, so relations
// that were linear stay so, which normal scores would bend.
func (t *table) calibrate(s *mixturefit.Search, folds []mixturefit.Parts, kinds []columns.Kind, best mixturefit.Trial) (*mixturefit.Search, mixturefit.Trial) {
	const iterations = 3
	if t.discrete == nil || float64(len(folds)*len(folds[0].Rest)*best.Components())*math.Pow(float64(t.width()), 3) > choiceWork {
		return s, best
	}
	t.marginals = map[int]marginal{}
	for j, n := range t.numbers {
		other := &mixturefit.Search{Dim: s.Dim, Seed: s.Seed, Tree: s.Tree}
		for i := range folds {
			t.marginals[n.At] = marginalOf(best.Fits[i], j)
			if one := t.changed(&mixturefit.Search{Dim: s.Dim, Folds: s.Folds[i:][:1]}, folds[i:][:1], j, kinds[j], columns.Quantiles); one != nil {
				other.Folds = append(other.Folds, one.Folds...)
			}
		}
		if len(other.Folds) < len(folds) {
			continue
		}
		if got := other.Continued(best, best.Shrink, iterations); got.Held > best.Held {
			kinds[j], s, best = columns.Quantiles, other, got
		}
	}
	return s, best
}

// marginal is the distribution of a coordinate, a mixture of normal ones.
type marginal []struct{ weight, mean, std float64 }

func marginalOf(m *em.Mixture, j int) (terms marginal) {
	for k, factor := range m.Factors {
		each := len(factor) / m.Dim
		std := floats.Norm(factor[j*each:][:each], 2)
		for w, width := range m.Tails.Widths {
			terms = append(terms, marginal{{m.Weights[k] * m.Tails.Shares[w], m.Means[k][j], std * width}}...)
		}
	}
	return terms
}

// at returns the distribution function and the density.
func (m marginal) at(z float64) (below, density float64) {
	const reach = 9 // standard deviations, beyond which float64 shows no mass
	for _, term := range m {
		switch t := (z - term.mean) / term.std; {
		case t > reach:
			below += term.weight
		case t > -reach:
			below += float64(term.weight * distuv.UnitNormal.CDF(t))
			density += term.weight * math.Exp(-t*t/2) / term.std
		}
	}
	return below, density / math.Sqrt(2*math.Pi)
}

// quantiles returns the quantiles for increasing normal scores. They are increasing numbers of float32.
func (m marginal) quantiles(scores []float64) []float64 {
	out := slices.Clone(scores)
	last, z := float32(-maxQuantile), 0.0
	for i, score := range scores {
		z = m.findQuantile(distuv.UnitNormal.CDF(score), z)
		last = max(float32(z), math.Nextafter32(last, math.MaxFloat32))
		out[i] = float64(last)
	}
	return out
}

const maxQuantile = 64.0

// findQuantile uses Newton's method from z on, and bisection where that leaves the interval that is known to have the quantile.
func (m marginal) findQuantile(p, z float64) float64 {
	const maxSteps, tolerance = 60, 1e-7
	low, high := -maxQuantile, maxQuantile
	for range maxSteps {
		below, density := m.at(z)
		step := (p - below) / density
		if math.Abs(step) < tolerance {
			return z + step
		}
		if below < p {
			low = z
		} else {
			high = z
		}
		if z += step; !(z > low && z < high) {
			z = (low + high) / 2
		}
	}
	return z
}
