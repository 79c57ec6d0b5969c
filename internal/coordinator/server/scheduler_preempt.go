package server

import (
	"cmp"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
)

// shares has the shares of owners from their quotas. Without any, all owners are equal.
type shares struct {
	of   map[string]uint32
	used map[string]int // number of replicas of an owner's experiments
}

func newShares(quotas []ledger.Quota) shares {
	s := shares{map[string]uint32{}, map[string]int{}}
	for _, q := range quotas {
		if q.Share > 0 {
			s.of[q.Owner] = q.Share
		}
	}
	return s
}

// share returns the share of an owner, by default 1.
func (s shares) share(owner string) int64 { return int64(max(1, s.of[owner])) }

// count changes the number of replicas of an owner.
func (s shares) count(owner string, more int) {
	if len(s.of) > 0 {
		s.used[owner] += more
	}
}

// compare reports which of two owners has fewer replicas in relation to its share: the result is negative for a.
func (s shares) compare(a, b string) int {
	if len(s.of) == 0 || a == b {
		return 0
	}
	return cmp.Compare(int64(s.used[a])*s.share(b), int64(s.used[b])*s.share(a))
}

// next returns the index of the contender in a level that gets the next replica.
func (s shares) next(level []*contender) (first int) {
	if len(s.of) == 0 {
		return 0
	}
	for i, c := range level {
		if s.compare(c.Owner, level[first].Owner) < 0 {
			first = i
		}
	}
	return first
}

// yielding describes an experiment that gives up replicas.
type yielding struct {
	id       ledger.ID
	to       string   // the experiment for which it does, or the first of several
	replicas []string // nil for all; then it is queued again
}

// preemption finds the replicas that running experiments give up.
type preemption struct {
	*planner
	levels  [][]*contender
	claimed []bool                  // by replica: intended for a contender
	freed   []bool                  // by replica: its experiment gives up all replicas
	yields  map[ledger.ID]*yielding // by the experiment that gives up replicas
	order   []ledger.ID             // the order of these experiments
}

// preempt makes running experiments give up replicas for contenders that have too few for their shards. A contender takes them from lower
// priorities, and within its own priority from owners that have more in relation to their shares. It does so only while the owner still has
// more afterwards, so that replicas do not go back and forth. The lowest priority gives up replicas first, and within it the youngest
// experiment. An experiment with enough remaining replicas continues; otherwise it is queued again. No experiment gives up replicas for a
// contender that could not start with them.
func (p *planner) preempt(levels [][]*contender) {
	n := len(p.replicas)
	pre := preemption{planner: p, levels: levels, claimed: make([]bool, n), freed: make([]bool, n), yields: map[ledger.ID]*yielding{}}
	for _, level := range levels {
		for _, c := range level {
			if !slices.ContainsFunc(p.out.over, func(o overQuota) bool { return o.id == c.ID }) {
				pre.serve(c)
			}
		}
	}
	for _, id := range pre.order {
		p.out.yield = append(p.out.yield, *pre.yields[id])
	}
}

// serve finds the missing replicas of a contender, beginning with those that become free in any case.
func (p *preemption) serve(c *contender) {
	if y := p.yields[c.ID]; y != nil && y.replicas == nil {
		return
	}
	lacks := c.needed() - c.has
	for h := range p.replicas {
		if lacks > 0 && p.comes(h) && c.suits(&p.replicas[h]) {
			p.claimed[h] = true
			lacks--
		}
	}
	if lacks <= 0 {
		return
	}
	taken := p.find(c, lacks)
	n := 0
	for _, t := range taken {
		n += len(t.replicas)
	}
	if c.needed()-lacks+n < c.minReplicas() {
		return
	}
	for _, t := range taken {
		p.move(t, c)
	}
}

// comes reports whether a replica is free, or will be in a moment, and is not intended for a contender.
func (p *preemption) comes(h int) bool {
	_, given := p.out.give[p.replicas[h].id]
	return !given && !p.claimed[h] && (p.freed[h] || p.replicas[h].at == (ledger.ID{}))
}

// taking is a set of replicas that an experiment could give up.
type taking struct {
	from     *contender
	replicas []int
}

// loses returns how many replicas the experiment loses in total: all of them, if it could not continue with the rest.
func (t taking) loses() int {
	if t.from.has-len(t.replicas) < t.from.minReplicas() {
		return t.from.has
	}
	return len(t.replicas)
}

// find returns replicas of other experiments for a contender, at most as many as it lacks.
func (p *preemption) find(c *contender, lacks int) (out []taking) {
	gets, lose := 0, map[string]int{} // by the owners of the experiments that give up replicas
	for _, level := range slices.Backward(p.levels) {
		if level[0].Priority > c.Priority {
			break
		}
		for _, from := range slices.Backward(level) {
			t := taking{from: from}
			for h := range p.replicas {
				if gets+len(t.replicas) < lacks && p.replicas[h].at == from.ID && !p.claimed[h] && !p.freed[h] && c.suits(&p.replicas[h]) {
					t.replicas = append(t.replicas, h)
				}
			}
			for from.Priority == c.Priority && len(t.replicas) > 0 && !p.fairer(c, t, gets, lose[from.Owner]) {
				t.replicas = t.replicas[:len(t.replicas)-1]
			}
			if len(t.replicas) > 0 {
				gets += len(t.replicas)
				lose[from.Owner] += t.loses()
				out = append(out, t)
			}
		}
	}
	return out
}

// fairer reports whether a contender may take replicas within its priority. After this exchange and the earlier ones, the contender's owner
// must have no more than the other owner, in relation to their shares. An experiment never stops for a contender that already runs: it is
// more important that every experiment can start.
func (p *preemption) fairer(c *contender, t taking, gets, lost int) bool {
	from := t.from
	if len(p.shares.of) == 0 || c.Owner == from.Owner || t.loses() == from.has && c.has > 0 {
		return false
	}
	gets, lost = gets+len(t.replicas), lost+t.loses()
	return int64(p.shares.used[c.Owner]+gets)*p.shares.share(from.Owner) <= int64(p.shares.used[from.Owner]-lost)*p.shares.share(c.Owner)
}

// move takes replicas from an experiment for a contender, or all replicas if it could not continue with the rest.
func (p *preemption) move(t taking, c *contender) {
	from := t.from
	y := p.yields[from.ID]
	if y == nil {
		y = &yielding{id: from.ID, to: c.Name, replicas: []string{}}
		p.yields[from.ID] = y
		p.order = append(p.order, from.ID)
	}
	for _, h := range t.replicas {
		p.claimed[h] = true
		y.replicas = append(y.replicas, p.replicas[h].id)
	}
	loses := t.loses()
	if loses == from.has {
		y.replicas = nil
		for h := range p.replicas {
			p.freed[h] = p.freed[h] || p.replicas[h].at == from.ID
		}
	}
	from.has -= loses
	p.shares.count(from.Owner, -loses)
	p.shares.count(c.Owner, len(t.replicas))
}
