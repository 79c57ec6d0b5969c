package blocks

import (
	"math/rand/v2"
	"slices"
	"testing"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/lanes"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
)

// A product that is also a result has no epilogue, and so gives the bits to compare with.
func TestEpiloguesHaveTheBitsOfSingleOperations(t *testing.T) {
	testlength.Slow(t)
	for name, after := range map[string]func(y, whole, each, feature *Node) *Node{
		"plus an array":    func(y, whole, _, _ *Node) *Node { return Add(whole, y) },
		"times an array":   func(y, whole, _, _ *Node) *Node { return Mul(y, whole) },
		"times a constant": func(y, _, _, _ *Node) *Node { return MulScalar(y, -0.3) },
		"times zero":       func(y, _, _, _ *Node) *Node { return Reciprocal(Mul(y, ZerosLike(y))) }, // shows the sign
		"both":             func(y, _, each, feature *Node) *Node { return Add(Mul(each, y), feature) },
	} {
		for _, dims := range [][]int{{5, 1, 7, 9}, {40, 1, 200, 130}, {70, 1, 150, 131}, {20, 11, 90, 50}} { // rows, tokens, inputs, outputs
			r := rand.New(rand.NewPCG(1, 2))
			in := []array{random(r, 1, dims[:3]...), random(r, 1, dims[3], dims[2]), random(r, 1, dims[0], dims[1], dims[3]), random(r, 1, dims[0], 1, 1), random(r, 1, 1, 1, dims[3])}
			build := func(in []*Node) []*Node {
				y := DotGeneral(in[0], []int{2}, nil, in[1], []int{1}, nil)
				return []*Node{after(y, in[2], in[3], in[4]), y}
			}
			want := evaluate(few(t, lanes.Plain(), 1), in, build)[0]
			for _, set := range lanes.All() {
				for _, threads := range []int{1, 3} {
					joined := false
					got := evaluate(watched{few(t, set, threads), func(p *program) {
						for _, task := range p.tasks {
							joined = joined || task.blocks != nil && slices.ContainsFunc(task.blocks.ops, func(i instr) bool { return i.d.place != nil })
						}
					}}, in, func(in []*Node) []*Node { return build(in)[:1] })[0]
					if !joined || !slices.Equal(got, want) {
						t.Errorf("%s, %v, %s, %d threads: an epilogue: %t; the same bits: %t", name, dims, set.Name, threads, joined, slices.Equal(got, want))
					}
				}
			}
		}
	}
}
