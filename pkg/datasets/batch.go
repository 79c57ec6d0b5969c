package datasets

import (
	"fmt"
	"sync"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// Batcher says which rows are in the batch of a step. Epochs, each shuffled by the counter (seed, epoch), are joined
// and cut into batches of one size, so a batch may contain rows of two epochs and no row is ever left out. The answer
// depends only on the step: a run can continue from any step, and several processes agree without messages.
//
// A Batcher is safe for use by several goroutines, and copies of it share the permutations that it keeps.
type Batcher struct {
	n, batch int
	seed     uint64
	cache    *permutations
}

type permutations struct {
	mu    sync.Mutex
	epoch [2]int // which epochs perm holds, by parity; -1 for none
	perm  [2][]int
}

// NewBatcher returns the batcher of n rows in batches of the given size, which may exceed n. It panics unless both are
// at least 1.
func NewBatcher(n, batch int, seed uint64) Batcher {
	if n < 1 || batch < 1 {
		panic(fmt.Sprintf("datasets: batches of %d out of %d rows, want at least 1 of 1", batch, n))
	}
	return Batcher{n, batch, seed, &permutations{epoch: [2]int{-1, -1}}}
}

// Indices returns the indices of the rows in the batch of a step ≥ 0. The caller owns the slice.
func (b Batcher) Indices(step int) []int {
	out := make([]int, 0, b.batch)
	for at := step * b.batch; len(out) < b.batch; {
		order := b.order(at / b.n)
		part := order[at%b.n:]
		part = part[:min(len(part), b.batch-len(out))]
		out = append(out, part...)
		at += len(part)
	}
	return out
}

// epoch is the epoch that the first row of the batch of step belongs to, counted from 0.
func (b Batcher) epoch(step int) int { return step * b.batch / b.n }

// Steps is the number of steps that show every row at least the given number of times.
func (b Batcher) Steps(epochs int) int { return (epochs*b.n + b.batch - 1) / b.batch }

// order is the permutation of an epoch. The latest even and the latest odd epoch are kept, for batches with rows of two epochs.
func (b Batcher) order(epoch int) []int {
	b.cache.mu.Lock()
	defer b.cache.mu.Unlock()
	slot := epoch % 2
	if b.cache.epoch[slot] != epoch {
		b.cache.perm[slot] = rng.New(b.seed, rng.Shuffle, uint64(epoch), 0).Perm(b.n)
		b.cache.epoch[slot] = epoch
	}
	return b.cache.perm[slot]
}

// WeightedBatcher deals rows with different weights into batches: in every step, a row is dealt batch·w/Σw times, rounded up or down at
// random. The mean over a batch is then that of the weighted data without bias, and almost without noise if the batch is as large as the
// data.
type WeightedBatcher struct {
	rows    Batcher // shuffles the rows of each epoch
	weights []float64

	mu    sync.Mutex
	epoch int       // epoch that order and upTo belong to; −1 before the first
	order []int     // order of the rows
	upTo  []float64 // cumulative weights in that order, divided by their sum
}

// NewWeightedBatcher deals rows with the given weights, which are not negative and have a positive sum.
func NewWeightedBatcher(weights []float64, batch int, seed uint64) *WeightedBatcher {
	return &WeightedBatcher{rows: NewBatcher(len(weights), batch, seed), weights: weights, epoch: -1}
}

// Indices returns the indices of the rows in the batch of a step, [batch]. They depend only on the step.
func (b *WeightedBatcher) Indices(step int) []int {
	out := make([]int, b.rows.batch)
	order, upTo := b.dealing(b.rows.epoch(step))
	offset := rng.New(b.rows.seed, rng.Shuffle, uint64(step), 1).Float64()
	at := 0
	for i := range out {
		for at < len(upTo)-1 && upTo[at] <= (float64(i)+offset)/float64(len(out)) {
			at++
		}
		out[i] = order[at]
	}
	return out
}

// dealing returns the order of the rows in an epoch, with their cumulative weights. Rows are picked at evenly spaced values of the
// cumulative weight. The order is random because in the order of the file, alternating classes could give batches of one class, and the
// same rows would always be together.
func (b *WeightedBatcher) dealing(epoch int) (order []int, upTo []float64) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.epoch == epoch {
		return b.order, b.upTo
	}
	b.epoch, b.order, b.upTo = epoch, b.rows.order(epoch), make([]float64, len(b.weights))
	sum := 0.0
	for i, row := range b.order {
		sum += b.weights[row]
		b.upTo[i] = sum
	}
	for i := range b.upTo {
		b.upTo[i] /= sum
	}
	return b.order, b.upTo
}

// EveryRow is the number of rows of a dataset that is used whole at every step, in its own order.
type EveryRow int

// Indices returns the indices of all rows.
func (n EveryRow) Indices(int) []int {
	out := make([]int, n)
	for i := range out {
		out[i] = i
	}
	return out
}
