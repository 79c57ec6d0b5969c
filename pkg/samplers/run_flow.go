package samplers

import (
	"context"
	"fmt"
	"slices"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"
	. "github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/integrators"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// flowRun runs a flow on the host.
type flowRun struct {
	RunOptions
	flow   Flow
	x      *tensors.Tensor   // the states, [chains, dim]
	extras []*tensors.Tensor // inputs of the field apart from x and t: the parameters, and the labels or the contexts
}

// move replaces the states by the result of a step.
func (r *flowRun) move(next *tensors.Tensor, err error) error {
	if err == nil {
		backend.Release(r.x)
		r.x = next
	}
	return err
}

func (o RunOptions) flow(ctx context.Context, b *backend.Backend, t *Trace) (err error) {
	flow, err := o.Sampler.NewFlow()
	if err != nil {
		return err
	}
	r := &flowRun{RunOptions: o, flow: flow, x: o.upload(o.firstStates(), o.Chains, o.Network.Dim()), extras: []*tensors.Tensor{o.theta()}}
	if o.Contexts != nil {
		r.extras = append(r.extras, o.upload(backend.To64(o.Contexts), o.Chains, models.ContextDim(o.Network)))
	} else if labels := o.labels(); labels != nil {
		r.extras = append(r.extras, tensors.FromFlatDataAndDimensions(labels, o.Chains))
	}
	defer func() { backend.Release(append(r.extras, r.x)...) }()

	b = r.chooseBackend(b)
	t.Backend = b.Kind()
	advance, closeAll, err := r.compile(b)
	if err != nil {
		return err
	}
	defer closeAll()
	times := flow.Times()
	stride := len(times) - 1 // steps to the next stored state
	recorded := o.Trajectory || o.Diagnostics
	if recorded {
		stride = o.Thin
	}
	var states [][]float64
	for from := 0; from < len(times)-1; from += stride {
		to := min(from+stride, len(times)-1)
		if err := advance(ctx, times[from:to+1], from); err != nil {
			return err
		}
		values, err := backend.ReadFloats(r.x)
		if err != nil {
			return err
		}
		at := times[to]
		if to == len(times)-1 {
			at = flow.End()
			t.X = values
		}
		if flow.Reverse {
			at = times[0] + times[len(times)-1] - at
		}
		for row := range t.Chains {
			if !stats.AllFinite(values[row*t.Dim : (row+1)*t.Dim]) {
				if t.NonFinite == 0 {
					t.FirstStep, t.FirstChain = to, row
				}
				t.NonFinite++
			}
		}
		if !recorded || to%o.Thin != 0 {
			continue
		}
		t.Kept++
		if o.Trajectory {
			states = append(states, values)
		}
		if o.Diagnostics {
			mean, variance := moments(values, t.Dim)
			t.Mean, t.Variance = append(t.Mean, mean...), append(t.Variance, variance...)
			t.T = append(t.T, at)
		}
	}
	if o.Trajectory {
		t.Trajectory = lay(states, t.Chains, t.Dim)
	}
	return nil
}

// labels returns the labels of the samples, or nil.
func (o RunOptions) labels() []int32 {
	switch {
	case o.Labels != nil:
		return o.Labels
	case o.Sampler.Label != nil:
		return slices.Repeat([]int32{int32(*o.Sampler.Label)}, o.Chains)
	}
	return nil
}

// field returns the field with the inputs of a program: parameters, and labels or contexts if there are any.
func (r *flowRun) field(inputs []*Node) integrators.Drift {
	network := r.Network.(models.Field)
	weights := r.weights(inputs[0])
	if r.Contexts != nil {
		weights, inputs = append(weights, inputs[1]), nil
	}
	field := models.FieldAt(network, weights)
	var labels *Node
	if len(inputs) > 1 {
		labels = inputs[1]
		if w := r.Sampler.GuidanceScale; w != nil {
			field = models.ClassifierFreeGuidance(field, models.Guidance{Scale: *w, Null: network.Classes()})
		}
	}
	return func(x, t *Node) *Node { return field(x, t, labels) }
}

func (r *flowRun) extraInputs() []backend.Input {
	in := []backend.Input{r.thetaInput()}
	if r.Contexts != nil {
		in = append(in, backend.Input{Name: "contexts", Shape: r.extras[1].Shape()})
	} else if len(r.extras) > 1 {
		in = append(in, backend.Input{Name: "labels", Shape: shapes.Make(dtypes.Int32, r.Chains)})
	}
	return in
}

// chooseBackend returns the backend for the flow, judged by one evaluation of its drift. An adaptive scheme counts as one with fixed steps.
func (r *flowRun) chooseBackend(b *backend.Backend) *backend.Backend {
	inputs := append([]backend.Input{r.statesInput(), {Name: "t", Shape: shapes.Make(r.dtype(), r.Chains)}}, r.extraInputs()...)
	stages := r.flow.Scheme.Evaluations()
	return b.ForChains(r.flow.Steps*stages, stages, inputs, func(in []*Node) []*Node {
		return []*Node{r.flow.Drift(r.field(in[2:]))(in[0], in[1])}
	})
}

// flowSteps moves the states along some of the times; from is the number of the first.
type flowSteps func(ctx context.Context, times []float64, from int) error

func (r *flowRun) compile(b *backend.Backend) (_ flowSteps, closeAll func(), err error) {
	if r.flow.SDE {
		return r.compileSDE(b)
	}
	solver, err := integrators.NewSolver(b, integrators.Problem{
		Scheme: r.flow.Scheme, State: r.statesInput().Shape, Inputs: r.extraInputs(), Control: r.flow.Control,
		Drift: func(x, t *Node, inputs ...*Node) *Node { return r.flow.Drift(r.field(inputs))(x, t) },
	})
	if err != nil {
		return nil, nil, err
	}
	return func(ctx context.Context, times []float64, _ int) error {
		next, _, err := solver.Solve(ctx, r.x, times, r.extras...)
		return r.move(next, err)
	}, solver.Close, nil
}

func (r *flowRun) compileSDE(b *backend.Backend) (_ flowSteps, closeAll func(), err error) {
	dtype, dim := r.dtype(), r.Network.Dim()
	scalar := shapes.Make(dtype)
	in := append([]backend.Input{r.statesInput(), {Name: "t", Shape: scalar}, {Name: "h", Shape: scalar}, {Name: "key", Shape: KeyShape}}, r.extraInputs()...)
	step, err := backend.Compile(b, "flow step", in, func(in []*Node) []*Node {
		x, t, h, key := in[0], in[1], in[2], in[3]
		z := NewSource(key, dtype, NormalCount(r.Chains, dim)).Normal(r.Chains, dim)
		return []*Node{r.flow.Step(r.field(in[4:]), x, BroadcastToDims(t, r.Chains), h, z)}
	})
	if err != nil {
		return nil, nil, err
	}
	last, err := backend.Compile(b, "flow last step", append([]backend.Input{r.statesInput()}, r.extraInputs()...), func(in []*Node) []*Node {
		return []*Node{r.flow.Last(r.field(in[1:]), in[0])}
	})
	if err != nil {
		step.Close()
		return nil, nil, err
	}
	call := func(p *backend.Program, more ...*tensors.Tensor) error {
		out, err := p.Run(slices.Concat([]*tensors.Tensor{r.x}, more, r.extras)...)
		backend.Release(more...)
		if err != nil {
			return err
		}
		return r.move(out[0], nil)
	}
	return func(ctx context.Context, times []float64, from int) error {
		for i := range len(times) - 1 {
			if err := ctx.Err(); err != nil {
				return err
			}
			if err := call(step, r.upload([]float64{times[i]}), r.upload([]float64{times[i+1] - times[i]}), r.key(from+i)); err != nil {
				return fmt.Errorf("step %d: %w", from+i+1, err)
			}
		}
		if from+len(times)-1 == r.flow.Steps {
			if err := call(last); err != nil {
				return fmt.Errorf("last step: %w", err)
			}
		}
		return nil
	}, func() { step.Close(); last.Close() }, nil
}

// moments returns the mean and the variance of rows, divided by their number.
func moments(rows []float64, dim int) (mean, variance []float64) {
	mean, variance = make([]float64, dim), make([]float64, dim)
	n := float64(len(rows) / dim)
	for row := range slices.Chunk(rows, dim) {
		for d, v := range row {
			mean[d] += v / n
		}
	}
	for row := range slices.Chunk(rows, dim) {
		for d, v := range row {
			variance[d] += (v - mean[d]) * (v - mean[d]) / n
		}
	}
	return mean, variance
}
