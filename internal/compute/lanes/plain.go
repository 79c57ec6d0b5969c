package lanes

import (
	"math"
	"unsafe"
)

// The kernels in plain Go, lane by lane as in source/kernels.c. float32(x*y) stops Go's compiler from fusing, which it may do on some processors.

// fma is x·y + z, rounded once. In float64 the product is exact; its sum with z is rounded to odd there, so that the second rounding is right.
func fma(x, y, z float32) float32 {
	p, c := float64(x)*float64(y), float64(z)
	s := p + c
	if math.IsInf(s, 0) || s != s {
		return float32(s)
	}
	back := s - p
	rest := (p - (s - back)) + (c - back)
	if bits := math.Float64bits(s); rest != 0 && bits&1 == 0 {
		if (rest > 0) == (s > 0) {
			bits++
		} else {
			bits--
		}
		s = math.Float64frombits(bits)
	}
	return float32(s)
}

func bitsOf(x float32) int32  { return int32(math.Float32bits(x)) }
func floatOf(b int32) float32 { return math.Float32frombits(uint32(b)) }

func truth(t bool) float32 {
	if t {
		return floatOf(-1)
	}
	return 0
}

func pick(t bool, a, b float32) float32 {
	if t {
		return a
	}
	return b
}

func absolute(x float32) float32       { return floatOf(bitsOf(x) & 0x7fffffff) }
func signedAs(x, sign float32) float32 { return floatOf(bitsOf(x) | bitsOf(sign)&math.MinInt32) }
func larger(a, b float32) float32      { return pick(a > b || a != a, a, b) }
func smaller(a, b float32) float32     { return pick(a < b || a != a, a, b) }
func atLeast(x, lower float32) float32 { return pick(lower > x, lower, x) }
func atMost(x, upper float32) float32  { return pick(upper < x, upper, x) }
func root(x float32) float32           { return float32(math.Sqrt(float64(x))) }

// polynomial is c[0]xⁿ + … + c[n].
func polynomial(x float32, c ...float32) float32 {
	y := c[0]
	for _, c := range c[1:] {
		y = fma(y, x, c)
	}
	return y
}

func fraction(x float32) (q float32, n int32) {
	const magic = 0x1.8p23
	t := fma(x, 0x1.715476p+0, magic)
	k := t - magic
	r := fma(k, -0x1.7f7d1cp-20, fma(k, -0x1.62e400p-1, x))
	p := polynomial(r, 0x1.a29cf6p-13, 0x1.6d438cp-10, 0x1.110fdcp-7, 0x1.5554f0p-5, 0x1.555556p-3, 0x1.000000p-1)
	return fma(float32(r*r), p, r), bitsOf(t) - bitsOf(magic)
}

func power(n int32) float32 { return floatOf((n + 127) << 23) }

func exp(x float32) float32 {
	q, n := fraction(atMost(atLeast(x, -104), 89))
	half := n >> 1
	return float32(float32((1+q)*power(half)) * power(n-half))
}

func expNormal(x float32) float32 {
	q, n := fraction(atMost(atLeast(x, -87), 88))
	return floatOf(bitsOf(1+q) + n<<23)
}

func expm1(x float32) float32 {
	q, n := fraction(atMost(atLeast(x, -30), 80))
	s := power(n)
	return pick(x > 80, exp(x), fma(s, q, s-1))
}

func tanh(x float32) float32 {
	q, n := fraction(atLeast(float32(absolute(x)*-2), -30))
	s := power(n)
	t := fma(s, q, s-1)
	return signedAs(absolute(t)/(2+t), x)
}

func log(x float32) float32 {
	tiny := x < 0x1p-126
	scaled := pick(tiny, float32(x*0x1p24), x)
	b := bitsOf(scaled) - 0x3f3504f3
	e, f := float32(b>>23)-pick(tiny, 24, 0), floatOf(b&0x7fffff+0x3f3504f3)-1
	p := polynomial(f, 0x1.1b43aap-4, -0x1.e2e49ap-4, 0x1.e64d6cp-4, -0x1.fb43dcp-4, 0x1.233306p-3, -0x1.5562e0p-3, 0x1.99a542p-3, -0x1.ffffeep-3, 0x1.555546p-2)
	z := float32(f * f)
	y := fma(e, 0x1.62e400p-1, f+fma(float32(z*f), p, fma(z, -0.5, float32(e*0x1.7f7d1cp-20))))
	switch {
	case x < 0 || x != x:
		return floatOf(0x7fc00000)
	case x == 0:
		return floatOf(-0x800000)
	case math.IsInf(float64(x), 1):
		return x
	}
	return y
}

func log1p(x float32) float32 {
	u := 1 + x
	y, rest := log(u), (x-(u-1))/u
	return pick(rest == rest, y+rest, y)
}

// turn is sin and cos.
func turn(x float32) (sine, cosine float32) {
	d := float64(x)
	n := math.RoundToEven(float64(d * 0x1.45f306dc9c883p-1))
	r := atMost(atLeast(float32(math.FMA(-n, 0x1.1a62633145c07p-54, math.FMA(-n, 0x1.921fb54442d18p+0, d))), -1), 1)
	z := float32(r * r)
	quarter := bitsOf(float32(n-4*math.Floor(n*0.25))+0x1.8p23) & 3
	s := fma(float32(polynomial(z, -0x1.9956b0p-13, 0x1.11077ep-7, -0x1.555546p-3)*z), r, r)
	c := fma(polynomial(z, 0x1.99eacep-16, -0x1.6c0c2ep-10, 0x1.55554ap-5), float32(z*z), fma(z, -0.5, 1))
	if quarter&1 != 0 {
		s, c = c, s
	}
	return floatOf(bitsOf(s) ^ quarter&2<<30), floatOf(bitsOf(c) ^ (quarter+1)&2<<30)
}

func erf(x float32) float32 {
	a, z := absolute(x), float32(x*x)
	if a < 1 {
		return fma(x, polynomial(z, -0x1.1fd45cp-17, 0x1.c77348p-14, -0x1.b99eb6p-11, 0x1.55dcc6p-8, -0x1.b821e6p-6, 0x1.ce2ea0p-4, -0x1.812744p-2, 0x1.06eba8p-3), x)
	}
	b := atMost(a, 4)
	p := polynomial(b, 0x1.e8f546p-19, -0x1.ef126ep-16, -0x1.173998p-13, 0x1.9efda6p-9, -0x1.79e69ap-6, 0x1.b0b708p-4, 0x1.455644p-1, 0x1.20ebb4p+0)
	return signedAs(1-expNormal(float32(-b*p)), x)
}

func sign(x float32) float32 { return pick(x == 0 || x != x, x, signedAs(1, x)) }

func silu(x float32) (y, slope float32) { return siluWithin(x, 40) }

func siluTail(x float32) (y, slope float32) { return siluWithin(x, 80) }

func siluWithin(x, limit float32) (y, slope float32) {
	const magic, by = 0x1.8p23, -0x1.715476p+0
	within := atLeast(atMost(x, limit), -limit)
	n := fma(within, by, magic)
	r := fma(within, by, magic-n)
	z := float32(r * r)
	p, q := fma(0x1.155808p+4, z, 0x1.68dff8p+8), z+0x1.f44760p+6
	above := fma(-r, q, p)
	s := pick(x < -limit, 0, above/(above+floatOf(bitsOf(fma(r, q, p))+bitsOf(n)<<23)))
	y = float32(x * s)
	return y, fma(y, 1-s, s)
}

func tanhSlope(x float32) (y, slope float32) {
	y = tanh(x)
	return y, fma(-y, y, 1)
}

func softplus(x float32) (y, slope float32) {
	t := expNormal(-absolute(x))
	if x > 40 || x < -87 {
		t = 0
	}
	s := 1 / (1 + t)
	return larger(x, 0) + log1p(t), pick(x > 0, s, float32(t*s))
}

func gelu(x float32) (y, slope float32) {
	z := float32(x * x)
	u := tanh(float32(float32(0x1.988454p-1*x) * fma(0x1.6e4e26p-5, z, 1)))
	h := float32(0.5 * x)
	return float32(h * (1 + u)), fma(float32(float32(h*0x1.988454p-1)*fma(0x1.12ba9cp-3, z, 1)), fma(-u, u, 1), float32(0.5*(1+u)))
}

var unary = map[Kernel]func(x float32) float32{
	Copy: func(x float32) float32 { return x }, Neg: func(x float32) float32 { return -x }, Abs: absolute, Sqrt: root,
	Rsqrt: func(x float32) float32 { return 1 / root(x) }, Exp: exp, Expm1: expm1, Log: log, Log1p: log1p,
	Sin: func(x float32) float32 { s, _ := turn(x); return s }, Cos: func(x float32) float32 { _, c := turn(x); return c }, Tanh: tanh, Erf: erf,
	Logistic: func(x float32) float32 { return 1 / (1 + exp(-x)) }, Sign: sign,
	Floor: func(x float32) float32 { return float32(math.Floor(float64(x))) }, Ceil: func(x float32) float32 { return float32(math.Ceil(float64(x))) },
	Round: func(x float32) float32 { return float32(math.RoundToEven(float64(x))) }, Finite: func(x float32) float32 { return truth(x-x == 0) },
	Not: func(x float32) float32 { return floatOf(^bitsOf(x)) }, Number: func(x float32) float32 { return floatOf(bitsOf(x) & 0x3f800000) },
	Truth: func(x float32) float32 { return truth(x != 0) },
}

var several = map[Kernel]func(a, b, c float32) float32{
	Add: func(a, b, _ float32) float32 { return a + b }, Sub: func(a, b, _ float32) float32 { return a - b },
	Mul: func(a, b, _ float32) float32 { return a * b }, Div: func(a, b, _ float32) float32 { return a / b },
	Max: func(a, b, _ float32) float32 { return larger(a, b) }, Min: func(a, b, _ float32) float32 { return smaller(a, b) },
	Equal: func(a, b, _ float32) float32 { return truth(a == b) }, Unequal: func(a, b, _ float32) float32 { return truth(a != b) },
	Greater: func(a, b, _ float32) float32 { return truth(a > b) }, GreaterEqual: func(a, b, _ float32) float32 { return truth(a >= b) },
	And: func(a, b, _ float32) float32 { return floatOf(bitsOf(a) & bitsOf(b)) }, Or: func(a, b, _ float32) float32 { return floatOf(bitsOf(a) | bitsOf(b)) },
	Xor:    func(a, b, _ float32) float32 { return floatOf(bitsOf(a) ^ bitsOf(b)) },
	Where:  func(a, b, c float32) float32 { return floatOf(bitsOf(a)&bitsOf(b) | ^bitsOf(a)&bitsOf(c)) },
	MulAdd: fma, MulSub: func(a, b, c float32) float32 { return fma(-a, b, c) },
}

var activations = map[Kernel]func(x float32) (y, slope float32){Silu: silu, SiluTail: siluTail, TanhSlope: tanhSlope, SinCos: turn, Softplus: softplus, Gelu: gelu}

var reductions = map[Kernel]func(y, x float32) float32{
	Sum: func(y, x float32) float32 { return y + x }, Multiply: func(y, x float32) float32 { return y * x }, Most: larger, Least: smaller,
}

// numbers are n float32 from a place on.
func numbers(p unsafe.Pointer, n int64) []float32 { return unsafe.Slice((*float32)(p), n) }

func runPlain(ops *Op, n, block int) {
	for _, o := range unsafe.Slice(ops, n) {
		o.plain(Kernel(o.code), int64(block))
	}
}

func (o *Op) plain(k Kernel, block int64) {
	rows := o.M * Lanes
	if f := unary[k]; f != nil {
		a, y := numbers(o.A, o.N*rows), numbers(o.Out, o.N*rows)
		for i, x := range a {
			y[i] = f(x)
		}
		return
	}
	if f := activations[k]; f != nil {
		a, y, slopes := numbers(o.A, o.N*rows), numbers(o.Out, o.N*rows), numbers(o.C, o.N*rows)
		for i, x := range a {
			y[i], slopes[i] = f(x)
		}
		return
	}
	if f := several[k]; f != nil {
		o.several(f)
		return
	}
	if f := reductions[k]; f != nil {
		inner := o.Y * rows
		a, out := numbers(o.A, o.N*o.X*inner), numbers(o.Out, o.N*inner)
		for i := range o.N {
			for j := range inner {
				y := a[i*o.X*inner+j]
				for k := int64(1); k < o.X; k++ {
					y = f(y, a[(i*o.X+k)*inner+j])
				}
				out[i*inner+j] = y
			}
		}
		return
	}
	switch k {
	case Product:
		o.product(rows)
	case Formula:
		o.formula(block)
	case Pack:
		o.pack()
	case Turn:
		a, y := numbers(o.A, o.N*rows), numbers(o.Out, (o.N+o.Y-1)/o.Y*rows*o.Y)
		for f := range o.N {
			for r := range rows {
				y[(f/o.Y*rows+r)*o.Y+f%o.Y] = a[f*rows+r]
			}
		}
	case Load, Store:
		o.transfer(k, rows, block)
	case Spread:
		a, y := numbers(o.A, o.N), numbers(o.Out, o.N*Lanes)
		for i := range y {
			y[i] = a[i/Lanes]
		}
	case Move:
		y, at := numbers(o.Out, o.N*rows), unsafe.Slice((*int32)(o.C), o.N)
		for i, from := range at {
			to := y[int64(i)*rows:][:rows]
			if from >= 0 {
				copy(to, numbers(unsafe.Add(o.A, int64(from)*rows*4), rows))
				continue
			}
			for r := range to {
				to[r] = numbers(o.B, Lanes)[r%Lanes]
			}
		}
	case Total:
		a, y := numbers(o.A, o.N*rows), numbers(o.Out, o.N*Lanes)
		if block == o.Z {
			clear(y)
		}
		for f := range o.N {
			for r := range min(rows, o.X-block*rows) {
				y[f*Lanes+r%Lanes] += a[f*rows+r]
			}
		}
	case Gather:
		a, y := numbers(o.A, o.N*Lanes), numbers(o.Out, o.N)
		for i := range y {
			var s [8]float32
			for k := range s {
				s[k] = a[i*Lanes+k] + a[i*Lanes+k+8]
			}
			y[i] = ((s[0] + s[4]) + (s[2] + s[6])) + ((s[1] + s[5]) + (s[3] + s[7]))
		}
	case Across:
		o.across(rows, block)
	case Pairs:
		o.pairs()
	case Convolve:
		o.convolve(rows)
	case ConvolveAcross:
		o.convolveAcross(rows, block)
	case Uniforms:
		o.uniforms()
	case Sweep:
		o.sweep()
	case Tabulate:
		o.tabulate()
	case LookUp:
		o.lookUp()
	case Categorical:
		o.categorical()
	case PairGradient:
		o.pairGradient()
	case Descend:
		o.descend()
	}
}

func (o *Op) several(f func(a, b, c float32) float32) {
	y := numbers(o.Out, o.N*o.M*Lanes)
	for i := range o.N {
		for v := range o.M {
			at := func(p unsafe.Pointer, feature, vector int32) []float32 {
				if p == nil {
					p = o.A
				}
				if o.X != 0 {
					return numbers(unsafe.Add(p, (i*o.M+v)*Lanes*4), Lanes)
				}
				return numbers(unsafe.Add(p, i*int64(feature)+v*int64(vector)), Lanes)
			}
			a, b, c := at(o.A, o.FA, o.VA), at(o.B, o.FB, o.VB), at(o.C, o.FC, o.VC)
			for l := range a {
				y[(i*o.M+v)*Lanes+int64(l)] = f(a[l], b[l], c[l])
			}
		}
	}
}

func (o *Op) product(rows int64) {
	bias, outputs, byOutput, byInput := numbers(o.C, o.Z), o.N*Panel, int64(1), int64(Panel)
	if o.VA == 1 {
		outputs, byOutput, byInput = o.Z, o.X, 1
	}
	w := numbers(o.B, outputs*o.X)
	at := func(p unsafe.Pointer, feature, vector int32, f, r int64) float32 {
		return *(*float32)(unsafe.Add(p, f*int64(feature)+r/Lanes*int64(vector)+r%Lanes*4))
	}
	for t := range o.Y {
		y := numbers(unsafe.Add(o.Out, t*o.Z*rows*4), o.Z*rows)
		for i := range o.Z {
			for r := range rows {
				s := bias[i]
				for k := range o.X {
					feature := t*o.X + k
					if o.VA == Gathered {
						feature = int64(*(*int32)(unsafe.Add(o.D, 4*feature)))
					}
					s = fma(w[i/Panel*o.X*Panel+i%Panel*byOutput+k*byInput], *(*float32)(unsafe.Add(o.A, (feature*rows+r)*4)), s)
				}
				if o.D != nil && o.VA != Gathered {
					s = fma(s, at(o.D, o.FB, o.VB, t*o.Z+i, r), at(o.E, o.FC, o.VC, t*o.Z+i, r))
				}
				y[i*rows+r] = s
			}
		}
	}
}

func (o *Op) pack() {
	panels := (o.N + Panel - 1) / Panel
	w, y := numbers(o.A, (o.N-1)*o.Y+(o.X-1)*o.Z+1), numbers(o.Out, panels*o.X*Panel)
	for at := range y {
		i, k := int64(at)/(o.X*Panel)*Panel+int64(at)%Panel, int64(at)/Panel%o.X
		if y[at] = 0; i < o.N {
			y[at] = w[i*o.Y+k*o.Z]
		}
	}
}

func (o *Op) transfer(k Kernel, rows, block int64) {
	first := block * rows
	here := min(rows, o.X-first)
	inside, outside := o.A, o.Out
	if k == Load {
		inside, outside = o.Out, o.A
	}
	in, out := numbers(inside, o.Y*o.N*rows), numbers(outside, o.Y*o.X*o.N)
	for p := range o.Y {
		for f := range o.N {
			for r := range rows {
				at, place := (p*o.N+f)*rows+r, (p*o.X+first+min(r, here-1))*o.N+f
				switch {
				case k == Load:
					in[at] = out[place]
				case r < here:
					out[place] = in[at]
				}
			}
		}
	}
}

func (o *Op) across(rows, block int64) {
	width := o.Y * Lanes
	a, b, y := numbers(o.A, o.N*rows), numbers(o.B, rows*width), numbers(o.Out, o.N*width)
	for i := range o.N {
		for j := range width {
			var s float32
			if block != o.Z {
				s = y[i*width+j]
			}
			for r := range min(rows, o.X-block*rows) {
				s = fma(a[i*rows+r], b[(j/Lanes*rows+r)*Lanes+j%Lanes], s)
			}
			if o.D != nil && block == int64(o.FA) {
				numbers(o.D, o.N*width)[i*width+j] += s
			} else {
				y[i*width+j] = s
			}
		}
	}
}

// neighbours calls found with each pixel of the op's rows for which the one at a tap lies in the image, and with that one, both by their numbers.
func (o *Op) neighbours(tap int64, found func(pixel, other int64)) {
	height, width := int64(o.FA), int64(o.VA)
	for row := int64(o.FB); row < int64(o.FB+o.VB); row++ {
		for at := range width {
			if i, j := row+tap/3-1, at+tap%3-1; i >= 0 && i < height && j >= 0 && j < width {
				found(row*width+at, i*width+j)
			}
		}
	}
}

func (o *Op) convolve(rows int64) {
	pixels, outputs := int64(o.FA)*int64(o.VA), o.N*Panel
	a, w, bias := numbers(o.A, pixels*o.X*rows), numbers(o.B, outputs*9*o.X), numbers(o.C, outputs)
	first, end := int64(o.FB)*int64(o.VA), int64(o.FB+o.VB)*int64(o.VA)
	y := numbers(o.Out, end*o.Z*rows)
	for i := first * o.Z * rows; i < int64(len(y)); i++ {
		y[i] = bias[i/rows%o.Z]
	}
	for tap := range int64(9) {
		o.neighbours(tap, func(pixel, other int64) {
			for i := range o.Z {
				for r := range rows {
					to := &y[(pixel*o.Z+i)*rows+r]
					for k := range o.X {
						*to = fma(w[((i/Panel*9+tap)*o.X+k)*Panel+i%Panel], a[(other*o.X+k)*rows+r], *to)
					}
				}
			}
		})
	}
}

func (o *Op) convolveAcross(rows, block int64) {
	width, pixels := o.Y*Lanes, int64(o.FA)*int64(o.VA)
	a, b := numbers(o.A, ((pixels-1)*o.Z+o.N)*rows), numbers(o.B, pixels*rows*width)
	first, taps := int64(o.FC), int64(1)
	if first >= 9 {
		first, taps = (first-9)*3, 3
	}
	for tap := range taps {
		y := numbers(unsafe.Add(o.Out, tap*o.Z*width*4), o.N*width)
		o.neighbours(first+tap, func(pixel, other int64) {
			for r := range min(rows, o.X-block*rows) {
				for i := range o.N {
					for j := range width {
						y[i*width+j] = fma(a[(other*o.Z+i)*rows+r], b[(pixel*rows+r)*width+j], y[i*width+j])
					}
				}
			}
		})
	}
}

func (o *Op) pairs() {
	y := numbers(o.Out, o.N*o.Z*o.M*Lanes)
	for i := range o.N {
		for j := range o.Z {
			for r := range o.M * Lanes {
				var s float32
				for k := range o.X {
					a := *(*float32)(unsafe.Add(o.A, i*int64(o.FA)+k*int64(o.VA)+r*4))
					b := *(*float32)(unsafe.Add(o.B, j*int64(o.FB)+k*int64(o.VB)+r*4))
					s = fma(a, b, s)
				}
				y[(i*o.Z+j)*o.M*Lanes+r] = s
			}
		}
	}
}
