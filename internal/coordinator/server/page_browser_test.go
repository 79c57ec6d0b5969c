package server

import (
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/browser"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testwait"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// An open page finds the next leader without asking for a token again, and says so when its link ends while it shows the table.
func TestThePageFollowsAChangeOfLeader(t *testing.T) {
	testlength.Slow(t)
	page := browser.Open(t)
	all, first := startThree(t)
	leader, next := all[first], all[(first+1)%3]
	admin := leader.admin(t)
	reader := token(t, admin, api.CreateToken{Name: "wall", Scope: api.ScopeRead})
	submit(t, admin, "moons")
	page.Screen(1280, 900, false)
	page.Go(leader.url + "/ui#run=moons&open=machinery&token=" + reader)
	const leads = `document.getElementById("connection").className === "live" && document.querySelector(".phase.leader").closest("tr").querySelector("span").firstChild.data === `
	page.Until(leads + `"` + leader.name + `"`)

	testwait.Until(t, "another leader", func() bool {
		for _, c := range all {
			if c != next && c.node.Leads() {
				_ = c.node.Transfer(t.Context(), next.name) // on a busy machine it may time out
			}
		}
		return next.node.Leads()
	})
	next.work.metrics.add(0) // only the new leader has this record
	page.Until(leads + `"` + next.name + `" && document.querySelector(".uplot") && document.querySelector("h2").textContent === "moons"`)

	submit(t, admin, "later")
	page.Eval(`document.getElementById("table").click()`, nil)
	page.Until(`document.body.classList.contains("whole") && document.querySelectorAll("#runs a").length === 2`)
	if err := admin.RevokeToken(t.Context(), "wall"); err != nil {
		t.Fatal(err)
	}
	page.Until(`document.querySelector("form.token").checkVisibility() && !document.body.innerText.includes("moons")`)
}
