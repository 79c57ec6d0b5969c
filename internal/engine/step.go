package engine

import (
	"cmp"
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/engine/explore"
)

// This file has what all steps share. One shard continues in step_alone.go, several in step_shards.go, noise levels in noise.go, and a
// ladder of earlier models in past.go.

// Train makes one training step: sweep → negatives → loss → gradient → clip → optimizer → draw → explore with the new parameters. scan is
// the number of the exploration; lr is the learning rate of optimizer step number step.
func (g *learningGroup) Train(scan uint64, step int, lr float64, positives []float32, d Draw) (Result, error) {
	if g.spec.Batch < 1 {
		return Result{}, fmt.Errorf("engine: train: batch %d, want at least 1", g.spec.Batch)
	}
	d, err := g.checked(d, true)
	if err != nil {
		return Result{}, err
	}
	g.call++
	g.ahead(step)
	live := g.newLiveRows()
	sent := g.early.sent
	g.early.sent = nil
	defer sent.release()
	var inputs []stepInput
	if sent == nil {
		if inputs, err = g.stepInputs(step, positives, d, live); err != nil {
			return Result{}, err
		}
	}
	draws, err := g.exchange(d, live)
	if err != nil {
		return Result{}, err
	}
	if g.trainsAlone() {
		if err := g.learning.prepare(step); err != nil {
			return Result{}, err
		}
		return g.trainAlone(scan, step, g.theta.Learn(lr, step, g.inputs(0, step, inputs[0])), draws[0])
	}
	return g.trainShards(scan, step, lr, g.runnerOf(step, lr, inputs), sent, d.Perm, draws)
}

// Scan explores once without training: sweep → draw → explore.
func (g *group) Scan(scan uint64, d Draw) (Result, error) {
	d, err := g.checked(d, false)
	if err != nil {
		return Result{}, err
	}
	g.call++
	g.scansAhead()
	draws, err := g.exchange(d, g.newLiveRows())
	if err != nil {
		return Result{}, err
	}
	return g.explore(scan, d.Perm, draws, false)
}

// scanShards runs the exploration of every local shard in parallel. around has what else decides the swaps, see [group.scanPast] and
// [group.scanNoise]. If idle is set, the chains of noise levels stay where they are.
func (g *group) scanShards(scan uint64, draws []explore.Draw, idle bool) (found []explore.Found, around [][]float64, err error) {
	switch {
	case g.spec.noisy() != nil:
		return g.scanNoise(scan, idle)
	case g.past != nil:
		return g.scanPast(scan, draws)
	case g.alone:
		return g.scanAlone(scan, draws[0])
	}
	return g.scanTemperatures(scan, draws)
}

// explore makes a scan, and collects the results of all shards.
func (g *group) explore(scan uint64, perm []int32, draws []explore.Draw, idle bool) (Result, error) {
	beginNextStep := g.early.begin
	g.early.begin = nil
	scanned := g.computes("chain steps")
	found, around, err := g.scanShards(scan, draws, idle)
	scanned()
	if err != nil {
		return Result{}, err
	}
	if g.alone {
		return g.resultAlone(found, around), nil
	}
	return g.shareResults(scan, perm, found, around, beginNextStep)
}

// checked returns the draw with all rows and everything else that a call needs.
func (g *group) checked(d Draw, train bool) (Draw, error) {
	check := func(name string, used bool, got, want int) error {
		if used && got != want {
			return fmt.Errorf("engine: draw: %s: length %d, want %d", name, got, want)
		}
		return nil
	}
	rows := g.spec.rows()
	if d.Perm == nil {
		d.Perm = identityPerm(rows)
	}
	if err := cmp.Or(check("weights", train && g.spec.Weighted, len(d.Weights), g.spec.negatives()),
		check("starts", g.spec.FromData, len(d.Starts), rows*g.spec.dim()), check("permutation", true, len(d.Perm), rows)); err != nil {
		return Draw{}, err
	}
	for _, row := range d.Perm {
		if row < 0 || int(row) >= rows {
			return Draw{}, fmt.Errorf("engine: draw: permutation: row %d, want 0 to %d", row, rows-1)
		}
	}
	return d, nil
}
