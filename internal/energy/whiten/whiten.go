// Package whiten lets an optimizer train the dense layers that read a state as if the state were whitened. A layer h = Wx + b equals
// h = Vz + c for z = A(x − μ), with W = VA and b = c − Wμ. The optimizer gets the gradient for V and c, and its step is mapped back. The
// parameters therefore stay in the user's units, and no energy, term or file changes. This is the first layer of Desjardins et al. (2015),
// "Natural Neural Networks". The first kernel of a network of images is standardised in the same way.
//
//	layers, err := whiten.FindLayers(network, spread)
//	p := whiten.New(network, layers, mean, matrix)
//	step := p.MapStep(adam(p.MapGradient(gradient)))
package whiten

import (
	"math"
	"slices"

	. "github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Preconditioner maps between the parameters of a network and their whitened form. A nil one changes nothing.
type Preconditioner struct {
	network models.Network
	layers  []whitenedLayer
}

// whitenedLayer has μ and A for the input of a layer.
type whitenedLayer struct {
	Layer
	mean   []float64 // [dim]
	matrix []float64 // [dim·dim], or the diagonal [dim]
}

// New returns the preconditioner for states that a mean [dim] and a matrix whiten, which is [dim·dim] or its diagonal [dim]. A kernel
// follows its own [Pixels].
func New(network models.Network, layers []Layer, mean, matrix []float64) *Preconditioner {
	p := &Preconditioner{network: network}
	for _, layer := range layers {
		mean, matrix := mean, matrix
		if pixels := layer.pixels; pixels != nil {
			mean, matrix = slices.Repeat([]float64{pixels.Mean}, layer.inputs), slices.Repeat([]float64{1 / pixels.Std}, layer.inputs)
		}
		l := whitenedLayer{Layer: layer, mean: layer.mapState(mean), matrix: slices.Clone(matrix)}
		for row := range slices.Chunk(l.matrix, len(mean)) {
			floats.Div(row, layer.scale)
		}
		if l.bias == noParam {
			l.includeMean()
		}
		l.matrix = backend.Single(l.matrix)
		p.layers = append(p.layers, l)
	}
	return p
}

// includeMean makes the matrix whiten the second moments about 0, since a layer without a bias cannot subtract the mean.
func (l *whitenedLayer) includeMean() {
	dim := len(l.mean)
	if len(l.matrix) == dim {
		for j, a := range l.matrix {
			l.matrix[j] = a / math.Hypot(1, a*l.mean[j])
		}
		return
	}
	// With w = Aμ these moments of Ax are I + wwᵀ, whose inverse root is I − wwᵀ/(s + s²) for s² = 1 + ‖w‖².
	w := make([]float64, dim)
	for i := range w {
		w[i] = floats.Dot(l.matrix[i*dim:][:dim], l.mean)
	}
	along := l.multiply(w)
	square := 1 + floats.Dot(w, w)
	for i := range w {
		floats.AddScaled(l.matrix[i*dim:][:dim], -w[i]/(square+math.Sqrt(square)), along)
	}
}

// multiply returns vA for a row v [dim].
func (l whitenedLayer) multiply(v []float64) []float64 {
	dim := len(v)
	out := make([]float64, dim)
	if len(l.matrix) == dim {
		return floats.MulTo(out, v, l.matrix)
	}
	for i, factor := range v {
		floats.AddScaled(out, factor, l.matrix[i*dim:][:dim])
	}
	return out
}

// MapGradient converts the gradient for the parameters, [P], to that for their whitened form.
func (p *Preconditioner) MapGradient(gradient *Node) *Node {
	return p.mapLayers(gradient, func(l whitenedLayer, weights, bias, mean *Node) (*Node, *Node) {
		if bias != nil {
			weights = Sub(weights, Mul(BroadcastToShape(bias, weights.Shape()), mean))
		}
		return l.contract(weights, 1), bias
	})
}

// MapStep converts a change of the whitened form, [P], to that of the parameters.
func (p *Preconditioner) MapStep(step *Node) *Node {
	return p.mapLayers(step, func(l whitenedLayer, weights, bias, mean *Node) (*Node, *Node) {
		weights = l.contract(weights, 0)
		if bias != nil {
			bias = Sub(bias, ReduceAndKeep(Mul(weights, mean), ReduceSum, 1))
		}
		return weights, bias
	})
}

// MapWeights is [Preconditioner.MapStep] on the host, in place. The network then computes for a state what it did for the whitened state,
// except in units whose gradient is stopped, which keep their weights.
func (p *Preconditioner) MapWeights(theta []float64) {
	params := splitParams(p.network, theta)
	for _, l := range p.layers {
		for _, i := range l.outputs {
			floats.Scale(l.matrix[0], params[i])
		}
		for unit := range l.units {
			if slices.Contains(l.stopped, unit) {
				continue
			}
			row := l.multiply(l.readRow(params, unit))
			for j, w := range row {
				params[l.weight][l.index(unit, l.offset+j)] = w
			}
			if l.bias != noParam {
				params[l.bias][unit] -= floats.Dot(row, l.mean)
			}
		}
	}
}

// contract builds the product of weights [units, dim] with A along an axis of A.
func (l whitenedLayer) contract(weights *Node, axis int) *Node {
	dim := len(l.mean)
	matrix := Reshape(ConstAs(weights, l.matrix), len(l.matrix)/dim, dim)
	if len(l.matrix) == dim {
		return Mul(weights, matrix)
	}
	return DotGeneral(weights, []int{1}, nil, matrix, []int{axis}, nil)
}

// mapLayers replaces the parts of a vector [P] that belong to the layers. convert gets the weights of the state as [units, dim], the bias as
// [units, 1] or nil, and μ as [1, dim].
func (p *Preconditioner) mapLayers(vector *Node, convert func(l whitenedLayer, weights, bias, mean *Node) (*Node, *Node)) *Node {
	if p == nil || p.layers == nil {
		return vector
	}
	pieces := models.Unpack(p.network, vector)
	for _, l := range p.layers {
		orient := func(matrix *Node) *Node {
			if l.transposed {
				return Transpose(matrix, 0, 1)
			}
			return matrix
		}
		for _, i := range l.outputs {
			pieces[i] = MulScalar(pieces[i], l.matrix[0])
		}
		sides := []int{l.units, l.inputs}
		if l.transposed {
			slices.Reverse(sides)
		}
		all := orient(Reshape(pieces[l.weight], sides...))
		columns := func(from, to int) []*Node {
			if from == to {
				return nil
			}
			return []*Node{Slice(all, AxisRange(), AxisRange(from, to))}
		}
		var bias *Node
		if l.bias != noParam {
			bias = Reshape(pieces[l.bias], l.units, 1)
		}
		end := l.offset + len(l.mean)
		weights, bias := convert(l, columns(l.offset, end)[0], bias, Reshape(ConstAs(vector, l.mean), 1, len(l.mean)))
		pieces[l.weight] = orient(Concatenate(slices.Concat(columns(0, l.offset), []*Node{weights}, columns(end, l.inputs)), 1))
		if bias != nil {
			pieces[l.bias] = bias
		}
	}
	for i, piece := range pieces {
		pieces[i] = Reshape(piece, piece.Shape().Size())
	}
	return Concatenate(pieces, 0)
}
