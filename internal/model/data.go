package model

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"

	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/data/rowset"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// gaussian returns a Gaussian that is fitted to the training rows, or to their states under maps of the channels, with the width multiplied by scale. The first call reads the rows,
// or a sample of large data.
func (m *Model) gaussian(scale float64) (models.Gaussian, error) {
	if m.fitted == nil && m.facts != nil {
		q := m.facts.under(m.Constants().Data)
		m.fitted = &q
	}
	if m.fitted == nil {
		of, read := rowset.ChooseForFit(m.Data.N(), m.Data.Dim, m.fitAll), subset.Augmented(m.Data)
		if m.Data.Weights != nil && (m.Kind() == Plain || m.Kind() == Table) {
			of = subset.ByWeight(m.Data, len(of), m.Config.Seed)
		}
		if m.Noise.Channels != nil {
			read = m.Noise.stateReader(m.Data)
		}
		q, err := models.FitGaussianTo(len(of), m.Data.Dim, func(out []float64, k int) { read(out, of[k]) }, 1)
		if err != nil {
			return q, err
		}
		m.fitted = &q
	}
	q := models.Gaussian{Mean: slices.Clone(m.fitted.Mean), Std: slices.Clone(m.fitted.Std)}
	for i := range q.Std {
		q.Std[i] *= scale
	}
	return q, q.Validate()
}

// RowsSeen identifies the training and test rows by a text with a checksum; "" for toy data, which the experiment determines. It is used to
// detect data files that change while a training runs.
func (m *Model) RowsSeen() string {
	if m.Config.Data.Path == "" && !m.ownRows {
		return ""
	}
	if m.ownRows {
		return datasets.Checksum(m.Data, m.Data.Validation, m.Test)
	}
	return checksum(m.Config, m.Data, m.Test)
}

// checksum identifies the rows of an experiment's data section. It only reads them if the experiment does not know the result.
func checksum(cfg *experiment.Config, data, test *datasets.Dataset) string {
	if known := cfg.KnownRows(); known != "" {
		return known
	}
	return datasets.Checksum(data, data.Validation, test)
}

// ReadRows returns the training and the test rows of an experiment's data section as a training reads them, but without their scaling.
func ReadRows(cfg *experiment.Config) (data, test *datasets.Dataset, err error) {
	return Own{}.rows(cfg, findEarlierRows(cfg, ""), false, true)
}

// VerifyFiles returns an error if a mapped file of the data has changed since it was opened, see [datasets.Dataset.Verify].
func (m *Model) VerifyFiles() error {
	if x := m.Data.Context; x != nil {
		if err := x.Verify(nil); err != nil {
			return err
		}
	}
	return cmp.Or(m.Data.Verify(nil), m.Test.Verify(nil))
}

// TrainedOn returns the result of RowsSeen for the rows that trained the model; "" if the run did not store it.
func (m *Model) TrainedOn() string {
	if m.facts == nil {
		return ""
	}
	return m.facts.Data.Checksum
}

// RowsNote tells the user that the training rows of the model are missing, have changed, or could only be checked in part; "" otherwise.
func (m *Model) RowsNote() string {
	switch {
	case m.Missing != nil:
		return fmt.Sprintf("without the rows that the model was trained on: %v", m.Missing)
	case m.Changed != "":
		return fmt.Sprintf("%s has changed since the training: it has %s now, and had %s; the model may have been trained on any of its rows",
			m.Data.Name, m.Changed, m.TrainedOn())
	}
	return m.rowsNote
}

// TrainingRows is the number of rows for training, or of those that trained the model if they are missing.
func (m *Model) TrainingRows() int {
	if m.facts != nil {
		return m.facts.Data.Rows
	}
	return m.Data.N()
}

// rows returns the training and the test data. With scaled, the caller has their scaling. earlier is nil for a cold start.
func (o Own) rows(cfg *experiment.Config, earlier *dependence.Record, untyped, scaled bool) (data, test *datasets.Dataset, err error) {
	if o.read[0] != nil && !untyped {
		return o.read[0], o.read[1], nil
	}
	if o.Data == nil {
		section := cfg.Data
		if section.Missing == "keep" && (o.Network != nil || cfg.Model.Transform != "auto") { // no mixture could impute them
			section.Missing = ""
		}
		return datasets.Open(section, cfg.Seed, cfg.Dir, datasets.View{Image: cfg.Model.Image, Flat: o.Network != nil || !cfg.Model.TakesImages(), Untyped: untyped,
			FitNone: scaled, FitAll: o.FitAll, Indices: cfg.Model.Kind == "pairwise", Earlier: earlier})
	}
	if test = o.Test; test == nil {
		test = datasets.AboutOf(o.Data, nil).Empty(o.Data.Affine)
	}
	if o.Data.N() == 0 || test.Dim != o.Data.Dim {
		return nil, nil, fmt.Errorf("data of the caller's own: %d rows of %d numbers, and test rows of %d: want some, all of one length", o.Data.N(), o.Data.Dim, test.Dim)
	}
	return o.Data, test, nil
}

// IndicatorColumns returns the columns that are indicators of categories.
func IndicatorColumns(d *datasets.Dataset) (columns []int) {
	for _, c := range d.Categories {
		for i := range c.Values {
			columns = append(columns, c.At+i)
		}
	}
	return columns
}

// ColumnNames returns the names of n columns, or x1, x2, … if they have none.
func ColumnNames(names []string, n int) []string {
	if len(names) == n {
		return names
	}
	names = make([]string, n)
	for j := range names {
		names[j] = "x" + strconv.Itoa(j+1)
	}
	return names
}

// dequantisedColumns reports for each column of Data whether it has whole numbers with noise from 0 to 1, by data.dequantise or
// data.dequantise_columns. The indicators of categories have other noise.
func (m *Model) dequantisedColumns() []bool {
	of, d := m.Config.Data, m.Data
	whole := make([]bool, d.Dim)
	if of.Dequantise != "uniform" && len(of.DequantiseColumns) == 0 {
		return whole
	}
	for j, name := range ColumnNames(d.Columns, d.Dim) {
		whole[j] = len(of.DequantiseColumns) == 0 || slices.Contains(of.DequantiseColumns, name)
	}
	for _, c := range d.Categories {
		clear(whole[c.At : c.At+len(c.Values)])
	}
	return whole
}

// WithSampledRows returns a copy of the model with its samples, [n, dim] in its scaling, instead of missing training rows, so that figures have points
// and a range. If the rows are available it returns m.
func (m *Model) WithSampledRows(x []float32) *Model {
	if m.Data.N() > 0 || len(x) == 0 {
		return m
	}
	out, data := *m, *m.Data
	data.Rows = backend.To64(x)
	out.Data, out.sampled = &data, true
	return &out
}

// Unscale converts a row to the units of the file in place, without the noise of data.dequantise.
func (m *Model) Unscale(row []float64) {
	if d := m.Data; d.Scale != nil && m.Config.Data.Path != "" {
		for j, v := range row {
			row[j] = v/d.Scale[j] + d.Shift[j]
			// Twelve digits restore the decimal number of the file, so that a 0 is 0 again.
			if unit := math.Pow10(12 - int(math.Ceil(math.Log10(math.Abs(d.Shift[j])+math.Abs(1/d.Scale[j]))))); unit >= 1 && unit <= 1e22 {
				row[j] = math.Round(row[j]*unit) / unit
			}
		}
	}
	if of := m.Config.Data; of.Dequantise == "uniform" || len(of.DequantiseColumns) > 0 {
		for j, noisy := range m.dequantisedColumns() {
			if noisy {
				row[j] = math.Floor(row[j])
			}
		}
	}
}

// LogDet returns log |det ∂z/∂x| for row i of a dataset of [Model.Encoded]; 0 without a transform.
func (m *Model) LogDet(d *datasets.Dataset, i int) float64 {
	if of := m.logDets[d]; of != nil {
		return of[i]
	}
	return 0
}

// HasImages reports whether the rows of the data are images.
func (m *Model) HasImages() bool {
	_, _, _, ok := m.Data.Picture()
	return ok
}

// Encoded returns a copy of the model whose Data and Test are what the density of the learner describes: rows with the noise of the target
// rung on the path noise, and states under a transform of the columns. Test rows outside of a subspace are left out. Other models are
// returned as they are.
func (m *Model) Encoded() *Model { return m.recipe().encoded() }

// RowsOfStates converts states of the chains, [n·dim], to rows like those of Data.
func (m *Model) RowsOfStates(states []float32) []float64 {
	return m.recipe().encoding().decodeRows(states)
}

// dropScaleNote removes the advice to standardise the data, for a model that scales the rows itself or needs their units.
func (m *Model) dropScaleNote() {
	d := m.Data
	d.Notes = slices.DeleteFunc(slices.Clone(d.Notes), func(note string) bool { return note == d.ScaleNote() })
}

// HasSampledRows reports whether Data has samples of the model, see [Model.WithSampledRows].
func (m *Model) HasSampledRows() bool { return m.sampled }

// trainingRows returns the training rows, and reads them if the run was opened without. It returns nil if they are not available, have
// changed, or are too many.
func (m *Model) trainingRows() *datasets.Dataset {
	const maxRereadNumbers = 1 << 26 // largest number of values to read from the data only for this
	if m.Data.N() > 0 || m.facts == nil {
		return m.Data
	}
	if m.Missing != nil || m.facts.Data.Rows*m.facts.Data.Dim > maxRereadNumbers {
		return nil
	}
	r := rowReader{facts: m.facts}
	if err := r.read(m.Config, Own{}, &m.facts.Constants, true); err != nil || r.missing != nil || r.changed != "" {
		return nil
	}
	return r.data
}

// pointsOfRows converts rows of Data [n·dim] to the units of the file.
func (m *Model) pointsOfRows(rows []float64) []float64 {
	points := slices.Clone(rows)
	for point := range slices.Chunk(points, m.Data.Dim) {
		m.Unscale(point)
	}
	return points
}
