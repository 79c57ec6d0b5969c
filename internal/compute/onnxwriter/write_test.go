package onnxwriter_test

import (
	"bytes"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"
	. "github.com/gomlx/gomlx/core/graph"
	"google.golang.org/protobuf/encoding/protowire"

	"github.com/kelvin-ebm/kelvin/internal/compute/imported"
	"github.com/kelvin-ebm/kelvin/internal/compute/nodes"
	"github.com/kelvin-ebm/kelvin/internal/compute/onnxwriter"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// The answers of these tests are worked out by hand for two rows and one matrix.
var (
	rows   = testutil.Array([]float64{1, -2, 3, 4, 0, 5, -1, 2}, 2, 4)
	matrix = []float32{1, 0, 0, 1, 1, 1, 2, -1}
)

// function builds a result [batch, …] from x [batch, 4] and w [4, 2].
type function func(x, w *Node) *Node

func trace(t *testing.T, f function, batch int) (input, result *onnxwriter.Node) {
	g := NewGraph(testutil.Backend(t, backend.Go), "trace")
	defer g.Finalize()
	converted := map[*Node]*onnxwriter.Node{}
	var convert func(n *Node) *onnxwriter.Node
	convert = func(n *Node) *onnxwriter.Node {
		if converted[n] != nil {
			return converted[n]
		}
		out := &onnxwriter.Node{Op: n.Type().String(), DType: n.DType().String(), Dims: n.Shape().Dimensions, Attributes: nodes.Arguments(n), Detached: n.StopGradient()}
		switch n.Type() {
		case NodeTypeParameter:
			out.Name = n.GetParameterName()
		case NodeTypeConstant:
			n.ConstantValue().MustConstFlatData(func(flat any) { out.Values = flat })
		}
		for _, operand := range n.Inputs() {
			out.Inputs = append(out.Inputs, convert(operand))
		}
		converted[n] = out
		return out
	}
	x := Parameter(g, "x", shapes.Make(dtypes.Float32, batch, 4))
	return convert(x), convert(f(x, Parameter(g, "w", shapes.Make(dtypes.Float32, 4, 2))))
}

// forTraining describes a file that is trained.
func forTraining(t *testing.T, f function) onnxwriter.Graph {
	g := onnxwriter.Graph{Inputs: make([]*onnxwriter.Node, 1), Weights: []onnxwriter.Weight{{Name: "w", Dims: []int{4, 2}, Values: matrix}}}
	for i, batch := range onnxwriter.BatchSizes {
		g.Inputs[0], g.Results[i] = trace(t, f, batch)
	}
	return g
}

// forServing describes a file for other runtimes.
func forServing(t *testing.T, f function) onnxwriter.Graph {
	g := forTraining(t, f)
	g.Outputs, g.Results = []onnxwriter.Output{{Name: "y", Nodes: g.Results}}, [2]*onnxwriter.Node{}
	return g
}

var forms = map[string]func(*testing.T, function) onnxwriter.Graph{"trained": forTraining, "served": forServing}

func write(t *testing.T, g onnxwriter.Graph) []byte {
	t.Helper()
	content, err := onnxwriter.Write(g)
	if err != nil {
		t.Fatal(err)
	}
	return content
}

func read(t *testing.T, g onnxwriter.Graph) *imported.Model {
	t.Helper()
	m, err := imported.ReadONNX(write(t, g))
	if err != nil {
		t.Fatal(err)
	}
	return m
}

// run returns the result of a file at x, or with slope the gradient of its sum.
func run(t *testing.T, g onnxwriter.Graph, x testutil.Tensor, slope bool) []float64 {
	t.Helper()
	m := read(t, g)
	in := []testutil.Tensor{x}
	for _, p := range m.Params() {
		in = append(in, testutil.Array(p.First(), p.Shape...))
	}
	return testutil.Eval(t, testutil.Backend(t, backend.Go), dtypes.Float32, in, func(in []*Node) []*Node {
		y := m.Build([]imported.Argument{{Node: in[0]}}, in[1:])
		if slope {
			return Gradient(ReduceAllSum(y), in[0])
		}
		return []*Node{y}
	})[0]
}

func flatten(x *Node) *Node { return Reshape(x, x.Shape().Dim(0), -1) }

func product(x, w *Node) *Node { return MatMul(x, w) }

func scatterColumns(x, _ *Node) *Node {
	places := Const(x.Graph(), [][]int32{{1}, {0}, {1}, {1}})
	return Transpose(Scatter(places, Transpose(x, 0, 1), shapes.Make(x.DType(), 2, x.Shape().Dim(0)), false, false), 0, 1)
}

func TestFilesComputeTheirFunctionForAnyBatch(t *testing.T) {
	for _, tc := range []struct {
		name string
		f    function
		want []float64
	}{
		{"product", product, []float64{12, -3, 3, 2}},
		{"product with a bias", func(x, w *Node) *Node { return Add(MatMul(x, w), Const(x.Graph(), [][]float32{{10, 20}})) }, []float64{22, 17, 13, 22}},
		{"product of transposed matrices", func(x, w *Node) *Node { return Einsum("ib,oi->bo", Transpose(x, 0, 1), Transpose(w, 0, 1)) }, []float64{12, -3, 3, 2}},
		{"product within each row", func(x, _ *Node) *Node {
			square := Reshape(x, -1, 2, 2)
			return flatten(Einsum("bij,bjk->bik", square, square))
		}, []float64{-5, -10, 15, 10, -5, 10, -2, -1}},
		{"reductions", func(x, _ *Node) *Node {
			return Stack([]*Node{ReduceSum(x, 1), ReduceMax(x, 1), ReduceMin(x, 1), ReduceMultiply(x, 1)}, 1)
		}, []float64{6, 4, -2, -24, 6, 5, -1, 0}},
		{"truth values", func(x, _ *Node) *Node { return ConvertDType(LogicalAny(Equal(x, ZerosLike(x)), 1), x.DType()) }, []float64{0, 1}},
		{"broadcast of a row's sum", func(x, _ *Node) *Node { return Sub(x, ReduceAndKeep(x, ReduceSum, 1)) }, []float64{-5, -8, -3, -2, -6, -1, -7, -4}},
		{"broadcast as the result", func(x, _ *Node) *Node {
			return BroadcastToDims(ReduceAndKeep(x, ReduceMax, 1), x.Shape().Dim(0), 2)
		}, []float64{4, 4, 5, 5}},
		{"clipped magnitudes", func(x, _ *Node) *Node { return ClipScalar(Abs(x), 1, 3) }, []float64{1, 2, 3, 3, 1, 3, 1, 2}},
		{"remainders have the sign of the dividend", func(x, _ *Node) *Node { return Rem(x, AddScalar(ZerosLike(x), 3)) }, []float64{1, -2, 0, 1, 0, 2, -1, 2}},
		{"halves round to even", func(x, _ *Node) *Node { return Round(DivScalar(x, 2)) }, []float64{0, -1, 2, 2, 0, 2, 0, 1}},
		{"log1p undoes expm1", func(x, _ *Node) *Node { return Log1p(Expm1(x)) }, rows.Data},
		{"also near 0", func(x, _ *Node) *Node { return MulScalar(Log1p(Expm1(MulScalar(x, 1e-7))), 1e7) }, rows.Data},
		{"logistic", func(x, _ *Node) *Node { return Logistic(MulScalar(x, math.Ln2)) },
			[]float64{2.0 / 3, 1.0 / 5, 8.0 / 9, 16.0 / 17, 1.0 / 2, 32.0 / 33, 1.0 / 3, 4.0 / 5}},
		{"place of the maximum", func(x, _ *Node) *Node { return ConvertDType(ArgMax(x, 1), x.DType()) }, []float64{3, 1}},
		{"numbers of the columns", func(x, _ *Node) *Node { return Mul(x, Iota(x.Graph(), x.Shape(), 1)) }, []float64{0, -2, 6, 12, 0, 5, -2, 6}},
		{"cumulative sum", func(x, _ *Node) *Node { return CumSum(x, 1) }, []float64{1, -1, 2, 6, 0, 5, 4, 6}},
		{"every second from the end", func(x, _ *Node) *Node { return Slice(Reverse(x, 1), AxisRange(), AxisRange().Stride(2)) }, []float64{4, -2, 2, 5}},
		{"padding between the entries", func(x, _ *Node) *Node {
			return Pad(x, Scalar(x.Graph(), x.DType(), 9), PadAxis{}, PadAxis{Start: 1, Interior: 1})
		}, []float64{9, 1, 9, -2, 9, 3, 9, 4, 9, 0, 9, 5, 9, -1, 9, 2}},
		{"convolution", func(x, _ *Node) *Node {
			return flatten(Convolve(Reshape(x, -1, 4, 1), Const(x.Graph(), [][][]float32{{{-1}}, {{1}}})).NoPadding().Done())
		}, []float64{-3, 5, 1, 5, -6, 3}},
		{"pooling", func(x, _ *Node) *Node { return flatten(MaxPool(Reshape(x, -1, 4, 1)).Window(2).Done()) }, []float64{1, 4, 5, 2}},
		{"gather", func(x, w *Node) *Node { return Gather(w, ExpandAxes(ArgMax(x, 1), 1)) }, []float64{2, -1, 0, 1}},
		{"scatter", scatterColumns, []float64{-2, 8, 5, 1}},
	} {
		for form, describe := range forms {
			t.Run(tc.name+"/"+form, func(t *testing.T) {
				g, tolerance := describe(t, tc.f), testutil.Tolerance{RTol: 1e-5, ATol: 1e-6} // some roundings in float32
				testutil.Compare(t, "two rows", run(t, g, rows, false), testutil.Array(tc.want), tolerance)
				testutil.Compare(t, "one row", run(t, g, testutil.Array(rows.Data[4:], 1, 4), false), testutil.Array(tc.want[len(tc.want)/2:]), tolerance)
			})
		}
	}
}

// The rows have a 0, where these functions have no derivative and GoMLX chooses one.
func TestTrainedFilesHaveTheGradientsOfGoMLX(t *testing.T) {
	for name, f := range map[string]function{
		"abs":     func(x, _ *Node) *Node { return Abs(x) },
		"max":     func(x, _ *Node) *Node { return Max(x, Neg(x)) },
		"min":     func(x, _ *Node) *Node { return Min(x, Neg(x)) },
		"stopped": func(x, _ *Node) *Node { return Mul(x, StopGradient(x)) },
	} {
		want := testutil.Eval(t, testutil.Backend(t, backend.Go), dtypes.Float32, []testutil.Tensor{rows}, func(in []*Node) []*Node {
			return Gradient(ReduceAllSum(f(in[0], nil)), in[0])
		})[0]
		if got := run(t, forTraining(t, f), rows, true); !slices.Equal(got, want) {
			t.Errorf("%s: gradient %v, want %v", name, got, want)
		}
	}
}

func TestWeightsKeepTheirNamesValuesAndRoles(t *testing.T) {
	g := forTraining(t, product)
	if p := read(t, g).Params(); len(p) != 1 || p[0].Name != "w" || !slices.Equal(p[0].Shape, []int{4, 2}) || !slices.Equal(p[0].First(), backend.To64(matrix)) {
		t.Errorf("parameters %+v, want the matrix w", p)
	}
	g.Weights[0].Frozen = true
	if m := read(t, g); len(m.Params()) != 0 || len(m.Fixed()) != 1 {
		t.Errorf("parameters %+v and fixed arrays %+v, want w fixed", m.Params(), m.Fixed())
	}
}

func TestFloat64IsKept(t *testing.T) {
	addAndSubtract := func(x, _ *Node) *Node {
		return ConvertDType(SubScalar(AddScalar(ConvertDType(x, dtypes.Float64), 1e10), 1e10), x.DType())
	}
	if g := forTraining(t, addAndSubtract); !read(t, g).Float64() || !slices.Equal(run(t, g, rows, false), rows.Data) {
		t.Errorf("(x + 10¹⁰) − 10¹⁰ is %v, want x in a file of float64", run(t, g, rows, false))
	}
	if read(t, forTraining(t, product)).Float64() {
		t.Error("a function in float32 has a file of float64")
	}
}

func TestWhatCannotBeWrittenIsNamed(t *testing.T) {
	const batchSize = "change with the size of the batch"
	for _, tc := range []struct {
		name string
		f    function
		want string
	}{
		{"unknown operation", func(x, _ *Node) *Node { return Atan2(x, x) }, "the operation Atan2"},
		{"unknown type", func(x, _ *Node) *Node { return ConvertDType(ConvertDType(x, dtypes.Uint64), x.DType()) }, "the type Uint64"},
		{"constant that is no affine function of the batch", func(x, _ *Node) *Node { return MulScalar(x, math.Sqrt(float64(x.Shape().Dim(0)))) }, batchSize},
		{"half of the batch", func(x, _ *Node) *Node {
			return Add(x, ReduceAndKeep(Slice(x, AxisRange(0, x.Shape().Dim(0)/2)), ReduceSum, 0))
		}, batchSize},
		{"other operation for another batch", func(x, _ *Node) *Node {
			if x.Shape().Dim(0) == onnxwriter.BatchSizes[0] {
				return Sin(x)
			}
			return Cos(x)
		}, batchSize},
	} {
		for form, describe := range forms {
			if content, err := onnxwriter.Write(describe(t, tc.f)); err == nil || !strings.Contains(err.Error(), tc.want) || content != nil {
				t.Errorf("%s, %s: %d bytes and the error %v, want %q", tc.name, form, len(content), err, tc.want)
			}
		}
	}
}

// The numbers of fields in onnx.proto.
const (
	modelGraph, modelOpset, modelMetadata = 7, 8, 14
	graphNode, nodeOp                     = 1, 4
	entryKey, entryValue                  = 1, 2
)

// fields returns the encoded messages or texts at a path of field numbers.
func fields(t *testing.T, message []byte, path ...protowire.Number) (found []string) {
	t.Helper()
	if len(path) == 0 {
		return []string{string(message)}
	}
	for len(message) > 0 {
		number, _, length := protowire.ConsumeField(message)
		if length < 0 {
			t.Fatal(protowire.ParseError(length))
		}
		if number == path[0] {
			content, _ := protowire.ConsumeBytes(message[protowire.SizeTag(number):])
			found = append(found, fields(t, content, path[1:]...)...)
		}
		message = message[length:]
	}
	return found
}

func TestServedFilesHaveTheLowestOpset(t *testing.T) {
	bits := func(x, _ *Node) *Node {
		whole := ConvertDType(x, dtypes.Int32)
		return ConvertDType(BitwiseAnd(whole, OnesLike(whole)), x.DType())
	}
	for want, f := range map[byte]function{13: product, 16: scatterColumns, 18: bits} {
		const versionTag = 2 << 3
		if got := fields(t, write(t, forServing(t, f)), modelOpset); !slices.Equal(got, []string{string([]byte{versionTag, want})}) {
			t.Errorf("opsets % x, want only %d", got, want)
		}
	}
}

func TestAServedLayerIsOneOperator(t *testing.T) {
	layer := func(x, w *Node) *Node { return Add(MatMul(x, w), Const(x.Graph(), [][]float32{{10, 20}})) }
	if got, want := fields(t, write(t, forServing(t, layer)), modelGraph, graphNode, nodeOp), []string{"Constant", "Gemm", "Identity"}; !slices.Equal(got, want) {
		t.Errorf("operators %v, want %v", got, want)
	}
}

func TestMetadataAreWrittenInTheOrderOfTheirKeys(t *testing.T) {
	g := forServing(t, product)
	g.Metadata = map[string]string{"c": "3", "a": "1", "b": "2"}
	content := write(t, g)
	got := slices.Concat(fields(t, content, modelMetadata, entryKey), fields(t, content, modelMetadata, entryValue))
	if strings.Join(got, "") != "abc123" || !bytes.Equal(content, write(t, g)) {
		t.Errorf("keys and values %q, want them sorted, and the same file every time", got)
	}
}

func TestOnlyTrainedFilesAreRecognised(t *testing.T) {
	if !onnxwriter.IsProducerOf(write(t, forTraining(t, product))) || onnxwriter.IsProducerOf(write(t, forServing(t, product))) || onnxwriter.IsProducerOf(nil) {
		t.Error("want true for a trained file, and false for a served and an empty one")
	}
}
