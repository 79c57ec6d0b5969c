package programs

import (
	"testing"

	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

func TestALargeStateLeavesNoCopyOnTheHost(t *testing.T) {
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		loaded := tensors.FromScalarAndDimensions(float32(7), largeState)
		state := loaded
		if err := On(b, &Cache{}).moveStates([]Input{State("x", &state)}); err != nil {
			t.Fatal(err)
		}
		if loaded.Ok() || state.HasLocal() {
			t.Error("the state is still on the host")
		}
		if x, err := ReadOnce(state); err != nil || x[0] != 7 || x[largeState-1] != 7 {
			t.Errorf("%v, want the numbers that were loaded", err)
		}
	})
}
