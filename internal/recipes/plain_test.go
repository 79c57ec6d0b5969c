package recipes

import (
	"fmt"
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
)

// loadWithRows loads a plain energy on a table of so many rows of three numbers.
func loadWithRows(t *testing.T, rows int, sets ...string) *experiment.Config {
	t.Helper()
	dir, table := t.TempDir(), []string{"a,b,c"}
	for i := range rows {
		x := float64(i)
		table = append(table, fmt.Sprintf("%.4f,%.4f,%.4f", math.Sin(x), math.Sin(2.3*x), math.Sin(5.1*x)))
	}
	if err := os.WriteFile(filepath.Join(dir, "x.csv"), []byte(strings.Join(table, "\n")), 0o644); err != nil {
		t.Fatal(err)
	}
	c, err := ParseLocal(filepath.Join(dir, "e.yaml"), []byte("data: {dataset: csv, path: x.csv}\nmodel: {base: gaussian}\n"), sets)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func TestHeldOutRowsChooseTheWeightsAtAnySize(t *testing.T) {
	for _, tc := range []struct {
		rows  int
		set   string
		stops bool
	}{
		{100, "seed=1", true}, {2000, "seed=1", true}, {100, "train.steps=100", true}, {100, "train.patience=0", false},
		{100, "data.validation_fraction=0", false}, {2000, "train.patience=4", true},
	} {
		c := loadWithRows(t, tc.rows, tc.set)
		heldOut := c.Data.ValidationFraction != nil && *c.Data.ValidationFraction > 0
		if c.Train.Patience > 0 != tc.stops || c.Evaluate.CheckScans > 0 != tc.stops || heldOut != tc.stops {
			t.Errorf("%d rows, %s: train %+v, evaluate %+v, want early stopping on validation rows: %t", tc.rows, tc.set, c.Train, c.Evaluate, tc.stops)
		}
	}
	few, many := loadWithRows(t, 100), loadWithRows(t, 2000)
	if few.Optimizer.LR.Start >= many.Optimizer.LR.Start {
		t.Errorf("rate %g, want less than that of many rows", few.Optimizer.LR.Start)
	}
}

func TestTheScorePriorReplacesTheDecayOnTheFlatBase(t *testing.T) {
	for _, tc := range []struct {
		set, kind     string
		hasPrior      bool
		decays        bool
		batch, chains int
	}{
		{"seed=1", "soap", true, false, 512, 128},
		{"train.batch=64", "soap", true, false, 64, 64},
		{"train.batch=1024", "soap", true, false, 1024, 256},
		{"train.epochs=5", "soap", true, false, 128, 128},
		{"optimizer.kind=adamw", "adamw", true, false, 512, 128},
		{"optimizer.weight_decay=0.001", "adam", true, true, 512, 128},
		{"tempering.reference=gaussian", "adamw", false, true, 128, 128},
		{"model.base=gaussian", "adamw", false, true, 128, 128},
	} {
		c := loadWithRows(t, 2000, "model.base=flat", tc.set)
		o, train := c.Optimizer, c.Train
		hasTerms := train.ScorePrior > 0 == tc.hasPrior && train.SearchPoints > 0 == tc.hasPrior
		if o.Kind != tc.kind || o.WeightDecay > 0 != tc.decays || !hasTerms || train.Batch != tc.batch || c.Tempering.Chains != tc.chains {
			t.Errorf("%+v: optimizer %+v, train %+v, %d chains", tc, o, train, c.Tempering.Chains)
		}
	}
}

func TestEarlierRunsOfFewRowsKeepTheirSettings(t *testing.T) {
	text, err := experiment.Marshal(loadWithRows(t, 2000)) // as few rows were trained before
	if err != nil {
		t.Fatal(err)
	}
	earlier, resumed := parsedWith(t, string(text)), loadWithRows(t, 100)
	KeepDefaults(resumed, earlier)
	*resumed = *Resolve(resumed)
	if got, err := experiment.Marshal(resumed); err != nil || string(got) != string(text) {
		t.Errorf("%v, resumed with\n%s\nwant\n%s", err, got, text)
	}
}
