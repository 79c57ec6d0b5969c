package tempering

import (
	"fmt"
	"math"
	"slices"
)

// maxDoublings bounds the factor of a step size: 2^±10.
const maxDoublings = 10

// The step size of a stuck rung falls at once, see [StepSizes.Fall]. In many dimensions MALA accepts stuckAccept of its proposals with
// 2.8 times its best step size, and one in 10,000 with 3.6 times that size, so a fall does not end far below it.
const (
	stuckAccept       = 0.01
	stuckFall         = 2 * math.Ln2 // of ln ε, with an acceptance below stuckAccept
	stillFall         = math.Ln10    // without any
	minStuckProposals = 64           // fewer may all be rejected by chance
	maxHalvings       = 24           // bounds the factor after falls
)

// StepSizes adapts the step size ε of every rung so that its explorer reaches an acceptance a*, by stochastic approximation (Robbins and
// Monro 1951): at an adaptation point
//
//	ln ε_i ← ln ε_i + γ_t·(mean acceptance of rung i since the last one − a*),   γ_t = (t + 10)^−0.6,
//
// at most ten doublings from the first value, unless it has fallen further. Step sizes belong to the rung, not to the states that visit it.
// A StepSizes is not safe for concurrent use.
type StepSizes struct {
	target float64
	state  StepSizesState
}

// StepSizesState is the state of a StepSizes as plain slices for a cut, each [K].
type StepSizesState struct {
	Log   []float64 // ln of the factor
	Sum   []float64 // of acceptances since the last move
	Count []uint64  // and their number
	Moves uint64    // t
}

func (s StepSizesState) clone() StepSizesState {
	s.Log, s.Sum, s.Count = slices.Clone(s.Log), slices.Clone(s.Sum), slices.Clone(s.Count)
	return s
}

// NewStepSizes returns factors of 1 for the rungs. The target acceptance is in (0, 1): 0.574 for MALA, 0.65 for
// Hamiltonian Monte Carlo.
func NewStepSizes(rungs int, target float64) (*StepSizes, error) {
	if rungs < 1 {
		return nil, fmt.Errorf("tempering: step sizes: %d rungs, want at least 1", rungs)
	}
	if !(target > 0 && target < 1) {
		return nil, fmt.Errorf("tempering: step sizes: target acceptance %g, want a value in (0, 1)", target)
	}
	return &StepSizes{target, StepSizesState{Log: make([]float64, rungs), Sum: make([]float64, rungs), Count: make([]uint64, rungs)}}, nil
}

// Observe adds the acceptance of each rung's explorer over one scan, [K], mean over its chains. Use NaN for a rung without acceptance,
// which draws its states independently.
func (s *StepSizes) Observe(accept []float64) {
	for i, a := range accept {
		if !math.IsNaN(a) {
			s.state.Sum[i] += a
			s.state.Count[i]++
		}
	}
}

// Move changes the factors at an adaptation point and reports whether any changed. A rung without an acceptance since the last move
// keeps its factor; without any acceptance the point does not count.
func (s *StepSizes) Move() (moved bool) {
	st := &s.state
	if slices.Max(st.Count) == 0 {
		return false
	}
	const bound = maxDoublings * math.Ln2
	gamma := pow(float64(st.Moves)+10, -0.6)
	for i, n := range st.Count {
		if n == 0 {
			continue
		}
		next := st.Log[i] + float64(gamma*(st.Sum[i]/float64(n)-s.target))
		if st.Log[i] < -bound { // it has fallen
			next = max(next, -maxHalvings*math.Ln2)
		} else {
			next = min(max(next, -bound), bound)
		}
		moved = moved || next != st.Log[i]
		st.Log[i], st.Sum[i], st.Count[i] = next, 0, 0
	}
	st.Moves++
	return moved
}

// Fall divides the factors of the rungs that have accepted next to nothing since the last move, and reports whether any changed. proposals
// is the number of those behind each observation. It must come before Move, which would need hundreds of points for a step size that is
// far too large. γ_t then starts again, so that a factor can recover soon.
func (s *StepSizes) Fall(proposals int) (fell bool) {
	st := &s.state
	const floor = -maxHalvings * math.Ln2
	for i, n := range st.Count {
		if n*uint64(proposals) < minStuckProposals || st.Sum[i] >= stuckAccept*float64(n) || st.Log[i] <= floor {
			continue
		}
		by := stuckFall
		if st.Sum[i] == 0 {
			by = stillFall
		}
		st.Log[i], st.Sum[i], st.Count[i] = max(st.Log[i]-by, floor), 0, 0
		st.Moves, fell = 0, true
	}
	return fell
}

// Scale multiplies the factors by positive ratios, [K], as far as their bounds allow.
func (s *StepSizes) Scale(ratios []float64) {
	for i, ratio := range ratios {
		s.state.Log[i] = min(max(s.state.Log[i]+math.Log(ratio), -maxHalvings*math.Ln2), maxDoublings*math.Ln2)
	}
}

// Factors multiply the rungs' own step sizes, [K].
func (s *StepSizes) Factors() []float64 {
	out := make([]float64, len(s.state.Log))
	for i, l := range s.state.Log {
		out[i] = exp(l)
	}
	return out
}

// Snapshot returns a copy of the state.
func (s *StepSizes) Snapshot() StepSizesState { return s.state.clone() }

// Restore replaces the state by a copy of st, if st fits.
func (s *StepSizes) Restore(st StepSizesState) error {
	k := len(s.state.Log)
	if len(st.Log) != k || len(st.Sum) != k || len(st.Count) != k {
		return fmt.Errorf("tempering: step sizes: restore: %d, %d and %d values, want %d of each", len(st.Log), len(st.Sum), len(st.Count), k)
	}
	for i := range k {
		if !(st.Log[i] >= -maxHalvings*math.Ln2 && st.Log[i] <= maxDoublings*math.Ln2) {
			return fmt.Errorf("tempering: step sizes: restore: ln of the factor %g on rung %d, want at most %d doublings or %d halvings", st.Log[i], i, maxDoublings, maxHalvings)
		}
		if !(st.Sum[i] >= 0) || math.IsInf(st.Sum[i], 1) {
			return fmt.Errorf("tempering: step sizes: restore: acceptance sum %g on rung %d, want a number of 0 or more", st.Sum[i], i)
		}
	}
	s.state = st.clone()
	return nil
}
