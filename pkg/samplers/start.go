package samplers

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// Starts finds first states for chains: those where the energy and its gradient are finite. A chain that begins elsewhere rejects every
// proposal, or moves where the distribution has no mass, and its states are not samples.
type Starts struct {
	Rows, Dim int
	// Draw writes the n-th draw of a row's start to into, [Dim]; n begins at 1. It is a function only of the two numbers, so that the same
	// seed gives the same starts.
	Draw func(row, n int, into []float64)
	// Good says for states [Rows, Dim] whether a chain can begin there, [Rows].
	Good func(x []float64) ([]bool, error)

	hopeless int // draws after which Settle gives up if no row has found a start; 0: hopelessDraws
}

const (
	maxDraws      = 1000 // draws of a start, after which a chain is considered to have none
	hopelessDraws = 100  // the same if no chain has found one
)

// noStartError is returned if no draw of the start distribution has a finite energy.
type noStartError struct{ Chains, Of, Draws int }

func (e *noStartError) Error() string {
	return fmt.Sprintf("%d of %d chains cannot begin: the energy, or its gradient, is not finite at any of %d draws of their start; want starts where it is "+
		"(another --reference-std, buffer.init, or states of your own), or an energy that is finite there", e.Chains, e.Of, e.Draws)
}

// Settle draws the rows of x [Rows, Dim] that are not good again until they are. Rows share the calls of Good, but the final draw of a row
// does not depend on the others.
func (s Starts) Settle(x []float64, good []bool) error {
	var waiting []int
	for row, ok := range good {
		if !ok {
			waiting = append(waiting, row)
		}
	}
	hopeless := cmp.Or(s.hopeless, hopelessDraws)
	for drawn := 0; len(waiting) > 0; {
		if drawn >= maxDraws || drawn >= hopeless && len(waiting) == s.Rows {
			return &noStartError{len(waiting), s.Rows, drawn}
		}
		each := s.Rows / len(waiting) // draws for every waiting row
		tried := slices.Clone(x)
		for i, row := range waiting {
			for n := range each {
				at := i*each + n
				s.Draw(row, drawn+n+1, tried[at*s.Dim:(at+1)*s.Dim])
			}
		}
		found, err := s.Good(tried)
		if err != nil {
			return err
		}
		var left []int
		for i, row := range waiting {
			n := slices.Index(found[i*each:(i+1)*each], true)
			if n < 0 {
				left = append(left, row)
				continue
			}
			at := i*each + n
			copy(x[row*s.Dim:(row+1)*s.Dim], tried[at*s.Dim:(at+1)*s.Dim])
		}
		waiting, drawn = left, drawn+each
	}
	return nil
}

// firstStates returns the first states of the chains, [Chains, dim], before their energies are checked.
func (o RunOptions) firstStates() []float64 {
	if o.Start != nil {
		return backend.To64(o.Start)
	}
	x := make([]float64, o.Chains*o.Network.Dim())
	o.drawStart(rng.New(o.Seed, rng.InitChains, 0, 0), x)
	return x
}

func (o RunOptions) drawStart(z *rng.Stream, into []float64) {
	box, walled := o.Sampler.Bounds()
	for i := range into {
		into[i] = o.StartStd * z.Normal()
		if q := o.StartFrom; q != nil {
			into[i] = q.Mean[i%len(q.Mean)] + q.Std[i%len(q.Std)]*into[i]/o.StartStd
		}
		if walled {
			into[i] = box.Fold(into[i])
		}
	}
}

const (
	restSteps     = 100 // steps in which a chain must accept a proposal
	restarts      = 5   // of a run, if some chains accept none
	hopelessMoves = 20  // after this many draws the step size is too large for any start
)

// starting checks the first calls of a run, and repeats them from other starts if some chain cannot continue from its own. The energy must
// be finite there. A chain with a Metropolis test must also accept some proposal in the first steps, or in the burn-in if the step size
// adapts: a chain that begins far out, where the gradient is too large for the step size, would never move.
type starting struct {
	run     *chainRun
	theta   *tensors.Tensor
	program *backend.Program

	x     []float64 // the starts, [Chains, dim]
	few   int       // calls that make restSteps
	probe int       // calls after which every chain must have moved; 0: not checked
	tries int
}

func (r *chainRun) newStarting(theta *tensors.Tensor, program *backend.Program) *starting {
	s := &starting{run: r, theta: theta, program: program, x: r.firstStates(), few: (r.first + restSteps + r.block - 1) / r.block}
	switch {
	case r.Start != nil || !r.Sampler.Adjusted() || r.steps < restSteps:
	case r.adapts():
		s.probe = (r.first + r.Burn) / r.block
	default:
		s.probe = s.few
	}
	return s
}

// again looks at a call that was made, and reports whether the run has to start again from other starts. good is what the program says about
// the states before the call, factor the factor of its step sizes.
func (s *starting) again(call int, good *tensors.Tensor, now *chainState, factor float64) (bool, error) {
	if call == 0 {
		ok, err := readGood(good)
		if err != nil {
			return false, err
		}
		if slices.Contains(ok, false) {
			return true, s.redraw(Starts{Good: func(x []float64) ([]bool, error) {
				ok, _, err := s.try(x, 1, 1)
				return ok, err
			}}, ok, 0)
		}
	}
	if call != s.probe-1 || s.tries == restarts {
		return false, nil
	}
	x, err := backend.ReadFloats(now.x)
	if err != nil {
		return false, err
	}
	moved := s.run.moved(s.x, x)
	if !slices.Contains(moved, false) {
		return false, nil
	}
	s.tries++
	err = s.redraw(Starts{hopeless: hopelessMoves, Good: func(x []float64) ([]bool, error) {
		ok, end, err := s.try(x, s.few, factor)
		if err == nil {
			for row, moved := range s.run.moved(x, end) {
				ok[row] = ok[row] && moved
			}
		}
		return ok, err
	}}, moved, s.tries*2*maxDraws)
	var none *noStartError
	if errors.As(err, &none) { // the trace will report the chains that never moved
		s.tries = restarts
		return false, nil
	}
	return true, err
}

// try makes the first calls from x, and says where energy and gradient were finite, and where the chains ended.
func (s *starting) try(x []float64, calls int, factor float64) (ok []bool, end []float64, err error) {
	at := s.run.begin(x)
	defer func() { at.release() }()
	for call := range calls {
		out, err := s.run.call(s.program, s.theta, at, call, factor)
		if err != nil {
			return nil, nil, err
		}
		if call == 0 {
			ok, err = readGood(out[2])
		}
		backend.Release(out...)
		if err != nil {
			return nil, nil, err
		}
	}
	end, err = backend.ReadFloats(at.x)
	return ok, end, err
}

// redraw draws the starts of the rows that are not ok again; before is the largest number of draws that they had so far.
func (s *starting) redraw(starts Starts, ok []bool, before int) error {
	r, dim := s.run, s.run.Network.Dim()
	if r.Start != nil {
		row := slices.Index(ok, false)
		return fmt.Errorf("start: row %d, %v: the energy or its gradient is not finite there, give a state with a finite energy", row, s.x[row*dim:(row+1)*dim])
	}
	starts.Rows, starts.Dim = r.Chains, dim
	starts.Draw = func(row, n int, into []float64) {
		r.drawStart(rng.New(r.Seed, rng.InitChains, uint64(before+n), uint32(row)), into)
	}
	return starts.Settle(s.x, ok)
}

func readGood(t *tensors.Tensor) ([]bool, error) {
	v, err := backend.Read[float32](t)
	ok := make([]bool, len(v))
	for i, x := range v {
		ok[i] = x != 0
	}
	return ok, err
}

// moved says which rows of two sets of states differ, the first before it was rounded to the precision of the run.
func (o RunOptions) moved(from, to []float64) []bool {
	dim := o.Network.Dim()
	moved := make([]bool, o.Chains)
	for i, v := range from {
		if o.round(v) != to[i] {
			moved[i/dim] = true
		}
	}
	return moved
}
