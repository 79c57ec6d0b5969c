package kelvin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/sampling/ask"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/runs"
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
		d.factors = nil // see with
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

// with calls use with the product and its first model, on the device of that model.
func (d Density) with(ctx context.Context, use func(p *ask.Product, first *ask.Model) error) (err error) {
	if len(d.factors) == 0 {
		return errors.New("kelvin: a Density without a model, or with a class in a later factor: start with Model.Density or DensityOf, and call OfClass on the product")
	}
	factors := make([]ask.Factor, len(d.factors))
	for i, f := range d.factors {
		factors[i].Weight = f.weight
		switch {
		case f.model != nil:
			err = f.model.with(func(run *runs.Run) (err error) {
				factors[i].Model, err = run.Ask()
				return err
			})
		case f.energy != nil:
			factors[i].Model = ask.Imported(fmt.Sprintf("energy %d", i+1), f.energy, false)
		default:
			err = errors.New("kelvin: no energy, want one such as that of EnergyFunc")
		}
		if err != nil {
			return err
		}
	}
	if m := d.factors[0].model; m != nil {
		return m.with(func(run *runs.Run) error { return d.on(ctx, run.Backend, run, factors, use) })
	}
	b, err := backend.Open(ctx, backend.DefaultConfig(), backend.Options{})
	if err == nil {
		err = errors.Join(d.on(ctx, b, nil, factors, use), b.Close())
	}
	if err != nil {
		return fmt.Errorf("kelvin: %w", err)
	}
	return nil
}

// on is with on an open device; run is that of the first factor, or nil.
func (d Density) on(ctx context.Context, b *backend.Backend, run *runs.Run, factors []ask.Factor, use func(*ask.Product, *ask.Model) error) error {
	p, err := ask.NewProduct(b, factors...)
	if err != nil {
		return err
	}
	defer p.Close()
	if d.class != "" {
		if run == nil {
			return fmt.Errorf("class %q of an energy, which has no labels: want a Model as the first factor", d.class)
		}
		c, err := run.Classifier(ctx, factors[0].Model, io.Discard)
		if err != nil {
			return err
		}
		defer c.Close()
		class, err := c.Class(d.class)
		if err != nil {
			return fmt.Errorf("class %w", err)
		}
		if err := p.WithLabel(c, class, 1); err != nil {
			return err
		}
	}
	return cmp.Or(use(p, factors[0].Model), ctx.Err())
}

// cellsOf returns rows as a model is asked about them.
func cellsOf(m *ask.Model, rows [][]float64) ([][]float64, error) {
	x, err := flatten(rows, m.Data.Dim)
	if err != nil {
		return nil, err
	}
	return m.Rows(x, m.Data.Dim, nil)
}

// numbers is the inverse of cellsOf.
func numbers(m *ask.Model, rows [][]float64) [][]float64 {
	return slices.Collect(slices.Chunk(m.Numbers(rows), m.Data.Dim))
}

// Sample draws n rows that have the numbers of given wherever these are not NaN; nil gives none. LogZ of the result is the logarithm of the
// integral over the gaps: for one model the log likelihood of what is given. Without [WithSeed] the seed is 1. Of the other options, it takes
// only the keys of [WithSet].
func (d Density) Sample(ctx context.Context, given []float64, n int, options ...SampleOption) (out *Samples, err error) {
	settings := sampleOptions(options)
	err = d.with(ctx, func(p *ask.Product, first *ask.Model) error {
		keys, err := settings.sections()
		if err != nil {
			return err
		}
		if settings.known != nil {
			return errors.New("WithPosterior: is an option of Sample for one energy: leave it out")
		}
		if given != nil {
			rows, err := cellsOf(first, [][]float64{given})
			if err != nil {
				return err
			}
			given = rows[0]
		}
		s, err := p.Sample(ctx, given, ask.SampleOptions{Samples: n, Seed: cmp.Or(settings.seed, sampling.Seed), Sampler: keys["sampler"], Tempering: keys["tempering"]})
		if err != nil {
			return err
		}
		out = &Samples{Rows: numbers(first, s.Rows), Mixes: s.Reliable, Verdict: s.Verdict, LogZ: s.LogZ, LogZError: s.LogZError}
		out.Status, out.Advice = s.Status()
		if !p.Normalised() && !slices.ContainsFunc(d.factors, func(f factor) bool { return f.model == nil }) { // it would be no likelihood
			out.LogZ, out.LogZError = math.NaN(), math.NaN()
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	return out, nil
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
	err = d.with(ctx, func(p *ask.Product, first *ask.Model) error {
		rows, err := cellsOf(first, rows)
		if err != nil {
			return err
		}
		f, err := p.Fill(ctx, rows, ask.FillOptions{Draws: o.Draws, Interval: o.Interval, Scans: o.Scans, Seed: cmp.Or(o.Seed, sampling.Seed)})
		if err != nil {
			return err
		}
		ends := func(of [][]float64) [][]float64 {
			return slices.Collect(slices.Chunk(first.PerNumber(of, false), first.Data.Dim))
		}
		out = &Filled{Rows: numbers(first, f.Rows), Lower: ends(f.Lower), Upper: ends(f.Upper), ESS: f.ESS, Unreliable: f.Doubts}
		for _, draws := range f.Draws {
			out.Draws = append(out.Draws, numbers(first, draws))
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	return out, nil
}

// OddCell is the cell of a row that is least likely given the others.
type OddCell struct {
	Column   int     // index in the row, for a category that of its first indicator; −1 if the row has no known cell
	Expected float64 // the conditional mean given the others, or the index of the likeliest value
	Score    float64 // by how many nats the others make the value less likely
}

// OddCells returns the odd cell of each row, as `coordinator energies --odd-cells` does.
func (d Density) OddCells(ctx context.Context, rows [][]float64) (out []OddCell, err error) {
	err = d.with(ctx, func(p *ask.Product, first *ask.Model) error {
		rows, err := cellsOf(first, rows)
		if err != nil {
			return err
		}
		all, err := p.OddCells(ctx, rows, sampling.Seed)
		for _, odd := range all {
			if odd.Cell >= 0 {
				odd.Cell = p.Cells()[odd.Cell].At
			}
			out = append(out, OddCell{odd.Cell, odd.Expected, odd.Score})
		}
		return err
	})
	return out, err
}

// ClassProb returns p(class | x) of each row, [rows][classes], and the names of the classes. The model must have been trained on labelled
// rows; the first call fits a classifier to them.
func (m *Model) ClassProb(ctx context.Context, rows [][]float64) (probabilities [][]float64, classes []string, err error) {
	err = m.with(func(run *runs.Run) error {
		own, err := run.Ask()
		if err != nil {
			return err
		}
		rows, err := cellsOf(own, rows)
		if err != nil {
			return err
		}
		c, err := run.Classifier(ctx, own, io.Discard)
		if err != nil {
			return err
		}
		defer c.Close()
		classes = c.Names
		probabilities, err = c.Probabilities(ctx, run.Backend, own, rows, sampling.Seed)
		return err
	})
	return probabilities, classes, err
}

// knownEnergies replaces the energies of the rows with gaps by those of their known numbers; NaN where these could not be measured.
func knownEnergies(ctx context.Context, run *runs.Run, rows [][]float64, energy []float64) error {
	var some [][]float64
	var at []int
	for i, row := range rows {
		if slices.ContainsFunc(row, math.IsNaN) {
			some, at = append(some, row), append(at, i)
		}
	}
	if some == nil {
		return nil
	}
	m, err := run.Ask()
	if err != nil {
		return err
	}
	return Density{}.on(ctx, run.Backend, run, []ask.Factor{{Model: m, Weight: 1}}, func(p *ask.Product, _ *ask.Model) error {
		some, err := cellsOf(m, some)
		if err != nil {
			return err
		}
		known, _, err := p.Energies(ctx, some, sampling.Seed)
		for k, e := range known {
			energy[at[k]] = e
		}
		return err
	})
}
