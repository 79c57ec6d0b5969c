package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/spf13/cobra"
	"golang.org/x/sync/semaphore"

	"github.com/kelvin-ebm/kelvin/internal/cli/clustercmd"
	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/cluster/remote"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/runs/query"
	"github.com/kelvin-ebm/kelvin/internal/runs/sweep"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// Limits of a sweep, below those of the coordinators: 50 requests a second for a token, which the user's other commands share, and 1,024
// streams.
const (
	sweepRequestsPerSecond = 40
	sweepDownloads         = 4   // at the same time
	sweepMetricStreams     = 256 // for early stopping
)

// clusterSweep trains the jobs of a sweep on the replicas of a cluster, and evaluates them here unless these have.
type clusterSweep struct {
	cmd     *cobra.Command
	flags   *sweepFlags
	client  *api.Client
	watcher *remote.Watcher // set it before train is called
	name    string          // of the sweep, by which the page folds its trainings into one row

	cards              map[string]int // of the pool's machines, by the kind of backend, so that all runs get one layout
	downloads, streams *semaphore.Weighted
	evaluating         sync.Mutex   // one model at a time, since this machine may be small
	lastOutage         atomic.Int64 // Unix time
}

func newClusterSweep(cmd *cobra.Command, f *sweepFlags, client *api.Client, name string) *clusterSweep {
	return &clusterSweep{cmd: cmd, flags: f, client: client.Paced(sweepRequestsPerSecond), name: name, cards: map[string]int{},
		downloads: semaphore.NewWeighted(sweepDownloads), streams: semaphore.NewWeighted(sweepMetricStreams)}
}

// tellOutage reports whether the sweep waits for the coordinators, and says so once for each outage.
func (s *clusterSweep) tellOutage(err error) bool {
	const sameOutage = 60 // seconds
	if console.Changed(s.cmd, "patience") {
		return false
	}
	if now := time.Now().Unix(); now-s.lastOutage.Swap(now) > sameOutage && !s.flags.quiet {
		fmt.Fprintf(s.cmd.ErrOrStderr(), "note: waiting for the coordinators: %s\n", console.Shorten(err.Error(), 300))
	}
	return true
}

// check finds problems before anything is submitted.
func (s *clusterSweep) check(plan *sweep.Plan) error {
	left := plan.Left(s.flags.stopEarly)
	if len(left) == 0 {
		return nil
	}
	if err := s.flags.limits.TakeLimits(); err != nil {
		return err
	}
	jobs, err := s.client.Experiments(s.cmd.Context())
	if err != nil {
		return err
	}
	for _, t := range left {
		sub, _, err := s.submission(t, 0)
		if err == nil && slices.ContainsFunc(jobs.Items, func(e api.Experiment) bool { return e.Name == sub.Name }) {
			_, err = s.known(s.cmd.Context(), t, sub)
		}
		if err != nil {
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
	recipes.KeepDefaults(ours, theirs)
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

// train submits a training, unless it was submitted before, waits for its end, and downloads it. A folder in which the training has ended
// only lacks its evaluation.
func (s *clusterSweep) train(ctx context.Context, job sweep.Job) error {
	if !sweep.IsTrained(job.Dir) {
		if err := s.fetch(ctx, job); err != nil {
			return err
		}
		if _, err := query.StoredEvaluation(job.Dir); err == nil { // the replicas have made it
			return nil
		}
	}
	s.evaluating.Lock()
	defer s.evaluating.Unlock()
	run, err := openRun(s.cmd, job.Dir, s.flags.backend)
	if err != nil {
		return sweep.UnknownError{Err: err}
	}
	ev, err := run.Evaluate(s.cmd.Context())
	if err == nil {
		err = run.WriteEvaluation(ev)
	}
	if err = errors.Join(err, run.Close()); err != nil {
		return sweep.UnknownError{Err: err}
	}
	return nil
}

// fetch brings the run of a completed, failed or stopped job into the trial's folder. Its error is that of [sweep.Options.Train].
func (s *clusterSweep) fetch(trial context.Context, job sweep.Job) error {
	ctx, cancel := context.WithCancel(s.cmd.Context()) // After an early stop, the job must still be cancelled.
	defer cancel()
	defer context.AfterFunc(trial, func() {
		if !isStoppedEarly(trial) {
			cancel()
		}
	})()
	exp, err := s.await(ctx, trial, job)
	if err == nil && exp.LastCut != nil && (exp.Phase == api.Completed || exp.Phase == api.Failed || isStoppedEarly(trial)) {
		err = s.inTurn(ctx, s.downloads, func(ctx context.Context) error { return s.download(ctx, job) })
	}
	name := job.Trial.Config.Name
	switch {
	case ctx.Err() != nil:
		return fmt.Errorf("%w: %s continues in the cluster", runs.ErrInterrupted, name)
	case exp.Phase == api.Failed:
		return fmt.Errorf("%s; see `coordinator describe experiment %s`", exp.Message, name)
	case err != nil:
		return sweep.UnknownError{Err: err}
	case exp.Phase == api.Completed:
		return nil
	case isStoppedEarly(trial):
		return runs.ErrInterrupted
	}
	return sweep.UnknownError{Err: fmt.Errorf("%s is %s (%s); see `coordinator describe experiment %[1]s`", name, exp.Phase, cmp.Or(exp.Message, "by a user"))}
}

func isStoppedEarly(trial context.Context) bool {
	return errors.As(context.Cause(trial), new(runs.Stop))
}

// hasHalted reports whether a job only goes on if a user acts. One that a user has paused is waited for.
func hasHalted(e api.Experiment) bool { return api.Final(e.Phase) || e.Held }

// inTurn calls do when it has one of some places, and again after each outage.
func (s *clusterSweep) inTurn(ctx context.Context, places *semaphore.Weighted, do func(context.Context) error) error {
	if err := places.Acquire(ctx, 1); err != nil {
		return err
	}
	defer places.Release(1)
	return s.watcher.Retry(ctx, do)
}

// await starts the job of a trial, and returns it once it has halted. It cancels the job if the trial is stopped early.
func (s *clusterSweep) await(ctx, trial context.Context, job sweep.Job) (exp api.Experiment, err error) {
	tracked := s.watcher.Track(job.Trial.Config.Name)
	err = s.watcher.Retry(ctx, func(ctx context.Context) (err error) {
		exp, err = s.start(ctx, job)
		return err
	})
	if job.Submitted(); err != nil {
		return exp, err
	}
	if exp.Desired == api.Cancel { // An earlier sweep has not waited for its last checkpoint.
		if exp, err = tracked.Wait(ctx, exp, hasHalted); err != nil {
			return exp, err
		}
	}
	if exp.Phase == api.Cancelled { // as by an early stop or its time limit; it gets that of this sweep
		if exp, err = s.patch(ctx, exp.Name, api.Patch{Desired: api.Run, TimeLimitSeconds: &s.flags.limits.TimeLimitSeconds}); err != nil {
			return exp, err
		}
	}
	if job.Each != nil {
		if exp, err = s.follow(ctx, trial, job, tracked, exp); err != nil {
			return exp, err
		}
	}
	if isStoppedEarly(trial) && !hasHalted(exp) {
		_, err := s.patch(ctx, exp.Name, api.Patch{Desired: api.Cancel})
		if refused, is := errors.AsType[*api.Error](err); err != nil && (!is || refused.Code != api.Conflict) { // Else it has ended meanwhile.
			return exp, err
		}
	}
	return tracked.Wait(ctx, exp, hasHalted)
}

// start returns the job of a trial, which it submits unless that was done before. The sweep is one of its labels. Only one call runs at a
// time.
func (s *clusterSweep) start(ctx context.Context, job sweep.Job) (exp api.Experiment, err error) {
	t := job.Trial
	cards, asked := s.cards[t.Config.Backend.Kind]
	if !asked {
		if cards, err = remote.AskPoolCards(ctx, s.client, t.Config); err != nil {
			return exp, err
		}
		s.cards[t.Config.Backend.Kind] = cards
	}
	s.evaluating.Lock() // The choice may build the model.
	sub, note, err := s.submission(t, cards)
	s.evaluating.Unlock()
	if err != nil {
		return exp, err
	}
	if known, err := s.known(ctx, t, sub); err != nil {
		return exp, err
	} else if known != nil {
		return *known, nil
	}
	s.flags.tellLayout(s.cmd.ErrOrStderr(), t, note.Text)
	if t.State == sweep.Interrupted {
		s.flags.tellLayout(s.cmd.ErrOrStderr(), t, "it begins anew in the cluster, whose run will replace "+job.Dir)
	}
	if labels := sub.Labels.Map(); labels[api.SweepLabel] == "" {
		labels[api.SweepLabel] = s.name
		sub.Labels = api.MakeLabels(labels)
	}
	return sub.Send(ctx, s.client)
}

func (s *clusterSweep) patch(ctx context.Context, name string, p api.Patch) (exp api.Experiment, err error) {
	err = s.watcher.Retry(ctx, func(ctx context.Context) (err error) {
		exp, err = s.client.Patch(ctx, name, p, 0)
		return err
	})
	return exp, err
}

// follow passes the records of a job to the sweep, until they end, the job is held, or the trial is stopped early. A job in the queue has
// no stream of records. It returns the last known state of the job.
func (s *clusterSweep) follow(ctx, trial context.Context, job sweep.Job, tracked *remote.Tracked, exp api.Experiment) (api.Experiment, error) {
	exp, err := tracked.Wait(ctx, exp, func(e api.Experiment) bool { return e.Phase == api.Running || hasHalted(e) })
	if err != nil {
		return exp, err
	}
	job.SetSteps(int(exp.Steps))
	following, stop := context.WithCancel(ctx)
	name, from := exp.Name, int64(-1)
	var waiting sync.WaitGroup
	waiting.Go(func() { // the records of a held training do not end
		if exp, _ = tracked.Wait(following, exp, hasHalted); exp.Held {
			stop()
		}
	})
	err = s.inTurn(following, s.streams, func(ctx context.Context) error {
		for m, err := range s.client.Metrics(ctx, name, from, true) {
			if err != nil {
				return err
			}
			rec, err := runlog.ParseRecord(m.Line)
			if err != nil {
				return err
			}
			if job.Each(rec); trial.Err() != nil {
				break
			}
			from = int64(m.Step)
		}
		return nil
	})
	stop()
	if waiting.Wait(); exp.Held {
		return exp, nil
	}
	return exp, err
}

// download replaces the folder of a trial by the run of its job, with the evaluation of the replicas if there is one. The folder is never
// half written.
func (s *clusterSweep) download(ctx context.Context, job sweep.Job) (err error) {
	name := job.Trial.Config.Name
	partial := filepath.Join(filepath.Dir(job.Dir), files.TempPrefix+filepath.Base(job.Dir)) // beside it, so that relative paths hold
	if err := os.RemoveAll(partial); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(partial)) }()
	cut, err := remote.ExportRun(ctx, s.client, name, last, partial, replica.Version(), usertext.Guard(os.Stderr))
	if err != nil {
		return err
	}
	if cut.Experiment.Phase == api.Completed {
		if err := concludeExport(s.cmd, clustercmd.OpenCuts(s.client, name), cut, partial, s.flags.backend, false); err != nil {
			return err
		}
	}
	info, err := runlog.ReadRunInfo(partial)
	if err != nil {
		return err
	}
	info.Stated = experiment.ListStated(job.Trial.Config)
	if err := errors.Join(runlog.WriteRunInfo(partial, info), os.RemoveAll(job.Dir)); err != nil {
		return err
	}
	return os.Rename(partial, job.Dir)
}
