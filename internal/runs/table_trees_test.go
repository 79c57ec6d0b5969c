package runs

import (
	"fmt"
	"math"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// The trees are among the stored constants, and the batches that they weigh depend only on these and the seed.
func TestTreesHaveTheSameDigestAfterAResumeAndOnReplicas(t *testing.T) {
	testlength.Heavy(t)
	t.Parallel()
	dir, z, table := t.TempDir(), rng.New(1, rng.Dataset, 0, 0), "a,b,c,d\n"
	for i := range 1500 {
		x := z.Normals(4)
		table += fmt.Sprintf("%.3f,%.3f,%.3f,", x[0], math.Copysign(x[1], x[0]), x[2])
		if i%5 > 0 {
			table += fmt.Sprintf("%.3f", x[3])
		}
		table += "\n"
	}
	write(t, filepath.Join(dir, "table.csv"), table)
	text := fmt.Sprintf(`
data: {dataset: csv, path: %q}
model: {hidden: [8], components: 1, trees: 20}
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
	if ev := want.Evaluation; !strings.Contains(ev.Base, "boosted trees") || !(*ev.NLL < *ev.BaseNLL) {
		t.Fatalf("%s has the NLL %.3f, and its mixture %.3f: want trees that gain", ev.Base, *ev.NLL, *ev.BaseNLL)
	}
	train(Options{Out: dir + "/b"}, "train.steps=3")
	for name, got := range map[string]*Summary{"resumed": train(Options{Out: dir + "/b", Resume: true}, "train.steps=6"), "two replicas": train(Options{Out: dir + "/c", Replicas: 2})} {
		if got.Digest != want.Digest || math.Abs(*got.Evaluation.NLL-*want.Evaluation.NLL) > 1e-4 {
			t.Errorf("%s: digest %s and NLL %g, want %s and %g", name, got.Digest, *got.Evaluation.NLL, want.Digest, *want.Evaluation.NLL)
		}
	}
}

// A covariance of 24 columns overfits 200 rows by more than a nat. The base has seen the validation rows, yet neither the likelihood that the
// training reports nor the choice of the network may profit from that.
func TestValidationRowsAreFittedWithoutAFalseGain(t *testing.T) {
	testlength.Heavy(t)
	t.Parallel()
	const dim = 24
	dir := t.TempDir()
	for name, n := range map[string]int{"train.csv": 200, "test.csv": 2000} {
		z, table := rng.New(uint64(n), rng.Dataset, 0, 0), ""
		for range n {
			row := z.Normals(dim)
			for j := 1; j < dim; j++ {
				row[j] += 0.8 * row[j-1]
			}
			table += strings.ReplaceAll(strings.Trim(fmt.Sprint(row), "[]"), " ", ",") + "\n"
		}
		write(t, filepath.Join(dir, name), table)
	}
	text := fmt.Sprintf(`
data: {dataset: csv, path: %q, test_path: test.csv, validation_fraction: 0.4}
model: {hidden: [32], components: 1}
tempering: {chains: 64}
train: {steps: 100, batch: 64, frames: 0}
evaluate: {samples: 16, scans: 2, measure: 2, projections: 2, figures: false}
`, filepath.Join(dir, "train.csv"))
	train := func(out string, sets ...string) *evaluate.Evaluation {
		s, err := Train(t.Context(), parse(t, "go", text, sets...), Options{Out: filepath.Join(dir, out)})
		if err != nil {
			t.Fatal(err)
		}
		return s.Evaluation
	}
	all, earlier := train("all"), train("earlier", "model.rules=[]", "train.steps=1")
	if *all.BaseNLL > *earlier.BaseNLL-0.2 || *all.NLL > *all.BaseNLL+0.1 {
		t.Errorf("the NLL is %.3f, that of the mixture %.3f, and without the validation rows %.3f", *all.NLL, *all.BaseNLL, *earlier.BaseNLL)
	}
	records, err := runlog.ReadMetrics(filepath.Join(dir, "all"))
	if err != nil {
		t.Fatal(err)
	}
	// The 80 validation rows have a standard error of 0.4 nats.
	if nll, _ := records[0].Number(evaluate.NLLKey); math.Abs(nll-*all.BaseNLL) > 1.2 {
		t.Errorf("the training reports %.3f for held-out rows, want about the %.3f of the test rows", nll, *all.BaseNLL)
	}
}
