//go:build cgo

package backend

import (
	"os"
	"strings"
	"testing"

	"github.com/gomlx/go-xla/compute/xla"
)

// The plugin for CUDA looks at the names and types of its client's options before it looks for a card, so that a machine without one can
// tell whether they are right: KELVIN_XLA_PLUGIN=…/xla_cuda_plugin.so go test ./pkg/backend -run OptionsOfCUDA.
func TestOptionsOfCUDA(t *testing.T) {
	path := os.Getenv(EnvPlugin)
	if path == "" || pluginKind(path) != CUDA {
		t.Skip(EnvPlugin + " names no plugin for CUDA")
	}
	info, err := os.Stat(path)
	if err != nil {
		t.Fatal(err)
	}
	opener := newOpener(Options{})
	b, _, err := opener.loadWithEnvironment(Plugin{Kind: CUDA, Path: path, Size: info.Size()}, 1, 1)
	if err != nil && (HasGPU() || strings.Contains(err.Error(), "option") || !strings.Contains(strings.ToLower(err.Error()), "cuda")) {
		t.Fatal(err)
	}
	if err == nil {
		b.Finalize()
	}
	t.Logf("%v", err)
}

func TestAutoIsWhatTheEnvironmentSays(t *testing.T) {
	o := newOpener(Options{NoInstall: true})
	o.auto, o.gpu = CUDA, func() bool { return false }
	if _, err := o.open(t.Context(), Config{Kind: Auto, Threads: 1}); err == nil || !strings.Contains(err.Error(), "no NVIDIA GPU is visible") {
		t.Errorf("%v, want no other backend", err)
	}
	o.auto = "cuda13"
	if _, err := o.open(t.Context(), Config{Kind: Auto, Threads: 1}); err == nil || !strings.Contains(err.Error(), EnvAuto) {
		t.Errorf("%v, want the variable named", err)
	}
	o.auto = Go
	b, err := o.open(t.Context(), Config{Kind: Auto, Threads: 1})
	if err != nil || b.Kind() != Go {
		t.Fatalf("%v, want pure Go", err)
	}
	if err := b.Close(); err != nil {
		t.Error(err)
	}
}

// By default go-xla rounds the factors of every product on a GPU to TF32.
func TestProductsAreNotRoundedByDefault(t *testing.T) {
	if _, _, err := newOpener(Options{NoInstall: true}).pluginFor(t.Context(), CPU); err != nil {
		t.Skip("the plugin for the CPU is not installed")
	}
	b, err := Open(t.Context(), Config{Kind: CPU, Threads: 1}, Options{NoInstall: true})
	if err != nil {
		t.Fatal(err)
	}
	defer b.Close()
	if inner := b.Backend.(*xla.Backend); inner.DotGeneralUseTF32 || !strings.Contains(inner.Config(), "tf32=false") {
		t.Errorf("the client has the configuration %q, want tf32=false", inner.Config())
	}
}
