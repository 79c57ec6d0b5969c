package blocks

import (
	"encoding/binary"
	"math"

	"github.com/gomlx/compute"
	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"

	"github.com/kelvin-ebm/kelvin/internal/compute/lanes"
)

// Capabilities implements [compute.Backend]. The default generator is that of [compiler.random], and named ones run on the inner backend.
func (b *Backend) Capabilities() compute.Capabilities {
	c := b.Backend.Capabilities()
	c.DefaultRNGAlgorithm, c.DefaultRNGStateShape = compute.RNGDefault, compute.RNGPhilox.StateShape()
	return c
}

type randomAttributes struct {
	bits      shapes.Shape
	algorithm compute.RNGAlgorithm
}

// isOwnRandom reports whether a node is a result of the default generator.
func isOwnRandom(n *node) bool {
	return n.op == compute.OpTypeRNGBitGenerator && n.attributes.(randomAttributes).algorithm == compute.RNGDefault
}

// random draws bits by PCG-DXSM from the first two numbers of the state, least byte first. Unlike [compute.RNGPCG] it uses all 64 bits of a
// draw for smaller numbers too.
func (c *compiler) random(n *node) {
	state, out, bytes := c.whole(n.in[0]), c.result(n), bytesOf(n.shape)
	c.then(func(f *frame) error {
		seed, to := view[uint64](f, state), f.bytes(out)[:bytes]
		pcg := lanes.PCG{Hi: seed[0], Lo: seed[1]}
		for ; len(to) >= 8; to = to[8:] {
			pcg = pcg.Next()
			binary.LittleEndian.PutUint64(to, pcg.Bits())
		}
		if len(to) > 0 {
			var last [8]byte
			binary.LittleEndian.PutUint64(last[:], pcg.Next().Bits())
			copy(to, last[:])
		}
		return nil
	}, state, out)
}

// stateAfter returns the state of the generator of [compiler.random] after it has drawn the bits.
func (c *compiler) stateAfter(n *node) {
	in, out, draws := c.whole(n.in[0]), c.result(n), (bytesOf(n.attributes.(randomAttributes).bits)+7)/8
	c.then(func(f *frame) error {
		seed, to := view[uint64](f, in), view[uint64](f, out)[:n.shape.Size()]
		copy(to, seed)
		pcg := lanes.PCG{Hi: seed[0], Lo: seed[1]}
		for range draws {
			pcg = pcg.Next()
		}
		to[0], to[1] = pcg.Hi, pcg.Lo
		return nil
	}, in, out)
}

// minUniforms is the number of uniform numbers from which they are made in one pass.
const minUniforms = 1 << 12

// bounds are the least and the largest number of an opUniform.
type bounds struct{ lower, upper float32 }

// uniform returns an opUniform for a node that ends the uniform numbers of package samplers, min(|bits·2⁻³²|, most), or that gives such numbers a lower
// bound; else nil.
func uniform(n *node) *node {
	bound, known := evenly(n.in[1])
	x := n.in[0]
	if !known || !(bound > 0) || n.shape.Size() < minUniforms || !x.shape.Equal(n.shape) {
		return nil
	}
	if n.op == compute.OpTypeMax {
		if at, ok := x.attributes.(bounds); ok && at.lower == 0 && float32(bound) <= at.upper {
			return &node{op: opUniform, in: x.in, shape: n.shape, attributes: bounds{float32(bound), at.upper}}
		}
		return nil
	}
	for _, op := range []compute.OpType{compute.OpTypeAbs, compute.OpTypeMul, compute.OpTypeConvertDType} {
		if x.op != op || x.shape.DType != dtypes.Float32 || !x.in[0].shape.EqualDimensions(n.shape) {
			return nil
		}
		if op == compute.OpTypeMul {
			if scale, _ := evenly(x.in[1]); scale != 0x1p-32 {
				return nil
			}
		}
		x = x.in[0]
	}
	if !isOwnRandom(x) || x.shape.DType != dtypes.Uint32 {
		return nil
	}
	return &node{op: opUniform, in: x.in, shape: n.shape, attributes: bounds{0, float32(bound)}}
}

// uniforms draws the numbers of an opUniform, from the bits of [compiler.random].
func (c *compiler) uniforms(n *node) {
	const together = 128 // vectors: their bits stay in the first-level cache until they are converted
	state, next, out, at, vectors := c.whole(n.in[0]), c.temporary(16), c.result(n), n.attributes.(bounds), up(n.shape.Size(), lanes.Lanes)
	for from := 0; from < vectors; from, state = from+together, next {
		c.now(instr{kernel: lanes.Uniforms, out: out.plus(from * vector), a: state, d: next,
			op: lanes.Op{N: int64(min(together, vectors-from)), X: int64(math.Float32bits(at.lower)), Y: int64(math.Float32bits(at.upper))}})
	}
}
