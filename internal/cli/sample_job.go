package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/cluster/runjob"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/replica/launch"
	"github.com/kelvin-ebm/kelvin/internal/replica/samplejob"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/runs/query"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/sampling/posterior"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// samplingJobFlags say where sample and evaluate run their ladders, and where these are saved.
type samplingJobFlags struct {
	replicas   int
	checkpoint string
	every      time.Duration
	resume     bool
	network    string

	// start starts the other replicas of the running job, whose samplings then use them; nil if there are none.
	start func(*backend.Backend, *samplejob.Sampling, samplejob.Files) error
}

var samplingJobFlagNames = []string{"replicas", "checkpoint", "checkpoint-every", "resume", "interface"}

const (
	noCheckpoint = "none"
	maxReplicas  = 1024
	// searchNoteEvery is the time between two lines about a search for modes. A short search prints none.
	searchNoteEvery = 3 * time.Second
)

// add adds the flags. usual describes the default checkpoint.
func (j *samplingJobFlags) add(cmd console.Call, usual string) {
	f := cmd.Flags()
	f.IntVar(&j.replicas, "replicas", 0, "processes that share the work; under srun, mpirun or torchrun the number of their tasks")
	f.StringVar(&j.checkpoint, "checkpoint", "", "`file` for the state of the ladders, or "+noCheckpoint+" (default "+usual+")")
	f.Var(experiment.Duration(&j.every, posterior.SaveInterval), "checkpoint-every", "time between two checkpoints")
	f.BoolVar(&j.resume, "resume", false, "continue from the checkpoint if there is one, also to more samples or a higher precision")
	f.StringVar(&j.network, "interface", "", "`name` of the network interface on which task 0 listens, with --replicas under a launcher (default: all; on one node loopback)")
}

func (j *samplingJobFlags) check(cmd console.Call) error {
	switch {
	case cmd.Flags().Changed("replicas") && (j.replicas < 1 || j.replicas > maxReplicas):
		return console.FlagErrorf("--replicas", "%d, want 1 to %d", j.replicas, maxReplicas)
	case j.every <= 0:
		return console.FlagErrorf("--checkpoint-every", "%v, want a positive time, such as 30s", j.every)
	case j.resume && j.checkpoint == noCheckpoint:
		return console.FlagErrorf("--resume", "needs a file, and --checkpoint is %s", noCheckpoint)
	case j.network != "" && j.replicas < 2:
		return console.FlagErrorf("--interface", "needs --replicas of at least 2")
	case j.checkpoint != "" && j.checkpoint != noCheckpoint && filepath.Ext(j.checkpoint) != ".checkpoint": // so that no other file is replaced
		return console.FlagErrorf("--checkpoint", "%s, want a name that ends in .checkpoint, or %s", j.checkpoint, noCheckpoint)
	}
	return nil
}

// run does the work of a command as a job. usual is the default checkpoint, whose folder the tasks of a launcher share. All tasks but the
// first only help, on the backend of b. work must call j.start, if there is one, when it has its model.
func (j *samplingJobFlags) run(cmd *cobra.Command, usual string, b backendFlags, work func() error) error {
	if err := j.check(cmd); err != nil {
		return err
	}
	if isOtherReplica(cmd) {
		return j.follow(cmd, filepath.Dir(usual), b)
	}
	job := sampling.Job{Searching: searchNotes(cmd), Divide: j.replicas > 0}
	ctx := cmd.Context()
	defer cmd.SetContext(ctx)
	if j.replicas > 0 {
		replicas, err := j.lead(cmd, filepath.Dir(usual))
		if err != nil {
			return err
		}
		defer replicas.close()
		if ctx = replicas.ctx; j.replicas > 1 {
			j.start = func(b *backend.Backend, sample *samplejob.Sampling, files samplejob.Files) (err error) {
				sample.CutEvery = j.every.Seconds()
				job.Replicas, err = replicas.start(b, sample, files)
				cmd.SetContext(sampling.WithJob(ctx, job))
				return err
			}
		}
	} else if place, _ := launch.Find(os.Getenv); place.Size > 1 && place.Rank == 0 {
		jobNote(cmd, false, "each of the %d tasks of %s works alone; with --replicas %d they share the work", place.Size, place.Launcher, place.Size)
	}
	path := cmp.Or(j.checkpoint, usual)
	var err error
	if job.Checkpoint, err = j.open(cmd, path); err == nil {
		cmd.SetContext(sampling.WithJob(ctx, job))
		err = work()
	}
	switch saved := job.Checkpoint; {
	case errors.Is(err, posterior.ErrCheckpoint):
		return fmt.Errorf("%s: %w; leave out --resume to start again", path, err)
	case errors.Is(err, runs.ErrInterrupted) && saved.Written():
		jobNote(cmd, false, "--resume continues from %s", path)
	case errors.Is(err, context.Canceled) && saved.Written():
		return fmt.Errorf("%w before the first sample: --resume continues from %s", runs.ErrInterrupted, path)
	case err == nil && saved != nil && saved.Optional == nil && !saved.Used():
		jobNote(cmd, true, "%s is not used: only ladders, and samples that are drawn in parts, are saved", path)
	}
	return err
}

// shareRun lets the other replicas, if there are any, help with a run. set has other settings for sampling it.
func (j *samplingJobFlags) shareRun(m *query.Model, set []string) error {
	if j.start == nil {
		return nil
	}
	if _, err := m.With(set); err != nil {
		return err
	}
	files := samplejob.Files{}
	trained, err := runjob.Describe(m.Run().Parts, set, files)
	if err != nil {
		return err
	}
	return j.start(m.Run().Backend, &samplejob.Sampling{Trained: trained}, files)
}

// open returns the checkpoint at a path, with its states if the job resumes; nil for none.
func (j *samplingJobFlags) open(cmd console.Call, path string) (*sampling.Checkpoint, error) {
	if path == noCheckpoint {
		return nil, nil
	}
	c := &sampling.Checkpoint{Path: path, Every: j.every}
	if !j.resume {
		if j.checkpoint == "" {
			c.Optional = func(err error) { jobNote(cmd, true, "no checkpoint: %v", err) }
		}
		return c, nil
	}
	err := c.Read()
	if errors.Is(err, fs.ErrNotExist) { // the same command serves a job that is requeued
		jobNote(cmd, false, "there is no %s yet: starting from the beginning", path)
		return c, nil
	}
	if err == nil {
		jobNote(cmd, false, "resuming from %s", path)
	}
	return c, err
}

// jobNote tells people and programs about a job. It ignores errors, since a launcher may close the output of a task that still has to save.
func jobNote(cmd console.Call, warning bool, format string, args ...any) {
	text := fmt.Sprintf(format, args...)
	console.TellNote(cmd, runlog.Note{Code: "sampling", Text: text, Warning: warning})
	_ = console.Printf(cmd.ErrOrStderr(), "%s\n", text)
}

// searchNotes returns a function that shows how far a long search for modes is.
func searchNotes(cmd console.Call) func(posterior.Progress) {
	var last time.Time
	return func(p posterior.Progress) {
		if last.IsZero() {
			last = time.Now()
		}
		if time.Since(last) < searchNoteEvery {
			return
		}
		last = time.Now()
		console.ListenerOf(cmd).Feed.Tell("search", p)
		_ = console.Printf(cmd.ErrOrStderr(), "searching for modes (%s): %d found, %d gradients\n", p.Phase, p.Modes, p.Gradients)
	}
}
