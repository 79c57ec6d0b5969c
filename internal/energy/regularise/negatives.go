package regularise

import (
	"math"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/fit/importance"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// This file has the search for a loss that takes no further terms, but raises the mean energy of its negatives.

// maxReplacedShare of the negatives give way to the search. Distant points have large gradients, which a loop need not clip.
const maxReplacedShare = 1.0 / 128

// HasRoom reports whether outliers have put the wall so far out that the search has space within it.
func (t *Terms) HasRoom() bool { return t.anchors().inner < t.Wall.Radius() }

// ReplaceNegatives is [Terms.Step] without a prior. It puts the minima that are to be raised in the place of the last negatives [n·dim],
// each with a chance that gives it its weight. If the search finds nothing, all negatives stay.
func (t *Terms) ReplaceNegatives(negatives []float32, step int, state []float32, network Network) error {
	points, err := t.Step(step, state, network)
	if err != nil {
		return err
	}
	shares := backend.To64(points.Weights[t.numAnchors():])
	total := -floats.Sum(shares)
	stream := rng.New(t.Seed, rng.Regularise, uint64(step)+1, 1)
	dim := len(points.X) / len(points.Weights)
	n := len(negatives) / dim
	replaced := int(math.Floor(float64(min(total, maxReplacedShare)*float64(n)) + stream.Float64()))
	if replaced == 0 {
		return nil
	}
	floats.Scale(-1/total, shares)
	for k, i := range importance.Systematic(shares, replaced, stream.Float64()) {
		copy(negatives[(n-1-k)*dim:], points.X[(t.numAnchors()+i)*dim:][:dim])
	}
	return nil
}
