package replica

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/support/messages"
	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// fakeCard is the card of a worker, on the clock of a test.
type fakeCard struct {
	*worker
	compiling runclock.Activity

	mu        sync.Mutex
	busyUntil time.Time
	err       error // of its programs
}

func newFakeCard(t *testing.T, id string, p *process) *fakeCard {
	c := &fakeCard{worker: &worker{self: id, status: new(Status), process: p}}
	run := func() error {
		c.mu.Lock()
		wait, err := time.Until(c.busyUntil), c.err
		c.mu.Unlock()
		pause(t.Context(), wait)
		return err
	}
	c.status.watches(&c.compiling)
	c.card = newCard("GPU "+id, run, run, c.status)
	p.enter(c.worker)
	t.Cleanup(c.card.close)
	return c
}

func (c *fakeCard) set(busy time.Duration, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.busyUntil, c.err = time.Now().Add(busy), err
}

// steps makes a command of one step, whose programs take some time.
func (c *fakeCard) steps(took time.Duration) {
	c.status.begins(Run)
	c.set(took, nil)
	time.Sleep(took)
	c.status.made(1, took)
	c.status.ends()
}

func TestAHungCardIsFoundWithinTwoMinutes(t *testing.T) {
	for _, waits := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			c := newFakeCard(t, "3", nil)
			c.steps(time.Second)
			c.status.begins(Run)
			if waits { // programs are asynchronous, so the replica of the card need not block
				c.status.owes(engine.Key{}, "0")
			}
			c.set(1000*time.Hour, nil)
			time.Sleep(2*time.Minute - 2*Lease - Heartbeat) // It must still tell the coordinators, and its siblings must leave.
			if what, ok := c.status.Live(); ok || !strings.HasPrefix(what, "GPU 3 hangs") {
				t.Errorf("%q, live %t, want that the card hangs", what, ok)
			}
			if err := c.close(); ExitCode(err) != 75 || !cardErrorOf(err).Hung {
				t.Errorf("it ends with %v, want a hung card and exit code 75", err)
			}
		})
	}
}

func TestLongHealthyStepsAreLeftAlone(t *testing.T) {
	for name, work := range map[string]func(c *fakeCard){
		"a first step":           func(c *fakeCard) { c.steps(9 * time.Minute) },
		"steps that always last": func(c *fakeCard) { c.steps(8 * time.Minute); c.steps(30 * time.Minute) },
		"a sudden long step":     func(c *fakeCard) { c.steps(time.Second); c.steps(time.Minute) },
		"a new program": func(c *fakeCard) {
			c.steps(time.Second)
			c.compiling.Begin()()
			c.steps(9 * time.Minute)
		},
		"more shards": func(c *fakeCard) {
			c.status.holds(1, false)
			c.steps(10 * time.Second)
			c.status.holds(32, false)
			c.steps(320 * time.Second)
		},
		"work on the host": func(c *fakeCard) {
			c.steps(time.Second)
			c.status.begins(Run)
			c.status.made(2, time.Second)
			time.Sleep(9 * time.Minute)
		},
		"held-out rows": func(c *fakeCard) {
			c.steps(time.Second)
			c.status.begins(Judge)
			c.set(9*time.Minute, nil)
			time.Sleep(9 * time.Minute)
		},
		"an evaluation": func(c *fakeCard) {
			c.steps(time.Second)
			c.status.holds(1, true)
			c.steps(time.Second)
			c.steps(9 * time.Minute)
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := newFakeCard(t, "0", nil)
				work(c)
				if what, ok := c.status.Live(); !ok {
					t.Error(what)
				}
			})
		})
	}
}

func TestAnErrorIsBlamedOnTheCardThatFailsItsTest(t *testing.T) {
	fault, full := errors.New("CUDA_ERROR_LAUNCH_FAILED"), errors.New("RESOURCE_EXHAUSTED: Out of memory")
	for name, c := range map[string]struct {
		err, ownTest, otherTest error
		culprit                 string
	}{
		"its own":            {fault, fault, nil, "0"},
		"the other":          {fault, nil, fault, "1"},
		"numbers":            {&engine.NonFiniteError{}, nil, fault, "1"},
		"none":               {fault, nil, nil, ""},
		"too little memory":  {full, full, full, ""},
		"a single ECC error": {errors.New("CUDA_ERROR_ECC_UNCORRECTABLE"), nil, nil, "0"},
	} {
		synctest.Test(t, func(t *testing.T) {
			p := &process{workers: map[workerKey]*worker{}}
			own, other := newFakeCard(t, "0", p), newFakeCard(t, "1", p)
			synctest.Wait()
			own.set(0, c.ownTest)
			other.set(0, c.otherTest)
			if f := own.explain(c.err); f.Lost != c.culprit || f.BadCard != (c.culprit != "") {
				t.Errorf("%s: %+v, want the culprit %q", name, f, c.culprit)
			}
		})
	}
}

// listening is a script that keeps the reports of replicas.
type listening struct {
	script
	reports []api.Preparing
}

func (l *listening) Prepare(_ context.Context, p api.Preparing) error {
	l.reports = append(l.reports, p)
	return nil
}

// A card that fails at work ends its process. One that fails when it is opened does not, or the process would never stay.
func TestPoolReportsABadCard(t *testing.T) {
	bad := &backend.CardError{Card: "GPU 1 of a", Hung: true, Err: errors.New("silent")}
	for code, why := range map[int]error{75: errBadCard, 0: ErrConfig} {
		synctest.Test(t, func(t *testing.T) {
			coordinators := &listening{script: script{answers: []answer{work("a"), done(0, "completed")}}}
			p := pool{ask: api.Ask{ID: "a-1", Card: bad.Card}, PoolOptions: PoolOptions{Options: Options{Log: discard}, Coordinators: coordinators, Experiment: "a"}}
			p.main = func(context.Context, Options) error { return fmt.Errorf("%w: %w", why, bad) }
			err := p.work(t.Context())
			p.sayWhy(t.Context(), err)
			want := api.Preparing{ID: "a-1", Experiment: "a", Failed: bad.Error(), Fault: api.CardHung, Card: bad.Card}
			if ExitCode(err) != code || len(coordinators.reports) != 1 || coordinators.reports[0] != want {
				t.Errorf("error %v after the reports %+v, want exit code %d after %+v", err, coordinators.reports, code, want)
			}
		})
	}
}

// Exit code 42 would fail the index of a Job.
func TestAnOnlyCardThatFailsAtTheStartIsABadCard(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		_, hung := openInTime("GPU 0", func() (*backend.Backend, error) {
			<-t.Context().Done()
			return nil, nil
		})
		for cause, code := range map[error]int{hung: 75, errors.New("CUDA_ERROR_ECC_UNCORRECTABLE"): 75, errors.New("CUDA_ERROR_UNKNOWN"): 75, errors.New("no plugin found"): 42} {
			err := Options{}.explainOpening(cause)
			bad := cardErrorOf(err)
			blamed := bad != nil && strings.Contains(bad.Error(), messages.BeforeWork)
			if ExitCode(err) != code || blamed != (code == 75) {
				t.Errorf("%v has exit code %d, want %d", err, ExitCode(err), code)
			}
		}
	})
}

func TestAReplicaEndsAlthoughItsCommandDoesNot(t *testing.T) {
	inPool := Options{backends: new(backendCache)}
	for name, c := range map[string]struct {
		options   Options
		signalled bool
		err, want error
		waits     time.Duration
	}{
		"its coordinator is gone": {Options{}, false, ErrTemporary, ErrTemporary, closeTimeout},
		"it is asked to end":      {inPool, true, ErrPreempted, ErrPreempted, closeTimeout},
		"it is stuck":             {inPool, false, stuckError("run"), errStuck, closeTimeout},
		"it would take more work": {inPool, false, nil, errStuck, patient + closeTimeout},
	} {
		synctest.Test(t, func(t *testing.T) {
			w := &worker{status: new(Status), last: &call{done: make(chan struct{})}}
			defer close(w.last.done)
			w.status.begins(Run)
			ctx, signal := context.WithCancel(t.Context())
			defer signal()
			if c.signalled {
				signal()
			}
			began := time.Now()
			closed, err := c.options.endWork(ctx, w, c.err)
			if closed || !errors.Is(err, c.want) || time.Since(began) != c.waits || messages.IsStuck(err.Error()) != (c.want == errStuck) {
				t.Errorf("%s: %v after %v, closed %t, want %v after %v", name, err, time.Since(began), closed, c.want, c.waits)
			}
		})
	}
}
