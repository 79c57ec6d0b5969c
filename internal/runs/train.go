// Package runs trains an experiment in the folder of a run, resumes runs, and opens, compares and exports their folders. Package kelvin is
// the simpler way in.
//
// The calls of a training, from the command to a step and back:
//
//	coordinator train FILE      internal/cli/train.go turns flags into Options
//	recipes.Load             the file with all defaults, or every error at once
//	runs.Train                  locks the run's folder, and calls the following
//	  model.Build               data, model, reference and ladder
//	  model.Model.Open          an engine.Learner on a device; with --replicas a coordinator.Fleet is the learner
//	  training.Loop.Run         calls the learner for each step; its hooks write metrics, cuts and pictures
//	    engine.Trainer.TrainStep    one step, see the documentation of package engine
//	  evaluate.Evaluator        how good the model is
//	  report.Write              pictures and report.html
//
// For given shards, the results do not depend on which learner makes the steps. `go doc ./internal/training Loop.Run` and the like describe each call.
//
// The floor's main type is [Run], an opened folder. Package query answers questions to its model, sweep trains many runs, autoconfig makes an
// experiment from data alone, and gonetwork keeps a network of Go. inputs and unused guard the user's files. The floor may import
// internal/coordinator and all below it.
package runs

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/report"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/runs/gonetwork"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/internal/support/hostmem"
	"github.com/kelvin-ebm/kelvin/internal/training"
	"github.com/kelvin-ebm/kelvin/internal/training/display"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// Options say where a run goes and what it shows.
type Options struct {
	Out     string // the run's folder; runs/<name> by default
	Resume  bool   // continue the run in Out. Some settings may change, see [runlog.Change]
	FromCut *int   // with Resume: the step of the cut to continue from; later ones are removed; nil: the last
	Command []string
	Version string
	Backend backend.Options

	// StartOrResume decides in place of Resume: a run in Out is continued, else one is started. A finished run stays as it is, unless
	// settings change.
	StartOrResume bool

	Progress io.Writer // gets the progress bar or lines; nil shows nothing
	Show     display.ProgressOptions

	// Network is an energy or a field that is trained instead of the model section's. It is exported to ONNX, so that other processes can
	// train it and the run opens without its code; a warning says if that is not possible. A resumed run refuses another network.
	Network models.Network
	// Loss is minimised instead of the loss section's. If it needs negatives, the section must name contrastive divergence, whose chains it
	// gets; otherwise the section must name a loss over data.
	Loss losses.Loss
	// Kernel makes the chain steps instead of the sampler section's. That section still sets their number and size. Its kind must be mala
	// if the kernel has a Metropolis test, and langevin otherwise.
	Kernel samplers.Kernel
	// Data and Test are rows that replace those of the data section, for example from a format that it does not know. Test may be nil.
	Data, Test *datasets.Dataset

	// Params is a safetensors file with the initial weights, under the names of the network's parameters; "" draws random ones.
	// If Kelvin wrote the file, the run keeps the base and the scaling of its model, so that it begins at that model.
	Params string

	// Page is the live page that shows the run; nil for none. Its cost is limited, and the results do not depend on it.
	Page *dashboard.Live

	// KeepData copies the data files into the run's folder, so that it is complete.
	KeepData bool

	// CheckSerial is a number of adaptation rounds that are made twice before the run, the second time with a cut and a restore in the
	// middle. If the results differ in any bit, Train returns ErrSerial and writes nothing. 0 skips the check.
	CheckSerial int

	// Replicas is the number of workers that share the shards of the experiment. For given shards, the results do not depend on it. A new
	// run that sets none gets them from this number, see [recipes.ChooseShards]. With 0 or 1, the training runs directly in this
	// process, unless there are several groups.
	Replicas int
	Spawn    string // one of Spawns; "" is goroutine
	// Cores is the run's share of this machine's cores, which the default of backend.threads follows in a new run; 0 is all of them.
	Cores int
	// LinkSpeed is the bits a second of each machine's link, for the layout of a new run on several machines with GPUs; 0 is 25 Gbit/s.
	LinkSpeed float64
	// For SpawnNone: the address that replicas connect to, without TLS only from this machine, and the token that they need.
	Listen, Token string
	TLS           *tls.Config // for Listen; may be nil
	Beside        Beside      // for SpawnNone; may be nil

	// Trace is a file for a timeline of what the replicas of this machine compute, send and wait for, which Perfetto opens; "" for none.
	Trace string

	Events *runlog.Feed // gets phases, records and notes, for programs; may be nil

	Each func(runlog.Record) // gets every record of the metrics, while the training waits; may be nil
	// Stop gets every record after Each. If it returns true, the run is finished and evaluated at that step, and can be resumed. It may be nil.
	Stop func(runlog.Record) bool

	goNetwork *gonetwork.Network // Network in a new run; nil for none

	afterStep func(step int)   // for tests that interrupt a run
	now       func() time.Time // the clock of train.max_time in tests
	quietly   time.Duration    // replaces the constant quietly in tests, if not 0
}

func (o Options) own() model.Own {
	return model.Own{Network: o.Network, Loss: o.Loss, Kernel: o.Kernel, Data: o.Data, Test: o.Test}
}

// Summary is the result of a run.
type Summary struct {
	Dir        string
	Steps      int
	Seconds    float64 // training time, over all starts
	Digest     string  // SHA-256 of the last cut's content
	Evaluation *evaluate.Evaluation
}

// ErrInterrupted is returned by Train if its context was cancelled and the run's state is saved.
var ErrInterrupted = errors.New("interrupted")

// run is a running training.
type run struct {
	cards    []runlog.Note // about the replicas, such as their GPUs; shown at the start
	warnings []string      // for the report, such as those of the replicas
	opts     Options
	parts    *model.Model
	folder   folder
	held     *files.Claim // of the folder
	backend  *backend.Backend
	trainer  engine.Learner
	metrics  *runlog.Writer
	info     runlog.RunInfo
	show     display.Progress
	loop     *training.Loop
	lastCut  int             // step of the last cut; -1 before the first
	redone   int             // steps that earlier starts had to repeat
	changed  []runlog.Change // settings changed in this start
	moved    bool            // the data are the same, but at another path than in the run's experiment
	notes    []string        // about the data of a resumed run
	chosen   string          // what was chosen before the training, in a sentence
	stated   []string        // see [runlog.RunInfo]
	monitor  evaluate.Monitor
	caller   advice.Caller // who gets the notes
	troubles evaluate.Announcer
	past     []int           // steps whose models are kept
	replicas *replicaTable   // nil unless several replicas train
	about    dashboard.About // what was last sent to the page
	camera   *report.Camera  // nil until a page is open
	noting   sync.Mutex      // see sayInEvaluation
	compiled func()          // ends the message about waiting for the first step; may be nil

	replaced   replaced      // in a resumed run
	mismatches []runlog.Note // warnings that these are not the run's, or about the network of a new run
}

// quietly is how long the first step may take before the user gets an explanation.
const quietly = 2 * time.Second

// Train trains an experiment, from the beginning or from its last cut, and writes all results into the run's folder. It writes nothing
// before it has checked the experiment, its data and the folder.
func Train(ctx context.Context, cfg *experiment.Config, opts Options) (summary *Summary, err error) {
	defer func() {
		if ctx.Err() != nil && (errors.Is(err, context.Canceled) || backend.Abandoned(err)) && !errors.Is(err, ErrInterrupted) {
			err = fmt.Errorf("%w before the first step: nothing was written", ErrInterrupted)
			if opts.Resume {
				err = fmt.Errorf("%w before it continued: the run in %s is as it was", ErrInterrupted, opts.Out)
			}
		}
	}()
	given := cfg
	opts = opts.withDefaults(ctx, cfg.Name)
	if cfg, err = opts.prepareNetwork(ctx, cfg); err != nil {
		return nil, err
	}
	var others replaced
	if opts.Resume {
		cfg, others = asResumed(cfg, opts.Out, opts.FromCut)
	}
	choose := undecided(cfg) && !opts.Resume
	if choose { // everything else is checked before the noise is chosen
		cfg = cfg.Clone()
		cfg.Loss.DataNoise = 0
	}
	parts, notes, err := buildParts(ctx, cfg, opts)
	if err != nil {
		return nil, err
	}
	if err := checkParts(ctx, parts, opts); err != nil {
		return nil, err
	}
	r := &run{caller: advice.CallerOf(ctx), opts: opts, parts: parts, folder: folder{dir: opts.Out}, lastCut: -1, notes: notes, replaced: others, stated: experiment.ListStated(given)}
	var cut *checkpoint.Cut
	var skipped []error
	unlock, err := r.lockFolder(ctx)
	if errors.Is(err, ErrRunExists) && opts.StartOrResume { // another process has started the run while the data were read
		return Train(ctx, given, opts)
	}
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, unlock()) }()
	if opts.Resume {
		if cut, skipped, err = r.checkResume(); err != nil {
			return nil, err
		}
		if r.mismatches, err = r.checkIdentity(ctx); err != nil {
			return nil, err
		}
		r.folder.removeTemporary()
		if cut, err = r.folder.takeBack(ctx, cut, opts.FromCut == nil && len(r.changed) == 0); err != nil {
			return nil, err
		}
		if summary := r.complete(cut); summary != nil {
			return summary, nil
		}
	}
	if choose {
		if err := r.decideNoise(ctx, cfg); err != nil {
			return nil, err
		}
	}
	if err := r.keepNetwork(ctx); err != nil {
		return nil, err
	}
	defer r.folder.live()()
	defer r.folder.share(opts.Page)()
	opts.Events.Phase(runlog.PhaseCompile, 0, 0)
	r.past = training.ChooseTrajectorySteps(r.parts.Steps, models.NumParams(r.parts.Network), r.pastLimit())
	if opts.Trace != "" {
		finish, failed := replica.CreateTimeline(opts.Trace)
		if failed != nil {
			return nil, failed
		}
		defer func() { err = errors.Join(err, finish()) }()
	}
	if err := r.open(ctx); err != nil {
		return nil, err
	}
	defer func() {
		r.trainer.Close()
		r.tellDeviceTime()
		err = errors.Join(err, r.backend.Close())
	}()
	defer func() { err = errors.Join(err, r.close()) }()
	defer func() {
		r.showEnd(ctx, summary, err)
		err = errors.Join(err, r.keepEnd(ctx, err))
	}()
	if opts.Resume {
		err = r.resume(cut, skipped)
	} else {
		err = r.start()
	}
	switch {
	case err != nil && ctx.Err() != nil && backend.Abandoned(err) && r.lastCut >= 0:
		return nil, r.saved()
	case err != nil:
		return nil, err
	}
	return r.train(ctx)
}

// lockFolder locks the run's folder, which it makes for a new run. unlock also removes a new run that has no checkpoint to continue from.
func (r *run) lockFolder(ctx context.Context) (unlock func() error, err error) {
	if r.opts.Resume {
		r.held, err = r.folder.lock(ctx)
		if errors.Is(err, fs.ErrNotExist) {
			_, _, missing := r.checkResume() // it says what the folder lacks
			err = cmp.Or(missing, err)
		}
		return r.held.Unlock, err
	}
	f, err := createFolder(ctx, r.folder.dir)
	if err != nil {
		return nil, err
	}
	r.held = f.held
	return func() error {
		if r.lastCut < 0 {
			return f.discard()
		}
		return f.held.Unlock()
	}, nil
}

// train makes the remaining steps of a started run, then evaluates it.
func (r *run) train(ctx context.Context) (summary *Summary, err error) {
	r.showReplicas()
	if err := r.prunePast(); err != nil {
		return nil, err
	}
	r.loop.Ready = func() error { return r.interrupted(ctx) }
	r.loop.Postpone = r.postpone
	r.loop.KeepPast = func() error { return r.borrow(r.keepPast) }
	if err := r.loop.Run(ctx); err != nil {
		if ctx.Err() != nil && backend.Abandoned(err) {
			return nil, r.saved()
		}
		return nil, r.explain(err)
	}
	if err := r.forgetPostponed(); err != nil {
		return nil, err
	}
	if r.replicas != nil && !r.opts.Show.Brief {
		r.show.Log(r.replicas.total(r.trainer.(*fleet).Moved()))
	}
	r.show.Done("evaluating the model and drawing its figures …")
	r.opts.Page.Change(func(st *dashboard.State) { st.Phase = "evaluating" })
	r.opts.Events.Phase(runlog.PhaseEvaluate, 0, 0)
	if summary, err = r.finish(ctx); err != nil && ctx.Err() != nil {
		return nil, advice.Fail(fmt.Errorf("%w while the model was evaluated, its training is saved in %s", ErrInterrupted, r.folder.dir), ": continue with the same command and ", resuming)
	}
	return summary, err
}

// close closes all writers.
func (r *run) close() (err error) {
	if r.compiled != nil {
		r.compiled()
	}
	if r.show != nil {
		r.show.Done("")
	}
	r.monitor.Close()
	if r.metrics != nil {
		err = r.metrics.Close()
	}
	return err
}

// start begins a new run.
func (r *run) start() (err error) {
	r.show = r.progress()
	r.announce()
	if note := model.LayoutNote(r.parts); note.Text != "" {
		r.note(note)
	}
	r.showReplicas()
	notes, err := r.parts.Begin(r.trainer, r.opts.Params)
	if err != nil {
		return err
	}
	if trainer, ok := r.trainer.(*engine.Trainer); ok { // The first checkpoint fits the large mixture meanwhile.
		trainer.CompileAhead()
		if err := r.parts.Sampler().CompileLadderAhead(r.backend, trainer); err != nil {
			return err
		}
	}
	for _, note := range notes {
		r.note(runlog.Note{Code: model.CodeOfFirstWeights(note), Text: note})
	}
	for _, why := range model.StartsElsewhere(r.parts, r.opts.Params) {
		r.note(runlog.Note{Code: "params", Text: why, Warning: true})
	}
	if err := r.writeExperiment(); err != nil {
		return err
	}
	if r.metrics, err = runlog.Create(r.folder.dir); err != nil {
		return err
	}
	r.begin(nil, 0)
	r.info = r.newInfo()
	r.info.Backend, r.info.ChainsOn, r.info.Fingerprint = r.backend.Kind(), r.parts.ChainsOn(r.backend), r.backend.Fingerprint().String()
	if err := r.cut(); err != nil { // the first cut also shows that there is enough space on the disk
		return err
	}
	return r.keepFrame()
}

// newInfo returns the content of run.json for a new run, without the backend.
func (r *run) newInfo() runlog.RunInfo {
	return runlog.RunInfo{Chosen: r.chosen, Stated: r.stated, Name: r.parts.Config.Name, Version: r.opts.Version, Command: r.opts.Command, Seed: r.parts.Config.Seed,
		Replicas: max(1, r.opts.Replicas), StepsWanted: r.parts.Steps, Generations: 1, Started: time.Now().UTC(), DefaultTrajectoryBytes: training.DefaultTrajectoryBytes}
}

// begin makes the training loop. before and spent are the records and the seconds of earlier starts.
func (r *run) begin(before []runlog.Record, spent float64) {
	cfg := r.parts.Config
	var status display.Status
	for i := range before {
		if evaluate.IsCheck(before[i]) {
			status.Validation = &before[i]
		}
	}
	first := r.trainer.Step() + 1
	if kind := r.backend.Kind(); kind != backend.Go {
		text := "compiling"
		if kind == backend.CPU {
			text += ", only the first time for a model of this shape"
		}
		late := time.AfterFunc(cmp.Or(r.opts.quietly, quietly), func() { r.show.Log(text) })
		r.compiled = func() { late.Stop() }
	}
	r.loop = &training.Loop{Config: cfg, Steps: r.parts.Steps, Learner: r.trainer, Before: before, Spent: spent, Now: r.opts.now, Hooks: training.Hooks{
		Made: func(made engine.Report, _ time.Duration) {
			if r.opts.afterStep != nil {
				r.opts.afterStep(made.Step)
			}
			stats := training.Swaps(progress.ChainsOf(cfg, r.trainer))
			status = display.Status{Loss: made.Loss, SwapAccept: training.Acceptance(stats), Total: r.loop.ExpectedSteps(), Validation: status.Validation}
			if made.RateFactor > 0 {
				status.Note = fmt.Sprintf("lr ×%.2g", made.RateFactor)
			}
			r.show.Update(made.Step, status)
			report.ShowWalkers(r.opts.Page, r.trainer)
			if made.Step == first {
				if r.compiled != nil {
					r.compiled()
				}
				if r.backend.Kind() == backend.Go {
					r.parts.TrimMemory()
				} else {
					hostmem.Release() // memory that the compiler used
				}
				r.opts.Events.Phase(runlog.PhaseTrain, made.Step, progress.KnownSteps(r.parts.Steps))
			}
			if made.Step == r.parts.Steps {
				r.parts.TrimMemory() // the workspace of steps, before the final weights are copied
			}
			if progress.Settled(r.trainer) {
				r.showReplicas()
			}
			r.showPicture()
		},
		HeldOut: func(ctx context.Context) (runlog.Judgement, error) {
			return r.monitor.Measure(ctx, r.parts, r.backend, r.trainer)
		},
		Record: func(rec runlog.Record, fresh []progress.Trouble) error {
			for _, t := range fresh {
				found := r.troubles.Announce(r.parts, progress.FindingOf(t))
				r.show.Log(fmt.Sprintf("step %d: %s", rec.Step, progress.Tell(r.opts.Events, r.caller, rec.Step, found)))
			}
			if err := r.metrics.Write(rec); err != nil {
				return err
			}
			r.showRecord(rec)
			r.opts.Events.Metrics(rec)
			if evaluate.IsCheck(rec) {
				status.Validation = &rec
				if rec.Step >= first { // Before a step there is no pace to show.
					r.show.Update(rec.Step, status)
				}
			}
			if r.opts.Each != nil {
				r.opts.Each(rec)
			}
			if r.opts.Stop != nil && r.opts.Stop(rec) && rec.Step < r.parts.Steps {
				r.loop.Stop("stopped by the callback")
			}
			r.round(rec.Step, status, training.Swaps(progress.ChainsOf(cfg, r.trainer)))
			return nil
		},
		BeginCooldown: r.beginCooldown,
		KeepBest:      r.keepBest, Frame: r.keepFrame, Cut: r.cut, CutEvery: cfg.Train.CutInterval(),
		Say:  func(text string) { r.show.Log(r.caller.Restate(text)) },
		Note: func(n runlog.Note) { progress.TellNote(r.opts.Events, r.caller, n) },
	}}
	r.loop.Begin()
}
