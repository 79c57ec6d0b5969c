// Package buffer manages the replay buffer: which slots a scan uses, which of the drawn columns restart, where they are written, and how
// old each is. A slot stands for one column, the K states of a ladder. The caller stores the states themselves, on the device. No I/O, no
// clock, no graph.
//
//	b, err := buffer.New(buffer.Settings{Slots: 10000, Live: 128, Reinit: 0.05, Seed: 7})
//	for scan := uint64(0); ; scan++ {
//		plan := b.Plan(scan)                     // a pure function of the scan and the ring pointer
//		states := gather(store, plan.Draw)       // then plan.Fresh rows from the reference, plan.Jitter rows moved a little
//		states = explore(states)
//		scatter(store, plan.Write, states)
//		err = b.Commit(scan, plan, swept.Restarted)
//	}
//
// There are two policies. [uniformPlan]: a column goes back to the slot it came from, so that each is one long chain
// (persistent contrastive divergence, Tieleman 2008; fresh starts as in Du and Mordatch 2019). [RingPlan]: rows are
// copied out and written at a pointer, as TorchEBM 0.8.9 does it.
package buffer

import (
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// Plan describes what one scan does with the buffer. Row j of the scan is one column (with K = 1: one chain).
type Plan struct {
	Draw   []int32 // [B] slot that row j starts from
	Fresh  []bool  // [B] row j starts from the reference instead
	Jitter []bool  // [B] row j gets a little noise before it starts (ring only)
	Write  []int32 // [B] slot that row j is written to; −1: it is dropped (ring only)
}

// Settings are the settings of a Buffer.
type Settings struct {
	Slots int // M, columns kept
	Live  int // B, columns of one scan
	// Parts, if above 1, divides slots and rows into this number of equal ranges. The rows of a range only use slots of the same range, so
	// that each range can be stored on another shard. Slots and Live must be multiples of it. It is not available for a ring.
	Parts int
	// Ring uses RingPlan instead of uniformPlan.
	Ring bool
	// Reinit is the share of the drawn columns that start afresh, in [0, 1]; with Ring, that get jitter.
	Reinit float64
	Seed   uint64
	Group  uint32 // number of the group in the experiment; random draws depend on Group·Parts + part
}

// Buffer is the bookkeeping of one group's replay buffer. It is not safe for concurrent use.
type Buffer struct {
	settings Settings
	state    State
	from     []uint64 // [B], scratch
	marked   []bool   // [M], scratch
}

// State is the complete state of a Buffer, for a cut.
type State struct {
	Start   []uint64 // [M] scan at which the column in the slot last started from the reference
	Pointer uint64   // ring: slot of the next write
	Next    uint64   // the first scan that may be committed next

	// Columns over the whole run: drawn + refilled = written + dropped.
	Drawn    uint64 // continued from a slot
	Refilled uint64 // restarted
	Written  uint64
	Dropped  uint64 // not written, because the ring is smaller than the batch
}

// New returns a buffer whose columns all start at scan 0.
func New(s Settings) (*Buffer, error) {
	var errs []error
	if s.Live < 1 || s.Live > math.MaxInt32 {
		errs = append(errs, fmt.Errorf("buffer: %d live columns, want 1 to %d", s.Live, math.MaxInt32))
	}
	if !s.Ring && s.Slots < s.Live {
		errs = append(errs, fmt.Errorf("buffer: %d slots, want at least the %d live columns", s.Slots, s.Live))
	}
	if s.Slots < 1 || s.Slots > math.MaxInt32 {
		errs = append(errs, fmt.Errorf("buffer: %d slots, want 1 to %d", s.Slots, math.MaxInt32))
	}
	if s.Parts = max(s.Parts, 1); s.Slots%s.Parts != 0 || s.Live%s.Parts != 0 || s.Ring && s.Parts > 1 {
		errs = append(errs, fmt.Errorf("buffer: %d parts of %d slots and %d live columns, ring %t, want a divisor of both, and 1 of a ring", s.Parts, s.Slots, s.Live, s.Ring))
	}
	if !(s.Reinit >= 0 && s.Reinit <= 1) {
		errs = append(errs, fmt.Errorf("buffer: reinit: %g, want a share in [0, 1]", s.Reinit))
	}
	if err := errors.Join(errs...); err != nil {
		return nil, err
	}
	return &Buffer{settings: s, state: State{Start: make([]uint64, s.Slots)}, from: make([]uint64, s.Live), marked: make([]bool, s.Slots)}, nil
}

// Plan returns the plan for a scan and changes nothing. With the uniform policy, it depends only on the scan; with a ring, also on the last
// Commit.
func (b *Buffer) Plan(scan uint64) Plan {
	s := b.settings
	if !s.Ring {
		var plan Plan
		for part := range s.Parts {
			draws := rng.New(s.Seed, rng.Buffer, scan, s.Group*uint32(s.Parts)+uint32(part))
			plan.add(uniformPlan(s.Slots/s.Parts, s.Live/s.Parts, s.Reinit, draws), part*s.Slots/s.Parts)
		}
		return plan
	}
	draws := rng.New(s.Seed, rng.Buffer, scan, s.Group)
	offsets := ringOffsets(s.Slots, s.Live, draws.IntN)
	var perm []int
	if s.Reinit > 0 {
		perm = draws.Perm(s.Live)
	}
	return RingPlan(s.Slots, int(b.state.Pointer), offsets, perm, s.Reinit)
}

// Commit records that a plan was executed in a scan. Scans must be committed once and in order. restarted says for each row whether a
// walker from the reference reached the target rung in this scan (a tempered restart, which resets the age); nil without tempering. If
// Commit returns an error, nothing changes.
func (b *Buffer) Commit(scan uint64, plan Plan, restarted []bool) error {
	s := &b.state
	if scan < s.Next {
		return fmt.Errorf("buffer: commit of scan %d, want scan %d or a later one", scan, s.Next)
	}
	if err := b.checkPlan(plan, restarted); err != nil {
		return fmt.Errorf("buffer: commit of scan %d: %w", scan, err)
	}
	// Read all rows before writing any, since a ring may overwrite slots from which later rows were drawn.
	for j, slot := range plan.Draw {
		b.from[j] = s.Start[slot]
		if plan.Fresh[j] || restarted != nil && restarted[j] {
			b.from[j] = scan
		}
	}
	for j, slot := range plan.Write {
		if plan.Fresh[j] {
			s.Refilled++
		} else {
			s.Drawn++
		}
		if slot < 0 {
			s.Dropped++
			continue
		}
		s.Written++
		s.Start[slot] = b.from[j]
	}
	if b.settings.Ring {
		s.Pointer = ringNext(b.settings.Slots, b.settings.Live, s.Pointer)
	}
	s.Next = scan + 1
	return nil
}

func (b *Buffer) checkPlan(plan Plan, restarted []bool) error {
	n := b.settings.Live
	for _, f := range []struct {
		name string
		n    int
	}{{"draw", len(plan.Draw)}, {"fresh", len(plan.Fresh)}, {"jitter", len(plan.Jitter)}, {"write", len(plan.Write)}} {
		if f.n != n {
			return fmt.Errorf("%s has %d rows, want %d", f.name, f.n, n)
		}
	}
	if restarted != nil && len(restarted) != n {
		return fmt.Errorf("restarts of %d rows, want %d", len(restarted), n)
	}
	for _, slot := range plan.Draw {
		if slot < 0 || int(slot) >= b.settings.Slots {
			return fmt.Errorf("draw from slot %d, want 0 to %d", slot, b.settings.Slots-1)
		}
	}
	var err error
	done := 0
	for j, slot := range plan.Write {
		switch {
		case int(slot) >= b.settings.Slots || slot < -1:
			err = fmt.Errorf("write to slot %d, want −1 to %d", slot, b.settings.Slots-1)
		case !b.settings.Ring && slot != plan.Draw[j]:
			err = fmt.Errorf("row %d was drawn from slot %d and goes to slot %d, want the same slot", j, plan.Draw[j], slot)
		case slot >= 0 && b.marked[slot]:
			err = fmt.Errorf("write to slot %d twice", slot)
		}
		if err != nil {
			break
		}
		if slot >= 0 {
			b.marked[slot] = true
		}
		done++
	}
	for _, slot := range plan.Write[:done] {
		if slot >= 0 {
			b.marked[slot] = false
		}
	}
	return err
}

// Snapshot returns a copy of the state.
func (b *Buffer) Snapshot() State {
	s := b.state
	s.Start = slices.Clone(s.Start)
	return s
}

// Restore replaces the state by a copy of s, if s fits the buffer and passes Check.
func (b *Buffer) Restore(s State) error {
	if err := b.check(s); err != nil {
		return fmt.Errorf("buffer: restore: %w", err)
	}
	s.Start = slices.Clone(s.Start)
	b.state = s
	return nil
}

// Check verifies the conservation laws: what was drawn or refilled was written or dropped, in whole scans; no column starts in
// the future; the pointer is inside the ring.
func (b *Buffer) Check() error {
	if err := b.check(b.state); err != nil {
		return fmt.Errorf("buffer: conservation: %w", err)
	}
	return nil
}

func (b *Buffer) check(s State) error {
	slots, live := b.settings.Slots, uint64(b.settings.Live)
	if len(s.Start) != slots {
		return fmt.Errorf("%d slots, want %d", len(s.Start), slots)
	}
	if s.Drawn+s.Refilled != s.Written+s.Dropped || (s.Drawn+s.Refilled)%live != 0 {
		return fmt.Errorf("%d drawn and %d refilled, but %d written and %d dropped, want equal sums in scans of %d", s.Drawn, s.Refilled, s.Written, s.Dropped, live)
	}
	if scans := (s.Drawn + s.Refilled) / live; scans > s.Next {
		return fmt.Errorf("%d columns in %d scans of %d", s.Drawn+s.Refilled, s.Next, live)
	}
	if !b.settings.Ring && (s.Dropped != 0 || s.Pointer != 0) {
		return fmt.Errorf("%d columns dropped, pointer %d, want none without a ring", s.Dropped, s.Pointer)
	}
	if s.Pointer >= uint64(slots) {
		return fmt.Errorf("pointer %d, want below %d", s.Pointer, slots)
	}
	for slot, start := range s.Start {
		if start > s.Next || start == s.Next && s.Next > 0 {
			return fmt.Errorf("slot %d started at scan %d, want before scan %d", slot, start, s.Next)
		}
	}
	return nil
}
