package mixturefit

import (
	"errors"
	"fmt"
	"math"
	"sync"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/fit/em"
	"github.com/kelvin-ebm/kelvin/internal/fit/fitonce"
	"github.com/kelvin-ebm/kelvin/internal/support/notice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"

	"gonum.org/v1/gonum/floats"
)

// This file fits a mixture of normal distributions to rows: a density that needs no training, and that a network can then improve.
//
//	q, about, err := mixturefit.FitEarlier(rows, dim, mixturefit.EarlierOptions{Seed: 7})
//	fmt.Println(about) // 4 components, −2.31 nats per held-out row
//
// Cross-validation chooses the number of components, how much their covariances are shrunk towards a common one, and how heavy the tails
// are. The result depends only on the rows and the seed. It is the search of model.components: 0, which stored experiments have.

// EarlierOptions are the settings of [FitEarlier]. The zero value has the defaults.
type EarlierOptions struct {
	Seed uint64 // for the folds and the first centres
	Rows int    // rows for the cross-validation, evenly spread if there are more; 2000 by default. The final fit uses ten times as many.
	// Blocks keeps dependent rows in one fold, as datasets.Dataset has them; nil for independent rows.
	Blocks *dependence.Blocks
}

// EarlierAbout describes the result of a fit.
type EarlierAbout struct {
	Components int
	Held       float64 // mean log density of held-out rows, in nats
}

func (a EarlierAbout) String() string {
	noun := "components"
	if a.Components == 1 {
		noun = "component"
	}
	return fmt.Sprintf("%d %s, %.4g nats per row on held-out rows", a.Components, noun, a.Held)
}

// Limits of a fit. Full covariances of K components need K·dim² numbers, and as many multiplications in each step of a chain.
const (
	maxComponents     = 32
	earlierMaxNumbers = 1 << 15
	earlierWidestFull = 256 // columns; with more, covariances are diagonal. From 182 on there is only one component, see maxNumbers.
	rowsEach          = 8   // of a component, at least
)

// earlierFits has the last fits of this process, since the parts of an experiment are built several times: for its replicas, its report and its files.
var earlierFits fitonce.Memo[earlierResult]

type earlierResult struct {
	q     *models.NormalMixture
	about EarlierAbout
}

// FitEarlier fits a mixture to rows [n·dim], row-major and finite. Callers share the result and must not change it.
func FitEarlier(rows []float64, dim int, o EarlierOptions) (*models.NormalMixture, EarlierAbout, error) {
	r, err := earlierFits.Of(rows, fmt.Sprint(dim, o), func() (r earlierResult, err error) {
		r.q, r.about, err = searchEarlier(rows, dim, o)
		return r, err
	})
	return r.q, r.about, err
}

func searchEarlier(rows []float64, dim int, o EarlierOptions) (*models.NormalMixture, EarlierAbout, error) {
	if dim < 1 || len(rows) == 0 || len(rows)%dim != 0 {
		return nil, EarlierAbout{}, fmt.Errorf("mixtures: %d numbers, want at least one row of %d", len(rows), dim)
	}
	if !stats.AllFinite(rows) {
		return nil, EarlierAbout{}, errors.New("mixtures: a number is not finite")
	}
	if o.Rows == 0 {
		o.Rows = 2000
	}
	units, err := models.FitGaussian(rows, dim, 1)
	if err != nil {
		return nil, EarlierAbout{}, err
	}
	units.Std = backend.Single(unitsOf(rows, units))
	for j, sd := range units.Std {
		_, exponent := math.Frexp(sd)
		step := math.Ldexp(1, exponent-24)
		units.Mean[j] = step * math.RoundToEven(units.Mean[j]/step)
	}
	whole := rng.Evenly(rows, dim, 10*o.Rows)
	scaled := make([]float64, len(whole))
	for i, v := range whole {
		scaled[i] = (v - units.Mean[i%dim]) / units.Std[i%dim]
	}
	s := newSearch(rng.Evenly(scaled, dim, o.Rows), dim, o.Seed, o.Blocks.Evenly(len(whole)/dim))
	s.slow = len(whole)*dim >= slowFit
	s.say("%d rows of %d numbers, components: at most %d", len(whole)/dim, dim, s.componentLimit())
	best := s.run()
	s.say("chose %d, fitting to all rows", best.components)
	final := s.final(scaled, best)
	q := &models.NormalMixture{Shares: em.SingleShares(best.tails.Shares), Widths: backend.Single(best.tails.Widths)}
	about := EarlierAbout{Components: len(final.Weights), Held: best.held}
	for _, sd := range units.Std {
		about.Held -= math.Log(sd)
	}
	for k, w := range em.SingleShares(final.Weights) {
		mean, factor := backend.Single(final.Means[k]), backend.Single(final.Factors[k])
		for i, m := range mean {
			mean[i] = units.Mean[i] + float64(units.Std[i]*m)
		}
		if len(factor) == dim {
			floats.Mul(factor, units.Std)
		} else {
			for i := range factor {
				factor[i] *= units.Std[i/dim]
			}
		}
		q.Weights, q.Means, q.Factors = append(q.Weights, w), append(q.Means, mean), append(q.Factors, factor)
	}
	return q, about, q.Validate()
}

// unitsOf returns the standard deviations of the columns. A constant column has the one from the Gaussian base.
func unitsOf(rows []float64, q models.Gaussian) []float64 {
	dim := q.Dim()
	out := make([]float64, dim)
	for i, v := range rows {
		d := v - q.Mean[i%dim]
		out[i%dim] += float64(d * d)
	}
	for j := range out {
		if out[j] = math.Sqrt(out[j] / float64(len(rows)/dim)); !(out[j] > 1e-9*math.Abs(q.Mean[j])) || out[j] == 0 {
			out[j] = q.Std[j]
		}
	}
	return out
}

// choice has the settings that a search compares, and their result.
type choice struct {
	components, shrink int // the latter is an index of shrinkages
	tails              em.Tails
	held               float64 // mean log density of held-out rows, in standard deviations
}

// earlierShrinkages has the possible weights of the common covariance, in rows per column. The smallest ones are for columns with few different
// values or columns that determine each other, where components are much narrower in some directions than their common covariance.
var earlierShrinkages = []float64{0.0005, 0.005, 0.04, 0.25, 0.75, 2.5, 7.5, 25}

// search compares mixtures by held-out rows.
type search struct {
	dim      int
	diagonal bool
	seed     uint64
	folds    []fold
	slow     bool // the fit takes seconds, so its progress is shown
}

// slowFit is the number of rows times the square of their length from which a fit shows its progress.
const slowFit = 200_000

func (s *search) say(format string, args ...any) {
	if s.slow {
		notice.Say("fitting a mixture: " + fmt.Sprintf(format, args...))
	}
}

// fold has a held-out part of the rows, and the rest.
type fold struct {
	held, rest []float64
	fits       map[int]*em.Mixture // the last fit for each number of components, from which the next one starts
}

func newSearch(rows []float64, dim int, seed uint64, blocks *dependence.Blocks) *search {
	n := len(rows) / dim
	s := &search{dim: dim, diagonal: dim > earlierWidestFull, seed: seed}
	parts := 5
	if n > 1000 {
		parts = 3
	}
	parts = min(parts, n)
	order := rng.New(seed, rng.Split, 1, 0).Perm(n)
	for p := range parts {
		f := fold{fits: map[int]*em.Mixture{}}
		from, to := p*n/parts, (p+1)*n/parts
		for i, row := range blocks.Evenly(n).Split(order, from, to) {
			held := i%parts == p
			if blocks != nil {
				held = i >= from && i < to
			}
			if x := rows[row*dim : (row+1)*dim]; held && parts > 1 {
				f.held = append(f.held, x...)
			} else {
				f.rest = append(f.rest, x...)
			}
		}
		if parts == 1 {
			f.held = f.rest
		}
		s.folds = append(s.folds, f)
	}
	return s
}

// componentLimit returns the largest number of components.
func (s *search) componentLimit() int {
	numbers := s.dim * s.dim
	if s.diagonal {
		numbers = s.dim
	}
	return max(1, min(maxComponents, earlierMaxNumbers/numbers, len(s.folds[0].rest)/s.dim/rowsEach))
}

// run increases the number of components, each time with the best shrinkage, until two increases have not helped.
func (s *search) run() choice {
	var best choice
	shrink, without := len(earlierShrinkages)/2, 0
	for _, k := range []int{1, 2, 3, 4, 6, 8, 12, 16, 24, 32} {
		if k > s.componentLimit() {
			break
		}
		here := s.try(k, shrink)
		for _, step := range []int{1, -1} { // uphill
			for at := here.shrink + step; at >= 0 && at < len(earlierShrinkages); at += step {
				next := s.try(k, at)
				if !(next.held > here.held) {
					break
				}
				here = next
			}
			if here.shrink != shrink {
				break
			}
		}
		shrink = here.shrink
		s.say("tried %d", k)
		if best.components == 0 || here.held > best.held {
			if best.components == 0 || here.held > best.held+0.003 {
				without = 0
			}
			best = here
			continue
		}
		if without++; without == 2 {
			break
		}
	}
	return best
}

// options returns the settings of EM for an index of shrinkages.
func (s *search) options(shrink int) em.Options {
	return em.Options{Shrink: earlierShrinkages[shrink] * float64(s.dim), Tolerance: 1e-3}
}

// try fits every fold, and evaluates the fits with the held-out rows.
func (s *search) try(k, shrink int) choice {
	held := make([]em.Distances, len(s.folds))
	var group sync.WaitGroup
	for i := range s.folds {
		group.Go(func() {
			f := &s.folds[i]
			m := f.fits[k]
			if m == nil {
				m = em.KMeans(f.rest, s.dim, k, s.diagonal, rng.New(s.seed, rng.Split, 2, uint32(k)))
			}
			m = m.Improved(f.rest, s.options(shrink))
			f.fits[k] = m
			held[i] = m.Distances(f.held)
		})
	}
	group.Wait()
	c := choice{components: k, shrink: shrink}
	c.tails, c.held = em.Join(held).BestTails()
	return c
}

// final fits the chosen mixture to all rows: it returns the best of a few starts.
func (s *search) final(rows []float64, c choice) *em.Mixture {
	var fits [3]*em.Mixture
	var group sync.WaitGroup
	for i := range fits {
		if c.components == 1 && i > 0 {
			break
		}
		group.Go(func() {
			m := em.KMeans(rows, s.dim, c.components, s.diagonal, rng.New(s.seed, rng.Split, 3+uint64(i), uint32(c.components)))
			fits[i] = m.Improved(rows, s.options(c.shrink))
		})
	}
	group.Wait()
	best := fits[0]
	for _, m := range fits[1:] {
		if m != nil && m.Likelihood > best.Likelihood {
			best = m
		}
	}
	return best
}
