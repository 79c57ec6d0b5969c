package engine

import (
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/gonum/mat"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// Scale is what an adaptation has learnt about a rung, in the units of the states, for the steps' [samplers.Scales].
type Scale struct {
	Factor []float64 // L of the covariance LLᵀ that scales the steps, [dim·dim], or its diagonal [dim]; nil if steps use none
	Width  []float64 // standard deviations of the coordinates, [dim]
}

// learningScales collects the scales of the rungs over the scans of a round that adapts.
type learningScales struct {
	now  []Scale // in use, [K]
	next []Scale // learnt in the last round, for the next; nil: nothing new

	scans          float64
	mean, variance []float64 // sums over the scans, [K'·dim] of the K' rungs that make chain steps
	means          []float64 // sum of the squares of the means
	slopes         []float64 // see [explore.Spread]
}

// scaled reports whether the steps of the shard use scales.
func (s Spec) scaled() bool { e := s.explored(); return e.Factored() || e.Widened() }

// startScales returns the scales of the configuration, otherwise the widths of the reference, or 1.
func (t *TemperedChains) startScales() *learningScales {
	sp := t.cfg.Spec
	if !sp.scaled() {
		return nil
	}
	if len(t.cfg.Start.Scales) == sp.Rungs {
		return &learningScales{now: t.cfg.Start.Scales}
	}
	std := slices.Repeat([]float64{1}, sp.dim())
	if q := sp.Gaussian(); q != nil {
		copy(std, q.Std)
	}
	e := sp.explored()
	one := Scale{Width: std}
	if e.Factored() {
		one.Factor = std
		if e.Whole() {
			one.Factor = make([]float64, len(std)*len(std))
			for i, v := range std {
				one.Factor[i*len(std)+i] = v
			}
		}
	}
	return &learningScales{now: slices.Repeat([]Scale{one}, sp.Rungs)}
}

// setScales uploads the scales of the rungs to the device.
func (t *TemperedChains) setScales() {
	l := t.adapting.scales
	if l == nil {
		return
	}
	for i, s := range t.group.heldShards() {
		place := t.group.places[i]
		first := place.Rungs[0]
		if t.cfg.Spec.drawn() > 0 && first == 0 {
			first = 1
		}
		var factor, width []float32
		for _, one := range l.now[min(first, place.Rungs[1]):place.Rungs[1]] {
			factor, width = append(factor, backend.To32(one.Factor)...), append(width, backend.To32(one.Width)...)
		}
		s.SetScales(factor, width)
	}
}

// observeScales records the states after a scan.
func (t *TemperedChains) observeScales() error {
	l := t.adapting.scales
	if l == nil {
		return nil
	}
	spread, err := t.group.shards[0].Spread()
	if err != nil {
		return err
	}
	add := func(sum *[]float64, v []float64, of func(x float64) float64) {
		if *sum == nil {
			*sum = make([]float64, len(v))
		}
		for i, x := range v {
			(*sum)[i] += float64(of(x))
		}
	}
	same := func(x float64) float64 { return x }
	l.scans++
	add(&l.mean, spread.Mean, same)
	add(&l.means, spread.Mean, func(x float64) float64 { return x * x })
	add(&l.variance, spread.Variance, same)
	add(&l.slopes, spread.Slopes, same)
	return nil
}

// adaptScales is the part of an adaptation point of a training at which the rungs learn their scales: from the points since the last power of
// two, so that the scales stay for longer and longer.
func (t *TemperedChains) adaptScales() error {
	if !t.cfg.Spec.Sampler.Mass.Adapts() {
		return nil
	}
	if err := t.observeScales(); err != nil {
		return err
	}
	if p := t.adapting.points; p < minScansForScales || p&(p-1) != 0 {
		return nil
	}
	t.learnScales()
	return t.useScales()
}

// packed returns the scales in use as one vector for factors and one for widths, and what has been collected since they were learnt.
func (l *learningScales) packed() (factors, widths, sums []float64) {
	for _, one := range l.now {
		factors, widths = append(factors, one.Factor...), append(widths, one.Width...)
	}
	if l.scans > 0 {
		sums = slices.Concat([]float64{l.scans}, l.mean, l.means, l.variance, l.slopes)
	}
	return factors, widths, sums
}

// unpack is the inverse of packed.
func (l *learningScales) unpack(factors, widths, sums []float64) error {
	k, dim, size := len(l.now), len(l.now[0].Width), len(l.now[0].Factor)
	if len(factors) != k*size || len(widths) != k*dim {
		return fmt.Errorf("scales: %d and %d numbers, want %d and %d", len(factors), len(widths), k*size, k*dim)
	}
	now := make([]Scale, k)
	for i := range now {
		now[i] = Scale{Factor: factors[i*size : (i+1)*size], Width: widths[i*dim : (i+1)*dim]}
	}
	*l = learningScales{now: now}
	if len(sums) == 0 {
		return nil
	}
	each := 3*dim + size
	moving := (len(sums) - 1) / each
	if moving < 1 || moving > k || len(sums) != 1+moving*each {
		return fmt.Errorf("scale_sums: %d numbers, want 1 and %d for each rung", len(sums), each)
	}
	next := func(n int) (v []float64) {
		v, sums = slices.Clone(sums[:n]), sums[n:]
		return v
	}
	l.scans = next(1)[0]
	l.mean, l.means, l.variance, l.slopes = next(moving*dim), next(moving*dim), next(moving*dim), next(moving*size)
	return nil
}

// minScansForScales is the smallest number of scans from which scales can be learnt.
const minScansForScales = 8

// learnScales computes scales from a round. The next adapting round uses them and adapts the step sizes to them.
func (t *TemperedChains) learnScales() {
	l := t.adapting.scales
	if l == nil {
		return
	}
	if l.scans >= minScansForScales {
		sp, e := t.cfg.Spec, t.cfg.Spec.explored()
		dim, moving := sp.dim(), len(l.mean)/sp.dim()
		l.next = slices.Clone(l.now)
		for k := range moving {
			one := Scale{Width: make([]float64, dim)}
			for i := range dim {
				at := k*dim + i
				mean := l.mean[at] / l.scans
				one.Width[i] = math.Sqrt(l.variance[at]/l.scans + max(0, l.means[at]/l.scans-float64(mean*mean)))
				if !(one.Width[i] > 0) || math.IsInf(one.Width[i], 0) {
					one.Width[i] = l.now[sp.Rungs-moving+k].Width[i]
				}
			}
			if e.Factored() {
				size := len(l.slopes) / moving
				one.Factor = backend.Single(factorOf(l.slopes[k*size:(k+1)*size], 1/l.scans, one.Width, float64(sp.Chains)*(1+l.scans/4)))
			}
			one.Width = backend.Single(one.Width)
			l.next[sp.Rungs-moving+k] = one
		}
	}
	l.scans, l.mean, l.means, l.variance, l.slopes = 0, nil, nil, nil, nil
}

// factorOf returns L such that LLᵀ is the inverse of the second moment of the gradients. For a Gaussian this is the covariance; for another
// distribution it is the scale on which the gradient changes, so that distant modes do not make the steps longer (M. K. Titsias, NeurIPS
// 2023). It is shrunk towards its diagonal by the uncertainty of n draws. slopes times by is the moment, whole [dim·dim] or its diagonal
// [dim]. The scale of a coordinate is at most thirty times its standard deviation, width, since gradients may be 0, as in a box.
func factorOf(slopes []float64, by float64, width []float64, n float64) []float64 {
	dim := len(width)
	diagonal := make([]float64, dim)
	for i := range diagonal {
		at := i
		if len(slopes) > dim {
			at = i*dim + i
		}
		diagonal[i] = math.Sqrt(float64(by*slopes[at]) + 1e-3/(width[i]*width[i]))
	}
	if len(slopes) == dim && dim > 1 {
		for i, v := range diagonal {
			diagonal[i] = 1 / v
		}
		return diagonal
	}
	shrink := math.Pow(float64(dim)/(float64(dim)+n), 2)
	correlations := mat.NewSymDense(dim, nil)
	for i := range dim {
		correlations.SetSym(i, i, 1)
		for j := i + 1; j < dim; j++ {
			correlations.SetSym(i, j, (1-shrink)*by*slopes[i*dim+j]/(diagonal[i]*diagonal[j]))
		}
	}
	out := make([]float64, dim*dim)
	var cholesky mat.Cholesky
	if cholesky.Factorize(correlations) {
		var upper, inverse mat.TriDense
		cholesky.UTo(&upper)
		if inverse.InverseTri(&upper) == nil {
			for i := range dim {
				for j := i; j < dim; j++ {
					out[i*dim+j] = inverse.At(i, j) / diagonal[i]
				}
			}
			return out
		}
	}
	for i, v := range diagonal { // too few draws
		out[i*dim+i] = 1 / v
	}
	return out
}

// useScales starts to use the scales from the last round, with step sizes that suit a Gaussian with these scales: of the order of
// dim^−1/3 for Langevin steps, dim^−1/4 for leapfrog steps.
func (t *TemperedChains) useScales() error {
	a := &t.adapting
	if a.scales == nil || a.scales.next == nil {
		return nil
	}
	a.scales.now, a.scales.next = a.scales.next, nil
	t.setScales()
	if a.sizes == nil || !t.cfg.Spec.Sampler.Mass.Adapts() {
		return nil
	}
	dim := float64(t.Dim())
	usual := 0.8 * math.Pow(dim, -1.0/3)
	if t.cfg.Spec.Sampler.LeapfrogSteps > 0 {
		usual = 0.8 * math.Pow(dim, -0.25)
	}
	state := a.sizes.Snapshot()
	eps := t.epsAt(t.step, 0)
	for k := range state.Log {
		state.Log[k] = float64(float32(max(min(math.Log(usual/(eps*a.factors[k])), maxLog), -maxLog))) // see backend.Single
		state.Sum[k], state.Count[k] = 0, 0
	}
	state.Moves = 0
	t.tablesAt = tables{}
	return a.sizes.Restore(state)
}

// maxLog is the largest change of the logarithm of a step size by tempering.StepSizes.
const maxLog = 10 * math.Ln2

// quarterTurn is the length of a trajectory after which its end is independent of its start, for a Gaussian in the units of its own scales.
// A longer trajectory returns towards the start.
const quarterTurn = math.Pi / 2

// maxStepSize returns the largest step size in learnt scales; +Inf if there is no limit.
func (s Spec) maxStepSize() float64 {
	if l := s.Sampler.LeapfrogSteps; s.Sampler.Mass.Adapts() && l > 0 {
		return quarterTurn / float64(l)
	}
	return math.Inf(1)
}
