package server

import (
	"bufio"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// watchPage opens the stream of the live page, and returns what waits for a line with all of some parts.
func watchPage(t *testing.T, c *tested, secret string, experiments ...string) (until func(parts ...string) string) {
	t.Helper()
	req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, c.url+dashboard.StreamPath+"?run="+strings.Join(experiments, "&run="), nil)
	if err != nil {
		t.Fatal(err)
	}
	req.Header.Set("Authorization", "Bearer "+secret)
	res, err := http.DefaultTransport.RoundTrip(req)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { res.Body.Close() })
	if res.StatusCode != http.StatusOK {
		t.Fatalf("status %s", res.Status)
	}
	lines := bufio.NewScanner(res.Body)
	lines.Buffer(nil, 1<<20)
	late := time.AfterFunc(20*time.Second, func() { res.Body.Close() })
	t.Cleanup(func() { late.Stop() })
	return func(parts ...string) string {
		t.Helper()
	line:
		for lines.Scan() {
			for _, part := range parts {
				if !strings.Contains(lines.Text(), part) {
					continue line
				}
			}
			return lines.Text()
		}
		t.Fatalf("the stream ended before %q", parts)
		return ""
	}
}

func TestThePageShowsAnExperiment(t *testing.T) {
	t.Parallel()
	c := start(t, nil)
	client := c.admin(t)
	reader := token(t, client, api.CreateToken{Name: "wall", Scope: api.ScopeRead})
	_, id := submit(t, client, "moons")
	c.work.metrics.add(0)
	until := watchPage(t, c, reader, "moons")
	until(`"run":"moons"`, `"phase":"queued"`)
	until(`{"step":0,"seconds":0.5,"loss":1}`)
	c.atWork(t, id)
	c.cut(t, id, 1, 10)
	until(`"reason":"checkpoint"`)
	until(`"phase":"running"`, `"name":"r0","kind":"replica","state":"active","work":"shards 0, 1, 2, 3"`, `"kind":"coordinator","state":"leader"`, `"cuts":[{"step":10`, `"betas":[0.1,1]`)

	// Its driver follows the walkers.
	driven := dashboard.NewLive()
	driven.Begin(dashboard.Run{ID: id.String()}, dashboard.About{})
	driven.Walkers(10, []int32{1, 0}, []float64{0.2, 1})
	c.work.drive(driven)
	until(`"betas":[0.2,1]`, `"walkers":[[1,0]]`)

	if err := client.RevokeToken(t.Context(), "wall"); err != nil {
		t.Fatal(err)
	}
	until("event: refused")
	if status, _, _ := c.call(t, "GET", dashboard.StreamPath, reader, nil); status != http.StatusUnauthorized {
		t.Errorf("status %d with a revoked token", status)
	}
}

func TestThePageIsForWhoeverMaySeeAnExperiment(t *testing.T) {
	c := start(t, nil)
	client := c.admin(t)
	submit(t, client, "moons")
	submit(t, client, "secret")
	some := token(t, client, api.CreateToken{Name: "some", Scope: api.ScopeRead, Experiments: "moons"})
	join := token(t, client, api.CreateToken{Name: "join", Scope: api.ScopeJoin})
	for _, tc := range []struct {
		name, path, token string
		status            int
		want              string
	}{
		{"the page", dashboard.PagePath, "", 200, "<!doctype html>"},
		{"a file of it", dashboard.PagePath + "/main.js", "", 200, "hashchange"},
		{"a file that is not there", dashboard.PagePath + "/none.js", "", 404, "not_found"},
		{"no token", dashboard.StreamPath, "", 401, "unauthorized"},
		{"a token for replicas", dashboard.StreamPath, join, 403, "forbidden"},
		{"an experiment of others", dashboard.StreamPath + "?run=secret", some, 403, "forbidden"},
	} {
		status, answer, _ := c.call(t, "GET", tc.path, tc.token, nil)
		if status != tc.status || !strings.Contains(string(answer), tc.want) {
			t.Errorf("%s: status %d, want %d: %.200s", tc.name, status, tc.status, answer)
		}
	}
	for _, path := range []string{"/", "/ui/"} { // as people type it
		if status, _, header := c.call(t, "GET", path, "", nil); status != http.StatusFound || header.Get("Location") != dashboard.PagePath {
			t.Errorf("%s: status %d to %q", path, status, header.Get("Location"))
		}
	}
	until := watchPage(t, c, some, "moons")
	for line := until("data: "); !strings.Contains(line, `"settings"`); line = until("data: ") {
		if strings.Contains(line, "secret") {
			t.Errorf("told of another's experiment: %s", line)
		}
	}
}
