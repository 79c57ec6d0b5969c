package samplers

import (
	"context"
	"fmt"
	"math"
	"sync"

	"github.com/gomlx/compute/shapes"
	. "github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// maxBlockStates limits the states [steps, chains, dim] that a block returns, counted in numbers.
const maxBlockStates = 1 << 24

// chainRun runs the chains of a kernel, one block of steps per call. All blocks have the same length, with the stored steps at the same
// positions: the first and the last block may have unused steps, before the burn-in and after the end.
type chainRun struct {
	RunOptions
	kernel Kernel
	block  int   // steps per call
	places []int // steps of a block that may be stored
	first  int   // idle steps before the first
	steps  int   // all steps: burn-in and the rest

	stepSize, noiseScale schedules.Schedule
	factors              []float64 // of the noise scale

	sizes *tempering.StepSizes // adapts the step size until the end of the burn-in; nil: it is fixed

	accepted         float64     // accepted proposals since the burn-in
	states, energies [][]float64 // of the kept steps, with Trajectory
}

func (o RunOptions) newChainRun() (*chainRun, error) {
	r := &chainRun{RunOptions: o, kernel: o.Sampler.NewKernel(nil), steps: o.Burn + o.Sampler.Steps}
	maxSteps := max(1, o.BlockGradients/r.kernel.Gradients())
	if o.Trajectory {
		maxSteps = max(1, min(maxSteps, maxBlockStates/(o.Chains*o.Network.Dim())))
	}
	maxSteps = min(maxSteps, r.steps)
	r.block = maxSteps
	switch {
	case !o.Trajectory && !o.Diagnostics:
	case o.Thin <= maxSteps:
		r.block = maxSteps / o.Thin * o.Thin
		for at := o.Thin - 1; at < r.block; at += o.Thin {
			r.places = append(r.places, at)
		}
	default: // a divisor of thin, so that kept steps end a block
		for o.Thin%r.block != 0 {
			r.block--
		}
		r.places = []int{r.block - 1}
	}
	r.first = (r.block - o.Burn%r.block) % r.block
	var err error
	if r.stepSize, err = o.Sampler.StepSize.Over(r.steps).Build(); err != nil {
		return nil, fmt.Errorf("step_size: %w", err)
	}
	noise := o.Sampler.NoiseScale
	if noise.Kind == "" {
		noise = schedules.Constant(1)
	}
	if r.noiseScale, err = noise.Over(r.steps).Build(); err != nil {
		return nil, fmt.Errorf("noise_scale: %w", err)
	}
	whole := o.Sampler
	whole.Steps = r.steps
	r.factors = whole.NoiseFactors()
	if o.adapts() {
		if r.sizes, err = tempering.NewStepSizes(1, o.Sampler.TargetAccept()); err != nil {
			return nil, err
		}
	}
	return r, nil
}

func (o RunOptions) chains(ctx context.Context, b *backend.Backend, t *Trace) (err error) {
	r, err := o.newChainRun()
	if err != nil {
		return err
	}
	b = r.chooseBackend(b)
	t.Backend = b.Kind()
	program, err := backend.Compile(b, r.Sampler.Kind, r.inputs(), r.build)
	if err != nil {
		return err
	}
	defer program.Close()
	theta := o.theta()
	defer backend.Release(theta)
	starts := r.newStarting(theta, program)
	s := r.begin(starts.x)
	defer func() { s.release() }()

	for call := 0; call*r.block < r.first+r.steps; call++ {
		if err := ctx.Err(); err != nil {
			return err
		}
		out, err := r.call(program, theta, s, call, t.StepFactor)
		if err != nil {
			return err
		}
		again, err := starts.again(call, out[2], s, t.StepFactor)
		if err == nil && !again {
			err = r.collect(t, out, call*r.block-r.first)
		}
		backend.Release(out...)
		if err != nil {
			return err
		}
		if again {
			s.release()
			s, call = r.begin(starts.x), -1
			r.accepted, r.states, r.energies = 0, nil, nil
			*t = Trace{Chains: t.Chains, Dim: t.Dim, Backend: t.Backend, StepFactor: t.StepFactor, double: t.double} // an adapted step size is kept
		}
	}
	t.AcceptRate = math.NaN()
	if o.Sampler.Adjusted() {
		t.AcceptRate = r.accepted / float64(o.Chains) / float64(o.Sampler.Steps)
	}
	if o.Trajectory {
		t.Trajectory, t.TrajectoryEnergy = lay(r.states, t.Chains, t.Dim), lay(r.energies, t.Chains, 1)
	}
	if t.X, err = backend.ReadFloats(s.x); err != nil || !o.Sampler.Adjusted() {
		return err
	}
	for row, moved := range o.moved(starts.x, t.X) {
		if moved {
			continue
		}
		if t.Frozen == 0 {
			t.FirstFrozen = row
		}
		t.Frozen++
	}
	return nil
}

// chainState has what chains keep from call to call.
type chainState struct{ x, aux *tensors.Tensor }

// begin returns the state of chains at x before their first step.
func (r *chainRun) begin(x []float64) *chainState {
	return &chainState{r.upload(x, r.Chains, r.Network.Dim()), r.upload(make([]float64, len(x)), r.Chains, r.Network.Dim())}
}

func (s *chainState) release() { backend.Release(s.x, s.aux) }

// call makes the steps of a block with step sizes times a factor, and returns what build lists after the state.
func (r *chainRun) call(program *backend.Program, theta *tensors.Tensor, s *chainState, call int, factor float64) ([]*tensors.Tensor, error) {
	tables, key := r.tables(call*r.block-r.first, factor), r.key(call)
	out, err := program.Run(theta, s.x, s.aux, key, tables)
	backend.Release(tables, key)
	if err != nil {
		return nil, err
	}
	s.release()
	s.x, s.aux = out[0], out[1]
	return out[2:], nil
}

// tables returns the inputs of a block for each step, [3, block]: step sizes times a factor, noise scales, and 1 for a step that is used.
func (r *chainRun) tables(from int, factor float64) *tensors.Tensor {
	v := make([]float64, 3*r.block)
	for i := range r.block {
		m := min(max(0, from+i), r.steps-1)
		v[i], v[r.block+i] = r.stepSize.At(m)*factor, r.noiseScale.At(m)
		if r.factors != nil {
			v[r.block+i] *= r.factors[m]
		}
		if m == from+i {
			v[2*r.block+i] = 1
		}
	}
	return r.upload(v, 3, r.block)
}

// chooseBackend returns the backend for the run, judged by a block of one step that stores nothing.
func (r *chainRun) chooseBackend(b *backend.Backend) *backend.Backend {
	step := *r
	step.block, step.places = 1, nil
	return b.ForChains(r.steps, r.block, step.inputs(), step.build)
}

// inputs are those of a block: theta, x, aux, key, tables.
func (r *chainRun) inputs() []backend.Input {
	return []backend.Input{r.thetaInput(), r.statesInput(), {Name: "aux", Shape: r.statesInput().Shape},
		{Name: "key", Shape: KeyShape}, {Name: "tables", Shape: shapes.Make(r.dtype(), 3, r.block)}}
}

// build builds a block. Outputs: x, aux, accepted [block] (the number of chains), not finite [block, chains], whether energy and gradient
// were finite at the start [chains], and for the places that may be kept mean and variance [places, dim], energies [places, chains] and, if
// asked for, the states [places, chains, dim].
func (r *chainRun) build(in []*Node) []*Node {
	dtype, dim := r.dtype(), r.Network.Dim()
	theta, x, aux, key, tables := in[0], in[1], in[2], in[3], in[4]
	energy := models.At(r.Network.(models.Energy), r.weights(theta))
	target := Target{Path: r.Sampler.Confine(Power(energy)), Beta: Ones(x.Graph(), shapes.Make(dtype, r.Chains))}
	source := NewSource(key, dtype, r.block*StepCount(r.kernel, r.Chains, dim))
	at := func(table, m int) *Node { return Reshape(Slice(tables, AxisElem(table), AxisElem(m))) }

	p := target.At(x)
	p.Aux = aux
	good := oneWhere(LogicalAnd(IsFinite(p.LogP), IsFinite(ReduceSum(p.Grad, -1))))
	var accepted, lost []*Node
	var kept []Point
	for m := range r.block {
		kernel := r.Sampler.NewKernel(at(1, m))
		next, info := kernel.Step(target, p, BroadcastToDims(at(0, m), r.Chains), source.Step(kernel, r.Chains, dim))
		made := GreaterThan(at(2, m), ScalarZero(x.Graph(), dtype))
		p = where(made, next, p)
		count := ConvertDType(made, dtypeOfInfo)
		lost = append(lost, Reshape(Mul(info.NonFinite, count), 1, r.Chains))
		taken := ScalarZero(x.Graph(), dtypeOfInfo)
		if info.Accept != nil {
			taken = Mul(ReduceAllSum(info.Accept), count)
		}
		accepted = append(accepted, Reshape(taken, 1))
		if len(kept) < len(r.places) && r.places[len(kept)] == m {
			kept = append(kept, p)
		}
	}
	out := []*Node{p.X, p.Aux, Concatenate(accepted, 0), Concatenate(lost, 0), good}
	return append(out, r.record(kept)...)
}

// record builds the stored values of some points.
func (r *chainRun) record(points []Point) []*Node {
	if len(points) == 0 {
		return nil
	}
	var means, variances, energies, states []*Node
	for _, p := range points {
		mean := ReduceAndKeep(p.X, ReduceMean, 0)
		means = append(means, mean)
		variances = append(variances, ReduceAndKeep(Square(Sub(p.X, mean)), ReduceMean, 0))
		energies = append(energies, Reshape(Neg(p.V), 1, r.Chains))
		states = append(states, ExpandAxes(p.X, 0))
	}
	out := []*Node{Concatenate(means, 0), Concatenate(variances, 0), Concatenate(energies, 0)}
	if r.Trajectory {
		out = append(out, Concatenate(states, 0))
	}
	return out
}

// where returns q where the condition is true, else p.
func where(condition *Node, q, p Point) Point {
	pick := func(a, b *Node) *Node {
		return Where(BroadcastToDims(condition, a.Shape().Dimensions...), a, b)
	}
	if q.Aux == nil { // the kernel keeps nothing
		q.Aux = p.Aux
	}
	return Point{X: pick(q.X, p.X), V: pick(q.V, p.V), LogP: pick(q.LogP, p.LogP), Grad: pick(q.Grad, p.Grad), Aux: pick(q.Aux, p.Aux)}
}

// collect reads the results of a block; from is the number of its first step.
func (r *chainRun) collect(t *Trace, out []*tensors.Tensor, from int) error {
	taken, err := backend.Read[float32](out[0])
	if err != nil {
		return err
	}
	lost, err := backend.Read[float32](out[1])
	if err != nil {
		return err
	}
	for i, bad := range lost {
		if bad == 0 {
			continue
		}
		if t.NonFinite == 0 {
			t.FirstStep, t.FirstChain = from+i/r.Chains+1, i%r.Chains
		}
		t.NonFinite++
	}
	if from < r.Burn && r.sizes != nil { // the burn-in ends with a block
		made := taken[max(0, -from):] // without unused steps
		for _, n := range made {
			r.sizes.Observe([]float64{float64(n) / float64(r.Chains)})
		}
		r.sizes.Move()
		t.StepFactor = r.sizes.Factors()[0]
	}
	readRecorded := sync.OnceValues(func() (recorded [4][]float64, err error) { // most blocks of a descent or a burn-in keep nothing
		for i, o := range out[3:] { // mean, variance, energies, states
			if recorded[i], err = backend.ReadFloats(o); err != nil {
				break
			}
		}
		return recorded, err
	})
	place := 0
	for i := range r.block {
		step := from + i - r.Burn // number among the steps that count
		counts := step >= 0 && step < r.Sampler.Steps
		if counts {
			r.accepted += float64(taken[i])
		}
		if place == len(r.places) || r.places[place] != i {
			continue
		}
		if counts && (step+1)%r.Thin == 0 {
			recorded, err := readRecorded()
			if err != nil {
				return err
			}
			r.keep(t, recorded, place, r.accepted/float64(r.Chains)/float64(step+1))
		}
		place++
	}
	return nil
}

func (r *chainRun) keep(t *Trace, recorded [4][]float64, place int, acceptance float64) {
	t.Kept++
	energies := recorded[2][place*r.Chains : (place+1)*r.Chains]
	if r.Trajectory {
		size := r.Chains * t.Dim
		r.states = append(r.states, recorded[3][place*size:(place+1)*size])
		r.energies = append(r.energies, energies)
	}
	if !r.Diagnostics {
		return
	}
	t.Mean = append(t.Mean, recorded[0][place*t.Dim:(place+1)*t.Dim]...)
	t.Variance = append(t.Variance, recorded[1][place*t.Dim:(place+1)*t.Dim]...)
	energy, _ := moments(energies, 1)
	t.Energy = append(t.Energy, energy...)
	if r.Sampler.Adjusted() {
		t.Acceptance = append(t.Acceptance, acceptance)
	}
}
