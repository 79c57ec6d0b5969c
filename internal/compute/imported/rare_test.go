package imported_test

import (
	"encoding/json"
	"math"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/gomlx/core/autodiff"
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/imported"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// The models of testdata/onnx/make.py give the results of ONNX's specification: for infinity and NaN, integers beyond their type, and
// attributes of new versions.
func TestRareCasesOfONNX(t *testing.T) {
	raw, err := os.ReadFile("testdata/onnx/cases.json")
	if err != nil {
		t.Fatal(err)
	}
	var cases []struct {
		Name      string
		Shape, To []int
		X, Want   []string
		Error     string
	}
	if err := json.Unmarshal(raw, &cases); err != nil || len(cases) == 0 {
		t.Fatalf("%d cases: %v", len(cases), err)
	}
	numbers := func(text []string) []float64 {
		out := make([]float64, len(text))
		for i, s := range text {
			out[i] = number([]byte(s))
		}
		return out
	}
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		for _, tc := range cases {
			if b.Kind() != backend.Go && !strings.Contains(tc.Name, "nan") && !strings.Contains(tc.Name, "topk") { // the rest is the same everywhere
				continue
			}
			t.Run(tc.Name, func(t *testing.T) {
				model, err := os.ReadFile("testdata/onnx/" + tc.Name + ".onnx")
				if err != nil {
					t.Fatal(err)
				}
				c, err := imported.NewCase(model, nil, nil)
				if err != nil {
					t.Fatal(err)
				}
				c.Give(imported.Array{Shape: tc.Shape, Data: numbers(tc.X)})
				got, err := evalCase(b, c, func(int) bool { return true })
				if tc.Error != "" {
					if err == nil || !strings.Contains(err.Error(), tc.Error) {
						t.Errorf("error %v, want one with %q", err, tc.Error)
					}
					return
				}
				if err != nil {
					t.Fatal(err)
				}
				if !slices.Equal(got[0].Shape, tc.To) {
					t.Fatalf("%v, want %v", got[0].Shape, tc.To)
				}
				for i, want := range numbers(tc.Want) {
					if v := got[0].Data[i]; !(math.Abs(v-want) < 1e-6 || v == want || math.IsNaN(v) && math.IsNaN(want)) {
						t.Fatalf("%v, want %v", got[0].Data, tc.Want)
					}
				}
			})
		}
	})
}

// The same for the operations of StableHLO: jax.nn.relu of NaN is NaN.
func TestRectifiersOfJAXKeepNaN(t *testing.T) {
	const relu = `module @relu {
  func.func public @main(%arg0: tensor<?x1xf32>) -> tensor<?xf32> {
    %zero = stablehlo.constant dense<0.0> : tensor<f32>
    %0 = stablehlo.sqrt %arg0 : tensor<?x1xf32>
    %1 = stablehlo.reduce(%0 init: %zero) applies stablehlo.add across dimensions = [1] : (tensor<?x1xf32>, tensor<f32>) -> tensor<?xf32>
    %2 = stablehlo.multiply %1, %zero : tensor<?xf32>
    %3 = stablehlo.maximum %1, %2 : tensor<?xf32>
    return %3 : tensor<?xf32>
  }
}
`
	m, err := imported.ReadStableHLO([]byte(relu), nil)
	if err != nil {
		t.Fatal(err)
	}
	got := testutil.Eval(t, testutil.Backend(t, backend.Go), dtypes.Float32, []testutil.Tensor{testutil.Array([]float64{-1, 4}, 2, 1)}, func(in []*Node) []*Node {
		return []*Node{m.Build([]imported.Argument{{Node: in[0]}}, nil)}
	})
	if !math.IsNaN(got[0][0]) || got[0][1] != 2 {
		t.Errorf("%v, want NaN and 2", got[0])
	}
}

// A model of float64 keeps what float32 would lose: (x + 10⁸) − 10⁸ is x.
func TestModelsOfFloat64(t *testing.T) {
	model, err := os.ReadFile("testdata/onnx/double.onnx")
	if err != nil {
		t.Fatal(err)
	}
	m, err := imported.ReadONNX(model)
	if err != nil {
		t.Fatal(err)
	}
	got := testutil.Eval(t, testutil.Backend(t, backend.Go), dtypes.Float32, []testutil.Tensor{testutil.Array([]float64{0.5, 3}, 2, 1)}, func(in []*Node) []*Node {
		e := m.Build([]imported.Argument{{Node: in[0]}}, nil)
		return []*Node{e, autodiff.Gradient(ReduceAllSum(e), in[0])[0]}
	})
	for i, want := range []float64{0.5, 3} {
		if math.Abs(got[0][i]-want) > 1e-6 || got[1][i] != 1 {
			t.Errorf("%v with slopes %v, want the states with slopes of 1", got[0], got[1])
		}
	}
}

// The logarithm of the gamma function at multiples of ½, and its derivative: −γ at 1.
func TestGammaFunctions(t *testing.T) {
	x := []float64{1, 2, 5, 0.5, 30, -0.5, 1e6}
	c := imported.NewOperation("kelvin", "LogGamma", imported.Array{Shape: []int{len(x)}, Data: x})
	d := imported.NewOperation("kelvin", "Digamma", imported.Array{Shape: []int{3}, Data: []float64{1, 0.5, 20}})
	want := [][]float64{{0, 0, math.Log(24), math.Log(math.Pi) / 2, 71.257038967168, math.Log(2 * math.Sqrt(math.Pi)), 12815504.56914761}, {-0.5772156649015329, -1.9635100260214235, 2.970523992242149}}
	for i, c := range []imported.Case{c, d} {
		for _, moving := range []bool{false, true} {
			got, err := evalCase(testutil.Backend(t, backend.Go), c, func(int) bool { return moving })
			if err != nil {
				t.Fatal(err)
			}
			for k, w := range want[i] {
				if v := got[0].Data[k]; math.Abs(v-w) > 1e-9*max(1, math.Abs(w)) {
					t.Errorf("on the device %v: %v at %d, want %v", moving, v, k, w)
				}
			}
		}
	}
}

// JAX 0.12 writes lgamma and digamma as functions that read bits, or as library calls. Values and derivatives are those of the NIST Digital
// Library of Mathematical Functions, 5.4 and 5.15, with the recurrences of 5.5 for −8½.
func TestGammaFunctionsOfJAX(t *testing.T) {
	const module = `module @gamma {
  func.func public @main(%arg0: tensor<?x1xf32>) -> tensor<?x1xf32> {
    %n = stablehlo.get_dimension_size %arg0, dim = 0 : (tensor<?x1xf32>) -> tensor<i32>
    %0 = CALL : (tensor<i32>, tensor<?x1xf32>) -> tensor<?x1xf32>
    return %0 : tensor<?x1xf32>
  }
  func.func private @"jvp(<lambda>)"(%arg0: tensor<i32>, %arg1: tensor<?x1xf32>) -> tensor<?x1xf32> {
    %0 = stablehlo.bitcast_convert %arg1 : (tensor<?x1xf32>) -> tensor<?x1xi32>
    return %0 : tensor<?x1xi32>
  }
}
`
	const euler, zeta2 = 0.5772156649015329, math.Pi * math.Pi / 6
	x := []float64{1, 2, 3, -8.5}
	lgamma := []float64{0, 0, math.Ln2, math.Log(math.Pi) / 2}
	digamma := []float64{-euler, 1 - euler, 1.5 - euler, -euler - 2*math.Ln2}
	trigamma := []float64{zeta2, zeta2 - 1, zeta2 - 1.25, 3 * zeta2}
	for v := 0.5; v < 9; v++ {
		lgamma[3], digamma[3], trigamma[3] = lgamma[3]-math.Log(v), digamma[3]+1/v, trigamma[3]+1/(v*v)
	}
	for call, want := range map[string][][]float64{
		"call @lgamma_impl(%n, %arg0)":                      {lgamma, digamma},
		"call @digamma_impl_3(%n, %arg0)":                   {digamma, trigamma},
		"stablehlo.custom_call @cpu_lgamma_ffi(%arg0, %n)":  {lgamma, digamma},
		"stablehlo.custom_call @cpu_digamma_ffi(%arg0, %n)": {digamma, trigamma},
		`call @"jvp(<lambda>)"(%n, %arg0)`:                  nil,
	} {
		m, err := imported.ReadStableHLO([]byte(strings.Replace(module, "CALL", call, 1)), nil)
		if err != nil {
			t.Fatal(err)
		}
		got := testutil.Eval(t, testutil.Backend(t, backend.Go), dtypes.Float64, []testutil.Tensor{testutil.Array(x, len(x), 1)}, func(in []*Node) (out []*Node) {
			defer func() {
				if r := recover(); r != nil {
					err, out = imported.Recovered(r), in
				}
			}()
			e := m.Build([]imported.Argument{{Node: in[0]}}, nil)
			return []*Node{e, autodiff.Gradient(ReduceAllSum(e), in[0])[0]}
		})
		if (want == nil) != (err != nil) || err != nil && !strings.Contains(err.Error(), "export with export_jax") {
			t.Fatalf("%s: error %v, want one with the way out only for bits", call, err)
		}
		for i := range want {
			testutil.Compare(t, call, got[i], testutil.Array(want[i], len(x), 1), testutil.Tolerance{ATol: 1e-9})
		}
	}
}
