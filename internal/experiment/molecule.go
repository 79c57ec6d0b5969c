package experiment

import (
	"cmp"

	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/energy/molecule"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// This file has the few defaults in which a molecule differs from other dense networks. Its network brings features that suit the frames, so
// it needs fewer steps, and a strong prior would pass on the errors of the mixture. benchmarks/learning/molecules.py measures the numbers.

const (
	moleculeSteps    = 1600
	moleculeMomentum = 0.9
	// moleculePriorFactor applies before the limit of the prior, so that few frames still get the strongest one.
	moleculePriorFactor = 0.1
)

// isMolecule reports whether a dense network ignores the rotations of frames with steady bonds, and the keys allow the mixture of their internal
// coordinates. Energy matching does not, since it carries noise to the frames, through the wall of the molecule.
func (c *Config) isMolecule() bool {
	hasSubspace := value(c.Model.Subspace) || c.Model.Subspace == nil && c.domainFault() == ""
	isFlat := cmp.Or(c.Model.Base, c.facts.startBase, flatBase) == flatBase
	allowsMixture := cmp.Or(c.Tempering.Reference, mixtureReference) == mixtureReference && !c.facts.keepsGaussian && c.CheckRecipe().Level > NoRecipe
	return hasSubspace && isFlat && allowsMixture && c.Loss.DataNoise == 0 && c.Loss.Kind != energyMatching &&
		c.classifyNetwork() == denseNetwork && c.sizeOf(c.Data).hasSteadyBonds
}

// isOtherPotential reports whether the network ignores translations, and has no mixture that suits it.
func (c *Config) isOtherPotential() bool { return c.sizeOf(c.Data).isOfPotential() && !c.isMolecule() }

// hasSteadyBonds reports whether the centred rows of a potential are frames of one molecule.
func hasSteadyBonds(d *datasets.Dataset, ofPotential *domain.Domain) bool {
	if ofPotential == nil || d.Dim > domain.MaxSubspaceDim {
		return false
	}
	frames := readEvenly(d, min(d.N(), molecule.UsualFrames))
	found, _ := molecule.Find(frames, d.Dim, ofPotential) // The model reports a fixed distance.
	return found.HasSteadyBonds(frames)
}

// fillMolecule precedes [Config.fillDense].
func (c *Config) fillMolecule() {
	if !c.isMolecule() {
		return
	}
	fill(c, "train.score_prior", &c.Train.ScorePrior, min(maxScorePrior, twoDigits(moleculePriorFactor*c.countWeightsPerRow()/2)))
	fill(c, "optimizer.beta1", &c.Optimizer.Beta1, moleculeMomentum)
}
