package cuts

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// BufferStats summarise the replay buffer of a cut, over all groups.
type BufferStats struct {
	Step     int          `json:"step"`     // step of the cut
	Groups   int          `json:"groups"`   //
	Columns  int          `json:"columns"`  // columns per group
	Live     int          `json:"live"`     // columns per group that a scan moves
	Dim      int          `json:"dim"`      // numbers in a state
	Bytes    uint64       `json:"bytes"`    // size of the states
	AgeMin   uint64       `json:"age_min"`  // scans since a column last started from the reference
	AgeMean  float64      `json:"age_mean"` //
	AgeMax   uint64       `json:"age_max"`  //
	Drawn    uint64       `json:"drawn"`    // columns that scans continued, over the whole run
	Refilled uint64       `json:"refilled"` // columns that scans restarted
	Restarts uint64       `json:"restarts"` // walkers that reached the target from the reference
	Trips    uint64       `json:"trips"`    // and back to the reference
	Rungs    []BufferRung `json:"rungs"`
}

// BufferRung summarises the coordinates of the states on one rung.
type BufferRung struct {
	Rung int     `json:"rung"`
	Beta float64 `json:"beta"` // of the first group
	Mean float64 `json:"mean"`
	Std  float64 `json:"std"`
	Min  float64 `json:"min"`
	Max  float64 `json:"max"`
}

// Buffer is the replay buffer of a cut: every chain in the state where the next scan continues, with its statistics. The error of
// ReadBuffer is [ErrNoChains] for a training that does not keep chains between steps.
type Buffer struct{ groups []*ChainRecord }

// ReadBuffer reads the buffer of a cut and checks the conservation laws.
func ReadBuffer(cut *checkpoint.Cut) (*Buffer, error) {
	groups, err := ReadGroups(cut)
	if err != nil {
		return nil, err
	}
	return &Buffer{groups}, nil
}

// BufferOf returns the buffer that the records of a cut's groups describe.
func BufferOf(groups []*ChainRecord) *Buffer { return &Buffer{groups} }

// Fill returns the share of a cut's columns that scans have moved; 0 for a training that keeps no chains between steps. It does not read
// the states, since the leader calls it for every cut.
func Fill(cut *checkpoint.Cut) float64 {
	used, all := 0, 0
	for g := range NumGroups(cut) {
		group, err := GroupCut(cut, g)
		if err != nil {
			return 0
		}
		starts, err := checkpoint.Values[uint64](group.Files["chains"], "column_start", -1)
		if err != nil {
			return 0
		}
		all += len(starts)
		scans, err := checkpoint.Values[uint64](group.Files["chains"], "scans", len(starts))
		if err != nil { // a single rung has no counts: all columns are live
			used += len(starts)
			continue
		}
		for _, n := range scans {
			if n > 0 {
				used++
			}
		}
	}
	if all == 0 {
		return 0
	}
	return float64(used) / float64(all)
}

// Stats summarises the buffer.
func (b *Buffer) Stats() BufferStats {
	first := b.groups[0]
	s := BufferStats{Step: first.Step, Groups: len(b.groups), Columns: first.Pool, Live: first.Chains, Dim: first.Dim, AgeMin: math.MaxUint64}
	sums := make([]moment, first.Rungs)
	for _, g := range b.groups {
		for _, age := range ages(g) {
			s.AgeMin, s.AgeMax = min(s.AgeMin, age), max(s.AgeMax, age)
			s.AgeMean += float64(age) / float64(len(b.groups)*g.Pool)
		}
		s.Drawn, s.Refilled = s.Drawn+g.Buffer.Drawn, s.Refilled+g.Buffer.Refilled
		if g.Live != nil {
			for c := range g.Pool {
				s.Restarts, s.Trips = s.Restarts+g.Live.Restarts[c], s.Trips+g.Live.Trips[c]
			}
		}
		s.Bytes += uint64(g.Rungs * g.Pool * StateSize(g.Space, g.Dim))
		for k := range sums {
			for _, v := range g.States[k*g.Pool*g.Dim : (k+1)*g.Pool*g.Dim] {
				sums[k].add(float64(v))
			}
		}
	}
	for k, m := range sums {
		s.Rungs = append(s.Rungs, BufferRung{Rung: k, Beta: first.Betas[k], Mean: m.mean, Std: math.Sqrt(m.squares / m.n), Min: m.min, Max: m.max})
	}
	return s
}

// moment computes mean and variance without cancellation (Welford).
type moment struct{ n, mean, squares, min, max float64 }

func (m *moment) add(v float64) {
	if m.n++; m.n == 1 {
		m.min, m.max = v, v
	}
	d := v - m.mean
	m.mean += d / m.n
	m.squares += float64(d * (v - m.mean))
	m.min, m.max = min(m.min, v), max(m.max, v)
}

// ages returns for each column the scans since it last started from the reference.
func ages(g *ChainRecord) []uint64 {
	out := make([]uint64, g.Pool)
	for c, start := range g.Buffer.Start {
		out[c] = g.Buffer.Next - start
	}
	return out
}

// name returns the name of an array, with the group before it if there are several.
func (b *Buffer) name(group int, format string, args ...any) string {
	name := fmt.Sprintf(format, args...)
	if len(b.groups) > 1 {
		name = fmt.Sprintf("group%d_%s", group, name)
	}
	return name
}

// Arrays returns the buffer as arrays for an npz file, for every group: rung0 to rungN [columns, dim], from the hottest to the target;
// ages [columns], in scans; and with a ladder labels [rungs, columns], the walker on each rung, and betas [rungs]. With several
// groups, the names begin with group0_ and so on.
func (b *Buffer) Arrays() []states.Array {
	var out []states.Array
	for i, g := range b.groups {
		size := g.Pool * g.Dim
		for k := range g.Rungs {
			out = append(out, states.Array{Name: b.name(i, "rung%d", k), Shape: []int{g.Pool, g.Dim}, Data: g.States[k*size : (k+1)*size]})
		}
		scans := make([]int64, g.Pool)
		for c, age := range ages(g) {
			scans[c] = int64(age)
		}
		out = append(out, states.Array{Name: b.name(i, "ages"), Shape: []int{g.Pool}, Data: scans})
		if g.Live != nil {
			out = append(out, states.Array{Name: b.name(i, "labels"), Shape: []int{g.Rungs, g.Pool}, Data: g.Live.Labels},
				states.Array{Name: b.name(i, "betas"), Shape: []int{g.Rungs}, Data: g.Betas})
		}
	}
	return out
}

// SetArrays replaces the buffer by arrays as Arrays returns them, their numbers as float64. All rungs of all groups must be there. Ages and
// labels are optional and otherwise stay the same; betas are ignored, since the ladder belongs to the training. The states must be in the
// coordinates of the cut's model: x and the arrays whose names begin with data_, in which `coordinator buffer export` gives units, are ignored
// too. cut is the one that the buffer was read from. If an array has a wrong shape, a number is not finite, or a column does not have each
// walker once, neither the buffer nor cut changes.
func (b *Buffer) SetArrays(cut *checkpoint.Cut, given []states.Array) error {
	byName := map[string]states.Array{}
	for _, a := range given {
		byName[a.Name] = a
	}
	var faults []error
	// take returns the numbers of an array; nil if it is missing or has a wrong shape.
	take := func(name string, required bool, shape ...int) []float64 {
		a, ok := byName[name]
		delete(byName, name)
		values, isFloat := a.Data.([]float64)
		switch {
		case !ok && required:
			faults = append(faults, fmt.Errorf("array %q: missing, want shape %v", name, shape))
		case !ok:
		case !slices.Equal(a.Shape, shape):
			faults = append(faults, fmt.Errorf("array %q: shape %v, want %v", name, a.Shape, shape))
		case !isFloat:
			faults = append(faults, fmt.Errorf("array %q: %T, want float64", name, a.Data))
		default:
			if i := slices.IndexFunc(values, func(v float64) bool { return math.IsNaN(v) || math.Abs(v) > math.MaxFloat32 }); i >= 0 {
				faults = append(faults, fmt.Errorf("array %q: number %d is %g, want finite ones of float32", name, i, values[i]))
				return nil
			}
			return values
		}
		return nil
	}
	changed := make([]*ChainRecord, len(b.groups))
	for i, old := range b.groups {
		g := *old
		g.States = make([]float32, 0, len(old.States))
		for k := range g.Rungs {
			for _, v := range take(b.name(i, "rung%d", k), true, g.Pool, g.Dim) {
				g.States = append(g.States, float32(v))
			}
		}
		if scans := take(b.name(i, "ages"), false, g.Pool); scans != nil {
			g.Buffer.Start = make([]uint64, g.Pool)
			for c, age := range scans {
				if age != math.Trunc(age) || age < 0 || age > float64(g.Buffer.Next) {
					faults = append(faults, fmt.Errorf("array %q: column %d is %g scans old, want a whole number from 0 to %d", b.name(i, "ages"), c, age, g.Buffer.Next))
					break
				}
				g.Buffer.Start[c] = g.Buffer.Next - uint64(age)
			}
		}
		if g.Live != nil {
			if labels := take(b.name(i, "labels"), false, g.Rungs, g.Pool); labels != nil {
				live := *g.Live
				live.Labels = make([]int32, len(labels))
				for at, v := range labels {
					if live.Labels[at] = -1; v == math.Trunc(v) { // −1 is refused below, with the column in the error
						live.Labels[at] = int32(min(max(v, -1), math.MaxInt32))
					}
				}
				g.Live = &live
			}
		}
		delete(byName, b.name(i, "betas"))
		delete(byName, b.name(i, "x"))
		changed[i] = &g
	}
	for _, a := range given {
		if _, left := byName[a.Name]; left && !strings.HasPrefix(a.Name, "data_") {
			faults = append(faults, fmt.Errorf("array %q: not one of a buffer of %d rungs of %d columns", a.Name, b.groups[0].Rungs, b.groups[0].Pool))
		}
	}
	if len(faults) == 0 {
		for i, g := range changed {
			if err := g.Check(); err != nil {
				faults = append(faults, fmt.Errorf("%s: %w", b.name(i, "labels, ages"), err))
			}
			if err := g.checkStates(); err != nil {
				faults = append(faults, fmt.Errorf("%s: %w", b.name(i, "rungs"), err))
			}
		}
	}
	if err := errors.Join(faults...); err != nil {
		return err
	}
	for i, g := range changed {
		group, err := GroupCut(cut, i)
		if err != nil {
			return err
		}
		if err := g.Write(group); err != nil { // group shares its tensors with cut
			return err
		}
	}
	b.groups = changed
	return nil
}
