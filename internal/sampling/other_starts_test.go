package sampling

import (
	"math"
	"strings"
	"testing"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// normals is −log of a sum of weighted normal distributions, each with the same width in all directions and equal coordinates of its mean:
// log Z is 0.
type normals struct {
	dim                  int
	weights, means, stds []float64
}

func (e normals) Dim() int               { return e.dim }
func (e normals) Params() []models.Param { return nil }

func (e normals) Energy(x *Node, _ []*Node) *Node {
	var parts []*Node
	for i, w := range e.weights {
		s, n := e.stds[i], float64(e.dim)
		constant := math.Log(w) - n*math.Log(s) - n/2*math.Log(2*math.Pi)
		parts = append(parts, AddScalar(MulScalar(ReduceSum(Square(AddScalar(x, -e.means[i])), -1), -0.5/s/s), constant))
	}
	all := Stack(parts, -1)
	top := StopGradient(ReduceMax(all, -1))
	return Neg(Add(top, Log(ReduceSum(Exp(Sub(all, InsertAxes(top, -1))), -1))))
}

// A narrow mode has 0.9 of the mass, but no temperature leads to it: all ladders find only the wide mode, with log Z = ln 0.1 = −2.303 and
// R̂ = 1.000. If both modes have the same width, the same ladder finds both, and there must be no warning.

func TestLaddersThatMissAModeDoNotMix(t *testing.T) {
	testlength.Heavy(t)
	onBackends(t, laddersThatMissAMode)
}

func laddersThatMissAMode(t *testing.T, b *backend.Backend) {
	for _, tc := range []struct {
		name string
		e    models.Energy
		want string
		logZ float64
	}{
		{"narrow beside wide", normals{20, []float64{0.9, 0.1}, []float64{-1.5, 1.5}, []float64{0.3, 1}}, "does not mix: the ladder misses a part of the distribution", math.Log(0.1)},
		{"as wide", normals{20, []float64{0.9, 0.1}, []float64{-0.5, 0.5}, []float64{1, 1}}, "mixes", 0},
	} {
		t.Run(tc.name, func(t *testing.T) {
			o := SampleOptions{Samples: 1, Gap: 1, ReferenceStd: 3, Seed: 1, Tempering: tempering.Config{Rungs: 8, Chains: 32}.WithDefaults(), Sampler: samplers.Config{Kind: "mala", Steps: 5}.WithDefaults()}
			got, err := TemperEnergy(t.Context(), b, tc.e, o, TemperOptions{AdaptScans: 126, Scans: 400})
			if err != nil {
				t.Fatal(err)
			}
			r := got.Final()
			if !strings.HasPrefix(r.Verdict(), tc.want) || r.Elsewhere == nil || r.Elsewhere.Places != tempering.FromSearch {
				t.Errorf("%s, %+v: want %q, after a search for other minima", r.Verdict(), r.Elsewhere, tc.want)
			}
			if math.Abs(r.LogZ.Bridge-tc.logZ) > 0.2 {
				t.Errorf("log Z %.3f, want %.3f", r.LogZ.Bridge, tc.logZ)
			}
			if doubt := r.LogZDoubt(); (doubt == "") != (tc.want == "mixes") {
				t.Errorf("doubt of log Z: %q", doubt)
			}
		})
	}
}

// If the reference is left to Kelvin, it becomes a mixture that covers both modes, and the samples are right.
func TestReferenceThatCoversAModeApart(t *testing.T) {
	testlength.Slow(t)
	e := normals{12, []float64{0.9, 0.1}, []float64{-1.5, 1.2}, []float64{0.3, 1}}
	o := SampleOptions{Samples: 6400, Burn: 126, Gap: 4, ReferenceStd: 3, Seed: 1, FindReference: true, Tempering: tempering.Config{Rungs: 6, Chains: 32}.WithDefaults(), Sampler: samplers.Config{Kind: "mala", Steps: 5}.WithDefaults()}
	got, err := SampleEnergy(t.Context(), testBackend(t, backend.Go), e, o)
	if err != nil {
		t.Fatal(err)
	}
	narrow := 0.0
	for at := 0; at < len(got.X); at += e.dim {
		if got.X[at]+got.X[at+1]+got.X[at+2] < -2.5 {
			narrow += float64(e.dim) / float64(len(got.X))
		}
	}
	r := got.Round
	if r.Reference != tempering.MixtureReference || !r.Mixes() || math.Abs(r.LogZ.Bridge) > 0.05 || math.Abs(narrow-0.9) > 0.03 {
		t.Errorf("reference %s, log Z %+v, narrow mode %.3f, want a mixture, 0 and 0.9: %s", r.Reference, r.LogZ, narrow, r.Verdict())
	}
}

// Chains that hardly ever come from a narrow mode to a wide one disagree. With a mixture as the reference they do not.
func TestReferenceForLaddersThatDisagree(t *testing.T) {
	testlength.Heavy(t)
	e := normals{2, []float64{0.5, 0.5}, []float64{-2, 2}, []float64{0.05, 2}}
	o := SampleOptions{Samples: 3200, Burn: 254, Gap: 8, ReferenceStd: 3, Seed: 1, FindReference: true, AddSlices: true, Tempering: tempering.Config{Rungs: 4, Chains: 32},
		Sampler: samplers.Config{Kind: "hmc", Steps: 2, LeapfrogSteps: 3, StepSize: schedules.Constant(0.1), Mass: samplers.AdaptMass}}
	got, err := SampleEnergy(t.Context(), testBackend(t, backend.Go), e, o)
	if err != nil {
		t.Fatal(err)
	}
	narrow := 0.0
	for at := 0; at < len(got.X); at += 2 {
		if math.Hypot(float64(got.X[at])+2, float64(got.X[at+1])+2) < 0.25 {
			narrow += 2 / float64(len(got.X))
		}
	}
	r := got.Round
	if r.Reference != tempering.MixtureReference || !r.Mixes() || math.Abs(r.LogZ.Bridge) > 0.02 || math.Abs(narrow-0.5) > 0.05 {
		t.Errorf("reference %s, log Z %+v, narrow mode %.3f, want a mixture, 0 and 0.5: %s", r.Reference, r.LogZ, narrow, r.Verdict())
	}
}

// If the ladders only need a few more scans to agree, these are made, and only if they are allowed.
func TestScansUntilLaddersAgree(t *testing.T) {
	e := normals{6, []float64{1}, []float64{1}, []float64{0.3}}
	for _, beyond := range []int{0, 3000} {
		o := SampleOptions{Samples: 640, Burn: 126, Gap: 3, Scans: 60, Beyond: beyond, ReferenceStd: 3, Seed: 1, Tempering: tempering.Config{Rungs: 4, Chains: 32}, Sampler: samplers.Config{Kind: "mala", Steps: 1}}
		got, err := SampleEnergy(t.Context(), testBackend(t, backend.Go), e, o)
		if err != nil {
			t.Fatal(err)
		}
		r, more := got.Round, beyond > 0
		if more != (r.Scans > 60) || more != r.Mixes() || r.Scans > max(60, beyond) || more != (got.Tempering.Ended == "agreement") || len(got.Energy) != 640 {
			t.Errorf("at most %d scans: %d samples, %d scans, ended by %s: %s", beyond, len(got.Energy), r.Scans, got.Tempering.Ended, r.Verdict())
		}
	}
}
