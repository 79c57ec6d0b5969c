package engine

import (
	"context"
	"fmt"
	"math"

	"github.com/gomlx/compute/dtypes"
	. "github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/energy/potts"
	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// AtPoints evaluates an energy with weights theta at any number of points x [n·dim]: E [n] and, with gradients, ∂E/∂x [n·dim], else nil. An
// energy without weights is computed in float64, a network in float32 as in its training. All chunks of the points use the same program; a
// [models.Coupled] energy gets all points at once.
func AtPoints(ctx context.Context, b *backend.Backend, e models.Energy, theta []float32, x []float64, gradients bool) (energy, gradient []float64, err error) {
	return AtPointsAgain(ctx, b, nil, e, theta, x, gradients)
}

// chooseChunk returns the points in a call of [AtPointsAgain] for n points, at most maxSize. There are few sizes, since each is a program.
// On a CPU a program runs up to four times before the next one takes over, so that padding at most doubles the work. A GPU takes longer for
// another call than for padding.
func chooseChunk(b *backend.Backend, n, maxSize int) int {
	size, factor, calls := 16, 8, 4
	if b.Kind() == backend.CUDA {
		size, factor, calls = 256, 16, 1
	}
	for size*calls < n && size < maxSize {
		size *= factor
	}
	return min(size, maxSize)
}

// AtPointsAgain is [AtPoints] for repeated calls: compiled keeps the programs, which are few for any numbers of points. It must only be
// used with this energy; nil keeps none.
func AtPointsAgain(ctx context.Context, b *backend.Backend, compiled *Programs, e models.Energy, theta []float32, x []float64, gradients bool) (energy, gradient []float64, err error) {
	dim := e.Dim()
	if len(x) == 0 || len(x)%dim != 0 {
		return nil, nil, fmt.Errorf("engine: energies: %d numbers, want at least one point of %d", len(x), dim)
	}
	if n := models.NumParams(e); len(theta) != n {
		return nil, nil, fmt.Errorf("engine: energies: %d weights, want %d", len(theta), n)
	}
	if p, ok := e.(*models.Pairwise); ok && p.Space().Width() > 1 && !gradients && b.VectorSweeps() {
		if rows, err := p.Space().Compact(backend.To32(x)); err == nil { // points between the states need the graph
			return potts.New(p.Space(), theta).Energies(rows), nil, ctx.Err()
		}
	}
	n, maxSize := len(x)/dim, programs.PointsAtOnce(e, len(x)/dim)
	if !models.IsCoupled(e) {
		maxSize = ApplyRowLimit(ctx, maxSize)
	}
	size := min(n, maxSize)
	if compiled == nil {
		compiled = &Programs{}
		defer compiled.Close()
	} else if !models.IsCoupled(e) { // the next call has another number of points
		size = chooseChunk(b, n, maxSize)
	}
	if len(theta) == 0 {
		return atPoints[float64](ctx, b, compiled, e, []float64{0}, x, size, gradients) // inputs cannot be empty
	}
	return atPoints(ctx, b, compiled, e, theta, x, size, gradients)
}

func atPoints[T float32 | float64](ctx context.Context, b *backend.Backend, compiled *Programs, e models.Energy, theta []T, x []float64, size int, gradients bool) (energy, gradient []float64, err error) {
	weights := tensors.FromFlatDataAndDimensions(theta, len(theta))
	defer backend.Release(weights)
	build := func(n programs.Nodes, x *Node) []*Node {
		energyOf := models.At(e, models.Unpack(e, n["theta"]))
		if !gradients {
			return []*Node{energyOf(x)}
		}
		energy, gradient := models.EnergyAndGrad(energyOf, x)
		return []*Node{energy, gradient}
	}
	d := programs.On(b, compiled)
	if weights.DType() == dtypes.Float32 { // A network is evaluated where its chains would be, which on a CPU avoids the compilation.
		const judgedPoints = 64
		in := []programs.Input{programs.Shaped("theta", dtypes.Float32, len(theta)), programs.Shaped("x", dtypes.Float32, judgedPoints, e.Dim())}
		d = d.ForChains(programs.New("energies", d.Of(gradients), in, func(n programs.Nodes) []*Node { return build(n, n["x"]) }))
	}
	return programs.AtPoints[T](ctx, d, d.Of(gradients), []programs.Input{programs.Kept("theta", &weights)}, x, size, e.Dim(), build)
}

// thetaTensor returns the weights of a model as an input of programs, which cannot be empty: without weights it has one unused number.
func thetaTensor[T float32 | float64](theta []T) *tensors.Tensor {
	if len(theta) == 0 {
		theta = []T{0}
	}
	return tensors.FromFlatDataAndDimensions(theta, len(theta)) // it copies
}

// ForMatrices returns the backend for sampling an energy: b, or that of its chains if the energy factorises large matrices, since XLA would need
// minutes to compile it.
func ForMatrices(b *backend.Backend, e models.Energy) *backend.Backend {
	if !models.FactorsMatrices(e) {
		return b
	}
	return b.Chains()
}

// Evaluator evaluates one energy at many sets of points, with one program.
type Evaluator struct {
	single   bool // in float32
	energy   models.Energy
	compiled *Programs
	device   programs.Device
	weights  *tensors.Tensor
	size     int
}

// NewEvaluator returns an evaluator for at most size points per call; weights belong to the energy. It computes in float64, unless the energy
// factorises large matrices.
func NewEvaluator(b *backend.Backend, e models.Energy, weights []float32, size int) (*Evaluator, error) {
	if n := models.NumParams(e); len(weights) != n {
		return nil, fmt.Errorf("engine: energies: %d weights, want %d", len(weights), n)
	}
	v := &Evaluator{energy: e, compiled: &Programs{}, size: size}
	if b = ForMatrices(b, e); models.FactorsMatrices(e) && b.Kind() == backend.Go { // its products of matrices are fast only in float32
		v.single, v.weights = true, thetaTensor(weights)
	} else {
		v.weights = thetaTensor(backend.To64(weights))
	}
	v.device = programs.On(b, v.compiled)
	return v, nil
}

// At returns E [n] and ∂E/∂x [n·dim] at points x [n·dim].
func (v *Evaluator) At(ctx context.Context, x []float64) (energy, gradient []float64, err error) {
	at := func(n programs.Nodes, x *Node) []*Node {
		energy, gradient := models.EnergyAndGrad(models.At(v.energy, models.Unpack(v.energy, n["theta"])), x)
		return []*Node{energy, gradient}
	}
	weights := []programs.Input{programs.Kept("theta", &v.weights)}
	if v.single {
		return programs.AtPoints[float32](ctx, v.device, v.device.Of(), weights, x, v.size, v.energy.Dim(), at)
	}
	return programs.AtPoints[float64](ctx, v.device, v.device.Of(), weights, x, v.size, v.energy.Dim(), at)
}

// Close frees the program and the weights.
func (v *Evaluator) Close() {
	backend.Release(v.weights)
	v.compiled.Close()
}

// MaxEnumerated is the largest number of states for [LogZByEnumeration].
const MaxEnumerated = 1 << 22

// errTooManyStates says that a model has too many states for an enumeration.
var errTooManyStates = fmt.Errorf("engine: more than %d states", MaxEnumerated)

// Enumerable returns the number of states for [LogZByEnumeration]; +Inf for real numbers.
func Enumerable(spec Spec) float64 {
	if rbm := spec.fewerHidden(); rbm != nil {
		return math.Exp2(float64(rbm.Hidden()))
	}
	if !spec.Space.Discrete() {
		return math.Inf(1)
	}
	return spec.Space.Count()
}

// fewerHidden returns the network if it is an RBM whose hidden layer has fewer states than the visible one; else nil.
func (s Spec) fewerHidden() *models.RBM {
	rbm, ok := s.Network.(*models.RBM)
	if !ok || s.Base != nil || float64(rbm.Hidden()) >= math.Log2(s.Space.Count()) {
		return nil
	}
	return rbm
}

// LogZByEnumeration returns log Σ exp(−E) over all states of the discrete energy of a spec with the weights theta, in the flat order of its
// parameters. For an RBM it adds up the states of the smaller layer. The error is errTooManyStates if there are too many.
func LogZByEnumeration(b *backend.Backend, spec Spec, theta []float32) (float64, error) {
	return LogZByEnumerationContext(context.Background(), b, spec, theta)
}

// LogZByEnumerationContext is [LogZByEnumeration], and returns the error of ctx before the next batch of states once ctx has ended.
func LogZByEnumerationContext(ctx context.Context, b *backend.Backend, spec Spec, theta []float32) (float64, error) {
	space, dim := spec.Space, spec.Space.Dim()
	build := func(x *Node, weights []*Node) *Node {
		return models.Over(models.At(spec.Network, weights), spec.Base)(x)
	}
	if rbm := spec.fewerHidden(); rbm != nil {
		space, dim, build = states.Space{Sites: rbm.Hidden(), Values: 2}, rbm.Hidden(), rbm.HiddenEnergy
	}
	if !space.Discrete() || space.Count() > MaxEnumerated {
		return 0, errTooManyStates
	}
	weights := thetaTensor(theta)
	defer backend.Release(weights)
	compiled := &Programs{}
	defer compiled.Close()
	d := programs.On(b, compiled)
	graph := func(n programs.Nodes, x *Node) []*Node {
		return []*Node{build(x, models.Unpack(spec.Network, n["theta"]))}
	}

	// Sums of exp(low − E), where low is the lowest energy so far.
	low, sum := math.Inf(1), 0.0
	err := space.Enumerate(1<<14, func(rows []uint8) error {
		x := make([]float32, len(rows)/space.Sites*dim)
		space.Expand(rows, x)
		e, _, err := programs.AtPoints[float32](ctx, d, d.Of(), []programs.Input{programs.Kept("theta", &weights)}, x, programs.PointsAtOnce(spec.Network, len(x)/dim), dim, graph)
		if err != nil {
			return err
		}
		for _, v := range e {
			switch {
			case !stats.IsFinite(v):
				return fmt.Errorf("engine: enumeration: an energy is %v, want finite ones", v)
			case v < low:
				sum, low = float64(sum*math.Exp(v-low))+1, v
			default:
				sum += math.Exp(low - v)
			}
		}
		return nil
	})
	return math.Log(sum) - low, err
}
