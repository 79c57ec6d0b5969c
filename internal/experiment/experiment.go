// Package experiment is the YAML of an experiment: its keys, how a text is read and written, and what is wrong with it.
//
// A [Reader] reads a text strictly and reports all faults together, each with its line, an arrow under the key and what would be right.
// The defaults come from the floor above, so programs begin there:
//
//	config, err := recipes.Load("examples/two-moons.yaml", []string{"train.steps=2000", "sampler.step_size=0.01"})
//	if err != nil {
//		return err // a *experiment.Error
//	}
//	fmt.Println(config.Tempering.Rungs, config.Recipe().Name)
//	resolved, err := experiment.Marshal(config) // loads back to the same value
//	notes, err := experiment.Explain(config)    // the same, and for every key what it does and who set it
//
// Each section is the Config of the package that it configures, and this package adds the rules between sections. The floor's main type is
// [Config], and pkg/experiment is its door. It may import internal/engine, and what is below internal/fit.
package experiment

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/compute/imported"
	"github.com/kelvin-ebm/kelvin/internal/data/rowset"
	"github.com/kelvin-ebm/kelvin/internal/engine/averaging"
	"github.com/kelvin-ebm/kelvin/internal/engine/learn"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/buffer"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/sections"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// Config is an experiment.
type Config struct {
	Name      string                `yaml:"name"`
	Seed      uint64                `yaml:"seed"`
	Accept    []string              `yaml:"accept,omitempty"`                    // codes of findings whose wrong result does not stop the work
	Network   string                `yaml:"network,omitempty" json:",omitempty"` // its name in comparisons
	Data      datasets.Config       `yaml:"data"`
	Model     models.Config         `yaml:"model"`
	Loss      losses.Config         `yaml:"loss"`
	Sampler   samplers.Config       `yaml:"sampler"`
	Tempering tempering.Config      `yaml:"tempering"`
	Buffer    buffer.Config         `yaml:"buffer"` // unused, and zero, under loss.kind: contrastive_divergence
	Optimizer learn.OptimizerConfig `yaml:"optimizer"`
	Averaging averaging.Config      `yaml:"averaging"`
	Train     sections.Train        `yaml:"train"`
	Evaluate  sections.Evaluate     `yaml:"evaluate"`
	Backend   backend.Config        `yaml:"backend"`

	// Dir is the folder where relative paths start: the folder of the file.
	Dir string `yaml:"-"`
	// Files has the contents of files that the model section names, by their paths, for processes without access to the files.
	Files map[string][]byte `yaml:"-"`

	text     textKind
	origins  map[string]Origin   // keys that the file or a flag set
	defaults map[string]decision // nil until the experiment has its defaults
	inputs   Inputs
	recipe   Recipe
	notes    []string
	known    knownRows
}

// AllRows is Train.Batch for `batch: all`: every step learns from all training rows.
const AllRows = -1

// Notes tells the user what was left out or assumed when the experiment was read, one line each. Nil if there is nothing to tell.
func (c *Config) Notes() []string { return slices.Concat(c.notes, c.recipe.Findings) }

// Note adds a line to the notes, once.
func (c *Config) Note(text string) {
	if text = printable(text); !slices.Contains(c.notes, text) {
		c.notes = append(slices.Clip(c.notes), text) // clones share the list
	}
}

// Equal reports whether two experiments have the same values, no matter where their keys were set. Defaults that nothing reads do not count.
func (c *Config) Equal(other *Config) bool {
	for path := range keyFields() {
		if !reflect.DeepEqual(c.field(path).Interface(), other.field(path).Interface()) && (c.WhyUnread(path) == "" || c.IsGiven(path) || other.IsGiven(path)) {
			return false
		}
	}
	return true
}

// Clone returns a copy that can be changed without changing c. Lists in the sections are shared, except loss.terms.
func (c *Config) Clone() *Config {
	out := *c
	out.origins, out.defaults = maps.Clone(c.origins), maps.Clone(c.defaults)
	out.Loss.Terms = slices.Clone(c.Loss.Terms) // their paths are changed in place
	return &out
}

// DataPath is the resolved data.path; empty if the data do not come from a file.
func (c *Config) DataPath() string { return c.path(c.Data.Path) }

// path resolves a path of the experiment.
func (c *Config) path(path string) string {
	if path == "" {
		return ""
	}
	return datasets.Locate(path, c.Dir)
}

// ReadFile reads a file that the model or the loss section names: from Files if it is there, else from the disk, including the numbers that an ONNX
// model keeps in separate files.
func (c *Config) ReadFile(path string) ([]byte, error) {
	if content, ok := c.Files[path]; ok {
		return content, nil
	}
	if strings.HasPrefix(path, stored) {
		return nil, errors.New("coordinators have its content: `coordinator export NAME` makes a run's folder with it")
	}
	name := c.path(path)
	if info, err := os.Stat(name); err == nil && info.IsDir() && path == c.Loss.Coupling.Teacher {
		name = filepath.Join(name, runlog.ParamsFile)
	}
	content, err := readModel(name)
	if err == nil && path == c.Train.Params {
		return withSeenRows(name, content)
	}
	if err != nil || c.Model.Kind != "onnx" || path != c.Model.Path {
		return content, err
	}
	return imported.Whole(content, func(file string) ([]byte, error) {
		numbers, err := readModel(filepath.Join(filepath.Dir(name), filepath.FromSlash(file)))
		if pathError := new(os.PathError); errors.As(err, &pathError) {
			err = fmt.Errorf("%s: %w", file, pathError.Err)
		}
		return numbers, err
	})
}

// Rebase makes data.path and the paths of the model's files relative to dir, the folder where the experiment will be written.
func (c *Config) Rebase(dir string) error {
	paths := map[string]*string{"data.path": &c.Data.Path}
	for key, path := range c.namedFiles() {
		if _, carried := c.Files[*path]; !carried {
			paths[key] = path
		}
	}
	for key, path := range paths {
		if *path == "" || datasets.IsAnchored(*path) || strings.HasPrefix(*path, stored) || storedData.MatchString(*path) {
			continue
		}
		home, err := filepath.Abs(c.Dir)
		if err != nil {
			return fmt.Errorf("experiment: %s: %w", key, err)
		}
		to, err := filepath.Abs(dir)
		if err != nil {
			return fmt.Errorf("experiment: folder %s: %w", dir, err)
		}
		*path = rowset.Each(*path, func(path string) string {
			if datasets.IsAnchored(path) {
				return path
			}
			from := filepath.Join(home, path)
			if path, err = filepath.Rel(to, from); err != nil {
				path = from // on another drive of Windows
			}
			return filepath.ToSlash(path)
		})
	}
	c.Dir = dir
	return nil
}
