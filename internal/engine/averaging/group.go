package averaging

import (
	"fmt"
	"slices"
	"time"
)

// Group is the side of one group: it makes what the group's lead sends to a round, and reads the answer. It is not safe for
// concurrent use.
type Group struct {
	cfg  Config
	n    int
	base []float32 // parameters last published; nil under outer: sync
	enc  *Encoder
	free []byte // see Recycle
}

// NewGroup returns the side of a group that starts at theta. Under outer: sync only the length of theta matters.
func NewGroup(cfg Config, theta []float32) (*Group, error) {
	if err := cfg.Validate(); err != nil {
		return nil, fmt.Errorf("averaging: %w", err)
	}
	enc, err := NewEncoder(cfg.Format, len(theta))
	if err != nil {
		return nil, err
	}
	g := &Group{cfg: cfg, n: len(theta), enc: enc}
	if cfg.Outer != synchronous {
		g.base = slices.Clone(theta)
	}
	return g, nil
}

// Contribution returns what the group sends for its parameters x, or for its gradient under outer: sync. Call it once
// in a round, since the residual changes; a repeated contribution is the same Vector.
func (g *Group) Contribution(x []float32) Vector {
	if len(x) != g.n {
		panic(fmt.Sprintf("averaging: contribution of %d elements, want %d", len(x), g.n))
	}
	v := g.vector()
	if g.cfg.Outer == synchronous || g.cfg.whole() {
		g.enc.write(v, x, 0)
		return v
	}
	moved := make([]float32, min(tile, g.n))
	for from := 0; from < g.n; from += tile {
		part := moved[:min(tile, g.n-from)]
		subtract(part, g.base[from:], x[from:])
		g.enc.write(v, part, from)
	}
	return v
}

// Recycle lets the next contribution overwrite an earlier one, which nobody may read from then on.
func (g *Group) Recycle(contribution Vector) { g.free = contribution.data }

// vector returns the memory for a contribution.
func (g *Group) vector() Vector {
	v := Vector{g.cfg.Format, g.n, g.free}
	g.free = nil
	if len(v.data) != Size(v.format, v.n) {
		return g.enc.empty()
	}
	if v.format == int8b256 { // see quantise
		clear(v.data)
	}
	return v
}

// Measure returns what [Round.Add] would find out about a contribution of the group.
func (g *Group) Measure(contribution Vector) Measure {
	if g.cfg.whole() {
		return measure(contribution, g.base)
	}
	return measure(contribution, nil)
}

// Apply reads what the leader published and returns the group's new parameters, or under outer: sync the mean gradient.
// They must not be changed.
func (g *Group) Apply(update Vector) ([]float32, error) {
	if update.format != g.cfg.Format || update.n != g.n {
		return nil, fmt.Errorf("averaging: update: %d elements of %q, want %d of %s", update.n, update.format, g.n, g.cfg.Format)
	}
	next := make([]float32, g.n)
	for from := 0; from < g.n; from += tile {
		apply(next[from:min(from+tile, g.n)], g.cfg, g.base, update, from)
	}
	if g.cfg.Outer != synchronous {
		g.base = next
	}
	return next, nil
}

// Theta returns the parameters published last, [n]; nil under outer: sync. Only [Group.ApplyAt] may change them.
func (g *Group) Theta() []float32 { return g.base }

// ApplyAt is Apply in place, for the slice of an update that starts at element from. Elements are independent of each other, so an [Outer]
// for each slice gives the bits of one for all, if slices start at multiples of 256.
func (g *Group) ApplyAt(from int, slice Vector) error {
	if slice.format != g.cfg.Format || from < 0 || from+slice.n > len(g.base) {
		return fmt.Errorf("averaging: update: %d elements of %q from element %d, want %s within %d", slice.n, slice.format, from, g.cfg.Format, len(g.base))
	}
	theta := g.base[from : from+slice.n]
	if !g.cfg.differences() {
		slice.Decode(theta)
		return nil
	}
	next := make([]float32, min(tile, slice.n))
	for at := 0; at < slice.n; at += tile {
		next = next[:min(tile, slice.n-at)]
		apply(next, g.cfg, theta, slice, at)
		copy(theta[at:], next)
	}
	return nil
}

// Share replaces the parameters published last by the [Group.Theta] of another group, without a copy. That group applies updates for both.
func (g *Group) Share(theta []float32) { g.base = theta }

// Residual returns a copy of the encoder's residual for a cut; nil if the format has none.
func (g *Group) Residual() []float32 { return g.enc.Residual() }

// Restore goes back to a cut: the parameters last published (nil under outer: sync) and the residual.
func (g *Group) Restore(theta, residual []float32) error {
	if len(theta) != len(g.base) {
		return fmt.Errorf("averaging: restore: parameters of %d elements, want %d", len(theta), len(g.base))
	}
	if err := g.enc.Restore(residual); err != nil {
		return err
	}
	g.base = slices.Clone(theta)
	return nil
}

// Forget drops the residual. A group does this when its contribution was refused, since the residual belongs to that contribution.
func (g *Group) Forget() { clear(g.enc.residual) }

const (
	// remembered is the number of past arrivals and rounds from which deadlines and limits are computed.
	remembered = 32

	minDeadline = 500 * time.Millisecond
	maxDeadline = 10 * time.Minute
)

// Arrivals remembers how long after the opening of their round the last 32 contributions arrived. The times belong to one process and are
// not in a cut: they only decide which replicas the leader asks for a sign of life. The zero value is ready for use.
type Arrivals struct {
	offsets []time.Duration // the last ones, in the order of arrival
}

// Record adds the offset of one contribution.
func (a *Arrivals) Record(offset time.Duration) {
	if len(a.offsets) == remembered {
		a.offsets = slices.Delete(a.offsets, 0, 1)
	}
	a.offsets = append(a.offsets, min(max(offset, 0), maxDeadline))
}

// Deadline is how long after its opening a round waits before it asks after a missing group: the median of the remembered offsets plus four
// times their median absolute deviation, at least half a second and at most ten minutes. Before anything has arrived it is ten minutes.
func (a *Arrivals) Deadline() time.Duration {
	if len(a.offsets) == 0 {
		return maxDeadline
	}
	middle := median(a.offsets)
	deviations := make([]time.Duration, len(a.offsets))
	for i, d := range a.offsets {
		deviations[i] = (d - middle).Abs()
	}
	return min(max(middle+4*median(deviations), minDeadline), maxDeadline)
}

// median returns the middle value, or the mean of the two in the middle if the number of values is even.
func median[T time.Duration | float64](values []T) T {
	v := slices.Sorted(slices.Values(values))
	m := len(v) / 2
	if len(v)%2 == 1 {
		return v[m]
	}
	return v[m-1] + (v[m]-v[m-1])/2
}
