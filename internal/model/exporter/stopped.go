package exporter

import (
	"github.com/gomlx/compute"
	"github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/nodes"
)

// This file builds the function whose true gradient is that of a function with StopGradient: the stopped values stay those of a fixed point.

// holdingBackend builds one graph. To a backend, StopGradient is an identity, whose result it can replace.
type holdingBackend struct {
	compute.Backend
	identities []compute.Value // in the order of their nodes
	held       []compute.Value // the results of the next identities; nil for one that passes its operand
}

type holdingBuilder struct {
	nodes.Ops
	backend *holdingBackend
}

func (b *holdingBackend) Builder(name string) compute.Builder {
	inner := b.Backend.Builder(name)
	return nodes.AsBuilder(inner, holdingBuilder{nodes.OpsOf(inner), b})
}

func (b holdingBuilder) Identity(x compute.Value) (compute.Value, error) {
	if held := b.backend.held; len(held) > 0 {
		b.backend.held = held[1:]
		if held[0] != nil {
			x = held[0]
		}
	}
	b.backend.identities = append(b.backend.identities, x)
	return b.Ops.Identity(x)
}

// holdStoppedValues makes the next call of the function that g has built reuse the values that this one has stopped. It reports whether
// there are any.
func (b *holdingBackend) holdStoppedValues(g *graph.Graph) (holds bool) {
	isSupplied := map[*graph.Node]bool{}
	for _, n := range g.Nodes() {
		isSupplied[findSuppliedValue(n)] = true
	}
	for _, n := range g.Nodes() {
		if n.Type() != graph.NodeTypeIdentity {
			continue
		}
		var held compute.Value
		if n.StopGradient() && !isSupplied[n] {
			held = b.identities[len(b.held)]
			holds = true
		}
		b.held = append(b.held, held)
	}
	return holds
}

// findSuppliedValue returns the stopped value if n is the Where by which derivatives.Set supplies its derivative; else nil.
func findSuppliedValue(n *graph.Node) *graph.Node {
	if n.Type() != graph.NodeTypeWhere {
		return nil
	}
	condition := n.Inputs()[0].ConstantValue()
	otherwise := n.Inputs()[2]
	if condition != nil && condition.Value() == false && otherwise.Type() == graph.NodeTypeIdentity && otherwise.StopGradient() {
		return otherwise
	}
	return nil
}
