package samplers_test

import (
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// openCPU opens XLA on the CPU, by its name or by auto.
func openCPU(t *testing.T, kind, chains string) *backend.Backend {
	t.Helper()
	testutil.Backend(t, backend.CPU) // or the test is skipped
	b, err := backend.Open(t.Context(), backend.Config{Kind: kind, Threads: 1, Chains: chains}, backend.Options{NoInstall: true})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := b.Close(); err != nil {
			t.Error(err)
		}
	})
	if b.Kind() != backend.CPU {
		t.Skipf("auto is %s here", b.Kind())
	}
	return b
}

func TestShortRunsComputeInGo(t *testing.T) {
	auto, inGo := openCPU(t, backend.Auto, backend.Auto), testutil.Backend(t, backend.Go)
	field, err := models.Config{Kind: "field_mlp", Hidden: []int{8}}.BuildNetwork(2, 0)
	if err != nil {
		t.Fatal(err)
	}
	for _, config := range []samplers.Config{
		{Kind: "langevin"}, {Kind: "mala"}, {Kind: "hmc"}, {Kind: "rmhmc"}, {Kind: "annealed_langevin"}, {Kind: "gradient_descent"}, {Kind: "nesterov"},
		{Kind: "flow", Integrator: "euler"}, {Kind: "flow", Integrator: "dopri5"}, {Kind: "flow", Mode: "sde"},
	} {
		o := samplers.RunOptions{Sampler: config, Network: energyOf(t, "harmonic", 2, nil), Chains: 20, Seed: 1}
		if config.IsFlow() {
			o.Network, o.Params = field, backend.To32(models.InitParams(field, 1))
		}
		if got := run(t, auto, o); got.Backend != backend.Go || !slices.Equal(got.X, run(t, inGo, o).X) {
			t.Errorf("%s %s%s: on %s, want the backend go and its samples", config.Kind, config.Integrator, config.Mode, got.Backend)
		}
	}
}

// The Go backend has no kernels for float64, so there the length decides.
func TestRunChoosesItsBackend(t *testing.T) {
	for _, tc := range []struct {
		name, kind, chains string
		rows, steps        int
		want               string
	}{
		{"a short job", backend.Auto, backend.Auto, 10, 10, backend.Go},
		{"a long job", backend.Auto, backend.Auto, 5000, 2000, backend.CPU},
		{"a named backend", backend.CPU, backend.Auto, 10, 1, backend.CPU},
		{"chains on the same backend", backend.Auto, backend.Same, 10, 1, backend.CPU},
	} {
		t.Run(tc.name, func(t *testing.T) {
			trace := run(t, openCPU(t, tc.kind, tc.chains), samplers.RunOptions{Sampler: samplers.Config{Kind: "gradient_descent", Steps: tc.steps},
				Network: energyOf(t, "harmonic", 2, nil), Chains: tc.rows, Double: true, BlockGradients: 2})
			if trace.Backend != tc.want {
				t.Errorf("on %s, want %s", trace.Backend, tc.want)
			}
		})
	}
}
