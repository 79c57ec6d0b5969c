package runs

import (
	"strings"
	"testing"

	"github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// beads is a spring on each bond of a chain of four atoms.
type beads struct{ spring }

func (b beads) Energy(x *graph.Node, w []*graph.Node) *graph.Node {
	bonds := graph.Sub(graph.Slice(x, graph.AxisRange(), graph.AxisRange(3, 12)), graph.Slice(x, graph.AxisRange(), graph.AxisRange(0, 9)))
	return b.spring.Energy(graph.Sqrt(graph.ReduceSum(graph.Square(graph.Reshape(bonds, -1, 3, 3)), -1)), w)
}

func TestSplitFramesAreNamed(t *testing.T) {
	const n, dim, box = 300, 12, 15
	stream, frames := rng.New(1, rng.Sample, 0, 0), make([]float64, n*dim)
	for at := 0; at < len(frames); at += 3 {
		if at%dim > 0 {
			bond := stream.Normals(3)
			floats.AddScaledTo(frames[at:at+3], frames[at-3:at], (1+0.04*stream.Normal())/floats.Norm(bond, 2), bond)
		}
	}
	if _, err := model.Build(loadOnRows(t, frames, dim), beads{dim}, nil); err != nil {
		t.Fatal(err)
	}
	for _, row := range []int{7, 250} {
		frames[(row-1)*dim+6] += box
		frames[(row-1)*dim+9] += box
	}
	_, err := model.Build(loadOnRows(t, frames, dim), beads{dim}, nil)
	if err == nil || !strings.Contains(err.Error(), "in 2 of 300 frames (rows 7, 250,") || !strings.Contains(err.Error(), "atoms 1 and 2") {
		t.Errorf("%v, want the two rows and the bond", err)
	}
	if _, err := model.Build(loadOnRows(t, frames, dim, "model.subspace=false"), beads{dim}, nil); err != nil {
		t.Errorf("the way out: %v", err)
	}
}
