// Package modeltest has small experiments and helpers for the tests of models, their evaluation and their reports.
package modeltest

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// Small is an experiment that trains quickly. With few test rows the quadrature is short.
const Small = `
name: small
seed: 3
data: {dataset: two_moons, samples: 300, noise: 0.1, test_samples: 0}
model: {kind: mlp, hidden: [8]}
sampler: {kind: mala, steps: 2, step_size: 0.01}
tempering: {rungs: 3, chains: 16}
optimizer: {kind: adam, lr: 0.01}
train: {steps: 30, batch: 16, cut_every: 0, log_every: 5, frames: 3}
evaluate: {samples: 64, scans: 4, measure: 6, projections: 8}
backend: {kind: KIND}
`

// SmallField is the same for a conditional field, whose labels are the blades of the data.
const SmallField = `
name: small-field
seed: 3
data: {dataset: pinwheel, samples: 300, test_samples: 0}
model: {kind: time_mlp, hidden_dim: 8, depth: 1, time_frequencies: 8, num_classes: 5}
loss: {kind: flow_matching, coupling: {kind: exact_ot, within_classes: true}, label_dropout: 0.2}
sampler: {kind: flow, integrator: heun, steps: 5, guidance_scale: 1.5}
optimizer: {kind: adam, lr: 0.01, ema: 0.9}
train: {steps: 30, batch: 16, cut_every: 0, log_every: 5}
evaluate: {samples: 64, projections: 8}
backend: {kind: KIND}
`

// TwoModesIn3D is an energy whose log Z is known at all its parameters, in a dimension without quadrature.
const TwoModesIn3D = `
name: modes-3d
seed: 5
data: {dataset: mixture, samples: 600, means: [[-3, 0, 0], [3, 0, 0]], weights: [0.3, 0.7], std: 1, test_samples: 400}
model: {kind: mixture, means: [[-2, 0, 0], [2, 0, 0]], logits: [0]}
sampler: {kind: mala, steps: 4, step_size: 0.5}
tempering: {rungs: 5, chains: 64}
optimizer: {kind: adam, lr: 0.02}
train: {steps: 30, batch: 64, cut_every: 0, log_every: 10, frames: 0}
evaluate: {samples: 64, scans: 60, measure: 200, every: 10, projections: 8}
backend: {kind: KIND}
`

// ShortRunIn3D begins with E = ½‖x‖² up to a constant, so a step multiplies a state by 0.9.
const ShortRunIn3D = `
data: {dataset: mixture, samples: 200, means: [[0, 0, 0]], test_samples: 100}
model: {kind: mixture, means: [[0, 0, 0], [0, 0, 0]], logits: [0]}
loss: {kind: persistent_cd}
sampler: {kind: langevin, steps: 2, step_size: 0.1, noise_std: 0}
tempering: {chains: 32}
buffer: {size: 64, init: uniform, range: [1, 3]}
train: {steps: 8, batch: 8}
evaluate: {samples: 1000, projections: 2}
backend: {kind: KIND}
`

// Parse reads one of the experiments above, with kind as its backend and with overrides.
func Parse(t *testing.T, kind, text string, sets ...string) *experiment.Config {
	t.Helper()
	c, err := recipes.Parse(filepath.Join(t.TempDir(), "test.yaml"), []byte(strings.ReplaceAll(text, "KIND", kind)), sets)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// Build returns the model of an experiment on the Go backend.
func Build(t *testing.T, text string, sets ...string) *model.Model {
	t.Helper()
	m, err := model.Build(Parse(t, backend.Go, text, sets...), nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	return m
}

// Start opens the learner of a model before its first step.
func Start(t *testing.T, m *model.Model) (*backend.Backend, engine.Learner) {
	t.Helper()
	b, l, err := m.Open(t.Context(), backend.Options{NoInstall: true})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		l.Close()
		b.Close()
	})
	if err := l.Start(); err != nil {
		t.Fatal(err)
	}
	return b, l
}

// StartSmall returns the trainer of the experiment Small on the Go backend, before its first step.
func StartSmall(t *testing.T, sets ...string) (*model.Model, *backend.Backend, *engine.Trainer) {
	t.Helper()
	m := Build(t, Small, sets...)
	b, l := Start(t, m)
	return m, b, l.(*engine.Trainer)
}

// WriteWords writes a table of random words of up to four values in each of n columns.
func WriteWords(t *testing.T, n, values int) string {
	t.Helper()
	var text strings.Builder
	for i := range n {
		fmt.Fprintf(&text, "c%d%s", i, map[bool]string{true: "\n", false: ","}[i == n-1])
	}
	for row := range 60 {
		for i := range n {
			fmt.Fprintf(&text, "%d%s", (row*row+i*row+row/(i+1))%values, map[bool]string{true: "\n", false: ","}[i == n-1])
		}
	}
	path := filepath.Join(t.TempDir(), "words.csv")
	if err := os.WriteFile(path, []byte(text.String()), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}
