package samplers

import (
	"fmt"
	"runtime"
	"sync"
	"unsafe"

	"github.com/kelvin-ebm/kelvin/internal/compute/lanes"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// VectorSweeps makes the sweeps of [PairwiseSweeps] for 16 chains at a time, one in each lane of the vector registers. For every site it
// adds up only the couplings with its neighbours, which are few on a lattice. The chains have the same distribution, but not the same bits.
type VectorSweeps struct {
	space   states.Space
	numbers []int32      // the positions of each site's numbers, followed by those of each number's links: see lanes.Sweep
	links   []lanes.Link // for each number: its field, its logarithm in the reference, its couplings
}

// NewVectorSweeps has the same arguments as [NewPairwiseSweeps].
func NewVectorSweeps(space states.Space, fields, couplings []float32, logs []float64) (*VectorSweeps, error) {
	dim := space.Dim()
	if dim == 0 || len(fields) != dim || len(couplings) != dim*dim || logs != nil && len(logs) != dim {
		return nil, fmt.Errorf("samplers: sweeps: %d fields, %d couplings and %d logs for %v", len(fields), len(couplings), len(logs), space)
	}
	return newVectorSweeps(space, fields, logs, func(do func(k, l int, w float32)) {
		for k := range dim {
			for l := (k/space.Width() + 1) * space.Width(); l < dim; l++ {
				if w := couplings[k*dim+l]; w != 0 {
					do(k, l, w)
				}
			}
		}
	}), nil
}

// NewBondSweeps is for an energy with few pairs and any number of sites. logs belong to the reference, [dim], or are nil.
func NewBondSweeps(e models.Bonded, logs []float64) (*VectorSweeps, error) {
	fields, bonds := e.Bonds()
	if space := e.Space(); len(fields) != space.Dim() || logs != nil && len(logs) != space.Dim() {
		return nil, fmt.Errorf("samplers: sweeps: %d fields and %d logs for %v", len(fields), len(logs), space)
	}
	singles := make([]float32, len(fields))
	for i, f := range fields {
		singles[i] = float32(f)
	}
	return newVectorSweeps(e.Space(), singles, logs, func(do func(k, l int, w float32)) {
		for _, b := range bonds {
			do(b.A, b.B, float32(b.Weight))
		}
	}), nil
}

// newVectorSweeps calls pairs, which yields each pair of coupled numbers once, always in the same order.
func newVectorSweeps(space states.Space, fields []float32, logs []float64, pairs func(do func(k, l int, w float32))) *VectorSweeps {
	dim := space.Dim()
	s := &VectorSweeps{space: space, numbers: []int32{0}}
	place := make([]int32, dim) // index of each existing number; −1: the site has fewer values
	for site := range space.Sites {
		n := s.numbers[site]
		for a := range space.Width() {
			k := site*space.Width() + a
			if place[k] = -1; a < space.ValuesOf(site) {
				place[k] = n
				n++
			}
		}
		s.numbers = append(s.numbers, n)
	}
	// Each coupling is a link of both its numbers.
	all := int(s.numbers[space.Sites])
	ends := make([]int32, all+1)
	each := func(do func(k, l int32, w float32)) {
		pairs(func(k, l int, w float32) {
			if place[k] >= 0 && place[l] >= 0 {
				do(place[k], place[l], w)
			}
		})
	}
	for k := range all {
		ends[k+1] = 2
	}
	each(func(k, l int32, _ float32) { ends[k+1]++; ends[l+1]++ })
	for k := range all {
		ends[k+1] += ends[k]
	}
	s.links, s.numbers = make([]lanes.Link, ends[all]), append(s.numbers, ends...)
	for k, p := range place {
		if p < 0 {
			continue
		}
		s.links[ends[p]].Weight = fields[k]
		if logs != nil {
			s.links[ends[p]+1].Weight = float32(logs[k])
		}
		ends[p] += 2
	}
	each(func(k, l int32, w float32) {
		s.links[ends[k]], s.links[ends[l]] = lanes.Link{Weight: w, At: l}, lanes.Link{Weight: w, At: k}
		ends[k]++
		ends[l]++
	})
	return s
}

// Faster reports whether these sweeps take less time than those of [PairwiseSweeps], which keep all sums of couplings and update them when
// a site changes. Those are better if a site has very many neighbours, or if there are so few chains that most lanes are empty. The result
// is based on counting operations, not on measurements.
func (s *VectorSweeps) Faster(chains int) bool {
	sites, width := float64(s.space.Sites), float64(s.space.Width())
	groups := float64((chains + lanes.Lanes - 1) / lanes.Lanes)
	here := groups * (float64(len(s.links)) + 30*sites*width)
	there := float64(chains) * sites * (float64(s.space.Dim())/4 + 20*width)
	return here < there
}

// Run is like [PairwiseSweeps.Run].
func (s *VectorSweeps) Run(rows []uint8, beta []float32, n int, seed, scan uint64, first uint32) error {
	if err := s.space.Check(rows); err != nil || len(rows) != len(beta)*s.space.Sites {
		return fmt.Errorf("samplers: sweeps: %d values for %d chains of %v: %w", len(rows), len(beta), s.space, err)
	}
	next := make(chan int)
	var wait sync.WaitGroup
	for range min(runtime.GOMAXPROCS(0), (len(beta)+lanes.Lanes-1)/lanes.Lanes) {
		wait.Go(func() {
			memory := make([]float32, (int(s.numbers[s.space.Sites])+int(unsafe.Sizeof(lanes.Chains{}))/64+2)*lanes.Lanes)
			memory = memory[-uintptr(unsafe.Pointer(&memory[0]))%64/4:]
			for from := range next {
				to := min(from+lanes.Lanes, len(beta))
				s.group(rows[from*s.space.Sites:to*s.space.Sites], beta[from:to], memory, n, seed, scan, first+uint32(from))
			}
		})
	}
	for from := 0; from < len(beta); from += lanes.Lanes {
		next <- from
	}
	close(next)
	wait.Wait()
	return nil
}

// group makes the sweeps of up to 16 chains. memory must be aligned to 64 bytes.
func (s *VectorSweeps) group(rows []uint8, beta, memory []float32, n int, seed, scan uint64, first uint32) {
	const size = int(unsafe.Sizeof(lanes.Chains{})+63) / 64 * lanes.Lanes
	sites := s.space.Sites
	c, x := (*lanes.Chains)(unsafe.Pointer(&memory[0])), memory[size:][:int(s.numbers[sites])*lanes.Lanes]
	*c = lanes.Chains{Purpose: uint32(rng.Sweep)}
	c.Scan, c.Key = rng.Words(seed, scan)
	for i, b := range beta {
		c.Beta[i], c.Rest[i], c.Row[i] = b, 1-b, first+uint32(i)
	}
	clear(x)
	bit := s.space.Binary()
	at := func(site int, value uint8) *float32 { // nil for the 0 of a bit
		k := int(s.numbers[site])
		if !bit {
			k += int(value)
		} else if value == 0 {
			return nil
		}
		return &x[k*lanes.Lanes]
	}
	for chain := range beta {
		for site, v := range rows[chain*sites : (chain+1)*sites] {
			if p := at(site, v); p != nil {
				*(*float32)(unsafe.Add(unsafe.Pointer(p), 4*chain)) = 1
			}
		}
	}
	set := lanes.Best()
	op := set.Op(lanes.Sweep, lanes.Op{Out: unsafe.Pointer(&x[0]), A: unsafe.Pointer(&s.links[0]), B: unsafe.Pointer(&s.numbers[0]), C: unsafe.Pointer(c), X: int64(sites)})
	if bit {
		op.Z = 1
	}
	// A call cannot be interrupted, and takes about a tenth of a millisecond.
	part := max(4, 100_000*sites/(len(s.links)+40*len(s.numbers))/4*4)
	for sweep := range n {
		for site := 0; site < sites; site += part {
			op.N, op.M, op.Y = int64(site), int64(min(site+part, sites)), int64(sweep*sites+site)
			set.Run([]lanes.Op{op}, 0)
		}
	}
	for site := range sites {
		from, to := int(s.numbers[site]), int(s.numbers[site+1])
		for k := from; k < to; k++ {
			value := uint8(k - from)
			if bit {
				value = 1
			}
			for chain, there := range x[k*lanes.Lanes:][:len(beta)] {
				if there != 0 {
					rows[chain*sites+site] = value
				} else if bit {
					rows[chain*sites+site] = 0
				}
			}
		}
	}
}
