package learn

import (
	"cmp"
	"fmt"
	"math"

	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/internal/compute/lanes"
	"github.com/kelvin-ebm/kelvin/internal/energy/potts"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file has the steps of a pairwise model of categories on the CPU, from counts of pairs instead of a graph.

// Counted reports whether the loss and the optimizer allow [Descent.LearnCounts]. Penalties on energies and max_kl need the energy of
// every row, which counts do not give.
func (c Config) Counted() bool {
	e, pairwise := c.Network.(*models.Pairwise)
	loss, contrastive := c.Loss.(losses.ContrastiveDivergence)
	return pairwise && e.Space().Width() > 1 && len(e.Params()) == 2 && c.Base == nil &&
		contrastive && loss == losses.ContrastiveDivergence{} && c.Optimizer.MaxKL == 0 && c.Optimizer.Kind != "soap"
}

// LearnCounts gives the result of the program of [Descent.Learn] from counted rows, up to rounding. It changes Theta in place. With
// gradientOnly, it stands for [Descent.Gradient] instead.
func (d *Descent) LearnCounts(lr float64, step int, data, samples *potts.Counts, gradientOnly bool) (out []float32, err error) {
	d.Device.SetNames(d.of, []string{"energy_data", "energy_model", "energy_penalty"})
	scores := func(s potts.Scores) []float32 {
		return backend.To32([]float64{s.Data - s.Samples, s.Norm, s.Data, s.Samples, 0})
	}
	loss := potts.Contrast{Data: data, Samples: samples}
	if gradientOnly {
		const room = 8 // for the scores, and for what the caller appends
		err = tensors.ConstFlatData(d.Theta, func(theta []float32) {
			out = make([]float32, d.Size, d.Size+room)
			s := loss.Gradient(theta, out)
			s.Norm = 0
			out = append(out, scores(s)...)
		})
		return out, err
	}
	var vectors [4][]float32
	for i, t := range append([]*tensors.Tensor{d.Theta, d.ema}, d.moments...) {
		if t == nil {
			continue
		}
		if err := tensors.MutableFlatData(t, func(flat []float32) { vectors[i] = flat }); err != nil {
			return nil, fmt.Errorf("learn: step %d: %w", step+1, err)
		}
	}
	loss.L1, loss.L2, loss.Means = float32(d.L1), float32(d.L2), d.means()
	state := potts.State{Theta: vectors[0], Average: vectors[1], First: vectors[2], Second: vectors[3]}
	return scores(loss.Step(state, d.Optimizer.kernel(lr, step), d.Optimizer.ClipNorm)), nil
}

// kernel returns the settings with which the vector kernel computes what update and average do.
func (c OptimizerConfig) kernel(lr float64, step int) lanes.Optimizer {
	hyper := c.hyper(lr, step)
	o := lanes.Optimizer{Limit: float32(cmp.Or(c.ClipValue, math.Inf(1))), Decay: float32(c.WeightDecay), Rate: hyper[0],
		Keep1: float32(c.Momentum), Take1: 1, Bias1: hyper[1], Bias2: hyper[2], Epsilon: float32(c.Epsilon), Keep: hyper[3], Take: 1 - hyper[3]}
	if c.Moments() == 2 {
		o.Keep1, o.Take1 = float32(c.Beta1), float32(1-c.Beta1)
		o.Keep2, o.Take2 = float32(c.Beta2), float32(1-c.Beta2)
	}
	if c.Kind == "adamw" {
		o.Decay, o.Decoupled = 0, o.Decay
	}
	return o
}

// lookedUp returns the energies of a pairwise model of categories at x [n·dim]; nil if they need a graph, as points between the states do.
func (d *Descent) lookedUp(theta *tensors.Tensor, x []float32) (energies []float64, err error) {
	e, pairwise := d.Network.(*models.Pairwise)
	if b := d.Device.Backend; !pairwise || e.Space().Width() == 1 || d.Base != nil || !b.VectorSweeps() || b.Kind() == backend.CUDA {
		return nil, nil
	}
	if rows, noStates := e.Space().Compact(x); noStates == nil {
		err = tensors.ConstFlatData(theta, func(flat []float32) { energies = potts.New(e.Space(), flat).Energies(rows) })
	}
	return energies, err
}
