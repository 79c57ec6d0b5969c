package blocks

import (
	"math/rand/v2"
	"slices"
	"testing"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/lanes"
)

// arithmetic returns a random graph over arrays [rows, features], numbers of each row and of each feature, and constants. No product is
// read by a sum, so that every operation rounds as in GoMLX.
func arithmetic(seed uint64) func(in []*Node) []*Node {
	return func(in []*Node) (out []*Node) {
		r, wide := rand.New(rand.NewPCG(seed, 1)), slices.Clone(in[:2])
		recent := func() *Node { return wide[len(wide)-1-r.IntN(min(len(wide), 1+r.IntN(12)))] }
		for range 80 {
			x, y := recent(), []*Node{recent(), recent(), recent(), in[2], in[3], Scalar(in[0].Graph(), in[0].DType(), 0.75)}[r.IntN(6)]
			if r.IntN(2) == 0 {
				x, y = y, x
			}
			switch r.IntN(7) {
			case 0:
				x = Add(x, y)
			case 1, 2:
				x = Sub(x, y)
			case 3:
				x = Neg(Mul(x, y))
			case 4:
				x = Div(x, AddScalar(Abs(y), 1))
			case 5:
				x = Sqrt(Abs(Add(x, y)))
			case 6:
				x = Min(x, y) // is no step
			}
			if wide = append(wide, x); r.IntN(10) == 0 {
				out = append(out, x)
			}
		}
		return append(out, wide[len(wide)-1])
	}
}

// Formulas change the order of operations, leave out arrays and write over others. Blocks have 1, 2, 3, 4 and more vectors.
func TestFormulasHaveTheBitsOfSingleOperations(t *testing.T) {
	vectors, longest := map[int64]bool{}, 0
	ours := watched{New(inner(t), plainBuilder, 1), func(p *program) {
		for _, task := range p.tasks {
			if task.blocks == nil {
				continue
			}
			for _, o := range task.blocks.ops {
				if longest = max(longest, len(o.steps)); o.kernel == lanes.Load {
					vectors[o.op.M] = true
				}
			}
		}
	}}
	for seed := range uint64(8) {
		for _, dims := range [][2]int{{16, 12}, {30, 10}, {45, 8}, {60, 7}, {100, 4}, {70, 1500}} {
			r := rand.New(rand.NewPCG(seed, 2))
			in := []array{random(r, 1, dims[0], dims[1]), random(r, 1, dims[0], dims[1]), random(r, 1, dims[0], 1), random(r, 1, 1, dims[1])}
			got, want := evaluate(ours, in, arithmetic(seed)), evaluate(inner(t), in, arithmetic(seed))
			for i := range want {
				if !slices.Equal(got[i], want[i]) {
					t.Fatalf("seed %d, %v: output %d differs from that of GoMLX", seed, dims, i)
				}
			}
		}
	}
	if longest < 5 || !vectors[1] || !vectors[2] || !vectors[3] || !vectors[4] {
		t.Errorf("formulas of at most %d steps in blocks of %v vectors, want at least 5 steps and 1 to 4 vectors", longest, vectors)
	}
}

// Sums of whole arrays and choices between their rows need no fused loop.
func TestWideRowsAreChosenWhereTheyAre(t *testing.T) {
	r := rand.New(rand.NewPCG(3, 4))
	in := []array{random(r, 1, 35), random(r, 1, 35, 3*minWideFeatures), random(r, 1, 35, 3*minWideFeatures), random(r, 1, 35)}
	build := func(in []*Node) []*Node {
		take := GreaterThan(in[0], in[3])
		return []*Node{Where(BroadcastToShape(ExpandAxes(take, -1), in[1].Shape()), in[1], Add(in[1], in[2])), Where(take, in[0], in[3])}
	}
	ours := watched{New(inner(t), plainBuilder, 1), func(p *program) {
		if slices.ContainsFunc(p.tasks, func(t task) bool { return t.blocks != nil }) {
			t.Error("the program has a fused loop")
		}
	}}
	if got, want := evaluate(ours, in, build), evaluate(inner(t), in, build); !slices.EqualFunc(got, want, slices.Equal) {
		t.Error("the results differ from those of GoMLX")
	}
}
