package recipes

import (
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
)

// This file is about dense networks whose keys rule out a part of their recipe, such as one that corrects a mixture or a Gaussian.

const (
	// Under a penalty λ, rows stop lowering the energy at −1/2λ nats. A network on a mixture thus digs no wells that its draws cannot reach.
	penaltyOnMixture = 0.05
	// The weight decay is decayPerDim for each dimension at one weight a row, and at most maxDecay. In few dimensions it would blur edges.
	decayPerDim = 0.005
	maxDecay    = 0.2
)

// fillWeightDecay gives a whitened network without the score prior AdamW, with a decay that grows with the dimension and with its weights for each row. A mixture leaves
// it so little to learn that it gets the largest decay. Another decay without a kind is that of Adam, as for every other model.
func (d *draft) fillWeightDecay() {
	o := &d.Optimizer
	decay := min(maxDecay, twoDigits(decayPerDim*float64(max(1, d.rows.Dim))*d.countWeightsPerRow()))
	if d.Model.Base == mixtureBase {
		decay = maxDecay
		fill(d, "loss.energy_penalty", &d.Loss.EnergyPenalty, penaltyOnMixture)
	}
	fill(d, "optimizer.kind", &o.Kind, pick(o.WeightDecay == 0 || o.WeightDecay == decay, "adamw", "adam"))
	if o.Kind == "adamw" {
		fill(d, "optimizer.weight_decay", &o.WeightDecay, decay)
	}
}

// describeLostRecipe warns if a setting keeps a new run of a dense network from its recipe; else it returns "". Some losses have no use
// for it, and a program's own loop has its own optimizer.
func (d *draft) describeLostRecipe() string {
	level, obstacle := experiment.FindLevel(d.Config)
	l := d.Loss
	suitsLoss := (l.Chains() || l.Units() == losses.Gradients) && !l.LearnsOnlyFlow() && !l.LikeTorchEBM() && d.own.Loss == nil && !d.own.Loop
	suitsNetwork := d.layers == denseLayers && !d.Model.IsField() && (!d.rows.IsPotential || d.hasFramesOfMolecule() && len(d.Sampler.Clamp) == 0)
	suitsRows := !d.Data.Discrete() && !d.readsImages && len(d.Model.Periodic) == 0 && (d.hasOwnNetwork || d.Data.Path != "" && !d.Data.IsTable())
	if level == experiment.WholeRecipe || !suitsLoss || !suitsNetwork || !suitsRows {
		return ""
	}
	lost := "the whitening, the score prior, the search for spurious minima and SOAP"
	if level < experiment.RecipeWall {
		lost = "the score prior, the search for spurious minima, SOAP and the blend"
	}
	if level < experiment.RecipeMixture {
		lost = "the mixture as the reference, the whitening of correlations, " + lost
	}
	if d.Train.Whiten == nil {
		lost = "the validation, " + lost
	}
	return fmt.Sprintf("%s turns off these defaults of a dense network, so that the model may be worse: %s", obstacle, lost)
}
