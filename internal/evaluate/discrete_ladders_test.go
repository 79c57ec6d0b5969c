package evaluate

import (
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
)

// Models that were trained without a ladder get a few of their own. Their log Z is that of the sum over all states, within its error.
func TestLogZOfDiscreteModelsWithoutALadder(t *testing.T) {
	testlength.Heavy(t)
	bits := "data={dataset: csv, path: " + modeltest.WriteWords(t, 10, 2) + ", states: binary}"
	family := filepath.Join(t.TempDir(), "family.fasta")
	if err := os.WriteFile(family, []byte(">a\n-ACGU-AC\n>b\nACGU-ACG\n>c\nCGU-ACGU\n>d\nGU-ACGU-\n>e\nU-ACGU-A\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, tc := range []struct {
		name   string
		sets   []string
		layers bool
	}{
		{"machine of bits", []string{bits, "model={kind: rbm, hidden_units: 8}"}, true},
		{"machine of categories", []string{"data={dataset: csv, path: " + modeltest.WriteWords(t, 5, 3) + ", states: categorical}", "model={kind: rbm, hidden_units: 5}"}, true},
		{"machine on a base", []string{bits, "model={kind: rbm, hidden_units: 8, base: sites}"}, false},
		{"pairs", []string{bits, "model={kind: pairwise}"}, false},
		{"alignment", []string{"data={dataset: fasta, path: " + family + ", test_fraction: 0}", "model={kind: pairwise}", "train.batch=4"}, false},
		{"network", []string{bits, "model={kind: mlp, hidden: [8]}", "sampler={steps: 3}"}, false},
	} {
		t.Run(tc.name, func(t *testing.T) {
			p, b, l := modeltest.StartSmall(t, append([]string{"sampler={steps: 1}", "loss={kind: persistent_cd}", "tempering={chains: 16}", "evaluate={scans: 10, measure: 150, samples: 16}"}, tc.sets...)...)
			if New(p).recipe().hasBetterLadder() != tc.layers {
				t.Errorf("two layers: %t, want %t", New(p).recipe().hasBetterLadder(), tc.layers)
			}
			w, err := model.SnapshotOf(l)
			if err != nil {
				t.Fatal(err)
			}
			for i := range w.Theta {
				w.Theta[i] = float32(1.2 * math.Sin(1+float64(i*i%97)))
			}
			want, err := engine.LogZByEnumeration(b, p.Spec(), w.Theta)
			if err != nil {
				t.Fatal(err)
			}
			off := 0.0
			seeds := testutil.Often(3, 12)
			for seed := range seeds {
				p.Config.Seed = uint64(seed + 1)
				got, err := New(p).measureLogZ(t.Context(), b, w)
				if err != nil {
					t.Fatal(err)
				}
				r := got.Final()
				if doubt := r.LogZDoubt(); doubt != "" || r.Ladders != fewLadders {
					t.Errorf("%d ladders, %s", r.Ladders, doubt)
				}
				z := (r.LogZ.Bridge - want) / r.LogZ.BridgeErr
				off += z * z / float64(seeds)
				t.Logf("log Z %.4f ± %.4f, want %.4f; %d scans on %d rungs", r.LogZ.Bridge, r.LogZ.BridgeErr, want, r.Scans, len(r.Betas))
			}
			if off > 6 { // 1.4 is expected of Student's distribution with 7 degrees
				t.Errorf("mean square of the errors %.1f, in units of what they should be", off)
			}
		})
	}
}

// If the ladder on which a machine was trained is too short for a reliable log Z, its two layers give one.
func TestLogZOfAMachineWhoseLadderIsTooShort(t *testing.T) {
	p, b, l := modeltest.StartSmall(t, "data={dataset: csv, path: "+modeltest.WriteWords(t, 24, 2)+", states: binary, test_fraction: 0.2, block_rows: 1}", "model={kind: rbm, hidden_units: 24}", "sampler={steps: 1}",
		"tempering={rungs: 2, chains: 16}", "evaluate={scans: 2, measure: 100, samples: 16}")
	theta, err := l.Theta()
	if err != nil {
		t.Fatal(err)
	}
	for i := range theta {
		theta[i] = float32(0.8 * math.Sin(1+float64(i*i%97)))
	}
	if err := l.StartAt(theta); err != nil {
		t.Fatal(err)
	}
	ev, err := New(p).Evaluate(t.Context(), b, l)
	if err != nil {
		t.Fatal(err)
	}
	if own := ev.States().Tempering.Final(); own.LogZDoubt() == "" {
		t.Fatalf("two rungs are enough here: %s", own.Verdict())
	}
	if ev.Quoted() == nil || !strings.HasPrefix(ev.Verdict, "mixes") {
		t.Errorf("likelihood in doubt: %s; verdict: %s", ev.NLLDoubt, ev.Verdict)
	}
}
