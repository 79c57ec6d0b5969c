package engine

import (
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// position is a row of a shard's device.
type position struct{ shard, row int }

// positions knows where each chain of a group is. Outside of the devices, chains are numbered by rung and ladder: number k·B + b is on rung
// k of ladder b. With `exchange: state` each number keeps its row, and a swap moves states between rows. With `exchange: label` the states
// stay, and a swap moves the numbers: a row then gets the β and the step size of another rung. Only this type knows how chains are divided
// into shards and what a swap moves.
type positions struct {
	places []Place
	chains int        // B
	home   []position // position of every number before the first swap
	at     []position // current position of every number
	labels []int32    // with `exchange: label`: for every number, the number in whose home it is now; else nil
	slots  []position // position of every column of the replay buffer on every rung, k·M + m; nil if all columns are live
}

// newPositions distributes the chains of a spec, and the columns of its replay buffer, to places.
func newPositions(s Spec, places []Place, split int) positions {
	p := positions{places: places, chains: s.Chains, home: make([]position, s.rows())}
	each := s.Pool / split
	if s.pooled() {
		p.slots = make([]position, s.Rungs*s.Pool)
	}
	for i, place := range places {
		place.each(s.Chains, func(row, of int) { p.home[of] = position{i, row} })
		first, slot := place.Ladders[0]/(place.Ladders[1]-place.Ladders[0])*each, 0
		for k := place.Rungs[0]; k < place.Rungs[1] && p.slots != nil; k++ {
			for m := first; m < first+each; m++ {
				p.slots[k*s.Pool+m] = position{i, slot}
				slot++
			}
		}
	}
	p.at = p.home
	return p
}

// put sets the position of every number to the home of another number, or its own if rows is nil; labels says that swaps move numbers.
func (p *positions) put(rows []int32, labels bool) error {
	if rows != nil && !labels {
		return fmt.Errorf("length %d, want none under exchange of states", len(rows))
	}
	p.labels, p.at = nil, p.home
	if !labels {
		return nil
	}
	p.labels = identityPerm(len(p.home))
	if rows == nil {
		return nil
	}
	return p.sweep(rows)
}

// sweep applies a permutation with `exchange: label`: number i continues with the chain of number perm[i], which must be on the same ladder.
func (p *positions) sweep(perm []int32) error {
	if len(perm) != len(p.home) {
		return fmt.Errorf("length %d, want %d", len(perm), len(p.home))
	}
	seen := make([]bool, len(perm))
	for i, from := range perm {
		if from < 0 || int(from) >= len(perm) || seen[from] || (int(from)-i)%p.chains != 0 {
			return fmt.Errorf("row %d has %d, want every number below %d once, with the same remainder by %d", i, from, len(perm), p.chains)
		}
		seen[from] = true
	}
	p.labels, p.at = rng.Rows(p.labels, 1, perm), rng.Rows(p.at, 1, perm)
	return nil
}

// partial reports whether a shard holds some rungs of its ladders, and not all.
func (p *positions) partial(shard int) bool {
	place := p.places[shard]
	return place.Rungs[1]-place.Rungs[0] < len(p.home)/p.chains
}

// numRates returns how many acceptances a shard reports: one per rung, or one per row if rungs move between shards.
func (p *positions) numRates(shard int) int {
	place := p.places[shard]
	if p.labels != nil && p.partial(shard) {
		return place.Rows()
	}
	return place.Rungs[1] - place.Rungs[0]
}

// rates returns these acceptances, from the result of the shard's chains.
func (p *positions) rates(shard int, found []float64) []float64 {
	if p.labels == nil || p.partial(shard) {
		return found
	}
	own := make([]float64, 0, len(found))
	p.places[shard].each(p.chains, func(_, of int) { own = append(own, found[p.at[of].row]) })
	return rungMeans(own, p.numRates(shard))
}

// scatter returns, for every local shard, its rows of width numbers from v, which is in the order of at; nil for the other shards.
func scatter[T any](at []position, held []bool, v []T, width int) [][]T {
	out := make([][]T, len(held))
	rows := make([]int, len(held))
	for _, p := range at {
		rows[p.shard]++
	}
	for i := range out {
		if held[i] {
			out[i] = make([]T, rows[i]*width)
		}
	}
	for i, p := range at {
		if held[p.shard] {
			copy(out[p.shard][p.row*width:(p.row+1)*width], v[i*width:(i+1)*width])
		}
	}
	return out
}

// gather is the inverse of scatter, from the rows of all shards.
func gather[T any](at []position, parts [][]T, width int) []T {
	out := make([]T, len(at)*width)
	if width == 1 {
		for i, p := range at {
			out[i] = parts[p.shard][p.row]
		}
		return out
	}
	for i, p := range at {
		copy(out[i*width:(i+1)*width], parts[p.shard][p.row*width:(p.row+1)*width])
	}
	return out
}

// rungMeans returns the means of v [rungs·ladders] over the ladders.
func rungMeans(v []float64, rungs int) []float64 {
	means, ladders := make([]float64, rungs), len(v)/rungs
	for k := range means {
		sum := 0.0
		for _, x := range v[k*ladders:][:ladders] {
			sum += x
		}
		means[k] = sum / float64(ladders)
	}
	return means
}

func identityPerm(n int) []int32 { return rng.Indices(int32(n)) }
