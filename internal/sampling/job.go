package sampling

import (
	"context"
	"fmt"
	"slices"
	"sync/atomic"

	"github.com/kelvin-ebm/kelvin/internal/sampling/posterior"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Job has what a command lends to every sampling that it causes, however deep in an evaluation. The zero value samples in this process,
// and saves nothing.
type Job struct {
	Replicas   Replicas                 // may be nil
	Checkpoint *Checkpoint              // may be nil
	Searching  func(posterior.Progress) // may be nil

	ladders *atomic.Int64 // that have been handed to the replicas
}

// Replicas compute tasks that need no state but the model, see [Worker]. They are safe for concurrent use.
type Replicas interface {
	// Size is their number, with this process.
	Size() int
	// Do returns the answer of a free replica to a task, or that of local. Tasks of a kind use the same programs.
	Do(ctx context.Context, kind string, task []byte, local Worker) ([]byte, error)
}

// Worker answers a task. Equal tasks get equal answers.
type Worker = func(ctx context.Context, task []byte) ([]byte, error)

type jobKey struct{}

// WithJob returns a context whose samplings belong to a job.
func WithJob(ctx context.Context, j Job) context.Context {
	j.ladders = new(atomic.Int64)
	return context.WithValue(ctx, jobKey{}, j)
}

func jobOf(ctx context.Context) Job {
	j, _ := ctx.Value(jobKey{}).(Job)
	return j
}

// CheckReplicas returns an error if replicas cannot share the work of [SampleEnergy].
func CheckReplicas(e models.Energy, o SampleOptions) error {
	if !o.onHost(e) && learnsScales(o.Sampler) {
		return errLearnsScales
	}
	return nil
}

// ServeEnergy is the part of a replica in [SampleEnergy] with the same arguments: it calls serve with its worker.
func ServeEnergy(ctx context.Context, b *backend.Backend, e models.Energy, o SampleOptions, serve func(Worker) error) error {
	if err := o.complete(e); err != nil {
		return err
	}
	b = engine.ForMatrices(b, e)
	if !o.onHost(e) {
		e, err := o.distribution(ctx, b, e, true)
		if err != nil {
			return err
		}
		return serveLadders(b, o.ladder(e), o.Weights, serve)
	}
	host, err := o.hostEnergy(b, e)
	if err != nil {
		return err
	}
	defer host.free()
	return serve(energyWorker(host.at, e.Dim()))
}

// energyWorker answers points [n·dim] with E [n] and the gradients [n·dim], all in float64.
func energyWorker(at posterior.Energy, dim int) Worker {
	return func(ctx context.Context, task []byte) ([]byte, error) {
		x, err := engine.Numbers[float64](task)
		if err != nil || len(x)%dim != 0 {
			return nil, fmt.Errorf("a task of %d bytes, want points of %d numbers", len(task), dim)
		}
		energy, gradient, err := at(ctx, x)
		return engine.Bytes(slices.Concat(energy, gradient)), err
	}
}

// onReplicas returns an energy whose calls go to whichever replica is free.
func onReplicas(replicas Replicas, at posterior.Energy, dim int) posterior.Energy {
	local := energyWorker(at, dim)
	return func(ctx context.Context, x []float64) (energy, gradient []float64, err error) {
		answer, err := replicas.Do(ctx, "energy", engine.Bytes(x), local)
		if err != nil {
			return nil, nil, err
		}
		n := len(x) / dim
		values, err := engine.Numbers[float64](answer)
		if err != nil || len(values) != n+len(x) {
			return nil, nil, fmt.Errorf("a replica has answered with %d bytes, want %d numbers", len(answer), n+len(x))
		}
		return values[:n:n], values[n:], nil
	}
}
