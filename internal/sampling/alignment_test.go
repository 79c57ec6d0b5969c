package sampling

import (
	"math"
	"slices"
	"testing"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat/combin"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/states"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// In a mean-field model with n sites of one value, −E = field·n + coupling·n(n−1)/2, so that Z is a sum over n. With a strong coupling, the
// sequence of only this value is a subfamily with nearly all of the mass, to which no temperature leads.
func TestLadderOfAlignment(t *testing.T) {
	testlength.Heavy(t)
	space := states.Space{Sites: 16, Values: 21}
	for _, tc := range []struct {
		name            string
		value           uint8
		field, coupling float64
		want            tempering.Status
	}{
		{"many gaps", 0, 2, 0.1, tempering.StatusMixes},
		{"a subfamily", 1, -8, 1.6, tempering.StatusDoesNotMix},
	} {
		t.Run(tc.name, func(t *testing.T) {
			dim := space.Dim()
			theta := make([]float32, dim+dim*dim)
			for k := int(tc.value); k < dim; k += space.Values {
				theta[k] = float32(tc.field)
				for l := k + space.Values; l < dim; l += space.Values {
					theta[dim+k*dim+l] = float32(tc.coupling)
				}
			}
			var terms []float64
			for n, sites := 0.0, float64(space.Sites); n <= sites; n++ {
				ways := combin.LogGeneralizedBinomial(sites, n) + (sites-n)*math.Log(float64(space.Values-1))
				terms = append(terms, ways+tc.field*n+tc.coupling*n*(n-1)/2)
			}
			row := make([]float32, dim)
			space.Expand(slices.Repeat([]uint8{tc.value}, space.Sites), row)
			e, err := models.NewPairwise(models.UniformSites(space))
			if err != nil {
				t.Fatal(err)
			}
			const rungs, ladders = 8, 8
			cfg := engine.SamplerConfig{Tempering: tempering.Config{Rungs: rungs, Chains: ladders}.WithDefaults(),
				Spec: engine.Spec{Network: e, Space: space, Reference: new(models.UniformSites(space)), Aligned: true, Rungs: rungs, Chains: ladders,
					Sampler: samplers.Config{Kind: "gibbs", Steps: 8}.WithDefaults(), Seed: 1}}
			o := CheckedFromAlignment(TemperOptions{AdaptScans: 62, Scans: 256}, func() []float32 { return row })
			got, err := Temper(t.Context(), testBackend(t, backend.Go), cfg, theta, o)
			if err != nil {
				t.Fatal(err)
			}
			r := got.Final()
			if r.Status() != tc.want || r.Elsewhere == nil || r.Elsewhere.Places != tempering.FromAlignment || r.Elsewhere.Apart == r.Mixes() {
				t.Fatalf("%s, %+v: want the status %s, from starts at the sequence", r.Verdict(), r.Elsewhere, tc.want)
			}
			if want := floats.LogSumExp(terms); r.Mixes() && !(math.Abs(r.LogZ.Bridge-want) < 4*r.LogZ.BridgeErr) {
				t.Errorf("log Z %.3f ± %.3f, want %.3f", r.LogZ.Bridge, r.LogZ.BridgeErr, want)
			}
		})
	}
}
