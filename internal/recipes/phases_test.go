package recipes

import (
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/testing/familytest"
)

func parseNarrow(t *testing.T, sets ...string) *experiment.Config {
	t.Helper()
	c, err := ParseLocal("e.yaml", []byte(familytest.Texts["own"]), sets)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func TestWhichRunsGetTrajectoriesAndASecondPhase(t *testing.T) {
	familytest.WriteFiles(t)
	for _, tc := range []struct {
		set, sampler string
		hasPhase     bool
	}{
		{"seed=1", "hmc", true},
		{"loss.kind=persistent_cd", "hmc", true},
		{"sampler.steps=3", "hmc", true},
		{"train.score_prior=0.1", "hmc", true},
		{"train.steps=9000", "hmc", false},
		{"train.epochs=3", "hmc", false},
		{"train.max_time=60", "hmc", false},
		{"train.patience=0", "hmc", false},
		{"evaluate.every=1000", "hmc", false},
		{"optimizer.lr=0.01", "hmc", false},
		{"sampler.kind=mala", "mala", false},
		{"sampler.step_size=0.02", "mala", false},
		{"train.chain_steps=3", "mala", false},
		{"model.base=student", "mala", false},
		{"loss.kind=denoising_score_matching", "mala", false},
	} {
		c := parseNarrow(t, tc.set)
		first := c.Recipe().SecondPhase
		if c.Sampler.Kind != tc.sampler || first > 0 != tc.hasPhase {
			t.Errorf("%s: %s with a second phase from step %d, want %s and %v", tc.set, c.Sampler.Kind, first, tc.sampler, tc.hasPhase)
		}
		if first > 0 && (first%c.Evaluate.Every != 0 || c.Train.Steps != 3*first || !slices.Equal(c.Optimizer.LR.Milestones, []int{first}) || c.Optimizer.LR.Steps != 3*first) {
			t.Errorf("%s: phases of %d and %d steps, with a check every %d", tc.set, first, c.Train.Steps-first, c.Evaluate.Every)
		}
	}
}

// The groups divide the batch, from which another interval of the checks would follow.
func TestGroupsKeepTheSecondPhase(t *testing.T) {
	familytest.WriteFiles(t)
	c, err := ParseLocal("e.yaml", []byte("data: {dataset: two_moons}\nmodel: {kind: onnx, path: energy.onnx}"), nil)
	if err != nil {
		t.Fatal(err)
	}
	ChooseShards(c, 4, 0, "")
	if why := ChooseGroups(c, 2, 1); why != "" {
		t.Fatal(why)
	}
	Complete(c, Sizes{Rows: 500, Weight: 500, Dim: 2}, nil)
	if first := c.Recipe().SecondPhase; first == 0 || first != c.Optimizer.LR.Milestones[0] {
		t.Errorf("a second phase from step %d, with the rate %+v", first, c.Optimizer.LR)
	}
}

// Any length that is given for a stored run is made, even one within its limit. The prior stays as it was at the step of the change.
func TestALengthContinuesARunWithPhases(t *testing.T) {
	familytest.WriteFiles(t)
	began := parseNarrow(t, "evaluate.every=100")
	text, err := experiment.MarshalStored(began)
	if err != nil {
		t.Fatal(err)
	}
	if first := began.Recipe().SecondPhase; first != 1500 {
		t.Fatalf("the first phase has %d steps, and the cases need 1500", first)
	}
	for _, tc := range []struct {
		sets       []string
		step       int
		makesAll   bool
		milestones []int
	}{
		{nil, 1500, false, []int{1500}},
		{nil, 4500, false, []int{1500}},
		{[]string{"train.steps=3000"}, 1500, true, nil},
		{[]string{"train.steps=4500"}, 1500, true, nil},
		{[]string{"train.steps=6000"}, 2000, true, []int{1500}},
		{[]string{"train.steps=6000"}, 4500, true, []int{1500, 4500}},
	} {
		c, err := Parse("e.yaml", text, tc.sets)
		if err != nil {
			t.Fatal(err)
		}
		Continue(c, began, tc.step, began.Train.Steps)
		CompleteLength(c, 0)
		rate, err := c.Optimizer.LR.Build()
		if err != nil {
			t.Fatal(err)
		}
		if c.Train.AllSteps != tc.makesAll || !slices.Equal(c.Optimizer.LR.Milestones, tc.milestones) {
			t.Errorf("%q at step %d: all steps %v, and the rate %+v", tc.sets, tc.step, c.Train.AllSteps, c.Optimizer.LR)
		}
		if soon := rate.At(tc.step + 50); tc.makesAll && soon < c.Optimizer.LR.Start/4 {
			t.Errorf("%q at step %d: the rate goes on at %g, from a first one of %g", tc.sets, tc.step, soon, c.Optimizer.LR.Start)
		}
	}
}
