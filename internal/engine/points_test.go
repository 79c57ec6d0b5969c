package engine_test

import (
	"math"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Points come in chunks of one shape, the last one padded: every point has its own energy and gradient.
func TestEnergiesAtManyPoints(t *testing.T) {
	well, err := models.New("double_well", 2, map[string]any{"h": 2.0, "b": 1.0})
	if err != nil {
		t.Fatal(err)
	}
	pushed, err := models.New("interaction", 1, map[string]any{"of": "harmonic", "sigma_w": 1.0})
	if err != nil {
		t.Fatal(err)
	}
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		const n = 4096 + 5 // more than a chunk
		x := make([]float64, 2*n)
		for i := range x {
			x[i] = math.Sin(float64(i))
		}
		energy, gradient, err := engine.AtPoints(t.Context(), b, well, nil, x, true)
		if err != nil || len(energy) != n || len(gradient) != 2*n {
			t.Fatalf("%d energies, %d numbers of gradients (%v)", len(energy), len(gradient), err)
		}
		for i := range energy {
			want := 0.0
			for j, v := range x[2*i : 2*i+2] {
				want += 2 * (v*v - 1) * (v*v - 1)
				if slope := 8 * v * (v*v - 1); math.Abs(gradient[2*i+j]-slope) > 1e-12 {
					t.Fatalf("point %d: gradient %g, want %g", i, gradient[2*i+j], slope)
				}
			}
			if math.Abs(energy[i]-want) > 1e-12 {
				t.Fatalf("point %d: energy %g, want %g", i, energy[i], want)
			}
		}
		// States that push each other apart are evaluated together: ½x² − ½ Σⱼ (xᵢ − xⱼ)².
		energy, gradient, err = engine.AtPoints(t.Context(), b, pushed, nil, []float64{0, 1, 3}, false)
		if err != nil || gradient != nil {
			t.Fatalf("gradient %v that nobody asked for (%v)", gradient, err)
		}
		for i, want := range []float64{-5, -2, -2} {
			if math.Abs(energy[i]-want) > 1e-12 {
				t.Errorf("coupled: energies %v, want −5, −2 and −2", energy)
			}
		}
		if _, _, err := engine.AtPoints(t.Context(), b, well, nil, x[:3], false); err == nil {
			t.Error("three numbers taken for points of two")
		}
	})
}
