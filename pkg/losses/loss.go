package losses

import (
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/spectral"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

// Loss is an objective of a batch of data, such as contrastive divergence, score matching or equilibrium matching. It only declares what it
// needs and builds its graph. The engine runs the chains, draws random numbers, pairs rows and evaluates schedules. To add a loss,
// implement this interface; a row in [Kinds] makes it available in experiment files.
type Loss interface {
	// Needs returns what a step needs in addition to the rows of data, for a batch [batch, dim].
	Needs(batch, dim int) Needs
	// Build builds the loss of a batch under a model.
	Build(m Model, in Batch) Result
}

// Tempered is a loss whose optimal E does not have the distribution exp(−E), so that sampling and log densities must use another one.
type Tempered interface {
	// Temperature is the τ of the learned distribution exp(−E/τ). normalisable is false if there is none: the energy then only has its
	// minima at the data, or moves noise to data, and τ is 1.
	Temperature() (tau float64, normalisable bool)
}

// Coupled is a loss that may not be a mean over the rows of its batch. For any other loss, the gradient is the mean of the gradients of
// equal parts of the batch, which allows several shards to share a step.
type Coupled interface {
	// Coupled returns the setting that makes the rows of a batch depend on each other, with an explanation; "" if they do not.
	Coupled() (reason string)
}

// Needs is what a step of a loss needs in addition to the data.
type Needs struct {
	// Energy, Field and Hidden request Model.Energy, Model.Field and Model.Hidden. If none of them is set, the loss works with an energy or
	// a field.
	Energy, Field, Hidden bool
	// Source requests Batch.Source: draws of N(0, I) or of loss.source, paired with the rows by the configured coupling.
	Source bool
	// BaseDraws is the number of rows in Batch.BaseDraws, independent draws of the mixture that the network corrects. With them, chains of
	// the model start at the first BaseChains rows, and Batch.Negatives has their ends.
	BaseDraws, BaseChains int
	// Draws are the random arrays of a step, in the order of Batch.Draws.
	Draws []Draw
	// Scalars are settings that may follow a schedule over the training steps, in the order of Batch.Scalars.
	Scalars []Setting
	// Chains are short unadjusted Langevin chains that run before the step; nil for none.
	Chains *Chains
	// Negatives requests Batch.Negatives, samples of the model: the ends of chains that start in a replay buffer or at the data, with or
	// without a ladder. It needs an energy, and cannot be combined with Source and Chains.
	Negatives bool
	// Weighted declares that the loss uses Batch.DataWeights and Batch.NegativeWeights, as [Batch.MeanOfData] and [Batch.MeanOfNegatives]
	// do. Trainings with weighted rows refuse other losses.
	Weighted bool
	// Labels requests Batch.Labels even if the network takes none, as a classifier needs them. Every row must then have a class.
	Labels bool
}

// Draw is a random array: standard normal, or uniform in (0, 1).
type Draw struct {
	Name    string
	Uniform bool
	Dims    []int
}

// Setting is a setting of the loss that may follow a schedule.
type Setting struct {
	Name string // its key in the loss section
	At   schedules.Schedule
}

// Chains are short Langevin chains x ← x − h∇E + √(2hτ)z with the current weights of the model. Their ends are constants in the loss. Chain
// i starts at a row of the source for i < FromSource, and at a row of the data otherwise, both in random order.
type Chains struct {
	Rows, FromSource int
	Steps            int
	StepSize         float64
	// Temperature is τ of chain i at step m, counted from 0.
	Temperature func(i, m int) float64
	// On reports whether step n of the training runs them; if not, Batch.Negatives has the starting points.
	On func(step int) bool
}

// Model is the model that a loss differentiates, with the current weights.
type Model struct {
	Energy EnergyFn // E(x), [batch]
	// Network is f in E = f − log q, for the energy penalty; nil to penalise E itself.
	Network EnergyFn
	// Base is log q, which has no weights; nil if Network is nil.
	Base EnergyFn
	// Correction is E + log q without the work of q, for the mixture q of [Needs.BaseDraws]; nil for a loss that needs none.
	Correction EnergyFn
	Field      models.FieldFn // f(x, t, y), [batch, dim]
	// Hidden builds the activations of the last hidden layer, [batch, width]; nil for a field without access to them.
	Hidden models.FieldFn
	// AtNoise is [models.NoiseConditional.AtNoise], and Levels has its range of levels; nil and zero for other networks.
	AtNoise func(x, sigma *Node) (energy, kappa *Node)
	Levels  models.NoiseLevels
	// Denoiser is the network of AtNoise with its axes, labels and dropout, for denoising_cd; nil uses AtNoise.
	Denoiser *spectral.InStep
	// Weights are the parameters of the network, in the order and the shapes of its Params.
	Weights []*Node
}

// Batch is the input of one step.
type Batch struct {
	X         *Node   // rows of data, [batch, dim], in the order that the coupling gives
	Data      *Node   // the rows before the coupling, which may leave some out or repeat them; nil: X
	Labels    *Node   // [batch] int32, the null label if it was dropped; nil without labels
	Contexts  *Node   // of the rows of a conditional model, and of their negatives, [batch, numbers]; else nil
	Source    *Node   // [batch, dim]
	BaseDraws *Node   // see Needs, [rows, dim]
	Weights   *Node   // [batch], from the coupling, with mean 1 over the whole batch; nil if they are all equal
	Draws     []*Node // see Needs
	Scalars   []*Node
	Negatives *Node // the ends of the chains, [rows, dim]
	// NegativeSigmas are the noise levels of the rungs that the negatives come from, [rows], on the path noise; else nil.
	NegativeSigmas *Node
	// DataWeights, [batch], and NegativeWeights, [rows], are the weights of the rows in means, held constant; nil if they are equal. They
	// sum to 1 over all rows of a step; a shard may have only a part of these.
	DataWeights, NegativeWeights *Node
	ran                          *Node // a boolean scalar: whether the chains ran in this step, so that Negatives are their ends; nil: they always run
}

// data returns the rows before the coupling, [batch, dim]; with labels the rows after it, since the labels are in that order.
func (b Batch) data() *Node {
	if b.Data == nil || b.Labels != nil {
		return b.X
	}
	return b.Data
}

// MeanOfData returns the mean of v [batch], which has a number for each row of X, weighted by DataWeights.
func (b Batch) MeanOfData(v *Node) *Node { return meanBy(v, b.DataWeights) }

// MeanOfNegatives returns the mean of v [rows], which has a number for each row of Negatives, weighted by NegativeWeights.
func (b Batch) MeanOfNegatives(v *Node) *Node { return meanBy(v, b.NegativeWeights) }

func meanBy(v, weights *Node) *Node {
	if weights == nil {
		return ReduceAllMean(v)
	}
	return ReduceAllSum(Mul(v, StopGradient(weights)))
}

// Result is a loss with the parts that the metrics show, all scalars.
type Result struct {
	Loss  *Node
	Parts []Part
}

// Part is a named scalar.
type Part struct {
	Name  string
	Value *Node
}
