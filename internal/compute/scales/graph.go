package scales

import (
	"math"
	"slices"

	. "github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/dense"
)

// Packed returns the numbers that [Mixture.Unpacked] reads, in its order. Images are relative to the overall mean, since differences of
// large numbers lose their digits in float32.
func (q *Mixture) Packed() []float32 {
	dim, mean, weights := q.Dim(), q.mean(), q.weights()
	upper := floats.CumSum(make([]float64, len(weights)), weights)
	lower := append([]float64{0}, upper[:len(upper)-1]...)
	upper[len(upper)-1] = 2 // above every uniform number, however the sum was rounded
	deviations := slices.Concat(q.precisions...)
	for i, p := range deviations {
		deviations[i] = 1 / math.Sqrt(p)
	}
	images := q.componentMeans()
	for _, image := range images {
		floats.Sub(image, mean)
	}
	parts := [][]float64{mean, lower, upper, dense.Transposed(slices.Concat(images...), dim), dense.Transposed(deviations, dim)}
	for k, set := range q.Sets {
		offset := make([]float64, dim)
		q.coefficients(offset, k, mean)
		squares, linear, constants := q.expanded(k)
		parts = append(parts, set.Axes, offset, dense.Transposed(squares, q.Scales()), dense.Transposed(linear, q.Scales()), constants)
	}
	return single(slices.Concat(parts...))
}

// Nodes is a [Mixture] in a graph, its numbers being nodes.
type Nodes struct {
	mean               *Node // [1, dim]
	lower, upper       *Node // the interval of uniform numbers that chooses each component, [1, K·S]
	images, deviations *Node // of each component: its mean less the overall one, and its deviations along the axes, [dim, K·S]
	sets               []setNodes
}

type setNodes struct {
	axes            *Node // [dim, dim]
	offset          *Node // the coefficients of the overall mean, [1, dim]
	squares, linear *Node // see [Mixture.expanded], [S, dim]
	constants       *Node // [1, S]
}

// Unpacked returns a mixture of the size of q. take returns the next numbers of [Mixture.Packed] in a shape.
func (q *Mixture) Unpacked(take func(dims ...int) *Node) *Nodes {
	dim, count, all := q.Dim(), q.Scales(), q.Components()
	n := &Nodes{mean: take(1, dim), lower: take(1, all), upper: take(1, all), images: take(dim, all), deviations: take(dim, all)}
	for range q.Sets {
		n.sets = append(n.sets, setNodes{take(dim, dim), take(1, dim), take(count, dim), take(count, dim), take(1, count)})
	}
	return n
}

// times builds x·wᵀ.
func times(x, w *Node) *Node { return DotGeneral(x, []int{1}, nil, w, []int{1}, nil) }

// LogTerms builds the logs of the weighted components: y [batch, dim] → [batch, K·S].
func (n *Nodes) LogTerms(y *Node) *Node {
	centred := Sub(y, n.mean)
	var terms []*Node
	for _, set := range n.sets {
		c := Add(times(centred, set.axes), set.offset)
		terms = append(terms, Add(Add(times(Square(c), set.squares), times(c, set.linear)), set.constants))
	}
	return Concatenate(terms, -1)
}

// FromNormal turns standard normals z [batch, dim] into draws, with uniform numbers u [batch, 1].
func (n *Nodes) FromNormal(z, u *Node) *Node {
	batch, all := z.Shape().Dimensions[0], n.upper.Shape().Dimensions[1]
	below := func(edges *Node) *Node {
		return ConvertDType(LessThan(BroadcastToDims(u, batch, all), BroadcastToDims(edges, batch, all)), z.DType())
	}
	chosen := Sub(below(n.upper), below(n.lower)) // one-hot
	c, y, count := Mul(z, times(chosen, n.deviations)), times(chosen, n.images), all/len(n.sets)
	for k, set := range n.sets {
		inSet := ReduceAndKeep(Slice(chosen, AxisRange(), AxisRange(k*count, (k+1)*count)), ReduceSum, -1)
		y = Add(y, Mul(inSet, DotGeneral(c, []int{1}, nil, set.axes, []int{0}, nil)))
	}
	return Add(y, n.mean)
}
