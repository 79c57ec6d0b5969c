package tempering

import (
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// Swept has the results of a sweep.
type Swept struct {
	// Perm, [K·B] rung-major: row k·B+b continues with the state of row Perm[k·B+b]. It belongs to the caller.
	Perm []int32
	// Restarted, [B]: a walker of the column that came from rung 0 was found on the target rung, a tempered restart.
	Restarted []bool

	Attempted, Accepted int // pairs
	NonFinite           int // pairs whose log ratio was NaN or infinite
	Restarts, Trips     int

	// Alpha and Tried, [K−1] by pair, are Σ min(1, exp Δ) and the number of attempts, without warming columns.
	Alpha []float64
	Tried []int
	// Target, [B], is the acceptance min(1, exp Δ) of the pair (K−2, K−1) of each column, NaN if it was not tried; TargetSwapped
	// says where it was accepted.
	Target        []float64
	TargetSwapped []bool
}

func (e *Ensemble) newSwept(live int) Swept {
	if len(e.stay) < e.rungs*live {
		e.stay = rng.Indices(int32(e.rungs * live))
	}
	out := Swept{
		Perm: slices.Clone(e.stay[:e.rungs*live]), Restarted: make([]bool, live),
		Alpha: make([]float64, e.rungs-1), Tried: make([]int, e.rungs-1), Target: make([]float64, live), TargetSwapped: make([]bool, live),
	}
	for j := range out.Target {
		out.Target[j] = math.NaN()
	}
	return out
}

// Sweep ends scan t of the columns in live, each named at most once; nil means all of them in order. v holds V of the explored
// chains, [K·B] with B = len(live), rung-major: v[k·B+b] belongs to rung k of column live[b]. First the positions of the walkers
// are recorded, then every column tries the pairs of its own parity, all together. After an error nothing has changed.
func (e *Ensemble) Sweep(scan uint64, live []int32, v []float64) (Swept, error) {
	b := e.width(live)
	if len(v) != e.rungs*b {
		return Swept{}, fmt.Errorf("tempering: sweep: %d energies, want %d for %d rungs of %d columns", len(v), e.rungs*b, e.rungs, b)
	}
	return e.sweep(scan, live, func(i int) pairEnergies { return pairEnergies{v[i*b:][:b], v[(i+1)*b:][:b], e.betas[i], e.betas[i+1]} })
}

// SweepRatios is [Ensemble.Sweep] for rungs that are any distributions π_i, not hotter ones of a single V. lower holds the logarithms
// log π̃_{i+1} − log π̃_i at the states of rung i, upper the same at those of rung i+1, [(K−1)·B] each, by pair. So both distributions of a pair
// are asked about both states: with each state's energy in its own distribution alone, swaps would change the distributions of the rungs.
func (e *Ensemble) SweepRatios(scan uint64, live []int32, lower, upper []float64) (Swept, error) {
	b := e.width(live)
	if want := (e.rungs - 1) * b; len(lower) != want || len(upper) != want {
		return Swept{}, fmt.Errorf("tempering: sweep: %d and %d ratios, want %d for %d pairs of %d columns", len(lower), len(upper), want, e.rungs-1, b)
	}
	return e.sweep(scan, live, func(i int) pairEnergies { return pairEnergies{lower[i*b:][:b], upper[i*b:][:b], 0, 1} })
}

// width is B, the number of columns of a scan.
func (e *Ensemble) width(live []int32) int {
	if live == nil {
		return e.columns
	}
	return len(live)
}

// pairEnergies has what decides the swaps of a pair: V of the states on its two rungs, [B] each, and the β of both, see [LogRatio].
type pairEnergies struct {
	lower, upper         []float64
	betaLower, betaUpper float64
}

func (e *Ensemble) sweep(scan uint64, live []int32, of func(pair int) pairEnergies) (Swept, error) {
	all := live == nil
	if all {
		live = e.live
	} else if err := e.distinct(live); err != nil {
		return Swept{}, fmt.Errorf("tempering: sweep: %w", err)
	}
	out := e.newSwept(len(live))
	e.record(live, all, &out)
	for parity, t := range e.takeTurns(live, all) {
		if len(t.ladders) == 0 {
			continue
		}
		for i := range Pairs(e.rungs, uint64(parity)) {
			e.sweepPair(scan, i, &t, of(i), &out)
		}
	}
	e.state.NonFinite += uint64(out.NonFinite)
	return out, nil
}

// turn is a set of columns that try the same pairs. Usually it has all columns: then their data are contiguous, and need not be
// gathered.
type turn struct {
	places  []int32  // in the columns of the scan; nil means all of them, in order
	columns []int32  // nil means all of the ensemble, in order
	ladders []uint32 // their numbers over the whole experiment
}

func newTurn(columns int) turn {
	return turn{make([]int32, 0, columns), make([]int32, 0, columns), make([]uint32, 0, columns)}
}

func (t *turn) clear() { t.places, t.columns, t.ladders = t.places[:0], t.columns[:0], t.ladders[:0] }

func (t *turn) add(place, column int32, ladder uint32) {
	t.places, t.columns, t.ladders = append(t.places, place), append(t.columns, column), append(t.ladders, ladder)
}

// takeTurns divides the columns of live by the parity of the pairs that they try, and counts their scans.
func (e *Ensemble) takeTurns(live []int32, all bool) (turns [2]turn) {
	if all && !e.windowed && !e.tossed { // they mostly have the same clock
		odd := 0
		for _, scan := range e.state.Scans {
			odd += int(scan & 1)
		}
		if odd == 0 || odd == e.columns {
			for c := range e.state.Scans {
				e.state.Scans[c]++
			}
			turns[min(odd, 1)] = turn{ladders: e.ladders}
			return turns
		}
	}
	for parity := range e.turns {
		e.turns[parity].clear()
	}
	for j, c := range live {
		if e.windowed {
			e.openWindow(int(c))
		}
		e.turns[e.parity(int(c))&1].add(int32(j), c, e.ladders[c])
		e.state.Scans[c]++
	}
	turns = e.turns
	for parity := range turns {
		if len(turns[parity].ladders) == len(live) {
			turns[parity].places = nil
		}
	}
	return turns
}

// parity is the number whose last bit says which pairs a column tries at its current scan.
func (e *Ensemble) parity(column int) uint64 {
	scan := e.state.Scans[column]
	switch {
	case e.tossed:
		return rng.Uint64(e.settings.Seed, rng.Parity, scan, e.settings.Offset+uint32(column), 0)
	case e.windowed:
		return scan / e.window
	}
	return scan
}

// pick gathers the values of row at the indices at, in buf; nil means all of row.
func pick[T any](buf, row []T, at []int32) []T {
	if at == nil {
		return row
	}
	buf = buf[:len(at)]
	for n, i := range at {
		buf[n] = row[i]
	}
	return buf
}

// sweepPair tries the pair (i, i+1) of the columns whose turn it is. Every sum over columns is in their order. Several short loops
// are faster than one long one, which has more variables than there are registers.
func (e *Ensemble) sweepPair(scan uint64, i int, t *turn, of pairEnergies, out *Swept) {
	s, m, b := &e.state, e.columns, len(out.Restarted)
	var swapped []bool
	if e.windowed {
		swapped = s.Swapped[i*m:][:m]
		t = e.without(t, swapped)
	}
	n := len(t.ladders)
	alphas, draws, masks := e.alphas[:n], e.draws[:n], e.masks[:n]
	lower, upper := pick(e.lower, of.lower, t.places), pick(e.upper, of.upper, t.places)
	e.uniforms(draws, scan, t.ladders, uint32(i))
	out.NonFinite += decide(alphas, masks, draws, lower, upper, of.betaLower, of.betaUpper)
	exchange(out.Perm[i*b:][:b], out.Perm[(i+1)*b:][:b], masks, t.places)
	exchange(e.walkers[i*m:][:m], e.walkers[(i+1)*m:][:m], masks, t.columns)

	tried, accepted, sum := n, 0, 0.0
	for _, mask := range masks {
		accepted -= int(mask)
	}
	out.Attempted += n
	out.Accepted += accepted
	warming := e.warmingOf(t.columns)
	for n, alpha := range alphas {
		if warming != nil && warming[n] {
			tried--
			accepted += int(masks[n])
			continue
		}
		sum += alpha
	}
	out.Tried[i], out.Alpha[i] = tried, sum
	s.Attempts[i] += uint64(tried)
	s.Accepted[i] += uint64(accepted)
	s.AlphaSum[i] += sum
	if swapped != nil {
		for n, column := range t.columns {
			swapped[column] = masks[n] != 0
		}
	}
	if i == e.rungs-2 {
		for n, mask := range masks {
			j := n
			if t.places != nil {
				j = int(t.places[n])
			}
			out.Target[j], out.TargetSwapped[j] = alphas[n], mask != 0
		}
	}
}

// without is t without the columns whose pair is closed, since it has swapped in the current window.
func (e *Ensemble) without(t *turn, closed []bool) *turn {
	open := newTurn(0)
	for n, ladder := range t.ladders {
		column, place := int32(ladder-e.settings.Offset), int32(n)
		if t.places != nil {
			place = t.places[n]
		}
		if !closed[column] {
			open.add(place, column, ladder)
		}
	}
	return &open
}

// uniforms gives the draws of a pair.
func (e *Ensemble) uniforms(draws []float64, scan uint64, ladders []uint32, pair uint32) {
	if e.settings.Uniform == nil {
		rng.Uniforms(draws, e.settings.Seed, rng.Swap, scan, ladders, pair)
		return
	}
	for n, ladder := range ladders {
		draws[n] = e.settings.Uniform(scan, ladder, pair)
	}
}

// openWindow lets every pair swap again when a window of the windowed schedule begins.
func (e *Ensemble) openWindow(column int) {
	if e.state.Scans[column]%e.window != 0 {
		return
	}
	for i := range e.rungs - 1 {
		e.state.Swapped[i*e.columns+column] = false
	}
}

// record updates the states of the walkers at the two ends of the columns, then counts where their walkers are.
func (e *Ensemble) record(live []int32, all bool, out *Swept) {
	if e.rungs == 1 {
		return
	}
	s, columns := &e.state, e.columns
	hot, cold := e.walkers[:columns], e.walkers[(e.rungs-1)*columns:][:columns]
	for j, c := range live { // which walker is at an end is random, so this has no branches either
		walker := hot[c]
		if e.settings.Fresh {
			s.Lineage[int(walker>>labelShift)*columns+int(c)]++
		}
		trips := int(walker & downward / downward)
		s.Trips[c] += uint64(trips)
		out.Trips += trips
		hot[c] = walker&^directionMask | upward

		restarts := cold[c] & upward
		cold[c] += restarts * (downward - upward)
		s.Restarts[c] += uint64(restarts)
		out.Restarts += int(restarts)
		out.Restarted[j] = restarts != 0
		if s.Warming[c] && restarts != 0 {
			s.Warming[c] = false
			e.warm--
		}
	}
	at := live
	if all {
		at = nil
	}
	warming := e.warmingOf(at)
	for k := range e.rungs {
		walkers := pick(e.masks, e.walkers[k*columns:][:columns], at)
		up, down := headings(walkers)
		for n, warming := range warming {
			if warming {
				up -= int(walkers[n] & upward)
				down -= int(walkers[n] & downward / downward)
			}
		}
		s.Up[k] += uint64(up)
		s.Down[k] += uint64(down)
	}
}

// warmingOf says which of the columns at the indices at are warming; nil at means all columns, and a nil result that none is.
func (e *Ensemble) warmingOf(at []int32) []bool {
	if e.warm == 0 {
		return nil
	}
	return pick(e.warming, e.state.Warming, at)
}
