package runs

import (
	"bytes"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
)

// findRowHashes returns the files of a folder that have a record of rows, also as a text within JSON.
func findRowHashes(t *testing.T, dir string) (names []string) {
	t.Helper()
	err := fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		content, err := os.ReadFile(filepath.Join(dir, name))
		if bytes.Contains(content, []byte(`"keys":`)) || bytes.Contains(content, []byte(`\"keys\":`)) {
			names = append(names, name)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return names
}

func TestWeightsHaveNoHashesOfRows(t *testing.T) {
	t.Parallel()
	dir, lines := t.TempDir(), modeltest.NormalLines(1, 100, 2)
	writeLines(t, dir, lines)
	first := trainedOn(t, dir, pairsData, gaussianRun, Options{})
	if got := findRowHashes(t, first); !slices.Equal(got, []string{experiment.SeenRowsFile}) {
		t.Errorf("hashes in %v, want only in their own file", got)
	}

	writeLines(t, dir, modeltest.NormalLines(2, 10, 2), lines)
	cfg := modeltest.ParseOnFiles(t, dir, pairsData, gaussianRun, "train.params="+filepath.Join(first, modelFile))
	warm, err := Train(t.Context(), cfg, Options{Out: filepath.Join(dir, "warm")})
	if err != nil || warm.Evaluation.NLL == nil {
		t.Fatalf("a warm start from the run's folder: %v, %+v, want test figures", err, warm)
	}
	energies := func() []float64 {
		run := opened(t, warm.Dir, OpenOptions{WithoutRows: true})
		e, err := run.Parts.EnergiesInUnits(run.Trainer, []float64{0, 1, 2, 3})
		if err != nil {
			t.Fatal(err)
		}
		return e
	}
	want := energies()
	if err := RemoveRowHashes(warm.Dir); err != nil {
		t.Fatal(err)
	}
	if got, left := energies(), findRowHashes(t, warm.Dir); !slices.Equal(got, want) || left != nil {
		t.Errorf("energies %v and hashes in %v, want %v and none", got, left, want)
	}
}
