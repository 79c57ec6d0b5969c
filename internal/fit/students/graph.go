package students

import (
	"slices"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"
	. "github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/internal/compute/derivatives"
	"github.com/kelvin-ebm/kelvin/internal/compute/fixed"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// LogDensity builds log q(x): x [batch, Dim] → [batch].
func (q *Mixture) LogDensity(x *Node) *Node {
	batch, components, rank := x.Shape().Dim(0), q.Components(), len(q.Columns)
	constant := func(numbers []float32, dims ...int) *Node {
		return ConvertDType(ConstTensor(x.Graph(), tensors.FromFlatDataAndDimensions(numbers, dims...)), x.DType())
	}
	ofComponents := func(numbers []float64) *Node { return constant(backend.To32(numbers), 1, components) }
	centre := make([]float32, q.Dim)
	for i, column := range q.Columns {
		centre[column] = float32(q.centre[i])
	}
	z := Sub(x, constant(centre, 1, q.Dim))
	switch g := x.Graph(); {
	case q.isDiagonal() && rank == q.Dim:
		z = Reshape(Mul(ExpandAxes(z, 1), constant(slices.Clone(q.Whitenings), 1, components, rank)), batch, components*rank)
	case fixed.IsCollected(g) && components*rank*q.Dim >= fixed.MinSize: // As a constant it would take minutes to compile.
		z = DotGeneral(z, []int{1}, nil, ConvertDType(q.input().In(g), x.DType()), []int{1}, nil)
	default:
		z = DotGeneral(z, []int{1}, nil, constant(q.expandColumns(), components*rank, q.Dim), []int{1}, nil)
	}
	z = Sub(z, constant(q.offsets(), 1, components*rank))
	squares := ReduceSum(Reshape(Square(z), batch, components, rank), -1)
	degrees := ofComponents(q.Degrees)
	decays := Mul(Log1p(Div(squares, degrees)), MulScalar(AddScalar(degrees, float64(rank)), 0.5))
	terms := Sub(ofComponents(q.peaks), decays)
	if components == 1 {
		return Reshape(terms, batch)
	}
	top := StopGradient(ReduceMax(terms, -1))
	return Add(top, Log(ReduceSum(derivatives.ExpBelow(terms, ExpandAxes(top, -1)), -1)))
}

// newInput returns the result of [Mixture.expandColumns] as an input of programs.
func (q *Mixture) newInput() *fixed.Array {
	return fixed.New(shapes.Make(dtypes.Float32, q.Components()*len(q.Columns), q.Dim), func() any { return q.expandColumns() })
}

// expandColumns returns all W for whole states, [K·rank·Dim]. They are 0 in the other columns.
func (q *Mixture) expandColumns() []float32 {
	rank := len(q.Columns)
	matrix := make([]float32, q.Components()*rank*q.Dim)
	for at := range q.Components() * rank {
		i := at % rank
		row := q.row(at/rank, i)
		for j, column := range q.Columns[i+1-len(row) : i+1] {
			matrix[at*q.Dim+column] = row[j]
		}
	}
	return matrix
}
