package em

import "math"

// This file has the log density of the standard multivariate Student distribution, in nats:
//
//	logDensity := em.StudentLogPeak(degrees, dim) - em.StudentLogDecay(squaredNorm, degrees, dim)

// StudentLogPeak returns the log density at 0.
func StudentLogPeak(degrees float64, dim int) float64 {
	upper, _ := math.Lgamma((degrees + float64(dim)) / 2) // The other result is a sign.
	lower, _ := math.Lgamma(degrees / 2)
	return upper - lower - float64(float64(dim)/2*math.Log(degrees*math.Pi))
}

// StudentLogDecay returns by how much the log density is lower at a squared distance from 0.
func StudentLogDecay(square, degrees float64, dim int) float64 {
	return float64((degrees + float64(dim)) / 2 * math.Log(1+square/degrees))
}

// DecayBound gives a lower bound of [StudentLogDecay] in a fraction of its time. The bits of a number are the chord of its binary logarithm.
type DecayBound struct{ perSquare, perBit float64 }

// NewDecayBound returns that of a distribution whose scale matrix is a variance times the identity.
func NewDecayBound(degrees, variance float64, dim int) DecayBound {
	const perOctave = 1 << 52
	return DecayBound{1 / (degrees * variance), (degrees + float64(dim)) / 2 * math.Ln2 / perOctave}
}

// At returns the bound at a squared distance from 0.
func (b DecayBound) At(square float32) float64 {
	const one = 1023 << 52
	return float64(b.perBit * float64(int64(math.Float64bits(1+float64(float64(square)*b.perSquare)))-one))
}
