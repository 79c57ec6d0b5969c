package sweep

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// This file makes sure that all runs in the folder of a sweep are of one experiment: by its keys, and by the contents of its files.

// sameBase returns an error if the experiment differs from the one of the trainings in the folder. Files may have moved.
func (p *Plan) sameBase() error {
	began, err := recipes.Load(filepath.Join(p.dir, baseFile), nil)
	if err != nil {
		return fmt.Errorf("the sweep in %s: %w", p.dir, err)
	}
	now := p.base.Clone()
	recipes.KeepDefaults(now, began)
	differences, err := experiment.Differences([]*experiment.Config{began, now})
	if err != nil {
		return err
	}
	for _, d := range differences {
		if !namesFile(began, d.Key) || !namesFile(now, d.Key) {
			return fmt.Errorf("%s: %s is %s, and was %s when the sweep in %s began: want the same file, or another folder as --out",
				p.File, d.Key, cmp.Or(d.Values[1], "left out"), cmp.Or(d.Values[0], "left out"), p.dir)
		}
	}
	return nil
}

// namesFile reports whether the value of a key is the path of a file that the training reads.
func namesFile(cfg *experiment.Config, key string) bool {
	return cfg.ModelFiles()[key] != "" || slices.ContainsFunc(cfg.DataFiles(), func(f experiment.DataFile) bool { return f.Key == key })
}

// adoptInputs refuses other inputs than those of the runs in the folder. If the network was only exported again, the other trials get the
// files of these runs, so that all begin with the same weights.
func (p *Plan) adoptInputs(ctx context.Context) (err error) {
	for _, e := range p.given {
		if e.Given == "" {
			continue
		}
		kept, err := p.reader.Load(e.File, nil)
		if err != nil {
			return err
		}
		given, err := p.reader.Load(e.Given, nil)
		if err != nil {
			return err
		}
		if how, err := runs.CompareNetworks(ctx, kept, given); err != nil {
			return err
		} else if how != "" {
			return fmt.Errorf("the network is not that of the sweep in %s: %s; give the one that it began with, or another folder as --out", p.dir, how)
		}
	}
	if p.exports, err = p.checkInputs(ctx); err != nil {
		return err
	}
	if len(p.exports) > 0 {
		p.Notes = append(p.Notes, "the network was exported again: all runs keep the first weights with which the sweep began")
	}
	for _, t := range p.Trials {
		t.Config = p.withKeptExports(t.Config)
	}
	return nil
}

// checkInputs compares each run in the folder with the files that its trial would read now. For the files that have only been exported
// again it returns the experiment of a run, by [nameExports].
func (p *Plan) checkInputs(ctx context.Context) (map[string]*experiment.Config, error) {
	exports, comparer := map[string]*experiment.Config{}, runs.InputComparer{}
	for _, t := range p.index.Trials {
		cfg, dir := t.Config, p.Folder(t)
		info, err := runlog.ReadRunInfo(dir)
		if err != nil || !exists(filepath.Join(dir, model.ExperimentFile)) {
			continue // It has not begun.
		}
		if cfg == nil { // It is of an earlier sweep with other values.
			if cfg, err = p.loadTrial(t.Set); err != nil {
				continue
			}
		} else if i := slices.IndexFunc(info.Changes, func(c runlog.Change) bool { return runs.CanChangeModel(c.Key, cfg) }); i >= 0 {
			return nil, fmt.Errorf("the run in %s was resumed with other settings than the sweep's (%s): move it away to train it again", dir, info.Changes[i])
		}
		found, err := comparer.Compare(ctx, cfg, dir)
		switch {
		case err != nil:
			return nil, fmt.Errorf("the sweep in %s: %w", p.dir, err)
		case found.Data != "":
			return nil, fmt.Errorf("the data are not those of the run in %s: %s; restore the file, or use another folder as --out", dir, found.Data)
		case found.Network != "":
			return nil, fmt.Errorf("the network is not that of the run in %s: %s; restore the file, or use another folder as --out", dir, found.Network)
		case found.Exports != nil:
			exports[nameExports(cfg)] = found.Exports
		}
	}
	return exports, nil
}

// nameExports returns a text that is equal for experiments that name the same files for their model and their loss.
func nameExports(cfg *experiment.Config) string { return fmt.Sprint(cfg.Dir, cfg.ModelFiles()) }

// withKeptExports returns the experiment of a trial with the files from Python that the sweep began with.
func (p *Plan) withKeptExports(cfg *experiment.Config) *experiment.Config {
	if began := p.exports[nameExports(cfg)]; began != nil {
		return cmp.Or(model.WithExportsOf(began, cfg), cfg)
	}
	return cfg
}
