package normals

import (
	"math"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// No path of a part exceeds its bound, in narrow and wide cells, at values, and far out. So skipping by the bounds loses nothing.
func TestBoundsOfPartsHold(t *testing.T) {
	diagonal := *twoModes
	diagonal.Factors = [][]float64{{1, 0.01}, {0.5, 3}}
	z := rng.New(1, rng.Sample, 0, 0)
	for _, q := range []*models.NormalMixture{twoModes, &diagonal} {
		m, tight := NewMixture(q), 0
		for range 2000 {
			box, reach := Box{make([]float64, 2), make([]float64, 2)}, math.Exp(2*z.Normal())
			for j := range box.Lo {
				box.Lo[j] = reach * z.Normal()
				if box.Hi[j] = box.Lo[j]; z.Float64() < 0.8 {
					box.Hi[j] += math.Exp(3*z.Normal() - 3)
				}
			}
			g := &Given{Mixture: m, box: box, known: 2, order: []int{0, 1}, factors: m.triangles, normals: make([]float64, 2)}
			for part, bound := range g.boundParts(0) {
				got := g.path(part, 2, z, make([]float64, 2))
				if !(got <= bound+1e-9*max(1, -bound)) {
					t.Fatalf("part %d in %v: a path has %g, above the bound %g", part, box, got, bound)
				}
				if got > bound-1 {
					tight++
				}
			}
		}
		if tight < 2000 {
			t.Errorf("%d of 8,000 bounds are within a nat, want those of the narrow cells at least", tight)
		}
	}
}

func TestCellsAgreeWithQuadrature(t *testing.T) {
	for _, box := range []Box{{[]float64{2.9, 1}, []float64{3, 1.1}}, {[]float64{-3, -0.5}, []float64{-3, 0.5}}, {[]float64{-9, -5}, []float64{-8.9, -4.9}}} {
		want, _ := onGrid(twoModes, box)
		if got := NewMixture(twoModes).Cell(box).LogMass; math.Abs(got-want) > 0.002 { // 16 strata of a smooth function
			t.Errorf("%v: log mass %g, want %g", box, got, want)
		}
	}
}
