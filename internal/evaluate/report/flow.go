package report

// flowRecipe draws a vector field, which has samples and no energy.
type flowRecipe struct{ plainRecipe }

func (r flowRecipe) hasLandscape() bool { return false }
