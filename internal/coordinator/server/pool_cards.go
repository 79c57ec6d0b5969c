package server

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/support/messages"
	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// This file keeps work from cards that were broken or hung, also after their process has started again: a card may pass its self-test and
// still fail in the next step. The quarantine ends by itself, since a card may have been reset. Until a fault is known to be the card's, it
// keeps only the experiment away under which it happened; pool_blame.go decides whose it is.

const (
	// A quarantine lasts firstQuarantine, and twice as long after each further fault, up to longestQuarantine. A card that has had no fault
	// for longestQuarantine after that is forgotten.
	firstQuarantine   = 15 * time.Minute
	longestQuarantine = 24 * time.Hour
	// maxFaults is the number of faults that are remembered for each replica.
	maxFaults = 64

	cardKind = "card" // of the event about a bad card
)

// faultCause is what the report of a fault says about its cause.
type faultCause int

const (
	unknownCause  faultCause = iota // The card hangs, or has failed its self-test at work.
	hardwareCause                   // It has an uncorrectable error, or has failed before any work.
	programCause                    // A kernel has raised an exception.
	stuckCause                      // A command does not end, although no card hangs.
)

func classifyFault(r api.Preparing) faultCause {
	switch {
	case r.Fault == "":
		return stuckCause
	case messages.BlamesHardware(r.Failed), strings.Contains(r.Failed, messages.BeforeWork):
		return hardwareCause
	case messages.BlamesProgram(r.Failed):
		return programCause
	}
	return unknownCause
}

// deviceFault is a fault on the device of a replica.
type deviceFault struct {
	api.Preparing // the report
	cause         faultCause
	exp           ledger.ID
	index         uint64    // of the log at the report
	assigned      time.Time // when the replica got the experiment; zero if that is not known
	at            time.Time
	lasts         time.Duration
	overcome      bool // The experiment has made progress since.
	ofCard        bool // The card is to blame, and gets no work at all.
}

func (f *deviceFault) until() time.Time { return f.at.Add(f.lasts) }

// suspectsCard reports whether the card may be the cause, so that operators should see it.
func (f *deviceFault) suspectsCard() bool { return f.cause == hardwareCause || f.cause == unknownCause }

// message says what has happened, and what follows from it.
func (f *deviceFault) message() string {
	text := fmt.Sprintf("%s; it gets no work until %s", f.Failed, f.until().UTC().Format("2006-01-02 15:04:05 MST"))
	if !f.ofCard {
		text += fmt.Sprintf(" from experiment %s, which may be the cause", f.Experiment)
	}
	return text
}

// cardFails records a fault on the device of a replica, and adds an event to the experiment for which it worked.
func (s *Scheduler) cardFails(ctx context.Context, r api.Preparing, exp ledger.ID) error {
	index, _, err := s.ledger.View(ctx, consensus.Stale, func(*ledger.State) {})
	if err != nil {
		return err
	}
	fault, err := s.pool.quarantine(r, exp, index)
	if err != nil {
		return err
	}
	text := fmt.Sprintf("replica %s: %s", r.ID, fault.message())
	s.log.Warn("a device has failed", "replica", r.ID, "card", r.Card, "fault", r.Fault, "experiment", r.Experiment, "error", r.Failed, "until", fault.until())
	out, err := s.ledger.Apply(ctx, exp, ledger.ExpNote{Kind: cardKind, Text: ledger.Clip(text)})
	if err = errors.Join(err, out.Err); err != nil { // the replica must not report it again, which would count as another fault
		s.log.Warn("an event is lost", "kind", cardKind, "text", text, "error", err)
	}
	return nil
}

// quarantine records a fault that was reported at an index of the log, and returns a copy.
func (p *pool) quarantine(r api.Preparing, exp ledger.ID, index uint64) (deviceFault, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.over == nil {
		return deviceFault{}, errNotHere
	}
	fault := &deviceFault{Preparing: r, cause: classifyFault(r), exp: exp, index: index, at: time.Now(), lasts: firstQuarantine}
	fault.ofCard = fault.cause == hardwareCause
	// The replica may have lost its lease already, and with it its place among the members.
	if m := p.members[r.ID]; m != nil && m.Incarnation == r.Incarnation {
		fault.assigned = runclock.SystemTime(m.given)
	}
	for _, before := range p.faults[r.ID] {
		if before.Card == r.Card && (before.ofCard || before.exp == exp) {
			fault.lasts = max(fault.lasts, min(2*before.lasts, longestQuarantine))
		}
	}
	p.dropFaults(func(f *deviceFault) bool {
		explained := fault.ofCard && f.ID == r.ID && f.Card == r.Card
		return explained || time.Since(f.until()) > longestQuarantine
	})
	if earlier := p.faults[r.ID]; earlier != nil || len(p.faults) < maxFailures {
		p.faults[r.ID] = append(earlier[max(0, len(earlier)+1-maxFaults):], fault)
	}
	p.forget(r)
	p.tell()
	return *fault, nil
}

// dropFaults forgets the selected faults. The caller holds mu.
func (p *pool) dropFaults(drop func(*deviceFault) bool) {
	for id, faults := range p.faults {
		p.faults[id] = slices.DeleteFunc(faults, drop)
	}
	maps.DeleteFunc(p.faults, func(_ string, faults []*deviceFault) bool { return len(faults) == 0 })
}

// activeFaults returns the faults that keep work from a replica, the oldest first. One that has come back with another card, as a pod on
// another node, has none. The caller holds mu.
func (p *pool) activeFaults(id string) (active []*deviceFault) {
	m := p.members[id]
	for _, f := range p.faults[id] {
		replaced := m != nil && m.Card != "" && f.Card != "" && m.Card != f.Card
		if !replaced && time.Now().Before(f.until()) {
			active = append(active, f)
		}
	}
	return active
}

// findCardFault returns the latest active fault for which a replica's card is suspected; nil if there is none. The caller holds mu.
func (p *pool) findCardFault(id string) *deviceFault {
	for _, f := range slices.Backward(p.activeFaults(id)) {
		if f.suspectsCard() {
			return f
		}
	}
	return nil
}

// restrict keeps the work from a replica that the fault forbids.
func (f *deviceFault) restrict(h *idleReplica) {
	if f.ofCard {
		h.badCard = f.message()
	} else {
		h.avoid(f.exp, f.message())
	}
}
