package sweep

import (
	"time"

	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// progress is the progress of a running training.
type progress struct {
	began, first time.Time // when it started, and when its first record arrived, after compiling
	from, at     int       // steps of the first record and of the last one
}

// note records the progress of a running training.
func (p *Plan) note(t *Trial, rec runlog.Record) {
	p.clock.Lock()
	defer p.clock.Unlock()
	if t.now == nil {
		return
	}
	if t.now.first.IsZero() {
		t.now.first, t.now.from = time.Now(), rec.Step
	}
	t.now.at = rec.Step
}

// perStep is the time per step of a training, including compiling, pictures and evaluation. ok is false while it is not known.
func (t *Trial) perStep() (seconds float64, ok bool) {
	switch {
	case t.Steps == 0:
		return 0, false
	case t.State == Finished:
		return t.Took / float64(t.Steps), t.Took > 0
	case t.now == nil || t.now.at-t.now.from < t.Steps/20:
		return 0, false
	}
	before := t.now.first.Sub(t.now.began).Seconds()
	each := time.Since(t.now.first).Seconds() / float64(t.now.at-t.now.from)
	return each + 2*before/float64(t.Steps), true // the evaluation compiles its own programs
}

// Remaining estimates the time for the remaining trainings from those that this sweep has finished, or else from the running ones, since
// only these show how busy the machine is. ok is false while there is no estimate.
func (p *Plan) Remaining(parallel int, stopEarly bool) (d time.Duration, ok bool) {
	p.clock.Lock()
	defer p.clock.Unlock()
	for _, finished := range []bool{true, false} {
		seconds, known := 0.0, 0
		for _, t := range p.Trials {
			if each, ok := t.perStep(); ok && (t.State == Finished) == finished {
				seconds += each
				known++
			}
		}
		if known == 0 {
			continue
		}
		steps := 0
		for _, t := range p.Left(stopEarly) {
			steps += t.Steps
			if t.now != nil {
				steps -= min(t.now.at, t.Steps)
			}
		}
		return time.Duration(seconds / float64(known) * float64(steps) / float64(max(1, parallel)) * float64(time.Second)), true
	}
	return 0, false
}
