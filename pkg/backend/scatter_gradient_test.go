package backend_test

import (
	"reflect"
	"testing"

	"github.com/gomlx/gomlx/core/autodiff"
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// The gradient of the sum of slices counts those that contain each number. The last slice would leave the array.
func TestGradientOfOverlappingSlices(t *testing.T) {
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		got, err := CallOnce(b, func(x *Node) *Node {
			starts := Const(x.Graph(), [][]int32{{0, 0}, {1, 1}, {1, 2}, {0, 3}})
			return autodiff.Gradient(ReduceAllSum(GatherSlices(x, []int{0, 1}, starts, []int{2, 2}, false)), x)[0]
		}, [][]float32{{1, 2, 3, 4}, {5, 6, 7, 8}, {9, 10, 11, 12}})
		if err != nil {
			t.Fatal(err)
		}
		if want := [][]float32{{1, 1, 0, 0}, {1, 2, 2, 1}, {0, 1, 2, 1}}; !reflect.DeepEqual(got.Value(), want) {
			t.Errorf("gradient %v, want %v", got.Value(), want)
		}
	})
}
