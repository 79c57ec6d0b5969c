package testutil

import (
	"context"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

var opened = map[string]func() (*backend.Backend, error){
	backend.Go:   openOnce(backend.Go),
	backend.CPU:  openOnce(backend.CPU),
	backend.CUDA: openOnce(backend.CUDA),
}

func openOnce(kind string) func() (*backend.Backend, error) {
	return sync.OnceValues(func() (*backend.Backend, error) {
		// Tests do not use the network: if the plugin is missing, they say how to install it.
		return backend.Open(context.Background(), backend.Config{Kind: kind, Threads: 2}, backend.Options{NoInstall: true})
	})
}

// Backends runs a numeric test on every backend: xla:cpu and go, or those in KELVIN_TEST_BACKENDS (separated by commas; also xla:cuda). If
// a backend cannot be opened the test fails, since a skipped backend proves nothing.
func Backends(t *testing.T, test func(t *testing.T, b *backend.Backend)) {
	t.Helper()
	kinds := backend.CPU + "," + backend.Go
	if v := os.Getenv("KELVIN_TEST_BACKENDS"); v != "" {
		kinds = v
	}
	for kind := range strings.SplitSeq(kinds, ",") {
		t.Run(kind, func(t *testing.T) { test(t, Backend(t, kind)) })
	}
}

// Chains is [Backends] for a statistical test of Markov chains. `make test` runs it on kind go alone, where chains run by default, since
// XLA takes ten times as long to compile them as the test takes to run. It also runs on XLA with `make test-xla`, `make test-long` and
// `make gpu-check`.
func Chains(t *testing.T, test func(t *testing.T, b *backend.Backend)) {
	t.Helper()
	if os.Getenv("KELVIN_TEST_BACKENDS") != "" || Often(0, 1) == 1 {
		Backends(t, test)
		return
	}
	t.Run(backend.Go, func(t *testing.T) { test(t, Backend(t, backend.Go)) })
}

// Backend opens one backend, shared by all tests of the process. If KELVIN_TEST_BACKENDS names others, a test that needs this plugin is
// skipped: a machine with a GPU may have no plugin for its CPU. So is one under -short, unless that variable names the plugin.
func Backend(t testing.TB, kind string) *backend.Backend {
	t.Helper()
	named := os.Getenv("KELVIN_TEST_BACKENDS")
	if testing.Short() && kind != backend.Go && named == "" {
		t.Skip("XLA compiles too slowly for -short")
	}
	if named != "" && kind != backend.Go && !slices.Contains(strings.Split(named, ","), kind) {
		t.Skipf("KELVIN_TEST_BACKENDS names %s, not %s", named, kind)
	}
	open := opened[kind]
	if open == nil {
		t.Fatalf("KELVIN_TEST_BACKENDS: %q, want xla:cuda, xla:cpu or go", kind)
	}
	b, err := open()
	if err != nil {
		t.Fatalf("backend %s: %v (the command `make xla` installs XLA)", kind, err)
	}
	return b
}

// fastCompile turns XLA's optimisations off. Tests spend their time in its compiler, on programs that then run for milliseconds; without
// optimisations it takes a quarter of the time. The operations, their order and their precision stay the same. The last flag keeps NaN
// in minima and maxima, which XLA's older code generators lose.
const fastCompile = "--xla_backend_optimization_level=0 --xla_cpu_use_fusion_emitters=false --xla_cpu_enable_fast_min_max=false --xla_cpu_parallel_codegen_split_count=1"

// Every test binary that imports this package compiles in this way, and so do the processes that it starts, since their bits are compared.
// Benchmarks do not, and neither do tests for which XLA_FLAGS is already set: `XLA_FLAGS= go test …` compiles as the product does.
func init() {
	bench := slices.ContainsFunc(os.Args, func(arg string) bool { return strings.Contains(arg, "test.bench") })
	gpu := strings.Contains(os.Getenv("KELVIN_TEST_BACKENDS"), backend.CUDA)
	if _, ok := os.LookupEnv("XLA_FLAGS"); ok || bench || gpu {
		return
	}
	if err := os.Setenv("XLA_FLAGS", fastCompile); err != nil {
		panic(err)
	}
}
