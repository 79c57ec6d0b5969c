package sampling

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"runtime"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/sampling/posterior"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Job has what a command lends to every sampling that it causes, however deep in an evaluation. The zero value samples in this process,
// and saves nothing.
type Job struct {
	Replicas    Replicas                 // may be nil
	Checkpoint  *Checkpoint              // may be nil
	Searching   func(posterior.Progress) // may be nil
	KeepHelpers func(n int)              // see [KeepHelpers]; may be nil
	// Divide says that the user has asked for replicas, so that work is divided even if the experiment has a single shard. See [Shards].
	Divide bool
}

// Replicas compute tasks with the model and the setup of their stage. They are safe for concurrent use.
type Replicas interface {
	// Size is the number of tasks that they can compute at once.
	Size() int
	// Borrow calls work with a replica that is set up for a stage. remote gets its answers, and is nil for this process; fresh says that
	// the replica has just been set up. If work fails with a remote, it is called again with another replica. Consecutive parts go to the
	// replicas in turn, and [AnyPart] to the first one that is free. Errors are those of work in this process, or of ctx.
	Borrow(ctx context.Context, stage *Stage, part int, work func(remote Worker, fresh bool) error) error
}

const (
	// AnyPart is the part of a task that belongs to no shard.
	AnyPart = -1
	// Aside is the part of a long task that runs beside the others. While a replica has it, this process does that replica's parts.
	Aside = -2
)

// Do returns the answer to a task, from one of the replicas or from stage.Local. Errors are those of stage.Local, or of ctx.
func Do(ctx context.Context, replicas Replicas, stage *Stage, part int, task []byte) (answer []byte, err error) {
	if replicas == nil {
		return stage.Local(ctx, task)
	}
	err = replicas.Borrow(ctx, stage, part, func(remote Worker, fresh bool) (err error) {
		if remote == nil {
			answer, err = stage.Local(ctx, task)
			return err
		}
		if answer, err = remote(ctx, task); err != nil || !fresh || !stage.Verify {
			return err
		}
		own, err := stage.Local(ctx, task)
		if err == nil && !bytes.Equal(own, answer) {
			return errors.New("it computes other numbers than the lead: want the same model, kernel and kind of device")
		}
		return err
	})
	return answer, err
}

// ReplicasOf returns the replicas of the job of ctx; nil if it has none.
func ReplicasOf(ctx context.Context) Replicas { return jobOf(ctx).Replicas }

// HasOneCore reports whether this process can only do work beside its own on other replicas.
func HasOneCore() bool { return runtime.GOMAXPROCS(0) == 1 }

// KeepHelpers tells the job of ctx that its remaining tasks need at most n replicas besides this process. It may release the others.
func KeepHelpers(ctx context.Context, n int) {
	if keep := jobOf(ctx).KeepHelpers; keep != nil {
		keep(n)
	}
}

// Stage is a series of tasks that use the same programs and weights, such as the scans of one ladder.
type Stage struct {
	Name  string // for messages
	Setup []byte // from which a [Helper] makes a worker
	Local Worker // the same worker in this process, for [Do]; it must be safe for concurrent use
	// Verify compares the first answer of each replica with that of Local, at the cost of one task.
	Verify bool
}

// Helper makes a replica's worker for the setup of a [Stage]; free releases it. The error is [ErrOtherModel] if only the process that
// leads can do these tasks.
type Helper = func(setup []byte) (work Worker, free func(), err error)

// ErrOtherModel means that a stage is about a network that the replica does not have.
var ErrOtherModel = errors.New("the tasks are about another network")

// Worker answers a task. Equal tasks get equal answers.
type Worker = func(ctx context.Context, task []byte) ([]byte, error)

type jobKey struct{}

// WithJob returns a context whose samplings belong to a job.
func WithJob(ctx context.Context, j Job) context.Context {
	return context.WithValue(ctx, jobKey{}, j)
}

func jobOf(ctx context.Context) Job {
	j, _ := ctx.Value(jobKey{}).(Job)
	return j
}

// CheckReplicas returns an error if replicas cannot share the work of [SampleEnergy].
func CheckReplicas(e models.Energy, o SampleOptions) error {
	if !o.onHost(e) && LearnsScales(o.Sampler) {
		return errLearnsScales
	}
	return nil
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
	stage := &Stage{Name: "energy", Local: energyWorker(at, dim), Verify: true}
	return func(ctx context.Context, x []float64) (energy, gradient []float64, err error) {
		answer, err := Do(ctx, replicas, stage, AnyPart, engine.Bytes(x))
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

// EnergyHelper returns the part of a replica in [SampleEnergy] with the same arguments. For a ladder on the device it first searches for
// modes, as the lead does.
func EnergyHelper(ctx context.Context, b *backend.Backend, e models.Energy, o SampleOptions) (Helper, error) {
	if err := o.complete(e); err != nil {
		return nil, err
	}
	b = engine.ForMatrices(b, e)
	if !o.onHost(e) {
		e, err := o.distribution(ctx, b, e, true)
		if err != nil {
			return nil, err
		}
		return LadderHelper(b, o.ladder(e).Spec), nil
	}
	return func([]byte) (Worker, func(), error) {
		energy, err := o.hostEnergy(b, e)
		if err != nil {
			return nil, nil, err
		}
		return energyWorker(energy.at, e.Dim()), energy.free, nil
	}, nil
}

// NeedsNoDevice reports whether [SampleEnergy] would compute on the host even if the backend auto had opened a GPU.
func NeedsNoDevice(ctx context.Context, e models.Energy, o SampleOptions) bool {
	if _, remote := e.(*callerEnergy); remote || o.complete(e) != nil || !o.onHost(e) {
		return false
	}
	b, err := backend.Open(ctx, backend.Config{Kind: backend.Go, Threads: 1}, backend.Options{NoInstall: true})
	if err != nil {
		return false
	}
	defer b.Close()
	energy, err := o.hostEnergy(b, e)
	if err != nil {
		return false
	}
	defer energy.free()
	return energy.cost > 0 && energy.cost < gpuOperations // only a tape has a cost
}
