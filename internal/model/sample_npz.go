package model

import (
	"errors"
	"fmt"
	"io"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// A SampleWriter gives the samples of a model the form of its data: their columns, units, words and empty cells.
type SampleWriter struct{ model *Model }

// SampleWriter returns the writer for samples of the model.
func (m *Model) SampleWriter() SampleWriter { return SampleWriter{m} }

// Write writes samples to a file: by the ending of its name as csv or parquet, as fasta for aligned sequences, or else as npz.
func (sw SampleWriter) Write(path string, s *Samples, l engine.Learner) error {
	switch {
	case HasEnding(path, ".fasta"):
		return sw.WriteSequences(path, s)
	case HasEnding(path, ".csv") || HasEnding(path, ".parquet"):
		return sw.WriteTable(path, s)
	}
	arrays, note, err := sw.ListArrays(s, l, true)
	if err != nil {
		return err
	}
	return files.StreamAtomic(path, 0o666, func(w io.Writer) error { return datasets.WriteNotedNPZ(w, arrays, note) })
}

// ListArrays returns the arrays of an npz file of samples, as docs/runs.md lists them, and the comment of the file. Unless withEnergies is
// set, no energy is computed, and those arrays are left out.
func (sw SampleWriter) ListArrays(s *Samples, l engine.Learner, withEnergies bool) (arrays []datasets.Array, note string, err error) {
	m := sw.model
	recipe, dim, scaling := m.recipe(), m.Data.Dim, m.Constants().Data
	if s.isNoise {
		arrays = sampling.StateArrays(s.X, len(s.X)/dim, dim, nil, 0)
		if s.Labels != nil {
			arrays = append(arrays, datasets.Array{Name: "labels", Shape: []int{len(s.Labels)}, Data: s.Labels})
		}
		return arrays, fmt.Sprintf("%s, step %d: x is the standard normal noise that the flow maps to the given rows", m.Config.Name, l.Step()), nil
	}
	encoding := recipe.encoding()
	inUnits := func(x []float32, points []float64) any {
		if scaling.Identity() && points == nil {
			return x // stays float32
		}
		return m.inUnits(x, points)
	}
	var energy []float64
	if withEnergies {
		if energy, err = encoding.sampleEnergies(l, s.X, s.points); err != nil && !errors.Is(err, engine.ErrNoEnergy) {
			return nil, "", err
		}
	}
	arrays = sampling.StateArrays(inUnits(s.X, s.points), len(s.X)/dim, dim, energy, s.Chains)
	note = fmt.Sprintf("%s, step %d: x in the units of the data", m.Config.Name, l.Step())
	if energy != nil {
		note += "; energy is E(x) of the model, whose density is exp(-E(x)) up to a constant"
	}
	if t := s.Trajectory; t != nil {
		draws := len(t) / dim / s.Chains
		arrays = append(arrays, datasets.Array{Name: "trajectory", Shape: []int{s.Chains, draws, dim}, Data: inUnits(t, s.trajectoryPoints)})
		if withEnergies {
			energies, err := encoding.sampleEnergies(l, t, s.trajectoryPoints)
			if err != nil {
				return nil, "", err
			}
			arrays = append(arrays, datasets.Array{Name: "trajectory_energy", Shape: []int{s.Chains, draws}, Data: energies})
		}
	}
	if s.Labels != nil {
		arrays = append(arrays, datasets.Array{Name: "labels", Shape: []int{len(s.Labels)}, Data: s.Labels})
	}
	further, remark, err := recipe.arrays(s)
	if err != nil {
		return nil, "", err
	}
	arrays, note = append(arrays, further...), note+remark
	if table := sw.tableOf(s); table != nil {
		arrays = append(arrays, table.Arrays()...)
	}
	if !scaling.Identity() {
		arrays = append(arrays,
			datasets.Array{Name: "data_shift", Shape: []int{dim}, Data: scaling.Shift},
			datasets.Array{Name: "data_scale", Shape: []int{dim}, Data: scaling.Scale})
		note += encoding.scalingNote()
	}
	return arrays, note, nil
}
