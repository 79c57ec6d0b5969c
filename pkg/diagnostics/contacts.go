package diagnostics

import (
	"fmt"
	"math"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// Couplings has the parameters of a pairwise model of categories in the zero-sum gauge, which makes them unique.
type Couplings struct {
	Space    states.Space
	Fields   []float64   // [sites·values]
	Pairs    [][]float64 // [sites·values][sites·values], of sites i < j
	Constant float64     // difference between −E of the original model and of this one, the same for every state
}

// ZeroSum converts a model with −E = Σ bₖxₖ + Σ_{i<j} Jₖₗxₖxₗ to the gauge in which all fields and couplings sum to 0 over the values of a
// site. fields is [dim], couplings [dim·dim], of which only sites i < j are read. The energies change by a constant.
func ZeroSum(space states.Space, fields, couplings []float64) (*Couplings, error) {
	dim, q := space.Dim(), space.Values
	if len(fields) != dim || len(couplings) != dim*dim || dim == 0 {
		return nil, fmt.Errorf("diagnostics: couplings: %d fields and %d couplings, want %d and %d for %v", len(fields), len(couplings), dim, dim*dim, space)
	}
	c := &Couplings{Space: space, Fields: make([]float64, space.Sites*q), Pairs: make([][]float64, space.Sites*q)}
	field := func(site, value int) float64 {
		switch {
		case !space.Binary():
			return fields[site*q+value]
		case value == 1:
			return fields[site]
		}
		return 0
	}
	coupling := func(i, a, j, b int) float64 {
		switch {
		case !space.Binary():
			return couplings[(i*q+a)*dim+j*q+b]
		case a == 1 && b == 1:
			return couplings[i*dim+j]
		}
		return 0
	}
	for i := range space.Sites {
		for a := range q {
			c.Fields[i*q+a] += field(i, a)
			c.Pairs[i*q+a] = make([]float64, space.Sites*q)
		}
	}
	for i := range space.Sites {
		for j := i + 1; j < space.Sites; j++ {
			meanA, meanB, mean := make([]float64, q), make([]float64, q), 0.0 // over the values of j, of i, of both
			for a := range q {
				for b := range q {
					v := coupling(i, a, j, b)
					meanA[a] += v / float64(q)
					meanB[b] += v / float64(q)
					mean += v / float64(q*q)
				}
			}
			for a := range q {
				for b := range q {
					c.Pairs[i*q+a][j*q+b] = coupling(i, a, j, b) - meanA[a] - meanB[b] + mean
				}
				c.Fields[i*q+a] += meanA[a] - mean
				c.Fields[j*q+a] += meanB[a] - mean
			}
			c.Constant += mean
		}
	}
	for i := range space.Sites {
		mean := 0.0
		for a := range q {
			mean += c.Fields[i*q+a] / float64(q)
		}
		for a := range q {
			c.Fields[i*q+a] -= mean
		}
		c.Constant += mean
	}
	return c, nil
}

// Strengths are the Frobenius norms of the couplings of each pair of sites, [sites][sites], symmetric; the value skip is ignored; −1
// ignores none.
func (c *Couplings) Strengths(skip int) [][]float64 {
	out := square(c.Space.Sites)
	q := c.Space.Values
	for i := range out {
		for j := i + 1; j < len(out); j++ {
			sum := 0.0
			for a := range q {
				for b := range q {
					if a != skip && b != skip {
						v := c.Pairs[i*q+a][j*q+b]
						sum += v * v
					}
				}
			}
			out[i][j] = math.Sqrt(sum)
			out[j][i] = out[i][j]
		}
	}
	return out
}

// Contacts returns scores for contacts between the columns of an alignment in the folded molecule, [sites][sites]; higher is more likely.
// They are the strengths without the gap, value 0, with the average product correction (Ekeberg et al. 2013).
func (c *Couplings) Contacts() [][]float64 {
	return withoutAverageProduct(c.Strengths(0))
}

// ContactScores returns [Couplings.Contacts] for couplings [dim·dim] in any gauge, without a copy of them.
func ContactScores(space states.Space, couplings []float32) ([][]float64, error) {
	dim, width := space.Dim(), space.Width()
	if len(couplings) != dim*dim || dim == 0 {
		return nil, fmt.Errorf("diagnostics: contacts: %d couplings, want %d for %v", len(couplings), dim*dim, space)
	}
	q, out := space.Values, square(space.Sites)
	block, first := square(q), q-width // a bit has no couplings for its 0
	across, down := make([]float64, q), make([]float64, q)
	for i := range out {
		for j := i + 1; j < len(out); j++ {
			clear(down)
			for a := range width {
				for b, w := range couplings[(i*width+a)*dim+j*width:][:width] {
					block[first+a][first+b] = float64(w)
				}
				across[first+a] = floats.Sum(block[first+a]) / float64(q)
				floats.AddScaled(down, 1/float64(q), block[first+a])
			}
			mean, squares := floats.Sum(down)/float64(q), 0.0
			for a := 1; a < q; a++ {
				for b := 1; b < q; b++ {
					w := block[a][b] - across[a] - down[b] + mean
					squares += w * w
				}
			}
			out[i][j] = math.Sqrt(squares)
			out[j][i] = out[i][j]
		}
	}
	return withoutAverageProduct(out), nil
}

func withoutAverageProduct(f [][]float64) [][]float64 {
	sums, total := make([]float64, len(f)), 0.0
	for i, row := range f {
		for _, v := range row {
			sums[i] += v
			total += v
		}
	}
	out := square(len(f))
	for i, row := range f {
		for j, v := range row {
			if i != j && total > 0 {
				out[i][j] = v - sums[i]*sums[j]/total
			}
		}
	}
	return out
}

func square(n int) [][]float64 {
	out := make([][]float64, n)
	for i := range out {
		out[i] = make([]float64, n)
	}
	return out
}
