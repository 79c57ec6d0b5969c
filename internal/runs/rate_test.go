package runs

import (
	"bytes"
	"fmt"
	"math"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/internal/training/display"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// trainAloud trains an experiment, on the given rows unless they are nil, and returns its evaluation, its records and what it said.
func trainAloud(t *testing.T, text string, data, test *datasets.Dataset, sets ...string) (*evaluate.Evaluation, []runlog.Record, string) {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "run")
	var said bytes.Buffer
	o := options(dir)
	o.Progress, o.Show, o.Data, o.Test = &said, display.ProgressOptions{Quiet: true}, data, test
	s, err := Train(t.Context(), parse(t, backend.Go, text, sets...), o)
	if err != nil {
		t.Fatal(err)
	}
	records, err := runlog.ReadMetrics(dir)
	if err != nil {
		t.Fatal(err)
	}
	return s.Evaluation, records, said.String()
}

// drawRows returns n rows of dim standard normal numbers, each altered by change.
func drawRows(seed uint64, n, dim int, change func(row []float64)) *datasets.Dataset {
	random := rand.New(rand.NewPCG(seed, 0))
	d := &datasets.Dataset{Name: "rows", Dim: dim, Shape: []int{dim}, Rows: make([]float64, n*dim)}
	for i := range d.Rows {
		d.Rows[i] = random.NormFloat64()
	}
	for row := range slices.Chunk(d.Rows, dim) {
		change(row)
	}
	return d
}

func advises(ev *evaluate.Evaluation, text string) bool {
	return slices.ContainsFunc(ev.Advice, func(advice string) bool { return strings.Contains(advice, text) })
}

// A rate that is lowered shows in the progress, the metrics and the advice. With the default horizon it stays higher than without.
func TestALowerRateIsSaid(t *testing.T) {
	const rate = 3
	sets := []string{fmt.Sprint("optimizer.lr=", rate), "tempering.chains=64", "train.steps=200", "train.log_every=1", "train.frames=0", "data.test_samples=100"}
	ev, records, said := trainAloud(t, small, nil, nil, sets...)
	sum := 0.0
	for _, rec := range records {
		factor, lowered := rec.Number("learning_rate_factor")
		if !lowered {
			factor = 1
		}
		if got, _ := rec.Number("learning_rate"); math.Abs(got/(rate*factor)-1) > 1e-5 {
			t.Fatalf("step %d: rate %g with a factor of %g", rec.Step, got, factor)
		}
		sum += factor
	}
	if mean := sum / float64(len(records)); math.Abs(ev.RateFactor-mean) > 1e-5 {
		t.Errorf("mean factor %g, want %g as in the records", ev.RateFactor, mean)
	}
	if !strings.Contains(said, "the learning rate is lowered to") || !advises(ev, "The learning rate was lowered") || advises(ev, "more train.steps") {
		t.Errorf("mean factor %g with the advice %q, after:\n%s", ev.RateFactor, ev.Advice, said)
	}
	if earlier, _, _ := trainAloud(t, small, nil, nil, append(sets, "optimizer.drift_horizon=0")...); !(earlier.RateFactor < ev.RateFactor) {
		t.Errorf("mean factor %g without a horizon, want less than %g", earlier.RateFactor, ev.RateFactor)
	}
}

// A model that is right within the plane of its rows is not compared with a degenerate Gaussian, nor is its fit called poor.
func TestRowsInASubspaceAreNamed(t *testing.T) {
	const standardNormal = `
data: {dataset: two_moons}
model: {kind: mlp, hidden: [4], zero_last: true}
sampler: {kind: mala, steps: 5, step_size: 0.5}
tempering: {rungs: 2, chains: 64, reference_scale: 1.2247} # the rows have a variance of 2/3
optimizer: {lr: 1e-9}
train: {steps: 10, batch: 16, frames: 0}
evaluate: {samples: 512, scans: 50, measure: 200, projections: 8, figures: false}
backend: {kind: KIND}
`
	centre := func(row []float64) {
		mean := (row[0] + row[1] + row[2]) / 3
		row[0], row[1], row[2] = row[0]-mean, row[1]-mean, row[2]-mean
	}
	ev, _, said := trainAloud(t, standardNormal, drawRows(1, 2000, 3, centre), drawRows(2, 500, 3, centre))
	const want = "rows span only 2 of 3 dimensions"
	if len(ev.DataFindings) != 1 || ev.DataFindings[0].Key != "subspace" || len(ev.Advice) != 1 || !advises(ev, want) || !strings.Contains(said, want) {
		t.Errorf("findings %+v and advice %q, after:\n%s", ev.DataFindings, ev.Advice, said)
	}
	if ev.PoorFit || len(ev.Estimates) > 0 || ev.Detection == nil || ev.NLL == nil {
		t.Errorf("poor fit: %t, with the baselines %+v, NLL %v and AUROC %v", ev.PoorFit, ev.Estimates, ev.NLL, ev.Detection)
	}
}

// ownMLP has the defaults that an MLP from PyTorch or JAX gets.
const ownMLP = `
data: {dataset: two_moons}
model: {kind: mlp, hidden: [64, 64], activation: silu, base: gaussian}
optimizer: {ema: 0.998}
train: {steps: 3000, frames: 0}
evaluate: {figures: false}
backend: {kind: KIND}
`

// Chains that mix keep the full rate, which a network needs to separate the modes.
func TestMixtureIn32Dimensions(t *testing.T) {
	testutil.Long(t, "a mixture of four modes in 32 dimensions, on two seeds")
	var means []string
	for mean := range slices.Chunk(drawRows(1, 4, 32, func([]float64) {}).Rows, 32) {
		means = append(means, strings.ReplaceAll(fmt.Sprintf("%.3f", mean), " ", ", "))
	}
	data := fmt.Sprintf("data={dataset: mixture, samples: 8000, test_samples: 2000, std: 0.5, weights: [0.5, 0.3, 0.15, 0.05], means: [%s]}", strings.Join(means, ", "))
	for seed := range 2 {
		ev, _, _ := trainAloud(t, ownMLP, nil, nil, data, fmt.Sprint("seed=", seed))
		kl := *ev.NLL - *ev.TrueNLL
		t.Logf("seed %d: KL divergence %.3f, mean factor of the rate %.2f", seed, kl, ev.RateFactor)
		if !(kl > 0 && kl <= 0.5) {
			t.Errorf("seed %d: KL divergence %.3f, want at most 0.5", seed, kl)
		}
	}
}

// A few hundred rows of 30 correlated, skewed columns make the density so sharp that the chains stand still. At the full rate, the energies of
// the rows then fall thousands of nats below those of the chains.
func TestFewRowsDoNotDiverge(t *testing.T) {
	testutil.Long(t, "a small table of 30 correlated columns, on three seeds")
	const factors, dim = 5, 30
	loadings := drawRows(3, dim, factors, func([]float64) {})
	correlate := func(row []float64) {
		shared := slices.Clone(row[:factors])
		for j := factors; j < dim; j++ {
			row[j] *= 0.05
			for k, z := range shared {
				row[j] += loadings.Row(j)[k] * z / math.Sqrt(factors)
			}
			row[j] = 3 * math.Expm1(row[j]/3)
		}
	}
	lastGap := func(sets ...string) float64 {
		sets = append(sets, "evaluate={samples: 128, scans: 4, measure: 4, figures: false}")
		_, records, _ := trainAloud(t, ownMLP, drawRows(1, 450, dim, correlate), drawRows(2, 100, dim, correlate), sets...)
		data, _ := records[len(records)-1].Number("energy_data")
		chains, _ := records[len(records)-1].Number("energy_model")
		t.Logf("%s: the chains end %.1f nats above the rows", sets[0], chains-data)
		return math.Abs(chains - data)
	}
	for seed := range 3 {
		if gap := lastGap(fmt.Sprint("seed=", seed)); gap > 10 {
			t.Errorf("seed %d: the energies of chains and rows differ by %.1f nats, want at most 10", seed, gap)
		}
	}
	if gap := lastGap("optimizer.min_drift_ess=0"); gap < 100 {
		t.Errorf("at the full rate the energies differ by only %.1f nats: the rows are too easy for this test", gap)
	}
}
