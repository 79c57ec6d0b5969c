package server

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
)

const (
	// expireEvery is the time between two searches for experiments that must be deleted.
	expireEvery = time.Minute
	// warning is how long before its deletion an experiment gets an event about it. It is never less, even if the clock jumps ahead.
	warning = 24 * time.Hour
)

// expireEvent is the kind of events that announce a deletion.
const expireEvent = "expires"

// expiry returns when an experiment will be deleted automatically; false if it will not. Experiments that can continue are kept.
func (s *Server) expiry(e *ledger.Experiment) (at time.Time, expires bool) {
	keep := cmp.Or(e.Terms.Keep, s.keepEnded)
	ended, over := e.Ended()
	if !over || keep == 0 || e.Phase == ledger.Inconsistent || e.Phase == ledger.Degraded {
		return at, false
	}
	return ended.Add(keep), true
}

// dropEnded announces coming deletions, and deletes experiments that were announced early enough. Their data files are deleted a day later,
// unless another experiment needs them.
func (s *Server) dropEnded(ctx context.Context, now time.Time) error {
	var all []ledger.Experiment
	_, _, err := s.node.View(ctx, consensus.Leader, func(st *ledger.State) {
		for e := range st.All() {
			if _, expires := s.expiry(e); expires {
				copied, _ := st.ByID(e.ID) // it is there
				all = append(all, copied)
			}
		}
	})
	if err != nil {
		return err
	}
	var errs []error
	for i := range all {
		e := &all[i]
		at, _ := s.expiry(e)
		ended, _ := e.Ended()
		before := min(warning, at.Sub(ended)/2)
		if now.Before(at.Add(-before)) {
			continue
		}
		text := fmt.Sprintf("it will be deleted at %s, with its checkpoints", at.UTC().Format("2006-01-02 15:04 UTC"))
		said, noted := e.Noted(expireEvent)
		switch {
		case !noted || said.Text != text:
			errs = append(errs, s.lead(ctx, e.ID, ledger.ExpNote{Kind: expireEvent, Text: text}))
		case !now.Before(at) && !now.Before(said.At.Add(before)):
			err := s.lead(ctx, e.ID, ledger.ExpDelete{Version: e.Version})
			if errs = append(errs, err); err == nil {
				s.tell(deed{Action: "experiment.delete", Object: e.Name, Outcome: "done", Details: map[string]any{"uid": e.ID.String(), "ended": ended}})
				s.log.Info("deleted, since it ended long ago", "experiment", e.Name, "phase", e.Phase, "ended", ended)
			}
		}
	}
	return errors.Join(errs...)
}

// lead commits a command of the leader itself.
func (s *Server) lead(ctx context.Context, exp ledger.ID, cmd ledger.Command) error {
	out, err := s.node.Apply(ctx, exp, cmd)
	return errors.Join(err, out.Err)
}
