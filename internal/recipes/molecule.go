package recipes

import "cmp"

// This file has the few defaults in which a molecule differs from other dense networks. Its network brings features that suit the frames, so
// it needs fewer steps, and a strong prior would pass on the errors of the mixture. benchmarks/learning/molecules.py measures the numbers.

const (
	moleculeSteps    = 1600
	moleculeMomentum = 0.9
	// moleculePriorFactor applies before the limit of the prior, so that few frames still get the strongest one.
	moleculePriorFactor = 0.1
)

// hasFramesOfMolecule reports whether the network ignores the rotations of frames with steady bonds, and the keys of the model allow the mixture
// of their internal coordinates.
func (d *draft) hasFramesOfMolecule() bool {
	hasSubspace := value(d.Model.Subspace) || d.Model.Subspace == nil && d.FindDomainFault() == ""
	isFlat := cmp.Or(d.Model.Base, d.in.Start.Base, flatBase) == flatBase
	return d.rows.HasSteadyBonds && hasSubspace && isFlat && d.Loss.DataNoise == 0 && (!d.own.Loop || d.own.LoopMixture)
}
