package evaluate

import (
	"bytes"
	"context"
	"crypto/sha256"
	"fmt"
	"runtime"
	"sync"

	"github.com/fxamacker/cbor/v2"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
)

// This file runs the parts of an evaluation that need only the rows beside the others: on a spare core, or else on another replica.

// asideMagic is the setup of their stage.
const asideMagic = "evaluation\n"

// asideTask asks for the MMD of samples, or without any for the baselines after so many training steps.
type asideTask struct {
	Rows    [sha256.Size]byte // see rowsChecksum
	Steps   int
	Samples []byte // [n·dim] in float32
	Chains  int    // that gave them
}

// rowsChecksum tells whether another replica has the same kind of model of the same rows.
func (e Evaluator) rowsChecksum(steps int) [sha256.Size]byte {
	const rows = 64 // replicas with other files get no lease
	test := bytes.Clone(engine.Bytes(subset.Evenly(e.Test, rows)))
	return sha256.Sum256(fmt.Appendf(test, "%v %d %d %d %g", e.Kind(), e.Data.N(), e.Test.N(), e.Config.Seed, e.trainingGradients(steps)))
}

// aside begins a task in the background, and returns a function that waits for its result. The caller must call that, perhaps after it has
// cancelled ctx. local computes the result in this process.
func aside[T any](ctx context.Context, e Evaluator, name string, task asideTask, local func() (T, error)) (wait func() (T, error)) {
	var result T
	work := func(remote sampling.Worker, _ bool) (err error) {
		if remote == nil {
			result, err = local()
			return err
		}
		task.Rows = e.rowsChecksum(task.Steps)
		data, err := cbor.Marshal(task)
		if err != nil {
			return err
		}
		if data, err = remote(ctx, data); err != nil {
			return err
		}
		return sampling.Decode(data, &result)
	}
	var err error
	var running sync.WaitGroup
	running.Go(func() {
		defer func() {
			if p := recover(); p != nil { // no caller could recover it
				err = fmt.Errorf("%s: internal error: %v", name, p)
			}
		}()
		if replicas := sampling.ReplicasOf(ctx); replicas != nil {
			err = replicas.Borrow(ctx, &sampling.Stage{Name: name, Setup: []byte(asideMagic)}, sampling.Aside, work)
		} else {
			err = work(nil, false)
		}
	})
	if sampling.HasOneCore() { // otherwise the task would only be sent after the caller's next work
		runtime.Gosched()
	}
	return func() (T, error) {
		running.Wait()
		return result, err
	}
}

// Helper returns the part of a replica in the evaluations of a model. It leaves the stages of the chains to other.
func Helper(m *model.Model, other sampling.Helper) sampling.Helper {
	return func(setup []byte) (sampling.Worker, func(), error) {
		switch {
		case string(setup) != asideMagic:
			return other(setup)
		case m.Data.N() == 0 || m.Test.N() == 0: // it was built without its rows
			return nil, nil, sampling.ErrOtherModel
		}
		return New(m).answerAside, func() {}, nil
	}
}

// answerAside answers an asideTask. The lead meets any error of the computation too, and reports it.
func (e Evaluator) answerAside(ctx context.Context, data []byte) ([]byte, error) {
	var task asideTask
	if err := cbor.Unmarshal(data, &task); err != nil {
		return nil, err
	}
	samples, err := engine.Numbers[float32](task.Samples)
	if err != nil || e.rowsChecksum(task.Steps) != task.Rows {
		return nil, sampling.ErrOtherModel
	}
	var result any
	if len(samples) > 0 {
		result, err = e.mmd(samples, task.Chains)
	} else {
		result, err = e.newBaselineFit(task.Steps).fit(ctx)
	}
	if err != nil {
		return nil, sampling.ErrOtherModel
	}
	return cbor.Marshal(result)
}
