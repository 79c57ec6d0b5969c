package posterior

import (
	"cmp"
	"math/rand/v2"
	"runtime"
	"sync"

	"github.com/kelvin-ebm/kelvin/internal/compute/tape"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file spreads work over goroutines. No result depends on their number: every chain has its own random stream, and whatever chains
// share is updated afterwards, in their order.

const (
	// blockRows is the number of points that an energy evaluates at the cost of one. Batches are split only between such blocks.
	blockRows = tape.Lanes
	// minThreadCost is the number of operations below which waking a thread takes longer than the work.
	minThreadCost = 3e5
)

// inParallel calls f for consecutive ranges that cover 0 to n, at most one for each thread. Ranges begin at multiples of blockRows.
func inParallel(threads, n int, f func(thread, from, to int)) {
	blocks := (n + blockRows - 1) / blockRows
	threads = max(1, min(threads, blocks))
	edge := func(thread int) int { return min(n, (blocks*thread+threads-1)/threads*blockRows) }
	var others sync.WaitGroup
	for thread := 1; thread < threads; thread++ {
		others.Go(func() { f(thread, edge(thread), edge(thread+1)) })
	}
	if threads > 1 {
		// A new goroutine waits in this processor's own queue, which the wide leg does not look at when it yields. Yielding here starts
		// the last range at once, and puts the first into the global queue. It is the lightest of a leg, since rung 0 is only drawn.
		runtime.Gosched()
	}
	f(0, 0, edge(1))
	others.Wait()
}

// onAllCores is inParallel for work that does not call the energy, and takes so many operations for each of n elements.
func onAllCores(n, operations int, f func(from, to int)) {
	inParallel(coresFor(n*operations), n, func(_, from, to int) { f(from, to) })
}

func coresFor(operations int) int {
	return max(1, min(runtime.GOMAXPROCS(0), operations/minThreadCost))
}

// threadsFor returns the number of threads that pay for so many evaluations.
func (t *target) threadsFor(evaluations int) int {
	return max(1, min(t.threads, int(float64(evaluations)*t.cost/minThreadCost)))
}

// fork returns a target for another goroutine, which has counted no gradients yet.
func (t *target) fork() *target {
	return &target{ctx: t.ctx, energy: t.energy, values: t.values, bounds: t.bounds, err: t.err, lowest: t.lowest, lowestMoved: t.lowest, yields: t.yields,
		limits: t.forFork(), periods: t.periods, blackBox: t.blackBox}
}

// forChains calls f for ranges of n chains that need about so many evaluations each. Every call has its own target.
func (t *target) forChains(n, evaluations int, f func(own *target, from, to int)) {
	if t.blackBox { // its threads share single batches, so that every call is counted before it is made
		t.lowestMoved = t.lowest
		f(t, 0, n)
		t.lowest = t.lowestMoved
		return
	}
	ranges := t.threadsFor(n * evaluations)
	// A leg has few blocks, of unequal cost. Three blocks on two threads take the time of two, but only of one and a half if they take turns.
	sliced := t.timeSliced && ranges > 1 && t.cost*blockRows >= minThreadCost
	if sliced {
		ranges *= 2
	}
	forks := make([]*target, ranges)
	for i := range forks {
		forks[i] = t.fork()
		forks[i].yields = t.yields || sliced
	}
	inParallel(len(forks), n, func(thread, from, to int) { f(forks[thread], from, to) })
	for _, own := range forks {
		t.err = cmp.Or(t.err, own.err)
		t.gradients += own.gradients
		t.refused = t.refused || own.refused
		t.lowest = min(t.lowest, own.lowestMoved)
	}
	t.report()
}

// chainStream returns the random numbers of a chain for the move with a key.
func chainStream(key uint64, chain int) *rng.Stream {
	return rng.New(key, rng.Sample, 0, uint32(chain))
}

// normals draws n standard normal numbers. For many, the ziggurat on a PCG that the stream seeds takes a fraction of the stream's time.
func normals(z *rng.Stream, n int) []float64 {
	const few = 2
	if n <= few {
		return z.Normals(n)
	}
	source := rand.New(rand.NewPCG(z.Uint64(), z.Uint64()))
	out := make([]float64, n)
	for i := range out {
		out[i] = source.NormFloat64()
	}
	return out
}
