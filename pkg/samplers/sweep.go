package samplers

import (
	"fmt"
	"math"
	"runtime"
	"sync"

	"gonum.org/v1/gonum/blas/gonum"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// PairwiseSweeps draws the sites of a pairwise model one after another, each given the others, on the host. If a site changes, all fields
// must be updated; if it does not change, it costs almost nothing. On a CPU this is faster than any graph over whole batches if every site
// is coupled with every other.
type PairwiseSweeps struct {
	space  states.Space
	fields []float32 // b, [dim]
	rows   []float32 // J between all numbers, symmetric, [dim·dim]
	logs   []float32 // of the reference, [dim]; nil: none
}

// NewPairwiseSweeps uses the fields [dim] and couplings [dim·dim] of a [models.Pairwise], of which only those with sites i < j count, and
// the logs of the reference's [models.Sites], or nil.
func NewPairwiseSweeps(space states.Space, fields, couplings []float32, logs []float64) (*PairwiseSweeps, error) {
	dim := space.Dim()
	if dim == 0 || len(fields) != dim || len(couplings) != dim*dim || logs != nil && len(logs) != dim {
		return nil, fmt.Errorf("samplers: sweeps: %d fields, %d couplings and %d logs for %v", len(fields), len(couplings), len(logs), space)
	}
	s := &PairwiseSweeps{space: space, fields: fields, rows: make([]float32, dim*dim)}
	for k := range dim {
		for l := (k/space.Width() + 1) * space.Width(); l < dim; l++ {
			s.rows[k*dim+l], s.rows[l*dim+k] = couplings[k*dim+l], couplings[k*dim+l]
		}
	}
	for _, v := range logs {
		s.logs = append(s.logs, float32(v))
	}
	return s, nil
}

// Run makes n sweeps of every chain under the density exp((1−β)·logs·x − β·E(x)): rows [chains·Sites], beta [chains]. The random numbers
// depend only on (seed, scan, first + the chain's number), not on the number of processors.
func (s *PairwiseSweeps) Run(rows []uint8, beta []float32, n int, seed, scan uint64, first uint32) error {
	if err := s.space.Check(rows); err != nil || len(rows) != len(beta)*s.space.Sites {
		return fmt.Errorf("samplers: sweeps: %d values for %d chains of %v: %w", len(rows), len(beta), s.space, err)
	}
	next := make(chan int)
	var wait sync.WaitGroup
	for range min(runtime.GOMAXPROCS(0), len(beta)) {
		wait.Go(func() {
			field := make([]float32, s.space.Dim())
			for chain := range next {
				state := rows[chain*s.space.Sites : (chain+1)*s.space.Sites]
				s.chain(state, field, float64(beta[chain]), n, rng.New(seed, rng.Sweep, scan, first+uint32(chain)))
			}
		})
	}
	for chain := range beta {
		next <- chain
	}
	close(next)
	wait.Wait()
	return nil
}

// chain makes the sweeps of one chain; field [dim] is memory for b + Jx.
func (s *PairwiseSweeps) chain(state []uint8, field []float32, beta float64, n int, random *rng.Stream) {
	copy(field, s.fields)
	for site, v := range state {
		if row := s.row(site, v); row != nil {
			for k, j := range row {
				field[k] += j
			}
		}
	}
	weights := make([]float64, s.space.Values)
	for range n {
		for site, old := range state {
			v := s.draw(site, field, beta, weights, random.Float64())
			if v == old {
				continue
			}
			state[site] = v
			s.change(field, s.row(site, old), s.row(site, v))
		}
	}
}

// row returns the couplings of a site's value with all others; nil for the value 0 of a bit, which has none.
func (s *PairwiseSweeps) row(site int, value uint8) []float32 {
	dim, k := s.space.Dim(), site*s.space.Width()+int(value)
	if s.space.Binary() {
		if value == 0 {
			return nil
		}
		k = site
	}
	return s.rows[k*dim : (k+1)*dim]
}

// change subtracts the couplings of a site's old value from the field and adds those of the new one.
func (s *PairwiseSweeps) change(field, old, new []float32) {
	// Uses vector instructions, which the compiler does not generate for a loop, since a sweep spends its time here.
	if old != nil {
		axpy.Saxpy(len(field), -1, old, 1, field, 1)
	}
	if new != nil {
		axpy.Saxpy(len(field), 1, new, 1, field, 1)
	}
}

// axpy adds a multiple of one vector to another.
var axpy gonum.Implementation

// draw draws the value of a site from a uniform u in [0, 1).
func (s *PairwiseSweeps) draw(site int, field []float32, beta float64, weights []float64, u float64) uint8 {
	logit := func(k int) float64 {
		if s.logs == nil {
			return beta * float64(field[k])
		}
		return float64(beta*float64(field[k])) + float64((1-beta)*float64(s.logs[k]))
	}
	if s.space.Binary() {
		if u < 1/(1+math.Exp(-logit(site))) {
			return 1
		}
		return 0
	}
	weights = weights[:s.space.ValuesOf(site)]
	largest, total := math.Inf(-1), 0.0
	for a := range weights {
		weights[a] = logit(site*s.space.Values + a)
		largest = max(largest, weights[a])
	}
	for a, w := range weights {
		weights[a] = math.Exp(w - largest)
		total += weights[a]
	}
	u *= total
	for a, w := range weights {
		if u -= w; u < 0 {
			return uint8(a)
		}
	}
	return uint8(len(weights) - 1)
}
