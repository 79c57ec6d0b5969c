package sampling

import (
	"context"
	"errors"
	"fmt"

	"github.com/gomlx/gomlx/pkg/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/tape"
	"github.com/kelvin-ebm/kelvin/internal/sampling/posterior"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// hostEnergy returns E and its gradient in float64, the operations that they take (0 if not known), and the name of what computes them:
// a tape, or the backend if the graph does not suit one.
func (o SampleOptions) hostEnergy(b *backend.Backend, e models.Energy) (f posterior.Energy, cost float64, by string, free func(), err error) {
	weights := backend.To64(o.Weights)
	if o.Weights == nil {
		weights = models.InitParams(e, o.Seed)
	}
	if n := models.NumParams(e); len(weights) != n {
		return nil, 0, "", nil, fmt.Errorf("%d weights, want %d", len(weights), n)
	}
	p, err := tape.Record(e.Dim(), func(x *graph.Node) []*graph.Node {
		energy, gradient := models.EnergyAndGrad(models.At(e, models.Unpack(e, graph.Const(x.Graph(), append(weights, 0)))), x) // a constant cannot be empty
		return []*graph.Node{energy, gradient}
	})
	var at posterior.Energy
	if errors.Is(err, tape.ErrUnsuited) {
		v, err := engine.NewEvaluator(b, e, backend.To32(weights), posterior.Ladders)
		if err != nil {
			return nil, 0, "", nil, err
		}
		at, by, free = v.At, engine.ForMatrices(b, e).Kind(), v.Close
	} else {
		cost, by, free = float64(p.Len()), backend.Go, func() {}
		at = func(ctx context.Context, x []float64) (energy, gradient []float64, err error) {
			energy, gradient = make([]float64, len(x)/e.Dim()), make([]float64, len(x))
			p.Run(x, energy, gradient)
			return energy, gradient, ctx.Err()
		}
	}
	return at, cost, by, free, nil
}
