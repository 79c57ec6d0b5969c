package sampling

import (
	"context"
	"fmt"
	"sync"

	"github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/tape"
	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/sampling/posterior"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// gpuOperations is the length of a tape from which auto prefers a GPU: 32 rows then take some milliseconds on a core, far longer than a
// launch and two transfers.
const gpuOperations = 500_000

// evaluator computes an energy in float64. Its functions are safe for concurrent use.
type evaluator struct {
	at     posterior.Energy // nil if there is no gradient
	values posterior.Values // nil if leaving out the gradient saves nothing
	cost   float64          // operations of an energy with its gradient; 0 if not known
	by     string           // the name of what computes it
	free   func()
}

// hostEnergy returns the evaluator of an energy: the calling process, the backend that the user has named, a tape, or the backend if the
// graph does not suit a tape.
func (o SampleOptions) hostEnergy(b *backend.Backend, e models.Energy) (*evaluator, error) {
	if function, ok := e.(*CallerFunction); ok {
		return &evaluator{values: function.Values, by: functionBackend, free: func() {}}, nil
	}
	if remote, ok := e.(*callerEnergy); ok {
		client, err := remote.Connect()
		if err != nil {
			return nil, err
		}
		return &evaluator{at: client.At, values: client.Values, by: CallerBackend, free: client.Close}, nil
	}
	weights := backend.To64(o.Weights)
	if o.Weights == nil {
		weights = models.InitParams(e, o.Seed)
	}
	if n := models.NumParams(e); len(weights) != n {
		return nil, fmt.Errorf("%d weights, want %d", len(weights), n)
	}
	build := func(x *graph.Node) []*graph.Node {
		theta := graph.Const(x.Graph(), append(weights, 0)) // a constant cannot be empty
		energy, gradient := models.EnergyAndGrad(models.At(e, models.Unpack(e, theta)), x)
		return []*graph.Node{energy, gradient}
	}
	p, unsuited := tape.Record(e.Dim(), build)
	var cost float64
	if unsuited == nil {
		cost = float64(p.Len()) // on any backend, so that the search is the same
	}
	onGPU := b.Kind() == backend.CUDA
	if unsuited != nil || b.Named() || onGPU && cost >= gpuOperations {
		d := &deviceEnergy{backend: b, energy: e, weights: backend.To32(weights), maxRows: tape.Lanes}
		if onGPU {
			d.maxRows = rowsOnGPU(e)
		}
		return &evaluator{at: d.at, cost: cost, by: engine.ForMatrices(b, e).Kind(), free: d.close}, nil
	}
	at := func(ctx context.Context, x []float64) (energy, gradient []float64, err error) {
		energy, gradient = make([]float64, len(x)/e.Dim()), make([]float64, len(x))
		p.Run(x, energy, gradient)
		return energy, gradient, ctx.Err()
	}
	forward := sync.OnceValues(func() (*tape.Program, error) {
		return tape.Record(e.Dim(), func(x *graph.Node) []*graph.Node { return build(x)[:1] })
	})
	values := func(ctx context.Context, x []float64) ([]float64, error) {
		p, err := forward()
		if err != nil {
			return nil, err
		}
		energy := make([]float64, len(x)/e.Dim())
		p.Run(x, energy)
		return energy, ctx.Err()
	}
	return &evaluator{at: at, values: values, cost: cost, by: backend.Go, free: func() {}}, nil
}

// rowsOnGPU returns the number of points in one call of a GPU: the chains of all rungs of the longest default ladder, unless the states are so
// large that they would not fit. It never falls below the chains of the default ladder on the device.
func rowsOnGPU(e models.Energy) int {
	const allRungs, maxNumbers = 2048, 1 << 24
	return max(programs.PointsAtOnce(e, tape.Lanes), min(allRungs, max(maxNumbers/e.Dim(), Rungs*Chains)))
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
