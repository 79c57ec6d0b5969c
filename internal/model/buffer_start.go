package model

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// This file starts the chains of a training at the states of buffer.file.

// firstStates returns the function for [engine.TrainerConfig.FirstStates]; nil without buffer.file. A training that continues never calls it.
func (m *Model) firstStates() func() ([][]float32, error) {
	if m.Config.Buffer.File == "" {
		return nil
	}
	return func() ([][]float32, error) {
		rungs, _, err := m.readBufferFile()
		return rungs, err
	}
}

// checkBufferFile reads buffer.file for a new training, so that its faults are found before anything is written, and keeps its notes.
func (m *Model) checkBufferFile() (err error) {
	if m.Config.Buffer.File != "" && m.facts == nil {
		_, m.bufferNotes, err = m.readBufferFile()
	}
	return err
}

// readBufferFile returns the rungs of buffer.file in the model's coordinates, from the hottest to the target, each [n·dim].
func (m *Model) readBufferFile() (rungs [][]float32, notes []runlog.Note, err error) {
	defer func() {
		if err != nil {
			err = advice.Keyf("buffer.file", "%w", err)
		}
	}()
	content, err := m.Config.ReadFile(m.Config.Buffer.File)
	if err != nil {
		return nil, nil, err
	}
	arrays, err := datasets.DecodeNPZ(bytes.NewReader(content), int64(len(content)))
	if err != nil {
		return nil, nil, err
	}
	facts := &Facts{Constants: m.Constants()}
	if err := m.recipe().storeStatistics(facts); err != nil {
		return nil, nil, err
	}
	if arrays, notes, err = ConvertBuffer(arrays, facts); err != nil {
		return nil, nil, err
	}
	if rungs, err = joinGroups(arrays); err != nil {
		return nil, nil, err
	}
	for k := 0; k < len(rungs) && m.Data.Space.Discrete(); k++ {
		if _, err := m.Data.Space.Compact(rungs[k]); err != nil {
			return nil, nil, fmt.Errorf("rung %d: %w", k, err)
		}
	}
	notes = slices.Insert(notes, 0, runlog.Note{Code: bufferCode, Text: m.describeFirstStates(rungs)})
	for i := range notes {
		notes[i].Text = "buffer.file: " + notes[i].Text
	}
	return rungs, notes, nil
}

// joinGroups returns the states of each rung, those of one group after those of the previous one.
func joinGroups(arrays []datasets.Array) (rungs [][]float32, err error) {
	type part struct {
		group, rung int
		states      []float64
	}
	var parts []part
	for _, a := range arrays {
		if group, rung, ok := parseRungName(a.Name); ok {
			parts = append(parts, part{group, rung, a.Data.([]float64)})
		}
	}
	if parts == nil {
		return nil, errors.New(`array "rung0": missing, want a file of ` + "`coordinator buffer export`" + `, or your rows under that name`)
	}
	slices.SortFunc(parts, func(a, b part) int { return cmp.Or(a.rung-b.rung, a.group-b.group) })
	for _, p := range parts {
		if p.rung > len(rungs) {
			return nil, fmt.Errorf("rung %d: missing, want all from rung0 to the target", len(rungs))
		}
		if p.rung == len(rungs) {
			rungs = append(rungs, nil)
		}
		rungs[p.rung] = append(rungs[p.rung], backend.To32(p.states)...)
	}
	return rungs, nil
}

// describeFirstStates says which of the file's states the training takes.
func (m *Model) describeFirstStates(rungs [][]float32) string {
	cfg := m.Config
	have := len(rungs[len(rungs)-1]) / m.Data.Dim
	want := cfg.Averaging.Groups * max(cfg.Tempering.Chains, cfg.Buffer.Size)
	text := fmt.Sprintf("the chains start at %d of its %d columns", min(have, want), have)
	if have < want {
		text += fmt.Sprintf(", which are repeated to fill %d", want)
	}
	switch own := cfg.Tempering.Rungs; {
	case len(rungs) > own:
		text += fmt.Sprintf("; only the coldest %d of its %d rungs are used", own, len(rungs))
	case len(rungs) < own:
		text += fmt.Sprintf("; it fills the coldest %d of %d rungs, and the others start as usual", len(rungs), own)
	}
	return text
}
