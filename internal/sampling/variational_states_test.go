package sampling

import (
	"math"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// With the frequencies of the target as its reference, a ladder has the barrier that follows from them by enumeration, and the right log Z.
func TestVariationalReferenceOfDiscreteStates(t *testing.T) {
	e, err := models.NewPottsRing(6, 1, []float64{0.3, 0, -0.2})
	if err != nil {
		t.Fatal(err)
	}
	barriers := map[string]float64{}
	for _, reference := range []string{"uniform", "variational"} {
		got, err := TemperEnergy(t.Context(), testutil.Backend(t, backend.Go), e, SampleOptions{Samples: 1, Gap: 1, ReferenceStd: 1, Seed: 1, Sampler: samplers.Config{Kind: "dmala", Steps: 3},
			Tempering: tempering.Config{Rungs: 3, Chains: 32, Reference: reference}}, TemperOptions{AdaptScans: 100, Scans: 300, CheckSerial: 2})
		if err != nil {
			t.Fatal(err)
		}
		r := got.Final()
		barriers[reference] = r.Barrier
		if r.Reference != reference || r.LogZ == nil || math.Abs(r.LogZ.Bridge-9.790059) > 0.03 {
			t.Errorf("%s: reference %s, log Z %v, want 9.790", reference, r.Reference, r.LogZ)
		}
	}
	if got := barriers["variational"]; math.Abs(got-0.637798) > 0.03 || !(got < barriers["uniform"]-0.03) {
		t.Errorf("barriers %v, want 0.638, and more from uniform sites", barriers)
	}
}
