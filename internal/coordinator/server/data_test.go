package server

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/replica/datafiles"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// uploadData brings a file to the coordinators, in parts of ten bytes.
func uploadData(t *testing.T, c *api.Client, data string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "moons.csv")
	if err := os.WriteFile(path, []byte(data), 0o600); err != nil {
		t.Fatal(err)
	}
	content, err := datafiles.Open(path, nil)
	if err != nil {
		t.Fatal(err)
	}
	defer content.Close()
	file, err := content.Measure(t.Context(), 10, nil)
	if err != nil {
		t.Fatal(err)
	}
	if err := datafiles.Upload(t.Context(), c, content, file, nil); err != nil {
		t.Fatal(err)
	}
	return file.Hash
}

func refusedWith(err error, code api.Code) bool {
	var e *api.Error
	return errors.As(err, &e) && e.Code == code
}

func TestDataComeFromWhoeverSubmitsAndGoToReplicas(t *testing.T) {
	c := start(t, nil)
	admin := c.admin(t)
	c.until(t, func(st *ledger.State) bool { return st.Feature() >= 5 })
	const text = "x,y\n1,2\n3,4\n5,6\n7,8\n"
	hash := uploadData(t, admin, text)
	yaml := fmt.Sprintf("shards: 1\npath: sha256:%s:moons.csv\n", hash)
	if _, err := admin.Submit(t.Context(), api.Submit{Name: "ada-moons", YAML: yaml, Labels: "kind=toy,thesis="}); err != nil {
		t.Fatal(err)
	}
	other := fmt.Sprintf("shards: 1\npath: sha256:%064d:moons.csv\n", 0)
	if _, err := admin.Submit(t.Context(), api.Submit{Name: "late", YAML: other}); !refusedWith(err, api.NotFound) {
		t.Errorf("an experiment whose data are not here: %v, want %s", err, api.NotFound)
	}
	exp, err := admin.Experiment(t.Context(), "ada-moons")
	if err != nil || exp.Labels != "kind=toy,thesis=" {
		t.Errorf("labels %q (%v), want those it was submitted with", exp.Labels, err)
	}

	for experiments, may := range map[string]bool{"": true, "ada-*": true, "bob-*": false} {
		replica := c.client(t, token(t, admin, api.CreateToken{Name: "join-" + strings.Trim("x"+experiments, "*-"), Scope: api.ScopeJoin, Experiments: experiments}))
		cache := &datafiles.Cache{Dir: t.TempDir()}
		path, release, err := cache.Get(t.Context(), replica, hash, "moons.csv")
		if !may {
			if !refusedWith(err, api.Forbidden) {
				t.Errorf("a replica for %s: %v, want %s", experiments, err, api.Forbidden)
			}
			continue
		}
		if err != nil {
			t.Fatal(err)
		}
		release()
		if got, err := os.ReadFile(path); err != nil || string(got) != text {
			t.Errorf("a replica for %q has %q (%v), want %q", experiments, got, err, text)
		}
		if _, err := replica.Experiments(t.Context()); !refusedWith(err, api.Forbidden) {
			t.Errorf("a replica lists experiments: %v, want %s", err, api.Forbidden)
		}
	}
	cut := []byte("what is no data")
	digest, err := c.node.PutBlob(t.Context(), cut)
	if err != nil {
		t.Fatal(err)
	}
	replica := c.client(t, token(t, admin, api.CreateToken{Name: "curious", Scope: api.ScopeJoin}))
	if _, err := replica.Blob(t.Context(), digest.String(), new(bytes.Buffer)); !refusedWith(err, api.Forbidden) {
		t.Errorf("a replica reads another blob: %v, want %s", err, api.Forbidden)
	}
}

func TestDataThatNobodyNeedsGo(t *testing.T) {
	c := start(t, nil)
	admin := c.admin(t)
	c.until(t, func(st *ledger.State) bool { return st.Feature() >= 5 })
	needed, idle := uploadData(t, admin, "1,2\n3,4\n"), uploadData(t, admin, "5,6\n7,8\n")
	if _, err := admin.Submit(t.Context(), api.Submit{Name: "moons", YAML: fmt.Sprintf("shards: 1\npath: sha256:%s:a\n", needed)}); err != nil {
		t.Fatal(err)
	}
	left := func(now time.Time) (hashes []string) {
		t.Helper()
		if err := c.dropData(t.Context(), now); err != nil {
			t.Fatal(err)
		}
		all, err := admin.DataFiles(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		for _, f := range all.Items {
			hashes = append(hashes, f.Hash)
		}
		return hashes
	}
	if got := left(time.Now()); len(got) != 2 {
		t.Errorf("at once: %v, want both", got)
	}
	if got := left(time.Now().Add(dataLife + time.Minute)); len(got) != 1 || got[0] != needed {
		t.Errorf("a day later: %v, want %s, not %s", got, needed, idle)
	}
}
