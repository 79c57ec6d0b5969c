//go:build cgo && linux

package benchmarks_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/gputest"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testinputs"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

func write(t *testing.T, path, text string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, []byte(text), 0o755); err != nil {
		t.Fatal(err)
	}
}

// checkGPU runs the check in a folder from another one, and returns its table.
func checkGPU(t *testing.T, folder string, env []string, args ...string) (table string, err error) {
	t.Helper()
	cmd := exec.Command(filepath.Join(folder, "gpu-check.sh"), args...)
	cmd.Dir, cmd.Env = t.TempDir(), append(os.Environ(), env...)
	out, err := cmd.CombinedOutput()
	written, _ := os.ReadFile(filepath.Join(cmd.Dir, "gpu-check", "table.txt"))
	if string(written) != string(out) {
		t.Errorf("table.txt has\n%s\nwant what was printed:\n%s", written, out)
	}
	return string(out), err
}

// The programs are scripts here: one test fails, and one never ends.
func TestGPUCheckGoesOnAfterAFailureAndAHang(t *testing.T) {
	testlength.Slow(t)
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skip("no python3")
	}
	testinputs.Files(t, "benchmarks/gpu", "scripts")
	folder, site := t.TempDir(), t.TempDir()
	if out, err := exec.Command("cp", "-R", ".", filepath.Join(folder, "benchmarks")).CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	script, err := os.ReadFile("../scripts/gpu-check.sh")
	if err != nil {
		t.Fatal(err)
	}
	write(t, filepath.Join(folder, "gpu-check.sh"), string(script))
	plugin := filepath.Join(site, "jax_plugins", "xla_cuda13", "xla_cuda_plugin.so")
	write(t, plugin, "")
	write(t, filepath.Join(folder, "programs", "coordinator"), "#!/bin/sh\necho '{\"ok\": true, \"fingerprint\": \"'$KELVIN_XLA_PLUGIN'\"}'")
	const passes = "echo '--- PASS: TestX (0s)'"
	for name, text := range map[string]string{"pkg/backend": "echo '=== RUN   TestX'; tail -f /dev/null", "pkg/models": "echo '--- FAIL: TestX (0s)'; exit 1",
		"pkg/losses": passes, "pkg/samplers": passes, "internal/engine": passes} {
		write(t, filepath.Join(folder, "programs", name, "tests"), "#!/bin/sh\n"+text)
		write(t, filepath.Join(folder, "programs", name, "tests.txt"), "TestX")
	}
	table, err := checkGPU(t, folder, []string{"PYTHONPATH=" + site, "KELVIN_XLA_PLUGIN="}, "--only", "self-test", "tests", "--seconds", "40")
	if err == nil {
		t.Error("the check has passed")
	}
	for _, want := range []string{`self-test +passed .* ` + regexp.QuoteMeta(plugin), `pkg/backend.* LATE .*ended in TestX`, `pkg/models.* FAILED .*failed TestX`,
		`internal/engine.* passed .*1 of 1 passed`, `4 passed, 1 failed, 1 late`} {
		if !regexp.MustCompile(want).MatchString(table) {
			t.Errorf("the table lacks %q:\n%s", want, table)
		}
	}
}

func TestGPUCheckPassesOnTheStandIn(t *testing.T) {
	testutil.Long(t, "the whole check of a GPU, from its folder")
	if exec.Command("python3", "-c", "import jax, onnxscript, torch").Run() != nil {
		t.Skip("python3 lacks JAX or PyTorch, want the packages of test/guides/requirements.txt")
	}
	folder, machine := t.TempDir(), t.TempDir()
	build := exec.Command("python3", "-B", "-m", "benchmarks.gpu.folder", folder)
	build.Dir = ".."
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	const maxBytes = 54e6 // The scripts and their data take less than a megabyte.
	if info, err := os.Stat(filepath.Join(folder, "programs.tar.xz")); err != nil || info.Size() > maxBytes {
		t.Errorf("the programs: %+v, error %v; want at most %g bytes", info, err, maxBytes)
	}
	env := append(gputest.Machine(t, machine, 1), "STANDIN_OUT="+t.TempDir(), "JAX_PLATFORMS=cpu",
		"KELVIN_XLA_PLUGIN="+filepath.Join(machine, "lib/python3.12/site-packages/jax_plugins/xla_cuda13/xla_cuda_plugin.so"))
	if table, err := checkGPU(t, folder, env, "--small", "--seconds", "4000"); err != nil {
		t.Errorf("%v\n%s", err, table)
	}
}

func TestAdviceNamesThePinnedPlugin(t *testing.T) {
	for _, name := range []string{"gpu/__main__.py", "../docs/gpu.md"} {
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		pinned := "jax[cuda13]<=" + backend.PinnedVersion("cuda13")
		if n := strings.Count(string(text), pinned); n == 0 || n != strings.Count(string(text), "jax[cuda13]") {
			t.Errorf("%s names another version than %s", name, pinned)
		}
	}
}
