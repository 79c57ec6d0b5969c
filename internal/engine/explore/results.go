package explore

import (
	"slices"
	"strconv"

	. "github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// This file copies the results of a scan to the host. A GPU makes the host wait for every transfer, so there all come in one, with the states.

// maxBrought is the number of elements up to which the states come with the results. Rounds look at larger ones only after some scans.
const maxBrought = 1 << 18

// brought has states that came with the results of a scan.
type brought struct {
	of               *tensors.Tensor // the array that live equals; a program that changes the states replaces it
	live, candidates []float32       // [rows·dim]; candidates are those of noise levels, and may be nil
}

// settle does on the host what [NoiseChains.Settle] has done to make the array settled.
func (b *brought) settle(take []float32, settled *tensors.Tensor) {
	dim := len(b.live) / len(take)
	for row, taken := range take {
		if taken > 0 {
			copy(b.live[row*dim:][:dim], b.candidates[row*dim:])
		}
	}
	b.of, b.candidates = settled, nil
}

func (c *Chains) onGPU() bool { return c.device.Backend.Kind() == backend.CUDA }

// bringsStates reports whether the results of a scan end with the states.
func (c *Chains) bringsStates() bool {
	return c.onGPU() && !c.StatesStay && c.spec.rows()*c.spec.dim() < maxBrought
}

// states returns the program that ends a scan which [Chains.bringsStates], or none. It gives the states, and if asked the candidates too.
func (c *Chains) states(candidates bool) []programs.Program {
	if !c.bringsStates() {
		return nil
	}
	names, in := []string{"live"}, []programs.Input{programs.Kept("live", &c.live)}
	if candidates {
		names, in = append(names, candidatePrefix+"live"), append(in, programs.Kept(candidatePrefix+"live", &c.noise.candidate[0]))
	}
	return []programs.Program{programs.New("states", c.of, in, flattenInputs(names))}
}

// flattenInputs returns the graph that gives the named inputs as vectors.
func flattenInputs(names []string) func(programs.Nodes) []*Node {
	return func(n programs.Nodes) (out []*Node) {
		for _, name := range names {
			out = append(out, Reshape(n[name], -1))
		}
		return out
	}
}

// takeStates keeps what [Chains.states] has added to the results of a scan, and returns the rest.
func (c *Chains) takeStates(results []float32, candidates bool) []float32 {
	if !c.bringsStates() {
		return results
	}
	take := func() (last []float32) {
		at := len(results) - c.live.Size()
		results, last = results[:at], results[at:]
		return last
	}
	c.brought = brought{of: c.live}
	if candidates {
		c.brought.candidates = take()
	}
	c.brought.live = take()
	return results
}

// readBlocks copies the results of a scan's blocks to the host. The only block of a scan has [Chains.states] already.
func (c *Chains) readBlocks(found []*tensors.Tensor, candidates bool) (blocks [][]float32, err error) {
	if c.onGPU() && len(found) > 1 {
		return c.readTogether(found, candidates)
	}
	blocks = make([][]float32, len(found))
	for i := range found {
		if blocks[i], err = programs.ReadOnce(found[i]); err != nil {
			return nil, err
		}
	}
	if c.noise != nil {
		blocks[0] = c.takeStates(blocks[0], candidates)
	}
	return blocks, nil
}

// readTogether is [Chains.readBlocks] in one transfer.
func (c *Chains) readTogether(found []*tensors.Tensor, candidates bool) (blocks [][]float32, err error) {
	names, in := make([]string, len(found)), make([]programs.Input, len(found))
	for i := range found {
		names[i] = "block" + strconv.Itoa(i)
		in[i] = programs.Kept(names[i], &found[i])
	}
	results := []programs.Program{programs.New("results", c.of, in, flattenInputs(names))}
	all, err := c.device.Read(programs.Joined(slices.Concat(results, c.states(candidates))...))
	if err != nil {
		return nil, err
	}
	all = c.takeStates(all, candidates)
	for _, block := range found {
		blocks, all = append(blocks, all[:block.Size()]), all[block.Size():]
	}
	return blocks, nil
}
