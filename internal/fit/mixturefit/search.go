package mixturefit

import (
	"cmp"
	"math"
	"slices"
	"sync"

	"github.com/kelvin-ebm/kelvin/internal/data/categorical"
	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/fit/em"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"

	"gonum.org/v1/gonum/floats"
)

// shrinkages has the possible weights of the common covariance, in rows per column. The smallest ones are for columns that determine each
// other, where components are much narrower in some directions than their common covariance.
var shrinkages = []float64{0.0005, 0.005, 0.04, 0.12, 0.3, 0.75, 2.5, 7.5, 25, 100, 400, 2500, 1e6}

const (
	// usualShrinkage is the index at which a search begins.
	usualShrinkage = 4
	// tableShrinkages is the number of those that tables try. The others lead wide rows to a diagonal covariance.
	tableShrinkages = 9
)

// MinRows is the smallest number of rows of a component: a handful of rows are outliers, not a cluster.
const MinRows = 10

// Values of [em.Options.DiscretePrior]. The weak one is for categories that the numbers determine.
const usualPrior, weakPrior = 5, 0.2

// Fold has a held-out part of the rows and the rest, in the coordinates of maps that were fitted to the rest.
type Fold struct {
	Held, Rest []float64
	Jacobians  []float64          // log |det ∂z/∂x| of each held-out row
	Blocks     *dependence.Blocks // of the held-out rows

	HeldValues, RestValues []int // of the discrete columns; nil for none
}

// Trial has a mixture for each fold, with their result on the held-out rows.
type Trial struct {
	Fits   []*em.Mixture
	Shrink int                // an index of shrinkages
	Tails  em.Tails           // fitted to the held-out rows
	Each   []float64          // log density of each held-out row, in the units of the file
	Held   float64            // their mean
	Blocks *dependence.Blocks // of these rows
}

// Search compares mixtures by held-out rows.
type Search struct {
	Dim   int
	Seed  uint64
	Folds []Fold
	plain bool               // see [Options.Plain]
	prior float64            // of the discrete columns; 0 for the usual one
	Tree  *categorical.Model // of the discrete columns, with one component; nil for none
}

// Options returns those of EM for a trial's shrinkage.
func (s *Search) Options(shrink int) em.Options {
	rows := float64(len(s.Folds[0].Rest) / s.Dim)
	o := em.Options{Shrink: shrinkages[shrink] * float64(s.Dim), Tolerance: 1e-3, Sparse: true, FitTails: true, Fewest: min(MinRows, rows/8), DiscretePrior: cmp.Or(s.prior, usualPrior)}
	if s.plain {
		o.KeepSizes, o.SplitTails = true, true
		o.Tolerance = max(o.Tolerance, tolerancePerDim*float64(s.Dim))
	}
	return o
}

// try calls fit for every fold, and evaluates the results.
func (s *Search) try(shrink int, fit func(i int, rest []float64, o em.Options) *em.Mixture) Trial {
	t, held := Trial{Fits: make([]*em.Mixture, len(s.Folds)), Shrink: shrink}, make([]em.Distances, len(s.Folds))
	var group sync.WaitGroup
	for i, f := range s.Folds {
		group.Go(func() { t.Fits[i] = fit(i, f.Rest, s.Options(shrink)) })
	}
	group.Wait()
	for i, f := range s.Folds {
		group.Go(func() { held[i] = t.Fits[i].WithValues(f.HeldValues).Distances(f.Held) })
	}
	group.Wait()
	t.Tails, t.Each = em.Join(held).Fit(t.Fits[0].Tails, 1e-3)
	at := 0
	var blocks []*dependence.Blocks
	for _, f := range s.Folds {
		floats.Add(t.Each[at:at+len(f.Jacobians)], f.Jacobians)
		at += len(f.Jacobians)
		blocks = append(blocks, f.Blocks)
	}
	t.Blocks = dependence.Join(blocks...)
	t.Held = floats.Sum(t.Each) / float64(len(t.Each))
	return t
}

// Components returns the largest number of components of a fold.
func (t Trial) Components() (k int) {
	for _, m := range t.Fits {
		k = max(k, len(m.Weights))
	}
	return k
}

// Beats reports whether the trial is better than another on the same rows by more than a standard error, and by enough to matter.
func (t Trial) Beats(other Trial) bool {
	gains := floats.SubTo(make([]float64, len(t.Each)), t.Each, other.Each)
	gain, squares := t.Held-other.Held, 0.0
	for _, v := range gains {
		d := v - gain
		squares += float64(d * d)
	}
	return gain > max(0.003, math.Sqrt(squares)/float64(len(t.Each))*t.Blocks.Inflation(gains, nil))
}

// First returns the trial of one component.
func (s *Search) First() Trial {
	return s.shrunk(s.try(usualShrinkage, func(i int, rest []float64, o em.Options) *em.Mixture {
		m := em.KMeans(rest, s.Dim, 1, s.isDiagonal(), rng.New(s.Seed, rng.Split, 2, 0))
		m.Tails, m.Discrete = em.Heavy(), s.Tree
		return m.WithValues(s.Folds[i].RestValues).Improved(rest, o)
	}))
}

// Continued continues the fits of a trial for a few iterations, on the present rows of the folds.
func (s *Search) Continued(from Trial, shrink, iterations int) Trial {
	return s.try(shrink, func(i int, rest []float64, o em.Options) *em.Mixture {
		o.Iterations = iterations
		return from.Fits[i].Improved(rest, o)
	})
}

// shrunk changes the shrinkage of a trial while that helps.
func (s *Search) shrunk(t Trial) Trial {
	count := tableShrinkages
	if s.plain {
		count = len(shrinkages)
	}
	return climbShrinkages(t, t.Shrink, count, func(t Trial) float64 { return t.Held }, func(from Trial, shrink int) Trial { return s.Continued(from, shrink, 4) })
}

// climbShrinkages moves a trial from an index of the first count shrinkages upwards while its held-out likelihood rises, or else downwards.
func climbShrinkages[T any](t T, from, count int, held func(T) float64, retry func(from T, shrink int) T) T {
	for _, step := range []int{1, -1} {
		at := from + step
		for ; at >= 0 && at < count; at += step {
			next := retry(t, at)
			if !(held(next) > held(t)) {
				break
			}
			t = next
		}
		if at != from+step {
			break
		}
	}
	return t
}

// ChoosePrior continues a trial with the weak prior of discrete columns, and keeps that if held-out rows prefer it.
func (s *Search) ChoosePrior(t Trial) Trial {
	if s.Tree == nil {
		return t
	}
	s.prior = weakPrior
	if weak := s.Continued(t, t.Shrink, 0); weak.Beats(t) { // to convergence, where it overfits as the final fit would
		return weak
	}
	s.prior = usualPrior
	return t
}

// Grow adds components by splitting, up to maxComponents, until two increases have not helped. It returns the best trial, and calls tried
// with each.
func (s *Search) Grow(from Trial, maxComponents int, tried func(Trial)) Trial {
	best, now, without := from, from, 0
	for k := from.Components(); k < maxComponents && without < 2; {
		k = min(maxComponents, k+max(1, k/2))
		last := now
		now = s.shrunk(s.try(last.Shrink, func(i int, rest []float64, o em.Options) *em.Mixture {
			return last.Fits[i].Split(rest, k, o, rng.New(s.Seed, rng.Split, 3+uint64(i), uint32(k))).Improved(rest, o)
		}))
		tried(now)
		// Few blocks favour a larger mixture by chance, and by their borders with the fitted rows.
		if without++; now.Held > best.Held+0.003 && (now.Blocks == nil || now.Beats(best)) {
			best, without = now, 0
		}
	}
	return best
}

// Partners returns fits of larger trials that raise the likelihood of held-out rows when they are averaged with those of t, up to maxComponents
// components in all. Alone they overfit, but they have relations between discrete columns for which t has no components.
func (t Trial) Partners(tried []Trial, maxComponents int) (fits []*em.Mixture) {
	room, members := maxComponents-len(t.Fits)*t.Components(), 1.0
	average := t.Each
	for _, other := range tried {
		n := min(len(other.Fits), room/other.Components())
		if other.Components() <= t.Components() || n < 1 {
			continue
		}
		with := make([]float64, len(average))
		for i, v := range average {
			with[i] = floats.LogSumExp([]float64{v + math.Log(members), other.Each[i]}) - math.Log(members+1)
		}
		if floats.Sum(with) > floats.Sum(average) {
			fits, average = append(fits, other.Fits[:n]...), with
			room -= n * other.Components()
			members++
		}
	}
	return fits
}

// Final continues the fits of a trial on all rows, and returns their average with tails for new rows. Each is another local maximum, and
// averaging removes much of their variance. It takes the best fits, as many as have at most so many components in all. rows has the given
// number of copies of each row, and values their discrete columns. partners are further fits for the average.
func (s *Search) Final(rows []float64, values []int, copies int, t Trial, partners []*em.Mixture, maxComponents int) *em.Mixture {
	o := s.Options(t.Shrink)
	o.Shrink, o.Fewest = o.Shrink*float64(copies), o.Fewest*float64(copies)
	o.DiscretePrior *= float64(copies)
	o.FitTails = false
	if !s.plain {
		o.Tolerance = 3e-4
	}
	fits, held := make([]*em.Mixture, len(t.Fits)), make([]em.Distances, len(t.Fits))
	var group sync.WaitGroup
	for i, m := range t.Fits {
		group.Go(func() {
			fits[i] = m.WithValues(values).For(rows, t.Fits[0].Tails).Improved(rows, o)
			if s.plain { // Tails and covariances share their scale, so the held-out rows must measure a fit under the same tails.
				m = m.For(s.Folds[i].Rest, t.Fits[0].Tails).Improved(s.Folds[i].Rest, o)
			}
			held[i] = m.WithValues(s.Folds[i].HeldValues).Distances(s.Folds[i].Held)
		})
	}
	group.Wait()
	slices.SortStableFunc(fits, func(a, b *em.Mixture) int { return cmp.Compare(b.Likelihood, a.Likelihood) })
	if s.plain { // Folds often reach the same maximum, whose copies would only slow the chains.
		fits = slices.CompactFunc(fits, func(a, b *em.Mixture) bool { return math.Abs(a.Likelihood-b.Likelihood) < o.Tolerance })
	}
	if k := t.Components(); k == 1 { // all are the same
		fits = fits[:1]
	} else {
		fits = fits[:max(1, min(len(fits), maxComponents/k))]
	}
	for _, m := range partners {
		fits = append(fits, m.WithValues(values).For(rows, t.Fits[0].Tails))
	}
	out := &em.Mixture{Dim: s.Dim, Diagonal: fits[0].Diagonal, Discrete: fits[0].Discrete}
	for i, m := range fits {
		if i > 0 && s.Tree != nil { // all components must share their couplings
			m.Discrete = m.Discrete.WithCouplingsOf(out.Discrete)
			m = m.Improved(rows, o)
			out.Discrete = out.Discrete.Joined(m.Discrete)
		}
		out.Weights, out.Means, out.Factors = append(out.Weights, m.Weights...), append(out.Means, m.Means...), append(out.Factors, m.Factors...)
	}
	floats.Scale(1/float64(len(fits)), out.Weights)
	out.Tails, _ = em.Join(held).BestTails()
	if w := &out.Tails; len(w.Widths) == 1 { // n held-out rows cannot show a tail with a share below 1/n, and new rows would pay much for none
		share := 1 / float64(max(len(t.Each), 100))
		*w = em.Tails{Shares: []float64{1 - share, share}, Widths: []float64{w.Widths[0], 3 * w.Widths[0]}}
	}
	return out
}
