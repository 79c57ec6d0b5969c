package sweep

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// The remaining time of a sweep is estimated from its own trainings: first from the steps of the first one, then from finished ones.
func TestRemaining(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		first, second := &Trial{State: Waiting, Steps: 1000}, &Trial{State: Waiting, Steps: 500}
		p := &Plan{Trials: []*Trial{first, second}}
		remaining := func(parallel int, want time.Duration, known bool) {
			t.Helper()
			got, ok := p.Remaining(parallel, false)
			if off := got - want; ok != known || off.Abs() > time.Second {
				t.Errorf("%v, %v, want %v, %v", got, ok, want, known)
			}
		}
		remaining(1, 0, false)
		first.now = &progress{began: time.Now()}
		time.Sleep(10 * time.Second) // compiles
		p.note(first, runlog.Record{Step: 10})
		remaining(1, 0, false) // too early to tell
		time.Sleep(200 * time.Second)
		p.note(first, runlog.Record{Step: 110})
		remaining(1, time.Duration((890+500)*(2+0.02)*float64(time.Second)), true) // 2 s a step, and 20 s for programs
		remaining(2, time.Duration((890+500)*(1+0.01)*float64(time.Second)), true)

		first.State, first.Took, first.now = Finished, 3000, nil // others use the machine too
		remaining(1, 1500*time.Second, true)
	})
}
