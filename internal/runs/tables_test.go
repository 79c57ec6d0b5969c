package runs

import (
	"fmt"
	"math"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/report"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// tableRun trains the default model of tables briefly on a CSV text, and opens the run without its rows.
func tableRun(t *testing.T, table string, sets ...string) (*Summary, *Run) {
	t.Helper()
	dir := t.TempDir()
	write(t, filepath.Join(dir, "table.csv"), table)
	text := fmt.Sprintf(`
data: {dataset: csv, path: %q}
model: {hidden: [16, 16], components: 6}
train: {steps: 50, batch: 64, frames: 0}
evaluate: {samples: 64, scans: 4, measure: 4, projections: 4, figures: false}
`, filepath.Join(dir, "table.csv"))
	s, err := Train(t.Context(), parse(t, "go", text, sets...), options(filepath.Join(dir, "run")))
	if err != nil {
		t.Fatal(err)
	}
	return s, opened(t, filepath.Join(dir, "run"), OpenOptions{WithoutRows: true})
}

// rides has whole passengers, fares in steps of 0.5, tips that are 0 for cash, and one rare way to pay.
func rides() string {
	z, table := rng.New(1, rng.Sample, 0, 0), "passengers,fare,pay,tip\n"
	for range 1500 {
		fare, pay, tip := math.Round(2*math.Exp(2+0.5*z.Normal()))/2, "cash", 0.0
		switch u := z.Float64(); {
		case u < 0.006:
			pay = "voucher"
		case u < 0.65:
			pay, tip = "card", fare*0.2*math.Exp(0.2*z.Normal())
		}
		table += fmt.Sprintf("%d,%g,%s,%.2f\n", 1+z.IntN(2)*z.IntN(5), fare, pay, tip)
	}
	return table
}

func TestSamplesOfATableAreValidRows(t *testing.T) {
	testlength.Heavy(t)
	t.Parallel()
	for _, sets := range [][]string{{"data.categories=[pay]"}, {"data.categories=[pay]", "data.standardise=true", "data.dequantise_columns=[passengers]"}} {
		_, run := tableRun(t, rides(), sets...)
		samples, err := run.Samples(t.Context(), model.DrawOptions{Samples: 4000, Burn: 4, Gap: 2})
		if err != nil {
			t.Fatal(err)
		}
		var first []float64
		for _, kind := range []string{"csv", "parquet"} {
			path := filepath.Join(t.TempDir(), "rows."+kind)
			if err := run.WriteSamples(path, samples); err != nil {
				t.Fatal(err)
			}
			d, err := datasets.Whole(datasets.Config{Dataset: kind, Path: path, Categories: []string{"pay"}}, 0, "")
			if err != nil {
				t.Fatal(err)
			}
			if want := []string{"passengers", "fare", "pay=card", "pay=cash", "pay=voucher", "tip"}; !slices.Equal(d.Columns, want) || first != nil && !slices.Equal(d.Rows, first) {
				t.Fatalf("%s: columns %v, want %v, and the same rows in both formats", kind, d.Columns, want)
			}
			first = d.Rows
		}
		zeros, vouchers := 0.0, 0.0
		for row := range slices.Chunk(first, 6) {
			if row[0] != math.Trunc(row[0]) || row[0] < 1 || row[0] > 5 || row[1] <= 0 || math.Mod(row[1], 0.5) != 0 || row[5] < 0 || row[5] != math.Round(100*row[5])/100 {
				t.Fatalf("%v: %v is no row of the table", sets, row)
			}
			if vouchers += row[4] / 4000; row[5] == 0 {
				zeros += 1.0 / 4000
			}
		}
		if math.Abs(zeros-0.356) > 0.05 || vouchers > 0.015 { // 1000 training rows have a standard error of 0.015
			t.Errorf("%v: %.3f of the tips are 0 and %.4f pay by voucher, want 0.356 and 0.006", sets, zeros, vouchers)
		}
	}
}

// exp(−E − log Z) integrates to 1 over the units of the file, whatever the scaling, and the score is its gradient.
func TestEnergiesOfATableAreInItsUnits(t *testing.T) {
	testlength.Slow(t)
	t.Parallel()
	z, table := rng.New(2, rng.Sample, 0, 0), "size,height\n"
	for range 800 {
		a := z.Normal()
		table += fmt.Sprintf("%v,%v\n", 100*math.Exp(0.5*a), 170+5*a+8*z.Normal())
	}
	s, run := tableRun(t, table, "data.standardise=true", "train.patience=0")
	if want := []string{"log", "linear"}; !slices.Equal(s.Evaluation.Transforms, want) {
		t.Errorf("transforms %v, want %v", s.Evaluation.Transforms, want)
	}
	var grid []float64
	for size := -19.0; size < 900; size += 2 {
		for height := 111.0; height < 230; height += 2 {
			grid = append(grid, size, height)
		}
	}
	sum := 0.0
	for _, e := range energyAt(t, run, grid...) {
		sum += 4 * math.Exp(-e-*s.Evaluation.LogZ)
	}
	// Entropies of the log-normal and of the normal distribution given it; 160 test rows have a standard error of 0.09.
	if entropy := math.Log(2*math.Pi*math.E) + math.Log(100*0.5*8); math.Abs(sum-1) > 0.01 || math.Abs(*s.Evaluation.NLL-entropy) > 0.3 {
		t.Errorf("the density has the integral %.4f and the NLL %.3f, want 1 and %.3f", sum, *s.Evaluation.NLL, entropy)
	}
	got, err := run.EnergiesAt(t.Context(), []float64{150, 160, 150.02, 160, 150, 160.02}, true)
	if err != nil {
		t.Fatal(err)
	}
	for j := range 2 {
		if want := (got.Energy[0] - got.Energy[1+j]) / 0.02; math.Abs(got.Score[j]-want) > 1e-3 {
			t.Errorf("score %d is %g, want %g by finite differences", j, got.Score[j], want)
		}
	}
}

// Whatever a network learns, the kept model is no worse than its mixture: here it is unbounded, and trained at a rate that ruins it.
func TestANetworkCannotRuinItsMixture(t *testing.T) {
	testlength.Heavy(t)
	t.Parallel()
	// Units with SiLU would die at this rate, and a constant network ties with the mixture. Those with tanh saturate.
	s, _ := tableRun(t, rides(), "model.activation=tanh", "model.hidden=[64]", "model.bound=0", "loss.energy_penalty=0",
		"optimizer.lr=1", "optimizer.weight_decay=0", "optimizer.min_drift_ess=0", "train.steps=100")
	if ev := s.Evaluation; ev.Quoted() == nil || *ev.NLL > *ev.BaseNLL+1e-3 || *ev.Kept != 0 {
		t.Errorf("NLL %v (%s) of step %d, want that of the mixture, %.4f", ev.Quoted(), ev.NLLDoubt, *ev.Kept, *ev.BaseNLL)
	}
	// Figures that are drawn later name the step of these weights, not the last one.
	run := opened(t, s.Dir, OpenOptions{})
	x, err := run.Samples(t.Context(), model.DrawOptions{Samples: 16, Gap: 1})
	if err != nil {
		t.Fatal(err)
	}
	figure, err := report.New(run.Parts).SamplesFigure(x, run.Trainer.Step())
	if err != nil {
		t.Fatal(err)
	}
	if svg, err := figure.As("svg"); err != nil || !strings.Contains(string(svg), fmt.Sprintf("step 0, the best of %d", s.Steps)) {
		t.Errorf("the figure of the samples does not name step 0 of %d: %v", s.Steps, err)
	}
}

// A row that is far from the others, and one that only breaks their relation, have the highest outlier scores.
func TestOutlierScoresFindBothKinds(t *testing.T) {
	testlength.Heavy(t)
	t.Parallel()
	z, table, rows := rng.New(3, rng.Sample, 0, 0), "a,b,c\n", []float64{0, 0, 9, 0.5, 0.8, 0}
	for range 600 {
		a := z.Normal()
		rows = append(rows, a, a+0.01*z.Normal(), z.Normal())
	}
	for row := range slices.Chunk(rows, 3) {
		table += strings.ReplaceAll(strings.Trim(fmt.Sprint(row), "[]"), " ", ",") + "\n"
	}
	_, run := tableRun(t, table)
	scorer, err := evaluate.New(run.Parts).PrepareOutlierScores(t.Context(), run.Backend, run.Trainer)
	if err != nil {
		t.Fatal(err)
	}
	scores, err := scorer.Score(t.Context(), rows, energyAt(t, run, rows...))
	if err != nil {
		t.Fatal(err)
	}
	if usual := slices.Sorted(slices.Values(scores[2:])); min(scores[0], scores[1]) <= usual[599] || math.Abs(usual[300]-math.Ln2) > 0.2 {
		t.Errorf("the outliers have %.1f, the others a median of %.2f and at most %.1f: want them highest, and a median of log 2", scores[:2], usual[300], usual[599])
	}
}

// The completions of rows with gaps depend only on the seed and the stored mixture.
func TestGapsHaveTheSameDigestAfterAResumeAndOnReplicas(t *testing.T) {
	testlength.Heavy(t)
	t.Parallel()
	dir, lines := t.TempDir(), strings.Split(rides(), "\n")[:301]
	for i := 1; i < len(lines); i += 2 {
		cells := strings.Split(lines[i], ",")
		cells[i/2%4] = ""
		lines[i] = strings.Join(cells, ",")
	}
	write(t, filepath.Join(dir, "table.csv"), strings.Join(lines, "\n"))
	text := fmt.Sprintf(`
data: {dataset: csv, path: %q, categories: [pay], standardise: true}
model: {hidden: [8], components: 2}
tempering: {split: 2, chains: 16}
optimizer: {lr: 0.01}
train: {steps: 6, batch: 32, frames: 0}
evaluate: {samples: 16, scans: 2, measure: 2, projections: 2, figures: false}
`, filepath.Join(dir, "table.csv"))
	train := func(o Options, sets ...string) *Summary {
		s, err := Train(t.Context(), parse(t, "go", text, sets...), o)
		if err != nil {
			t.Fatal(err)
		}
		return s
	}
	want := train(Options{Out: dir + "/a"})
	train(Options{Out: dir + "/b"}, "train.steps=3")
	for name, got := range map[string]*Summary{"resumed": train(Options{Out: dir + "/b", Resume: true}, "train.steps=6"), "two replicas": train(Options{Out: dir + "/c", Replicas: 2})} {
		if got.Digest != want.Digest {
			t.Errorf("%s: digest %s, want %s", name, got.Digest, want.Digest)
		}
	}
}

// Samples along past models are rows of the table like all others, not the transformed states of the chains.
func TestSamplesOfATableAlongPastModelsAreInItsUnits(t *testing.T) {
	testlength.Heavy(t)
	_, run := tableRun(t, rides(), "model.components=1", "train.steps=4", "tempering.chains=8")
	past, err := run.Past()
	if err != nil {
		t.Fatal(err)
	}
	o := model.DrawOptions{Samples: 16, Burn: 2, Gap: 1, Stop: sampling.Until{Restarts: 1}}
	s, err := run.Parts.Sampler().SampleAlong(t.Context(), run.Backend, run.Trainer, past, o)
	if err != nil || len(s.X) == 0 {
		t.Fatal(s, err)
	}
	for row := range slices.Chunk(run.Parts.InUnits(s), run.Parts.Data.Dim) {
		if passengers, fare := row[0], row[1]; passengers < 1 || passengers != math.Round(passengers) || 2*fare != math.Round(2*fare) {
			t.Fatalf("%g passengers and a fare of %g, want a whole number and a multiple of 0.5", passengers, fare)
		}
	}
}
