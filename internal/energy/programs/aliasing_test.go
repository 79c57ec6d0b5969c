package programs

import (
	"testing"

	"github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// Large states that read each other, and are read on the host between the steps, still follow Fibonacci's recurrence.
func TestLargeStatesAreUpdatedInPlace(t *testing.T) {
	compiled := &Cache{}
	defer compiled.Close()
	d := On(testutil.Backend(t, backend.CPU), compiled)
	count := tensors.FromScalar(float32(0))
	a, b := tensors.FromScalarAndDimensions(float32(1), largeState), tensors.FromScalarAndDimensions(float32(1), largeState)
	defer func() { backend.Release(count, a, b) }()
	var place *float32
	for step, want := range []float32{2, 3, 5, 8} {
		_, err := d.Run(Program{"fibonacci", "", []Input{State("count", &count), State("a", &a), State("b", &b)}, func(n Nodes) []*graph.Node {
			n["count"], n["a"], n["b"] = graph.OnePlus(n["count"]), graph.Abs(n["b"]), graph.Add(n["a"], n["b"])
			return nil
		}})
		if err != nil {
			t.Fatal(err)
		}
		tensors.MustConstFlatData(b, func(got []float32) {
			if got[0] != want || got[largeState-1] != want {
				t.Errorf("step %d: %g … %g, want %g", step, got[0], got[largeState-1], want)
			}
			if place != nil && place != &got[0] {
				t.Errorf("step %d: the state has new memory", step)
			}
			place = &got[0]
		})
	}
}
