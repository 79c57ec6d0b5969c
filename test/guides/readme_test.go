package guides_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testinputs"
	"github.com/kelvin-ebm/kelvin/test/internal/manual"
)

// firstTraining is what make example runs after it has built the programs. test/install runs that target itself.
const firstTraining = "coordinator train examples/particles.yaml"

// The README, the first guide and the help begin with the same training.
func TestOneFirstCommand(t *testing.T) {
	const want = firstTraining
	pages := manual.Guides(t)
	if got := manual.Bare(manual.Commands(pages[manual.Readme])[0].Text); got != "make example" || !strings.Contains(read(t, "../../Makefile"), "example: build\n\tbin/"+want+"\n") {
		t.Errorf("the README begins with %q, want a target that runs %q", got, want)
	}
	if got := manual.Bare(runnable(pages["start.md"])[0].text); got != "bin/"+want {
		t.Errorf("start.md begins with %q, want the README's %q", got, want)
	}
	if help := read(t, "../../internal/cli/testdata/script/help.txtar"); !strings.Contains(help, "To start: `"+want+"`") {
		t.Errorf("the help does not start with the README's %q", want)
	}
}

// The README: its first command writes a report, its cluster has the digest of one process, and its Python learns the rings.
func TestReadme(t *testing.T) {
	long(t, "README.md, with shorter examples")
	needPython(t)
	dir, env := checkout(t, freePorts(t))
	s := newShell(t, dir, withPackage(t, dir, env))
	stopClusterAtEnd(t, dir, env)
	// TestGuidesByJob and TestClusterGuide train the two examples at their full lengths.
	s.do(command{text: `sed -i -E 's/^  (steps|measure): [0-9]{4}/  \1: 200/' examples/particles.yaml examples/replicas.yaml`})
	s.do(command{text: "bin/" + firstTraining})
	for _, c := range readPage(t, "../README.md") {
		t.Logf("line %d: $ %s\n%s", c.line, c.text, s.do(c))
	}
	s.do(command{text: "test -s runs/particles/report.html"})

	var printed []string
	for _, b := range blocks(t, "../README.md") {
		if b[1] == "text" {
			printed = append(printed, strings.Split(b[2], "\n")...)
		}
	}
	write(t, dir, "page.py", strictWarnings+strings.Join(pythonOf(t, "../README.md"), "")+`
assert abs(run.whole_energy(net)(x[:3]).detach().numpy() - run.energy(x[:3])).max() < 1e-3
assert abs(inner - 0.2) < 0.04, inner
`)
	t.Log(s.do(command{text: "python3 page.py", want: printed}))
	hasNLLBelow(t, filepath.Join(dir, "runs", "rings"), ringsEntropy+0.1)
}

// The whole program of the guide to Go samples in the units of its data.
func TestGoGuide(t *testing.T) {
	long(t, "the program of docs/howto/go.md")
	dir := t.TempDir()
	write(t, dir, "main.go", manual.GoProgram(t))
	testinputs.Programs(t)
	run := exec.CommandContext(t.Context(), "go", "run", filepath.Join(dir, "main.go"))
	run.Dir = filepath.Join("..", "..")
	out, err := run.Output()
	first, _, _ := strings.Cut(strings.TrimPrefix(string(out), "["), " ")
	if x, _ := strconv.ParseFloat(first, 64); err != nil || x < 400 || x > 600 {
		t.Errorf("%v, and %q, want a row near 500", err, out)
	}
}

// The pages that assume a trained run of two moons. In the one for users of TorchEBM, all Python is one script.
func TestPagesAboutARun(t *testing.T) {
	long(t, "docs/runs.md, scripting.md and coming-from-torchebm.md as they stand")
	needPython(t)
	dir, env := checkout(t, 0)
	s := newShell(t, dir, withPackage(t, dir, env))
	s.do(command{text: "coordinator train examples/two-moons.yaml -q --set train.steps=200"})

	write(t, dir, "page.py", strings.Join(pythonOf(t, "coming-from-torchebm.md"), "")+`
import numpy
samples = numpy.load("runs/two-moons/samples.npz")
off = (energy(torch.from_numpy(samples["x"])) - torch.from_numpy(samples["energy"])).abs().max().item()
assert off < 1e-4, off
numpy.save("x.npy", samples["x"][:40])
assert numpy.isfinite(apart).all() and apart.shape == (64, 2)

# One step along a flow of independent pairs ends near the mean of the data; after a reflow it has most of their spread.
spread = dataset.get_data().std(0).numpy()
crooked = first.sample(1000, sampler={"integrator": "euler_maruyama", "steps": 1})
print("spread of one step, before and after reflow:", crooked.std(0) / spread, one_step.std(0) / spread)
assert (crooked.std(0) < 0.6 * spread).all() and (abs(one_step.std(0) / spread - 1) < 0.25).all()
`)
	t.Log(s.do(command{text: "python3 page.py"}))
	hasNLLBelow(t, filepath.Join(dir, "runs", "article"), betterThanHalfway)
	for _, name := range []string{"article", "first", "second"} { // the other pages list the runs, and make their own
		if err := os.RemoveAll(filepath.Join(dir, "runs", name)); err != nil {
			t.Fatal(err)
		}
	}
	for _, b := range blocks(t, "scripting.md") {
		if b[1] == "json" && strings.Contains(b[2], `"call"`) {
			write(t, dir, "requests.jsonl", b[2])
		}
	}
	for _, page := range []string{"coming-from-torchebm.md", "scripting.md", "runs.md"} {
		for _, c := range readPage(t, page) {
			t.Logf("%s, line %d: $ %s\n%s", page, c.line, c.text, s.do(c))
		}
	}
}
