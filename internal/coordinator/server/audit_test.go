package server

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// book is an audit log.
type book struct {
	mu     sync.Mutex
	text   bytes.Buffer
	broken bool
}

func (b *book) Write(line []byte) (int, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.broken {
		return 0, errors.New("no space left on device")
	}
	return b.text.Write(line)
}

// deeds returns the lines so far, and forgets them.
func (b *book) deeds(t *testing.T) string {
	t.Helper()
	b.mu.Lock()
	defer b.mu.Unlock()
	var out []string
	for line := range bytes.Lines(b.text.Bytes()) {
		var d deed
		if err := json.Unmarshal(line, &d); err != nil || d.Time.IsZero() || d.Coordinator != "a" || d.From != "127.0.0.1" {
			t.Errorf("line %s: %v", line, err)
		}
		out = append(out, fmt.Sprintf("%s: %s %s, %s", d.By, d.Action, d.Object, d.Outcome))
	}
	b.text.Reset()
	return strings.Join(out, "\n")
}

// The audit log has every change and every refused change, but no reads.
func TestAuditLog(t *testing.T) {
	b := &book{}
	c := startWith(t, nil, func(o *Options) { o.Audit = b })
	admin := c.admin(t)
	expect := func(want string) {
		t.Helper()
		if got := b.deeds(t); got != want {
			t.Errorf("got:\n%s\nwant:\n%s", got, want)
		}
	}
	ada := c.client(t, token(t, admin, api.CreateToken{Name: "ada", Scope: api.ScopeOperate, Experiments: "ada-*"}))
	expect("bootstrap: token.create ada, done")

	if _, err := ada.Submit(t.Context(), api.Submit{Name: "ada-1", YAML: "shards: 4", DryRun: true}); err != nil {
		t.Fatal(err)
	}
	submit(t, ada, "ada-1")
	if _, err := ada.Experiments(t.Context()); err != nil {
		t.Fatal(err)
	}
	expect("ada: experiment.submit ada-1, done")

	_, _ = ada.Submit(t.Context(), api.Submit{Name: "bob-1", YAML: "shards: 4"})
	_, _ = ada.Patch(t.Context(), "ada-1", api.Patch{Desired: api.Cancel}, 0)
	_ = ada.Delete(t.Context(), "ada-1", 0)
	_ = ada.RevokeToken(t.Context(), "bootstrap")
	_, _, _ = c.call(t, "DELETE", "/v1/experiments/ada-1", "kelvin_of_nobody", nil)
	expect(`ada: experiment.submit bob-1, forbidden
ada: experiment.cancel ada-1, done
ada: experiment.delete ada-1, conflict
ada: token.revoke bootstrap, forbidden`)

	id := ledger.ID{}
	_, _, _ = c.node.View(t.Context(), 0, func(st *ledger.State) { e, _ := st.Experiment("ada-1"); id = e.ID })
	c.apply(t, id, ledger.ExpPhase{Phase: ledger.Cancelled})
	if err := ada.Delete(t.Context(), "ada-1", 0); err != nil {
		t.Fatal(err)
	}
	if _, err := admin.PutQuota(t.Context(), "ada", api.PutQuota{Experiments: 3}); err != nil {
		t.Fatal(err)
	}
	expect("ada: experiment.delete ada-1, done\nbootstrap: quota.set ada, done")

	b.mu.Lock()
	b.broken = true
	b.mu.Unlock()
	submit(t, ada, "ada-2") // it succeeds
	if !strings.Contains(c.log.String(), "a line of the audit log is lost") {
		t.Error("nothing says that the line is lost")
	}
}

// Every request that changes something is in the audit log, except for uploads that a later change will name. Readers change nothing.
func TestEveryChangeIsAudited(t *testing.T) {
	c := start(t, nil)
	for _, rt := range c.routes {
		unnamed := strings.Contains(rt.path, "/blobs/") || strings.Contains(rt.path, "/data/") || strings.Contains(rt.path, "/pool/")
		if changes := rt.method != "GET" && !unnamed && !strings.Contains(rt.path, "/readers/"); changes && rt.audit == "" {
			t.Errorf("%s %s is not", rt.method, rt.path)
		}
	}
}

// A request that was forwarded is in the log once, with the address of the client.
func TestAuditLogOfThree(t *testing.T) {
	t.Parallel()
	b := &book{}
	all, leader := startThreeWith(t, func(o *Options) { o.Audit = b })
	client := all[(leader+1)%3].client(t, all[leader].firstToken(t))
	submit(t, client, "moons")
	b.mu.Lock()
	defer b.mu.Unlock()
	var d deed
	if err := json.Unmarshal(b.text.Bytes(), &d); err != nil || d.Coordinator != all[leader].name || d.From != "127.0.0.1" || d.Object != "moons" {
		t.Errorf("%v: %s", err, b.text.Bytes())
	}
}
