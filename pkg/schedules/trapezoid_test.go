package schedules_test

import (
	"math"
	"testing"

	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

func TestTrapezoidRestartsAtMilestones(t *testing.T) {
	s, err := schedules.Config{Kind: "trapezoid", Start: 8, Milestones: []int{8}, Gamma: 0.5, WarmupSteps: 2, Hold: 0.5, Steps: 12}.Build()
	if err != nil {
		t.Fatal(err)
	}
	for n, want := range []float64{4, 8, 8, 8, 8, 6, 4, 2, 2, 4, 4, 2, 0, 0} {
		if got := s.At(n); math.Abs(got-want) > 1e-12 {
			t.Errorf("step %d: %g, want %g", n, got, want)
		}
	}
}
