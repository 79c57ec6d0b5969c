package importance

import (
	"cmp"
	"math"
	"slices"
)

// PrioritySample takes n of any number of weighted items that arrive one by one, none of them twice, by priority sampling (Duffield, Lund
// and Thorup 2007). The chance of an item is in proportion to its weight, unless that would exceed 1.
type PrioritySample[T any] struct {
	n    int
	best []prioritised[T] // at least the n + 1 with the highest priority

	logMax, sum, ofSquares float64 // the sums are of the weights over the largest one
}

type prioritised[T any] struct {
	item                   T
	logWeight, logPriority float64
}

// NewPrioritySample returns an empty sample of the size n.
func NewPrioritySample[T any](n int) *PrioritySample[T] {
	return &PrioritySample[T]{n: n, logMax: math.Inf(-1)}
}

// Add offers an item with a finite log weight. u is a uniform draw in [0, 1).
func (s *PrioritySample[T]) Add(item T, logWeight, u float64) {
	if logWeight > s.logMax {
		factor := math.Exp(s.logMax - logWeight)
		s.logMax, s.sum, s.ofSquares = logWeight, s.sum*factor, s.ofSquares*factor*factor
	}
	weight := math.Exp(logWeight - s.logMax)
	s.sum, s.ofSquares = s.sum+weight, s.ofSquares+float64(weight*weight)
	s.best = append(s.best, prioritised[T]{item, logWeight, logWeight - math.Log(1-u)})
}

// prune keeps the n + 1 items of the highest priority, in its order.
func (s *PrioritySample[T]) prune() {
	slices.SortStableFunc(s.best, func(a, b prioritised[T]) int { return cmp.Compare(b.logPriority, a.logPriority) })
	s.best = s.best[:min(s.n+1, len(s.best))]
}

// LogSum returns the logarithm of the sum of all weights; −Inf without items.
func (s *PrioritySample[T]) LogSum() float64 { return s.logMax + math.Log(s.sum) }

// ESS is [Weights.ESS] of all items; 0 without any.
func (s *PrioritySample[T]) ESS() float64 { return s.sum * s.sum / max(1, s.ofSquares) }

// Excess returns the share of all weight that the sample lacks because it takes no item twice; 1 until it has had more than n items. It
// also frees the memory of the items that were not taken.
func (s *PrioritySample[T]) Excess() (share float64) {
	if s.prune(); len(s.best) <= s.n {
		return 1
	}
	threshold := math.Exp(s.best[s.n].logPriority - s.logMax)
	for _, one := range s.best[:s.n] {
		share += max(0, math.Exp(one.logWeight-s.logMax)-threshold) / s.sum
	}
	return share
}

// Items returns the sample, the likelier items first.
func (s *PrioritySample[T]) Items() (items []T) {
	s.prune()
	for _, one := range s.best[:min(s.n, len(s.best))] {
		items = append(items, one.item)
	}
	return items
}

// Resample returns n items that lack no weight, by systematic resampling of the sample with a uniform draw u in [0, 1). Heavy items are
// repeated. It needs at least one item.
func (s *PrioritySample[T]) Resample(u float64) (items []T) {
	s.prune()
	logThreshold := math.Inf(-1)
	if len(s.best) > s.n {
		logThreshold = s.best[s.n].logPriority
	}
	logWeights := make([]float64, min(s.n, len(s.best)))
	for i := range logWeights {
		logWeights[i] = max(s.best[i].logWeight, logThreshold) // A light item also stands for those that were not taken.
	}
	for _, i := range Systematic(Normalise(logWeights).Shares, s.n, u) {
		items = append(items, s.best[i].item)
	}
	return items
}
