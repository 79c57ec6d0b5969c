package sampling

import (
	"math"
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// wellLogZ is log ∫ exp(−E) of the energy of a ladder in one dimension, by the midpoint rule.
func wellLogZ(t *testing.T, b *backend.Backend, cfg engine.SamplerConfig) float64 {
	t.Helper()
	const points, width = 2000, 8.0
	x := make([]float64, points)
	for i := range x {
		x[i] = width * ((float64(i)+0.5)/points - 0.5)
	}
	energy, _, err := engine.AtPoints(t.Context(), b, cfg.Spec.Energy(), nil, x, false)
	if err != nil {
		t.Fatal(err)
	}
	sum := 0.0
	for _, e := range energy {
		sum += math.Exp(-e) * width / points
	}
	return math.Log(sum)
}

func TestALadderEndsWhenItKnowsEnough(t *testing.T) {
	testlength.Heavy(t)
	t.Parallel()
	b := testBackend(t, backend.Go)
	const length = 2000
	measure := func(cfg engine.SamplerConfig, p Precision) *Tempering {
		rules := Until{LogZ: &ForLogZ{After: length, Within: length, Restarts: tempering.RestartsForLogZ(cfg.Spec.Chains)}}
		got, err := Temper(t.Context(), b, cfg, nil, TemperOptions{AdaptScans: 126, Scans: length, Stop: UntilPrecise(rules, p)})
		if err != nil {
			t.Fatal(err)
		}
		return got
	}
	well := tiltedWell(t, b, 5)
	exact, soonest := wellLogZ(t, b, well), 0
	for i, p := range []Precision{
		{LogZError: 0.1},
		{LogZError: 0.015},
		{LogZError: 0.1, ESS: 4000},
		{LogZError: math.Inf(1), After: 1000},
	} {
		got := measure(well, p)
		r := got.Final()
		if got.Ended != "precision" || r.LogZDoubt() != "" || r.Scans < p.After || r.LogZ.BridgeErr > p.LogZError || r.ESS["energy"] < p.ESS {
			t.Errorf("%+v: ended by %s after %d scans, log Z ± %g, ESS %v: %s", p, got.Ended, r.Scans, r.LogZ.BridgeErr, r.ESS, r.Verdict())
		}
		if math.Abs(r.LogZ.Bridge-exact) > 4*r.LogZ.BridgeErr {
			t.Errorf("%+v: log Z %g ± %g, want %g", p, r.LogZ.Bridge, r.LogZ.BridgeErr, exact)
		}
		if i == 0 {
			soonest = r.Scans
		} else if r.Scans <= soonest {
			t.Errorf("%+v: %d scans, want more than the %d of a weaker rule", p, r.Scans, soonest)
		}
	}

	deep, err := AnalyticEnergy("double_well_tilted", 1, map[string]any{"a": 40, "c": 0.5})
	if err != nil {
		t.Fatal(err)
	}
	cold := tempering.Config{Rungs: 2, Chains: 16, Path: "power", Ladder: "fixed", Betas: []float64{0.9, 1}}
	stuck := SampleOptions{ReferenceStd: 2, Seed: 1, Tempering: cold.WithDefaults(), Sampler: well.Spec.Sampler}.ladder(deep)
	if got := measure(stuck, Precision{LogZError: math.Inf(1)}); got.Ended == "precision" || got.Final().Mixes() {
		t.Errorf("chains that stay in their wells ended by %s: %s", got.Ended, got.Final().Verdict())
	}
}

// However long a thinned ladder runs, it returns evenly spaced states.
func TestThinnedLaddersDoubleTheirGap(t *testing.T) {
	t.Parallel()
	b := testBackend(t, backend.Go)
	const draws = 3
	draw := func(o TemperOptions) []float32 {
		got, _, err := DrawLadder(t.Context(), b, tiltedWell(t, b, 4), nil, draws*16, o)
		if err != nil {
			t.Fatal(err)
		}
		return got.X
	}
	for _, scans := range []int{12, 18, 24, 72, 96} {
		got, want := draw(Thinned(TemperOptions{Gap: 1, Scans: scans})), draw(TemperOptions{Gap: scans / draws})
		if !slices.Equal(got, want) {
			t.Errorf("%d scans: states %v, want %v", scans, got, want)
		}
	}
}

// The barrier of the well is 1.15, so a pruned ladder has six rungs.
func TestALadderThatMayEndEarlyDropsRungs(t *testing.T) {
	t.Parallel()
	b := testBackend(t, backend.Go)
	for _, tc := range []struct {
		ladder      string
		rungs, want int
	}{{"adaptive", 16, 6}, {"adaptive", 3, 3}, {"cubic", 16, 16}} {
		cfg := tiltedWell(t, b, tc.rungs)
		cfg.Tempering.Ladder = tc.ladder
		stop := UntilPrecise(Until{LogZ: &ForLogZ{After: 100, Within: 100}}, Precision{LogZError: 0.1})
		got, err := Temper(t.Context(), b, cfg, nil, TemperOptions{AdaptScans: 254, Scans: 100, Stop: stop})
		if err != nil {
			t.Fatal(err)
		}
		r := got.Final()
		if exact := wellLogZ(t, b, cfg); len(r.Betas) != tc.want || math.Abs(r.LogZ.Bridge-exact) > 4*r.LogZ.BridgeErr {
			t.Errorf("%+v: %d rungs, log Z %g ± %g, want %g", tc, len(r.Betas), r.LogZ.Bridge, r.LogZ.BridgeErr, exact)
		}
	}
}

func TestFutileESS(t *testing.T) {
	r := &tempering.Round{Scans: 3000, Ladders: 8, ESS: map[string]float64{"energy": 90, "norm": 5000}}
	if !futileESS(r, 12000) || futileESS(r, 14000) { // 360 and 420 of the 800 that are needed
		t.Errorf("futile within 12000 scans: %t, within 14000: %t; want only the first", futileESS(r, 12000), futileESS(r, 14000))
	}
}
