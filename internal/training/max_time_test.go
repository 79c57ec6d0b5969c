package training

import (
	"context"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// recovering waits an hour for a lost replica in step 30.
type recovering struct {
	metronome
	generations int
}

func (r *recovering) Generations() int { return r.generations }

func (r *recovering) TrainStep() (engine.Report, error) {
	if r.step == 30 {
		time.Sleep(time.Hour)
		r.generations++
	}
	return r.metronome.TrainStep()
}

// A step takes a second, and the first does not count.
func TestMaxTimeChoosesTheCooldown(t *testing.T) {
	for _, tc := range []struct {
		name, keys string
		cooldown   []int
		last       int
	}{
		{"waiting does not count", "train: {max_time: 100}", []int{71, 101}, 101},
		{"fewer steps end it first", "train: {max_time: 100, steps: 90}", nil, 90},
		{"more steps do not", "train: {max_time: 100, steps: 200}", []int{71, 101}, 101},
		{"a stored cooldown ignores the clock", "train: {max_time: 10}\noptimizer: {cooldown: [40, 50]}", []int{40, 50}, 50},
		{"validation stalls at step 20", "train: {max_time: 1h, patience: 2}\nevaluate: {every: 10}", []int{60, 86}, 86},
	} {
		cfg, err := recipes.Parse("timed.yaml", []byte("data: {dataset: two_moons}\nloss: {kind: denoising_score_matching}\n"+tc.keys), nil)
		if err != nil {
			t.Fatal(err)
		}
		synctest.Test(t, func(t *testing.T) {
			learner := &recovering{}
			loop := Loop{Config: cfg, Steps: cfg.TotalSteps(0), Learner: learner}
			loop.BeginCooldown = func(span []int) error {
				cfg.SetCooldown(span)
				return nil
			}
			loop.HeldOut = func(context.Context) (runlog.Judgement, error) {
				return runlog.Judgement{Values: []runlog.Value{{Key: evaluate.NLLKey, Number: -float64(min(20, learner.step))}}}, nil
			}
			if err := loop.Run(t.Context()); err != nil || !slices.Equal(cfg.Optimizer.Cooldown, tc.cooldown) || learner.step != tc.last {
				t.Errorf("%s: cooldown %v, %d steps, error %v; want %v and %d", tc.name, cfg.Optimizer.Cooldown, learner.step, err, tc.cooldown, tc.last)
			}
		})
	}
}
