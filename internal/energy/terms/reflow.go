package terms

import (
	"context"
	"sync"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"
	"github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/couplings"
	"github.com/kelvin-ebm/kelvin/pkg/integrators"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// This file pairs noise with its image under a trained flow, the teacher (Liu, Gong and Liu, "Flow straight and fast", 2023).

// Teacher is a field with fixed weights, and the ODE that carries noise to data along it.
type Teacher struct {
	Field models.Field
	Theta []float32 // in the flat order of the field's parameters
	Flow  samplers.Flow
	Batch int // rows in every call
	// Rescale converts its samples [n·dim] to the scaling of the student's rows; nil if they have it.
	Rescale func(ends []float64) []float64

	mu      sync.Mutex // batches are prepared by several goroutines, and a solver takes one call at a time
	backend *backend.Backend
	solver  *integrators.Solver // compiled for backend, which frees it when it is closed
}

// Coupling returns the coupling x₁ = flow(x₀), which is computed on b. Its program is compiled once, at the first call.
func (t *Teacher) Coupling(b *backend.Backend) couplings.Coupling {
	return couplings.NewReflow(func(x0 []float64, _ int) ([]float64, error) { return t.transport(b, x0) })
}

// transport returns the ends of the paths that begin at x0, [Batch·dim].
func (t *Teacher) transport(b *backend.Backend, x0 []float64) ([]float64, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.backend != b {
		solver, err := t.compile(b)
		if err != nil {
			return nil, err
		}
		t.backend, t.solver = b, solver
	}
	noise := tensors.FromFlatDataAndDimensions(backend.To32(x0), t.Batch, t.Field.Dim())
	theta := tensors.FromFlatDataAndDimensions(t.Theta, len(t.Theta))
	defer backend.Release(noise, theta)
	ends, _, err := t.solver.Solve(context.Background(), noise, t.Flow.Times(), theta)
	if err != nil {
		return nil, err
	}
	defer backend.Release(ends)
	x1, err := backend.ReadFloats(ends)
	if err != nil || t.Rescale == nil {
		return x1, err
	}
	return t.Rescale(x1), nil
}

func (t *Teacher) compile(b *backend.Backend) (*integrators.Solver, error) {
	return integrators.NewSolver(b, integrators.Problem{
		Scheme:  t.Flow.Scheme,
		Control: t.Flow.Control,
		State:   shapes.Make(dtypes.Float32, t.Batch, t.Field.Dim()),
		Inputs:  []backend.Input{{Name: "theta", Shape: shapes.Make(dtypes.Float32, len(t.Theta))}},
		Drift: func(x, at *graph.Node, inputs ...*graph.Node) *graph.Node {
			field := models.FieldAt(t.Field, models.Unpack(t.Field, inputs[0]))
			return t.Flow.Drift(func(x, at *graph.Node) *graph.Node { return field(x, at, nil) })(x, at)
		},
	})
}
