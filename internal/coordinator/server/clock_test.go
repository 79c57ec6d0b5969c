package server

import (
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// The clock of a coordinator jumps by an hour, forward and back. No client whose token is valid for another day is refused, and no data
// that are still needed are deleted.
func TestClockJumpsByAnHour(t *testing.T) {
	c := start(t, nil)
	admin := c.admin(t)
	c.until(t, func(st *ledger.State) bool { return st.Feature() >= 5 })
	day := token(t, admin, api.CreateToken{Name: "day", Scope: "read", TTLSeconds: 24 * 3600})
	join := token(t, admin, api.CreateToken{Name: "gpus", Scope: "join", Uses: 1})
	in := api.Ask{ID: "r1", Incarnation: 5}
	_, _, header := c.call(t, "POST", "/v1/pool/ask", join, in)
	shown := header.Get(api.CredentialHeader)
	uploadData(t, admin, "1,2\n3,4\n")
	for _, jump := range []time.Duration{time.Hour, -time.Hour} {
		c.shift(jump)
		if status, _, _ := c.call(t, "GET", "/v1/experiments", day, nil); status != 200 {
			t.Errorf("a clock that jumps by %v: status %d for a token of a day, want 200", jump, status)
		}
		status, _, header := c.call(t, "POST", "/v1/pool/ask", shown, in)
		if shown = header.Get(api.CredentialHeader); status != 200 || shown == "" {
			t.Errorf("a clock that jumps by %v: status %d for a replica's credential, and %q, want 200 and a fresh one", jump, status, shown)
		}
		if err := c.dropData(t.Context(), c.now()); err != nil {
			t.Fatal(err)
		}
		if all, err := admin.DataFiles(t.Context()); err != nil || len(all.Items) != 1 {
			t.Errorf("a clock that jumps by %v: %d files of data (%v), want the one that was uploaded a moment ago", jump, len(all.Items), err)
		}
	}
}
