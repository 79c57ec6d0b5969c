package learn

import (
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// means returns the frequencies [dim] about which the gradient is centred: those with which a pairwise model starts. Nil without
// [OptimizerConfig.Centre].
func (d *Descent) means() []float32 {
	e, pairwise := d.Network.(*models.Pairwise)
	if !pairwise || !d.Optimizer.Centre {
		return nil
	}
	fields := e.Params()[e.Field()]
	return backend.To32(models.Sites{Space: e.Space(), Logs: fields.Init(fields.Shape, nil)}.Mean())
}

// centred turns the gradient [P] of a pairwise model into the centred one of Melchior, Fischer and Wiskott (2016). With μ the means, the
// couplings lose μgᵀ + gμᵀ, which the gradient g of the fields explains, and the fields make up for the mean effect of the couplings' step.
// Without this, conserved columns act as further copies of every field, and the largest stable rate falls with their number.
func (d *Descent) centred(gradient *Node) *Node {
	means := d.means()
	if means == nil {
		return gradient
	}
	dim, width := len(means), d.Network.(*models.Pairwise).Space().Width()
	index := make([]float32, dim)
	for k := range index {
		index[k] = float32(k / width)
	}
	down := func(v *Node) *Node { return BroadcastToDims(ExpandAxes(v, -1), dim, dim) }
	across := func(v *Node) *Node { return BroadcastToDims(ExpandAxes(v, 0), dim, dim) }
	mean, site := Const(gradient.Graph(), means), Const(gradient.Graph(), index)
	pieces := models.Unpack(d.Network, gradient)
	explained := Add(Mul(down(mean), across(pieces[0])), Mul(down(pieces[0]), across(mean)))
	couplings := Where(LessThan(down(site), across(site)), Sub(pieces[1], explained), ZerosLike(explained))
	pieces[0] = Sub(pieces[0], Add(ReduceSum(Mul(couplings, across(mean)), 1), ReduceSum(Mul(couplings, down(mean)), 0)))
	pieces[1] = Reshape(couplings, dim*dim)
	return Concatenate(pieces, 0)
}
