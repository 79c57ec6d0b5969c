package potts

import (
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/compute/lanes"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

const (
	cachedBytes = 32 << 10 // of the table, that stay in the first-level cache
	maxGroups   = 32       // of 16 chains in a call of a kernel, which cannot be interrupted
	minGroups   = 4        // of a thread: each reads the whole table, and with fewer it only waits for that
)

// Sweeps makes Gibbs sweeps. All chains of a thread draw a site before any draws the next one, so that its couplings are read from memory once.
// The zero value is ready for Set. It is not safe for concurrent use.
type Sweeps struct {
	space  states.Space
	width  int       // the values of a site, padded to whole vectors
	table  []float32 // [site][other site][its value][width]
	fields []float32 // [site][width]
	logs   []float32 // [dim]

	partition  *Partition  // see Confined; may be nil
	references [][]float64 // see WithReferences; may be nil
}

func widthOf(space states.Space) int {
	return (space.Values + lanes.Half - 1) / lanes.Half * lanes.Half
}

// TableBytes is the memory of [Sweeps].
func TableBytes(space states.Space) int { return 4 * space.Sites * space.Dim() * widthOf(space) }

// Set copies the parameters, into the same memory if the space stays. Chains then follow exp((1−β)·logs·x − β·E(x)); logs [dim] may be nil.
func (s *Sweeps) Set(m Model, logs []float64) {
	sites, values, dim := m.Space.Sites, m.Space.Values, m.Space.Dim()
	if !s.space.Equal(m.Space) {
		s.space, s.width = m.Space, widthOf(m.Space)
		s.table = aligned[float32](TableBytes(m.Space) / 4)
		s.fields = aligned[float32](sites * s.width)
		s.logs = make([]float32, dim)
	}
	clear(s.logs)
	for k, v := range logs {
		s.logs[k] = float32(v)
	}
	for i := range sites {
		copy(s.fields[i*s.width:], m.Fields[i*values:][:values])
	}
	block := values * s.width
	parallel(sites-1, len(s.table)/2, func(i int) {
		new(caller).run(lanes.Tabulate, lanes.Op{A: address(m.Couplings, i*values*dim+(i+1)*values),
			Out: address(s.table, (i*sites+i+1)*block), D: address(s.table, ((i+1)*sites+i)*block),
			N: int64(sites - i - 1), M: int64(sites * block), X: int64(values), Y: int64(s.width), Z: int64(dim)})
	})
}

// Run makes n sweeps of the rows in place, each at its β. The random numbers of row r depend only on seed, scan and first + r.
func (s *Sweeps) Run(rows []uint8, beta []float32, n int, seed, scan uint64, first uint32) error {
	return s.RunTracked(rows, beta, n, seed, scan, first, nil)
}

// RunTracked is Run for [Sweeps.Confined] that adds to gains, [len(beta)] or nil, how much the energy of each row falls. That costs nothing,
// and has the rounding of float32.
func (s *Sweeps) RunTracked(rows []uint8, beta []float32, n int, seed, scan uint64, first uint32, gains []float64) error {
	sites := s.space.Sites
	if err := s.space.Check(rows); err != nil {
		return fmt.Errorf("potts: sweeps: %w", err)
	}
	if len(rows) != len(beta)*sites {
		return fmt.Errorf("potts: sweeps: %d rows, want one for each of %d temperatures", len(rows)/sites, len(beta))
	}
	groups, work := (len(beta)+lanes.Lanes-1)/lanes.Lanes, n*len(rows)*sites
	each := threads(groups/minGroups, work)
	parts := (groups + each*maxGroups - 1) / (each * maxGroups) * each
	parallel(parts, work, func(part int) {
		from, to := part*groups/parts*lanes.Lanes, min(len(beta), (part+1)*groups/parts*lanes.Lanes)
		s.sweep(rows[from*sites:to*sites], beta[from:to], n, seed, scan, first+uint32(from), gains[min(from, len(gains)):])
	})
	return nil
}

// sweep is Run on one thread.
func (s *Sweeps) sweep(rows []uint8, beta []float32, n int, seed, scan uint64, first uint32, gains []float64) {
	sites, values, groups := s.space.Sites, s.space.Values, (len(beta)+lanes.Lanes-1)/lanes.Lanes
	chains, offsets := aligned[lanes.Chains](groups), s.offsets(rows)
	for r, b := range beta {
		c, lane := &chains[r/lanes.Lanes], r%lanes.Lanes
		if s.references != nil { // temper has applied it
			b = 1
		}
		c.Beta[lane], c.Rest[lane], c.Row[lane] = b, 1-b, first+uint32(r)
		c.Purpose = uint32(rng.Sweep)
		c.Scan, c.Key = rng.Words(seed, scan)
	}
	fields, room := aligned[float32](groups*lanes.Lanes*s.width), aligned[float32](lanes.Lanes*s.width)
	confined, logits := s.confine(rows), fields
	if s.references != nil {
		logits = aligned[float32](len(fields))
	}
	var call caller
	for draw := range n * sites {
		i := draw % sites
		s.lookUp(&call, fields, offsets, len(beta), i)
		if s.references != nil {
			s.temper(logits, fields, beta, confined, i)
		}
		call.run(lanes.Categorical, lanes.Op{Out: address(offsets, i), A: address(logits, 0), B: address(s.logs, i*values), C: address(chains, 0), D: address(room, 0),
			N: int64(groups), M: int64(draw), X: int64(s.space.ValuesOf(i)), Y: int64(s.width), Z: int64(sites)})
		s.testDraws(rows, offsets, confined, i, fields, gains)
	}
	for r := range beta {
		for i := range sites {
			rows[r*sites+i] = uint8(offsets[r/lanes.Lanes*sites+i][r%lanes.Lanes] / s.offset(1))
		}
	}
}

// offset returns a value as the kernels keep it.
func (s *Sweeps) offset(value uint8) uint16 { return uint16(value) * uint16(s.width/2) }

// offsets returns rows as the kernels keep them, [group of chains][site].
func (s *Sweeps) offsets(rows []uint8) [][lanes.Lanes]uint16 {
	sites := s.space.Sites
	n := len(rows) / sites
	out := make([][lanes.Lanes]uint16, (n+lanes.Lanes-1)/lanes.Lanes*sites)
	for r := range n {
		for i, v := range rows[r*sites:][:sites] {
			out[r/lanes.Lanes*sites+i][r%lanes.Lanes] = s.offset(v)
		}
	}
	return out
}

// lookUp writes the fields of site i given the other sites, [chain][width].
func (s *Sweeps) lookUp(call *caller, fields []float32, offsets [][lanes.Lanes]uint16, chains, i int) {
	sites, block := s.space.Sites, s.space.Values*s.width
	call.run(lanes.LookUp, lanes.Op{Out: address(fields, 0), A: address(s.table, i*sites*block), B: address(offsets, 0), C: address(s.fields, i*s.width),
		N: int64((chains + lanes.Half - 1) / lanes.Half), M: int64(max(1, cachedBytes/(4*block))), X: int64(s.space.Values), Y: int64(s.width), Z: int64(sites)})
}
