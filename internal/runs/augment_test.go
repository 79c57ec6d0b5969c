package runs

import (
	"context"
	"errors"
	"path/filepath"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

func TestAugmentedTrainingRepeatsItsBits(t *testing.T) {
	text := `
data: {dataset: npz, path: ` + filepath.Join(testutil.Root(), "pkg", "datasets", "testdata", "grey-4x16.npz") + `, test_fraction: 0, resize: [2, 4], random_flip: horizontal, random_shift: 1}
model: {hidden: [4], base: none}
loss: {kind: persistent_cd}
tempering: {chains: 2, split: 2}
sampler: {steps: 1}
train: {steps: 4, batch: 4, frames: 0}
evaluate: {samples: 2, scans: 1, measure: 0, figures: false}
backend: {kind: KIND}
`
	digest := func(o Options, sets ...string) string {
		s, err := Train(t.Context(), parse(t, backend.Go, text, sets...), o)
		if err != nil {
			t.Fatal(err)
		}
		return s.Digest
	}
	fresh := func() Options { return options(filepath.Join(t.TempDir(), "run")) }
	want := digest(fresh())

	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	resumed := fresh()
	resumed.afterStep = interruptAt(2, cancel)
	if _, err := Train(ctx, parse(t, backend.Go, text), resumed); !errors.Is(err, ErrInterrupted) {
		t.Fatal(err)
	}
	resumed.afterStep, resumed.Resume = nil, true
	replicated := fresh()
	replicated.Replicas = 2
	for name, o := range map[string]Options{"resumed": resumed, "on two replicas": replicated} {
		if got := digest(o); got != want {
			t.Errorf("%s: digest %s, want %s", name, got, want)
		}
	}
	if digest(fresh(), "data.random_flip=none", "data.random_shift=0") == want {
		t.Error("the augmentation does not change the training")
	}
}
