package evaluation

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/data/fitrows"
	"github.com/kelvin-ebm/kelvin/internal/data/rowsum"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// atOnce limits the numbers of the data that are converted to float64 at a time.
const atOnce = 4 << 20

// eachBlock calls visit with blocks of the selected rows, [n, Dim], of about the given number of values. from is the index of a block's
// first row in of. Blocks share their memory.
func eachBlock(d *datasets.Dataset, of []int, numbers int, visit func(from int, rows []float64) error) error {
	step := max(1, numbers/max(1, d.Dim))
	block := make([]float64, min(step, len(of))*d.Dim)
	for from := 0; from < len(of); from += step {
		rows := block[:min(step, len(of)-from)*d.Dim]
		for k := range len(rows) / d.Dim {
			d.ReadRow(rows[k*d.Dim:(k+1)*d.Dim], of[from+k])
		}
		if err := visit(from, rows); err != nil {
			return err
		}
	}
	return nil
}

// all returns all rows, [N, Dim]; only for dimensions 1 and 2.
func all(d *datasets.Dataset) []float64 { return d.Block(0, d.N()) }

// rowsOf returns the rows for a diagnostic that reads them one by one. Weighted rows are repeated or left out according to their weights.
func rowsOf(d *datasets.Dataset, seed uint64) diagnostics.Rows {
	rows := diagnostics.Rows{N: d.N(), Dim: d.Dim, Read: d.ReadRow}
	if d.Weights != nil {
		of := dealt(d, d.N(), seed)
		rows.Read = func(out []float64, i int) { d.ReadRow(out, of[i]) }
	}
	return rows
}

// dealt returns the indices of n rows, each repeated according to its weight.
func dealt(d *datasets.Dataset, n int, seed uint64) []int {
	return datasets.NewWeightedBatcher(d.Weights, n, seed).Indices(0)
}

// representative returns at most n rows [n·dim] of equal weight that represent the data.
func representative(d *datasets.Dataset, n int, seed uint64) (rows []float64) {
	if d.Weights == nil && d.N() <= n {
		return all(d)
	}
	indices := randomRows(d.N(), d.Weights, n, seed)
	rows = make([]float64, len(indices)*d.Dim)
	for k, i := range indices {
		d.ReadRow(rows[k*d.Dim:(k+1)*d.Dim], i)
	}
	return rows
}

// randomRows returns min(n, total) ascending indices below total. With weights [total] they are repeated or left out according to these.
// Otherwise there is one from each of n equal ranges, since an even step could follow a period of the rows.
func randomRows(total int, weights []float64, n int, seed uint64) []int {
	const rowStream = 44
	n = min(n, total)
	if weights != nil {
		return slices.Sorted(slices.Values(datasets.NewWeightedBatcher(weights, n, seed).Indices(0)))
	}
	stream := rng.New(seed, rng.Evaluate, rowStream, 0)
	out := make([]int, n)
	for k := range out {
		from, to := k*total/n, (k+1)*total/n
		out[k] = from + stream.IntN(to-from)
	}
	return out
}

// labelled returns some rows for such a diagnostic, with their labels.
func labelled(d *datasets.Dataset, of []int) (rows diagnostics.Rows, labels []int) {
	labels = make([]int, len(of))
	for k, i := range of {
		labels[k] = d.Labels[i]
	}
	return diagnostics.Rows{N: len(of), Dim: d.Dim, Read: func(out []float64, k int) { d.ReadRow(out, of[k]) }}, labels
}

// Figures that do not need every row read all rows up to wholeRows. Of more rows, they read evenly spaced ones with impressionOf numbers in
// total.
const (
	wholeRows    = 100_000
	impressionOf = 16 << 20
)

// impression returns the indices of rows that represent the data in such figures, with the right share of each label.
func impression(d *datasets.Dataset) []int {
	rows := make([]int, d.N())
	for i := range rows {
		rows[i] = i
	}
	n := max(1, impressionOf/max(1, d.Dim))
	if len(rows) <= max(wholeRows, n) {
		return rows
	}
	if len(d.Labels) == len(rows) { // an even step could always hit the same label
		slices.SortStableFunc(rows, func(a, b int) int { return cmp.Compare(d.Labels[a], d.Labels[b]) })
	}
	for i := range n {
		rows[i] = rows[i*len(rows)/n]
	}
	rows = slices.Clone(rows[:n])
	slices.Sort(rows)
	return rows
}

// boundsOf returns the lowest and the highest value of f over the rows.
func boundsOf(d *datasets.Dataset, f func(rows []float64) []float64) (lo, hi float64) {
	return boundsAmong(d, impression(d), f)
}

// boundsAmong is boundsOf for the rows with the given indices.
func boundsAmong(d *datasets.Dataset, of []int, f func(rows []float64) []float64) (lo, hi float64) {
	lo, hi = math.Inf(1), math.Inf(-1)
	_ = eachBlock(d, of, atOnce/16, func(_ int, rows []float64) error {
		a, b := bounds(f(rows))
		lo, hi = min(lo, a), max(hi, b)
		return nil
	})
	return lo, hi
}

// augmented returns a reader of the rows as a training sees them, each with one fixed draw of the augmentation.
func augmented(d *datasets.Dataset) func(out []float64, i int) {
	return func(out []float64, i int) {
		d.ReadRow(out, i)
		d.Augment(out, -1, i)
	}
}

// gaussian returns a Gaussian that is fitted to the training rows, with the width multiplied by scale. The first call reads the rows,
// or a sample of large data.
func (p *Parts) gaussian(scale float64) (models.Gaussian, error) {
	if p.fitted == nil && p.facts != nil {
		q := p.facts.under(p.Constants().Data)
		p.fitted = &q
	}
	if p.fitted == nil {
		of, read := fitrows.Of(p.Data.N(), p.Data.Dim, p.fitAll), augmented(p.Data)
		q, err := models.FitGaussianTo(len(of), p.Data.Dim, func(out []float64, k int) { read(out, of[k]) }, 1)
		if err != nil {
			return q, err
		}
		p.fitted = &q
	}
	q := models.Gaussian{Mean: slices.Clone(p.fitted.Mean), Std: slices.Clone(p.fitted.Std)}
	for i := range q.Std {
		q.Std[i] *= scale
	}
	return q, q.Validate()
}

// weighed has numbers with weights; nil weights: all equal.
type weighed struct{ values, weights []float64 }

// mean returns the weighted mean with its standard error, NaN for a single number.
func (w weighed) mean() (mean, stdErr float64) {
	if w.weights == nil {
		return sampling.MeanAndError(w.values)
	}
	sum := 0.0
	for i, weight := range w.weights {
		sum += weight
		mean += weight * w.values[i]
	}
	mean /= sum
	spread := 0.0
	for i, weight := range w.weights {
		spread += weight * weight * (w.values[i] - mean) * (w.values[i] - mean)
	}
	return mean, math.Sqrt(spread) / sum
}

// rowEnergies returns the energies of at most n evenly spaced rows of Data or Test, with the Jacobian of a transform.
func (p *Parts) rowEnergies(l engine.Learner, d *datasets.Dataset, n int) (out weighed, err error) {
	n = min(n, d.N())
	out.values = make([]float64, 0, n)
	row := make([]float64, d.Dim)
	step := max(1, atOnce/max(1, d.Dim))
	x := make([]float32, 0, min(step, n)*d.Dim)
	for from := 0; from < n; from += step {
		x = x[:0]
		for i := from; i < min(from+step, n); i++ {
			at := i * d.N() / n
			d.ReadRow(row, at)
			if d.Weights != nil {
				out.weights = append(out.weights, d.Weights[at])
			}
			for _, v := range row {
				x = append(x, float32(v))
			}
		}
		energy, err := l.Energies(x)
		if err != nil {
			return out, err
		}
		out.values = append(out.values, energy...)
	}
	for i := range out.values {
		out.values[i] -= p.jacobian(d, i*d.N()/n)
	}
	return out, nil
}

// RowsSeen identifies the training and test rows by a text with a checksum; "" for toy data, which the experiment determines. It is used to
// detect data files that change while a training runs.
func (p *Parts) RowsSeen() string {
	if p.Config.Data.Path == "" && !p.ownRows {
		return ""
	}
	if p.ownRows {
		return datasets.Checksum(p.Data, p.Data.Validation, p.Test)
	}
	return checksum(p.Config, p.Data, p.Test)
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
	return Own{}.rows(cfg, false, true)
}

// verify returns an error if a mapped file of the data has changed since it was opened, see [datasets.Dataset.Verify].
func (p *Parts) verify() error {
	return cmp.Or(p.Data.Verify(nil), p.Test.Verify(nil))
}

// TrainedOn returns the result of RowsSeen for the rows that trained the model; "" if the run did not store it.
func (p *Parts) TrainedOn() string {
	if p.facts == nil {
		return ""
	}
	return p.facts.Data.Checksum
}

// RowsNote tells the user that the training rows of the model are missing, have changed, or could only be checked in part; "" otherwise.
func (p *Parts) RowsNote() string {
	switch {
	case p.Missing != nil:
		return fmt.Sprintf("without the rows that the model was trained on: %v", p.Missing)
	case p.Changed != "":
		return fmt.Sprintf("%s has changed since the training: it has %s now, and had %s; results are for the rows that it has now, and the model may have been trained on them",
			p.Data.Name, p.Changed, p.TrainedOn())
	}
	return p.rowsNote
}

// TrainingRows is the number of rows for training, or of those that trained the model if they are missing.
func (p *Parts) TrainingRows() int {
	if p.facts != nil {
		return p.facts.Data.Rows
	}
	return p.Data.N()
}

// read reads the rows of the data in the scaling of the model. A trained model has its own scaling and needs no rows, so they are only read
// if wanted, and only used if they have the right form.
func (p *Parts) read(cfg *experiment.Config, o Own, given *Constants, wanted bool) (err error) {
	if f := p.facts; f != nil {
		scaling := datasets.Affine{}
		if !given.Data.Identity() {
			scaling = given.Data
		}
		p.Data, p.Test = f.Data.Empty(scaling), f.Data.Empty(scaling)
		if !wanted {
			return nil
		}
		if o.Data == nil && cfg.Data.Path == "" && f.Data.Checksum != "" {
			p.Missing = errors.New("the rows were those of a program, which alone has them")
			return nil
		}
	}
	data, test, err := p.checkedRows(cfg, o, false, given != nil)
	if (err != nil || p.Changed != "") && p.facts != nil && o.Data == nil && slices.Contains([]string{"xlsx", "parquet", "jsonl", "fasta"}, cfg.Data.Dataset) {
		earlier := &Parts{facts: p.facts}
		if d, t, failed := earlier.checkedRows(cfg, o, true, true); failed == nil && earlier.Changed == "" {
			data, test, err, p.Changed = d, t, nil, ""
			how := "by the rules of text"
			if cfg.Data.Aligned() {
				how = "without regard to its annotations"
			}
			p.rowsNote = fmt.Sprintf("%s is read %s, as the earlier version that trained the run did; a new run would get other rows or columns, see `coordinator data show`", d.Name, how)
		}
	}
	if err != nil {
		if p.facts == nil {
			return err
		}
		p.Missing = err
		return nil
	}
	p.Data, p.Test = data, test
	if given != nil && o.Data == nil && cfg.Data.Path != "" {
		for _, d := range []*datasets.Dataset{data, data.Validation, test} {
			if d != nil && !sameScaling(d.Affine, given.Data) {
				d.Rescale(given.Data)
			}
		}
	}
	return nil
}

// checkedRows reads the rows and compares them with the facts, if there are any. It sets Changed, or returns an error if their form differs.
func (p *Parts) checkedRows(cfg *experiment.Config, o Own, untyped, scaled bool) (data, test *datasets.Dataset, err error) {
	if data, test, err = o.rows(cfg, untyped, scaled); err != nil || p.facts == nil {
		return data, test, err
	}
	was := p.facts.Data
	if err := was.Fits(data); err != nil || was.Checksum == "" {
		return data, test, err
	}
	switch now := checksum(cfg, data, test); {
	case !rowsum.Agree(now, was.Checksum):
		p.Changed = now
	case o.Data == nil && !slices.Equal(data.ClassNames, was.ClassNames): // the checksum covers only the numbers of the classes
		p.Changed = now + " with other names of the classes"
	case o.Data == nil && !slices.Equal(data.Shape, was.Shape):
		p.Changed = fmt.Sprintf("%s with the shape %v instead of %v", now, data.Shape, was.Shape)
	case rowsum.Extends(now, was.Checksum):
		p.rowsNote = fmt.Sprintf("the run is from an earlier version, whose checksum covers only evenly spaced rows: whether other rows of %s have changed is not known", data.Name)
	}
	return data, test, nil
}

// noteColumns fits the notes about the data to the model. Some models scale the rows themselves, and one without a transform of the columns
// cannot fit those with few different values.
func (p *Parts) noteColumns() {
	d := p.Data
	if p.Mixture != nil || p.noisy() != nil && p.Config.Model.TakesNoise() {
		d.Notes = slices.DeleteFunc(slices.Clone(d.Notes), func(note string) bool { return strings.Contains(note, "data.standardise: true, or data.divide") })
	}
	if p.Config.DetectedCategories() {
		d.Notes = append(slices.Clip(d.Notes), "modelled as categories: "+strings.Join(p.Config.Data.Categories, ", ")+"; data.categories names others, or none with []")
	}
	if p.transform != nil || p.ownRows || d.Space.Discrete() || len(d.Columns) != d.Dim || d.N() == 0 {
		return
	}
	var few []string
	rows := spread(d, 2000)
	for j, name := range d.Columns {
		values := map[float64]bool{}
		for at := j; at < len(rows) && len(values) <= 30; at += d.Dim {
			values[rows[at]] = true
		}
		if n := len(values); n > 1 && n <= 30 && 10*n <= d.N() {
			few = append(few, name)
		}
	}
	if len(few) > 0 {
		d.Notes = append(slices.Clip(d.Notes), fmt.Sprintf("columns with few different values, which this model cannot fit: %s; name them in data.categories, or use the default model of tables",
			strings.Join(few[:min(len(few), 10)], ", ")))
	}
}
