package sampling

import (
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

func TestASamplingContinuesStoredLadders(t *testing.T) {
	b, energy, dir := testBackend(t, backend.Go), analytic(t, "harmonic", 2, nil), t.TempDir()
	options := SampleOptions{Samples: 1, Gap: 1, Seed: 1, ReferenceStd: 2, Tempering: tempering.Config{Rungs: 3, Chains: 64},
		Sampler: samplers.Config{Kind: "mala", Steps: 4, StepSize: schedules.Constant(0.5)}}
	if err := options.complete(energy); err != nil {
		t.Fatal(err)
	}
	cfg := options.ladder(energy)
	first, err := Temper(t.Context(), b, cfg, nil, KeepingLadders(TemperOptions{AdaptScans: 30, Scans: 300, Samples: 64 * 300}))
	if err == nil {
		err = WriteLadders(dir, first)
	}
	if err != nil {
		t.Fatal(err)
	}
	ladders, err := ReadLadders(dir)
	if err != nil || !ladders.Continue(t.Context(), cfg, nil) {
		t.Fatalf("they cannot be continued: %v", err)
	}
	other := cfg
	if other.Spec.Sampler.Steps++; ladders.Continue(t.Context(), other, nil) || ladders.Continue(t.Context(), cfg, []float32{1}) {
		t.Error("they continue with another kernel, or other weights")
	}

	scans := 0
	draw := func(seed uint64, measured int) *Tempering {
		cfg.Spec.Seed = seed
		o := TemperOptions{AdaptScans: 200, Scans: measured, Beyond: Beyond * measured, Gap: 2, Samples: 32 * measured, Scan: func(made, _ int) { scans = made }}
		got, err := Temper(t.Context(), b, cfg, nil, Continued(o, ladders, true))
		if err != nil {
			t.Fatal(err)
		}
		return got
	}
	short := draw(2, 16)
	if want := first.Final().Verdict(); short.Final().Verdict() != want || !short.Final().Mixes() || scans != Gap+16 {
		t.Errorf("after %d scans: %s; want after %d: %s", scans, short.Final().Verdict(), Gap+16, want)
	}
	// The variance of 1,024 numbers has a relative standard error of 0.044, and their correlation with others one of 0.031.
	x := backend.To64(short.X)
	if ratio := stat.Variance(x, nil) / stat.Variance(backend.To64(first.X), nil); math.Abs(ratio-1) > 0.2 {
		t.Errorf("%.2f times the variance of the first sampling", ratio)
	}
	if r := stat.Correlation(x, backend.To64(draw(3, 16).X), nil); math.Abs(r) > 0.15 || !slices.Equal(short.X, draw(2, 16).X) {
		t.Errorf("the correlation with another seed is %.2f, or the same seed gives other samples", r)
	}
	if long := draw(2, 320).Final(); long.Scans < 320 {
		t.Errorf("the verdict of %d scans, want that of the longer round", long.Scans)
	}

	if err := os.WriteFile(filepath.Join(dir, LaddersFile), []byte("x"), 0o644); err != nil {
		t.Fatal(err)
	}
	if _, err := ReadLadders(dir); err == nil || !strings.Contains(err.Error(), "delete it") {
		t.Errorf("a damaged file: %v", err)
	}
	if err := WriteLadders(dir, nil); err != nil {
		t.Fatal(err)
	}
	if ladders, err := ReadLadders(dir); ladders != nil || err != nil {
		t.Errorf("ladders after an evaluation without any: %v", err)
	}
}

// The names are those that commit e4d96bfa hashed. The script compat-e4d96bfa continues its ladders, and so covers the rest of the identity.
func TestNetworksKeepTheNamesOfStoredLadders(t *testing.T) {
	mlp, err := models.NewMLP(2, models.MLPConfig{Hidden: []int{3}, Activation: "tanh", Init: "torch"})
	if err != nil {
		t.Fatal(err)
	}
	const sizes = " of 2 numbers with 13 parameters" // (2 + 1)·3 + 3 + 1
	for want, network := range map[string]models.Energy{
		"*models.MLP" + sizes:                  mlp,
		"models.tempered" + sizes:              models.AtTemperature(mlp, 2),
		"flat.Projected" + sizes:               flat.Projected{Network: mlp},
		"flat.Blend" + sizes + " and β = 0.25": flat.Blend{Network: mlp, Blending: flat.Blending{Beta: 0.25}},
	} {
		if got := networkName(network); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
	nameWith := func(logFactors ...float32) string {
		return networkName(flat.Blend{Network: mlp, Blending: flat.Blending{Beta: 0.25, LogFactors: logFactors}})
	}
	if name := nameWith(1, 2); name == nameWith() || name == nameWith(2, 1) {
		t.Errorf("%q is the name of blends with other factors too", name)
	}
}
