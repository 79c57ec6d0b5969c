package evaluation

import (
	"context"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/pkg/experiment"
)

// small is an experiment that trains quickly. With few test rows the quadrature is short.
const small = `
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

// smallField is the same for a conditional field, whose labels are the blades of the data.
const smallField = `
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

// twoModesIn3D is an energy whose log Z is known at all its parameters, in a dimension without quadrature.
const twoModesIn3D = `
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

func parse(t *testing.T, kind, text string, sets ...string) *experiment.Config {
	t.Helper()
	c, err := experiment.Parse(filepath.Join(t.TempDir(), "test.yaml"), []byte(strings.ReplaceAll(text, "KIND", kind)), sets)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// expiring is a context that is cancelled after a number of calls of Err.
type expiring struct {
	context.Context
	left int
}

func (c *expiring) Err() error {
	if c.left--; c.left < 0 {
		return context.Canceled
	}
	return nil
}
