package coordinator

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// This file keeps a training going if its replicas reach the leader but not each other, because no message server is within reach of all.
// Some of them become standbys for a while. In the worst case a single replica works, which needs no other.

const (
	// partitionAfter is the number of generations in a row that must fail first. Until then, replicas may be moving to a common server.
	partitionAfter = 3
	// An exclusion lasts firstExclusion, and twice as long each time that the partition is still there, up to longestExclusion.
	firstExclusion   = 30 * time.Second
	longestExclusion = 16 * time.Minute
)

// brokenLink says that one replica cannot reach another, although the leader reaches both.
type brokenLink struct{ from, to string }

// coverLinks returns replicas without which none of the links is needed. Of each link it takes the end with more broken links.
func coverLinks(links []brokenLink) (ids []string) {
	degree := map[string]int{}
	for _, l := range links {
		degree[l.from]++
		degree[l.to]++
	}
	for _, l := range links {
		switch {
		case slices.Contains(ids, l.from), slices.Contains(ids, l.to):
		case degree[l.from] > degree[l.to]:
			ids = append(ids, l.from)
		default:
			ids = append(ids, l.to)
		}
	}
	return ids
}

// avoidLinks keeps shards from one end of each link, and tells the user.
func (f *Fleet) avoidLinks(links []brokenLink) {
	ids := coverLinks(links)
	lasts := f.members.exclude(ids)
	warn := f.cfg.Warns
	if warn == nil {
		warn = f.cfg.Notice
	}
	warn(fmt.Sprintf("replica %s cannot reach replica %s, so the work goes on without %s for %v: check the links to and between the message servers",
		links[0].from, links[0].to, strings.Join(ids, ", "), lasts))
}

// exclusion has the replicas that keep their leases but get no shards. The zero value has none.
type exclusion struct {
	ids   []string
	until time.Time
	lasts time.Duration
}

// add excludes further replicas, and lets the time begin again for all.
func (e *exclusion) add(now time.Time, ids []string) {
	switch {
	case e.ids == nil || now.Sub(e.until) > longestExclusion:
		*e = exclusion{lasts: firstExclusion}
	case !now.Before(e.until):
		*e = exclusion{lasts: min(2*e.lasts, longestExclusion)}
	}
	e.ids = append(e.ids, ids...)
	e.until = now.Add(e.lasts)
}

// filter returns the replicas that are not excluded. If there are none, it returns the first, which can work alone.
func (e *exclusion) filter(now time.Time, ids []string) []string {
	if len(ids) == 0 || !now.Before(e.until) {
		return ids
	}
	others := slices.DeleteFunc(slices.Clone(ids), func(id string) bool { return slices.Contains(e.ids, id) })
	if len(others) == 0 {
		return ids[:1]
	}
	return others
}
