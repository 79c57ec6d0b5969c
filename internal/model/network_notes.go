package model

import (
	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// NetworkNotes returns what the user is told about the network and the first states of its chains before a training, wherever that runs.
func NetworkNotes(m *Model) (notes []runlog.Note) {
	if base := baseNote(m); base != "" {
		notes = append(notes, runlog.Note{Code: "base", Text: "model: " + base})
	}
	if scaling := m.inspect().describeStandardising(); scaling != "" {
		notes = append(notes, runlog.Note{Code: "base", Text: "data: " + scaling})
	}
	if around := m.Noise.DescribeAround(); around != "" {
		notes = append(notes, runlog.Note{Code: "noise_levels", Text: "model: " + around})
	}
	if network, ok := flat.Unwrap(m.Network).(interface{ Notes() []string }); ok {
		for _, text := range network.Notes() {
			notes = append(notes, runlog.Note{Code: "model", Text: "model: " + text, Warning: true})
		}
	}
	return append(notes, m.bufferNotes...)
}
