package server

import (
	"net/http"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// Every route below an experiment is tried, so that a new one cannot forget the owner.
func TestOnlyItsOwnerOrAnAdminChangesAnExperiment(t *testing.T) {
	for _, ownersOnly := range []bool{false, true} {
		c := startWith(t, nil, func(o *Options) { o.OwnersOnly = ownersOnly })
		admin := c.admin(t)
		ada := token(t, admin, api.CreateToken{Name: "ada", Scope: api.ScopeOperate})
		secrets := map[string]string{
			"ada":          ada,
			"ada's second": token(t, admin, api.CreateToken{Name: "laptop", Scope: api.ScopeOperate, Owner: "ada"}),
			"an admin":     c.firstToken(t),
			"bob":          token(t, admin, api.CreateToken{Name: "bob", Scope: api.ScopeOperate, Owner: "bob"}),
		}
		_, id := submit(t, c.client(t, ada), "moons")
		c.atWork(t, id)
		changes := 0
		for _, rt := range c.routes {
			if !strings.Contains(rt.path, "{name}") {
				continue
			}
			path := strings.NewReplacer("{name}", "moons", "{replica}", "r0", "{step}", "0").Replace(rt.path)
			for who, secret := range secrets {
				status, answer, _ := c.call(t, rt.method, path, secret, "{}")
				want := ownersOnly && who == "bob" && rt.method != http.MethodGet
				if refused := status == http.StatusForbidden; refused != want || refused && !strings.Contains(string(answer), "belongs to ada") {
					t.Errorf("owners only %v, %s %s by %s: %d %s", ownersOnly, rt.method, path, who, status, answer)
				}
				if want {
					changes++
				}
			}
		}
		if ownersOnly && changes == 0 {
			t.Error("no route changes an experiment")
		}
	}
}

func TestPeopleOwnTheirExperiments(t *testing.T) {
	c, _ := startWithPeople(t, &book{})
	c.ownersOnly = true
	submit(t, c.client(t, sessionFor(t, c, "Ada@example.org", ledger.Operate)), "moons")
	for _, tc := range []struct {
		person string
		scope  ledger.Scope
		want   int
	}{
		{"bob@example.org", ledger.Operate, http.StatusForbidden},
		{"ada@example.org", ledger.Read, http.StatusForbidden},
		{"ada@example.org", ledger.Operate, http.StatusOK},
		{"eve@example.org", ledger.Admin, http.StatusOK},
	} {
		if status, answer, _ := c.call(t, "PATCH", "/v1/experiments/moons", sessionFor(t, c, tc.person, tc.scope), api.Patch{Desired: api.Pause}); status != tc.want {
			t.Errorf("%s with the scope %s: %d %s, want %d", tc.person, tc.scope, status, answer, tc.want)
		}
	}
}
