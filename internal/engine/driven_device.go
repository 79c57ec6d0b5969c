package engine

import (
	"math/bits"

	"github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
)

// This file limits what driven chains copy between a GPU and the host in a step.

// UpdateWeights is SetWeights for weights of which only theta[from:to] have changed.
func (d *driven) UpdateWeights(theta []float32, from, to int) error {
	if from >= to {
		return nil
	}
	g := d.t.group
	size := 1 << bits.Len(uint(to-from-1)) // a power of two, since each size needs its own program
	if !g.onGPU() || !g.alone || size >= len(theta) {
		d.setWeights(theta)
		return nil
	}
	from = min(from, len(theta)-size)
	in := []programs.Input{programs.State("theta", &g.theta.Theta), programs.Brought("part", theta[from:][:size], size),
		programs.Brought("from", []int32{int32(from)}, 1)}
	_, err := g.theta.Device.Run(programs.New("update weights", "", in, func(n programs.Nodes) []*graph.Node {
		n["theta"] = graph.DynamicUpdateSlice(n["theta"], n["part"], []*graph.Node{graph.Reshape(n["from"])})
		return nil
	}))
	return err
}

// Negatives copies the states of the target rung to the host, [chains·dim]. The other rungs stay on a GPU.
func (d *driven) Negatives() ([]float32, error) {
	t, g, sp := d.t, d.t.group, d.t.cfg.Spec
	if !g.onGPU() || !g.alone || sp.Rungs == 1 || t.perm == nil || g.shards[0].Apart() {
		return t.TargetChains()
	}
	rows := make([]int32, sp.Chains)
	for i, of := range t.perm[sp.rows()-sp.Chains:] {
		rows[i] = int32(g.at[of].row)
	}
	in := []programs.Input{g.shards[0].Rows("live"), programs.Brought("rows", rows, len(rows), 1)}
	return g.theta.Device.Read(programs.New("negatives", "", in, func(n programs.Nodes) []*graph.Node {
		return []*graph.Node{graph.Gather(n["live"], n["rows"])}
	}))
}

// startsReplaceAll reports whether the states on a GPU need not be read before the caller's starts are applied. That is so if these are for
// every chain, and cannot be the present states, which the caller has not seen.
func (d *driven) startsReplaceAll() bool {
	g, sp := d.t.group, d.t.cfg.Spec
	return g.onGPU() && g.stored == nil && sp.Rungs > 1 && !d.seen && len(d.starts) == sp.rows()*sp.dim()
}
