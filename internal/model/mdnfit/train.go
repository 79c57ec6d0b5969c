package mdnfit

import (
	"errors"
	"math"
	"strconv"

	"github.com/gomlx/compute/shapes"
	. "github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/core/tensors"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/energy/mdn"
	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/internal/engine/learn"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

const (
	shortSteps = 1500 // of a candidate
	batch      = 128
	average    = 0.98 // decay of the averaged weights
	looks      = 30   // at the held-out rows

	// A candidate ends after so many looks without a better likelihood, if it has become worse by so many nats for each row.
	patience, overfit = 6, 0.05
)

// variant has the settings besides the weight decay that no one choice suits for all data.
type variant struct {
	rate float64 // at the first step
	// firstBound and secondBound scale the first weights of the hidden layers, relative to those of PyTorch. With larger ones a network
	// learns sharp functions of the context sooner.
	firstBound, secondBound float64
	// widthDecay and correlationDecay are factors on the weight decay of the covariances, which overfit before the means do.
	widthDecay, correlationDecay float64
	// balanced is the share of the steps in which the components have equal weights. Without it a few take all rows early, and the others
	// never return: on a curved density that costs some tenths of a nat.
	balanced float64
}

var usualVariant = variant{rate: 0.01, firstBound: 3, secondBound: 2.5, widthDecay: 5, correlationDecay: 64, balanced: 0.3}

// trainable is the energy −log q(y | x) of standardised rows, whose parameters are the arrays of the network from FirstWeight on.
type trainable struct {
	shape  mdn.Shape
	params []models.Param
}

// newTrainable starts the components at rows of the data with their width.
func newTrainable(shape mdn.Shape, rows pairs, v variant) models.Energy {
	t := &trainable{shape: shape}
	for part, dims := range shape.Dims() {
		bound := 0.0
		switch mdn.Part(part) {
		case mdn.XShift, mdn.XScale, mdn.YShift, mdn.YScale:
			continue
		case mdn.FirstWeight, mdn.FirstBias:
			bound = v.firstBound / math.Sqrt(float64(shape.Context))
		case mdn.SecondWeight, mdn.SecondBias:
			bound = v.secondBound / math.Sqrt(hidden)
		case mdn.MeanWeight:
			bound = 0.1 / math.Sqrt(hidden)
		}
		t.params = append(t.params, models.Param{Name: strconv.Itoa(part), Shape: dims, Init: func(dims []int, stream *models.Stream) []float64 {
			if mdn.Part(part) == mdn.MeanBias {
				chosen := make([]int, shape.Components)
				for k := range chosen {
					chosen[k] = stream.IntN(rows.n())
				}
				return rows.take(chosen).y
			}
			values := make([]float64, models.Param{Shape: dims}.Size())
			for i := range values {
				values[i] = bound * (float64(2*stream.Float64()) - 1)
			}
			return values
		}})
	}
	return models.Contextual(t).(models.Energy)
}

func (t *trainable) Dim() int               { return t.shape.Dim }
func (t *trainable) ContextDim() int        { return t.shape.Context }
func (t *trainable) Params() []models.Param { return t.params }

func (t *trainable) Given(x *Node, weights []*Node) models.Fn {
	ofX, ofY := shapes.Make(x.DType(), t.shape.Context), shapes.Make(x.DType(), t.shape.Dim)
	unscaled := []*Node{Zeros(x.Graph(), ofX), Ones(x.Graph(), ofX), Zeros(x.Graph(), ofY), Ones(x.Graph(), ofY)}
	q := t.shape.Build(append(unscaled, weights...), x)
	return func(y *Node) *Node { return Neg(q.LogDensity(y)) }
}

// likelihood is the mean energy of the rows, which is their negative log-likelihood.
type likelihood struct{}

func (likelihood) Needs(int, int) losses.Needs { return losses.Needs{Energy: true} }

func (likelihood) Build(m losses.Model, in losses.Batch) losses.Result {
	return losses.Result{Loss: ReduceAllMean(m.Energy(in.X))}
}

// trainer trains candidates on standardised rows.
type trainer struct {
	device       programs.Device
	fitted, held pairs
	seed         uint64
}

// candidate has weights with their negative log-likelihood of the held-out rows; Theta is nil if that was never finite.
type candidate struct {
	Theta []float32
	Loss  float64
}

var errUnwanted = errors.New("the candidate is no longer wanted")

// train returns the best averaged weights of a training with the given setting. It asks unwanted now and then, and ends with
// errUnwanted if that says so.
func (t trainer) train(shape mdn.Shape, of setting, unwanted func() bool) (candidate, error) {
	steps, seed := of.steps, t.seed
	if of.member > 0 {
		seed = rng.Uint64(seed, rng.InitParams, uint64(of.member), 0, 0)
	}
	network := newTrainable(shape, t.fitted, of.variant)
	best := candidate{Loss: math.Inf(1)}
	rates, err := schedules.Config{Kind: "cosine", Start: of.rate, End: of.rate / 100, Steps: steps}.Build()
	if err != nil {
		return best, err
	}
	optimizer := learn.OptimizerConfig{Kind: "adam", Beta1: 0.9, Beta2: 0.99, Epsilon: 1e-8, ClipNorm: 1, EMA: average}
	d := learn.New(t.device, learn.Config{Network: network, Loss: likelihood{}, Optimizer: optimizer, Seed: seed})
	defer d.Close()
	if err := d.Load(d.Begin(backend.To32(models.InitParams(network, seed))), true); err != nil {
		return best, err
	}
	balancing, later := decaysOf(shape, network, of, true), decaysOf(shape, network, of, false)
	defer backend.Release(balancing)
	defer backend.Release(later)
	batches := datasets.NewBatcher(t.fitted.n(), batch, seed)
	for step, waited := 0, 0; step < steps; step++ {
		decays := &later
		if float64(step) < of.balanced*float64(steps) {
			decays = &balancing
		}
		rows := t.fitted.take(batches.Indices(step))
		learned := d.Learn(rates.At(step), step, []programs.Input{programs.Brought("rows", backend.To32(rows.y), batch, rows.dim),
			programs.Brought(learn.RowContexts, backend.To32(rows.x), batch, rows.width)})
		if _, err := t.device.Read(programs.Joined(shrink(d, decays, rates.At(step)), learned)); err != nil {
			return best, err
		}
		if (step+1)%(steps/looks) != 0 {
			continue
		}
		if unwanted() {
			return best, errUnwanted
		}
		now, err := t.validate(d, network)
		if err != nil {
			return best, err
		}
		if waited++; now.Loss < best.Loss {
			best, waited = now, 0
		} else if waited >= patience && !(now.Loss < best.Loss+overfit) {
			break
		}
	}
	return best, nil
}

// decaysOf returns the weight decay of every parameter. What does not depend on the context has none. With balance, the logits of the
// components have the largest, which keeps them near 0.
func decaysOf(shape mdn.Shape, network models.Network, of setting, balance bool) *tensors.Tensor {
	maxDecay := 0.5 / of.rate // which halves a weight in one step
	var all []float32
	for i, p := range network.Params() {
		own := of.decay * float64(len(p.Shape)-1)
		switch part := mdn.FirstWeight + mdn.Part(i); {
		case balance && (part == mdn.LogitWeight || part == mdn.LogitBias):
			own = maxDecay
		case part == mdn.PrecisionWeight:
			own *= of.widthDecay
		case part == mdn.SharedLower && shape.Covariance == mdn.Shared:
			own = 0
		case part == mdn.LowerWeight:
			own *= of.correlationDecay
		}
		for range p.Size() {
			all = append(all, float32(min(own, maxDecay)))
		}
	}
	return tensors.FromFlatDataAndDimensions(all, len(all))
}

// shrink returns the program for the decoupled weight decay of a step (Loshchilov and Hutter 2019).
func shrink(d *learn.Descent, decays **tensors.Tensor, rate float64) programs.Program {
	in := []programs.Input{programs.State("theta", &d.Theta), programs.Kept("decays", decays), programs.Brought("rate", []float32{float32(rate)}, 1)}
	return programs.New("weight decay", "", in, func(n programs.Nodes) []*Node {
		n["theta"] = Mul(n["theta"], OneMinus(Mul(n["decays"], Reshape(n["rate"]))))
		return nil
	})
}

// validate returns the averaged weights of a descent as a candidate.
func (t trainer) validate(d *learn.Descent, network models.Energy) (candidate, error) {
	theta, err := d.Averaged()
	if err != nil {
		return candidate{}, err
	}
	n := t.held.n()
	in := []programs.Input{programs.Brought("theta", theta, len(theta)), programs.Brought("rows", backend.To32(t.held.y), n, t.held.dim),
		programs.Brought(programs.Context, backend.To32(t.held.x), n, t.held.width)}
	packed, err := t.device.Read(programs.New("held-out likelihood", t.device.Of(network), in, func(n programs.Nodes) []*Node {
		return []*Node{network.Energy(n["rows"], n.Weights(network))}
	}))
	if err != nil {
		return candidate{}, err
	}
	return candidate{Theta: theta, Loss: stat.Mean(backend.To64(packed), nil)}, nil
}
