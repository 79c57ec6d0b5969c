package sampling

import (
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// The trajectory of a ladder has the samples chain by chain, with the energies that belong to them.
func TestTrajectoryOfALadder(t *testing.T) {
	b := testBackend(t, backend.Go)
	e, err := AnalyticEnergy("harmonic", 2, nil)
	if err != nil {
		t.Fatal(err)
	}
	const chains, samples, draws = 3, 10, 4
	got, err := SampleEnergy(t.Context(), b, e, SampleOptions{Samples: samples, Gap: 2, Burn: 2, Seed: 1, ReferenceStd: 2, Trajectory: true,
		Sampler: samplers.Config{Kind: "mala", Steps: 2}, Tempering: tempering.Config{Rungs: 3, Chains: chains}})
	if err != nil {
		t.Fatal(err)
	}
	if len(got.X) != samples*2 || len(got.Energy) != samples || got.Chains != chains || got.Trace.Kept != draws || len(got.Trace.Trajectory) != chains*draws*2 {
		t.Fatalf("%d numbers, %d energies, %d chains of %d draws with %d numbers", len(got.X), len(got.Energy), got.Chains, got.Trace.Kept, len(got.Trace.Trajectory))
	}
	for i := range samples {
		at := i%chains*draws + i/chains
		x, y := float64(got.X[2*i]), float64(got.X[2*i+1])
		if want := got.Trace.Trajectory[2*at : 2*at+2]; !slices.Equal([]float64{x, y}, want) {
			t.Errorf("sample %d is (%g, %g), chain %d has %v at draw %d", i, x, y, i%chains, want, i/chains)
		}
		if e := (x*x + y*y) / 2; got.Energy[i] != got.Trace.TrajectoryEnergy[at] || got.Energy[i]-e > 1e-5 || e-got.Energy[i] > 1e-5 {
			t.Errorf("sample %d: energy %g, in the chain %g, want %g", i, got.Energy[i], got.Trace.TrajectoryEnergy[at], e)
		}
	}
}
