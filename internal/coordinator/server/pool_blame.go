package server

import (
	"fmt"
	"slices"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
)

// This file decides whether a fault is that of a card or of the experiment that ran on it. The replica cannot: after an illegal address a
// healthy card fails every test of that process, and a program that never ends looks like a card that hangs. So the experiment's next
// attempt decides. If it makes progress, the card was the cause. If it fails again, the experiment is held and the cards are free.

// oneIncident is the time within which the processes of a machine report a fault that has hit them all, such as that of their driver.
const oneIncident = 30 * time.Second

// repeats reports whether a fault has happened in another attempt than an earlier one.
func (f *deviceFault) repeats(first *deviceFault) bool {
	if f.Incarnation == first.Incarnation {
		return false
	}
	// A replacement is assigned when the lease ends, which is a moment before the report.
	replacement := f.assigned.After(first.at.Add(-between))
	return replacement || f.cause == programCause || f.at.Sub(first.at) > oneIncident
}

// suspectExperiment reports whether some faults of an experiment are more than what a single bad card explains.
func suspectExperiment(faults []*deviceFault) bool {
	return slices.ContainsFunc(faults, func(f *deviceFault) bool {
		return !f.suspectsCard() || f.ID != faults[0].ID || f.Card != faults[0].Card
	})
}

// listFaults returns the faults that an experiment may have caused, the oldest first. The caller holds mu.
func (p *pool) listFaults(exp ledger.ID) (faults []*deviceFault) {
	for _, ofReplica := range p.faults {
		for _, f := range ofReplica {
			if f.exp == exp && f.cause != hardwareCause {
				faults = append(faults, f)
			}
		}
	}
	slices.SortFunc(faults, func(a, b *deviceFault) int { return a.at.Compare(b.at) })
	return faults
}

// judgeFaults blames the cards for the faults after which an experiment has made progress. It returns why the experiment must be held for
// the others; "" if it need not.
func (p *pool) judgeFaults(e *ledger.Experiment) (reason string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	faults := p.listFaults(e.ID)
	var open []*deviceFault
	for _, f := range faults {
		switch {
		case f.overcome:
		case f.index < findProgress(e):
			f.overcome = true
			// An experiment that hangs now and then must not put one card after another into quarantine.
			again := slices.ContainsFunc(faults, func(other *deviceFault) bool {
				return other.ofCard && f.repeats(other) && f.at.Before(other.until())
			})
			f.ofCard = f.suspectsCard() && !again
		default:
			open = append(open, f)
		}
	}
	i := slices.IndexFunc(open, func(f *deviceFault) bool { return f.repeats(open[0]) })
	if i < 0 || !suspectExperiment(open) {
		return ""
	}
	return fmt.Sprintf("it has failed on replica %s and again on %s without progress (log index %d), so their devices are not blamed: "+
		"correct the experiment, or `coordinator resume %s`; the last report was: %s", open[0].ID, open[i].ID, open[i].index, e.Name, open[i].Failed)
}

// releaseCards forgets the undecided faults of experiments that no longer run, and all that a held one may have caused.
func (p *pool) releaseCards(exps []ledger.Experiment) {
	runs := map[ledger.ID]bool{}
	held := map[ledger.ID]bool{}
	for i := range exps {
		e := &exps[i]
		runs[e.ID] = e.Desired == ledger.Run && !e.Phase.Final()
		held[e.ID] = e.Desired == ledger.Pause && holdMessage(e) != ""
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.dropFaults(func(f *deviceFault) bool {
		return f.cause != hardwareCause && (held[f.exp] || !runs[f.exp] && !f.ofCard)
	})
}

// retryCards gives an experiment that is suspected itself the same cards again if it finds no others, since only another attempt decides.
func (p *pool) retryCards(e *ledger.Experiment, replicas []idleReplica) {
	if e.Phase.Final() || len(e.Replicas) > 0 {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	faults := slices.DeleteFunc(p.listFaults(e.ID), func(f *deviceFault) bool { return !time.Now().Before(f.until()) })
	if !suspectExperiment(faults) {
		return
	}
	c := contender{Experiment: *e, uid: e.ID.String()}
	usable := 0
	back := false // The process of such a card has started again.
	for _, h := range replicas {
		if (h.at == e.ID || h.at == ledger.ID{}) && c.suits(&h) {
			usable++
		}
		available := !h.away && (h.bound == "" || h.bound == e.Name)
		back = back || available && slices.ContainsFunc(faults, func(f *deviceFault) bool { return f.ID == h.id })
	}
	if !back || usable >= c.minReplicas() {
		return
	}
	for _, f := range faults {
		f.lasts = 0
	}
	p.tell()
}
