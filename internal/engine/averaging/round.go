package averaging

import (
	"bytes"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
)

// maxNormRatio is the largest ratio of a contribution's norm to the running median.
const maxNormRatio = 10

var (
	// ErrStale is returned for a contribution to another round or generation.
	ErrStale = errors.New("not of this round")
	// ErrConflict is returned for a second contribution of a group to a round that differs from its first.
	ErrConflict = errors.New("differs from the group's first")
)

// Contribution is what one group sends to one round.
type Contribution struct {
	Generation uint64
	Round      uint64
	Group      int    // 0 to groups − 1
	Vector     Vector // the result of [Group.Contribution]
	// Measure is set if the group has measured its contribution itself. A round of no elements, which only judges, then needs no Vector.
	Measure *Measure
	Weight  int // chains on the target rung that are not warming; read under outer: sync

	Replica string // for messages: who sent it, after which optimizer step, with which loss
	Step    int
	Loss    float64
}

// Measure has what decides whether a contribution is refused, see [Group.Measure].
type Measure struct {
	Norm    float64 // of the group's change or its gradient; NaN if an element is not finite
	Element int     // index of the first one that is not finite; −1 if all are finite
	Value   float32 // of that element
}

// Refused reports whether a round with this [Round.Median] refuses the contribution.
func (m Measure) Refused(median float64) bool {
	return m.Element >= 0 || median > 0 && m.Norm > maxNormRatio*median
}

// Poisoned says that a contribution was refused: it has a number that is not finite, or it is far larger than those of earlier rounds.
type Poisoned struct {
	Round   uint64
	Group   int
	Replica string
	Step    int
	Loss    float64

	Element int     // index of the first one that is not finite; −1 if all are finite
	Value   float32 // of that element
	Norm    float64 // of the group's change or its gradient; NaN if an element is not finite
	Median  float64 // running median of the norms; 0 if too few rounds are known
}

func (p *Poisoned) Error() string {
	who := fmt.Sprintf("averaging: round %d: contribution of group %d (replica %s, step %d, loss %g) refused: ", p.Round, p.Group, p.Replica, p.Step, p.Loss)
	if p.Element >= 0 {
		return who + fmt.Sprintf("element %d is %g, want finite numbers", p.Element, p.Value)
	}
	return who + fmt.Sprintf("norm %.4g, want at most %d times the running median %.4g", p.Norm, maxNormRatio, p.Median)
}

// NoneLeft says that every contribution to a round was refused. The experiment stops.
type NoneLeft struct {
	Round   uint64
	Refused []*Poisoned // by group
}

func (e *NoneLeft) Error() string {
	why := make([]string, len(e.Refused))
	for i, p := range e.Refused {
		why[i] = p.Error()
	}
	return fmt.Sprintf("averaging: round %d: every contribution was refused: %s", e.Round, strings.Join(why, "; "))
}

// Unwrap gives the refusals.
func (e *NoneLeft) Unwrap() []error {
	errs := make([]error, len(e.Refused))
	for i, p := range e.Refused {
		errs[i] = p
	}
	return errs
}

// Round collects the contributions to one averaging round, see [Outer.Open]. The result does not depend on their order
// or on repetitions. A Round is not safe for concurrent use.
type Round struct {
	generation, number uint64
	format             string
	n                  int
	weighted           bool
	base               []float32 // norms are measured from here; nil if vectors are differences
	median             float64   // of the norms of earlier rounds; 0 = not known

	arrived []*arrival // by group
}

type arrival struct {
	vector Vector
	weight int
	norm   float64
	fault  *Poisoned // nil = accepted
}

// Number is the number of the round, from 0.
func (r *Round) Number() uint64 { return r.number }

// Median is the running median of the norms of earlier rounds, which limits those of this round; 0 if too few are known.
func (r *Round) Median() float64 { return r.median }

// Add takes a contribution and keeps its vector. The error is [ErrStale], [ErrConflict], a *[Poisoned], or says what is
// malformed. A refused group counts as arrived: the round continues without it. The same contribution again gets the
// same answer again.
func (r *Round) Add(c Contribution) error {
	fail := func(format string, args ...any) error {
		return fmt.Errorf("averaging: round %d: contribution of group %d: "+format, append([]any{r.number, c.Group}, args...)...)
	}
	switch {
	case c.Generation != r.generation || c.Round != r.number:
		return fail("generation %d and round %d, want %d and %d: %w", c.Generation, c.Round, r.generation, r.number, ErrStale)
	case c.Group < 0 || c.Group >= len(r.arrived):
		return fail("want a group from 0 to %d", len(r.arrived)-1)
	case c.Measure == nil && (c.Vector.format != r.format || c.Vector.n != r.n):
		return fail("%d elements of %q, want %d of %s", c.Vector.n, c.Vector.format, r.n, r.format)
	case c.Weight < 0:
		return fail("weight %d, want 0 or more", c.Weight)
	}
	if before := r.arrived[c.Group]; before != nil {
		if before.weight != c.Weight || !bytes.Equal(before.vector.data, c.Vector.data) {
			return fail("%w", ErrConflict)
		}
		return before.err()
	}
	m := c.Measure
	if m == nil {
		m = new(measure(c.Vector, r.base))
	}
	a := &arrival{vector: c.Vector, weight: c.Weight, norm: m.Norm}
	if m.Refused(r.median) {
		a.fault = &Poisoned{
			Round: r.number, Group: c.Group, Replica: c.Replica, Step: c.Step, Loss: c.Loss,
			Element: m.Element, Value: m.Value, Norm: m.Norm, Median: r.median,
		}
	}
	r.arrived[c.Group] = a
	return a.err()
}

func (a *arrival) err() error {
	if a.fault == nil {
		return nil // not a nil *Poisoned, which is not a nil error
	}
	return a.fault
}

// measure returns the measure with the norm ‖v − origin‖; a nil origin is 0.
func measure(v Vector, origin []float32) Measure {
	buf, zeros := make([]float32, min(tile, v.n)), make([]float32, min(tile, v.n))
	var squares float64
	for from := 0; from < v.n; from += tile {
		x := v.read(buf[:min(tile, v.n-from)], from)
		base := zeros
		if origin != nil {
			base = origin[from:]
		}
		part := squaredDistance(x, base)
		if math.IsNaN(part) || math.IsInf(part, 0) { // the squares of all finite numbers fit into float64
			i := slices.IndexFunc(x, notFinite)
			return Measure{math.NaN(), from + i, x[i]}
		}
		squares += part
	}
	return Measure{Norm: math.Sqrt(squares), Element: -1}
}

// Missing returns the groups that have not contributed, in order.
func (r *Round) Missing() []int {
	var groups []int
	for g, a := range r.arrived {
		if a == nil {
			groups = append(groups, g)
		}
	}
	return groups
}

// Refused returns the contributions that were refused so far, by group.
func (r *Round) Refused() []*Poisoned {
	var faults []*Poisoned
	for _, a := range r.arrived {
		if a != nil && a.fault != nil {
			faults = append(faults, a.fault)
		}
	}
	return faults
}

// mean returns the mean of the accepted contributions, as a term to read from, and the median of their norms.
func (r *Round) mean() (mean term, norm float64, err error) {
	if missing := r.Missing(); len(missing) > 0 {
		return nil, 0, fmt.Errorf("averaging: round %d: groups %v are missing, want all %d", r.number, missing, len(r.arrived))
	}
	terms := make([]term, len(r.arrived))
	weights := make([]int, len(r.arrived))
	var norms []float64
	for g, a := range r.arrived {
		if a.fault != nil {
			continue
		}
		if a.vector.n != r.n {
			return nil, 0, fmt.Errorf("averaging: round %d: group %d has sent only its measure, want %d elements", r.number, g, r.n)
		}
		terms[g], weights[g] = a.vector, 1
		if r.weighted {
			weights[g] = a.weight
		}
		norms = append(norms, a.norm)
	}
	if len(norms) == 0 {
		return nil, 0, &NoneLeft{r.number, r.Refused()}
	}
	mean, err = newMean(terms, weights)
	return mean, median(norms), err
}
