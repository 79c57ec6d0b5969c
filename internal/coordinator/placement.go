package coordinator

import (
	"cmp"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/engine"
)

// This file decides which replica holds which shards. Results do not depend on that, but the time of a step does: first on the load of the
// busiest replica, then on the groups that span processes, whose sums and parameters pass the network in float32.

// units returns the unit of work of each shard, see [engine.Layout.Units].
func (f *Fleet) units() []int { return f.cfg.Layout.Units(f.onGPUs != nil && f.onGPUs()) }

// unitHolders returns the replica of each unit; nil before the first generation.
func (f *Fleet) unitHolders() (holders []string) {
	units := f.units()
	for shard, id := range f.holders {
		if units[shard] == len(holders) {
			holders = append(holders, id)
		}
	}
	return holders
}

// place returns the replica of each shard in the next generation; nil without ids.
func (f *Fleet) place(ids []string) (holders []string) {
	if len(ids) == 0 {
		return nil
	}
	of := f.placeUnits(ids, f.findProcesses(ids))
	for _, unit := range f.units() {
		holders = append(holders, of[unit])
	}
	return holders
}

// placeUnits returns the replica of each unit in the next generation.
func (f *Fleet) placeUnits(ids []string, on processes) []string {
	units, before, groups := f.units(), f.unitHolders(), f.cfg.Layout.Groups
	n := units[len(units)-1] + 1
	even := placed(n, ids, before)
	if on.countSpanning(even, groups) == 0 {
		return even
	}
	packed := on.packGroups(groups, n/groups, before)
	// A job without groups is laid out to span its machines, so it gives up no replica for that.
	mayPack := groups > 1 || countReplicas(packed) == countReplicas(even)
	if mayPack && on.countSpanning(packed, groups) < on.countSpanning(even, groups) {
		return packed
	}
	return even
}

// unbalanced reports whether a new generation would put more replicas to work, relieve the busiest one, or divide fewer groups.
func (f *Fleet) unbalanced() bool {
	ids, now := f.members.alive(), f.unitHolders()
	if len(ids) == 0 || len(now) == 0 {
		return false
	}
	on, groups := f.findProcesses(ids), f.cfg.Layout.Groups
	next := f.placeUnits(ids, on)
	return countReplicas(next) > countReplicas(now) || countMaxLoad(next) < countMaxLoad(now) || on.countSpanning(next, groups) < on.countSpanning(now, groups)
}

// processes has the live replicas by the process that drives them, which usually has all GPUs of a machine.
type processes struct {
	replicas [][]string     // of each process
	index    map[string]int // in replicas, by id
}

// findProcesses groups replicas by their processes. It finds none if each replica is alone, since their machines are then unknown.
func (f *Fleet) findProcesses(ids []string) processes {
	if f.processOf == nil {
		return processes{}
	}
	on := processes{index: map[string]int{}}
	byName := map[string]int{}
	for _, id := range ids {
		name := f.processOf(id)
		p, known := byName[name]
		if !known || name == "" {
			p = len(on.replicas)
			byName[name] = p
			on.replicas = append(on.replicas, nil)
		}
		on.replicas[p] = append(on.replicas[p], id)
		on.index[id] = p
	}
	if len(on.replicas) == len(ids) {
		return processes{}
	}
	return on
}

// countSpanning returns the number of groups whose units are in several processes. Replicas that are not alive do not count.
func (on processes) countSpanning(holders []string, groups int) (spanning int) {
	for group := range slices.Chunk(holders, len(holders)/max(1, groups)) {
		used := map[int]bool{}
		for _, id := range group {
			if p, alive := on.index[id]; alive {
				used[p] = true
			}
		}
		if len(used) > 1 {
			spanning++
		}
	}
	return spanning
}

// packGroups assigns groups of size units so that as many as possible are within one process, while no replica gets more units than the
// busiest one of an even division. The other groups fill the room that is left. before has the holders so far.
func (on processes) packGroups(groups, size int, before []string) []string {
	maxLoad := divideUp(groups*size, len(on.index))
	units := make([][]int, len(on.replicas)) // of each process
	next := 0
	take := func(p, n int) {
		for range n {
			units[p] = append(units[p], next)
			next++
		}
	}
	for p, whole := range on.shareGroups(groups, size, maxLoad, before) {
		take(p, whole*size)
	}
	for p, ids := range on.replicas {
		take(p, min(groups*size-next, maxLoad*len(ids)-len(units[p])))
	}
	holders := make([]string, groups*size)
	for p, ids := range on.replicas {
		for i, replica := range engine.Spread(len(units[p]), len(ids)) {
			holders[units[p][i]] = ids[replica]
		}
	}
	return holders
}

// shareGroups returns the number of whole groups of each process, with at most maxLoad units for a replica. Each group goes where the load
// stays lowest. Among equals it takes the process with the fewest groups on its link, then one that had these units before, since
// that has compiled its programs.
func (on processes) shareGroups(groups, size, maxLoad int, before []string) []int {
	whole, had := make([]int, len(on.replicas)), make([]int, len(on.replicas))
	for _, id := range before {
		if p, alive := on.index[id]; alive {
			had[p]++
		}
	}
	load := func(p int) int { return divideUp((whole[p]+1)*size, len(on.replicas[p])) }
	newUnits := func(p int) int { return max(0, min(size, (whole[p]+1)*size-had[p])) }
	for range groups {
		best := 0
		for p := range whole {
			if cmp.Or(load(p)-load(best), whole[p]-whole[best], newUnits(p)-newUnits(best)) < 0 {
				best = p
			}
		}
		if load(best) > maxLoad {
			break
		}
		whole[best]++
	}
	return whole
}

func divideUp(a, b int) int { return (a + b - 1) / b }

// countMaxLoad returns the number of units of the busiest replica.
func countMaxLoad(holders []string) (most int) {
	load := map[string]int{}
	for _, id := range holders {
		load[id]++
		most = max(most, load[id])
	}
	return most
}

// placed assigns n shards to replicas; nil without ids. Each replica gets the block of adjacent shards that it would get at the start,
// since it adds up their gradients before it sends any. Moving a shard costs no traffic: every generation restores all from a checkpoint.
// But if each shard had a replica of its own and there are enough standbys, these only fill the gaps, so that the others compile nothing.
func placed(n int, ids []string, before []string) []string {
	if len(ids) == 0 {
		return nil
	}
	holders := make([]string, n)
	if len(ids) < n || len(before) != n || countReplicas(before) < n {
		for shard, i := range engine.Spread(n, len(ids)) {
			holders[shard] = ids[i]
		}
		return holders
	}
	standbys := slices.DeleteFunc(slices.Clone(ids), func(id string) bool { return slices.Contains(before, id) })
	for shard, id := range before {
		if !slices.Contains(ids, id) {
			id, standbys = standbys[0], standbys[1:]
		}
		holders[shard] = id
	}
	return holders
}

// countReplicas returns the number of different replicas among the holders of shards.
func countReplicas(holders []string) int {
	return len(slices.Compact(slices.Sorted(slices.Values(holders))))
}
