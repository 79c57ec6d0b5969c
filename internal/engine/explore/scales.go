package explore

import (
	"fmt"

	. "github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// movingRungs is the number of rungs that make chain steps.
func (s Spec) movingRungs() int { return s.Rungs - s.drawnRows()/s.Chains }

// SetScales sets the [samplers.Scales] for the steps of every rung that makes chain steps: factor [rungs·dim·dim], or [rungs·dim] if it
// is diagonal, and width [rungs·dim]. They are inputs of the programs, not constants in them. What the kernel does not use may be nil.
func (c *Chains) SetScales(factor, width []float32) {
	backend.Release(c.factor, c.width)
	c.factor, c.width = nil, nil
	rungs, dim := c.spec.movingRungs(), c.spec.dim()
	if c.spec.Factored() {
		dims := []int{rungs, dim}
		if c.spec.Whole() {
			dims = append(dims, dim)
		}
		c.factor = tensors.FromFlatDataAndDimensions(factor, dims...)
	}
	if c.spec.Widened() {
		c.width = tensors.FromFlatDataAndDimensions(width, rungs, dim)
	}
}

// scales returns the inputs of a step that SetScales sets.
func (c *Chains) scales() (in []programs.Input) {
	if c.spec.Factored() {
		in = append(in, programs.Kept("factor", &c.factor))
	}
	if c.spec.Widened() {
		in = append(in, programs.Kept("width", &c.width))
	}
	return in
}

func scalesOf(n programs.Nodes) *samplers.Scales {
	if n["factor"] == nil && n["width"] == nil {
		return nil
	}
	return &samplers.Scales{Factor: n["factor"], Width: n["width"]}
}

// Spread has moments of each rung over its chains, after the last scan.
type Spread struct {
	Mean, Variance []float64 // of the states, [rungs·dim]
	// Slopes has the means of gᵢgⱼ, where g is the gradient of log π: [rungs·dim·dim], or [rungs·dim] with only the diagonal. For a
	// Gaussian the inverse is the covariance; for other distributions it describes the width of a single mode, not the distance between
	// modes.
	Slopes []float64
}

// Spread computes the moments; slopes that are not finite count as 0.
func (c *Chains) Spread() (out Spread, err error) {
	spec := c.spec
	rungs, dim := spec.movingRungs(), spec.dim()
	in := append(c.weights(), programs.Kept("live", &c.live))
	in = append(in, c.distributions()...)
	packed, err := c.device.Read(programs.New("spread", c.of, in, func(n programs.Nodes) []*Node {
		walking := AxisRange(spec.drawnRows())
		target, to, _ := c.target(n, n.Weights(spec.Network), Slice(n["beta"], walking)) // scales belong to the coordinates in which rows move
		x := to(Slice(n["live"], walking))
		byRung := func(v *Node) *Node { return Reshape(v, rungs, spec.Chains, dim) }
		mean := ReduceAndKeep(byRung(x), ReduceMean, 1)
		parts := []*Node{mean, ReduceMean(Square(Sub(byRung(x), mean)), 1)}
		if spec.Factored() {
			slope := target.At(x).Grad
			slope = byRung(Where(IsFinite(slope), slope, ZerosLike(slope)))
			if spec.Whole() {
				parts = append(parts, DivScalar(Einsum("kbd,kbe->kde", slope, slope), float64(spec.Chains)))
			} else {
				parts = append(parts, ReduceMean(Square(slope), 1))
			}
		}
		for i, p := range parts {
			parts[i] = Reshape(p, p.Shape().Size())
		}
		return []*Node{Concatenate(parts, 0)}
	}))
	if err != nil {
		return out, fmt.Errorf("engine: scales of the rungs: %w", err)
	}
	v := backend.To64(packed)
	return Spread{v[:rungs*dim], v[rungs*dim : 2*rungs*dim], v[2*rungs*dim:]}, nil
}
