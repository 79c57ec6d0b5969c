package experiment

import (
	"maps"
	"strings"
)

// This file gives a run that continues the defaults that it began with.

// KeepDefaults lets a run continue with the defaults that it began with. earlier is the same experiment as [Marshal] wrote it then: keys
// that were not set take their values from there. A key that a program changed after Resolve counts as set, and a section whose kind
// differs gets the defaults of that kind. Files of the model or the loss that only earlier names are read into Files.
func (c *Config) KeepDefaults(earlier *Config) {
	f := c.facts
	f.earlier = earlier.Clone()
	own := c.namedFiles()
	*c = *c.inGroupsOf(earlier).decidedFor(f, unchosen)
	for key, name := range c.namedFiles() {
		if own[key] == nil {
			c.copyFile(earlier, *name)
		}
	}
}

// copyFile puts a file of another experiment into Files, since its name is relative to the folder of that one. If it cannot be read,
// building the model reports that.
func (c *Config) copyFile(from *Config, name string) {
	if content, err := from.ReadFile(name); err == nil {
		files := map[string][]byte{name: content}
		maps.Copy(files, c.Files)
		c.Files = files
	}
}

// fillFromEarlier also takes the zeros of the earlier experiment, so that no later layer turns on what the run did not have.
func (c *Config) fillFromEarlier() {
	earlier := c.facts.earlier
	if earlier == nil {
		return
	}
	ownLength := c.Train.Steps != 0 || c.Train.Epochs != 0
	skipped := map[string]bool{
		"name": true, "seed": true,
		"train.steps": ownLength, "train.epochs": ownLength, // Only one of the two may have a value.
		"train.chain_steps":     c.isSet("sampler.steps") && c.Sampler.Steps != earlier.Sampler.Steps, // It would hide the new number.
		"tempering.gradient_on": c.Optimizer.MaxKL > 0,                                                // A new bound decides it.
	}
	for _, kind := range []string{"data.dataset", "model.kind", "loss.kind", "sampler.kind", "optimizer.kind", "backend.kind"} {
		section, _, _ := strings.Cut(kind, ".")
		skipped[section] = c.isSet(kind) && c.textOf(kind) != earlier.textOf(kind) // Its keys mean something else.
	}
	for path := range keyFields() {
		if section, _, _ := strings.Cut(path, "."); !skipped[path] && (!skipped[section] || path == threadsKey) {
			c.fillValue(path, earlier.field(path))
		}
	}
	if _, set := c.origins["loss.coupling.within_classes"]; !set && c.continuesCoupling() {
		c.Loss.Coupling.WithinClasses = earlier.Loss.Coupling.WithinClasses
	}
}

// continuesCoupling reports whether a run continues with its kind of coupling.
func (c *Config) continuesCoupling() bool {
	return c.facts.earlier != nil && c.Loss.Coupling.Kind == c.facts.earlier.Loss.Coupling.Kind
}
