package sweep

import (
	"context"
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/support/summary"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

const moons = `# Moons.
name: moons
seed: 3
data: {dataset: two_moons, samples: 100}
model: {kind: mlp, hidden: [8]}
optimizer: {beta1: 0.5, lr: {kind: cosine, start: 0.01, end: 0.001}}
train: {steps: 100, batch: 16}
evaluate: {figures: false, samples: 16, scans: 2, measure: 4, projections: 4}
backend: go
`

func write(t *testing.T, text string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "moons.yaml")
	if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}

func TestParseSetting(t *testing.T) {
	for _, tc := range []struct {
		text string
		want []string
		err  string
	}{
		{"optimizer.lr=0.1,0.2", []string{"0.1", "0.2"}, ""},
		{"model.hidden=[64,64],[128,128]", []string{"[64,64]", "[128,128]"}, ""},
		{"model.hidden=[64,64]", []string{"[64,64]"}, ""},
		{"optimizer.lr={kind: cosine, start: 1, end: 0.1},0.01", []string{"{kind: cosine, start: 1, end: 0.1}", "0.01"}, ""},
		{`data.path="a,b.npz", 'c,d''e,f.npz'`, []string{`"a,b.npz"`, `'c,d''e,f.npz'`}, ""},
		{`data.path="a\",b",c`, []string{`"a\",b"`, "c"}, ""},
		{"data.path=it's,there's", []string{"it's", "there's"}, ""},
		{"data.path=../a.npz,../b.npz", []string{"../a.npz", "../b.npz"}, ""},
		{"seed", nil, "--set seed: want key=value"},
		{"seed=1,,2", nil, "nothing before or after a comma"},
		{"seed=1,1", nil, "1 twice"},
		{"model.hidden=64,64", nil, "a list goes in brackets: [64,64]"},
		{"model.hidden=[64,64", nil, "a bracket is never closed"},
		{"model.hidden=64],[64", nil, "closes what was never opened"},
		{"data.path='a,b", nil, "a quote ' is never closed"},
		{"optimizer.lr=1..0.1", nil, "want the smaller end first"},
		{"optimizer.lr=0..0.1:log", nil, "want ends above 0"},
		{"tempering.rungs=2.5..4", nil, "takes whole numbers"},
		{"optimizer.kind=1..2", nil, "takes no number"},
	} {
		s, err := parseSetting(tc.text)
		if tc.err != "" {
			if err == nil || !strings.Contains(err.Error(), tc.err) {
				t.Errorf("%s: %v, want %q", tc.text, err, tc.err)
			}
			continue
		}
		if err != nil {
			t.Errorf("%s: %v", tc.text, err)
		}
		if diff := cmp.Diff(tc.want, s.Values); diff != "" {
			t.Errorf("%s (-want +got):\n%s", tc.text, diff)
		}
	}
}

// Draws are in their ranges, uniform in the logarithm if requested, and a larger number begins with the same draws.
func TestSamples(t *testing.T) {
	settings, err := parseSettings([]string{"optimizer.lr=1e-4..1e-2:log", "tempering.rungs=2..5", "optimizer.kind=adam,sgd"})
	if err != nil {
		t.Fatal(err)
	}
	sets, err := samples(settings, 2000, 7)
	if err != nil {
		t.Fatal(err)
	}
	below, rungs := 0, map[string]int{}
	for _, set := range sets {
		lr, err := strconv.ParseFloat(strings.TrimPrefix(set[0], "optimizer.lr="), 64)
		if err != nil || lr < 1e-4 || lr > 1e-2 {
			t.Fatalf("%s: outside its range", set[0])
		}
		if lr < 1e-3 {
			below++
		}
		rungs[set[1]]++
	}
	// Half of the draws are below the middle of the logarithms, and each number of rungs has a quarter: four standard deviations of counts.
	if math.Abs(float64(below)-1000) > 4*math.Sqrt(500) {
		t.Errorf("%d of 2000 below 1e-3, want half", below)
	}
	if len(rungs) != 4 {
		t.Errorf("rungs %v, want 2 to 5", rungs)
	}
	for set, n := range rungs {
		if math.Abs(float64(n)-500) > 4*math.Sqrt(375) {
			t.Errorf("%s: %d of 2000, want a quarter", set, n)
		}
	}
	few, err := samples(settings, 10, 7)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(sets[:10], few); diff != "" {
		t.Errorf("the first samples of many (-) are not those of few (+):\n%s", diff)
	}
}

// A value that is rounded for the table stays in its range: a β₂ of 1 would be invalid.
func TestDrawsStayInTheirRange(t *testing.T) {
	s, err := parseSetting("optimizer.beta2=0.9993..0.99999")
	if err != nil {
		t.Fatal(err)
	}
	for i := range 100 {
		if v, err := strconv.ParseFloat(s.draw(float64(i+1)/100), 64); err != nil || v < 0.9993 || v > 0.99999 {
			t.Fatalf("%g, %v, want a number from 0.9993 to 0.99999", v, err)
		}
	}
}

func TestPlan(t *testing.T) {
	for _, tc := range []struct {
		name    string
		sets    []string
		options PlanOptions
		want    []string // settings of each training run
		err     string
	}{
		{"a grid", []string{"seed=1,2", "train.batch=8,16"}, PlanOptions{}, []string{"seed=1 train.batch=8", "seed=1 train.batch=16", "seed=2 train.batch=8", "seed=2 train.batch=16"}, ""},
		{"one value for all", []string{"train.steps=50", "seed=1,2"}, PlanOptions{}, []string{"train.steps=50 seed=1", "train.steps=50 seed=2"}, ""},
		{"kinds, and an option of one", []string{"optimizer.kind=adam,sgd", "optimizer.beta2=0.9,0.99"}, PlanOptions{},
			[]string{"optimizer.kind=adam optimizer.beta2=0.9", "optimizer.kind=adam optimizer.beta2=0.99", "optimizer.kind=sgd"}, ""},
		{"losses", []string{"loss.kind=parallel_tempering_cd,persistent_cd,denoising_score_matching"}, PlanOptions{},
			[]string{"loss.kind=parallel_tempering_cd", "loss.kind=persistent_cd", "loss.kind=denoising_score_matching"}, ""},
		{"an option that no kind reads", []string{"optimizer.kind=sgd", "optimizer.beta1=0.1,0.2"}, PlanOptions{}, nil, "optimizer.beta1: not read by optimizer.kind: sgd"},
		{"no such key", []string{"optimizer.lrr=0.1,0.2"}, PlanOptions{}, nil, "did you mean `lr`?"},
		{"a value that is wrong", []string{"train.batch=8,-1"}, PlanOptions{}, nil, "--set train.batch=-1: train.batch: -1, want at least 1"},
		{"a value that is wrong, left out", []string{"train.batch=8,-1"}, PlanOptions{SkipInvalid: true}, []string{"train.batch=8"}, ""},
		{"what only the data can tell", []string{"model.kind=mlp,conv"}, PlanOptions{}, nil, "--set model.kind=conv: "},
		{"kinds that need another one", []string{"loss.kind=parallel_tempering_cd,flow_matching"}, PlanOptions{}, nil, "with --set loss.kind=flow_matching: "},
		{"one setting", []string{"seed=1"}, PlanOptions{}, nil, "no setting with several values"},
		{"a range without samples", []string{"optimizer.lr=0.1..0.2"}, PlanOptions{}, nil, "use --samples N"},
		{"more samples than there are", []string{"seed=1,2"}, PlanOptions{Samples: 3}, nil, "only 2 combinations"},
		{"one key twice", []string{"seed=1,2", "seed=3"}, PlanOptions{}, nil, "given twice"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			p, err := New(write(t, moons), tc.sets, tc.options)
			if tc.err != "" {
				if err == nil || !strings.Contains(err.Error(), tc.err) {
					t.Errorf("%v, want %q", err, tc.err)
				}
				return
			}
			if err != nil {
				t.Fatal(err)
			}
			var got []string
			for _, trial := range p.Trials {
				got = append(got, strings.Join(trial.Set, " "))
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("runs (-want +got):\n%s", diff)
			}
		})
	}
}

// made replaces a training and takes no time: its test likelihood decreases to the value of quality.
type made struct {
	quality func(*experiment.Config) float64
	before  func(Job) error // is called when a training run begins
	trained []int
	resumed []int
}

func (m *made) train(ctx context.Context, job Job) error {
	m.trained = append(m.trained, job.Trial.Number)
	if job.Resume {
		m.resumed = append(m.resumed, job.Trial.Number)
	}
	cfg := job.Trial.Config.Clone()
	if err := errors.Join(os.MkdirAll(job.Dir, 0o700), cfg.Rebase(job.Dir)); err != nil {
		return err
	}
	text, err := experiment.Marshal(cfg)
	if err != nil {
		return err
	}
	info := runlog.RunInfo{Name: cfg.Name, StepsWanted: job.Trial.Steps, Started: time.Unix(1, 0)}
	if err := errors.Join(os.WriteFile(filepath.Join(job.Dir, "experiment.yaml"), text, 0o600), os.RemoveAll(filepath.Join(job.Dir, runlog.MetricsFile)), runlog.WriteRunInfo(job.Dir, info)); err != nil {
		return err
	}
	if m.before != nil {
		if err := m.before(job); err != nil {
			return err
		}
	}
	w, err := runlog.Create(job.Dir)
	if err != nil {
		return err
	}
	nll := m.quality(cfg)
	for step := 10; step <= job.Trial.Steps; step += 10 {
		rec := runlog.Record{Step: step, Seconds: float64(step)}
		rec.Set("loss", 1)
		rec.Set("test_nll", nll+1/float64(step))
		if err := w.Write(rec); err != nil {
			return err
		}
		if job.Each != nil {
			job.Each(rec)
		}
		if ctx.Err() != nil {
			return errors.Join(fmt.Errorf("%w at step %d", runs.ErrInterrupted, step), w.Close())
		}
	}
	info.Steps, info.Finished = job.Trial.Steps, time.Unix(2, 0)
	evaluation := fmt.Sprintf(`{"nll": %g, "mmd2": 0.1, "validation": {"rows": 10, "nll": %g}}`, -nll, nll) // The test rows would choose the worst.
	return errors.Join(w.Close(), os.WriteFile(filepath.Join(job.Dir, "evaluation.json"), []byte(evaluation), 0o600), runlog.WriteRunInfo(job.Dir, info))
}

func open(t *testing.T, file, dir string, sets ...string) *Plan {
	t.Helper()
	p, err := New(file, sets, PlanOptions{})
	if err != nil {
		t.Fatal(err)
	}
	if err := p.Open(t.Context(), dir); err != nil {
		t.Fatal(err)
	}
	return p
}

// Twelve settings, interrupted in the sixth: the same sweep trains the rest, continues with the sixth, and names the best.
func TestSweepGoesOn(t *testing.T) {
	file, dir := write(t, moons), filepath.Join(t.TempDir(), "sweep")
	sets := []string{"optimizer.lr=0.001,0.003,0.01,0.03", "train.batch=8,16,32"}
	best := func(c *experiment.Config) float64 { // the smallest at a rate of 0.01 and a batch of 16
		return math.Abs(math.Log(c.Optimizer.LR.Start/0.01)) + math.Abs(float64(c.Train.Batch-16))
	}
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	first := &made{quality: best, before: func(job Job) error {
		if job.Trial.Number == 6 {
			cancel()
		}
		return nil
	}}
	_, err := open(t, file, dir, sets...).Run(ctx, Options{Train: first.train})
	if !errors.Is(err, runs.ErrInterrupted) || !strings.Contains(err.Error(), "after 5 of 12 runs") {
		t.Fatalf("%v, want an interruption after 5 of 12", err)
	}
	second := &made{quality: best}
	p := open(t, file, dir, sets...)
	result, err := p.Run(t.Context(), Options{Train: second.train})
	if err != nil {
		t.Fatal(err)
	}
	if want := []int{6, 7, 8, 9, 10, 11, 12}; !slices.Equal(second.trained, want) || !slices.Equal(second.resumed, want[:1]) {
		t.Errorf("trained %v, of which %v went on; want %v and the first of them", second.trained, second.resumed, want)
	}
	winner := result.TrialOf(result.Settings[0].Runs[0])
	if want := []string{"optimizer.lr=0.01", "train.batch=16"}; !slices.Equal(winner.Set, want) || result.By.Key != "validation_nll" {
		t.Errorf("the best by %s is %v, want %v by validation_nll", result.By.Key, winner.Set, want)
	}
	if !slices.IsSortedFunc(result.Settings, func(a, b *summary.Setting) int {
		return int(math.Copysign(1, a.Figures[result.By.Key]-b.Figures[result.By.Key]))
	}) {
		t.Error("the table is not sorted by its figure")
	}
	// The best settings are the experiment of that training, under a name of their own.
	cfg, err := recipes.Load(result.BestFile, nil)
	if err != nil {
		t.Fatal(err)
	}
	if cfg.Name != "moons-best" {
		t.Errorf("named %s", cfg.Name)
	}
	if differences, err := experiment.Differences([]*experiment.Config{cfg, winner.Config}); err != nil || len(differences) > 0 {
		t.Errorf("%s differs from its training: %v, %v", result.BestFile, differences, err)
	}
	// Everything is done: nothing is trained again, also not with fewer values, and more values only add trainings.
	third := &made{quality: best}
	for _, sets := range [][]string{sets, {sets[0], "train.batch=8,16"}, {sets[0], "train.batch=8,64"}} {
		if _, err := open(t, file, dir, sets...).Run(t.Context(), Options{Train: third.train}); err != nil {
			t.Fatal(err)
		}
	}
	if want := []int{13, 14, 15, 16}; !slices.Equal(third.trained, want) {
		t.Errorf("trained %v, want the four new settings", third.trained)
	}
	// Another experiment is refused.
	other, err := New(write(t, strings.Replace(moons, "hidden: [8]", "hidden: [9]", 1)), sets, PlanOptions{})
	if err != nil {
		t.Fatal(err)
	}
	if err := other.Open(t.Context(), dir); err == nil || !strings.Contains(err.Error(), "model.hidden is [9], and was [8]") {
		t.Errorf("%v, want the key that differs", err)
	}
}

// A sweep's folder belongs to one process at a time.
func TestASecondSweepInAFolderIsRefused(t *testing.T) {
	file, dir := write(t, moons), filepath.Join(t.TempDir(), "sweep")
	const set = "optimizer.lr=0.001,0.003"
	second := &made{quality: func(*experiment.Config) float64 { return 1 }}
	first := &made{quality: second.quality, before: func(Job) error {
		if _, err := open(t, file, dir, set).Run(t.Context(), Options{Train: second.train}); err == nil || !strings.Contains(err.Error(), "in use") {
			t.Errorf("%v, want an error that says that the folder is in use", err)
		}
		return nil
	}}
	if _, err := open(t, file, dir, set).Run(t.Context(), Options{Train: first.train}); err != nil || len(first.trained) != 2 || len(second.trained) != 0 {
		t.Errorf("%v: the first sweep trained %v, the second %v, want all by the first", err, first.trained, second.trained)
	}
}

// A training that is worse than half of the others is stopped permanently; one that fails is recorded, and tried again.
func TestStopEarlyAndFail(t *testing.T) {
	file, dir := write(t, moons), filepath.Join(t.TempDir(), "sweep")
	m := &made{quality: func(c *experiment.Config) float64 { return float64(c.Train.Batch) }, before: func(job Job) error {
		if job.Trial.Config.Train.Batch == 7 {
			return errors.New("the loss is NaN")
		}
		return nil
	}}
	states := func(early bool) (out []string) {
		result, err := open(t, file, dir, "train.batch=2,3,4,9,1,7").Run(t.Context(), Options{Train: m.train, StopEarly: early})
		if err != nil {
			t.Fatal(err)
		}
		for _, s := range result.Settings {
			out = append(out, s.Values["train.batch"]+" "+s.Runs[0].State)
		}
		return out
	}
	want := []string{"1 finished", "2 finished", "3 finished", "4 finished", "9 stopped", "7 failed"}
	if diff := cmp.Diff(want, states(true)); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	m.trained = nil
	if diff := cmp.Diff(want, states(true)); diff != "" {
		t.Errorf("once more (-want +got):\n%s", diff)
	}
	if !slices.Equal(m.trained, []int{6}) {
		t.Errorf("trained %v again, want the failed one alone", m.trained)
	}
	want[4] = "9 finished"
	if diff := cmp.Diff(want, states(false)); diff != "" {
		t.Errorf("without early stops (-want +got):\n%s", diff)
	}
}
