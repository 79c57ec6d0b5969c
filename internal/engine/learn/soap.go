package learn

import (
	"math/bits"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file has what the optimizer SOAP adds to Adam (Vyas et al. 2024, "SOAP: Improving and Stabilizing Shampoo using Adam"). For the
// gradient G of each matrix of weights it keeps running sums of GGᵀ and GᵀG, the factors. Adam then works in their eigenbases, which the
// host renews from time to time.
//
//	r := learn.NewRotations(network.Params())
//	factors = r.Accumulate(factors, gradient)
//	step := r.Rotate(adam(r.Rotate(gradient, bases, false)), bases, true)
//	if learn.isRenewalDue(step) { r.Renew(factors, bases, first, second) } // on the host
//
// The rotations are orthogonal, so a step is never longer than the longest one of Adam at the same rate.

const (
	// maxSide is the longest side of a matrix that is rotated. It bounds the state at 4·maxSide² numbers for a matrix, and a step's
	// multiply-adds at 6·maxSide for a weight. Along a longer side the optimizer is Adam.
	maxSide = 256
	// factorDecay makes the factors a sum over about a hundred steps.
	factorDecay = 0.99
	// maxInterval is the largest number of steps between two renewals of the bases.
	maxInterval = 128
	// renewalsPerDoubling of the steps are made until then.
	renewalsPerDoubling = 4
)

// Rotations has the places of a network's matrices in the flat vectors. A nil one rotates nothing.
type Rotations struct {
	blocks []block
	size   int
}

// block is a parameter as a matrix, whose rows are its first axis.
type block struct {
	at    int // in the parameters
	sides [2]side
}

// side is the rows or the columns of a block.
type side struct {
	length  int
	rotated bool
	at      int // of its matrix [length, length] in the factors and in the bases
}

// NewRotations returns the rotations of parameters; nil if none is a matrix with a side to rotate.
func NewRotations(params []models.Param) *Rotations {
	r := &Rotations{}
	at := 0
	for _, p := range params {
		b := block{at: at, sides: [2]side{{length: 1}, {length: p.Size()}}}
		if len(p.Shape) > 1 && p.Size() > 0 {
			for i, length := range []int{p.Shape[0], p.Size() / p.Shape[0]} {
				b.sides[i] = side{length: length, rotated: length > 1 && length <= maxSide, at: r.size}
				if b.sides[i].rotated {
					r.size += length * length
				}
			}
		}
		if p.Size() > 0 {
			r.blocks = append(r.blocks, b)
		}
		at += p.Size()
	}
	if r.size == 0 {
		return nil
	}
	return r
}

func (b block) size() int { return b.sides[0].length * b.sides[1].length }

// Size is the length of the factors, and of the bases.
func (r *Rotations) Size() int {
	if r == nil {
		return 0
	}
	return r.size
}

// MultiplyAdds counts those of a step on the device: one product for each factor, and two for each basis.
func (r *Rotations) MultiplyAdds() (n int) {
	const productsOfSide = 3
	if r == nil {
		return 0
	}
	for _, b := range r.blocks {
		for _, s := range b.sides {
			if s.rotated {
				n += productsOfSide * s.length * b.size()
			}
		}
	}
	return n
}

// Identity returns the first bases, with which the optimizer is Adam, [Size].
func (r *Rotations) Identity() []float32 {
	bases := make([]float32, r.size)
	for _, b := range r.blocks {
		for _, s := range b.sides {
			for i := 0; s.rotated && i < s.length; i++ {
				bases[s.at+i*(s.length+1)] = 1
			}
		}
	}
	return bases
}

// accumulate builds the factors [Size] after a step with a gradient [P].
func (r *Rotations) accumulate(factors, gradient *Node) *Node {
	var squares []*Node
	for _, b := range r.blocks {
		g := sliceMatrix(gradient, b.at, b.sides[0].length, b.sides[1].length)
		for axis, s := range b.sides {
			if s.rotated {
				squares = append(squares, flatten(contract(g, 1-axis, g, 1-axis)))
			}
		}
	}
	return Add(MulScalar(factors, factorDecay), Concatenate(squares, 0))
}

// Rotate builds a vector [P] in the bases [Size], whose axes are the columns of their matrices, or with back the inverse of that.
func (r *Rotations) Rotate(vector, bases *Node, back bool) *Node {
	if r == nil {
		return vector
	}
	along := 0
	if back {
		along = 1
	}
	var pieces []*Node
	for _, b := range r.blocks {
		rows, columns := b.sides[0], b.sides[1]
		piece := sliceMatrix(vector, b.at, rows.length, columns.length)
		if rows.rotated {
			piece = contract(sliceMatrix(bases, rows.at, rows.length, rows.length), along, piece, 0)
		}
		if columns.rotated {
			piece = contract(piece, 1, sliceMatrix(bases, columns.at, columns.length, columns.length), along)
		}
		pieces = append(pieces, flatten(piece))
	}
	return Concatenate(pieces, 0)
}

// clearRotated builds a vector [P] with zeros in the matrices that are rotated.
func (r *Rotations) clearRotated(vector *Node) *Node {
	if r == nil {
		return vector
	}
	var pieces []*Node
	for _, b := range r.blocks {
		piece := Slice(vector, AxisRange(b.at, b.at+b.size()))
		if b.sides[0].rotated || b.sides[1].rotated {
			piece = ZerosLike(piece)
		}
		pieces = append(pieces, piece)
	}
	return Concatenate(pieces, 0)
}

func sliceMatrix(flat *Node, at, rows, columns int) *Node {
	return Reshape(Slice(flat, AxisRange(at, at+rows*columns)), rows, columns)
}

func flatten(x *Node) *Node { return Reshape(x, x.Shape().Size()) }

func contract(a *Node, axisOfA int, b *Node, axisOfB int) *Node {
	return DotGeneral(a, []int{axisOfA}, nil, b, []int{axisOfB}, nil)
}

// isRenewalDue reports whether the bases are renewed after so many steps. They change fastest at first, so the interval grows with the steps. It
// depends on nothing else, which gives a resumed training the same bits.
func isRenewalDue(steps int) bool {
	if steps == 0 {
		return false
	}
	interval := 1 << (bits.Len(uint(steps)) - 1) / renewalsPerDoubling
	return steps%min(max(2, interval), maxInterval) == 0
}
