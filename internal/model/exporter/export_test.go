package exporter

import (
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"
	"github.com/gomlx/gomlx/core/autodiff"
	. "github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/core/tensors"
	"github.com/gomlx/gomlx/ml/layers"
	"github.com/gomlx/gomlx/ml/layers/activation"
	"github.com/gomlx/gomlx/ml/layers/attention"
	"github.com/gomlx/gomlx/ml/layers/fnn"
	"github.com/gomlx/gomlx/ml/layers/kan"
	"github.com/gomlx/gomlx/ml/layers/lstm"
	"github.com/gomlx/gomlx/ml/layers/norm"
	"github.com/gomlx/gomlx/ml/layers/rational"
	ml "github.com/gomlx/gomlx/ml/model"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

type layer = func(c *ml.Scope, h *Node) *Node

func plain(f func(*Node) *Node) layer { return func(_ *ml.Scope, h *Node) *Node { return f(h) } }

// Each layer gets [batch, 16], between two dense layers.
var testedLayers = []struct {
	name string
	f    layer
}{
	{"swish", plain(activation.Swish)},
	{"gelu", plain(activation.Gelu)},
	{"gelu-approximate", plain(activation.GeluApproximate)},
	{"selu", plain(activation.Selu)},
	{"softplus", plain(Softplus)},
	{"expm1", plain(Expm1)},
	{"cube", plain(func(h *Node) *Node { return PowScalar(h, 3) })},
	{"rsqrt", plain(func(h *Node) *Node { return Rsqrt(OnePlus(Square(h))) })},
	{"product", plain(func(h *Node) *Node { return ReduceMultiply(Reshape(h, -1, 8, 2), -1) })},
	{"minimum", plain(func(h *Node) *Node { return ReduceMin(Reshape(h, -1, 8, 2), -1) })},
	{"reverse", plain(func(h *Node) *Node { return Mul(h, Reverse(h, 1)) })},
	{"log-softmax", plain(func(h *Node) *Node { return LogSoftmax(h, -1) })},
	{"gate", plain(func(h *Node) *Node { p := Split(h, 1, 2); return Mul(p[0], Sigmoid(p[1])) })},
	{"fourier", plain(func(h *Node) *Node { return Concatenate([]*Node{Sin(h), Cos(h)}, 1) })},
	{"cumsum", plain(func(h *Node) *Node { return CumSum(h, 1) })},
	{"layer-norm", func(c *ml.Scope, h *Node) *Node { return norm.LayerNorm(c, h, -1).Done() }},
	{"rms-norm", func(c *ml.Scope, h *Node) *Node { return norm.RMSNorm(c, h).Done() }},
	{"fnn", func(c *ml.Scope, h *Node) *Node {
		return fnn.New(c, h, 8).NumHiddenLayers(2, 16).Activation(activation.TypeSwish).Residual(true).Done()
	}},
	{"kan", func(c *ml.Scope, h *Node) *Node { return kan.New(c, Tanh(h), 4).Done() }},
	{"rational", func(c *ml.Scope, h *Node) *Node { return rational.New(c, h).Approximate("swish").Done() }},
	{"attention", func(c *ml.Scope, h *Node) *Node {
		h = Reshape(h, -1, 4, 4)
		return attention.MultiHeadAttention(c, h, h, h, 2, 4).Done()
	}},
	{"lstm", func(c *ml.Scope, h *Node) *Node {
		_, last, _ := lstm.New(c, Reshape(h, -1, 4, 4), 4).Done()
		return last
	}},
	{"convolution", func(c *ml.Scope, h *Node) *Node {
		return layers.Convolution(c, Reshape(h, -1, 4, 4, 1)).Channels(2).KernelSize(3).PadSame().Done()
	}},
	{"mean-pool", plain(func(h *Node) *Node { return MeanPool(Reshape(h, -1, 4, 4, 1)).Window(2).Done() })},
	{"max-pool", plain(func(h *Node) *Node { return MaxPool(Reshape(h, -1, 4, 4, 1)).Window(2).Done() })},
	{"relu", plain(activation.Relu)},
	{"padded-pools", plain(func(h *Node) *Node {
		h = Reshape(h, -1, 4, 4, 1)
		return Mul(MaxPool(h).Window(3).Strides(2).PadSame().Done(), MeanPool(h).Window(3).Strides(2).PadSame().Done())
	})},
	{"strided-convolution", func(c *ml.Scope, h *Node) *Node {
		h = layers.Convolution(c.In("a"), Reshape(h, -1, 8, 2)).Channels(3).KernelSize(2).Dilations(2).Done()
		return layers.Convolution(c.In("b"), h).Channels(2).KernelSize(3).Strides(2).PadSame().Done()
	}},
	{"even-kernels", func(c *ml.Scope, h *Node) *Node {
		h = layers.Convolution(c.In("a"), Reshape(h, -1, 4, 4, 1)).Channels(3).KernelSize(4).Strides(2).PadSame().Done()
		return layers.Convolution(c.In("b"), Tanh(h)).Channels(2).KernelSize(2).Strides(2).Done()
	}},
	{"index-beyond-the-table", func(c *ml.Scope, h *Node) *Node {
		return Mul(h, layers.Embedding(c, ArgMax(h, 1), h.DType(), 2, 16))
	}},
	{"transposed-convolution", func(c *ml.Scope, h *Node) *Node {
		kernel := c.VariableWithShape("kernel", shapes.Make(h.DType(), 3, 4, 2)).NodeValue(h.Graph())
		return Convolve(Reshape(h, -1, 4, 4), kernel).InputDilationPerAxis(2).PaddingPerDim([][2]int{{2, 1}}).Done()
	}},
	{"pad", plain(func(h *Node) *Node {
		return Pad(h, ScalarOne(h.Graph(), h.DType()), PadAxis{}, PadAxis{Start: 1, End: 2, Interior: 1})
	})},
	{"embedding", func(c *ml.Scope, h *Node) *Node {
		return Mul(h, layers.Embedding(c, ArgMax(h, 1), h.DType(), 16, 16))
	}},
	{"gather-slices", plain(func(h *Node) *Node {
		return Transpose(GatherSlices(h, []int{1}, Const(h.Graph(), [][]int32{{9}, {2}}), []int{3}, false), 0, 1)
	})},
	{"upsampling", plain(func(h *Node) *Node { return Interpolate(Reshape(h, -1, 4, 4, 1), -1, 6, 5, -1).Bilinear().Done() })},
	{"scatter", plain(func(h *Node) *Node {
		h = Transpose(h, 0, 1)
		return Transpose(ScatterSum(h, Const(h.Graph(), [][]int32{{5}, {1}, {5}}), Sin(Slice(h, AxisRange(0, 3))), false, false), 0, 1)
	})},
	{"float64", func(c *ml.Scope, h *Node) *Node { // float32 would lose h beside the offset
		wide := AddScalar(AddScalar(dense(c, "wide", ConvertDType(h, dtypes.Float64), 4), 1e6), -1e6)
		return ConvertDType(wide, h.DType())
	}},
	{"frozen", func(c *ml.Scope, h *Node) *Node {
		return Sin(DotProduct(h, c.VariableWithShape("features", shapes.Make(h.DType(), 16, 8)).SetTrainable(false).NodeValue(h.Graph())))
	}},
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func dense(c *ml.Scope, name string, x *Node, n int) *Node {
	return layers.NewDense(c.In("%s", name), x, n).WithBias(true).Done()
}

// around puts a layer between two dense ones.
func around(f layer) *Callable {
	energy := must(models.FromGoMLX(2, func(c *ml.Scope, x *Node) *Node {
		h := f(c.In("layer"), MulScalar(dense(c, "in", x, 16), 0.5))
		return dense(c, "out", Tanh(Reshape(h, x.Shape().Dimensions[0], -1)), 1)
	}))
	return must(NewCallable(energy, false))
}

func checkLayers(t *testing.T, b *backend.Backend) {
	for _, l := range testedLayers {
		t.Run(l.name, func(t *testing.T) {
			f := around(l.f)
			if f.CouplesRows(t.Context()) {
				t.Error("it is said to couple rows")
			}
			content, err := f.Export(t.Context(), 1)
			if err != nil {
				t.Fatal(err)
			}
			checkDerivatives(t, b, must(f.Import(content, nil)).Network.(models.Energy))
		})
	}
}

func TestExportedLayersHaveTwoDerivatives(t *testing.T) {
	b := must(backend.Open(t.Context(), goBackend, backend.Options{}))
	defer b.Close()
	checkLayers(t, b)
}

func TestExportedLayersOnEveryBackend(t *testing.T) {
	testutil.Long(t, "the derivatives of exported layers on XLA")
	testutil.Backends(t, checkLayers)
}

// checkDerivatives compares the slopes of E, and of ‖∇E‖² as score matching needs it, along a direction of the weights with central
// differences in float64.
func checkDerivatives(t *testing.T, b *backend.Backend, e models.Energy) {
	const (
		step      = 1e-5
		tolerance = 1e-4 // far above the error of the differences, and below that of any missing term
	)
	theta := models.InitParams(e, 1)
	direction := make([]float64, len(theta))
	for i := range direction {
		direction[i] = math.Sin(float64(i * i))
	}
	program, err := backend.Compile(b, "slopes", []backend.Input{{Name: "theta", Shape: shapes.Make(dtypes.Float64, len(theta))}}, func(in []*Node) []*Node {
		x := Const(in[0].Graph(), [][]float64{{0.3, -0.7}, {1.1, 0.4}, {-0.6, 0.2}})
		energy, gradient := models.EnergyAndGrad(models.At(e, models.Unpack(e, in[0])), x)
		var out []*Node
		for _, y := range []*Node{ReduceAllSum(energy), ReduceAllSum(Square(gradient))} {
			out = append(out, y, ReduceAllSum(Mul(autodiff.Gradient(y, in[0])[0], ConstAs(x, direction))))
		}
		return []*Node{Stack(out, 0)}
	})
	if err != nil {
		t.Fatal(err)
	}
	defer program.Close()
	at := func(distance float64) []float64 {
		moved := slices.Clone(theta)
		for i := range moved {
			moved[i] += distance * direction[i]
		}
		return must(backend.ReadFloats(must(program.Run(tensors.FromValue(moved)))[0]))
	}
	for order := range 2 {
		want := (at(step)[2*order] - at(-step)[2*order]) / (2 * step)
		if got := at(0)[2*order+1]; !(math.Abs(got-want) < tolerance*(1+math.Abs(want))) {
			t.Errorf("derivative %d: %g, want %g", order+1, got, want)
		}
	}
}

func TestExportSaysWhatItCannotWrite(t *testing.T) {
	for want, f := range map[string]func(*Node) *Node{
		"custom gradient": func(h *Node) *Node {
			return IdentityWithCustomGradient(h, func(_, v *Node) *Node { return ClipScalar(v, -100, 100) })
		},
		"size of the batch":  func(h *Node) *Node { return DivScalar(h, h.Shape().Dimensions[0]) },
		"operation BitCount": func(h *Node) *Node { return ConvertDType(BitCount(ConvertDType(h, dtypes.Int32)), h.DType()) },
	} {
		if _, err := around(plain(f)).Export(t.Context(), 1); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("error %v, want one with %q", err, want)
		}
	}
}

func TestAWrongExportIsNoticed(t *testing.T) {
	f := around(plain(Square))
	var first [][]float64
	for _, p := range f.Network.Params() {
		first = append(first, make([]float64, p.Size()))
	}
	for want, other := range map[string]func(*Node) *Node{
		"results":   Cos,
		"gradients": func(h *Node) *Node { return Mul(h, StopGradient(h)) },
	} {
		err := onBackend(t.Context(), goBackend, func(b *backend.Backend) error { return f.compareWithExport(b, around(plain(other)), first) })
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("error %v, want one about the %s", err, want)
		}
	}
}

func TestCoupledRowsAreFound(t *testing.T) {
	for name, f := range map[string]func(*Node) *Node{
		"mean":      func(h *Node) *Node { return Sub(h, ReduceAndKeep(h, ReduceMean, 0)) },
		"softmax":   func(h *Node) *Node { return Softmax(h, 0) },
		"first row": func(h *Node) *Node { return Mul(h, Slice(h, AxisElem(0))) },
	} {
		if !around(plain(f)).CouplesRows(t.Context()) {
			t.Errorf("%s: not found", name)
		}
	}
}
