package lanes

import (
	"math"
	"math/rand/v2"
	"slices"
	"testing"
	"unsafe"
)

// aligned is a piece of memory that begins at a multiple of 64 bytes, filled with numbers of all kinds.
func aligned(r *rand.Rand, n int) []float32 {
	v := make([]float32, n+2*Lanes)
	v = v[-uintptr(unsafe.Pointer(&v[0]))%64/4:][:n]
	for i := range v {
		v[i] = float32(r.NormFloat64() * math.Exp(3*r.NormFloat64()))
	}
	return v
}

func pointer[T any](v []T) unsafe.Pointer { return unsafe.Pointer(unsafe.SliceData(v)) }

// special are the places where functions go wrong.
var special = []float32{0, float32(math.Copysign(0, -1)), 1, -1, 0.5, -0.5, 0x1p-149, -0x1p-149, 0x1p-126, 0x1p-24, 1e-4, 88, 88.7, 88.8, 89, -87, -87.4, -103, -104, -200, 3e38, -3e38,
	math.Pi, 1e4, -1e6, 1e9, 1e20, float32(math.Inf(1)), float32(math.Inf(-1)), float32(math.NaN()), 0.9999999, 1.0000001, 4, 4.1, 9.3, 30}

func same(a, b float32) bool {
	return math.Float32bits(a) == math.Float32bits(b) || a != a && b != b
}

// compare runs an operation by every set of this processor, and expects the bits of plain Go in all that it writes.
func compare(t *testing.T, k Kernel, o Op, block int, written ...[]float32) {
	t.Helper()
	var before, want [][]float32
	for _, w := range written {
		before = append(before, slices.Clone(w))
	}
	sets := All()
	slices.Reverse(sets) // plain Go first
	for _, s := range sets {
		for i, w := range written {
			copy(w, before[i])
		}
		s.Run([]Op{s.Op(k, o)}, block)
		for i, w := range written {
			if s.Name == "plain" {
				want = append(want, slices.Clone(w))
				continue
			}
			for j := range w {
				if !same(w[j], want[i][j]) {
					t.Fatalf("%s on %s, %+v: number %d of output %d is %x, want %x as in plain Go", k, s.Name, o, j, i, math.Float32bits(w[j]), math.Float32bits(want[i][j]))
				}
			}
		}
	}
}

func TestKernelsOfOneOperandGiveTheBitsOfPlainGo(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	a := aligned(r, 128*Lanes)
	copy(a, special)
	for k := range kernels {
		for _, size := range [][2]int64{{1, 1}, {2, 1}, {1, 3}, {5, 1}, {64, 2}} { // also fewer vectors than a loop has stages
			y, slopes := aligned(r, len(a)), aligned(r, len(a))
			o := Op{Out: pointer(y), A: pointer(a), C: pointer(slopes), N: size[0], M: size[1]}
			switch {
			case unary[k] != nil:
				compare(t, k, o, 0, y)
			case activations[k] != nil:
				compare(t, k, o, 0, y, slopes)
			}
		}
	}
}

// A vector without any special number has a shorter logarithm, and one such number in any lane must prevent that.
func TestLogarithmsBesideASpecialNumber(t *testing.T) {
	r := rand.New(rand.NewPCG(17, 18))
	a, y := aligned(r, len(special)*Lanes*Lanes), aligned(r, len(special)*Lanes*Lanes)
	for i, x := range a {
		a[i] = absolute(x)
	}
	for v := range len(special) * Lanes {
		a[v*Lanes+v%Lanes] = special[v/Lanes]
	}
	compare(t, Log, Op{Out: pointer(y), A: pointer(a), N: int64(len(a) / Lanes), M: 1}, 0, y)
}

func TestFormulasGiveTheBitsOfPlainGo(t *testing.T) {
	r := rand.New(rand.NewPCG(19, 20))
	const strips, n = 3, 3 * Strip * Lanes
	a, b, c, y, z := aligned(r, n), aligned(r, n), aligned(r, n), aligned(r, n), aligned(r, n)
	copy(a, special)
	copy(b[3:], special)
	whole := func(v []float32) Operand { return Operand{pointer(v), 256, 64, 128} }
	for does := range arithmetic {
		for _, strides := range []Operand{{nil, 256, 64, 128}, {}, {nil, 0, 64, 0}, {nil, 128, 0, 64}} {
			first, second := strides, strides
			first.At, second.At = pointer(b), pointer(c)
			steps := []Step{{Does: Arithmetic(does), Out: whole(y), A: whole(a), B: first, C: second}, {Does: Plus, B: whole(c)},
				{Does: Arithmetic(does), Out: whole(z), B: whole(y), C: first}}
			compare(t, Formula, Op{C: pointer(steps), N: strips, X: int64(len(steps))}, 0, y, z)
			steps[0].A.At, steps[2].Out.At = pointer(a[3:]), pointer(z[1:])
			compare(t, Formula, Op{C: pointer(steps), N: 1, X: int64(len(steps)), Y: 1}, 1, y, z)
		}
	}
}

func TestKernelsOfSeveralOperandsGiveTheBitsOfPlainGo(t *testing.T) {
	r := rand.New(rand.NewPCG(3, 4))
	const n, m = 7, 3
	a, b, c, y := aligned(r, n*m*Lanes), aligned(r, n*m*Lanes), aligned(r, n*m*Lanes), aligned(r, n*m*Lanes)
	copy(a, special)
	copy(b[3:], special)
	for k := range several {
		o := Op{Out: pointer(y), A: pointer(a), B: pointer(b), C: pointer(c), N: n, M: m, X: 1}
		compare(t, k, o, 0, y)
		o.X = 0
		for _, strides := range [][2]int32{{m * 64, 64}, {0, 64}, {64, 0}, {0, 0}} {
			o.FA, o.VA, o.FB, o.VB, o.FC, o.VC = m*64, 64, strides[0], strides[1], strides[0], strides[1]
			compare(t, k, o, 0, y)
			o.FA, o.VA, o.FB, o.VB = o.FB, o.VB, o.FA, o.VA
			compare(t, k, o, 0, y)
		}
	}
}

func TestProductsGiveTheBitsOfPlainGo(t *testing.T) {
	r := rand.New(rand.NewPCG(5, 6))
	for _, tc := range []struct{ outputs, inputs, vectors, times int }{{1, 1, 1, 1}, {6, 2, 2, 1}, {2, 5, 3, 1}, {8, 3, 5, 2}, {13, 7, 1, 3}, {64, 9, 2, 1}, {31, 64, 3, 2}, {16, 5, 7, 2}, {25, 3, 6, 1}, {2, 4, 7, 1}, {20, 196, 1, 1}} {
		panels := (tc.outputs + Panel - 1) / Panel
		w, packed, bias := aligned(r, tc.outputs*tc.inputs), aligned(r, panels*Panel*tc.inputs), aligned(r, panels*Panel)
		for _, strides := range [][2]int{{tc.inputs, 1}, {1, tc.outputs}} {
			compare(t, Pack, Op{Out: pointer(packed), A: pointer(w), N: int64(tc.outputs), X: int64(tc.inputs), Y: int64(strides[0]), Z: int64(strides[1])}, 0, packed)
			in, out := aligned(r, tc.times*tc.inputs*tc.vectors*Lanes), aligned(r, (tc.times*tc.outputs+Panel)*tc.vectors*Lanes)
			o := Op{Out: pointer(out), A: pointer(in), B: pointer(packed), C: pointer(bias), N: int64(panels), M: int64(tc.vectors), X: int64(tc.inputs), Y: int64(tc.times), Z: int64(tc.outputs)}
			compare(t, Product, o, 0, out[:tc.times*tc.outputs*tc.vectors*Lanes]) // what is after them may be anything
			if at := tc.outputs*tc.vectors*Lanes - 1; tc.times == 1 {             // and of a plain sum
				want := bias[tc.outputs-1]
				for k := range tc.inputs {
					want = fma(w[(tc.outputs-1)*strides[0]+k*strides[1]], in[(k*tc.vectors+tc.vectors-1)*Lanes+Lanes-1], want)
				}
				if !same(out[at], want) {
					t.Errorf("%+v: got %g, want %g", tc, out[at], want)
				}
			}
			results := out[:tc.times*tc.outputs*tc.vectors*Lanes]
			if strides[1] == 1 && tc.outputs%2 == 0 {
				want, unpacked := slices.Clone(results), o
				unpacked.B, unpacked.VA = pointer(w), 1
				if compare(t, Product, unpacked, 0, results); !slices.EqualFunc(results, want, same) {
					t.Errorf("%+v: results differ between packed and unpacked weights", tc)
				}
			}
			gathered, features := o, make([]int32, tc.times*tc.inputs)
			for i := range features {
				features[i] = r.Int32N(int32(len(features)))
			}
			gathered.D, gathered.VA = pointer(features), Gathered
			compare(t, Product, gathered, 0, results)
			o.D, o.E = pointer(aligned(r, len(out))), pointer(aligned(r, len(out)))
			whole := [2]int32{int32(tc.vectors) * 64, 64}
			for _, by := range [][2]int32{{0, 0}, {0, 64}, {64, 0}, whole} {
				o.FB, o.VB, o.FC, o.VC = by[0], by[1], whole[0], whole[1]
				compare(t, Product, o, 0, results)
				o.FB, o.VB, o.FC, o.VC = o.FC, o.VC, o.FB, o.VB
				compare(t, Product, o, 0, results)
			}
			for used := 1; used < tc.vectors; used++ { // of the last of three blocks
				o.FA = int32(2*tc.vectors + used)
				var features [][]float32
				for f := range tc.times * tc.outputs {
					features = append(features, out[f*tc.vectors*Lanes:][:used*Lanes])
				}
				clear(out)
				compare(t, Product, o, 2, features...)
			}
		}
	}
}

func TestConvolutionsGiveTheBitsOfPlainGo(t *testing.T) {
	r := rand.New(rand.NewPCG(13, 14))
	for _, tc := range []struct{ height, width, in, out, vectors, rows int }{{1, 1, 1, 1, 1, 16}, {2, 3, 1, 7, 1, 20}, {5, 4, 8, 12, 2, 40}, {4, 1, 3, 2, 1, 3}, {1, 6, 13, 17, 1, 32}, {3, 11, 4, 51, 1, 16}, {2, 7, 2, 9, 2, 32}} {
		pixels, lanes := tc.height*tc.width, tc.vectors*Lanes
		panels, width := (tc.out+Panel-1)/Panel, (tc.out+Lanes-1)/Lanes
		image, packed, bias := aligned(r, (pixels*tc.in+Panel)*lanes), aligned(r, panels*Panel*9*tc.in), aligned(r, panels*Panel)
		out, other, sums := aligned(r, (pixels*tc.out+Panel)*lanes), aligned(r, pixels*lanes*width*Lanes), aligned(r, 3*tc.in*width*Lanes)
		for first := range tc.height {
			o := Op{M: int64(tc.vectors), FA: int32(tc.height), VA: int32(tc.width), FB: int32(first), VB: int32(min(2, tc.height-first)), A: pointer(image)}
			c := o
			c.Out, c.B, c.C, c.N, c.X, c.Z = pointer(out), pointer(packed), pointer(bias), int64(panels), int64(tc.in), int64(tc.out)
			compare(t, Convolve, c, 0, out[first*tc.width*tc.out*lanes:(first+int(o.VB))*tc.width*tc.out*lanes])
			for tap := range int32(12) { // the last three are rows of taps
				for block := range (tc.rows + lanes - 1) / lanes {
					o.Out, o.B, o.N, o.X, o.Y, o.Z, o.FC = pointer(sums), pointer(other), int64(min(Panel, tc.in)), int64(tc.rows), int64(width), int64(tc.in), tap
					compare(t, ConvolveAcross, o, block, sums)
				}
			}
		}
	}
}

func TestKernelsThatMoveRowsGiveTheBitsOfPlainGo(t *testing.T) {
	r := rand.New(rand.NewPCG(7, 8))
	for _, tc := range []struct{ features, vectors, rows, lead int }{{1, 1, 5, 1}, {2, 2, 70, 1}, {9, 1, 33, 2}, {24, 3, 100, 1}, {17, 2, 64, 3}, {110, 1, 30, 1}, {170, 2, 40, 1}} {
		size, rows := tc.features*tc.vectors*Lanes, tc.vectors*Lanes
		outside, inside := aligned(r, tc.lead*tc.rows*tc.features), aligned(r, tc.lead*size)
		o := Op{N: int64(tc.features), M: int64(tc.vectors), X: int64(tc.rows), Y: int64(tc.lead)}
		for block := range (tc.rows + rows - 1) / rows {
			o.Out, o.A = pointer(inside), pointer(outside)
			compare(t, Load, o, block, inside)
			o.Out, o.A = pointer(outside), pointer(inside)
			compare(t, Store, o, block, outside)
			sums := aligned(r, tc.features*Lanes)
			for _, first := range []int64{-1, int64(block)} {
				compare(t, Total, Op{Out: pointer(sums), A: pointer(inside), N: o.N, M: o.M, X: o.X, Z: first}, block, sums)
			}

			width := (tc.features + Lanes - 1) / Lanes
			turned, products := aligned(r, rows*width*Lanes), aligned(r, (tc.features+Panel)*width*Lanes)
			for _, together := range []int{width, 1} {
				compare(t, Turn, Op{Out: pointer(turned), A: pointer(inside), N: o.N, M: o.M, Y: int64(together * Lanes)}, 0, turned)
			}
			room := append(aligned(r, size+Panel*rows)[:0], inside[:size]...)
			for _, first := range []int64{-1, int64(block)} {
				across := Op{Out: pointer(products), A: pointer(room), B: pointer(turned), N: o.N, M: o.M, X: o.X, Y: int64(width), Z: first}
				compare(t, Across, across, block, products[:tc.features*width*Lanes])
				all := aligned(r, len(products))
				across.D, across.FA = pointer(all), 1
				compare(t, Across, across, block, products[:tc.features*width*Lanes], all[:tc.features*width*Lanes])
			}
		}
		sums, few := aligned(r, tc.features*Lanes), aligned(r, tc.features)
		compare(t, Gather, Op{Out: pointer(few), A: pointer(sums), N: o.N}, 0, few)
		compare(t, Spread, Op{Out: pointer(sums), A: pointer(few), N: o.N}, 0, sums)
		at := make([]int32, 5)
		for i := range at {
			at[i] = int32(r.IntN(tc.features+1) - 1)
		}
		moved := aligned(r, len(at)*rows)
		compare(t, Move, Op{Out: pointer(moved), A: pointer(inside), B: pointer(sums), C: pointer(at), N: int64(len(at)), M: o.M}, 0, moved)
	}
}

func TestReductionsAndPairsGiveTheBitsOfPlainGo(t *testing.T) {
	r := rand.New(rand.NewPCG(9, 10))
	const n, x, y, m = 3, 5, 5, 2 // Pairs has tiles of 2 × 2, and their rests.
	a, b := aligned(r, n*x*y*m*Lanes), aligned(r, x*y*m*Lanes)
	for k := range reductions {
		out := aligned(r, n*y*m*Lanes)
		compare(t, k, Op{Out: pointer(out), A: pointer(a), N: n, M: m, X: x, Y: y}, 0, out)
	}
	out := aligned(r, n*y*m*Lanes)
	const feature = m * Lanes * 4
	compare(t, Pairs, Op{Out: pointer(out), A: pointer(a), B: pointer(b), N: n, M: m, X: x, Z: y, FA: x * feature, VA: feature, FB: feature, VB: y * feature}, 0, out)
}

func TestUniformsGiveTheBitsOfPlainGoAndOfMathRand(t *testing.T) {
	const least, most = 0.125, 0.75
	y, first, last := aligned(rand.New(rand.NewPCG(1, 2)), 40*Lanes), PCG{1<<64 - 1, 7}, new(PCG)
	compare(t, Uniforms, Op{Out: pointer(y), A: unsafe.Pointer(&first), D: unsafe.Pointer(last), N: 40, X: int64(math.Float32bits(least)), Y: int64(math.Float32bits(most))}, 0, y)
	theirs := rand.NewPCG(first.Hi, first.Lo)
	for pair := range slices.Chunk(y, 2) {
		drawn := theirs.Uint64()
		for i, got := range pair {
			if want := min(max(float32(uint32(drawn>>(32*i)))*0x1p-32, least), most); got != want {
				t.Fatalf("%g, want %g", got, want)
			}
		}
	}
	if got, want := last.Next().Bits(), theirs.Uint64(); got != want {
		t.Errorf("the last state continues with %x, want %x", got, want)
	}
}

// Functions keep within two units of the last place of float64's, wherever the result is a normal number.
func TestFunctionsAreExactToTwoUnits(t *testing.T) {
	r := rand.New(rand.NewPCG(11, 12))
	for k, tc := range map[Kernel]struct {
		f     func(float64) float64
		units float64
		x     func() float64
	}{
		Exp:      {math.Exp, 2, func() float64 { return 174*r.Float64() - 87 }},
		Expm1:    {math.Expm1, 2, func() float64 { return 100*r.Float64()*r.Float64()*r.Float64() - 20*r.Float64()*r.Float64() }},
		Log:      {math.Log, 2, func() float64 { return math.Exp(60 * r.NormFloat64() * r.Float64() * r.Float64()) }},
		Log1p:    {math.Log1p, 2, func() float64 { return math.Exp(4*r.NormFloat64()) - r.Float64() }},
		Sin:      {math.Sin, 2, func() float64 { return 1000 * r.NormFloat64() * r.Float64() }},
		Cos:      {math.Cos, 2, func() float64 { return 1000 * r.NormFloat64() * r.Float64() }},
		Tanh:     {math.Tanh, 3, func() float64 { return 3 * r.NormFloat64() * r.Float64() }},
		Erf:      {math.Erf, 2, func() float64 { return 2 * r.NormFloat64() * r.Float64() }},
		Logistic: {func(x float64) float64 { return 1 / (1 + math.Exp(-x)) }, 3, func() float64 { return 10 * r.NormFloat64() }},
	} {
		worst, where := 0.0, float32(0)
		for range 100000 {
			x := float32(tc.x())
			want := tc.f(float64(x))
			if a := math.Abs(want); a < 0x1p-126 || a > math.MaxFloat32 {
				continue
			}
			_, e := math.Frexp(want)
			if units := math.Abs(float64(unary[k](x))-want) / math.Ldexp(1, e-24); units > worst {
				worst, where = units, x
			}
		}
		t.Logf("%s: %.2f units of the last place at %g", k, worst, where)
		if worst > tc.units {
			t.Errorf("%s(%g) is off by %.2f units of the last place, want at most %g", k, where, worst, tc.units)
		}
	}
}

// SiLU has four roundings, and its exponent that of log₂e: this is as if x were off by a quarter of a unit of the last place.
func TestSiluIsAsExactAsItsOperand(t *testing.T) {
	r := rand.New(rand.NewPCG(15, 16))
	const unit = 0x1p-23
	for range 200000 {
		x := float64(float32(min(max(40*r.NormFloat64()*r.Float64()*r.Float64(), -40), 1000)))
		s := 1 / (1 + math.Exp(-x))
		y, slope := silu(float32(x))
		if tolerance := unit * (2.5 + max(0, -x)/8) * math.Abs(x*s); !(math.Abs(float64(y)-x*s) <= tolerance) {
			t.Fatalf("silu(%g) = %g, want %g ± %g", x, y, x*s, tolerance)
		}
		// The slope has the factor 1 − s, whose error is that of s.
		if want, tolerance := s+x*s*(1-s), unit*(2.5+max(0, -x)/8)*s*(1+math.Abs(x)); !(math.Abs(float64(slope)-want) <= tolerance) {
			t.Fatalf("slope of silu at %g: %g, want %g ± %g", x, slope, want, tolerance)
		}
	}
	inf, nan := float32(math.Inf(1)), float32(math.NaN())
	for _, tc := range [][3]float32{{0, 0, 0.5}, {50, 50, 1}, {3e38, 3e38, 1}, {-41, 0, 0}, {-3e38, 0, 0}, {inf, inf, nan}, {nan, nan, nan}} {
		if y, slope := silu(tc[0]); y != tc[1] && !same(y, tc[1]) || slope != tc[2] && !same(slope, tc[2]) {
			t.Errorf("silu(%g) = %g with slope %g, want %g and %g", tc[0], y, slope, tc[1], tc[2])
		}
	}
}

func TestFunctionsAtTheirEnds(t *testing.T) {
	inf, nan := float32(math.Inf(1)), float32(math.NaN())
	for _, tc := range []struct {
		k       Kernel
		x, want float32
	}{
		{Exp, -inf, 0}, {Exp, inf, inf}, {Exp, 0, 1}, {Exp, 89, inf}, {Exp, nan, nan}, {Expm1, -inf, -1}, {Expm1, inf, inf}, {Log, 0, -inf}, {Log, -1, nan}, {Log, inf, inf},
		{Log1p, -1, -inf}, {Log1p, inf, inf}, {Log1p, -2, nan}, {Log1p, 1e-30, 1e-30}, {Sin, inf, nan}, {Cos, 0, 1}, {Tanh, inf, 1}, {Tanh, -inf, -1}, {Tanh, 1e-20, 1e-20},
		{Erf, inf, 1}, {Erf, -9, -1}, {Erf, nan, nan}, {Logistic, -inf, 0}, {Logistic, inf, 1}, {Sign, -3, -1}, {Sign, nan, nan}, {Sqrt, -1, nan}, {Round, 2.5, 2},
	} {
		if got := unary[tc.k](tc.x); !same(got, tc.want) {
			t.Errorf("%s(%g) = %g, want %g", tc.k, tc.x, got, tc.want)
		}
	}
}

// fma is compared with exact arithmetic in float64 where that is exact, and against the case that two roundings get wrong.
func TestFMARoundsOnce(t *testing.T) {
	r := rand.New(rand.NewPCG(13, 14))
	for range 100000 {
		x, y, z := float32(r.IntN(1<<12)), float32(r.IntN(1<<12)), float32(r.IntN(1<<23)-1<<22)
		if got, want := fma(x, y, z), float32(float64(x)*float64(y)+float64(z)); got != want {
			t.Fatalf("fma(%g, %g, %g) = %g, want %g", x, y, z, got, want)
		}
	}
	// 1 + 2⁻²⁴ is half way between two numbers, and the rest of the sum is above it.
	if got, want := fma(0x1p-24, 1+0x1p-23, 1), float32(1+0x1p-23); got != want {
		t.Errorf("got %b, want %b: rounded twice", got, want)
	}
}

// Two units of AVX-512 at 6 GHz make 192 multiplications in a nanosecond, so no core comes near 1,000.
func TestPeak(t *testing.T) {
	for _, s := range processor() {
		rate := s.Peak()
		t.Logf("%s: %.3g multiplications a second", s.Name, rate)
		if !(rate > 1e7 && rate < 1e12) {
			t.Errorf("%s: %g multiplications a second", s.Name, rate)
		}
	}
}

func BenchmarkProduct(b *testing.B) {
	r := rand.New(rand.NewPCG(1, 1))
	const h, m = 64, 2
	w, bias, in, out := aligned(r, 66*h), aligned(r, 66), aligned(r, h*m*Lanes), aligned(r, 66*m*Lanes)
	for i := range in {
		in[i] = float32(r.NormFloat64()) // results below 1e-38 would take ten times as long
	}
	for _, s := range All() {
		for _, k := range []Kernel{Product, Silu, Tanh, Add} {
			b.Run(s.Name+"/"+k.String(), func(b *testing.B) {
				o := s.Op(k, Op{Out: pointer(out), A: pointer(in), B: pointer(w), C: pointer(bias), N: 11, M: m, X: h, Y: 1, Z: h})
				if k != Product {
					o.N, o.B, o.C = h, o.A, pointer(w)
				}
				ops := []Op{o}
				for b.Loop() {
					s.Run(ops, 0)
				}
			})
		}
	}
}

// BenchmarkConvolutions reports the share of the peak that convolutions of 16 images reach.
func BenchmarkConvolutions(b *testing.B) {
	r := rand.New(rand.NewPCG(1, 1))
	for _, s := range processor() {
		for _, size := range []struct{ side, in, out int }{{28, 16, 16}, {14, 16, 32}, {14, 32, 32}} {
			pixels, panels, width := size.side*size.side, (size.out+Panel-1)/Panel, (size.out+Lanes-1)/Lanes
			in, out := aligned(r, (pixels*size.in+Panel)*Lanes), aligned(r, (pixels*size.out+Panel)*Lanes)
			w, bias, sums := aligned(r, panels*Panel*9*size.in), aligned(r, panels*Panel), aligned(r, (9*size.in+Panel)*width*Lanes)
			o := Op{Out: pointer(out), A: pointer(in), B: pointer(w), C: pointer(bias), N: int64(panels), M: 1, X: int64(size.in), Z: int64(size.out),
				FA: int32(size.side), VA: int32(size.side), VB: int32(size.side)}
			ops := map[string][]Op{"convolve": {s.Op(Convolve, o)}}
			for tap := range 3 {
				for c := 0; c < size.in; c += Panel {
					ops["across"] = append(ops["across"], s.Op(ConvolveAcross, Op{Out: pointer(sums[(3*tap*size.in+c)*width*Lanes:]), A: pointer(in[c*Lanes:]), B: pointer(out),
						N: int64(min(Panel, size.in-c)), M: 1, X: Lanes, Y: int64(width), Z: int64(size.in), FA: int32(size.side), VA: int32(size.side), VB: int32(size.side), FC: int32(9 + tap)}))
				}
			}
			for _, name := range []string{"convolve", "across"} {
				b.Run(s.Name+"/"+name, func(b *testing.B) {
					for b.Loop() {
						s.Run(ops[name], 0)
					}
					work := float64(pixels*size.in*size.out*9*Lanes) * float64(b.N)
					b.ReportMetric(work/b.Elapsed().Seconds()/s.Peak(), "of-peak")
				})
			}
		}
	}
}

func TestSweepsGiveTheBitsOfPlainGo(t *testing.T) {
	r := rand.New(rand.NewPCG(15, 16))
	for _, values := range []int{1, 2, 5} { // of each site; 1: bits
		const sites = 9
		number, link, links := []int32{0}, []int32{0}, []Link(nil)
		for site := range sites {
			for range values {
				links = append(links, Link{Weight: float32(r.NormFloat64())}, Link{Weight: float32(r.NormFloat64())})
				for other := range sites * values {
					if other/values != site && r.IntN(3) == 0 {
						links = append(links, Link{float32(2 * r.NormFloat64()), int32(other)})
					}
				}
				link = append(link, int32(len(links)))
			}
			number = append(number, int32((site+1)*values))
		}
		memory := aligned(r, 16*Lanes)
		c := (*Chains)(pointer(memory))
		*c = Chains{Scan: 3, Purpose: 22, Key: [2]uint32{7, 8}}
		for i := range Lanes {
			c.Beta[i], c.Rest[i], c.Row[i] = float32(i)/10, 1-float32(i)/10, uint32(i+40)
		}
		c.Beta[3] = float32(math.NaN())
		x := aligned(r, sites*values*Lanes)
		clear(x)
		o := Op{Out: pointer(x), A: pointer(links), B: pointer(append(number, link...)), C: pointer(memory), X: sites, M: sites}
		if values == 1 {
			o.Z = 1
		}
		for sweep := range 20 {
			o.N, o.Y = 0, int64(sweep*sites)
			compare(t, Sweep, o, 0, x)
			for site := range sites {
				for lane := range Lanes {
					n := float32(0)
					for k := range values {
						n += x[(site*values+k)*Lanes+lane]
					}
					if n != 1 && (values > 1 || n != 0) {
						t.Fatalf("site %d of chain %d has %g of %d values", site, lane, n, values)
					}
				}
			}
		}
	}
}
