package lanes

import (
	"math"
	"math/bits"
)

// PCG is the state of PCG-DXSM, the generator of math/rand/v2 and of GoMLX's Go backend. As a value it stays in registers.
type PCG struct{ Hi, Lo uint64 }

// Next returns the following state.
func (p PCG) Next() PCG {
	const mulHi, mulLo, incHi, incLo = 2549297995355413924, 4865540595714422341, 6364136223846793005, 1442695040888963407
	high, low := bits.Mul64(p.Lo, mulLo)
	low, carry := bits.Add64(low, incLo, 0)
	high, _ = bits.Add64(high, p.Hi*mulLo+p.Lo*mulHi+incHi, carry)
	return PCG{high, low}
}

// Bits returns the random bits of a state.
func (p PCG) Bits() uint64 {
	hi := (p.Hi ^ p.Hi>>32) * 0xda942042e4dd58b5
	return (hi ^ hi>>48) * (p.Lo | 1)
}

func (o *Op) uniforms() {
	state, y := *(*PCG)(o.A), numbers(o.Out, o.N*Lanes)
	lower, upper := math.Float32frombits(uint32(o.X)), math.Float32frombits(uint32(o.Y))
	number := func(drawn uint32) float32 { return max(min(float32(drawn)*0x1p-32, upper), lower) }
	for i := 0; i < len(y); i += 2 {
		state = state.Next()
		drawn := state.Bits()
		y[i], y[i+1] = number(uint32(drawn)), number(uint32(drawn>>32))
	}
	*(*PCG)(o.D) = state
}
