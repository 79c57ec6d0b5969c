package students

import (
	"math"
	"slices"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"
	. "github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/derivatives"
	"github.com/kelvin-ebm/kelvin/internal/compute/fixed"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// LogDensity builds log q(x): x [batch, Dim] → [batch].
func (q *Mixture) LogDensity(x *Node) *Node { return derivatives.LogSumExp(q.buildAllTerms(x)) }

// LogDensityAndReweighed builds [Mixture.LogDensity] of q and of q.Reweigh(logFactors), which share nearly all work.
func (q *Mixture) LogDensityAndReweighed(x *Node, logFactors []float32) (own, reweighed *Node) {
	terms := q.buildAllTerms(x)
	return derivatives.LogSumExp(terms), derivatives.LogSumExp(Add(terms, buildConstant(x, logFactors, 1, q.Components())))
}

// buildAllTerms builds the logarithms of the terms of q: x [batch, Dim] → [batch, K].
func (q *Mixture) buildAllTerms(x *Node) *Node {
	// With so few degrees of freedom, log(ν + d²) keeps the digits of the decay. Other runtimes have no log1p.
	const maxPlainDegrees = 12
	components := q.Components()
	ofComponents := func(numbers []float64) *Node { return buildConstant(x, backend.To32(numbers), 1, components) }
	squares := q.buildSquares(x)
	if components == 1 || floats.Max(q.Degrees) > maxPlainDegrees {
		return q.buildTerms(squares, ofComponents(q.peaks), ofComponents(q.Degrees))
	}
	heights, powers := slices.Clone(q.peaks), make([]float64, components)
	for k, degrees := range q.Degrees {
		powers[k] = (degrees + float64(len(q.Columns))) / 2
		heights[k] += float64(powers[k] * math.Log(degrees))
	}
	return Sub(ofComponents(heights), Mul(Log(Add(squares, ofComponents(q.Degrees))), ofComponents(powers)))
}

// buildSquares builds the squared distances from the components: x [batch, Dim] → [batch, K].
func (q *Mixture) buildSquares(x *Node) (squares *Node) {
	g, batch, components, rank := x.Graph(), x.Shape().Dim(0), q.Components(), len(q.Columns)
	centre := make([]float32, q.Dim)
	for i, column := range q.Columns {
		centre[column] = float32(q.centre[i])
	}
	x = Sub(x, buildConstant(x, centre, 1, q.Dim))
	allOffsets, at := q.offsets(), 0
	for _, s := range q.listStripes() {
		rows := components * (s.to - s.from)
		left := x
		if s.columns < q.Dim {
			left = Slice(x, AxisRange(), AxisRange(0, s.columns))
		}
		var z *Node
		switch {
		case q.isDiagonal() && rank == q.Dim:
			z = Reshape(Mul(ExpandAxes(x, 1), buildConstant(x, slices.Clone(q.Whitenings), 1, components, rank)), batch, rows)
		case fixed.IsCollected(g) && components*rank*q.Dim >= fixed.MinSize: // As a constant it would take minutes to compile.
			matrix := Reshape(Slice(q.input().In(g), AxisRange(at, at+rows*s.columns)), rows, s.columns)
			z = DotGeneral(left, []int{1}, nil, ConvertDType(matrix, x.DType()), []int{1}, nil)
		case s.to-s.from == q.Dim:
			z = derivatives.TimesLower(x, buildConstant(x, q.expandStripe(s), rows, q.Dim))
		default:
			z = DotGeneral(left, []int{1}, nil, buildConstant(x, q.expandStripe(s), rows, s.columns), []int{1}, nil)
		}
		at += rows * s.columns
		var offsets []float32
		for ofComponent := range slices.Chunk(allOffsets, rank) {
			offsets = append(offsets, ofComponent[s.from:s.to]...)
		}
		part := ReduceSum(Reshape(Square(Sub(z, buildConstant(x, offsets, 1, rows))), batch, components, s.to-s.from), -1)
		if squares != nil {
			part = Add(squares, part)
		}
		squares = part
	}
	return squares
}

// A stripe is the rows from..to−1 of all W, which are 0 beyond the first columns of a state.
type stripe struct{ from, to, columns int }

// listStripes divides large triangular matrices, so that their products leave out most of the zeros.
func (q *Mixture) listStripes() (stripes []stripe) {
	const minRows, minProducts, maxStripes = 16, 1 << 16, 8 // of a stripe
	rank := len(q.Columns)
	n := min(rank/minRows, q.Components()*rank*q.Dim/minProducts, maxStripes)
	if n < 2 || q.isDiagonal() || q.Components() == 1 { // The bits of trainings depend on a single component.
		return []stripe{{0, rank, q.Dim}}
	}
	for i := range n {
		to := (i + 1) * rank / n
		stripes = append(stripes, stripe{i * rank / n, to, q.Columns[to-1] + 1})
	}
	return stripes
}

// newInput returns the matrices of all stripes, one after another, as an input of programs.
func (q *Mixture) newInput() *fixed.Array {
	size := 0
	for _, s := range q.listStripes() {
		size += q.Components() * (s.to - s.from) * s.columns
	}
	return fixed.New(shapes.Make(dtypes.Float32, size), func() any {
		numbers := make([]float32, 0, size)
		for _, s := range q.listStripes() {
			numbers = append(numbers, q.expandStripe(s)...)
		}
		return numbers
	})
}

// expandStripe returns its matrix for states, [K·(to − from)·columns]. That is 0 in the columns that are no coordinates.
func (q *Mixture) expandStripe(s stripe) []float32 {
	height := s.to - s.from
	matrix := make([]float32, q.Components()*height*s.columns)
	for at := range q.Components() * height {
		i := s.from + at%height
		row := q.row(at/height, i)
		for j, column := range q.Columns[i+1-len(row) : i+1] {
			matrix[at*s.columns+column] = row[j]
		}
	}
	return matrix
}
