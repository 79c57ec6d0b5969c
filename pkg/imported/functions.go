package imported

import (
	"fmt"
	"math"
	"slices"

	. "github.com/gomlx/gomlx/pkg/core/graph"
	"github.com/kelvin-ebm/kelvin/pkg/internal/derivatives"
)

// function is an elementwise function, implemented for the host and, with derivatives, for the device.
type function struct {
	now  func(v float64) float64
	node func(x *Node) *Node
}

// functions are the elementwise functions of one argument. Piecewise ones select a branch with Where, and keep the other branch finite,
// since the gradient multiplies it by 0.
var functions = map[string]function{
	"abs":   {math.Abs, func(x *Node) *Node { return Mul(x, StopGradient(Sign(x))) }}, // slope 0 at 0
	"neg":   {func(v float64) float64 { return -v }, Neg},
	"exp":   {math.Exp, Exp},
	"expm1": {math.Expm1, func(x *Node) *Node { return withSlope(Expm1(x), x, Exp) }},
	"log":   {math.Log, Log},
	"log1p": {math.Log1p, Log1P},
	"sin":   {math.Sin, Sin},
	"cos":   {math.Cos, Cos},
	"tan":   {math.Tan, func(x *Node) *Node { return Div(Sin(x), Cos(x)) }},
	"tanh":  {math.Tanh, Tanh},
	"sinh":  {math.Sinh, func(x *Node) *Node { return MulScalar(Sub(Exp(x), Exp(Neg(x))), 0.5) }},
	"cosh":  {math.Cosh, func(x *Node) *Node { return MulScalar(Add(Exp(x), Exp(Neg(x))), 0.5) }},
	"atan":  {math.Atan, atan},
	"asin":  {math.Asin, func(x *Node) *Node { return atan(Div(x, Sqrt(OneMinus(Square(x))))) }},
	"acos":  {math.Acos, func(x *Node) *Node { return AddScalar(Neg(atan(Div(x, Sqrt(OneMinus(Square(x)))))), math.Pi/2) }},
	"asinh": {math.Asinh, func(x *Node) *Node {
		a := Mul(x, StopGradient(Sign(x)))
		y := Mul(StopGradient(Sign(x)), Log(Add(a, Sqrt(OnePlus(Square(a))))))
		return withSlope(y, x, func(x *Node) *Node { return Div(OnesLike(x), Sqrt(OnePlus(Square(x)))) }) // also at 0
	}},
	"acosh":   {math.Acosh, func(x *Node) *Node { return Log(Add(x, Sqrt(AddScalar(Square(x), -1)))) }},
	"atanh":   {math.Atanh, func(x *Node) *Node { return MulScalar(Sub(Log1P(x), Log1P(Neg(x))), 0.5) }},
	"erf":     {math.Erf, Erf},
	"lgamma":  {func(v float64) float64 { log, _ := math.Lgamma(v); return log }, logGamma},
	"digamma": {digammaNow, digamma},
	"sqrt":    {math.Sqrt, sqrt},
	"rsqrt":   {func(v float64) float64 { return 1 / math.Sqrt(v) }, func(x *Node) *Node { return Div(OnesLike(x), Sqrt(x)) }},
	"cbrt": {math.Cbrt, func(x *Node) *Node {
		return Mul(StopGradient(Sign(x)), Exp(MulScalar(Log(Mul(x, StopGradient(Sign(x)))), 1.0/3)))
	}},
	// Computed from tanh, which is faster on XLA than its logistic function and has derivatives on all backends.
	"sigmoid": {func(v float64) float64 { return 1 / (1 + math.Exp(-v)) }, func(x *Node) *Node { return AddScalar(MulScalar(Tanh(MulScalar(x, 0.5)), 0.5), 0.5) }},
	// x·sigmoid(x) with one multiplication less, see [builder.combine].
	"silu": {func(v float64) float64 { return v / (1 + math.Exp(-v)) }, func(x *Node) *Node {
		h := MulScalar(x, 0.5)
		return Add(h, Mul(h, Tanh(h)))
	}},
	"softplus": {func(v float64) float64 { return max(v, 0) + math.Log1p(math.Exp(-math.Abs(v))) }, softplus},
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

func above(x *Node) *Node { return GreaterThan(x, ZerosLike(x)) }

// withSlope returns y with another slope with respect to x.
func withSlope(y, x *Node, slope func(x *Node) *Node) *Node {
	return derivatives.Set(y, derivatives.By{X: x, Back: func(v *Node) *Node { return Mul(v, slope(x)) }})
}

// sqrt has the slope 0 at 0, like a norm, so that the distance of a point to itself does not make the slope of a sum of distances infinite.
func sqrt(x *Node) *Node {
	zero := Equal(x, ZerosLike(x))
	return Where(zero, ZerosLike(x), Sqrt(Where(zero, OnesLike(x), x)))
}

// softplus is log(1 + exp(x)) without overflow. One test selects both branches, so that the derivatives agree at 0.
func softplus(x *Node) *Node {
	up := above(x)
	return Add(Where(up, x, ZerosLike(x)), Log1P(Exp(Where(up, Neg(x), x))))
}

// roundToEven rounds halves to the even neighbour.
func roundToEven(x *Node) *Node {
	down := Floor(x)
	rest := Sub(x, down)
	odd := NotEqual(Mod(down, Scalar(x.Graph(), x.DType(), 2.0)), ZerosLike(x))
	half := Scalar(x.Graph(), x.DType(), 0.5)
	up := Or(GreaterThan(rest, half), And(Equal(rest, half), odd))
	return Add(down, Where(up, OnesLike(x), ZerosLike(x)))
}

// atan halves the angle twice, atan x = 2 atan(x/(1+√(1+x²))), and then uses the series; GoMLX v0.26 has none.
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
	out := b.made(f.node(b.on(x)))
	if name == "sigmoid" {
		out.gate = x.node
	}
	return out
}

// The logarithm of the gamma function and its slope, for numbers above −8, by Stirling's series at numbers of 8 and more, where it is exact to
// 12 digits (NIST Digital Library of Mathematical Functions, 5.11.1 and 5.11.2), and Γ(x+1) = x Γ(x) below.

const gammaFrom = 8

// beyond8 is x, or x+8 where x is below 8, and x, x+1, …, x+7 there, else 1.
func beyond8(x *Node) (y *Node, steps []*Node) {
	low := LessThan(x, Scalar(x.Graph(), x.DType(), gammaFrom))
	for i := range gammaFrom {
		steps = append(steps, Where(low, AddScalar(x, float64(i)), OnesLike(x)))
	}
	return Where(low, AddScalar(x, gammaFrom), x), steps
}

func logGamma(x *Node) *Node {
	y, steps := beyond8(x)
	product := steps[0]
	for _, s := range steps[1:] {
		product = Mul(product, s)
	}
	series, inverse := ZerosLike(y), Div(OnesLike(y), y)
	for _, c := range []float64{-1.0 / 1680, 1.0 / 1260, -1.0 / 360, 1.0 / 12} {
		series = AddScalar(Mul(series, Square(inverse)), c)
	}
	log := Mul(AddScalar(y, -0.5), Log(y))
	log = Add(Sub(log, y), AddScalar(Mul(series, inverse), math.Log(2*math.Pi)/2))
	return Sub(log, Log(Mul(product, StopGradient(Sign(product)))))
}

func digamma(x *Node) *Node {
	y, steps := beyond8(x)
	square, series := Div(OnesLike(y), Square(y)), ZerosLike(y)
	for _, c := range []float64{-1.0 / 132, 1.0 / 240, -1.0 / 252, 1.0 / 120, -1.0 / 12} {
		series = Mul(AddScalar(series, c), square)
	}
	out := Add(Sub(Log(y), Div(Scalar(y.Graph(), y.DType(), 0.5), y)), series)
	low := LessThan(x, Scalar(x.Graph(), x.DType(), gammaFrom))
	for _, s := range steps {
		out = Sub(out, Where(low, Div(OnesLike(s), s), ZerosLike(s)))
	}
	return out
}

func digammaNow(v float64) float64 {
	sum := 0.0
	for ; v < gammaFrom; v++ {
		sum -= 1 / v
	}
	w := 1 / (v * v)
	return sum + math.Log(v) - 0.5/v - w*(1.0/12-w*(1.0/120-w*(1.0/252-w*(1.0/240-w/132))))
}
