// Package experiment is the YAML of an experiment: its keys, their defaults, and what is wrong with a file.
//
// Load reads a file strictly and reports all faults together, each with its line, an arrow under the key and what would be right. Its
// result has every default filled in:
//
//	config, err := experiment.Load("examples/two-moons.yaml", []string{"train.steps=2000", "sampler.step_size=0.01"})
//	if err != nil {
//		return err // a *experiment.Error
//	}
//	fmt.Println(config.Tempering.Rungs, config.Buffer.Size)
//	resolved, err := experiment.Marshal(config) // loads back to the same value
//	notes, err := experiment.Explain(config)    // the same, and for every key what it does and who set it
//
// Each section is the Config of the package that it configures. This package adds the rules between sections, and decide.go the
// defaults. The floor's main type is [Config], and pkg/experiment is its door. It may import internal/engine and all below it.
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
	"time"

	"github.com/kelvin-ebm/kelvin/internal/compute/imported"
	"github.com/kelvin-ebm/kelvin/internal/data/rowset"
	"github.com/kelvin-ebm/kelvin/internal/engine/averaging"
	"github.com/kelvin-ebm/kelvin/internal/engine/learn"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/buffer"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// Config is an experiment. A program may fill it by hand: Resolve gives zero values their defaults.
type Config struct {
	Name      string                `yaml:"name"`
	Seed      uint64                `yaml:"seed"`
	Accept    []string              `yaml:"accept,omitempty"` // codes of findings whose wrong result does not stop the work
	Data      datasets.Config       `yaml:"data"`
	Model     models.Config         `yaml:"model"`
	Loss      losses.Config         `yaml:"loss"`
	Sampler   samplers.Config       `yaml:"sampler"`
	Tempering tempering.Config      `yaml:"tempering"`
	Buffer    buffer.Config         `yaml:"buffer"` // unused, and zero, under loss.kind: contrastive_divergence
	Optimizer learn.OptimizerConfig `yaml:"optimizer"`
	Averaging averaging.Config      `yaml:"averaging"`
	Train     TrainConfig           `yaml:"train"`
	Evaluate  EvaluateConfig        `yaml:"evaluate"`
	Backend   backend.Config        `yaml:"backend"`

	// Dir is the folder where relative paths start: the folder of the file.
	Dir string `yaml:"-"`
	// Files has the contents of files that the model section names, by their paths, for processes without access to the files.
	Files map[string][]byte `yaml:"-"`

	origins map[string]Origin // keys that the file or a flag set
	facts   facts
	notes   []string
	known   knownRows

	// What [Config.decide] has found.
	recipe       recipe
	defaults     map[string]decision // nil until the experiment is resolved
	layer        string              // the name of the layer that it applies
	limitingRows int                 // see [Config.limitRate]; 0 for no limit
}

// TrainConfig is the `train` section: how long to train, and what to save meanwhile. One of Steps and Epochs is set, unless
// MaxTime alone ends the training.
type TrainConfig struct {
	Steps  int `yaml:"steps,omitempty"`  // optimizer steps
	Epochs int `yaml:"epochs,omitempty"` // passes over the training rows
	Batch  int `yaml:"batch"`            // training rows in a step; AllRows until the data are read
	// MaxTime is the seconds of work after which the training ends at the latest; 0 = no limit. The run records the steps that it chooses
	// for this as optimizer.cooldown, and with that key it no longer looks at the clock.
	MaxTime float64 `yaml:"max_time,omitempty"`
	// Split is the number of shards if the loss keeps no chains: the rows of a step are cut into so many equal parts. With chains it is 1,
	// and the rows are split together with the ladders, see [tempering.Config].
	Split    int     `yaml:"split"`
	CutEvery float64 `yaml:"cut_every"` // seconds between checkpoints; 0 = only at the end and on interruption
	LogEvery int     `yaml:"log_every"` // steps between metric records
	Frames   int     `yaml:"frames"`    // pictures of the landscape kept for the GIF; 0 = none
	// Patience ends the training after this many measurements of the held-out likelihood without an improvement, see
	// [EvaluateConfig.Every], and keeps the weights with the best one; 0 = never.
	Patience int `yaml:"patience,omitempty"`
	// KeepLatest lets Patience keep the latest weights that do not overfit. It suits likelihoods whose log Z is less precise than the late
	// gains of a training.
	KeepLatest bool `yaml:"keep_latest,omitempty"`
	// AllSteps lets Patience only choose the weights, and never end the training.
	AllSteps bool `yaml:"all_steps,omitempty"`
	// Whiten trains the dense layers that read a plain energy's states in whitened coordinates. With either value the network gets the rows
	// as they are. It is nil for tables and in runs of earlier versions, where a mixture as the base whitens the network's input.
	Whiten *bool `yaml:"whiten,omitempty"`
	// ScorePrior is the strength of the prior that pulls the score of a plain energy towards that of the mixture of its rows; 0 = none.
	ScorePrior float64 `yaml:"score_prior,omitempty"`
	// SearchPoints is the number of points that search for spurious minima between the rows and the wall of the flat base; 0 = none.
	SearchPoints int `yaml:"search_points,omitempty"`
	// ChainSteps replaces sampler.steps in the scans of the training; 0 does not. Samples and the evaluation keep sampler.steps.
	ChainSteps int `yaml:"chain_steps,omitempty"`
	// MaxScans is the number up to which the scans of a step rise from tempering.scans while the chains lag; 0 = they do not.
	MaxScans int `yaml:"max_scans,omitempty"`
	// TrajectoryBytes limits the size of the earlier models that the training keeps. nil is the default, which depends on where it runs.
	TrajectoryBytes *int `yaml:"trajectory_bytes,omitempty"`
	// CorrectShares ends the training of a Potts model of aligned sequences by changing the fields of the averaged parameters, so that
	// subfamilies between which its chains do not pass have the shares of the data.
	CorrectShares bool `yaml:"correct_shares,omitempty"`
	// Params is a safetensors file with the first weights, and perhaps with the base and the scaling of their model; "" draws random ones.
	Params string `yaml:"params,omitempty"`
	// WarmBase says what a warm start does with the mixture or the Gaussian of the earlier model: keep, refit, or auto, which a run replaces
	// by its choice. "" keeps it, as earlier versions did.
	WarmBase string `yaml:"warm_base,omitempty"`
	// Metadata is a JSON file that is stored with the experiment and in its run's folder, for other programs; "" for none.
	Metadata string `yaml:"metadata,omitempty"`
}

// AllRows is TrainConfig.Batch for `batch: all`: every step learns from all training rows.
const AllRows = -1

// EvaluateConfig is the `evaluate` section: how the trained model is compared with the test set.
type EvaluateConfig struct {
	Samples     int  `yaml:"samples"`     // model samples drawn for MMD, sliced Wasserstein and mode coverage
	Scans       int  `yaml:"scans"`       // scans that new chains make before they count as samples; a ladder adapts in these
	Measure     int  `yaml:"measure"`     // scans of the ladder on which log Z is measured; 0 = no log Z
	Every       int  `yaml:"every"`       // training steps between two measurements of the test likelihood; 0 = only at the end
	Projections int  `yaml:"projections"` // number of directions for the sliced Wasserstein distance
	Figures     bool `yaml:"figures"`     // whether pictures are drawn at the end
	// CheckScans is the number of scans in which a ladder adapts, and again of those that measure log Z, for a likelihood during the
	// training. Early stopping then also compares likelihoods that are too uncertain to report. 0: as at the end.
	CheckScans int `yaml:"check_scans,omitempty"`
	// Ladders is the number of ladders in checks, evaluations and samplings; 0 = tempering.chains.
	Ladders int `yaml:"ladders,omitempty"`
	// Budget is the largest work of the evaluation's chains as a share of the training's, both in gradients of the energy; 0 = no limit.
	Budget float64 `yaml:"budget,omitempty"`
}

// Notes tells the user what was left out or assumed when the experiment was read, one line each. Nil if there is nothing to tell.
func (c *Config) Notes() []string {
	if lost := c.describeLostRecipe(); lost != "" { // It follows the network, which a program may bring later.
		return append(slices.Clone(c.notes), lost)
	}
	return slices.Clone(c.notes)
}

// note adds a line to the notes, once.
func (c *Config) note(text string) {
	if !slices.Contains(c.notes, text) {
		c.notes = append(slices.Clip(c.notes), text) // clones share the list
	}
}

// CutInterval is CutEvery as a duration; 0 means no checkpoints during the training.
func (c TrainConfig) CutInterval() time.Duration {
	return time.Duration(c.CutEvery * float64(time.Second))
}

// Equal reports whether two experiments have the same values, no matter where their keys were set. Defaults that nothing reads do not count.
func (c *Config) Equal(other *Config) bool {
	for path := range keyFields() {
		if !reflect.DeepEqual(c.field(path).Interface(), other.field(path).Interface()) && (c.unread(path) == "" || c.isGiven(path) || other.isGiven(path)) {
			return false
		}
	}
	return true
}

// Clone returns a copy that can be changed and resolved without changing c. Lists in the sections are shared, except loss.terms.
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
		name = filepath.Join(name, runWeights)
	}
	content, err := readModel(name)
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
