package flat

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// HasSameEnergies reports whether a network cannot tell rows [n·dim] from their images [n·dim], under weights near its first ones. An error says
// that Go cannot evaluate the network.
func HasSameEnergies(network models.Energy, rows, images []float64) (bool, error) {
	const rounding = 1e-4
	return haveCloseEnergies(network, rows, images, rounding)
}

// HasPeriods reports whether a network with random weights keeps its energies at rows [n·dim] of a domain when some of their periodic
// coordinates move by a period. No distance of two coordinates then exceeds one and a half periods.
func HasPeriods(network models.Energy, rows []float64, on *domain.Domain) (bool, error) {
	const tolerance = 0.02 // People write 3.14 for π.
	dim, images := network.Dim(), slices.Clone(rows)
	for i, v := range rows {
		in, isEvenRow := on.Interval(i%dim), i/dim%2 == 0
		if isUpper := v > (in.Lo+in.Hi)/2; in.Periodic && isUpper && isEvenRow {
			images[i] -= in.Width()
		} else if in.Periodic && !isUpper && !isEvenRow {
			images[i] += in.Width()
		}
	}
	return haveCloseEnergies(network, rows, images, tolerance)
}

// haveCloseEnergies is [HasSameEnergies] up to a share of the range of the energies.
func haveCloseEnergies(network models.Energy, rows, images []float64, tolerance float64) (bool, error) {
	energies, err := Evaluate(network, newView(network, nil).drawWeights(rng.New(0, rng.InitParams, 0, 1)), slices.Concat(rows, images))
	if err != nil {
		return false, err
	}
	ofRows, ofImages := energies[:len(energies)/2], energies[len(energies)/2:]
	return floats.Distance(ofRows, ofImages, math.Inf(1)) <= tolerance*(floats.Max(ofRows)-floats.Min(ofRows)), nil
}
