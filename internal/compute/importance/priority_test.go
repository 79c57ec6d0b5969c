package importance

import (
	"math"
	"math/rand/v2"
	"testing"

	"gonum.org/v1/gonum/stat"
)

// Standard normal draws with the weights exp(x) stand for N(1, 1). The weights have the mean √e, and an ESS of 1/e of the draws.
func TestAPrioritySampleFollowsItsWeights(t *testing.T) {
	const draws, n = 200_000, 4000
	random, s := rand.New(rand.NewPCG(1, 2)), NewPrioritySample[float64](n)
	for i := range draws {
		x := random.NormFloat64()
		s.Add(x, x-1000, random.Float64())
		if i == 2*n && s.Excess() < 0.1 {
			t.Errorf("a sample of half the draws lacks only %g of their weight", s.Excess())
		}
	}
	mean, std := stat.MeanStdDev(s.Items(), nil)
	if len(s.Items()) != n || math.Abs(mean-1) > 0.06 || math.Abs(std-1) > 0.05 || s.Excess() > 0.01 { // four standard errors
		t.Errorf("%d items with the mean %g and the deviation %g lack %g, want N(1, 1)", len(s.Items()), mean, std, s.Excess())
	}
	if logMean := s.LogSum() + 1000 - math.Log(draws); math.Abs(logMean-0.5) > 0.012 || math.Abs(s.ESS()/draws*math.E-1) > 0.1 {
		t.Errorf("the weights have the log mean %g and an ESS of %g", logMean, s.ESS())
	}
}
