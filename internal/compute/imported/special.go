package imported

import (
	"math"

	"github.com/gomlx/compute/dtypes"
	. "github.com/gomlx/gomlx/core/graph"
)

// This file has the gamma and error functions. DLMF is NIST's Digital Library of Mathematical Functions.

// horner returns c[0]xⁿ + … + c[n].
func horner(x *Node, c ...float64) *Node {
	y := AddScalar(MulScalar(x, c[0]), c[1])
	for _, c := range c[2:] {
		y = AddScalar(Mul(y, x), c)
	}
	return y
}

// stirlingFrom is where Stirling's series (DLMF 5.11.1 and 5.11.2) has 13 digits. Smaller numbers are shifted by Γ(x+1) = x Γ(x), and
// negative ones are reflected (DLMF 5.5.3 and 5.5.4).
const stirlingFrom = 8

// The coefficients of the two series in 1/x², the highest power first.
var (
	logGammaSeries = []float64{-691.0 / 360360, 1.0 / 1188, -1.0 / 1680, 1.0 / 1260, -1.0 / 360, 1.0 / 12}
	digammaSeries  = []float64{691.0 / 32760, -1.0 / 132, 1.0 / 240, -1.0 / 252, 1.0 / 120, -1.0 / 12, 0}
)

// risingPairs returns x(x+7), (x+1)(x+6), (x+2)(x+5) and (x+3)(x+4), whose product is Γ(x+8)/Γ(x).
func risingPairs(x *Node) [4]*Node {
	p := Mul(x, AddScalar(x, 7))
	return [4]*Node{p, AddScalar(p, 6), AddScalar(p, 10), AddScalar(p, 12)}
}

// reflectionAngle returns π times the distance of a negative x from the nearest integer, with its sign; −π/2 for other x.
func reflectionAngle(x *Node) *Node {
	x = Where(below(x, 0), x, filled(x, 0.5))
	return MulScalar(Sub(x, StopGradient(Floor(AddScalar(x, 0.5)))), math.Pi)
}

// smallSine is the Taylor series of sin x for |x| ≤ π/2. Unlike Sin it has vector code on a tape.
func smallSine(x *Node) *Node {
	const terms = 11 // the next is below 2e−18
	c := make([]float64, terms)
	c[terms-1] = 1
	for k := 1; k < terms; k++ {
		c[terms-1-k] = -c[terms-k] / float64(2*k*(2*k+1))
	}
	return Mul(x, horner(Square(x), c...))
}

// logGamma is log |Γ(x)|. Near its zeros the error is absolute: a few units in the last place of log Γ(10).
func logGamma(x *Node) *Node {
	negative := below(x, 0)
	a := Where(negative, OneMinus(x), x)
	low := below(a, stirlingFrom)
	y := Where(low, AddScalar(a, stirlingFrom), a)
	inverse := Reciprocal(y)
	stirling := Sub(Mul(AddScalar(y, -0.5), Log(y)), y)
	stirling = Add(stirling, AddScalar(Mul(horner(Square(inverse), logGammaSeries...), inverse), math.Log(2*math.Pi)/2))
	p := risingPairs(a)
	divisor := Where(low, Mul(Mul(p[0], p[1]), Mul(p[2], p[3])), OnesLike(a))
	divisor = Where(negative, Div(MulScalar(divisor, math.Pi), Abs(smallSine(reflectionAngle(x)))), divisor)
	out := Sub(stirling, Log(divisor))
	return withSlope(Where(negative, Neg(out), out), x, digamma)
}

func digamma(x *Node) *Node {
	negative := below(x, 0)
	a := Where(negative, OneMinus(x), x)
	low := below(a, stirlingFrom)
	y := Where(low, AddScalar(a, stirlingFrom), a)
	inverse := Reciprocal(y)
	out := Add(Sub(Log(y), MulScalar(inverse, 0.5)), horner(Square(inverse), digammaSeries...))

	small := Where(low, a, OnesLike(a))
	p := risingPairs(small)
	reciprocals := Add(Add(Reciprocal(p[0]), Reciprocal(p[1])), Add(Reciprocal(p[2]), Reciprocal(p[3])))
	out = Where(low, Sub(out, Mul(horner(small, 2, 7), reciprocals)), out)

	angle := reflectionAngle(x)
	cosine := smallSine(AddScalar(Neg(magnitude(angle)), math.Pi/2))
	return Where(negative, Sub(out, Div(MulScalar(cosine, math.Pi), smallSine(angle))), out)
}

func digammaNow(v float64) float64 {
	if v < 0 {
		return digammaNow(1-v) - math.Pi/math.Tan(math.Pi*(v-math.Round(v)))
	}
	sum := 0.0
	for ; v < stirlingFrom; v++ {
		sum -= 1 / v
	}
	return sum + math.Log(v) - 0.5/v + hornerNow(1/(v*v), digammaSeries)
}

func hornerNow(x float64, c []float64) (y float64) {
	for _, c := range c {
		y = math.FMA(y, x, c)
	}
	return y
}

// (1 + 2a)·exp(a²)·erfc(a) is nearly constant for a ≥ 0. These are its Chebyshev interpolants in (a − erfcxCentre)/(a + erfcxCentre), as
// polynomials with the highest power first, for float32 and float64.
const erfcxCentre = 3.75

var (
	erfcxSingle = []float64{
		2.36348201e-05, -0.00022405205, 0.000325388465, 0.00167573425, -0.0097646905, 0.0284094304, -0.058688252, 0.0922906917,
		-0.108804565, 0.0822784339, 0.00358543802, -0.140240659, 1.23751263,
	}
	erfcxDouble = []float64{
		3.2052623379289157e-10, -2.618520156503145e-09, -3.798189797736207e-09, 3.195398612057818e-08, 2.3398534313040898e-08,
		-2.4851108650210706e-07, -5.741076073013916e-08, 1.7419011945194367e-06, -9.733875167494142e-07,
		-1.1437980374495534e-05, 2.2384138525656757e-05, 5.164649341002877e-05, -0.00029015404203352704, 0.000293714390578856,
		0.001755625843431864, -0.00974657968596217, 0.028362277420377335, -0.05869339857631061, 0.09230432116025894,
		-0.10880393014246645, 0.08227673849014977, 0.003585415485479575, -0.14024059858554702, 1.2375126308378275,
	}
)

// erfcxAbove is exp(a²)·erfc(a) for a ≥ 0.
func erfcxAbove(a *Node) *Node {
	c := erfcxSingle
	if a.DType() == dtypes.Float64 {
		c = erfcxDouble
	}
	y := OneMinus(Div(filled(a, 2*erfcxCentre), AddScalar(a, erfcxCentre)))
	return Div(horner(y, c...), horner(a, 2, 1))
}

// erfcx is exp(x²)·erfc(x).
func erfcx(x *Node) *Node {
	negative := below(x, 0)
	tail := erfcxAbove(magnitude(x))
	growth := Exp(Square(Where(negative, x, ZerosLike(x))))
	return Where(negative, Sub(MulScalar(growth, 2), tail), tail)
}

func erfcxNow(v float64) float64 {
	if v < 0 {
		return math.Exp(v*v) * math.Erfc(v)
	}
	return hornerNow(1-2*erfcxCentre/(v+erfcxCentre), erfcxDouble) / (1 + 2*v)
}

func erfc(x *Node) *Node {
	gaussian := Exp(Neg(Square(x)))
	tail := Mul(gaussian, erfcxAbove(magnitude(x)))
	y := Where(below(x, 0), horner(tail, -1, 2), tail)
	return withSlope(y, x, func(*Node) *Node { return MulScalar(gaussian, -2/math.SqrtPi) })
}

// logHalfErfc is log(½ erfc x), the logarithm of the normal distribution function at −√2·x.
func logHalfErfc(x *Node) *Node {
	negative := below(x, 0)
	scaled := MulScalar(erfcxAbove(magnitude(x)), 0.5)
	gaussian := Exp(Neg(Square(x)))
	tail := Mul(gaussian, scaled)
	y := Where(negative, Log1P(Neg(tail)), Sub(Log(scaled), Square(x)))
	return withSlope(y, x, func(*Node) *Node {
		return MulScalar(Where(negative, Div(gaussian, OneMinus(tail)), Reciprocal(scaled)), -1/math.SqrtPi)
	})
}

func logHalfErfcNow(v float64) float64 {
	if v < 0 {
		return math.Log1p(-math.Erfc(-v) / 2)
	}
	return math.Log(erfcxNow(v)/2) - v*v
}
