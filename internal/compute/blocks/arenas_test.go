package blocks

import (
	"math"
	"math/rand/v2"
	"runtime"
	"slices"
	"testing"
	"time"
	"unsafe"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/lanes"
)

func arenaSizes(b *Backend) (sizes []int) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, a := range b.arenas {
		sizes = append(sizes, a.bytes)
	}
	return sizes
}

func TestProgramsShareAnArenaUntilTheLargestIsGone(t *testing.T) {
	b := New(inner(t), plainBuilder, 1)
	run := func(n int) *Graph {
		g := NewGraph(b, "test")
		x := Parameter(g, "x", shapes.Make(dtypes.Float32, n))
		g.Compile(Sub(Sin(x), ReduceAllMax(Sin(x))))
		g.Run(make([]float32, n))
		return g
	}
	small, large, middle := run(100), run(100000), run(1000)
	shared := arenaSizes(b)
	if middle.Finalize(); len(shared) != 1 || !slices.Equal(arenaSizes(b), shared) {
		t.Errorf("arenas of %v bytes, and of %v without a smaller program, want the same one", shared, arenaSizes(b))
	}
	large.Finalize()
	small.Run(make([]float32, 100))
	if left := arenaSizes(b); len(left) != 1 || left[0] > shared[0]/10 {
		t.Errorf("arenas of %v bytes without the large program, want a small one", left)
	}
	for began := time.Now(); len(arenaSizes(b)) > 0; runtime.GC() {
		if time.Since(began) > time.Minute {
			t.Fatal("the arena stays after the last program has been dropped")
		}
	}
}

func TestResultsDoNotDependOnWhatAnArenaHeld(t *testing.T) {
	for name, tc := range fewRows {
		for _, threads := range []int{1, 3} {
			in := tc.in(rand.New(rand.NewPCG(1, 2)), 37)
			want, b := evaluate(few(t, lanes.Best(), threads), in, tc.build), few(t, lanes.Best(), threads)
			got := evaluate(watched{b, func(p *program) {
				a := b.idleArena(p.size())
				a.frameOf(p)
				for numbers, i := unsafe.Slice((*float32)(a.base), a.bytes/4), 0; i < len(numbers); i++ {
					numbers[i] = float32(math.NaN())
				}
				b.release(a)
			}}, in, tc.build)
			if !slices.EqualFunc(got, want, slices.Equal) {
				t.Errorf("%s, %d threads: other results in an arena full of NaN", name, threads)
			}
		}
	}
}
