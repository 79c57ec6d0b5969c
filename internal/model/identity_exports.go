package model

import (
	"context"
	"errors"
	"maps"

	"github.com/kelvin-ebm/kelvin/internal/energy/probes"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// ErrOtherNetwork says that an experiment has another network than the one that a training began with.
var ErrOtherNetwork = probes.ErrOtherNetwork

// WithExportsOf returns an experiment with the files from Python that a training began with: those of the network, and of the terms with
// the same names. It returns nil if it has these already, or if the two have no files that can be exchanged. A flag for loss.terms keeps its
// terms, since it may change them.
func WithExportsOf(was, now *experiment.Config) *experiment.Config {
	was, out := was.Clone(), now.Clone()
	if !was.Model.FromFile() || was.Model.Kind != now.Model.Kind || was.KeepModel() != nil || out.KeepModel() != nil {
		return nil // building the model reports the errors
	}
	changed := false
	take := func(path *string, earlier string) {
		changed = changed || *path != earlier
		*path = earlier
	}
	take(&out.Model.Path, was.Model.Path)
	take(&out.Model.Params, was.Model.Params)
	if was.Model.Generator != "" && out.Model.Generator != "" {
		take(&out.Model.Generator, was.Model.Generator)
	}
	earlier := exportOf(was).Terms
	for i, term := range out.Loss.Terms {
		if path, has := earlier[term.Name]; has && !now.Flagged("loss.terms") {
			take(&out.Loss.Terms[i].Path, path)
		}
	}
	if !changed {
		return nil
	}
	out.Files = maps.Clone(out.Files)
	maps.Copy(out.Files, was.Files)
	return out
}

func exportOf(cfg *experiment.Config) probes.Export {
	e := probes.Export{Section: cfg.Model, Terms: map[string]string{}, Read: cfg.ReadFile}
	for _, term := range cfg.Loss.Terms {
		e.Terms[term.Name] = term.Path
	}
	return e
}

// CompareExports returns the network and the terms of an experiment that compute something else than those that a training began
// with, at some of its rows. Initial weights and the exporter's version make no difference. The error is
// [ErrOtherNetwork] if the network has other parameters, or clearly other results.
func CompareExports(ctx context.Context, was, now *experiment.Config, rows *datasets.Dataset) ([]probes.Difference, error) {
	const maxRows = 16
	n := min(rows.N(), maxRows)
	at := probes.Examples{Dim: rows.Dim, X: subset.Evenly(rows, n), Labels: make([]float64, n), Classes: rows.Classes()}
	if rows.Context != nil {
		at.Contexts = subset.Evenly(rows.Context, n)
	}
	for i := 0; i < n && rows.Labels != nil; i++ {
		at.Labels[i] = float64(rows.Labels[i*rows.N()/n])
	}
	differences, err := probes.CompareExports(ctx, exportOf(was), exportOf(now), at)
	if err != nil && !errors.Is(err, ErrOtherNetwork) && ctx.Err() == nil {
		return []probes.Difference{{Part: "the model", How: "the two could not be compared: " + err.Error()}}, nil
	}
	return differences, err
}
