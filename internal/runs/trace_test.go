package runs

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/recipes"
)

// A trace is JSON with a process for each replica, whose spans are nested as Perfetto needs them.
func TestATraceShowsWhatReplicasComputeSendAndWaitFor(t *testing.T) {
	const steps = 6
	cfg, err := recipes.Parse("x.yaml", []byte(`{data: {dataset: two_moons, samples: 200, test_samples: 20}, model: {hidden: [4]}, backend: {kind: go},
		tempering: {rungs: 2, chains: 4, split: 2}, train: {steps: 6, batch: 8, frames: 0}, evaluate: {samples: 16, scans: 2, measure: 4}}`), nil)
	if err != nil {
		t.Fatal(err)
	}
	opts := options(filepath.Join(t.TempDir(), "run"))
	opts.Replicas, opts.Trace = 2, filepath.Join(t.TempDir(), "missing", "trace.json")
	if _, err := Train(t.Context(), cfg, opts); err == nil || !strings.Contains(err.Error(), opts.Trace) {
		t.Fatalf("error %v, want one that names %s", err, opts.Trace)
	}
	opts.Trace = filepath.Join(t.TempDir(), "trace.json")
	if _, err := Train(t.Context(), cfg, opts); err != nil {
		t.Fatal(err)
	}
	text, err := os.ReadFile(opts.Trace)
	if err != nil {
		t.Fatal(err)
	}
	type event struct {
		Name, Ph string
		Pid, Tid int
		Ts, Dur  int64
		Args     map[string]any
	}
	var events []event
	if err := json.Unmarshal(text, &events); err != nil {
		t.Fatal(err)
	}
	names, counts := map[int]any{}, map[[2]any]int{}
	for i, e := range events {
		if e.Name == "process_name" {
			names[e.Pid] = e.Args["name"]
		}
		counts[[2]any{names[e.Pid], e.Name}]++
		for _, other := range events[:i] { // spans are written when they end
			if other.Pid == e.Pid && other.Tid == e.Tid && other.Ts < e.Ts && e.Ts < other.Ts+other.Dur && other.Ts+other.Dur < e.Ts+e.Dur {
				t.Errorf("%+v overlaps %+v", e, other)
			}
		}
	}
	for replica, spans := range map[string][]string{
		"replica 0": {"batch", "gradient", "wait for part of a gradient", "optimizer", "send parameters"},
		"replica 1": {"batch", "gradient", "send part of a gradient", "wait for parameters"},
	} {
		for _, span := range spans {
			if got := counts[[2]any{replica, span}]; got != steps {
				t.Errorf("%s: %d spans %q, want one in each of %d steps", replica, got, span, steps)
			}
		}
	}
}
