package kelvin_test

import (
	"math"
	"strings"
	"testing"

	"github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// twoWells is 20 (x² − 1)², plus so little of a network that it can be trained.
type twoWells struct{ models.Network }

func (e twoWells) Energy(x *graph.Node, weights []*graph.Node) *graph.Node {
	wells := graph.ReduceSum(graph.Square(graph.AddScalar(graph.Square(x), -1)), -1)
	return graph.Add(graph.MulScalar(wells, 20), graph.MulScalar(e.Network.(models.Energy).Energy(x, weights), 1e-6))
}

func TestChainsAndDescentsStayInTheWellsOfTheirStarts(t *testing.T) {
	network, err := models.Config{Kind: "mlp", Hidden: []int{2}}.Build(1)
	if err != nil {
		t.Fatal(err)
	}
	var rows [][]float64
	for i := range 40 {
		rows = append(rows, []float64{0.8 * math.Sin(float64(i*i))})
	}
	m := trained(t, rows, kelvin.Options{Energy: twoWells{network}, Steps: 1, Set: []string{"model.bounds=[-2..0.9]", "tempering.chains=4"}})
	starts := kelvin.WithStarts([][]float64{{-0.7}, {0.7}})
	minima := []float64{-1, 0.9} // The bound is in front of the second well.
	for tolerance, sets := range map[float64][]string{
		0.015: {"sampler.kind=gradient_descent", "sampler.step_size=0.001"}, // a step at the bound
		0.4:   {"evaluate.scans=20"},                                        // five standard deviations
	} {
		s, err := m.Sample(t.Context(), 8, starts, kelvin.WithSet(sets...))
		if err != nil {
			t.Fatal(err)
		}
		for i, row := range s.Rows {
			if math.Abs(row[0]-minima[i%2]) > tolerance || row[0] > 0.9 || len(s.Advice) > 0 {
				t.Errorf("%v: row %d is %g, want %g ± %g within the bounds: %s", sets, i, row[0], minima[i%2], tolerance, s.Verdict)
			}
		}
	}
	if _, err := m.Sample(t.Context(), 1, kelvin.WithStarts([][]float64{{1}})); err == nil || !strings.Contains(err.Error(), "row 1 is outside") {
		t.Errorf("a start beyond the bound: %v, want a refusal", err)
	}
}
