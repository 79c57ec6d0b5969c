package sweep

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
)

// writeOnFile returns an experiment on a file of 200 rows, with more keys of its section data.
func writeOnFile(t *testing.T, keys string) string {
	t.Helper()
	file := write(t, "name: rows\nseed: 3\ndata: {path: rows.csv"+keys+"}\nmodel: {kind: mlp, hidden: [4], base: gaussian}\ntrain: {steps: 20}\nbackend: go\n")
	rows := "a,b\n"
	for i := range 200 {
		rows += fmt.Sprintf("%g,%g\n", float64(i*37%101)/50, float64(i*53%103)/50)
	}
	if err := os.WriteFile(filepath.Join(filepath.Dir(file), "rows.csv"), []byte(rows), 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}

// countSplits returns the number of different splits among the trials, and whether all have validation rows.
func countSplits(t *testing.T, p *Plan) (n int, validated bool) {
	t.Helper()
	checksums, validated := map[string]bool{}, true
	for _, trial := range p.Trials {
		m, err := model.Build(trial.Config.Clone(), nil, nil)
		if err != nil {
			t.Fatal(err)
		}
		checksums[m.RowsSeen()], validated = true, validated && m.Data.Validation != nil
	}
	return len(checksums), validated
}

func TestAllRunsShareTheirSplit(t *testing.T) {
	p := open(t, writeOnFile(t, ""), t.TempDir(), "loss.kind=parallel_tempering_cd,score_matching", "train.patience=0,3", "seed=1,2")
	if n, validated := countSplits(t, p); n != 1 || !validated || p.LacksValidationRows() {
		t.Errorf("%d splits, with validation rows: %t", n, validated)
	}
	if n, _ := countSplits(t, open(t, writeOnFile(t, ""), t.TempDir(), "data.seed=1,2")); n != 2 {
		t.Errorf("%d splits for two seeds of the data", n)
	}
	if !open(t, writeOnFile(t, ", validation_fraction: 0"), t.TempDir(), "seed=1,2").LacksValidationRows() {
		t.Error("the test rows would choose")
	}
}

// The best single run is of the worse setting.
func TestSeedsAreRepetitions(t *testing.T) {
	m := &made{quality: func(c *experiment.Config) float64 {
		return map[int][]float64{8: {1, 5, 6}, 16: {2, 3, 4}}[c.Train.Batch][c.Seed-4]
	}}
	r, err := open(t, write(t, moons), t.TempDir(), "train.batch=8,16", "seed=4,5,6").Run(t.Context(), Options{Train: m.train})
	if err != nil {
		t.Fatal(err)
	}
	if best, _ := r.Best(); len(r.Settings) != 2 || best.Name != "train.batch=16" || best.Figures[r.By.Key] != 3 || !r.Lead.WithinError {
		t.Errorf("the best of %d is %+v, by %+v", len(r.Settings), best, r.Lead)
	}
	if text, err := os.ReadFile(r.BestFile); err != nil || !strings.Contains(string(text), "\nseed: 4\n") || !strings.Contains(string(text), "  seed: 3\n") {
		t.Errorf("%v, want the first seed, and that of the file for the data, in:\n%s", err, text)
	}
}

func TestRandomSettingsGetAllSeeds(t *testing.T) {
	for _, o := range []PlanOptions{{Samples: 2}, {Search: true}} {
		p, err := New(write(t, moons), []string{"seed=1,2,3", "optimizer.lr=0.001..0.1"}, o)
		if err != nil {
			t.Fatal(err)
		}
		seeds := map[string]string{}
		for _, trial := range p.Trials {
			seeds[trial.Value("optimizer.lr")] += trial.Value("seed")
		}
		if len(seeds) != max(1, o.Samples) || seeds[p.Trials[0].Value("optimizer.lr")] != "123" || len(p.Trials) != 3*len(seeds) {
			t.Errorf("%+v: seeds by setting: %v", o, seeds)
		}
	}
}

// Earlier versions stored no split, and gave each seed its own. Settings with the same seeds are still comparable.
func TestASweepWithoutAStoredSplitGoesOn(t *testing.T) {
	file, dir, sets := write(t, moons), t.TempDir(), []string{"train.batch=8,16", "seed=1,2"}
	if err := open(t, file, dir, sets...).write(); err != nil {
		t.Fatal(err)
	}
	text, err := json.Marshal(map[string]any{"trials": []Trial{{Number: 1, Set: []string{"train.batch=16", "seed=2"}, State: Waiting}}})
	if err == nil {
		err = os.WriteFile(filepath.Join(dir, bookFile), text, 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	p := open(t, file, dir, sets...)
	if p.Trials[3].Number != 1 || slices.ContainsFunc(p.Trials, func(t *Trial) bool { return t.Config.Data.Seed != nil }) {
		t.Errorf("the trials have changed: %+v", p.Trials[3])
	}
	m := &made{quality: func(c *experiment.Config) float64 { return float64(c.Train.Batch) }}
	if r, err := p.Run(t.Context(), Options{Train: m.train}); err != nil || r.Settings[1].Rank != 2 || r.Settings[0].Name != "train.batch=8" {
		t.Errorf("%+v, %v", r, err)
	}
}
