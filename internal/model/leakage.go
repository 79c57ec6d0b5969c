package model

import (
	"fmt"
	"math"

	"github.com/kelvin-ebm/kelvin/internal/advice"
	"github.com/kelvin-ebm/kelvin/internal/data/leakage"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// CodeLeakage is the code of the note about test rows that are training rows too.
const CodeLeakage = "leakage"

// Leakage returns the notes about what test rows share with training rows; nil if they share nothing.
func (m *Model) Leakage() []advice.Finding { return append(m.dependenceNotes(), m.copyNotes()...) }

// copyNotes returns a warning if test rows equal training rows, and chance does not explain that.
func (m *Model) copyNotes() []advice.Finding {
	if m.Config.Data.Path == "" && !m.ownRows || m.sampled || m.Data.N() == 0 || m.Test.N() == 0 {
		return nil
	}
	found := leakage.Find(m.recorded(m.Data, m.Data.Validation), m.recorded(m.Test, nil))
	if found.Equal == 0 {
		return nil
	}
	count := fmt.Sprintf("%d of %d", found.Equal, m.Test.N())
	if found.Sampled {
		count = "at least " + count
	}
	text := count + " test rows are training rows too, so the test NLL and the other metrics look better than they are on new rows: " +
		"remove repeated rows from the data, or give test rows that the training lacks in data.test_path"
	return []advice.Finding{advice.Warnf(CodeLeakage, "%s", text)}
}

// recorded returns the rows of a set and of a second one, which may be nil, as their file has them, each followed by its context. Missing
// numbers are NaN.
func (m *Model) recorded(d, second *datasets.Dataset) leakage.Rows {
	noisy, indicators := m.DequantisedColumns(), IndicatorColumns(d)
	rows := leakage.Rows{N: d.N(), Dim: d.Dim + m.ContextDim()}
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
