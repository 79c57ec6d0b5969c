package blocks

import "github.com/gomlx/compute"

// cost estimates what the graphs of a backend take, from their shapes alone. Times are nanoseconds of one call, see [work].
type cost struct {
	operations   int
	work         float64
	products     float64
	convolutions float64 // products that read 3×3 neighbours in place
	moved        float64 // paddings and concatenations of rows
	fallen       float64 // operations on GoMLX's Go backend
}

// The arguments of [Backend.Slow] for chains that can be continued. Their length must not decide their backend, and so their bits.
const (
	TypicalSteps  = 30_000 // 3,000 training steps of 10 chain steps
	TypicalCopies = 10
)

// Rough constants of the comparison with XLA on a CPU.
const (
	compileTime      = 5e6  // nanoseconds for each operation
	quickCompilation = 20e9 // nanoseconds
	patchesGain      = 0.4  // what XLA saves in networks that pad and concatenate much, as a share of their work
	fallenSlowdown   = 20
	fallenOverhead   = 5000 // nanoseconds for each operation
)

// Slow reports whether XLA would take less time for a number of steps, each of which is the graphs so far, if it first has to compile some
// copies of them. XLA gains on operations that have no kernel here, and on patches that are concatenated; it loses on attention and on 3×3
// convolutions.
func (b *Backend) Slow(steps, copies int) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	c := b.cost
	compilation := float64(c.operations*copies) * compileTime
	if steps >= TypicalSteps && len(b.fall) > 0 && compilation < quickCompilation { // not worth relying on the estimate
		return true
	}
	gain := c.fallen - c.convolutions
	if c.products > c.work/5 && c.moved > c.products/8 {
		gain += patchesGain * (c.work - c.convolutions)
	}
	return gain*float64(steps) > compilation
}

// Multiplications returns how many multiplications the matrix products of the graphs compiled so far take.
func (b *Backend) Multiplications() float64 {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.cost.products * perNanosecond
}

// weigh adds a graph to the cost.
func (b *Backend) weigh(p *plan) {
	b.mu.Lock()
	defer b.mu.Unlock()
	c := &b.cost
	c.operations += len(p.nodes)
	for _, n := range p.nodes {
		w, copying := work(n), float64(n.shape.Size())/10
		c.work += w
		if p.family[n.id] == foreign {
			c.fallen += fallenOverhead + fallenSlowdown*(w+copying)
		}
		switch n.op {
		case compute.OpTypeDotGeneral:
			c.products += w
			if n.in[0].op == opNeighbours {
				c.convolutions += w
			}
		case compute.OpTypePad, compute.OpTypeConcatenate:
			if p.family[n.id] >= 0 {
				c.moved += copying
			}
		}
	}
}
