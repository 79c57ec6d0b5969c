package dense

import "math"

// FactorInOrder returns the Cholesky factor L of the rows and columns that order names, in that order, of a positive definite matrix
// [dim·dim]. The result has the rows of L one after another, each up to the diagonal, and the same bits on every processor.
//
// That is the work of conditioning a normal or a Student distribution. With the covariance, row i has the regression of coordinate i on the
// earlier ones. With the precision and only the unknown coordinates, LLᵀ is their precision given all others.
func FactorInOrder(matrix []float64, dim int, order []int) []float64 {
	n := len(order)
	out := make([]float64, n*(n+1)/2)
	row := func(i int) []float64 { return out[i*(i+1)/2:][:i+1] }
	for j, column := range order {
		own, entries := row(j)[:j], matrix[column*dim:][:dim]
		// Rounding can take all of a variance that other columns nearly determine.
		pivot := math.Sqrt(max(entries[column]-Dot(own, own), 1e-14*entries[column]))
		row(j)[j] = pivot
		i := j + 1
		for ; i+4 <= n; i += 4 { // A single sum would wait for each of its additions.
			a, b, c, d := row(i)[:j+1], row(i + 1)[:j+1], row(i + 2)[:j+1], row(i + 3)[:j+1]
			var ofA, ofB, ofC, ofD float64
			for m, v := range own {
				ofA, ofB, ofC, ofD = ofA+float64(v*a[m]), ofB+float64(v*b[m]), ofC+float64(v*c[m]), ofD+float64(v*d[m])
			}
			a[j], b[j] = (entries[order[i]]-ofA)/pivot, (entries[order[i+1]]-ofB)/pivot
			c[j], d[j] = (entries[order[i+2]]-ofC)/pivot, (entries[order[i+3]]-ofD)/pivot
		}
		for ; i < n; i++ {
			row(i)[j] = (entries[order[i]] - Dot(own, row(i))) / pivot
		}
	}
	return out
}

// Dot returns the product of a with as many numbers of b. It rounds each term, so that all architectures give the same sum.
func Dot(a, b []float64) (sum float64) {
	b = b[:len(a)]
	for i, v := range a {
		sum += float64(v * b[i])
	}
	return sum
}
