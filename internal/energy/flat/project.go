package flat

import (
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Projected is a network that gets the states beyond an ellipsoid moved onto its surface, towards its centre. The energy is thus bounded. An
// MLP that falls linearly in some direction would otherwise move all mass into the heavy tails of a mixture that it corrects.
type Projected struct {
	models.Network // a [models.Energy]
	Onto           Base
	Domain         *domain.Domain // whose angles are not moved; may be nil
}

// Coupled implements [models.Coupled].
func (p Projected) Coupled() bool { return models.IsCoupled(p.Network.(models.Energy)) }

// Energy implements [models.Energy].
func (p Projected) Energy(x *Node, weights []*Node) *Node { return p.Prepare(weights)(x) }

// Prepare implements [models.Preparer].
func (p Projected) Prepare(weights []*Node) models.Fn {
	network := models.At(p.Network.(models.Energy), weights)
	return func(x *Node) *Node {
		centred, outer, radius := nodes{ConstAs(x, []float64(p.Onto))}.measure(x)
		if p.Domain.Angles() > 0 {
			isMoved := make([]float64, p.Dim())
			for j := range isMoved {
				if !p.Domain.Interval(j).Periodic {
					isMoved[j] = 1
				}
			}
			centred = Mul(centred, ConstAs(x, [][]float64{isMoved}))
		}
		beyond := Div(Sub(outer, radius), outer)
		return network(Sub(x, Mul(centred, ExpandAxes(beyond, -1))))
	}
}

// Unwrap returns the network of a [Projected], and any other network itself.
func Unwrap(network models.Network) models.Network {
	if p, ok := network.(Projected); ok {
		return p.Network
	}
	return network
}
