package experiment_test

import (
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
)

func init() {
	experiment.KeepDefaults = recipes.KeepDefaults
	experiment.Load, experiment.Parse, experiment.ParseLocal = recipes.Load, recipes.Parse, recipes.ParseLocal
	experiment.Resolve, experiment.CompleteLength, experiment.OverrideSampling = recipes.Resolve, recipes.CompleteLength, recipes.OverrideSampling
}
