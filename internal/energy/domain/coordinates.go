package domain

import (
	"math"
	"slices"

	. "github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/floats"
)

// Coordinates describe the states of a subspace by as many of their columns as it has dimensions. Unlike orthonormal coordinates, these
// keep their units, their steps and their bounds. The zero value stands for all columns of any states.
type Coordinates struct {
	columns, derived []int
	origin           []float64   // [dim]
	relations        [][]float64 // [derived][dim]: a state less the origin is orthogonal to each, which has a 1 in its derived column and 0 in the others
	logVolume        float64
}

// Coordinates returns those of the subspace for rows with the standard deviations std, [dim]. A column is left out if it has the largest
// share in a constraint, as a sum has, since the others then depend least on each other.
func (d *Domain) Coordinates(std []float64) (c Coordinates) {
	if d.Constraints() == 0 {
		return c
	}
	c.origin = d.origin
	for _, normal := range d.normals {
		c.relations = append(c.relations, slices.Clone(normal))
	}
	for k, relation := range c.relations { // Gauss-Jordan elimination
		pivot := choosePivot(relation, std)
		c.derived = append(c.derived, pivot)
		c.logVolume -= math.Log(math.Abs(relation[pivot]))
		floats.Scale(1/relation[pivot], relation)
		for other, row := range c.relations {
			if other != k {
				floats.AddScaled(row, -row[pivot], relation)
				row[pivot] = 0
			}
		}
	}
	for j := range d.origin {
		if !slices.Contains(c.derived, j) {
			c.columns = append(c.columns, j)
		}
	}
	return c
}

// choosePivot returns the last column with about the largest share in a relation, so that rounding does not decide between equal ones.
func choosePivot(relation, std []float64) (pivot int) {
	const about = 0.9
	shares, largest := make([]float64, len(relation)), floats.Norm(relation, math.Inf(1))
	for j, factor := range relation {
		if math.Abs(factor) > negligible*largest {
			shares[j] = math.Abs(factor) * std[j]
		}
	}
	for j, share := range shares {
		if share >= about*floats.Max(shares) {
			pivot = j
		}
	}
	return pivot
}

// Columns returns those of a state of a dimension that are coordinates, in ascending order.
func (c Coordinates) Columns(dim int) (columns []int) {
	for j := range dim {
		if !slices.Contains(c.derived, j) {
			columns = append(columns, j)
		}
	}
	return columns
}

// Constraints returns the number of columns that follow from the coordinates.
func (c Coordinates) Constraints() int { return len(c.derived) }

// LogVolume returns the logarithm of the volume that a unit cube of the coordinates has within the subspace.
func (c Coordinates) LogVolume() float64 { return c.logVolume }

// Select returns the coordinates [n·rank] of states [n·dim]; without constraints, states itself.
func (c Coordinates) Select(states []float64) []float64 {
	if c.derived == nil {
		return states
	}
	out := make([]float64, 0, len(states)/len(c.origin)*len(c.columns))
	for state := range slices.Chunk(states, len(c.origin)) {
		for _, j := range c.columns {
			out = append(out, state[j])
		}
	}
	return out
}

// Embed is the inverse of [Coordinates.Select].
func (c Coordinates) Embed(coordinates []float64) []float64 {
	if c.derived == nil {
		return coordinates
	}
	out := make([]float64, 0, len(coordinates)/len(c.columns)*len(c.origin))
	for u := range slices.Chunk(coordinates, len(c.columns)) {
		out = append(out, c.origin...)
		state := out[len(out)-len(c.origin):]
		for i, j := range c.columns {
			state[j] = u[i]
			for k, relation := range c.relations {
				state[c.derived[k]] -= float64(relation[j] * (u[i] - c.origin[j]))
			}
		}
	}
	return out
}

// PullBack returns the gradients for the coordinates, [n·rank], from those for the states, [n·dim].
func (c Coordinates) PullBack(gradients []float64) []float64 {
	out := c.Select(gradients)
	for k, relation := range c.relations {
		for at := range out {
			row := at / len(c.columns)
			out[at] -= float64(relation[c.columns[at%len(c.columns)]] * gradients[row*len(c.origin)+c.derived[k]])
		}
	}
	return out
}

// Expand returns the matrix for whole states of one for the coordinates, which is square or has only its diagonal. The derived columns get
// filler on the diagonal, and 0 elsewhere.
func (c Coordinates) Expand(matrix []float64, filler float64) []float64 {
	if c.derived == nil {
		return matrix
	}
	dim, rank := len(c.origin), len(c.columns)
	if len(matrix) == rank && rank > 1 {
		out := slices.Repeat([]float64{filler}, dim)
		for i, j := range c.columns {
			out[j] = matrix[i]
		}
		return out
	}
	out := make([]float64, dim*dim)
	for _, j := range c.derived {
		out[j*dim+j] = filler
	}
	for at, v := range matrix {
		out[c.columns[at/rank]*dim+c.columns[at%rank]] = v
	}
	return out
}

// Reduce is the inverse of [Coordinates.Expand].
func (c Coordinates) Reduce(matrix []float64) (out []float64) {
	dim := len(c.origin)
	if c.derived == nil || len(matrix) == dim {
		return c.Select(matrix)
	}
	for _, i := range c.columns {
		out = append(out, c.Select(matrix[i*dim:][:dim])...)
	}
	return out
}

// buildSelect is [Coordinates.Select] in a graph: [batch, dim] → [batch, rank].
func (c Coordinates) buildSelect(x *Node) *Node {
	if c.derived == nil {
		return x
	}
	return DotGeneral(x, []int{1}, nil, c.buildSelection(x), []int{1}, nil)
}

// buildSelection builds the matrix [rank, dim] with a 1 in the column of each coordinate.
func (c Coordinates) buildSelection(like *Node) *Node {
	dim := len(c.origin)
	matrix := make([]float64, len(c.columns)*dim)
	for i, j := range c.columns {
		matrix[i*dim+j] = 1
	}
	return Reshape(ConstAs(like, matrix), len(c.columns), dim)
}

// BuildEmbed is [Coordinates.Embed] in a graph: [batch, rank] → [batch, dim].
func (c Coordinates) BuildEmbed(u *Node) *Node {
	if c.derived == nil {
		return u
	}
	dim, rank := len(c.origin), len(c.columns)
	matrix := make([]float64, rank*dim)
	for i, j := range c.columns {
		matrix[i*dim+j] = 1
		for k, relation := range c.relations {
			matrix[i*dim+c.derived[k]] = -relation[j]
		}
	}
	centred := Sub(u, Reshape(ConstAs(u, c.Select(c.origin)), 1, rank))
	return Add(DotProduct(centred, Reshape(ConstAs(u, matrix), rank, dim)), Reshape(ConstAs(u, c.origin), 1, dim))
}
