package runs

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
)

// The code in docs/coming-from-torchebm.md computes the right energies for a run whose data are far from 0 and have different widths.
func TestPyTorchComputesTheEnergiesOfARun(t *testing.T) {
	interpreter, err := exec.LookPath("python3")
	if err != nil {
		t.Skip(err)
	}
	text, err := os.ReadFile(filepath.Join(testutil.Root(), "docs", "coming-from-torchebm.md"))
	if err != nil {
		t.Fatal(err)
	}
	_, lines, found := strings.Cut(string(text), "```python\nfrom safetensors.torch import load_file\n")
	lines, _, closed := strings.Cut(lines, "```")
	if !found || !closed {
		t.Fatal("the guide has no such lines")
	}
	dir := t.TempDir()
	example, err := recipes.Load(filepath.Join(testutil.Root(), "examples", "two-moons.yaml"), nil)
	if err != nil {
		t.Fatal(err)
	}
	model, err := experiment.Section(example, "model") // that of the run which the guide names
	if err != nil {
		t.Fatal(err)
	}
	scaledRun(t, filepath.Join(dir, "runs", "two-moons"), "model={"+strings.ReplaceAll(strings.TrimSpace(model), "\n", ", ")+"}")
	const lacking = 77
	script := fmt.Sprintf("import sys\ntry:\n    import numpy, safetensors, torch\nexcept ImportError as e:\n    print(e)\n    sys.exit(%d)\n", lacking) +
		"from safetensors.torch import load_file\n" + lines + `
samples = numpy.load("runs/two-moons/samples.npz")
x, want = torch.from_numpy(samples["x"]), torch.from_numpy(samples["energy"])
off = (energy(x) - want).abs().max().item()
assert len(x) == 32 and x[:, 0].mean() > 100 and want.std() > 0.1, (len(x), x.mean(0), want.std())
assert off < 1e-4, off
`
	cmd := exec.CommandContext(t.Context(), interpreter, "-c", script)
	cmd.Dir = dir
	out, err := cmd.CombinedOutput()
	if cmd.ProcessState != nil && cmd.ProcessState.ExitCode() == lacking {
		t.Skipf("no python3 with torch, safetensors and numpy: %s", out)
	}
	if err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
}
