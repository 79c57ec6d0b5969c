package query

import (
	"context"
	"math"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/sampling/ask"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
)

// Conditions say what is known about the rows to sample: either as texts, or as numbers.
type Conditions struct {
	Texts []string // column=value or column=low..high; see [ask.Model.Conditions]; for sequences also residues, as E105W

	Row    []float64 // [Dim], with NaN for the numbers to sample; nil for none
	Ranges []Range
}

// Range says that the number at an index of a row is from Low to High, both included. One of them may be infinite.
type Range struct {
	At        int
	Low, High float64
}

func (c Conditions) given() bool { return len(c.Texts) > 0 || c.Row != nil || len(c.Ranges) > 0 }

// cells returns the conditions on the cells of a density: a row with NaN where nothing is given, and the ranges. canNarrow says that
// some factor takes ranges.
func (c Conditions) cells(density *ask.Model, canNarrow bool) (given []float64, ranges []ask.Range, err error) {
	given, ranges, err = density.Conditions(c.Texts)
	anyRange := len(ranges)+len(c.Ranges) > 0
	if density.Data.Space.Discrete() && err != nil { // sites take a range for the name of a value
		anyRange = anyRange || slices.ContainsFunc(c.Texts, func(text string) bool { return strings.Contains(text, "..") })
	}
	if anyRange && !canNarrow {
		refusal := failed(NoRanges, "", "%s: a range needs the default model of tables, with model.transform: auto: give a single value", density.Name)
		refusal.Usage = err != nil
		return nil, nil, refusal
	}
	if err != nil {
		return nil, nil, invalid(InvalidOption, "given", "%v", err)
	}
	if c.Row != nil {
		rows, err := density.Rows(c.Row, density.Data.Dim, nil)
		if err != nil {
			return nil, nil, invalid(InvalidOption, "given", "%v", err)
		}
		given = rows[0]
	}
	cells := density.Cells()
	for _, r := range c.Ranges {
		j := slices.IndexFunc(cells, func(cell ask.Cell) bool { return cell.At == r.At && cell.Values == nil })
		switch {
		case j < 0:
			return nil, nil, invalid(InvalidOption, "given", "a range at index %d, which is no column of numbers: want one from 0 to %d that is no category or site", r.At, density.Data.Dim-1)
		case !(r.Low <= r.High):
			return nil, nil, invalid(InvalidOption, "given", "%g to %g is no range of %s, want the lower end first", r.Low, r.High, cells[j].Name)
		case !math.IsNaN(given[j]) || slices.ContainsFunc(ranges, func(other ask.Range) bool { return other.Cell == j }):
			return nil, nil, invalid(InvalidOption, "given", "%s is given twice, want one value or one range", cells[j].Name)
		}
		ranges = append(ranges, ask.Range{Cell: j, Lo: r.Low, Hi: r.High})
	}
	return given, ranges, nil
}

// Conditional has the samples of a conditional distribution or a product, as rows of cells.
type Conditional struct {
	*ask.Samples
	Density *ask.Model // converts cells to the numbers of a row
	Given   []float64  // a row of cells, with NaN for those that were sampled
	Ranges  []ask.Range
	// Class is the number of the label and ClassName its name; −1 and "" without one.
	Class     int
	ClassName string
	// Normalised says that every factor has a log Z, so that LogZ is that of normalised densities.
	Normalised bool

	product *ask.Product
}

// Conditioned returns the indices of the cells that have a value or a range.
func (c *Conditional) Conditioned() (cells []int) {
	for j, v := range c.Given {
		if !math.IsNaN(v) || slices.ContainsFunc(c.Ranges, func(within ask.Range) bool { return within.Cell == j }) {
			cells = append(cells, j)
		}
	}
	return cells
}

// Figure draws the samples.
func (c *Conditional) Figure(title, subtitle string) (*plots.Figure, error) {
	return c.product.SamplesFigure(title, subtitle, c.Given, c.Samples)
}

// SampleConditional is [Model.Sample] by importance sampling, enumeration or a ladder of its own, even if nothing is given.
func (m *Model) SampleConditional(ctx context.Context, r SampleRequest) (*Samples, error) {
	m, others, err := m.WithBlend(ctx, r.Set)
	if err != nil {
		return nil, err
	}
	r.Set = others
	o, err := conditionalOptions(r)
	if err != nil {
		return nil, err
	}
	density, err := m.Density()
	if err != nil {
		return nil, err
	}
	if r.Conditions.Texts, err = m.byColumns(r.Conditions.Texts, density.Cells()); err != nil {
		return nil, err
	}
	canNarrow := density.Transform != nil || slices.ContainsFunc(r.Product.Times, func(f Factor) bool { return f.Model.Transform != nil })
	given, ranges, err := r.Conditions.cells(density, canNarrow) // before a label fits a classifier
	if err != nil {
		return nil, err
	}
	d, err := m.distribution(ctx, r.Product)
	if err != nil {
		return nil, err
	}
	defer d.Close()
	o.Ranges = ranges
	got, err := d.Sample(ctx, given, o)
	if err != nil {
		return nil, err
	}
	c := &Conditional{Samples: got, Density: d.first, Given: given, Ranges: ranges, Class: d.class, Normalised: d.Normalised(), product: d.Product}
	if d.classifier != nil {
		c.ClassName = d.classifier.Names[d.class]
	}
	s := &Samples{Conditional: c, Run: m.run, Mixes: got.Reliable, Verdict: messagef("%s", got.Verdict), LogZ: got.LogZ, LogZError: got.LogZError}
	s.Status, s.Advice = got.Status()
	// The integral of an imported energy is its evidence. That of trained models means something only if they are normalised.
	imported := m.run == nil || slices.ContainsFunc(r.Product.Times, func(f Factor) bool { return f.Model.Labelled == nil })
	if !c.Normalised && !imported {
		s.LogZ, s.LogZError = math.NaN(), math.NaN()
	}
	return s, nil
}

// conditionalOptions returns the options of a conditional, and refuses the settings of a run's own sampler.
func conditionalOptions(r SampleRequest) (o ask.SampleOptions, err error) {
	for _, setting := range []struct {
		option Option
		given  bool
	}{{"png", r.PNG != ""}, {"quick", r.Quick}, {"raw", r.Raw}, {"trajectory", r.Trajectory}, {"path", r.AlongPastModels},
		{"starts", r.Starts.given()}} {
		if setting.given {
			return o, NotInConditional(setting.option)
		}
	}
	if r.Product.Guidance != nil && r.Product.Label == nil {
		return o, invalid(InvalidOption, "guidance", "is the power of p(label | x), use %s with it", Option("label"))
	}
	o = ask.SampleOptions{Samples: r.Samples, Seed: valueOr(r.Seed, sampling.Seed), Gap: r.Gap, MinScans: r.MinScans, Each: r.Each, Scan: r.Scan}
	if r.Burn != nil {
		o.Burn = max(1, *r.Burn)
	}
	for _, set := range r.Set {
		if codes, isAccept := advice.ParseAccepted(set); isAccept {
			if err := advice.CheckAccepted(codes); err != nil {
				return o, invalid(InvalidOption, advice.AcceptKey, "%s", err.Error())
			}
			o.Accepted = codes
			continue
		}
		switch section, key, _ := strings.Cut(set, "."); section {
		case "sampler":
			o.Sampler = append(o.Sampler, key)
		case "tempering":
			o.Tempering = append(o.Tempering, key)
		default:
			return o, invalid(InvalidOption, "set", "%q, want sampler.key=value or tempering.key=value", set)
		}
	}
	return o, nil
}

// NotInConditional returns the refusal of an option that only a run's own sampler takes.
func NotInConditional(option Option) error {
	return invalid(InvalidOption, option, "does not work with %s, %s or the %s of an energy: leave it out", Option("given"), Option("times"), Option("label"))
}
