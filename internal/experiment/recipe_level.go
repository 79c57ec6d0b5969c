package experiment

// This file says how much of the recipe of dense networks a run has. Its users ask:
//
//	if r := cfg.CheckRecipe(); r.Level < experiment.RecipeWall {
//		return fmt.Errorf("the prior does not work with %s", r.Obstacle)
//	}

// A Level has the parts of the recipe of all lower ones.
type RecipeLevel int

const (
	// NoRecipe is for states or paths on which no mixture can be the reference.
	NoRecipe RecipeLevel = iota
	// RecipeAllowsMixture is for a ladder that starts from another reference.
	RecipeAllowsMixture
	// RecipeMixture is the reference of the ladder.
	RecipeMixture
	// RecipeWall allows the score prior, the search for spurious minima and the blend.
	RecipeWall
	// WholeRecipe adds the whitening, and has the prior, the search and SOAP as its defaults.
	WholeRecipe
)

// RecipeStatus describes a run.
type RecipeStatus struct {
	Level RecipeLevel
	// Obstacle is the setting that keeps the run from the next level, such as "model.base: gaussian"; "" at the last one.
	Obstacle string
	// IsPlain says that the run began with the recipe of plain energies, at any level. Runs of earlier versions decide as they would have.
	IsPlain bool
}

// describeLoss names the parts of the recipe that a run of this level lacks.
func (l RecipeLevel) describeLoss() string {
	switch {
	case l < RecipeMixture:
		return "the mixture as the reference, the whitening of correlations, the score prior, the search for spurious minima, SOAP and the blend"
	case l < RecipeWall:
		return "the score prior, the search for spurious minima, SOAP and the blend"
	}
	return "the whitening, the score prior, the search for spurious minima and SOAP"
}
