package sampling

import (
	"context"
	"fmt"
	"sync"

	"github.com/gomlx/gomlx/pkg/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/tape"
	"github.com/kelvin-ebm/kelvin/internal/sampling/caller"
	"github.com/kelvin-ebm/kelvin/internal/sampling/posterior"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/programs"
)

// gpuOperations is the length of a tape from which auto prefers a GPU: 32 rows then take some milliseconds on a core, far longer than a
// launch and two transfers.
const gpuOperations = 500_000

// hostEnergy returns E and its gradient in float64, the operations that they take (0 if not known), and the name of what computes them:
// the calling process, the backend that the user has named, a tape, or the backend if the graph does not suit a tape. f is safe for
// concurrent use.
func (o SampleOptions) hostEnergy(b *backend.Backend, e models.Energy) (f posterior.Energy, cost float64, by string, free func(), err error) {
	if remote, ok := e.(*caller.Energy); ok {
		client, err := remote.Connect()
		if err != nil {
			return nil, 0, "", nil, err
		}
		return client.At, 0, caller.Backend, client.Close, nil
	}
	weights := backend.To64(o.Weights)
	if o.Weights == nil {
		weights = models.InitParams(e, o.Seed)
	}
	if n := models.NumParams(e); len(weights) != n {
		return nil, 0, "", nil, fmt.Errorf("%d weights, want %d", len(weights), n)
	}
	p, unsuited := tape.Record(e.Dim(), func(x *graph.Node) []*graph.Node {
		theta := graph.Const(x.Graph(), append(weights, 0)) // a constant cannot be empty
		energy, gradient := models.EnergyAndGrad(models.At(e, models.Unpack(e, theta)), x)
		return []*graph.Node{energy, gradient}
	})
	if unsuited == nil {
		cost = float64(p.Len()) // on any backend, so that the search is the same
	}
	onGPU := b.Kind() == backend.CUDA
	if unsuited != nil || b.Named() || onGPU && cost >= gpuOperations {
		d := &deviceEnergy{backend: b, energy: e, weights: backend.To32(weights), maxRows: tape.Lanes}
		if onGPU {
			d.maxRows = programs.PointsAtOnce(e, tape.Lanes)
		}
		return d.at, cost, engine.ForMatrices(b, e).Kind(), d.close, nil
	}
	f = func(ctx context.Context, x []float64) (energy, gradient []float64, err error) {
		energy, gradient = make([]float64, len(x)/e.Dim()), make([]float64, len(x))
		p.Run(x, energy, gradient)
		return energy, gradient, ctx.Err()
	}
	return f, cost, backend.Go, func() {}, nil
}

// deviceEnergy evaluates an energy on a backend, up to maxRows rows in one call. A GPU takes as long for few rows as for many. On a CPU
// padding costs time, and a single size keeps a row's bits independent of how the rows are shared out.
type deviceEnergy struct {
	backend *backend.Backend
	energy  models.Energy
	weights []float32
	maxRows int

	mu     sync.Mutex
	bySize map[int]*engine.Evaluator
}

func (d *deviceEnergy) at(ctx context.Context, x []float64) (energy, gradient []float64, err error) {
	const growth = 4 // from one size to the next, since each is compiled
	size := tape.Lanes
	for size < len(x)/d.energy.Dim() {
		size *= growth
	}
	size = min(size, d.maxRows)

	d.mu.Lock()
	defer d.mu.Unlock()
	if d.bySize == nil {
		d.bySize = map[int]*engine.Evaluator{}
	}
	if d.bySize[size] == nil {
		evaluator, err := engine.NewEvaluator(d.backend, d.energy, d.weights, size)
		if err != nil {
			return nil, nil, err
		}
		d.bySize[size] = evaluator
	}
	return d.bySize[size].At(ctx, x)
}

func (d *deviceEnergy) close() {
	for _, evaluator := range d.bySize {
		evaluator.Close()
	}
}
