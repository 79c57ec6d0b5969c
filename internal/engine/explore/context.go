package explore

import (
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
)

// SetContexts sets the context of every ladder for the next scans, [Chains·Context]. The chains keep the slice.
func (c *Chains) SetContexts(x []float32) { c.contexts = x }

// context returns the input with the contexts of the ladders; none for an unconditional energy.
func (c *Chains) context() []programs.Input {
	if c.spec.Context == 0 {
		return nil
	}
	return []programs.Input{programs.Brought(programs.Context, c.contexts, c.spec.Chains, c.spec.Context)}
}

// poolOnHost reports whether the replay buffer is in the memory of the host. It is for a conditional energy, whose buffer has a column for
// every training row: a scan then costs the same for any number of rows, and the device needs no memory for them.
func (s Spec) poolOnHost() bool { return s.Pool > 0 && s.Context > 0 }

// turnColumns does for a pool on the host what the program of begin does for one on the device. It writes the live columns back after their
// sweep, and returns a draw that replaces all rows by those of the next columns.
func (c *Chains) turnColumns(d Draw) (Draw, error) {
	rows, dim := c.spec.rows(), c.spec.dim()
	next := Draw{Perm: d.Perm, Incoming: d.Incoming, Keep: make([]float32, rows), Add: make([]float32, rows*dim)}
	if d.Slots == nil { // the same columns go on
		for i := range next.Keep {
			next.Keep[i] = 1
		}
		return next, nil
	}
	live, err := c.Live()
	if err != nil {
		return Draw{}, err
	}
	ends := slices.Concat(live, d.Incoming)
	state := func(of []float32, i int32) []float32 { return of[int(i)*dim:][:dim] }
	for row, slot := range d.Write {
		if slot >= 0 {
			copy(state(c.hostPool, slot), state(ends, d.Perm[row]))
		}
	}
	for row, slot := range d.Slots {
		start := state(c.hostPool, slot)
		if !(d.Keep[row] > 0) {
			start = state(d.Add, int32(row))
		}
		copy(next.Add[row*dim:], start)
	}
	return next, nil
}
