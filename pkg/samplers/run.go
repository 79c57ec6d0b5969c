package samplers

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"
	. "github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// RunOptions configures [Run].
type RunOptions struct {
	Sampler Config // WithDefaults is applied
	// Network is what to sample: a models.Energy, or for kind flow a models.Field. A flow with negate_velocity also follows −∇E.
	Network models.Network
	Params  []float32 // its flat parameter vector, as models.Unpack cuts it

	Chains int // chains in parallel, or samples of a flow
	// Start has the first states, [Chains, dim] row by row. nil: N(0, StartStd²) in every coordinate, reflected into the sampler's box.
	// These are drawn again if the energy is not finite there, see [Starts], or if a chain accepts no proposal in its first hundred
	// steps.
	Start    []float32
	StartStd float64 // 0 is 1
	// StartFrom is the distribution of the first states instead of N(0, StartStd²).
	StartFrom *models.Gaussian

	// Burn is the number of chain steps before Sampler.Steps that do not count; every Thin-th of the latter is stored. Schedules and
	// annealing run over all steps from the first. Thin 0 is 1. A flow takes no Burn. If the sampler sets target_accept, the step size
	// adapts in the burn-in, by the same factor for all chains, and is fixed from then on.
	Burn, Thin int

	Trajectory  bool // store the states of every stored step
	Diagnostics bool // keep mean, variance, energy, acceptance and time of every kept step

	Labels []int32 // label of each sample (flow); nil: Sampler.Label for all
	// Contexts has the context of each sample of a flow whose field is a [models.Contextual] one, [Chains·numbers].
	Contexts []float32
	Seed     uint64 // the same seed gives the same bits on one backend
	Double   bool   // compute in float64

	// BlockGradients is the largest number of gradients that are unrolled into one program; 0 means 10. A smaller number compiles faster, a
	// larger one needs fewer calls. Other values give other random numbers, and so do other values of Burn, Thin, Trajectory and
	// Diagnostics.
	BlockGradients int
}

// Trace is the result of a sampler's run. Arrays are row-major; Kept is the number of stored steps.
type Trace struct {
	Chains, Dim, Kept int
	Backend           string // the kind that has computed

	X          []float64 // [chains, dim]: the last states
	Trajectory []float64 // [chains, kept, dim]; nil unless asked for
	// TrajectoryEnergy has the energies of the trajectory, [chains, kept]; nil for a flow.
	TrajectoryEnergy []float64

	// For every stored step, over the chains; nil unless requested, or if the sampler has no such number.
	Mean       []float64 // [kept, dim]
	Variance   []float64 // [kept, dim], divided by the number of chains
	Energy     []float64 // [kept]: mean energy
	Acceptance []float64 // [kept]: share of accepted proposals since the burn-in, a running mean
	T          []float64 // [kept]: time of a flow

	AcceptRate float64 // share of accepted proposals after the burn-in; NaN for a sampler that accepts every step
	StepFactor float64 // factor of the step size after the burn-in, see RunOptions.Burn; 1 if it did not adapt

	// NonFinite counts steps of chains that were not finite, burn-in included: proposals that were rejected for this reason, or states of a
	// chain without a Metropolis test, which then stays lost. Proposals outside a box do not count. Lost counts the rows of X that are not
	// finite.
	NonFinite, Lost int
	FirstStep       int // step of the first of them, counted from 1 at the start of the run; 0 if there is none
	FirstChain      int // and its chain, from 0

	// Frozen counts the chains with a Metropolis test that accepted no proposal at all: their states are their starts, not samples.
	// FirstFrozen is the first of them.
	Frozen, FirstFrozen int

	double bool
}

// Arrays lists the trace as arrays of an npz file: x, and trajectory, trajectory_energy, mean, variance, energy, acceptance_rate and t if
// the trace has them.
func (t *Trace) Arrays() []states.Array {
	out := []states.Array{{Name: "x", Shape: []int{t.Chains, t.Dim}, Data: t.states(t.X)}}
	add := func(name string, data []float64, ofStates bool, dims ...int) {
		if data == nil {
			return
		}
		a := states.Array{Name: name, Shape: dims, Data: data}
		if ofStates {
			a.Data = t.states(data)
		}
		out = append(out, a)
	}
	add("trajectory", t.Trajectory, true, t.Chains, t.Kept, t.Dim)
	add("trajectory_energy", t.TrajectoryEnergy, false, t.Chains, t.Kept)
	add("mean", t.Mean, false, t.Kept, t.Dim)
	add("variance", t.Variance, false, t.Kept, t.Dim)
	add("energy", t.Energy, false, t.Kept)
	add("acceptance_rate", t.Acceptance, false, t.Kept)
	add("t", t.T, false, t.Kept)
	return out
}

// states returns the numbers in the precision in which they were computed.
func (t *Trace) states(x []float64) any {
	if t.double {
		return x
	}
	return backend.To32(x)
}

// Validate reports every fault of the options, each by its name.
func (o RunOptions) Validate() error {
	o = o.withField()
	var errs []error
	fault := func(format string, args ...any) { errs = append(errs, fmt.Errorf(format, args...)) }
	config := o.Sampler.WithDefaults()
	if err := config.Validate(); err != nil {
		errs = append(errs, err)
	}
	if o.Chains < 1 {
		fault("chains: %d, want at least 1", o.Chains)
	}
	if o.Burn < 0 || config.IsFlow() && o.Burn > 0 {
		fault("burn: %d, want 0 or more, and 0 for a flow", o.Burn)
	}
	if o.Thin < 0 || o.Thin > config.Steps {
		fault("thin: %d, want 1 to %d, the steps", o.Thin, config.Steps)
	}
	if o.adapts() && o.Burn == 0 {
		fault("target_accept: %g, and no burn-in to adapt the step size in; want burn more than 0, or no target_accept", config.TargetAccept())
	}
	if o.BlockGradients < 0 {
		fault("block_gradients: %d, want 0 or more", o.BlockGradients)
	}
	if o.StartStd < 0 || o.StartStd != 0 && !positive(o.StartStd) {
		fault("start_std: %g, want a positive number", o.StartStd)
	}
	if config.Independent > 0 {
		fault("independent: %d needs a ladder, whose reference makes the proposals; use --rungs of at least 2, or 0", config.Independent)
	}
	if config.Mass.Adapts() || config.Slices > 0 {
		fault("mass: adapt, slices: need a ladder, which learns the scales of its rungs; use --rungs of at least 2, or another mass and no slices")
	}
	if o.Network == nil {
		return errors.Join(append(errs, errors.New("network: missing"))...)
	}
	_, isField := o.Network.(models.Field)
	_, isEnergy := o.Network.(models.Energy)
	switch {
	case config.Discrete():
		fault("kind: %s moves discrete states, which are drawn along a ladder: see engine.NewSampler", config.Kind)
	case config.IsFlow() && !isField:
		fault("kind: flow samples a field, and the model gives an energy; want one of %s", fmt.Sprint(KernelNames()))
	case !config.IsFlow() && !isEnergy:
		fault("kind: %s samples an energy, and the model gives a field; use kind: flow", config.Kind)
	}
	if g, ok := o.Network.(models.GradientOnly); ok && config.Adjusted() {
		fault("kind: %s compares energies, and the model has only their gradient (its value is %s); use kind: langevin", config.Kind, g.GradientOnly())
	}
	if err := models.CheckField(o.Network); err != nil {
		errs = append(errs, err)
	}
	dim := o.Network.Dim()
	if n := models.NumParams(o.Network); len(o.Params) != n {
		fault("params: %d numbers, want %d", len(o.Params), n)
	}
	if width := models.ContextDim(o.Network); len(o.Contexts) != o.Chains*width {
		fault("contexts: %d numbers, want %d for each of %d samples", len(o.Contexts), width, o.Chains)
	} else if width > 0 && !config.IsFlow() {
		fault("kind: %s of a conditional model, which is drawn along a ladder: see engine.NewSampler", config.Kind)
	}
	if q := o.StartFrom; q != nil && (len(q.Mean) != dim || len(q.Std) != dim) {
		fault("start_from: %d means and %d deviations, want %d", len(q.Mean), len(q.Std), dim)
	}
	if o.Start != nil && len(o.Start) != o.Chains*dim {
		fault("start: %d numbers, want %d chains of %d", len(o.Start), o.Chains, dim)
	}
	if box, ok := config.Bounds(); ok {
		for i, v := range o.Start {
			if x := float64(v); !(x >= o.round(box.Lo) && x <= o.round(box.Hi)) {
				fault("start: %g in row %d, want it in the box, %v", v, i/max(1, dim), config.Box)
				break
			}
		}
	}
	if len(config.Mass) > 1 && len(config.Mass) != dim {
		fault("mass: %d numbers, want 1 or %d, the dimension", len(config.Mass), dim)
	}
	if isField && config.IsFlow() {
		errs = append(errs, o.validateLabels(o.Network.(models.Field).Classes())...)
	}
	return errors.Join(errs...)
}

// adapts reports whether the step size adapts in the burn-in.
func (o RunOptions) adapts() bool {
	return o.Sampler.AcceptTarget != nil && o.Sampler.WithDefaults().TargetAccept() > 0
}

// round returns v in the precision of the run.
func (o RunOptions) round(v float64) float64 {
	if o.Double {
		return v
	}
	return float64(float32(v))
}

func (o RunOptions) validateLabels(classes int) (errs []error) {
	if l := o.Sampler.Label; l != nil && *l >= classes {
		errs = append(errs, fmt.Errorf("label: %d, want one of the model's %d classes", *l, classes))
	}
	if o.Sampler.GuidanceScale != nil && o.labels() == nil {
		errs = append(errs, errors.New("guidance_scale: the samples have no labels, want label or labels"))
	}
	if o.Labels != nil && len(o.Labels) != o.Chains {
		errs = append(errs, fmt.Errorf("labels: %d of them, want %d, one a sample", len(o.Labels), o.Chains))
	}
	for _, l := range o.Labels {
		if l < 0 || int(l) > classes || classes == 0 {
			errs = append(errs, fmt.Errorf("labels: %d, want 0 to %d", l, classes))
			break
		}
	}
	return errs
}

// Run samples an energy or a field, on the backend that [backend.Backend.ForChains] chooses for it. Every program is compiled before the
// first step; states stay on the device. It ends early with the context's error.
func Run(ctx context.Context, b *backend.Backend, o RunOptions) (*Trace, error) {
	if err := o.Validate(); err != nil {
		return nil, fmt.Errorf("samplers: %w", err)
	}
	o, err := o.withField().withRepulsion()
	if err != nil {
		return nil, fmt.Errorf("samplers: %w", err)
	}
	o.Sampler = o.Sampler.WithDefaults()
	o.Thin, o.StartStd = cmp.Or(o.Thin, 1), cmp.Or(o.StartStd, 1)
	o.BlockGradients = cmp.Or(o.BlockGradients, 10) // XLA fuses unrolled steps of an analytic energy into one kernel, whose compile time grows with the square of their number
	t := &Trace{Chains: o.Chains, Dim: o.Network.Dim(), AcceptRate: math.NaN(), StepFactor: 1, double: o.Double}
	run := o.chains
	if o.Sampler.IsFlow() {
		run = o.flow
	}
	if err := run(ctx, b, t); err != nil {
		return nil, fmt.Errorf("samplers: %s: %w", o.Sampler.Kind, err)
	}
	for row := range slices.Chunk(t.X, t.Dim) {
		if !stats.AllFinite(row) {
			t.Lost++
		}
	}
	return t, nil
}

func (o RunOptions) dtype() dtypes.DType {
	if o.Double {
		return dtypes.Float64
	}
	return dtypes.Float32
}

func (o RunOptions) upload(v []float64, dims ...int) *tensors.Tensor {
	if o.Double {
		return tensors.FromFlatDataAndDimensions(v, dims...)
	}
	return tensors.FromFlatDataAndDimensions(backend.To32(v), dims...)
}

// theta uploads the parameters; a model without parameters has one unused number, since inputs cannot be empty.
func (o RunOptions) theta() *tensors.Tensor {
	v := backend.To64(o.Params)
	if len(v) == 0 {
		v = []float64{0}
	}
	return o.upload(v, len(v))
}

func (o RunOptions) thetaInput() backend.Input {
	return backend.Input{Name: "theta", Shape: shapes.Make(o.dtype(), max(1, len(o.Params)))}
}

func (o RunOptions) statesInput() backend.Input {
	return backend.Input{Name: "x", Shape: shapes.Make(o.dtype(), o.Chains, o.Network.Dim())}
}

// key returns the random key of one device call.
func (o RunOptions) key(call int) *tensors.Tensor {
	return tensors.FromFlatDataAndDimensions([]uint64{rng.Uint64(o.Seed, rng.Sample, uint64(call), 0, 0), 0, 0}, KeyShape.Dimensions...)
}

func (o RunOptions) weights(theta *Node) []*Node { return models.Unpack(o.Network, theta) }

// lay reorders stored values from [kept][chains·width] to [chains, kept, width].
func lay(kept [][]float64, chains, width int) []float64 {
	out := make([]float64, 0, chains*len(kept)*width)
	for c := range chains {
		for _, x := range kept {
			out = append(out, x[c*width:(c+1)*width]...)
		}
	}
	return out
}
