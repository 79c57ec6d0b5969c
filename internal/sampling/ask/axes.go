package ask

import (
	"slices"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/spectral"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// maxFreeAxes is the number of free coordinates up to which their own principal axes are computed: those of half an image of 32×32 take
// some seconds.
const maxFreeAxes = 2048

// covariance returns that of the leading model's data; nil unless its swaps use one.
func (p *Product) covariance() *spectral.Covariance {
	if p.lead().Ladder == nil {
		return nil
	}
	return spectral.Of(p.lead().noisy().NoiseConditional).Covariance()
}

// tunesLadder reports whether the rungs move during the burn-in. Only noise levels without a covariance stay as the training left them.
func (p *Product) tunesLadder() bool { return p.lead().Ladder == nil || p.covariance() != nil }

// withAxes returns e, the energy of c, with swaps and local steps along the principal axes of its free coordinates given the others. It
// returns e itself if the model has no covariance, if the rows have different gaps, and above maxFreeAxes.
func (c *conditioned) withAxes(e *models.Noisy) (*models.Noisy, error) {
	axes := c.p.covariance()
	switch {
	case axes == nil || c.ragged:
		return e, nil
	case len(c.free) == axes.Dim():
		return &models.Noisy{NoiseConditional: alongOwnAxes{c}, NoiseLevels: e.NoiseLevels}, nil
	case len(c.free) > maxFreeAxes:
		return e, nil
	}
	axes, err := axes.Given(c.free, e.SigmaMin)
	if err != nil {
		return nil, err
	}
	return models.Fit{Noise: &e.NoiseLevels, Covariance: axes}.Noisy(c), nil
}

// differ reports whether the rows of a question have their gaps in different places.
func (q question) differ() bool {
	return slices.ContainsFunc(q.gaps, func(gaps []bool) bool { return !slices.Equal(gaps, q.gaps[0]) })
}

// alongOwnAxes is a product without known coordinates, such as a model with a label. It keeps the axes and the κ of the leading model.
type alongOwnAxes struct{ *conditioned }

func (a alongOwnAxes) Covariance() *spectral.Covariance { return a.p.covariance() }

func (a alongOwnAxes) AlongAxes(in spectral.Input, weights []*Node) (energy, kappa *Node) {
	return a.product(a.Covariance().States(in.Coefficients), in.Coefficients, in.Sigma, weights)
}
