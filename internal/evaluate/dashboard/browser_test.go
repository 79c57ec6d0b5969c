package dashboard_test

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/internal/testing/browser"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
)

// long is a run with so many records that its curves are drawn with their means.
func long(id, name string) *dashboard.Live {
	live := dashboard.NewLive()
	live.Begin(dashboard.Run{ID: id, Name: name, Phase: "running", Steps: 1000, Details: &dashboard.Details{Summary: judged(1, "moons"), Experiment: &dashboard.Experiment{}}}, dashboard.About{})
	for step := range 400 {
		live.Record(fmt.Appendf(nil, `{"step":%d,"seconds":%d,"loss":%d}`, step+1, step, 40+step%7))
	}
	return live
}

// switchable serves whatever hub is in it, as an address does whose program is started again.
func switchable(t *testing.T) (url string, to func(dashboard.Source) *dashboard.Hub) {
	var hub atomic.Pointer[dashboard.Hub]
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { unlocked(hub.Load()).ServeHTTP(w, r) }))
	t.Cleanup(func() { hub.Load().Close(); server.Close() })
	return server.URL, func(s dashboard.Source) *dashboard.Hub {
		now := dashboard.NewHub(s, figures, compare)
		now.AllowNotes(now.Key())
		if before := hub.Swap(now); before != nil {
			before.Close()
		}
		return now
	}
}

// away and back are what a browser does as another tab covers the page, and uncovers it.
const (
	away = `Object.defineProperty(document, "hidden", { value: true, configurable: true }); document.dispatchEvent(new Event("visibilitychange"))`
	back = `Object.defineProperty(document, "hidden", { value: false, configurable: true }); document.dispatchEvent(new Event("visibilitychange"))`
)

func TestThePageGoesOnAsItWas(t *testing.T) {
	testlength.Slow(t)
	page := browser.Open(t)
	url, serve := switchable(t)
	live := long("a", "moons")
	hub := serve(live)
	page.Go(url)
	const curves, is = `[...document.querySelectorAll(".chart:not([hidden]) .legend button")]`, `document.getElementById("connection").className === `

	// A curve is hidden as a whole: nothing of it keeps its place on the axis.
	page.Until(curves + `.length === 1`)
	page.Eval(curves+`[0].click()`, nil)
	page.Until(`(() => { // nothing is drawn in the colour of the curve
		const c = document.querySelector(".chart:not([hidden]) canvas"), p = c.getContext("2d").getImageData(0, 0, c.width, c.height).data;
		for (let i = 0; i < p.length; i += 4) if (p[i + 3] > 100 && p[i + 2] > p[i] + 80) return false;
		return true;
	})()`)

	// Behind another tab for a while, the page is as it was left, and has what came meanwhile.
	page.Eval(away, nil)
	live.Change(func(s *dashboard.State) { s.Step = 777 })
	page.Eval(back, nil)
	page.Until(`[...document.querySelectorAll(".tile")].some((t) => /^step777/.test(t.textContent))`)
	page.Until(curves + `[0].getAttribute("aria-pressed") === "false"`)

	// So it is after the end of the program, and when that is there again.
	hub.Close()
	page.Until(is + `"ended"`)
	page.Eval(away, nil)
	page.Eval(back, nil)
	page.Until(`/has ended/.test(document.getElementById("connection").textContent)`)
	serve(long("a", "moons again"))
	page.Until(is + `"live" && document.querySelector("h2").textContent === "moons again"`)
}

// Chains that have all left have no rows, and the rest of the page continues.
func TestThePageStandsChainsThatLeft(t *testing.T) {
	page := browser.Open(t)
	url, serve := switchable(t)
	live := long("a", "lost")
	live.Picture(dashboard.Picture{Step: 3, Samples: &dashboard.Sample{Dim: 3}}, 0)
	live.Event(dashboard.Event{Text: "all chains have left, try `--restarts 2`"})
	serve(live)
	page.Go(url)
	page.Until(`/all chains have left, try --restarts 2/.test(document.querySelector(".events")?.textContent)`)
	page.Until(`document.querySelector(".events code").textContent === "--restarts 2"`)
	if problems := page.Problems(); len(problems) > 0 {
		t.Errorf("in the console: %q", problems)
	}
}

// unready is a source that cannot say yet what runs there are.
type unready struct{ dashboard.Source }

func (unready) Runs(context.Context) ([]dashboard.Run, error) {
	return nil, errors.New("no coordinator leads")
}

func TestThePageSaysWhyThereIsNoList(t *testing.T) {
	page := browser.Open(t)
	url, serve := switchable(t)
	serve(unready{})
	page.Go(url)
	page.Until(`document.querySelector("main").textContent === "no coordinator leads"`)
	serve(begun("moons"))
	page.Go(url + dashboard.PagePath + "?again#run=none") // and no empty charts of a run that is not there
	page.Until(`document.querySelector("main").innerText.trim() === 'no run "none" here'`)
}

// A page that is opened before its training begins shows that as soon as it does, and not an earlier run for good.
func TestThePageTurnsToTheRunThatBegins(t *testing.T) {
	page := browser.Open(t)
	url, serve := switchable(t)
	before, live := long("before", "before"), dashboard.NewLive()
	before.Change(func(s *dashboard.State) { s.Phase = "finished" })
	serve(dashboard.Join(live, before))
	const shown = `document.querySelector("h2")?.textContent === `
	page.Go(url)
	page.Until(shown + `"before"`)
	live.Begin(dashboard.Run{ID: "now", Name: "now", Phase: "running"}, dashboard.About{})
	page.Until(shown + `"now"`)
}

// views are those that people look at, by what the address says, with what is there once they are drawn.
var views = map[string]string{
	"#all=runs":                           tableRows + `.length > 5`,
	"#run=a&open=machinery&open=sampling": `document.querySelector(".uplot") && document.getElementById("machinery").open && document.querySelector(".notes button")`,
	"#run=a&run=b":                        `document.querySelector(".uplot") && document.querySelector(".results .run")`,
}

// pale gives the texts whose contrast to what they stand on is less than 4.5, what WCAG 2.2 asks of them at level AA (1.4.3): those of elements,
// of fields that are empty, and of charts, which stand on cards.
const pale = `(async () => {
	const { theme } = await import("./ui/colors.js");
	const brush = document.createElement("canvas").getContext("2d", { willReadFrequently: true });
	const parts = (color) => { brush.clearRect(0, 0, 1, 1); brush.fillStyle = color; brush.fillRect(0, 0, 1, 1); return brush.getImageData(0, 0, 1, 1).data; };
	const light = (c) => { const [r, g, b] = [...c].map((v) => (v / 255 <= 0.04045 ? v / 255 / 12.92 : ((v / 255 + 0.055) / 1.055) ** 2.4)); return 0.2126 * r + 0.7152 * g + 0.0722 * b; };
	const under = (e) => { while (e && parts(getComputedStyle(e).backgroundColor)[3] < 255) e = e.parentElement; return parts(getComputedStyle(e ?? document.body).backgroundColor); };
	const out = [], look = (text, color, on) => {
		const [a, b] = [light(parts(color)), light(on)].sort((x, y) => y - x);
		if ((a + 0.05) / (b + 0.05) < 4.5) out.push(text);
	};
	const all = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
	while (all.nextNode()) {
		const e = all.currentNode.parentElement, text = all.currentNode.textContent.trim();
		if (text && e.checkVisibility()) look(text, e instanceof SVGElement ? getComputedStyle(e).fill : getComputedStyle(e).color, under(e));
	}
	for (const e of document.querySelectorAll("[placeholder]")) if (e.checkVisibility()) look(e.placeholder, getComputedStyle(e, "::placeholder").color, under(e));
	const card = document.querySelector(".card");
	for (const name of card ? ["ink", "muted"] : []) look("charts: " + name, theme()[name], under(card));
	return out;
})()`

func TestTextsCanBeRead(t *testing.T) {
	testlength.Slow(t)
	page := browser.Open(t)
	url, serve := switchable(t)
	serve(dashboard.Join(long("a", "moons"), long("b", "others"), shelfOf(20)))
	for _, dark := range []bool{false, true} {
		page.Screen(1280, 900, dark)
		for view, there := range views {
			page.Go(url + dashboard.PagePath + fmt.Sprintf("?dark=%v", dark) + view)
			page.Until(there)
			page.Eval(`document.querySelector(".notes button")?.click()`, nil)                               // the form
			page.Eval(`document.querySelector(".chart:not([hidden]) .legend button")?.click()`, nil)         // a curve that is left out
			page.Eval(`(() => { const m = document.querySelector(".menu"); if (m) m.open = true; })()`, nil) // of a chart
			var texts []string
			if page.Eval(pale, &texts); len(texts) > 0 {
				t.Errorf("%s, dark %v: hard to read: %q", view, dark, texts)
			}
		}
	}
}

// With the key Tab alone one comes to all that can be used, and sees where one is.
func TestEverythingIsReachedByTab(t *testing.T) {
	testlength.Slow(t)
	page := browser.Open(t)
	url, serve := switchable(t)
	serve(dashboard.Join(long("a", "moons"), long("b", "others"), shelfOf(20)))
	page.Screen(1280, 900, false)
	for view, there := range views {
		page.Go(url + dashboard.PagePath + "?tab" + view)
		page.Until(there)
		for tries := 0; !tabbed(t, page, view); tries++ {
			if tries == 10 {
				t.Fatalf("%s: the page is drawn again and again", view)
			}
		}
	}
}

// tabbed goes through a view with Tab. It returns false if the page has replaced some controls meanwhile, so that they could not be reached.
func tabbed(t *testing.T, page *browser.Page, view string) bool {
	var left int
	page.Eval(`(() => {
		const radio = (e) => e.type === "radio" && !e.checked; // arrows move between those of a group
		window.left = new Set([...document.querySelectorAll("a[href], button, input, select, textarea, summary, [tabindex='0']")].filter((e) => e.checkVisibility() && !e.disabled && !radio(e)));
		return window.left.size;
	})()`, &left)
	if left < 5 {
		t.Fatalf("%s: %d controls", view, left)
	}
	for range 2 * left {
		page.Press("Tab")
		var unseen string
		page.Eval(`(() => {
			const e = document.activeElement, s = getComputedStyle(e), there = window.left.delete(e);
			return there && (s.outlineStyle === "none" || parseFloat(s.outlineWidth) < 2) ? e.outerHTML.slice(0, 200) : "";
		})()`, &unseen)
		if unseen != "" {
			t.Errorf("%s: nothing shows the focus on %s", view, unseen)
		}
		if page.Eval(`window.left.size`, &left); left == 0 {
			return true
		}
	}
	var replaced bool
	if page.Eval(`[...window.left].some((e) => !e.isConnected)`, &replaced); replaced {
		return false
	}
	var missed []string
	if page.Eval(`[...window.left].map((e) => e.outerHTML.slice(0, 200))`, &missed); len(missed) > 0 {
		t.Errorf("%s: Tab does not come to %q", view, missed)
	}
	return true
}

// Of a search with many values and long words, the texts under the small plots do not lie over each other.
func TestPlotsOfSettingsHaveTextsThatFit(t *testing.T) {
	page := browser.Open(t)
	url, serve := switchable(t)
	address, runs := url+dashboard.PagePath+"#", []dashboard.Source{}
	for i, loss := range []string{"parallel_tempering_cd", "persistent_cd", "contrastive_divergence", "denoising_score_matching", "persistent_cd", "parallel_tempering_cd", "persistent_cd", "sliced_score_matching"} {
		live, id, nll := dashboard.NewLive(), fmt.Sprint("r", i), float64(i%5)
		live.Begin(dashboard.Run{ID: id, Name: id, Phase: "finished", Details: &dashboard.Details{Summary: judged(nll, "moons"), Experiment: &dashboard.Experiment{},
			Settings: map[string]string{"optimizer.lr": fmt.Sprint(1.2345e-4 * float64(i*i*i+1)), "loss.kind": loss, "tempering.rungs": fmt.Sprint(3 + i)}}}, dashboard.About{})
		runs, address = append(runs, live), address+"&run="+id
	}
	serve(dashboard.Join(runs...))
	for _, width := range []int{1440, 375} {
		page.Screen(width, 900, false)
		page.Go(fmt.Sprintf("%s&width=%d", address, width))
		page.Until(`document.querySelectorAll(".settingplots svg").length === 3`)
		var texts [][]string
		page.Eval(`[...document.querySelectorAll(".settingplots svg")].map((plot) => {
			const all = [...plot.querySelectorAll("text")].map((e) => ({ text: e.firstChild.data, box: e.getBoundingClientRect() }));
			return all.filter((a) => all.some((b) => a !== b && a.box.left < b.box.right && b.box.left < a.box.right && a.box.top < b.box.bottom && b.box.top < a.box.bottom)).map((a) => a.text);
		})`, &texts)
		for i, over := range texts {
			if len(over) > 0 {
				t.Errorf("%d px: texts of plot %d lie over each other: %q", width, i+1, over)
			}
		}
	}
}
