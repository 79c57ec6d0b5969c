package evaluate

// flowRecipe evaluates a vector field by its samples alone.
type flowRecipe struct{ plainRecipe }

func (e flowRecipe) whyNoLikelihood() string { return "a vector field has no density" }

func (e flowRecipe) cost() chainCost { return chainCost{fixed: true} }
