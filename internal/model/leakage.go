package model

import (
	"cmp"
	"fmt"
	"math"

	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// CodeLeakage is the code of the note about test rows that the model may have been trained on.
const CodeLeakage = "leakage"

// Leakage returns the notes about what test rows share with training rows; nil if they share nothing. After a warning among them, an
// evaluation withholds its test figures.
func (m *Model) Leakage() []advice.Finding {
	notes := m.inspect().dependenceNotes()
	if why := m.whyNotHeldOut(); why != "" {
		notes = append(notes, advice.Warnf(CodeLeakage, "the test figures are withheld, since %s", why))
	}
	return notes
}

// whyNotHeldOut says why the model may have been trained on its test rows, with the way out; "" if it was not.
func (m *Model) whyNotHeldOut() string {
	split := cmp.Or(m.Data.Split, &dependence.Split{})
	switch copies := m.Config.Data.Copies; {
	case m.Config.Data.Path == "" && !m.ownRows || m.sampled || m.Data.N() == 0 || m.Test.N() == 0:
		return ""
	case m.Changed != "":
		return m.Data.Name + " has changed since the training, which may have seen any of its rows: restore the file"
	case m.otherRows != nil && split.Record != nil && split.IsLearntBy(m.otherRows):
		return "the weights of the file of parameters were trained on test rows of this run: evaluate their own run"
	case split.Withheld != "":
		return split.Withheld
	case !m.ownRows && (copies == dependence.CopiesTogether || copies == dependence.CopiesApart):
		return ""
	}
	// A program has split the rows, or a version that did not look for copies, or data.copies: auto has found none.
	found := dependence.FindLeak(m.recorded(m.Data, m.Data.Validation), m.recorded(m.Test, nil))
	if found.Equal == 0 || !m.ownRows && m.isRepeatedByChance() {
		return ""
	}
	count := fmt.Sprintf("%d of %d", found.Equal, m.Test.N())
	if found.Sampled {
		count = "at least " + count
	}
	if m.ownRows {
		return count + " test rows are training rows too: give test rows that the training lacks"
	}
	return count + " test rows are training rows too: train a new run with data.copies: together"
}

// isRepeatedByChance reports whether data.copies: auto takes the equal rows of the files for independent draws. A stored experiment does
// not tell whether it was asked, and a test of only the held-out rows can disagree with it about a rare pair.
func (m *Model) isRepeatedByChance() bool {
	cfg := *m.Config
	cfg.Data.Copies = dependence.CopiesAuto
	data, _, err := Own{}.rows(&cfg, nil, false, true)
	return err == nil && data.Split != nil && !data.Split.HasCopies
}

// recorded returns the rows of a set and of a second one, which may be nil, as their file has them, each followed by its context. Missing
// numbers are NaN.
func (m *Model) recorded(d, second *datasets.Dataset) dependence.KeyedRows {
	noisy, indicators := m.dequantisedColumns(), IndicatorColumns(d)
	rows := dependence.KeyedRows{N: d.N(), Dim: d.Dim + m.Contexts().Dim()}
	if second != nil {
		rows.N += second.N()
	}
	rows.Read = func(out []float64, i int) {
		of := d
		if i >= d.N() {
			of, i = second, i-d.N()
		}
		readUnscaled(of, out[:d.Dim], i)
		if of.Context != nil {
			readUnscaled(of.Context, out[d.Dim:], i)
		}
		for _, j := range indicators {
			out[j] = math.Floor(out[j] + 0.5)
		}
		for j := range d.Dim {
			if hasMissing(of, i) && of.Gaps[i][j] {
				out[j] = math.NaN()
			} else if noisy[j] && !m.ownRows {
				out[j] = math.Floor(out[j])
			}
		}
	}
	return rows
}

// readUnscaled writes row i in the units of the file, up to rounding. A 0 is exact.
func readUnscaled(d *datasets.Dataset, out []float64, i int) {
	const rounding = 1e-12
	d.ReadRow(out, i)
	for j := range d.Scale {
		if out[j] = out[j]/d.Scale[j] + d.Shift[j]; math.Abs(out[j]) < rounding*math.Abs(d.Shift[j]) {
			out[j] = 0
		}
	}
}
