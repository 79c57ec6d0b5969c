package blocks

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/gomlx/compute"
	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"
	. "github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/core/tensors"
)

// updates returns a random graph of arithmetic on vectors, with several results. No product is read by a sum.
func updates(seed uint64) func(in []*Node) []*Node {
	return func(in []*Node) (out []*Node) {
		r, all := rand.New(rand.NewPCG(seed, 3)), slices.Clone(in)
		for range 10 {
			x, y := all[len(all)-1-r.IntN(3)], all[r.IntN(len(all))]
			x = []*Node{Add(x, y), Sub(y, x), Neg(Mul(x, y)), Neg(MulScalar(x, 0.75))}[r.IntN(4)]
			if all = append(all, x); r.IntN(4) == 0 {
				out = append(out, x)
			}
		}
		out = append(out, Sub(all[len(all)-1], in[0]))
		r.Shuffle(len(out), func(i, j int) { out[i], out[j] = out[j], out[i] })
		return out
	}
}

// A direct formula writes a result before it has read all arguments, which may have given their buffers to the results.
func TestDirectFormulasWriteOverArgumentsOnlyAfterReadingThem(t *testing.T) {
	direct, overwritten := 0, 0
	for seed := range uint64(30) {
		n, threads := []int{8192, 8192 + 37, 70_001}[seed%3], 1+2*int(seed%2)
		b := watched{New(inner(t), plainBuilder, threads), func(p *program) {
			if !slices.ContainsFunc(p.tasks, func(t task) bool { return t.blocks != nil && t.blocks.direct != nil }) {
				return
			}
			direct++
			for _, out := range p.outputs {
				if out.over != nil {
					overwritten++
				}
			}
		}}
		r, g, shape := rand.New(rand.NewPCG(seed, 4)), NewGraph(b, "test"), shapes.Make(dtypes.Float32, n)
		var in []array
		var parameters []*Node
		var buffers []compute.Buffer
		for _, name := range []string{"x", "y", "z"} {
			buffer, flat, err := b.NewSharedBuffer(0, shape)
			if err != nil {
				t.Fatal(err)
			}
			in, parameters, buffers = append(in, random(r, 1, n)), append(parameters, Parameter(g, name, shape)), append(buffers, buffer)
			copy(flat.([]float32), in[len(in)-1].values)
		}
		g.Compile(updates(seed)(parameters)...)
		got := g.RunWithBuffers(buffers, []bool{true, true, true}, 0)
		for i, want := range evaluate(inner(t), in, updates(seed)) {
			if !slices.Equal(tensors.MustCopyFlatData[float32](got[i]), want) {
				t.Errorf("seed %d: result %d differs from that of GoMLX", seed, i)
			}
		}
	}
	if direct < 20 || overwritten < 2*direct {
		t.Errorf("%d of 30 programs are direct and overwrite %d arguments, want most of them and two each", direct, overwritten)
	}
}
