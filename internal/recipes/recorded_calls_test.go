package recipes_test

import (
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// This file has the calls by which the combinations get their defaults.

func parseCase(text string, sets []string, readsFiles bool) (*experiment.Config, error) {
	if readsFiles {
		return experiment.ParseLocal("case.yaml", []byte(text), sets)
	}
	return experiment.Parse("case.yaml", []byte(text), sets)
}

func changeCase(c *experiment.Config, word, base string) *experiment.Config {
	switch word {
	case "loop":
		return c.ForOwnLoop(c.Model.Base == "flat")
	case "replicas":
		if c.CanGrow() {
			c.Grow(experiment.Growth{Batch: 2, Steps: 0.6, Rate: 1.4})
		}
		c.ChooseShards(4, 0, "")
	case "groups":
		c.ChooseGroups(2, 1)
	case "rungs":
		c.ChooseRungs(9)
	default:
		return c.ForWarmStart(base)
	}
	return c
}

func resumeCase(c, stored *experiment.Config) *experiment.Config {
	c.KeepDefaults(stored)
	return c
}

func completeCase(c *experiment.Config, network models.Network, loss losses.Loss, rows *datasets.Dataset) *experiment.Config {
	if rows != nil {
		c = experiment.ForOwnRows(c)
	}
	if network != nil {
		c = c.ForOwnNetwork()
	}
	if loss != nil {
		c = c.ForOwnLoss(loss)
	}
	if energy, ok := network.(models.Energy); ok {
		c = c.ForOwnEnergy(models.NumParams(network)).ForPlainEnergyOn(energy, rows)
	}
	c = experiment.ForOwnField(c, network, rows).Clone()
	c.Complete(500)
	c.CompleteTable(500, 4)
	c.CompleteStates(states.Space{Sites: 10}, 500)
	return c
}

func describeRecipe(c *experiment.Config) string {
	r := c.CheckRecipe()
	return fmt.Sprint(model.KindOf(c), " ", r.Level, " ", r.Obstacle, " ", r.IsPlain, " ", experiment.FindSecondPhase(c), " ", c.MaxBatchFactor())
}
