package contexts

import (
	"bytes"
	"context"
	"encoding/gob"
	"fmt"
	"sync"

	"github.com/fxamacker/cbor/v2"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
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

// setup has the tasks, and what the lead's model may have that a replica's has not.
type setup struct {
	Weights []byte
	Step    int
	Sampler samplers.Config
	Tasks   []Task
}

// sampler returns the kernel of the ladders, or the integrator of the flow.
func (m *Model) sampler() *samplers.Config {
	if m.Flow != nil {
		return &m.Flow.Sampler
	}
	return &m.Ladder.Spec.Sampler
}

// SolveAll returns the results of each task, from the replicas of the job if it has any. They do not depend on who computes them, and the
// job's checkpoint keeps them.
func (s *Solver) SolveAll(ctx context.Context, tasks []Task) (results [][]Result, err error) {
	if len(tasks) == 0 {
		return nil, nil
	}
	if s.known != nil { // replicas do not know these contexts, and there is next to nothing to compute
		for _, task := range tasks {
			of, err := s.Solve(ctx, task.Contexts, task.Options)
			if err != nil {
				return nil, err
			}
			results = append(results, of)
		}
		return results, nil
	}
	encoded, err := cbor.Marshal(setup{engine.Bytes(s.Weights), s.Ladder.StepsBefore, *s.sampler(), tasks})
	if err != nil {
		return nil, err
	}
	err = sampling.InParts(ctx, append([]byte(setupMagic), encoded...), len(tasks), s.part(tasks), func(answer []byte) error {
		var of []Result
		want := len(tasks[len(results)].Contexts) / s.Width
		if err := gob.NewDecoder(bytes.NewReader(answer)).Decode(&of); err != nil || len(of) != want {
			return fmt.Errorf("an answer of %d bytes, want the results of %d contexts", len(answer), want)
		}
		results = append(results, of)
		return nil
	})
	return results, err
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
		if err := sampling.Decode(encoded, &of); err != nil {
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
		return sampling.PartWorker(s.part(of.Tasks)), s.Close, nil
	}
}

// part returns a function that answers the tasks by their number, one at a time.
func (s *Solver) part(tasks []Task) sampling.Part {
	var busy sync.Mutex
	return func(ctx context.Context, number int) ([]byte, error) {
		if number < 0 || number >= len(tasks) {
			return nil, fmt.Errorf("task %d, want one of %d", number, len(tasks))
		}
		busy.Lock()
		defer busy.Unlock()
		results, err := s.Solve(ctx, tasks[number].Contexts, tasks[number].Options)
		if err != nil {
			return nil, err
		}
		var answer bytes.Buffer
		err = gob.NewEncoder(&answer).Encode(results)
		return answer.Bytes(), err
	}
}
