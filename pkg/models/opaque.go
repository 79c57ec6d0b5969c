package models

import (
	"errors"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/imported"
)

// opaqueNetwork has the weights of a file under model.opaque, and no function: only the terms of the loss and the generator compute with
// them. It is a [Field] because it is trained like one, without an energy, a base and chains.
type opaqueNetwork struct {
	python
	classes int
}

func newOpaqueNetwork(m *imported.Model, dim, classes int) *opaqueNetwork {
	return &opaqueNetwork{python{model: m, dim: dim, params: paramsOfFile(m)}, classes}
}

// Classes is the number of labels that its generator takes.
func (n *opaqueNetwork) Classes() int { return n.classes }

// Field panics, as graph functions do on errors.
func (n *opaqueNetwork) Field(_, _, _ *Node, _ []*Node) *Node {
	panic(errors.New("model.opaque: true, so only loss.terms and model.generator call the network: want a vector field"))
}
