package sampling

import (
	"math"
	"slices"
	"strings"
	"testing"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/sampling/posterior"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// inPlane is an energy of two coordinates without parameters.
type inPlane func(x *Node) *Node

func (inPlane) Dim() int                          { return 2 }
func (inPlane) Params() []models.Param            { return nil }
func (f inPlane) Energy(x *Node, _ []*Node) *Node { return f(x) }

// eggBox is that of Feroz, Hobson and Bridges (2009), with its uniform prior on [0, 10π]²: 18 modes, of which 10 lie on the edge.
func eggBox(x *Node) *Node {
	c := Cos(MulScalar(x, 0.5))
	product := MulScalar(Sub(Square(ReduceSum(c, -1)), ReduceSum(Square(c), -1)), 0.5)
	base := AddScalar(product, 2)
	energy := AddScalar(Neg(Mul(base, Square(Square(base)))), 2*math.Log(10*math.Pi))
	outside := ReduceMax(StopGradient(Abs(AddScalar(x, -5*math.Pi))), -1)
	return Where(LessThan(outside, ConstAs(outside, 5*math.Pi)), energy, AddScalar(ZerosLike(energy), math.Inf(1)))
}

// farModes has four modes of equal mass: each coordinate is half N(0, 1) and half N(30, 0.1²).
func farModes(x *Node) *Node {
	near := MulScalar(Square(x), -0.5)
	far := AddScalar(MulScalar(Square(AddScalar(x, -30)), -50), math.Log(10))
	top := StopGradient(Max(near, far))
	each := Add(top, Log(Add(Exp(Sub(near, top)), Exp(Sub(far, top)))))
	return AddScalar(Neg(ReduceSum(each, -1)), math.Log(8*math.Pi))
}

func sampledUnknown(t *testing.T, e inPlane, seed uint64, accepted ...string) *EnergySamples {
	t.Helper()
	o := SampleOptions{Samples: 4000, Burn: 500, Gap: 10, Seed: seed, ReferenceStd: 3, FindReference: true, Tune: true, AddSlices: true, Beyond: 2560,
		Sampler: samplers.Config{Kind: "hmc", Steps: 2, LeapfrogSteps: 3, Mass: samplers.AdaptMass}, Tempering: tempering.Config{Rungs: 8, Chains: 64}}
	s, err := SampleEnergy(t.Context(), testBackend(t, backend.Go), e, Accepting(o, accepted))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// Modes far from the first starts, and many modes of equal depth, are all found.
func TestFarAndManyModesAreFound(t *testing.T) {
	testlength.Heavy(t)
	for name, tc := range map[string]struct {
		energy        inPlane
		spacing, logZ float64 // of the modes
		modes         int
	}{"egg-box": {eggBox, 2 * math.Pi, 235.856, 18}, "far modes": {farModes, 30, 0, 4}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			for seed := range uint64(often(1, 5)) {
				s, modes := sampledUnknown(t, tc.energy, seed+1), map[[2]float64]bool{}
				for i := 0; i < len(s.X); i += 2 {
					modes[[2]float64{math.Round(float64(s.X[i]) / tc.spacing), math.Round(float64(s.X[i+1]) / tc.spacing)}] = true
				}
				z := s.Round.LogZ
				t.Log(s.Verdict())
				if !s.Round.Mixes() || len(modes) != tc.modes || math.Abs(z.Bridge-tc.logZ) > 4*z.BridgeErr+0.001 { // the known value has three decimals
					t.Errorf("seed %d: %d modes, log Z %.4f ± %.4f, %s; want %d and %g", seed+1, len(modes), z.Bridge, z.BridgeErr, s.Verdict(), tc.modes, tc.logZ)
				}
			}
		})
	}
}

// Whatever the user chooses, both of two far modes are sampled, or the verdict names the missing one.
func TestEveryPlanSearches(t *testing.T) {
	testlength.Heavy(t)
	e := normals{10, []float64{0.5, 0.5}, []float64{0, 2000}, []float64{1, 1}}
	short := Length{Burn: new(126), Gap: 10}
	for name, tc := range map[string]struct {
		request            Request
		ownReference, host bool
	}{
		"defaults":    {host: true},
		"burn":        {request: Request{Length: Length{Burn: new(499)}}, host: true},
		"R-hat":       {request: Request{Length: Length{Stop: Until{RHat: 1.01}}}, host: true},
		"restarts":    {request: Request{Length: Length{Stop: Until{Restarts: 9000}}}, host: true},
		"a kernel":    {request: Request{Length: short, Sampler: []string{"kind=mala", "steps=3"}}},
		"a reference": {request: Request{Length: short, OnDevice: true}, ownReference: true},
		"no ladder":   {request: Request{Length: short, Tempering: []string{"rungs=1"}}, ownReference: true},
	} {
		t.Run(name, func(t *testing.T) {
			tc.request.Samples = 2000
			o, err := tc.request.Plan(e)
			if err != nil {
				t.Fatal(err)
			}
			o.FindReference = !tc.ownReference
			s, err := SampleEnergy(t.Context(), testBackend(t, backend.Go), e, o)
			if err != nil {
				t.Fatal(err)
			}
			r := s.Round
			switch {
			case (r.Search != nil) != tc.host || r.Restarts < tc.request.Stop.Restarts:
				t.Errorf("search %v and %d restarts; want it on the host: %t", r.Search, r.Restarts, tc.host)
			case tc.ownReference:
				if r.Status() != tempering.StatusDoesNotMix || r.Advice()[0].Code != "missed_mode" {
					t.Errorf("%s, want a missed mode", s.Verdict())
				}
			case !r.Mixes() || math.Abs(r.LogZ.Bridge) > 0.02 || math.Abs(s.Mean[0]-1000) > 4*1000/math.Sqrt(1000):
				t.Errorf("%s, mean %.0f; want log Z 0 and 1000", s.Verdict(), s.Mean[0])
			}
		})
	}
}

// Short chains without a ladder get a short search, which still sees a far mode, and starts them at a mode that is far from 0.
func TestShortChainsGetAShortSearch(t *testing.T) {
	type hidden = models.Energy
	rastrigin := struct{ hidden }{analytic(t, "rastrigin", 10, nil)} // as a user's: nothing is known of it
	for name, tc := range map[string]struct {
		energy        models.Energy
		findReference bool
		finding       string
		mean          float64
	}{
		"two far modes":   {normals{10, []float64{0.5, 0.5}, []float64{0, 2000}, []float64{1, 1}}, false, "missed_mode", 0},
		"one far mode":    {normals{10, []float64{1}, []float64{2000}, []float64{1}}, true, "", 2000},
		"countless modes": {rastrigin, true, "many_modes", math.NaN()},
	} {
		o := SampleOptions{Samples: 2000, Burn: 100, Gap: 10, Seed: 1, ReferenceStd: 1, FindReference: tc.findReference, Tempering: tempering.Config{Rungs: 1, Chains: 64},
			Sampler: samplers.Config{Kind: "mala", Steps: 5, StepSize: schedules.Constant(0.3)}}
		if math.IsNaN(tc.mean) {
			o.Sampler.StepSize = schedules.Constant(1e-3)
		}
		var searched uint64
		ctx := WithJob(t.Context(), Job{Searching: func(p posterior.Progress) { searched = max(searched, p.Gradients) }})
		s, err := SampleEnergy(ctx, testBackend(t, backend.Go), tc.energy, o)
		if err != nil {
			t.Fatal(name, err)
		}
		const ofChains = (64*100 + 2000*10) * 5
		if searched == 0 || searched > ofChains/8 {
			t.Errorf("%s: a search of %d evaluations for chains of %d", name, searched, ofChains)
		}
		found := slices.ContainsFunc(s.Round.Advice(), func(a tempering.Advice) bool { return a.Code == tc.finding })
		if tc.finding == "" {
			found = strings.HasPrefix(s.Verdict(), "mixes:")
		}
		if !found || math.Abs(s.Mean[0]-tc.mean) > 4/math.Sqrt(2000) { // the samples are nearly independent
			t.Errorf("%s: mean %.3f, %s; want %g and the finding %q", name, s.Mean[0], s.Verdict(), tc.mean, tc.finding)
		}
	}
}

func TestRoundingIsNotHidden(t *testing.T) {
	testlength.Slow(t)
	t.Parallel()
	date := sampledUnknown(t, func(x *Node) *Node { return MulScalar(ReduceSum(Square(AddScalar(x, -2459000.25)), -1), 1250) }, 1, "rounding")
	if v := date.Verdict(); !strings.HasPrefix(v, "does not mix") || !strings.Contains(v+strings.Join(date.Round.Warnings(), " "), "float32 has steps of 0.25") {
		t.Errorf("a Julian date: %s", v)
	}
	large := sampledUnknown(t, func(x *Node) *Node { return AddScalar(MulScalar(ReduceSum(Square(x), -1), 0.5), 1e7) }, 1, "rounding")
	if z := large.Round.LogZ; math.Abs(z.Bridge+1e7-math.Log(2*math.Pi)) > 2*z.BridgeErr || strings.HasPrefix(large.Verdict(), "mixes:") {
		t.Errorf("a large constant: log Z %.3f ± %.3f, %s", z.Bridge, z.BridgeErr, large.Verdict())
	}
}
