package cli

import (
	"cmp"
	"errors"
	"os"
	"path/filepath"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/runs/autoconfig"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// This file turns the argument of a command into an experiment: it is an experiment's file, or data.

// loadExperiment reads an experiment, or makes one for data, and prints its notes. Faults in the file or the overrides are usage errors.
func loadExperiment(cmd call, path string, sets []string) (*experiment.Config, error) {
	cfg, _, err := loading{}.load(cmd, path, sets)
	return cfg, err
}

// loading is what a command that trains knows besides the path.
type loading struct {
	trains     bool
	out        string // the flag --out
	resume     bool   // a run that exists is continued
	chooseKeys bool   // the path is an experiment whose data keys are to be chosen

	submitted *experiment.ForReplicas // nil unless the experiment is for a cluster
}

// addChooseKeys adds the flag with which the Python package asks for chooseKeys.
func (l *loading) addChooseKeys(cmd call) {
	cmd.Flags().BoolVar(&l.chooseKeys, "choose-data-keys", false, "for the Python package: choose the keys of the data that the experiment leaves open, as for data without one")
	cmd.Flags().Lookup("choose-data-keys").Hidden = true
}

// load is loadExperiment. choice is nil unless the path names data for a new run.
func (l loading) load(cmd call, path string, sets []string) (cfg *experiment.Config, choice *autoconfig.Choice, err error) {
	if l.chooseKeys {
		cfg, err = l.complete(path, sets)
	} else if cfg, err = l.loadFile(path, sets); err != nil {
		if data := l.locateData(path); autoconfig.IsData(data) {
			cfg, choice, err = l.forData(data, inDataSection(sets), err)
		}
	}
	if err != nil {
		return nil, nil, asUsage(err)
	}
	if choice != nil {
		for _, line := range choice.Summary {
			tellNote(cmd, runlog.Note{Code: "recipe", Text: line})
			if err := printf(cmd.ErrOrStderr(), "%s\n", line); err != nil {
				return nil, nil, err
			}
		}
	}
	return cfg, choice, sayNotes(cmd, cfg)
}

// loadFile reads the file of an experiment.
func (l loading) loadFile(path string, sets []string) (*experiment.Config, error) {
	if l.submitted != nil {
		return l.submitted.Load(path, sets)
	}
	return experiment.Load(path, sets)
}

// locateData returns the path of the data that an argument names: below --dir if they are there, since the replicas read those.
func (l loading) locateData(path string) string {
	if l.submitted == nil || !filepath.IsAbs(l.submitted.DataDir) {
		return path
	}
	shared := datasets.Locate(path, l.submitted.DataDir)
	if _, err := datasets.KindOf(shared); err != nil {
		return path
	}
	return shared
}

// asUsage makes a usage error of the faults of an experiment.
func asUsage(err error) error {
	if _, faults := errors.AsType[*experiment.Error](err); faults {
		return usageError{err}
	}
	return err
}

// complete reads an experiment with the data keys that suit its rows.
func (l loading) complete(path string, sets []string) (*experiment.Config, error) {
	text, err := files.ReadText(path)
	if err != nil {
		return nil, err
	}
	cfg, err := autoconfig.Complete(path, text, sets, l.resume && autoconfig.HasCheckpoint(l.out))
	if err == nil && l.submitted != nil && missingData(cfg) != nil { // Nothing was chosen, and the user must be warned.
		return l.loadFile(path, sets)
	}
	return cfg, err
}

// forData makes the experiment for data. asExperiment is the error of reading the path as an experiment.
func (l loading) forData(path string, sets []string, asExperiment error) (*experiment.Config, *autoconfig.Choice, error) {
	if l.resume {
		cfg, err := autoconfig.ForResuming(path, sets)
		if err == nil && autoconfig.HasCheckpoint(l.folder(cfg)) {
			return cfg, nil, nil
		}
	}
	choice, err := autoconfig.ForData(path, sets)
	switch {
	case err != nil && hasExperiments(path):
		return nil, nil, asExperiment
	case err != nil:
		return nil, nil, usageError{err}
	case l.trains && isInFolder(l.folder(choice.Config), path):
		return nil, nil, flagErrorf("--out", "%s is within %s, where the run's files would be taken for data: name a folder outside", l.folder(choice.Config), path)
	}
	return choice.Config, choice, nil
}

// folder returns the folder of an experiment's run.
func (l loading) folder(cfg *experiment.Config) string { return cmp.Or(l.out, "runs/"+cfg.Name) }

// hasExperiments reports whether a path is a folder with files of YAML.
func hasExperiments(path string) bool {
	entries, _ := os.ReadDir(path) // none for a file
	for _, e := range entries {
		if isExperiment(e.Name()) {
			return true
		}
	}
	return false
}

// isInFolder reports whether a path is a folder or lies below it.
func isInFolder(path, folder string) bool {
	path, err := filepath.Abs(path)
	if err == nil {
		folder, err = filepath.Abs(folder)
	}
	if err == nil {
		path, err = filepath.Rel(folder, path)
	}
	return err == nil && filepath.IsLocal(path)
}

// sayNotes prints the notes of an experiment to standard error.
func sayNotes(cmd call, c *experiment.Config) error {
	for _, note := range c.Notes() {
		if err := printNotes(cmd, []runlog.Note{{Code: "experiment", Text: note, Warning: true}}); err != nil {
			return err
		}
	}
	return nil
}
