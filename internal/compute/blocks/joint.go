package blocks

import (
	"math/bits"
	"sync/atomic"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/compute/lanes"
)

// joint is a seat at which several threads work on the same block. They go from step to step together: a step is a stage of a block, and ends when all
// its pieces are finished. Each thread has a piece of its own; who is early also takes that of a thread that is not there. So nobody waits for a thread
// without a processor, unless it has begun a piece.
type joint struct {
	state  atomic.Uint64 // the step, the number of finished pieces, and a bit for each piece that somebody has taken
	asleep atomic.Bool   // the caller of the stretch
	wake   chan struct{}

	steps, pieces int
	idle          []uint64        // for each stage, the state in which pieces without work are finished
	patience      []time.Duration // for each stage
	run           func(step, piece int)
}

// The bits of a joint's state.
const (
	mostPieces  = 16
	oneFinished = 1 << mostPieces
	oneStep     = 1 << 32
)

func (j *joint) step() int { return int(j.state.Load() / oneStep) }

// begin begins a step, and reports whether the caller of the stretch has slept until then.
func (j *joint) begin(step int) (late bool) {
	j.state.Store(uint64(step)*oneStep | j.idle[step%len(j.idle)])
	if late = j.asleep.CompareAndSwap(true, false); late {
		j.wake <- struct{}{}
	}
	return late
}

// work works on the steps until all are finished. While others finish a piece, the caller of the stretch sleeps after some patience. A helper leaves, also
// if others have waited that long for its own piece: then work returns false.
func (j *joint) work(own int, caller bool) bool {
	for {
		state := j.state.Load()
		step, free := int(state/oneStep), ^state&(1<<j.pieces-1)
		switch {
		case step == j.steps:
			return true
		case free == 0:
			if soon(func() bool { return j.step() != step }, j.patience[step%len(j.patience)]) {
				continue
			}
			if !caller {
				return false
			}
			j.sleep(step)
			continue
		}
		piece := own
		if free>>own&1 == 0 {
			piece = bits.TrailingZeros64(free)
		}
		if j.state.CompareAndSwap(state, state|1<<piece) {
			j.run(step, piece)
			if late := j.finish(step); late && !caller {
				return false
			}
		}
	}
}

// finish says that a piece is finished. The last one ends the step.
func (j *joint) finish(step int) (late bool) {
	state := j.state.Add(oneFinished)
	return int(state%oneStep/oneFinished) == j.pieces && j.begin(step+1)
}

// sleep waits for the end of a step.
func (j *joint) sleep(step int) {
	j.asleep.Store(true)
	if j.step() == step || !j.asleep.CompareAndSwap(true, false) {
		<-j.wake
	}
}

// together returns what each thread does in a stretch whose blocks have several threads each.
func (b *blocked) together(f *frame, set *lanes.Set, ops [][]lanes.Op) func(thread int) bool {
	stages := len(b.idle)
	for seat := range b.seats {
		b.begin(f, ops[seat], seat)
		j := &f.joints[seat]
		j.steps, j.pieces, j.idle = (b.from(seat+1)-b.from(seat))*stages, b.pieces, b.idle
		j.patience = b.patience
		j.run = func(step, piece int) {
			b.run(set, ops[seat], b.from(seat)+step/stages, step%stages*b.pieces+piece)
		}
		j.begin(0)
	}
	return func(thread int) bool {
		for i := range b.seats { // first at its own seat, then where others are left
			if !f.joints[(thread+i)%b.seats].work((thread/b.seats+i)%b.pieces, thread == 0) {
				return false
			}
		}
		return true
	}
}
