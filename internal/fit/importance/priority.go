package importance

import (
	"cmp"
	"math"
	"slices"
)

// PrioritySample takes n of any number of weighted items that arrive one by one, by priority sampling (Duffield, Lund and Thorup 2007). The
// chance of an item is in proportion to its weight. An item whose chance would exceed 1 is repeated, so the sample lacks no weight.
type PrioritySample[T any] struct {
	n            int
	best         []prioritised[T] // at least the n with the highest priority
	logThreshold float64          // the highest priority that was left out

	logMax, sum, ofSquares float64 // the sums are of the weights over the largest one
}

type prioritised[T any] struct {
	item                   T
	logWeight, logPriority float64
}

// NewPrioritySample returns an empty sample of the size n.
func NewPrioritySample[T any](n int) *PrioritySample[T] {
	return &PrioritySample[T]{n: n, logMax: math.Inf(-1), logThreshold: math.Inf(-1)}
}

// Add offers an item with a finite log weight. u is a uniform draw in [0, 1). item is only called if the sample may keep it.
func (s *PrioritySample[T]) Add(logWeight, u float64, item func() T) {
	if logWeight > s.logMax {
		factor := math.Exp(s.logMax - logWeight)
		s.logMax, s.sum, s.ofSquares = logWeight, s.sum*factor, s.ofSquares*factor*factor
	}
	weight := math.Exp(logWeight - s.logMax)
	s.sum, s.ofSquares = s.sum+weight, s.ofSquares+float64(weight*weight)
	if logPriority := logWeight - math.Log(1-u); logPriority > s.logThreshold {
		s.best = append(s.best, prioritised[T]{item(), logWeight, logPriority})
	}
	if len(s.best) > 2*s.n {
		s.prune()
	}
}

// prune keeps the n items of the highest priority.
func (s *PrioritySample[T]) prune() {
	if len(s.best) > s.n {
		slices.SortFunc(s.best, func(a, b prioritised[T]) int { return cmp.Compare(b.logPriority, a.logPriority) })
		s.logThreshold = s.best[s.n].logPriority
		s.best = slices.Delete(s.best, s.n, len(s.best))
	}
}

// LogSum returns the logarithm of the sum of all weights; −Inf without items.
func (s *PrioritySample[T]) LogSum() float64 { return s.logMax + math.Log(s.sum) }

// ESS is [Weights.ESS] of all items; 0 without any.
func (s *PrioritySample[T]) ESS() float64 { return s.sum * s.sum / max(1, s.ofSquares) }

// Inflation returns the share by which repeated items raise the variance of a mean over [PrioritySample.Resample]. That is the number of
// other samples that a sample equals, on average. It is +Inf until there have been more than n items.
func (s *PrioritySample[T]) Inflation() (share float64) {
	if s.prune(); math.IsInf(s.logThreshold, -1) {
		return math.Inf(1)
	}
	for _, ofItem := range s.shares() {
		copies, chanceOfMore := math.Modf(ofItem * float64(s.n))
		share += copies * (copies - 1 + 2*chanceOfMore) / float64(s.n)
	}
	return share
}

// shares returns those of the items that are kept. A light item also stands for those that were not.
func (s *PrioritySample[T]) shares() []float64 {
	logWeights := make([]float64, len(s.best))
	for i, one := range s.best {
		logWeights[i] = max(one.logWeight, s.logThreshold)
	}
	return Normalise(logWeights).Shares
}

// Sort orders the items that are kept, so that [PrioritySample.Resample] gives each run of them its share, up to one item.
func (s *PrioritySample[T]) Sort(compare func(a, b T) int) {
	s.prune()
	slices.SortStableFunc(s.best, func(a, b prioritised[T]) int { return compare(a.item, b.item) })
}

// Resample returns n items, by systematic resampling with a uniform draw u in [0, 1). It needs at least one item.
func (s *PrioritySample[T]) Resample(n int, u float64) (items []T) {
	s.prune()
	for _, i := range Systematic(s.shares(), n, u) {
		items = append(items, s.best[i].item)
	}
	return items
}
