package evaluation

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/data/columns"
	"github.com/kelvin-ebm/kelvin/internal/data/pixels"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// ExperimentFile, in a run's folder, is the resolved experiment.
const ExperimentFile = "experiment.yaml"

// Parts has the components of an experiment, before any device is opened.
type Parts struct {
	Config     *experiment.Config // with all defaults filled in
	Data, Test *datasets.Dataset
	Network    models.Network   // a models.Energy, f of E = f − log Base, or a models.Field
	Own        bool             // Network comes from the caller, not from the model section
	Classes    int              // labels that the field is trained with; 0 for none
	Base       *models.Gaussian // E = f − log Base; nil for E = f
	Reference  *models.Gaussian // of the linear path; nil without one
	Gaussian   models.Gaussian  // for an energy: fitted to the data, with the width of the reference
	// Mixture replaces Base and Reference with model.base: mixture; these then have its moments. Nil with other bases.
	Mixture *models.NormalMixture
	Steps   int // total number of training steps

	// NoLaw is set if exp(−E) of the trained energy is not a density of the data.
	NoLaw bool

	// Missing is why the training rows of a trained model could not be read; Data and Test are then empty. Nil if they were read.
	Missing error
	// Changed is [datasets.Checksum] of Data and Test if they are not the rows that the model was trained on; else "".
	Changed string

	facts    *Facts // from which the model was built; nil if it was built from the data
	kept     func() ([]checkpoint.Tensor, error)
	rowsNote string // for rows that agree with the facts of an earlier version; "" if there is nothing to say

	trained *experiment.Config // of the training, if Config has overrides, see With; else nil
	lengths lengths

	// transform maps rows in the units of the file to the states of the chains; nil if these are the rows of Data. See transform.go.
	transform *columns.Transform
	imputer   *imputer // nil without a transform

	past    []PastModel                          // earlier models that an evaluation uses as a ladder; nil for the ladder of the experiment
	fitted  *models.Gaussian                     // fitted to the training rows, with their width; nil until gaussian is called
	batches interface{ Indices(step int) []int } // depends only on the step
	sites   *models.Sites                        // frequencies of discrete data, smoothed; nil for real numbers
	chains  engine.TrainerConfig                 // for an energy: how it is sampled, and how it is trained if its loss uses chains
	data    engine.DataConfig                    // for a loss without chains
	ownRows bool                                 // Data come from the caller
	fitAll  bool                                 // see [Own.FitAll]
	sampled bool                                 // Data are samples, see Sampled

	pixelRange *pixels.Range // of images on the path noise, whose hot pixels are replaced; else nil

	weightsOf *int // the step whose weights early stopping kept, for the titles of figures; nil for the learner's
	// jacobians has log |det ∂z/∂x| for each row of Data and Test if these are states instead of rows, see modelled; else nil.
	jacobians map[*datasets.Dataset][]float64
}

// Build loads the data and makes the model, the reference and the ladder. network and loss replace those of the sections; nil uses the
// sections. It writes nothing.
func Build(cfg *experiment.Config, network models.Network, loss losses.Loss) (*Parts, error) {
	return BuildWith(cfg, Own{Network: network, Loss: loss}, nil)
}

// Own has components that the caller provides, see runs.Options.
type Own struct {
	Network    models.Network
	Loss       losses.Loss
	Kernel     samplers.Kernel
	Data, Test *datasets.Dataset
	// FitAll fits the base and the scaling to all training rows even if they have more than 2²⁶ numbers, as earlier versions did. It is only
	// for trainings that began in this way. Otherwise a sample of such data is used.
	FitAll bool

	read [2]*datasets.Dataset // the training and the test rows of the data section, if they have been read already
}

// rows returns the training and the test data. With scaled, the caller has their scaling.
func (o Own) rows(cfg *experiment.Config, untyped, scaled bool) (data, test *datasets.Dataset, err error) {
	if o.read[0] != nil && !untyped {
		return o.read[0], o.read[1], nil
	}
	if o.Data == nil {
		section := cfg.Data
		if section.Missing == "keep" && (o.Network != nil || cfg.Model.Transform != "auto") { // no mixture could draw the gaps
			section.Missing = ""
		}
		return datasets.Open(section, cfg.Seed, cfg.Dir, datasets.View{Image: cfg.Model.Image, Flat: o.Network != nil || !cfg.Model.TakesImages(), Untyped: untyped,
			FitNone: scaled, FitAll: o.FitAll, Indices: cfg.Model.Kind == "pairwise"})
	}
	if test = o.Test; test == nil {
		test = datasets.AboutOf(o.Data, nil).Empty(o.Data.Affine)
	}
	if o.Data.N() == 0 || test.Dim != o.Data.Dim {
		return nil, nil, fmt.Errorf("data of the caller's own: %d rows of %d numbers, and test rows of %d: want some, all of one length", o.Data.N(), o.Data.Dim, test.Dim)
	}
	return o.Data, test, nil
}

// BuildWith is [Build] with the constants of another model; nil computes them from the data.
func BuildWith(cfg *experiment.Config, o Own, given *Constants) (*Parts, error) {
	return build(cfg, o, given, nil, true)
}

// BuildFrom makes the parts of a trained model from what its cut says about the data, without fitting anything again. With rows, it reads
// the data too; [Parts.Missing] and [Parts.Changed] report problems with them.
func BuildFrom(cfg *experiment.Config, o Own, facts *Facts, rows bool) (*Parts, error) {
	return build(cfg, o, &facts.Constants, facts, rows)
}

func build(cfg *experiment.Config, o Own, given *Constants, facts *Facts, rows bool) (built *Parts, err error) {
	defer func() { err = cfg.Misfit(err) }()
	network, loss := o.Network, o.Loss
	if err := cfg.CheckChosen(); err != nil {
		return nil, err
	}
	if network != nil && cfg.DetectedCategories() { // they are for the default model, and would change the inputs of this one
		cfg = cfg.Clone()
		cfg.Data.Categories, cfg.Model.Categories = nil, ""
	}
	p := &Parts{facts: facts, ownRows: o.Data != nil, fitAll: o.FitAll}
	if err := p.read(cfg, o, given, rows); err != nil {
		return nil, err
	}
	defer func() { // other errors may be its consequence
		if err = cmp.Or(p.verify(), err); err != nil {
			built = nil
		}
	}()
	data, n := p.Data, p.TrainingRows()
	if loss != nil {
		switch negatives := loss.Needs(cfg.Train.Batch, data.Dim).Negatives; {
		case cfg.Loss.Chains() && !negatives:
			return nil, fmt.Errorf("loss.kind: %s keeps chains, and the given loss asks for no negatives: want the section of one over data, as kind: score_matching", cfg.Loss.Kind)
		case negatives && !cfg.Loss.Chains():
			return nil, fmt.Errorf("loss.kind: %s keeps no chains, and the given loss asks for negatives: want one that does, as kind: parallel_tempering_cd", cfg.Loss.Kind)
		}
	}
	cfg = cfg.Clone()
	cfg.Complete(n)
	cfg.CompleteTable(n, normalDim(cfg, data))
	cfg.CompleteStates(data.Space, effectiveRows(data.Weights, n))
	p.Config, p.Steps = cfg, cfg.TotalSteps(n)
	kept := sync.OnceValues(func() ([]checkpoint.Tensor, error) {
		f, err := p.Facts()
		if err != nil {
			return nil, err
		}
		return f.tensors()
	})
	p.kept = func() ([]checkpoint.Tensor, error) { // every cut asks, so none is made from rows that have changed
		tensors, err := kept()
		return tensors, cmp.Or(p.verify(), err)
	}
	switch {
	case data.N() == 0:
	case data.Weights == nil:
		p.batches = datasets.NewBatcher(data.N(), cfg.Train.Batch, cfg.Seed)
	case p.allRows():
		p.batches = datasets.EveryRow(data.N())
	default:
		p.batches = datasets.NewWeightedBatcher(data.Weights, cfg.Train.Batch, cfg.Seed)
	}
	switch {
	case !data.Space.Discrete():
	case facts != nil:
		p.sites = &models.Sites{Space: data.Space, Logs: facts.Sites}
	default:
		q, err := models.FitSites(data.Space, data.States(), data.Weights)
		if err != nil {
			return nil, fmt.Errorf("data: %w", err)
		}
		p.sites = &q
	}
	if err := p.buildNetwork(network, given); err != nil {
		return nil, err
	}
	if err := p.prepareGaps(); err != nil {
		return nil, err
	}
	p.noteColumns()
	if network == nil { // an error of the model's file is more useful than later ones
		if err := cfg.KeepModel(); err != nil {
			return nil, err
		}
	}
	if !cfg.Loss.Chains() {
		if err := p.buildData(loss); err != nil {
			return nil, err
		}
	}
	if given != nil {
		p.data.Temperature = given.Temperature
	}
	if energy, ok := p.Network.(models.Energy); ok {
		if err := p.buildChains(energy, given); err != nil {
			return nil, err
		}
		p.chains.Spec.Kernel = o.Kernel
		if cfg.Loss.Chains() {
			p.chains.Spec.Objective = loss
		}
	}
	return p, nil
}

func (p *Parts) buildNetwork(given models.Network, constants *Constants) error {
	cfg := p.Config
	if n := cfg.Model.NumClasses; n != nil {
		p.Classes = *n
	}
	if p.Classes > 0 && p.Data.N() > 0 {
		if err := p.Data.CheckLabels(); err != nil {
			return fmt.Errorf("model.num_classes: %w", err)
		}
		if n := max(p.Data.Classes(), p.Test.Classes()); n > p.Classes {
			return fmt.Errorf("model.num_classes: %d, want at least the %d of the data %s", p.Classes, n, p.Data.Name)
		}
	}
	fit, err := p.fitNoise(constants)
	if err != nil {
		return err
	}
	p.Network, p.Own = given, given != nil
	if n, ok := given.(models.NoiseConditional); ok && fit.Noise != nil {
		p.Network = fit.Noisy(n)
	} else if given != nil && fit.Noise != nil {
		return fmt.Errorf("model: %T takes no noise level, want a models.NoiseConditional under tempering.path: noise", given)
	}
	if given == nil {
		model := cfg.Model
		if err := model.Untrained(); err != nil { // independent of its options and the data
			return fmt.Errorf("model.%w", err)
		}
		if model.TakesImages() {
			if model.Image, err = p.Data.ImageFor(model.Image); err != nil {
				return fmt.Errorf("model.%w", err)
			}
		}
		fit.Sites = p.sites
		if constants != nil {
			fit.Fixed = constants.Fitted
		}
		if p.sites == nil {
			q, err := p.repairedGaussian()
			if err != nil {
				return fmt.Errorf("data: %w", err)
			}
			fit.Gaussian = &q
		}
		if cfg.Loss.Chains() && (model.Base == "mixture" || constants != nil && constants.Mixture != nil) {
			if constants != nil {
				p.Mixture, p.transform = constants.Mixture, constants.transform
			} else if err := p.fitMixture(); err != nil {
				return fmt.Errorf("model.base: mixture: %w", err)
			}
			fit.Mixture = p.Mixture
		}
		if p.Network, err = model.BuildFitted(cfg.ReadFile, p.Data.Dim, p.Classes, fit); err != nil {
			return fmt.Errorf("model: %w", err)
		}
		if energy, ok := p.Network.(models.Energy); ok && p.Mixture != nil {
			p.Network = models.Whitened(energy, p.Mixture)
		}
	}
	if p.Network.Dim() != p.Data.Dim {
		return fmt.Errorf("model: %s has dimension %d, the data %s have %d", p.ModelName(), p.Network.Dim(), p.Data.Name, p.Data.Dim)
	}
	if err := models.CheckField(p.Network); err != nil {
		return fmt.Errorf("model: %w", err)
	}
	if _, ok := p.Network.(models.Coupling); !ok && (cfg.Loss.L1 > 0 || cfg.Loss.L2 > 0) {
		return fmt.Errorf("loss.l1, loss.l2: the model %s has no couplings to shrink, want pairwise or rbm, or optimizer.weight_decay", p.ModelName())
	}
	if models.NumParams(p.Network) == 0 {
		return p.nothingToTrain()
	}
	return nil
}

// nothingToTrain returns an error for a network without parameters that is not an analytic energy.
func (p *Parts) nothingToTrain() error {
	switch m := p.Config.Model; {
	case p.Own || !m.FromFile():
		return fmt.Errorf("model: %s has no parameters to train", p.ModelName())
	case len(m.Frozen) > 0:
		return fmt.Errorf("model.frozen: leaves no parameter of %s to train", m.Path)
	default:
		return fmt.Errorf("model.path: %s has no parameters to train; `coordinator sample --model %s` draws from it as it is", m.Path, runlog.CommandLine(m.Path))
	}
}

// ModelName is the name of the model in messages.
func (p *Parts) ModelName() string {
	if p.Own {
		return fmt.Sprintf("%T", p.Network)
	}
	return p.Config.Model.Kind
}

// buildChains configures the chains for an energy, for training and for sampling.
func (p *Parts) buildChains(energy models.Energy, given *Constants) error {
	cfg := p.Config
	if models.IsCoupled(energy) {
		return fmt.Errorf("model: the rows of %s are coupled: an energy is trained and tempered row by row, want one that is not", p.ModelName())
	}
	if _, err := tempering.NewLadder(cfg.Tempering); err != nil {
		return err
	}
	if cfg.Sampler.Mass.Adapts() && cfg.Tempering.Rungs < 2 {
		return fmt.Errorf("sampler.mass: adapt needs a ladder, whose rungs learn their scales: use a number, or one for each coordinate, under tempering.rungs: %d", cfg.Tempering.Rungs)
	}
	if cfg.Sampler.Mass.Adapts() && LayoutOf(cfg).PerGroup() > 1 {
		return errors.New("sampler.mass: adapt needs all rungs and ladders on one shard: use tempering.placement: ladder and split: 1, or a number")
	}
	if m := len(cfg.Sampler.Mass); m > 1 && m != p.Data.Dim {
		return fmt.Errorf("sampler.mass: %d numbers, want 1 or %d, the dimension", m, p.Data.Dim)
	}
	if n := len(cfg.Buffer.Point); n > 0 && n != p.Data.Dim {
		return fmt.Errorf("buffer.point: %d numbers, want %d, the dimension", n, p.Data.Dim)
	}
	fromData := cfg.Loss.Negatives() == losses.NegativesFromData
	pool := max(cfg.Tempering.Chains, cfg.Buffer.Size)
	p.chains = engine.TrainerConfig{
		Spec: engine.Spec{
			Network: energy,
			Rungs:   cfg.Tempering.Rungs, Chains: cfg.Tempering.Chains, Pool: pool, Batch: cfg.Train.Batch,
			FromData: fromData, Mix: !fromData && cfg.Buffer.Reinit > 0, Exchange: cfg.Tempering.Exchange,
			Variational: cfg.Tempering.Rungs > 1 && cfg.Tempering.Reference == "variational",
			// Columns that are warming are not samples of the model.
			Virtual:  cfg.Tempering.VirtualSwaps,
			Weighted: cfg.Tempering.VirtualSwaps || cfg.Tempering.Rungs > 1 && cfg.Buffer.Reinit > 0,
			Loss:     cfg.Loss, Sampler: cfg.Sampler, Optimizer: cfg.Optimizer, Seed: cfg.Seed,
		},
		Tempering: cfg.Tempering.Temperatures(), Buffer: cfg.Buffer, Data: p.Data.Rows, NumData: p.Data.N(), ReadData: p.Data.ReadRow,
		Layout:        LayoutOf(cfg),
		GradientOn:    cfg.Tempering.GradientOn,
		Facts:         p.kept,
		SomePositives: func(step, from, to int, into []float32) error { return p.rows(step, from, to, into, nil) },
		Ahead:         p.Data.Mapped(),
	}
	if p.transform != nil {
		p.chains.Data, p.chains.ReadData = nil, func(out []float64, i int) {
			p.state(out, p.Data, i, rng.New(cfg.Seed, rng.Dequantise, uint64(i), fixedNoise))
		}
	}
	augmented := p.transform != nil || cfg.Data.RandomFlip != "" || cfg.Data.RandomShift != nil
	p.chains.SameRows = !augmented && (p.allRows() || p.Data.Weights == nil && cfg.Train.Batch == p.Data.N())
	if p.sites != nil && !augmented {
		p.chains.PositiveStates = p.batchStates()
	}
	if p.takesLabels() {
		p.chains.PositiveLabels = p.batchLabels
	}
	if p.allRows() {
		p.chains.Spec.WeightedRows, p.chains.PositiveWeights = true, shares(p.Data.Weights)
	}
	spec := &p.chains.Spec
	if err := p.space().distributions(spec, given); err != nil {
		return err
	}
	if tau := p.data.Temperature; tau > 0 && tau != 1 { // sample the distribution that the loss trains
		if spec.Base != nil {
			spec.Network, spec.Base = models.WithBase(energy, *spec.Base), nil
		}
		spec.Network = models.AtTemperature(spec.Network, tau)
	}
	return nil
}

// training returns the configuration of the chains in the training itself, where the rungs may be earlier models.
func (p *Parts) training() engine.TrainerConfig {
	cfg := p.chains
	cfg.Tempering = p.Config.Tempering
	cfg.Spec.Past = cfg.Tempering.Path == tempering.PathTrajectory
	return cfg
}

// allRows reports whether every step uses all rows with their weights, so that the data term of the gradient is exact. If chains start at
// the rows of a step, rows are drawn by their weights instead, as in smaller batches.
func (p *Parts) allRows() bool {
	return p.Data.Weights != nil && p.Config.Train.Batch == p.Data.N() && p.Config.Loss.Chains() && p.Config.Loss.Negatives() != losses.NegativesFromData
}

// effectiveRows returns the sum of the weights of n rows, scaled so that the largest is 1: weights from a file have any unit.
func effectiveRows(weights []float64, n int) float64 {
	if len(weights) == 0 {
		return float64(n)
	}
	return floats.Sum(weights) / slices.Max(weights)
}

// shares returns weights divided by their sum.
func shares(weights []float64) []float32 {
	sum := 0.0
	for _, w := range weights {
		sum += w
	}
	out := make([]float32, len(weights))
	for i, w := range weights {
		out[i] = float32(w / sum)
	}
	return out
}

// setReference sets the reference of a ladder.
func (p *Parts) setReference(spec *engine.Spec) {
	if p.sites != nil {
		spec.SiteReference = p.sites
		return
	}
	q := p.Gaussian
	spec.Reference = &q
}

// buildData configures the training for a loss without chains.
func (p *Parts) buildData(loss losses.Loss) (err error) {
	cfg := p.Config
	if loss == nil {
		if loss, err = cfg.Loss.Build(); err != nil {
			return err
		}
	}
	p.data = engine.DataConfig{
		Network: p.Network, Loss: loss, Optimizer: cfg.Optimizer, Batch: cfg.Train.Batch,
		SomeRows: p.rows, Classes: p.Classes, LabelDropout: cfg.Loss.LabelDropout, DataNoise: cfg.Loss.DataNoise, Seed: cfg.Seed,
		Layout: LayoutOf(cfg), Facts: p.kept,
	}
	if t, ok := loss.(losses.Tempered); ok && p.field() == nil {
		tau, normalisable := t.Temperature()
		p.data.Temperature, p.NoLaw = tau, !normalisable
	}
	if cfg.Loss.Paired() && cfg.Loss.Coupling.Kind != "independent" {
		if p.data.Coupling, err = cfg.Loss.Coupling.Build(); err != nil {
			return fmt.Errorf("loss.coupling: %w", err)
		}
		p.data.WithinClasses = cfg.Loss.Coupling.Classwise()
	}
	return nil
}

// rows writes at least a range of the batch of a step, and the labels of these rows unless that is nil. It fails if their file has changed.
func (p *Parts) rows(step, from, to int, x []float32, labels []int32) error {
	values, data := make([]float64, p.Data.Dim), p.Config.Data
	noise := rng.New(p.Config.Seed, rng.Dequantise, uint64(step), batchNoise)
	if p.transform != nil { // the rows take their noise from one stream, in turn
		from = 0
	}
	rows := p.batches.Indices(step)[from:to]
	p.Data.Prefetch(rows)
	for k, row := range rows {
		i := from + k
		if p.transform != nil {
			p.state(values, p.Data, row, noise)
		} else if held := p.Data.Rows; held != nil && data.RandomFlip == "" && data.RandomShift == nil { // in memory, where a copy would take as long as the rest
			values = held[row*p.Data.Dim:][:p.Data.Dim]
		} else {
			p.Data.ReadRow(values, row)
			p.Data.Augment(values, step, i)
		}
		for j, v := range values {
			x[i*p.Data.Dim+j] = float32(v)
		}
		pixels.Repair(p.pixelRange, x[i*p.Data.Dim:][:p.Data.Dim])
		if labels != nil {
			labels[i] = int32(p.Data.Labels[row])
		}
	}
	return p.Data.Verify(rows[:min(1, len(rows))]) // one stat a step; every checkpoint verifies all files
}

// batchStates returns a function for the batches of discrete data, as the values of their sites.
func (p *Parts) batchStates() func(step int) []uint8 {
	all, sites := sync.OnceValue(p.Data.States), p.Data.Space.Sites
	return func(step int) []uint8 {
		out := make([]uint8, 0, p.Config.Train.Batch*sites)
		for _, row := range p.batches.Indices(step) {
			out = append(out, all()[row*sites:][:sites]...)
		}
		return out
	}
}

// Open opens the backend and makes the learner, see [Parts.Learner]. Call its Start or Restore before the first step.
func (p *Parts) Open(ctx context.Context, opts backend.Options) (*backend.Backend, engine.Learner, error) {
	b, err := backend.Open(ctx, p.Config.Backend, opts)
	if err != nil {
		return nil, nil, err
	}
	l, err := p.Learner(b)
	if err != nil {
		return nil, nil, errors.Join(err, b.Close())
	}
	return b, l, nil
}

// ChainsOn returns the kind of backend that computes the chains of the training; "" without chains.
func (p *Parts) ChainsOn(b *backend.Backend) string {
	if !p.Config.Loss.Chains() {
		return ""
	}
	return p.chains.Spec.ChainsOn(b)
}

// LossOn returns the kind of backend that computes the loss of the training, see [engine.Spec.LossOn].
func (p *Parts) LossOn(b *backend.Backend) string { return p.chains.Spec.LossOn(b) }

// Learner makes the learner on an open backend: an [engine.Trainer] if the loss uses chains, else an [engine.DataTrainer].
func (p *Parts) Learner(b *backend.Backend) (engine.Learner, error) {
	if p.Config.Loss.Chains() {
		return engine.NewTrainer(b, p.training())
	}
	return engine.NewDataTrainer(b, p.data)
}
