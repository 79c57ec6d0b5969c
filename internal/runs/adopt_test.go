package runs

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
)

// A run is only in its folder until a coordinator takes it over. The coordinator's ledger, or that of an earlier version, may be newer than
// cuts/, damaged, or missing: the run continues from the newest complete cut, and the ledger is removed.
func TestResumeAfterACoordinator(t *testing.T) {
	calm, _ := trained(t)
	if (folder{dir: calm}).has(coordinatorFolder) {
		t.Error("a training wrote a ledger")
	}
	want := resumed(t, calm, 9)
	for _, tc := range []struct {
		name   string
		change func(t *testing.T, dir string)
	}{
		{"as it was left", func(*testing.T, string) {}},
		{"the last cut was not linked", func(t *testing.T, dir string) {
			if err := os.RemoveAll(filepath.Join(dir, cutsFolder, "00000006")); err != nil {
				t.Fatal(err)
			}
		}},
		{"the ledger's node file is damaged", func(t *testing.T, dir string) {
			if err := os.WriteFile(filepath.Join(dir, coordinatorFolder, "raft", "log", "mark"), []byte("?"), 0o600); err != nil {
				t.Fatal(err)
			}
		}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			dir, _ := trained(t)
			adopt(t, dir)
			tc.change(t, dir)
			if got := resumed(t, dir, 9); got != want {
				t.Errorf("digest %.12s, want %.12s", got, want)
			}
			if (folder{dir: dir}).has(coordinatorFolder) {
				t.Error("the ledger is still there, and no longer says what the state of the run is")
			}
		})
	}
}

func adopt(t *testing.T, dir string) {
	t.Helper()
	at := filepath.Join(dir, coordinatorFolder)
	if err := Adopt(t.Context(), at); err != nil {
		t.Fatal(err)
	}
	if name := consensus.NameIn(at); name != keeperName {
		t.Fatalf("the data directory belongs to %q, want %q", name, keeperName)
	}
}

// A run can be taken over only if it is not training, and only into its own folder.
func TestAdoptLeavesAllElseAlone(t *testing.T) {
	dir, _ := trained(t)
	for _, at := range []string{filepath.Join(dir, "data"), filepath.Join(t.TempDir(), coordinatorFolder)} {
		if err := Adopt(t.Context(), at); err != nil {
			t.Error(err)
		}
		if _, err := os.Stat(at); err == nil {
			t.Errorf("%s was made", at)
		}
	}
	held, err := folder{dir: dir}.lock(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if err := Adopt(t.Context(), filepath.Join(dir, coordinatorFolder)); !errors.Is(err, files.ErrHeld) {
		t.Errorf("%v, want an error that says that the run is in use", err)
	}
	if err := held.Unlock(); err != nil {
		t.Fatal(err)
	}
	adopt(t, dir)
	adopt(t, dir) // the second time nothing changes
}

// A ledger that another process uses, or that contains more than this run, must not be removed.
func TestResumeLeavesOthersLedgers(t *testing.T) {
	dir, _ := trained(t)
	again := func() error {
		opts := options(dir)
		opts.Resume = true
		cfg, err := LoadExperiment(dir)
		if err != nil {
			return err
		}
		_, err = Train(t.Context(), cfg, opts)
		return err
	}
	adopt(t, dir)
	at := filepath.Join(dir, coordinatorFolder)
	node, err := consensus.Open(t.Context(), consensus.Config{Name: keeperName, DataDir: at, SegmentSize: 1 << 20})
	if err != nil {
		t.Fatal(err)
	}
	lead, err := node.Leadership(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if err := again(); err == nil || !strings.Contains(err.Error(), "in use") {
		t.Errorf("error %v, want one that says who uses the ledger", err)
	}
	other := ledger.ID{7}
	out, err := node.Apply(lead, other, ledger.ExpCreate{Name: "other", Owner: "me", Spec: []byte("x"), Steps: 1, Shards: 1, Min: 1})
	if err := errors.Join(err, out.Err); err != nil {
		t.Fatal(err)
	}
	if err := node.Close(); err != nil {
		t.Fatal(err)
	}
	if err := again(); err == nil || !strings.Contains(err.Error(), "2 experiments") {
		t.Errorf("error %v, want one that counts the experiments", err)
	}
}
