package compiled

import (
	"bytes"
	"fmt"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
)

// This file states the precision of the matrix products and convolutions in a program for a GPU. GoMLX writes one precision for all
// products of a backend, and for convolutions DEFAULT, which lets a card use TF32. So the program's name carries the precision into its
// StableHLO text.
//
//	builder := xla.Builder(compiled.MarkPrecision("learn", compiled.BF16))
//	text = compiled.DeclarePrecision(text) // before XLA compiles it

// The precisions of the factors, besides float32.
const (
	TF32 = "tf32" // 11 bits
	BF16 = "bf16" // 8 bits
)

const marker = "_with_factors_in_"

// minSide is the side of a tensor core's smallest tile. Thinner products gain nothing from rounding, and stay in float32.
const minSide = 8

// The values that JAX writes for float32 and for tensorfloat32, and the one that leaves it to the card.
const (
	exact    = "#stablehlo<precision HIGHEST>"
	rounded  = "#stablehlo<precision HIGH>"
	unstated = "#stablehlo<precision DEFAULT>"
)

var (
	marked = lazyregexp.New(`^module @\w*` + marker + `(` + TF32 + `|` + BF16 + `)\b`)
	// product matches an operation on float32 as go-xla writes it: its result, kind, factors and attributes, and the three shapes.
	product = lazyregexp.New(`%(\w+) = "stablehlo\.(dot_general|convolution)"\((%\w+), (%\w+)\) (\{[^{}]*\}) : ` +
		`\(tensor<((?:\d+x)*)f32>, tensor<((?:\d+x)*)f32>\) -> tensor<((?:\d+x)*)f32>`)
	leftAxes   = lazyregexp.New(`lhs_batching_dimensions = \[([^\]]*)\][^>]*lhs_contracting_dimensions = \[([^\]]*)\]`)
	kernelAxes = lazyregexp.New(`\]x\[([^\]]*)\]->`)
)

// MarkPrecision returns the name for a program whose hidden layers may round their factors to a precision. Any other precision leaves it as it is.
func MarkPrecision(name, precision string) string {
	if precision != TF32 && precision != BF16 {
		return name
	}
	return name + marker + precision
}

// DeclarePrecision returns a StableHLO text in which every product states its precision. The products of hidden layers have that of the program's
// [MarkPrecision], and all others float32: rounding a state would move it by a share of its distance from 0, however narrow the density is. Sums are
// float32 in all of them.
func DeclarePrecision(program []byte) []byte {
	text := strings.ReplaceAll(string(program), unstated, exact)
	if found := marked.FindStringSubmatch(text[:max(0, bytes.IndexByte(program, '{'))]); found != nil {
		hidden := findHiddenProducts(text)
		text = product.ReplaceAllStringFunc(text, func(operation string) string {
			if result, _, _ := strings.Cut(operation, " "); !hidden[result] {
				return operation
			}
			return round(operation, found[1])
		})
	}
	return []byte(text)
}

// round returns a match of product with rounded factors, unless the product is thin.
func round(operation, precision string) string {
	part := product.FindStringSubmatch(operation)
	result, kind, attributes := part[1], part[2], part[5]
	factors, shapes := part[3:5], part[6:9]
	if thinnestSide(kind, attributes, numbers(shapes[0], "x"), numbers(shapes[1], "x")) < minSide {
		return operation
	}
	if precision == TF32 {
		return strings.ReplaceAll(operation, exact, rounded)
	}
	var out strings.Builder
	for i, factor := range factors {
		fmt.Fprintf(&out, "%%factor%d_%s = stablehlo.convert %s : (tensor<%sf32>) -> tensor<%[4]sbf16>\n", i, result, factor, shapes[i])
	}
	attributes = strings.ReplaceAll(attributes, "precision_config = ["+exact+", "+exact+"]", "precision_config = []")
	call := fmt.Sprintf(`"stablehlo.%s"(%%factor0_%s, %%factor1_%[2]s) %s : (tensor<%sbf16>, tensor<%sbf16>)`, kind, result, attributes, shapes[0], shapes[1])
	if kind == "dot_general" {
		fmt.Fprintf(&out, "%%%s = %s -> tensor<%sf32>", result, call, shapes[2])
		return out.String()
	}
	// XLA gives cuDNN a convolution whose result has the type of its factors; for a wider one it would widen the factors again. So the sum
	// is rounded once, as under PyTorch's autocast.
	fmt.Fprintf(&out, "%%sum_%s = %s -> tensor<%sbf16>\n", result, call, shapes[2])
	fmt.Fprintf(&out, "%%%s = stablehlo.convert %%sum_%[1]s : (tensor<%[2]sbf16>) -> tensor<%[2]sf32>", result, shapes[2])
	return out.String()
}

// thinnestSide returns the smallest side of the matrix product that an operation amounts to; 0 if its attributes are not understood. The
// pixels of a convolution count as many.
func thinnestSide(kind, attributes string, left, right []int) int {
	if kind == "convolution" {
		found := kernelAxes.FindStringSubmatch(attributes)
		if found == nil {
			return 0
		}
		for axis, role := range strings.Split(found[1], ", ") {
			if role == "o" {
				return min(right[axis], size(right)/max(1, right[axis]))
			}
		}
		return 0
	}
	found := leftAxes.FindStringSubmatch(attributes)
	if found == nil {
		return 0
	}
	along := func(axes string) int {
		n := 1
		for _, axis := range numbers(axes, ",") {
			n *= left[axis]
		}
		return n
	}
	batch, terms := along(found[1]), along(found[2])
	return min(terms, min(size(left), size(right))/max(1, batch*terms))
}

// numbers returns the whole numbers of a list with a separator.
func numbers(list, separator string) (out []int) {
	for word := range strings.SplitSeq(list, separator) {
		if n, err := strconv.Atoi(strings.TrimSpace(word)); err == nil {
			out = append(out, n)
		}
	}
	return out
}

func size(dims []int) int {
	n := 1
	for _, d := range dims {
		n *= d
	}
	return n
}
