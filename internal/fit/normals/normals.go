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

// negligibleNats below the largest term, a term is lost in the rounding of the distances.
const negligibleNats = 16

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

// mixture has the terms of K components with J widths.
type mixture struct {
	dim       int
	distances *dense.Mahalanobis
	peaks     []float64 // the log density of each term at its mean, [K·J]
	slopes    []float64 // 1/2s² of each width, [J]
}

func newMixture(q *models.NormalMixture) *mixture {
	m := &mixture{dim: q.Dim()}
	m.distances = dense.NewMahalanobis(q.Moments().Mean, q.Means, func(k int) []float64 {
		return dense.PackLower(dense.InvertLower(q.Factors[k], m.dim), m.dim)
	})
	for k, factor := range q.Factors {
		peak, stride := math.Log(q.Weights[k]), m.dim+1
		if len(factor) == m.dim {
			stride = 1
		}
		for i := range m.dim {
			peak -= math.Log(factor[i*stride])
		}
		for j, width := range q.Widths {
			m.peaks = append(m.peaks, peak+math.Log(q.Shares[j])-float64(float64(m.dim)*math.Log(width*math.Sqrt(2*math.Pi))))
		}
	}
	for _, width := range q.Widths {
		m.slopes = append(m.slopes, 0.5/(width*width))
	}
	return m
}

func (m *mixture) evaluate(rows []float64) []float64 {
	components := len(m.peaks) / len(m.slopes)
	logs, terms := make([]float64, len(rows)/m.dim), make([]float64, len(m.peaks))
	squares := make([]float32, len(logs)*components)
	m.distances.Squares(squares, rows)
	for i := range logs {
		at, top := 0, math.Inf(-1)
		for _, square := range squares[i*components:][:components] {
			for _, slope := range m.slopes {
				if terms[at] = m.peaks[at] - float64(slope*float64(square)); terms[at] > top {
					top = terms[at]
				}
				at++
			}
		}
		sum := 0.0
		for _, term := range terms {
			if term > top-negligibleNats {
				sum += math.Exp(term - top)
			}
		}
		logs[i] = top + math.Log(sum)
	}
	return logs
}
