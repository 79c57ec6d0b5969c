package tempering

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
)

// Settings configure an Ensemble.
type Settings struct {
	Ladder  *Ladder
	Columns int    // M, the number of columns; with a replay buffer more than in a single scan
	Offset  uint32 // number of the first column, counted over the whole experiment
	Seed    uint64
	// Fresh says that rung 0 is an independent draw of the reference at every scan, as on the linear path.
	Fresh bool
	// Schedule is one of [Schedules]; "" is deo.
	Schedule string
	Window   int // number of scans for which windowed keeps a parity, 0 means 1, see [Window]; not used by other schedules
	// Uniform returns u in (0, 1] for a pair, given by its lower rung; nil is the counter-based draw at (scan, ladder, pair). Tests use it
	// to replay recorded draws.
	Uniform func(scan uint64, ladder, pair uint32) float64
}

// Ensemble keeps the walkers of M columns of K rungs. A walker is a label that swaps move between the rungs of its
// column. Each column counts its own scans, which determine the parity of its pairs. So a column of a replay
// buffer alternates even if it is rarely used. An Ensemble is not safe for concurrent use.
type Ensemble struct {
	settings         Settings
	betas            []float64
	rungs            int
	columns          int
	window           uint64
	windowed, tossed bool      // other schedules than deo
	state            State     // without Labels and Direction, which are in walkers
	walkers          []int32   // [K, M] by rung: the walker there, label<<labelShift | direction, so that a swap moves both at once
	live             []int32   // all columns in order
	ladders          []uint32  // their numbers over the whole experiment
	seen             []bool    // [M], scratch
	stay             []int32   // the identity permutation
	turns            [2]turn   // by parity
	lower, upper     []float64 // of a pair, by place in a turn, like the following ones
	alphas, draws    []float64
	masks            []int32 // −1 for a swap, 0 for none
	warm             int     // columns that are warming
	warming          []bool  // of a turn
}

// The states of a walker: 0 →(rung 0) 1 →(rung K−1: a restart) 2 →(rung 0: a round trip) 1.
const (
	undirected = iota
	upward
	downward

	directionMask = 3
	labelShift    = 2
	maxRows       = math.MaxInt32 >> labelShift
)

// NewEnsemble returns an ensemble with walker k of every column on rung k.
func NewEnsemble(s Settings) (*Ensemble, error) {
	var errs []error
	if s.Ladder == nil {
		return nil, errors.New("tempering: ensemble: no ladder")
	}
	k, m := s.Ladder.NumRungs(), s.Columns
	if m < 1 || m > maxRows/k {
		errs = append(errs, fmt.Errorf("tempering: ensemble: %d columns of %d rungs, want at least 1 and at most %d rows", m, k, maxRows))
	} else if uint64(s.Offset)+uint64(m) > math.MaxUint32 {
		errs = append(errs, fmt.Errorf("tempering: ensemble: %d columns from number %d, want numbers below %d", m, s.Offset, uint32(math.MaxUint32)))
	}
	if s.Schedule == "" {
		s.Schedule = Schedules[0]
	}
	if !slices.Contains(Schedules, s.Schedule) {
		errs = append(errs, fmt.Errorf("tempering: ensemble: schedule %q, want one of %s", s.Schedule, strings.Join(Schedules, ", ")))
	}
	if s.Window < 0 {
		errs = append(errs, fmt.Errorf("tempering: ensemble: window of %d scans, want at least 1, or 0 for 1", s.Window))
	}
	if len(errs) > 0 {
		return nil, errors.Join(errs...)
	}
	e := &Ensemble{
		settings: s, betas: s.Ladder.Betas(), rungs: k, columns: m, window: uint64(max(s.Window, 1)),
		windowed: s.Schedule == "windowed", tossed: s.Schedule == "seo",
		live: make([]int32, m), ladders: make([]uint32, m),
	}
	e.allocateScratch()
	for c := range e.live {
		e.live[c], e.ladders[c] = int32(c), s.Offset+uint32(c)
	}
	e.take(newState(k, m))
	return e, nil
}

// allocateScratch makes the buffers that a sweep overwrites.
func (e *Ensemble) allocateScratch() {
	m := e.columns
	e.turns = [2]turn{newTurn(m), newTurn(m)}
	e.seen = make([]bool, m)
	e.lower = make([]float64, m)
	e.upper = make([]float64, m)
	e.alphas = make([]float64, m)
	e.draws = make([]float64, m)
	e.masks = make([]int32, m)
	e.warming = make([]bool, m)
}

// Clone returns an independent ensemble with the same ladder, window and state, which decides the same swaps from the same energies.
func (e *Ensemble) Clone() *Ensemble {
	clone := *e
	clone.state = e.state.clone()
	clone.walkers = slices.Clone(e.walkers)
	clone.allocateScratch()
	return &clone
}

// NumRungs is K, NumColumns is M.
func (e *Ensemble) NumRungs() int { return e.rungs }

// Ladder is the ladder of the next sweep.
func (e *Ensemble) Ladder() *Ladder { return e.settings.Ladder }

// SetLadder sets a new ladder with the same number of rungs for the next sweep. The statistics stay; [Ensemble.Reset] drops them. [State]
// does not contain the ladder: a cut must store it separately.
func (e *Ensemble) SetLadder(l *Ladder) error {
	if l == nil {
		return errors.New("tempering: set ladder: no ladder")
	}
	if l.NumRungs() != e.rungs {
		return fmt.Errorf("tempering: set ladder: %d rungs, want %d", l.NumRungs(), e.rungs)
	}
	e.settings.Ladder, e.betas = l, l.Betas()
	return nil
}

// Window returns the number of scans for which the windowed schedule keeps a parity.
func (e *Ensemble) Window() int { return int(e.window) }

// SetWindow sets the number of scans for which the windowed schedule keeps a parity. This ends the current window, so that its pairs may
// swap again. Like the ladder, the window is not part of [State].
func (e *Ensemble) SetWindow(scans int) error {
	if scans < 1 {
		return fmt.Errorf("tempering: set window: %d scans, want at least 1", scans)
	}
	e.window = uint64(scans)
	clear(e.state.Swapped)
	return nil
}

// Refill records that the columns got new states on every rung. Walkers keep their labels and rungs, but get new lineage numbers and lose
// their direction. A column is warming, and does not count in the statistics of pairs, until one of its walkers has moved from rung 0 to
// the target.
func (e *Ensemble) Refill(columns []int32) error {
	if err := e.distinct(columns); err != nil {
		return fmt.Errorf("tempering: refill: %w", err)
	}
	for _, c := range columns {
		for k := range e.rungs {
			at := k*e.columns + int(c)
			e.state.Lineage[at]++
			e.walkers[at] &^= directionMask
		}
		if e.rungs > 1 && !e.state.Warming[c] {
			e.state.Warming[c] = true
			e.warm++
		}
	}
	return nil
}

func (e *Ensemble) distinct(columns []int32) error {
	var err error
	done := 0
	for _, c := range columns {
		if c < 0 || int(c) >= e.columns {
			err = fmt.Errorf("column %d, want 0 to %d", c, e.columns-1)
			break
		}
		if e.seen[c] {
			err = fmt.Errorf("column %d twice", c)
			break
		}
		e.seen[c] = true
		done++
	}
	for _, c := range columns[:done] {
		e.seen[c] = false
	}
	return err
}

// Label is the walker on a rung of a column.
func (e *Ensemble) Label(rung, column int) int {
	return int(e.walkers[rung*e.columns+column] >> labelShift)
}

// Positions writes the rung of each walker of a column into into, [K] by label.
func (e *Ensemble) Positions(column int, into []int32) {
	for k := range e.rungs {
		into[e.Label(k, column)] = int32(k)
	}
}

// Warming reports whether a column was refilled and no walker has moved from rung 0 to the target since then: the state on its target rung
// is not yet a sample of the model.
func (e *Ensemble) Warming(column int) bool { return e.state.Warming[column] }
