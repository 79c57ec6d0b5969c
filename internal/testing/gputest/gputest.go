// Package gputest makes up a machine with GPUs for tests. Its plugin is the stand-in of test/gpu, which takes the program down its path for
// CUDA and computes on the CPU. It needs Linux, a C compiler and XLA's plugin for the CPU.
package gputest

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// Machine writes into dir the cards of a machine, and a Python environment in which JAX's plugin for CUDA is installed. It returns the
// environment variables with which programs find them. Add STANDIN_OUT, the folder for the stand-in's logs.
func Machine(t *testing.T, dir string, cards int) (env []string) {
	t.Helper()
	plugins := backend.FindPlugins("")
	cpu := slices.IndexFunc(plugins, func(p backend.Plugin) bool { return p.Kind == backend.CPU })
	if cpu < 0 {
		t.Fatal("no plugin for the CPU: `make xla`")
	}
	const site = "lib/python3.12/site-packages/"
	const plugin = site + "jax_plugins/xla_cuda13/xla_cuda_plugin.so"
	files := []string{plugin, site + "jax_cuda13_pjrt-0.12.1.dist-info/METADATA", site + "nvidia/cu13/lib/libcublas.so.13"}
	for card := range cards {
		files = append(files, fmt.Sprint("dev/nvidia", card))
	}
	for _, name := range files {
		path := filepath.Join(dir, name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, nil, 0o644)); err != nil {
			t.Fatal(err)
		}
	}
	header := filepath.Join(folderOf(t, "github.com/gomlx/go-xla"), "pjrt")
	source := filepath.Join(folderOf(t, "github.com/kelvin-ebm/kelvin"), "test", "gpu", "standin", "standin.c")
	for _, input := range []string{source, filepath.Join(filepath.Dir(source), "cards.h")} {
		if _, err := os.Stat(input); err != nil { // This also makes it an input for Go's cache of test results.
			t.Fatal(err)
		}
	}
	if out, err := exec.Command("cc", "-I", header, "-shared", "-fPIC", source, "-o", filepath.Join(dir, plugin), "-ldl").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	return []string{"VIRTUAL_ENV=" + dir, "KELVIN_GPU_ROOT=" + dir, "KELVIN_NO_INSTALL=1", "KELVIN_PROGRAMS=" + filepath.Join(dir, "programs"),
		"PJRT_PLUGIN_LIBRARY_PATH=" + filepath.Dir(plugins[cpu].Path), "STANDIN_PLUGIN=" + plugins[cpu].Path, fmt.Sprint("STANDIN_DEVICES=", cards)}
}

func folderOf(t *testing.T, module string) string {
	t.Helper()
	dir, err := exec.Command("go", "list", "-m", "-f", "{{.Dir}}", module).Output()
	if err != nil {
		t.Fatalf("go list -m %s: %v", module, err)
	}
	return strings.TrimSpace(string(dir))
}
