package sweep

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// brief are settings with which a training on [writeOnFile] takes a moment.
var brief = []string{"train.steps=2", "tempering.rungs=2", "tempering.chains=4", "evaluate={figures: false, samples: 16, scans: 2, measure: 0, projections: 2}"}

func wantRefusal(t *testing.T, file, dir, want string, sets ...string) {
	t.Helper()
	p, err := New(file, sets, PlanOptions{})
	if err == nil {
		err = p.Open(t.Context(), dir)
	}
	if err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("%v, want %q", err, want)
	}
}

// edit replaces the first occurrence of a text in a file.
func edit(t *testing.T, file, old, with string) {
	t.Helper()
	text, err := os.ReadFile(file)
	if err == nil {
		err = os.WriteFile(file, bytes.Replace(text, []byte(old), []byte(with), 1), 0o600)
	}
	if err != nil || !bytes.Contains(text, []byte(old)) {
		t.Fatalf("%s in %s: %v", old, file, err)
	}
}

func TestASweepKnowsItsRows(t *testing.T) {
	file, dir := writeOnFile(t, ""), t.TempDir()
	rows, moved := filepath.Join(filepath.Dir(file), "rows.csv"), filepath.Join(filepath.Dir(file), "moved.csv")
	sets, here := append([]string{"train.batch=8,16"}, brief...), Here(runs.Options{})
	_, err := open(t, file, dir, sets...).Run(t.Context(), Options{Train: func(ctx context.Context, job Job) error {
		if err := here(ctx, job); err != nil || job.Trial.Number == 1 {
			return err
		}
		edit(t, rows, "\n0,0\n", "\n0,1\n")
		return nil
	}})
	const otherRows = "the data are not those of the run"
	if err == nil || !strings.Contains(err.Error(), otherRows) {
		t.Errorf("%v after a change during the sweep", err)
	}
	wantRefusal(t, file, dir, otherRows, sets...)
	wantRefusal(t, file, dir, otherRows, append([]string{"train.batch=2,4"}, brief...)...)

	edit(t, rows, "\n0,1\n", "\n0.0,0.00\n")
	edit(t, file, "rows.csv", "moved.csv")
	if err := os.Rename(rows, moved); err != nil {
		t.Fatal(err)
	}
	if p := open(t, file, dir, sets...); len(p.Left(false)) > 0 {
		t.Errorf("the same rows in another file: %d runs are left", len(p.Left(false)))
	}

	edit(t, filepath.Join(dir, "02", runlog.RunInfoFile), "{", `{"changes": [{"key": "train.steps", "was": "2", "is": "9"}],`)
	wantRefusal(t, file, dir, "was resumed with other settings", sets...)
}

func TestTheBestExperimentRepeatsItsTrial(t *testing.T) {
	p := open(t, writeOnFile(t, ""), t.TempDir(), append([]string{"seed=1,2"}, brief...)...)
	r, err := p.Run(t.Context(), Options{Train: Here(runs.Options{Replicas: 2, Spawn: runs.SpawnGoroutine}), StopEarly: true, By: "loss"})
	if err != nil {
		t.Fatal(err)
	}
	cfg, err := recipes.Load(r.BestFile, nil)
	if err != nil {
		t.Fatal(err)
	}
	again, err := runs.Train(t.Context(), cfg, runs.Options{Out: filepath.Join(t.TempDir(), "again")})
	if err != nil {
		t.Fatal(err)
	}
	if info, err := runlog.ReadRunInfo(p.Folder(p.Trials[0])); err != nil || info.Digest != again.Digest {
		t.Errorf("%s, %v, want the digest %s", info.Digest, err, again.Digest)
	}
	if cfg.IsGiven("optimizer.lr") {
		t.Error("it states defaults, which then do not follow other steps")
	}
}
