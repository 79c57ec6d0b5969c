package collective

import (
	"slices"
	"time"
)

// Shards describes where the shards of a training are. They are numbered group by group.
type Shards struct {
	Hosts    []int // the number of the process of each shard, from 0
	PerGroup int
	Lead     int // index in its group of the shard that makes the optimizer steps
}

// Number numbers processes in the order in which they first hold a shard. holders names the process of each shard. It returns the number of
// each shard's process, for [Shards.Hosts], and the first shard of each process: in a round, slice i belongs to firsts[i mod len(firsts)].
func Number(holders []string) (hosts []int, firsts []uint32) {
	hosts, numbers := make([]int, len(holders)), map[string]int{}
	for shard, id := range holders {
		if _, known := numbers[id]; !known {
			numbers[id], firsts = len(firsts), append(firsts, uint32(shard))
		}
		hosts[shard] = numbers[id]
	}
	return hosts, firsts
}

// Processes is [Number] for replicas of which some share a process. processes names the process of those that do.
func Processes(holders []string, processes map[string]string) (hosts []int, firsts []uint32) {
	names := slices.Clone(holders)
	for shard, id := range names {
		if process := processes[id]; process != "" {
			names[shard] = "process " + process // no id has a space
		}
	}
	return Number(names)
}

// Groups returns the number of groups.
func (s Shards) Groups() int { return len(s.Hosts) / s.PerGroup }

// At returns the shard at a place of a group, counted from its lead.
func (s Shards) At(group, place int) uint32 {
	return uint32(group*s.PerGroup + (s.Lead+place)%s.PerGroup)
}

// Members returns one shard for each process with shards of a group; the lead is first.
func (s Shards) Members(group int) (members []uint32) {
	seen := map[int]bool{}
	for place := range s.PerGroup {
		if shard := s.At(group, place); !seen[s.Hosts[shard]] {
			seen[s.Hosts[shard]] = true
			members = append(members, shard)
		}
	}
	return members
}

// Source is a vector that is sent to a reduction: the sum over a subtree of the shards of a group, which one process holds. The tree is
// that of [Source.Adds].
type Source struct {
	Shard        uint32 // the first of the subtree
	Group        int
	Place, Width int // the subtree has those of the places Place to Place + Width − 1 that exist; Width is a power of 2
}

// Adds yields the additions of the fixed binary tree over n places, within the subtree: in round r = 0, 1, … the sum at place p + 2^r is
// added to that at place p, for every multiple p of 2^(r+1). The result is at s.Place.
func (s Source) Adds(n int) func(yield func(to, from int) bool) {
	return func(yield func(to, from int) bool) {
		for width := 1; width < s.Width; width *= 2 {
			for place := s.Place + width; place < min(s.Place+s.Width, n); place += 2 * width {
				if !yield(place-width, place) {
					return
				}
			}
		}
	}
}

// sources returns the largest subtrees of a group that are within one process, in the order of their places.
func (s Shards) sources(group int) (out []Source) {
	for place := 0; place < s.PerGroup; {
		host, same := s.Hosts[s.At(group, place)], 1
		for place+same < s.PerGroup && s.Hosts[s.At(group, place+same)] == host {
			same++
		}
		width := 1
		for place%(2*width) == 0 && width < same && (2*width <= same || place+same == s.PerGroup) {
			width *= 2
		}
		out = append(out, Source{s.At(group, place), group, place, width})
		place += width
	}
	return out
}

// Step is the exchange of an optimizer step of one group, or of groups that average their gradients: the gradients are reduced to the
// leads, and each lead broadcasts the new parameters to its group.
type Step struct {
	Shards
	Sources []Source // by group and place
	Leads   []uint32
	Reduce  Slices
	groups  []int
	size    int
}

// budget is the number of copies of the parameters that a process should at most send, and receive, in a step: 2.5 with the headers of
// all protocols.
const budget = 2.35

// NewStep plans the step of some groups with size parameters. If onAll is set, every shard has a part of its group's gradient; else only
// the lead has one. All processes get the same plan.
func NewStep(shards Shards, groups []int, onAll bool, size int) Step {
	s := Step{Shards: shards, groups: groups, size: size}
	var others []uint32
	for _, group := range groups {
		members := shards.Members(group)
		s.Leads, others = append(s.Leads, members[0]), append(others, members[1:]...)
		if onAll {
			s.Sources = append(s.Sources, shards.sources(group)...)
		} else {
			s.Sources = append(s.Sources, Source{members[0], group, 0, 1})
		}
	}
	s.Reduce = Divide(size, s.Leads)
	if 4*size < Large || len(others) == 0 || len(s.Sources) == 1 {
		return s
	}
	// The leads receive the whole result, so their links are the busiest unless they own no slices. But a few other processes cannot
	// take the slices of many leads within the budget: the leads then own half as many as the others, or as many.
	best, minCost := s.Reduce, s.cost()
	for _, owners := range [][]uint32{others, slices.Concat(s.Leads, others), slices.Concat(others, s.Leads, others)} {
		s.Reduce = Divide(size, owners)
		if cost := s.cost(); slices.Compare(cost[:], minCost[:]) < 0 {
			best, minCost = s.Reduce, cost
		}
	}
	s.Reduce = best
	return s
}

// cost returns the elements by which the busiest process exceeds the budget in a step, and those of the busiest link in the reduction.
func (s Step) cost() [2]int {
	sent, received := make([]int, len(s.Hosts)), make([]int, len(s.Hosts))
	count := func(from, to uint32, elements, _ int) {
		sent[s.Hosts[from]] += elements
		received[s.Hosts[to]] += elements
	}
	s.Reduced(0, count)
	reduction := max(slices.Max(sent), slices.Max(received))
	s.Broadcasted(0, count)
	return [2]int{max(0, max(slices.Max(sent), slices.Max(received))-int(budget*float64(s.size))), reduction}
}

// Broadcast returns the slices in which a group's lead sends its parameters, and the shards that want them: one for each other process.
// The slices have no owners if the parameters are sent whole, because they are small or nobody wants them.
func (s Step) Broadcast(group int) (Slices, []uint32) {
	others := s.Members(group)[1:]
	if 4*s.size < Large || len(others) == 0 {
		return Slices{}, others
	}
	return Divide(s.size, others), others
}

// Transfer reports what the process of one shard sends to that of another in a step: the elements, and the slices in which they are.
type Transfer func(from, to uint32, elements, slices int)

// Reduced yields the transfers of the reduction, in which every source has a tail of some elements after its gradient.
func (s Step) Reduced(tail int, yield Transfer) {
	if len(s.Sources) == 1 {
		return
	}
	sources := make([]uint32, len(s.Sources))
	for i, source := range s.Sources {
		sources[i] = source.Shard
	}
	s.Transfers(s.Reduce, sources, s.Leads, [2]int{tail, tail * len(s.Leads)}, yield)
}

// Broadcasted yields the transfers of the parameters of all groups, with a tail of some elements.
func (s Step) Broadcasted(tail int, yield Transfer) {
	for i, group := range s.groups {
		divided, others := s.Broadcast(group)
		if divided.Count == 0 {
			divided = Slices{s.size, 1, s.Leads[i : i+1]}
		}
		s.Transfers(divided, s.Leads[i:i+1], others, [2]int{tail, tail}, yield)
	}
}

// Transfers yields the transfers between different processes in a collective from some sources to some roots. tails has the further
// elements of the last slice in each [Hop].
func (s Shards) Transfers(divided Slices, sources, roots []uint32, tails [2]int, yield Transfer) {
	var hosts []uint32 // a process gets one copy for all its roots
	seen := map[int]bool{}
	for _, root := range roots {
		if !seen[s.Hosts[root]] {
			seen[s.Hosts[root]] = true
			hosts = append(hosts, root)
		}
	}
	for o, owner := range divided.Owners {
		elements, count := 0, 0
		for i := o; i < divided.Count; i += len(divided.Owners) {
			from, to := divided.Range(i)
			elements, count = elements+to-from, count+1
		}
		var tail [2]int
		if o == (divided.Count-1)%len(divided.Owners) {
			tail = tails
		}
		for _, source := range sources {
			if s.Hosts[source] != s.Hosts[owner] {
				yield(source, owner, elements+tail[ToOwner], count)
			}
		}
		for _, root := range hosts {
			if s.Hosts[root] != s.Hosts[owner] {
				yield(owner, root, elements+tail[FromOwner], count)
			}
		}
	}
}

// LeastStretch is the [Stretch] of a few replicas.
const LeastStretch = 250 * time.Millisecond

// Stretch returns how long some replicas train without a new command, if there is no earlier stop. They all wait while the coordinator
// reads their answers and writes their commands, which takes about a hundredth of this time.
func Stretch(replicas int) time.Duration {
	const forEach = 20 * time.Millisecond
	return max(LeastStretch, time.Duration(replicas)*forEach)
}
