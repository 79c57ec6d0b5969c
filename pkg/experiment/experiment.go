// Package experiment reads the YAML of an experiment, for the packages runs and evaluation. docs/reference lists its keys.
//
//	cfg, err := experiment.Load("examples/two-moons.yaml", []string{"train.steps=2000", "sampler.step_size=0.01"})
//	if err != nil {
//		return err // all faults, each with its line and what would be right
//	}
//	fmt.Println(cfg.Tempering.Rungs, cfg.Buffer.Size)
package experiment

import (
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/pkg/sections"
)

// Config is an experiment. It has a field for each section, in which a key such as step_size is the field StepSize:
//
//	Name      string
//	Seed      uint64
//	Data      datasets.Config
//	Model     models.Config
//	Loss      losses.Config
//	Sampler   samplers.Config
//	Tempering tempering.Config
//	Buffer    buffer.Config
//	Optimizer, Averaging        // with the keys of these sections
//	Train     TrainConfig
//	Evaluate  EvaluateConfig
//	Backend   backend.Config
//	Dir       string            // where relative paths start: the folder of the file
//	Files     map[string][]byte // contents of the files that the model section names, by their paths
//
// Defaults follow other keys when the text is read. So change a key with the overrides of [Load] or [Parse] if others are to follow it.
type Config experiment.Config

// TrainConfig is the section train.
type TrainConfig = sections.Train

// EvaluateConfig is the section evaluate.
type EvaluateConfig = sections.Evaluate

// Load reads the file of an experiment, and fills in its defaults. sets override its keys as the flag --set does: "train.steps=2000". The
// error lists all faults.
func Load(path string, sets []string) (*Config, error) {
	cfg, err := recipes.Load(path, sets)
	return (*Config)(cfg), err
}

// Parse is [Load] for a text. name is its path for errors and relative paths; that file need not exist. Parse does not open the data, so no
// default follows them.
func Parse(name string, text []byte, sets []string) (*Config, error) {
	cfg, err := recipes.Parse(name, text, sets)
	return (*Config)(cfg), err
}
