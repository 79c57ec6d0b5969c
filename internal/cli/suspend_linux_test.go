package cli

import (
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// A suspension that outlasts the leases and train.max_time costs no replica and no time.
func TestASuspensionCountsForNothing(t *testing.T) {
	testlength.Slow(t)
	const suspension = replica.Lease + replica.Heartbeat
	dir := t.TempDir()
	file, out := filepath.Join(dir, "timed.yaml"), filepath.Join(dir, "run")
	must(t, os.WriteFile(file, []byte(`
data: {dataset: two_moons, samples: 200, test_samples: 0}
model: {kind: mlp, hidden: [8]}
sampler: {kind: mala, steps: 1, step_size: 0.01}
tempering: {rungs: 2, chains: 16, split: 2}
train: {max_time: 1.5, batch: 16, frames: 0, trajectory_bytes: 0, log_every: 5}
evaluate: {samples: 16, scans: 2, measure: 0, projections: 2, figures: false}
backend: {kind: go, threads: 1}
`), 0o644))
	p := startProgram(t, nil, "train", file, "--out", out, "--replicas", "2")
	p.until(t, "the first record", func() bool {
		records, _ := runlog.ReadMetrics(out) // there is no file at first
		return len(records) > 0
	})
	must(t, p.Process.Signal(syscall.SIGSTOP))
	time.Sleep(suspension) // This is the fault, and waits for nothing.
	must(t, p.Process.Signal(syscall.SIGCONT))
	if output := p.ends(t, 0); strings.Contains(output, "lost") {
		t.Errorf("a replica was lost\n%s", output)
	}
	records, err := runlog.ReadMetrics(out)
	must(t, err)
	before := 0.0
	for _, rec := range records {
		worked, timed := rec.Number(progress.WorkedKey)
		if !timed || worked-before >= suspension.Seconds() {
			t.Fatalf("step %d: %g seconds of work after %g, want a record without the suspension", rec.Step, worked, before)
		}
		before = worked
	}
}
