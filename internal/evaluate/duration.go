package evaluate

import (
	"cmp"
	"context"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/integrators"
)

// This file chooses how long a model of equilibrium matching follows its field. Too short a time leaves noise across thin data, and too long
// a one shrinks every mode to its minimum.

const (
	// The candidates reach from half of the duration that the loss implies to maxDurations times it, in stepsPerDuration steps for each.
	maxDurations, stepsPerDuration = 3, 32
	// minDurationRatio is the smallest ratio of two candidates.
	minDurationRatio = 1.03
	// comparedNeighbours is the number of nearest neighbours in [measureDivergence].
	comparedNeighbours = 3
)

// UseDuration returns the model with the duration for the learner's weights, if its experiment leaves that open and it has none yet. The
// validation rows choose it, or without these the training rows. A model whose rows are lost is returned as it is.
func UseDuration(ctx context.Context, b *backend.Backend, m *model.Model, l engine.Learner) (*model.Model, error) {
	const minRows, minSamples, maxSamples, maxWork = 32, 64, 1000, 1 << 24 // maxWork limits samples² times their numbers.
	if !experiment.ChoosesDuration(m.Config) || model.ChosenDuration(m) > 0 {
		return m, nil
	}
	withRows, lost := model.WithRows(m)
	if lost != nil || withRows.Data.N() <= comparedNeighbours {
		return m, nil
	}
	rows := withRows.Data
	if rows.Validation != nil && rows.Validation.N() >= minRows {
		rows = rows.Validation
	}
	w, err := model.SnapshotOf(l)
	if err != nil {
		return nil, err
	}
	n := max(minSamples, min(maxSamples, int(math.Sqrt(float64(maxWork/rows.Dim)))))
	duration, err := chooseDuration(ctx, b, m, w, n, subset.Representative(rows, n, m.Config.Seed))
	return model.WithDuration(m, duration), err
}

// chooseDuration returns the candidate after which n samples are most like some rows [rows·dim]. One integration passes all candidates.
// If it fails, as for a field that explodes, a shorter one is tried.
func chooseDuration(ctx context.Context, b *backend.Backend, m *model.Model, w model.Snapshot, n int, rows []float64) (float64, error) {
	const maxKeptNumbers, maxThin, stableSteps = 1 << 23, 8, 5
	implied, dim := experiment.ImpliedDuration(m.Config.Loss), m.Data.Dim
	longest, thin := maxDurations, 1
	if s := m.Config.Sampler; !slices.Contains(integrators.AdaptiveNames(), s.Integrator) { // Its samples get no more steps for a longer time.
		longest = max(1, min(longest, s.Steps/stableSteps))
	}
	for thin < maxThin && n*dim*longest*stepsPerDuration/thin > maxKeptNumbers {
		thin *= 2
	}
	for ; longest > 0; longest-- {
		path, err := model.FollowField(ctx, b, m, w, n, float64(longest)*implied, longest*stepsPerDuration, thin)
		if ctx.Err() != nil {
			return 0, context.Cause(ctx)
		}
		if err == nil {
			return implied * cmp.Or(findClosestTime(path, n, dim, float64(thin)/stepsPerDuration, rows), 1), nil
		}
	}
	return implied, nil // The samples report the error.
}

// findClosestTime returns the time from ½ on at which the states of n paths [n, times, dim] are most like rows [rows·dim]. The states are
// those after each interval. It is 0 if none are finite.
func findClosestTime(path []float32, n, dim int, interval float64, rows []float64) (closest float64) {
	times, states := len(path)/(n*dim), make([]float64, n*dim)
	least, next := math.Inf(1), 0.5
	for k := range times {
		time := float64(k+1) * interval
		if time < next {
			continue
		}
		next = time * minDurationRatio
		for i := range states {
			states[i] = float64(path[(i/dim*times+k)*dim+i%dim])
		}
		if divergence := measureDivergence(states, rows, dim); divergence < least {
			least, closest = divergence, time
		}
	}
	return closest
}

// measureDivergence estimates the sum of both KL divergences of samples and rows, [n·dim] and [m·dim], from nearest neighbours (Wang, Kulkarni
// and Verdú 2009), up to a factor and a term that depend on neither the samples nor their spread. Unlike the MMD it has no bandwidth, and so
// sees the width of thin data. It is NaN or +Inf if a sample is not finite.
func measureDivergence(samples, rows []float64, dim int) float64 {
	n := len(samples) / dim
	toSamples, toRows, ofRows := make([]nearestSquares, n), make([]nearestSquares, n), make([]nearestSquares, len(rows)/dim)
	for i := range n {
		sample := samples[i*dim:][:dim]
		for j := range ofRows {
			square := sampling.SquaredDistance(sample, rows[j*dim:])
			toRows[i].add(square)
			ofRows[j].add(square)
		}
		for j := range i {
			square := sampling.SquaredDistance(sample, samples[j*dim:])
			toSamples[i].add(square)
			toSamples[j].add(square)
		}
	}
	return averageLogs(toRows) + averageLogs(ofRows) - averageLogs(toSamples)
}

// nearestSquares has the smallest squared distances of a point so far, ascending.
type nearestSquares struct {
	squares [comparedNeighbours]float64
	count   int
}

func (s *nearestSquares) add(square float64) {
	if s.count == comparedNeighbours && !(square < s.squares[s.count-1]) {
		return
	}
	s.count = min(s.count+1, comparedNeighbours)
	k := s.count - 1
	for ; k > 0 && square < s.squares[k-1]; k-- {
		s.squares[k] = s.squares[k-1]
	}
	s.squares[k] = square
}

// averageLogs returns the mean logarithm of the squares of some points.
func averageLogs(points []nearestSquares) (mean float64) {
	for _, s := range points {
		for _, square := range s.squares {
			mean += math.Log(square) / float64(len(points)*comparedNeighbours)
		}
	}
	return mean
}
