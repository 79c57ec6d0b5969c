package interval

import (
	"math"

	. "github.com/gomlx/gomlx/core/graph"
)

// This file has the normal distribution within an interval.

// LogNormalMass returns the logarithm of the share of N(mean, std²) between lo and hi, which may be infinite.
func LogNormalMass(lo, hi, mean, std float64) float64 {
	lo, hi = (lo-mean)/(std*math.Sqrt2), (hi-mean)/(std*math.Sqrt2)
	if lo < 0 { // in the lower tail, or around the mean: mirrored, so that no difference of numbers close to 2 is taken
		lo, hi = -hi, -lo
	}
	return math.Log((math.Erfc(lo) - math.Erfc(hi)) / 2)
}

// TruncatedNormal turns standard normals z into draws of that distribution between lo and hi, all of one shape. A number inside does not
// change. For a number outside, its position in the tail gives a uniform number, from which a position inside is computed. It is exact to
// the precision of float32's error function if the interval holds more than a thousandth of the distribution.
func TruncatedNormal(z, lo, hi *Node) *Node {
	below, above := NormalCDF(lo), NormalCDF(Neg(hi))
	const minMass = 0x1p-100 // avoids NaN for a tail without mass
	u := Where(LessThan(z, lo), Div(NormalCDF(z), MaxScalar(below, minMass)), Div(NormalCDF(Neg(z)), MaxScalar(above, minMass)))
	drawn := normalQuantile(Add(below, Mul(u, Sub(OneMinus(below), above))))
	return Where(LogicalOr(LessThan(z, lo), GreaterThan(z, hi)), drawn, z)
}

// NormalCDF is Φ.
func NormalCDF(x *Node) *Node { return MulScalar(OnePlus(Erf(DivScalar(x, math.Sqrt2))), 0.5) }

// normalQuantile is Φ⁻¹, of a probability kept 1e-7 away from 0 and 1, by Giles' polynomials for the inverse of the error
// function in single precision ("Approximating the erfinv function", 2012).
func normalQuantile(p *Node) *Node {
	p = MinScalar(MaxScalar(p, 1e-7), 1-1e-7)
	w := Neg(Log(MulScalar(Mul(p, OneMinus(p)), 4)))
	center := polynomial(AddScalar(w, -2.5), 2.81022636e-08, 3.43273939e-07, -3.5233877e-06, -4.39150654e-06, 0.00021858087,
		-0.00125372503, -0.00417768164, 0.246640727, 1.50140941)
	tails := polynomial(AddScalar(Sqrt(MaxScalar(w, 0)), -3), -0.000200214257, 0.000100950558, 0.00134934322, -0.00367342844,
		0.00573950773, -0.0076224613, 0.00943887047, 1.00167406, 2.83297682)
	factor := Where(LessThan(w, ConstAs(w, 5)), center, tails)
	return MulScalar(Mul(factor, AddScalar(MulScalar(p, 2), -1)), math.Sqrt2)
}

// polynomial has its coefficients from the highest power down.
func polynomial(x *Node, coefficients ...float64) *Node {
	sum := MulScalar(OnesLike(x), coefficients[0])
	for _, c := range coefficients[1:] {
		sum = AddScalar(Mul(sum, x), c)
	}
	return sum
}
