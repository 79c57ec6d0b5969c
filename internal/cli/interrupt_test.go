package cli

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
)

// expiring is a context that is cancelled, as by Ctrl-C, after a number of calls of Err.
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

// After an interrupt during a measurement, the results so far are shown and written, and the exit code tells of the interrupt.
func TestInterruptWhileMeasuring(t *testing.T) {
	t.Setenv("KELVIN_NO_INSTALL", "1")
	dir := t.TempDir()
	ladder := strings.Fields("--energy double_well --dim 1 --rungs 3 --chains 16 --reference-std 2 --step-size 0.05 --scans 1000000 --backend go")
	for _, tc := range []struct {
		name   string
		args   []string
		stdout []string
		files  []string
	}{
		{"diagnose", []string{"tempering", "diagnose", "--adapt-scans", "2", "--out", dir + "/d"}, []string{"interrupted after ", "\nverdict: "}, []string{"d/tempering.json"}},
		{"diagnose, as JSON", []string{"tempering", "diagnose", "--adapt-scans", "2", "--out", dir + "/j", "-o", "json"}, []string{`"ended": "interrupted"`, `"verdict": "`}, []string{"j/tempering.json"}},
		{"tune", []string{"tempering", "tune", "--adapt-scans", "2"}, []string{"as it is:\n", "\nfinal "}, nil},
		{"sample", []string{"sample", "--burn", "2", "--gap", "1", "--samples", "1000000", "--out", dir + "/s.npz"}, []string{"interrupted after ", "\nverdict: "}, []string{"s.npz"}},
		{"sample, before the first", []string{"sample", "--burn", "2", "--gap", "1000", "--samples", "1000000", "--out", dir + "/none.npz"}, []string{"interrupted after ", "\nverdict: "}, nil},
	} {
		t.Run(tc.name, func(t *testing.T) {
			root := newRootCommand()
			var stdout, stderr bytes.Buffer
			root.SetOut(&stdout)
			root.SetErr(&stderr)
			root.SetArgs(append(tc.args, ladder...))
			err := root.ExecuteContext(&expiring{t.Context(), 100})
			if console.ExitCode(err) != console.ExitInterrupt || !strings.HasPrefix(err.Error(), "interrupted after ") {
				t.Errorf("error %v, exit code %d", err, console.ExitCode(err))
			}
			for _, want := range tc.stdout {
				if !strings.Contains(stdout.String(), want) {
					t.Errorf("want %q in\n%s", want, stdout.String())
				}
			}
			if strings.Contains(stdout.String(), "NaN") {
				t.Errorf("NaN in\n%s", stdout.String())
			}
			for _, name := range tc.files {
				if info, err := os.Stat(filepath.Join(dir, name)); err != nil || info.Size() == 0 {
					t.Errorf("%s: %v, want something in it", name, err)
				}
			}
		})
	}
	// While the ladder is adapting, there are no results yet.
	for _, args := range [][]string{{"tempering", "diagnose", "--adapt-scans", "1000000"}, {"tempering", "tune", "--adapt-scans", "1000000"}, {"sample", "--burn", "1000000", "--samples", "10", "--out", dir + "/none.npz"}} {
		want := "error: interrupted: nothing was written\n"
		if args[0] == "sample" {
			want = "before the first sample: --resume continues from " + dir + "/none.npz.checkpoint\n"
		}
		if _, stderr, code := execute(&expiring{t.Context(), 100}, append(args, ladder...)...); code != console.ExitInterrupt || !strings.HasSuffix(stderr, want) {
			t.Errorf("%s: exit code %d, %s", strings.Join(args, " "), code, stderr)
		}
	}
	if _, err := os.Stat(dir + "/none.npz"); err == nil {
		t.Error("none.npz: written without samples")
	}
}

// An evaluation that is interrupted while it measures log Z shows the figures that are known by then.
func TestInterruptWhileEvaluating(t *testing.T) {
	t.Setenv("KELVIN_NO_INSTALL", "1")
	dir := t.TempDir()
	var table strings.Builder
	for row := range 40 {
		for column := range 24 { // too many bits for a sum over all states
			if column > 0 {
				table.WriteByte(',')
			}
			table.WriteByte("01"[(row*row+column*row)%3%2])
		}
		table.WriteByte('\n')
	}
	file := filepath.Join(dir, "bits.yaml")
	for name, text := range map[string]string{filepath.Join(dir, "bits.csv"): table.String(), file: `
data: {dataset: csv, path: bits.csv, header: false, states: binary}
model: {kind: pairwise}
loss: {kind: persistent_cd}
tempering: {chains: 16}
train: {steps: 20, batch: 16}
evaluate: {samples: 16, scans: 2, measure: 0, figures: false}
backend: {kind: go}
`} {
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	run := filepath.Join(dir, "run")
	if _, stderr, code := execute(t.Context(), "train", file, "--out", run); code != 0 {
		t.Fatalf("exit code %d: %s", code, stderr)
	}
	experiment := filepath.Join(run, "experiment.yaml")
	text, err := os.ReadFile(experiment)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(experiment, bytes.Replace(text, []byte("measure: 0"), []byte("measure: 1000000"), 1), 0o600); err != nil {
		t.Fatal(err)
	}
	stdout, stderr, code := execute(&expiring{t.Context(), 1500}, "evaluate", "--run", run)
	if code != console.ExitInterrupt || !strings.Contains(stderr, "error: interrupted: the figures are those that were known by then") {
		t.Errorf("exit code %d, %s", code, stderr)
	}
	if !strings.Contains(stdout, "test NLL") || !strings.Contains(stdout, "verdict: ") {
		t.Errorf("want a likelihood and a verdict in\n%s", stdout)
	}
}
