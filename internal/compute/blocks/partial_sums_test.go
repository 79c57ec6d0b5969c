package blocks

import (
	"math/rand/v2"
	"slices"
	"testing"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/lanes"
)

// One thread adds the large sums of each partition when it is finished, and several threads add all of them at the end.
func TestLargeSumsHaveTheSameBitsOnAnyThreads(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for name, tc := range map[string]struct {
		in    []array
		build func(in []*Node) []*Node
	}{
		"product": {[]array{random(r, 1, 270, 100), random(r, 1, 270, 112)}, func(in []*Node) []*Node {
			x, y := Tanh(Sin(Cos(in[0]))), Tanh(Sin(Cos(in[1])))
			return []*Node{DotGeneral(x, []int{0}, nil, y, []int{0}, nil)}
		}},
		"convolutions": {[]array{random(r, 1, 200, 3, 2, 3), random(r, 0.3, 27, 64), random(r, 1, 64), random(r, 0.3, 9*64, 5)}, images},
	} {
		folded := 0
		want := evaluate(watched{few(t, lanes.Best(), 1), func(p *program) {
			for _, task := range p.tasks {
				if task.blocks != nil && task.blocks.partitions > 2 {
					folded += len(task.blocks.inTurn)
					if slices.ContainsFunc(task.blocks.ops, func(i instr) bool { return i.ends }) {
						folded++
					}
				}
			}
		}}, tc.in, tc.build)
		if folded == 0 {
			t.Errorf("%s: no large sum with more than two partitions", name)
		}
		if got := evaluate(few(t, lanes.Best(), 2), tc.in, tc.build); !slices.EqualFunc(got, want, slices.Equal) {
			t.Errorf("%s: the results of two threads differ from those of one", name)
		}
	}
}
