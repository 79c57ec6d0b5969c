package engine

import (
	"context"
	"errors"
	"math"
	"strings"
	"sync"
	"testing"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/engine/learn"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

// difference is contrastive divergence as other people would write it, with a term that is 0 and needs a draw and a schedule.
type difference struct {
	weighted bool
	zero     schedules.Schedule
}

func (l difference) Needs(batch, dim int) losses.Needs {
	return losses.Needs{Energy: true, Negatives: true, Weighted: l.weighted,
		Draws: []losses.Draw{{Name: "noise", Dims: []int{batch, dim}}}, Scalars: []losses.Setting{{Name: "zero", At: l.zero}}}
}

func (l difference) Build(m losses.Model, in losses.Batch) losses.Result {
	x := Add(in.X, Mul(in.Draws[0], in.Scalars[0]))
	up, down := in.MeanOfData(m.Energy(x)), in.MeanOfNegatives(m.Energy(in.Negatives))
	return losses.Result{Loss: Sub(up, down), Parts: []losses.Part{{Name: "up", Value: up}, {Name: "down", Value: down}}}
}

// A loss of the caller's own learns from tempered chains as contrastive divergence does, to rounding: on one shard, on several of which the
// lead or all compute the gradient, and from negatives that have weights.
func TestOwnLossLearnsFromTemperedChains(t *testing.T) {
	b := testutil.Backend(t, backend.Go)
	zero, err := schedules.Constant(0).Build()
	if err != nil {
		t.Fatal(err)
	}
	for name, change := range map[string]func(*TrainerConfig){
		"one shard":        func(c *TrainerConfig) { c.Layout = Layout{} },
		"the lead of four": func(c *TrainerConfig) { c.GradientOn = "cold" },
		"all of four, with weights": func(c *TrainerConfig) {
			c.GradientOn, c.Spec.Weighted, c.Spec.Virtual, c.Tempering.VirtualSwaps = "all", true, true, true
		},
	} {
		t.Run(name, func(t *testing.T) {
			train := func(loss losses.Loss) (Report, []float32) {
				cfg := groupTraining(t, Layout{Placement: "ladder", Split: 4, Rungs: 3, Chains: 8, Groups: 1}, "state", change)
				cfg.Spec.Objective, cfg.Spec.Optimizer = loss, learn.OptimizerConfig{Kind: "sgd", LR: cfg.Spec.Optimizer.LR}
				tr, err := NewTrainer(b, cfg)
				if err != nil {
					t.Fatal(err)
				}
				defer tr.Close()
				if err := tr.Start(); err != nil {
					t.Fatal(err)
				}
				report, err := tr.TrainStep()
				if err != nil {
					t.Fatal(err)
				}
				theta, err := tr.Theta()
				if err != nil {
					t.Fatal(err)
				}
				return report, theta
			}
			want, theta := train(nil)
			got, own := train(difference{true, zero})
			if len(got.Parts) != 2 || got.Parts[0].Name != "up" || math.Abs(got.Parts[0].Value-want.Parts[0].Value) > 1e-4 || math.Abs(got.Loss-want.Loss) > 1e-4 {
				t.Errorf("loss %g with parts %v, want %g and the means of %v", got.Loss, got.Parts, want.Loss, want.Parts)
			}
			for i := range theta {
				if math.Abs(float64(own[i]-theta[i])) > 1e-4 {
					t.Fatalf("parameter %d is %g, want %g", i, own[i], theta[i])
				}
			}
		})
	}
	for want, change := range map[string]func(*TrainerConfig){
		"want a loss whose Needs are Weighted": func(c *TrainerConfig) { c.GradientOn = "all" },
		"the negatives have weights":           func(c *TrainerConfig) { c.Layout, c.Spec.Weighted = Layout{}, true },
		"want one that asks for negatives":     func(c *TrainerConfig) { c.Layout, c.Spec.Objective = Layout{}, losses.ScoreMatching{} },
	} {
		cfg := groupTraining(t, Layout{Placement: "ladder", Split: 4, Rungs: 3, Chains: 8, Groups: 1}, "state", nil)
		cfg.Spec.Objective = difference{false, zero}
		change(&cfg)
		if _, err := NewTrainer(b, cfg); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("error %v, want %q", err, want)
		}
	}
}

// spoilt is a loss one of whose parts is no number, though the loss is.
type spoilt struct{ difference }

func (l spoilt) Build(m losses.Model, in losses.Batch) losses.Result {
	r := l.difference.Build(m, in)
	r.Parts = append(r.Parts, losses.Part{Name: "root", Value: Sqrt(AddScalar(MulScalar(r.Loss, 0), -1))})
	return r
}

// until is a mesh on which no call waits longer than a context lasts.
type until struct {
	*LocalMesh
	ctx context.Context
}

func (m until) Pull(_ context.Context, key Key) ([]byte, error) { return m.LocalMesh.Pull(m.ctx, key) }

// A part of the loss that is not finite ends the step in all processes, though the lead alone knows what it is called.
func TestPartThatIsNotFiniteEndsTheStepEverywhere(t *testing.T) {
	b := testutil.Backend(t, backend.Go)
	zero, err := schedules.Constant(0).Build()
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	mesh := until{&LocalMesh{}, ctx}
	var wait sync.WaitGroup
	for shard := range uint32(2) {
		cfg := groupTraining(t, Layout{Placement: "ladder", Split: 2, Rungs: 3, Chains: 8, Groups: 1}, "state", nil)
		cfg.Spec.Objective, cfg.Local, cfg.Mesh = spoilt{difference{true, zero}}, []uint32{shard}, mesh
		tr := newTrainer(t, b, cfg)
		wait.Go(func() {
			if !tr.Lead() {
				defer stop()
			}
			if err := tr.Start(); err != nil {
				t.Error(err)
			}
			var fault *NonFiniteError
			if _, err := tr.TrainStep(); !errors.As(err, &fault) || tr.Lead() && fault.Place != "root" {
				t.Errorf("shard %d: %v, want the fault of a part", shard, err)
			}
		})
	}
	wait.Wait()
}
