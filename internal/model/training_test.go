package model_test

import (
	"math"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
)

// The compat mode has TorchEBM's buffer: first 0.01·N(0, I), and its chains move.
func TestOriginalsBufferStartsNearTheOrigin(t *testing.T) {
	_, _, tr := modeltest.StartSmall(t, "loss={kind: persistent_cd, compat: torchebm}", "tempering.rungs=1", "buffer.size=50", "buffer.warmup=0",
		"sampler={kind: langevin, steps: 1, step_size: 1e-6}")
	chains, err := tr.TargetChains()
	if err != nil {
		t.Fatal(err)
	}
	for i, v := range chains {
		if math.Abs(float64(v)) > 0.1 {
			t.Fatalf("chain %d starts at %g, want about 0.01", i/2, v)
		}
	}
}

// During warm-up chains move only by the sampler's steps, regardless of the share of columns that start again later.
func TestWarmUpAddsNothing(t *testing.T) {
	p, _, tr := modeltest.StartSmall(t, "loss.kind=persistent_cd", "tempering.rungs=1", "buffer={size: 40, warmup: 6, reinit: 0.5}", "model.base=gaussian",
		"sampler={kind: langevin, steps: 2, step_size: 1e-9, noise_scale: 1e-9}")
	cut, err := tr.Cut()
	if err != nil {
		t.Fatal(err)
	}
	pool, err := checkpoint.Values[float32](cut.Files["chains"], "pool", 40, 2)
	if err != nil {
		t.Fatal(err)
	}
	// The columns are draws of the base, 2 deviations of the data wide; a draw added at each of the scans would widen them.
	for i := range 2 {
		sum, square := 0.0, 0.0
		for m := range 40 {
			v := (float64(pool[2*m+i]) - p.Base.Mean[i]) / p.Base.Std[i]
			sum, square = sum+v/40, square+v*v/40
		}
		if sd := math.Sqrt(square - sum*sum); sd < 0.6 || sd > 1.4 { // 1 ± 3.5 standard errors of 40 draws
			t.Errorf("coordinate %d: deviation %.2f of the base's, want 1", i, sd)
		}
	}
}
