package models_test

import (
	"strings"
	"testing"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/gomlx/core/autodiff"
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/imported"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// ofText makes a model of states of two numbers from the operations of a text as jax.export writes it, which give %e.
func ofText(t *testing.T, operations, more string) (models.Network, error) {
	t.Helper()
	m, err := imported.ReadStableHLO([]byte(`module @jit_f {
  func.func public @main(%arg0: tensor<f32> loc("p['w']"), %arg1: tensor<?x2xf32> loc("x")) -> tensor<?xf32> {
`+operations+`
    return %e : tensor<?xf32> loc(#loc)
  } loc(#loc)
`+more+`}
#loc1 = loc("x")
#loc2 = loc("/home/me/energy.py":12:9 to :20)
#loc3 = loc("f"(#loc2))
#loc4 = loc("/home/me/train.py":40:1 to :9)
#loc5 = loc(callsite(#loc3 at #loc4))
`), []imported.Array{{Name: "['w']", Shape: []int{}, Data: []float64{2}}})
	if err != nil {
		t.Fatal(err)
	}
	return models.FromPython(m, 2, 0)
}

// If Kelvin does not support an operation of JAX, the error has its name in JAX and, if the text contains it, the user's own line.
func TestRefusalsNameTheLineInJAX(t *testing.T) {
	for name, tc := range map[string]struct{ operations, more, want string }{
		"eigh, in a function of its own": {
			"%0 = call @eigh(%arg1) : (tensor<?x2xf32>) -> tensor<?xf32> loc(#loc5)",
			"func.func private @eigh(%arg0: tensor<?x2xf32> loc(unknown)) -> tensor<?xf32> {\n%0:2 = stablehlo.custom_call @lapack_ssyevd_ffi(%arg0) : (tensor<?x2xf32>) -> (tensor<?xf32>, tensor<?xf32>) loc(#loc1)\nreturn %0#1 : tensor<?xf32> loc(#loc)\n} loc(#loc)\n",
			"eigh of a matrix, want a triangular factor: cholesky, or a parameter that is one (energy.py line 12)"},
		"random numbers": {"%0 = stablehlo.shift_right_logical %arg1, %arg1 : tensor<?x2xf32> loc(#loc5)", "", "random numbers of JAX, or bits: want a function of the state alone, and what was drawn once among its parameters (energy.py line 12)"},
		"fft":            {"%0 = stablehlo.fft %arg1, type = RFFT, length = [2] : (tensor<?x2xf32>) -> tensor<?x2xcomplex<f32>> loc(#loc2)", "", "complex numbers, want real ones: a Fourier transform is a product with cosines and one with sines (energy.py line 12)"},
		"no line":        {"%0 = stablehlo.popcnt %arg1 : tensor<?x2xf32> loc(#loc1)", "", "operation popcnt: not known here, want the same by other operations"},
	} {
		t.Run(name, func(t *testing.T) {
			if _, err := ofText(t, tc.operations, tc.more); err == nil || !strings.HasSuffix(err.Error(), tc.want) {
				t.Errorf("error %v, want one that ends in %q", err, tc.want)
			}
		})
	}
}

// where(|x| = 1, x·∞, w·x), which occurs in the inverse error function, has the derivative of the selected branch.
func TestInfiniteBranchesSpoilNoSlope(t *testing.T) {
	n, err := ofText(t, `%inf = stablehlo.constant dense<0x7F800000> : tensor<f32> loc(#loc)
    %one = stablehlo.constant dense<1.0> : tensor<f32> loc(#loc)
    %0 = stablehlo.abs %arg1 : tensor<?x2xf32> loc(#loc)
    %1 = stablehlo.compare EQ, %0, %one : (tensor<?x2xf32>, tensor<f32>) -> tensor<?x2xi1> loc(#loc)
    %2 = stablehlo.multiply %arg1, %inf : tensor<?x2xf32> loc(#loc)
    %3 = stablehlo.multiply %arg0, %arg1 : tensor<?x2xf32> loc(#loc)
    %4 = stablehlo.select %1, %2, %3 : tensor<?x2xi1>, tensor<?x2xf32> loc(#loc)
    %e = stablehlo.reduce(%4 init: %one) applies stablehlo.add across dimensions = [1] : (tensor<?x2xf32>, tensor<f32>) -> tensor<?xf32> loc(#loc)`, "")
	if err != nil {
		t.Fatal(err)
	}
	in := []testutil.Tensor{testutil.Array([]float64{0.5, -3, 0, 7}, 2, 2), testutil.Array([]float64{2})}
	slope := testutil.Eval(t, testutil.Backend(t, "go"), dtypes.Float64, in, func(in []*Node) []*Node {
		x := models.Pass(in[0])
		return []*Node{autodiff.Gradient(ReduceAllSum(models.At(n.(models.Energy), in[1:])(x)), x)[0]}
	})[0]
	for _, s := range slope {
		if s != 2 {
			t.Fatalf("slopes %v, want 2", slope)
		}
	}
}
