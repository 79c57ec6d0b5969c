package guides_test

import (
	"path/filepath"
	"strings"
	"testing"
)

// withPackage adds what a script needs to import the Python package and kelvin_model.py to the environment of a checkout.
func withPackage(t *testing.T, dir string, env []string) []string {
	t.Helper()
	source, err := filepath.Abs(filepath.Join("..", "..", "python"))
	if err != nil {
		t.Fatal(err)
	}
	path := source + string(filepath.ListSeparator) + filepath.Join(dir, "examples", "python")
	return append(env, "PYTHONPATH="+path, "PYTHONDONTWRITEBYTECODE=1", "KELVIN_PROGRAM="+filepath.Join(dir, "bin", "coordinator"))
}

// The joint model of the page is that of the examples. It classifies, and its chains find the weights of the classes.
func TestLossTermsGuide(t *testing.T) {
	long(t, "docs/howto/loss-terms.md as it stands")
	needPython(t)
	dir, env := checkout(t, 0)
	s := newShell(t, dir, append(withPackage(t, dir, env), "OMP_NUM_THREADS=1"))
	const page = "howto/loss-terms.md"
	code := pythonOf(t, page)
	if example := read(t, filepath.Join(dir, "examples", "python", "jem.py")); !strings.HasSuffix(strings.ReplaceAll(example, "\n\n\n", "\n\n"), code[0]) {
		t.Error("the first block is not examples/python/jem.py")
	}
	write(t, dir, "page.py", strings.Join(code, "")+`
assert accuracy >= 0.95, accuracy
assert samples.verdict.startswith("mixes"), samples.verdict
assert abs(shares - weights).max() < 0.1, shares
`)
	t.Log(s.do(command{text: "python3 page.py"}))
	for _, b := range blocks(t, page) {
		if b[1] == "yaml" {
			write(t, dir, "joint.yaml", b[2])
		}
	}
	for _, c := range readPage(t, page) {
		t.Log(s.do(c))
	}
	if metrics := read(t, filepath.Join(dir, "runs", "joint", "metrics.jsonl")); !strings.Contains(metrics, `"term_classes"`) {
		t.Error("the metrics of the experiment lack its term")
	}
}
