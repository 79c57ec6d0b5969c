package coordinator_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sync"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/coordinator"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/averaging"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
)

// onLedger returns a fleet of two replicas whose cuts are in a ledger, and a function that returns the parts of the last one by name.
func onLedger(t *testing.T, s scenario) (*coordinator.Fleet, *consensus.Node, func() map[string]ledger.Digest) {
	t.Helper()
	n, id := node(t, s)
	c := newCrew(t, testutil.Backend(t, backend.Go))
	living, over := context.WithCancel(context.Background())
	t.Cleanup(over)
	for i := range 2 {
		c.add(living, fmt.Sprint(i))
	}
	f, _ := successor(t, s, c, n, id, "a")
	t.Cleanup(f.Close)
	if err := f.Resume(); err != nil {
		t.Fatal(err)
	}
	return f, n, func() map[string]ledger.Digest {
		parts := map[string]ledger.Digest{}
		_, _, err := n.View(t.Context(), consensus.Leader, func(s *ledger.State) {
			exp, _ := s.ByID(id)
			for _, p := range exp.Cuts[len(exp.Cuts)-1].Parts {
				parts[p.Name] = p.Digest
			}
		})
		if err != nil {
			t.Fatal(err)
		}
		return parts
	}
}

// tally counts how often blobs are moved, by their digests.
type tally struct {
	mu    sync.Mutex
	times map[ledger.Digest]int
}

func (c *tally) add(digest ledger.Digest) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.times[digest]++
}

func TestIdenticalFilesAreSentOnce(t *testing.T) {
	s := scenario{Kind: backend.Go, Exchange: "state", LR: 0.02, Averaging: averaging.Config{Groups: 3, Outer: "sync"}.WithDefaults(),
		Layout: engine.Layout{Placement: "ladder", Split: 1, Rungs: 3, Chains: 8, Groups: 3}}
	f, _, parts := onLedger(t, s)
	train(t, f, 3)
	pulled := tally{times: map[ledger.Digest]int{}}
	f.Spy(pulled.add, nil, nil)
	if err := f.Save(); err != nil {
		t.Fatal(err)
	}
	last := parts()
	for group := range 3 {
		for file, shared := range map[string]bool{"params": true, "optimizer": true, "chains": false} {
			digest := last[fmt.Sprintf("group%d-%s.safetensors", group, file)]
			if same := digest == last["group0-"+file+".safetensors"]; pulled.times[digest] != 1 || group > 0 && same != shared {
				t.Errorf("%s of group %d: pulled %d times, the same as that of group 0: %v, want once and %v", file, group, pulled.times[digest], same, shared)
			}
		}
	}
}

// The training goes on while a cut is streamed. If that fails, it continues from the cut before.
func TestACutIsGivenUpWithItsLead(t *testing.T) {
	s := byRung(backend.Go)
	want := alone(t, testutil.Backend(t, backend.Go), s)
	f, _, _ := onLedger(t, s)
	train(t, f, 3)
	if err := f.Save(); err != nil {
		t.Fatal(err)
	}
	train(t, f, 5) // the statistics are reset here, which must be repeated although the lost cut had it
	first, fail := make(chan struct{}, 1), make(chan struct{})
	first <- struct{}{}
	f.Spy(nil, nil, func() error {
		select {
		case <-first:
			<-fail
			return io.ErrClosedPipe
		default:
			return nil
		}
	})
	if err := f.BeginCut(); err != nil {
		t.Fatal(err)
	}
	train(t, f, 9)
	close(fail)
	train(t, f, steps)
	if got := digest(t, f); got != want || f.Lost() != 1 || f.Redone() < 6 {
		t.Errorf("digest %.12s, %d replicas lost, %d steps repeated, want %.12s, 1 and at least 6", got, f.Lost(), f.Redone(), want)
	}
}

func TestOnlyTheLeadPullsTheOptimizer(t *testing.T) {
	s := byRung(backend.Go)
	want := alone(t, testutil.Backend(t, backend.Go), s)
	f, _, parts := onLedger(t, s)
	train(t, f, 3)
	if err := f.Save(); err != nil {
		t.Fatal(err)
	}
	third, served := parts(), tally{times: map[ledger.Digest]int{}}
	f.Spy(nil, served.add, nil)
	if err := f.Resume(); err != nil {
		t.Fatal(err)
	}
	for file, want := range map[string]int{"params": 2, "chains": 2, "optimizer": 1} {
		if got := served.times[third[file+".safetensors"]]; got != want {
			t.Errorf("%s: pulled %d times, want %d", file, got, want)
		}
	}
	train(t, f, steps)
	if got := digest(t, f); got != want {
		t.Errorf("digest %.12s, want %.12s", got, want)
	}
}

// The coordinator has its last cut only on the disk, and must not send a damaged file from there.
func TestADamagedFileIsNotRestored(t *testing.T) {
	f, n, parts := onLedger(t, byRung(backend.Go))
	train(t, f, 3)
	if err := f.Save(); err != nil {
		t.Fatal(err)
	}
	path := n.Blobs().Path(parts()["optimizer.safetensors"])
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	data[len(data)-1] ^= 1
	if err := errors.Join(os.Chmod(path, 0o600), os.WriteFile(path, data, 0o600)); err != nil {
		t.Fatal(err)
	}
	if err := f.Resume(); err != nil || f.Step() != 0 {
		t.Errorf("continues from step %d, %v, want the cut of step 0", f.Step(), err)
	}
}

// Without a Store, the Fleet goes back to the folder in which the caller has saved the last cut.
func TestASpoolSavesAndRestoresCuts(t *testing.T) {
	b, s := testutil.Backend(t, backend.Go), byRung(backend.Go)
	want, dir := alone(t, b, s), t.TempDir()
	store, left := checkpoint.Store{Dir: t.TempDir(), Keep: 1}, filepath.Join(dir, ".tmp-spool-of-a-killed-process")
	if err := os.Mkdir(left, 0o755); err != nil {
		t.Fatal(err)
	}
	open := func() *coordinator.Fleet {
		c := newCrew(t, b)
		for i := range 2 {
			c.add(t.Context(), fmt.Sprint(i))
		}
		f, err := coordinator.New(t.Context(), coordinator.Config{
			Server: c.server, Token: token, SpoolDir: dir, Experiment: s.offer(), Layout: s.Layout, Averaging: s.Averaging, Replicas: 2, Steps: steps, Every: []int{3, 5},
		})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(f.Close)
		return f
	}
	chainsOnly := func(cut *checkpoint.Cut) error {
		if len(cut.Files) != 1 || cut.Files["chains"] == nil {
			return fmt.Errorf("%d files in memory, want the chains alone", len(cut.Files))
		}
		return nil
	}
	f := open()
	if err := f.Start(); err != nil {
		t.Fatal(err)
	}
	train(t, f, 3)
	refusal := errors.New("refused")
	if _, err := f.SaveIn(store, func(*checkpoint.Cut) error { return refusal }); !errors.Is(err, refusal) {
		t.Errorf("%v, want the refusal", err)
	}
	if _, err := store.Latest(); !errors.Is(err, checkpoint.ErrNoCut) {
		t.Errorf("%v after a refusal, want no cut", err)
	}
	saved, err := f.SaveIn(store, chainsOnly)
	if err != nil {
		t.Fatal(err)
	}
	f.Close()
	if entries, err := os.ReadDir(dir); err != nil || len(entries) > 0 {
		t.Errorf("%v, %v: want no spool after the end", entries, err)
	}

	cut, err := store.Latest()
	if err != nil || cut.Digest != saved {
		t.Fatalf("%v, want the cut %.12s", err, saved)
	}
	f = open()
	if err := f.Restore(cut); err != nil {
		t.Fatal(err)
	}
	train(t, f, 5)
	f.Evict("0")
	train(t, f, steps)
	if got, err := f.SaveIn(store, chainsOnly); err != nil || got != want || f.Redone() < 2 {
		t.Errorf("%v, digest %.12s after %d repeated steps, want %.12s and at least 2", err, got, f.Redone(), want)
	}
}
