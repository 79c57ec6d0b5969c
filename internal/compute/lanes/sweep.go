package lanes

import (
	"unsafe"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// Link is a coupling of a number with another one in [Sweep]. The first two links of each number hold its field and its logarithm under the
// reference in place of a coupling.
type Link struct {
	Weight float32
	At     int32 // the other number
}

// Chains is what the 16 chains of a [Sweep] have of their own. It begins at a multiple of 64 bytes. A random number is that of Philox4x32-10 at the
// counter (Scan, Row, draws before / 4, Purpose).
type Chains struct {
	Beta, Rest    [Lanes]float32 // β, and 1 − β, the weight of the reference
	Row           [Lanes]uint32
	random        [4][Lanes]uint32 // of four sites
	Scan, Purpose uint32
	Key           [2]uint32
	_             [12]uint32 // up to a multiple of 64 bytes
}

// uniform is the random number of a lane, in (0, 1).
func (c *Chains) uniform(draw int64, lane int) float32 {
	bits := rng.Philox4x32([4]uint32{c.Scan, c.Row[lane], uint32(draw >> 2), c.Purpose}, c.Key)[draw&3]
	return fma(float32(int32(bits>>1)), 0x1p-31, 0x1p-32)
}

// sweep is [Sweep] in plain Go.
func (o *Op) sweep() {
	c := (*Chains)(o.C)
	number := unsafe.Slice((*int32)(o.B), o.X+1)
	link := unsafe.Slice((*int32)(unsafe.Add(o.B, 4*(o.X+1))), number[o.X]+1)
	links, x := unsafe.Slice((*Link)(o.A), link[len(link)-1]), numbers(o.Out, int64(number[o.X])*Lanes)
	for site := o.N; site < o.M; site++ {
		from, to := number[site], number[site+1]
		weights := make([]float32, to-from)
		for lane := range Lanes {
			u, maxLogit := c.uniform(o.Y+site-o.N, lane), float32(-0x1p127)
			for k := range weights {
				of := links[link[int(from)+k]:link[int(from)+k+1]]
				field := of[0].Weight
				for _, l := range of[2:] {
					field = fma(l.Weight, x[int(l.At)*Lanes+lane], field)
				}
				rest := c.Rest[lane] * of[1].Weight
				weights[k] = fma(c.Beta[lane], field, rest)
				maxLogit = larger(maxLogit, weights[k])
			}
			value := drawn(weights, u, maxLogit, o.Z == 1)
			for k := range weights {
				x[(int(from)+k)*Lanes+lane] = 0
			}
			if value >= 0 {
				x[(int(from)+value)*Lanes+lane] = 1
			}
		}
	}
}

// drawn draws a value from the logarithms of the weights, which it writes over; −1 is the 0 of a bit.
func drawn(weights []float32, u, maxLogit float32, bit bool) int {
	if bit {
		other := u*(1+expNormal(absolute(weights[0]))) < 1
		if (weights[0] > 0) != other {
			return 0
		}
		return -1
	}
	total := float32(0)
	for k, w := range weights {
		weights[k] = expNormal(w - maxLogit)
		total += weights[k]
	}
	top, sum := -1, float32(0)
	u *= total
	for k, w := range weights {
		if w == 1 && top < 0 {
			top = k
			continue
		}
		if sum += w; u < sum {
			return k
		}
	}
	if top < 0 {
		return len(weights) - 1
	}
	return top
}
