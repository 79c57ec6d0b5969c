package training

import (
	"fmt"
	"math"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/training/display"
)

// timeLeft reports once, early in a training, how long it will take.
type timeLeft struct {
	from  int       // first step that is not measured: it compiles
	since time.Time // zero before it
	done  bool

	slowerFrom  int // see [experiment.Config.SlowerFrom]
	slower      float64
	mayEndEarly bool // by train.patience
}

// see is called for every step, and returns the message when the speed is known. Trainings of less than a minute have none.
func (f *timeLeft) see(step, total int, now time.Time) string {
	if f.done {
		return ""
	}
	if f.since.IsZero() {
		f.from, f.since = step, now
		return ""
	}
	made, took := step-f.from, now.Sub(f.since)
	if !paceKnown(made, took) {
		return ""
	}
	f.done = true
	steps := display.ProgressOptions{Total: total, SlowerFrom: f.slowerFrom, Slower: f.slower}.StepsLeft(step)
	left, each := time.Duration(float64(took)/float64(made)*steps), took.Seconds()/float64(made)
	if left < time.Minute {
		return ""
	}
	if steps > float64(total-step) {
		return fmt.Sprintf("%s at this pace: %d steps of score matching, %.2g s each, then %d with chains, about %.2g s each", Roughly(left), f.slowerFrom-step, each, total-f.slowerFrom, f.slower*each)
	}
	if f.mayEndEarly {
		return fmt.Sprintf("%s at this pace for the remaining %d steps, %.2g s each; early stopping may end the training much sooner", Roughly(left), total-step, each)
	}
	return fmt.Sprintf("%s at this pace: %d steps, %.2g s each", Roughly(left), total-step, each)
}

// paceKnown reports whether so many steps in such a time show the pace: many steps, or long ones.
func paceKnown(made int, took time.Duration) bool {
	return made >= 50 && took >= 3*time.Second || made >= 3 && took >= 15*time.Second
}

// Roughly writes a length of time as people say it: "about 3 h".
func Roughly(d time.Duration) string {
	switch {
	case d < time.Minute:
		return "less than a minute"
	case d < 90*time.Minute:
		return fmt.Sprintf("about %.0f min", math.Round(d.Minutes()))
	case d < 48*time.Hour:
		return fmt.Sprintf("about %.0f h", math.Round(d.Hours()))
	}
	return fmt.Sprintf("about %.0f days", math.Round(d.Hours()/24))
}
