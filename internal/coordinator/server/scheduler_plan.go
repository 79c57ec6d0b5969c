package server

import (
	"cmp"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
)

// idleReplica describes a replica that can work.
type idleReplica struct {
	id      string
	process string               // see [api.Ask]
	badCard string               // why it gets no work at all; "" if it may
	avoids  map[ledger.ID]string // why it gets no work from some experiments
	bound   string               // name of the only experiment for which it works; "" for any
	refuses []string             // uids of experiments for which it cannot work
	reasons map[string]string    // the reasons, by uid, if it has given any
	at      ledger.ID            // experiment for which it works or that it was assigned to; zero for none
	away    bool                 // between two requests for work, so that it will be free in a moment
}

// avoid keeps an experiment from the replica.
func (h *idleReplica) avoid(exp ledger.ID, why string) {
	if h.avoids == nil {
		h.avoids = map[ledger.ID]string{}
	}
	h.avoids[exp] = why
}

// plan has the next decisions of the leader.
type plan struct {
	admit []ledger.ID          // queued experiments that may start now
	short []ledger.ID          // queued experiments that wait because there are too few replicas
	over  []overQuota          // queued experiments that wait for room in their owner's quota
	yield []yielding           // what running experiments give up for others
	give  map[string]ledger.ID // free replicas by id, with the experiments to which they are assigned
}

// newPlan distributes the free replicas. It considers the experiments that should run and are queued or admitted, which means waiting or
// running, in the order of their creation. The rules:
//
//   - An admitted experiment keeps its replicas. No experiment gets more replicas than it wants, or one that is bound to another experiment
//     or refuses this one.
//   - All shards of experiments with a higher priority get replicas before a lower priority gets any. Within a priority, each experiment
//     first gets the minimum that it needs to start, the oldest first. The remaining replicas go one by one to the experiment with the
//     fewest.
//   - A queued experiment is admitted when its minimum of replicas is free at the same time. Until then, free replicas are reserved for it,
//     unless there would be too few even if none worked. A later experiment may start earlier only with replicas that the first one cannot
//     use. So an experiment starts once enough are free, even if many smaller ones follow.
//   - If owners have shares, the order within a priority depends on them: the next replica goes to the experiment whose owner has the
//     fewest in relation to its share, then to the oldest.
//   - An experiment that exceeds its owner's quota waits without replicas, and so do the owner's later ones.
//   - A process with several cards is one turn: the experiment gets as many of its free replicas as it lacks, see planner.choose.
//   - Standbys, which are replicas beyond the number of shards, are assigned last, from free replicas that are not reserved.
//
// With preempt, running experiments also give up replicas that the rules would assign to others, see planner.preempt.
func newPlan(exps []ledger.Experiment, replicas []idleReplica, preempt bool, quotas ...ledger.Quota) plan {
	p := planner{replicas: replicas, taken: make([]bool, len(replicas)), quotas: newQuotaRoom(exps, quotas), shares: newShares(quotas), out: plan{give: map[string]ledger.ID{}}}
	p.packs = slices.ContainsFunc(replicas, func(h idleReplica) bool { return h.process != "" })
	levels := p.levels(exps)
	for _, level := range levels {
		for rest := slices.Clone(level); len(rest) > 0; {
			i := p.shares.next(rest)
			p.begin(rest[i])
			rest = slices.Delete(rest, i, i+1)
		}
		p.fill(level, (*contender).needed)
	}
	for _, level := range levels {
		p.fill(level, (*contender).wanted)
	}
	if preempt {
		p.preempt(levels)
	}
	return p.out
}

type planner struct {
	replicas []idleReplica
	taken    []bool // by replica: assigned in this plan, or reserved
	packs    bool   // some replicas share a process
	quotas   quotaRoom
	shares   shares
	out      plan
}

// contender is an experiment that wants replicas.
type contender struct {
	ledger.Experiment
	uid      string
	admitted bool
	has      int
	usable   []int // replicas that it could use, the best first; some may have been assigned to others since
}

// wanted returns the largest number of replicas that it uses.
func (c *contender) wanted() int { return int(c.Wanted()) }

// needed returns the number of replicas for all its shards.
func (c *contender) needed() int { return min(c.wanted(), int(c.Shards)) }

// minReplicas returns the number of replicas that it needs to start.
func (c *contender) minReplicas() int { return int(max(1, c.Min)) }

func (c *contender) suits(h *idleReplica) bool {
	return h.badCard == "" && h.avoids[c.ID] == "" && (h.bound == "" || h.bound == c.Name) && !slices.Contains(h.refuses, c.uid)
}

// admitted reports whether an experiment may have replicas: it is waiting or running.
func admitted(e *ledger.Experiment) bool {
	return e.Phase == ledger.Waiting || e.Phase == ledger.Running
}

// levels returns the contenders by priority, the highest first, and within a priority by age, the oldest first.
func (p *planner) levels(exps []ledger.Experiment) (levels [][]*contender) {
	has := map[ledger.ID]int{}
	for i := range p.replicas {
		has[p.replicas[i].at]++
	}
	var all []*contender
	for i := range exps {
		e := &exps[i]
		if e.Desired != ledger.Run || e.Phase != ledger.Queued && !admitted(e) {
			continue
		}
		c := &contender{Experiment: *e, uid: e.ID.String(), admitted: admitted(e), has: has[e.ID]}
		p.shares.count(e.Owner, c.has)
		for h := range p.replicas {
			if free := p.replicas[h].at == (ledger.ID{}) && !p.replicas[h].away; free && c.suits(&p.replicas[h]) {
				c.usable = append(c.usable, h)
			}
		}
		// Start with the replicas that are least useful for the others.
		slices.SortStableFunc(c.usable, func(a, b int) int {
			ha, hb := &p.replicas[a], &p.replicas[b]
			return cmp.Or(-cmp.Compare(ha.bound, hb.bound), -cmp.Compare(len(ha.refuses), len(hb.refuses)))
		})
		all = append(all, c)
	}
	slices.SortStableFunc(all, func(a, b *contender) int { return -cmp.Compare(a.Priority, b.Priority) })
	for i, c := range all {
		if i == 0 || c.Priority != all[i-1].Priority {
			levels = append(levels, nil)
		}
		levels[len(levels)-1] = append(levels[len(levels)-1], c)
	}
	return levels
}

// begin assigns the minimum of replicas to a contender, or reserves the free ones for it.
func (p *planner) begin(c *contender) {
	c.usable = slices.DeleteFunc(c.usable, func(h int) bool { return p.taken[h] })
	lacks := max(0, c.minReplicas()-c.has)
	switch {
	case c.admitted:
	case p.quotas.lacks(&c.Experiment) != "":
		p.out.over = append(p.out.over, overQuota{c.ID, p.quotas.wait(&c.Experiment)})
		return
	case len(c.usable) >= lacks:
		c.admitted = true
		p.quotas.take(&c.Experiment)
		p.out.admit = append(p.out.admit, c.ID)
	default:
		p.out.short = append(p.out.short, c.ID)
		if p.enough(c) {
			for _, h := range c.usable {
				p.taken[h] = true
			}
		}
		return
	}
	for c.has < c.minReplicas() && p.first(c) {
		p.give(c, max(c.needed(), c.minReplicas()))
	}
}

// enough reports whether a contender could start if no replica worked.
func (p *planner) enough(c *contender) bool {
	n := 0
	for h := range p.replicas {
		if p.replicas[h].at == c.ID || c.suits(&p.replicas[h]) {
			n++
		}
	}
	return n >= c.minReplicas()
}

// fill assigns replicas to the admitted experiments of a priority, up to a limit, one by one to the experiment with the fewest in relation
// to the shares.
func (p *planner) fill(level []*contender, limit func(*contender) int) {
	for {
		var next *contender
		for _, c := range level {
			if c.admitted && c.has < limit(c) && (next == nil || p.sooner(c, next)) && p.first(c) {
				next = c
			}
		}
		if next == nil {
			return
		}
		p.give(next, limit(next))
	}
}

// sooner reports whether c gets a replica before the other contender.
func (p *planner) sooner(c, other *contender) bool {
	if by := p.shares.compare(c.Owner, other.Owner); by != 0 {
		return by < 0
	}
	return c.has < other.has
}

// first reports whether there is a free replica for a contender, and moves it to the front of usable.
func (p *planner) first(c *contender) bool {
	for len(c.usable) > 0 && p.taken[c.usable[0]] {
		c.usable = c.usable[1:]
	}
	return len(c.usable) > 0
}
