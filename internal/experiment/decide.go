package experiment

import (
	"maps"
	"slices"

	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file decides the defaults of an experiment; internal/experiment/DESIGN.md has the reasons.

// facts is all that the defaults may follow beside the user's keys.
type facts struct {
	text    textKind
	earlier *Config // the stored experiment of the run that continues; nil for a new run

	files        *fileCache // nil if no file may be read
	dataDir      string     // see [ForReplicas]
	onlyRate     bool       // only the model's file may be read, and only for the learning rate
	rows, values int        // the training rows, and the values of a discrete site; 0 until the data have been read

	startBase    string         // the model.base of the weights of a warm start; "" for none
	startScaling *commonScaling // of their rows, zero if it differs between the numbers of a row; nil without such weights

	// What a Go program brings in place of files.
	ownNetwork bool
	ownEnergy  ownEnergy         // zero unless that network is an energy of x alone
	network    models.Energy     // that energy, if the defaults may probe it
	ownRows    *datasets.Dataset // its training rows, if the defaults may follow them
	ownLoss    losses.Loss       // see [Config.ForOwnLoss]
	ownImages  bool              // the contexts of its rows have several axes
	ownScales  bool              // the columns of its rows need a mass

	replacesRows bool // see [ForOwnRows]

	ownLoop, keepsGaussian bool // see [Config.ForOwnLoop]

	rungs   int // that the measured barrier needs; 0 if the default suffices
	threads int // that the work of a step gains from on this machine; 0 for the default

	chainSplit, rowSplit int  // the parts into which replicas divide the chains, or else the rows; 0 if they do not
	wholeBatch           bool // the loss must see all rows in one shard
	groups               chosenGroups
	growth               Growth
}

// A recipe has the defaults of a family of models.
type recipe int

const (
	unchosen recipe = iota
	plainRecipe
	tableRecipe
	conditionalRecipe
	pottsRecipe
	shortRunRecipe
	noiseRecipe
	scalesRecipe
)

// A layer is a function that gives defaults, with the words by which [Explain] names it.
type layer struct {
	name string
	fill func(*Config)
}

// layers returns those of a recipe: first come before the kinds and sizes of [Config.fillStructure], and later may follow these.
func (r recipe) layers() (first, later []layer) {
	conditional := layer{"default of conditional models", (*Config).fillContext}
	const ofFields = "default of fields"
	field, training := layer{ofFields, (*Config).fillField}, layer{ofFields, (*Config).fillFieldTraining}
	later = []layer{{"default on a mixture", (*Config).fillMixture}, {"default of early stopping", (*Config).fillFrequentChecks}}
	switch r {
	case plainRecipe:
		const name = "default of plain energies"
		first = []layer{{name, (*Config).fillPlainModel}, field}
		later = slices.Insert(later, 0, layer{name, (*Config).fillPlainTraining}, training)
	case tableRecipe:
		first = []layer{{"default of tables", (*Config).fillCorrection}}
	case conditionalRecipe:
		first = []layer{conditional, field}
		later = slices.Insert(later, 0, layer{conditional.name, (*Config).fillContextTraining}, training)
	case pottsRecipe:
		first = []layer{{"default of alignments", (*Config).fillFamily}}
	case shortRunRecipe:
		first = []layer{{"default of short-run MCMC", (*Config).fillShortRun}, conditional}
	case noiseRecipe:
		const name = "default of noise levels"
		return []layer{{name, (*Config).fillNoise}}, []layer{{name, (*Config).fillPhases}, {"default of early stopping", (*Config).fillImageValidation}}
	case scalesRecipe:
		return []layer{{"default of scale mixtures", (*Config).fillScales}}, nil
	}
	return first, later
}

// decide gives a default to every key without a value; nothing else does. The first layer with a default for a key decides it, and no layer
// changes a value. A stored experiment passes only the layers of keys that every experiment must have.
func (c *Config) decide() {
	if c.defaults == nil {
		c.defaults = map[string]decision{}
	}
	data, structure := layer{general, (*Config).fillData}, layer{general, (*Config).fillStructure}
	c.apply(layer{"as the run began", (*Config).fillFromEarlier}, layer{"default for the replicas", (*Config).fillShards},
		layer{"default for the machines", (*Config).fillGroups}, layer{"default for the measured barrier", (*Config).fillMeasuredRungs},
		layer{"default for the cores and the work", (*Config).fillThreads})
	if c.facts.text.isStored() {
		c.apply(layer{"as in the version that stored it", (*Config).migrate}, data, structure)
	} else {
		c.apply(layer{general, (*Config).fillNewData}, data)
		if c.recipe == unchosen {
			c.recipe = c.chooseRecipe()
		}
		first, later := c.recipe.layers()
		c.apply(first...)
		c.apply(structure)
		c.apply(later...)
		c.apply(layer{general, (*Config).fillNewRun})
	}
	c.apply(layer{general, (*Config).fillRequired})
	if steps := c.knownSteps(); steps > 0 {
		c.stretch(steps)
	}
	for path, d := range c.defaults {
		if d.value == undecided {
			c.defaults[path] = decision{d.layer, c.textOf(path)}
		}
	}
}

func (c *Config) apply(layers ...layer) {
	for _, l := range layers {
		c.layer = l.name
		l.fill(c)
	}
}

// chooseRecipe returns the first recipe that the keys and the data ask for.
func (c *Config) chooseRecipe() recipe {
	switch {
	case c.wantsScales():
		return scalesRecipe
	case c.wantsNoise():
		return noiseRecipe
	case c.wantsPotts():
		return pottsRecipe
	case c.Loss.Kind == shortRun && !c.discrete(): // Validate reports discrete states.
		return shortRunRecipe
	case c.hasContext():
		return conditionalRecipe
	case c.correctsMixture():
		return tableRecipe
	}
	c.noteOneRung()
	return plainRecipe
}

// faultsUnder returns the faults that the keys would have with a recipe.
func (c *Config) faultsUnder(r recipe) []error {
	trial := c.Clone()
	trial.recipe = r
	trial.decide()
	return flatten(trial.Validate())
}

// Resolve fills in the defaults of all keys that were not set, also those that depend on other keys. A second call changes nothing.
func (c *Config) Resolve() {
	if c.lacksPhases() {
		*c = *c.decidedFor(c.facts, noiseRecipe)
	}
	c.recipe = unchosen // A program may have changed a kind.
	c.decide()
}

// decidedFor returns the experiment that the user's keys get from facts and a recipe. Keys that a program has changed count as the user's.
func (c *Config) decidedFor(f facts, r recipe) *Config {
	out := &Config{Dir: c.Dir, Files: c.Files, origins: maps.Clone(c.origins), notes: c.notes, known: c.known,
		facts: f, recipe: r, defaults: map[string]decision{}}
	for path := range keyFields() {
		if path == "name" || !c.hasDefault(path) { // The name is that of the file.
			out.take(c, path)
		}
	}
	out.Loss.Terms = slices.Clone(c.Loss.Terms)
	out.decide()
	return out
}

// update gives a resolved experiment of a new run further facts. Only the defaults that follow these change, and not those that would follow
// a key which a program has changed since: the program may rely on them.
func (c *Config) update(f facts) {
	if c.defaults != nil && c.facts.earlier == nil {
		before, after := c.decidedFor(c.facts, c.recipe), c.decidedFor(f, c.recipe)
		c.defaults = maps.Clone(c.defaults) // Programs copy experiments by value.
		for path := range keyFields() {
			if before.textOf(path) != after.textOf(path) {
				c.take(after, path)
			}
		}
	}
	c.facts = f
}
