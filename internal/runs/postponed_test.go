package runs

import (
	"context"
	"errors"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
)

// stopsEarly has so low a rate that no check is better than the first, so it ends at step 4.
const stopsEarly = `
data: {dataset: two_moons, samples: 64, test_samples: 16}
model: {kind: mlp, hidden: [2], waves: 0}
tempering: {rungs: 2, chains: 4}
optimizer: {lr: 0.0000001}
train: {steps: 6, batch: 8, frames: 0, patience: 2, keep_latest: true}
evaluate: {every: 2, samples: 8, scans: 2, measure: 0, figures: false}
backend: {kind: KIND}
`

func trainOrFail(t *testing.T, cfg *experiment.Config, o Options) *Summary {
	t.Helper()
	s, err := Train(t.Context(), cfg, o)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestAnInterruptedCheckIsRepeated(t *testing.T) {
	want := trainOrFail(t, parse(t, "go", stopsEarly), options(filepath.Join(t.TempDir(), "run")))
	o := options(filepath.Join(t.TempDir(), "run"))
	for _, step := range []int{2, 4} { // The second check ends the training.
		ctx, cancel := context.WithCancel(t.Context())
		o.afterStep = interruptAt(step, cancel)
		if _, err := Train(ctx, parse(t, "go", stopsEarly), o); !errors.Is(err, ErrInterrupted) {
			t.Fatalf("step %d: %v, want an interruption", step, err)
		}
		o.Resume = true
	}
	got := trainOrFail(t, parse(t, "go", stopsEarly), o)
	if got.Steps != 4 || got.Digest != want.Digest || metrics(t, got.Dir) != metrics(t, want.Dir) {
		t.Errorf("%d steps with the metrics\n%s\nwant the undisturbed run of 4 steps with\n%s", got.Steps, metrics(t, got.Dir), metrics(t, want.Dir))
	}
	if !slices.Equal(read(t, got.Dir, paramsFile), read(t, want.Dir, paramsFile)) || (folder{dir: got.Dir}).has(postponedFile) {
		t.Errorf("other weights are kept, or %s is left", postponedFile)
	}
}

func TestMoreStepsAfterAnEarlyStopAreNotIgnoredInSilence(t *testing.T) {
	o := options(filepath.Join(t.TempDir(), "run"))
	trainOrFail(t, parse(t, "go", stopsEarly), o)
	o.Resume = true
	s := trainOrFail(t, parse(t, "go", stopsEarly, "train.steps=8"), o)
	if notes := strings.Join(s.Evaluation.Notes, "\n"); s.Steps != 4 || !strings.Contains(notes, "train.patience=0") {
		t.Errorf("%d steps and the notes %q, want 4 and the way to train on", s.Steps, notes)
	}
	if s = trainOrFail(t, parse(t, "go", stopsEarly, "train.steps=8", "train.patience=0"), o); s.Steps != 8 {
		t.Errorf("%d steps after that advice, want 8", s.Steps)
	}
}
