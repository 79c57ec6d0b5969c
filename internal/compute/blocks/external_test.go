package blocks

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/gomlx/compute"
	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"
	. "github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/core/tensors"
)

// Large arrays are used where they are. A later call must neither read the arguments of an earlier one nor write into its results, also for a
// result that is an argument, a part of one or of another result, or is returned twice.
func TestCallsKeepTheirOwnBuffers(t *testing.T) {
	const n = 3*minExternalBytes/4 + 5
	compiled := func(b compute.Backend) *Graph {
		g := NewGraph(b, "test")
		x, y := Parameter(g, "x", shapes.Make(dtypes.Float32, n)), Parameter(g, "y", shapes.Make(dtypes.Float32, n))
		sum := Add(x, y)
		g.Compile(Slice(sum, AxisRange(0, n-1)), sum, Reshape(sum, 1, n), x, Neg(Slice(y, AxisRange(16, 20))), Concatenate([]*Node{Mul(sum, y), x}, 0))
		return g
	}
	r, ours, theirs := rand.New(rand.NewPCG(1, 2)), compiled(New(inner(t), plainBuilder, 2)), compiled(inner(t))
	var got, want []*tensors.Tensor
	for range 3 {
		x, y := random(r, 1, n), random(r, 1, n)
		got, want = append(got, ours.Run(x.tensor(), y.tensor())...), append(want, theirs.Run(x.tensor(), y.tensor())...)
	}
	for i := range got {
		if !slices.Equal(tensors.MustCopyFlatData[float32](got[i]), tensors.MustCopyFlatData[float32](want[i])) {
			t.Errorf("result %d of call %d differs from that of GoMLX", i%6, i/6)
		}
	}
}
