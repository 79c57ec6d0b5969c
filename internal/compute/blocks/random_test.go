package blocks

import (
	"reflect"
	"testing"

	"github.com/gomlx/gomlx/backends"
	"github.com/gomlx/gomlx/pkg/core/dtypes"
	. "github.com/gomlx/gomlx/pkg/core/graph"
	"github.com/gomlx/gomlx/pkg/core/shapes"
)

// A key gives the numbers of GoMLX's Go backend, and so does the key that a draw returns.
func TestRandomNumbersAreThoseOfGoMLX(t *testing.T) {
	for _, key := range [][]uint64{{0, 0, 0}, {0x0123456789abcdef, 0, 0}, {1<<64 - 1, 1<<64 - 1, 7}} {
		for _, n := range []int{1, 2, 17, 1000, minUniforms, minUniforms + 1} {
			draw := func(b backends.Backend) (all []any) {
				for _, out := range MustExecOnceN(b, func(key *Node) []*Node {
					key, first := RandomUniform(key, shapes.Make(dtypes.Float32, n))
					key, second := RandomUniform(key, shapes.Make(dtypes.Float32, 3))
					return []*Node{first, MaxScalar(first, 0.25), MaxScalar(first, 2), second, key}
				}, key) {
					all = append(all, out.Value())
				}
				return all
			}
			if got, want := draw(New(inner(t), plainBuilder, 2)), draw(inner(t)); !reflect.DeepEqual(got, want) {
				t.Errorf("key %x, %d numbers: %v, want %v", key, n, got, want)
			}
		}
	}
}
