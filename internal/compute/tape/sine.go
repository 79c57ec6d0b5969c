package tape

import "math"

// Constants of [sine], which vectors_amd64.s uses too.
const (
	maxAngle = 0x1p40 // beyond it the three parts of π/2 may leave too few digits

	halfPiHigh   = 0x1.921fb54442d18p0
	halfPiMiddle = 0x1.1a62633145c07p-54
	halfPiLow    = math.Pi/2 - halfPiHigh - halfPiMiddle
)

// Taylor's series of sin(r)/r and of cos r in r², the highest power first. For |r| ≤ π/4 the next terms are below 1e-17.
var (
	sineSeries = [...]float64{
		1.0 / 355687428096000, -1.0 / 1307674368000, 1.0 / 6227020800, -1.0 / 39916800, 1.0 / 362880, -1.0 / 5040, 1.0 / 120, -1.0 / 6, 1,
	}
	cosineSeries = [...]float64{
		1.0 / 20922789888000, -1.0 / 87178291200, 1.0 / 479001600, -1.0 / 3628800, 1.0 / 40320, -1.0 / 720, 1.0 / 24, -0.5, 1,
	}
)

// sine returns sin(x + quarterTurns·π/2) for |x| ≤ maxAngle. It has the bits of the vector code, which leaves all lanes to Go if one has a
// larger angle: a row's results must not depend on the other rows.
func sine(x float64, quarterTurns int64) float64 {
	n := math.RoundToEven(x * (2 / math.Pi))
	r := math.FMA(-n, halfPiLow, math.FMA(-n, halfPiMiddle, math.FMA(-n, halfPiHigh, x)))
	quadrant := int64(n) + quarterTurns
	series, factor := &sineSeries, r
	if quadrant&1 != 0 {
		series, factor = &cosineSeries, 1
	}
	if quadrant&2 != 0 {
		factor = -factor
	}
	sum := series[0]
	for _, term := range series[1:] {
		sum = math.FMA(sum, r*r, term)
	}
	return sum * factor
}
