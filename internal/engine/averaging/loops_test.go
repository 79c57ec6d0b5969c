package averaging

import (
	"math"
	"math/rand/v2"
	"slices"
	"testing"
)

// A loop gives the same result for many elements at once, with vector instructions if there are any, as for each element alone.
func TestLoopsDoTheSameByVectors(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	special := []uint32{0, signBit, infinity, infinity | signBit, infinity | 1, nanScale, 1, 0x007fffff, 0x00800000, 0x7f7fffff, 0x3f808000, 0x3f818000, 0x7f7f8000}
	numbers := func(n int, finite bool) []float32 {
		x := make([]float32, n)
		for i := range x {
			u := r.Uint32()
			if r.IntN(4) == 0 {
				u = special[r.IntN(len(special))]
			}
			if x[i] = math.Float32frombits(u); finite && notFinite(x[i]) {
				x[i] = float32(r.NormFloat64())
			}
		}
		return x
	}
	same := func(what string, n int, got, want []float32) {
		t.Helper()
		for i, v := range want {
			if g := got[i]; math.Float32bits(g) != math.Float32bits(v) && !(g != g && v != v) {
				t.Fatalf("%s of %d: element %d is %x, want %x", what, n, i, math.Float32bits(g), math.Float32bits(v))
			}
		}
	}
	for round := range 400 {
		n := round % 41
		x, y, got, want := numbers(n, false), numbers(n, false), make([]float32, n), make([]float32, n)

		subtract(got, x, y)
		for i := range n {
			subtract(want[i:i+1], x[i:i+1], y[i:i+1])
		}
		same("subtract", n, got, want)

		largest, top := corrected(got, x, y), uint32(0)
		for i := range n {
			top = max(top, math.Float32bits(corrected(want[i:i+1], x[i:i+1], y[i:i+1])))
		}
		same("corrected", n, got, want)
		same("the largest", n, []float32{largest}, []float32{math.Float32frombits(top)})

		for width, f := range map[int]struct {
			encode func([]byte, []float32)
			decode func([]float32, []byte)
		}{2: {encode16, decode16}, 4: {encode32, decode32}} {
			whole, each := make([]byte, width*n), make([]byte, width*n)
			f.encode(whole, x)
			f.decode(got, whole)
			for i := range n {
				f.encode(each[width*i:], x[i:i+1])
				f.decode(want[i:i+1], each[width*i:])
			}
			if !slices.Equal(whole, each) {
				t.Fatalf("%d bytes an element, %d elements: % x, want % x", width, n, whole, each)
			}
			same("decode", n, got, want)
		}

		x, y = numbers(n, true), numbers(n, true)
		s := float32(math.Exp(r.NormFloat64()))
		steps := make([]float32, n)
		for i := range steps {
			steps[i] = s * float32(r.IntN(509)-254) / 2 // half of them between two steps
		}
		q, each := make([]byte, n), make([]byte, n)
		quantiseBy(q, got, steps, 1/s, s)
		for i := range n {
			quantiseBy(each[i:i+1], want[i:i+1], steps[i:i+1], 1/s, s)
		}
		if !slices.Equal(q, each) {
			t.Fatalf("quantise %d: % x, want % x", n, q, each)
		}
		same("residual", n, got, want)
		scale(got, q, s)
		for i := range n {
			scale(want[i:i+1], q[i:i+1], s)
		}
		same("scale", n, got, want)

		var sums [4]float64
		for i := range n {
			sums[i%4] += squaredDistance(x[i:i+1], y[i:i+1])
		}
		if got, want := squaredDistance(x, y), sums[0]+sums[1]+sums[2]+sums[3]; got != want {
			t.Fatalf("distance of %d: %g, want %g", n, got, want)
		}

		four, weights := [4][]float32{x, y, steps, got}, [4]float64{3, 0.1, 7, 1e-3}
		sum, alone := make([]float64, n), make([]float64, n)
		weighFour(sum, &four, &weights)
		for i := range n {
			weighFour(alone[i:i+1], &[4][]float32{x[i:], y[i:], steps[i:], got[i:]}, &weights)
		}
		if !slices.Equal(sum, alone) {
			t.Fatalf("weigh %d: %g, want %g", n, sum, alone)
		}
		quotient(got, sum, 3)
		for i := range n {
			quotient(want[i:i+1], sum[i:i+1], 3)
		}
		same("quotient", n, got, want)
	}
}
