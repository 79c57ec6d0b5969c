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
		at, _, by, free, err := SampleOptions{}.hostEnergy(b, e)
		if err != nil || by != kind {
			t.Fatalf("evaluated by %q (%v), want %s", by, err, kind)
		}
		defer free()
		_, want, err := at(t.Context(), x)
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
