package server

import (
	"errors"
	"net/http"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/internal/testing/browser"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

func TestNotesOnAnExperiment(t *testing.T) {
	c := start(t, nil)
	client := c.admin(t)
	c.until(t, func(st *ledger.State) bool { return st.Feature() >= 5 })
	submit(t, client, "moons")
	note := func(text string, tags ...string) (api.Experiment, error) {
		list := api.MakeTags(tags)
		return client.Patch(t.Context(), "moons", api.Patch{Note: &text, Tags: &list}, 0)
	}
	const text = "\"the one\"\ntags \"x\", by hand – für Bild 2" // looks like the separators in the ledger
	if e, err := note(" "+text+"\n", "paper", "base line", "paper"); err != nil || e.Note != text || e.Tags != "base line,paper" {
		t.Fatalf("note %q, tags %q (%v)", e.Note, e.Tags, err)
	}
	if e, err := client.Patch(t.Context(), "moons", api.Patch{Tags: new(api.Tags)}, 0); err != nil || e.Note != text || e.Tags != "" {
		t.Errorf("without tags: note %q, tags %q (%v)", e.Note, e.Tags, err)
	}
	if _, err := client.Patch(t.Context(), "moons", api.Patch{Desired: api.Cancel}, 0); err != nil {
		t.Fatal(err)
	}
	now, err := note("it has ended", "old")
	if err != nil || now.Note != "it has ended" {
		t.Fatalf("note %q (%v) on an experiment that is being cancelled", now.Note, err)
	}
	for name, refused := range map[string]func() error{
		"a long text": func() error { _, err := note(strings.Repeat("a", ledger.MaxText)); return err },
		"a long tag":  func() error { _, err := note("", strings.Repeat("a", 41)); return err },
		"an old version": func() error {
			_, err := client.Patch(t.Context(), "moons", api.Patch{Note: new(string)}, now.Version-1)
			return err
		},
	} {
		if e, is := errors.AsType[*api.Error](refused()); !is || e.Code != api.Invalid && e.Status != http.StatusPreconditionFailed {
			t.Errorf("%s: %v", name, e)
		}
	}
	if e, err := client.Experiment(t.Context(), "moons"); err != nil || e.Note != "it has ended" || e.Version != now.Version {
		t.Errorf("after refused notes: %q at version %d, want that of %d (%v)", e.Note, e.Version, now.Version, err)
	}

	// The page says whether the user may write notes.
	reader := token(t, client, api.CreateToken{Name: "wall", Scope: api.ScopeRead})
	writer := token(t, client, api.CreateToken{Name: "ada", Scope: api.ScopeOperate})
	if status, _, _ := c.call(t, "PATCH", "/v1/experiments/moons", reader, map[string]string{"note": "no"}); status != http.StatusForbidden {
		t.Errorf("status %d for a reader", status)
	}
	until := watchPage(t, c, writer)
	until("event: notes")
	until(`"note":"it has ended"`, `"tags":["old"]`)
	if line := watchPage(t, c, reader)("event: "); strings.Contains(line, "notes") {
		t.Error("a reader is told that notes can be written")
	}
}

// Notes can be written on the page of an experiment as on that of a local run. A typed token stays out of the address, and lasts
// while the tab is open.
func TestNotesAreWrittenOnThePage(t *testing.T) {
	testlength.Slow(t)
	t.Parallel()
	page := browser.Open(t)
	c := start(t, nil)
	client := c.admin(t)
	c.until(t, func(st *ledger.State) bool { return st.Feature() >= 5 })
	submit(t, client, "moons")
	writer := token(t, client, api.CreateToken{Name: "ada", Scope: api.ScopeOperate})
	page.Go(c.url + dashboard.PagePath + "#run=moons&token=expired")
	page.Until(`document.getElementById("token") !== null`)
	page.Eval(`document.getElementById("token").value = "`+writer+`"; document.querySelector("form.token").requestSubmit()`, nil)
	page.Until(`document.querySelector(".notes button") !== null && location.hash === "#run=moons"`)
	refusals := len(page.Problems()) // of the first token
	page.Eval(`window.before = true; location.reload()`, nil)
	page.Until(`!window.before && document.querySelector(".notes button") !== null`)
	page.Until(`document.querySelector(".notes button").textContent === "add a note or tags"`)
	page.Eval(`(() => {
		document.querySelector(".notes button").click();
		document.getElementById("tags").value = "paper, base line";
		document.getElementById("note").value = "the one in figure 2";
	})()`, nil)
	meanwhile := api.MakeTags([]string{"meanwhile"})
	if _, err := client.Patch(t.Context(), "moons", api.Patch{Tags: &meanwhile}, 0); err != nil {
		t.Fatal(err)
	}
	page.Eval(`document.querySelector(".notes form").requestSubmit()`, nil)
	page.Until(`document.querySelector(".notes").innerText.replace(/\s+/g, " ").trim() === "base line meanwhile paper the one in figure 2 change"`)
	if e, err := client.Experiment(t.Context(), "moons"); err != nil || e.Note != "the one in figure 2" || e.Tags != "base line,meanwhile,paper" {
		t.Errorf("note %q, tags %q (%v)", e.Note, e.Tags, err)
	}
	if problems := page.Problems()[refusals:]; len(problems) > 0 {
		t.Errorf("in the console: %q", problems)
	}
}

func TestThePageFoldsASweep(t *testing.T) {
	c := start(t, nil)
	client := c.admin(t)
	c.until(t, func(st *ledger.State) bool { return st.Feature() >= 5 })
	if _, err := client.Submit(t.Context(), api.Submit{Name: "moons-01", YAML: "shards: 1", Labels: "kind=toy,sweep=rates"}); err != nil {
		t.Fatal(err)
	}
	runs, err := board{c.Server, specs{}}.Runs(t.Context())
	if err != nil || len(runs) != 1 {
		t.Fatalf("%d runs (%v)", len(runs), err)
	}
	if d := runs[0].Details; d.Sweep != "rates" || len(d.Labels) != 1 || d.Labels[0] != "kind=toy" || len(d.Tags) != 0 {
		t.Errorf("%+v", d)
	}
}
