package backend_test

import (
	"math"
	"math/rand/v2"
	"testing"

	"github.com/gomlx/compute"
	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"
	. "github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// TestConvolutionsOfGroupedImages compares this project's convolutions in XLA's programs with XLA's own, which compute the same graph in float64.
func TestConvolutionsOfGroupedImages(t *testing.T) {
	b := testutil.Backend(t, backend.CPU)
	if !b.Convolves() {
		t.Skip("the plugin or the processor has no such convolutions")
	}
	r := rand.New(rand.NewPCG(1, 2))
	normal := func(dims ...int) *tensors.Tensor {
		x := make([]float32, shapes.Make(dtypes.Float32, dims...).Size())
		for i := range x {
			x[i] = float32(r.NormFloat64())
		}
		return tensors.FromFlatDataAndDimensions(x, dims...)
	}
	const images, channels = 4, 3
	pixels := []int{0, 1, 2}
	for _, c := range []struct{ groups, height, width, in, out, side int }{
		{1, 1, 1, 1, 1, 3}, {5, 4, 7, 3, 19, 3}, {1, 9, 6, 16, 16, 3}, {3, 2, 12, 6, 1, 3}, {20, 3, 3, 1, 32, 3}, {2, 5, 5, 7, 5, 1}, {1, 6, 1, 4, 33, 1},
	} {
		m := c.side / 2
		build := func(x, w, v *Node) []*Node {
			margins := [][2]int{{}, {m, m}, {m, m}}
			return []*Node{
				ConvGeneral(x, w, compute.ConvolveAxesConfig{InputSpatial: pixels, InputChannels: channels, InputBatch: images, KernelSpatial: pixels, KernelInputChannels: channels,
					KernelOutputChannels: images, OutputSpatial: pixels, OutputChannels: channels, OutputBatch: images}, nil, margins, nil, nil, 1, 1),
				ConvGeneral(x, v, compute.ConvolveAxesConfig{InputSpatial: pixels, InputBatch: channels, InputChannels: images, KernelSpatial: pixels, KernelOutputChannels: channels,
					KernelInputChannels: images, OutputSpatial: pixels, OutputBatch: channels, OutputChannels: images}, nil, margins, nil, nil, 1, 1),
			}
		}
		x, w, v := normal(c.groups, c.height, c.width, c.in, 16), normal(1, c.side, c.side, c.in, c.out), normal(c.groups, c.height, c.width, c.out, 16)
		got := MustExecOnceN(b, build, x, w, v)
		want := MustExecOnceN(b, func(x, w, v *Node) []*Node {
			double := func(x *Node) *Node { return ConvertDType(x, dtypes.Float64) }
			return build(double(x), double(w), double(v))
		}, x, w, v)
		for i, terms := range []int{c.side * c.side * c.in, c.groups * c.height * c.width * 16} {
			got, want := tensors.MustCopyFlatData[float32](got[i]), tensors.MustCopyFlatData[float64](want[i])
			for j := range want {
				if tolerance := 1e-6 * math.Sqrt(float64(terms)) * 8; !(math.Abs(float64(got[j])-want[j]) < tolerance) {
					t.Fatalf("%+v, result %d: number %d is %g, want %g", c, i, j, got[j], want[j])
				}
			}
		}
	}
}
