package experiment

// This file has the defaults of a dense network whose keys rule out the score prior, such as one that corrects a mixture or a Gaussian.

const (
	// Under a penalty λ, rows stop lowering the energy at −1/2λ nats. A network on a mixture thus digs no wells that its draws cannot reach.
	penaltyOnMixture = 0.05
	// The weight decay is decayPerDim for each dimension at one weight a row, and at most maxDecay. In few dimensions it would blur edges.
	decayPerDim = 0.005
	maxDecay    = 0.2
)

// fillWeightDecay gives such a network AdamW, with a decay that grows with the dimension and with its weights for each row. A mixture leaves
// it so little to learn that it gets the largest decay. Another decay without a kind is that of Adam, as for every other model.
func (c *Config) fillWeightDecay() {
	o := &c.Optimizer
	decay := min(maxDecay, twoDigits(decayPerDim*float64(max(1, c.sizeOf(c.Data).dim))*c.countWeightsPerRow()))
	if c.Model.Base == mixtureBase {
		decay = maxDecay
		fill(c, "loss.energy_penalty", &c.Loss.EnergyPenalty, penaltyOnMixture)
	}
	fill(c, "optimizer.kind", &o.Kind, pick(o.WeightDecay == 0 || o.WeightDecay == decay, "adamw", "adam"))
	if o.Kind == "adamw" {
		fill(c, "optimizer.weight_decay", &o.WeightDecay, decay)
	}
}
