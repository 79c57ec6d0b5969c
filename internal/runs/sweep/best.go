package sweep

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/training/layout"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// This file writes the winner of a sweep as an experiment.

// removeBest removes the choice of an earlier ranking.
func (p *Plan) removeBest() error {
	if err := os.Remove(filepath.Join(p.dir, bestFile)); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// writeBest writes an experiment that repeats a finished trial, bit for bit. It has only the keys that were set, so that the defaults follow
// later changes; or all keys of the run, if these do not suffice.
func (p *Plan) writeBest(t *Trial, why string) (string, error) {
	trained, err := runs.LoadExperiment(p.Folder(t))
	if err != nil {
		return "", err
	}
	cfg, marshal := p.restate(t, trained), experiment.MarshalSet
	if cfg == nil {
		cfg, marshal = trained, experiment.Marshal
	}
	cfg.Name = p.name + "-best"
	if err := cfg.Rebase(p.dir); err != nil {
		return "", err
	}
	for _, name := range cfg.ModelFiles() {
		if content, isKept := cfg.Files[name]; isKept {
			if err := runs.WriteFile(filepath.Join(p.dir, name), content); err != nil {
				return "", err
			}
		}
	}
	text, err := marshal(cfg)
	if err != nil {
		return "", err
	}
	path := filepath.Join(p.dir, bestFile)
	note := fmt.Sprintf("# %s with %s: %s.\n", filepath.Base(p.File), strings.Join(t.Set, ", "), why)
	return path, runs.WriteFile(path, append([]byte(note), text...))
}

// restate returns the experiment of a trial with the keys that its run got from elsewhere, such as from the backend, the replicas or the
// early stopping of the sweep. It returns nil if stating these does not give the run's experiment.
func (p *Plan) restate(t *Trial, trained *experiment.Config) *experiment.Config {
	set := t.Set
	for range 2 {
		cfg, err := p.loadTrial(set)
		if err != nil {
			return nil
		}
		cfg = p.withKeptExports(cfg)
		built, err := model.Build(cfg.Clone(), nil, nil) // It replaces values such as auto, as in the run.
		// A run by itself has all cores.
		if err != nil || layout.ChooseThreads(context.Background(), built, backend.Cores()) != nil {
			return nil
		}
		differences, err := experiment.Differences([]*experiment.Config{built.Config, trained})
		if err != nil {
			return nil
		}
		differences = slices.DeleteFunc(differences, func(d experiment.Difference) bool {
			isCounted := cfg.Train.Epochs > 0 && (d.Key == "train.epochs" || d.Key == "train.steps") // A cluster has steps for epochs.
			return isCounted || namesFile(cfg, d.Key)
		})
		if len(differences) == 0 {
			return cfg
		}
		for _, d := range differences {
			set = append(slices.DeleteFunc(slices.Clone(set), func(s string) bool { return keyOf(s) == d.Key }), d.Key+"="+d.Values[1])
		}
	}
	return nil
}
