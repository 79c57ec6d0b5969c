package runs

import (
	"fmt"
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/report"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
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
		"loss, 1 curves: loss.kind=parallel_tempering_cd 1.0 ± 0.0 in colour 1",
		"loss, 1 curves: loss.kind=score_matching 1.0 ± 0.0 in colour 2",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q", got)
	}
}
