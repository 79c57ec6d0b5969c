package server

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/blobs"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
)

// collecting is a node that deletes unused blobs just before each ledger entry, even new ones.
type collecting struct {
	Node
	store *blobs.Store
}

func (c collecting) Blobs() *blobs.Store { return c.store }

func (c collecting) Blob(_ context.Context, d ledger.Digest) ([]byte, error) { return c.store.Read(d) }

func (c collecting) OpenBlob(_ context.Context, d ledger.Digest) (io.ReadSeekCloser, int64, error) {
	return c.store.Open(d)
}

func (c collecting) Apply(ctx context.Context, exp ledger.ID, cmd ledger.Command) (ledger.Outcome, error) {
	if _, err := c.store.GC(ctx, func(ledger.Digest) bool { return false }); err != nil {
		return ledger.Outcome{}, err
	}
	return c.Node.Apply(ctx, exp, cmd)
}

// rest creates an experiment that is paused at the cut of step 10.
func (c *tested) rest(t *testing.T, name string) {
	t.Helper()
	c.until(t, func(st *ledger.State) bool { return st.Feature() >= 5 })
	_, id := submit(t, c.admin(t), name)
	c.atWork(t, id)
	c.cut(t, id, 1, 10)
	c.apply(t, id, ledger.ExpSet{Desired: ledger.Pause})
	c.apply(t, id, ledger.GenerationOpen{Number: 2, From: 10})
	c.apply(t, id, ledger.ExpPhase{Phase: ledger.Paused})
}

// fetching is a new leader that has not fetched the uploaded blobs yet.
type fetching struct {
	Node
	store *blobs.Store
}

func (f fetching) Blobs() *blobs.Store { return f.store }

// An upload is on most coordinators, but perhaps not on the next leader.
func TestUploadsOutliveALeader(t *testing.T) {
	c := start(t, nil)
	c.rest(t, "moons")
	manifest, chains := c.put(t, `{"step": 10}`), c.put(t, "other chains")
	store, err := blobs.Open(blobs.Config{Dir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	s, err := New(Options{Name: "a", Node: fetching{c.node, store}, Work: c.work, Check: pretend, TokenFile: filepath.Join(t.TempDir(), "token")})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	body := fmt.Sprintf(`{"manifest": %q, "parts": [{"name": "chains", "digest": %q, "bytes": 12}]}`, manifest, chains)
	r := httptest.NewRequestWithContext(t.Context(), "POST", "/v1/experiments/moons/cuts/10", strings.NewReader(body))
	r.Header.Set("Authorization", "Bearer "+c.firstToken(t))
	w := httptest.NewRecorder()
	if s.handler().ServeHTTP(w, r); w.Code != http.StatusOK {
		t.Errorf("%d %s, want the cut taken", w.Code, w.Body)
	}
}

// An old upload may be deleted at any time, but not between the check that it exists and the entry that names it.
func TestBlobsStayUntilAnEntryNamesThem(t *testing.T) {
	c := start(t, nil)
	c.rest(t, "moons")
	admin := c.firstToken(t)
	store, err := blobs.Open(blobs.Config{Dir: t.TempDir(), Grace: time.Nanosecond})
	if err != nil {
		t.Fatal(err)
	}
	s, err := New(Options{Name: "a", Node: collecting{c.node, store}, Work: c.work, Check: pretend, TokenFile: filepath.Join(t.TempDir(), "token")})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	manifest, chains := `{"step": 10}`, "other chains"
	cut := fmt.Sprintf(`"manifest": %q, "parts": [{"name": "chains", "digest": %q, "bytes": 12}]`, digestOf(manifest), digestOf(chains))
	for _, tc := range []struct{ method, path, body, names string }{
		{"PUT", "/v1/data/" + digestOf("a file"), fmt.Sprintf(`{"bytes": 4, "part_bytes": 10, "parts": [%q]}`, digestOf("part")), "part"},
		{"POST", "/v1/experiments", fmt.Sprintf(`{"uid": "%032d", "name": "other", "yaml": "shards: 4\nmodel: blob:%s"}`, 7, digestOf("model")), "model"},
		{"PUT", "/v1/experiments/moons/ladder", `{"yaml": "shards: 6", ` + cut + `, "conservation": {}}`, chains},
		{"POST", "/v1/experiments/moons/cuts/10", `{` + cut + `}`, chains},
	} {
		for _, data := range []string{manifest, tc.names} {
			digest, _ := blobs.ParseDigest(digestOf(data))
			if err := store.Put(t.Context(), digest, int64(len(data)), strings.NewReader(data)); err != nil {
				t.Fatal(err)
			}
		}
		r := httptest.NewRequestWithContext(t.Context(), tc.method, tc.path, strings.NewReader(tc.body))
		r.Header.Set("Authorization", "Bearer "+admin)
		w := httptest.NewRecorder()
		s.handler().ServeHTTP(w, r)
		if w.Code >= 300 {
			t.Errorf("%s %s: %d %s", tc.method, tc.path, w.Code, w.Body)
		}
		if digest, _ := blobs.ParseDigest(digestOf(tc.names)); !store.Has(digest) {
			t.Errorf("%s %s: %q is named and gone", tc.method, tc.path, tc.names)
		}
	}
}
