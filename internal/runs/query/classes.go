package query

import (
	"context"

	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/sampling/ask"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// Classes has p(class | x) of some rows.
type Classes struct {
	Names         []string
	Probabilities [][]float64 // [n][classes]; nil for a row that could not be read
}

// ClassProb returns p(class | x) of points. The first call for a run fits a classifier to its labelled rows, and keeps it in its folder.
func (m *Model) ClassProb(ctx context.Context, points *datasets.Dataset) (*Classes, error) {
	if err := m.checkEnergy(); err != nil {
		return nil, err
	}
	density, err := m.Density()
	if err != nil {
		return nil, err
	}
	rows, err := cellsOf(density, points)
	if err != nil {
		return nil, err
	}
	c, err := m.classifier(ctx, density, "classes")
	if err != nil {
		return nil, err
	}
	defer c.Close()
	probabilities, err := c.Probabilities(ctx, m.device, density, rows, sampling.Seed)
	if err != nil {
		return nil, err
	}
	return &Classes{Names: c.Names, Probabilities: probabilities}, nil
}

// classifier returns p(class | x) of a run, for the option that needs it. The caller closes it.
func (m *Model) classifier(ctx context.Context, density *ask.Model, option Option) (*ask.Classifier, error) {
	if m.run == nil {
		return nil, invalid(NoLabels, option, "%s was not trained on rows, and has no labels: want %s", m.name, Option("run"))
	}
	coded := *density
	coded.Labelled = func() (*ask.Labelled, error) {
		rows, err := density.Labelled()
		if err != nil {
			return nil, failed(NoLabels, option, "%v", err)
		}
		return rows, nil
	}
	return m.run.Classifier(ctx, &coded, m.Notes)
}
