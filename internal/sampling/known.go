package sampling

import (
	"errors"
	"fmt"
	"math"

	"github.com/kelvin-ebm/kelvin/internal/compute/mixing"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// KnownFacts returns the known properties of the distribution that a sampler draws from. If an option changes the distribution from
// exp(−E)/Z, there are none, and because names the option.
func KnownFacts(e models.Energy, s samplers.Config) (facts models.Facts, because string) {
	k, ok := e.(models.Known)
	if !ok {
		return models.Facts{}, ""
	}
	if key := s.OtherTarget(); key != "" {
		return models.Facts{}, fmt.Sprintf("mean, variance and log Z are only known for the distribution without sampler.%s", key)
	}
	return k.Known(), ""
}

// CheckNormalisable returns an error if exp(−E) has no integral, since there is then no distribution at β = 1 and no log Z.
func CheckNormalisable(e models.Energy, s samplers.Config) error {
	if why := improper(e, s); why != "" {
		return advice.Fail(errors.New(why), ": use a box, such as ", exampleBox)
	}
	return nil
}

// improper returns why there is no distribution to sample; "" if there is one.
func improper(e models.Energy, s samplers.Config) string {
	if _, walled := s.Bounds(); walled || len(s.Clamp) == 2 {
		return ""
	}
	if i, ok := e.(models.Improper); ok {
		return i.Improper()
	}
	return ""
}

// comparisons compares samples [n·dim], where row i belongs to chain i mod chains, with the known mean and variance. Standard errors come
// from the independent chains; with fewer than three, there are no comparisons.
func comparisons(f models.Facts, x []float32, dim, chains int) (out []tempering.Comparison) {
	chains = min(chains, len(x)/dim)
	if chains < 3 || len(f.Mean) != dim || len(f.Variance) != dim {
		return nil
	}
	for j := range dim {
		away := func(row []float32) float64 { return float64(row[j]) - f.Mean[j] }
		mean, meanErr := MeanAndError(chainMeans(x, dim, chains, away))
		variance, varianceErr := MeanAndError(chainMeans(x, dim, chains, func(row []float32) float64 { return away(row) * away(row) }))
		out = append(out, tempering.Comparison{Statistic: fmt.Sprintf("mean of x_%d", j), Value: f.Mean[j] + mean, Err: meanErr, Known: f.Mean[j]})
		if varianceErr > 1e-6*f.Variance[j] { // otherwise all states have the same distance from the mean, like bits from ½, and there is nothing to compare
			out = append(out, tempering.Comparison{Statistic: fmt.Sprintf("variance of x_%d", j), Value: variance, Err: varianceErr, Known: f.Variance[j]})
		}
	}
	return out
}

// compare adds the comparisons with known values to a round, for the samples and log Z.
func compare(r *tempering.Round, f models.Facts, x []float32, dim int) {
	r.Known = comparisons(f, x, dim, r.Ladders)
	if z := r.LogZ; z != nil && f.LogZ != nil && mixing.LogZ.HasRestarts(r.Restarts, r.Ladders) && z.BridgeErr > 0 && !math.IsInf(z.Bridge, 0) {
		r.Known = append(r.Known, tempering.Comparison{Statistic: "log Z", Value: z.Bridge, Err: z.BridgeErr, Known: *f.LogZ})
	}
}
