package runs

import (
	"context"
	"errors"
	"path/filepath"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

const timedRun = `
data: {dataset: two_moons, samples: 200, test_samples: 0}
model: {kind: mlp, hidden: [4]}
sampler: {steps: 1}
tempering: {rungs: 2, chains: 8, split: 2}
train: {max_time: 40, batch: 8, log_every: 1, frames: 0}
evaluate: {samples: 16, scans: 2, measure: 0, projections: 2, figures: false}
backend: {kind: go, threads: 1}
`

func TestATimedRunIsRepeatedByItsStoredExperiment(t *testing.T) {
	t.Parallel()
	for _, replicas := range []int{1, 2} {
		dir := filepath.Join(t.TempDir(), "run")
		clock := time.Unix(0, 0)
		page := dashboard.NewLive()
		checkLength := func(want int) {
			t.Helper()
			if shown, err := page.Runs(t.Context()); err != nil || len(shown) != 1 || shown[0].Steps != want {
				t.Errorf("%d replicas: the dashboard has %+v and %v, want a length of %d", replicas, shown, err, want)
			}
		}
		trainUntil := func(interruption int, sets ...string) *Summary {
			t.Helper()
			cfg, err := recipes.Parse("timed.yaml", []byte(timedRun), sets)
			if err != nil {
				t.Fatal(err)
			}
			ctx, interrupt := context.WithCancel(t.Context())
			defer interrupt()
			opts := Options{Out: dir, StartOrResume: true, Replicas: replicas, Page: page, now: func() time.Time { return clock }}
			opts.afterStep = func(step int) {
				clock = clock.Add(time.Second)
				if step == interruption {
					clock = clock.Add(time.Hour)
					interrupt()
				}
			}
			summary, err := Train(ctx, cfg, opts)
			if err != nil && !errors.Is(err, ErrInterrupted) {
				t.Fatal(err)
			}
			return summary
		}
		trainUntil(15)
		checkLength(0)
		trainUntil(35)
		checkLength(41)
		timed := trainUntil(-1)
		records, err := runlog.ReadMetrics(dir)
		if err != nil {
			t.Fatal(err)
		}
		first, _ := records[0].Number("learning_rate")
		last, _ := records[len(records)-1].Number("learning_rate")
		if timed.Steps != 41 || last > first/10 {
			t.Errorf("%d replicas: %d steps and rates from %g to %g, want 40 after the first, and a decayed rate", replicas, timed.Steps, first, last)
		}
		stored, err := LoadExperiment(dir)
		if err != nil {
			t.Fatal(err)
		}
		again, err := Train(t.Context(), stored, Options{Out: dir + "-again"})
		if err != nil || again.Digest != timed.Digest {
			t.Errorf("%d replicas: the stored experiment gives %+v and %v, want the digest %s", replicas, again, err, timed.Digest)
		}
		if longer := trainUntil(-1, "train.max_time=1m"); longer.Steps != 61 {
			t.Errorf("%d replicas: %d steps in a minute, want 61", replicas, longer.Steps)
		}
		if counted := trainUntil(-1, "train.max_time=0", "train.steps=70"); counted.Steps != 70 {
			t.Errorf("%d replicas: %d steps without the limit, want 70", replicas, counted.Steps)
		}
	}
}
