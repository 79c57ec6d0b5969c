package replica

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/support/messages"
	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

const (
	// probeEvery is the pause between two requests for a card's completion.
	probeEvery = 2 * time.Second
	// probeTick is how often a card's silence is compared with its limit, which follows the work.
	probeTick = time.Second
)

// card watches the GPU of a replica. Programs run asynchronously, so the replica that blocks or gets an error need not be the one whose card
// is bad: each card is asked for its own completion. It is safe for concurrent use. A nil card stands for another device, and has no faults.
type card struct {
	name     string
	await    func() error // see [backend.Backend.Await]
	selfTest func() error
	status   *Status
	stop     func() // ends watch

	bad   chan struct{} // closed when why is set
	why   *backend.CardError
	found sync.Once

	mu     sync.Mutex // held during a test
	passed time.Time  // when the last successful self-test began
	closed bool
}

// watchCard watches the card of a backend until it is closed. device is its number in the process.
func watchCard(b *backend.Backend, device int, status *Status) *card {
	if b.Kind() != backend.CUDA {
		return nil
	}
	selfTest := func() error {
		_, err := backend.SelfTest(b)
		return err
	}
	return newCard(backend.CardName(device), b.Await, selfTest, status)
}

func newCard(name string, await, selfTest func() error, status *Status) *card {
	c := &card{name: name, await: await, selfTest: selfTest, status: status, bad: make(chan struct{})}
	ctx, cancel := context.WithCancel(context.Background())
	var watching sync.WaitGroup
	watching.Go(func() { c.watch(ctx) })
	c.stop = func() {
		cancel()
		watching.Wait()
	}
	status.change(func() { status.card = c })
	return c
}

func (c *card) watch(ctx context.Context) {
	for c.fault() == nil {
		c.mu.Lock()
		err := c.run(c.await)
		c.mu.Unlock()
		if err != nil && !outOfMemory(err) {
			c.retest(time.Now())
		}
		if !pause(ctx, probeEvery) {
			return
		}
	}
}

// run returns the result of a test. If the test takes longer than [Status.cardLimit], the card hangs, and that is the result. c.mu is held.
func (c *card) run(test func() error) error {
	if why := c.fault(); why != nil {
		return why
	}
	done := make(chan error, 1)
	go func() { done <- test() }()
	tick := time.NewTicker(probeTick)
	defer tick.Stop()
	since := runclock.Now()
	var before time.Duration
	for {
		select {
		case err := <-done:
			return err
		case <-tick.C:
		}
		limit := c.status.cardLimit()
		if limit < before { // work of unknown length has ended
			since = runclock.Now()
		}
		before = limit
		if runclock.Since(since) > limit {
			c.fail(true, fmt.Errorf("it has not finished its programs in %v", limit.Round(time.Second)))
			return c.fault()
		}
	}
}

// retest repeats the self-test after an error at some time, unless the card has passed it since.
func (c *card) retest(since time.Time) {
	if c == nil {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed || c.passed.After(since) {
		return
	}
	began := time.Now()
	if err := c.run(c.selfTest); err != nil && !outOfMemory(err) {
		c.fail(false, err)
		return
	}
	c.passed = began
}

// fail records the first fault of the card.
func (c *card) fail(hung bool, err error) {
	c.found.Do(func() {
		c.why = &backend.CardError{Card: c.name, Hung: hung, Err: err}
		close(c.bad)
	})
}

// failed returns a channel that is closed when the card has a fault.
func (c *card) failed() <-chan struct{} {
	if c == nil {
		return nil
	}
	return c.bad
}

// fault returns why the card is bad; nil while it is good.
func (c *card) fault() *backend.CardError {
	select {
	case <-c.failed():
		return c.why
	default:
		return nil
	}
}

// close waits for the running test, after which the backend may be closed unless there is a fault.
func (c *card) close() {
	if c == nil {
		return
	}
	c.stop()
	c.mu.Lock()
	defer c.mu.Unlock()
	c.closed = true
}

// outOfMemory reports whether XLA or CUDA has found no memory, which is the fault of the experiment and would happen on every card.
func outOfMemory(err error) bool {
	text := strings.ToLower(err.Error())
	return strings.Contains(text, "out of memory") || strings.Contains(text, "out_of_memory") || strings.Contains(text, "resource_exhausted")
}

// openInTime returns the result of open, or a [*backend.CardError] if the self-test in it does not end. card is the name of the GPU; with
// "" there is no limit.
func openInTime(card string, open func() (*backend.Backend, error)) (*backend.Backend, error) {
	if card == "" {
		return open()
	}
	var b *backend.Backend
	done := make(chan error, 1)
	go func() {
		var err error
		b, err = open()
		done <- err
	}()
	select {
	case err := <-done:
		return b, err
	case <-runclock.After(patient):
		return nil, &backend.CardError{Card: card, Hung: true, Err: fmt.Errorf("it has not finished its self-test in %v", patient)}
	}
}

// blamesCard reports whether the error of opening a backend comes from the card rather than from the installation, which all nodes share.
func blamesCard(text string) bool {
	signs := []string{"CUDA_ERROR_UNKNOWN", "CUDA_ERROR_DEVICE_UNAVAILABLE", "self-test on " + backend.CUDA + ": gradient off"}
	has := func(sign string) bool { return strings.Contains(text, sign) }
	return messages.BlamesHardware(text) || messages.BlamesProgram(text) || slices.ContainsFunc(signs, has)
}

// explainOpening returns the error of a replica of a pool that cannot open its backend. No experiment has run yet, so a card that fails now
// is bad for certain. If it is the only one of its process, the process ends as after a fault at work: the next one may get another card.
func (o Options) explainOpening(err error) error {
	bad := cardErrorOf(err)
	if bad == nil && blamesCard(err.Error()) {
		bad = &backend.CardError{Card: backend.CardName(o.Backend.Device), Err: err}
	}
	if bad == nil {
		return fmt.Errorf("%w: %w", ErrConfig, err)
	}
	bad = &backend.CardError{Card: bad.Card, Hung: bad.Hung, Err: fmt.Errorf("%s: %w", messages.BeforeWork, bad.Err)}
	if o.process == nil {
		return fmt.Errorf("%w; %w", bad, errBadCard)
	}
	return fmt.Errorf("%w: %w", ErrConfig, bad)
}

// explain returns the failure of a command. If the error may come from a GPU, it first repeats the self-test on the cards that the process
// uses for the experiment, since a copy carries an error from one to another.
func (w *worker) explain(err error) *Failure {
	failure := failureOf(err)
	if w.card == nil || failure.Lost != "" || failure.Aborted || failure.NoEnergy || errors.Is(err, backend.ErrAbandoned) {
		return failure
	}
	since, suspects := time.Now(), w.process.with(w)
	var tests sync.WaitGroup
	for _, suspect := range suspects {
		tests.Go(func() { suspect.card.retest(since) })
	}
	tests.Wait()
	for _, suspect := range suspects {
		if suspect.card.fault() != nil {
			return suspect.cardFailure()
		}
	}
	if messages.BlamesHardware(err.Error()) {
		w.card.fail(false, err)
		return w.cardFailure()
	}
	return failure
}

// cardFailure returns the failure of every command once the replica's card is bad.
func (w *worker) cardFailure() *Failure {
	return &Failure{Text: w.card.fault().Error(), Lost: w.self, BadCard: true}
}

// cardError returns the error with which a replica ends if its card is bad; else nil.
func (w *worker) cardError() error {
	if why := w.card.fault(); why != nil {
		return fmt.Errorf("%w; %w", why, errBadCard)
	}
	return nil
}

// cardErrorOf returns the fault of a card within an error; nil if there is none.
func cardErrorOf(err error) *backend.CardError {
	bad, _ := errors.AsType[*backend.CardError](err)
	return bad
}
