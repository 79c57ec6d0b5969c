package sampling

import (
	"testing"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

func TestANamedBackendEvaluatesTheEnergy(t *testing.T) {
	const dim, rows = 3, 300
	e, err := models.New("double_well", dim, nil)
	if err != nil {
		t.Fatal(err)
	}
	x := rng.New(1, rng.Sample, 0, 0).Normals(rows * dim)
	for _, kind := range []string{backend.Go, backend.CPU} {
		b := testutil.Backend(t, kind)
		host, err := SampleOptions{}.hostEnergy(b, e)
		if err != nil || host.by != kind {
			t.Fatalf("evaluated by %+v (%v), want %s", host, err, kind)
		}
		defer host.free()
		_, want, err := host.at(t.Context(), x)
		if err != nil {
			t.Fatal(err)
		}
		asOnAGPU := &deviceEnergy{backend: b, energy: e, maxRows: 4096}
		defer asOnAGPU.close()
		if _, got, err := asOnAGPU.at(t.Context(), x); err != nil || !floats.EqualApprox(got, want, 1e-12) {
			t.Errorf("%s: the gradients of a single call differ (%v)", kind, err)
		}
		if len(asOnAGPU.bySize) != 1 || asOnAGPU.bySize[512] == nil {
			t.Errorf("%s: programs for %v rows, want one that takes all %d", kind, asOnAGPU.bySize, rows)
		}
	}
}

// Replicas compute every energy with its gradient, and must give the samples of one process.
func TestEnergiesHaveTheSameBitsWithoutTheirGradients(t *testing.T) {
	const dim, rows = 4, 70
	x := rng.New(1, rng.Sample, 0, 0).Normals(rows * dim)
	b, err := backend.Open(t.Context(), backend.DefaultConfig(), backend.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer b.Close()
	for _, kind := range []string{"double_well", "ackley", "mlp"} {
		e, err := models.New(kind, dim, nil)
		if err != nil {
			t.Fatal(err)
		}
		host, err := SampleOptions{}.hostEnergy(b, e)
		if err != nil {
			t.Fatal(err)
		}
		defer host.free()
		if host.values == nil {
			t.Skip("the environment names a backend, which computes every gradient")
		}
		want, _, err := host.at(t.Context(), x)
		if err != nil {
			t.Fatal(err)
		}
		if got, err := host.values(t.Context(), x); err != nil || !floats.Equal(got, want) {
			t.Errorf("%s: %v (%v), want %v", kind, got, err, want)
		}
	}
}
