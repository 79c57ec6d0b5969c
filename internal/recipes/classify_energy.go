package recipes

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// This file chooses among the recipes of plain energies.

// classifyEnergy chooses among the recipes of the family Plain.
func (d *draft) classifyEnergy() {
	m, t, rows := d.Model, d.Tempering, d.rows
	isEligible, isReal := d.suitsStandard(), !d.Data.Discrete()
	d.layers = unknownLayers
	if isEligible && !m.HasClasses() && (d.network.IsEnergy || !d.hasOwnNetwork && isReal) && rows.Dim > 0 && d.network.Weights > 0 {
		d.layers = pick(isReal && d.network.IsStructured, structuredLayers, denseLayers)
	}
	level, _ := experiment.FindLevel(d.Config)
	allowsMixture := level > experiment.NoRecipe && cmp.Or(t.Reference, mixtureReference) == mixtureReference
	// Energy matching carries noise to the frames, through the base that confines a molecule.
	isMolecule := d.layers == denseLayers && allowsMixture && !d.Loss.MatchesEnergy() && d.hasFramesOfMolecule()

	// On one rung a dense network keeps the mixture, and with it the recipe. The run then lacks only the hotter rungs and the swaps.
	keepsMixture := d.Loss.Tempered() && t.Rungs == 1 && allowsMixture && d.layers == denseLayers && (!rows.IsPotential || isMolecule) &&
		d.findKernel().TakesProposals() && !d.own.Loop && m.Base != "none" && !d.Loss.LikeTorchEBM() && (!d.Data.IsTable() || d.hasOwnNetwork)
	d.onTemperatures = keepsMixture || d.learnsOnTemperatures()
	fitsDensity := d.onTemperatures || d.learnsWithoutLadder()
	d.isStandard = isEligible && (d.onTemperatures || fitsDensity && m.Base != "none") // No base asks for the bare method.

	isOpen := d.in.Earlier == nil && !d.own.Loop && d.Optimizer.Kind != "sgd" && isReal && !m.HasClasses()
	switch {
	case d.isField:
		d.recipe.Name = pick(d.learnsByTermsAlone(), Custom, Field)
	case d.isStandard && d.layers == denseLayers && isReal:
		d.recipe.Name = Dense
	case d.isStandard && d.layers == structuredLayers:
		d.recipe.Name = Structured
	case isOpen && fitsDensity && d.readsImages && !d.mixtureSuitsImages() && rows.Dim > 0:
		d.recipe.Name = LargeImages
	default:
		d.recipe.Name = Plain
	}
	isDense := d.recipe.Name == Dense
	d.isMolecule, d.isOtherPotential = isDense && isMolecule, rows.IsPotential && !(isDense && isMolecule)
	d.hasImageNetwork = isDense && d.readsImages && (m.TakesImages() || d.network.SharesLayers)
	d.lacksMixture = (d.recipe.Name == LargeImages || d.Train.Whiten != nil) && t.Reference != mixtureReference && d.readsImages && !d.isStandard
	if !d.isStandard && !d.isField && !d.hasOwnNetwork { // The rate of other built-in networks does not follow their size.
		d.network.Weights = 0
	}
}

// suitsStandard reports whether the network and the rows suit the recipe of plain energies. Large images and alignments do not, since a short
// ladder cannot measure their log Z.
func (d *draft) suitsStandard() bool {
	m := d.Model
	isGeneral := cmp.Or(m.Kind, "mlp") == "mlp" || m.IsRegistered() || slices.Contains(models.FieldEnergies(), m.Energy) || m.TakesImages() && !m.IsField()
	return d.in.Earlier == nil && !d.Data.Aligned() && (d.hasOwnNetwork || isGeneral && d.followsRows) && (!d.readsImages || d.mixtureSuitsImages())
}

// learnsOnTemperatures reports whether the loss takes its negatives from a ladder of temperatures that starts at a reference, or from a
// single rung to which a mixture makes proposals.
func (d *draft) learnsOnTemperatures() bool {
	t := d.Tempering.WithDefaults()
	return d.hasTunedChains() && (t.Fresh() || t.Reference == mixtureReference) && t.Path == "linear" && !d.Loss.LikeTorchEBM()
}

// learnsWithoutLadder reports whether the loss fits exp(−E) to the rows in another way than by tempering. Chains that do not aim at exp(−E)
// ask for the bare method.
func (d *draft) learnsWithoutLadder() bool {
	l, loss := d.Loss, d.own.Loss
	switch {
	case l.Tempered() || l.Kind == shortRun || l.LikeTorchEBM() || d.own.Loop:
		return false
	case l.Transports() || d.Model.IsField() || cmp.Or(d.Tempering.Path, "linear") != "linear":
		return false
	case l.Chains():
		return d.findKernel().Adjusted()
	case d.Sampler.Settles():
		return false
	case loss != nil:
	case l.MatchesEnergy(): // At a temperature of 0 it has no distribution.
		return l.EpsilonMax == nil || *l.EpsilonMax > 0
	case l.Units() == losses.Gradients || l.Kind == customLoss:
		return true
	default: // a kind of a program
		var err error
		if loss, err = l.Over(1).Build(); err != nil {
			return false
		}
	}
	_, hasTemperature := loss.(losses.Tempered)
	return !hasTemperature
}

// findKernel returns the kind of the sampler, or the usual one for real numbers, with its test.
func (d *draft) findKernel() samplers.Config {
	return samplers.Config{Kind: cmp.Or(d.Sampler.Kind, "mala"), Test: d.Sampler.Test}.WithDefaults()
}

// describeFailedProbe returns the note for a network whose structure could not be measured; "" if it could.
func (d *draft) describeFailedProbe() string {
	if d.network.Failure == nil {
		return ""
	}
	cause, _, _ := strings.Cut(d.network.Failure.Error(), "\n")
	return fmt.Sprintf("the network could not be probed (%.300s), so it gets the defaults of dense layers: for a formula or a potential, set train.whiten: false", cause)
}
