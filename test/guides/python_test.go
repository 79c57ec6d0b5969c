package guides_test

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/kelvin-ebm/kelvin/test/internal/manual"
)

var block = manual.Block

// pythonFault says why the python3 on the path cannot run the guides; nil if it can.
var pythonFault = sync.OnceValue(func() error {
	return exec.Command("python3", "-c", `from importlib.util import find_spec
assert all(map(find_spec, "arviz jax matplotlib onnx onnxscript safetensors sklearn torch".split()))`).Run()
})

// needPython skips a test without the packages of requirements.txt.
func needPython(t *testing.T) {
	t.Helper()
	if err := pythonFault(); err != nil {
		t.Skipf("python3 lacks packages of requirements.txt, which make test-guides installs: %v", err)
	}
}

// blocks returns the blocks of a page, each as the whole match, its language and its text.
func blocks(t *testing.T, page string) [][]string {
	t.Helper()
	return block.FindAllStringSubmatch(followedBy(t).open(page), -1)
}

// pythonOf returns the Python code of a page, block by block.
func pythonOf(t *testing.T, page string) (code []string) {
	t.Helper()
	for _, b := range blocks(t, page) {
		if b[1] == "python" {
			code = append(code, b[2])
		}
	}
	return code
}

func write(t *testing.T, dir, name, text string) {
	t.Helper()
	if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
}

// Limits for the NLL of two moons with a noise of 0.05, whose entropy is 0.289 nats.
const (
	nearEntropy = 0.289 + 4*0.034    // a mean over 600 test rows has a standard error of 0.034
	mostOfWay   = (0.289 + 1.88) / 2 // nearer to the entropy than to one normal distribution, where a training starts
)

func learntMoons(t *testing.T, run string, limit float64) {
	t.Helper()
	raw, err := os.ReadFile(filepath.Join(run, "evaluation.json"))
	if err != nil {
		t.Fatal(err)
	}
	var ev struct{ NLL *float64 }
	if err := json.Unmarshal(raw, &ev); err != nil || ev.NLL == nil {
		t.Fatalf("%s: no NLL: %v", run, err)
	}
	t.Logf("%s: %.3f nats", filepath.Base(run), *ev.NLL)
	if *ev.NLL > limit {
		t.Errorf("%s: an NLL of %.3f nats, want at most %.3f", filepath.Base(run), *ev.NLL, limit)
	}
}

// The page about the Python package, as one script: its networks learn, log Z is right, and nothing warns.
func TestPythonPackageGuide(t *testing.T) {
	long(t, "docs/howto/python.md as it stands")
	needPython(t)
	dir, env := checkout(t, 0)
	source, err := filepath.Abs(filepath.Join("..", "..", "python"))
	if err != nil {
		t.Fatal(err)
	}
	// The package downloads no plugin of XLA, and finds the one that make has installed in the home folder.
	s := newShell(t, dir, append(env, "PYTHONPATH="+source, "PYTHONDONTWRITEBYTECODE=1", "MPLBACKEND=agg", "KELVIN_PROGRAM="+filepath.Join(dir, "bin", "coordinator")))
	write(t, dir, "page.py", `import math, warnings, kelvin, torch
warnings.simplefilter("error", kelvin.KelvinWarning)
torch.manual_seed(0)
`+strings.Join(pythonOf(t, "howto/python.md"), "")+`
exact = 1.5 * math.log(2 * math.pi) + math.log(1 + math.e)
assert abs(s.log_z - exact) < 4 * s.log_z_error < 0.1, (s.log_z, s.log_z_error)
assert abs(whole(points).detach().numpy() - run.energy(x[:100])).max() < 1e-3 and score.shape == points.shape
assert tuned.metrics["step"][-1] == 100
`)
	t.Log(s.do(command{text: "python3 page.py"}))
	learntMoons(t, filepath.Join(dir, "runs", "model-1"), nearEntropy)
	learntMoons(t, filepath.Join(dir, "runs", "mine"), nearEntropy)
}

// The posterior of the page has the log Z and the mean frequency of a sum over a grid.
func TestPosteriorsGuide(t *testing.T) {
	long(t, "docs/howto/posteriors.md as it stands")
	needPython(t)
	dir, env := checkout(t, 0)
	source, err := filepath.Abs(filepath.Join("..", "..", "python"))
	if err != nil {
		t.Fatal(err)
	}
	s := newShell(t, dir, append(env, "PYTHONPATH="+source, "PYTHONDONTWRITEBYTECODE=1", "KELVIN_PROGRAM="+filepath.Join(dir, "bin", "coordinator")))
	write(t, dir, "page.py", `import os, warnings, kelvin
warnings.simplefilter("error", kelvin.KelvinWarning)
`+strings.Join(pythonOf(t, "howto/posteriors.md"), "")+`
axes = [(np.arange(n) + 0.5) / n * end for n, end in ((1000, 1), (40, 2 * np.pi), (60, 4))]
grid = np.stack(np.meshgrid(*axes), -1).reshape(-1, 3)
mass = np.exp(-np.asarray(jax.jit(energy)(grid))) * 8 * np.pi / len(grid)
assert abs(s.log_z - np.log(mass.sum())) < 4 * s.log_z_error < 0.1, (s.log_z, s.log_z_error, np.log(mass.sum()))
assert abs(s[:, 0].mean() - mass @ grid[:, 0] / mass.sum()) < 0.1 * s[:, 0].std()
assert b.status == "mixes" and b.search["calls"] < 50_000
assert s.search["modes"] > 3 and "lp" in data.sample_stats and os.path.exists("signal/report.html")
`)
	t.Log(s.do(command{text: "python3 page.py"}))
}

// The page about energies from Python, block after block: modules are exported, learn, are loaded back, and give the same energies as Kelvin.
func TestPythonGuide(t *testing.T) {
	long(t, "docs/howto/python-energies.md as it stands")
	needPython(t)
	dir, env := checkout(t, freePorts(t))
	s := newShell(t, dir, append(env, "PYTHONPATH="+filepath.Join(dir, "examples", "python")))
	session := map[bool]string{false: "import torch\ntorch.manual_seed(0)\n"} // the Python code so far, with jax or with torch
	for _, b := range blocks(t, "howto/python-energies.md") {
		switch language, text := b[1], b[2]; {
		case language == "python":
			ofJAX := strings.Contains(text, "jax")
			session[ofJAX] += text
			write(t, dir, "session.py", session[ofJAX])
			s.do(command{text: "python3 session.py"})
		case language == "yaml" && strings.HasPrefix(text, "# "):
			name, _, _ := strings.Cut(text[2:], "\n")
			write(t, dir, name, text)
		case language == "":
			t.Logf("$ %s\n%s", text, s.do(command{text: text}))
		}
	}
	learntMoons(t, filepath.Join(dir, "runs", "moons"), mostOfWay)
	learntMoons(t, filepath.Join(dir, "runs", "jax"), mostOfWay)
	write(t, dir, "compare.py", session[false]+`
x = torch.tensor(numpy.load("points.npy"), requires_grad=True)  # the seed gives the same points again
kelvin, ours = numpy.load("energies.npz"), e(x)
score, = torch.autograd.grad(-ours.sum(), x)
for a, b in (kelvin["energy"], ours), (kelvin["score"], score):
    off = numpy.abs(a - b.detach().numpy()).max()
    assert a.shape[0] == 1000 and off < 1e-5 * numpy.abs(a).max(), off
`)
	s.do(command{text: "python3 compare.py"})
}
