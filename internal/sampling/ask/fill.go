package ask

import (
	"context"
	"math"
	"slices"
	"strconv"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/fit/importance"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// FillOptions are the options of [Product.Fill].
type FillOptions struct {
	Draws    int     // completions of each row; 0 for none
	Interval float64 // probability of the central intervals, such as 0.9; 0 for none
	Scans    int     // measured scans, for rows that need ladders; 0 for 600
	Seed     uint64
	Progress func(made, total int) // called after every scan of ladders; may be nil
}

// Limits of [FillOptions].
const (
	maxDraws = 10_000
	minScans = 20
)

// Validate returns the first fault.
func (o FillOptions) Validate() error {
	switch {
	case o.Draws < 0 || o.Draws > maxDraws:
		return advice.Keyf("draws", "%d, want 1 to %d", o.Draws, maxDraws)
	case !(o.Interval >= 0 && o.Interval < 1):
		return advice.Keyf("interval", "%g, want a probability between 0 and 1, such as 0.9", o.Interval)
	case o.Scans != 0 && o.Scans < minScans:
		return advice.Keyf("scans", "%d, want at least %d", o.Scans, minScans)
	}
	return experiment.CheckCounts(map[string]int{"scans": o.Scans})
}

// Filled has rows whose gaps are filled. Known cells keep their values everywhere.
type Filled struct {
	// Rows has the conditional mean of a number, and the likeliest value of a category, [n][cells].
	Rows [][]float64
	// Lower and Upper have the ends of the interval of a number, and both the probability of the value in Rows for a category, which is
	// 1 if it was known; nil without [FillOptions.Interval]. Lower is above Upper if the interval of an angle crosses its bounds.
	Lower, Upper [][]float64
	Draws        [][][]float64 // [n][draws][cells]; nil without [FillOptions.Draws]

	ESS      []float64      // [n], effective sample size; +Inf for an exact answer and for a row without gaps
	Doubts   map[int]string // why the answer for a row is not reliable, by its index
	Tempered int            // rows that needed ladders
}

// Fill fills the gaps of rows. A nil row is skipped, and stays nil. A gap stays NaN only if a rule of the table leaves it empty, or if the energy is not finite for any of its values.
func (p *Product) Fill(ctx context.Context, rows [][]float64, o FillOptions) (*Filled, error) {
	if err := o.Validate(); err != nil {
		return nil, err
	}
	out := &Filled{Rows: slices.Clone(rows), ESS: slices.Repeat([]float64{math.Inf(1)}, len(rows)), Doubts: map[int]string{}}
	if o.Interval > 0 {
		out.Lower, out.Upper = make([][]float64, len(rows)), make([][]float64, len(rows))
	}
	if o.Draws > 0 {
		out.Draws = make([][][]float64, len(rows))
	}
	var asked, tempered []int
	for i, row := range rows {
		if slices.ContainsFunc(row, math.IsNaN) {
			asked = append(asked, i)
		} else if row != nil {
			out.summarise(p, i, newCompletions(row, 1), []float64{1}, o)
		}
	}
	if len(asked) == 0 {
		return out, nil
	}
	if err := p.checkNormalisable(ctx, rows[asked[0]]); err != nil {
		return nil, err
	}
	if err := p.findSpread(ctx, o.Seed); err != nil {
		return nil, err
	}
	asked = slices.DeleteFunc(asked, func(i int) bool {
		if !p.proposes(rows[i]) {
			tempered = append(tempered, i)
		}
		return !p.proposes(rows[i])
	})
	e := effort{first: max(400, 4*o.Draws), ess: float64(max(100, 2*o.Draws)), seed: o.Seed, moderate: true, clean: true}
	switch {
	case p.hasProposal():
		e.firstOfFew, e.isForMeans = 1024, true
		e.ess, e.annealedESS = max(150, e.ess), float64(max(100, o.Draws))
	case p.lead().Mixture == nil: // a Gaussian needs more draws to find a narrow mode
		e.first *= 4
	}
	e.maxDraws = max(4*e.first, 25_600)
	err := p.weigh(ctx, rows, asked, e, func(i int, w *weighted) {
		if w.doubt != "" && p.canTemper() && (w.ess > 0 || !p.lead().discrete()) {
			tempered = append(tempered, i)
		} else {
			p.denoiseImages(w.states, rng.New(o.Seed, rng.Sample, uint64(i), noiseStream))
			out.add(p, i, rows[i], w, o)
		}
	})
	if err != nil {
		return nil, err
	}
	slices.Sort(tempered)
	out.Tempered = len(tempered)
	return out, p.temper(ctx, rows, tempered, o, func(i int, w *weighted) { out.add(p, i, rows[i], w, o) })
}

// add sets the results of row i from draws of its states. They replace earlier ones.
func (f *Filled) add(p *Product, i int, row []float64, w *weighted, o FillOptions) {
	f.Rows[i] = row
	delete(f.Doubts, i)
	if f.ESS[i] = w.ess; w.doubt != "" {
		f.Doubts[i] = w.doubt
	} else if w.remote {
		f.Doubts[i] = remote
	}
	if j := p.unseen(row); j >= 0 {
		f.Doubts[i] = p.first.cells[j].Name + " has a value that no training row has"
	}
	dim := p.lead().Data.Dim
	drawn, shares := newCompletions(row, 1), []float64{1}
	if w.ess > 0 {
		drawn, shares = p.complete(w.states, row), w.shares(dim)
		p.withoutEmpty(row, drawn, shares)
	}
	f.summarise(p, i, drawn, shares, o)
}

// unseen returns the first cell of a row whose category the training has not seen; −1 for none.
func (p *Product) unseen(row []float64) int {
	for j, c := range p.first.cells {
		if c.Values != nil && row[j] < 0 {
			return j
		}
	}
	return -1
}

// withoutEmpty takes the weight from draws that fill a gap with the empty word, which some trainings took for a category.
func (p *Product) withoutEmpty(row []float64, drawn completions, shares []float64) {
	for j, c := range p.first.cells {
		empty := slices.Index(c.Values, "")
		if empty < 0 || !math.IsNaN(row[j]) {
			continue
		}
		left := slices.Clone(shares)
		for k, v := range drawn.columns[j] {
			if v == float64(empty) {
				left[k] = 0
			}
		}
		if sum := floats.Sum(left); sum > 0 {
			floats.ScaleTo(shares, 1/sum, left)
		}
	}
}

// summarise sets the results of row i from completions with weights of sum 1.
func (f *Filled) summarise(p *Product, i int, drawn completions, shares []float64, o FillOptions) {
	row := slices.Clone(f.Rows[i])
	lower, upper, column := slices.Clone(row), slices.Clone(row), make([]float64, len(shares))
	for j, c := range p.first.cells {
		if c.Values != nil {
			lower[j], upper[j] = 1, 1
		}
		if !math.IsNaN(row[j]) || math.IsNaN(drawn.columns[j][0]) {
			continue
		}
		copy(column, drawn.columns[j])
		if c.Values != nil {
			probabilities := make([]float64, len(c.Values))
			for k, v := range column {
				probabilities[int(v)] += shares[k]
			}
			if c.rare != nil { // the most frequent of them competes
				probabilities[len(c.Values)-1] *= c.rareEdges[1]
			}
			best := floats.MaxIdx(probabilities)
			row[j], lower[j], upper[j] = float64(best), min(1, probabilities[best]), min(1, probabilities[best])
			if c.isPool(row[j]) {
				row[j] = c.rareValue(0)
			}
			continue
		}
		period := p.periodOf(j)
		copy(column, period.Unwrapped(column, shares))
		mean, std := stat.PopMeanStdDev(p.winsorised(f.Rows[i], j, column, shares), shares)
		if slices.Min(column) == slices.Max(column) { // without the rounding of the sum
			mean, std = column[0], 0
		}
		if row[j] = rounded(period.Wrap(mean), std); o.Interval > 0 {
			weights := slices.Clone(shares)
			stat.SortWeighted(column, weights)
			lower[j] = rounded(period.Wrap(stat.Quantile((1-o.Interval)/2, stat.Empirical, column, weights)), std)
			upper[j] = rounded(period.Wrap(stat.Quantile((1+o.Interval)/2, stat.Empirical, column, weights)), std)
		}
	}
	given := f.Rows[i]
	row = p.emptied(p.keepRules(row, given, drawn, shares), given)
	if f.Rows[i] = row; o.Interval > 0 {
		for j, v := range row {
			if math.IsNaN(v) {
				lower[j], upper[j] = v, v
			}
		}
		f.Lower[i], f.Upper[i] = lower, upper
	}
	if o.Draws == 0 {
		return
	}
	f.Draws[i] = nil
	stream := rng.New(o.Seed, rng.Sample, uint64(i), choiceStream)
	for _, k := range importance.Resample(stream, shares, o.Draws) {
		f.Draws[i] = append(f.Draws[i], p.emptied(withRare(p.first.cells, drawn.row(k), stream), given))
	}
}

// winsorised returns weighted draws for cell j of a row, limited to one standard deviation beyond the knots of its map, which span the training
// rows. There a transform grows exponentially, so that a few draws from tails that no row has shaped would decide the mean. If a known cell
// is beyond its own knots, the row asks for an extrapolation, and the draws stay as they are.
func (p *Product) winsorised(row []float64, j int, draws, shares []float64) []float64 {
	lead := p.lead()
	var own []float64
	for i, c := range lead.cells {
		n := lead.number(c.At)
		switch at := lead.cellOf[i]; {
		case n == nil || n.Derived:
		case at == j:
			own = []float64{n.X[0] - n.Std, n.X[len(n.X)-1] + n.Std}
		case row[at] < n.X[0] || row[at] > n.X[len(n.X)-1]:
			return draws
		}
	}
	if own == nil || len(p.terms) > 1 {
		return draws
	}
	if lead.Transform.HasCells() {
		return winsorisedWithin(draws, shares, own[0], own[1])
	}
	out := make([]float64, len(draws)) // earlier models keep their answers
	for k, v := range draws {
		out[k] = min(max(v, own[0]), own[1])
	}
	return out
}

// winsorisedWithin limits draws, whose shares have the sum 1, to lo and hi, and gives both tails the same share. If each were only cut at its
// limit, the mean of wide draws would be the middle of the limits, which the most extreme training row decides.
func winsorisedWithin(draws, shares []float64, lo, hi float64) []float64 {
	var below, above float64
	for k, v := range draws {
		if v < lo {
			below += shares[k]
		} else if v > hi {
			above += shares[k]
		}
	}
	out := slices.Clone(draws)
	tail := min(max(below, above), 0.5)
	if tail == 0 {
		return out
	}
	sorted, weights := slices.Clone(draws), slices.Clone(shares)
	stat.SortWeighted(sorted, weights)
	from := stat.Quantile(tail, stat.Empirical, sorted, weights)
	floats.Scale(-1, sorted) // at 1 − tail, Quantile panics if its sums round differently
	slices.Reverse(sorted)
	slices.Reverse(weights)
	to := -stat.Quantile(tail, stat.Empirical, sorted, weights)
	for k, v := range draws {
		out[k] = min(max(min(max(v, from), to), lo), hi)
	}
	return out
}

// rounded returns v to about a ten-thousandth of its standard deviation, which is far below the error of sampling, and to at least six digits.
func rounded(v, std float64) float64 {
	digits := 6
	if std > 0 && v != 0 {
		digits = max(digits, int(math.Log10(math.Abs(v)/std))+5)
	} else {
		digits = 15
	}
	v, _ = strconv.ParseFloat(strconv.FormatFloat(v, 'g', min(digits, 15), 64), 64)
	return v
}
