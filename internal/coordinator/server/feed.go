package server

import (
	"context"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
)

// feed reads the state once for all clients that watch it. It is safe for concurrent use.
type feed struct {
	node Ledger

	mu      sync.Mutex
	last    *look
	changed <-chan struct{} // closed when last is no longer the newest
}

// look is the state at an index of the log. It must not be changed.
type look struct {
	index       uint64
	experiments []ledger.Experiment
	nodes       []ledger.Node
}

// lookPause is the shortest time between two reads of the state, so that clients get several quick changes together.
const lookPause = 20 * time.Millisecond

// look returns the state, and a channel that is closed when there is a newer one. With a name, it has only that experiment.
func (f *feed) look(ctx context.Context, only string) (*look, <-chan struct{}, error) {
	if only != "" {
		return f.read(ctx, func(st *ledger.State, into *look) {
			if e, ok := st.Experiment(only); ok {
				into.experiments = []ledger.Experiment{e}
			}
		})
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.last != nil {
		select {
		case <-f.changed:
		default:
			return f.last, f.changed, nil
		}
	}
	next, changed, err := f.read(ctx, func(st *ledger.State, into *look) { into.experiments, into.nodes = st.Experiments(), st.Nodes() })
	if err != nil {
		return nil, nil, err
	}
	f.last, f.changed = next, changed
	return next, changed, nil
}

// read makes a new look, which take fills.
func (f *feed) read(ctx context.Context, take func(st *ledger.State, into *look)) (next *look, changed <-chan struct{}, err error) {
	changed = f.node.Changed() // first, so that no change is missed
	next = &look{}
	next.index, _, err = f.node.View(ctx, consensus.Stale, func(st *ledger.State) { take(st, next) })
	return next, changed, err
}
