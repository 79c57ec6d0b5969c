package kelvin_test

import (
	"context"
	"errors"
	"math"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin"
)

func TestABlackBoxIsSampledWithinItsCalls(t *testing.T) {
	calls, broken := 0, errors.New("the solver has failed")
	energy := kelvin.BlackBox(1, func(_ context.Context, states [][]float64) (energies []float64, _ error) {
		for _, x := range states {
			energies = append(energies, -4*math.Cos(x[0]))
		}
		calls += len(states)
		return energies, nil
	})
	known := kelvin.Posterior{Lower: []float64{0}, Upper: []float64{2 * math.Pi}, Periodic: []int{0}, MaxCalls: 30_000}
	const besselI0 = 11.301922 // at 4
	if s, err := kelvin.Sample(t.Context(), energy, 1000, kelvin.WithPosterior(known)); err != nil {
		t.Fatal(err)
	} else if !s.Mixes || math.Abs(s.LogZ-math.Log(2*math.Pi*besselI0)) > 0.03 || len(s.Rows) != 1000 {
		t.Errorf("%d rows: %s", len(s.Rows), s.Verdict)
	}
	calls, known.MaxCalls = 0, 500
	if s, err := kelvin.Sample(t.Context(), energy, 1000, kelvin.WithPosterior(known)); err != nil || s.Mixes || calls > 500 {
		t.Errorf("%d calls of 500: %v", calls, err)
	}
	if _, err := kelvin.Sample(t.Context(), energy, 1000, kelvin.WithSet("sampler.kind=hmc")); err == nil || !strings.Contains(err.Error(), "no gradient") {
		t.Errorf("with a kernel: %v", err)
	}
	failing := kelvin.BlackBox(1, func(context.Context, [][]float64) ([]float64, error) { return nil, broken })
	if _, err := kelvin.Sample(t.Context(), failing, 1000); !errors.Is(err, broken) {
		t.Errorf("%v, want %v", err, broken)
	}
}
