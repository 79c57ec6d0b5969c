package models_test

import (
	"math"
	"slices"
	"testing"

	"github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/data/categorical"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// The graphs of a mixture with discrete columns have the density of the host, and draw from it.
func TestDiscreteColumnsInAGraph(t *testing.T) {
	q := &models.NormalMixture{Weights: []float64{0.3, 0.7}, Means: [][]float64{{-1, 0}, {2, 1}}, Factors: [][]float64{{1, 0, 0.5, 1}, {0.5, 0, -1, 2}},
		Shares: []float64{0.9, 0.1}, Widths: []float64{1, 2}}
	q.Discrete = categorical.Model{Dim: 5, Order: []int{1, 0}, Columns: []categorical.Column{
		{At: 1, Values: 2, Parent: 1, Fields: []float64{1, 2, 0.5, 3, 1, 0.1}, Couplings: []float64{9, 1, 1, 1, 9, 1, 1, 1, 1}},
		{At: 4, Values: 2, Indexed: true, Parent: categorical.Root, Fields: []float64{4, 1, 1, 1, 3, 1}, Couplings: []float64{1, 1, 0.5}},
	}}.Prepared()
	const n, dim = 8000, 5
	z := rng.New(1, rng.Sample, 0, 0)
	normals, uniforms := backend.To32(z.Normals(n*dim)), make([]float32, n*q.Uniforms())
	for i := range uniforms {
		uniforms[i] = float32(z.Float64())
	}
	for _, kind := range []string{backend.Go, backend.CPU} {
		out := graph.MustExecOnce(testutil.Backend(t, kind), func(z, u, packed *graph.Node) *graph.Node {
			nodes := q.Unpacked(packed).(*models.NormalMixtureNodes)
			x := nodes.FromNormal(graph.Reshape(z, n, dim), graph.Reshape(u, n, -1))
			return graph.Concatenate([]*graph.Node{x, graph.Reshape(nodes.LogDensity(nodes.Unround(nodes.Round(x))), n, 1)}, 1)
		}, normals, uniforms, q.Packed())
		rows, err := backend.ReadFloats(out)
		if err != nil {
			t.Fatal(err)
		}
		counts := map[[2]int]float64{}
		for row := range slices.Chunk(rows, dim+1) {
			if want := q.LogProb(row[:dim]); !(math.Abs(row[dim]-want) < 1e-3) {
				t.Fatalf("%s: log density %g at %v, want %g", kind, row[dim], row[:dim], want)
			}
			counts[[2]int{q.Discrete.Columns[0].Value(row), q.Discrete.Columns[1].Value(row)}]++
		}
		for values, count := range counts {
			logs := make([]float64, 2)
			q.Discrete.LogProbs(logs, values[:])
			if want := n * (0.3*math.Exp(logs[0]) + 0.7*math.Exp(logs[1])); math.Abs(count-want) > 4*math.Sqrt(want) {
				t.Errorf("%s: %g draws of %v, want %.0f", kind, count, values, want)
			}
		}
	}
}
