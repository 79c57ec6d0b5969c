package server

import (
	"cmp"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
)

// This file chooses the experiments that the scheduler looks at, so that a long queue or a long past does not slow it down.

const (
	// spareTurns is the number of queued experiments of a kind that are planned beyond those that the replicas could serve.
	spareTurns = 8
	// behindMessage is that of the others. It stays true while the queue moves, so each gets it once.
	behindMessage = "for its turn, after earlier experiments of its owner"
)

// interest is what the pool has to do with experiments, apart from leases.
type interest struct {
	names   map[string]bool    // to which replicas are bound
	ids     map[ledger.ID]bool // that replicas refuse, or that have failed on some
	unbound int                // replicas that work for any experiment
}

// findInterest returns the present interest of the pool.
func (p *pool) findInterest() interest {
	p.mu.Lock()
	defer p.mu.Unlock()
	in := interest{names: map[string]bool{}, ids: map[ledger.ID]bool{}}
	add := func(uid string) {
		if id, err := parseID(uid); err == nil { // anything else is no experiment
			in.ids[id] = true
		}
	}
	for _, m := range p.members {
		if m.Experiment == "" {
			in.unbound++
		} else {
			in.names[m.Experiment] = true
		}
		for _, uid := range m.Refuses {
			add(uid)
		}
	}
	for _, f := range p.failed {
		add(f.uid)
	}
	for _, faults := range p.faults {
		for _, f := range faults {
			in.ids[f.exp] = true
		}
	}
	return in
}

// demand has all that a plan asks of a queued experiment, apart from its place in the order.
type demand struct {
	owner               string
	shards, min, wanted uint32
}

// selectExperiments returns copies of the experiments about which there may be something to decide, in the order of their creation. Queued
// ones with the same demand are served in their order, and each takes a replica, so a plan is the same without those far behind. Of these,
// untold has the ones that lack behindMessage.
func selectExperiments(st *ledger.State, in interest) (exps []ledger.Experiment, untold []ledger.ID) {
	type place struct {
		*ledger.Experiment
		age int
	}
	var chosen, queue []place
	age := 0
	for e := range st.All() {
		age++
		switch {
		case len(e.Replicas) > 0 || in.names[e.Name] || in.ids[e.ID]:
			chosen = append(chosen, place{e, age})
		case e.Phase.Final():
		case len(e.Holders) == 0 && e.Phase == ledger.Paused && e.Desired == ledger.Pause && !isHeld(e):
		case len(e.Holders) == 0 && e.Phase == ledger.Queued && e.Desired == ledger.Run:
			queue = append(queue, place{e, age})
		default:
			chosen = append(chosen, place{e, age})
		}
	}
	slices.SortFunc(queue, func(a, b place) int { return cmp.Or(-cmp.Compare(a.Priority, b.Priority), a.age-b.age) })
	ahead := map[demand]int{}
	for _, e := range queue {
		if d := (demand{e.Owner, e.Shards, e.Min, e.Wanted()}); ahead[d] < in.unbound+spareTurns {
			ahead[d]++
			chosen = append(chosen, e)
		} else if e.Message != behindMessage {
			untold = append(untold, e.ID)
		}
	}
	slices.SortFunc(chosen, func(a, b place) int { return a.age - b.age })
	exps = make([]ledger.Experiment, len(chosen))
	for i, e := range chosen {
		exps[i], _ = st.ByID(e.ID) // it is there
	}
	return exps, untold
}
