package guides_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
)

// The README: its first command, and its programs for the command line, Python and Go.
func TestReadme(t *testing.T) {
	long(t, "README.md as it stands")
	needPython(t)
	root, err := filepath.Abs(filepath.Join("..", ".."))
	if err != nil {
		t.Fatal(err)
	}
	dir, env := checkout(t, 0)
	s := newShell(t, dir, append(env, "PYTHONPATH="+filepath.Join(root, "python"), "PYTHONDONTWRITEBYTECODE=1", "KELVIN_PROGRAM="+filepath.Join(dir, "bin", "coordinator")))
	for _, c := range readPage(t, "../README.md") {
		c.text = strings.Replace(c.text, "go run ./cmd/coordinator", "coordinator", 1) // which is built already
		output := s.do(c)
		if t.Logf("line %d: $ %s\n%s", c.line, c.text, output); !strings.Contains(output, "verdict: mixes") {
			t.Errorf("line %d: want the verdict that it mixes", c.line)
		}
	}
	learntMoons(t, filepath.Join(dir, "runs", "two-moons"), 0.289+0.04) // the benchmarks have 0.303 to 0.315
	s.do(command{text: "test -s runs/two-moons/report.html && test $(wc -l <new.csv) = 1001"})
	for _, b := range blocks(t, "../README.md") {
		switch {
		case b[1] == "python" && strings.Contains(b[2], "kelvin.sample"): // the evidence by quadrature; the modes are symmetric
			write(t, dir, "page.py", b[2]+`
exact = np.log(np.exp(-energy(np.arange(-3, 3, 0.001)[:, None])).sum() * 0.001)
assert posterior.verdict.startswith("mixes") and round(exact, 2) == -2.26 and abs(posterior.log_z - exact) < 0.01
assert abs((np.load("posterior/samples.npz")["x"] > 0).mean() - 0.5) < 0.07
`)
			t.Log(s.do(command{text: "python3 page.py"}))
		case b[1] == "python": // the only warning is the one that the page announces
			write(t, dir, "page.py", `import warnings, kelvin
warnings.simplefilter("error", kelvin.KelvinWarning)
warnings.filterwarnings("always", ".*Gaussian mixture", kelvin.KelvinWarning)
`+b[2]+`
assert samples.verdict.startswith("mixes") and abs((samples.mean(1) > 0).mean() - 0.2) < 0.1    # the seed is random, and the share varies by 0.02
assert abs(energy(x[:3]).detach().numpy() - run.energy(x[:3])).max() < 1e-4
`)
			t.Log(s.do(command{text: "python3 page.py"}))
		case b[1] == "go":
			write(t, dir, "main.go", b[2])
			run := exec.CommandContext(t.Context(), "go", "run", filepath.Join(dir, "main.go"))
			run.Dir = root
			out, err := run.Output()
			first, _, _ := strings.Cut(strings.TrimPrefix(string(out), "["), " ")
			if x, _ := strconv.ParseFloat(first, 64); err != nil || x < 400 || x > 600 {
				t.Errorf("the Go program: %v, and %q, want a row near 500", err, out)
			}
		}
	}
}

// The pages that assume a trained run of two moons. In the one for users of TorchEBM, all Python is one script.
func TestPagesAboutARun(t *testing.T) {
	long(t, "docs/runs.md, scripting.md and coming-from-torchebm.md as they stand")
	needPython(t)
	dir, env := checkout(t, 0)
	s := newShell(t, dir, append(withPackage(t, dir, env), "OMP_NUM_THREADS=1")) // small tensors: more threads only wait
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
	learntMoons(t, filepath.Join(dir, "runs", "article"), betterThanHalfway)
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
