package offers

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
)

func TestOnlyAJobThatHasNotBegunIsRefusedAsWrong(t *testing.T) {
	dir, table := t.TempDir(), "day,flux\n"
	for i := range 100 {
		table += fmt.Sprintf("%.3f,%.2f\n", 2460000+0.003*float64(i*37%100), 0.01*float64(i*61%100))
	}
	if err := os.WriteFile(filepath.Join(dir, "days.csv"), []byte(table), 0o600); err != nil {
		t.Fatal(err)
	}
	const text = "name: days\ndata: {dataset: csv, path: days.csv, standardise: false}\nmodel: {kind: mlp, hidden: [4], base: gaussian}\ntrain: {steps: 2}\n"
	for _, tc := range []struct {
		name, more       string
		isNew, isRefused bool
	}{
		{"a new job", "", true, true},
		{"one that accepts it", "accept: rounding\n", true, false},
		{"one with checkpoints", "", false, false},
	} {
		_, err := Parts(replica.Offer{Experiment: []byte(text + tc.more), Dir: dir, FitOnce: tc.isNew})
		if (err != nil) != tc.isRefused || errors.Is(err, advice.ErrWrongResult) != tc.isRefused {
			t.Errorf("%s: %v", tc.name, err)
		}
	}
}
