package ask

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"os"
	"slices"
	"strconv"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/learn"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

// This file gives an energy a class: E(x, y) = E(x) − log p(y | x), as in JEM (Grathwohl et al. 2020). The sum over y is the model's own
// density, so its training and its log Z stay as they are, and p(y | x) is fitted on its own. On the path noise it is fitted at every level,
// and each rung is then the noisy distribution of the class.

// Labelled are the training rows of a model, with their classes.
type Labelled struct {
	Labels []int              // of each row, from 0 on
	Names  []string           // of the classes
	Blocks *dependence.Blocks // nil for independent rows
	// State writes a state of row i, [dim], with new noise where the training adds some. Several goroutines call it.
	State func(out []float64, i int, stream *rng.Stream)
}

// Classifier is p(y | x) for the states of a model.
type Classifier struct {
	Names []string // of the classes
	// Accuracy and NLL are those of held-out rows; NLL is in nats.
	Accuracy, NLL float64

	network  *classifierMLP
	weights  []float32
	programs []engine.Programs // for each class
}

// classifierMLP maps a state and its noise level to the logits of the classes. It is a [models.Field] whose time is the level.
type classifierMLP struct {
	dim, classes, width int
	mean, variance      []float64 // of the states, [dim]
	sigmaMin, sigmaMax  float64   // 0 without noise levels
}

func newClassifierMLP(m *Model, classes int) *classifierMLP {
	dim := m.Data.Dim
	n := &classifierMLP{dim: dim, classes: classes, width: min(256, max(64, 4*dim)), mean: make([]float64, dim), variance: slices.Repeat([]float64{1}, dim)}
	if m.Ladder != nil { // as in its own network, one scale serves all coordinates: some pixels are nearly constant
		levels := formOf(m).noisy().NoiseLevels
		n.mean, n.sigmaMin, n.sigmaMax = m.Ladder.Spec.Gaussian().Mean, levels.SigmaMin, levels.SigmaMax
		n.variance = slices.Repeat([]float64{0.05 * (levels.High - levels.Low) * (levels.High - levels.Low)}, dim)
	} else if m.Spread != nil {
		n.mean = m.Spread.Mean
		for j, std := range m.Spread.Std {
			n.variance[j] = std * std
		}
	}
	return n
}

func (n *classifierMLP) Dim() int     { return n.dim }
func (n *classifierMLP) Classes() int { return n.classes }

func (n *classifierMLP) Params() (params []models.Param) {
	uniform := func(bound float64) models.Init {
		return func(shape []int, stream *models.Stream) []float64 {
			out := make([]float64, models.Param{Shape: shape}.Size())
			for i := range out {
				out[i] = bound * (2*stream.Float64() - 1)
			}
			return out
		}
	}
	for i, shape := range [][]int{{n.width, n.dim}, {n.width, n.width}, {n.classes, n.width}} {
		name := fmt.Sprintf("layers.%d.", i)
		params = append(params, models.Param{Name: name + "weight", Shape: shape, Init: uniform(1 / math.Sqrt(float64(shape[1])))},
			models.Param{Name: name + "bias", Shape: []int{1, shape[0]}, Init: uniform(0)})
		if n.sigmaMin > 0 {
			params = append(params, models.Param{Name: name + "gain", Shape: []int{1, shape[0]}, Init: uniform(0)}, models.Param{Name: name + "shift", Shape: []int{1, shape[0]}, Init: uniform(0)})
		}
	}
	return params
}

// Field builds the logits, [batch, classes]. sigma [batch] is nil for the lowest level, and without levels.
func (n *classifierMLP) Field(z, sigma, _ *Node, weights []*Node) *Node {
	variance := constant(z, n.variance, 1, n.dim)
	var level *Node // from −1 to 1, [batch, 1]
	if n.sigmaMin > 0 {
		if sigma == nil {
			sigma = BroadcastToDims(Scalar(z.Graph(), z.DType(), n.sigmaMin), z.Shape().Dimensions[0])
		}
		sigma = ExpandAxes(sigma, -1)
		variance = Add(variance, Square(sigma))
		level = AddScalar(MulScalar(Log(MulScalar(sigma, 1/n.sigmaMin)), 2/math.Log(n.sigmaMax/n.sigmaMin)), -1)
	}
	h := Mul(Sub(z, constant(z, n.mean, 1, n.dim)), Rsqrt(variance))
	for i, w := range slices.Collect(slices.Chunk(weights, len(weights)/3)) {
		if i > 0 { // SiLU
			half := MulScalar(h, 0.5)
			h = Add(half, Mul(half, Tanh(half)))
		}
		if h = Add(DotGeneral(h, []int{1}, nil, w[0], []int{1}, nil), w[1]); level != nil {
			h = Add(Mul(h, OnePlus(Mul(level, w[2]))), Mul(level, w[3]))
		}
	}
	return h
}

// surprise builds −log of the probability that logits [batch, classes] give the classes of the indicators, [batch].
func surprise(logits, indicators *Node) *Node {
	logits = Sub(logits, StopGradient(ExpandAxes(ReduceMax(logits, -1), -1)))
	return Sub(Log(ReduceSum(Exp(logits), -1)), ReduceSum(Mul(logits, indicators), -1))
}

// crossEntropy is the loss of a classifierMLP, at levels that are uniform in their logarithm.
type crossEntropy struct{ *classifierMLP }

func (l crossEntropy) Needs(batch, dim int) losses.Needs {
	if l.sigmaMin == 0 {
		return losses.Needs{Field: true}
	}
	return losses.Needs{Field: true, Draws: []losses.Draw{{Name: "level", Uniform: true, Dims: []int{batch}}, {Name: "noise", Dims: []int{batch, dim}}}}
}

func (l crossEntropy) Build(m losses.Model, in losses.Batch) losses.Result {
	z, sigma := in.X, (*Node)(nil)
	if l.sigmaMin > 0 { // most at the low levels, which decide the class of a sample
		sigma = MulScalar(Exp(MulScalar(Square(in.Draws[0]), math.Log(l.sigmaMax/l.sigmaMin))), l.sigmaMin)
		z = Add(z, Mul(in.Draws[1], ExpandAxes(sigma, -1)))
	}
	return losses.Result{Loss: ReduceAllMean(surprise(m.Field(z, sigma, in.Labels), OneHot(in.Labels, l.classes, z.DType())))}
}

// label is the energy −weight·log p(class | x).
type label struct {
	*Classifier
	class  int
	weight float64
}

func (l label) Dim() int               { return l.network.dim }
func (l label) Params() []models.Param { return l.network.Params() }
func (l label) Energy(z *Node, weights []*Node) *Node {
	return label{l.Classifier, l.class, 1}.build(z, nil, weights)
}

func (l label) build(z, sigma *Node, weights []*Node) *Node {
	indicators := make([]float64, len(l.Names))
	indicators[l.class] = 1
	return MulScalar(surprise(l.network.Field(z, sigma, nil, weights), constant(z, indicators, 1, len(indicators))), l.weight)
}

// energies evaluates the energy at states [n·dim].
func (l label) energies(ctx context.Context, b *backend.Backend, z []float64) ([]float64, error) {
	e, _, err := engine.AtPointsAgain(ctx, b, &l.programs[l.class], l, l.weights, z, false)
	for i := range e {
		e[i] *= l.weight
	}
	return e, err
}

// Close frees the compiled programs.
func (c *Classifier) Close() {
	for i := range c.programs {
		c.programs[i].Close()
	}
}

// probabilities returns p(y | x) of states [n·dim], [n][classes].
func (c *Classifier) probabilities(ctx context.Context, b *backend.Backend, z []float64) ([][]float64, error) {
	out := make([][]float64, len(z)/c.network.dim)
	for class := range c.Names {
		e, err := label{c, class, 1}.energies(ctx, b, z)
		if err != nil {
			return nil, err
		}
		for i, v := range e {
			out[i] = append(out[i], math.Exp(-v))
		}
	}
	return out, nil
}

// Class returns the index of a class by its name, or else by its number from 0 on.
func (c *Classifier) Class(name string) (int, error) {
	if i := slices.Index(c.Names, name); i >= 0 {
		return i, nil
	}
	if i, err := strconv.Atoi(name); err == nil && i >= 0 && i < len(c.Names) && !slices.ContainsFunc(c.Names, isNumber) {
		return i, nil
	}
	return 0, fmt.Errorf("%q, want one of %s", name, listed(c.Names))
}

func isNumber(text string) bool {
	_, err := strconv.Atoi(text)
	return err == nil
}

// WithLabel makes the product that of the rows of one class, by the classifier of the first model. A guidance above 1 sharpens the class:
// the density is p(x)·p(class | x)^guidance.
func (p *Product) WithLabel(c *Classifier, class int, guidance float64) error {
	if !(guidance > 0) || math.IsInf(guidance, 1) {
		return fmt.Errorf("guidance: %g, want a positive number", guidance)
	}
	if p.lead().Model != p.first.Model {
		return fmt.Errorf("a label of %s in a product that is sampled in the states of %s: name that model first", p.first.Name, p.lead().Name)
	}
	p.label = &label{c, class, guidance}
	return nil
}

// Probabilities returns p(y | x) for rows of the classifier's model, [n][classes]: the mean over some states of each, which differ in its gaps and within
// its steps. A nil row is skipped.
func (c *Classifier) Probabilities(ctx context.Context, b *backend.Backend, m *Model, rows [][]float64, seed uint64) ([][]float64, error) {
	p, err := NewProduct(b, Factor{Model: m, Weight: 1})
	if err != nil {
		return nil, err
	}
	defer p.Close()
	draws, dim := 1, p.first.Data.Dim
	if p.first.Transform != nil || slices.ContainsFunc(rows, func(row []float64) bool { return slices.ContainsFunc(row, math.IsNaN) }) {
		draws = 32
	}
	out := make([][]float64, 0, len(rows))
	for some := range slices.Chunk(rows, max(1, numbersAtOnce/(draws*dim))) {
		filled, err := p.Fill(ctx, some, FillOptions{Draws: draws, Seed: seed})
		if err != nil {
			return nil, err
		}
		z := make([]float64, len(some)*draws*dim)
		for i, completions := range filled.Draws {
			stream, noise := rng.New(seed, rng.Sample, uint64(len(out)+i), noiseStream), make([]float64, dim)
			for k, row := range completions {
				for j := range noise {
					noise[j] = stream.Float64()
				}
				x, _ := p.first.expand(row)
				p.first.state(z[(i*draws+k)*dim:][:dim], x, noise)
			}
		}
		all, err := c.probabilities(ctx, p.backend, z)
		if err != nil {
			return nil, err
		}
		for i, row := range some {
			var mean []float64
			for class := 0; class < len(c.Names) && row != nil; class++ {
				mean = append(mean, 0)
				for _, one := range all[i*draws : (i+1)*draws] {
					mean[class] += one[class] / float64(draws)
				}
			}
			out = append(out, mean)
		}
	}
	return out, nil
}

// FitClassifier fits p(y | x) to the training rows of a model, by maximum likelihood with early stopping on a tenth of them. The result
// depends only on the rows and the seed. The caller closes it.
func FitClassifier(ctx context.Context, b *backend.Backend, m *Model, seed uint64) (*Classifier, error) {
	if m.Labelled == nil {
		return nil, fmt.Errorf("%s was not trained on rows, and has no labels: want a run", m.Name)
	}
	rows, err := m.Labelled()
	if err != nil {
		return nil, err
	}
	const batch, looks, patience, maxHeldOut = 256, 24, 5, 4000
	n, dim := len(rows.Labels), m.Data.Dim
	numHeld := min(maxHeldOut, max(1, n/10))
	order := rows.Blocks.Split(rng.New(seed, rng.Classifier, 0, 1).Perm(n), numHeld)
	held := order[:numHeld]
	train, steps := order[min(len(held), n-1):], looks*min(200, max(25, n/200))
	c := &Classifier{Names: rows.Names, NLL: math.Inf(1), network: newClassifierMLP(m, len(rows.Names)), programs: make([]engine.Programs, len(rows.Names))}
	batches := datasets.NewBatcher(len(train), batch, seed)
	trainer, err := engine.NewDataTrainer(b, engine.DataConfig{Network: c.network, Loss: crossEntropy{c.network}, Batch: batch, Classes: len(rows.Names), Seed: seed,
		Optimizer: learn.OptimizerConfig{Kind: "adamw", LR: schedules.Config{Kind: "cosine", Start: 3e-3, End: 3e-5, Steps: steps}, Beta1: 0.9, Beta2: 0.999, Epsilon: 1e-8, WeightDecay: 0.05},
		Rows: func(step int, x []float32, labels []int32) {
			stream, state := rng.New(seed, rng.Classifier, uint64(step), 2), make([]float64, dim)
			for k, i := range batches.Indices(step) {
				rows.State(state, train[i], stream)
				copy(x[k*dim:], backend.To32(state))
				labels[k] = int32(rows.Labels[train[i]])
			}
		}})
	if err != nil {
		return nil, err
	}
	defer trainer.Close()
	if err := trainer.Start(); err != nil {
		return nil, err
	}
	// Few rows are judged in several states each.
	held = slices.Repeat(held, max(1, 500/len(held)))
	z, stream := make([]float64, len(held)*dim), rng.New(seed, rng.Classifier, 0, 3)
	for k, i := range held {
		rows.State(z[k*dim:(k+1)*dim], i, stream)
	}
	for now, worse := *c, 0; trainer.Step() < steps && worse < patience; {
		for range steps / looks {
			if _, err := trainer.TrainStep(); err != nil {
				return nil, fmt.Errorf("%s: fitting its classifier: %w", m.Name, err)
			}
		}
		if now.weights, err = trainer.Theta(); err != nil {
			return nil, err
		}
		probabilities, err := now.probabilities(ctx, b, z)
		if err != nil {
			return nil, err
		}
		now.NLL, now.Accuracy = 0, 0
		for k, of := range probabilities {
			own := of[rows.Labels[held[k]]]
			if now.NLL -= math.Log(max(own, 1e-30)) / float64(len(held)); own == slices.Max(of) {
				now.Accuracy += 1 / float64(len(held))
			}
		}
		if worse++; now.NLL < c.NLL {
			*c, worse = now, 0
		}
	}
	return c, nil
}

// classifierFormat numbers the architectures of classifierMLP.
const classifierFormat = 1

// storedClassifier is the metadata of a classifier's file.
type storedClassifier struct {
	Format   int      `json:"format"`
	Of       string   `json:"of"`
	Names    []string `json:"classes"`
	Accuracy float64  `json:"accuracy"`
	NLL      float64  `json:"nll"`
}

// Write writes the classifier as safetensors. of identifies the rows and the states that it was fitted to.
func (c *Classifier) Write(path, of string) error {
	about, err := json.Marshal(storedClassifier{classifierFormat, of, c.Names, c.Accuracy, c.NLL})
	if err != nil {
		return err
	}
	return checkpoint.WriteSafetensors(path, []checkpoint.Tensor{{Name: "weights", Shape: []int{len(c.weights)}, Data: c.weights}}, map[string]string{"kelvin.classifier": string(about)})
}

// ReadClassifier reads what [Classifier.Write] wrote for a model. It is nil if there is no file, or one for other rows or of another format.
func ReadClassifier(path, of string, m *Model) (*Classifier, error) {
	tensors, metadata, err := checkpoint.ReadSafetensors(path)
	if errors.Is(err, os.ErrNotExist) {
		return nil, nil
	}
	var about storedClassifier
	if err == nil {
		err = json.Unmarshal([]byte(metadata["kelvin.classifier"]), &about)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w; remove it, and it is fitted again", path, err)
	}
	if about.Format != classifierFormat || about.Of != of || len(tensors) != 1 {
		return nil, nil
	}
	c := &Classifier{Names: about.Names, Accuracy: about.Accuracy, NLL: about.NLL, network: newClassifierMLP(m, len(about.Names)), programs: make([]engine.Programs, len(about.Names))}
	if c.weights, _ = tensors[0].Data.([]float32); len(c.weights) != models.NumParams(c.network) {
		return nil, nil
	}
	return c, nil
}
