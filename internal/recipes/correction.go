package recipes

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/energy/regularise"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/recipes/measure"
)

// This file is the recipe of a dense network that corrects the large mixture. internal/model/DESIGN.md has the reasons, and
// benchmarks/learning/gain.py measures the numbers.

const (
	// With fewer training rows for each column, a correction overfits before it gains what a blend does.
	minRowsPerColumn  = 400
	correctionBatch   = 256
	stepsOfCorrection = 2400 // of a small network on a small job
	// At the first rate, the weight decay forgets a step within decayShare of the training, and within maxDecayPasses through the rows.
	decayShare, maxDecayPasses = 0.5, 8
)

// classifyCorrection replaces the recipe of dense networks where its loss is logistic_cd, or becomes so by default.
func (d *draft) classifyCorrection() {
	mayBeDense := d.recipe.Name == Plain && d.rows.Dim == 0 && d.in.Earlier == nil && !d.Data.Discrete() && !d.Model.IsField() // Its rows are not known here.
	isAsked := d.Loss.DrawsBase() && (d.recipe.Name == Dense || mayBeDense)
	if !isAsked && (d.recipe.Name != Dense || !d.prefersCorrection()) {
		return
	}
	if d.HasDefault("loss.kind") {
		d.fillAs(recipes()[Correction].layer, func() { experiment.Replace(d.Draft, "loss.kind", &d.Loss.Kind, logisticCD) })
	}
	d.recipe.Name, d.onTemperatures = Correction, false
}

// prefersCorrection reports whether a dense network has many wide rows of which some are held out, and nothing that asks for chains.
// Within bounds on many columns, few draws of the mixture may lie.
func (d *draft) prefersCorrection() bool {
	isWide := d.hasManyWideRows() && !d.rows.IsPotential
	base := cmp.Or(d.Model.Base, d.in.Start.Base)
	level, _ := experiment.FindLevel(d.Config)
	isOpen := level > experiment.NoRecipe && !d.own.Loop && !d.own.HasSteps && d.network.TermsOfNegatives == 0 && !d.HasBounds() && d.Optimizer.Kind != "sgd"
	return (isWide && base == "" || base == largeBase) && isOpen && holdsRowsOut(d.Data, d.own.Rows) && !slices.ContainsFunc(d.ListGivenKeys(), asksForChains)
}

func (d *draft) hasManyWideRows() bool {
	return d.rows.Dim > measure.MaxFlatDim && d.rows.Effective >= minRowsPerColumn*d.rows.Dim && !d.readsImages
}

// asksForChains reports whether a key is about the loss, or about the chains of a training or their regularisation.
func asksForChains(key string) bool {
	switch section, _, _ := strings.Cut(key, "."); section {
	case "tempering", "sampler", "buffer":
		return true
	case "loss":
		return key != "loss.terms" && key != "loss.contrast_weight"
	}
	return slices.Contains([]string{"train.chain_steps", "train.max_scans", "train.score_prior", "train.whiten",
		"optimizer.min_drift_ess", "optimizer.drift_horizon", "optimizer.max_kl"}, key)
}

// fillCorrection sets the network, the base, the search, the optimizer and the validation.
func (d *draft) fillCorrection() {
	m, o := &d.Model, &d.Optimizer
	if d.choosesShapeOf("mlp") {
		fill(d, "model.hidden", &m.Hidden, []int{192, 192})
		d.measureFor(Plain)
	}
	d.fillSubspace()
	fill(d, "train.whiten", &d.Train.Whiten, new(o.Kind != "sgd"))
	d.fillReference()
	d.fillBase(largeBase)
	fill(d, "model.blend", &m.Blend, holdsRowsOut(d.Data, d.own.Rows))
	fill(d, "tempering.reference_scale", &d.Tempering.ReferenceScale, narrowScale)
	if d.rows.HaveFarRows() { // They put the wall far away, and no draw or chain would keep the network from falling on the way there.
		fill(d, "train.search_points", &d.Train.SearchPoints, regularise.UsualSearchPoints)
	}
	fill(d, "optimizer.kind", &o.Kind, "soap")
	d.fillBatch(correctionBatch)
	d.fillBudget(plainBudget)
	d.fillPlainTraining()
	if d.fillRate(); (o.Kind == "soap" || o.Kind == "adamw") && o.LR.Highest() > 0 {
		steps := float64(cmp.Or(d.PlannedSteps(d.rows.N), d.usualSteps))
		ofPasses := maxDecayPasses * float64(d.rows.Effective) / float64(pick(d.Train.Batch > 0, d.Train.Batch, d.rows.N))
		memory := max(shortestBudget*decayShare, min(decayShare*steps, ofPasses))
		fill(d, "optimizer.weight_decay", &o.WeightDecay, min(1, twoDigits(1/(memory*o.LR.Highest()))))
	}
}

// chooseLengthOfCorrection returns its default steps. A large network gains more in each, and its evaluation takes as long again. So beyond
// usualWeights only the rows and weights of a large job add steps.
func chooseLengthOfCorrection(rows, weights int) int {
	const usualWeights, stepsOfLarge = 60_000, 850
	ofSmall := stepsOfCorrection / math.Sqrt(max(1, float64(weights)/usualWeights))
	return max(growLength(int(ofSmall), rows, min(weights, smallWeights)), growLength(stepsOfLarge, rows, weights))
}

// rateOfCorrection returns its first learning rate for n weights. A small network must grow to a range of tens of nats, and a large one whose
// values jump by several nats in a step saturates the logistic loss.
func rateOfCorrection(n int) float64 {
	const highestRate, rateOfOne, power = 0.02, 30, -0.75
	return min(highestRate, twoDigits(rateOfOne*math.Pow(float64(max(1, n)), power)))
}
