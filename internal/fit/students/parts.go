package students

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/dense"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file takes mixtures apart and puts them together.

// Around returns a Student distribution with the mean and the scale matrix LLᵀ. factor is the lower triangular L, [rank·rank] or its diagonal.
func Around(mean, factor []float64, degrees float64) Parameters {
	return WithTails(&models.NormalMixture{Weights: []float64{1}, Means: [][]float64{mean}, Factors: [][]float64{factor}, Shares: []float64{1}, Widths: []float64{1}}, degrees)
}

// WithTails returns a Student distribution for each component of a normal mixture, at the width that most rows have.
func WithTails(q *models.NormalMixture, degrees float64) Parameters {
	rank := len(q.Means[0])
	p := Parameters{Dim: rank, Columns: rng.Indices(rank), Means: slices.Concat(q.Means...)}
	for k, factor := range q.Factors {
		whitening := dense.PackLower(dense.InvertLower(factor, rank), rank)
		floats.Scale(1/q.Widths[floats.MaxIdx(q.Shares)], whitening)
		p.Whitenings = append(p.Whitenings, backend.To32(whitening)...)
		p.LogWeights, p.Degrees = append(p.LogWeights, math.Log(q.Weights[k])), append(p.Degrees, degrees)
	}
	return p
}

// Component returns the mean of component k, [rank], and the lower triangular root of its scale matrix, [rank·rank].
func (p Parameters) Component(k int) (mean, factor []float64) {
	rank := len(p.Columns)
	whitening := make([]float64, rank*rank)
	for i := range rank {
		row := p.row(k, i)
		copy(whitening[i*rank+i+1-len(row):], backend.To64(row))
	}
	return slices.Clone(p.mean(k)), dense.InvertLower(whitening, rank)
}

// Heaviest returns the components whose weights are at most so many nats below the largest one, with these weights.
func (p Parameters) Heaviest(nats float64) Parameters {
	out, top, size := Parameters{Dim: p.Dim, Columns: p.Columns}, slices.Max(p.LogWeights), len(p.Whitenings)/p.Components()
	if slices.Min(p.LogWeights) >= top-nats {
		return p
	}
	for k, logWeight := range p.LogWeights {
		if logWeight >= top-nats {
			out.LogWeights, out.Degrees = append(out.LogWeights, logWeight), append(out.Degrees, p.Degrees[k])
			out.Means, out.Whitenings = append(out.Means, p.mean(k)...), append(out.Whitenings, p.Whitenings[k*size:][:size]...)
		}
	}
	return out
}

// Join returns the sum of mixtures of the same coordinates, each scaled to the integral that shares gives it.
func Join(parts []Parameters, shares []float64) *Mixture {
	out := Parameters{Dim: parts[0].Dim, Columns: parts[0].Columns}
	isTriangular := slices.ContainsFunc(parts, func(p Parameters) bool { return !p.isDiagonal() })
	zeros := make([]float32, len(out.Columns))
	for at, p := range parts {
		logMass := p.LogMass()
		for _, logWeight := range p.LogWeights {
			out.LogWeights = append(out.LogWeights, logWeight-logMass+math.Log(shares[at]))
		}
		out.Degrees, out.Means = append(out.Degrees, p.Degrees...), append(out.Means, p.Means...)
		if !isTriangular || !p.isDiagonal() {
			out.Whitenings = append(out.Whitenings, p.Whitenings...)
			continue
		}
		for i, v := range p.Whitenings {
			out.Whitenings = append(append(out.Whitenings, zeros[:i%len(zeros)]...), v)
		}
	}
	return New(out)
}
