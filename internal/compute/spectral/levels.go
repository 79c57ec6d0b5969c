package spectral

import (
	"math"

	"gonum.org/v1/gonum/floats"
)

// NoiseLosing returns the σ at which the best linear denoiser loses a given share of the variance, in (0, 1).
func (c *Covariance) NoiseLosing(share float64) float64 {
	const resolution = 1.02
	allowed := share * floats.Sum(c.Variances)
	for noise := allowed / float64(c.Dim()); ; noise *= resolution {
		lost := 0.0
		for _, v := range c.Variances {
			lost += v * noise / (v + noise)
		}
		if lost >= allowed {
			return math.Sqrt(noise)
		}
	}
}

// AxesAbove returns Σλ/(λ + σ²), the effective number of axes whose variance exceeds that of the noise σ.
func (c *Covariance) AxesAbove(sigma float64) (axes float64) {
	for _, v := range c.Variances {
		axes += v / (v + float64(sigma*sigma))
	}
	return axes
}

// Sensitivity returns ∫‖κ(1 − κ)‖ d log σ between two levels, with κ = λ/(λ + σ²). The barrier is proportional to it if the variances of
// each state differ from the λ by factors that the swaps do not know: κ(1 − κ) is the derivative of κ by log λ.
func (c *Covariance) Sensitivity(sigmaMin, sigmaMax float64) (integral float64) {
	const points = 64
	step := math.Log(sigmaMax/sigmaMin) / points
	for i := range points {
		sigma := sigmaMin * math.Exp((float64(i)+0.5)*step)
		squares := 0.0
		for _, v := range c.Variances {
			kappa := v / (v + sigma*sigma)
			squares += math.Pow(kappa*(1-kappa), 2)
		}
		integral += step * math.Sqrt(squares)
	}
	return integral
}
