package domain

import (
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Extend returns an energy on all of space that has at every point the value at its [Domain.Folded] state, for a sampler that knows no
// domains. For all of space it is the energy itself.
func (d *Domain) Extend(energy models.Energy) models.Energy {
	if d == nil {
		return energy
	}
	return extended{energy, d}
}

type extended struct {
	inner  models.Energy
	domain *Domain
}

func (e extended) Dim() int               { return e.inner.Dim() }
func (e extended) Params() []models.Param { return e.inner.Params() }

func (e extended) Energy(x *Node, weights []*Node) *Node {
	return e.inner.Energy(e.domain.Folded(x), weights)
}
