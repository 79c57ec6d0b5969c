package experiment_test

import (
	"fmt"
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/pkg/experiment"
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
	c, err := experiment.ParseLocal(filepath.Join(dir, "e.yaml"), []byte("data: {dataset: csv, path: x.csv}\nmodel: {base: gaussian}\n"), sets)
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

func TestEarlierRunsOfFewRowsKeepTheirSettings(t *testing.T) {
	text, err := experiment.Marshal(loadWithRows(t, 2000)) // as few rows were trained before
	if err != nil {
		t.Fatal(err)
	}
	earlier, resumed := parsedWith(t, string(text)), loadWithRows(t, 100)
	resumed.KeepDefaults(earlier)
	resumed.Resolve()
	if got, err := experiment.Marshal(resumed); err != nil || string(got) != string(text) {
		t.Errorf("%v, resumed with\n%s\nwant\n%s", err, got, text)
	}
}
