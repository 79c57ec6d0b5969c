package experiment

import (
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file adds the facts about what a program brings: a network, rows, or the weights of a warm start.

// ForOwnNetwork returns the experiment for a program that brings its own network: without the defaults that only suit a built-in model,
// namely the Potts model of an alignment, the categories that were detected in a table, the scale mixture of images, and the maps of
// channels. It returns c if it has none.
func (c *Config) ForOwnNetwork() *Config {
	f := c.facts
	f.ownNetwork = true
	if c.recipe == scalesRecipe && c.hasDefault("model.kind") { // Such programs have a network of noise levels.
		return c.decidedFor(f, noiseRecipe)
	}
	own := c.Clone()
	own.update(f)
	return pick(own.Equal(c), c, own)
}

// ForOwnEnergy returns the experiment for a program that brings an energy of x alone with a number of weights. On noise levels it has the
// defaults that such a network from a file gets; otherwise it is c.
func (c *Config) ForOwnEnergy(weights int) *Config {
	if !c.onNoise() {
		return c
	}
	f := c.facts
	f.ownEnergy = ownEnergy{ofStates: true, weights: weights}
	return c.decidedFor(f, noiseRecipe)
}

// ForPlainEnergy returns the experiment for a program that trains its own energy of x alone on temperatures, with the defaults that such a
// network from a file gets. ownRows says that the data are the program's too, so that no default can follow them. Other recipes return c.
func (c *Config) ForPlainEnergy(network models.Energy, ownRows bool) *Config {
	return c.forPlainEnergy(network, ownRows, nil)
}

// ForPlainEnergyOn is [Config.ForPlainEnergy] with defaults that follow the program's training rows; nil stands for those of the data section.
// Only rows with a Validation are validated.
func (c *Config) ForPlainEnergyOn(network models.Energy, rows *datasets.Dataset) *Config {
	return c.forPlainEnergy(network, false, rows)
}

func (c *Config) forPlainEnergy(network models.Energy, onlyRate bool, rows *datasets.Dataset) *Config {
	if c.recipe != plainRecipe && (c.recipe != tableRecipe || c.facts.earlier != nil) || c.facts.text.isStored() {
		return c
	}
	own, f := c.Clone(), c.facts
	f.ownRows = rows
	f.network, f.ownEnergy = network, ownEnergy{ofStates: true, weights: models.NumParams(network)}
	f.files, f.onlyRate = &fileCache{}, onlyRate // What was cached may be about another network.
	if c.recipe == tableRecipe {                 // That was chosen for the built-in MLP, which this network replaces.
		plain := c.decidedFor(f, plainRecipe)
		return pick(plain.CheckRecipe().IsPlain && plain.Validate() == nil, plain, c) // It may have keys of tables.
	}
	own.update(f)
	return own
}

// ForOwnContext returns the experiment for a program whose own rows have contexts, with the defaults of a conditional model in place of those
// that were filled in. images says that a context has several axes.
func (c *Config) ForOwnContext(images bool) (*Config, error) {
	own := c.Clone()
	own.Data.Context = []string{datasets.OwnContext}
	own.facts.ownImages = images
	own = own.decidedFor(own.facts, unchosen)
	return own, own.Validate()
}

// CompleteMass gives sampler.mass the default of data in files, for a program whose own rows or network the experiment does not describe.
func (c *Config) CompleteMass() {
	f := c.facts
	f.ownScales = true
	c.update(f)
}

// WithoutDefaultLevels returns the experiment with the defaults of a plain energy, if the network from a file is on noise levels only by
// default; otherwise c. A warm start from a plain energy needs that.
func (c *Config) WithoutDefaultLevels() *Config {
	if !c.aroundGaussian() || !c.Model.FromFile() || !c.hasDefault("tempering.path") {
		return c
	}
	plain := c.decidedFor(c.facts, plainRecipe)
	return pick(plain.Validate() == nil, plain, c) // It may have keys of noise levels.
}

// warmBases returns the values of train.warm_base.
func warmBases() []string { return []string{"auto", "keep", "refit"} }

// ForWarmStart returns the experiment for first weights that were trained on a model.base. If that is flat, student, mixture, gaussian or sites, it
// is the default wherever another of these would be.
func (c *Config) ForWarmStart(base string) *Config {
	if base == "none" && c.discrete() { // A uniform base leaves no constants.
		base = flatBase
	}
	if base != flatBase && base != studentBase && base != mixtureBase && base != "gaussian" && base != "sites" {
		return c
	}
	warm, f := c.Clone(), c.facts
	f.startBase = base
	warm.update(f)
	return warm
}
