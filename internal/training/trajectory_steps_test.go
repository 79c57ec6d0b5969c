package training

import (
	"slices"
	"testing"
)

// Past models are dense while the distribution changes most, and there are fewer if models are large.
func TestStepsWithoutALimit(t *testing.T) {
	for _, tc := range []struct{ steps, params, min, max int }{{2400, 2800, 100, 140}, {2400, 10_000_000, 40, 64}, {1, 10, 1, 1}, {30, 10, 30, 30}} {
		due := ChooseTrajectorySteps(tc.steps, tc.params, UnlimitedTrajectory)
		first := []int{0, 1, 2}[:min(3, tc.steps)]
		if len(due) < tc.min || len(due) > tc.max || !slices.Equal(due[:len(first)], first) {
			t.Errorf("%+v: steps %v", tc, due)
		}
	}
}

// Six models of 120 MB fit into 750 MB.
func TestALimitKeepsEarlyAndLateModels(t *testing.T) {
	const steps, params = 100_000, 30_000_000
	due := ChooseTrajectorySteps(steps, params, DefaultTrajectoryBytes)
	if len(due) != 6 || due[0] != 0 || due[1] > steps/100 || due[5] < steps/2 {
		t.Errorf("steps %v, want 6 from the start to the second half", due)
	}
	if due := ChooseTrajectorySteps(steps, params, params); len(due) > 0 {
		t.Errorf("steps %v, although no model fits", due)
	}
}
