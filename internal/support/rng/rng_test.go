package rng

import (
	"math"
	"testing"
)

// The three known answers of the Random123 distribution (kat_vectors, philox4x32 10).
func TestPhiloxKnownAnswers(t *testing.T) {
	for _, tc := range []struct {
		name    string
		counter [4]uint32
		key     [2]uint32
		want    [4]uint32
	}{
		{"zeros", [4]uint32{}, [2]uint32{}, [4]uint32{0x6627e8d5, 0xe169c58d, 0xbc57ac4c, 0x9b00dbd8}},
		{"ones", [4]uint32{math.MaxUint32, math.MaxUint32, math.MaxUint32, math.MaxUint32}, [2]uint32{math.MaxUint32, math.MaxUint32},
			[4]uint32{0x408f276d, 0x41c83b0e, 0xa20bc7c6, 0x6d5451fd}},
		{"digits of pi", [4]uint32{0x243f6a88, 0x85a308d3, 0x13198a2e, 0x03707344}, [2]uint32{0xa4093822, 0x299f31d0},
			[4]uint32{0xd16cfe09, 0x94fdcceb, 0x5001e420, 0x24126ea1}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			if got := Philox4x32(tc.counter, tc.key); got != tc.want {
				t.Errorf("got %08x, want %08x", got, tc.want)
			}
		})
	}
}

func TestUniformIsNeverZero(t *testing.T) {
	if open(0) != 0x1p-53 || open(math.MaxUint64) != 1 {
		t.Errorf("open(0) = %g, open(max) = %g, want 2^-53 and 1", open(0), open(math.MaxUint64))
	}
}

func TestMoments(t *testing.T) {
	const n = 200_000
	s := New(11, Dataset, 0, 0)
	var mean, second, fourth float64
	for range n {
		z := s.Normal()
		mean += z / n
		second += z * z / n
		fourth += z * z * z * z / n
	}
	// Five standard errors: sd of z, z², z⁴ is 1, √2, √96.
	for _, c := range []struct {
		name           string
		got, want, tol float64
	}{{"mean", mean, 0, 5 / math.Sqrt(n)}, {"second", second, 1, 5 * math.Sqrt2 / math.Sqrt(n)}, {"fourth", fourth, 3, 5 * math.Sqrt(96) / math.Sqrt(n)}} {
		if math.Abs(c.got-c.want) > c.tol {
			t.Errorf("%s moment %g, want %g ± %g", c.name, c.got, c.want, c.tol)
		}
	}
}

func TestStreamsDiffer(t *testing.T) {
	seen := map[uint64]string{}
	for _, purpose := range []Purpose{Swap, Explore} {
		for _, a := range []uint64{0, 1, 1 << 32, 1 << 33} {
			for b := range uint32(3) {
				for _, seed := range []uint64{0, 1, 1 << 32} {
					v := New(seed, purpose, a, b).Uint64()
					if prev, ok := seen[v]; ok {
						t.Fatalf("seed %d purpose %d a %d b %d repeats %s", seed, purpose, a, b, prev)
					}
					seen[v] = "an earlier stream"
				}
			}
		}
	}
}

func TestPermIsUniform(t *testing.T) {
	const n, runs = 4, 24_000
	counts := map[[n]int]int{}
	for i := range runs {
		p := New(3, Shuffle, uint64(i), 0).Perm(n)
		counts[[n]int(p)]++
	}
	if len(counts) != 24 {
		t.Fatalf("%d of 24 permutations seen", len(counts))
	}
	chi2 := 0.0
	for _, c := range counts {
		d := float64(c) - runs/24
		chi2 += d * d / (runs / 24)
	}
	if chi2 > 56.8 { // 0.9999 quantile of chi² with 23 degrees of freedom
		t.Errorf("chi² = %g over 24 permutations, want below 56.8", chi2)
	}
}

func TestUniformsAreThoseOfUniform(t *testing.T) {
	var b []uint32
	for n := range 19 {
		got := make([]float64, n)
		for _, at := range []struct {
			seed, a uint64
			c       uint32
		}{{}, {1, 2, 3}, {math.MaxUint64, math.MaxUint64, math.MaxUint32}, {0x13198a2e_85a308d3, 5 << 40, 7}} {
			Uniforms(got, at.seed, Swap, at.a, b, at.c)
			for i, u := range got {
				if want := Uniform(at.seed, Swap, at.a, b[i], at.c); u != want {
					t.Errorf("%d draws at %+v, index %d: %g, want %g", n, at, b[i], u, want)
				}
			}
		}
		b = append(b, uint32(n)*0x9E3779B9^0xffff)
	}
}

func BenchmarkUniforms(b *testing.B) {
	dst, at := make([]float64, 1024), make([]uint32, 1024)
	for i := range at {
		at[i] = uint32(i)
	}
	b.Run("one by one", func(b *testing.B) {
		for b.Loop() {
			for i, j := range at {
				dst[i] = Uniform(1, Swap, 2, j, 3)
			}
		}
	})
	b.Run("together", func(b *testing.B) {
		for b.Loop() {
			Uniforms(dst, 1, Swap, 2, at, 3)
		}
	})
}

func TestFloatsAreThoseOfFloat64(t *testing.T) {
	one, many := New(7<<40+3, Dequantise, 5<<33+1, 2), New(7<<40+3, Dequantise, 5<<33+1, 2)
	for n := range 12 { // so that it begins at both places of a block
		got := make([]float64, n)
		many.Floats(got)
		for i, v := range got {
			if want := one.Float64(); v != want {
				t.Fatalf("number %d of %d: %v, want %v", i, n, v, want)
			}
		}
	}
}
