package model

import (
	"context"
	"errors"
	"slices"
	"strconv"

	"github.com/kelvin-ebm/kelvin/internal/energy/mdn"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/sampling/contexts"
	"github.com/kelvin-ebm/kelvin/internal/sampling/flowdensity"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// NewSolver returns the solver for the questions to a conditional model with the weights w. The caller closes it. An energy is always
// answered as the density exp(−E), with an exact kernel; the error says why it has none.
func (cx Contexts) NewSolver(b *backend.Backend, w Snapshot) (*contexts.Solver, error) {
	m := cx.model
	of := contexts.Model{Dim: m.Data.Dim, Width: cx.Dim(), Weights: w.Theta, Transform: m.table.transform}
	if m.Field() != nil {
		if !m.Config.Sampler.IsFlow() {
			return nil, advice.Keyf("sampler.kind", "%s for a conditional field, want flow", m.Config.Sampler.Kind)
		}
		of.Flow = new(m.Sampler().separateRuns(m.Network, w, DrawOptions{}))
		density, err := FieldOf(m).DescribeDensity(b, w.Theta)
		if err != nil {
			return nil, err
		}
		of.Density = flowdensity.NewSolver(b, density)
		return contexts.NewSolver(b, of), nil
	}
	var err error
	if of.Ladder, err = m.Sampler().LogZConfig(w, 0); err != nil {
		return nil, err
	}
	of.Mixture, _ = m.chains.Spec.Initial().(*mdn.Network)
	of.Spread = m.Gaussian
	if of.Corrects = cx.CorrectsMixture() && m.Config.Model.Normalise != nil; of.Corrects { // earlier runs keep their answers
		of.IsMixture = w.Step > 0 && m.hasZeroNetwork(w)
	}
	if box, walled := m.Config.Sampler.Bounds(); walled {
		of.Box = &box
	}
	return contexts.NewSolver(b, of), nil
}

// CorrectsMixture reports whether the base of a conditional model is its mixture density network, with which its training then begins.
func (cx Contexts) CorrectsMixture() bool {
	_, isMixture := cx.model.chains.Spec.Base.(*mdn.Network)
	return isMixture
}

// errNeedsContexts is returned where a conditional model is treated as one distribution.
var errNeedsContexts = errors.New("the model is conditional, with another distribution for each context: `coordinator evaluate` checks its ladders, and `coordinator predict` asks it")

// sample draws one row for each of some test contexts, evenly spaced, so that the samples can be compared with the test rows.
func (m conditionalRecipe) sample(ctx context.Context, b *backend.Backend, w Snapshot, o DrawOptions) (*Samples, error) {
	if m.contexts.AreClasses() {
		return m.sampleClasses(ctx, b, w, o)
	}
	if m.model.Test.N() == 0 || o.Trajectory {
		return nil, errNeedsContexts
	}
	rows := make([]int, o.Samples)
	for i := range rows {
		rows[i] = i * m.model.Test.N() / o.Samples
	}
	solver, err := m.contexts.NewSolver(b, w)
	if err != nil {
		return nil, err
	}
	defer solver.Close()
	_, x := RowsWithContexts(m.model.Test, rows)
	results, err := solver.Solve(ctx, x, contexts.Options{Samples: 1, Seed: o.Seed})
	if err != nil {
		return nil, err
	}
	var states []float64
	for _, r := range results {
		states = append(states, r.Samples...)
	}
	s := &Samples{X: backend.To32(states), testRows: rows}
	return s, sampling.FirstNonFinite(s.X, m.model.Data.Dim)
}

func (m conditionalRecipe) features() drawFeatures {
	return drawFeatures{label: m.contexts.AreClasses(), fixedPath: true}
}

// SamplesOfRows returns states [n·dim] as the samples for the contexts of n test rows.
func (cx Contexts) SamplesOfRows(states []float64, rows []int) *Samples {
	s := &Samples{X: backend.To32(states), testRows: rows}
	cx.model.recipe().encoding().decodeSamples(s)
	return s
}

// RowsOfSamples returns the test row whose context each sample of a conditional model has; nil for other samples.
func RowsOfSamples(s *Samples) []int { return s.testRows }

// arrays adds the test row of each sample.
func (m conditionalRecipe) arrays(s *Samples) (arrays []datasets.Array, note string, err error) {
	if arrays, note, err = m.plainRecipe.arrays(s); err != nil || len(s.testRows)*m.model.Data.Dim != len(s.X) || m.model.Test.N() == 0 || len(m.model.Test.Context.Shape) > 1 || s.Labels != nil {
		return arrays, note, err
	}
	_, x := RowsWithContexts(m.model.Test, s.testRows)
	contexts := datasets.Array{Name: "context", Shape: []int{len(s.testRows), m.contexts.Dim()}, Data: m.model.Test.Context.Affine.Raw(x)}
	return append(arrays, contexts), note + "; each sample is for the context of a test row", nil
}

// withoutEnergies is the encoding of samples whose energies cannot be compared, since each has another context.
type withoutEnergies struct{ encoding }

func (withoutEnergies) sampleEnergies(engine.Learner, []float32, []float64) ([]float64, error) {
	return nil, engine.ErrNoEnergy
}

// RowsWithContexts returns some rows of a data set, [n·dim], and their contexts, [n·width].
func RowsWithContexts(d *datasets.Dataset, rows []int) (y, x []float64) {
	dim, width := d.Dim, d.Context.Dim
	y, x = make([]float64, len(rows)*dim), make([]float64, len(rows)*width)
	for k, i := range rows {
		d.ReadRow(y[k*dim:(k+1)*dim], i)
		d.Context.ReadRow(x[k*width:(k+1)*width], i)
	}
	return y, x
}

// HasNames reports whether the numbers of a data set's rows have names, as opposed to none or the numbers of a file's columns.
func HasNames(d *datasets.Dataset) bool {
	return len(d.Columns) == d.Dim && slices.ContainsFunc(d.Columns, func(name string) bool {
		_, err := strconv.Atoi(name)
		return err != nil
	})
}

// NamesOr returns the names of the numbers of a row; without any, a letter with their numbers from 1 on, or alone for a single one.
func NamesOr(d *datasets.Dataset, letter string) []string {
	if HasNames(d) {
		return d.Columns
	}
	names := slices.Repeat([]string{letter}, d.Dim)
	for j := 0; d.Dim > 1 && j < d.Dim; j++ {
		names[j] += strconv.Itoa(j + 1)
	}
	return names
}
