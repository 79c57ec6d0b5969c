package training

import (
	"errors"
	"fmt"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
	"github.com/kelvin-ebm/kelvin/internal/training/display"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// This file ends a training by train.max_time; internal/training/DESIGN.md has the reasons.

const (
	// cooldownShare is the part of the training in which the rate falls.
	cooldownShare = 0.3
	// The pace is measured over the last paceMarks marks, of which the whole time has marksOfLimit.
	paceMarks, marksOfLimit = 5, 20
	// stalledAfter is the multiple of the step of the last improvement from which validation has stalled. Equal gains take ever more steps,
	// so a fixed number of checks would end every long training.
	stalledAfter = 3
)

// workMark is the seconds that a training has worked up to a step.
type workMark struct {
	step    int
	seconds float64
}

// workClock measures the work of a training. A step that has compiled, waited for replicas or repeated others counts like a usual one.
type workClock struct {
	limit      float64 // train.max_time
	worked     workMark
	marks      []workMark // the oldest first
	last       time.Time  // when the step of worked ended; zero before the first step of this start
	generation int        // of the replicas at that time
}

// newWorkClock returns a clock that continues at a step, after the given records.
func newWorkClock(limit float64, before []runlog.Record, step int) workClock {
	c := workClock{limit: limit}
	for _, rec := range before {
		seconds, timed := rec.Number(progress.WorkedKey)
		if !timed {
			seconds = rec.Seconds
		}
		c.advance(rec.Step, seconds)
	}
	c.advance(step, c.worked.seconds+float64(step-c.worked.step)*c.pace())
	return c
}

func (c *workClock) advance(step int, seconds float64) {
	c.worked = workMark{step, seconds}
	if n := len(c.marks); n == 0 || seconds-c.marks[n-1].seconds >= c.limit/marksOfLimit {
		c.marks = append(c.marks[max(0, n+1-paceMarks):], c.worked)
	}
}

// countStep adds the time since the previous step.
func (c *workClock) countStep(step, generation int, now time.Time) {
	took := now.Sub(c.last).Seconds()
	if c.last.IsZero() || generation != c.generation {
		took = c.pace()
	}
	c.last = now
	c.generation = generation
	c.advance(step, c.worked.seconds+took)
}

// pace returns the recent seconds of a step, with its share of checks and checkpoints; 0 if that is not known yet.
func (c *workClock) pace() float64 {
	if len(c.marks) == 0 || c.marks[0].step >= c.worked.step {
		return 0
	}
	return (c.worked.seconds - c.marks[0].seconds) / float64(c.worked.step-c.marks[0].step)
}

// countWork tells the clock of a step that has been made.
func (l *Loop) countWork(step int) {
	generation := 0
	if fleet, replicated := l.Learner.(interface{ Generations() int }); replicated {
		generation = fleet.Generations()
	}
	now := runclock.Now
	if l.Now != nil {
		now = l.Now
	}
	l.clock.countStep(step, generation, now())
}

// awaitsCooldown reports whether the clock has still to decide the last step.
func (l *Loop) awaitsCooldown() bool {
	return l.Config.Train.MaxTime > 0 && len(l.Config.Optimizer.Cooldown) == 0
}

// ExpectedSteps returns the step at which the training will end: Steps, or an estimate while train.max_time has still to decide it.
func (l *Loop) ExpectedSteps() int {
	if !l.awaitsCooldown() || l.clock.pace() <= 0 {
		return l.Steps
	}
	step := l.clock.worked.step
	affordable := (l.clock.limit - l.clock.worked.seconds) / l.clock.pace()
	work := display.ProgressOptions{Total: l.Steps}
	work.SlowerFrom, work.Slower = l.Config.SlowerFrom()
	if affordable >= work.StepsLeft(step) {
		return l.Steps
	}
	if step < work.SlowerFrom { // The chains will begin with the cooldown.
		affordable /= work.Slower
	}
	return min(l.Steps, step+max(1, int(affordable)))
}

// beginCooldownIfDue chooses the last step if most of the time is used, or if validation has stalled.
func (l *Loop) beginCooldownIfDue() error {
	if !l.awaitsCooldown() || !progress.Settled(l.Learner) {
		return nil
	}
	if l.BeginCooldown == nil {
		return errors.New("train.max_time: the loop has no hook BeginCooldown: set it, or use train.steps")
	}
	step, last := l.Learner.Step(), l.ExpectedSteps()
	var why string
	switch {
	case l.Config.Train.OnlyTimed() && l.early.over() && step >= stalledAfter*l.early.lastGain():
		last = min(last, int(float64(step)/(1-cooldownShare))+1)
		why = fmt.Sprintf("the %s of held-out rows has not improved since step %d", l.early.nameFigure(), l.early.lastGain())
	case l.clock.worked.seconds >= (1-cooldownShare)*l.clock.limit && last < l.Steps:
		why = fmt.Sprintf("%.0f %% of train.max_time are used", 100*l.clock.worked.seconds/l.clock.limit)
	default:
		return nil
	}
	span := []int{step, last}
	if err := l.BeginCooldown(span); err != nil {
		return err
	}
	l.Steps = last
	l.tellAt(step, "cooldown", fmt.Sprintf("%s, so the learning rate now falls to 0 and the training ends at step %d", why, last), false)
	return nil
}
