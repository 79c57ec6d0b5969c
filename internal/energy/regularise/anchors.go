package regularise

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file has the points at which the network is compared with the mixture. They are described once, so that a step evaluates no mixture.

const (
	rowsPerStep, drawsPerStep = 32, 32
	// There are at most maxAnchors rows and as many draws, and each of the two has at most maxNumbers numbers.
	maxAnchors, maxNumbers = 8192, 1 << 21
)

// anchor is a row or a draw of the reference.
type anchor struct {
	x     []float64 // [dim]
	slope []float64 // the gradient that the prior wants the network to have, [dim]
	// The factor of the mixture's component at x, times width, is the root of its covariance.
	component int
	width     float64

	logReference float64 // of a row
}

// anchors has all of them. In the coordinates of the wall, it also has the radius from which on the search looks, and the outliers.
type anchors struct {
	rows, draws []anchor
	inner       float64
	outliers    [][]float64
}

func (t *Terms) describeAnchors() (all anchors) {
	n := max(rowsPerStep, min(maxAnchors, maxNumbers/t.dim))
	rows := backend.Single(t.Rows(n))
	for x := range slices.Chunk(rows, t.dim) {
		all.rows = append(all.rows, t.describeAnchor(x))
	}
	if t.SearchPoints > 0 {
		for i, logReference := range t.logReferences(rows) {
			all.rows[i].logReference = logReference
		}
		all.inner = t.findInnerRadius(rows)
		all.outliers = t.Outliers()
	}
	stream := rng.New(t.Seed, rng.Regularise, 0, 0)
	for i := 0; i < n && t.Prior > 0; i++ {
		x := make([]float64, t.dim)
		t.Reference.Draw(stream.Float64, stream.Normal, x)
		t.fold(x)
		all.draws = append(all.draws, t.describeAnchor(backend.Single(x)))
	}
	return all
}

// choose returns rowsPerStep random rows, followed by draws up to n in all.
func (all anchors) choose(n int, stream *rng.Stream) []anchor {
	chosen := make([]anchor, n)
	for i := range chosen {
		from := all.rows
		if i >= rowsPerStep {
			from = all.draws
		}
		chosen[i] = from[stream.IntN(len(from))]
	}
	return chosen
}

// describeAnchor returns the anchor at a point [dim], without its log density.
func (t *Terms) describeAnchor(x []float64) anchor {
	if t.Prior == 0 {
		return anchor{x: x}
	}
	return measureMixture(t.Mixture, x)
}

// measureMixture returns the anchor with −∇log q at a point [dim], and with the component that explains it best.
func measureMixture(q *models.NormalMixture, x []float64) anchor {
	const negligiblePrecision = 1e-12 // With many columns, all components but one have less.
	dim, widths := len(x), len(q.Widths)
	residuals := make([][]float64, len(q.Weights))
	shares := make([]float64, 0, len(q.Weights)*widths)
	for k, weight := range q.Weights {
		root := triangle(q.Factors[k])
		residuals[k] = root.solve(floats.SubTo(make([]float64, dim), x, q.Means[k]))
		square := floats.Dot(residuals[k], residuals[k])
		peak := math.Log(weight) - root.logDet(dim)
		for j, width := range q.Widths {
			shares = append(shares, peak+math.Log(q.Shares[j])-float64(float64(dim)*math.Log(width))-square/(2*width*width))
		}
	}
	logDensity := floats.LogSumExp(shares)
	a := anchor{x: x, slope: make([]float64, dim), component: floats.MaxIdx(shares) / widths}
	variance := 0.0
	for k := range q.Weights {
		precision := 0.0
		for j, width := range q.Widths {
			share := math.Exp(shares[k*widths+j] - logDensity)
			precision += share / (width * width)
			variance += float64(share * width * width)
		}
		if precision > negligiblePrecision {
			floats.AddScaled(a.slope, precision, triangle(q.Factors[k]).solveTransposed(residuals[k]))
		}
	}
	a.width = math.Sqrt(variance)
	return a
}
