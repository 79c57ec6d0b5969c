package training

import (
	"context"
	"math"
	"testing"
	"testing/synctest"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// The NLL falls all the time, but from step 30 on another figure is not finite.
func TestChecksThatAreNotFiniteCountAsFailed(t *testing.T) {
	for _, bad := range []runlog.Value{
		{Key: "log_z_std_err", Number: math.Inf(1)},
		{Key: "log_z", Number: math.NaN()},
		{Key: evaluate.ValidationBatchesKey, List: []float64{0, math.Inf(-1)}},
	} {
		for _, keepsLatest := range []bool{false, true} {
			cfg, err := recipes.Parse("checked.yaml", []byte("data: {dataset: two_moons}\nloss: {kind: denoising_score_matching}\n"+
				"train: {steps: 100, patience: 2}\nevaluate: {every: 10}"), nil)
			if err != nil {
				t.Fatal(err)
			}
			cfg.Train.KeepLatest, cfg.Train.AllSteps = keepsLatest, false
			synctest.Test(t, func(t *testing.T) {
				learner := &metronome{}
				log, err := runlog.Create(t.TempDir())
				if err != nil {
					t.Fatal(err)
				}
				defer log.Close()
				warned := map[int]bool{}
				loop := Loop{Config: cfg, Steps: 100, Learner: learner}
				loop.Record = func(rec runlog.Record, _ []progress.Trouble) error { return log.Write(rec) }
				loop.Note = func(n runlog.Note) { warned[n.Step] = warned[n.Step] || n.Warning && n.Code == "held_out" }
				loop.HeldOut = func(context.Context) (runlog.Judgement, error) {
					values := []runlog.Value{{Key: evaluate.NLLKey, Number: -float64(learner.step)}}
					if learner.step >= 30 {
						values = append(values, bad)
					}
					return runlog.Judgement{Values: values}, nil
				}
				if err := loop.Run(t.Context()); err != nil || learner.step != 40 || loop.KeptStep() != 20 || !warned[30] || warned[20] {
					t.Errorf("%s, keep_latest %v: error %v, %d steps, kept step %d, warnings at %v; want 40 steps, the weights of step 20, and a warning at step 30",
						bad.Key, keepsLatest, err, learner.step, loop.KeptStep(), warned)
				}
			})
		}
	}
}
