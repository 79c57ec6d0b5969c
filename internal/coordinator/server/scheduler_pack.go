package server

import (
	"cmp"
	"slices"
)

// This file packs experiments into processes. The cards of a process copy gradients to each other, while those of two processes send them
// through their hosts and the network, which takes many times as long.

// give assigns free replicas of one process to a contender: the first usable one, which must be free, or a better one; and as many further
// ones as it lacks for the limit.
func (p *planner) give(c *contender, limit int) {
	for _, h := range p.choose(c, max(1, limit-c.has)) {
		c.has++
		p.shares.count(c.Owner, 1)
		p.taken[h] = true
		p.out.give[p.replicas[h].id] = c.ID
	}
}

// choose returns up to n free replicas of one process. It prefers a process in which the contender works already, then the smallest one with
// room for all n, then the largest. A replica that is alone counts as a process.
func (p *planner) choose(c *contender, n int) []int {
	if !p.packs {
		return c.usable[:1]
	}
	var candidates [][]int
	number := map[string]int{} // in candidates, by process
	for _, h := range c.usable {
		if p.taken[h] || p.replicas[h].bound != p.replicas[c.usable[0]].bound { // those that are bound to it come first
			continue
		}
		process := p.replicas[h].process
		i, known := number[process]
		if !known || process == "" {
			i = len(candidates)
			number[process], candidates = i, append(candidates, nil)
		}
		candidates[i] = append(candidates[i], h)
	}
	works := map[string]bool{}
	for _, h := range p.replicas {
		if h.process != "" && (h.at == c.ID || p.out.give[h.id] == c.ID) {
			works[h.process] = true
		}
	}
	foreign := func(free []int) int {
		if works[p.replicas[free[0]].process] {
			return 0
		}
		return 1
	}
	best := slices.MinFunc(candidates, func(a, b []int) int {
		return cmp.Or(cmp.Compare(foreign(a), foreign(b)), cmp.Compare(min(len(b), n), min(len(a), n)), cmp.Compare(len(a), len(b)))
	})
	return best[:min(len(best), n)]
}
