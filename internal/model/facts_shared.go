package model

import (
	"bytes"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/fit/fitonce"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// SharedFacts returns the facts of the model for [BuildShared], as the safetensors file that checkpoints have. It is nil for rows of a
// program, which cannot be read elsewhere, and for toy data, which are small, unless their constants may be those of a warm start.
func (m *Model) SharedFacts() ([]byte, error) {
	if m.ownRows || m.Config.Data.Path == "" && m.adopted == "" && m.facts == nil {
		return nil, nil
	}
	tensors, err := m.factsFile()
	if err != nil {
		return nil, err
	}
	var file bytes.Buffer
	err = checkpoint.EncodeSafetensors(&file, tensors, nil)
	return file.Bytes(), err
}

// BuildTogether is [Build] for replicas that all fit the model at the same time, and share the candidates of a conditional model's mixture.
func BuildTogether(cfg *experiment.Config, parts fitonce.Parts) (*Model, error) {
	return BuildWith(cfg, Own{parts: &parts}, nil)
}

// BuildShared is [Build] with the facts that another process has fitted, so that nothing is fitted again. It reads and hashes the rows
// first, and then calls await, which may wait for the result of [Model.SharedFacts]. If that is nil, or was fitted to other rows, the model
// is fitted here; [Model.RowsSeen] then tells the difference.
func BuildShared(cfg *experiment.Config, await func() []byte) (*Model, error) {
	var data, test *datasets.Dataset
	if cfg.Data.Path != "" {
		var err error
		if data, test, err = ReadRows(cfg); err == nil { // building reports the error
			checksum(cfg, data, test) // the rows keep it
		}
	}
	file := await()
	if file == nil {
		return Build(cfg, nil, nil)
	}
	tensors, _, err := checkpoint.DecodeSafetensors(bytes.NewReader(file), int64(len(file)))
	if err != nil {
		return nil, err
	}
	facts, err := DecodeFacts(tensors)
	if err != nil {
		return nil, err
	}
	if facts != nil {
		if facts.earlierRows != nil { // The experiment may not name the file of the warm start, which the split depends on.
			data, test = nil, nil
		}
		m, err := BuildFrom(cfg, Own{read: [2]*datasets.Dataset{data, test}}, facts, true)
		if err != nil || m.Missing == nil && m.Changed == "" {
			return m, err
		}
	}
	return Build(cfg, nil, nil)
}
