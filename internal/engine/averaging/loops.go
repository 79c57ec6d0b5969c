package averaging

import (
	"encoding/binary"
	"math"
)

// The loops over every parameter of every group. A function whose name ends in Fast does the first elements with vector instructions and
// returns their number: almost all on amd64, none elsewhere. Both ways round every element equally, so that the bits do not depend on the
// processor; explicit conversions prevent other processors from leaving a rounding out.

// decode32 reads len(dst) little-endian float32 numbers.
func decode32(dst []float32, data []byte) {
	for i := decode32Fast(dst, data); i < len(dst); i++ {
		dst[i] = math.Float32frombits(binary.LittleEndian.Uint32(data[4*i:]))
	}
}

// encode32 writes what decode32 reads.
func encode32(data []byte, x []float32) {
	for i := encode32Fast(data, x); i < len(x); i++ {
		binary.LittleEndian.PutUint32(data[4*i:], math.Float32bits(x[i]))
	}
}

// decode16 reads len(dst) bfloat16 numbers.
func decode16(dst []float32, data []byte) {
	for i := decode16Fast(dst, data); i < len(dst); i++ {
		dst[i] = math.Float32frombits(uint32(binary.LittleEndian.Uint16(data[2*i:])) << 16)
	}
}

// encode16 writes x as bfloat16 numbers.
func encode16(data []byte, x []float32) {
	for i := encode16Fast(data, x); i < len(x); i++ {
		binary.LittleEndian.PutUint16(data[2*i:], toBF16(x[i]))
	}
}

// scale writes q·s, a block of int8, to dst.
func scale(dst []float32, q []byte, s float32) {
	for i := scaleFast(dst, q, s); i < len(dst); i++ {
		dst[i] = float32(int8(q[i])) * s
	}
}

// corrected writes x + residual to y and returns the largest absolute value, or NaN if one element is NaN.
func corrected(y, x, residual []float32) float32 {
	largest, done := largestFast(y, x, residual)
	top := math.Float32bits(largest) // absolute values have the same order as their bits, with infinity and NaN last
	for i := done; i < len(x); i++ {
		y[i] = x[i] + residual[i]
		top = max(top, math.Float32bits(y[i])&^signBit)
	}
	return math.Float32frombits(top)
}

// quantiseBy writes round(y·inverse) to q, in a tie to the even number, and y − q·s to residual.
func quantiseBy(q []byte, residual, y []float32, inverse, s float32) {
	for i := quantiseFast(q, residual, y, inverse, s); i < len(y); i++ {
		k := int8(math.Float32bits(float32(y[i]*inverse) + roundToUnit)) // the addition rounds to an integer
		q[i] = byte(k)
		residual[i] = y[i] - float32(float32(k)*s)
	}
}

// squaredDistance is Σ (x − y)², in four sums by i mod 4, which are added at the end.
func squaredDistance(x, y []float32) float64 {
	var sums [4]float64
	for i := distanceFast(&sums, x, y); i < len(x); i++ {
		d := float64(x[i]) - float64(y[i])
		sums[i%4] += float64(d * d)
	}
	return sums[0] + sums[1] + sums[2] + sums[3]
}

// weighFour writes (w₀·x₀ + w₁·x₁) + (w₂·x₂ + w₃·x₃) to dst.
func weighFour(dst []float64, x *[4][]float32, w *[4]float64) {
	for i := weighFourFast(dst, x, w); i < len(dst); i++ {
		dst[i] = float64(float64(w[0]*float64(x[0][i]))+float64(w[1]*float64(x[1][i]))) + float64(float64(w[2]*float64(x[2][i]))+float64(w[3]*float64(x[3][i])))
	}
}

// quotient writes s/total to dst.
func quotient(dst []float32, s []float64, total float64) {
	for i := quotientFast(dst, s, total); i < len(dst); i++ {
		dst[i] = float32(s[i] / total)
	}
}

// add writes dst + x to dst.
func add[T float32 | float64](dst, x []T) {
	x = x[:len(dst)]
	for i, v := range x {
		dst[i] += v
	}
}

// subtract writes x − y to dst.
func subtract(dst, x, y []float32) {
	for i := subtractFast(dst, x, y); i < len(dst); i++ {
		dst[i] = x[i] - y[i]
	}
}
