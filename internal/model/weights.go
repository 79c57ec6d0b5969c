package model

import (
	"bytes"
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/support/fault"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// weightsFile is the content of a file for --params.
type weightsFile struct {
	path      string
	tensors   []checkpoint.Tensor // parameters of the network
	constants *Constants          // nil if the file has none
	notes     []string
}

func readWeights(path string) (*weightsFile, error) {
	tensors, metadata, err := checkpoint.ReadWeights(path)
	if err != nil {
		return nil, fmt.Errorf("params: %w", err)
	}
	return newWeightsFile(path, tensors, metadata)
}

// readKeptWeights reads the file of train.params, which an experiment may carry in memory.
func readKeptWeights(cfg *experiment.Config) (*weightsFile, error) {
	content, err := cfg.ReadFile(cfg.Train.Params)
	if err != nil {
		return nil, fault.Keyf("train.params", "%w", err)
	}
	tensors, metadata, err := checkpoint.DecodeSafetensors(bytes.NewReader(content), int64(len(content)))
	if err != nil {
		return nil, fault.Keyf("train.params", "%w; want a file such as model.safetensors of a run", err)
	}
	return newWeightsFile("the file of train.params", tensors, metadata)
}

func newWeightsFile(path string, tensors []checkpoint.Tensor, metadata map[string]string) (w *weightsFile, err error) {
	w = &weightsFile{path: path}
	if w.tensors, w.constants, err = TakeConstants(tensors, metadata); err != nil {
		return nil, fmt.Errorf("params: %s: %w", path, err)
	}
	return w, nil
}

// ReadConstants reads the constants of a model from a file with its weights; nil if the file has none.
func ReadConstants(path string) (*Constants, error) {
	w, err := readWeights(path)
	if err != nil {
		return nil, err
	}
	return w.constants, nil
}

// fit returns the flat parameter vector of a network, with notes about renamed weights.
func (w *weightsFile) fit(n models.Network) (theta []float32, notes []string, err error) {
	if c := w.constants; c != nil && len(c.Data.Scale) != n.Dim() {
		return nil, nil, fmt.Errorf("params: %s: of a model of %d coordinates, want %d", w.path, len(c.Data.Scale), n.Dim())
	}
	theta, notes, err = checkpoint.FitParams(n, w.tensors)
	if err != nil {
		return nil, nil, fmt.Errorf("params: %s: %w", w.path, err)
	}
	notes = append(notes, w.notes...)
	for i := range notes {
		notes[i] = fmt.Sprintf("params: %s: %s", w.path, notes[i])
	}
	return theta, notes, nil
}

// into replaces the weights in a checkpoint.
func (w *weightsFile) into(cut *checkpoint.Cut, n models.Network) (notes []string, err error) {
	theta, notes, err := w.fit(n)
	if err != nil {
		return nil, err
	}
	tensors, err := checkpoint.ParamTensors(n, theta)
	if err != nil {
		return nil, err
	}
	for _, name := range []string{"params", "ema"} {
		if cut.Files[name] != nil {
			cut.Files[name] = tensors
		}
	}
	return notes, nil
}

// Begin starts a learner with the weights of a file. If params is "", they are those of train.params, or else random ones. notes mention
// renamed weights, and the constants that [BuildWarm] has kept. A file with constants alone leaves a network from Python at the weights of
// its export.
func (m *Model) Begin(l engine.Learner, params string) (notes []string, err error) {
	theta, notes, err := FirstWeights(m, params)
	switch {
	case err != nil:
		return nil, err
	case theta == nil:
		return notes, l.Start()
	}
	return notes, l.StartAt(theta)
}

// FirstWeights returns the flat parameters and the notes of [Model.Begin]. theta is nil if the network begins with its own.
func FirstWeights(m *Model, params string) (theta []float32, notes []string, err error) {
	var w *weightsFile
	switch {
	case params != "":
		w, err = m.readAnyWeights(params)
	case m.Config.Train.Params != "":
		w, err = readKeptWeights(m.Config)
	}
	if w == nil || err != nil {
		return nil, nil, err
	}
	if m.adopted != "" {
		notes = append(notes, fmt.Sprintf("warm start: kept %s of the earlier model, instead of fitting to these rows", m.adopted))
	}
	if len(w.tensors) == 0 && w.constants != nil && m.Config.Model.FromFile() {
		return nil, notes, nil
	}
	theta, renamed, err := w.fit(m.Network)
	return theta, append(notes, renamed...), err
}

// WithParams replaces the weights in a checkpoint by those of a file. If the file's model had another base or scaling of the data, it returns
// a model with these.
func (m *Model) WithParams(cut *checkpoint.Cut, path string, own Own) (_ *Model, notes []string, err error) {
	w, err := m.readAnyWeights(path)
	if err != nil {
		return nil, nil, err
	}
	if notes, err = w.into(cut, m.Network); err != nil || w.constants == nil {
		return m, notes, err
	}
	what := w.constants.Differs(m.Constants())
	if what == "" {
		return m, notes, nil
	}
	notes = append(notes, fmt.Sprintf("params: %s: %s are those of the file's model, not of the run's", w.path, what))
	m, err = build(m.Config, own, w.constants, m.facts, m.facts == nil || m.Data.N() > 0 || m.Missing != nil)
	return m, notes, err
}

// PutWeights replaces the weights in a checkpoint by those of a file. notes mention renamed weights.
func PutWeights(path string, cut *checkpoint.Cut, n models.Network) (notes []string, err error) {
	w, err := readWeights(path)
	if err != nil {
		return nil, err
	}
	return w.into(cut, n)
}
