package rng

import "golang.org/x/sys/cpu"

// eights writes n uniform draws to dst, of philox at the counters (block₀, b[i], block₁, block₂) under the key (block₃, block₄). n is a
// positive multiple of 8.
//
//go:noescape
func eights(dst *float64, b *uint32, n int, block *[5]uint64)

// manyAt makes the first draws with vector instructions, and returns their number.
func manyAt(dst []float64, b []uint32, c0, c2, c3, k0, k1 uint32) int {
	n := len(b) &^ 7
	if n == 0 || !cpu.X86.HasAVX2 {
		return 0
	}
	eights(&dst[:n][0], &b[0], n, &[5]uint64{uint64(c0), uint64(c2), uint64(c3), uint64(k0), uint64(k1)})
	return n
}
