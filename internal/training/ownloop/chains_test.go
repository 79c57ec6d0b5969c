package ownloop_test

import (
	"errors"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/internal/training/ownloop"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// The shape of the chains of modeltest.TwoModesIn3D.
const rungs, chains, dim = 5, 64, 3

// twoModes are its weights for E(x) = −log(e^logit·exp(−½‖x + 2e₁‖²) + exp(−½‖x − 2e₁‖²)).
func twoModes(logit float64) []float32 { return []float32{-2, 0, 0, 2, 0, 0, float32(logit)} }

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func start(t *testing.T, m *model.Model, o ownloop.Options, theta []float32) *ownloop.Chains {
	t.Helper()
	c, err := ownloop.New(m, testutil.Backend(t, backend.Go), o)
	check(t, err)
	t.Cleanup(c.Close)
	check(t, c.Start(theta, nil))
	return c
}

func startTwoModes(t *testing.T, sets ...string) *ownloop.Chains {
	t.Helper()
	return start(t, modeltest.Build(t, modeltest.TwoModesIn3D, sets...), ownloop.Options{}, twoModes(0))
}

// step returns the negatives of n steps.
func step(t *testing.T, c *ownloop.Chains, n int) (all []float32) {
	t.Helper()
	for range n {
		negatives, err := c.Step(t.Context(), nil, nil)
		check(t, err)
		all = append(all, negatives...)
	}
	return all
}

func TestNegativesFollowTheWeights(t *testing.T) {
	c := startTwoModes(t)
	for _, share := range []float64{0.2, 0.8} {
		check(t, c.SetWeights(twoModes(math.Log(share/(1-share))), 6, 7))
		step(t, c, 50)
		negatives := step(t, c, 200)
		var mean, variance float64
		for x := range slices.Chunk(backend.To64(negatives), dim) {
			mean += x[0] / (200 * chains)
			variance += x[1] * x[1] / (200 * chains)
		}
		// Four standard errors, if one in ten of the 12,800 states is independent.
		if want := 2 - 4*share; math.Abs(mean-want) > 0.21 || math.Abs(variance-1) > 0.16 {
			t.Errorf("share %g: mean %.3f along the modes and variance %.3f across, want %.1f and 1", share, mean, variance, want)
		}
	}
}

func TestEnergiesAreThoseOfTheNegatives(t *testing.T) {
	c := startTwoModes(t)
	negatives := step(t, c, 1)
	var want []float64
	for x := range slices.Chunk(backend.To64(negatives), dim) {
		want = append(want, (x[0]*x[0]+x[1]*x[1]+x[2]*x[2]+4)/2-math.Log(2*math.Cosh(2*x[0])))
	}
	got, err := c.TargetEnergies(t.Context())
	check(t, err)
	testutil.Compare(t, "energies", got, testutil.Array(want), testutil.Tolerance{RTol: 1e-5, ATol: 1e-5})
	states, err := c.States()
	if err != nil || len(states) != rungs*chains*dim || !slices.Equal(states[(rungs-1)*chains*dim:], negatives) {
		t.Errorf("%d numbers of states, %v; want the negatives as the last of %d rungs", len(states), err, rungs)
	}
}

func TestMeasurementsAreRightAndLeaveTheChainsAlone(t *testing.T) {
	c, twin := startTwoModes(t), startTwoModes(t)
	step(t, c, 100)
	step(t, twin, 100)
	z, err := c.LogZ(t.Context(), 0)
	check(t, err)
	if want := math.Ln2 + dim*math.Log(2*math.Pi)/2; len(z) != 1 || z[0].Doubt != "" || !(z[0].Error < 0.05 && math.Abs(z[0].Value-want) < 4*z[0].Error) {
		t.Errorf("log Z %+v, want %.3f within four small errors", z, want)
	}
	if d, err := c.Diagnose(t.Context(), 0); err != nil || d.Status != tempering.StatusMixes {
		t.Errorf("diagnosis %+v, %v; want chains that mix", d, err)
	}
	if !slices.Equal(step(t, c, 2), step(t, twin, 2)) {
		t.Error("the measurements have changed the negatives")
	}
	check(t, c.SetStates(make([]float32, rungs*chains*dim)))
	if d, err := c.Diagnose(t.Context(), 0); err != nil || d.Status != ownloop.StatusDisturbed {
		t.Errorf("diagnosis %+v, %v; want no equilibrium after all states were replaced", d, err)
	}
}

func TestGroupsHaveTheirOwnRandomNumbers(t *testing.T) {
	m := modeltest.Build(t, modeltest.TwoModesIn3D)
	negatives := func(group int) []float32 { return step(t, start(t, m, ownloop.Options{Group: group}, twoModes(0)), 2) }
	if first := negatives(1); !slices.Equal(first, negatives(1)) || slices.Equal(first, negatives(2)) {
		t.Error("want the same negatives in the same group, and others in another")
	}
}

func TestRefusedInputChangesNothing(t *testing.T) {
	c, twin := startTwoModes(t), startTwoModes(t)
	stepWith := func(starts, contexts []float32) error {
		_, err := c.Step(t.Context(), starts, contexts)
		return err
	}
	twoLadders := make([]float32, rungs*2*dim)
	twoLadders[len(twoLadders)-1] = float32(math.Inf(1))
	damaged := filepath.Join(t.TempDir(), "damaged")
	check(t, os.WriteFile(damaged, []byte("no state"), 0o600))
	ofFewerChains := filepath.Join(t.TempDir(), "fewer")
	check(t, startTwoModes(t, "tempering.chains=32").Save(ofFewerChains))
	for want, err := range map[string]error{
		"weights: 6 numbers, want 7":                     c.SetWeights(twoModes(1)[:6], 0, 6),
		"numbers 3 to 8 have changed":                    c.SetWeights(twoModes(1), 3, 8),
		"number 0 of the parameter logits is not finite": c.SetWeights(twoModes(math.NaN()), 0, 7),
		"states: 3 numbers, want 15":                     c.SetStates(make([]float32, dim)),
		"states: row 1 is not finite":                    c.SetStates(twoLadders),
		"starts: 975 numbers":                            stepWith(make([]float32, rungs*(chains+1)*dim), nil),
		"starts: row 1 is not finite":                    stepWith(twoLadders, nil),
		"context: 1 numbers":                             stepWith(nil, []float32{1}),
		"state: damaged":                                 c.Load(damaged),
		"the settings of those that were saved":          c.Load(ofFewerChains),
	} {
		if err == nil || !strings.Contains(err.Error(), want) || errors.Is(err, ownloop.ErrNotFinite) != strings.HasSuffix(want, "not finite") {
			t.Errorf("%v, want %q", err, want)
		}
	}
	if !slices.Equal(step(t, c, 3), step(t, twin, 3)) || c.Steps() != 3 {
		t.Error("the refused calls have changed the chains")
	}
}

func TestEveryWeightIsChecked(t *testing.T) {
	c := startTwoModes(t)
	for i := range twoModes(0) {
		for _, v := range []float64{math.NaN(), math.Inf(1), math.Inf(-1), math.MaxFloat32, -math.MaxFloat32} {
			theta := twoModes(0)
			theta[i] = float32(v)
			if err := c.SetWeights(theta, i, i+1); errors.Is(err, ownloop.ErrNotFinite) == (math.Abs(v) == math.MaxFloat32) {
				t.Errorf("weight %d is %g: error %v", i, v, err)
			}
		}
	}
}

// The chains that continue were made for other rows, to which their base and their reference were fitted.
func TestASavedStateContinuesWithTheSameBits(t *testing.T) {
	m := modeltest.Build(t, modeltest.Small)
	theta := backend.To32(models.InitParams(m.Network, 1))
	c := start(t, m, ownloop.Options{}, theta)
	step(t, c, 12)
	path := filepath.Join(t.TempDir(), "state")
	check(t, c.Save(path))

	other := modeltest.Build(t, modeltest.Small, "data.noise=0.3")
	if err := start(t, other, ownloop.Options{}, theta).Load(path); !errors.Is(err, ownloop.ErrOtherFit) {
		t.Fatalf("%v, want %v", err, ownloop.ErrOtherFit)
	}
	refitted, err := ownloop.ModelFor(other, path)
	check(t, err)
	resumed := start(t, refitted, ownloop.Options{}, theta)
	check(t, resumed.Load(path))
	if resumed.Steps() != 12 || len(resumed.Records()) != 2 {
		t.Errorf("%d steps and %d records, want 12 and 2", resumed.Steps(), len(resumed.Records()))
	}
	if !slices.Equal(step(t, resumed, 10), step(t, c, 10)) {
		t.Error("the negatives differ from those without the interruption")
	}
}

func TestRecordsThinOutButKeepTheFirstAndTheLatest(t *testing.T) {
	c := startTwoModes(t, "train.log_every=1", "tempering.chains=8")
	step(t, c, 600)
	var steps []int
	for _, r := range c.Records() {
		steps = append(steps, r.Step)
		if slices.ContainsFunc(r.Values, func(v runlog.Value) bool { return v.Key == "loss" }) {
			t.Fatalf("step %d has a loss, which only the loop knows", r.Step)
		}
	}
	if len(steps) > 400 || !slices.IsSorted(steps) || steps[0] != 1 || steps[len(steps)-200] != 401 {
		t.Errorf("records of the steps %v, want at most 400, with the first and each of the last 200", steps)
	}
}

func TestARunHasTheWeightsOfTheLoop(t *testing.T) {
	c, dir := startTwoModes(t), t.TempDir()
	check(t, c.SetWeights(twoModes(1.5), 6, 7))
	step(t, c, 10)
	cfg := modeltest.Parse(t, backend.Go, modeltest.TwoModesIn3D, "train.steps=10")
	check(t, c.WriteRun(cfg, dir, "test"))
	cut, err := checkpoint.Store{Dir: filepath.Join(dir, model.CutsFolder)}.Latest()
	check(t, err)
	m, err := model.Build(cfg, nil, nil)
	check(t, err)
	_, learner := modeltest.Start(t, m)
	check(t, learner.Restore(cut))
	if theta, err := learner.(*engine.Trainer).Weights(); err != nil || !slices.Equal(theta, twoModes(1.5)) || learner.Step() != 10 {
		t.Errorf("weights %v after %d steps, %v; want %v after 10", theta, learner.Step(), err, twoModes(1.5))
	}
}
