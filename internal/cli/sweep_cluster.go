package cli

import (
	"context"
	"errors"
	"fmt"
	"os"
	"sync"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/clustercmd"
	"github.com/kelvin-ebm/kelvin/internal/cluster/remote"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/runs/query"
	"github.com/kelvin-ebm/kelvin/internal/runs/sweep"
	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// clusterSweep trains the jobs of a sweep on the replicas of a cluster, and evaluates them here.
type clusterSweep struct {
	cmd        *cobra.Command
	flags      *sweepFlags
	client     *api.Client
	name       string     // of the sweep, by which the page folds its trainings into one row
	evaluating sync.Mutex // one evaluation at a time, since this machine may be small
}

// check finds problems before anything is submitted.
func (s *clusterSweep) check(plan *sweep.Plan) error {
	for _, t := range plan.Left(s.flags.stopEarly) {
		sub, _, err := s.submission(t, 0)
		if err != nil {
			return err
		}
		if _, err := s.known(s.cmd.Context(), t, sub); err != nil {
			return err
		}
	}
	return nil
}

// submission returns that of a trial for machines with so many GPUs, and the note about its layout.
func (s *clusterSweep) submission(t *sweep.Trial, cards int) (clustercmd.Submission, runlog.Note, error) {
	sub := s.flags.limits
	sub.Name, sub.Replicas = t.Config.Name, uint32(s.flags.replicas)
	cfg, note := sub.ChooseLayout(s.cmd.Context(), t.Config, cards)
	if err := sub.Take(s.cmd, cfg); err != nil {
		return sub, note, err
	}
	return sub, note, sub.CheckData(s.cmd)
}

// known returns the experiment of a trial if an earlier sweep has submitted it, else nil. An experiment with the same name and another
// content is an error.
func (s *clusterSweep) known(ctx context.Context, t *sweep.Trial, sub clustercmd.Submission) (*api.Experiment, error) {
	exp, err := s.client.Experiment(ctx, sub.Name)
	if refused, is := errors.AsType[*api.Error](err); is && refused.Code == api.NotFound {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	theirs, err := clustercmd.OpenCuts(s.client, sub.Name).Parse(exp)
	if err != nil {
		return nil, err
	}
	ours, _ := model.WithShards(t.Config, model.LayoutOf(theirs).NumShards()) // it keeps the shards that it was submitted with
	ours.KeepDefaults(theirs)
	if sub.Counted && sub.Data == nil { // Earlier versions left the counting under --dir to the replicas.
		if err := (&remote.DataUpload{Config: theirs}).Count(); err != nil {
			return nil, err
		}
	}
	if sub.Counted {
		if err := (&remote.DataUpload{Config: ours}).Count(); err != nil {
			return nil, err
		}
	}
	if theirs.DataStored() {
		if err := ours.StoreData(func(f experiment.DataFile) (string, error) { return remote.HashOf(ctx, f.At) }); err != nil {
			return nil, err
		}
	}
	if _, err := ours.StoreModel(); err != nil { // to compare the names of the model's files
		return nil, err
	}
	differences, err := experiment.Differences([]*experiment.Config{theirs, ours})
	if err != nil {
		return nil, err
	}
	if len(differences) > 0 {
		return nil, &api.Error{Code: api.Conflict, Message: fmt.Sprintf("experiment %s: is there already, with another %s", sub.Name, differences[0].Key),
			Next: "give the sweep another name, such as --set name=second"}
	}
	return &exp, nil
}

// train submits a training, unless it was submitted before, waits for its end, and downloads it.
func (s *clusterSweep) train(ctx context.Context, job sweep.Job) error {
	if !job.Resume { // with Resume, only the evaluation is missing
		if err := s.fetch(ctx, job); err != nil {
			if ctx.Err() != nil {
				return fmt.Errorf("%w: %s continues in the cluster", runs.ErrInterrupted, job.Trial.Config.Name)
			}
			return err
		}
	}
	source := clustercmd.OpenCuts(s.client, job.Trial.Config.Name)
	if cut, err := source.Describe(ctx, last); err == nil && concludeExport(s.cmd, source, cut, job.Dir, s.flags.backend, false) == nil {
		if _, err := query.StoredEvaluation(job.Dir); err == nil { // the replicas have made it
			return nil
		}
	}
	s.evaluating.Lock()
	defer s.evaluating.Unlock()
	run, err := openRun(s.cmd, job.Dir, s.flags.backend)
	if err != nil {
		return err
	}
	ev, err := run.Evaluate(ctx)
	if err == nil {
		err = run.WriteEvaluation(ev)
	}
	return errors.Join(err, run.Close())
}

func (s *clusterSweep) fetch(ctx context.Context, job sweep.Job) error {
	cards, err := remote.AskPoolCards(ctx, s.client, job.Trial.Config)
	if err != nil {
		return err
	}
	s.evaluating.Lock() // The choice may build the model.
	sub, note, err := s.submission(job.Trial, cards)
	s.evaluating.Unlock()
	if err != nil {
		return err
	}
	exp, err := s.known(ctx, job.Trial, sub)
	if err != nil {
		return err
	}
	if exp == nil {
		s.flags.tellLayout(s.cmd.ErrOrStderr(), job.Trial, note.Text)
		if err := s.submit(ctx, sub); err != nil {
			return err
		}
	} else if err := s.resume(ctx, *exp, sub); err != nil {
		return err
	}
	if job.Each != nil {
		if err := s.follow(ctx, job); err != nil {
			return err
		}
	}
	if _, err := clustercmd.WaitPhase(ctx, s.client, sub.Name, api.Completed, 0); err != nil {
		return err
	}
	if _, err := remote.ExportRun(ctx, s.client, sub.Name, last, job.Dir, replica.Version(), usertext.Guard(os.Stderr)); err != nil {
		return errors.Join(err, os.RemoveAll(job.Dir))
	}
	return nil
}

// resume continues a training of an earlier sweep if it was cancelled, as by an early stop or its time limit. It gets the time limit of this
// sweep.
func (s *clusterSweep) resume(ctx context.Context, exp api.Experiment, sub clustercmd.Submission) (err error) {
	if exp.Desired == api.Cancel { // The earlier sweep has not waited for its last checkpoint.
		if exp, err = s.client.Wait(ctx, exp.Name, func(e api.Experiment) bool { return api.Final(e.Phase) }); err != nil {
			return err
		}
	}
	if exp.Phase != api.Cancelled {
		return nil
	}
	_, err = s.client.Patch(ctx, exp.Name, api.Patch{Desired: api.Run, TimeLimitSeconds: &sub.TimeLimitSeconds}, 0)
	return err
}

// submit gives a training to the coordinators, with the sweep as a label.
func (s *clusterSweep) submit(ctx context.Context, sub clustercmd.Submission) error {
	if labels := sub.Labels.Map(); labels[api.SweepLabel] == "" {
		labels[api.SweepLabel] = s.name
		sub.Labels = api.MakeLabels(labels)
	}
	_, err := sub.Send(ctx, s.client)
	return err
}

// follow passes every record of a training to the sweep, and cancels the training if the sweep ends it.
func (s *clusterSweep) follow(ctx context.Context, job sweep.Job) error {
	name := job.Trial.Config.Name
	submitted, err := s.client.Experiment(ctx, name)
	if err != nil {
		return err
	}
	job.SetSteps(int(submitted.Steps))
	following, stop := context.WithCancel(ctx)
	var watcher sync.WaitGroup
	defer watcher.Wait()
	defer stop()
	watcher.Go(func() { // the records of a held training do not end
		if exp, err := s.client.Wait(following, name, func(e api.Experiment) bool { return e.Held }); err == nil && exp.Held {
			stop()
		}
	})
	for m, err := range s.client.Metrics(following, name, -1, true) {
		if err != nil && following.Err() != nil && ctx.Err() == nil {
			return nil // the caller's wait reports the hold
		}
		if err != nil {
			return err
		}
		rec, err := runlog.ParseRecord(m.Line)
		if err != nil {
			return err
		}
		job.Each(rec)
		if ctx.Err() == nil || s.cmd.Context().Err() != nil {
			continue
		}
		_, err = s.client.Patch(context.WithoutCancel(ctx), name, api.Patch{Desired: api.Cancel}, 0)
		return errors.Join(ctx.Err(), err)
	}
	return ctx.Err()
}
