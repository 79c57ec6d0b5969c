package engine

import (
	"math"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// A mixture needs no other field to be the reference, and need not be the base. The energy is κ/2·|x − mean|² in two dimensions, so Z = 2π/κ.
func TestALadderFromAMixtureFindsLogZ(t *testing.T) {
	cfg := well(tempering.Config{})
	cfg.Spec.Reference = &models.NormalMixture{Weights: []float64{0.3, 0.7}, Means: [][]float64{{-1, 0}, {1, 1}},
		Factors: [][]float64{{1, 1}, {0.7, 1}}, Shares: []float64{1}, Widths: []float64{1}}
	s := must[*Sampler](t)(NewSampler(testutil.Backend(t, backend.Go), cfg))
	defer s.Close()
	if err := s.Start(firstTheta(cfg.Spec.Network, 0)); err != nil {
		t.Fatal(err)
	}
	round(t, s, RoundOptions{Scans: 50, Adapt: true}, nil)
	z, want := round(t, s, RoundOptions{Scans: 300}, nil).LogZ, math.Log(2*math.Pi/6)
	if z == nil || math.Abs(z.Bridge-want) > 5*z.BridgeErr || z.BridgeErr > 0.05 {
		t.Errorf("log Z %+v, want %.3f", z, want)
	}
}

func TestAReferenceMustHaveDraws(t *testing.T) {
	cfg := well(tempering.Config{})
	cfg.Spec.Reference = flat.Base{0, 0, 1, 1, 3}
	if _, err := NewSampler(testutil.Backend(t, backend.Go), cfg); err == nil || !strings.Contains(err.Error(), "want one that can be drawn from") {
		t.Errorf("error %v, want one about the reference", err)
	}
}
