package students_test

import (
	"math"
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/compute/dense"
	"github.com/kelvin-ebm/kelvin/internal/fit/students"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// There are more rows and components than the program takes at a time.
func TestAScreenHasTheSquaredDistances(t *testing.T) {
	const n, k, dim = 2100, 19, 5
	z := rng.New(1, rng.Sample, 0, 0)
	rows, means := z.Normals(n*dim), slices.Collect(slices.Chunk(z.Normals(k*dim), dim))
	whitenings := slices.Collect(slices.Chunk(z.Normals(k*dim*(dim+1)/2), dim*(dim+1)/2))
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		screen := students.NewScreen(b, dim)
		defer screen.Close()
		squares := screen.Squares(dense.NewRows(rows, dim), means, whitenings)
		if len(squares) != n*k {
			t.Fatalf("%d squares, want %d", len(squares), n*k)
		}
		for at, got := range squares {
			row, c, want := rows[at/k*dim:], at%k, 0.0
			for i := range dim {
				white := 0.0
				for j := range i + 1 {
					white += whitenings[c][i*(i+1)/2+j] * (row[j] - means[c][j])
				}
				want += white * white
			}
			if math.Abs(float64(got)-want) > 1e-5*(1+want) {
				t.Fatalf("row %d, component %d: %g, want %g", at/k, c, got, want)
			}
		}
	})
}
