package benchmarks_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
)

// shortRuns has the arguments with which a script makes a whole measurement in about a minute. The other scripts need public data, further
// packages or much time, and only parse their options.
var shortRuns = map[string]string{
	"learning.__main__":         "tails:tanh --steps 20 --controls 0.2 --methods PCD NCE --set evaluate.measure=20", // The flow needs zuko.
	"learning.losses":           "rings --losses denoising flow --seconds 0.2 --set train.steps=20",
	"learning.own_loop":         "--dims 10 --seeds 0 --steps 20 --only-chains",
	"learning.torchebm_article": "--seeds 0 --epochs 1",
	"learning.scaling":          "--tasks curved --widths 8 --steps 200 --batches",
	"speed.step":                "--sizes 16x8 --rounds 1 --potts 0",
	"speed.exchange_weights":    "",
	"speed.ratios":              "log_prob/small-1/* read/*",
	"speed.exported":            "rings:silu32 --steps 20",
	"speed.ordinary_networks":   "mlp256 --steps 1",
	"speed.data_parallel":       "--cpu --depth 10 --width 1 --steps 1",
	"posteriors.black_boxes":    "--targets bananas --samplers kelvin --seeds 1",
	"posteriors.everyday":       "--only divorces",
	"cluster.rounds":            "--width 300",
	"cluster.planned":           "rungs:64 --backend go",
}

// Each module of the benchmarks is started as users start it, so that none decays unseen.
func TestEveryScriptStarts(t *testing.T) {
	testutil.Long(t, "the start of every benchmark")
	if exec.Command("python3", "-c", "import jax, torch").Run() != nil {
		t.Skip("python3 lacks JAX or PyTorch, want the packages of test/guides/requirements.txt")
	}
	files, err := filepath.Glob(filepath.Join("*", "*.py"))
	if err != nil || len(files) < len(shortRuns) {
		t.Fatalf("%d scripts, error %v", len(files), err)
	}
	for _, file := range files {
		name := strings.ReplaceAll(strings.TrimSuffix(file, ".py"), string(filepath.Separator), ".")
		t.Run(name, func(t *testing.T) {
			arguments, isShort := shortRuns[name]
			if !isShort {
				arguments = "--help"
			}
			cmd := exec.CommandContext(t.Context(), "python3", append([]string{"-B", "-m", "benchmarks." + name}, strings.Fields(arguments)...)...)
			cmd.Dir = ".."
			cmd.Env = append(os.Environ(), "JAX_PLATFORMS=cpu")
			out, err := cmd.CombinedOutput()
			if err != nil || isShort && len(out) == 0 {
				t.Errorf("%s: error %v, want a result\n%s", cmd, err, out)
			}
		})
	}
}
