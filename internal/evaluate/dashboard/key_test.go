package dashboard_test

import (
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/internal/testing/browser"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
)

func TestNothingAboutRunsIsGivenWithoutTheKey(t *testing.T) {
	s := shelfOf(2)
	s.files = t.TempDir()
	if err := os.WriteFile(filepath.Join(s.files, "samples.csv"), []byte("1,2\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	hub, server := serve(t, s, (*dashboard.Hub).Handler)
	get := func(path, key string) *http.Response {
		req, err := http.NewRequest(http.MethodGet, server.URL+path, nil)
		if err != nil {
			t.Fatal(err)
		}
		req.Header.Set("Authorization", "Bearer "+key)
		res, err := http.DefaultTransport.RoundTrip(req)
		if err != nil {
			t.Fatal(err)
		}
		res.Body.Close()
		return res
	}
	const file = dashboard.FilePath + "?name=samples.csv&run="
	tickets, err := url.ParseQuery(get(dashboard.StreamPath+"?run=r0", hub.Key()).Header.Get("Kelvin-Tickets"))
	if err != nil {
		t.Fatal(err)
	}
	ticket := tickets.Get("r0")
	for _, path := range []string{dashboard.StreamPath, dashboard.NotePath + "?run=r0", file + "r0", file + "r1&ticket=" + ticket} {
		for key, want := range map[string]int{"": http.StatusForbidden, ticket: http.StatusForbidden, hub.Key(): http.StatusOK} {
			if res := get(path, key); res.StatusCode != want {
				t.Errorf("%s with the key %q: %s, want %d", path, key, res.Status, want)
			}
		}
	}
	if res := get(file+"r0&ticket="+ticket, ""); res.StatusCode != http.StatusOK {
		t.Errorf("the link to a file: %s", res.Status)
	}
}

func TestThePageTakesItsKeyAndKeepsChangesOfOthers(t *testing.T) {
	testlength.Slow(t)
	page := browser.Open(t)
	s := shelfOf(2)
	s.files = t.TempDir()
	if err := os.WriteFile(filepath.Join(s.files, "report.html"), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	write := func(text string, tags ...string) {
		if err := s.SetNote(t.Context(), "r0", dashboard.Note{Text: text, Tags: tags}); err != nil {
			t.Fatal(err)
		}
	}
	write("first", "dropped", "old", "untagged")
	hub, server := serve(t, s, (*dashboard.Hub).Handler)
	hub.AllowNotes("secret")
	page.Go(server.URL + dashboard.PagePath)
	page.Until(`/needs its key/.test(document.getElementById("main").textContent)`)
	page.Go(server.URL + dashboard.PagePath + "#run=r0&edit=secret")
	page.Until(`location.hash === "#run=r0" && document.querySelector(".notes button")`)
	page.Eval(`window.before = true; location.reload()`, nil)
	page.Until(`!window.before && document.querySelector(".notes button")?.textContent === "change"`)
	var status int
	page.Eval(`import("./ui/tables.js").then((m) => fetch(m.fileLink("r0", "report.html"))).then((answer) => answer.status)`, &status)
	if status != http.StatusOK {
		t.Errorf("the link to a file: status %d", status)
	}

	const (
		save  = `document.querySelector(".notes form").requestSubmit()`
		shown = `document.querySelector(".notes").innerText.replace(/\s+/g, " ").trim() === `
	)
	page.Eval(`document.querySelector(".notes button").click(); document.getElementById("tags").value = "old, untagged, typed"`, nil)
	write("second", "dropped", "meanwhile", "old")
	page.Eval(save, nil)
	page.Until(shown + `"meanwhile old typed second change"`)

	page.Eval(`document.querySelector(".notes button").click(); document.getElementById("note").value = "mine"`, nil)
	write("theirs", "old")
	page.Eval(save, nil)
	page.Until(`/changed meanwhile to “theirs”/.test(document.querySelector(".notes .wrong").textContent)`)
	page.Eval(save, nil)
	page.Until(shown + `"old mine change"`)
}
