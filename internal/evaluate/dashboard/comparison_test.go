package dashboard_test

import (
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/internal/support/summary"
	"github.com/kelvin-ebm/kelvin/internal/testing/browser"
)

// compare makes each run a setting of its own. The tests of package cli have the program's comparison.
func compare(runs []dashboard.Run) (dashboard.Table, error) {
	nll := figures[0]
	table := dashboard.Table{Header: []string{"rank", "run", nll.Title}, Notes: []string{fmt.Sprint(len(runs), " were compared")}, By: nll.Key, Figures: []string{nll.Key, summary.SecondsKey}}
	var settings []*summary.Setting
	for _, r := range runs {
		settings = append(settings, summary.NewSetting(r.ID, r.Details.Summary))
	}
	for _, s := range summary.Rank(settings, nll).Settings {
		table.Rows = append(table.Rows, []string{fmt.Sprint(s.Rank), s.Name, s.Format(nll)})
		table.Settings = append(table.Settings, dashboard.Ranked{Name: s.Name, Rank: s.Rank, Cells: map[string]string{nll.Key: s.Format(nll)}, Runs: []string{s.Name}})
	}
	table.Keys = slices.Sorted(maps.Keys(runs[0].Details.Settings))
	table.Differences = table.Keys
	return table, nil
}

// Neither the names nor the figures of other runs are in a viewer's comparisons, even while somebody else sees all of them.
func TestComparisonsHaveOnlyRunsThatTheViewerMaySee(t *testing.T) {
	hub, server := serve(t, shelfOf(30), nil) // The sweep has r27 to r29.
	until(t, follow(t, server.URL), "sweep", has("3 were compared"))
	_, limited := serve(t, shelfOf(0), func(*dashboard.Hub) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			_ = hub.Stream(w, r, dashboard.Viewer{Runs: r.URL.Query()["run"], May: func(id string) bool { return id != "r28" }})
		})
	})
	t.Cleanup(hub.Close)
	next := follow(t, limited.URL, "r27", "r28", "r29")
	for left := map[string]bool{"sweep": true, "compared": true}; len(left) > 0; {
		e := next()
		if e.Kind == "" || strings.Contains(e.Run+string(e.Value), "r28") || left[e.Kind] && !has("2 were compared")(string(e.Value)) {
			t.Fatalf("%s of %s: %s", e.Kind, e.Run, e.Value)
		}
		delete(left, e.Kind)
	}
}

func TestAComparisonGoesOnWithoutADeletedRun(t *testing.T) {
	page := browser.Open(t)
	url, serve := switchable(t)
	s := shelfOf(3)
	serve(s)
	page.Go(url + dashboard.PagePath + "#run=r0&run=r1&run=r2")
	const sheet = `document.querySelector(".sheet-of-settings").innerText`
	page.Until(`/3 were compared/.test(` + sheet + `)`)
	s.mu.Lock()
	s.rows = s.rows[:2]
	s.mu.Unlock()
	page.Until(`/2 were compared/.test(` + sheet + `) && document.querySelectorAll(".results .run").length === 2 && document.querySelector(".verdict").textContent === 'no run "r2" here'`)
}

// A run's page has the evaluation's doubt about the chains, and keeps an unsaved note while its program is started again.
func TestThePageOfARunKeepsDoubtsAndDrafts(t *testing.T) {
	page := browser.Open(t)
	url, serve := switchable(t)
	s := shelfOf(1)
	s.rows[0].Details.Summary.Verdict = "does not mix"
	serve(s)
	page.Go(url + dashboard.PagePath + "#run=r0")
	page.Until(`/^Sampling: trouble.*does not mix/.test(document.querySelector("#sampling.bad summary").textContent) && document.querySelector(".notes button")`)
	page.Eval(`document.querySelector(".notes button").click(); document.getElementById("note").focus(); window.first = document.getElementById("note")`, nil)
	page.Press("x")
	page.Eval(`localStorage.setItem("key", "new"); dispatchEvent(new Event("storage"))`, nil) // as when another tab opens the new link
	page.Until(`document.getElementById("note") !== window.first && document.getElementById("note").value === "x"`)
}
