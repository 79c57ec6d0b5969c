package runs

import (
	"fmt"
	"math"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/evaluation"
)

// The numbers of the classes stay the same if one is renamed.
func TestARenamedClassIsNoticed(t *testing.T) {
	t.Parallel()
	dir, text := t.TempDir(), "x,y,z,kind\n"
	for i := range 40 {
		text += fmt.Sprintf("%.4g,%.4g,%.4g,%s\n", math.Sin(float64(i)), math.Cos(3*float64(i)), math.Sin(7*float64(i)), []string{"cat", "dog"}[i%2])
	}
	const data = "{dataset: csv, path: pets.csv}"
	write(t, filepath.Join(dir, "pets.csv"), text)
	run := trainedOn(t, dir, data, plainRun, Options{})
	write(t, filepath.Join(dir, "pets.csv"), strings.ReplaceAll(text, "cat", "cow"))
	_, err := Train(t.Context(), fileExperiment(t, dir, data, plainRun, "train.steps=6"), Options{Out: run, Resume: true})
	if err == nil || !strings.Contains(err.Error(), "with other names of the classes") {
		t.Errorf("%v, want a refusal", err)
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
	cfg := fileExperiment(t, dir, "{dataset: jsonl, path: points.jsonl}", plainRun)
	trained, err := evaluation.Build(cfg, nil, nil)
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
	p, err := evaluation.BuildFrom(cfg, evaluation.Own{}, facts, true)
	if err != nil || p.Missing != nil || p.Changed != "" || p.RowsSeen() != facts.Data.Checksum || !strings.Contains(p.RowsNote(), "as the earlier version") {
		t.Errorf("%v: %q, want the rows of the training and a note", err, p.RowsNote())
	}
}
