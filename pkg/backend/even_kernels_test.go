package backend_test

import (
	"math"
	"testing"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"
	"github.com/gomlx/gomlx/core/autodiff"
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// A convolution is linear in its input and in its kernel, so a weighted sum of it equals the product of either with its gradient.
func TestGradientsOfConvolutionsWithEvenKernels(t *testing.T) {
	channelsLast := ConvolveAxesConfig{InputChannels: 3, InputSpatial: []int{1, 2}, KernelInputChannels: 2, KernelOutputChannels: 3,
		KernelSpatial: []int{0, 1}, OutputChannels: 3, OutputSpatial: []int{1, 2}}
	cases := []struct {
		name               string
		kernel             []int
		strides, dilations []int
		paddings           [][2]int
		groups             int
	}{
		{"as in a DCGAN", []int{4, 4, 2, 2}, []int{2, 2}, nil, [][2]int{{1, 1}, {1, 1}}, 1},
		{"patches that leave a rest", []int{2, 2, 2, 2}, []int{2, 2}, nil, nil, 1},
		{"one even side", []int{2, 3, 2, 2}, nil, nil, [][2]int{{0, 1}, {1, 1}}, 1},
		{"dilated", []int{2, 2, 2, 2}, nil, []int{3, 2}, [][2]int{{2, 1}, {0, 0}}, 1},
		{"in groups", []int{2, 2, 1, 4}, []int{1, 2}, nil, nil, 2},
	}
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		for _, c := range cases {
			found, err := CallOnce(b, func(g *Graph) *Node {
				waves := func(dims ...int) *Node { return Sin(Square(IotaFull(g, shapes.Make(dtypes.Float64, dims...)))) }
				x := waves(2, 6, 7, 2)
				kernel := waves(c.kernel...)
				y := ConvGeneral(x, kernel, channelsLast, c.strides, c.paddings, nil, c.dilations, c.groups, 1)
				sum := ReduceAllSum(Mul(y, waves(y.Shape().Dimensions...)))
				gradients := autodiff.Gradient(sum, x, kernel)
				return Stack([]*Node{sum, ReduceAllSum(Mul(x, gradients[0])), ReduceAllSum(Mul(kernel, gradients[1]))}, 0)
			})
			if err != nil {
				t.Fatalf("%s: %v", c.name, err)
			}
			const tolerance = 1e-9 // for some thousand terms in float64
			if got := found.Value().([]float64); !(math.Abs(got[1]-got[0]) < tolerance && math.Abs(got[2]-got[0]) < tolerance) {
				t.Errorf("%s: %g by the input and %g by the kernel, want %g", c.name, got[1], got[2], got[0])
			}
		}
	})
}
