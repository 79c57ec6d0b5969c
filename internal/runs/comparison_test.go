package runs

import (
	"fmt"
	"path/filepath"
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/report"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/support/summary"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

func TestCurvesAreOfSettings(t *testing.T) {
	var all []*Outcome
	for _, loss := range []string{"parallel_tempering_cd", "score_matching"} {
		for _, seed := range []int{1, 3} {
			cfg := parse(t, backend.Go, small, "loss.kind="+loss, fmt.Sprint("seed=", seed), "data.seed=0")
			text, err := experiment.Marshal(cfg)
			if err != nil {
				t.Fatal(err)
			}
			rec := runlog.Record{Step: 10}
			rec.Set("loss", 1)
			rec.Set(evaluate.NLLInDoubtKey, float64(seed))
			all = append(all, &Outcome{Run: summary.New(summary.Source{Settings: report.SettingsMap(text)}), Config: cfg, Records: []runlog.Record{rec}})
		}
	}
	c, err := Compare(all, "")
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, panel := range c.listPanels() {
		for _, s := range panel.Series {
			got = append(got, fmt.Sprintf("%s, %d curves: %s %.1f ± %.1f in colour %d", panel.Title, len(panel.Series), s.Name, s.Y[0], s.Errors[0], s.Color))
		}
	}
	want := []string{
		"held-out NLL (nats), 2 curves: loss.kind=parallel_tempering_cd 2.0 ± 1.0 in colour 1",
		"held-out NLL (nats), 2 curves: loss.kind=score_matching 2.0 ± 1.0 in colour 2",
	}
	if !slices.Equal(got, want) || !c.listPanels()[0].Series[0].Doubtful[0] {
		t.Errorf("got %q", got)
	}
}

func TestSettingsAreNamedByWhatWasVaried(t *testing.T) {
	const text = "data: {path: rows.csv}\nmodel: {kind: mlp, hidden: [4]}\nloss: {kind: denoising_score_matching}\ntrain: {steps: 100}\n"
	outcome := func(isRecorded bool, sets []string) *Outcome {
		dir, rows := t.TempDir(), "a,b\n" // Each run has its own copy, as from Python.
		for i := range 200 {
			rows += fmt.Sprintf("%g,%g\n", float64(i*37%101)/50, float64(i*53%103)/50)
		}
		write(t, filepath.Join(dir, "rows.csv"), rows)
		cfg, err := recipes.ParseLocal(filepath.Join(dir, "x.yaml"), []byte(text), sets)
		if err != nil {
			t.Fatal(err)
		}
		o := &Outcome{Run: summary.New(summary.Source{Name: "run", StepsWanted: cfg.Train.Steps}), Config: cfg}
		if isRecorded {
			o.Stated = experiment.ListStated(cfg)
		}
		return o
	}
	for _, tc := range []struct {
		name       string
		isRecorded bool
		sets, want []string
	}{
		{"an ablation", true, []string{"train.score_prior=0", "evaluate.figures=false"}, []string{"train.score_prior"}},
		{"a key that others follow", true, []string{"model.base=none"}, []string{"model.base"}},
		{"two keys", true, []string{"train.batch=8", "model.hidden=[8]"}, []string{"model.hidden", "train.batch"}},
		{"the length", true, []string{"train.steps=200"}, []string{"train.steps"}},
		{"the length of jobs", false, []string{"train.steps=200"}, []string{"train.steps"}},
		{"nothing that counts", true, []string{"train.log_every=7", "evaluate.samples=9", "backend.threads=1"}, nil},
	} {
		c, err := Compare([]*Outcome{outcome(tc.isRecorded, nil), outcome(tc.isRecorded, tc.sets)}, "")
		if err != nil || !slices.Equal(c.Keys, tc.want) {
			t.Errorf("%s: %v, %v, want %v", tc.name, c.Keys, err, tc.want)
		}
	}
	if c, err := Compare([]*Outcome{outcome(true, nil), outcome(true, []string{"seed=1", "evaluate.figures=false"})}, ""); err != nil || len(c.Settings) != 1 {
		t.Errorf("%d settings, %v, want the two seeds of one", len(c.Settings), err)
	}
}
