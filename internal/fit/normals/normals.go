// Package normals evaluates a mixture of normal distributions at many rows at once, on the host. That takes a tenth of the time of
// [models.NormalMixture.LogProb], and has the precision of float32, like the mixture in a graph.
//
//	logs := normals.Prepare(q)(rows)
package normals

import (
	"math"
	"slices"
	"sync"

	"github.com/kelvin-ebm/kelvin/internal/compute/dense"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// LogDensities returns log q at rows [n·dim] in nats, [n]. It is safe for concurrent use.
type LogDensities func(rows []float64) []float64

// Prepare returns those of a mixture, which must not change afterwards. Its matrices are inverted at the first call.
func Prepare(q *models.NormalMixture) LogDensities {
	if q.Discrete != nil || q.Scales != nil {
		return func(rows []float64) (logs []float64) {
			for row := range slices.Chunk(rows, q.Dim()) {
				logs = append(logs, q.LogProb(row))
			}
			return logs
		}
	}
	prepared := sync.OnceValue(func() *mixture { return newMixture(q) })
	return func(rows []float64) []float64 { return prepared().evaluate(rows) }
}

// mixture has K components.
type mixture struct {
	dim, components int
	distances       *dense.Mahalanobis
	terms           *dense.Terms
}

func newMixture(q *models.NormalMixture) *mixture {
	m := &mixture{dim: q.Dim(), components: len(q.Weights)}
	m.distances = dense.NewMahalanobis(q.Moments().Mean, q.Means, func(k int) []float64 {
		return dense.PackLower(dense.InvertLower(q.Factors[k], m.dim), m.dim)
	})
	m.terms = dense.NewGaussianTerms(dense.GaussianPeaks(q.Weights, q.Factors, m.dim), q.Shares, q.Widths, m.dim)
	return m
}

func (m *mixture) evaluate(rows []float64) []float64 {
	logs := make([]float64, len(rows)/m.dim)
	squares := make([]float32, len(logs)*m.components)
	m.distances.Squares(squares, rows)
	m.terms.LogDensities(logs, squares)
	for i, v := range logs {
		if math.IsNaN(v) { // A product has overflowed.
			logs[i] = math.Inf(-1)
		}
	}
	return logs
}
