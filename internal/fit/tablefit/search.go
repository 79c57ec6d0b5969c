package tablefit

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
var shrinkages = []float64{0.0005, 0.005, 0.04, 0.12, 0.3, 0.75, 2.5, 7.5, 25}

// minRows is the smallest number of rows of a component: a handful of rows are outliers, not a cluster.
const minRows = 10

// Values of [em.Options.DiscretePrior]. The weak one is for categories that the numbers determine.
const usualPrior, weakPrior = 5, 0.2

// fold has a held-out part of the rows and the rest, in the coordinates of maps that were fitted to the rest.
type fold struct {
	held, rest []float64
	jacobians  []float64          // log |det ∂z/∂x| of each held-out row
	blocks     *dependence.Blocks // of the held-out rows

	heldValues, restValues []int // of the discrete columns; nil for none
}

// trial has a mixture for each fold, with their result on the held-out rows.
type trial struct {
	fits   []*em.Mixture
	shrink int                // an index of shrinkages
	tails  em.Tails           // fitted to the held-out rows
	each   []float64          // log density of each held-out row, in the units of the file
	held   float64            // their mean
	blocks *dependence.Blocks // of these rows
}

// search compares mixtures by held-out rows.
type search struct {
	dim   int
	seed  uint64
	folds []fold
	plain bool               // see [Options.Plain]
	prior float64            // of the discrete columns; 0 for the usual one
	tree  *categorical.Model // of the discrete columns, with one component; nil for none
}

func (s *search) options(shrink int) em.Options {
	rows := float64(len(s.folds[0].rest) / s.dim)
	o := em.Options{Shrink: shrinkages[shrink] * float64(s.dim), Tolerance: 1e-3, Sparse: true, FitTails: true, Fewest: min(minRows, rows/8), DiscretePrior: cmp.Or(s.prior, usualPrior)}
	if s.plain {
		o.KeepSizes = true
		o.Tolerance = max(o.Tolerance, tolerancePerDim*float64(s.dim))
	}
	return o
}

// nearest is the number of components that count for the density of a held-out row, at most.
const nearest = 12

// try calls fit for every fold, and evaluates the results.
func (s *search) try(shrink int, fit func(i int, rest []float64, o em.Options) *em.Mixture) trial {
	t, held := trial{fits: make([]*em.Mixture, len(s.folds)), shrink: shrink}, make([]em.Distances, len(s.folds))
	var group sync.WaitGroup
	for i, f := range s.folds {
		group.Go(func() { t.fits[i] = fit(i, f.rest, s.options(shrink)) })
	}
	group.Wait()
	for i, f := range s.folds {
		group.Go(func() { held[i] = t.fits[i].WithValues(f.heldValues).Distances(f.held, min(nearest, t.components())) })
	}
	group.Wait()
	t.tails, t.each = em.Join(held).Fit(t.fits[0].Tails, 1e-3)
	at := 0
	var blocks []*dependence.Blocks
	for _, f := range s.folds {
		floats.Add(t.each[at:at+len(f.jacobians)], f.jacobians)
		at += len(f.jacobians)
		blocks = append(blocks, f.blocks)
	}
	t.blocks = dependence.Join(blocks...)
	t.held = floats.Sum(t.each) / float64(len(t.each))
	return t
}

// components returns the largest number of components of a fold.
func (t trial) components() (k int) {
	for _, m := range t.fits {
		k = max(k, len(m.Weights))
	}
	return k
}

// beats reports whether the trial is better than another on the same rows by more than a standard error, and by enough to matter.
func (t trial) beats(other trial) bool {
	gains := floats.SubTo(make([]float64, len(t.each)), t.each, other.each)
	gain, squares := t.held-other.held, 0.0
	for _, v := range gains {
		d := v - gain
		squares += float64(d * d)
	}
	return gain > max(0.003, math.Sqrt(squares)/float64(len(t.each))*t.blocks.Inflation(gains, nil))
}

// first returns the trial of one component.
func (s *search) first() trial {
	return s.shrunk(s.try(len(shrinkages)/2, func(i int, rest []float64, o em.Options) *em.Mixture {
		m := em.KMeans(rest, s.dim, 1, s.isDiagonal(), rng.New(s.seed, rng.Split, 2, 0))
		m.Tails, m.Discrete = em.Heavy(), s.tree
		m.Products = s.plain
		return m.WithValues(s.folds[i].restValues).Improved(rest, o)
	}))
}

// continued continues the fits of a trial for a few iterations, on the present rows of the folds.
func (s *search) continued(from trial, shrink, iterations int) trial {
	return s.try(shrink, func(i int, rest []float64, o em.Options) *em.Mixture {
		o.Iterations = iterations
		return from.fits[i].Improved(rest, o)
	})
}

// shrunk changes the shrinkage of a trial while that helps.
func (s *search) shrunk(t trial) trial {
	for _, step := range []int{1, -1} {
		from := t.shrink
		for at := t.shrink + step; at >= 0 && at < len(shrinkages); at += step {
			next := s.continued(t, at, 4)
			if !(next.held > t.held) {
				break
			}
			t = next
		}
		if t.shrink != from {
			break
		}
	}
	return t
}

// choosePrior continues a trial with the weak prior of discrete columns, and keeps that if held-out rows prefer it.
func (s *search) choosePrior(t trial) trial {
	if s.tree == nil {
		return t
	}
	s.prior = weakPrior
	if weak := s.continued(t, t.shrink, 0); weak.beats(t) { // to convergence, where it overfits as the final fit would
		return weak
	}
	s.prior = usualPrior
	return t
}

// grow adds components by splitting, up to maxComponents, until two increases have not helped. It returns the best trial, and calls tried
// with each.
func (s *search) grow(from trial, maxComponents int, tried func(trial)) trial {
	best, now, without := from, from, 0
	for k := from.components(); k < maxComponents && without < 2; {
		k = min(maxComponents, k+max(1, k/2))
		last := now
		now = s.shrunk(s.try(last.shrink, func(i int, rest []float64, o em.Options) *em.Mixture {
			return last.fits[i].Split(rest, k, o, rng.New(s.seed, rng.Split, 3+uint64(i), uint32(k))).Improved(rest, o)
		}))
		tried(now)
		// Few blocks favour a larger mixture by chance, and by their borders with the fitted rows.
		if without++; now.held > best.held+0.003 && (now.blocks == nil || now.beats(best)) {
			best, without = now, 0
		}
	}
	return best
}

// partners returns fits of larger trials that raise the likelihood of held-out rows when they are averaged with those of t, up to maxComponents
// components in all. Alone they overfit, but they have relations between discrete columns for which t has no components.
func (t trial) partners(tried []trial, maxComponents int) (fits []*em.Mixture) {
	room, members := maxComponents-len(t.fits)*t.components(), 1.0
	average := t.each
	for _, other := range tried {
		n := min(len(other.fits), room/other.components())
		if other.components() <= t.components() || n < 1 {
			continue
		}
		with := make([]float64, len(average))
		for i, v := range average {
			with[i] = floats.LogSumExp([]float64{v + math.Log(members), other.each[i]}) - math.Log(members+1)
		}
		if floats.Sum(with) > floats.Sum(average) {
			fits, average = append(fits, other.fits[:n]...), with
			room -= n * other.components()
			members++
		}
	}
	return fits
}

// final continues the fits of a trial on all rows, and returns their average with tails for new rows. Each is another local maximum, and
// averaging removes much of their variance. It takes the best fits, as many as have at most so many components in all. rows has the given
// number of copies of each row, and values their discrete columns. partners are further fits for the average.
func (s *search) final(rows []float64, values []int, copies int, t trial, partners []*em.Mixture, maxComponents int) *em.Mixture {
	o := s.options(t.shrink)
	o.Shrink, o.Fewest = o.Shrink*float64(copies), o.Fewest*float64(copies)
	o.DiscretePrior *= float64(copies)
	o.FitTails = false
	if !s.plain {
		o.Tolerance = 3e-4
	}
	fits, held := make([]*em.Mixture, len(t.fits)), make([]em.Distances, len(t.fits))
	var group sync.WaitGroup
	for i, m := range t.fits {
		group.Go(func() {
			fits[i] = m.WithValues(values).For(rows, t.fits[0].Tails).Improved(rows, o)
			if s.plain { // Tails and covariances share their scale, so the held-out rows must measure a fit under the same tails.
				m = m.For(s.folds[i].rest, t.fits[0].Tails).Improved(s.folds[i].rest, o)
			}
			held[i] = m.WithValues(s.folds[i].heldValues).Distances(s.folds[i].held, min(nearest, t.components()))
		})
	}
	group.Wait()
	slices.SortStableFunc(fits, func(a, b *em.Mixture) int { return cmp.Compare(b.Likelihood, a.Likelihood) })
	if s.plain { // Folds often reach the same maximum, whose copies would only slow the chains.
		fits = slices.CompactFunc(fits, func(a, b *em.Mixture) bool { return math.Abs(a.Likelihood-b.Likelihood) < o.Tolerance })
	}
	if k := t.components(); k == 1 { // all are the same
		fits = fits[:1]
	} else {
		fits = fits[:max(1, min(len(fits), maxComponents/k))]
	}
	for _, m := range partners {
		fits = append(fits, m.WithValues(values).For(rows, t.fits[0].Tails))
	}
	out := &em.Mixture{Dim: s.dim, Diagonal: fits[0].Diagonal, Discrete: fits[0].Discrete}
	for i, m := range fits {
		if i > 0 && s.tree != nil { // all components must share their couplings
			m.Discrete = m.Discrete.WithCouplingsOf(out.Discrete)
			m = m.Improved(rows, o)
			out.Discrete = out.Discrete.Joined(m.Discrete)
		}
		out.Weights, out.Means, out.Factors = append(out.Weights, m.Weights...), append(out.Means, m.Means...), append(out.Factors, m.Factors...)
	}
	floats.Scale(1/float64(len(fits)), out.Weights)
	out.Tails, _ = em.Join(held).BestTails()
	if w := &out.Tails; len(w.Widths) == 1 { // n held-out rows cannot show a tail with a share below 1/n, and new rows would pay much for none
		share := 1 / float64(max(len(t.each), 100))
		*w = em.Tails{Shares: []float64{1 - share, share}, Widths: []float64{w.Widths[0], 3 * w.Widths[0]}}
	}
	return out
}
