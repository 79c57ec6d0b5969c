package compiled

import (
	"fmt"
	"strings"
	"testing"
)

const precisions = "precision_config = [" + unstated + ", " + unstated + "]"

// hiddenFactors begins a program in which %0 are activations and %w weights. Only their origins matter, and not their shapes.
const hiddenFactors = `func.func @main(%x: tensor<2xi32>, %theta: tensor<9xf32>) -> tensor<f32> {
%w = "stablehlo.slice"(%theta) : (tensor<9xf32>) -> tensor<8xf32>
%0 = "stablehlo.gather"(%w, %x) : (tensor<8xf32>, tensor<2xi32>) -> tensor<2xf32>
`

func dot(batch, contracted, left, right, result string) string {
	return fmt.Sprintf(`%%1 = "stablehlo.dot_general"(%%0, %%w) {
      dot_dimension_numbers = #stablehlo.dot<
  lhs_batching_dimensions = [%s],
  rhs_batching_dimensions = [%[1]s],
  lhs_contracting_dimensions = [%s],
  rhs_contracting_dimensions = [0]
>,
      %s
    } : (tensor<%s>, tensor<%s>) -> tensor<%s>`, batch, contracted, strings.ReplaceAll(precisions, unstated, exact), left, right, result)
}

func convolution(kernel string) string {
	return `%1 = "stablehlo.convolution"(%0, %w) {
      dimension_numbers = #stablehlo.conv<[b, f, 0, 1]x[o, i, 0, 1]->[b, f, 0, 1]>,
      ` + precisions + `
    } : (tensor<2x1x8x8xf32>, tensor<` + kernel + `xf32>) -> tensor<2x16x8x8xf32>`
}

func TestOnlyWideProductsOfATrainingAreRounded(t *testing.T) {
	for name, c := range map[string]struct {
		operation string
		wide      bool
	}{
		"a hidden layer":               {dot("", "1", "16x128xf32", "128x8xf32", "16x8xf32"), true},
		"a layer of two coordinates":   {dot("", "1", "16x2xf32", "2x64xf32", "16x64xf32"), false},
		"the last layer":               {dot("", "1", "16x64xf32", "64x1xf32", "16x1xf32"), false},
		"a vector":                     {dot("", "1", "16x64xf32", "64xf32", "16xf32"), false},
		"many thin products":           {dot("0", "2", "64x2x16xf32", "64x16x16xf32", "64x2x16xf32"), false},
		"a few wide products":          {dot("0", "2", "2x16x16xf32", "2x16x16xf32", "2x16x16xf32"), true},
		"float64":                      {dot("", "1", "16x128xf64", "128x8xf64", "16x8xf64"), false},
		"a convolution":                {convolution("16x1x3x3"), true},
		"a convolution of single taps": {convolution("16x1x1x1"), false},
	} {
		declared := func(precision string) string {
			return string(DeclarePrecision([]byte("module @" + MarkPrecision("learn", precision) + " {\n" + hiddenFactors + c.operation + "\n}")))
		}
		if text := declared("float32"); strings.Count(text, exact) != 2 || strings.Contains(text, "bf16") {
			t.Errorf("%s in float32:\n%s", name, text)
		}
		if text := declared(TF32); strings.Contains(text, rounded) != c.wide || strings.Contains(text, exact) == c.wide {
			t.Errorf("%s in TF32:\n%s", name, text)
		}
		text := declared(BF16)
		if strings.Contains(text, "xbf16>, tensor<") != c.wide || strings.Contains(text, exact) == c.wide || strings.Contains(text, unstated) {
			t.Errorf("%s in bfloat16:\n%s", name, text)
		}
		if c.wide && !strings.HasSuffix(text, "xf32>\n}") {
			t.Errorf("%s in bfloat16 has no result of float32:\n%s", name, text)
		}
	}
}
