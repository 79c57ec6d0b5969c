package runs

import (
	"context"
	"errors"
	"math"
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
)

// loadShortPhases returns an experiment whose recipe has a first phase of 40 steps, and a second one of 80.
func loadShortPhases(t *testing.T, rows []float64, dim int) *experiment.Config {
	cfg := loadOnRows(t, rows, dim, "train={frames: 0, batch: 96, steps: 120, all_steps: false}", "model.hidden=[24]", "tempering.split=3", "evaluate.every=20",
		"evaluate.check_scans=8", "optimizer.lr={kind: trapezoid, start: 0.02, milestones: [40], gamma: 0.6, warmup_steps: 2, hold: 0}")
	recipe := cfg.Recipe()
	recipe.SecondPhase = 40
	cfg.SetRecipe(recipe)
	return cfg
}

func TestRowsOfAGaussianGetNoSecondPhase(t *testing.T) {
	const dim = 4
	s, err := Train(t.Context(), loadShortPhases(t, rng.New(1, rng.Sample, 0, 0).Normals(3000*dim), dim), options(t.TempDir()))
	if err != nil {
		t.Fatal(err)
	}
	if s.Steps != 40 {
		t.Errorf("%d steps, want the 40 of the first phase", s.Steps)
	}
}

// The small mixture has too few components for five curved pairs of columns.
func TestASecondPhaseHasTheSameBitsOnReplicasAndAfterAResume(t *testing.T) {
	testlength.Slow(t)
	const dim = 10
	rows := rng.New(1, rng.Sample, 0, 0).Normals(8000 * dim)
	for pair := range slices.Chunk(rows, 2) {
		pair[1] = 0.2*pair[1] + math.Cos(1.5*pair[0])
	}
	cfg := loadShortPhases(t, rows, dim)
	want, err := Train(t.Context(), cfg.Clone(), options(t.TempDir()))
	if err != nil {
		t.Fatal(err)
	}
	if want.Steps != 120 || *want.Evaluation.Kept != 120 {
		t.Fatalf("%d steps with the weights of step %d, want the end of the second phase", want.Steps, *want.Evaluation.Kept)
	}

	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	o := options(t.TempDir())
	o.Replicas, o.StartOrResume = 3, true
	interrupted := o
	interrupted.afterStep = interruptAt(70, cancel)
	if _, err := Train(ctx, cfg.Clone(), interrupted); !errors.Is(err, ErrInterrupted) {
		t.Fatalf("%v, want an interruption", err)
	}
	got, err := Train(t.Context(), cfg.Clone(), o)
	if err != nil {
		t.Fatal(err)
	}
	if got.Digest != want.Digest {
		t.Errorf("digest %.12s on three replicas with a resume, want %.12s", got.Digest, want.Digest)
	}
}
