package backend

import (
	"path/filepath"
	"strings"
	"testing"
)

func TestThePluginForCUDASuitsTheMachine(t *testing.T) {
	dir, both, bare := t.TempDir(), t.TempDir(), t.TempDir()
	installed := writeFile(t, dir, "x/y/pjrt_c_api_cuda_plugin.so", nil)
	jax13 := writeFile(t, both, "jax_plugins/xla_cuda13/xla_cuda_plugin.so", nil)
	jax12 := writeFile(t, both, "jax_plugins/xla_cuda12/xla_cuda_plugin.so", nil)
	writeFile(t, both, "nvidia/cublas/lib/libcublas.so.12", nil)
	bare12 := writeFile(t, bare, "jax_plugins/xla_cuda12/xla_cuda_plugin.so", nil)
	for _, c := range []struct{ name, explicit, site, old, want string }{
		{"one with libraries before one without", "", both, "", jax13},
		{"CUDA 12 for an old card", "", both, "old", jax12},
		{"also without libraries", "", bare, "old", bare12},
		{"else the first", "", bare, "", installed},
		{"the user's, whatever it is", installed, both, "old", installed},
	} {
		o := &opener{plugin: c.explicit, dirs: []string{filepath.Dir(installed)}, sites: []string{c.site}, oldGPU: func() string { return c.old }}
		if got, err := o.cudaPlugin(); err != nil || got.Path != c.want {
			t.Errorf("%s: %s, %v, want %s", c.name, got.Path, err, c.want)
		}
	}
	writeFile(t, both, "jax_cuda12_pjrt-0.10.2.dist-info/METADATA", nil)
	if got, unknown := (Plugin{CUDA, jax12, 1}).Version(), (Plugin{CUDA, jax13, 1}).Version(); got != "jax-cuda12-pjrt 0.10.2" || unknown != "" {
		t.Errorf("versions %q and %q", got, unknown)
	}
}

func TestArithmeticTellsLibrariesAndOverridesApart(t *testing.T) {
	dir := t.TempDir()
	var maps strings.Builder
	for _, name := range []string{"my libraries/libcudnn.so.9", "libc.so.6", "libcublas.so.13", "libcublas.so.13"} {
		maps.WriteString("7f00-7f10 r-xp 00000000 08:01 42      " + writeFile(t, dir, name, []byte("abc")) + "\n7f10-7f20 rw-p 00000000 00:00 0 \n")
	}
	t.Setenv(tf32Override, "1")
	const want = "float32, xla convolutions, NVIDIA_TF32_OVERRIDE=1, libcublas.so.13 of 3 bytes, libcudnn.so.9 of 3 bytes"
	if got := arithmetic(Config{Precision: Float32, Convolutions: XLAConvolutions}, maps.String()); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
