package imported

import (
	"math"
	"slices"
)

// Exporters write many functions as formulas that cancel or overflow in the tails: logsigmoid as log(sigmoid x), log1p as log(1 + x), erfc
// as 1 − erf x, JAX's sigmoid as 1/(1 + exp(−x)). This file puts the functions back. Every rule is an identity of real numbers, and applies
// only if the operations and their constants are exactly those of the formula.

// call says that a value is a function of [functions] at an argument.
type call struct {
	name     string
	argument value
}

// affine says that a value is scale·base + shift.
type affine struct {
	base         value
	scale, shift float64
}

// affineOf returns how a value was computed from another one and constants; by default it is 1·x + 0.
func (b *builder) affineOf(x value) affine {
	if a, ok := b.affines[x.node]; ok {
		return a
	}
	return affine{base: x, scale: 1}
}

// multipleOf is [builder.affineOf] without a shift. Two shifts are never merged, since (x + c) − c is a way to round.
func (b *builder) multipleOf(x value) affine {
	if a := b.affineOf(x); a.shift == 0 {
		return a
	}
	return affine{base: x, scale: 1}
}

// uniformFor returns the number of a constant c whose numbers are all equal and finite, if combining it with x keeps the shape of x.
func uniformFor(c, x value) (float64, bool) {
	if x.node == nil || x.kind != float {
		return 0, false
	}
	same := c.same()
	if same == nil || !slices.Equal(broadcast(c.dims(), x.dims()), x.dims()) {
		return 0, false
	}
	return same.data[0], math.Abs(same.data[0]) < math.Inf(1)
}

// asAffine describes a function of [binaries] if it scales or shifts one operand by the other.
func (b *builder) asAffine(name string, x, y value) (affine, bool) {
	c, constantLast := uniformFor(y, x)
	if !constantLast {
		first, ok := uniformFor(x, y)
		if !ok {
			return affine{}, false
		}
		c, x = first, y
	}
	a := b.multipleOf(x)
	switch {
	case name == "add":
		a.shift = c
	case name == "sub" && constantLast:
		a.shift = -c
	case name == "sub":
		a.scale, a.shift = -a.scale, c
	case name == "mul":
		a.scale *= c
	case name == "div" && constantLast:
		a.scale /= c
	default:
		return affine{}, false
	}
	const maxScale = 1e30 // a product of constants must not leave float32 where the single factors do not
	return a, math.Abs(a.scale) < maxScale && math.Abs(a.scale) > 1/maxScale
}

// scaled returns c·x.
func (b *builder) scaled(c float64, x value) value {
	a := b.multipleOf(x)
	switch {
	case c == 1:
		return x
	case c == -1 && a.scale == -1:
		return a.base
	}
	return b.mul(x, num(c))
}

// withoutCancellation returns a sum of a function and a constant that cancel in a tail as one function; no value if it is not such a sum.
func (b *builder) withoutCancellation(a affine) value {
	f := b.calls[a.base.node]
	mirrored := func(name string) value { return b.apply(name, b.scaled(-1, f.argument)) }
	switch {
	case f.name == "exp" && a.shift == -a.scale:
		return b.scaled(a.scale, b.apply("expm1", f.argument))
	case f.name == "sigmoid" && a.shift == -a.scale:
		return b.scaled(a.shift, mirrored("sigmoid"))
	case f.name == "erf" && a.shift == -a.scale:
		return b.scaled(a.shift, b.apply("erfc", f.argument))
	case f.name == "erf" && a.shift == a.scale:
		return b.scaled(a.shift, mirrored("erfc"))
	case f.name == "erfc" && a.shift == -2*a.scale:
		return b.scaled(-a.scale, mirrored("erfc"))
	}
	return value{}
}

// stableCombination returns a product or a quotient as one function; no value if there is no rule for it.
func (b *builder) stableCombination(name string, x, y value) value {
	gates := func(gate, x value) bool {
		f := b.calls[gate.node]
		return f.name == "sigmoid" && x.node != nil && f.argument.node == x.node
	}
	switch {
	case name == "mul" && gates(y, x):
		return b.apply("silu", x)
	case name == "mul" && gates(x, y):
		return b.apply("silu", y)
	case name != "div":
		return value{}
	}
	divisor := b.affineOf(y)
	f := b.calls[divisor.base.node]
	if f.name != "exp" || divisor.scale != 1 || divisor.shift != 1 {
		return value{}
	}
	if x.node == divisor.base.node {
		return b.apply("sigmoid", f.argument)
	}
	sigmoid := b.apply("sigmoid", b.scaled(-1, f.argument))
	if c, ok := uniformFor(x, y); ok {
		return b.scaled(c, sigmoid)
	}
	return b.mul(x, sigmoid)
}

// stableLogarithm returns log x or log1p x in a form that neither overflows nor cancels; no value for other functions, or if there is no
// rule for x.
func (b *builder) stableLogarithm(name string, x value) value {
	a := b.affineOf(x)
	f := b.calls[a.base.node]
	plusLog := func(y value, c float64) value {
		if c == 1 {
			return y
		}
		return b.add(y, num(math.Log(c)))
	}
	switch {
	case name == "log" && a.shift == 1:
		return b.apply("log1p", b.scaled(a.scale, a.base))
	case a.shift != 0:
	case name == "log" && f.name == "sigmoid" && a.scale > 0:
		return plusLog(b.apply("neg", b.apply("softplus", b.scaled(-1, f.argument))), a.scale)
	case name == "log" && f.name == "erfc" && a.scale > 0:
		return plusLog(b.apply("log_half_erfc", f.argument), 2*a.scale)
	case name == "log1p" && f.name == "exp" && a.scale == 1:
		return b.apply("softplus", f.argument)
	case name == "log1p" && (f.name == "sigmoid" || f.name == "erfc"):
		if complement := b.withoutCancellation(affine{a.base, a.scale, 1}); complement.ok() {
			return b.apply("log", complement)
		}
	}
	return value{}
}
