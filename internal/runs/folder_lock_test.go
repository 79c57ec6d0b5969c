package runs

import (
	"errors"
	"os"
	"path/filepath"
	"sync"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

func TestOneOfSimultaneousStartsGetsTheFolder(t *testing.T) {
	for range 20 {
		out := filepath.Join(t.TempDir(), "run")
		won := make(chan *newFolder, 4)
		var starts sync.WaitGroup
		for range cap(won) {
			starts.Go(func() {
				f, err := createFolder(t.Context(), out)
				if err == nil {
					won <- f
				} else if !errors.Is(err, files.ErrHeld) {
					t.Errorf("%v, want the folder to be in use", err)
				}
			})
		}
		starts.Wait()
		if len(won) != 1 {
			t.Fatalf("%d starts have the folder, want 1", len(won))
		}
		if err := (<-won).discard(); err != nil {
			t.Fatal(err)
		}
	}
}

func TestLeftoversOfAKilledStartDoNotBlockTheFolder(t *testing.T) {
	f, err := createFolder(t.Context(), filepath.Join(t.TempDir(), "run"))
	if err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(os.Mkdir(f.path(".tmp-spool-1"), 0o700), f.held.Unlock()); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{".tmp-2", sharedFile, "slurm-7.out"} {
		write(t, f.path(name), "x")
	}
	cfg, failing := parse(t, backend.Go, small, "train.steps=2"), options(f.dir)
	failing.Params = "none.safetensors"
	if _, err := Train(t.Context(), cfg, failing); !errors.Is(err, os.ErrNotExist) {
		t.Fatalf("%v, want an error about the weights", err)
	}
	if _, err := Train(t.Context(), cfg, options(f.dir)); err != nil {
		t.Fatal(err)
	}
	if f.has(".tmp-spool-1") || f.has(".tmp-2") || !f.has("slurm-7.out") {
		t.Errorf("%v, want the user's log and no temporary files", leftovers(t, f.dir))
	}
}
