package contexts

import (
	"bytes"
	"context"
	"encoding/gob"
	"fmt"
	"sync"

	"github.com/fxamacker/cbor/v2"
	"golang.org/x/sync/errgroup"

	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// This file lets the replicas of a job answer contexts. A replica gets whole calls of [Solver.Solve], so little is sent.

// Task has the arguments of [Solver.Solve].
type Task struct {
	Contexts []float64
	Options  Options // its Progress is not called
}

// setupMagic begins the setup of a stage of such tasks. A setup follows, in CBOR.
const setupMagic = "contexts\n"

// setup has what the lead's model may have that a replica's has not.
type setup struct {
	Weights []byte
	Step    int
	Sampler samplers.Config
}

// sampler returns the kernel of the ladders, or the integrator of the flow.
func (m *Model) sampler() *samplers.Config {
	if m.Flow != nil {
		return &m.Flow.Sampler
	}
	return &m.Ladder.Spec.Sampler
}

// SolveAll returns the results of each task, from the replicas of the job if it has any. They do not depend on who computes them.
func (s *Solver) SolveAll(ctx context.Context, tasks []Task) (results [][]Result, err error) {
	results = make([][]Result, len(tasks))
	replicas := sampling.ReplicasOf(ctx)
	if replicas == nil {
		for i := 0; i < len(tasks) && err == nil; i++ {
			results[i], err = s.Solve(ctx, tasks[i].Contexts, tasks[i].Options)
		}
		return results, err
	}
	encoded, err := cbor.Marshal(setup{engine.Bytes(s.Weights), s.Ladder.StepsBefore, *s.sampler()})
	if err != nil {
		return nil, err
	}
	stage := &sampling.Stage{Name: "contexts", Setup: append([]byte(setupMagic), encoded...), Local: s.worker()}
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(replicas.Size())
	for i, t := range tasks {
		group.Go(func() error {
			task, err := encode(t)
			if err != nil {
				return err
			}
			answer, err := replicas.Do(ctx, stage, sampling.AnyPart, task)
			if err != nil {
				return err
			}
			if err := decode(answer, &results[i]); err != nil || len(results[i])*s.Width != len(t.Contexts) {
				return fmt.Errorf("a replica has answered with %d bytes, want the results of %d contexts", len(answer), len(t.Contexts)/s.Width)
			}
			return nil
		})
	}
	return results, group.Wait()
}

// Helper returns the part of a replica in [Solver.SolveAll], and passes all other stages to next. newSolver returns a solver of the model,
// whose weights do not matter.
func Helper(newSolver func() (*Solver, error), next sampling.Helper) sampling.Helper {
	return func(data []byte) (sampling.Worker, func(), error) {
		encoded, ok := bytes.CutPrefix(data, []byte(setupMagic))
		if !ok {
			return next(data)
		}
		var of setup
		if err := cbor.Unmarshal(encoded, &of); err != nil {
			return nil, nil, err
		}
		weights, err := engine.Numbers[float32](of.Weights)
		if err != nil {
			return nil, nil, err
		}
		s, err := newSolver()
		if err != nil {
			return nil, nil, err
		}
		s.Weights, s.Ladder.StepsBefore, *s.sampler() = weights, of.Step, of.Sampler
		return s.worker(), s.Close, nil
	}
}

// worker returns a function that answers encoded tasks, one at a time.
func (s *Solver) worker() sampling.Worker {
	var busy sync.Mutex
	return func(ctx context.Context, task []byte) ([]byte, error) {
		var t Task
		if err := decode(task, &t); err != nil {
			return nil, fmt.Errorf("a task of %d bytes, want contexts: %w", len(task), err)
		}
		busy.Lock()
		defer busy.Unlock()
		results, err := s.Solve(ctx, t.Contexts, t.Options)
		if err != nil {
			return nil, err
		}
		return encode(results)
	}
}

func encode(value any) ([]byte, error) {
	var out bytes.Buffer
	err := gob.NewEncoder(&out).Encode(value)
	return out.Bytes(), err
}

func decode(encoded []byte, into any) error {
	return gob.NewDecoder(bytes.NewReader(encoded)).Decode(into)
}
