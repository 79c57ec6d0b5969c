package ownloop

import (
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// WriteConstants writes the model without its weights into a folder, under the names of a run's files, so that the caller can compute
// the whole energy.
func (c *Chains) WriteConstants(dir string) error {
	file, err := c.model.ModelFile(nil)
	if err != nil {
		return err
	}
	if err := file.WriteWhole(filepath.Join(dir, runlog.ModelFile)); err != nil {
		return err
	}
	return writeExperiment(c.model.Config, dir)
}

func writeExperiment(cfg *experiment.Config, dir string) error {
	cfg = cfg.Clone()
	if err := cfg.Rebase(dir); err != nil {
		return err
	}
	text, err := experiment.Marshal(cfg)
	if err != nil {
		return err
	}
	return files.WriteAtomic(filepath.Join(dir, model.ExperimentFile), text, 0o666)
}

// WriteRun writes into a new or empty folder what a training has when it is interrupted after its last step: resuming it evaluates the
// model. cfg is the experiment of the chains, with their number of steps as train.steps, and perhaps with test rows.
func (c *Chains) WriteRun(cfg *experiment.Config, dir, version string) error {
	cfg = recipes.WithOwnLoop(recipes.WithStart(cfg, c.model.Config.Model.Base, datasets.Affine{}), model.ReferenceMixture(c.model) != nil)
	constants := c.model.Constants()
	m, err := model.BuildWith(cfg, model.Own{}, &constants)
	if err != nil {
		return err
	}
	cut, err := c.cutFor(m)
	if err != nil {
		return err
	}
	store := checkpoint.Store{Dir: filepath.Join(dir, model.CutsFolder)}
	if err := os.MkdirAll(store.Dir, 0o777); err != nil {
		return err
	}
	for name, content := range m.Config.Files {
		if err := files.WriteAtomic(filepath.Join(dir, name), content, 0o666); err != nil {
			return err
		}
	}
	if err := errors.Join(writeExperiment(m.Config, dir), c.writeMetrics(dir)); err != nil {
		return err
	}
	info := runlog.RunInfo{Name: cfg.Name, Version: version, Command: []string{"kelvin.Chains"}, Seed: cfg.Seed, Replicas: 1, Generations: 1,
		Backend: c.backend.Kind(), Fingerprint: c.backend.Fingerprint().String(), Steps: cut.Step, StepsWanted: cut.Step,
		Seconds: time.Since(c.began).Seconds(), Started: c.began.UTC(),
		Chosen: "trained in the user's own loop with kelvin.Chains: the sections loss and optimizer were not used"}
	if c.Replicas != nil {
		info.Replicas = c.Replicas.Size()
	}
	if info.Digest, err = store.Save(cut); err != nil {
		return err
	}
	return runlog.WriteRunInfo(dir, info)
}

func (c *Chains) writeMetrics(dir string) error {
	w, err := runlog.Create(dir)
	if err != nil {
		return err
	}
	for _, rec := range c.records {
		if err := w.Write(rec); err != nil {
			return errors.Join(err, w.Close())
		}
	}
	return w.Close()
}

// adaptedTensors are the tensors of a cut with the ladder and the step sizes.
var adaptedTensors = []string{"betas", "step_log"}

// cutFor returns the checkpoint of the training of m with the weights and the chains as they are now, and a new optimizer. A conditional
// training has a ladder for each row of the data instead of these chains, and only gets what they have adapted.
func (c *Chains) cutFor(m *model.Model) (checkpoint.Cut, error) {
	theta, err := c.tempered.Weights()
	if err != nil {
		return checkpoint.Cut{}, err
	}
	own, err := c.driven.Cut()
	if err != nil {
		return checkpoint.Cut{}, err
	}
	learner, err := m.Learner(c.backend)
	if err != nil {
		return checkpoint.Cut{}, err
	}
	defer learner.Close()
	if err := learner.StartAt(theta); err != nil {
		return checkpoint.Cut{}, err
	}
	cut, err := learner.Cut()
	if err != nil {
		return checkpoint.Cut{}, err
	}
	conditional := m.Contexts().Dim() > 0
	for i, tensor := range cut.Files["chains"] {
		at := slices.IndexFunc(own.Files["chains"], func(t checkpoint.Tensor) bool { return t.Name == tensor.Name })
		if at >= 0 && (!conditional || slices.Contains(adaptedTensors, tensor.Name)) {
			cut.Files["chains"][i] = own.Files["chains"][at]
		}
	}
	cut.Step = own.Step
	if !conditional {
		cut.Meta = own.Meta
		return cut, nil
	}
	var meta cuts.Meta
	if err := json.Unmarshal(cut.Meta, &meta); err != nil {
		return checkpoint.Cut{}, err
	}
	meta.Step = own.Step
	cut.Meta, err = json.Marshal(meta)
	return cut, err
}
