package taylor_test

import (
	"errors"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"
	"github.com/gomlx/gomlx/core/autodiff"
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/derivatives"
	"github.com/kelvin-ebm/kelvin/internal/compute/taylor"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// function is a function of states x [3, 4]. Its operands u and w are curved along every line, so that each term of a rule matters.
type function struct {
	name string
	f    func(x *Node) *Node
}

func u(x *Node) *Node { return AddScalar(Add(x, MulScalar(Square(x), 0.2)), 0.1) }
func w(x *Node) *Node { return AddScalar(MulScalar(Square(x), 0.3), 1.5) }

// weights returns numbers that do not depend on the state.
func weights(x *Node, dims ...int) *Node {
	return Sin(IotaFull(x.Graph(), shapes.Make(x.DType(), dims...)))
}

// of returns a function that is applied to each number.
func of(name string, f func(*Node) *Node) function {
	return function{name, func(x *Node) *Node { return f(u(x)) }}
}

// both returns functions of two numbers, of which either or both change.
func both(name string, f func(a, b *Node) *Node) []function {
	still := func(x *Node) *Node { return AddScalar(weights(x, 3, 4), 2.1) }
	return []function{
		{name, func(x *Node) *Node { return f(w(x), u(x)) }},
		{name + ", right operand held", func(x *Node) *Node { return f(w(x), still(x)) }},
		{name + ", left operand held", func(x *Node) *Node { return f(still(x), u(x)) }},
	}
}

func functions() []function {
	positive := func(f func(*Node) *Node) func(*Node) *Node {
		return func(x *Node) *Node { return f(AddScalar(Square(x), 0.7)) }
	}
	return slices.Concat([]function{
		of("Neg", Neg), of("Abs", Abs), of("Exp", Exp), of("Log", positive(Log)), of("Log1P", positive(Log1P)), of("Sqrt", positive(Sqrt)),
		of("Sin", Sin), of("Cos", Cos), of("Tanh", Tanh), of("Sigmoid", Sigmoid), of("Erf", Erf),
		of("PowScalar", positive(func(x *Node) *Node { return PowScalar(x, 2.5) })),
		of("chain", func(x *Node) *Node { return Tanh(Mul(x, Sigmoid(Exp(Neg(x))))) }),
	}, both("Add", Add), both("Sub", Sub), both("Mul", Mul), both("Div", func(a, b *Node) *Node { return Div(b, a) }), both("Max", Max), both("Min", Min),
		both("Pow", func(a, b *Node) *Node { return Pow(AddScalar(a, 0.5), b) }),
		both("Where", func(a, b *Node) *Node { return Where(GreaterThan(b, a), Square(a), Sin(b)) }),
		both("Concatenate", func(a, b *Node) *Node { return Concatenate([]*Node{a, b}, 1) }),
		both("Dot", func(a, b *Node) *Node { return DotProduct(a, Transpose(b, 0, 1)) }),
		both("Einsum with batch axes", func(a, b *Node) *Node { return Einsum("bti,bsi->bst", Reshape(a, 3, 2, 2), Reshape(b, 3, 2, 2)) }),
		both("Einsum over two axes", func(a, b *Node) *Node { return Einsum("bti,sti->sb", Reshape(a, 3, 2, 2), Reshape(b, 3, 2, 2)) }),
		[]function{
			{"Where, one line of both", func(x *Node) *Node { return Where(GreaterThan(x, ScalarZero(x.Graph(), x.DType())), Sin(x), Exp(x)) }},
			{"Where, two lines", func(x *Node) *Node {
				return Where(GreaterThan(x, ScalarZero(x.Graph(), x.DType())), Sin(x), swapped(x))
			}},
			{"ReduceSum", func(x *Node) *Node { return ReduceSum(Mul(u(x), w(x)), 0) }},
			{"ReduceAllSum", func(x *Node) *Node { return ReduceAllSum(Mul(u(x), w(x))) }},
			{"Reshape, Transpose", func(x *Node) *Node { return TransposeAllAxes(Reshape(u(x), 3, 2, 2), 1, 2, 0) }},
			{"Slice", func(x *Node) *Node { return Slice(Mul(u(x), w(x)), AxisRange(1), AxisRange(0, 4).Stride(2)) }},
			{"broadcast", func(x *Node) *Node { return Mul(u(x), BroadcastToDims(ReduceAndKeep(w(x), ReduceSum, -1), 3, 4)) }},
			{"a number into an array", func(x *Node) *Node { return Mul(ReduceAllSum(u(x)), w(x)) }},
			{"ConvertDType", func(x *Node) *Node { return ConvertDType(ConvertDType(u(x), dtypes.Float64), x.DType()) }},
			{"layer", func(x *Node) *Node { return Tanh(DotProduct(x, weights(x, 4, 5))) }},
			{"two layers", func(x *Node) *Node { return DotProduct(Tanh(DotProduct(x, weights(x, 4, 5))), weights(x, 5, 2)) }},
			{"weights on the left", func(x *Node) *Node { return Einsum("io,bi->ob", weights(x, 4, 5), u(x)) }},
			{"softmax", func(x *Node) *Node { return Softmax(u(x), -1) }},
			{"Pad", func(x *Node) *Node {
				return Tanh(Pad(u(x), ScalarOne(x.Graph(), x.DType()), PadAxis{End: 1}, PadAxis{Start: 2, Interior: 1}))
			}},
			{"Correlate", func(x *Node) *Node {
				return Tanh(derivatives.Correlate(Reshape(u(x), 3, 1, 4), weights(x, 2, 1, 3), strided))
			}},
			{"CorrelateBack", func(x *Node) *Node {
				return Tanh(derivatives.CorrelateBack(Reshape(u(x), 3, 2, 2), weights(x, 2, 1, 3), strided, []int{4}))
			}},
			{"x itself", func(x *Node) *Node { return x }},
		})
}

// strided is a convolution from 4 pixels to 2, for kernels of 3.
var strided = derivatives.Convolution{Strides: []int{2}, Dilations: []int{1}, Pads: [][2]int{{1, 1}}, Groups: 1}

// swapped exchanges the halves of the rows.
func swapped(x *Node) *Node {
	return Concatenate([]*Node{Slice(x, AxisRange(), AxisRange(2, 4)), Slice(x, AxisRange(), AxisRange(0, 2))}, 1)
}

// Slopes and curvatures of each operation against differences of the function along each line,
//
//	f′ = (f₋₂ − 8f₋₁ + 8f₁ − f₂)/12h + O(h⁴), f″ = (−f₋₂ + 16f₋₁ − 30f₀ + 16f₁ − f₂)/12h² + O(h⁴)
func TestOperationsAgainstDifferences(t *testing.T) {
	const h = 5e-3
	r := rand.New(rand.NewPCG(3, 4))
	drawn := func(dims ...int) testutil.Tensor {
		a := testutil.Filled(0, dims...)
		for i := range a.Data {
			a.Data[i] = r.NormFloat64()
		}
		return a
	}
	in := []testutil.Tensor{drawn(3, 4), drawn(2, 3, 4), drawn(2, 1, 4), drawn(2, 3, 1)}
	all := functions()
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		in := in
		if b.Kind() != backend.Go {
			in = in[:2] // XLA takes ten seconds to compile one kind of lines
		}
		out := testutil.Eval(t, b, dtypes.Float64, in, func(in []*Node) (out []*Node) {
			for _, f := range all {
				for _, v := range in[1:] {
					x := models.Pass(in[0])
					slopes, sum, err := taylor.Curvature(f.f(x), x, v)
					if err != nil {
						t.Fatalf("%s: %v", f.name, err)
					}
					first, err := taylor.Slopes(f.f(x), x, v)
					if err != nil {
						t.Fatalf("%s: %v", f.name, err)
					}
					still := f.f(in[0])
					var differences []*Node
					var total *Node
					for line := range 2 {
						direction := BroadcastToDims(Squeeze(Slice(v, AxisElem(line)), 0), 3, 4)
						at := func(steps float64) *Node { return f.f(Add(in[0], MulScalar(direction, steps*h))) }
						up, down, farUp, farDown := at(1), at(-1), at(2), at(-2)
						differences = append(differences, DivScalar(Sub(MulScalar(Sub(up, down), 8), Sub(farUp, farDown)), 12*h))
						second := DivScalar(Sub(Sub(MulScalar(Add(up, down), 16), Add(farUp, farDown)), MulScalar(still, 30)), 12*h*h)
						if total == nil {
							total = second
						} else {
							total = Add(total, second)
						}
					}
					out = append(out, slopes, first, Stack(differences, 0), sum, total)
				}
			}
			return out
		})
		for i, f := range all {
			for k := range len(in) - 1 {
				o := out[5*((len(in)-1)*i+k):]
				testutil.Compare(t, f.name+": slopes", o[0], testutil.Array(o[2]), testutil.Tolerance{RTol: 1e-6, ATol: 1e-6})
				testutil.Compare(t, f.name+": slopes alone", o[1], testutil.Array(o[0]), testutil.Tolerance{RTol: 1e-13, ATol: 1e-13})
				testutil.Compare(t, f.name+": curvature", o[3], testutil.Array(o[4]), testutil.Tolerance{RTol: 1e-5, ATol: 1e-5})
			}
		}
	})
}

// E = Σ w x⁴ along the coordinates: slopes 4wx³, a Laplacian Σ 12wx², whose derivative by w is Σ 12x²; x after a StopGradient, and the
// values from which x is computed, are constant.
func TestKnownDerivatives(t *testing.T) {
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		in := []testutil.Tensor{testutil.Array([]float64{1, -2}, 1, 2), testutil.Array([]float64{0.5})}
		out := testutil.Eval(t, b, dtypes.Float64, in, func(in []*Node) []*Node {
			x, w := models.Pass(in[0]), Reshape(in[1])
			axes := InsertAxes(Const(x.Graph(), [][]float64{{1, 0}, {0, 1}}), 1)
			slopes, laplacian, err := taylor.Curvature(ReduceSum(Mul(w, PowScalar(x, 4)), -1), x, axes)
			if err != nil {
				t.Fatal(err)
			}
			held, bent, err := taylor.Curvature(Mul(x, StopGradient(x)), x, axes)
			if err != nil {
				t.Fatal(err)
			}
			constant, none, err := taylor.Curvature(Square(in[0]), x, axes)
			if err != nil {
				t.Fatal(err)
			}
			return []*Node{slopes, laplacian, autodiff.Gradient(ReduceAllSum(laplacian), w)[0], held, bent, constant, none}
		})
		for i, want := range [][]float64{{2, -16}, {30}, {60}, {1, 0, 0, -2}, {0, 0}, {0, 0, 0, 0}, {0, 0}} {
			testutil.Compare(t, []string{"slopes", "Laplacian", "by w", "held", "curvature held", "constant", "curvature of a constant"}[i], out[i],
				testutil.Array(want), testutil.Tolerance{ATol: 1e-12})
		}
	})
}

// For an operation without a rule there is an error that names it, and the graph can still be used.
func TestOperationsWithoutARule(t *testing.T) {
	b := testutil.Backend(t, backend.Go)
	own := func(x *Node) *Node {
		return IdentityWithCustomGradient(x, func(_, v *Node) *Node { return MulScalar(v, math.Pi) })
	}
	out := testutil.Eval(t, b, dtypes.Float64, []testutil.Tensor{testutil.Array([]float64{1, 2}, 1, 2)}, func(in []*Node) []*Node {
		x := models.Pass(in[0])
		v := OnesLike(InsertAxes(x, 0))
		ownKernel := derivatives.Correlate(Reshape(x, 1, 1, 2), Reshape(x, 1, 1, 2), strided) // not linear in x
		for name, y := range map[string]*Node{"ReduceMax": ReduceMax(x, 1), "gradient of the caller's own": own(x), "caller's own": ownKernel} {
			if _, _, err := taylor.Curvature(Square(y), x, v); !errors.Is(err, taylor.ErrNoRule) || !strings.Contains(err.Error(), name) {
				t.Errorf("%s: error %v, want one without a rule that names it", name, err)
			}
		}
		if _, err := taylor.Slopes(x, x, x); err == nil || !strings.Contains(err.Error(), "one axis more") {
			t.Errorf("lines without an axis of their own: error %v", err)
		}
		return []*Node{Square(x)}
	})
	testutil.Compare(t, "the graph afterwards", out[0], testutil.Array([]float64{1, 4}), testutil.Tolerance{})
}
