package runs

import (
	"context"
	"errors"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// With the default base and reference, and with fewer ladders than rows.
func TestConditionalRunsAreTheSameOnReplicas(t *testing.T) {
	testlength.Heavy(t)
	const last = 30 // a step with a record, at which replicas stop
	text := modeltest.LineExperiment(t, 150) + "model: {hidden: [8], components: 2}\ntrain: {steps: 40, batch: 16}\n"
	digest := func(t *testing.T, sets []string, replicas int, stops ...int) string {
		dir := filepath.Join(t.TempDir(), "run")
		for i, at := range stops {
			ctx, cancel := context.WithCancel(t.Context())
			opts := options(dir)
			opts.Replicas, opts.Resume = replicas, i > 0
			opts.afterStep = func(step int) {
				if step == at {
					cancel()
				}
			}
			_, err := Train(ctx, modeltest.Parse(t, backend.Go, text, sets...), opts)
			cancel()
			if !errors.Is(err, ErrInterrupted) {
				t.Fatalf("error %v, want an interruption", err)
			}
		}
		info, err := runlog.ReadRunInfo(dir)
		if err != nil {
			t.Fatal(err)
		}
		if info.Steps != last {
			t.Fatalf("%d steps, want %d", info.Steps, last)
		}
		return info.Digest
	}
	for _, sets := range []string{
		"tempering.split=4", "tempering.placement=rung tempering.split=2 buffer.size=40", "averaging.groups=2 averaging.every=4 tempering.split=2",
		"loss.kind=persistent_cd tempering.split=4", "loss.kind=contrastive_divergence tempering.split=4", "loss.kind=score_matching train.split=4",
	} {
		t.Run(sets, func(t *testing.T) {
			if one, four := digest(t, strings.Fields(sets), 0, last), digest(t, strings.Fields(sets), 4, 13, last); one != four {
				t.Errorf("digest %.12s in one process, %.12s on four replicas after an interruption", one, four)
			}
		})
	}
}
