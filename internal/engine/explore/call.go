package explore

import (
	"errors"
	"slices"

	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// Draw says from which states a scan starts.
type Draw struct {
	// Perm is the result of the swaps: row i takes the state with which row Perm[i] ended the last scan; an index of at least rows means a
	// row of Incoming, [rows·dim]. With Spec.AnyRung states stay in their rows, and Perm is not read.
	Perm     []int32
	Incoming []float32
	// Source and Slots are for a pool. After the sweep, slot j of the pool takes row Source[j] of [pool; live]; then row i starts from slot
	// Slots[i]. Rows and slots are ordered by rung.
	Source, Slots []int32
	// Write replaces Source if there are contexts: after the sweep, row i goes to slot Write[i] of the pool, or nowhere for −1. If Slots is
	// nil, the same columns go on, and Keep and Add are not read.
	Write []int32
	// Keep and Add are for fresh starts and jitter: x ← x·[Keep > 0] + Add, [rows] and [rows·dim]. Needs Spec.Mix.
	Keep, Add []float32
	// Starts has the states from which a scan starts if Spec.Given is set, [rows·dim]; nothing else is read then.
	Starts []float32
}

// Found is the result of a scan.
type Found struct {
	V  []float64 // V of every row after the scan; empty under Spec.Alone
	V0 []float64 // V of every row before the chain steps, under the parameters of this scan
	// Accept is the share of accepted proposals of each rung, or with Spec.AnyRung of each row; 1 for draws from the reference and for
	// kernels that accept every step.
	Accept []float64
	// NonFinite counts proposals whose log density is not finite, and states that are no longer finite: in every step for MALA and for a
	// clamped chain, in the last step for a chain that cannot come back.
	NonFinite int
}

// Whole reports whether a scan is a single program, which can be joined with others. Longer scans are divided into blocks, so that the
// compile time does not depend on their length.
func (c *Chains) Whole() bool {
	return len(c.blockLen) == 1 && !c.spec.Given && !c.spec.onHost() && c.noise == nil
}

// Scan makes one scan: it puts the states in place and makes the chain steps. first, if not nil, is a program that runs before the scan in
// the same call, and whose results are returned; it needs Whole.
func (c *Chains) Scan(scan uint64, d Draw, first *programs.Program) (said []float32, f Found, err error) {
	if c.noise != nil {
		return nil, Found{}, errors.New("engine: chains on noise levels make their scans by Propose, Receive and Settle")
	}
	if c.indexed != nil && first == nil {
		c.beginIndexed(scan, d)
		if err := c.confine(scan); err != nil {
			return nil, Found{}, err
		}
		f, err = c.sweepOnHost(scan, d)
		c.indexed.before = slices.Clone(f.V)
		return nil, f, err
	}
	if c.spec.poolOnHost() {
		if d, err = c.turnColumns(d); err != nil {
			return nil, Found{}, err
		}
	}
	if c.spec.Given {
		backend.Release(c.live)
		c.live = c.vectors(d.Starts)
	}
	if c.Whole() {
		packed, err := c.device.Read(c.Joined(scan, d, first))
		if err != nil {
			return nil, Found{}, err
		}
		packed = c.takeStates(packed, false)
		n := len(packed) - c.figures()
		return packed[:n], c.unpack([][]float32{packed[n:]}), nil
	}
	if first != nil {
		return nil, Found{}, errors.New("engine: a scan of several programs cannot be joined with another")
	}
	// The results of the blocks stay on the device until the last block has finished.
	var found []*tensors.Tensor
	defer func() { backend.Release(found...) }()
	for _, p := range c.programs(scan, d) {
		out, err := c.device.Run(p)
		if err != nil {
			return nil, Found{}, err
		}
		found = append(found, out...)
	}
	if c.spec.onHost() {
		f, err = c.sweepOnHost(scan, d)
		return nil, f, err
	}
	packed, err := c.readBlocks(found, false)
	if err != nil {
		return nil, Found{}, err
	}
	return nil, c.unpack(packed), nil
}

// programs returns the programs of a scan, in order.
func (c *Chains) programs(scan uint64, d Draw) (all []programs.Program) {
	if begin := c.begin(scan, d); !c.spec.Given && len(begin.In) > 1 {
		all = append(all, begin)
	}
	if c.spec.onHost() {
		return all
	}
	if len(c.memory) > 0 {
		all = append(all, c.look())
	}
	for i := range c.blockLen {
		all = append(all, c.block(scan, i))
	}
	return all
}

// Joined returns the single program of a scan, see Whole, joined after first if that is not nil.
func (c *Chains) Joined(scan uint64, d Draw, first *programs.Program) programs.Program {
	all := c.programs(scan, d)
	if first != nil {
		all = append([]programs.Program{*first}, all...)
	}
	return programs.Joined(append(all, c.states(false)...)...)
}

// first returns the programs that the chains need first, so that they can be compiled ahead.
func (c *Chains) first() []programs.Program {
	if c.indexed != nil {
		return nil
	}
	if c.noise != nil {
		return nil // see [NoiseChains.ScansAhead]
	}
	if c.Whole() {
		return []programs.Program{c.Joined(0, Draw{}, nil)}
	}
	first := c.programs(0, Draw{})
	if c.spec.onHost() {
		first = append(first, c.energiesOfRows())
	}
	return first
}

// energies is the number of rows whose energies a scan returns: 0 without swaps.
func (c *Chains) energies() int {
	if c.spec.Alone {
		return 0
	}
	return c.spec.rows()
}

// figures is the number of values that a block of a scan returns, see block.
func (c *Chains) figures() int {
	rates := c.spec.Rungs
	if c.spec.AnyRung {
		rates = c.spec.rows()
	}
	return 2*c.energies() + rates + 1
}

// unpack reads what the blocks of a scan returned.
func (c *Chains) unpack(blocks [][]float32) (f Found) {
	rows := c.energies()
	for i, packed := range blocks {
		v := backend.To64(packed)
		f.V = v[:rows]
		if i == 0 {
			f.V0, f.Accept = v[rows:2*rows], make([]float64, len(v)-2*rows-1)
		}
		for k := range f.Accept { // accepted proposals; for a rung, the mean over its chains
			f.Accept[k] += v[2*rows+k]
		}
		f.NonFinite += int(v[len(v)-1])
	}
	for k := range f.Accept {
		f.Accept[k] /= float64(c.spec.Sampler.Steps)
	}
	return f
}
