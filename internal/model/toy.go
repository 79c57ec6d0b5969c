package model

import (
	"math"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// This file has what follows from an experiment with toy data without drawing all its rows or fitting anything, for coordinators.

// ToyRows returns the number of training rows of an experiment with toy data.
func ToyRows(cfg *experiment.Config) int {
	data := cfg.Data.WithDefaults()
	if data.Samples != nil {
		return *data.Samples
	}
	return *data.PerDim * *data.PerDim
}

// CompleteToy returns the experiment that [Build] gives the model of a valid one with toy data.
func CompleteToy(cfg *experiment.Config) *experiment.Config {
	dim, _, _ := cfg.Data.Generated()
	cfg = cfg.Clone()
	completeForRows(cfg, &datasets.Dataset{Dim: dim}, ToyRows(cfg), nil)
	return cfg
}

// WithFewToyRows returns an experiment with toy data that has at most n training rows, and at most n test rows.
func WithFewToyRows(cfg *experiment.Config, n int) *experiment.Config {
	cfg = cfg.Clone()
	data := cfg.Data.WithDefaults()
	if data.Samples != nil {
		data.Samples = new(min(*data.Samples, n))
	} else {
		data.PerDim = new(min(*data.PerDim, int(math.Sqrt(float64(n)))))
	}
	data.TestSamples = new(min(*data.TestSamples, n))
	cfg.Data = data
	return cfg
}

// ToyForPictures returns a model without a network or constants, which has only its recipe and at most n rows of the toy distribution.
func ToyForPictures(cfg *experiment.Config, n int) (*Model, error) {
	data, test, err := ReadRows(WithFewToyRows(cfg, n))
	if err != nil {
		return nil, err
	}
	return &Model{Config: cfg, Data: data, Test: test, kind: cfg.Recipe().Kind}, nil
}
