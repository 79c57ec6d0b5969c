package model_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

func write(t *testing.T, path, text string) {
	t.Helper()
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
}

// Earlier versions left out records of nulls. A model that was trained in this way still finds its rows.
func TestARunKeepsTheRowsThatAnEarlierVersionRead(t *testing.T) {
	t.Parallel()
	dir, text := t.TempDir(), ""
	for i := range 40 {
		text += fmt.Sprintf(`{"x": %.4g, "y": %.4g}`+"\n", math.Sin(float64(i)), math.Cos(3*float64(i)))
	}
	file := filepath.Join(dir, "points.jsonl")
	write(t, file, text)
	cfg := modeltest.ParseOnFiles(t, dir, "{dataset: jsonl, path: points.jsonl}", "model: {kind: mlp, hidden: [4]}")
	trained, err := model.Build(cfg, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	facts, err := trained.Facts()
	if err != nil {
		t.Fatal(err)
	}
	write(t, file, `{"x": null, "y": null}`+"\n"+text)
	if d, err := datasets.Whole(cfg.Data, 0, dir); err != nil || !strings.Contains(fmt.Sprint(d.Notes), "1 row of 41 left out") {
		t.Errorf("%v, want a note about the record of nulls", err)
	}
	cfg.Data.Missing = "refuse"
	p, err := model.BuildFrom(cfg, model.Own{}, facts, true)
	if err != nil || p.Missing != nil || p.Changed != "" || p.RowsSeen() != facts.Data.Checksum || !strings.Contains(p.RowsNote(), "as the earlier version") {
		t.Errorf("%v: %q, want the rows of the training and a note", err, p.RowsNote())
	}
}

// Earlier versions took a title with a comma for the names.
func TestARunKeepsTheNamesThatAnEarlierVersionGuessed(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	write(t, filepath.Join(dir, "t.csv"), "Weather, Ohio\n\ntemp,rain\n"+strings.Join(modeltest.NormalLines(1, 40, 2), ""))
	cfg := modeltest.ParseOnFiles(t, dir, "{dataset: csv, path: t.csv}", "model: {kind: mlp, hidden: [4]}")
	if _, err := model.Build(cfg, nil, nil); err == nil || !strings.Contains(err.Error(), "data.skip: 2") {
		t.Errorf("%v, want a new run refused", err)
	}
	earlier := cfg.Clone()
	earlier.Data.EarlierGuesses = true
	trained, err := model.Build(earlier, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	facts, err := trained.Facts()
	if err != nil {
		t.Fatal(err)
	}
	p, err := model.BuildFrom(cfg, model.Own{}, facts, true)
	if err != nil || p.Missing != nil || p.Changed != "" || p.RowsSeen() != facts.Data.Checksum || !strings.Contains(p.RowsNote(), "are guessed") {
		t.Errorf("%v, want the rows of the training and a note", err)
	}
}

func TestWhatAPatientHasOnceMakesNoRulesAndNoPointMasses(t *testing.T) {
	t.Parallel()
	dir, text := t.TempDir(), "patient,age,height,pulse\n"
	own, pulses := modeltest.NormalLines(1, 60, 2), modeltest.NormalLines(2, 60*8, 1)
	for i, pulse := range pulses {
		text += fmt.Sprintf("%d,%s,%s", i%60, strings.TrimSpace(own[i%60]), pulse)
	}
	write(t, filepath.Join(dir, "t.csv"), text)
	m, err := model.Build(modeltest.ParseOnFiles(t, dir, "{dataset: csv, path: t.csv}", "model: {hidden: [4], components: 2}"), nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	if age := m.Table().Transform().Numbers[1]; m.Config.Data.Subject != "patient" || m.Table().Rules() != nil || age.Masses != nil {
		t.Errorf("the subject %q, the rules %q and %d point masses, want patient and neither", m.Config.Data.Subject, m.Table().Rules().Texts(), len(age.Masses))
	}
}

func TestABatchWhoseActivationsDoNotFitIsRefused(t *testing.T) {
	t.Parallel()
	const rows, hidden = 1_000_000, 1024
	m, err := model.Build(modeltest.ParseOnFiles(t, t.TempDir(), "{dataset: two_moons, samples: 100, test_samples: 10}",
		fmt.Sprintf("model: {kind: mlp, hidden: [%d], base: gaussian}", hidden), fmt.Sprint("train.batch=", rows), "tempering.chains=16", "backend.kind=go"), nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	if err := m.CheckMemory(4 * rows * hidden / 2); err == nil || !strings.HasPrefix(err.Error(), "train.batch: ") {
		t.Errorf("%v, want the key of the batch", err)
	}
	if err := m.CheckMemory(4 * rows * hidden * 4); err != nil {
		t.Error(err)
	}
}

func TestCopiesDoNotChangeTheMixture(t *testing.T) {
	t.Parallel()
	lines := modeltest.NormalLines(1, 150, 4)
	meanOf := func(times int) (components int, mean float64) {
		dir := t.TempDir()
		write(t, filepath.Join(dir, "t.csv"), strings.Join(slices.Repeat(lines, times), ""))
		m, err := model.Build(modeltest.ParseOnFiles(t, dir, "{dataset: csv, path: t.csv}", "model: {kind: mlp, hidden: [4], base: mixture, components: 16}"), nil, nil)
		if err != nil {
			t.Fatal(err)
		}
		return len(m.Mixture.Weights), stat.Mean(slices.Concat(m.Mixture.Means...), nil)
	}
	components, mean := meanOf(1)
	if got, gotMean := meanOf(8); got != components || gotMean-mean > 1e-3 || mean-gotMean > 1e-3 {
		t.Errorf("%d components around %g, want %d around %g as without the copies", got, gotMean, components, mean)
	}
}

func TestCopiesMakeNoRules(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	write(t, filepath.Join(dir, "t.csv"), strings.Join(slices.Repeat(modeltest.NormalLines(1, 100, 2), 8), ""))
	m, err := model.Build(modeltest.ParseOnFiles(t, dir, "{dataset: csv, path: t.csv}", "model: {kind: mlp, hidden: [4], base: mixture, components: 2, transform: auto, rules: [auto]}"), nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	if set := m.Table().Rules(); set != nil && len(set.Rules) > 0 {
		t.Errorf("rules %v among independent columns", set.Rules)
	}
}

// On a grid of 600 × 600 values, one pair among 100 rows is just about what chance explains.
func TestARarePairOfEqualRowsWithholdsNothing(t *testing.T) {
	t.Parallel()
	for seed := range uint64(20) {
		dir, r, lines := t.TempDir(), rand.New(rand.NewPCG(seed, 0)), []string{"a,b\n"}
		for range 100 {
			lines = append(lines, fmt.Sprintf("%d,%d\n", r.IntN(600), r.IntN(600)))
		}
		write(t, filepath.Join(dir, "t.csv"), strings.Join(append(lines, lines[1+r.IntN(100)]), ""))
		m, err := model.Build(modeltest.ParseOnFiles(t, dir, "{dataset: csv, path: t.csv, standardise: true}", "model: {kind: mlp, hidden: [4], base: gaussian}"), nil, nil)
		if err != nil {
			t.Fatal(err)
		}
		if notes := m.Leakage(); notes != nil {
			t.Errorf("seed %d: %v, want no note under the defaults", seed, notes)
		}
	}
}

func TestTestRowsThatAreTrainingRowsAreReported(t *testing.T) {
	t.Parallel()
	dir, table := t.TempDir(), modeltest.Customers("basic plus pro", "age", "income", "plan")
	_, rows, _ := strings.Cut(table, "\n")
	write(t, filepath.Join(dir, "once.csv"), table)
	write(t, filepath.Join(dir, "twice.csv"), table+rows)
	for keys, want := range map[string]string{
		"path: once.csv":                      "",
		"path: twice.csv":                     "",
		"path: twice.csv, copies: apart":      "",
		"path: twice.csv, seed: 0":            " of 24 test rows are training rows too",
		"path: once.csv, test_path: once.csv": "all test rows are training rows too",
	} {
		cfg := modeltest.ParseOnFiles(t, dir, "{dataset: csv, categories: [plan], standardise: true, "+keys+"}", "model: {kind: mlp, hidden: [4], base: gaussian}")
		if cfg.Data.Seed != nil { // as a run of an earlier version
			cfg.Data.Copies = ""
		}
		m, err := model.Build(cfg, nil, nil)
		if err != nil {
			t.Fatal(err)
		}
		got := ""
		for _, note := range m.Leakage() {
			if note.Code == model.CodeLeakage && note.Level == advice.Warn {
				got = note.String()
			}
		}
		if !strings.Contains(got, want) || (got == "") != (want == "") {
			t.Errorf("%s: %q, want %q", keys, got, want)
		}
	}
}
