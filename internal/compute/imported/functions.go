package imported

import (
	"fmt"
	"math"
	"slices"

	. "github.com/gomlx/gomlx/core/graph"
	"github.com/kelvin-ebm/kelvin/internal/compute/derivatives"
)

// function is an elementwise function, implemented for the host and, with derivatives, for the device.
type function struct {
	now  func(v float64) float64
	node func(x *Node) *Node
}

// functions are the elementwise functions of one argument. Piecewise ones select a branch with Where, and keep the other branch finite,
// since the gradient multiplies it by 0.
var functions = map[string]function{
	"abs": {math.Abs, func(x *Node) *Node { return Mul(x, StopGradient(Sign(x))) }}, // slope 0 at 0
	// JAX gives it the slope 1 at 0, on which PyTensor's softplus and sigmoid rely.
	"abs_of_jax": {math.Abs, func(x *Node) *Node {
		return Mul(x, StopGradient(Where(LessThan(x, ZerosLike(x)), Neg(OnesLike(x)), OnesLike(x))))
	}},
	"neg":   {func(v float64) float64 { return -v }, Neg},
	"exp":   {math.Exp, Exp},
	"expm1": {math.Expm1, func(x *Node) *Node { return withSlope(Expm1(x), x, Exp) }},
	"log":   {math.Log, logarithm},
	"log1p": {math.Log1p, Log1P},
	"sin":   {math.Sin, Sin},
	"cos":   {math.Cos, Cos},
	"tan":   {math.Tan, func(x *Node) *Node { return Div(Sin(x), Cos(x)) }},
	"tanh":  {math.Tanh, Tanh},
	"sinh":  {math.Sinh, sinh},
	"cosh":  {math.Cosh, cosh},
	"atan":  {math.Atan, atan},
	"asin":  {math.Asin, asin},
	"acos":  {math.Acos, acos},
	"asinh": {math.Asinh, asinh},
	"acosh": {math.Acosh, acosh},
	"atanh": {math.Atanh, atanh},
	"erf":   {math.Erf, Erf},
	"erfc":  {math.Erfc, erfc},
	"erfcx": {erfcxNow, erfcx},

	"log_half_erfc": {logHalfErfcNow, logHalfErfc},

	"lgamma":  {func(v float64) float64 { log, _ := math.Lgamma(v); return log }, logGamma},
	"digamma": {digammaNow, digamma},
	"sqrt":    {math.Sqrt, sqrt},
	"rsqrt":   {func(v float64) float64 { return 1 / math.Sqrt(v) }, func(x *Node) *Node { return Div(OnesLike(x), Sqrt(x)) }},
	"cbrt": {math.Cbrt, func(x *Node) *Node {
		return Mul(StopGradient(Sign(x)), Exp(MulScalar(Log(Mul(x, StopGradient(Sign(x)))), 1.0/3)))
	}},
	"sigmoid":  {func(v float64) float64 { return 1 / (1 + math.Exp(-v)) }, sigmoid},
	"silu":     {func(v float64) float64 { return v / (1 + math.Exp(-v)) }, silu},
	"softplus": {func(v float64) float64 { return max(v, 0) + math.Log1p(math.Exp(-math.Abs(v))) }, derivatives.Log1pExp},
	"relu":     {func(v float64) float64 { return max(v, 0) }, func(x *Node) *Node { return Where(LessOrEqual(x, ZerosLike(x)), ZerosLike(x), x) }}, // NaN stays
	"sign":     {func(v float64) float64 { return truth(v > 0) - truth(v < 0) }, step(Sign)},
	"floor":    {math.Floor, step(Floor)},
	"ceil":     {math.Ceil, step(Ceil)},
	"round":    {math.RoundToEven, step(roundToEven)},
	"trunc":    {math.Trunc, step(func(x *Node) *Node { return Mul(Sign(x), Floor(Abs(x))) })},
}

// step is a function that is flat except at its jumps.
func step(f func(x *Node) *Node) func(x *Node) *Node {
	return func(x *Node) *Node { return StopGradient(f(x)) }
}

func below(x *Node, limit float64) *Node { return LessThan(x, Scalar(x.Graph(), x.DType(), limit)) }

// filled returns a constant with the shape of x.
func filled(x *Node, v float64) *Node {
	return BroadcastToShape(Scalar(x.Graph(), x.DType(), v), x.Shape())
}

// magnitude is |x| with the slope 1 at 0, which suits a branch that [below] selects.
func magnitude(x *Node) *Node { return Where(below(x, 0), Neg(x), x) }

// withSlope returns y with another slope with respect to x.
func withSlope(y, x *Node, slope func(x *Node) *Node) *Node {
	return derivatives.SetElementwise(y, derivatives.By{X: x, Back: func(v *Node) *Node { return Mul(v, slope(x)) }})
}

// quotient is x/y, with GoMLX's broadcasting. GoMLX's derivative divides by y², which leaves float32 for |y| outside of 1e±19.
func quotient(x, y *Node) *Node {
	dims := broadcast(x.Shape().Dimensions, y.Shape().Dimensions)
	one := ScalarOne(x.Graph(), x.DType()) // makes new nodes, since y may be computed from x
	x, y = Mul(BroadcastToDims(x, dims...), one), Mul(BroadcastToDims(y, dims...), one)
	var q *Node
	q = derivatives.SetElementwise(Div(x, y),
		derivatives.By{X: x, Back: func(v *Node) *Node { return quotient(v, y) }},
		derivatives.By{X: y, Back: func(v *Node) *Node { return Neg(Mul(quotient(v, y), q)) }})
	return q
}

// logarithm is Log with the second derivative of [quotient].
func logarithm(x *Node) *Node {
	return derivatives.SetElementwise(Log(x), derivatives.By{X: x, Back: func(v *Node) *Node { return quotient(v, x) }})
}

// sigmoid computes its value and its slope from exp(−|x|), so that they are accurate in both tails.
func sigmoid(x *Node) *Node {
	decay := Exp(Neg(magnitude(x)))
	larger := Reciprocal(OnePlus(decay))
	smaller := Mul(decay, larger)
	return withSlope(Where(below(x, 0), smaller, larger), x, func(*Node) *Node { return Mul(smaller, larger) })
}

// silu is x·sigmoid(x), with two derivatives in closed form. The Go backend has one kernel for this value and this slope.
func silu(x *Node) *Node {
	s := Logistic(x)
	y := Mul(x, s)
	curvature := func(*Node) *Node { return Mul(Mul(s, OneMinus(s)), AddScalar(Mul(x, horner(s, -2, 1)), 2)) }
	return withSlope(y, x, func(*Node) *Node { return withSlope(Add(s, Mul(y, OneMinus(s))), x, curvature) })
}

func sinh(x *Node) *Node { return withSlope(MulScalar(Sub(Expm1(x), Expm1(Neg(x))), 0.5), x, cosh) }

func cosh(x *Node) *Node { return withSlope(MulScalar(Add(Exp(x), Exp(Neg(x))), 0.5), x, sinh) }

// oneMinusSquare is 1 − x², accurate near ±1, with a slope that is accurate near 0.
func oneMinusSquare(x *Node) *Node {
	return withSlope(Mul(OneMinus(x), OnePlus(x)), x, func(x *Node) *Node { return MulScalar(x, -2) })
}

func asinSlope(x *Node) *Node { return Reciprocal(Sqrt(oneMinusSquare(x))) }

func asin(x *Node) *Node { return withSlope(atan(Mul(x, asinSlope(x))), x, asinSlope) }

func acos(x *Node) *Node {
	y := MulScalar(atan(Sqrt(Div(OneMinus(x), OnePlus(x)))), 2)
	return withSlope(y, x, func(x *Node) *Node { return Neg(asinSlope(x)) })
}

// asinh is log1p(a + a²/(1 + √(1 + a²))) for a = |x|. The fraction is reduced by a, so that large numbers do not overflow.
func asinh(x *Node) *Node {
	a := Abs(x)
	inverse := Reciprocal(a)
	y := Log1P(Add(a, Div(a, Add(inverse, Sqrt(OnePlus(Square(inverse)))))))
	return withSlope(Mul(Sign(x), y), x, func(x *Node) *Node { return Reciprocal(Sqrt(OnePlus(Square(x)))) })
}

func acosh(x *Node) *Node {
	root := Mul(Sqrt(MinusOne(x)), Sqrt(OnePlus(x)))
	return withSlope(Log1P(Add(MinusOne(x), root)), x, func(*Node) *Node { return Reciprocal(root) })
}

func atanh(x *Node) *Node {
	y := MulScalar(Sub(Log1P(x), Log1P(Neg(x))), 0.5)
	return withSlope(y, x, func(x *Node) *Node { return Reciprocal(oneMinusSquare(x)) })
}

// sqrt has the slope 0 at 0, like a norm, so that the distance of a point to itself does not make the slope of a sum of distances infinite.
func sqrt(x *Node) *Node {
	zero := Equal(x, ZerosLike(x))
	return Where(zero, ZerosLike(x), Sqrt(Where(zero, OnesLike(x), x)))
}

// roundToEven rounds halves to the even neighbour.
func roundToEven(x *Node) *Node {
	down := Floor(x)
	rest := Sub(x, down)
	odd := NotEqual(MulScalar(Floor(MulScalar(down, 0.5)), 2), down) // The Go backend has no Mod.
	half := Scalar(x.Graph(), x.DType(), 0.5)
	up := Or(GreaterThan(rest, half), And(Equal(rest, half), odd))
	return Add(down, Where(up, OnesLike(x), ZerosLike(x)))
}

// atan halves the angle twice, atan x = 2 atan(x/(1+√(1+x²))), and then uses the series, which every backend and package taylor can compute.
func atan(x *Node) *Node {
	away := GreaterThan(Abs(x), OnesLike(x)) // atan x = ±π/2 − atan 1/x
	y := Where(away, Div(OnesLike(x), Where(away, x, OnesLike(x))), x)
	for range 3 {
		y = Div(y, OnePlus(Sqrt(OnePlus(Square(y)))))
	}
	square, sum := Square(y), ZerosLike(y)
	for k := 10; k >= 0; k-- { // |y| < 0.1: the next term is below 1e−22
		sum = Add(Mul(sum, Neg(square)), Scalar(x.Graph(), x.DType(), 1/float64(2*k+1)))
	}
	y = MulScalar(Mul(y, sum), 8)
	y = Where(away, Sub(MulScalar(Sign(x), math.Pi/2), y), y)
	return withSlope(y, x, func(x *Node) *Node { return Div(OnesLike(x), OnePlus(Square(x))) })
}

// apply is a function of [functions].
func (b *builder) apply(name string, x value) value {
	f, ok := functions[name]
	if !ok {
		panic(fmt.Errorf("function %s", name))
	}
	k := x.kind
	if k == boolean {
		x, k = b.convert(x, integer), integer
	}
	if foldable(x) {
		return constant(x.known.each(k, f.now))
	}
	if k == integer && !slices.Contains([]string{"neg"}, name) { // the function is applied to labels, whose result stays whole
		return b.convert(b.made(f.node(b.on(b.convert(x, float)))), integer)
	}
	if stable := b.stableLogarithm(name, x); stable.ok() {
		return stable
	}
	out := b.made(f.node(b.on(x)))
	b.calls[out.node] = call{name, x}
	if name == "neg" && k == float {
		a := b.multipleOf(x)
		b.affines[out.node] = affine{base: a.base, scale: -a.scale}
	}
	return out
}
