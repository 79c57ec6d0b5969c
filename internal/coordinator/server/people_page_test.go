package server

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/browser"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
)

// A person signs in with a browser, at a provider of another site, whose redirects must not cost the cookies.
func TestPeopleSignInWithABrowser(t *testing.T) {
	testlength.Heavy(t)
	t.Parallel()
	page := browser.Open(t)
	c, idp := startWithPeople(t, &book{})
	idp.Asks = true
	admin := c.client(t, c.firstToken(t))
	submit(t, admin, "moons")
	const connection, form = `document.getElementById("connection")`, `document.querySelector("form.token")`
	says := func(text string) {
		t.Helper()
		page.Until(`document.body.innerText.includes(` + fmt.Sprintf("%q", text) + `)`)
	}
	click := func(selector string) {
		t.Helper()
		page.Until(`(() => { const e = document.querySelector("` + selector + `"); if (e) setTimeout(() => e.click()); return e; })()`) // it may lead to another page
	}
	toProvider := func() { t.Helper(); click(`form.token a`); page.Until(`document.title === "Provider"`) }
	signedIn := func() {
		t.Helper()
		page.Until(`location.hash.includes("run=moons") && ` + connection + `.textContent.includes("ada@example.org") && document.querySelector("h2").textContent === "moons"`)
	}

	page.Go(c.url + "/ui#run=moons")
	page.Until(form + `.innerText.includes("Sign in")`)
	toProvider()
	click("#cancel")
	says("access_denied")
	click(".token .button") // back to the page
	page.Until(form + `.innerText.includes("Sign in")`)
	page.Go(c.url + "/ui#run=moons")
	toProvider()
	click("#agree")
	signedIn()

	// She may write notes, and an admin ends her session.
	click(".notes button")
	page.Until(`document.getElementById("note")`)
	page.Eval(`(() => { document.getElementById("note").value = "mine"; document.querySelector(".notes form").requestSubmit(); })()`, nil)
	says("mine")
	if e, err := admin.Experiment(t.Context(), "moons"); err != nil || e.Note != "mine" {
		t.Errorf("note %q, %v", e.Note, err)
	}
	if err := admin.SignOut(t.Context(), "ada@example.org"); err != nil {
		t.Fatal(err)
	}
	says("Your session has ended")
	toProvider()
	click("#agree")
	signedIn()
	click("#connection button") // sign out
	page.Until(`!document.body.innerText.includes("moons")`)
	page.Until(form + `.innerText.includes("Sign in")`)

	// An old address of the way back, and somebody without a role.
	page.Go(c.url + "/ui/signed-in?state=x&code=y")
	says("has not begun this sign-in")
	idp.Person = map[string]any{"email": "bob@example.org", "groups": []string{"guests"}}
	page.Go(c.url + "/ui#run=moons")
	toProvider()
	click("#agree")
	says("No role for bob@example.org")
	for _, problem := range page.Problems() {
		if !strings.Contains(problem, "401") && !strings.Contains(problem, "403") {
			t.Errorf("in the console: %s", problem)
		}
	}
}
