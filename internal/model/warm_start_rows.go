package model

import (
	"cmp"
	"encoding/json"
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
)

// This file passes on which rows a model has learnt from, so that a warm start holds none of them out.

// rowsKey, in the metadata of a file with weights, has the [dependence.Record] of its model as JSON.
const rowsKey = constantsPrefix + "rows"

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
