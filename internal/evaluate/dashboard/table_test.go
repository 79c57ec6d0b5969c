package dashboard_test

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/internal/support/summary"
	"github.com/kelvin-ebm/kelvin/internal/testing/browser"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
)

// shelf is a source with many runs that have ended. It keeps notes, and has one file.
type shelf struct {
	mu    sync.Mutex
	rows  []dashboard.Run
	files string
}

func (s *shelf) Watch(_ context.Context, id string) (dashboard.Watch, error) {
	return &shelfWatch{s, id}, nil
}

type shelfWatch struct {
	*shelf
	id string
}

func (w *shelfWatch) Next(ctx context.Context) (u dashboard.Update, err error) {
	rows, _ := w.Runs(ctx)
	if !slices.ContainsFunc(rows, func(r dashboard.Run) bool { return r.ID == w.id }) {
		return u, fmt.Errorf("no run %q here", w.id)
	}
	return dashboard.Update{About: &dashboard.About{}, State: &dashboard.State{Run: dashboard.Run{ID: w.id, Name: w.id, Phase: "finished"}}}, nil
}

func (*shelfWatch) Close() {}

func (s *shelf) Runs(context.Context) ([]dashboard.Run, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return append([]dashboard.Run(nil), s.rows...), nil
}

func (s *shelf) SetNote(_ context.Context, id string, n dashboard.Note) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	for i, r := range s.rows {
		if r.ID == id {
			d := *r.Details
			d.Note = n
			s.rows[i].Details = &d
			return nil
		}
	}
	return fmt.Errorf("no run %q here", id)
}

func (s *shelf) File(_ context.Context, _, name string) (*os.File, error) {
	return os.Open(filepath.Join(s.files, filepath.Base(name)))
}

var figures = []summary.Figure{{Key: summary.NLLKey, Title: "test NLL", Unit: "nats", Format: "%.3f", OfDensity: true}, {Key: summary.SecondsKey, Title: "seconds", Format: "%.0f"}}

// judged returns the summary of a run with a likelihood on some data.
func judged(nll float64, data string) *summary.Run {
	return summary.New(summary.Source{Seconds: 7, Checksum: data, Result: &summary.Result{Figures: map[string]float64{summary.NLLKey: nll}}})
}

// shelfOf has so many runs; the last tenth is a sweep, and every hundredth has failed.
func shelfOf(n int) *shelf {
	s := &shelf{}
	for i := range n {
		nll := 1 + float64((i*37)%n)/float64(n)
		d := &dashboard.Details{Summary: judged(nll, "moons"), Experiment: &dashboard.Experiment{}, Settings: map[string]string{"optimizer.lr": []string{"0.001", "0.01", "0.1"}[i%3], "seed": fmt.Sprint(i)}}
		row := dashboard.Run{ID: fmt.Sprintf("r%d", i), Name: fmt.Sprintf("run %d", i), Phase: "finished", Step: 100, Steps: 100, Started: time.Date(2026, 1, 1, 0, i, 0, 0, time.UTC), Details: d}
		if i >= n-n/10 {
			d.Sweep = "rates"
		}
		if i%100 == 5 {
			row.Phase, d.Why, d.Summary = "failed", "step 7: loss is NaN", nil
		}
		s.rows = append(s.rows, row)
	}
	return s
}

const (
	tableRows = `[...document.querySelectorAll("#runs tbody tr:not(.gap)")]`
	counted   = `document.querySelector(".runlist .note").textContent`
)

func TestTheTableOfRuns(t *testing.T) {
	testlength.Slow(t)
	page := browser.Open(t)
	url, serve := switchable(t)
	s := shelfOf(200)
	serve(s)
	page.Screen(1280, 900, false)
	page.Go(url + dashboard.PagePath)

	// A sweep is one row, with its best setting; all others are there, the newest first.
	page.Until(counted + ` === "200 runs"`)
	page.Until(tableRows + `[0].textContent.startsWith("rates20 runs") && /best setting 1\.0/.test(` + tableRows + `[0].textContent)`)
	page.Until(tableRows + `[1].querySelector("a").textContent === "run 179"`)

	// It is searched, sorted and grouped, and the address says how.
	search := func(text string) {
		page.Eval(fmt.Sprintf(`(() => { const s = document.querySelector("input[type=search]"); s.value = %q; s.dispatchEvent(new Event("input")); })()`, text), nil)
	}
	search("failed")
	page.Until(counted + ` === "2 of 200 runs" && /loss is NaN/.test(` + tableRows + `[0].textContent) && /search=failed/.test(location.hash)`)
	search("lr=0.1")
	page.Until(counted + ` === "66 of 200 runs"`)
	search("")
	page.Eval(`[...document.querySelectorAll("#runs th button")].find((b) => b.textContent.startsWith("test NLL")).click()`, nil)
	page.Until(tableRows + `[0].querySelector("[data-key=nll]")?.textContent === "1.000" && document.querySelector("th[aria-sort=ascending]") !== null`)
	page.Eval(`(() => { const s = document.querySelector(".group select"); s.value = "phase"; s.dispatchEvent(new Event("change")); })()`, nil)
	page.Until(tableRows + `.length === 2 && /finished198 runs/.test(document.querySelector("#runs tbody").textContent)`)

	// By keyboard a group opens, and what has the focus keeps it.
	page.Eval(`document.querySelector(".folded button").focus()`, nil)
	page.Press("Enter")
	page.Until(tableRows + `.length > 30 && document.activeElement.getAttribute("aria-expanded") === "true"`)

	// Ticked runs are compared.
	page.Eval(`for (const t of [...document.querySelectorAll("#runs tr.within input")].slice(0, 2)) t.click()`, nil)
	page.Until(`document.querySelector(".primary").textContent === "Compare 2 runs"`)
	page.Eval(`document.querySelector(".primary").click()`, nil)
	page.Until(`new URLSearchParams(location.hash.slice(1)).getAll("run").length === 2 && document.querySelector("h2").textContent === "2 runs"`)
	page.Until(`/^Each run, and the settings that differ.*seed/.test(document.querySelector(".results").textContent)`)
	if problems := page.Problems(); len(problems) > 0 {
		t.Errorf("in the console: %q", problems)
	}
}

// Of many settings the table shows as many as fit, in the server's order. The others can be chosen, and scrolled to.
func TestTheTableFitsItsColumns(t *testing.T) {
	page := browser.Open(t)
	url, serve := switchable(t)
	s := shelfOf(40)
	for i, r := range s.rows {
		for k := range 12 { // every third run has another value of the first, every fourth one of the second, …
			r.Details.Settings[fmt.Sprintf("model.setting_with_a_name_%c", 'a'+k)] = fmt.Sprintf("a value of some length %d", min(i%(k+3), 1))
		}
	}
	serve(s)
	page.Screen(1440, 900, false)
	page.Go(url + dashboard.PagePath + "#all=runs")
	const (
		heads = `[...document.querySelectorAll("#runs th button")].map((b) => b.textContent)`
		wide  = `(() => { const s = document.querySelector(".runs-scroll"); return s.scrollWidth - s.clientWidth; })()`
		boxes = `[...document.querySelectorAll(".choices label")]`
	)
	page.Until(counted + ` === "40 runs" && ` + tableRows + `.length > 20`)
	page.Until(wide + ` === 0 && ` + heads + `.some((h) => /^setting_with_a_name_a/.test(h)) && !` + heads + `.some((h) => /name_l/.test(h))`)

	page.Eval(`document.querySelector(".tools .menu summary").click()`, nil)
	page.Until(boxes + `.length > 12`)
	page.Eval(boxes+`.find((b) => /name_l/.test(b.textContent)).click()`, nil)
	page.Until(heads + `.some((h) => /name_l/.test(h)) && ` + wide + ` > 0 && /column=s%3Amodel.setting_with_a_name_l/.test(location.hash)`)
	page.Eval(`document.querySelector(".tools .panel button").click()`, nil)
	page.Until(wide + ` === 0 && !/column=/.test(location.hash)`)

	page.Screen(900, 900, false) // no new message is needed
	page.Until(wide + ` === 0 && document.querySelector(".runs-scroll").clientWidth < 900`)
	if problems := page.Problems(); len(problems) > 0 {
		t.Errorf("in the console: %q", problems)
	}
}

// A thousand runs are there within a second, of the processor's time: how long that takes on a busy machine says little.
func TestAThousandRunsOnThePage(t *testing.T) {
	testlength.Slow(t)
	page := browser.Open(t)
	url, serve := switchable(t)
	serve(shelfOf(1000))
	page.Screen(1280, 900, false)
	before := page.Worked() // begins to count
	page.Go(url)
	page.Until(counted + ` === "1,000 runs" && ` + tableRows + `.length > 20`)
	opened := page.Worked().Since(before)
	page.Eval(`new Promise((done) => {
		const s = document.querySelector(".runs-scroll");
		let frames = 0;
		const next = () => { s.scrollTop += 100; ++frames < 100 ? requestAnimationFrame(next) : done(); };
		next();
	})`, nil)
	scrolled := page.Worked().Since(before).Since(opened)
	page.Eval(`(() => { const s = document.querySelector(".runs-scroll"); s.scrollTop = s.scrollHeight; })()`, nil)
	page.Until(tableRows + `.at(-1).querySelector("a").textContent === "run 0"`) // the oldest is the last
	t.Logf("processor time: opened in %v, 100 frames of scrolling in %v", opened, scrolled)
	if slowed {
		return
	}
	if opened.All > time.Second {
		t.Errorf("the page took %v to open, want less than a second", opened)
	}
	if scrolled.All > 100*16*time.Millisecond {
		t.Errorf("100 frames took %v, want less than 16 ms each", scrolled)
	}
}

func TestNotesAreWrittenByThoseWithTheKey(t *testing.T) {
	s := shelfOf(10)
	hub, server := serve(t, s, (*dashboard.Hub).Handler)
	post := func(key, body string) int {
		req, err := http.NewRequest(http.MethodPost, server.URL+dashboard.NotePath, strings.NewReader(body))
		if err != nil {
			t.Fatal(err)
		}
		req.Header.Set("Authorization", "Bearer "+key)
		res, err := http.DefaultTransport.RoundTrip(req)
		if err != nil {
			t.Fatal(err)
		}
		res.Body.Close()
		return res.StatusCode
	}
	const note = `{"run":"r3","note":"good","tags":["paper"]}`
	if status := post(hub.Key(), note); status != http.StatusForbidden {
		t.Errorf("status %d where nobody may write", status)
	}
	hub.AllowNotes("secret")
	for _, tc := range []struct {
		key, body string
		status    int
	}{{"", note, 403}, {"other", note, 403}, {"secret", `{`, 400}, {"secret", `{"run":"none"}`, 400}, {"secret", strings.Repeat(" ", 1<<17) + note, 400}, {"secret", note, 204}} {
		if status := post(tc.key, tc.body); status != tc.status {
			t.Errorf("%.40q with %q: status %d, want %d", tc.body, tc.key, status, tc.status)
		}
	}
	viewed := httptest.NewServer(unlocked(hub))
	t.Cleanup(viewed.Close)
	until(t, follow(t, viewed.URL), "run", has(`"note":"good","tags":["paper"]`))
}

// A report that another person has made is shown, and cannot read the page.
func TestFilesOfRunsAreShownApart(t *testing.T) {
	s := shelfOf(1)
	s.files = t.TempDir()
	for _, name := range []string{"report.html", "run.json", "samples.npz"} {
		if err := os.WriteFile(filepath.Join(s.files, name), []byte("{}"), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	_, server := serve(t, s, nil)
	for name, kind := range map[string]string{"report.html": "text/html", "run.json": "text/plain", "samples.npz": "application/octet-stream", "none": ""} {
		res, err := http.Get(server.URL + dashboard.FilePath + "?run=r0&name=" + name)
		if err != nil {
			t.Fatal(err)
		}
		res.Body.Close()
		if kind == "" {
			if res.StatusCode != http.StatusNotFound {
				t.Errorf("%s: %s", name, res.Status)
			}
			continue
		}
		if got := res.Header.Get("Content-Type"); res.StatusCode != http.StatusOK || !strings.HasPrefix(got, kind) || !strings.HasPrefix(res.Header.Get("Content-Security-Policy"), "sandbox") {
			t.Errorf("%s: %s, %s, policy %q", name, res.Status, got, res.Header.Get("Content-Security-Policy"))
		}
	}
}

// The zoom, the axis and the smoothing of a chart are in the address, and a chart is saved as files that programs read.
func TestAChartIsLinkedAndSaved(t *testing.T) {
	page := browser.Open(t)
	url, serve := switchable(t)
	serve(long("a", "moons"))
	page.Screen(1280, 900, false)
	page.Go(url + dashboard.PagePath + "#run=a&zoom=100..200&log=loss")
	const chart = `document.querySelector(".chart")`
	page.Until(chart + `.querySelector("[aria-pressed=true].small")?.textContent === "log" && [...` + chart + `.querySelectorAll("button")].some((b) => b.textContent === "all steps" && !b.hidden)`)
	page.Eval(chart+`.querySelector(".plot").focus()`, nil)
	page.Press("0")
	page.Until(`!/zoom/.test(location.hash)`)
	page.Press("+")
	page.Until(`/zoom=/.test(location.hash)`)
	page.Eval(`(() => {
		const make = URL.createObjectURL, click = HTMLAnchorElement.prototype.click;
		window.saved = {};
		let last;
		URL.createObjectURL = (blob) => { last = blob; return make.call(URL, blob); };
		HTMLAnchorElement.prototype.click = function () { const name = this.download; last.arrayBuffer().then((b) => { window.saved[name] = [...new Uint8Array(b)].map((c) => String.fromCharCode(c)).join(""); }); };
	})()`, nil)
	for _, kind := range []string{"PNG", "SVG", "PDF", "CSV"} {
		page.Eval(chart+`.querySelector(".menu").open = true`, nil)
		page.Until(`[...document.querySelectorAll(".panel button")].find((b) => b.textContent === "` + kind + `")?.click() === undefined && ` + chart + `.querySelector(".menu").open === false`)
		page.Until(`"moons-Loss.` + strings.ToLower(kind) + `" in window.saved`)
	}
	var files map[string]string
	page.Eval(`window.saved`, &files)
	for name, begins := range map[string]string{"png": "\u0089PNG", "svg": "<svg ", "pdf": "%PDF-1.4", "csv": "step,Loss\n1,40\n2,41\n"} {
		if !strings.HasPrefix(files["moons-Loss."+name], begins) {
			t.Errorf("%s begins with %.30q, want %q", name, files["moons-Loss."+name], begins)
		}
	}
}

// The page has the columns of the metrics and the colours of the figures from the program.
func TestThePageHasTheTablesOfTheProgram(t *testing.T) {
	_, server := serve(t, begun("moons"), nil)
	for name, part := range map[string]string{"metrics.js": `"key":"swap_accept"`, "palette.js": `"series":["#`} {
		res, err := http.Get(server.URL + dashboard.PagePath + "/" + name)
		if err != nil {
			t.Fatal(err)
		}
		text := new(strings.Builder)
		err = res.Write(text)
		res.Body.Close()
		if err != nil || !strings.Contains(text.String(), part) {
			t.Errorf("%s: %v, %.200s", name, err, text)
		}
	}
}
