package runs

import (
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

func TestSyncGroupsHaveOneDigestOnAnyReplicasAndAfterAResume(t *testing.T) {
	testlength.Heavy(t)
	rows, _ := newCoordinates(4, 1, 0).drawRows(800, 1)
	lagging := []string{"tempering.split=2", "optimizer.lr=0.1", "sampler.kind=mala", "optimizer.min_drift_ess=0.9999", "evaluate.every=10"}
	for name, sets := range map[string][]string{
		"extra scans":             lagging,
		"extra scans in bfloat16": slices.Concat(lagging, []string{"averaging.format=bf16"}),
		"a delay":                 {"loss.kind=persistent_cd", "tempering.split=2", "averaging.format=bf16", "averaging.delay=true"},
		"slices of bytes":         {"loss.kind=denoising_score_matching", "model.hidden=[260, 260]", "averaging.format=int8", "averaging.delay=true"},
	} {
		t.Run(name, func(t *testing.T) {
			common := []string{"model.hidden=[24]", "train.steps=30", "train.batch=8", "train.log_every=5", "averaging={groups: 2, outer: sync}"}
			cfg := loadOnRows(t, rows, 4, append(common, sets...)...)
			maxScans := 0.0
			train := func(dir string, replicas, stop int) string {
				o := options(dir)
				o.Replicas = replicas
				o.Resume = replicas == 3
				o.Stop = func(r runlog.Record) bool {
					scans, _ := r.Number("scans")
					maxScans = max(maxScans, scans)
					return r.Step == stop
				}
				s, err := Train(t.Context(), cfg, o)
				if err != nil {
					t.Fatal(err)
				}
				return s.Digest
			}
			dir := t.TempDir()
			want, halfway := train(t.TempDir(), 1, -1), train(dir, 4, 20)
			if got := train(dir, 3, -1); got != want || halfway == want {
				t.Errorf("digest %.12s after %.12s, want %.12s only at the end", got, halfway, want)
			}
			if slices.Contains(sets, lagging[1]) && (maxScans <= 1 || cfg.Optimizer.Kind != "soap") {
				t.Errorf("%g scans under %s, want extra ones under soap", maxScans, cfg.Optimizer.Kind)
			}
		})
	}
}

func TestOnlyNewSyncRunsRoundTheirGradients(t *testing.T) {
	digest := func(format string, isEarlier bool) string {
		cfg := parse(t, "go", briefTraining+"data: {dataset: two_moons}\n", "averaging={groups: 2, outer: sync, format: "+format+"}")
		cfg.Averaging.RoundGradients = cfg.Averaging.RoundGradients && !isEarlier
		stored, err := experiment.Marshal(cfg)
		if err != nil {
			t.Fatal(err)
		}
		s, err := Train(t.Context(), parse(t, "go", string(stored)), options(t.TempDir()))
		if err != nil {
			t.Fatal(err)
		}
		return s.Digest
	}
	if exact, earlier, rounded := digest("fp32", false), digest("bf16", true), digest("bf16", false); earlier != exact || rounded == exact {
		t.Errorf("digests %.12s of a stored run and %.12s of a new one, want only the first to be %.12s", earlier, rounded, exact)
	}
}
