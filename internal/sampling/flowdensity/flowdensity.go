// Package flowdensity computes the density of a flow from its divergence (Chen et al. 2018; Grathwohl et al. 2019). It follows a row x from
// the last time of the flow back to its noise z, and
//
//	log p(x) = log N(z; 0, I) − ∫ ∇·v(x(t), t) dt.
//
// The divergence is a sum of uᵀ(∂v/∂x)u over probes u: exact with the unit vectors, and unbiased with random signs (Hutchinson 1989).
//
//	s := flowdensity.NewSolver(b, flowdensity.Model{Field: field, Weights: theta, Flow: flow, Batch: 1024})
//	defer s.Close()
//	logP, stdErr, err := s.LogProb(ctx, flowdensity.Rows{X: x})
package flowdensity

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"
	"github.com/gomlx/gomlx/core/autodiff"
	"github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/core/tensors"
	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/integrators"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

const (
	// MaxExactDim is the largest dimension in which the divergence is exact by default. Wider rows get usualProbes random probes.
	MaxExactDim = 64
	usualProbes = 16

	// UsualEvaluations is about how often a trained field is evaluated on the way of a row, for each probe.
	UsualEvaluations = 100

	usualTolerance = 2e-5
	// integralScale is the factor with which the integrals are part of the state, so that their tolerance is wider: the divergence of a network
	// with kinks has jumps, each of which would cost several steps.
	integralScale = 0.02
	maxAttempts   = 4000  // of steps
	maxStep       = 0.125 // where a state hardly moves, its tolerance would allow steps that are too long for the integrals
	// maxState is the size of a number beyond which the density is 0, since squares overflow in float32.
	maxState = 1e18
)

// Model is a field with the flow that samples it.
type Model struct {
	Field   models.Field
	Weights []float32
	// Flow says what the field predicts, and between which times. The density is that of its ordinary equation, whatever its integrator.
	Flow samplers.Flow
	// Shares has the probability of each label, [classes]; nil if the field gets no labels.
	Shares []float64
	// Probes is the number of probes for each row. With as many as a row has numbers they are the unit vectors. 0: see [MaxExactDim].
	Probes int
	// Batch is the number of states at which the field may be differentiated at once.
	Batch int
	// Pads fills every batch, so that one program serves all calls. Otherwise few rows get a smaller one.
	Pads bool
	// Tolerance is the error of the state that a step may make, both absolute and relative. 0 gives log p to about 0.001 nats if the field is
	// smooth in time.
	Tolerance float64
}

// Rows are the points of a question.
type Rows struct {
	X        []float64 // [n·dim], as the field takes them
	Contexts []float64 // [n·width] for a field with contexts; else nil
	Label    *int      // of all rows; nil for the mixture of all labels
}

// Solver keeps the compiled programs of a model. One goroutine may use it at a time.
type Solver struct {
	Model
	backend   *backend.Backend
	solvers   map[int]*integrators.Solver // by their number of rows
	gradients int
}

// NewSolver returns a solver on a device, which must stay open. The caller closes it.
func NewSolver(b *backend.Backend, m Model) *Solver {
	m.Flow.SDE = false
	if dim := m.Field.Dim(); m.Probes == 0 && dim <= MaxExactDim {
		m.Probes = dim
	} else if m.Probes == 0 {
		m.Probes = usualProbes
	}
	m.Tolerance = cmp.Or(m.Tolerance, usualTolerance)
	return &Solver{Model: m, backend: b, solvers: map[int]*integrators.Solver{}}
}

// Close frees the programs.
func (s *Solver) Close() {
	for _, solver := range s.solvers {
		solver.Close()
	}
	clear(s.solvers)
}

// Gradients returns at how many states the field has been differentiated so far.
func (s *Solver) Gradients() int { return s.gradients }

// PathsAtOnce returns the number of paths in a full batch. A row has one for each label.
func (s *Solver) PathsAtOnce() int { return max(1, s.Batch/s.Probes) }

// IsExact reports whether the probes are the unit vectors.
func (s *Solver) IsExact() bool { return s.Probes == s.Field.Dim() }

// LogProb returns the log density of each row in nats, [n], and the standard error that the probes leave: 0 if they are exact, and NaN with
// a single random one. The probes of a row depend only on its numbers.
func (s *Solver) LogProb(ctx context.Context, rows Rows) (logP, stdErr []float64, err error) {
	dim, width := s.Field.Dim(), models.ContextDim(s.Field)
	labels, logShares := s.listLabels(rows.Label)
	n := len(rows.X) / dim
	size := s.PathsAtOnce()
	for !s.Pads && size/4 >= max(1, n*len(labels)) {
		size /= 4
	}
	var paths []path
	for i := range n {
		for _, label := range labels {
			paths = append(paths, path{rows.X[i*dim:][:dim], rows.Contexts[i*width:][:width], label})
		}
	}
	var estimates [][]float64 // [n·labels][probes]
	for some := range slices.Chunk(paths, size) {
		found, err := s.integrate(ctx, some, size)
		if err != nil {
			return nil, nil, fmt.Errorf("the flow cannot be followed back from rows %d to %d: %w",
				len(estimates)/len(labels)+1, (len(estimates)+len(some)-1)/len(labels)+1, err)
		}
		estimates = append(estimates, found...)
	}
	for ofRow := range slices.Chunk(estimates, len(labels)) {
		value, uncertainty := s.mixLabels(ofRow, logShares)
		logP, stdErr = append(logP, value), append(stdErr, uncertainty)
	}
	return logP, stdErr, nil
}

// listLabels returns the labels over which a density is summed, with the logarithms of their shares.
func (s *Solver) listLabels(only *int) (labels []int32, logShares []float64) {
	switch {
	case s.Shares == nil:
		return []int32{0}, []float64{0}
	case only != nil:
		return []int32{int32(*only)}, []float64{0}
	}
	for label, share := range s.Shares {
		if share > 0 {
			labels, logShares = append(labels, int32(label)), append(logShares, math.Log(share))
		}
	}
	return labels, logShares
}

// mixLabels returns log Σ share·p(x | label) and its standard error, from the estimates of each log p(x | label), [labels][probes].
func (s *Solver) mixLabels(estimates [][]float64, logShares []float64) (logP, stdErr float64) {
	joint := make([]float64, len(estimates))
	for k, ofLabel := range estimates {
		joint[k] = logShares[k] + stat.Mean(ofLabel, nil)
	}
	if logP = floats.LogSumExp(joint); s.IsExact() || math.IsInf(logP, -1) {
		return logP, 0
	}
	byProbe := make([]float64, s.Probes)
	for k, ofLabel := range estimates {
		floats.AddScaled(byProbe, math.Exp(joint[k]-logP), ofLabel)
	}
	return logP, stat.StdErr(stat.StdDev(byProbe, nil), float64(s.Probes))
}

// path is the end of one solution of the equation, with what the field gets besides.
type path struct {
	x, context []float64
	label      int32
}

func (p path) isRemote() bool { return floats.Norm(p.x, math.Inf(1)) > maxState }

// integrate follows at most size paths, and returns the estimate of log p by each probe, [paths][probes].
func (s *Solver) integrate(ctx context.Context, paths []path, size int) (estimates [][]float64, err error) {
	dim, k := s.Field.Dim(), s.Probes
	var states, probes, contexts []float32
	var labels []int32
	for i := range size {
		p := paths[i%len(paths)]
		if p.isRemote() {
			p.x = make([]float64, dim)
		}
		x := backend.To32(p.x)
		states = append(append(states, x...), make([]float32, k)...)
		probes = append(probes, s.drawProbes(x)...)
		contexts = append(contexts, slices.Repeat(backend.To32(p.context), k)...)
		labels = append(labels, slices.Repeat([]int32{p.label}, k)...)
	}
	theta := s.Weights
	if len(theta) == 0 { // Inputs cannot be empty.
		theta = []float32{0}
	}
	inputs := []*tensors.Tensor{tensors.FromFlatDataAndDimensions(theta, len(theta)), tensors.FromFlatDataAndDimensions(probes, size*k, dim)}
	if contexts != nil {
		inputs = append(inputs, tensors.FromFlatDataAndDimensions(contexts, size*k, len(paths[0].context)))
	} else if s.Shares != nil {
		inputs = append(inputs, tensors.FromFlatDataAndDimensions(labels, size*k))
	}
	first := tensors.FromFlatDataAndDimensions(states, size, dim+k)
	defer backend.Release(append(inputs, first)...)
	solver, err := s.compile(size, inputs)
	if err != nil {
		return nil, err
	}
	const firstSteps = 50 // of which the first attempt makes one
	start, end := s.Flow.Interval()
	last, work, err := solver.Solve(ctx, first, integrators.Grid(-end, -start, firstSteps), inputs...)
	s.gradients += work.Evaluations * size * k
	if err != nil {
		return nil, err
	}
	defer backend.Release(last)
	ends, err := backend.ReadFloats(last)
	if err != nil {
		return nil, err
	}
	for i, p := range paths {
		noise, integrals := ends[i*(dim+k):][:dim], ends[i*(dim+k)+dim:][:k]
		floats.Scale(1/integralScale, integrals)
		if s.IsExact() { // The mean over the probes is to be the trace.
			floats.Scale(float64(dim), integrals)
		}
		logNormal := -(floats.Dot(noise, noise) + float64(dim)*math.Log(2*math.Pi)) / 2
		if p.isRemote() {
			logNormal = math.Inf(-1)
		}
		floats.AddConst(logNormal, integrals)
		estimates = append(estimates, integrals)
	}
	return estimates, nil
}

// drawProbes returns those of a row, [probes·dim]. Different rows get independent ones, whose errors cancel in a mean.
func (s *Solver) drawProbes(x []float32) []float32 {
	probes := make([]float32, s.Probes*len(x))
	if s.IsExact() {
		for j := range x {
			probes[j*len(x)+j] = 1
		}
		return probes
	}
	var seed uint64
	for _, v := range x {
		seed = rng.Uint64(seed, rng.Evaluate, uint64(math.Float32bits(v)), 0, 0)
	}
	signs := rng.New(seed, rng.Evaluate, 0, 0)
	for i := range probes {
		probes[i] = float32(2*signs.IntN(2) - 1)
	}
	return probes
}

// compile returns the solver for a number of paths. Each has its own step sizes, so that its result does not depend on the others.
func (s *Solver) compile(size int, inputs []*tensors.Tensor) (*integrators.Solver, error) {
	if solver := s.solvers[size]; solver != nil {
		return solver, nil
	}
	scheme, err := integrators.ByName("dopri5")
	if err != nil {
		return nil, err
	}
	problem := integrators.Problem{
		Scheme: scheme, Drift: s.buildDrift, State: shapes.Make(dtypes.Float32, size, s.Field.Dim()+s.Probes),
		Control: integrators.Controller{Atol: s.Tolerance, Rtol: s.Tolerance, Norm: "row", MaxSteps: maxAttempts, MaxStepSize: maxStep},
	}
	for i, input := range inputs {
		problem.Inputs = append(problem.Inputs, backend.Input{Name: []string{"theta", "probes", "given"}[i], Shape: input.Shape()})
	}
	solver, err := integrators.NewSolver(s.backend, problem)
	if err == nil {
		s.solvers[size] = solver
	}
	return solver, err
}

// buildDrift returns the derivative of the states [rows, dim + probes] by the negated time [rows]. The field gets a copy of a row for each
// probe, so that one gradient serves them all.
func (s *Solver) buildDrift(states, negatedTime *graph.Node, inputs ...*graph.Node) *graph.Node {
	rows, dim, k := states.Shape().Dimensions[0], s.Field.Dim(), s.Probes
	weights, probes := models.Unpack(s.Field, inputs[0]), inputs[1]
	var labels *graph.Node
	if models.ContextDim(s.Field) > 0 {
		weights = append(weights, inputs[2])
	} else if s.Shares != nil {
		labels = inputs[2]
	}
	repeat := func(a *graph.Node, width int) *graph.Node {
		return graph.Reshape(graph.BroadcastToDims(graph.Reshape(a, rows, 1, width), rows, k, width), rows*k, width)
	}
	x := models.Pass(repeat(graph.Slice(states, graph.AxisRange(), graph.AxisRange(0, dim)), dim))
	t := graph.Reshape(repeat(graph.Neg(negatedTime), 1), rows*k)
	v := s.Flow.Velocity(func(x, t *graph.Node) *graph.Node { return s.Field.Field(x, t, labels, weights) }, x, t)
	pulledBack := autodiff.Gradient(graph.ReduceAllSum(graph.Mul(v, probes)), x)[0]
	divergence := graph.Reshape(graph.ReduceSum(graph.Mul(pulledBack, probes), 1), rows, k)
	velocity := graph.Slice(graph.Reshape(v, rows, k*dim), graph.AxisRange(), graph.AxisRange(0, dim))
	return graph.Neg(graph.Concatenate([]*graph.Node{velocity, graph.MulScalar(divergence, integralScale)}, 1))
}
