package explore

import (
	"fmt"
	"slices"

	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/internal/energy/potts"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// indexed has the states of a pairwise model of categories on the CPU, as the index of a value for each site. A whole scan then runs on the
// host, without a program or a one-hot row.
type indexed struct {
	live, pool []uint8 // [·sites]
	sweeps     potts.Sweeps

	// V of the rows before the swaps of this scan, with the parameters of the current sweeper; nil if it is not known.
	before []float64
}

// Indexed reports whether the chains keep the indices of their values on this backend, see [Chains.Indices].
func (s Spec) Indexed(b *backend.Backend) bool {
	_, pairwise := s.Network.(*models.Pairwise)
	return pairwise && s.Space.Width() > 1 && s.Sampler.Conditional() && b.VectorSweeps() && b.Chains().Kind() != backend.CUDA
}

// Indices returns the values of the sites of some rows, [len(rows)·sites]; it needs [Spec.Indexed].
func (c *Chains) Indices(rows []int32) []uint8 {
	return rng.Rows(c.indexed.live, c.spec.Space.Sites, rows)
}

// FreeTables drops the couplings as sweeps look them up, which the next scan makes again.
func (c *Chains) FreeTables() {
	if c.indexed != nil {
		c.sweeps, c.indexed.sweeps = nil, potts.Sweeps{}
	}
}

// TakeTables is for chains that have just been given the parameters with which others, of the same reference, made their last scan. It
// takes over their couplings as sweeps look them up, and leaves them its own memory.
func (c *Chains) TakeTables(from *Chains) {
	if c.indexed == nil || from.indexed == nil || from.sweeps != sweeper(&from.indexed.sweeps) || from.sweepsOf.changes != from.changes {
		return
	}
	c.indexed.sweeps, from.indexed.sweeps = from.indexed.sweeps, c.indexed.sweeps
	c.sweeps, c.sweepsOf, from.sweeps = &c.indexed.sweeps, c.version(), nil
}

// compact returns the indices of one-hot rows. Unlike [states.Space.Compact] it accepts rows of zeros, which fill unused places.
func (c *Chains) compact(x []float32) []uint8 {
	values := c.spec.Space.Values
	out := make([]uint8, len(x)/values)
	for i := range out {
		out[i] = uint8(max(0, slices.Index(x[i*values:][:values], 1)))
	}
	return out
}

// expand is the inverse of compact; nil for no rows.
func (c *Chains) expand(rows []uint8) []float32 {
	if len(rows) == 0 {
		return nil
	}
	out := make([]float32, len(rows)*c.spec.Space.Values)
	c.spec.Space.Expand(rows, out)
	return out
}

// swapped returns the rows after the swaps of a draw. Most incoming rows are unused, so it reads only the others.
func (c *Chains) swapped(d Draw) []uint8 {
	live, sites, dim := c.indexed.live, c.spec.Space.Sites, c.spec.dim()
	out := make([]uint8, 0, len(d.Perm)*sites)
	for _, from := range d.Perm {
		if incoming := int(from) - len(live)/sites; incoming >= 0 {
			out = append(out, c.compact(d.Incoming[incoming*dim:][:dim])...)
		} else {
			out = append(out, live[int(from)*sites:][:sites]...)
		}
	}
	return out
}

// onlySwapped reports whether all rows with which a scan begins, except those drawn from the reference, are rows of the last scan.
func (c *Chains) onlySwapped() bool {
	x, s := c.indexed, c.spec
	return x != nil && x.before != nil && !s.AnyRung && !s.Incoming && !s.Given && !s.Mix && s.Pool == 0
}

// startValues returns V of the rows with which a scan begins. Under fixed parameters, it is known for those that were only swapped.
func (c *Chains) startValues(d Draw) ([]float64, error) {
	x, s := c.indexed, c.spec
	if !c.onlySwapped() || !c.hasSweeps() {
		return c.values()
	}
	v, err := c.valuesOf(x.live[:s.Drawn*s.Space.Sites])
	for _, from := range d.Perm[s.Drawn:] {
		v = append(v, x.before[from])
	}
	return v, err
}

// beginIndexed does on the host what the program of begin does.
func (c *Chains) beginIndexed(scan uint64, d Draw) {
	x, sites, dim := c.indexed, c.spec.Space.Sites, c.spec.dim()
	if c.spec.Given {
		x.live = c.compact(d.Starts)
		return
	}
	if !c.spec.AnyRung {
		x.live = c.swapped(d)
	}
	if c.spec.Pool > 0 {
		x.pool = rng.Rows(append(x.pool, x.live...), c.spec.Space.Sites, d.Source)
		x.live = rng.Rows(x.pool, c.spec.Space.Sites, d.Slots)
	}
	for row := range c.spec.rows() {
		switch {
		case row < c.spec.drawnRows():
			uniform := rng.New(c.Seed, rng.Sweep, scan, c.firstRow()+uint32(row)).Float64 // such a row makes no sweep
			copy(x.live[row*sites:], c.spec.Reference.(*models.Sites).Draw(uniform))
		case c.spec.Mix && !(d.Keep[row] > 0):
			copy(x.live[row*sites:], c.compact(d.Add[row*dim:][:dim]))
		}
	}
	// With AnyRung, the sweep of a row at β = 0 is its draw from the reference.
}

// BeginScan is [Chains.Scan] for chains of several rungs under [Spec.Indexed], whose V is also needed at rows that are only known after the
// scan, such as the new states of other rungs. All energies then take one pass over the couplings, which costs little more for many rows than
// for few. finish gets the values of the sites of these rows, [n·sites], before the chains or their parameters change again, and returns the
// result of the scan and V of the rows, [n]. Other chains make no scan, and finish is nil.
func (c *Chains) BeginScan(scan uint64, d Draw) (finish func(others []uint8) (Found, []float64, error), err error) {
	if c.indexed == nil || c.spec.Cell != nil || c.spec.Alone {
		return nil, nil
	}
	c.beginIndexed(scan, d)
	starts := slices.Clone(c.indexed.live)
	c.indexed.before = nil
	if err := c.sweep(scan); err != nil {
		return nil, fmt.Errorf("engine: sweeps: %w", err)
	}
	return func(others []uint8) (Found, []float64, error) {
		v, err := c.valuesOf(slices.Concat(starts, c.indexed.live, others))
		if err != nil {
			return Found{}, nil, err
		}
		n := c.spec.rows()
		return Found{V0: v[:n:n], V: v[n : 2*n : 2*n], Accept: c.allAccepted()}, v[2*n:], nil
	}, nil
}

// coldRow returns the first row of the coldest quarter of the rungs.
func (s Spec) coldRow() int { return max(s.drawnRows(), s.rows()-max(1, s.Rungs/4)*s.Chains) }

// sweepAligned makes the sweeps of a scan under [Spec.Aligned].
func (c *Chains) sweepAligned(scan uint64) error {
	const (
		hotShare, coldShare = 8, 4    // sweeps of the coldest rung for one of a hot rung, and of a cold one
		streams             = 1 << 29 // added to the number of a row, for new random numbers
	)
	x, s := c.indexed, c.spec
	hot := s.drawnRows()
	cold := s.coldRow()
	coldest := max(hot, s.rows()-s.Chains)
	x.sweeps.RedrawEnds(x.live[cold*s.Space.Sites:], c.betas[cold:], c.Seed, scan, c.firstRow()+uint32(cold))
	made := 0
	for i, part := range []struct{ from, share int }{{hot, hotShare}, {cold, coldShare}, {coldest, 1}} {
		total := (s.Sampler.Steps + part.share - 1) / part.share
		first := c.firstRow() + uint32(i*streams+part.from)
		if err := x.sweeps.Run(x.live[part.from*s.Space.Sites:], c.betas[part.from:], total-made, c.Seed, scan, first); err != nil {
			return err
		}
		made = total
	}
	return nil
}

// valuesOf returns V = −E − log q of rows.
func (c *Chains) valuesOf(rows []uint8) ([]float64, error) {
	m, err := c.model()
	if err != nil {
		return nil, err
	}
	v, logs, space := m.Energies(rows), logsOf(c.spec.Reference), c.spec.Space
	for r := range v {
		for i := 0; i < space.Sites && logs != nil; i++ {
			v[r] += logs[i*space.Values+int(rows[r*space.Sites+i])]
		}
		v[r] = float64(float32(-v[r])) // as it travels between shards
	}
	return v, nil
}

// model returns the current parameters of a pairwise model with its base. The couplings are no copy.
func (c *Chains) model() (m potts.Model, err error) {
	err = tensors.ConstFlatData(*c.theta, func(theta []float32) { m = potts.New(c.spec.Space, theta).Plus(logsOf(c.spec.Base)) })
	return m, err
}

// logsOf returns the Logs of independent sites; nil for any other distribution.
func logsOf(q models.Density) []float64 {
	if q, ok := q.(*models.Sites); ok {
		return q.Logs
	}
	return nil
}

// sparse reports whether so few couplings are not 0 that lists of neighbours are faster than a table.
func sparse(couplings []float32) bool {
	const oneIn = 16
	left := len(couplings) / oneIn
	for _, w := range couplings {
		if w != 0 {
			if left--; left < 0 {
				return false
			}
		}
	}
	return true
}
