package runs

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/data/rowset"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// This file compares the files of an experiment with what a run was trained on, without changing the run.

// InputDifferences says in clauses how the files of an experiment differ from those of a run. Each is "" if they do not.
type InputDifferences struct {
	Data, Network string
	// Exports is the run's experiment if the network is the same but its file is not, as after a new export; else nil.
	Exports *experiment.Config
}

// InputComparer compares experiments with runs. It reads the files once for all runs with the same inputs, so they must not change meanwhile.
type InputComparer map[string]InputDifferences

// Compare compares the files that an experiment names with the rows and the network of the run in a folder.
func (c InputComparer) Compare(ctx context.Context, cfg *experiment.Config, dir string) (found InputDifferences, err error) {
	if len(cfg.DataFiles()) == 0 && len(cfg.ModelFiles()) == 0 {
		return found, nil
	}
	began, err := LoadExperiment(dir)
	if err != nil {
		return found, err
	}
	f := folder{dir: dir}
	trainedOn := f.readRowsSeen()
	key := fmt.Sprint(trainedOn, began.ModelFiles(), cfg.Dir, cfg.DataFiles(), cfg.ModelFiles())
	if found, known := c[key]; known {
		return found, nil
	}
	if err := began.KeepModel(); err != nil {
		return found, fmt.Errorf("run %s: %w", dir, err)
	}
	files, given := began.Data.Files(), cfg.Clone().Data.Files()
	if len(files) != len(given) {
		return InputDifferences{Data: fmt.Sprintf("there are %d files instead of %d", len(given), len(files))}, nil
	}
	for i, file := range files { // The run's own keys read the present files.
		*file.Value = *given[i].Value
	}
	began.Dir = cfg.Dir
	if found.Data, err = f.compareRows(began.Clone(), trainedOn); err != nil || found.Data != "" {
		return found, err
	}
	if found.Network, err = CompareNetworks(ctx, began, cfg); err != nil {
		return found, err
	}
	if model.WithExportsOf(began, cfg) != nil {
		found.Exports = began
	}
	c[key] = found
	return found, nil
}

// readRowsSeen returns the checksum of the rows on which the run was trained; "" if it is not known.
func (f folder) readRowsSeen() string {
	info, _ := runlog.ReadRunInfo(f.dir)
	if sum := f.readChecksum(info.Steps); sum != "" {
		return sum
	}
	if ev, _ := ReadStoredEvaluation(f.dir, StoredWeights{Step: info.Steps}); ev != nil && ev.Checksum != nil { // The checkpoints were deleted.
		return *ev.Checksum
	}
	return ""
}

// compareRows says how the rows of an experiment differ from those of the run, which have a checksum; "" if they do not.
func (f folder) compareRows(cfg *experiment.Config, trainedOn string) (string, error) {
	if cfg.Data.Path == "" {
		return "", nil
	}
	facts, err := f.facts()
	if err != nil {
		return "", err
	}
	p, _, err := f.parts(cfg, model.Own{}, facts, true)
	if err != nil {
		return "", err
	}
	changed := p.Changed
	if facts == nil && trainedOn != "" && !rowset.ChecksumsAgree(p.RowsSeen(), trainedOn) {
		changed = p.RowsSeen()
	}
	switch {
	case p.Missing != nil:
		return p.Missing.Error(), nil
	case changed != "":
		return fmt.Sprintf("%s has %s now, and the run was trained on %s", cfg.DataPath(), changed, trainedOn), nil
	case model.IsReordered(p):
		return cfg.DataPath() + " has its columns in another order", nil
	}
	return "", nil
}

// CompareNetworks says how the network, the terms, the warm start or another file of an experiment's model differs from that of an earlier
// experiment, whose data must be on this machine; "" if none does. The first weights in an export make no difference.
func CompareNetworks(ctx context.Context, was, now *experiment.Config) (string, error) {
	if same := model.WithExportsOf(was, now); same != nil {
		rows, _, err := model.ReadRows(was)
		if err != nil {
			return "", err
		}
		switch differences, err := model.CompareExports(ctx, was, now, rows); {
		case errors.Is(err, model.ErrOtherNetwork):
			return "this is " + err.Error(), nil
		case err != nil:
			return "", err
		case len(differences) > 0:
			return "in " + differences[0].Part + ", " + differences[0].How, nil
		}
		now = same
	}
	if !model.SameWarmStart(was, now) {
		return "the training begins at other weights", nil
	}
	was, now = was.Clone(), now.Clone()
	if err := errors.Join(was.KeepModel(), now.KeepModel()); err != nil {
		return "", err
	}
	earlier, later := was.ModelFiles(), now.ModelFiles()
	for _, key := range slices.Sorted(maps.Keys(later)) {
		if name, has := earlier[key]; has && name != later[key] && key != "train.params" && key != "train.metadata" {
			return "the file of " + key + " has other contents", nil
		}
	}
	return "", nil
}
