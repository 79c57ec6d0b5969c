package blocks

import (
	"encoding/binary"
	"math"
	"math/bits"

	"github.com/gomlx/gomlx/backends"
	"github.com/gomlx/gomlx/pkg/core/dtypes"
	"github.com/gomlx/gomlx/pkg/core/shapes"
)

// random draws bits from the generator of GoMLX's Go backend: PCG-DXSM from the first two numbers of the state, least byte first.
func (c *compiler) random(n *node) {
	state, out, bytes := c.whole(n.in[0]), c.result(n), bytesOf(n.shape)
	c.then(func(f *frame) error {
		seed, to := view[uint64](f, state), f.bytes(out)[:bytes]
		hi, lo := seed[0], seed[1]
		for ; len(to) >= 8; to = to[8:] {
			hi, lo = nextPCG(hi, lo)
			binary.LittleEndian.PutUint64(to, dxsm(hi, lo))
		}
		if len(to) > 0 {
			var last [8]byte
			binary.LittleEndian.PutUint64(last[:], dxsm(nextPCG(hi, lo)))
			copy(to, last[:])
		}
		return nil
	}, state, out)
}

// nextPCG and dxsm are the two halves of PCG.Uint64 of math/rand/v2, with the state in registers instead of memory.
func nextPCG(hi, lo uint64) (uint64, uint64) {
	const mulHi, mulLo, incHi, incLo = 2549297995355413924, 4865540595714422341, 6364136223846793005, 1442695040888963407
	high, low := bits.Mul64(lo, mulLo)
	low, carry := bits.Add64(low, incLo, 0)
	high, _ = bits.Add64(high, hi*mulLo+lo*mulHi+incHi, carry)
	return high, low
}

func dxsm(hi, lo uint64) uint64 {
	hi = (hi ^ hi>>32) * 0xda942042e4dd58b5
	return (hi ^ hi>>48) * (lo | 1)
}

// stateAfter returns the state of the generator of [compiler.random] after it has drawn the bits.
func (c *compiler) stateAfter(n *node) {
	in, out, draws := c.whole(n.in[0]), c.result(n), (bytesOf(n.at.(shapes.Shape))+7)/8
	c.then(func(f *frame) error {
		seed, to := view[uint64](f, in), view[uint64](f, out)[:n.shape.Size()]
		copy(to, seed)
		hi, lo := seed[0], seed[1]
		for range draws {
			hi, lo = nextPCG(hi, lo)
		}
		to[0], to[1] = bits.ReverseBytes64(hi), bits.ReverseBytes64(lo) // GoMLX reads the marshalled state in the other order of bytes
		return nil
	}, in, out)
}

// leastUniforms is the number of uniform numbers from which they are made in one pass.
const leastUniforms = 1 << 12

// bounds are the least and the largest number of an opUniform.
type bounds struct{ least, most float32 }

// uniform returns an opUniform for a node that ends GoMLX's RandomUniform, min(|bits·2⁻³²|, most), or that gives such numbers a lower
// bound; else nil. Its loop hides their arithmetic behind the multiplications of the generator.
func uniform(n *node) *node {
	bound, known := evenly(n.in[1])
	x := n.in[0]
	if !known || !(bound > 0) || n.shape.Size() < leastUniforms || !x.shape.Equal(n.shape) {
		return nil
	}
	if n.op == backends.OpTypeMax {
		if at, ok := x.at.(bounds); ok && at.least == 0 && float32(bound) <= at.most {
			return &node{op: opUniform, in: x.in, shape: n.shape, at: bounds{float32(bound), at.most}}
		}
		return nil
	}
	for _, op := range []backends.OpType{backends.OpTypeAbs, backends.OpTypeMul, backends.OpTypeConvertDType} {
		if x.op != op || x.shape.DType != dtypes.Float32 || !x.in[0].shape.EqualDimensions(n.shape) {
			return nil
		}
		if op == backends.OpTypeMul {
			if scale, _ := evenly(x.in[1]); scale != 0x1p-32 {
				return nil
			}
		}
		x = x.in[0]
	}
	if x.op != backends.OpTypeRNGBitGenerator || x.shape.DType != dtypes.Uint32 {
		return nil
	}
	return &node{op: opUniform, in: x.in, shape: n.shape, at: bounds{0, float32(bound)}}
}

// uniforms draws the numbers of an opUniform, from the bits of [compiler.random].
func (c *compiler) uniforms(n *node) {
	state, out, size, at := c.whole(n.in[0]), c.result(n), n.shape.Size(), n.at.(bounds)
	c.then(func(f *frame) error {
		seed := view[uint64](f, state)
		drawUniforms(view[uint32](f, out)[:size], seed[0], seed[1], math.Float32bits(at.least), math.Float32bits(at.most))
		return nil
	}, state, out)
}

// drawUniforms fills to with the bits of float32 numbers between two bounds. Numbers that are not negative have the order of their bits.
func drawUniforms(to []uint32, hi, lo uint64, least, most uint32) {
	number := func(drawn uint32) uint32 { return max(min(math.Float32bits(float32(drawn)*0x1p-32), most), least) }
	for i := 1; i < len(to); i += 2 {
		hi, lo = nextPCG(hi, lo)
		drawn := dxsm(hi, lo)
		to[i-1], to[i] = number(uint32(drawn)), number(uint32(drawn>>32))
	}
	if len(to)%2 == 1 {
		to[len(to)-1] = number(uint32(dxsm(nextPCG(hi, lo))))
	}
}
