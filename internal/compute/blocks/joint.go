package blocks

import (
	"math/bits"
	"sync/atomic"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/compute/lanes"
)

// stageBarrier runs the stages of blocks on several threads, with work stealing. It is used when a fused loop ([blocked]) has too few blocks to
// give every thread its own.
//
// A step is one stage of one block. It consists of independent pieces, one for each thread, and the next step begins when all of them are
// finished. Each thread claims its own piece, then any unclaimed one. So a thread that the operating system has descheduled delays the
// others only if it has already claimed a piece.
//
// There are two kinds of threads. The caller is the goroutine that executes the program: it stays until all steps are finished, and blocks
// if it has to wait for long. Helpers come from the [workerPool]: they only spin, and leave instead of blocking.
type stageBarrier struct {
	state        atomic.Uint64 // see the layout below
	callerParked atomic.Bool   // the caller waits for wake
	wake         chan struct{} // capacity 1

	steps, pieces int
	emptyPieces   []uint64        // for each stage, the initial state: its pieces without operations are claimed and finished
	spinLimits    []time.Duration // for each stage, how long a thread spins while others finish their pieces
	run           func(step, piece int)
}

// A barrier's state is one word, so that a compare-and-swap claims a piece only if its step is still the current one:
//
//	bits  0–15  a mask of the claimed pieces
//	bits 16–31  the number of finished pieces
//	bits 32–63  the current step
const (
	maxPieces    = 16
	finishedUnit = 1 << maxPieces
	stepUnit     = 1 << 32
)

func (s *stageBarrier) currentStep() int { return int(s.state.Load() / stepUnit) }

// beginStep releases the pieces of a step, and wakes the caller if it is parked. It reports whether it was.
func (s *stageBarrier) beginStep(step int) (wokeCaller bool) {
	s.state.Store(uint64(step)*stepUnit | s.emptyPieces[step%len(s.emptyPieces)])
	if wokeCaller = s.callerParked.CompareAndSwap(true, false); wokeCaller {
		s.wake <- struct{}{}
	}
	return wokeCaller
}

// work claims and runs pieces, preferring ownPiece, and returns true when all steps are finished.
//
// A helper returns false earlier if the machine seems oversubscribed: if it has spun in vain for another thread's piece, or if its own
// piece took so long that the caller has parked. The remaining threads then steal its pieces.
func (s *stageBarrier) work(ownPiece int, isCaller bool) bool {
	for {
		state := s.state.Load()
		step, unclaimed := int(state/stepUnit), ^state&(1<<s.pieces-1)
		switch {
		case step == s.steps:
			return true
		case unclaimed == 0:
			if soon(func() bool { return s.currentStep() != step }, s.spinLimits[step%len(s.spinLimits)]) {
				continue
			}
			if !isCaller {
				return false
			}
			s.park(step)
			continue
		}
		piece := ownPiece
		if unclaimed>>ownPiece&1 == 0 {
			piece = bits.TrailingZeros64(unclaimed)
		}
		if s.state.CompareAndSwap(state, state|1<<piece) {
			s.run(step, piece)
			if wokeCaller := s.finishPiece(step); wokeCaller && !isCaller {
				return false
			}
		}
	}
}

// finishPiece counts a piece as finished. The last piece of a step begins the next step, and reports whether that woke the caller.
func (s *stageBarrier) finishPiece(step int) (wokeCaller bool) {
	state := s.state.Add(finishedUnit)
	return int(state%stepUnit/finishedUnit) == s.pieces && s.beginStep(step+1)
}

// park blocks the caller until a step has ended. The step may end before the flag is set, so the caller checks again afterwards. If
// it then cannot clear the flag itself, beginStep has done so and sends a wake-up, which must be received.
func (s *stageBarrier) park(step int) {
	s.callerParked.Store(true)
	if s.currentStep() == step || !s.callerParked.CompareAndSwap(true, false) {
		<-s.wake
	}
}

// inStages returns the work of each thread in a fused loop whose blocks are divided into stages; thread 0 is the caller. The function reports
// whether the thread stayed to the end. Each partition, a fixed range of the blocks with its own partial sums, gets a barrier.
func (b *blocked) inStages(f *frame, set *lanes.Set, ops [][]lanes.Op) func(thread int) bool {
	stages := len(b.emptyPieces)
	for partition := range b.partitions {
		b.begin(f, ops[partition], partition)
		barrier := &f.barriers[partition]
		barrier.steps = (b.from(partition+1) - b.from(partition)) * stages
		barrier.pieces, barrier.emptyPieces, barrier.spinLimits = b.pieces, b.emptyPieces, b.spinLimits
		barrier.run = func(step, piece int) {
			block, stage := b.from(partition)+step/stages, step%stages
			b.run(set, ops[partition], block, stage*b.pieces+piece)
		}
		barrier.beginStep(0)
	}
	return func(thread int) bool {
		for i := range b.partitions { // A thread begins at its own partition, and then helps at the others.
			partition, ownPiece := (thread+i)%b.partitions, (thread/b.partitions+i)%b.pieces
			if !f.barriers[partition].work(ownPiece, thread == 0) {
				return false
			}
		}
		return true
	}
}
