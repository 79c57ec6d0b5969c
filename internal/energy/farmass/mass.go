package farmass

import (
	"context"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/fit/em"
	"github.com/kelvin-ebm/kelvin/internal/fit/importance"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// measureMass returns the logarithm of ∫ exp(−E) over the region, by importance sampling from a Gaussian with heavy tails at each minimum.
func (s search) measureMass(ctx context.Context, minima []point) (float64, error) {
	const draws, widestFull = 16 * paths, 64
	proposal := &models.NormalMixture{Shares: []float64{0.8, 0.2}, Widths: []float64{1, 1.5}}
	for _, minimum := range minima {
		states, err := s.explore(ctx, minimum)
		if err != nil {
			return 0, err
		}
		fit := em.KMeans(states, s.dim, 1, s.dim > widestFull, s.stream).Improved(states, em.Options{Iterations: 1})
		proposal.Weights = append(proposal.Weights, 1/float64(len(minima)))
		proposal.Means = append(proposal.Means, fit.Means[0])
		proposal.Factors = append(proposal.Factors, fit.Factors[0])
	}
	points := make([]point, draws)
	for i := range points {
		points[i].z = make([]float64, s.dim)
		proposal.Draw(s.stream.Float64, s.stream.Normal, points[i].z)
	}
	if err := s.evaluate(ctx, points); err != nil {
		return 0, err
	}
	logWeights := slices.Repeat([]float64{math.Inf(-1)}, draws)
	for i, p := range points {
		if s.region.Contains(p.z) {
			logWeights[i] = -p.energy - proposal.LogProb(p.z)
		}
	}
	return confirmLogMean(logWeights), nil
}

// confirmLogMean returns the logarithm of the smaller mean of the two halves of the weights. The proposal does not fit the tails of the rows,
// so one draw there can outweigh all others. By Markov's inequality, both halves exceed c times the truth with a probability of at most 1/c².
func confirmLogMean(logWeights []float64) float64 {
	half := len(logWeights) / 2
	return min(importance.LogMean(logWeights[:half]), importance.LogMean(logWeights[half:]))
}

// explore returns coordinates [n·dim] of MALA chains that begin at a minimum, with a step size that adapts. They only shape a proposal, so they
// need not have converged.
func (s search) explore(ctx context.Context, from point) (states []float64, err error) {
	const steps, burnIn, gap, firstStepSize, targetAccept = 160, 80, 8, 0.01, 0.57
	chains := slices.Repeat([]point{from}, paths)
	size := firstStepSize
	drift := func(p point) []float64 { return floats.AddScaledTo(make([]float64, s.dim), p.z, -size, p.gradient) }
	logFlux := func(a, b point) float64 {
		distance := floats.Distance(drift(a), b.z, 2)
		return -a.energy - distance*distance/(4*size)
	}
	for step := range steps {
		proposals := make([]point, paths)
		for i, p := range chains {
			proposals[i].z = drift(p)
			floats.AddScaled(proposals[i].z, math.Sqrt(2*size), s.stream.Normals(s.dim))
		}
		if err := s.evaluate(ctx, proposals); err != nil {
			return nil, err
		}
		accepted := 0.0
		for i, p := range proposals {
			if math.Log(s.stream.Float64()) < logFlux(p, chains[i])-logFlux(chains[i], p) {
				chains[i] = p
				accepted++
			}
			if step >= burnIn && step%gap == 0 {
				states = append(states, chains[i].z...)
			}
		}
		size *= math.Exp(accepted/paths - targetAccept)
	}
	return states, nil
}
