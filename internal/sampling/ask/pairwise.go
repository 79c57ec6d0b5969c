package ask

import (
	"context"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// maxPairedDim is the largest number of free coordinates whose couplings are held as a matrix.
const maxPairedDim = 4096

// IsPairwise reports whether an energy of discrete states has only fields and couplings of pairs of sites.
func IsPairwise(e models.Network) bool {
	_, pairwise := e.(*models.Pairwise)
	_, bonded := e.(models.Bonded)
	return pairwise || bonded
}

// ofOneRow returns the energy of the gaps of a question with one row, and its weights. Sums and conditionals of pairwise models are
// pairwise too, and as such they get Gibbs sweeps, which mix far faster than gradient steps. Their fields are the gradient at 0, and their
// couplings its changes along the axes.
func (p *Product) ofOneRow(ctx context.Context, c *conditioned, q question) (models.Energy, []float32, error) {
	e, theta, dim := c.energy(q.cells), c.weights(q.known, q.gaps, q.noise), c.Dim()
	if p.label != nil || dim > maxPairedDim || slices.ContainsFunc(p.terms, func(t *term) bool { return !t.Pairwise }) {
		return e, theta, nil
	}
	points := make([]float64, (dim+1)*dim)
	for j := range dim {
		points[(j+1)*dim+j] = 1
	}
	energy, gradient, err := engine.AtPoints(ctx, p.backend, e, theta, points, true)
	if err != nil {
		return nil, nil, err
	}
	space := e.(models.Discrete).Space()
	exists := func(j int) bool { return j%space.Width() < space.ValuesOf(j/space.Width()) }
	fields, couplings := make([]float64, dim), make([]float64, dim*dim)
	for a := range dim {
		if !exists(a) {
			continue
		}
		fields[a] = -gradient[a]
		for b := a + 1; b < dim; b++ {
			if exists(b) && b/space.Width() > a/space.Width() {
				couplings[a*dim+b] = gradient[b] - gradient[(a+1)*dim+b]
			}
		}
	}
	pairwise, err := models.NewHamiltonian(space, fields, couplings, energy[0])
	if err != nil {
		return nil, nil, err
	}
	return pairwise, backend.To32(models.InitParams(pairwise, 0)), nil
}
