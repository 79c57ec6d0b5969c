package buffer

import (
	"fmt"
	"math"
	"slices"
	"sync"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// Visits is the number of batches for which a row keeps its slot if the rows exceed the buffer. The first visit starts from the reference,
// so fewer would leave more chains far from equilibrium, and more would show a training fewer rows.
const Visits = 8

// RowSchedule assigns the slots of a buffer to the rows of a conditional model, whose chains each belong to one context, and says which of
// them are in a batch. Every epoch shuffles the slots of each part and cuts them into batches; a remainder sits the epoch out, so that no
// batch has a slot twice.
//
// With at least as many slots as rows, slot s belongs to row s mod rows for ever. With fewer, a slot passes to another row after [Visits]
// epochs, a share of the slots in each epoch, and all rows get their turn equally often.
//
// The answers depend only on the number of the batch. A RowSchedule is safe for concurrent use.
type RowSchedule struct {
	rows, slots, live, parts int
	stride                   int // has no divisor in common with rows
	seed                     uint64

	mu     sync.Mutex
	epochs [2]int     // of the orders, by parity; −1 for none
	orders [2][][]int // of the slots of each part
}

// SlotsFor returns the number of slots for rows in batches of live, if there may be at most limit: one for each row, or as many for each as a
// batch needs. The result is at least live, and like it a multiple of parts.
func SlotsFor(rows, live, parts, limit int) int {
	rows = max(1, rows)
	wanted := (live + rows - 1) / rows * rows
	return max(live, min((wanted+parts-1)/parts, limit/parts)*parts)
}

// NewRowSchedule returns the schedule of rows in a buffer with the Slots, Live, Parts and Seed of s.
func NewRowSchedule(rows int, s Settings) (*RowSchedule, error) {
	parts := max(1, s.Parts)
	if rows < 1 || rows > math.MaxInt32 || s.Live < 1 || s.Slots < s.Live || s.Slots > math.MaxInt32 || s.Slots%parts != 0 || s.Live%parts != 0 {
		return nil, fmt.Errorf("buffer: %d rows in %d slots and batches of %d, want 1 to %d rows and slots, a slot for each row of a batch, and both in %d equal parts",
			rows, s.Slots, s.Live, math.MaxInt32, parts)
	}
	// Multiples of the golden section spread any range of slots evenly over the rows, which may be sorted.
	stride := int(float64(rows) / math.Phi)
	for gcd(stride, rows) != 1 {
		stride++
	}
	return &RowSchedule{rows: rows, slots: s.Slots, live: s.Live, parts: parts, stride: stride, seed: s.Seed, epochs: [2]int{-1, -1}}, nil
}

func gcd(a, b int) int {
	for b != 0 {
		a, b = b, a%b
	}
	return a
}

// Batch returns the slots of batch number n and their rows, [Live] each. The slots are different, and sorted.
func (r *RowSchedule) Batch(n int) (slots []int32, rows []int) {
	size, each := r.slots/r.parts, r.live/r.parts
	batches := size / each // of an epoch
	epoch, first := n/batches, n%batches*each
	for part, order := range r.order(epoch) {
		for _, slot := range order[first : first+each] {
			slots = append(slots, int32(part*size+slot))
		}
	}
	slices.Sort(slots)
	rows = make([]int, len(slots))
	for j, slot := range slots {
		rows[j] = r.row(int(slot), epoch)
	}
	return slots, rows
}

// Indices returns the rows of batch number n, [Live].
func (r *RowSchedule) Indices(n int) []int {
	_, rows := r.Batch(n)
	return rows
}

// row returns the row that has a slot in an epoch.
func (r *RowSchedule) row(slot, epoch int) int {
	if r.slots >= r.rows {
		return slot % r.rows
	}
	turn := (epoch + slot%Visits) / Visits
	return (slot + turn*r.slots) % r.rows * r.stride % r.rows
}

// order returns the order of the slots of each part in an epoch. Two epochs are kept, since a step also reads the batch of the next one.
func (r *RowSchedule) order(epoch int) [][]int {
	r.mu.Lock()
	defer r.mu.Unlock()
	at := epoch % 2
	if r.epochs[at] != epoch {
		r.epochs[at], r.orders[at] = epoch, make([][]int, r.parts)
		for part := range r.orders[at] {
			r.orders[at][part] = rng.New(r.seed, rng.Shuffle, uint64(epoch), uint32(part)).Perm(r.slots / r.parts)
		}
	}
	return r.orders[at]
}

// RowPlan returns the plan of a scan on the given slots, which are to have the chains of the given rows, [Live] each. owners has the row whose
// chains each slot has, or −1, [Slots], and is updated: a slot starts afresh if it changes hands, and else with probability Reinit.
func (b *Buffer) RowPlan(scan uint64, slots []int32, rows []int, owners []int32) Plan {
	s := b.settings
	plan := Plan{Draw: slots, Write: slots, Fresh: make([]bool, len(slots)), Jitter: make([]bool, len(slots))}
	draws := rng.New(s.Seed, rng.Buffer, scan, s.Group)
	for j, slot := range slots {
		restarts := s.Reinit > 0 && draws.Float64() < s.Reinit
		plan.Fresh[j] = restarts || int(owners[slot]) != rows[j]
		owners[slot] = int32(rows[j])
	}
	return plan
}
