package model

import (
	"context"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/sampling/ask"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

func (m plainRecipe) features() drawFeatures {
	conditional := m.model.Classes > 0 && m.model.Config.Sampler.IsFlow()
	s := m.model.Config.Sampler
	separate := s.IsFlow() || s.Settles() || m.model.IsShortRun() || m.model.Field() != nil
	return drawFeatures{label: conditional, guidance: conditional, repulsion: true, separate: separate}
}

func (m plainRecipe) defaultGap(int) int { return max(1, m.model.Config.Evaluate.Scans/gapsPerBurnIn) }

func (m plainRecipe) sample(ctx context.Context, b *backend.Backend, w Snapshot, o DrawOptions) (*Samples, error) {
	if o.direct {
		if s, err := m.sampler.sampleByWeights(ctx, b, w, o); s != nil || err != nil {
			return s, err
		}
	}
	switch s := m.model.Config.Sampler; {
	case m.model.IsShortRun():
		return m.sampler.sampleShortRun(ctx, b, w, o)
	case s.IsFlow() && m.model.data.Frame != nil:
		return m.sampleFlowInFrame(ctx, b, w, o)
	case s.IsFlow() && m.model.Base != nil: // along −∇E itself, whatever the temperature of the loss
		return m.sampler.sampleSeparately(ctx, b, m.sampler.separateRuns(models.WithBase(m.model.Network.(models.Energy), *m.model.Base), w, o), o)
	case s.IsFlow():
		return m.sampler.sampleSeparately(ctx, b, m.sampler.separateRuns(m.model.Network, w, o), o)
	case s.Settles():
		return m.sampler.sampleSeparately(ctx, b, m.sampler.separateRuns(m.model.chains.Spec.Energy(), w, o), o)
	case SampledRungs(m.model) > 1:
		return m.sampler.sampleLadder(ctx, b, w, o)
	}
	t, err := startedAt(b, m.sampler.chainsConfig(w, o.Seed, m.model.chains.Spec.Chains), w.Theta)
	if err != nil {
		return nil, err
	}
	defer t.Close()
	return m.sampler.sampleChains(ctx, t, o, chainOptions{})
}

// sampleFlowInFrame follows the gradient of the energy in the coordinates in which its loss has carried noise to the rows.
func (m plainRecipe) sampleFlowInFrame(ctx context.Context, b *backend.Backend, w Snapshot, o DrawOptions) (*Samples, error) {
	frame := m.model.data.Frame
	run := m.sampler.separateRuns(frame.Energy(withoutBlend(m.model.chains.Spec).Energy()), w, o)
	if run.Start != nil {
		run.Start = backend.To32(frame.Whiten(backend.To64(run.Start)))
	}
	s, err := m.sampler.sampleSeparately(ctx, b, run, o)
	if s != nil {
		s.X = backend.To32(frame.Restore(backend.To64(s.X)))
	}
	return s, err
}

func (m plainRecipe) restrict(context.Context, *backend.Backend, Snapshot, *Samples, uint64) error {
	return nil
}

func (m plainRecipe) addLadder(cfg *engine.SamplerConfig) {
	cfg.Spec.SetLinearPath(new(m.model.Gaussian))
	m.model.proposeFromReference(&cfg.Spec)
}

func (m plainRecipe) startingStates(rows *datasets.Dataset) *datasets.Dataset { return rows }

func (m plainRecipe) records(s *Samples) (names []string, record func(out []string, i int) []string, err error) {
	d, header := m.model.Data, m.model.Config.Data.Header
	names = datasets.FileColumns(ColumnNames(d.Columns, d.Dim), d.Categories)
	if isNumbered(names) && (header == nil || !*header) {
		names = nil // a header of numbers would be read as a row
	}
	whole, points := m.model.dequantisedColumns(), m.model.InUnits(s)
	return names, func(out []string, i int) []string {
		point := slices.Clone(points[i*d.Dim : (i+1)*d.Dim])
		for j := range point {
			if whole[j] {
				point[j] = math.Floor(point[j])
			}
		}
		return datasets.Record(out, point, d.Categories)
	}, nil
}

func (m plainRecipe) textColumns() (text []bool) {
	for _, c := range (&ask.Model{Data: m.model.Data}).Cells() {
		text = append(text, c.IsText())
	}
	return text
}

// arrays names the columns, and the category of which a column is an indicator.
func (m plainRecipe) arrays(*Samples) (arrays []datasets.Array, note string, err error) {
	d := m.model.Data
	if len(d.Columns) != d.Dim {
		return nil, "", nil
	}
	arrays = []datasets.Array{{Name: "columns", Shape: []int{d.Dim}, Data: d.Columns}}
	if len(d.Categories) > 0 {
		category := make([]string, d.Dim)
		for _, c := range d.Categories {
			copy(category[c.At:], slices.Repeat([]string{c.Name}, len(c.Values)))
		}
		arrays = append(arrays, datasets.Array{Name: "indicator_of", Shape: []int{d.Dim}, Data: category})
	}
	return arrays, "", nil
}
