// Package learn updates the parameters of a network: from a loss to a gradient to new parameters, on one device, or with the sum of the
// gradients from several shards. It has no chains: the rows from which a loss learns are inputs of the caller.
//
//	d := learn.New(device, learn.Config{Network: network, Loss: losses.ScoreMatching{}, Optimizer: adam, Seed: 7})
//	err := d.Load(d.Begin(theta), true)
//	batch := append([]programs.Input{programs.Brought("rows", x, n, dim)}, d.Wanted(n, step, 0)...)
//	scores, err := d.Device.Read(d.Learn(rate, step, batch)) // the loss, the gradient's norm, the parts of the loss
package learn

import (
	"fmt"
	"maps"
	"slices"
	"sync"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/gomlx/core/autodiff"
	. "github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/internal/compute/spectral"
	"github.com/kelvin-ebm/kelvin/internal/energy/correction"
	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/internal/energy/regularise"
	"github.com/kelvin-ebm/kelvin/internal/energy/whiten"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

// Config configures a training, without its data. With only Network and Base, a [Descent] holds the parameters and evaluates their energies.
type Config struct {
	Network models.Network // an Energy or a Field, depending on the loss
	Base    models.Density // E = f − log base; nil for E = f
	// Correction has the parameters of the Network; nil unless the loss needs draws of the base. Its type is not part of the API.
	Correction *correction.Model
	Loss       losses.Loss
	Optimizer  OptimizerConfig
	L1, L2     float64 // weights of Σ|w| and ½Σw² over the couplings of the network
	Seed       uint64
	MaxPoints  int // whose energies are evaluated in one call, unless they depend on each other; 0 is [programs.PointsAtOnce]
	// Whitening has the coordinates of the optimizer's steps; nil for those of the parameters. Its type is not part of the API.
	Whitening *whiten.Preconditioner
	// Regularisation is added to the loss of an energy once in a step, see [Descent.Prepare]; nil for none. Its type is not part of the API.
	Regularisation *regularise.Terms
	// Frame has the coordinates of the chains of a loss, see [Descent.Negatives]; nil for those of the states.
	Frame *whiten.Frame
}

// Descent has the parameters and the optimizer's state, and moves them against the gradient of a loss: directly, or with the sum of the
// gradients from several shards.
type Descent struct {
	Config
	Device programs.Device
	Size   int             // length of θ on the device, at least 1, since arrays cannot be empty
	Theta  *tensors.Tensor // [Size]; nil before Load

	of      programs.Source
	base    *programs.Distribution
	ema     *tensors.Tensor // nil if no average is kept
	moments []*tensors.Tensor

	rotations      *Rotations      // nil unless the optimizer is SOAP
	factors, bases *tensors.Tensor // of the rotations
	search         []float32       // the state of the regularisation, on the host
	points         regularise.Points

	borrowed bool // see Borrow

	evaluating func() programs.Device // the device for energies, see forEnergies
}

// New does not compile yet: each program is compiled once, at its first call.
func New(d programs.Device, c Config) *Descent {
	fixed := c.Optimizer
	fixed.LR, fixed.MinDriftESS, fixed.DriftHorizon = schedules.Config{}, 0, 0 // of every call
	fixed.Cooldown = nil
	base := programs.NewDistribution("base", c.Base)
	out := &Descent{Config: c, Device: d, Size: max(1, models.NumParams(c.Network)), base: base, of: d.Of(c.Network, base.Kind(), c.Loss, fixed, c.L1, c.L2, c.Whitening)}
	if c.Optimizer.Kind == "soap" {
		out.rotations = NewRotations(c.Network.Params())
	}
	out.evaluating = sync.OnceValue(out.forEnergies)
	return out
}

// weights returns the inputs of an optimizer step that do not depend on the data.
func (d *Descent) weights(lr float64, step int) []programs.Input {
	in := programs.Theta(d.Network, programs.State("theta", &d.Theta))
	if d.ema != nil {
		in = append(in, programs.State("ema", &d.ema))
	}
	for i := range d.moments {
		in = append(in, programs.State(momentName(i), &d.moments[i]))
	}
	in = append(in, d.preparedInputs()...)
	hyper := d.Optimizer.hyper(lr, step)
	if r := d.Regularisation; r != nil && r.WeakFrom > 0 {
		hyper = append(hyper, float32(d.Optimizer.chooseMomentum(step >= r.WeakFrom)))
	}
	return append(in, programs.Brought("hyper", hyper, len(hyper)))
}

// Learn returns the program for optimizer step number step with the inputs of a batch. Its result has the scores of the step. If MaxKL is set,
// the step ends where the distribution has changed by that much, see bounded.
func (d *Descent) Learn(lr float64, step int, batch []programs.Input) programs.Program {
	return programs.New("learn", d.of, slices.Concat(d.weights(lr, step), d.base.Inputs(), batch), func(n programs.Nodes) []*Node {
		gradient, scores := d.slope(n)
		scores[1] = programs.Vector(d.descended(n, gradient, d.bounded(n)))
		return []*Node{Concatenate(scores, 0)}
	})
}

// Gradient returns the program for the gradient of the loss of a batch, [P], not clipped, followed by the scores of the step, with 0 for
// the norm.
func (d *Descent) Gradient(batch []programs.Input) programs.Program {
	return programs.New("gradient", d.of, slices.Concat(programs.Theta(d.Network, programs.Kept("theta", &d.Theta)), d.base.Inputs(), batch), func(n programs.Nodes) []*Node {
		gradient, scores := d.slope(n)
		return []*Node{Concatenate(append([]*Node{gradient}, scores...), 0)}
	})
}

// Descend makes an optimizer step with a gradient, and returns the parameters after it and the gradient's norm.
func (d *Descent) Descend(lr float64, step int, gradient []float32) (theta []float32, norm float32, err error) {
	in := append(d.weights(lr, step), programs.Brought("gradient", gradient, d.Size))
	packed, err := d.Device.Read(programs.New("descend", d.of, in, func(n programs.Nodes) []*Node {
		return []*Node{programs.Vector(d.descended(n, n["gradient"], nil))}
	}))
	if err != nil {
		return nil, 0, err
	}
	theta, err = d.ReadTheta()
	return theta, packed[0], err
}

// DescendBy returns the program for an optimizer step with a sum of results of [Descent.Gradient] that is on the device. If terms is not 0,
// the sum is first divided by it, with the bits that a division of float32 has on the host. The result has the scores of the step.
func (d *Descent) DescendBy(lr float64, step int, sum **tensors.Tensor, terms int) programs.Program {
	in := append(d.weights(lr, step), programs.Kept("sum", sum))
	if terms != 0 { // a GPU's division of float32 is not rounded correctly, and a product of float64 is close enough for that
		in = append(in, programs.Brought("share", []float64{1 / float64(terms)}, 1))
	}
	return programs.New("descend", d.of, in, func(n programs.Nodes) []*Node {
		all := n["sum"]
		if share := n["share"]; share != nil {
			all = ConvertDType(Mul(ConvertDType(all, dtypes.Float64), Reshape(share)), dtypes.Float32)
		}
		norm := d.descended(n, Slice(all, AxisRange(0, d.Size)), nil)
		scores := []*Node{Slice(all, AxisRange(d.Size, d.Size+1)), programs.Vector(norm)}
		if parts := d.Size + len(scores); parts < all.Shape().Size() {
			scores = append(scores, Slice(all, AxisRange(parts)))
		}
		return []*Node{Concatenate(scores, 0)}
	})
}

// bounded returns a function that moves proposed parameters back towards the current ones, if the distributions of the two differ by more than
// MaxKL. With u(x) the difference of their energies, the divergence of a small step is ½ Var u, measured on the negatives of the step, and a
// share s of the step has s² times as much (the trust region of Béreux et al., arXiv 2607.27077). The optimizer's moments are those of the whole step.
func (d *Descent) bounded(n programs.Nodes) func(theta *Node) *Node {
	if d.Optimizer.MaxKL == 0 {
		return nil
	}
	n = atRows(n)
	now := n["theta"]
	energies := func(theta *Node) *Node {
		n["theta"] = theta
		return d.model(n.Weights(d.Network), n).Energy(negatives(n))
	}
	return func(theta *Node) *Node {
		u := Sub(energies(theta), energies(now))
		change := ReduceAllMean(Square(Sub(u, ReduceAllMean(u))))
		share := MinScalar(Sqrt(Div(Scalar(u.Graph(), u.DType(), 2*d.Optimizer.MaxKL), MaxScalar(change, 1e-30))), 1)
		return Where(LessThan(share, OnesLike(share)), Add(now, Mul(Sub(theta, now), share)), theta)
	}
}

// RowContexts is the name of the input with the contexts of a batch's rows, [rows, numbers]. Row i of the negatives has the same context as
// row i of the data.
const RowContexts = "row_contexts"

// atRows returns the inputs with the contexts of the batch as those of the model. They need a name of their own, since one program may
// learn from a batch and then move the chains of the next.
func atRows(n programs.Nodes) programs.Nodes {
	if contexts := n[RowContexts]; contexts != nil {
		n = maps.Clone(n)
		n[programs.Context] = contexts
	}
	return n
}

// slope builds the gradient of the loss for θ, and the scores of a step: its loss, 0 for the norm of the gradient, and the loss's parts.
func (d *Descent) slope(n programs.Nodes) (gradient *Node, scores []*Node) {
	n = atRows(n)
	pieces := n.Weights(d.Network)
	model, batch := d.model(pieces, n), d.batch(n)
	var ofChains []losses.Part
	if d.Correction != nil {
		var accepted *Node
		batch.BaseDraws, batch.Negatives, accepted = d.Correction.BuildNegatives(n, model.Correction)
		ofChains = []losses.Part{{Name: "chain_accept", Value: accepted}}
	}
	result := d.Loss.Build(model, batch)
	result.Parts = append(result.Parts, ofChains...)
	if !result.Loss.IsScalar() {
		panic(fmt.Errorf("a loss of %s, want a scalar", result.Loss.Shape()))
	}
	scores = []*Node{programs.Vector(result.Loss), programs.Vector(ScalarZero(result.Loss.Graph(), dtypes.Float32))}
	var names []string
	for _, p := range result.Parts {
		names, scores = append(names, p.Name), append(scores, programs.Vector(p.Value))
	}
	d.Device.SetNames(d.of, names)
	return d.differentiate(result.Loss, pieces), scores
}

// differentiate builds the gradient [P] of a scalar for the parameters among the weights of a graph.
func (d *Descent) differentiate(loss *Node, pieces []*Node) *Node {
	flat := autodiff.Gradient(loss, pieces[:len(d.Network.Params())]...)
	for i, g := range flat {
		flat[i] = Reshape(g, g.Shape().Size())
	}
	return Concatenate(flat, 0)
}

// shrinking adds the gradient of the penalties of the couplings to that of a loss, once per step, for any number of shards.
func (d *Descent) shrinking(theta, gradient *Node) *Node {
	coupling, ok := d.Network.(models.Coupling)
	if !ok || d.L1 == 0 && d.L2 == 0 {
		return gradient
	}
	params, pieces := d.Network.Params(), models.Unpack(d.Network, theta)
	for i, w := range pieces {
		w = Reshape(w, w.Shape().Size())
		if pieces[i] = ZerosLike(w); slices.Contains(coupling.Couplings(), params[i].Name) {
			pieces[i] = Add(MulScalar(Sign(w), d.L1), MulScalar(w, d.L2))
		}
	}
	return Add(gradient, Concatenate(pieces, 0))
}

// model returns the model for a loss with the given weights, in a graph with the inputs of the base.
func (d *Descent) model(pieces []*Node, n programs.Nodes) losses.Model {
	m := losses.Model{Weights: pieces[:len(d.Network.Params())]}
	base := d.base.In(n)
	if energy, ok := d.Network.(models.Energy); ok {
		f := models.At(energy, pieces)
		m.Energy = models.Over(f, base)
		if base != nil {
			m.Network, m.Base = f, base.LogDensity
		}
	}
	if d.Correction != nil {
		m.Correction = models.At(d.Correction.Network, pieces)
	}
	if noisy, ok := d.Network.(*models.Noisy); ok {
		m.AtNoise, m.Levels = noisy.At(pieces), noisy.NoiseLevels
		m.Denoiser = &spectral.InStep{Network: spectral.Of(noisy.NoiseConditional), Weights: pieces[:len(noisy.Params())]}
		if key := n["dropout_key"]; key != nil {
			dims := []int{n["rows"].Shape().Dimensions[0], d.dropoutUnits()}
			m.Denoiser.Dropout = lossDraws([]losses.Draw{{Uniform: true, Dims: dims}}, key)[0]
		}
	}
	if field, ok := d.Network.(models.Field); ok {
		m.Field = models.FieldAt(field, pieces)
		if h, ok := field.(models.Hidden); ok {
			m.Hidden = func(x, at, y *Node) *Node { return h.Hidden(x, at, y, pieces) }
		}
	}
	return m
}

// Wanted returns the inputs that a loss may need in addition to its rows: settings that follow schedules, and random numbers.
func (d *Descent) Wanted(rows, step int, shard uint32) (in []programs.Input) {
	needs := d.Loss.Needs(rows, d.Network.Dim())
	if n := len(needs.Scalars); n > 0 {
		values := make([]float32, n)
		for i, s := range needs.Scalars {
			values[i] = float32(s.At.At(step))
		}
		in = append(in, programs.Brought("scalars", values, n))
	}
	if len(needs.Draws) > 0 {
		in = append(in, programs.Key("loss_key", d.Seed, rng.LossDraws, uint64(step), shard, 0))
	}
	if d.dropoutUnits() > 0 {
		in = append(in, programs.Key("dropout_key", d.Seed, rng.LossDraws, uint64(step), shard, 1))
	}
	return in
}

// dropoutUnits is the number of units that the network may drop for a row.
func (d *Descent) dropoutUnits() int {
	if noisy, ok := d.Network.(*models.Noisy); ok {
		if r, ok := noisy.NoiseConditional.(spectral.Regularised); ok {
			return r.DropoutUnits()
		}
	}
	return 0
}

// batch returns the batch for the loss from a step's inputs.
func (d *Descent) batch(n programs.Nodes) losses.Batch {
	b := losses.Batch{X: n["rows"], Labels: n["labels"], Contexts: n[RowContexts], Source: n["source"], Data: n["uncoupled"], Weights: n["weights"],
		Negatives: negatives(n), NegativeSigmas: n["negative_sigmas"], DataWeights: n["data_weights"], NegativeWeights: n["negative_weights"]}
	needs := d.Loss.Needs(b.X.Shape().Dimensions[0], d.Network.Dim())
	for i := range needs.Scalars {
		b.Scalars = append(b.Scalars, Reshape(Slice(n["scalars"], AxisElem(i))))
	}
	b.Draws = lossDraws(needs.Draws, n["loss_key"])
	return b
}

// negatives are the samples of the model among the inputs of a step; nil for a loss without them.
func negatives(n programs.Nodes) *Node {
	if chosen := n["chosen"]; chosen != nil { // of the chains on the device
		return Gather(n["live"], ExpandAxes(chosen, -1))
	}
	return n["negatives"]
}

// lossDraws draws the random arrays of a loss, all from one call of the device's generator.
func lossDraws(draws []losses.Draw, key *Node) (out []*Node) {
	block := func(d losses.Draw) (rows, last int) {
		if len(d.Dims) == 0 {
			return 1, 1
		}
		rows = 1
		for _, n := range d.Dims[:len(d.Dims)-1] {
			rows *= n
		}
		return rows, d.Dims[len(d.Dims)-1]
	}
	total := 0
	for _, d := range draws {
		rows, last := block(d)
		if d.Uniform {
			total += rows * last
		} else {
			total += samplers.NormalCount(rows, last)
		}
	}
	if total == 0 {
		return nil
	}
	source := samplers.NewSource(key, dtypes.Float32, total)
	for _, d := range draws {
		rows, last := block(d)
		if d.Uniform {
			out = append(out, source.Uniform(d.Dims...))
		} else {
			out = append(out, Reshape(source.Normal(rows, last), d.Dims...))
		}
	}
	return out
}

// Parts returns the names of the parts of the loss among the scores of a step; nil before a gradient was compiled here.
func (d *Descent) Parts() []string { return d.Device.Names(d.of) }
