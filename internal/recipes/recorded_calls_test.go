package recipes_test

import (
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// This file has the calls by which the combinations get their defaults.

func parseCase(text string, sets []string, readsFiles bool) (*experiment.Config, error) {
	if readsFiles {
		return recipes.ParseLocal("case.yaml", []byte(text), sets)
	}
	return recipes.Parse("case.yaml", []byte(text), sets)
}

func changeCase(c *experiment.Config, word, base string) *experiment.Config {
	switch word {
	case "loop":
		return recipes.WithOwnLoop(c, c.Model.Base == "flat")
	case "replicas":
		if canGrow, _ := recipes.FindGrowth(c); canGrow {
			recipes.Grow(c, experiment.Growth{Batch: 2, Steps: 0.6, Rate: 1.4})
		}
		recipes.ChooseShards(c, 4, 0, "")
	case "groups":
		recipes.ChooseGroups(c, 2, 1)
	case "rungs":
		recipes.ChooseRungs(c, 9)
	default:
		return recipes.WithStart(c, base, datasets.Affine{})
	}
	return c
}

func resumeCase(c, stored *experiment.Config) *experiment.Config {
	recipes.KeepDefaults(c, stored)
	return c
}

func completeCase(c *experiment.Config, network models.Network, loss losses.Loss, rows *datasets.Dataset) *experiment.Config {
	c, _ = recipes.WithParts(c, network, loss, rows) // No case has both a context and own rows.
	var space states.Space
	if c.Data.Discrete() {
		space.Sites = 10
	}
	recipes.Complete(c, recipes.Sizes{Rows: 500, Weight: 500, Dim: 4, Space: space}, nil)
	return c
}

func describeRecipe(c *experiment.Config) string {
	r := c.Recipe()
	_, factor := recipes.FindGrowth(c)
	return fmt.Sprint(r.Kind, " ", r.Level, " ", r.Obstacle, " ", r.IsPlain, " ", r.SecondPhase, " ", factor)
}
