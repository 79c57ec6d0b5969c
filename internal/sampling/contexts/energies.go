package contexts

import (
	"context"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/data/columns"
	"github.com/kelvin-ebm/kelvin/internal/engine"
)

// A block has states of one context, [k·dim]. What depends on the context alone is computed once for a block.
type block struct{ context, states []float64 }

// statesOfBlock is the size of the blocks where contexts have many states.
const statesOfBlock = 32

// Sizes of a call. There are only two, since each is a program.
const (
	fewBlocks, manyBlocks = 16, 256
	maxNumbersOfCall      = 1 << 20 // of its contexts
)

// gradientCost is the work of an energy with its gradient, in evaluations of the energy.
const gradientCost = 3

// evaluate returns the energies of the states of blocks, one block after another, and with gradients also ∂E/∂y. A block
// has at most size states.
func (s *Solver) evaluate(ctx context.Context, blocks []block, size int, gradients bool) (energy, gradient []float64, err error) {
	return s.evaluateSpec(ctx, s.Ladder.Spec, blocks, size, gradients)
}

// evaluateSpec is [Solver.evaluate] for the energy of a spec.
func (s *Solver) evaluateSpec(ctx context.Context, spec engine.Spec, blocks []block, size int, gradients bool) (energy, gradient []float64, err error) {
	dim := s.Dim
	for len(blocks) > 0 {
		rows := manyBlocks
		if len(blocks) <= 2*fewBlocks || rows*s.Width > maxNumbersOfCall {
			rows = fewBlocks
		}
		some := blocks[:min(rows, len(blocks))]
		blocks = blocks[len(some):]
		x, y := make([]float64, rows*s.Width), make([]float64, size*rows*dim)
		for r, b := range some {
			copy(x[r*s.Width:], b.context)
			for k := range len(b.states) / dim {
				copy(y[(k*rows+r)*dim:], b.states[k*dim:(k+1)*dim])
			}
		}
		e, g, err := engine.AtContexts(ctx, s.backend, &s.compiled, spec, s.Weights, y, x, gradients)
		if err != nil {
			return nil, nil, err
		}
		for r, b := range some {
			for k := range len(b.states) / dim {
				at := k*rows + r
				energy = append(energy, e[at])
				if gradients {
					gradient = append(gradient, g[at*dim:(at+1)*dim]...)
				}
			}
		}
	}
	s.evaluations += len(energy)
	return energy, gradient, nil
}

// blocksOf divides the states [k·dim] of a context into blocks of [statesOfBlock].
func (s *Solver) blocksOf(context, states []float64) (blocks []block) {
	for some := range slices.Chunk(states, statesOfBlock*s.Dim) {
		blocks = append(blocks, block{context, some})
	}
	return blocks
}

// Energies returns E(y | x) [n] of the n rows whose nodes are given, and with gradients also ∂E/∂y [n·dim]. x has a context for each row, or
// one for all.
func (s *Solver) Energies(ctx context.Context, nodes columns.Nodes, x []float64, gradients bool) (energy, gradient []float64, err error) {
	blocks, size := s.blocksOf(x, nodes.States), statesOfBlock
	if len(x) != s.Width {
		blocks, size = nil, nodes.PerRow
		for states := range slices.Chunk(nodes.States, size*s.Dim) {
			blocks = append(blocks, block{x[len(blocks)*s.Width:][:s.Width], states})
		}
	}
	if energy, gradient, err = s.evaluate(ctx, blocks, size, gradients); err != nil {
		return nil, nil, err
	}
	energy, gradient = nodes.Energies(energy, gradient)
	return energy, gradient, nil
}
