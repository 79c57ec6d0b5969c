// Package potts computes pairwise models of categories on the CPU, with the index of a value for each site instead of one-hot rows.
// Energies and sweeps look couplings up, and gradients count pairs, which saves a factor of the number of values or of its square.
// A training has the same bits on all processors and with any number of threads.
//
//	m := potts.New(space, theta)
//	var sweeps potts.Sweeps
//	sweeps.Set(m, nil)
//	err := sweeps.Run(rows, betas, 10, seed, scan, 0)
//	energies := m.Energies(rows)
//
// Rows are [n·Sites] values that the space has, see [states.Space.Check].
package potts

import (
	"runtime"
	"slices"
	"sync"
	"sync/atomic"
	"unsafe"

	"github.com/kelvin-ebm/kelvin/internal/compute/lanes"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// Model is E(x) = Constant − Σᵢ Fields(i, xᵢ) − Σ_{i<j} Couplings(i, xᵢ; j, xⱼ), for a space with at least three values.
type Model struct {
	Space     states.Space
	Fields    []float32 // [dim]
	Couplings []float32 // [dim, dim]; only the blocks above the diagonal are read
	Constant  float32
}

// New returns a model that shares the memory of theta: the fields, the couplings, and optionally the constant.
func New(space states.Space, theta []float32) Model {
	dim := space.Dim()
	m := Model{Space: space, Fields: theta[:dim], Couplings: theta[dim : dim+dim*dim]}
	if len(theta) > dim+dim*dim {
		m.Constant = theta[dim+dim*dim]
	}
	return m
}

// Plus returns the model with numbers [dim] added to its fields; nil adds nothing.
func (m Model) Plus(logs []float64) Model {
	m.Fields = slices.Clone(m.Fields)
	for k, v := range logs {
		m.Fields[k] += float32(v)
	}
	return m
}

// Energies returns E of each row, summed in float64.
func (m Model) Energies(rows []uint8) []float64 {
	const together = 512 // rows that share the couplings of a site while these are in the cache
	sites, values, dim := m.Space.Sites, m.Space.Values, m.Space.Dim()
	out := make([]float64, len(rows)/sites)
	parallel((len(out)+together-1)/together, len(rows)*sites, func(part int) {
		for i := range sites {
			for r := part * together; r < min(len(out), (part+1)*together); r++ {
				k := i*values + int(rows[r*sites+i])
				out[r] -= float64(m.Fields[k]) + sumAt(m.Couplings[k*dim+(i+1)*values:], rows[r*sites+i+1:(r+1)*sites], values)
			}
		}
	})
	for r := range out {
		out[r] += float64(m.Constant)
	}
	return out
}

// sumAt adds up one number of each block of the given length.
func sumAt(blocks []float32, index []uint8, length int) float64 {
	var even, odd float64 // an addition waits for the one before it
	at := 0
	for ; len(index) > 1; index, at = index[2:], at+2*length {
		even += float64(blocks[at+int(index[0])])
		odd += float64(blocks[at+length+int(index[1])])
	}
	if len(index) > 0 {
		even += float64(blocks[at+int(index[0])])
	}
	return even + odd
}

// workPerThread is the number of look-ups that make it worth waking another thread.
const workPerThread = 400_000

// threads returns the number of threads for parts with some look-ups in total.
func threads(parts, work int) int {
	return max(1, min(runtime.GOMAXPROCS(0), parts, work/workPerThread))
}

// parallel calls do for all parts.
func parallel(parts, work int, do func(part int)) {
	var next atomic.Int64
	run := func() {
		for part := int(next.Add(1)) - 1; part < parts; part = int(next.Add(1)) - 1 {
			do(part)
		}
	}
	var wait sync.WaitGroup
	for range threads(parts, work) - 1 {
		wait.Go(run)
	}
	run()
	wait.Wait()
}

// kernels are those of this processor. Tests replace them.
var kernels = lanes.Best

// caller runs kernels on one thread. It holds their operands, which would otherwise be allocated for each call.
type caller [1]lanes.Op

func (c *caller) run(k lanes.Kernel, o lanes.Op) {
	set := kernels()
	c[0] = set.Op(k, o)
	set.Run(c[:], 0)
}

// address returns that of an element; nil for a slice that is nil.
func address[T any](v []T, i int) unsafe.Pointer {
	if v == nil {
		return nil
	}
	return unsafe.Pointer(&v[i])
}

// aligned returns n zero values without pointers that begin at a line of the cache.
func aligned[T any](n int) []T {
	const line = 64
	var one T
	bytes := n * int(unsafe.Sizeof(one))
	if bytes >= lanes.HugePage {
		return unsafe.Slice((*T)(lanes.OnHugePages(bytes)), n)
	}
	memory := make([]byte, bytes+line)
	return unsafe.Slice((*T)(address(memory, int(-uintptr(address(memory, 0))%line))), n)
}
