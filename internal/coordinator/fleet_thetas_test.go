package coordinator_test

import (
	"context"
	"errors"
	"fmt"
	"math"
	"reflect"
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/coordinator"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// Replicas that keep the parameters of some steps give those of replicas that stop there, also after a loss and before a failure.
func TestReplicasKeepThetaWithoutStopping(t *testing.T) {
	b := testutil.Backend(t, backend.Go)
	wanted := []int{3, 4, 6, 7, 11}
	type result struct {
		thetas map[int][]float32
		passed []int
		err    error
	}
	run := func(nanAt int, stop bool, loseAt int) (r result) {
		s := scenario{Kind: b.Kind(), Exchange: "state", Averaging: one, LR: 0.02, NaNAt: nanAt, GradientOn: "all",
			Layout: engine.Layout{Placement: "ladder", Split: 2, Rungs: 3, Chains: 8, Groups: 1}}
		c := newCrew(t, b)
		for i := range 2 {
			c.add(context.Background(), fmt.Sprint(i))
		}
		f, err := coordinator.New(t.Context(), coordinator.Config{Server: c.server, Token: token, Experiment: s.offer(), Layout: s.Layout,
			Averaging: s.Averaging, Replicas: 2, Steps: steps, Every: []int{steps / 2}, Notice: func(string) {}})
		if err != nil {
			t.Fatal(err)
		}
		defer f.Close()
		f.Hasten()
		if err := f.Start(); err != nil {
			t.Fatal(err)
		}
		first, err := f.Theta()
		if err != nil {
			t.Fatal(err)
		}
		if stop {
			f.KeepThetaAt(wanted, math.MaxInt) // as for a large model
		} else {
			f.KeepThetaAt(wanted, len(first))
		}
		r.thetas = map[int][]float32{}
		for r.err == nil && f.Step() < steps {
			if _, r.err = f.TrainStep(); r.err != nil || !slices.Contains(wanted, f.Step()) {
				continue
			}
			if !f.Settled() {
				r.passed = append(r.passed, f.Step())
			}
			r.thetas[f.Step()], r.err = f.Theta()
			if f.Step() == loseAt {
				f.Evict("1")
			}
		}
		return r
	}
	want := run(0, true, 0)
	if want.err != nil || len(want.thetas) != len(wanted) || want.passed != nil {
		t.Fatalf("replicas that stop: %d models, passed %v, %v", len(want.thetas), want.passed, want.err)
	}
	for _, loseAt := range []int{0, 4} {
		got := run(0, false, loseAt)
		if got.err != nil || !reflect.DeepEqual(got.thetas, want.thetas) || !slices.Equal(got.passed, []int{3, 4, 7, 11}) {
			t.Errorf("loss at step %d: passed %v, %v, want all but step 6, and the same parameters", loseAt, got.passed, got.err)
		}
	}
	got := run(5, false, 0)
	if before := map[int][]float32{3: want.thetas[3], 4: want.thetas[4]}; !errors.As(got.err, new(*engine.NonFiniteError)) || !reflect.DeepEqual(got.thetas, before) {
		t.Errorf("%d models before %v, want those of steps 3 and 4 before a number that is not finite", len(got.thetas), got.err)
	}
}
