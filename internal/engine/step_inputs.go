package engine

import (
	"slices"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/internal/engine/learn"
)

// A step learns from rows of the data and from negatives, the chains of the target rung after the sweep at the beginning of the step.
// Either one shard learns from all of them, or shard i of n learns from part i of the batch and from the negatives of part i of the
// ladders. The loss is linear in the weights of its rows, so the sum of the parts' gradients is the gradient of the step if the rows
// keep their weights. Smaller parts are padded with rows of weight 0, so that all shards run the same program.

// stepInput has the rows from which a shard learns, [·dim], and their weights.
type stepInput struct {
	positives, positiveWeights, negatives, weights []float32
	sigmas                                         []float32 // levels of the negatives, if the rungs are noise levels

	labels []int32 // of the positives, if the energy or the loss takes labels
	chosen []int32 // rows of the device that are the negatives, if there is one shard
}

// inputs returns the inputs of the loss of shard i in a step; with an empty stepInput they only have shapes.
func (g *learningGroup) inputs(i, step int, l stepInput) []programs.Input {
	up, down, dim := g.spec.Batch, g.spec.negatives(), g.spec.dim()
	if g.onAll {
		up, down = LargestPart(up, len(g.places)), LargestPart(g.spec.Chains, len(g.places))*(down/g.spec.Chains)
	}
	in := []programs.Input{g.data("rows", &g.resident[i].rows, l.positives, up, dim)}
	if g.classes != nil {
		in = append(in, programs.Brought("labels", l.labels, up))
	}
	if g.spec.Context > 0 {
		in = append(in, programs.Brought(learn.RowContexts, g.contextsOfPart(i), up, g.spec.Context))
	}
	contrast := !g.spec.matching(step)
	switch {
	case !contrast:
	case g.onOneDevice():
		in = append(in, g.shards[i].Rows("live"), programs.Brought("chosen", l.chosen, down))
	default:
		in = append(in, programs.Brought("negatives", l.negatives, down, dim))
	}
	if contrast && g.spec.noisy() != nil {
		in = append(in, programs.Brought("negative_sigmas", l.sigmas, down))
	}
	if g.spec.WeightedRows || g.onAll {
		in = append(in, g.data("data_weights", &g.resident[i].weights, l.positiveWeights, up))
	}
	if contrast && (g.spec.Weighted || g.onAll) {
		in = append(in, programs.Brought("negative_weights", l.weights, down))
	}
	return append(in, g.theta.Wanted(up, step, g.places[i].ID)...)
}

// residentBatch has a shard's part of a batch that is the same in every step, on the device; nil before the first step.
type residentBatch struct{ rows, weights *tensors.Tensor }

// data returns the input for rows of the data or their weights. If all batches are the same, they are sent once and then stay at kept.
func (g *learningGroup) data(name string, kept **tensors.Tensor, values []float32, dims ...int) programs.Input {
	switch {
	case !g.sameBatch:
		return programs.Brought(name, values, dims...)
	case values == nil: // for a program that is only compiled
		return programs.Shaped(name, dtypes.Float32, dims...)
	case *kept == nil:
		*kept = tensors.FromFlatDataAndDimensions(values, dims...)
	}
	return programs.Kept(name, kept)
}

// onOneDevice reports whether all chains and the parameters are on one device, from which a step takes its negatives.
func (g *learningGroup) onOneDevice() bool {
	return g.alone && !g.shards[0].Apart() && g.spec.noisy() == nil
}

// negative has the position of a chain that is a negative of a step, before the sweep at the beginning of the step, and the shard that
// learns from it.
type negative struct {
	position
	worker int
	sigma  float32 // of its rung, if the rungs are noise levels
}

// negatives lists the negatives of a step in the order of their rows after the sweep.
func (g *learningGroup) negatives(perm []int32) []negative {
	workers := slices.Repeat([]int{g.layout.Lead()}, g.spec.Chains) // of each ladder
	for i := range len(g.places) * b2i(g.onAll) {
		for b, to := PartOf(g.spec.Chains, i, len(g.places)); b < to; b++ {
			workers[b] = i
		}
	}
	out := make([]negative, 0, g.spec.negatives())
	for of := g.spec.rows() - g.spec.negatives(); of < g.spec.rows(); of++ {
		out = append(out, negative{g.at[perm[of]], workers[of%g.spec.Chains], g.betas[of/g.spec.Chains]})
	}
	return out
}

// stepInputs returns the inputs of all local shards.
func (g *learningGroup) stepInputs(step int, positives []float32, d Draw, live *liveRows) ([]stepInput, error) {
	out := make([]stepInput, len(g.places))
	if g.alone && g.spec.noisy() == nil {
		out[0] = stepInput{positives: positives, positiveWeights: d.PositiveWeights, weights: d.Weights, chosen: make([]int32, g.spec.negatives())}
		for i, row := range d.Perm[g.spec.rows()-g.spec.negatives() : g.spec.rows()] {
			out[0].chosen[i] = int32(g.at[row].row)
		}
		if g.classes != nil {
			out[0].labels = g.classes(step)
		}
		var err error
		if !g.onOneDevice() && g.counting == nil {
			out[0].negatives, err = live.rows(0, out[0].chosen)
		}
		return out, err
	}
	var negatives []negative
	if !g.spec.matching(step) {
		negatives = g.negatives(d.Perm)
	}
	if err := g.sendNegatives(negatives, live); err != nil {
		return nil, err
	}
	for i := range out {
		if !g.held[i] || !g.onAll && i != g.layout.Lead() {
			continue
		}
		var err error
		if out[i].negatives, err = g.pullNegatives(i, negatives, live); err != nil {
			return nil, err
		}
		for _, n := range negatives {
			if n.worker == i && g.spec.noisy() != nil {
				out[i].sigmas = append(out[i].sigmas, n.sigma)
			}
		}
		if g.classes != nil {
			out[i].labels = g.classes(step)
		}
		if g.onAll {
			g.part(i, &out[i], positives, negatives, d)
		} else {
			out[i].positives, out[i].positiveWeights, out[i].weights = positives, d.PositiveWeights, d.Weights
		}
	}
	return out, nil
}

// part completes the input of shard i when all shards learn.
func (g *learningGroup) part(i int, l *stepInput, positives []float32, negatives []negative, d Draw) {
	dim, n := g.spec.dim(), len(g.places)
	from, to := PartOf(g.spec.Batch, i, n)
	if g.spec.WeightedRows {
		l.positiveWeights = slices.Clone(d.PositiveWeights[from:to])
	} else {
		l.positiveWeights = slices.Repeat([]float32{1 / float32(g.spec.Batch)}, to-from)
	}
	for j, of := range negatives {
		switch {
		case of.worker != i:
		case g.spec.Weighted:
			l.weights = append(l.weights, d.Weights[j])
		default:
			l.weights = append(l.weights, 1/float32(len(negatives)))
		}
	}
	if g.counting != nil {
		return
	}
	l.positives = slices.Clone(positives[from*dim : to*dim])
	if all := l.labels; all != nil {
		l.labels = make([]int32, LargestPart(g.spec.Batch, n))
		copy(l.labels, all[from:to])
	}
	pad := func(rows, weights *[]float32, n int) {
		for len(*weights) < n {
			*rows, *weights = append(*rows, positives[:dim]...), append(*weights, 0)
		}
	}
	pad(&l.positives, &l.positiveWeights, LargestPart(g.spec.Batch, n))
	pad(&l.negatives, &l.weights, LargestPart(g.spec.Chains, n)*(g.spec.negatives()/g.spec.Chains))
	for g.spec.noisy() != nil && len(l.sigmas) < len(l.weights) {
		l.sigmas = append(l.sigmas, g.betas[0])
	}
}

// sendNegatives posts the states that shards in other processes learn from.
func (g *learningGroup) sendNegatives(negatives []negative, live *liveRows) error {
	type route struct{ from, worker int }
	away := map[route][]int32{} // rows that go each way, in the order of the negatives
	for _, n := range negatives {
		if g.held[n.shard] && !g.held[n.worker] {
			r := route{n.shard, n.worker}
			away[r] = append(away[r], int32(n.row))
		}
	}
	for r, rows := range away {
		if err := live.post(g.keyTo(NegativesBlob, r.from, r.worker), r.from, rows); err != nil {
			return err
		}
	}
	return nil
}

// pullNegatives collects the states from which a local shard learns, [·dim], in order.
func (g *learningGroup) pullNegatives(worker int, all []negative, live *liveRows) ([]float32, error) {
	dim, total := g.spec.dim(), 0
	rows, parts := make([][]int32, len(g.shards)), make([][]float32, len(g.shards)) // by the shard on which they are
	for _, n := range all {
		if n.worker == worker {
			rows[n.shard] = append(rows[n.shard], int32(n.row))
			total++
		}
	}
	for from, rows := range rows {
		if rows == nil {
			continue
		}
		var err error
		if g.held[from] {
			parts[from], err = live.rows(from, rows)
		} else {
			parts[from], err = g.spec.pullStates(g.mesh, g.keyTo(NegativesBlob, from, worker), len(rows))
		}
		if err != nil {
			return nil, err
		}
	}
	out := make([]float32, 0, total*dim)
	for _, n := range all {
		if n.worker == worker {
			out = append(out, parts[n.shard][:dim]...)
			parts[n.shard] = parts[n.shard][dim:]
		}
	}
	return out, nil
}
