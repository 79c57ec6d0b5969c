package console

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/data/rowset"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/runs/autoconfig"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// This file turns the argument of a command into an experiment: it is an experiment's file, or data.

// LoadExperiment reads an experiment, or makes one for data, and prints its notes. Faults in the file or the overrides are usage errors.
func LoadExperiment(cmd Call, path string, sets []string) (*experiment.Config, error) {
	cfg, _, err := Loading{}.Load(cmd, path, sets)
	return cfg, err
}

// Loading is what a command that trains knows besides the path.
type Loading struct {
	Trains     bool
	Out        string // the flag --out
	Resume     bool   // a run that exists is continued
	chooseKeys bool   // the path is an experiment whose data keys are to be chosen

	Submitted *recipes.ForReplicas // nil unless the experiment is for a cluster
}

// AddChooseKeys adds the flag with which the Python package asks for chooseKeys.
func (l *Loading) AddChooseKeys(cmd Call) {
	cmd.Flags().BoolVar(&l.chooseKeys, "choose-data-keys", false, "for the Python package: choose the keys of the data that the experiment leaves open, as for data without one")
	cmd.Flags().Lookup("choose-data-keys").Hidden = true
}

// Load is LoadExperiment. choice is nil unless the path names data for a new run.
func (l Loading) Load(cmd Call, path string, sets []string) (cfg *experiment.Config, choice *autoconfig.Choice, err error) {
	if l.chooseKeys {
		cfg, err = l.complete(path, sets)
	} else if cfg, err = l.loadFile(path, sets); err != nil {
		if data := l.locateData(path); autoconfig.IsData(data) {
			cfg, choice, err = l.forData(data, InDataSection(sets), err)
		}
	}
	if err != nil {
		return nil, nil, AsUsage(err)
	}
	if choice != nil {
		for _, line := range choice.Summary {
			TellNote(cmd, runlog.Note{Code: "recipe", Text: line})
			if err := Printf(cmd.ErrOrStderr(), "%s\n", line); err != nil {
				return nil, nil, err
			}
		}
	}
	return cfg, choice, PrintExperimentNotes(cmd, cfg)
}

// loadFile reads the file of an experiment.
func (l Loading) loadFile(path string, sets []string) (*experiment.Config, error) {
	if l.Submitted != nil {
		return l.Submitted.Load(path, sets)
	}
	return recipes.Load(path, sets)
}

// locateData returns the path of the data that an argument names: below --dir if they are there, since the replicas read those.
func (l Loading) locateData(path string) string {
	if l.Submitted == nil || !filepath.IsAbs(l.Submitted.DataDir) {
		return path
	}
	shared := datasets.Locate(path, l.Submitted.DataDir)
	if _, err := datasets.KindOf(shared); err != nil {
		return path
	}
	return shared
}

// AsUsage makes a usage error of the faults of an experiment.
func AsUsage(err error) error {
	if _, faults := errors.AsType[*experiment.Error](err); faults {
		return UsageError{Err: err}
	}
	return err
}

// complete reads an experiment with the data keys that suit its rows.
func (l Loading) complete(path string, sets []string) (*experiment.Config, error) {
	text, err := files.ReadText(path)
	if err != nil {
		return nil, err
	}
	cfg, err := autoconfig.Complete(path, text, sets, l.Resume && autoconfig.HasCheckpoint(l.Out))
	if err == nil && l.Submitted != nil && CheckDataExist(cfg) != nil { // Nothing was chosen, and the user must be warned.
		return l.loadFile(path, sets)
	}
	return cfg, err
}

// forData makes the experiment for data. asExperiment is the error of reading the path as an experiment.
func (l Loading) forData(path string, sets []string, asExperiment error) (*experiment.Config, *autoconfig.Choice, error) {
	if l.Resume {
		cfg, err := autoconfig.ForResuming(path, sets)
		if err == nil && autoconfig.HasCheckpoint(l.folder(cfg)) {
			return cfg, nil, nil
		}
	}
	choice, err := autoconfig.ForData(path, sets)
	switch {
	case err != nil && HasExperiments(path):
		return nil, nil, asExperiment
	case err != nil:
		return nil, nil, UsageError{Err: err}
	case l.Trains && IsInFolder(l.folder(choice.Config), path):
		return nil, nil, FlagErrorf("--out", "%s is within %s, where the run's files would be taken for data: name a folder outside", l.folder(choice.Config), path)
	}
	return choice.Config, choice, nil
}

// folder returns the folder of an experiment's run.
func (l Loading) folder(cfg *experiment.Config) string { return cmp.Or(l.Out, "runs/"+cfg.Name) }

// HasExperiments reports whether a path is a folder with files of YAML.
func HasExperiments(path string) bool {
	entries, _ := os.ReadDir(path) // none for a file
	for _, e := range entries {
		if IsExperiment(e.Name()) {
			return true
		}
	}
	return false
}

// IsInFolder reports whether a path is a folder or lies below it.
func IsInFolder(path, folder string) bool {
	path, err := filepath.Abs(path)
	if err == nil {
		folder, err = filepath.Abs(folder)
	}
	if err == nil {
		path, err = filepath.Rel(folder, path)
	}
	return err == nil && filepath.IsLocal(path)
}

// PrintExperimentNotes prints the notes of an experiment to standard error.
func PrintExperimentNotes(cmd Call, c *experiment.Config) error {
	for _, note := range c.Notes() {
		if err := PrintNotes(cmd, []runlog.Note{{Code: "experiment", Text: note, Warning: true}}); err != nil {
			return err
		}
	}
	return nil
}

// IsExperiment reports whether a path has the ending of YAML.
func IsExperiment(path string) bool {
	ending := strings.ToLower(filepath.Ext(path))
	return ending == ".yaml" || ending == ".yml"
}

// InDataSection adds "data." to overrides that name a key of that section without the section.
func InDataSection(sets []string) []string {
	has := func(t reflect.Type, key string) bool {
		return slices.ContainsFunc(reflect.VisibleFields(t), func(f reflect.StructField) bool {
			name, _, _ := strings.Cut(f.Tag.Get("yaml"), ",")
			return name == key
		})
	}
	out := slices.Clone(sets)
	for i, set := range out {
		key, _, _ := strings.Cut(set, "=")
		key, _, _ = strings.Cut(strings.TrimSpace(key), ".")
		if has(reflect.TypeFor[datasets.Config](), key) && !has(reflect.TypeFor[experiment.Config](), key) {
			out[i] = "data." + set
		}
	}
	return out
}

// CheckDataExist returns an error if an experiment's data file is not on this machine.
func CheckDataExist(c *experiment.Config) error {
	path := c.DataPath()
	if path == "" {
		return nil
	}
	if rowset.Scattered(path) {
		if _, err := rowset.FindFiles(path, datasets.IsJunk); err != nil {
			return fmt.Errorf("data.path: %w; a relative path starts at the folder of the experiment", err)
		}
		return nil
	}
	if _, err := os.Stat(path); errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("data.path: %s: no such file or folder; a relative path starts at the folder of the experiment", path)
	}
	return nil
}
