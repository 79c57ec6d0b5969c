package correction_test

import (
	"math"
	"slices"
	"testing"

	. "github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/energy/correction"
	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/internal/fit/students"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// Rows that rejection sampling has drawn from q·exp(−f) must keep that distribution, and draws of q must move towards it.
func TestChainsKeepTheModel(t *testing.T) {
	const n, dim = 8000, 3
	q := students.New(students.Parameters{Dim: dim, Columns: []int{0, 1, 2}, LogWeights: []float64{-1, -0.5}, Degrees: []float64{3, 8},
		Means: []float64{-1, 0, 0, 1, 0.5, 0}, Whitenings: []float32{1, 0.5, 1, 0, -0.3, 2, 2, 0, 0.5, 0.4, 0, 1}})
	energy := func(state []float64) float64 { return floats.Dot(state, state) / 2 }
	for name, bounds := range map[string]*domain.Domain{"in all of space": nil, "within bounds": domain.NewBox(-0.8, 3, dim)} {
		t.Run(name, func(t *testing.T) {
			stream, m := rng.New(1, rng.Dataset, 0, 0), &correction.Model{Mixture: q, Bounds: bounds}
			var rows []float64
			for len(rows) < n*dim {
				if state, _ := q.Draw(stream, 1); bounds.Outside(state) < 0 && stream.Float64() < math.Exp(-energy(state)) {
					rows = append(rows, state...)
				}
			}
			testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
				var cache programs.Cache
				defer cache.Close()
				device := programs.On(b, &cache)
				run := func(starts []float64) (draws, ends []float64) {
					out, err := device.Read(programs.New("negatives", device.Of(m), m.Prepare(stream, backend.To32(starts), n), func(in programs.Nodes) []*Node {
						draws, ends, _ := m.BuildNegatives(in, func(x *Node) *Node { return MulScalar(ReduceSum(Square(x), 1), 0.5) })
						return []*Node{Concatenate([]*Node{draws, ends}, 0)}
					}))
					if err != nil {
						t.Fatal(err)
					}
					for state := range slices.Chunk(backend.To64(out), dim) {
						if bounds.Outside(state) >= 0 {
							t.Fatalf("the negative %v is beyond a bound", state)
						}
					}
					return backend.To64(out[:n*dim]), backend.To64(out[n*dim:])
				}
				change := func(from, to []float64, of func([]float64) float64) (inErrors float64) {
					changes := make([]float64, n)
					for i := range changes {
						changes[i] = of(to[i*dim:][:dim]) - of(from[i*dim:][:dim])
					}
					mean, std := stat.MeanStdDev(changes, nil)
					return mean / stat.StdErr(std, n)
				}
				draws, ends := run(rows)
				if moved := floats.Distance(rows, ends, 2) / math.Sqrt(n); moved < 0.5 {
					t.Errorf("the chains have moved by %g, want about the width of the rows", moved)
				}
				for what, of := range map[string]func([]float64) float64{"energy": energy, "first number": func(x []float64) float64 { return x[0] },
					"product": func(x []float64) float64 { return x[1] * x[2] }} {
					if z := change(rows, ends, of); math.Abs(z) > 4 {
						t.Errorf("the mean %s has changed by %.1f standard errors", what, z)
					}
				}
				_, ofDraws := run(draws)
				if z := change(draws, ofDraws, func(x []float64) float64 { return min(5, energy(x)) }); z > -10 {
					t.Errorf("the energy of chains from draws of q has changed by %.1f standard errors, want a clear fall", z)
				}
			})
		})
	}
}
