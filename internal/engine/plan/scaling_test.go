package plan_test

import (
	"fmt"
	"math"
	"strings"
	"sync"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/learn"
	"github.com/kelvin-ebm/kelvin/internal/engine/plan"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/buffer"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// With whole ladders, each replica but the lead sends its energies and its gradient, and gets the energies of all and the parameters. Large
// parameters travel in slices, so that no replica sends much more than twice their size. Run it with -v for the numbers.
func TestMessagesAndBytesOfAStep(t *testing.T) {
	const rungs, chains = 3, 64
	b := testutil.Backend(t, backend.Go)
	data := []float64{0, 1, 1, 0, -1, 0.5, 2, -1}
	q, err := models.FitGaussian(data, 2, 2)
	if err != nil {
		t.Fatal(err)
	}
	sgd := learn.OptimizerConfig{Kind: "sgd", LR: schedules.Constant(0.001), Epsilon: 1e-8}
	for _, width := range []int{128, 256} {
		f, err := models.Config{Kind: "mlp", Hidden: []int{width, width}}.Build(2)
		if err != nil {
			t.Fatal(err)
		}
		for _, replicas := range []int{2, 8, 64} {
			t.Run(fmt.Sprintf("width %d on %d replicas", width, replicas), func(t *testing.T) {
				layout, holders := engine.Layout{Placement: "ladder", Split: replicas, Rungs: rungs, Chains: chains, Groups: 1}, engine.Spread(replicas, replicas)
				cfg := engine.TrainerConfig{
					Spec: engine.Spec{Network: f, Base: &q, Reference: &q, Rungs: rungs, Chains: chains, Pool: chains, Batch: chains, Exchange: "state", Seed: 3,
						Loss: losses.Config{Kind: "parallel_tempering_cd"}, Sampler: samplers.Config{Kind: "mala", Steps: 1, StepSize: schedules.Constant(0.05)}.WithDefaults(), Optimizer: sgd},
					Tempering: tempering.Config{Rungs: rungs, Chains: chains, AdaptEvery: 1000}.WithDefaults(),
					Buffer:    buffer.Config{Size: chains, Init: "reference"}, Layout: layout, Data: data, GradientOn: "all", Programs: &engine.Programs{},
					Positives: func(_ int, into []float32) { clear(into) },
				}
				defer cfg.Programs.Close()
				mesh, runs := &engine.LocalMesh{}, make([]run, replicas)
				var wait sync.WaitGroup
				for self := range runs {
					wait.Go(func() {
						runs[self] = trained(b, cfg, &countingMesh{Mesh: mesh, self: self, holders: holders, got: map[engine.Kind]int{}})
					})
				}
				wait.Wait()
				var messages, bytes float64
				for _, r := range runs {
					if r.err != nil {
						t.Fatal(r.err)
					}
					messages += float64(r.messages) / measured
					delete(r.got, engine.StatesBlob) // of the checkpoint
					for _, n := range r.got {
						bytes += float64(n) / measured
					}
				}
				params := models.NumParams(f)
				p := must(t, plan.Experiment{Layout: layout, Exchange: "state", Scans: 1, Params: params, Dim: 2, Batch: chains, Fresh: true, OnAll: true, Optimizer: sgd}, holders...)
				t.Logf("%d parameters: %.0f messages and %.0f bytes a step", params, messages, bytes)
				if want := p.Traffic[0]; !near(messages, want.Messages) || !near(bytes, want.Total-want.Headers) {
					t.Errorf("%g messages and %g bytes, want the %g and %g of the plan", messages, bytes, want.Messages, want.Total-want.Headers)
				}
				if want := float64(4 * (replicas - 1)); width == 128 && !near(messages, want) {
					t.Errorf("%g messages, want %g", messages, want)
				}
			})
		}
	}
}

// longSteps has an MLP of 18,000 parameters, with 768 chains that make 40 gradients each in a step.
func longSteps(split int) plan.Experiment {
	return plan.Experiment{
		Layout: engine.Layout{Placement: "ladder", Split: split, Rungs: 6, Chains: 128, Groups: 1}, OnAll: split > 1, Exchange: "state", Scans: 1,
		Params: 18_000, MultiplyAdds: 18_000, Dim: 2, Batch: 128, Optimizer: learn.OptimizerConfig{Kind: "adam"},
		Job: &plan.Job{Steps: 100, TimedGradients: 40 * 768, LearningGradients: 384, Stages: []plan.Stage{{Shards: split, Rows: 1, Gradients: 1e6}}},
	}
}

func TestScalingFollowsAmdahl(t *testing.T) {
	// Of 2 s, the counts leave about 0.4/1.02 of the learning to the optimizer, and a thousandth of the scans to the sweep. Messages take 1 ms.
	s := must(t, longSteps(2), 0, 1).Scaling(&plan.Work{Learning: 1, Scans: 1})
	const serial, tolerance = 0.196, 0.002
	if !s.Timed || math.Abs(s.Serial-serial) > tolerance || math.Abs(s.Speedup-1/(serial+(1-serial)/2)) > 2*tolerance || s.Evaluation != 2 {
		t.Errorf("%+v, want a serial share of %g, its speed-up, and 2 for the evaluation", s, serial)
	}
	if s := must(t, longSteps(1), 0).Scaling(nil); s.Timed || s.Speedup != 1 || s.Warnings != nil {
		t.Errorf("one replica: %+v, want a speed-up of 1 by counts, and no warning", s)
	}
}

// A training with both kinds of steps takes the sum of their times, on one replica and on two.
func TestScalingCountsScoreMatching(t *testing.T) {
	const steps, matchingGradients = 100, 384
	scaling := func(matching int, measured *plan.Work) *plan.Scaling {
		e := longSteps(2)
		j := e.Job
		j.MatchingSteps = matching
		j.TrainingGradients = float64(matching*matchingGradients) + float64(steps-matching)*(j.TimedGradients+j.LearningGradients)
		return must(t, e, 0, 1).Scaling(measured)
	}
	work := &plan.Work{Learning: 1, Scans: 9, Matching: 0.5}
	before, after := 90*work.Matching, 10*(work.Learning+work.Scans)
	want := (before + after) / (before/scaling(steps, work).Speedup + after/scaling(0, work).Speedup)
	if got := scaling(90, work).Speedup; !near(got, want) {
		t.Errorf("a speed-up of %g, want %g", got, want)
	}
	if got := scaling(steps, nil).Warnings; len(got) != 1 || !strings.Contains(got[0], "2 replicas hardly help") {
		t.Errorf("only score matching: warnings %q, want that a step of 1 ms gains nothing", got)
	}
}

func TestScalingWarnsWithTheCause(t *testing.T) {
	for _, tc := range []struct {
		name             string
		shards, replicas int
		change           func(*plan.Experiment)
		want             []string // in the only warning; nil for none
	}{
		{"long steps", 4, 4, func(*plan.Experiment) {}, nil},
		{"short steps", 2, 2, func(e *plan.Experiment) { e.MultiplyAdds = 100 }, []string{"2 replicas hardly help", "too short for its messages"}},
		{"short steps on one replica", 1, 1, func(e *plan.Experiment) { e.MultiplyAdds = 100 }, []string{"more replicas would hardly help: 2 would"}},
		{"no guess about more GPUs", 1, 1, func(e *plan.Experiment) { e.MultiplyAdds, e.OnGPU = 100, true }, nil},
		{"too many", 64, 64, func(*plan.Experiment) {}, []string{"64 replicas hardly help", "already", "messages"}},
		{"many parameters", 2, 2, func(e *plan.Experiment) { e.Params = 30e6 }, []string{"hardly help", "averaging.groups"}},
		{"frequent checks", 2, 2, func(e *plan.Experiment) { e.Job.CheckGradients = 1e8 }, []string{"hardly help", "evaluate.every"}},
		{"a large batch on the lead", 2, 2, func(e *plan.Experiment) { e.OnAll, e.Job.LearningGradients = false, 1e6 }, []string{"hardly help", "gradient_on: all"}},
		{"unequal work", 4, 3, func(*plan.Experiment) {}, []string{"3 replicas hardly help", "unequal work"}},
	} {
		e := longSteps(tc.shards)
		tc.change(&e)
		got := must(t, e, engine.Spread(tc.shards, tc.replicas)...).Scaling(nil).Warnings
		if len(got) != min(1, len(tc.want)) {
			t.Errorf("%s: warnings %q, want %q", tc.name, got, tc.want)
			continue
		}
		for _, part := range tc.want {
			if !strings.Contains(got[0], part) {
				t.Errorf("%s: %q, want %q in it", tc.name, got[0], part)
			}
		}
	}
}
