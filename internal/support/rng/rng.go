// Package rng is the project's random generator. It is counter-based: Philox4x32-10 (Salmon et al., SC 2011).
//
// A draw is a pure function of a key and a counter. There is no generator state, so any number of processes get the same numbers, and a
// restart needs only the seed and the step number:
//
//	s := rng.New(seed, rng.Shuffle, epoch)
//	order := s.Perm(n)
//
// A [Stream] walks the counter from zero; two streams with different purposes or indices never overlap.
package rng

import (
	"math"
	"math/bits"
)

// Purpose separates the streams of one seed. Values are part of every recorded run: append, never renumber.
type Purpose uint32

const (
	Swap       Purpose = 1  // uniforms of swap decisions: (scan, ladder, pair)
	Explore    Purpose = 2  // device key of a chain block: (scan, shard, block)
	InitChains Purpose = 3  // first states of chains
	InitParams Purpose = 4  // initial weights: (parameter number)
	Dataset    Purpose = 5  // toy generators
	Shuffle    Purpose = 6  // order of the training rows: (epoch)
	Dequantise Purpose = 7  // dequantisation noise of file data
	Split      Purpose = 8  // train/test split
	Reference  Purpose = 9  // draws from the reference on rung 0
	Refill     Purpose = 10 // columns drawn again (buffer.reinit)
	Buffer     Purpose = 11 // which columns of the replay buffer a scan works on
	DataNoise  Purpose = 12 // noise added to positives
	Evaluate   Purpose = 13 // random projections, held-out draws
	Sample     Purpose = 14 // draws of `coordinator sample`
	Source     Purpose = 15 // noise rows that a transport loss pairs with the data: (step, shard)
	Coupling   Purpose = 16 // uniforms of a coupling that draws: (step, shard)
	LabelDrop  Purpose = 17 // labels replaced by the null label: (step, shard)
	LossDraws  Purpose = 18 // device key of a loss's own draws: (step, shard, block)
	LossChains Purpose = 19 // which rows the chains of energy matching start from: (step, shard)
	Classifier Purpose = 20 // weights and batches of the classifier that evaluates samples
	Parity     Purpose = 21 // coin of the stochastic even-odd schedule: (scan of the column, ladder)
	Sweep      Purpose = 22 // sites of discrete states drawn on the host: (scan, row)
	Settings   Purpose = 23 // settings that `coordinator sweep --samples` tries: (key, sample)
	Augment    Purpose = 24 // flips and shifts of training images: (batch + 1, place in it)
	Descent    Purpose = 25 // a descent from the reference over noise levels: (step or batch, group)
	Regularise Purpose = 26 // anchors of the score prior and starts of the search for spurious minima: (step + 1), and 0 for the draws
	BaseDraws  Purpose = 27 // of the mixture that a loss compares with the rows: (step, shard)
)

const (
	mulA, mulB   = 0xD2511F53, 0xCD9E8D57
	weylA, weylB = 0x9E3779B9, 0xBB67AE85
)

// Philox4x32 is the Philox4x32-10 block function: 128 counter bits and 64 key bits give 128 random bits.
func Philox4x32(counter [4]uint32, key [2]uint32) [4]uint32 {
	c0, c1, c2, c3 := philox(counter[0], counter[1], counter[2], counter[3], key[0], key[1])
	return [4]uint32{c0, c1, c2, c3}
}

// philox uses variables, which the compiler keeps in registers; it would keep arrays in memory, which takes twice the time.
func philox(c0, c1, c2, c3, k0, k1 uint32) (uint32, uint32, uint32, uint32) {
	for range 10 {
		hi0, lo0 := bits.Mul32(mulA, c0)
		hi1, lo1 := bits.Mul32(mulB, c2)
		c0, c1, c2, c3 = hi1^c1^k0, lo1, hi0^c3^k1, lo0
		k0 += weylA
		k1 += weylB
	}
	return c0, c1, c2, c3
}

// Uint64 is one 64-bit draw at the counter (purpose, a, b, c) under seed. The meaning of the indices a, b and c depends on the purpose: for
// Swap they are scan, ladder and pair. The upper 32 bits of a change the key, so that the numbers of scans never repeat.
func Uint64(seed uint64, purpose Purpose, a uint64, b, c uint32) uint64 {
	hi, lo, _, _ := at(seed, purpose, a, b, c)
	return uint64(hi)<<32 | uint64(lo)
}

// Uniform is a draw in (0, 1], never 0, so that its logarithm is finite. It has 53 random bits.
func Uniform(seed uint64, purpose Purpose, a uint64, b, c uint32) float64 {
	return open(Uint64(seed, purpose, a, b, c))
}

// Uniforms writes [Uniform] at (purpose, a, b[i], c) to dst[i]. With AVX2 it takes a seventh of the time.
func Uniforms(dst []float64, seed uint64, purpose Purpose, a uint64, b []uint32, c uint32) {
	dst = dst[:len(b)]
	for i := manyAt(dst, b, uint32(a), c, uint32(purpose), uint32(seed), uint32(seed>>32)^uint32(a>>32)*weylA); i < len(b); i++ {
		dst[i] = Uniform(seed, purpose, a, b[i], c)
	}
}

func at(seed uint64, purpose Purpose, a uint64, b, c uint32) (uint32, uint32, uint32, uint32) {
	first, key := Words(seed, a)
	return philox(first, b, c, uint32(purpose), key[0], key[1])
}

// Words returns the first word of the counter and the key for all draws of a seed at an index a, for code that has its own Philox. The
// other words of the counter are b, c and the purpose.
func Words(seed, a uint64) (counter uint32, key [2]uint32) {
	return uint32(a), [2]uint32{uint32(seed), uint32(seed>>32) ^ uint32(a>>32)*weylA}
}

func open(u uint64) float64 { return float64(u>>11+1) * 0x1p-53 }

// Stream is a sequence of draws at the indices (purpose, a, b). It is a plain value: copy it to replay it.
type Stream struct {
	seed    uint64
	purpose Purpose
	a       uint64
	b       uint32
	block   uint32
	buf     [4]uint32
	left    int
	spare   float64
	has     bool
}

// New returns the stream of seed at (purpose, a, b).
func New(seed uint64, purpose Purpose, a uint64, b uint32) *Stream {
	return &Stream{seed: seed, purpose: purpose, a: a, b: b}
}

// Uint64 returns the next 64 random bits.
func (s *Stream) Uint64() uint64 {
	if s.left == 0 {
		s.buf[0], s.buf[1], s.buf[2], s.buf[3] = at(s.seed, s.purpose, s.a, s.b, s.block)
		s.block++
		s.left = 2
	}
	i := 2 * (2 - s.left)
	s.left--
	return uint64(s.buf[i])<<32 | uint64(s.buf[i+1])
}

// Float64 returns a uniform number in [0, 1).
func (s *Stream) Float64() float64 { return float64(s.Uint64()>>11) * 0x1p-53 }

// Floats fills dst with the next results of Float64, in half their time.
func (s *Stream) Floats(dst []float64) {
	for ; len(dst) > 0 && s.left > 0; dst = dst[1:] {
		dst[0] = s.Float64()
	}
	first, key := Words(s.seed, s.a)
	unit := func(hi, lo uint32) float64 { return float64(int64(hi)<<21|int64(lo>>11)) * 0x1p-53 }
	for ; len(dst) >= 4; dst = dst[4:] { // two blocks at once, since each round of one waits for a multiplication
		a0, a1, a2, a3, b0, b1, b2, b3 := first, s.b, s.block, uint32(s.purpose), first, s.b, s.block+1, uint32(s.purpose)
		for round, k0, k1 := 0, key[0], key[1]; round < 10; round, k0, k1 = round+1, k0+weylA, k1+weylB {
			p, q, r, t := mulA*uint64(a0), mulB*uint64(a2), mulA*uint64(b0), mulB*uint64(b2)
			a0, a1, a2, a3 = uint32(q>>32)^a1^k0, uint32(q), uint32(p>>32)^a3^k1, uint32(p)
			b0, b1, b2, b3 = uint32(t>>32)^b1^k0, uint32(t), uint32(r>>32)^b3^k1, uint32(r)
		}
		dst[0], dst[1], dst[2], dst[3] = unit(a0, a1), unit(a2, a3), unit(b0, b1), unit(b2, b3)
		s.block += 2
	}
	for i := range dst {
		dst[i] = s.Float64()
	}
}

// Normal returns a standard normal number (Box–Muller; both numbers of a pair are used).
func (s *Stream) Normal() float64 {
	if s.has {
		s.has = false
		return s.spare
	}
	r := math.Sqrt(-2 * math.Log(open(s.Uint64())))
	sin, cos := math.Sincos(2 * math.Pi * s.Float64())
	s.spare, s.has = r*sin, true
	return r * cos
}

// IntN returns a uniform integer in [0, n), without modulo bias. It panics if n <= 0.
func (s *Stream) IntN(n int) int {
	if n <= 0 {
		panic("rng: IntN of a number that is not positive")
	}
	for {
		hi, lo := bits.Mul64(s.Uint64(), uint64(n))
		if lo >= uint64(n) || lo >= -uint64(n)%uint64(n) { // the remainder, which is below n, is seldom needed
			return int(hi)
		}
	}
}

// Perm returns a uniform permutation of 0..n-1 (Fisher–Yates).
func (s *Stream) Perm(n int) []int {
	p := make([]int, n)
	for i := range p {
		j := s.IntN(i + 1)
		p[i] = p[j]
		p[j] = i
	}
	return p
}

// Normals fills a new slice with n standard normal numbers.
func (s *Stream) Normals(n int) []float64 {
	out := make([]float64, n)
	for i := range out {
		out[i] = s.Normal()
	}
	return out
}

// Skip skips n draws of Uint64. It takes the same time for any n.
func (s *Stream) Skip(n int) {
	if n <= s.left {
		s.left -= n
		return
	}
	n -= s.left
	s.block += uint32(n / 2)
	if s.left = 0; n%2 == 1 {
		s.Uint64()
	}
}
