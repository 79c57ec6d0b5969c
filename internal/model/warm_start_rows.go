package model

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
)

// This file passes on which rows a model has learnt from, so that a warm start holds none of them out.

// WriteSeenRows writes the [dependence.Record] of a model beside its weights in a folder, or removes an earlier one if it is not known.
func WriteSeenRows(file *ModelFile, dir string) error {
	path, record := filepath.Join(dir, experiment.SeenRowsFile), file.listRows()
	if record == nil {
		return os.RemoveAll(path)
	}
	text, err := json.Marshal(record)
	if err != nil {
		return err
	}
	return files.WriteAtomic(path, text, 0o666)
}

// IncludeSeenRows makes the metadata of a file have the record of its model.
func IncludeSeenRows(file *ModelFile) error {
	record := file.listRows()
	if record == nil {
		return errors.New("the rows of the training are missing or have changed")
	}
	text, err := json.Marshal(record)
	file.seenRows = string(text)
	return err
}

// listRows returns the record of the file's model; nil if it is not known.
func (m *ModelFile) listRows() *dependence.Record {
	if m.recordRows == nil {
		return nil
	}
	return m.recordRows()
}

// ForgetEarlierRows makes the checkpoint of a warm start say that its earlier model may have seen any row. It reports whether it had a record.
func ForgetEarlierRows(cut *checkpoint.Cut) (had bool) {
	unknown := asJSON(factsEarlier, dependence.Record{Unknown: true})
	for name, tensors := range cut.Files {
		if i := slices.IndexFunc(tensors, func(t checkpoint.Tensor) bool { return t.Name == factsEarlier }); i >= 0 && strings.HasSuffix(name, cuts.FactsFile) {
			tensors[i], had = unknown, true
		}
	}
	return had
}

// parseRecord reads a record; nil for an empty text.
func parseRecord(text []byte) (*dependence.Record, error) {
	if len(text) == 0 {
		return nil, nil
	}
	record := &dependence.Record{}
	if err := json.Unmarshal(text, record); err != nil {
		return nil, fmt.Errorf("the record of the trained rows: %w", err)
	}
	return record, nil
}

// findEarlierRows returns the record of the file with the first weights; nil for a cold start, and for data that are not split. params is as
// for [BuildWarm].
func findEarlierRows(cfg *experiment.Config, params string) *dependence.Record {
	if params == "" && cfg.Train.Params == "" || cfg.Data.Path == "" {
		return nil
	}
	return cmp.Or(earlierWeights(cfg, params).rows, &dependence.Record{Unknown: true})
}

// recordRows returns the record of the model's training; nil if its rows are not at hand. Checkpoints lack it, so a model that was built
// without its rows reads them.
func (m *Model) recordRows() *dependence.Record {
	if m.Config.Data.Path == "" && !m.ownRows && m.TrainedOn() == "" { // toy data
		return &dependence.Record{}
	}
	data, changed := m.Data, m.Changed
	if m.Data.N() == 0 && m.Missing == nil && m.facts != nil {
		r := rowReader{facts: m.facts}
		if r.read(m.Config, Own{}, &m.facts.Constants, true) != nil {
			return nil
		}
		data, changed = r.data, r.changed
	}
	if data.Split == nil || changed != "" || m.ownRows || m.otherRows != nil {
		return m.otherRows
	}
	return data.Split.Record()
}
