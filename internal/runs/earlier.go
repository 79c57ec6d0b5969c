package runs

import (
	"cmp"
	"encoding/json"
	"fmt"
	"path/filepath"

	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/report"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// This file has what only the run folders of earlier versions need.

// buildWithoutFacts builds the model of a run whose cuts have no facts. Those of earlier versions have only the constants of the model, in
// model.safetensors and after their end, so they need the data for the rest. notes are for the user.
func (f folder) buildWithoutFacts(cfg *experiment.Config, own model.Own) (p *model.Model, notes []string, err error) {
	var given *model.Constants
	if f.has(modelFile) {
		if given, err = model.ReadConstants(f.path(modelFile)); err != nil {
			return nil, nil, err
		}
	}
	if own.Data == nil {
		if columns := f.earlierColumns(cfg); columns != nil {
			cfg = cfg.Clone()
			cfg.Data.Columns = columns
		}
	}
	own.FitAll = true
	p, err = model.BuildWith(cfg, own, given)
	if cfg.Data.Path == "" || own.Data != nil {
		return p, nil, err
	}
	if err != nil {
		return nil, nil, fmt.Errorf("%w; the run is from an earlier version, which kept nothing of its data: put them back where they were", err)
	}
	note := fmt.Sprintf("run %s is from an earlier version, which kept no checksum of its data: whether %s has changed since is not known", f.dir, cfg.DataPath())
	if given == nil {
		note += ", and the base and the scaling of the model are fitted to it again"
	}
	return p, append(notes, note), nil
}

// earlierColumns returns the columns of a table that a run of an earlier version was trained on. If the experiment did not name them, it
// also used columns that identify rows. Nil if the columns that are read now have as many numbers as the run's chains.
func (f folder) earlierColumns(cfg *experiment.Config) []string {
	if !cfg.Data.IsTable() || cfg.Data.Columns != nil {
		return nil
	}
	cut, _, err := f.cuts().LatestGood()
	if err == nil {
		cut, err = cuts.GroupCut(cut, 0)
	}
	var meta cuts.Meta
	if err != nil || json.Unmarshal(cut.Meta, &meta) != nil {
		return nil // callers that need a cut report the error
	}
	d, err := datasets.Whole(cfg.Data, cfg.Seed, cfg.Dir)
	if err != nil || d.Dim == meta.Dim || len(d.NumberColumns()) != meta.Dim {
		return nil
	}
	return d.NumberColumns()
}

// findUnits sets the NLLOffset of an evaluation that an earlier version wrote without it. The scaling comes from the
// file of the weights, which is large, and only read if the experiment scales its rows. If that file lacks it, NLLDataUnits stays nil.
func findUnits(dir string, ev *evaluate.Evaluation) {
	text, err := files.ReadText(filepath.Join(dir, model.ExperimentFile))
	if err != nil {
		return
	}
	settings := report.SettingsMap(text)
	if settings["data.standardise"] != "true" && cmp.Or(settings["data.divide"], "1") == "1" {
		ev.NLLDataUnits = ev.NLL
	} else if constants, err := model.ReadConstants(filepath.Join(dir, ParamsFile)); err == nil && constants != nil {
		if ev.NLLOffset = -model.ScalingLogDet(*constants); ev.NLLOffset == 0 {
			ev.NLLDataUnits = ev.NLL
		}
	}
}
