package recipes

import (
	"cmp"
)

// This file keeps the default shape of a built-in network, which may follow the rows, true to the weights of a warm start.

// choosesShapeOf reports whether the network is a built-in one of a kind, which is the default of the recipe, and has no first weights.
func (d *draft) choosesShapeOf(kind string) bool {
	return cmp.Or(d.Model.Kind, kind) == kind && !d.hasProgramNetwork && d.in.Start.Network == nil
}

// fillShapeOfStart gives a built-in network of the family Plain those keys of its first weights for which recipes have defaults.
func (d *draft) fillShapeOfStart() {
	was, m := d.in.Start.Network, &d.Model
	if was == nil || d.hasProgramNetwork || was.Kind != cmp.Or(m.Kind, pick(d.Loss.Transports(), "time_mlp", "mlp")) {
		return
	}
	d.fillAs("as the first weights", func() {
		switch {
		case was.Kind == "mlp" && was.Base == largeBase:
			fill(d, "model.hidden", &m.Hidden, was.Hidden)
		case was.Kind == "time_mlp" && was.Conditioning != "concat" && m.Conditioning != "concat":
			fill(d, "model.mlp_ratio", &m.MLPRatio, was.MLPRatio)
			fill(d, "model.cond_dim", &m.CondDim, was.CondDim)
			fill(d, "model.time_frequencies", &m.TimeFrequencies, was.TimeFrequencies)
			fill(d, "model.time_scale", &m.TimeScale, was.TimeScale)
		}
	})
}
