package kelvin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/runs/autoconfig"
	"github.com/kelvin-ebm/kelvin/internal/runs/query"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Density is the density of a [Model] or of an energy, or a product of such densities, which answers questions about rows with gaps. NaN
// in a row is a gap. Methods that return a Density leave the receiver as it is; its models must stay open.
//
//	filled, err := model.Density().Fill(ctx, rows, kelvin.FillOptions{Interval: 0.9})
//	samples, err := a.Density().Times(b.Density().Pow(0.5)).Sample(ctx, []float64{170, math.NaN()}, 1000)
type Density struct {
	factors []factor
	class   string // "" for all
}

// factor is a model or an energy with its weight.
type factor struct {
	model  *Model
	energy models.Energy
	weight float64
}

// Density returns the density of the model.
func (m *Model) Density() Density { return Density{factors: []factor{{model: m, weight: 1}}} }

// DensityOf returns the density exp(−E) of an energy, such as one of [EnergyFunc] or [ReadEnergy].
func DensityOf(energy models.Energy) Density {
	return Density{factors: []factor{{energy: energy, weight: 1}}}
}

// Times returns the product with another density. Its rows have the columns of d; models with other columns or units are refused when it is used.
func (d Density) Times(other Density) Density {
	d.factors = append(slices.Clip(d.factors), other.factors...)
	if other.class != "" {
		d.factors = nil // see askDensity
	}
	return d
}

// Pow returns the density to a power, which may be negative in a product that can still be normalised. It does not change a class.
func (d Density) Pow(weight float64) Density {
	d.factors = slices.Clone(d.factors)
	for i := range d.factors {
		d.factors[i].weight *= weight
	}
	return d
}

// OfClass returns the density of the rows with one label, by its name or its number. The first model must have been trained on labelled rows.
func (d Density) OfClass(class string) Density {
	d.class = class
	return d
}

// askDensity calls question with the first factor of a density, on its device, and with the rest as a product.
func askDensity[T any](ctx context.Context, d Density, question func(*query.Model, query.Product) (T, error)) (none T, err error) {
	if len(d.factors) == 0 {
		return none, errors.New("kelvin: a Density without a model, or with a class in a later factor: start with Model.Density or DensityOf, and call OfClass on the product")
	}
	if slices.ContainsFunc(d.factors, func(f factor) bool { return f.model == nil && f.energy == nil }) {
		return none, errors.New("kelvin: no energy, want one such as that of EnergyFunc")
	}
	first := d.factors[0]
	product := query.Product{Weight: &first.weight, Label: given(d.class)}
	for i, f := range d.factors[1:] {
		further := query.Factor{Weight: f.weight}
		if f.model != nil {
			further.Model, err = ask(ctx, f.model, (*query.Model).Density)
		} else {
			further.Model, err = query.OfEnergy(nil, fmt.Sprintf("energy %d", i+2), f.energy).Density()
		}
		if err != nil {
			return none, err
		}
		product.Times = append(product.Times, further)
	}
	ofProduct := func(q *query.Model) (T, error) {
		answer, err := question(q, product)
		return answer, cmp.Or(err, ctx.Err())
	}
	if first.model != nil {
		return ask(ctx, first.model, ofProduct)
	}
	if d.class != "" {
		return none, fmt.Errorf("kelvin: class %q of an energy, which has no labels: want a Model as the first factor", d.class)
	}
	b, err := backend.Open(ctx, backend.DefaultConfig(), backend.Options{})
	if err != nil {
		return none, wrap(err)
	}
	answer, err := ofProduct(query.OfEnergy(b, "energy 1", first.energy))
	if err = errors.Join(wrap(err), wrap(b.Close())); err != nil {
		return none, err
	}
	return answer, nil
}

// Sample draws n rows that have the numbers of given wherever these are not NaN; nil gives none. LogZ of the result is the logarithm of the
// integral over the gaps: for one model the log likelihood of what is given. Without [WithSeed] the seed is 1. Of the other options, it takes
// only [WithScans], [WithRange], [WithResidues] and the keys of [WithSet].
func (d Density) Sample(ctx context.Context, given []float64, n int, options ...SampleOption) (out *Samples, err error) {
	settings := sampleOptions(options)
	switch {
	case settings.known != nil:
		return nil, errors.New("kelvin: WithPosterior: is an option of Sample for one energy: leave it out")
	case settings.label != nil:
		return nil, errors.New("kelvin: WithLabel: is an option of Model.Sample: use Density.OfClass")
	}
	return askDensity(ctx, d, func(q *query.Model, product query.Product) (_ *Samples, err error) {
		r, err := settings.withStarts(q, settings.request(n))
		if err != nil {
			return nil, err
		}
		r.Product = product
		if given != nil {
			if r.Conditions.Row, err = autoconfig.Flatten([][]float64{given}, q.Dim()); err != nil {
				return nil, err
			}
		}
		s, err := q.SampleConditional(ctx, r)
		if err != nil {
			return nil, err
		}
		return samplesOf(s, q.Dim()), nil
	})
}

// FillOptions are the settings of [Density.Fill]. The zero value gives the conditional means.
type FillOptions struct {
	Draws    int     // completions of each row, in addition
	Interval float64 // probability of central intervals, such as 0.9
	Scans    int     // measured scans for rows that need ladders, such as images; 0 for 600
	Seed     uint64  // 0 for 1
}

// Filled has rows whose gaps are filled. Known numbers are unchanged.
type Filled struct {
	Rows         [][]float64    // with the conditional mean of a number, or the likeliest value of a category
	Lower, Upper [][]float64    // the intervals, or for a category both the probability of that value; nil without FillOptions.Interval
	Draws        [][][]float64  // [rows][draws][dim]; nil without FillOptions.Draws
	ESS          []float64      // effective sample size of each row; +Inf if its answer is exact
	Unreliable   map[int]string // the rows whose answer is not reliable, by their index, with the reason
}

// Fill fills the gaps of rows from their distribution given the rest of each row, as `coordinator fill` does.
func (d Density) Fill(ctx context.Context, rows [][]float64, o FillOptions) (out *Filled, err error) {
	return askDensity(ctx, d, func(q *query.Model, product query.Product) (*Filled, error) {
		points, err := pointsOf(q, rows)
		if err != nil {
			return nil, err
		}
		r := query.FillRequest{Product: product}
		r.Draws, r.Interval, r.Scans, r.Seed = o.Draws, o.Interval, o.Scans, cmp.Or(o.Seed, sampling.Seed)
		f, err := q.Fill(ctx, points, r)
		if err != nil {
			return nil, err
		}
		rowsOf := func(x []float64) [][]float64 { return slices.Collect(slices.Chunk(x, q.Dim())) }
		filled := &Filled{Rows: rowsOf(f.Density.Numbers(f.Rows)), ESS: f.ESS, Unreliable: f.Doubts,
			Lower: rowsOf(f.Density.PerNumber(f.Lower, false)), Upper: rowsOf(f.Density.PerNumber(f.Upper, false))}
		for _, draws := range f.Draws {
			filled.Draws = append(filled.Draws, rowsOf(f.Density.Numbers(draws)))
		}
		return filled, nil
	})
}

// OddCell is the cell of a row that is least likely given the others.
type OddCell struct {
	Column   int     // index in the row, for a category that of its first indicator; −1 if the row has no known cell
	Expected float64 // the conditional mean given the others, or the index of the likeliest value
	Score    float64 // by how many nats the others make the value less likely
}

// OddCells returns the odd cell of each row, as `coordinator energies --odd-cells` does.
func (d Density) OddCells(ctx context.Context, rows [][]float64) (out []OddCell, err error) {
	return askDensity(ctx, d, func(q *query.Model, product query.Product) (cells []OddCell, err error) {
		points, err := pointsOf(q, rows)
		if err != nil {
			return nil, err
		}
		found, err := q.OddCells(ctx, points, product)
		for _, c := range found {
			cells = append(cells, OddCell{c.At, c.Expected, c.Score})
		}
		return cells, err
	})
}
