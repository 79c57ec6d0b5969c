package sampling

import (
	"fmt"
	"math"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file tells when float32 is too coarse for a distribution. Chains that compute in it agree on a wrong one, and so do all chains if
// the data in the energy were rounded to it.

// inFloat64 is the cure for both.
const inFloat64 = "write the energy in float64 (in JAX set jax_enable_x64, in PyTorch use tensors of torch.float64) and leave the kernel to Kelvin"

const (
	minSpacings  = 8   // of float32 within a standard deviation of a coordinate
	coarseEnergy = 0.1 // spacing of the energies, in nats, from which the density is visibly wrong
	// maxEnergySpread is the standard deviation of the energies, as a share of their mean, below which a constant explains their size.
	maxEnergySpread = 0.01
)

// spacing returns the distance from |v| to the next larger float32.
func spacing(v float64) float64 {
	at := float32(math.Abs(v))
	return float64(math.Nextafter32(at, math.MaxFloat32) - at)
}

// checkRounding adds findings about the rounding of real states x [n·dim] and of their energies [n] to a round, and the rounding of the
// energies to the error of its log Z.
func checkRounding(r *tempering.Round, x, energy []float64, dim int, names []string) {
	n := len(x) / dim
	if n < 2 || r.Discrete {
		return
	}
	for j := range dim {
		mean, stdErr := MeanAndError(rng.Column(x, dim, j))
		if std, step := stdErr*math.Sqrt(float64(n)), spacing(mean); std < minSpacings*step && n >= 100 {
			r.AddCheck(tempering.Advice{Code: "rounding", Level: "bad",
				Problem: fmt.Sprintf("%s has a standard deviation of %.2g at %.7g, where float32 has steps of %.2g", namesOr(names, dim)[j], step*math.Round(1e3*std/step)/1e3, mean, step),
				Remedy:  fmt.Sprintf("%s, or subtract %.7g from this parameter and from its data", inFloat64, mean)})
			break
		}
	}
	if len(energy) == 0 {
		return
	}
	mean, stdErr := MeanAndError(energy)
	step := spacing(mean)
	if z := r.LogZ; z != nil {
		z.BridgeErr = math.Hypot(z.BridgeErr, step/2)
	}
	// Chains that are stuck far up have large energies too, but not one that they share.
	if isConstant := stdErr*math.Sqrt(float64(len(energy))) < maxEnergySpread*math.Abs(mean); step >= coarseEnergy && isConstant {
		r.AddCheck(tempering.Advice{Code: "rounding", Level: "warn",
			Problem: fmt.Sprintf("energies near %.3g have steps of %.2g nats in float32, which distort the density and log Z", mean, step),
			Remedy:  "leave the constant out of the energy, or " + inFloat64})
	}
}
