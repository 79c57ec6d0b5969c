package coordinator_test

import (
	"context"
	"fmt"
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/coordinator"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// Replicas that do not stop for records give the statistics and the digest of replicas that do, also if one is lost on the way.
func TestReplicasPassRecords(t *testing.T) {
	b := testutil.Backend(t, backend.Go)
	s := scenario{Kind: b.Kind(), Exchange: "state", Averaging: one, LR: 0.02, GradientOn: "all",
		Layout: engine.Layout{Placement: "ladder", Split: 2, Rungs: 3, Chains: 8, Groups: 1}}
	const every, stop = 2, 8
	run := func(t *testing.T, passes func(int) bool, loseAt int) (records []string, passed []int) {
		c := newCrew(t, b)
		for i := range 2 {
			c.add(context.Background(), fmt.Sprint(i))
		}
		f, err := coordinator.New(t.Context(), coordinator.Config{Server: c.server, Token: token, Experiment: s.offer(), Layout: s.Layout,
			Averaging: s.Averaging, Replicas: 2, Steps: steps, Every: []int{every}, Passes: passes, Notice: func(string) {}})
		if err != nil {
			t.Fatal(err)
		}
		defer f.Close()
		f.Hasten()
		for err = f.Start(); err == nil && f.Step() < steps; {
			if _, err = f.TrainStep(); err != nil || f.Step()%every != 0 {
				continue
			}
			records = append(records, fmt.Sprint(f.Step(), f.Stats(), f.Explored(), f.Adapted().Betas, f.StepSizes(), f.Exploration(), f.TripRate()))
			if !f.Settled() {
				passed = append(passed, f.Step())
			}
			f.ResetPairs()
			if f.Step() == loseAt {
				f.Evict("1")
			}
		}
		if err != nil {
			t.Fatal(err)
		}
		return append(records, digest(t, f)), passed
	}
	want, passed := run(t, nil, 0)
	if passed != nil {
		t.Errorf("the replicas passed the steps %v unasked", passed)
	}
	for _, loseAt := range []int{0, 4} {
		got, passed := run(t, func(step int) bool { return step != stop }, loseAt)
		if !slices.Equal(got, want) {
			t.Errorf("loss at step %d: records and digest %q, want %q", loseAt, got, want)
		}
		if want := []int{2, 4, 6, 10}; !slices.Equal(passed, want) {
			t.Errorf("loss at step %d: the replicas passed the steps %v, want %v", loseAt, passed, want)
		}
	}
}
