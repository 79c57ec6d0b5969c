package dashboard

import (
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// script runs a program that can import the page's modules, and returns what it prints.
func script(t *testing.T, program string) string {
	t.Helper()
	node, err := exec.LookPath("node")
	if err != nil {
		t.Skip("there is no node")
	}
	modules, err := fs.Sub(assets, "assets")
	if err != nil {
		t.Fatal(err)
	}
	dir := filepath.Join(t.TempDir(), "page")
	if err := os.CopyFS(dir, modules); err != nil {
		t.Fatal(err)
	}
	for name, make := range made {
		if err := os.WriteFile(filepath.Join(dir, name), make(), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for name, text := range map[string]string{"package.json": `{"type": "module"}`, "program.js": program} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	out, err := exec.CommandContext(t.Context(), node, filepath.Join(dir, "program.js")).CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	return strings.TrimSpace(string(out))
}

// The page writes lengths of time with fewer than 60 seconds behind the minutes.
func TestLengthsOfTimeOnThePage(t *testing.T) {
	got := script(t, `import { duration } from "./dom.js"; console.log([0.04, 9.9, 59.2, 119.4, 119.6, 5399.9, 7200, 200000].map(duration).join("|"));`)
	if want := "0.0 s|9.9 s|59 s|1 min 59 s|2 min 0 s|90 min 0 s|2.0 h|2.3 days"; got != want {
		t.Errorf("%s, want %s", got, want)
	}
}

// A search finds a value however it is spelled, also as the start of a schedule, and no other value that begins with it.
func TestTheSearchFindsSettings(t *testing.T) {
	got := script(t, `import { matching } from "./rows.js";
const row = (name, lr, steps, labels) => ({ name, phase: "finished", details: { labels, settings: { "optimizer.lr": lr, "train.steps": steps, "tempering.rungs": "6", "model.hidden": "[8, 8]", "sampler.kind": "mala", seed: name === "x" ? "1" : "2", "data.seed": "1", "loss.kind": name === "y" ? "denoising_score_matching" : "persistent_cd" } } });
const rows = [row("x", "{kind: cosine, start: 0.01, end: 0.0001}", "300"), row("y", "0.003", "3000", ["team=blue"]), row("z", "0.01", "30")];
for (const search of ["lr=0.01", "lr=3e-3", "rungs=6", "train.steps=300", "steps = 30", "lr.end=1e-4", "lr=cosine", "hidden=[8, 8]", "hidden=8", "r=0.01", "team=blue", "mala z", "rungs", "seed=1", "data.seed=1", "denoising", "loss=denoising_score_matching", "optimizer.lr.end=1e-4"]) console.log(search, matching(rows, search).map((r) => r.name).join("") || "-");`)
	want := "lr=0.01 xz\nlr=3e-3 y\nrungs=6 xyz\ntrain.steps=300 x\nsteps = 30 z\nlr.end=1e-4 x\nlr=cosine x\nhidden=[8, 8] xyz\nhidden=8 -\nr=0.01 -\nteam=blue y\nmala z z\nrungs -\nseed=1 x\ndata.seed=1 xyz\ndenoising y\nloss=denoising_score_matching y\noptimizer.lr.end=1e-4 x"
	if got != want {
		t.Errorf("%s\nwant\n%s", got, want)
	}
}

func TestSettingsThatDifferLookDifferent(t *testing.T) {
	got := script(t, `import { shortener, tidy } from "./values.js";
const cosine = (start, steps) => tidy("{kind: cosine, start: " + start + ", end: 0.00017999999999999998, steps: " + steps + "}");
for (const values of [[cosine(0.01, 300), cosine(0.02, 300), "0.01"], [cosine(0.01, 300), cosine(0.01, 400), undefined]]) console.log(values.map(shortener(values)).join("|"));`)
	if want := "0.01 … 0.00018|0.02 … 0.00018|0.01\n0.01 … 0.00018, steps: 300|0.01 … 0.00018, steps: 400|–"; got != want {
		t.Errorf("%s\nwant\n%s", got, want)
	}
}

// Of a long run fewer records are kept, by those who tell it and by the page, and those with a likelihood are among them.
func TestLongRunsKeepWhatIsMeasuredSeldom(t *testing.T) {
	record := func(step int) []byte {
		if step%10 == 0 {
			return fmt.Appendf(nil, `{"step":%d,"loss":1,"test_nll":2}`, step)
		}
		return fmt.Appendf(nil, `{"step":%d,"loss":1}`, step)
	}
	var told messages[[]byte]
	for step := 1; step <= 5000; step++ {
		told.put(kindRecord, "", record(step), false)
	}
	measured := 0
	for _, m := range told.since(0) {
		if strings.Contains(string(m.what), "test_nll") {
			measured++
		}
	}
	if all := len(told.since(0)); measured != 500 || all > 4096 {
		t.Errorf("%d records, %d of them with a likelihood, want at most 4096 and 500", all, measured)
	}
	got := script(t, `import { Store } from "./store.js";
const store = new Store();
store.begin(["a"]);
for (let step = 1; step <= 10000; step++) store.take("record", "a", step % 10 ? { step, loss: 1 } : { step, loss: 1, test_nll: 2 });
const { records } = store.runs.get("a");
console.log(records.length <= 8192, records[0].step, records.at(-1).step, records.filter((r) => r.test_nll).length);`)
	if want := "true 1 10000 1000"; got != want {
		t.Errorf("on the page: %s, want %s", got, want)
	}
}

// A chart that is saved for a paper names both axes, with their units: next to the axis, or above it where that is too short.
func TestSavedChartsNameBothAxes(t *testing.T) {
	got := script(t, `import { draw, svg } from "./figure.js";
const chart = (title, unit) => svg(draw({ title, unit, xLabel: "step", curves: [{ name: "a", color: "#000000", x: [0, 9], y: [1, 2] }], x: [0, 9], y: [1, 2], log: false }, 340, (text, size) => text.length * size / 2));
for (const [title, unit] of [["Loss", ""], ["Mean energy", "nats"], ["Generalisation gap of the test rows", "nats"]]) console.log([...chart(title, unit).matchAll(/<text[^>]*>([^<]*[a-z][^<]*)</g)].map((m) => m[1] + (m[0].includes("rotate") ? " upwards" : "")).join("|"));`)
	if want := "step|Loss upwards\nstep|Mean energy (nats) upwards\nGeneralisation gap of the test rows (nats)|step"; got != want {
		t.Errorf("%s\nwant\n%s", got, want)
	}
}
