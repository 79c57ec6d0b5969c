package model

import (
	"context"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/sampling/ask"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

func (m plainRecipe) features() drawFeatures {
	conditional := m.Classes > 0 && m.Config.Sampler.IsFlow()
	s := m.Config.Sampler
	separate := s.IsFlow() || s.Settles() || m.IsShortRun() || m.Field() != nil
	return drawFeatures{label: conditional, guidance: conditional, repulsion: true, separate: separate}
}

func (m plainRecipe) defaultGap(int) int { return max(1, m.Config.Evaluate.Scans/gapsPerBurnIn) }

func (m plainRecipe) sample(ctx context.Context, b *backend.Backend, w Snapshot, o DrawOptions) (*Samples, error) {
	switch s := m.Config.Sampler; {
	case m.IsShortRun():
		return m.sampleShortRun(ctx, b, w, o)
	case s.IsFlow() && m.Base != nil: // along −∇E itself, whatever the temperature of the loss
		return m.sampleSeparately(ctx, b, m.separateRuns(models.WithBase(m.Network.(models.Energy), *m.Base), w, o), o)
	case s.IsFlow():
		return m.sampleSeparately(ctx, b, m.separateRuns(m.Network, w, o), o)
	case s.Settles():
		return m.sampleSeparately(ctx, b, m.separateRuns(m.chains.Spec.Energy(), w, o), o)
	case m.Config.Tempering.Rungs > 1:
		return m.sampleLadder(ctx, b, w, o)
	}
	t, err := startedAt(b, m.chainsConfig(w, o.Seed, m.chains.Spec.Chains), w.Theta)
	if err != nil {
		return nil, err
	}
	defer t.Close()
	return m.sampleChains(ctx, t, o, chainOptions{})
}

func (m plainRecipe) restrict(context.Context, *backend.Backend, Snapshot, *Samples, uint64) error {
	return nil
}

func (m plainRecipe) addLadder(cfg *engine.SamplerConfig) {
	cfg.Spec.Reference = new(m.Gaussian)
	m.proposeFromReference(&cfg.Spec)
}

func (m plainRecipe) startingStates(rows *datasets.Dataset) *datasets.Dataset { return rows }

func (m plainRecipe) records(s *Samples) (names []string, record func(out []string, i int) []string, err error) {
	d, header := m.Data, m.Config.Data.Header
	names = datasets.FileColumns(ColumnNames(d.Columns, d.Dim), d.Categories)
	if isNumbered(names) && (header == nil || !*header) {
		names = nil // a header of numbers would be read as a row
	}
	whole, points := m.DequantisedColumns(), m.InUnits(s)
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
	for _, c := range (&ask.Model{Data: m.Data}).Cells() {
		text = append(text, c.IsText())
	}
	return text
}

// arrays names the columns, and the category of which a column is an indicator.
func (m plainRecipe) arrays(*Samples) (arrays []datasets.Array, note string, err error) {
	d := m.Data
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
