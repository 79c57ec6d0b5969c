package model

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// ModelFile is a trained model for writing to a file.
type ModelFile struct {
	Model     string // its kind, or the Go type of one from a program
	Network   string // the model section of its experiment, as YAML; "" for a model of your own
	Params    []checkpoint.Tensor
	Constants *Constants // nil if they need data that are missing
	Why       error      // the error for these data

	names      *datasets.About                     // of its columns, categories and classes; nil if they are not known
	recordRows func() *dependence.Record           // see [Model.recordRows]; nil without a model
	seenRows   string                              // see [IncludeSeenRows]
	blend      []checkpoint.Tensor                 // see [Model.blendTensors]
	listTails  func() ([]checkpoint.Tensor, error) // see [tailsFitter.listTensors]; nil without a model
	checkpoint string                              // see [MarkCheckpoint]
}

// networkKey, in the metadata, has [ModelFile.Network].
const networkKey = constantsPrefix + "network"

// checkpointKey, in the metadata of a file in the folder of an unfinished run, has the digest of the checkpoint with the same weights.
const checkpointKey = constantsPrefix + "checkpoint"

// MarkCheckpoint records that a file has the weights of the checkpoint with a digest. The files of a finished run need no mark.
func MarkCheckpoint(file *ModelFile, digest string) { file.checkpoint = digest }

// WarnIfStale returns a warning if a file with weights is that of a run which has been continued since it was written; else nil.
func WarnIfStale(path string) []string {
	info, err := runlog.ReadRunInfo(filepath.Dir(path))
	if err != nil || !info.Finished.IsZero() || !slices.Contains([]string{runlog.ParamsFile, runlog.ModelFile}, filepath.Base(path)) {
		return nil
	}
	if _, metadata, err := checkpoint.ReadWeights(path); err != nil || metadata[checkpointKey] == info.Digest {
		return nil
	}
	return []string{fmt.Sprintf("params: %s is used as it is, but its run has not finished, and may have other weights at step %d: `%s` writes those",
		path, info.Steps, runlog.CommandLine("coordinator", "params", "export", "--run", filepath.Dir(path)))}
}

// NewModelFile returns the model of an experiment with the parameters of a checkpoint.
func NewModelFile(cfg *experiment.Config, cut *checkpoint.Cut) (*ModelFile, error) {
	params, err := CutParams(cut)
	if err != nil {
		return nil, err
	}
	facts, err := ReadFacts(cut)
	if err != nil {
		return nil, err
	}
	if facts != nil {
		parts, err := BuildFrom(cfg, Own{}, facts, false)
		if err != nil { // for example because the model's file is missing
			return &ModelFile{Model: cfg.Model.Kind, Params: params, Constants: &facts.Constants, names: namesOf(facts.Data)}, nil
		}
		return parts.ModelFile(params)
	}
	parts, err := Build(cfg, nil, nil)
	if err != nil { // the weights do not need the data
		return &ModelFile{Model: cfg.Model.Kind, Params: params, Why: err}, nil
	}
	return parts.ModelFile(params)
}

func (m *Model) ModelFile(params []checkpoint.Tensor) (*ModelFile, error) {
	c := m.Constants()
	file := &ModelFile{Model: m.ModelName(), Params: params, Constants: &c, names: namesOf(datasets.AboutOf(m.Data, nil)), recordRows: m.recordRows, blend: m.blendTensors()}
	file.listTails = func() ([]checkpoint.Tensor, error) { return m.tails().listTensors(params) }
	if m.Own {
		return file, nil
	}
	network := m.Config.Clone()
	network.Model.Blend = false // It is no part of the network, whose file stays the same.
	var err error
	file.Network, err = experiment.Section(network, "model")
	return file, err
}

// WriteParams writes the parameters as safetensors, under the names of the network: a state dict for PyTorch. The constants
// are in the metadata.
func (m *ModelFile) WriteParams(path string) error { return m.write(path, nil) }

// WriteWhole writes parameters and constants as tensors in one file. The names of the latter begin with "kelvin.".
func (m *ModelFile) WriteWhole(path string) error {
	if m.Constants == nil {
		return fmt.Errorf("%s: the base and the scaling of the data are not known: %w", path, m.Why)
	}
	more := slices.Concat(m.Constants.tensors(), m.blend)
	if m.listTails != nil {
		ofTails, err := m.listTails()
		if err != nil {
			return fmt.Errorf("%s: %w", path, err)
		}
		more = append(more, ofTails...)
	}
	return m.write(path, more)
}

func (m *ModelFile) write(path string, more []checkpoint.Tensor) error {
	metadata := map[string]string{}
	if m.Constants != nil {
		metadata = m.Constants.metadata()
	} else {
		metadata[constantsPrefix+"note"] = fmt.Sprintf("the base and the scaling of the data are not in this file: %v", m.Why)
	}
	if m.blend != nil && more != nil {
		metadata[constantsPrefix+"energy"] += describeBlend(m.blend)
	}
	if slices.ContainsFunc(more, func(t checkpoint.Tensor) bool { return t.Name == tailsKey }) {
		metadata[constantsPrefix+"energy"] += tailsFormula
	}
	metadata["format"], metadata["model"] = "kelvin", m.Model
	if m.names != nil {
		text, err := json.Marshal(m.names)
		if err != nil {
			return err
		}
		metadata[columnsKey] = string(text)
	}
	if m.seenRows != "" {
		metadata[experiment.SeenRowsKey] = m.seenRows
	}
	if m.checkpoint != "" {
		metadata[checkpointKey] = m.checkpoint
	}
	if m.Network != "" {
		metadata[networkKey] = m.Network
	}
	params := m.Params
	if slices.ContainsFunc(params, isAdded) {
		metadata[constantsPrefix+"energy"] = aroundFormula
	}
	if more == nil {
		var err error
		if params, err = moveAdded(params, metadata); err != nil {
			return fmt.Errorf("%s: %w", path, err)
		}
	}
	return checkpoint.WriteSafetensors(path, slices.Concat(params, more), metadata)
}

// CutParams returns the parameters of the model in a checkpoint, of the first group if there are several. If the optimizer averages parameters
// over the steps, it returns the averages.
func CutParams(cut *checkpoint.Cut) ([]checkpoint.Tensor, error) {
	group, err := cuts.GroupCut(cut, 0)
	if err != nil {
		return nil, err
	}
	for _, name := range []string{"ema", "params"} {
		if tensors := group.Files[name]; len(tensors) > 0 {
			return tensors, nil
		}
	}
	return nil, fmt.Errorf("cut of step %d: no parameters in it", cut.Step)
}
