package model

import (
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// codeDependentRows is the code of the note about rows that depend on their neighbours.
const codeDependentRows = "dependent_rows"

// MeasuresBlocks reports whether data.block_rows, data.copies or data.subject is still auto.
func MeasuresBlocks(cfg *experiment.Config) bool {
	return measuresLength(cfg) || cfg.Data.Copies == dependence.CopiesAuto || cfg.Data.Subject == dependence.SubjectAuto
}

func measuresLength(cfg *experiment.Config) bool {
	return cfg.Data.BlockRows != nil && *cfg.Data.BlockRows == dependence.Auto
}

// CompleteBlocks replaces auto in data.block_rows, data.copies and data.subject by what was found in the training rows. Independent rows
// leave the keys out, so that replicas of earlier versions can read the experiment.
func CompleteBlocks(cfg *experiment.Config, data *datasets.Dataset) {
	if data.N() == 0 {
		return
	}
	if measuresLength(cfg) {
		cfg.Data.BlockRows = nil
		if data.Blocks.IsSeries() {
			cfg.Data.BlockRows = new(data.Blocks.Length)
		}
	}
	if cfg.Data.Copies == dependence.CopiesAuto {
		cfg.Data.Copies = ""
		if data.Split != nil && data.Split.HasCopies {
			cfg.Data.Copies = dependence.CopiesTogether
		}
	}
	if cfg.Data.Subject == dependence.SubjectAuto {
		cfg.Data.Subject = ""
		if data.Split != nil {
			cfg.Data.Subject = data.Split.Subject
		}
	}
}

// SortedClassesNotes returns the warning with which data.block_rows: auto has taken the training rows for sorted classes; nil if it has not.
func SortedClassesNotes(data *datasets.Dataset) []runlog.Note {
	for _, text := range data.Notes {
		if strings.HasPrefix(text, dependence.ClassesNote) {
			return []runlog.Note{{Code: "data", Text: "data: " + text, Warning: true}}
		}
	}
	return nil
}

// dependenceNotes gives the effective number of rows that were split by blocks. It is a warning if the blocks are so short that test rows
// have near copies among the training rows.
func (ins inspector) dependenceNotes() []advice.Finding {
	const minTimesInBlock = 2
	const minTime = 4 // Below it neighbours have a correlation of less than 0.6, and a density gains nothing by memorising them.
	m := ins.model
	b := m.Data.Blocks
	if !b.IsSeries() {
		return nil
	}
	time := float64(b.CountDistinct()) / b.ESS
	unit, rowsInUnit := "rows", 1.0
	if b.SubjectRows > 0 {
		unit, rowsInUnit = "subjects", b.SubjectRows
	}
	isTooShort := float64(b.Length)*rowsInUnit < minTimesInBlock*time && time >= minTime*rowsInUnit && m.Config.Data.TestPath == "" && m.Test.N() > 0
	note := advice.Warnf(codeDependentRows, "rows depend on their neighbours, with an autocorrelation time of %.0f rows: the effective number of the %d training rows is %.0f; "+
		"splits hold out blocks of %d %s (data.block_rows), and errors are over blocks", time, m.Data.N(), b.ESS, b.Length, unit)
	if note = note.WarnIf(isTooShort); note.Level == advice.Warn {
		note.Problem += "; these are not independent, so the test figures are withheld: use a longer series, or another one as data.test_path"
	}
	return []advice.Finding{note.With("; if the rows are no time series but sorted by class, blocks hide whole classes from the model: use ", advice.Set("data.block_rows", 1))}
}
