package models_test

import (
	"encoding/json"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"
	"github.com/gomlx/gomlx/core/autodiff"
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/imported"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// fromPyTorch has the values that testdata/python/record.py recorded for a model.
type fromPyTorch struct {
	First bool // PyTorch has no second derivative
	Args  []struct {
		Shape []int
		Data  []float64
	}
	E, Gx []float64
	Gw    map[string][]float64

	network models.Network
	arrays  []testutil.Tensor // the states, the weights, then the times and the labels
}

func readRecorded(t *testing.T, folder, name string) *fromPyTorch {
	t.Helper()
	raw, err := os.ReadFile("testdata/" + folder + "/" + name + ".json")
	if err != nil {
		t.Fatal(err)
	}
	r := &fromPyTorch{}
	if err := json.Unmarshal(raw, r); err != nil {
		t.Fatal(err)
	}
	read := func(ending string) []byte {
		content, err := os.ReadFile("testdata/" + folder + "/" + name + ending)
		if err != nil {
			t.Fatal(err)
		}
		return content
	}
	var m *imported.Model
	if folder == "jax" {
		first, failed := imported.ReadWeights(read(".safetensors"))
		if failed != nil {
			t.Fatal(failed)
		}
		m, err = imported.ReadStableHLO(read(".mlir"), first)
	} else {
		var whole []byte
		if whole, err = imported.Whole(read(".onnx"), func(string) ([]byte, error) { return read(".onnx.data"), nil }); err == nil {
			m, err = imported.ReadONNX(whole)
		}
	}
	if err != nil {
		t.Fatal(err)
	}
	batch, classes := r.Args[0].Shape[0], 0
	if len(r.Args) > 2 {
		classes = 3
	}
	if r.network, err = models.FromPython(m, len(r.Args[0].Data)/batch, classes); err != nil {
		t.Fatal(err)
	}
	r.arrays = []testutil.Tensor{testutil.Array(r.Args[0].Data, batch, r.network.Dim())}
	for _, p := range r.network.Params() {
		r.arrays = append(r.arrays, testutil.Array(p.Init(p.Shape, nil), p.Shape...))
	}
	for _, a := range r.Args[1:] {
		r.arrays = append(r.arrays, testutil.Array(a.Data, batch))
	}
	return r
}

// build returns the results, and the scalar s whose gradients are recorded.
func (r *fromPyTorch) build(x *Node, in []*Node) (e, s *Node) {
	w, rest := in[1:1+len(r.network.Params())], in[1+len(r.network.Params()):]
	if energy, ok := r.network.(models.Energy); ok {
		e = models.At(energy, w)(x)
		return e, ReduceAllSum(e)
	}
	var t, y *Node
	if len(rest) > 0 {
		t = rest[0]
	}
	if len(rest) > 1 {
		y = ConvertDType(rest[1], dtypes.Int32)
	}
	e = r.network.(models.Field).Field(x, t, y, w)
	at := Reshape(IotaFull(x.Graph(), shapes.Make(x.DType(), e.Shape().Size())), e.Shape().Dimensions...)
	return e, ReduceAllSum(Mul(e, Cos(at)))
}

// off returns the largest difference divided by the largest number.
func off(got, want []float64) float64 {
	if len(got) != len(want) {
		return math.Inf(1)
	}
	d, m := 0.0, 1e-3
	for i := range want {
		if !(math.Abs(got[i]-want[i]) <= d) { // false for NaN
			d = math.Abs(got[i] - want[i])
		}
		m = max(m, math.Abs(want[i]))
	}
	return d / m
}

// Models of PyTorch give PyTorch's values, gradients and second derivatives. The files have float32 constants, but the records were
// computed in float64: they can agree only to seven digits if a constant is not a short binary fraction.

func TestModelsOfPyTorch(t *testing.T) {
	testlength.Heavy(t)
	testRecorded(t, "python")
}

// The same for models of JAX.

func TestModelsOfJAX(t *testing.T) {
	testlength.Heavy(t)
	testRecorded(t, "jax")
}

func testRecorded(t *testing.T, folder string) {
	t.Helper()
	files, err := filepath.Glob("testdata/" + folder + "/*.json")
	if err != nil || len(files) == 0 {
		t.Fatalf("%d files: %v", len(files), err)
	}
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		for _, file := range files {
			name := strings.TrimSuffix(filepath.Base(file), ".json")
			if b.Kind() != backend.Go && strings.HasSuffix(name, "Old") && testutil.Often(0, 1) == 0 {
				continue // of an older exporter: the same operations in another file
			}
			t.Run(name, func(t *testing.T) {
				r := readRecorded(t, folder, name)
				got := testutil.Eval(t, b, dtypes.Float64, r.arrays, func(in []*Node) []*Node {
					x := models.Pass(in[0])
					e, s := r.build(x, in)
					gx := autodiff.Gradient(s, x)[0]
					if b.Kind() != backend.Go && testutil.Often(0, 1) == 0 { // derivatives take XLA long to compile: with make test-long
						return []*Node{e, gx}
					}
					if !r.First {
						s = Add(s, ReduceAllSum(Square(gx)))
					}
					return append([]*Node{e, gx}, autodiff.Gradient(s, in[1:1+len(r.network.Params())]...)...)
				})
				if d := off(got[0], r.E); !(d < 1e-6) {
					t.Errorf("values are %.1e off", d)
				}
				if d := off(got[1], r.Gx); !(d < 1e-6) {
					t.Errorf("slopes are %.1e off", d)
				}
				if len(got) == 2 {
					return
				}
				seen := 0
				for i, p := range r.network.Params() {
					want, ok := r.Gw[p.Name]
					if !ok { // a buffer that the older exporter does not tell from parameters, or not in use
						continue
					}
					seen++
					if d := off(got[2+i], want); !(d < 1e-6) {
						t.Errorf("the slope in %s is %.1e off", p.Name, d)
					}
				}
				if seen != len(r.Gw) {
					t.Errorf("%d parameters with a slope, want %d", seen, len(r.Gw))
				}
			})
		}
	})
}

// The derivative in the weights of a sum of second derivatives in the states agrees with differences of that sum.
func TestThirdDerivativesOfImportedModels(t *testing.T) {
	for _, tc := range []struct{ backend, folder, name string }{
		{"go", "python", "MLP"}, {"go", "python", "CNN"}, {"go", "python", "SDPA"}, {"go", "python", "RBF"}, {"go", "jax", "MLP"},
		{"xla:cpu", "python", "MLP"}, {"xla:cpu", "jax", "MLP"},
	} {
		t.Run(tc.backend+"/"+tc.folder+"/"+tc.name, func(t *testing.T) {
			b, r := testutil.Backend(t, tc.backend), readRecorded(t, tc.folder, tc.name)
			build := func(in []*Node) (third *Node) {
				x := models.Pass(in[0])
				_, s := r.build(x, in)
				return ReduceAllSum(autodiff.Gradient(ReduceAllSum(autodiff.Gradient(s, x)[0]), x)[0])
			}
			n := len(r.network.Params())
			got := testutil.Eval(t, b, dtypes.Float64, r.arrays, func(in []*Node) []*Node { return autodiff.Gradient(build(in), in[1:1+n]...) })
			slope, up, down := 0.0, slices.Clone(r.arrays), slices.Clone(r.arrays)
			const h = 1e-5
			for i := range n {
				w := r.arrays[1+i]
				up[1+i], down[1+i] = testutil.Array(slices.Clone(w.Data), w.Shape...), testutil.Array(slices.Clone(w.Data), w.Shape...)
				for k := range w.Data { // along a direction that favours no weight
					d := math.Cos(float64(k + 3*i))
					slope += d * got[i][k]
					up[1+i].Data[k] += h * d
					down[1+i].Data[k] -= h * d
				}
			}
			sum := testutil.Compile(t, b, dtypes.Float64, testutil.ShapesOf(r.arrays), func(in []*Node) []*Node { return []*Node{build(in)} })
			want := (sum.Run(t, up...)[0][0] - sum.Run(t, down...)[0][0]) / (2 * h)
			if d := math.Abs(slope-want) / max(1, math.Abs(want)); !(d < 1e-5) {
				t.Errorf("slope %g, by differences %g", slope, want)
			}
		})
	}
}

// A spectral norm follows its weights: singular values of 15 become 1, and the others are divided by the same number, regardless of the
// vectors in the file.
func TestSpectralNormsOfTrainedWeights(t *testing.T) {
	r := readRecorded(t, "python", "Bounded")
	in := []testutil.Tensor{testutil.Array([]float64{1, 0, 0, 1, 3, 4}, 3, 2)}
	for range r.network.Params() { // both layers
		in = append(in, testutil.Array([]float64{15, 0, 0, -3}, 2, 2))
	}
	got := testutil.Eval(t, testutil.Backend(t, backend.Go), dtypes.Float32, in, func(in []*Node) []*Node {
		return []*Node{models.At(r.network.(models.Energy), in[1:])(in[0])}
	})
	for i, want := range []float64{1, 1.0 / 625, 9 + 16.0/625} {
		if math.Abs(got[0][i]-want) > 1e-5 {
			t.Errorf("energies %v, want %g of state %d", got[0], want, i)
		}
	}
}

// Gradients of energies with large matrices are compiled one by one, and those of others together.
func TestLargeMatricesAreKnown(t *testing.T) {
	for name, want := range map[string]bool{"Process": true, "Matrices": false, "MLP": false} {
		if got := models.FactorsMatrices(readRecorded(t, "jax", name).network); got != want {
			t.Errorf("%s: %v, want %v", name, got, want)
		}
	}
}

// tryToBuild makes a small model, if the file has one.
func tryToBuild(m *imported.Model) {
	dim := 1
	for _, d := range m.StateShape() {
		dim *= max(d, 1)
	}
	if dim > 0 && dim <= 64 {
		_, _ = models.FromPython(m, dim, 2)
	}
}

// For any damaged file the result is a model or an error, without a panic and with little memory.
func FuzzImportedModels(f *testing.F) {
	for _, name := range []string{"Quad", "Diffs", "Places", "TopK", "Shift"} {
		content, err := os.ReadFile("testdata/python/" + name + ".onnx")
		if err != nil {
			f.Fatal(err)
		}
		f.Add(content)
	}
	f.Fuzz(func(t *testing.T, content []byte) {
		if m, err := imported.ReadONNX(content); err == nil {
			tryToBuild(m)
		}
	})
}

// The same for damaged texts of JAX.
func FuzzModelsOfJAX(f *testing.F) {
	for _, name := range []string{"MLP", "Loops", "Regions"} {
		text, err := os.ReadFile("testdata/jax/" + name + ".mlir")
		if err != nil {
			f.Fatal(err)
		}
		weights, err := os.ReadFile("testdata/jax/" + name + ".safetensors")
		if err != nil {
			f.Fatal(err)
		}
		f.Add(text, weights)
	}
	f.Fuzz(func(t *testing.T, text, weights []byte) {
		first, err := imported.ReadWeights(weights)
		if err != nil {
			return
		}
		if m, err := imported.ReadStableHLO(text, first); err == nil {
			tryToBuild(m)
		}
	})
}
