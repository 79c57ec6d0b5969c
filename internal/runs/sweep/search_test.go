package sweep

import (
	"context"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/support/summary"
)

// problem is a function of settings whose minimum is 0.
type problem struct {
	settings []string
	result   func(t *testing.T, values []string) float64
}

// mixed has its minimum at x = 0.003, k = 6 and "b".
var mixed = problem{[]string{"optimizer.lr=1e-5..1:log", "tempering.rungs=2..20", "optimizer.kind=a,b,c,d"}, func(t *testing.T, values []string) float64 {
	x, errX := strconv.ParseFloat(values[0], 64)
	k, errK := strconv.Atoi(values[1])
	if errX != nil || errK != nil || x < 1e-5 || x > 1 || k < 2 || k > 20 {
		t.Fatalf("%q is outside of its ranges", values)
	}
	result := math.Pow(math.Log10(x/0.003), 2) + math.Pow(float64(k-6)/6, 2)
	if values[2] != "b" {
		result++
	}
	return result
}}

// branin is the function of Dixon and Szegő (1978), with three minima of 0.397887.
var branin = problem{[]string{"optimizer.beta1=-5..10", "optimizer.beta2=0..15"}, func(t *testing.T, values []string) float64 {
	x, errX := strconv.ParseFloat(values[0], 64)
	y, errY := strconv.ParseFloat(values[1], 64)
	if errX != nil || errY != nil || x < -5 || x > 10 || y < 0 || y > 15 {
		t.Fatalf("%q is outside of its ranges", values)
	}
	return math.Pow(y-5.1/(4*math.Pi*math.Pi)*x*x+5/math.Pi*x-6, 2) + 10*(1-1/(8*math.Pi))*math.Cos(x) + 10 - 0.397887
}}

// found is the best result of n trainings.
func (p problem) found(t *testing.T, seed uint64, n int, learn bool) float64 {
	t.Helper()
	s := search{Seed: seed}
	for _, text := range p.settings {
		setting, err := parseSetting(text)
		if err != nil {
			t.Fatal(err)
		}
		s.Settings = append(s.Settings, setting)
	}
	var tried []Tried
	best := math.Inf(1)
	for i := range n {
		known := tried
		if !learn { // random settings
			known = make([]Tried, 0)
		}
		values := s.Next(known, map[bool]int{false: i}[learn])
		result := p.result(t, values)
		tried = append(tried, Tried{values, result})
		best = min(best, result)
	}
	return best
}

func TestTheSearchFindsAKnownOptimum(t *testing.T) {
	const seeds = 20
	for name, c := range map[string]struct {
		problem
		want float64
	}{
		"mixed":  {mixed, 0.04}, // within a factor of 1.6 of the learning rate
		"branin": {branin, 0.2},
	} {
		var learnt, chance []float64
		for seed := range uint64(seeds) {
			learnt, chance = append(learnt, c.found(t, seed, 60, true)), append(chance, c.found(t, seed, 60, false))
		}
		slices.Sort(learnt)
		slices.Sort(chance)
		if learnt[seeds/2] > c.want || learnt[seeds/2] > chance[seeds/2]/3 {
			t.Errorf("%s: medians %.3g with learning, %.3g by chance, want less than %g and than a third", name, learnt[seeds/2], chance[seeds/2], c.want)
		}
	}
	if mixed.found(t, 3, 40, true) != mixed.found(t, 3, 40, true) {
		t.Error("the same seed searched elsewhere")
	}
}

// An interrupted search continues where it stopped, and ends with its budget.
func TestASearchEndsWithItsBudgetAndGoesOn(t *testing.T) {
	// On a line the likelihood that ranks the trainings costs little.
	file := write(t, strings.Replace(moons, "two_moons, samples: 100", "mixture, means: [[-1], [1]], samples: 100, test_samples: 20", 1))
	dir := filepath.Join(t.TempDir(), "s")
	var trained []string
	search := func(budget time.Duration) *Result {
		t.Helper()
		plan, err := New(file, []string{"optimizer.lr=1e-3..1e-1:log", "optimizer.kind=adam,sgd", "optimizer.beta1=0.3,0.9"}, PlanOptions{Search: true})
		if err != nil {
			t.Fatal(err)
		}
		if err := plan.Open(t.Context(), dir); err != nil {
			t.Fatal(err)
		}
		result, err := plan.Search(context.Background(), Options{Train: func(ctx context.Context, job Job) error {
			trained = append(trained, job.Dir)
			if _, err := runs.Train(ctx, job.Trial.Config, runs.Options{Out: job.Dir}); err != nil {
				return err
			}
			return nil
		}, End: func(trial *Trial, _ *runs.Outcome) { trial.Took = 10 }}, budget)
		if err != nil {
			t.Fatal(err)
		}
		return result
	}
	if r := search(35 * time.Second); len(r.Runs) != 3 || len(trained) != 3 || r.BestFile == "" || r.Independent {
		t.Fatalf("%d runs of 10 s in 35 s, ranked %d, best in %q, independent: %t", len(trained), len(r.Runs), r.BestFile, r.Independent)
	}
	if r := search(55 * time.Second); len(r.Runs) != 5 || len(trained) != 5 {
		t.Errorf("%d runs in 55 s, ranked %d, want 5 with the 3 of before", len(trained), len(r.Runs))
	}
	if entries, _ := os.ReadDir(dir); len(entries) < 5 {
		t.Errorf("the folder has %v", entries)
	}
}

func TestTheSettingThatDecidesIsFound(t *testing.T) {
	r := &Result{Independent: true, Comparison: &runs.Comparison{Keys: []string{"batch", "rate"}}}
	for i := range 40 { // only the rate matters; the batch alternates
		r.Settings = append(r.Settings, &summary.Setting{Rank: i + 1, Values: map[string]string{"rate": strconv.Itoa(i), "batch": strconv.Itoa(i % 4)}})
	}
	got := r.Matters()
	// Four groups of ten neighbours explain 1 − (10² − 1)/(40² − 1) = 0.938 of the variance of 40 ranks; ω² is a little less.
	if len(got) != 2 || got[0].Key != "rate" || math.Abs(got[0].Share-0.93) > 0.01 || got[1].Share > 0.01 {
		t.Errorf("%+v", got)
	}
	if r.Independent = false; r.Matters() != nil {
		t.Error("the settings of a search have shares")
	}
	if _, err := r.Figure("search"); err != nil {
		t.Error(err)
	}
	if r.Independent, r.Settings = true, r.Settings[:5]; r.Matters() != nil {
		t.Error("five runs said something")
	}
}

// In a grid, adam always beats sgd, which sometimes fails. The key that only adam reads does not matter.
func TestIdleKeysGetNoShareOfAnother(t *testing.T) {
	r := &Result{Independent: true, Comparison: &runs.Comparison{Keys: []string{"kind", "beta"}}}
	for i, beta := range []string{"1", "2", "2", "1", "1", "2", "2", "1"} {
		r.Settings = append(r.Settings, &summary.Setting{Rank: i + 1, Values: map[string]string{"kind": "adam", "beta": beta}})
	}
	for _, rank := range []int{9, 10, 0, 0} {
		r.Settings = append(r.Settings, &summary.Setting{Rank: rank, Values: map[string]string{"kind": "sgd"}})
	}
	if got := r.Matters(); got[0].Key != "kind" || got[0].Share < 0.5 || got[1].Share != 0 {
		t.Errorf("%+v", got)
	}
	file := write(t, moons)
	for want, set := range map[bool]string{true: "train.batch=8,16", false: "train.batch=8,16,-1"} {
		p, err := New(file, []string{set}, PlanOptions{SkipInvalid: true})
		if err != nil {
			t.Fatal(err)
		}
		if r, err := p.rank(""); err != nil || r.Independent != want {
			t.Errorf("%s: %v, want independent: %t", set, err, want)
		}
	}
}
