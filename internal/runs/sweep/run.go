package sweep

import (
	"context"
	"errors"
	"fmt"
	"os"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// Job is a training that a sweep starts. It must write a run's folder with an evaluation.
type Job struct {
	Trial  *Trial
	Dir    string
	Resume bool                // continue from the last cut in the folder
	Each   func(runlog.Record) // call it with every record; it may cancel the training's context; may be nil
	// SetSteps takes the length of the training, which a larger batch on GPUs shortens. The goroutine that calls Each may call it.
	SetSteps func(int)
	// Submitted lets the next job begin, with [Options.Elsewhere]; so does the end of this one.
	Submitted func()
}

// Options are the options of Run.
type Options struct {
	// Train trains a job. It returns runs.ErrInterrupted if the context was cancelled and the state is saved, and an [UnknownError] for
	// any other error that is not a failure of the training.
	Train func(context.Context, Job) error
	// Elsewhere says that Train submits the jobs, which it then gets one after the other, see [Job.Submitted]. It does not continue from the
	// checkpoints in a job's folder, but replaces the folder in the end.
	Elsewhere bool

	Parallel  int    // number of runs at the same time; 0 is 1
	By        string // key of the figure that decides, see [runs.KeyFigures]; "" takes the first that all have
	StopEarly bool   // end runs that are worse than the others

	Begin func(*Trial)                // called when a training run begins
	End   func(*Trial, *runs.Outcome) // called when a training run has ended, with its outcome or nil
	Each  func(*Trial)                // called after each record of a training run; may be nil
}

// Here returns a function for Options.Train that trains in this process.
func Here(opts runs.Options) func(context.Context, Job) error {
	return func(ctx context.Context, job Job) error {
		opts := opts
		opts.Out, opts.Resume, opts.Each, opts.Events = job.Dir, job.Resume, job.Each, opts.Events.Of(job.Dir)
		if job.Each != nil && job.SetSteps != nil {
			readSteps := sync.OnceFunc(func() {
				if info, err := runlog.ReadRunInfo(job.Dir); err == nil { // Else the planned steps will do.
					job.SetSteps(info.StepsWanted)
				}
			})
			opts.Each = func(rec runlog.Record) {
				readSteps()
				job.Each(rec)
			}
		}
		_, err := runs.Train(ctx, job.Trial.Config.Clone(), opts)
		return classifyError(err, job.Dir)
	}
}

// Left returns the trials that still have to be trained, in order.
func (p *Plan) Left(stopEarly bool) (left []*Trial) {
	for _, t := range p.Trials {
		if t.State != Finished && !(t.State == Stopped && stopEarly) {
			left = append(left, t)
		}
	}
	return left
}

// Run trains the remaining trials and returns the ranking. If the context is cancelled, running trainings save their state, the error is
// runs.ErrInterrupted, and a new plan in the same folder continues them. If a training fails, the others continue. So they do if
// the result of one is unknown, but nothing is ranked then, and the error is an [UnknownError].
func (p *Plan) Run(ctx context.Context, o Options) (_ *Result, err error) {
	leave, err := p.enter()
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, leave()) }()
	if err := p.write(); err != nil {
		return nil, err
	}
	race := newRace()
	for _, t := range p.Trials {
		race.enter(t, p.Folder(t))
	}
	if err := p.run(ctx, p.Left(o.StopEarly), o, race); err != nil {
		return nil, err
	}
	return p.result(ctx, o.By)
}

// run trains some trials. It only returns errors of the sweep itself, runs.ErrInterrupted, and an [UnknownError].
func (p *Plan) run(ctx context.Context, trials []*Trial, o Options, race *race) error {
	if len(trials) == 0 {
		return nil
	}
	if err := p.removeBest(); err != nil { // It was chosen without these.
		return err
	}
	p.trained = true
	var mu sync.Mutex // guards the index, and serialises the callbacks
	group, within := errgroup.WithContext(ctx)
	group.SetLimit(max(1, o.Parallel))
	for _, t := range trials {
		turn := make(chan struct{})
		submitted := sync.OnceFunc(func() { close(turn) })
		group.Go(func() error {
			defer submitted()
			if within.Err() != nil {
				return nil
			}
			mu.Lock()
			if o.Begin != nil {
				o.Begin(t)
			}
			mu.Unlock()
			began := time.Now()
			p.clock.Lock()
			t.now = &progress{began: began}
			p.clock.Unlock()
			state, why, err := p.train(within, t, o, race, submitted)
			if err != nil {
				return err
			}
			mu.Lock()
			defer mu.Unlock()
			p.clock.Lock()
			t.State, t.Why, t.now = state, why, nil
			t.Took += time.Since(began).Seconds()
			p.clock.Unlock()
			if o.End != nil && state != Interrupted {
				outcome, _ := runs.ReadOutcome(p.Folder(t)) // a training run that failed early has no outcome
				o.End(t, outcome)
			}
			return p.write()
		})
		if o.Elsewhere {
			<-turn
		}
	}
	if err := group.Wait(); err != nil {
		return err
	}
	if ctx.Err() != nil {
		done := len(p.Trials) - len(p.Left(o.StopEarly))
		return fmt.Errorf("%w after %d of %d runs, saved in %s: continue with the same command", runs.ErrInterrupted, done, len(p.Trials), p.dir)
	}
	return p.refuseUnknown()
}

// train trains one trial, from the beginning or from its last cut, and returns its state. It only returns errors of the sweep itself.
func (p *Plan) train(ctx context.Context, t *Trial, o Options, race *race, submitted func()) (state, why string, err error) {
	if state, err = readState(p.Folder(t)); err != nil {
		return "", "", err
	}
	job := Job{Trial: t, Dir: p.Folder(t), Resume: state != Waiting && !o.Elsewhere, Submitted: submitted}
	job.SetSteps = func(steps int) {
		p.clock.Lock()
		defer p.clock.Unlock()
		t.Steps = steps
	}
	if state == Waiting {
		// A training that was killed before its first cut cannot be continued.
		if err := os.RemoveAll(job.Dir); err != nil {
			return "", "", err
		}
	}
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	if o.StopEarly {
		if e := &t.Config.Evaluate; e.Every == 0 && !job.Resume { // a resumed run keeps its settings
			e.Every = max(1, t.Steps/looks)
			if t.Config.Train.OnlyTimed() {
				e.Every = timedLookEvery
			}
		}
		job.Each = func(rec runlog.Record) {
			if why := race.see(t, rec); why != "" {
				cancel(runs.Stop{Why: why})
			}
		}
	}
	if race := job.Each; o.Each != nil {
		job.Each = func(rec runlog.Record) {
			p.note(t, rec)
			if race != nil {
				race(rec)
			}
			o.Each(t)
		}
	}
	state, why = judgeEnd(ctx, job.Dir, o.Train(ctx, job))
	return state, why, nil
}
