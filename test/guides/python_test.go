package guides_test

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"

	"github.com/kelvin-ebm/kelvin/test/internal/manual"
)

var block = manual.Block

// pythonFault says why the python3 on the path cannot run the guides; nil if it can.
var pythonFault = sync.OnceValue(func() error {
	return exec.Command("python3", "-c", `from importlib.util import find_spec
assert all(map(find_spec, "arviz jax matplotlib onnx onnxscript openmm safetensors sklearn torch".split()))`).Run()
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
	nearEntropy       = 0.289 + 4*0.034    // a mean over 600 test rows has a standard error of 0.034
	betterThanHalfway = (0.289 + 1.88) / 2 // nearer to the entropy than to one normal distribution, where a training starts
)

func hasNLLBelow(t *testing.T, run string, limit float64) {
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

// withPackage adds what a script needs to import the Python package and kelvin_model.py to the environment of a checkout. The package
// downloads no plugin of XLA, and finds the one that make has installed in the home folder.
func withPackage(t *testing.T, dir string, env []string) []string {
	t.Helper()
	source, err := filepath.Abs(filepath.Join("..", "..", "python"))
	if err != nil {
		t.Fatal(err)
	}
	path := source + string(filepath.ListSeparator) + filepath.Join(dir, "examples", "python")
	return append(env, "PYTHONPATH="+path, "PYTHONDONTWRITEBYTECODE=1", "KELVIN_PROGRAM="+filepath.Join(dir, "bin", "coordinator"))
}

// strictWarnings is Python that turns Kelvin's warnings into errors, except those that a good run gets now and then by chance: a baseline
// that is better within the error or as good, an R̂ just above its limit, and a remark on chains that have mixed.
const strictWarnings = `import warnings, kelvin
warnings.simplefilter("error", kelvin.KelvinWarning)
for by_chance in "the model is no better than a ", "the network adds next to nothing", ".* not reliable: not yet mixed", ".* may not be reliable: mixes, with":
    warnings.filterwarnings("default", by_chance, kelvin.KelvinWarning)
`

// The page about the Python package: its network learns.
func TestPythonPackageGuide(t *testing.T) {
	long(t, "docs/howto/python.md as it stands")
	needPython(t)
	dir, env := checkout(t, 0)
	s := newShell(t, dir, append(withPackage(t, dir, env), "MPLBACKEND=agg"))
	write(t, dir, "page.py", strictWarnings+strings.Join(pythonOf(t, "howto/python.md"), ""))
	t.Log(s.do(command{text: "python3 page.py"}))
	hasNLLBelow(t, filepath.Join(dir, "runs", "model-1"), nearEntropy)
}

// The first posterior of the page has the log Z and the mean frequency of a sum over a grid, and the one in a file its exact log Z.
func TestPosteriorsGuide(t *testing.T) {
	long(t, "docs/howto/posteriors.md as it stands")
	needPython(t)
	dir, env := checkout(t, 0)
	s := newShell(t, dir, withPackage(t, dir, env))
	const page = "howto/posteriors.md"
	write(t, dir, "page.py", strictWarnings+strings.Join(pythonOf(t, page), "")+`
import os
axes = [(np.arange(n) + 0.5) / n * end for n, end in ((1000, 1), (40, 2 * np.pi), (60, 4))]
grid = np.stack(np.meshgrid(*axes), -1).reshape(-1, 3)
mass = np.exp(-np.asarray(jax.jit(energy)(grid))) * 8 * np.pi / len(grid)
assert abs(s.log_z - np.log(mass.sum())) < 4 * s.log_z_error < 0.1, (s.log_z, s.log_z_error, np.log(mass.sum()))
assert abs(s[:, 0].mean() - mass @ grid[:, 0] / mass.sum()) < 0.1 * s[:, 0].std()
assert b.status == "mixes" and b.search["calls"] < 50_000
assert s.search["modes"] > 3 and "lp" in data.sample_stats and os.path.exists("signal/report.html")
`)
	t.Log(s.do(command{text: "python3 page.py"}))
	for _, c := range readPage(t, page) {
		output := s.do(c)
		t.Logf("line %d: $ %s\n%s", c.line, c.text, output)
		if strings.Contains(c.text, "regression.onnx") && !regexp.MustCompile(`log Z 29\.[678]`).MatchString(output) {
			t.Errorf("line %d: want a log Z within 0.15 of 29.7495", c.line)
		}
	}
	s.do(command{text: "test -s samples.npz && test -s posterior.png"})
}
