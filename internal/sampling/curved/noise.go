package curved

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

const (
	noiseParts = 4
	linearUpTo = 2 // the residual up to which its compression is about linear
	// minTail is the smallest share of Laplace's distribution. Its residuals have the tails of Cauchy's, whatever the rows were.
	minTail = 0.03
)

// Noise is the distribution of a residual e: asinh(e / linearUpTo) is a mixture of normal distributions, and of Laplace's.
type Noise struct {
	Weights, Means, Stds []float64 // [noiseParts]
	Tail                 float64   // the weight of Laplace's distribution
}

// fitNoise fits the noise to residuals by EM, from components at their quantiles.
func fitNoise(residuals []float64) Noise {
	const quantiles = 768                              // that stand for all residuals
	const iterations, priorRows, priorStd = 16, 4, 0.3 // the prior keeps a component from collapsing onto equal rows
	values := make([]float64, len(residuals))
	for i, e := range residuals {
		values[i] = math.Asinh(e / linearUpTo)
	}
	slices.Sort(values)
	values = rng.Evenly(values, 1, quantiles)
	n := Noise{Tail: 1.0 / (noiseParts + 1)}
	for k := range noiseParts {
		n.Weights = append(n.Weights, n.Tail)
		n.Means, n.Stds = append(n.Means, values[len(values)*(2*k+1)/(2*noiseParts)]), append(n.Stds, priorStd*float64(1+k%2))
	}
	for range iterations {
		var counts, sums, squares [noiseParts]float64
		for _, u := range values {
			parts, all := n.densities(u)
			for k, part := range parts {
				counts[k] += part / all
				sums[k] += part / all * (u - n.Means[k])
				squares[k] += part / all * (u - n.Means[k]) * (u - n.Means[k])
			}
		}
		n.Tail = max(minTail, 1-floats.Sum(counts[:])/float64(len(values)))
		for k, count := range counts {
			shift := sums[k] / (count + priorRows)
			n.Weights[k], n.Means[k] = count+priorRows, n.Means[k]+shift
			n.Stds[k] = math.Sqrt((squares[k]+priorRows*priorStd*priorStd)/(count+priorRows) - shift*shift)
		}
		floats.Scale((1-n.Tail)/floats.Sum(n.Weights), n.Weights)
	}
	return n
}

// densities returns the weighted densities of the normal components at a compressed residual, and the whole density.
func (n Noise) densities(u float64) (parts [noiseParts]float64, all float64) {
	all = n.Tail / 2 * math.Exp(-math.Abs(u))
	for k := range parts {
		off := (u - n.Means[k]) / n.Stds[k]
		parts[k] = n.Weights[k] * math.Exp(-off*off/2) / (n.Stds[k] * math.Sqrt2 * math.SqrtPi)
		all += parts[k]
	}
	return parts, all
}

func (n Noise) logDensity(e float64) float64 {
	_, all := n.densities(math.Asinh(e / linearUpTo))
	return math.Log(all / math.Hypot(linearUpTo, e))
}

func (n Noise) draw(z *rng.Stream) float64 {
	left := z.Float64()
	for k, w := range n.Weights {
		if left -= w; left < 0 {
			return linearUpTo * math.Sinh(n.Means[k]+n.Stds[k]*z.Normal())
		}
	}
	return linearUpTo * math.Sinh(math.Log((1-z.Float64())/(1-z.Float64()))) // the difference of two exponential numbers
}
