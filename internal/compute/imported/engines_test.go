package imported_test

import (
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"
	"github.com/gomlx/gomlx/core/autodiff"
	. "github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/internal/compute/blocks"
	"github.com/kelvin-ebm/kelvin/internal/compute/imported"
	"github.com/kelvin-ebm/kelvin/internal/compute/lanes"
	"github.com/kelvin-ebm/kelvin/internal/compute/tape"
	"github.com/kelvin-ebm/kelvin/internal/compute/taylor"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// onBackend runs a graph of rows x [n·dim] in a type of floats. x must be numbers of float32.
func onBackend(t *testing.T, b *backend.Backend, dtype dtypes.DType, x []float64, dim int, build func(x *Node) []*Node) (out [][]float64) {
	t.Helper()
	p, err := backend.Compile(b, "test", []backend.Input{{Name: "x", Shape: shapes.Make(dtypes.Float32, len(x)/dim, dim)}},
		func(in []*Node) []*Node { return build(ConvertDType(in[0], dtype)) })
	if err != nil {
		t.Fatal(err)
	}
	defer p.Close()
	results, err := p.Run(tensors.FromFlatDataAndDimensions(backend.To32(x), len(x)/dim, dim))
	if err != nil {
		t.Fatal(err)
	}
	defer backend.Release(results...)
	for _, result := range results {
		values, err := backend.ReadFloats(result)
		if err != nil {
			t.Fatal(err)
		}
		out = append(out, values)
	}
	return out
}

// onTape runs a graph of one row for all rows x [n·dim].
func onTape(t *testing.T, x []float64, dim int, build func(x *Node) []*Node) (out [][]float64) {
	t.Helper()
	p, err := tape.Record(dim, func(row *Node) []*Node {
		results := build(row)
		for _, result := range results {
			out = append(out, make([]float64, len(x)/dim*result.Shape().Size()))
		}
		return results
	})
	if err != nil && strings.Contains(err.Error(), "negative padding") { // the sampler then uses a backend
		return nil
	}
	if err != nil {
		t.Fatal(err)
	}
	p.Run(x, out...)
	return out
}

func slopeOf(y, x *Node) *Node { return autodiff.Gradient(ReduceAllSum(y), x)[0] }

// The references are those of package math. Slopes in the tails are compared with PyTorch's in python/tests/test_tails.py.
func TestFunctionsKeepTheirRelativeAccuracy(t *testing.T) {
	var x []float64
	for v := 1e-8; v < 1e4; v *= 1.37 {
		x = append(x, v, -v, 1+v, 1-v)
	}
	x = backend.To64(backend.To32(x))
	functions := imported.Functions()
	names := slices.Sorted(maps.Keys(functions))
	build := func(x *Node) (out []*Node) {
		for _, name := range names {
			out = append(out, functions[name].Node(x))
		}
		return out
	}
	// check allows some roundings of the result and of the argument. Near the zeros of the gamma functions the error is absolute.
	check := func(engine string, got [][]float64, eps, smallest float64) {
		for k, name := range names {
			f, terms := functions[name].Now, map[string]float64{"lgamma": 4, "digamma": 4}[name]
			for i, v := range x {
				want := f(v)
				if !(math.Abs(want) < 1/smallest) {
					continue
				}
				tolerance := 16*eps*(math.Abs(want)+terms) + smallest
				if moved := math.Abs(f(v*(1-4*eps)) - want); !math.IsNaN(moved) {
					tolerance += moved
				}
				if !(math.Abs(got[k][i]-want) <= tolerance) {
					t.Errorf("%s: %s(%g) = %g, want %g ± %.2g", engine, name, v, got[k][i], want, tolerance)
					break
				}
			}
		}
	}
	check("tape", onTape(t, x, 1, build), 1e-14, 1e-300)
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		check(b.Kind(), onBackend(t, b, dtypes.Float32, x, 1, build), 0x1p-23, 1e-30)
	})
}

func TestScaledErrorFunctionAgreesWithPackageMath(t *testing.T) {
	for v := -5.0; v < 25; v += 0.125 {
		if got, want := imported.Functions()["erfcx"].Now(v), math.Exp(v*v)*math.Erfc(v); !(math.Abs(got/want-1) < 1e-14) {
			t.Errorf("erfcx(%g) = %g, want %g", v, got, want)
		}
	}
}

// Score matching takes second derivatives forward, and other losses backward. Both must agree with differences of the values.
func TestFunctionsHaveSecondDerivatives(t *testing.T) {
	const h = 1e-4
	x := []float64{-9.3, -0.7, 0, 0.3, 1.9, 8.4}
	for name, f := range imported.Functions() {
		got := onTape(t, x, 1, func(x *Node) []*Node {
			same := Sub(Exp(Log(AddScalar(x, 16))), Exp(Log(ConstAs(x, 16)))) // x, with a slope that is computed from it
			y := imported.Quotient(f.Node(same), OnePlus(Square(x)))
			slope, curvature, err := taylor.Curvature(y, x, InsertAxes(OnesLike(x), 0))
			if err != nil {
				t.Fatalf("%s: %v", name, err)
			}
			return []*Node{slopeOf(y, x), slope, slopeOf(slopeOf(y, x), x), curvature}
		})
		at := func(v float64) float64 { return f.Now(v) / (1 + v*v) }
		for i, v := range x {
			slope, curvature := (at(v+h)-at(v-h))/(2*h), (at(v+h)-2*at(v)+at(v-h))/(h*h)
			if math.IsNaN(curvature) || v == 0 && math.Abs(slope)+math.Abs(curvature) > 100 { // outside of the domain, or not smooth
				continue
			}
			for k, want := range []float64{slope, slope, curvature, curvature} {
				if !(math.Abs(got[k][i]-want) < 1e-5*(1+math.Abs(want))) {
					t.Errorf("%s at %g: derivative %d is %g, want %g", name, v, k, got[k][i], want)
				}
			}
		}
	}
}

// compareRandomNetwork compares E, ∇E and the weight gradients of mean E + |∇E|² with GoMLX's Go backend in float64, which has none of
// Kelvin's kernels and another form of convolutions. The Go backend must give the same bits with any block size and number of threads.
func compareRandomNetwork(t *testing.T, seed uint64, withXLA bool) {
	r := rand.New(rand.NewPCG(seed, 0))
	image := []int{imported.Pick(r, 1, 2, 3, 16), 1 + r.IntN(5), 1 + r.IntN(6)}
	dim := image[0] * image[1] * image[2]
	x := make([]float64, imported.Pick(r, 1, 5, 17, 33, 128, 128)*dim)
	for i := range x {
		x[i] = float64(float32(r.NormFloat64()))
	}
	build := func(x *Node) []*Node {
		y, weights := imported.RandomNetwork(seed, Reshape(x, append([]int{-1}, image...)...))
		energy := ReduceSum(y, 1, 2, 3)
		slope := slopeOf(energy, x)
		return append([]*Node{energy, slope}, autodiff.Gradient(ReduceAllMean(Add(energy, ReduceSum(Square(slope), 1))), weights...)...)
	}
	b := testutil.Backend(t, backend.Go)
	want := onBackend(t, b, dtypes.Float64, x, dim, build)
	check := func(engine string, got [][]float64, tolerance float64) {
		for k := range got {
			scale := max(1e-2, slices.Max(want[k]), -slices.Min(want[k]))
			for i, v := range got[k] {
				if !(math.Abs(v-want[k][i]) <= tolerance*scale) {
					t.Fatalf("%s: number %d of result %d is %g, want %g", engine, i, k, v, want[k][i])
				}
			}
		}
	}
	check("tape", onTape(t, x, dim, func(x *Node) []*Node { return build(x)[:2] }), 1e-10)
	got := onBackend(t, b, dtypes.Float32, x, dim, build)
	check("go", got, 1e-3)
	for threads, vectors := range map[int]int{1: 4, 2: 1, 3: 2} {
		if !reflect.DeepEqual(onBackend(t, goWith(t, threads, vectors), dtypes.Float32, x, dim, build), got) {
			t.Errorf("results differ with %d threads and blocks of %d vectors", threads, vectors)
		}
	}
	if withXLA {
		check("XLA", onBackend(t, testutil.Backend(t, backend.CPU), dtypes.Float32, x, dim, build), 1e-3)
	}
}

// goWith opens a Go backend with the blocks of an instruction set: 4 vectors for AVX-512, whose kernels it takes if the processor can.
func goWith(t *testing.T, threads, vectors int) *backend.Backend {
	b, err := backend.Open(t.Context(), backend.Config{Kind: backend.Go, Threads: threads}, backend.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := b.Close(); err != nil {
			t.Error(err)
		}
	})
	set := *lanes.Best()
	set.Vectors, set.Unpacked = vectors, false
	for _, own := range lanes.All() {
		if own.Vectors == vectors && vectors > 1 {
			set = *own
		}
	}
	b.Backend = b.Backend.(*blocks.Backend).On(&set)
	return b
}

func compareRandomNetworks(t *testing.T, from, to uint64) {
	for seed := from; seed < to; seed++ {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) { compareRandomNetwork(t, seed, seed%8 == 0) })
	}
}

func TestRandomNetworks(t *testing.T) { compareRandomNetworks(t, 0, 16) }

func TestManyRandomNetworks(t *testing.T) {
	testutil.Long(t, "400 random networks on all engines")
	compareRandomNetworks(t, 16, 416)
}

func TestConvolutionsRunOnTheKernelsOfTheGoBackend(t *testing.T) {
	for seed := range uint64(24) {
		b := goWith(t, 1, 2)
		onBackend(t, b, dtypes.Float32, make([]float64, 32*16*64), 16*64, func(x *Node) []*Node {
			y, weights := imported.RandomConvolution(seed, Reshape(x, -1, 16, 8, 8))
			return autodiff.Gradient(ReduceAllSum(Square(slopeOf(y, x))), weights...)
		})
		if fallen := b.Backend.(*blocks.Backend).Fallen(); len(fallen) > 0 {
			t.Errorf("seed %d: operations without a kernel: %v", seed, fallen)
		}
	}
}
