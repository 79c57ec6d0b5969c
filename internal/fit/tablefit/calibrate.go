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

// marginal is the distribution function of a coordinate.
type marginal func(z float64) float64

func marginalOf(m *em.Mixture, j int) marginal {
	return func(z float64) (p float64) {
		for k, factor := range m.Factors {
			each := len(factor) / m.Dim
			distance := (z - m.Means[k][j]) / floats.Norm(factor[j*each:][:each], 2)
			for w, width := range m.Tails.Widths {
				p += float64(m.Weights[k] * m.Tails.Shares[w] * distuv.UnitNormal.CDF(distance/width))
			}
		}
		return p
	}
}

// quantiles returns the quantiles for increasing normal scores, by bisection. They are increasing numbers of float32.
func (below marginal) quantiles(scores []float64) []float64 {
	const reach, halvings = 64.0, 28
	out := slices.Clone(scores)
	last := float32(-reach)
	for i, score := range scores {
		p, z, step := distuv.UnitNormal.CDF(score), 0.0, reach
		for range halvings {
			step /= 2
			z += math.Copysign(step, p-below(z))
		}
		last = max(float32(z), math.Nextafter32(last, math.MaxFloat32))
		out[i] = float64(last)
	}
	return out
}
