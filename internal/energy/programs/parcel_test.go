package programs

import (
	"slices"
	"strings"
	"testing"

	. "github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// Small arrays from the host arrive with their own shapes, wherever they are among the inputs, next to long ones, integers and states.
func TestSmallArraysAreSentTogether(t *testing.T) {
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		d := On(b, &Cache{})
		defer d.cache.Close()
		x := tensors.FromValue([]float32{1, 2})
		defer func() { backend.Release(x) }()
		long := slices.Repeat([]float32{1}, maxSmall+1)
		program := func(rows []float32) Program {
			return New("sum", "", []Input{Brought("rows", rows, 3, 2), State("x", &x), Brought("long", long, len(long)), Brought("at", []int32{1}, 1), Brought("scale", []float32{10}, 1)}, func(n Nodes) []*Node {
				n["x"] = Add(n["x"], Reshape(Gather(n["rows"], ExpandAxes(n["at"], -1)), 2))
				return []*Node{Add(Mul(ReduceSum(n["rows"], 0), n["scale"]), ReduceAllSum(n["long"]))}
			})
		}
		for step, want := range [][]float32{{4, 6}, {7, 10}} {
			got, err := d.Read(program([]float32{1, 2, 3, 4, 5, 6}))
			if err != nil {
				t.Fatal(err)
			}
			if sum := []float32{90 + maxSmall + 1, 120 + maxSmall + 1}; !slices.Equal(got, sum) {
				t.Errorf("step %d: %v, want %v", step, got, sum)
			}
			if state, err := backend.Read[float32](x); err != nil || !slices.Equal(state, want) {
				t.Errorf("step %d: state %v, %v, want %v", step, state, err, want)
			}
		}
		if _, err := d.Read(program([]float32{1})); err == nil || !strings.Contains(err.Error(), "rows: length 1, want 6") {
			t.Errorf("a short array: %v", err)
		}
	})
}
