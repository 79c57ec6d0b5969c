package training

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/support/messages"
	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// Run makes the remaining steps: each is a call of the learner's TrainStep, after which the hooks that are due are called. It ends after the
// last step, when train.patience or [Loop.Stop] stops the training, with an [*progress.DivergedError], or when a step or a hook returns an error.
// It also returns that error after the last step, if the weights to deliver have diverged or collapsed, and the key accept lacks that code.
func (l *Loop) Run(ctx context.Context) error {
	if l.watch == nil {
		l.Begin()
	}
	recorder, speed, cuts := NewRecorder(l.Config), l.newSpeedWatch(), cutTimer{last: runclock.Now()}
	l.clock = newWorkClock(l.Config.Train.MaxTime, l.Before, l.Learner.Step())
	if err := l.start(ctx); err != nil {
		return err
	}
	if err := l.completePostponed(ctx); err != nil {
		return err
	}
	for l.Learner.Step() < l.Steps && l.Stopped() == "" {
		if err := l.prepareStep(); err != nil {
			return err
		}
		report, err := l.makeStep(recorder)
		if err != nil {
			return err
		}
		l.tellSpeed(speed, report.Step)
		if progress.Recorded(l.Config, report.Step, l.Steps) {
			if err := l.record(ctx, recorder, report); err != nil {
				return err
			}
		}
		last, err := l.endStep(report.Step)
		if err != nil {
			return err
		}
		if err := l.saveIfDue(&cuts, last); err != nil {
			return err
		}
	}
	if l.Judged() && l.KeptStep() != l.Learner.Step() { // Validation has chosen earlier weights.
		return nil
	}
	return progress.RefuseLasting(l.watch, l.Config.Accept)
}

// Loop makes the steps of one training. Hooks do not change the results.
type Loop struct {
	Config  *experiment.Config // with all defaults filled in
	Steps   int                // in all
	Learner engine.Learner     // started, or restored to a cut
	Before  []runlog.Record    // of the steps before this start
	Spent   float64            // the seconds that these took, if this is more than in the last record
	// Postponed is the record that [Hooks.Postpone] got at the learner's step; nil if there is none. Run completes it first.
	Postponed *runlog.Record
	// Now is the clock of train.max_time, which is read once after every step; nil is one that stands still while the process is suspended.
	Now func() time.Time
	Hooks

	clock workClock
	rate  *progress.Rate
	watch *progress.Watch
	early earlyStop
	asked string // the argument of Stop
	began time.Time
}

// Hooks has the functions that a training calls between its steps, in the goroutine of [Loop.Run]. Nil functions are skipped. An error from
// a hook ends the training.
type Hooks struct {
	// Ready is called before each step when the learner is at the step of its last report, so that it can answer requests, be saved and be
	// stopped.
	Ready func() error
	// KeepPast is called before each step, after Ready, and also if replicas are ahead. It stores the weights of steps that are due.
	KeepPast func() error
	// BeginCooldown is needed for train.max_time. It must call [experiment.Config.SetCooldown] on Config, store that experiment, and let the
	// learner continue with it; it may replace Learner for that. The learner is at the first step of span.
	BeginCooldown func(span []int) error
	// Made is called after every step, with the time that it took.
	Made func(report engine.Report, took time.Duration)
	// HeldOut evaluates the model on the held-out rows, when this is [progress.Due]. Its error is reported, and does not end the
	// training.
	HeldOut func(context.Context) (runlog.Judgement, error)
	// Postpone saves the state if the context has ended while HeldOut measured a likelihood, and the step's record for [Loop.Postponed].
	// Run then returns its error, or that of the context. Without this hook, HeldOut is not interrupted.
	Postpone func(runlog.Record) error
	// Record gets a record, with the problems that are new in it. Afterwards the statistics of the swaps start again.
	Record func(rec runlog.Record, fresh []progress.Trouble) error
	// KeepBest stores the current weights, which have the best likelihood of held-out rows so far.
	KeepBest func() error
	// Frame stores a picture of the model; it is called train.frames times in total.
	Frame func() error
	// Cut saves the state, every CutEvery and after the last step; less often if it would take more than a twentieth of the time.
	Cut      func() error
	CutEvery time.Duration // 0: only after the last step
	// Say gets messages for people about the progress of the training.
	Say func(string)
	// Note gets the same messages for programs.
	Note func(runlog.Note)
}

// ErrNoGradient is returned for a training whose weights would never change.
var ErrNoGradient = errors.New("step 1: the gradient of the loss is exactly 0, and no weight would ever move: give weights that do not begin at such a point " +
	"(--params), and under loss.energy_type: l2, whose field must not start at 0, energy_type: dot or model.energy: l2")

// Begin evaluates the records of earlier steps. Run calls it if the caller has not.
func (l *Loop) Begin() {
	l.watch, l.early, l.began = evaluate.NewWatch(l.Config, l.Before), newEarlyStop(l.Config), runclock.Now()
	l.rate = progress.RateOf(l.Before)
	for _, rec := range l.Before {
		l.early.see(rec)
	}
	spent := l.Spent
	if n := len(l.Before); n > 0 {
		spent = max(spent, l.Before[n-1].Seconds)
	}
	l.began = l.began.Add(-time.Duration(spent * float64(time.Second)))
}

// Seconds returns how long the training has taken in total, including earlier starts, but not the time in which it was suspended.
func (l *Loop) Seconds() float64 { return runclock.Since(l.began).Seconds() }

// Lasting returns the problems in the last record.
func (l *Loop) Lasting() []progress.Trouble { return l.watch.Lasting() }

// Best returns the step whose weights had the best likelihood of held-out rows, and this likelihood in nats per row, in the units of
// the data, or minus the loss of a field. 0 is the start, or means that there is none, see [Loop.Judged].
func (l *Loop) Best() (step int, logLikelihood float64) { return l.early.step, -l.early.shown }

// KeptStep returns the step whose weights a training delivers if it ends at its latest record. That is the step of [Loop.Best], unless
// train.keep_latest has kept the last check: a training that is stopped before the next one does not lose the steps since.
func (l *Loop) KeptStep() int {
	if p := l.early; p.keepsLatest && p.step == p.last && !p.onNoise {
		return p.recorded
	}
	return l.early.step
}

// Judged reports whether there is a best step: train.patience is set, and there was a reliable likelihood.
func (l *Loop) Judged() bool { return l.early.found }

// Stop makes the step of the current record the last one, for the reason that [Loop.Stopped] then returns. Only the hook Record may call it.
func (l *Loop) Stop(why string) { l.asked = why }

// Stopped says why the training ended, or is about to end, before its last step; "" if it does not.
func (l *Loop) Stopped() string {
	if !l.early.over() || l.Config.Train.OnlyTimed() { // That one ends with a cooldown.
		return l.asked
	}
	if l.early.isRefusing() {
		return messages.Stopped.With(fmt.Sprintf("%d checks in a row have refused their weights, so those of step %d are kept", l.early.refusals, l.early.step))
	}
	if l.early.second.isSkippedAfter(l.early.recorded) {
		return messages.Stopped.With(l.early.second.explainSkip())
	}
	if l.early.without < l.early.patience {
		return messages.Stopped.With(fmt.Sprintf("the network adds less than %g nats to the likelihood of held-out rows", promisingGain))
	}
	return messages.Stopped.With(fmt.Sprintf("%d checks without a better %s of held-out rows than at step %d", l.early.patience, l.early.nameFigure(), l.early.lastGain()))
}

// prepareStep calls the hooks that come before a step.
func (l *Loop) prepareStep() error {
	if l.Ready != nil && progress.Settled(l.Learner) {
		if err := l.Ready(); err != nil {
			return err
		}
	}
	if l.KeepPast != nil {
		if err := l.KeepPast(); err != nil {
			return err
		}
	}
	return l.beginCooldownIfDue()
}

// makeStep lets the learner make one step, and counts it.
func (l *Loop) makeStep(recorder *Recorder) (engine.Report, error) {
	start := runclock.Now()
	report, err := l.Learner.TrainStep()
	if err != nil {
		return report, err
	}
	hasFirstGradient := report.Step == 1 && !l.Config.Averaging.Delay || report.Step == 2 && l.Config.Averaging.Delay
	if hasFirstGradient && report.GradNorm == 0 && !l.Config.Loss.Chains() { // chains may start at the data
		return report, ErrNoGradient
	}
	recorder.Add(report)
	if l.Config.Train.MaxTime > 0 {
		l.countWork(report.Step)
	}
	if l.Made != nil {
		l.Made(report, runclock.Since(start))
	}
	return report, nil
}

// speedWatch times the steps, to say once how long the training will take, and to warn if they become slower.
type speedWatch struct {
	pace   timeLeft
	slower slowdown
}

func (l *Loop) newSpeedWatch() *speedWatch {
	w := &speedWatch{}
	w.pace.slowerFrom, w.pace.slower = l.Config.SlowerFrom()
	w.pace.mayEndEarly = l.Config.Train.Patience > 0 && !l.Config.Train.AllSteps
	w.pace.done = l.awaitsCooldown() // The user has given the time.
	return w
}

// tellSpeed shows the end of a step to w, and passes on what it says.
func (l *Loop) tellSpeed(w *speedWatch, step int) {
	if line := w.pace.see(step, l.Steps, runclock.Now()); line != "" {
		l.tell(line, runlog.Note{Code: "pace", Step: step, Text: line})
	}
	if step == w.pace.slowerFrom {
		w.slower = slowdown{}
	}
	last := step == l.Steps // it may do more than the others, see [engine.TrainerConfig.Finish]
	if line := w.slower.see(step, runclock.Now()); line != "" && !last {
		l.tell(line, runlog.Note{Code: "slower", Step: step, Text: line, Warning: true})
	}
}

// refuseHopeless ends a training that cannot recover, unless its experiment accepts that.
func (l *Loop) refuseHopeless() error {
	if l.watch.Hopeless() == nil {
		return nil
	}
	return progress.RefuseLasting(l.watch, l.Config.Accept)
}

// endStep announces an early stop, and stores the picture of the step if one is due. It reports whether the step is the last one.
func (l *Loop) endStep(step int) (last bool, err error) {
	last = step == l.Steps
	if why := l.Stopped(); why != "" && !last {
		last = true
		l.tellAt(step, "stopped", why, false)
	}
	if l.Frame != nil && l.Config.Train.Frames > 0 && (last || step%progress.FrameEvery(l.Config, l.Steps) == 0) {
		return last, l.Frame()
	}
	return last, nil
}

// cutTimer has the end of the last cut, and the least interval that the durations of cuts allow.
type cutTimer struct {
	last    time.Time
	spacing runclock.Spacing
}

// saveIfDue calls Cut after the last step and when its interval has passed, and says so if slow cuts begin to lengthen that interval.
func (l *Loop) saveIfDue(cuts *cutTimer, last bool) error {
	saves := &cuts.spacing
	due := l.Cut != nil && (last || l.CutEvery > 0 && runclock.Since(cuts.last) >= max(l.CutEvery, saves.Least()) && progress.Settled(l.Learner))
	if !due {
		return nil
	}
	start, longer := runclock.Now(), saves.Least() > l.CutEvery
	if err := l.Cut(); err != nil {
		return err
	}
	took := runclock.Since(start)
	if saves.See(took); !last && !longer && saves.Least() > l.CutEvery {
		l.tellAt(l.Learner.Step(), "slow_checkpoint", fmt.Sprintf("the checkpoint stopped the training for %v: checkpoints are now %v apart, not train.cut_every, %v",
			took.Round(time.Millisecond), saves.Least().Round(time.Millisecond), l.CutEvery), false)
	}
	cuts.last = runclock.Now()
	return nil
}

// start evaluates the model before the first step if the best weights are to be stored. A training without an improvement then does not
// change the model.
func (l *Loop) start(ctx context.Context) error {
	if l.Config.Train.Patience == 0 || l.HeldOut == nil || l.Learner.Step() > 0 || l.early.began {
		return nil
	}
	if p := l.early; p.allSteps && p.keepsLatest { // Programs that give the length expect a loss in every record, so step 0 gets none.
		if p.onMixture && l.KeepBest != nil {
			return l.KeepBest()
		}
		return nil
	}
	heldOut, err := l.callHeldOut(ctx, true)
	if ctx.Err() != nil { // The next start repeats it, since there is no record.
		return nil
	}
	if err != nil {
		l.tellAt(0, "held_out", fmt.Sprintf("held-out rows: %v", err), true)
		return nil
	}
	for _, note := range heldOut.Notes {
		l.tellAt(0, "held_out", note, true)
	}
	return l.judge(runlog.Record{Seconds: l.Seconds(), Values: heldOut.Values}, nil)
}

// judge passes a record on, and stores the weights of its step if they are the best so far.
func (l *Loop) judge(rec runlog.Record, fresh []progress.Trouble) error {
	if l.early.see(rec) && l.KeepBest != nil {
		if err := l.KeepBest(); err != nil {
			return err
		}
	}
	if l.Record != nil {
		return l.Record(rec, fresh)
	}
	return nil
}

// record makes the record of a step, and checks the training with it.
func (l *Loop) record(ctx context.Context, recorder *Recorder, report engine.Report) error {
	heldOut, interrupted := l.measureHeldOut(ctx, report.Step)
	if interrupted != nil && l.Postpone == nil {
		return interrupted
	}
	chains := progress.ChainsOf(l.Config, l.Learner)
	made := runclock.Now().Add(-progress.Lag(l.Learner))
	rec := recorder.recordAt(made, report, chains, made.Sub(l.began).Seconds())
	if l.Config.Train.MaxTime > 0 {
		rec.Values = append(rec.Values, runlog.Value{Key: progress.WorkedKey, Number: l.clock.worked.seconds})
	}
	if interrupted == nil {
		if err := l.completeRecord(rec, heldOut); err != nil {
			return err
		}
	}
	if chains != nil {
		chains.ResetPairs()
	}
	if interrupted != nil {
		return cmp.Or(l.Postpone(rec), interrupted)
	}
	return l.refuseHopeless()
}

// measureHeldOut calls HeldOut if it is due at the step. Early stopping must see every likelihood, so it is an error if the end of ctx has
// prevented one. Other faults are only reported.
func (l *Loop) measureHeldOut(ctx context.Context, step int) (runlog.Judgement, error) {
	due := progress.DueAt(l.Config, step, l.Steps)
	if l.HeldOut == nil || !due.Any() || due.Likelihood && step < l.Steps && l.early.skipsCheck(step) {
		return runlog.Judgement{}, nil
	}
	measuring := ctx
	if l.Postpone == nil {
		measuring = context.WithoutCancel(ctx)
	}
	heldOut, err := l.callHeldOut(measuring, due.Likelihood)
	if ctx.Err() != nil && due.Likelihood {
		return heldOut, cmp.Or(err, measuring.Err())
	}
	if err != nil && ctx.Err() == nil {
		l.tellAt(step, "held_out", fmt.Sprintf("held-out rows: %v", err), true)
	}
	return heldOut, nil
}

// completePostponed repeats the measurement that was interrupted, and ends its step, whose state is saved already.
func (l *Loop) completePostponed(ctx context.Context) error {
	if l.Postponed == nil {
		return nil
	}
	rec := *l.Postponed
	heldOut, interrupted := l.measureHeldOut(ctx, rec.Step)
	if interrupted != nil && l.Postpone != nil {
		return cmp.Or(l.Postpone(rec), interrupted)
	}
	if interrupted != nil {
		return interrupted
	}
	l.Postponed = nil
	if err := l.completeRecord(rec, heldOut); err != nil {
		return err
	}
	if err := l.refuseHopeless(); err != nil {
		return err
	}
	_, err := l.endStep(rec.Step)
	return err
}

// completeRecord adds the results of the held-out rows to a record, and passes it on.
func (l *Loop) completeRecord(rec runlog.Record, heldOut runlog.Judgement) error {
	rec.Values = append(rec.Values, heldOut.Values...)
	for _, note := range heldOut.Notes {
		l.tellAt(rec.Step, "held_out", note, true)
	}
	if note, changed := l.rate.See(rec); changed {
		l.tellAt(note.Step, note.Code, note.Text, false)
	}
	fresh := l.watch.See(&rec)
	return l.judge(rec, fresh)
}

// tell sends a line of text to people, and a note to programs.
func (l *Loop) tell(text string, n runlog.Note) {
	l.say(text)
	if l.Note != nil {
		l.Note(n)
	}
}

// tellAt reports something about a step.
func (l *Loop) tellAt(step int, code, text string, warning bool) {
	l.tell(fmt.Sprintf("step %d: %s", step, text), runlog.Note{Code: code, Step: step, Text: text, Warning: warning})
}

func (l *Loop) say(text string) {
	if l.Say != nil {
		l.Say(text)
	}
}
