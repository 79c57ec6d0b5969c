package remote

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// Watcher follows any number of jobs through one stream, and outlasts the absence of the coordinators. It is safe for concurrent use.
// Close it.
type Watcher struct {
	client *api.Client
	outage func(error) bool
	life   context.Context // its cause is why the watcher has given up
	giveUp context.CancelCauseFunc
	stream sync.WaitGroup

	mu   sync.Mutex
	jobs map[string]*Tracked
}

// retryPause is the time between two calls that have each used up the client's patience.
const retryPause = 500 * time.Millisecond

// NewWatcher starts to watch. outage gets each error for which the client's patience did not suffice, and reports whether to go on waiting.
func NewWatcher(c *api.Client, outage func(error) bool) *Watcher {
	w := &Watcher{client: c, outage: outage, jobs: map[string]*Tracked{}}
	w.life, w.giveUp = context.WithCancelCause(context.Background())
	w.stream.Go(func() { w.giveUp(w.Retry(w.life, w.read)) })
	return w
}

// Close ends the stream.
func (w *Watcher) Close() {
	w.giveUp(nil)
	w.stream.Wait()
}

// Retry calls do until it returns nil or an error that is not [api.IsTransient]. It returns the cause if ctx ends, or the watcher gives up.
func (w *Watcher) Retry(ctx context.Context, do func(context.Context) error) error {
	for w.life.Err() == nil {
		err := do(ctx)
		switch {
		case err != nil && ctx.Err() != nil:
			return context.Cause(ctx)
		case !api.IsTransient(err):
			return err
		case !w.outage(err):
			w.giveUp(err)
		}
		select {
		case <-ctx.Done():
		case <-w.life.Done():
		case <-time.After(retryPause):
		}
	}
	return context.Cause(w.life)
}

// read passes the changes of the stream to the tracked jobs. It always ends with an error.
func (w *Watcher) read(ctx context.Context) error {
	for change, err := range w.client.Watch(ctx, 0) {
		if err == nil {
			err = w.take(change)
		}
		if err != nil {
			return err
		}
	}
	return api.Errorf(api.Unavailable, "the coordinators have ended the stream of changes")
}

func (w *Watcher) take(change api.Change) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	switch change.Kind {
	case api.KindInventory:
		inventory, err := change.Inventory()
		if err != nil {
			return err
		}
		exists := map[string]bool{}
		for _, ref := range inventory.Experiments {
			exists[ref.UID] = true
		}
		for _, t := range w.jobs {
			if !exists[t.last.UID] {
				t.tell(api.Experiment{})
			}
		}
	case api.KindExperiment:
		exp, err := change.Experiment()
		if err != nil {
			return err
		}
		if t := w.jobs[exp.Name]; t != nil && change.Deleted {
			t.tell(api.Experiment{})
		} else if t != nil {
			t.tell(exp)
		}
	}
	return nil
}

// Tracked is a job that a [Watcher] follows.
type Tracked struct {
	watcher *Watcher
	name    string
	changed chan struct{}
	last    api.Experiment // from the stream, or as Wait got it; zero if it seems not to exist. The watcher's mutex guards it.
}

// Track begins to follow the job of a name. Call it before the job is submitted or read, so that no later change is missed.
func (w *Watcher) Track(name string) *Tracked {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.jobs[name] = &Tracked{watcher: w, name: name, changed: make(chan struct{}, 1)}
	return w.jobs[name]
}

func (t *Tracked) tell(exp api.Experiment) {
	t.last = exp
	select {
	case t.changed <- struct{}{}:
	default:
	}
}

// Wait returns the first state of the job, from exp on, that is as wanted. After a deletion the error is api.NotFound.
func (t *Tracked) Wait(ctx context.Context, exp api.Experiment, wanted func(api.Experiment) bool) (api.Experiment, error) {
	w := t.watcher
	w.mu.Lock()
	if len(t.changed) == 0 {
		t.last = exp // for the next inventory
	}
	w.mu.Unlock()
	for !wanted(exp) {
		select {
		case <-ctx.Done():
			return exp, context.Cause(ctx)
		case <-w.life.Done():
			return exp, context.Cause(w.life)
		case <-t.changed:
		}
		w.mu.Lock()
		now := t.last
		w.mu.Unlock()
		if now.UID != exp.UID { // The stream may come from a follower that lags, so the leader decides.
			err := w.Retry(ctx, func(ctx context.Context) (err error) {
				now, err = w.client.Experiment(ctx, t.name)
				return err
			})
			if refused, is := errors.AsType[*api.Error](err); is && refused.Code == api.NotFound || err == nil && now.UID != exp.UID {
				err = api.Errorf(api.NotFound, "experiment %s: it was deleted", t.name)
			}
			if err != nil {
				return exp, err
			}
		}
		if now.Version > exp.Version {
			exp = now
		}
	}
	return exp, nil
}
