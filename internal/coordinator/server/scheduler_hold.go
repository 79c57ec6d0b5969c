package server

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/support/messages"
)

// This file holds experiments that keep losing their replicas without progress, such as those for which a replica has too little memory.
// A hold is a pause with a reason. The leader decides it from the events and proposes commands that earlier versions know, so it needs no
// feature level, and any coordinator can resume the experiment.

const (
	// maxLossRounds is the number of rounds of losses without a checkpoint at which an experiment is held. A round begins with the loss of
	// a replica that came after the first loss of the round before, so replicas that fail together, or one after another, are one round.
	maxLossRounds = 5
	// maxLostFleets is how often an experiment may lose as many replicas as it wants without a checkpoint. This ends crash loops that are
	// faster than the detection of a loss, whose rounds overlap.
	maxLostFleets = 2

	heldKind     = "held"     // of the event with the reason of a hold
	noLeaseKind  = "no-lease" // of the event for a replica that was lost between its assignment and its lease
	messagesKind = "messages" // of the event for an outage of the message server
)

// replicaLoss is a lost replica of an experiment.
type replicaLoss struct {
	replica     string
	began, lost uint64 // log indices of its lease or assignment, and of its loss
}

// lossOf reads the event of a loss; false for events of other kinds.
func lossOf(event ledger.Event) (replicaLoss, bool) {
	if event.Kind != "lost" && event.Kind != noLeaseKind {
		return replicaLoss{}, false
	}
	replica, began, ok := messages.ParseReplica(event.Text)
	return replicaLoss{replica, began, event.Index}, ok
}

// recentLosses returns the losses, oldest first, since the last progress, change by a user or outage of the message server. It leaves out
// replicas that began before the index since, see [leadership.blamesSince]: a change of the leader can cost leases too. reason is that
// of a hold in this time; "" if there is none.
func recentLosses(e *ledger.Experiment, since uint64) (losses []replicaLoss, reason string) {
	progress := findProgress(e)
	for _, event := range slices.Backward(e.Events) {
		if event.Index <= progress || event.Kind == "set" || isResumeWithChange(event) || event.Kind == messagesKind {
			break
		}
		if event.Kind == heldKind {
			return nil, event.Text
		}
		if l, is := lossOf(event); is && l.began >= since {
			losses = append(losses, l)
		}
	}
	slices.Reverse(losses)
	return losses, ""
}

// countRounds returns the number of rounds of some losses, see maxLossRounds.
func countRounds(losses []replicaLoss) (rounds int) {
	var roundBegan uint64
	for _, l := range losses {
		if l.began >= roundBegan {
			rounds++
			roundBegan = l.lost
		}
	}
	return rounds
}

// tooManyLosses reports whether losses without progress hold an experiment that wants so many replicas.
func tooManyLosses(losses []replicaLoss, wanted int) bool {
	return countRounds(losses) >= maxLossRounds || len(losses) >= maxLossRounds && len(losses) > maxLostFleets*wanted
}

// separateCrashing gives the cards of a process to only one of the experiments that keep losing replicas. One that crashes the process takes
// the replicas of its neighbours along, and they would be held for it. They are separated in the last round before that can happen.
// It also keeps all replicas from the experiments that stand aside.
func (l *leadership) separateCrashing(exps []ledger.Experiment, replicas []idleReplica) {
	l.avoidAside(replicas)
	var crashing []*contender
	for i := range exps {
		e := &exps[i]
		if losses, _ := recentLosses(e, l.blamesSince(e)); admitted(e) && countRounds(losses) >= maxLostFleets {
			crashing = append(crashing, &contender{Experiment: *e, uid: e.ID.String()})
		}
	}
	users := map[string]*contender{} // by process: the experiment that works there, or else the oldest that wants to
	for _, c := range crashing {
		for _, h := range replicas {
			if h.at == c.ID {
				c.has++
				users[h.process] = c
			}
		}
	}
	for _, c := range crashing {
		for i := range replicas {
			h := &replicas[i]
			switch user := users[h.process]; {
			case h.process == "" || h.at != ledger.ID{} || !c.suits(h) || user == c:
			case user != nil:
				h.avoid(c.ID, fmt.Sprintf("its process is kept for experiment %s, until it is known which of the two crashes it", user.Name))
			case c.has < c.wanted():
				users[h.process] = c
			}
		}
	}
}

// explainHold returns why an experiment is held, and how to continue. It names the last loss, since the ledger drops an event that equals
// the one before.
func explainHold(e *ledger.Experiment, losses []replicaLoss) string {
	last := losses[len(losses)-1]
	return fmt.Sprintf("it has lost %d replicas without progress since %s, last %s (log index %d): look in their logs for the cause, "+
		"such as too little memory, then `coordinator resume %s`", len(losses), describeProgress(e), last.replica, last.lost, e.Name)
}

// holdMessage returns the message of a paused experiment that was held and has not been resumed; otherwise "".
func holdMessage(e *ledger.Experiment) string {
	for _, event := range slices.Backward(e.Events) {
		switch {
		case event.Kind == heldKind:
			return messages.Held.With(event.Text)
		case event.Kind == "set" && messages.HasChange(event.Text, messages.Desired(ledger.Run)), isResumeWithChange(event):
			return ""
		}
	}
	return ""
}

// isHeld reports whether an experiment is paused because of its losses or errors, and no user has resumed or cancelled it.
func isHeld(e *ledger.Experiment) bool {
	return e.Phase == ledger.Paused && e.Desired == ledger.Pause && messages.Held.Begins(e.Message)
}

// hold pauses an experiment that has lost too many replicas or fails on every card, also in e. The reason is written first,
// so that the next leader can finish.
func (l *leadership) hold(ctx context.Context, e *ledger.Experiment) error {
	if isHeld(e) {
		return l.announceHold(ctx, e)
	}
	if e.Desired != ledger.Run || e.Phase.Final() {
		return nil
	}
	losses, reason := recentLosses(e, l.blamesSince(e))
	if reason == "" {
		reason = l.pool.judgeFaults(e)
		if reason == "" && tooManyLosses(losses, int(e.Wanted())) {
			reason = explainHold(e, losses)
		}
		if reason == "" {
			return nil
		}
		if done, err := l.note(ctx, e, heldKind, reason); !done {
			return err
		}
	}
	done, err := l.apply(ctx, e, ledger.ExpSet{Desired: ledger.Pause})
	if done {
		e.Desired = ledger.Pause
		l.log.Warn("an experiment is held", "experiment", e.Name, "why", reason)
	}
	return err
}

// announceHold notifies the webhooks of a hold, once.
func (l *leadership) announceHold(ctx context.Context, e *ledger.Experiment) error {
	for _, event := range slices.Backward(e.Events) {
		if event.Kind == ledger.WaitsEvent {
			return nil
		}
		if event.Kind == heldKind {
			break
		}
	}
	_, err := l.note(ctx, e, ledger.WaitsEvent, e.Message)
	return err
}

// recordEarlyLosses adds an event for each replica that was lost before it had a lease, as when it ran out of memory while it read the
// data. It advances c.index to the last of them.
func (l *leadership) recordEarlyLosses(ctx context.Context, c *cluster) error {
	for _, early := range l.pool.takeEarlyLosses() {
		i := slices.IndexFunc(c.exps, func(e ledger.Experiment) bool { return e.ID == early.exp })
		if i < 0 || !admitted(&c.exps[i]) {
			continue
		}
		text := messages.LostWithoutLease(early.replica, early.assigned)
		if _, err := l.note(ctx, &c.exps[i], noLeaseKind, text); err != nil {
			return err
		}
		index, _, err := l.ledger.View(ctx, consensus.Stale, func(*ledger.State) {})
		if err != nil {
			return err
		}
		c.index = index
	}
	return nil
}

// note adds an event, unless some coordinators are too old for that.
func (l *leadership) note(ctx context.Context, e *ledger.Experiment, kind, text string) (done bool, err error) {
	done, err = l.apply(ctx, e, ledger.ExpNote{Kind: kind, Text: ledger.Clip(text)})
	if errors.Is(err, ledger.ErrUnsupported) {
		return false, nil
	}
	return done, err
}
