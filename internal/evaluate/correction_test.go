package evaluate

import (
	"math"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// Lognormal weights with the variance v have an effective share of exp(−v), whatever factor each component has.
func TestTheEffectiveShareIgnoresFactorsAndSeesOneHeavyWeight(t *testing.T) {
	const components, each, variance = 100, 200, 0.8
	stream := rng.New(1, rng.Evaluate, 0, 0)
	var logWeights []float64
	var owners []int
	for k := range components {
		for range each {
			logWeights, owners = append(logWeights, 4.0*float64(k)/components+math.Sqrt(variance)*stream.Normal()), append(owners, k)
		}
	}
	if got, want := predictEffectiveShare(logWeights, owners), math.Exp(-variance); math.Abs(got/want-1) > 0.12 { // four errors of a sum of squares
		t.Errorf("a share of %g, want %g", got, want)
	}
	within := predictEffectiveShare(logWeights, owners)
	for range 5 * len(owners) {
		logWeights, owners = append(logWeights, math.Inf(-1)), append(owners, stream.IntN(components+1))
	}
	if got := predictEffectiveShare(logWeights, owners); got != within {
		t.Errorf("with draws beyond a bound, a share of %g, want %g as without them", got, within)
	}
	// A factor from these very draws would leave this one only the hundredth of the mass that its component has.
	logWeights[0] = 10
	if got := predictEffectiveShare(logWeights, owners); got > 0.01 {
		t.Errorf("with one draw that outweighs its component, a share of %g, want next to none", got)
	}
}
