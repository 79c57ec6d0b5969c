package imagefit

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/compute/scales"
	"github.com/kelvin-ebm/kelvin/internal/compute/spectral"
	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/fit/fitonce"
	"github.com/kelvin-ebm/kelvin/internal/support/notice"
)

// This file fits a scale mixture to small images, by stochastic EM (Celeux and Diebolt 1985). Held-out rows choose the number of
// scales, the number of sets of axes, and how far the first covariance is shrunk.
//
//	q, err := imagefit.FitScales(rows, imagefit.ScaleOptions{Shape: spectral.Separable(3, 8, 8), Noise: 0.01, Sets: imagefit.UsualSets})
//
// Rows are assigned to components with their noise, and components are estimated from the rows without it. So the mixture also knows the
// structure that the noise hides.

const (
	// UsualDim is the largest number of coordinates for which the mixture is a default or a baseline, and MaxDim that for which it can be
	// fitted: each set of axes needs many eigendecompositions.
	UsualDim, MaxDim = 256, 1024
	// UsualSets is the default of [ScaleOptions.Sets].
	UsualSets = 16
	// MinRows is the number of rows that a fit needs.
	MinRows = 20

	heldOutParts, maxHeldOut = 6, 2000
	roundsOfSize             = 3    // of EM after the mixture has grown
	finalRounds              = 6    // on all rows
	roundsOfCandidates       = 3    // of which the first one tries all sets
	minGain                  = 0.03 // nats per held-out row, for which a larger mixture is taken
	shrinkFactor             = 4    // between two strengths that are tried
	minShrink, maxShrink     = 0.2, 1000
	slowFit                  = 1e8 // rows times the square of their length from which a fit shows its progress
)

// ScaleOptions are the settings of a fit.
type ScaleOptions struct {
	Shape  spectral.Shape // of the separable covariance towards which the first set is shrunk
	Noise  float64        // standard deviation of the noise that the mixture has and the rows lack, above 0
	Sets   int            // the largest number of sets of axes
	Seed   uint64
	Blocks *dependence.Blocks // of the rows; nil for independent ones
	Quiet  bool               // no notices of progress
}

var recent fitonce.Memo[*scales.Mixture]

// FitScales fits a mixture to rows [n·dim], which must be finite. It takes about 9·n·dim² multiplications for each set. It fails for fewer than
// [MinRows] rows, and if all are equal.
func FitScales(rows []float64, o ScaleOptions) (*scales.Mixture, error) {
	return FitScalesContext(context.Background(), rows, o)
}

// FitScalesContext is [FitScales], and returns the error of ctx after a round of EM once that has ended.
func FitScalesContext(ctx context.Context, rows []float64, o ScaleOptions) (*scales.Mixture, error) {
	return recent.Of(rows, fmt.Sprint(o), func() (*scales.Mixture, error) {
		s, err := newSearch(rows, o)
		if err != nil {
			return nil, err
		}
		s.stopped = func() bool { return ctx.Err() != nil }
		say := func(format string, args ...any) {
			if !o.Quiet && float64(len(rows))*float64(s.dim) >= slowFit {
				notice.Say("fitting a scale mixture: " + fmt.Sprintf(format, args...))
			}
		}
		best := s.oneSet()
		s.shrinkTowards(best.mixture)
		for sets := 2; sets < 2*o.Sets && min(sets, o.Sets)*s.dim <= s.fitted && !s.stopped(); sets *= 2 {
			say("%v, %.2f nats per held-out row", best.mixture, -best.held)
			larger := s.split(best, min(sets, o.Sets))
			if !(larger.held > best.held+minGain) {
				break
			}
			best = larger
		}
		say("chose %v, fitting to all rows", best.mixture)
		s.fitted = len(rows) / s.dim
		return s.improved(best, finalRounds).mixture, cmp.Or(ctx.Err(), s.failure())
	})
}

// PrefersScales reports whether held-out rows are at least as likely under a mixture with one set of axes as under the Gaussian with separable
// axes, from which the network of a ladder of noise levels starts. Without two rows for each coordinate it is false: so few need the shared
// weights of such a network.
func PrefersScales(rows []float64, o ScaleOptions) bool {
	const rowsPerAxis, significantErrors = 2, 2
	dim := o.Shape.Dim()
	if len(rows) < rowsPerAxis*dim*dim {
		return false
	}
	s, err := newSearch(rows, o)
	if err != nil {
		return false
	}
	held := s.noisy[s.fitted*dim:]
	gains := s.oneSet().mixture.LogDensities(held)
	floats.Sub(gains, s.separable.LogDensities(held))
	mean, std := stat.MeanStdDev(gains, nil)
	std *= s.heldBlocks.Inflation(gains, nil)
	return s.failure() == nil && mean > -significantErrors*std/math.Sqrt(float64(len(gains)))-minGain
}

// trial is a mixture with what it was estimated from.
type trial struct {
	mixture *scales.Mixture
	labels  []int     // the component of each fitted row
	prior   []float64 // the covariance [dim·dim] towards which those of the sets are shrunk
	shrink  float64   // its weight, in rows for each coordinate
	held    float64   // the mean log density of the held-out rows
}

// oneSet returns the best mixture with one set of axes.
func (s *search) oneSet() trial {
	start := trial{labels: make([]int, s.fitted), prior: s.prior, shrink: shrinkFactor}
	best := s.bestShrink(s.estimate(start, 1, 1))
	for _, count := range []int{3, 8} {
		start.labels, start.shrink = s.byContrast(count), best.shrink
		larger := s.improved(s.estimate(start, 1, count), roundsOfSize)
		if !(larger.held > best.held+minGain) {
			break
		}
		best = larger
	}
	return best
}

// split returns a mixture with more sets than t: each component of the largest ones is halved across the widest axis of its set.
func (s *search) split(t trial, sets int) trial {
	count, before := t.mixture.Scales(), len(t.mixture.Sets)
	bySize := make([]int, before)
	for k := range bySize {
		bySize[k] = k
	}
	weight := func(k int) float64 { return floats.Sum(t.mixture.Sets[k].Weights) }
	slices.SortStableFunc(bySize, func(a, b int) int { return cmp.Compare(weight(b), weight(a)) })
	start := trial{labels: slices.Clone(t.labels), prior: s.prior, shrink: 1}
	members, position := s.members(t.labels, before*count, 1), make([]float64, s.fitted)
	for rank, k := range bySize[:sets-before] {
		widest := t.mixture.Sets[k].Axes[(s.dim-1)*s.dim:]
		for own, rows := range members[k*count:][:count] {
			for _, i := range rows {
				for j, v := range s.row(i) {
					position[i] += float64(float64(v) * widest[j])
				}
			}
			for _, i := range sortedBy(rows, position)[len(rows)/2:] {
				start.labels[i] = (before+rank)*count + own
			}
		}
	}
	return s.improved(s.estimate(start, sets, count), roundsOfSize)
}

// bestShrink returns t with the strength of shrinkage that the held-out rows prefer.
func (s *search) bestShrink(t trial) trial {
	for _, factor := range []float64{shrinkFactor, 1.0 / shrinkFactor} {
		from := t.shrink
		for next := t; ; t = next {
			if next.shrink *= factor; next.shrink < minShrink || next.shrink > maxShrink {
				break
			}
			if next = s.estimate(next, len(t.mixture.Sets), t.mixture.Scales()); !(next.held > t.held) {
				break
			}
		}
		if t.shrink != from {
			break
		}
	}
	return t
}

// improved makes rounds of EM. Most of them try only the sets that were likeliest for a row, which takes a fraction of the time.
func (s *search) improved(t trial, rounds int) trial {
	var likely [][]int
	for round := range rounds {
		if s.stopped != nil && s.stopped() {
			break
		}
		if round%roundsOfCandidates == 0 {
			t.labels, likely = s.assign(t.mixture, nil)
		} else {
			t.labels, _ = s.assign(t.mixture, likely)
		}
		t = s.estimate(t, len(t.mixture.Sets), t.mixture.Scales())
	}
	return t
}
