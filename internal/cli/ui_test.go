package cli

import (
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/cli/clustercmd"
	"github.com/kelvin-ebm/kelvin/internal/cluster/runjob"
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/support/owner"
	"github.com/kelvin-ebm/kelvin/internal/support/summary"
	chromium "github.com/kelvin-ebm/kelvin/internal/testing/browser"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testwait"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

const watched = `name: watched
data: {dataset: two_moons, samples: 200, test_samples: 20}
model: {kind: mlp, hidden: [8]}
sampler: {kind: mala, steps: 2, step_size: 0.01}
tempering: {rungs: 3, chains: 8}
train: {steps: 40, batch: 8, frames: 0, log_every: 4}
evaluate: {samples: 16, every: 8, scans: 2, measure: 4, projections: 4, figures: false}
backend: go
`

// inWatchedFolder moves the test to a new folder with an experiment, and a table of three columns.
func inWatchedFolder(t *testing.T) {
	t.Chdir(t.TempDir())
	table := []byte("a,b,c\n")
	random := rand.New(rand.NewPCG(1, 2))
	for range 200 {
		table = fmt.Appendf(table, "%g,%g,%g\n", random.Float64(), random.Float64(), random.Float64())
	}
	for name, text := range map[string][]byte{"watched.yaml": []byte(watched), "table.csv": table} {
		if err := os.WriteFile(name, text, 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

// mustExecute runs a command line without quotes, and returns its output.
func mustExecute(t *testing.T, line string, more ...string) string {
	t.Helper()
	stdout, stderr, code := execute(t.Context(), append(strings.Fields(line), more...)...)
	if code != 0 {
		t.Fatalf("%s: exit code %d: %s", line, code, stderr)
	}
	return stdout
}

// background runs work until stop is called, or the test ends.
func background(t *testing.T, work func(context.Context)) (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	var done sync.WaitGroup
	done.Go(func() { work(ctx) })
	stop = func() { cancel(); done.Wait() }
	t.Cleanup(stop)
	return stop
}

// findFigures waits until the table and the comparison of a page have what `compare -o json` prints for some runs, and no other figure. A
// run's id is made of its argument. It returns the summaries.
func findFigures(t *testing.T, page *chromium.Page, link string, id func(string) string, args ...string) []*summary.Run {
	t.Helper()
	var printed struct {
		Figures []string
		Runs    []*summary.Run
	}
	if err := json.Unmarshal([]byte(mustExecute(t, "compare -o json", args...)), &printed); err != nil {
		t.Fatal(err)
	}
	want, compared, columns := map[string][]string{}, url.Values{}, url.Values{"all": {"runs"}, "column": {"chains"}}
	columns["column"] = append(columns["column"], printed.Figures...)
	for i, run := range printed.Runs {
		compared.Add("run", id(args[i]))
		cells := []string{}
		for _, key := range printed.Figures {
			if f, _ := evaluate.KeyFigureNamed(key); run.Has(f.Key) && f.Key != summary.SecondsKey {
				cells = append(cells, f.Key+" "+run.FormatFigure(f))
			}
		}
		if run.Verdict != "" {
			cells = append(cells, "chains "+run.Verdict)
		}
		want[filepath.Base(args[i])] = cells
	}
	text, err := json.Marshal(want)
	if err != nil {
		t.Fatal(err)
	}
	const shown = `.filter((c) => c && !/^s:|^seconds$/.test(c.dataset.key) && c.textContent !== "–").map((c) => c.dataset.key + " " + c.firstChild.data).sort().join() === cells.sort().join())`
	find := func(file, address, cellsOfName string) {
		t.Helper()
		page.Go(link + "&" + address)
		page.Until(`Object.entries(` + string(text) + `).every(([name, cells]) => ` + cellsOfName + shown)
		page.Keep(file)
	}
	page.Screen(1280, 900, false)
	const inTable = `[...[...document.querySelectorAll("#runs a")].find((a) => a.textContent === name).closest("tr").querySelectorAll("[data-key]")]`
	find("-table", columns.Encode(), inTable)
	find("-compared", compared.Encode(), `[...document.querySelectorAll(".results tbody tr")].map((r) => r.cells[[...document.querySelectorAll(".results th")].findIndex((h) => h.textContent === name)].querySelector("[data-key]"))`)
	return printed.Runs
}

// sweepOfLosses has two losses with two seeds each.
const sweepOfLosses = "sweep watched.yaml --out runs/losses --set loss.kind=parallel_tempering_cd,denoising_score_matching --set seed=1,2 --set train.steps=8 --quiet"

// findSweep waits until a page shows sweepOfLosses as `compare` does, in its list and in the comparison of the runs.
func findSweep(t *testing.T, page *chromium.Page, link, runs string) {
	t.Helper()
	var printed struct {
		By       string
		Notes    []string
		Settings []struct {
			summary.Setting
			Runs []string
		}
	}
	if err := json.Unmarshal([]byte(mustExecute(t, "compare -o json", runs)), &printed); err != nil {
		t.Fatal(err)
	}
	by, _ := evaluate.KeyFigureNamed(printed.By)
	var ranked [][]string
	for _, s := range printed.Settings {
		if len(s.Runs) == 2 && s.Rank > 0 {
			ranked = append(ranked, []string{fmt.Sprint(s.Rank), s.Values["loss.kind"], fmt.Sprintf(by.Format+" ± "+by.Format, s.Figures[by.Key], s.Errors[by.Key])})
		}
	}
	if len(ranked) != 2 {
		t.Fatalf("%+v, want two ranked settings of two seeds", printed)
	}
	want, err := json.Marshal(map[string]any{"rows": ranked, "heads": []string{"rank", "loss.kind", by.Title}, "notes": printed.Notes})
	if err != nil {
		t.Fatal(err)
	}
	hasSheet := `(({ rows, heads, notes }) => {
		const sheet = [...document.querySelectorAll(".sheet-of-settings")].find((s) => s.checkVisibility()), texts = (of, part) => [...of.querySelectorAll(part)].map((e) => e.textContent);
		const shown = [...sheet.querySelectorAll("tbody tr")].map((r) => heads.map((h) => r.cells[texts(sheet, "th").indexOf(h)].textContent)).filter(([rank]) => /^\d/.test(rank));
		return JSON.stringify([shown, texts(sheet, "p")]) === JSON.stringify([rows, notes.map((n) => n.replaceAll("\x60", ""))]);
	})(` + string(want) + `)`
	page.Screen(1280, 900, false)
	page.Go(link + "&all=runs")
	page.Until(fmt.Sprintf(`[%q, %q].every((part) => document.querySelector(".folded").textContent.includes(part))`, ranked[0][1], "best setting "+ranked[0][2]))
	page.Eval(`document.querySelector(".folded button").click()`, nil)
	page.Until(hasSheet)
	page.Keep("-sweep")
	page.Screen(375, 800, true)
	page.Until(`document.querySelector(".brief") && document.documentElement.scrollWidth <= 375 && ` + hasSheet)
	page.Keep("-sweep-phone")
	page.Screen(1280, 900, false)
	page.Eval(`document.querySelector(".folded input").click(); document.querySelector(".primary").click()`, nil)
	page.Until(`document.querySelector("h2").textContent === "4 runs" && document.querySelector(".uplot") && ` + hasSheet)
	page.Until(`["seed", "loss.kind"].every((key) => [...document.querySelectorAll(".results td")].some((c) => c.textContent === key))`)
	page.Keep("-sweep-compared")
	page.Go(link + "&all=runs&group=none&search=" + url.QueryEscape("seed=1 denoising"))
	page.Until(`document.querySelector("input[type=search]").value === "seed=1 denoising" && document.querySelectorAll("#runs a").length === 1`)
}

func TestThePageRanksASweepAsCompareDoes(t *testing.T) {
	testlength.Slow(t)
	page := chromium.Open(t)
	inWatchedFolder(t)
	mustExecute(t, sweepOfLosses)
	p, err := openPage(anyPort, runs.NewGallery("runs"))
	if err != nil {
		t.Fatal(err)
	}
	defer p.Close()
	findSweep(t, page, p.Link(), "runs/losses")

	// After the frames of a training comes the model that was evaluated.
	mustExecute(t, "train watched.yaml --out runs/blend --set train.steps=8 --set train.frames=2 --set model.base=flat --set tempering.reference=mixture --set model.blend=true")
	page.Go(p.Link() + "&run=" + url.QueryEscape(runs.PageID("runs/blend")))
	page.Until(`/the final model/.test(document.querySelector(".landscape").parentElement.innerText) && document.querySelector(".film input").max > 1`)
	page.Keep("-blend")
	if problems := page.Problems(); len(problems) > 0 {
		t.Errorf("in the console: %q", problems)
	}
}

func TestThePageHasTheFiguresOfCompare(t *testing.T) {
	testlength.Slow(t)
	page := chromium.Open(t)
	inWatchedFolder(t)
	const onTable = "data={dataset: csv, path: table.csv}"
	mustExecute(t, "train watched.yaml --out runs/finished")
	mustExecute(t, "train watched.yaml --out runs/faster --set optimizer.lr=0.03")
	mustExecute(t, "train watched.yaml --out runs/doubtful --set tempering.reference=gaussian --set model.base=none --set", onTable)
	interrupt := background(t, func(ctx context.Context) {
		execute(ctx, strings.Fields("train watched.yaml --out runs/interrupted --set train.steps=10000000 --set train.patience=0")...)
	})
	testwait.Until(t, "a check of the likelihood", func() bool {
		text, _ := os.ReadFile(filepath.Join("runs/interrupted", runlog.MetricsFile))
		return strings.Contains(string(text), `"test_nll"`)
	})
	interrupt()
	p, err := openPage(anyPort, runs.NewGallery("runs"))
	if err != nil {
		t.Fatal(err)
	}
	defer p.Close()
	all := findFigures(t, page, p.Link(), runs.PageID, "runs/finished", "runs/faster", "runs/doubtful", "runs/interrupted")
	best, doubtful, interrupted := all[0], all[2], all[3]
	if !best.Has("nll") || doubtful.Missing["nll"] == "" || interrupted.State != runlog.Interrupted || interrupted.Has("nll") {
		t.Fatalf("want a likelihood, a withheld one, and an interrupted run without one: %+v, %+v, %+v", best, doubtful, interrupted)
	}

	// An open page shows a later evaluation, and then another run in the same folder.
	page.Go(p.Link() + "&run=" + url.QueryEscape(runs.PageID("runs/doubtful")))
	const verdict, tiles = `document.querySelector(".verdict").textContent`, `document.querySelector(".tiles").textContent`
	page.Until(`document.querySelector("h2").textContent === "doubtful" && (window.before = ` + verdict + `) && !/NLL/.test(` + tiles + `) && /slice/.test(document.querySelector(".landscape").parentElement.innerText)`)
	mustExecute(t, "evaluate --run runs/doubtful --save --measure 16")
	page.Until(verdict + ` && ` + verdict + ` !== window.before`)
	if err := os.RemoveAll("runs/doubtful"); err != nil {
		t.Fatal(err)
	}
	mustExecute(t, "train watched.yaml --out runs/doubtful --set train.steps=12")
	page.Until(`/test NLL.*step12of 12/.test(` + tiles + `) && /^Landscape/.test(document.querySelector(".landscape").parentElement.innerText) && document.querySelector(".landscape").checkVisibility()`)
	if problems := page.Problems(); len(problems) > 0 {
		t.Errorf("in the console: %q", problems)
	}
}

func TestThePageOfAClusterHasTheFiguresOfCompare(t *testing.T) {
	testlength.Heavy(t)
	page := chromium.Open(t)
	inWatchedFolder(t)
	t.Setenv(owner.Variable, filepath.Join(t.TempDir(), "secret"))
	t.Setenv(clustercmd.ConfigVariable, filepath.Join(t.TempDir(), "config.yaml"))
	t.Setenv("KELVIN_TOKEN", "")
	background(t, func(ctx context.Context) {
		execute(ctx, strings.Fields("serve --data-dir a --listen 127.0.0.1:0 --nats-listen 127.0.0.1:0 --peer-listen 127.0.0.1:0 --ready-file ready.json")...)
	})
	var at map[string]string
	testwait.Until(t, "the coordinator", func() bool {
		text, _ := os.ReadFile("ready.json")
		return json.Unmarshal(text, &at) == nil
	})
	t.Setenv(clustercmd.ServerVariable, at["api"])
	mustExecute(t, "token bootstrap --out admin.token")
	token, err := api.ReadToken("admin.token")
	if err != nil {
		t.Fatal(err)
	}
	t.Setenv("KELVIN_TOKEN", token)
	client, err := api.New(api.Config{Endpoints: []string{at["api"]}, Token: token})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(client.Close)
	background(t, func(ctx context.Context) { // It ends with an error when it is stopped.
		_ = replica.Pool(ctx, replica.PoolOptions{Coordinators: client, Options: replica.Options{ID: "r", BuildOffer: runjob.Replicated, Version: replica.Version(), Log: slog.New(slog.DiscardHandler)}})
	})
	mustExecute(t, sweepOfLosses, "--submit")
	link := at["api"] + "/ui#token=" + url.QueryEscape(token)
	findSweep(t, page, link, "watched-*")
	all := findFigures(t, page, link+"&group=none", func(name string) string { return name }, "watched-01", "watched-02")
	if !all[0].Has("nll") || all[0].Verdict == "" {
		t.Errorf("%+v, want a likelihood and a verdict", all[0])
	}
	page.Go("about:blank") // so that the coordinator does not wait for it
}

// The server of a training ends with it. A tab that was hidden meanwhile has the verdict, the figures and the report.
func TestAHiddenTabGetsTheEndOfATraining(t *testing.T) {
	testlength.Slow(t)
	page := chromium.Open(t)
	inWatchedFolder(t)
	cfg, err := recipes.Load("watched.yaml", nil)
	if err != nil {
		t.Fatal(err)
	}
	opts := runs.Options{Out: "runs/hidden"}
	p, live, err := openTrainingPage(anyPort, opts.Out)
	if err != nil {
		t.Fatal(err)
	}
	end := sync.OnceValue(p.Close)
	defer end()
	hide := func(hidden bool) {
		page.Eval(fmt.Sprintf(`Object.defineProperty(document, "hidden", { value: %v, configurable: true }); document.dispatchEvent(new Event("visibilitychange"))`, hidden), nil)
	}
	page.Go(p.Link())
	page.Until(`/^no run/.test(document.querySelector("main").innerText.trim())`)
	hide(true)
	opts.Page = live
	if _, err := runs.Train(t.Context(), cfg, opts); err != nil {
		t.Fatal(err)
	}
	if err := end(); err != nil {
		t.Fatal(err)
	}
	page.Until(`document.getElementById("connection").className === "ended"`)
	hide(false)
	page.Until(`document.querySelector(".title .phase").textContent === "finished" && document.querySelector(".verdict p") && /test NLL\d/.test(document.querySelector(".tiles").textContent)`)
	page.Until(`document.querySelector(".title a[download='report.html']").href.startsWith("blob:") && !document.querySelector("a[href^='v1/']")`)
	page.Until(`document.querySelector(".title code").textContent === "coordinator ui runs/hidden"`)
	page.Until(`/the final model/.test(document.querySelector(".landscape").parentElement.innerText) && !document.querySelector(".notes button")`)
}
