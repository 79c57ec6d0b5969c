package datasets

import (
	"math"
	"math/bits"
	"runtime"
	"slices"
	"sync"
)

// packed has the distinct rows of an alignment, in a form that allows comparing 64 sites of two rows at once. Distinct rows are numbered in
// the order of their first appearance.
type packed struct {
	maxDistance int // largest number of sites in which two similar rows differ

	of    []int32 // for each row of the alignment, the number of its distinct row
	first []int32 // for each distinct row, its first row in the alignment
	count []int32 // for each distinct row, how many rows of the alignment equal it

	words  int        // number of words of 64 sites
	marks  [][]uint64 // [words][n], one bit for each site: if the bits of two rows differ, so do their values
	heads  int        // words of marks that distinguish most pairs
	planes int        // bits of a value
	values [][]uint64 // [words][n·planes]
}

// pack prepares rows [n·sites]. Two rows are similar if they differ in no more than maxDistance sites.
func pack(rows []uint8, sites, maxDistance int) *packed {
	p := &packed{maxDistance: maxDistance, of: make([]int32, len(rows)/sites), words: (sites + 63) / 64}
	seen := make(map[string]int32, len(p.of))
	for i := range p.of {
		row := rows[i*sites : (i+1)*sites]
		at, twice := seen[string(row)]
		if !twice {
			at = int32(len(p.first))
			seen[string(row)] = at
			p.first, p.count = append(p.first, int32(i)), append(p.count, 0)
		}
		p.of[i] = at
		p.count[at]++
	}
	p.planes = max(1, bits.Len8(slices.Max(rows)))
	p.marks, p.values = make([][]uint64, p.words), make([][]uint64, p.words)
	for w := range p.words {
		p.marks[w], p.values[w] = make([]uint64, len(p.first)), make([]uint64, len(p.first)*p.planes)
	}
	expected, variance := 0.0, 0.0 // moments of the number of marks that differ between two unrelated rows
	for to, s := range p.halve(rows, sites) {
		word, bit := to/64, uint64(1)<<(to%64)
		for i, first := range p.first {
			v := rows[int(first)*sites+s.site]
			if s.marked[v] {
				p.marks[word][i] |= bit
			}
			for plane := range p.planes {
				if v>>plane&1 == 1 {
					p.values[word][i*p.planes+plane] |= bit
				}
			}
		}
		if expected-2*math.Sqrt(variance) <= float64(maxDistance) {
			expected, variance = expected+s.apart, variance+s.apart*(1-s.apart)
			p.heads = word + 1
		}
	}
	return p
}

// halving is a set of values of a site that about half of the rows have.
type halving struct {
	site   int
	marked [256]bool
	apart  float64 // share of the pairs of rows where exactly one has a marked value
}

// halve finds such a set for each site. Sites that distinguish the most pairs come first.
func (p *packed) halve(rows []uint8, sites int) []halving {
	out := make([]halving, sites)
	for site := range out {
		var counts [256]int
		for _, first := range p.first {
			counts[rows[int(first)*sites+site]]++
		}
		order := make([]int, len(counts))
		for v := range order {
			order[v] = v
		}
		slices.SortStableFunc(order, func(a, b int) int { return counts[b] - counts[a] })
		h, marked, others := &out[site], 0, 0
		h.site = site
		for _, v := range order {
			if marked < others {
				h.marked[v] = true
				marked += counts[v]
			} else {
				others += counts[v]
			}
		}
		n := float64(len(p.first))
		h.apart = 2 * float64(marked) / n * float64(others) / n
	}
	slices.SortStableFunc(out, func(a, b halving) int {
		switch {
		case a.apart > b.apart:
			return -1
		case a.apart < b.apart:
			return 1
		}
		return 0
	})
	return out
}

// differ returns the number of sites in which two rows differ. It stops counting above limit.
func (p *packed) differ(i, j, limit int) int {
	minDistance := 0
	for _, marks := range p.marks {
		if minDistance += bits.OnesCount64(marks[i] ^ marks[j]); minDistance > limit {
			return minDistance
		}
	}
	n := 0
	for _, values := range p.values {
		a, b := values[i*p.planes:(i+1)*p.planes], values[j*p.planes:(j+1)*p.planes]
		different := uint64(0)
		for plane, v := range a {
			different |= v ^ b[plane]
		}
		if n += bits.OnesCount64(different); n > limit {
			break
		}
	}
	return n
}

// relations are the results of one worker about the distinct rows.
type relations struct {
	alike  []int32 // for each row, how many rows of the alignment are similar to it but not equal
	chains []int32 // union-find: rows that are connected by similar ones have one root, the first of them
}

func (r *relations) find(i int32) int32 {
	for r.chains[i] != i {
		r.chains[i] = r.chains[r.chains[i]]
		i = r.chains[i]
	}
	return i
}

func (r *relations) join(i, j int32) {
	if a, b := r.find(i), r.find(j); a != b {
		r.chains[max(a, b)] = min(a, b)
	}
}

// tile is the number of rows that are compared with as many others while both are in the cache.
const tile = 512

// pairs finds all pairs of similar rows.
func (p *packed) pairs() relations {
	n := len(p.first)
	groups, single := p.gather()
	tasks := make(chan func(*relations))
	parts := make([]relations, runtime.GOMAXPROCS(0))
	var wait sync.WaitGroup
	for w := range parts {
		parts[w] = relations{make([]int32, n), make([]int32, n)}
		for i := range parts[w].chains {
			parts[w].chains[i] = int32(i)
		}
		wait.Go(func() {
			for task := range tasks {
				task(&parts[w])
			}
		})
	}
	others := single // rows outside this group and the groups before it
	for _, g := range slices.Backward(groups) {
		tasks <- func(r *relations) { p.joinGroup(r, &g) }
		for some := range slices.Chunk(others, 8*tile) {
			tasks <- func(r *relations) { p.compareGroup(r, &g, some) }
		}
		others = slices.Concat(g.rows, others)
	}
	heads := make([][]uint64, min(p.heads, 3)) // first words of the single rows
	for w := range heads {
		heads[w] = make([]uint64, len(single))
		for i, row := range single {
			heads[w][i] = p.marks[w][row]
		}
	}
	for from := 0; from < len(single); from += tile {
		tasks <- func(r *relations) { p.compareSingle(r, single, heads, from) }
	}
	close(tasks)
	wait.Wait()

	out := parts[0]
	for _, part := range parts[1:] {
		for i, alike := range part.alike {
			out.alike[i] += alike
			out.join(int32(i), part.find(int32(i)))
		}
	}
	return out
}

// joinGroup records that all rows of a group are similar. The distance of each to the central row is at most half of what similar rows may have.
func (p *packed) joinGroup(r *relations, g *group) {
	for _, row := range g.rows {
		r.alike[row] += g.count - p.count[row]
		r.join(g.rows[0], row)
	}
}

// compareGroup compares the rows of a group with others. Most pairs are decided by the distance to the central row, because the number of
// differing sites obeys the triangle inequality.
func (p *packed) compareGroup(r *relations, g *group, others []int32) {
	middle, toAll := g.rows[0], int32(0)
	for _, row := range others {
		away := p.differ(int(row), int(middle), p.maxDistance+g.radius)
		switch {
		case away > p.maxDistance+g.radius:
		case away+g.radius <= p.maxDistance:
			r.alike[row] += g.count
			toAll += p.count[row]
			r.join(row, middle)
		default:
			for k, member := range g.rows {
				minDistance, largest := max(away-int(g.away[k]), int(g.away[k])-away), away+int(g.away[k])
				if minDistance <= p.maxDistance && (largest <= p.maxDistance || p.differ(int(row), int(member), p.maxDistance) <= p.maxDistance) {
					r.alike[row] += p.count[member]
					r.alike[member] += p.count[row]
					r.join(row, member)
				}
			}
		}
	}
	for _, member := range g.rows {
		r.alike[member] += toAll
	}
}

// compareSingle compares a tile of rows with each other and with all rows after them.
func (p *packed) compareSingle(r *relations, single []int32, heads [][]uint64, from int) {
	upTo := min(from+tile, len(single))
	one, near := make([]uint64, len(heads)), make([]int32, 0, tile)
	for next := from; next < len(single); next += tile {
		end := min(next+tile, len(single))
		for i := from; i < upTo; i++ {
			at := max(next, i+1)
			if at >= end {
				continue
			}
			for w := range one {
				one[w] = heads[w][i]
			}
			switch len(heads) {
			case 1:
				near = nearOne(near[:0], one[0], heads[0][at:end], p.maxDistance)
			case 2:
				near = nearTwo(near[:0], one[0], one[1], heads[0][at:end], heads[1][at:end], p.maxDistance)
			default:
				near = nearThree(near[:0], one[0], one[1], one[2], heads[0][at:end], heads[1][at:end], heads[2][at:end], p.maxDistance)
			}
			a := single[i]
			for _, j := range near {
				if b := single[at+int(j)]; p.differ(int(a), int(b), p.maxDistance) <= p.maxDistance {
					r.alike[a] += p.count[b]
					r.alike[b] += p.count[a]
					r.join(a, b)
				}
			}
		}
	}
}

// nearOne appends the indices of the words that differ from a in no more than maxDistance bits. Almost all of the time is spent in this
// loop and the two below.
func nearOne(out []int32, a uint64, words []uint64, maxDistance int) []int32 {
	for j, b := range words {
		if bits.OnesCount64(a^b) <= maxDistance {
			out = append(out, int32(j))
		}
	}
	return out
}

// nearTwo is nearOne for rows of two words.
func nearTwo(out []int32, a0, a1 uint64, words0, words1 []uint64, maxDistance int) []int32 {
	words1 = words1[:len(words0)]
	for j, b := range words0 {
		if bits.OnesCount64(a0^b)+bits.OnesCount64(a1^words1[j]) <= maxDistance {
			out = append(out, int32(j))
		}
	}
	return out
}

// nearThree is nearOne for rows of three words.
func nearThree(out []int32, a0, a1, a2 uint64, words0, words1, words2 []uint64, maxDistance int) []int32 {
	words1, words2 = words1[:len(words0)], words2[:len(words0)]
	for j, b := range words0 {
		if bits.OnesCount64(a0^b)+bits.OnesCount64(a1^words1[j])+bits.OnesCount64(a2^words2[j]) <= maxDistance {
			out = append(out, int32(j))
		}
	}
	return out
}

// group is a set of rows that are close to a central one, and therefore all similar to each other.
type group struct {
	rows   []int32 // the first is the central one
	away   []int32 // number of sites in which each differs from the central row
	radius int     // largest value in away
	count  int32   // number of rows of the alignment in the group
}

const (
	maxGroups  = 512
	candidates = 4096
)

// gather finds groups among the rows, so that families with many nearly equal sequences, such as those of a virus, do not need a comparison
// of every pair. single has the rows that are in no group.
func (p *packed) gather() (groups []group, single []int32) {
	n := len(p.first)
	near := func(i int) (int, int) {
		for g := range groups {
			if away := p.differ(i, int(groups[g].rows[0]), p.maxDistance/2); away <= p.maxDistance/2 {
				return g, away
			}
		}
		return -1, 0
	}
	for i := 0; i < n && len(groups) < maxGroups; i += max(1, n/candidates) {
		if g, _ := near(i); g < 0 {
			groups = append(groups, group{rows: []int32{int32(i)}, away: []int32{0}, count: p.count[i]})
		}
	}
	for i := range n {
		g, away := near(i)
		switch {
		case g < 0:
			single = append(single, int32(i))
		case int32(i) != groups[g].rows[0]:
			into := &groups[g]
			into.rows, into.away = append(into.rows, int32(i)), append(into.away, int32(away))
			into.count, into.radius = into.count+p.count[i], max(into.radius, away)
		}
	}
	groups = slices.DeleteFunc(groups, func(g group) bool {
		if len(g.rows) == 1 {
			single = append(single, g.rows[0])
		}
		return len(g.rows) == 1
	})
	return groups, single
}
