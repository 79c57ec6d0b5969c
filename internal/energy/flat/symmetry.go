package flat

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// HasSameEnergies reports whether a network cannot tell rows [n·dim] from their images [n·dim], under weights near its first ones. An error says
// that Go cannot evaluate the network.
func HasSameEnergies(network models.Energy, rows, images []float64) (bool, error) {
	const rounding = 1e-4 // of the range of the energies
	energies, err := Evaluate(network, newView(network, nil).drawWeights(rng.New(0, rng.InitParams, 0, 1)), slices.Concat(rows, images))
	if err != nil {
		return false, err
	}
	ofRows, ofImages := energies[:len(energies)/2], energies[len(energies)/2:]
	return floats.Distance(ofRows, ofImages, math.Inf(1)) <= rounding*(floats.Max(ofRows)-floats.Min(ofRows)), nil
}
