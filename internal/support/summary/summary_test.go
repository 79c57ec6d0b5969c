package summary

import (
	"math"
	"strings"
	"testing"
)

var (
	nll  = Figure{Key: Validation + NLLKey, Title: "validation NLL", Format: "%.2f", OfDensity: true}
	mmd  = Figure{Key: MMDKey, Title: "MMD²", OfSamples: true}
	loss = Figure{Key: LossKey, Title: "loss"}
)

// seeds returns a setting on some rows, whose runs have these values for every figure.
func seeds(name, rows string, values ...float64) *Setting {
	var runs []*Run
	for _, v := range values {
		runs = append(runs, New(Source{Checksum: rows, Losses: []float64{v}, Settings: map[string]string{"loss.kind": name},
			Result: &Result{Figures: map[string]float64{nll.Key: v, mmd.Key: v}}}))
	}
	return NewSetting(name, runs...)
}

func TestWhichRunsHaveTheSameData(t *testing.T) {
	identify := func(checksum string, sets ...string) string {
		settings := map[string]string{"data.dataset": "two_moons"}
		for _, s := range sets {
			key, value, _ := strings.Cut(s, "=")
			settings[key] = value
		}
		return New(Source{Settings: settings, Checksum: checksum}).Data
	}
	for name, holds := range map[string]bool{
		"one file by two paths":        identify("9 rows, ab", "data.path=d.npy") == identify("9 rows, ab", "data.path=../d.npy"),
		"two splits of a file":         identify("9 rows, ab", "data.path=d.npy") != identify("9 rows, cd", "data.path=d.npy"),
		"a file without a checksum":    identify("", "data.path=d.npy") == "",
		"a toy with two seeds":         identify("", "seed=1") != identify("", "seed=2"),
		"a toy with a seed of its own": identify("", "seed=1") == identify("", "seed=2", "data.seed=1"),
		"a toy with rows to stop by":   identify("", "seed=1") == identify("", "seed=1", "data.validation_fraction=0.5"),
		"two toys":                     identify("", "seed=1") != identify("", "seed=1", "data.dataset=ring"),
	} {
		if !holds {
			t.Errorf("%s: wrong", name)
		}
	}
}

func TestSettingsAreRankedByTheirMeans(t *testing.T) {
	lucky, steady := seeds("lucky", "a", 1, 5, 6), seeds("steady", "a", 2, 3, 4)
	r := Rank([]*Setting{lucky, steady}, nll)
	if best, _ := r.Best(); best != steady || lucky.Rank != 2 || steady.Format(nll) != "3.00 ± 0.58" { // 1/√3
		t.Errorf("the best is %+v", best)
	}
	if want := math.Sqrt(7.0/3 + 1.0/3); r.Lead.Difference != 1 || math.Abs(r.Lead.StdErr-want) > 1e-12 || !r.Lead.WithinError {
		t.Errorf("%+v, want 1 ± %g, within the error", r.Lead, want)
	}
}

// With three seeds of deviation 1 each, Welch's test has four degrees of freedom, and asks for a lead of 2.776·√(2/3) = 2.267.
func TestALeadBeyondTheError(t *testing.T) {
	for lead, within := range map[float64]bool{2.25: true, 2.28: false} {
		if got := Rank([]*Setting{seeds("a", "a", 0, 1, 2), seeds("b", "a", lead, lead+1, lead+2)}, nll).Lead; got.WithinError != within {
			t.Errorf("a lead of %g: %+v", lead, got)
		}
	}
	a, b := seeds("a", "a", 1, 1), seeds("b", "a", 2, 2) // The seeds agree, but half of the rows favour b.
	a.Runs[0].Batches, b.Runs[0].Batches = []float64{-2, 4}, []float64{2, 2}
	if got := Rank([]*Setting{a, b}, nll).Lead; math.Abs(got.StdErr-3) > 1e-12 || !got.WithinError {
		t.Errorf("%+v, want an error of 3", got)
	}
	if got := Rank([]*Setting{seeds("a", "a", 1), b}, nll).Lead; got != nil {
		t.Errorf("%+v from one seed", got)
	}
}

func TestWhatIsNotComparableIsNotRanked(t *testing.T) {
	for _, tc := range []struct {
		by     Figure
		change func(*Run)
		why    string
	}{
		{nll, func(r *Run) { r.Data = "other" }, "other rows"},
		{nll, func(r *Run) { r.Density = "rows with noise" }, "of rows with noise"},
		{nll, func(r *Run) { r.Evaluated = false }, "no run has ended"},
		{nll, func(r *Run) { r.Figures, r.Missing = nil, map[string]string{NLLKey: "few restarts"} }, "no validation NLL (few restarts)"},
		{mmd, func(r *Run) { r.Unmixed = true }, "do not mix"},
		{loss, func(r *Run) { r.Loss = "other" }, "another loss"},
	} {
		run := seeds("a", "a", 0).Runs[0]
		tc.change(run)
		odd, best := NewSetting("odd", run), seeds("a", "a", 1)
		r := Rank([]*Setting{odd, seeds("a", "a", 2), best}, tc.by)
		if why := r.WhyUnranked(odd); best.Rank != 1 || r.Settings[2] != odd || !strings.Contains(why, tc.why) {
			t.Errorf("rank %d because %q, want none because %q", odd.Rank, why, tc.why)
		}
	}
	if best, found := Rank([]*Setting{seeds("a", "a", 1), seeds("b", "b", 2)}, nll).Best(); found {
		t.Errorf("%s wins on rows of its own", best.Name)
	}
}

func TestSettingsWithFailedSeedsComeLast(t *testing.T) {
	for name, splits := range map[string]string{"one split": "aaa", "a split for each seed": "abc"} {
		setting := func(values ...float64) *Setting { // The seeds after these have failed.
			var runs []*Run
			for i, rows := range splits {
				if runs = append(runs, New(Source{State: "failed"})); i < len(values) {
					runs[i] = seeds("", string(rows), values[i]).Runs[0]
				}
			}
			return NewSetting("", runs...)
		}
		one, two, otherTwo, complete := setting(0), setting(1, 1), setting(2, 2), setting(7, 8, 9)
		r := Rank([]*Setting{one, otherTwo, two, complete}, nll)
		if complete.Rank != 1 || two.Rank != 2 || otherTwo.Rank != 3 || one.Rank != 4 || r.Lead != nil {
			t.Errorf("%s: ranks %d, %d, %d, %d with the lead %+v, want 1 to 4 and none", name, complete.Rank, two.Rank, otherTwo.Rank, one.Rank, r.Lead)
		}
	}
}
