package engine

import "fmt"

// Place is the part of a group that a shard has: some rungs of some ladders.
type Place struct {
	ID      uint32 // number in the experiment: part of every device key
	Group   int
	Rungs   [2]int
	Ladders [2]int // of the group, from and to
}

// Layout divides the chains of an experiment into shards. It depends only on the experiment, so that the results do not depend on the
// number of replicas.
type Layout struct {
	Placement string // ladder: a shard has all rungs of some ladders; rung: one rung
	Split     int    // S, the number of ranges into which the ladders of a group are divided
	Rungs     int    // K
	Chains    int    // B, ladders of a group
	Groups    int
	Drawn     bool // with placement rung: the shards of rung 0 only draw from the reference, which is little work
}

// Validate reports the first fault.
func (l Layout) Validate() error {
	switch {
	case l.Placement != "ladder" && l.Placement != "rung":
		return fmt.Errorf("placement: %q, want ladder or rung", l.Placement)
	case l.Split < 1 || l.Chains%l.Split != 0:
		return fmt.Errorf("split: %d, want a divisor of chains, %d", l.Split, l.Chains)
	case l.Placement == "rung" && l.Rungs < 2:
		return fmt.Errorf("placement: rung with %d rungs, want ladder, or at least 2 rungs", l.Rungs)
	case l.Groups < 1:
		return fmt.Errorf("groups: %d, want at least 1", l.Groups)
	}
	return nil
}

// PerGroup returns the number of shards of a group.
func (l Layout) PerGroup() int {
	if l.Placement == "rung" {
		return l.Split * l.Rungs
	}
	return l.Split
}

// NumShards returns the number of shards of all groups.
func (l Layout) NumShards() int { return l.Groups * l.PerGroup() }

// Shards returns the places of a group's shards: ordered by range of ladders and, with placement rung, by rung from the hottest.
func (l Layout) Shards(group int) []Place {
	var out []Place
	each := l.Chains / l.Split
	for s := range l.Split {
		p := Place{Group: group, Rungs: [2]int{0, l.Rungs}, Ladders: [2]int{s * each, (s + 1) * each}}
		if l.Placement == "ladder" {
			p.ID = uint32(group*l.PerGroup() + s)
			out = append(out, p)
			continue
		}
		for k := range l.Rungs {
			p.Rungs = [2]int{k, k + 1}
			p.ID = uint32(group*l.PerGroup() + s*l.Rungs + k)
			out = append(out, p)
		}
	}
	return out
}

// Spread returns the number of the replica for each of n shards at the start of a training: neighbouring shards go to the same replica, and
// if there are more replicas than shards, the last ones get none.
func Spread(n, replicas int) []int {
	holders := make([]int, n)
	for shard := range holders {
		holders[shard] = shard * min(replicas, n) / n
	}
	return holders
}

// Units returns, for each shard, the number of the unit of work that it belongs to; a replica gets whole units. Every shard is a unit,
// except on GPUs, where a rung that is only drawn goes with the next one instead of leaving a card idle.
func (l Layout) Units(onGPUs bool) []int {
	units, next := make([]int, l.NumShards()), 0
	for shard := range units {
		units[shard] = next
		if !onGPUs || !l.Drawn || l.Placement != "rung" || shard%l.Rungs > 0 {
			next++
		}
	}
	return units
}

// Holders returns the number of the replica for each shard at the start of a training: the [Spread] of [Layout.Units].
func (l Layout) Holders(replicas int, onGPUs bool) []int {
	holders := l.Units(onGPUs)
	spread := Spread(holders[len(holders)-1]+1, replicas)
	for shard, unit := range holders {
		holders[shard] = spread[unit]
	}
	return holders
}

// Lead returns the index, among the shards of a group, of the one that makes the optimizer step: the first with the target rung.
func (l Layout) Lead() int {
	if l.Placement == "rung" {
		return l.Rungs - 1
	}
	return 0
}

// Rows is the number of chains of a place.
func (p Place) Rows() int { return (p.Rungs[1] - p.Rungs[0]) * (p.Ladders[1] - p.Ladders[0]) }

// each calls f with every row of the place, in order, and that row's number in the group: k·B + b.
func (p Place) each(chains int, f func(row, of int)) {
	row := 0
	for k := p.Rungs[0]; k < p.Rungs[1]; k++ {
		for b := p.Ladders[0]; b < p.Ladders[1]; b++ {
			f(row, k*chains+b)
			row++
		}
	}
}

// PartOf returns the range of part i when things are divided into n parts of nearly equal size, such as a batch or ladders among n shards.
func PartOf(things, i, n int) (from, to int) { return things * i / n, things * (i + 1) / n }

// LargestPart is the size of the largest of n such parts.
func LargestPart(things, n int) int { return (things + n - 1) / n }
