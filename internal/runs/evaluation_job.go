package runs

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"sync"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/replica/samplejob"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// This file makes the evaluation at the end of a training a job: it has a checkpoint, and replicas with devices or processes of their own share its ladders.

// beginEvaluation returns the context of the job, and a function that ends it. If the learner is a fleet, it can no longer be asked
// about the training, see [run.loadFinalWeights].
func (r *run) beginEvaluation(ctx context.Context) (_ context.Context, end func()) {
	job, end := sampling.Job{Checkpoint: r.evaluationCheckpoint()}, func() {}
	f, replicated := r.trainer.(*fleet)
	switch {
	case !replicated:
	case f.apart:
		local := samplejob.NewLocal(samplejob.LocalOptions{
			Server: f.server, Token: f.token, Version: r.opts.Version, Backend: r.backend, Helpers: max(1, r.opts.Replicas),
			Say: func(text string) { r.evaluationNote(text, true) },
		})
		samplejob.Lead(ctx, local, f.Fleet)
		job.Replicas = local.Replicas()
		end = sync.OnceFunc(func() {
			if tasks := local.Close(); slices.Max(tasks) > 0 {
				r.evaluationNote(fmt.Sprintf("tasks done by each replica: %v", tasks), false)
			}
			f.Close()
		})
		if r.opts.Spawn != SpawnNone { // the tasks of a launcher would keep their processors anyway
			job.KeepHelpers = func(int) { end() }
		}
	default: // the shards of a ladder are goroutines anyway
		f.Close()
	}
	return sampling.WithJob(ctx, job), end
}

// evaluationCheckpoint returns the checkpoint of the evaluation, with what an earlier start has saved.
func (r *run) evaluationCheckpoint() *sampling.Checkpoint {
	fresh := func() *sampling.Checkpoint {
		return &sampling.Checkpoint{
			Path: r.folder.path(CheckpointFile), Every: r.parts.Config.Train.CutInterval(),
			Optional: func(err error) { r.evaluationNote(fmt.Sprintf("the evaluation is not saved: %v", err), true) },
		}
	}
	c := fresh()
	switch err := c.Read(); {
	case err == nil:
		r.evaluationNote(fmt.Sprintf("the evaluation continues from %d scans", c.Scans()), false)
		return c
	case !errors.Is(err, fs.ErrNotExist):
		r.evaluationNote(fmt.Sprintf("the evaluation starts again: %s: %v", c.Path, err), true)
	}
	return fresh()
}

// forgetEvaluation removes the checkpoint of an evaluation.
func (f folder) forgetEvaluation() error {
	if err := os.Remove(f.path(CheckpointFile)); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// evaluationNote tells people and programs about the job. Any goroutine may call it, since the progress bar has ended.
func (r *run) evaluationNote(text string, warning bool) {
	r.sayInEvaluation(progress.TellNote(r.opts.Events, r.caller, runlog.Note{Code: "sampling", Text: text, Warning: warning}), warning)
}

// sayInEvaluation shows people a line, from any goroutine.
func (r *run) sayInEvaluation(text string, warning bool) {
	r.noting.Lock()
	defer r.noting.Unlock()
	if r.opts.Progress != nil && (warning || !r.opts.Show.Quiet) {
		fmt.Fprintln(r.opts.Progress, text)
	}
}
