package sampling

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// functionBackend is what results name as the backend of a [CallerFunction].
const functionBackend = "function"

// errNoGradient says that something needs the gradient or the operations of a [CallerFunction].
var errNoGradient = errors.New("a black box has no gradient, and can only be sampled with the kernel that Kelvin chooses: leave out the sampler's settings")

// CallerFunction is a [models.Energy] that is plain Go, without a graph or a gradient.
type CallerFunction struct {
	dim int
	f   func(ctx context.Context, states [][]float64) ([]float64, error)
}

// NewCallerFunction returns the energy whose values f computes, [n] for states [n][dim].
func NewCallerFunction(dim int, f func(ctx context.Context, states [][]float64) ([]float64, error)) *CallerFunction {
	return &CallerFunction{dim, f}
}

// Dim is the number of coordinates of a state.
func (e *CallerFunction) Dim() int { return e.dim }

// Params returns nil.
func (*CallerFunction) Params() []models.Param { return nil }

// Energy panics with [errNoGradient], which compiling returns as an error.
func (*CallerFunction) Energy(*graph.Node, []*graph.Node) *graph.Node { panic(errNoGradient) }

// Values returns E [n] at x [n·dim]. The function may change or keep its arguments and its result.
func (e *CallerFunction) Values(ctx context.Context, x []float64) ([]float64, error) {
	energy, err := e.f(ctx, slices.Collect(slices.Chunk(slices.Clone(x), e.dim)))
	if err != nil {
		return nil, fmt.Errorf("the black box: %w", err)
	}
	if n := len(x) / e.dim; len(energy) != n {
		return nil, fmt.Errorf("the black box has returned %d energies for %d states, want one for each", len(energy), n)
	}
	return slices.Clone(energy), ctx.Err()
}
