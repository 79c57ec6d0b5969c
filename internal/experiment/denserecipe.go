// Package denserecipe says how much of the recipe of dense networks a run has. Package experiment decides that, and its users ask:
//
//	if r := cfg.CheckRecipe(); r.Level < denserecipe.Wall {
//		return fmt.Errorf("the prior does not work with %s", r.Obstacle)
//	}
package experiment

// A Level has the parts of the recipe of all lower ones.
type Level int

const (
	// None is for states or paths on which no mixture can be the reference.
	None Level = iota
	// MixtureAllowed is for a ladder that starts from another reference.
	MixtureAllowed
	// Mixture is the reference of the ladder.
	Mixture
	// Wall allows the score prior, the search for spurious minima and the blend.
	Wall
	// Whole adds the whitening, and has the prior, the search and SOAP as its defaults.
	Whole
)

// Status describes a run.
type Status struct {
	Level Level
	// Obstacle is the setting that keeps the run from the next level, such as "model.base: gaussian"; "" at the last one.
	Obstacle string
	// IsPlain says that the run began with the recipe of plain energies, at any level. Runs of earlier versions decide as they would have.
	IsPlain bool
}

// DescribeLoss names the parts of the recipe that a run of this level lacks.
func (l Level) DescribeLoss() string {
	switch {
	case l < Mixture:
		return "the mixture as the reference, the whitening of correlations, the score prior, the search for spurious minima, SOAP and the blend"
	case l < Wall:
		return "the score prior, the search for spurious minima, SOAP and the blend"
	}
	return "the whitening, the score prior, the search for spurious minima and SOAP"
}
