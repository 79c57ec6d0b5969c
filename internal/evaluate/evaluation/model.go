package evaluation

import (
	"context"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/plan"
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/sampling/ask"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// Ask returns the learner's model for imputation, conditioning and products; name is what messages call it. The error says why it has
// no density. It serves the root package and the commands, which are the way to ask.
func (p *Parts) Ask(name string, l engine.Learner) (*ask.Model, error) {
	return p.model().Ask(name, l)
}

// Build loads the data and makes the model, the reference and the ladder. network and loss replace those of the sections; nil uses the
// sections. It writes nothing.
func Build(cfg *experiment.Config, network models.Network, loss losses.Loss) (*Parts, error) {
	return asParts(model.Build(cfg, network, loss))
}

// Own has components that the caller provides, see runs.Options.
//
// All fields and methods: go doc github.com/kelvin-ebm/kelvin/internal/model.Own
type Own = model.Own

// BuildWith is [Build] with the constants of another model; nil computes them from the data.
func BuildWith(cfg *experiment.Config, o Own, given *Constants) (*Parts, error) {
	return asParts(model.BuildWith(cfg, o, given))
}

// BuildFrom makes the parts of a trained model from what its checkpoint says about the data, without fitting anything again. With rows, it reads
// the data too; [Parts.Missing] and [Parts.Changed] report problems with them.
func BuildFrom(cfg *experiment.Config, o Own, facts *Facts, rows bool) (*Parts, error) {
	return asParts(model.BuildFrom(cfg, o, facts, rows))
}

// Constants has the numbers of a model that are not parameters of its network f. With z = (x − Data.Shift)·Data.Scale the
// energy of a point x, in the units of the data, is
//
//	E(x) = (f(z) − log q(z)) / Temperature
//
// and exp(−E) its density up to a constant. A field has no energy and only uses Data. For a table with model.transform: auto, z is a
// monotone map of each column instead, and E has the term −log |det ∂z/∂x| too: use [Parts.EnergiesAt].
//
// All fields and methods: go doc github.com/kelvin-ebm/kelvin/internal/model.Constants
type Constants = model.Constants

// Constants returns the constants of the model.
func (p *Parts) Constants() Constants {
	return p.model().Constants()
}

// TakeConstants separates the tensors of a file into those of the network and the constants, which may also be in its metadata. The
// constants are nil if the file has none, like files of other programs and of the first versions of Kelvin.
func TakeConstants(tensors []checkpoint.Tensor, metadata map[string]string) (rest []checkpoint.Tensor, c *Constants, err error) {
	return model.TakeConstants(tensors, metadata)
}

// With returns the parts of a trained model with other settings for sampling and evaluating it, see [experiment.Config.ForSampling]. Lengths
// that are set here are used as they are, whatever the experiment's evaluate.budget.
func (p *Parts) With(sets []string) (*Parts, error) {
	return asParts(p.model().With(sets))
}

// Plan estimates the resources for training the experiment on a number of replicas; 0 means one for each shard. measured, if not nil, is a
// round of a ladder with as many rungs, whose swap acceptance is used. It opens no device; it plans for GPUs if the experiment names them, or would find one here.
func (p *Parts) Plan(ctx context.Context, replicas int, measured *tempering.Round) (_ *plan.Plan, err error) {
	job, err := evaluate.New(p.model()).PlannedJob(ctx)
	if err != nil {
		return nil, err
	}
	return p.model().Plan(ctx, replicas, measured, job)
}

// CheckMemory returns an error if the parameters and their gradient alone, in float32, need more than total bytes, or the rows of one
// shard do; 0 if not known. Without this check, the program would be killed without an explanation.
func (p *Parts) CheckMemory(total int64) error {
	return p.model().CheckMemory(total)
}

// PredictTime makes a few steps of one group of the training on this machine, and predicts from them the time of a step on the replicas of
// the plan. It needs the memory of that group, and writes nothing.
func (p *Parts) PredictTime(ctx context.Context, opts backend.Options, of *plan.Plan) (_ *plan.Time, err error) {
	return p.model().PredictTime(ctx, opts, of)
}

// ReadConstants reads the constants of a model from a file with its weights; nil if the file has none.
func ReadConstants(path string) (*Constants, error) {
	return model.ReadConstants(path)
}

// Begin starts a learner with the weights of a file, or with random ones if params is "". notes mention renamed weights.
func (p *Parts) Begin(l engine.Learner, params string) (notes []string, err error) {
	return p.model().Begin(l, params)
}

// WithParams replaces the weights in a checkpoint by those of a file. If the file's model had another base or scaling of the data, it returns
// parts with these.
func (p *Parts) WithParams(cut *checkpoint.Cut, path string, own Own) (_ *Parts, notes []string, err error) {
	m, notes, err := p.model().WithParams(cut, path, own)
	return (*Parts)(m), notes, err
}

// PutWeights replaces the weights in a checkpoint by those of a file. notes mention renamed weights.
func PutWeights(path string, cut *checkpoint.Cut, n models.Network) (notes []string, err error) {
	return model.PutWeights(path, cut, n)
}

// Samples are states of a model.
//
// All fields and methods: go doc github.com/kelvin-ebm/kelvin/internal/model.Samples
type Samples = model.Samples

// DrawOptions has the number of samples to draw, and settings that differ from the experiment.
//
// All fields and methods: go doc github.com/kelvin-ebm/kelvin/internal/model.DrawOptions
type DrawOptions = model.DrawOptions

// Samples draws states of the learner's model.
func (p *Parts) Samples(ctx context.Context, b *backend.Backend, l engine.Learner, o DrawOptions) (*Samples, error) {
	m, err := p.chooseModel(ctx, b, l)
	if err != nil {
		return nil, err
	}
	return m.SampleLearner(ctx, b, l, o)
}

// ChainScans returns the scans that new chains make before the first sample, for the model after a number of training steps. This is
// evaluate.scans, except that its default is limited to the mean age of the negatives for a short-run model. separate reports whether
// every sample of such a model is the end of its own chain.
func (p *Parts) ChainScans(steps int) (scans int, separate bool) {
	return p.model().ChainScans(steps)
}

// PastModel has the weights of a training at an earlier step, in the flat order of the network's parameters.
//
// All fields and methods: go doc github.com/kelvin-ebm/kelvin/internal/model.PastModel
type PastModel = model.PastModel

// AlongScans is the default number of measured scans along past models. If log Z needs more, there are up to AlongPatience times as many.
const (
	AlongScans    = model.AlongScans
	AlongPatience = model.AlongPatience
)

// Along samples the learner's model along earlier models of its training, oldest first, instead of temperatures: if a narrow mode has most
// of the mass, temperatures miss it and past models lead to it. It first selects the rungs. The last round has log Z along temperatures
// too, which is measured before; if this is interrupted, its result is returned.
func (p *Parts) Along(ctx context.Context, b *backend.Backend, l engine.Learner, past []PastModel, seed uint64, o TemperOptions) (*Tempering, error) {
	return p.model().Along(ctx, b, l, past, seed, o)
}

// Travelled returns the parts with past models, along which their evaluations draw samples, see Along.
func (p *Parts) Travelled(past []PastModel) *Parts {
	return (*Parts)(p.model().WithPastModels(past))
}

// SamplesAlong draws states of the learner's model along earlier ones.
func (p *Parts) SamplesAlong(ctx context.Context, b *backend.Backend, l engine.Learner, past []PastModel, o DrawOptions) (*Samples, error) {
	return p.model().SampleAlong(ctx, b, l, past, o)
}

// BothPaths compares log Z of a round along past models with that along temperatures; "" for other rounds.
func BothPaths(r *tempering.Round) string {
	return model.BothPaths(r)
}

// Facts has everything that a model takes from its training data. Each checkpoint has them, so that a run works without its data, which may have
// changed or may be missing.
//
// All fields and methods: go doc github.com/kelvin-ebm/kelvin/internal/model.Facts
type Facts = model.Facts

// Facts returns the facts of the model.
func (p *Parts) Facts() (*Facts, error) {
	return p.model().Facts()
}

// ReadFacts reads the facts of a checkpoint; nil for one of an earlier version, which has none.
func ReadFacts(cut *checkpoint.Cut) (*Facts, error) {
	return model.ReadFacts(cut)
}

// DecodeFacts reads the file of a checkpoint that has its facts; nil for none.
func DecodeFacts(tensors []checkpoint.Tensor) (*Facts, error) {
	return model.DecodeFacts(tensors)
}

// SharedFacts returns the facts of the model for [BuildShared], as the safetensors file that checkpoints have. It is nil unless the data come from
// files: toy data are small, and rows of a program cannot be read elsewhere.
func (p *Parts) SharedFacts() ([]byte, error) {
	return p.model().SharedFacts()
}

// BuildShared is [Build] with the facts that another process has fitted, so that nothing is fitted again. It reads and hashes the rows
// first, and then calls await, which may wait for the result of [Parts.SharedFacts]. If that is nil, or was fitted to other rows, the model
// is fitted here; [Parts.RowsSeen] then tells the difference.
func BuildShared(cfg *experiment.Config, await func() []byte) (*Parts, error) {
	return asParts(model.BuildShared(cfg, await))
}

// CheckSerial makes the first adaptation rounds of a training twice and compares everything that the next step depends on.
// In the middle, the second training is saved, closed and restored, so that equal digests also show that resuming changes
// nothing. It writes nothing.
func (p *Parts) CheckSerial(ctx context.Context, o backend.Options, params string, rounds int) (err error) {
	return p.model().CheckSerial(ctx, o, params, rounds)
}

// RowsSeen identifies the training and test rows by a text with a checksum; "" for toy data, which the experiment determines. It is used to
// detect data files that change while a training runs.
func (p *Parts) RowsSeen() string {
	return p.model().RowsSeen()
}

// ReadRows returns the training and the test rows of an experiment's data section as a training reads them, but without their scaling.
func ReadRows(cfg *experiment.Config) (data, test *datasets.Dataset, err error) {
	return model.ReadRows(cfg)
}

// TrainedOn returns the result of RowsSeen for the rows that trained the model; "" if the run did not store it.
func (p *Parts) TrainedOn() string {
	return p.model().TrainedOn()
}

// RowsNote tells the user that the training rows of the model are missing, have changed, or could only be checked in part; "" otherwise.
func (p *Parts) RowsNote() string {
	return p.model().RowsNote()
}

// TrainingRows is the number of rows for training, or of those that trained the model if they are missing.
func (p *Parts) TrainingRows() int {
	return p.model().TrainingRows()
}

// TableFile, in a run's folder, has the samples of the default model of tables, and of any model for a table of words, in the same form.
const TableFile = model.TableFile

// WriteTable writes samples as CSV, or as Parquet if the name ends in .parquet: one row each, with the columns, units and words of the data. The columns of arrays are called x1, x2, …;
// a table of real numbers without a header gets none. If the samples have labels, these are the last column.
func (p *Parts) WriteTable(path string, s *Samples) error {
	return p.model().WriteTable(path, s)
}

// ExperimentFile, in a run's folder, is the resolved experiment.
const ExperimentFile = model.ExperimentFile

// Parts has the components of an experiment, before any device is opened: Config with all defaults, the rows Data and Test, the Network,
// its Base or Mixture, the Reference of the ladder, and the number of Steps. Missing and Changed report problems with the rows of a trained model.
type Parts model.Model

// model returns the same value with its internal type.
func (p *Parts) model() *model.Model { return (*model.Model)(p) }

// chooseModel returns the model of a learner's weights. That of a run knows the β of its blend; for any other learner it is chosen now.
func (p *Parts) chooseModel(ctx context.Context, b *backend.Backend, l engine.Learner) (*model.Model, error) {
	m, _, _, err := evaluate.UseBlend(ctx, b, p.model(), l, nil)
	return m, err
}

// asParts converts the result of a function that builds a model.
func asParts(m *model.Model, err error) (*Parts, error) { return (*Parts)(m), err }

// ModelName is the name of the model in messages.
func (p *Parts) ModelName() string {
	return p.model().ModelName()
}

// TrimMemory returns free memory to the system if the data or the model are so large that memory may be scarce.
func (p *Parts) TrimMemory() {
	p.model().TrimMemory()
}

// Open opens the backend and makes the learner, see [Parts.Learner]. Call its Start or Restore before the first step.
func (p *Parts) Open(ctx context.Context, opts backend.Options) (*backend.Backend, engine.Learner, error) {
	return p.model().Open(ctx, opts)
}

// ChainsOn returns the kind of backend that computes the chains of the training; "" without chains.
func (p *Parts) ChainsOn(b *backend.Backend) string {
	return p.model().ChainsOn(b)
}

// LossOn returns the kind of backend that computes the loss of the training, see [engine.Spec.LossOn].
func (p *Parts) LossOn(b *backend.Backend) string {
	return p.model().LossOn(b)
}

// Learner makes the learner on an open backend: an [engine.Trainer] if the loss uses chains, else an [engine.DataTrainer].
func (p *Parts) Learner(b *backend.Backend) (engine.Learner, error) {
	return p.model().Learner(b)
}

// Member makes the trainer of a group for the shards in local, see [replica.Experiment]; members share compiled programs.
func (p *Parts) Member(b *backend.Backend, group int, local []uint32, mesh engine.Mesh, programs *engine.Programs) (engine.Member, error) {
	return p.model().Member(b, group, local, mesh, programs)
}

// LayoutOf divides an experiment into shards. For a loss without chains, these are parts of the rows in a step.
func LayoutOf(cfg *experiment.Config) engine.Layout {
	return model.LayoutOf(cfg)
}

func (p *Parts) Layout() engine.Layout {
	return p.model().Layout()
}

// ModelFile is a trained model for writing to a file.
//
// All fields and methods: go doc github.com/kelvin-ebm/kelvin/internal/model.ModelFile
type ModelFile = model.ModelFile

// NewModelFile returns the model of an experiment with the parameters of a checkpoint.
func NewModelFile(cfg *experiment.Config, cut *checkpoint.Cut) (*ModelFile, error) {
	return model.NewModelFile(cfg, cut)
}

func (p *Parts) ModelFile(params []checkpoint.Tensor) (*ModelFile, error) {
	return p.model().ModelFile(params)
}

// CutParams returns the parameters of the model in a checkpoint, of the first group if there are several. If the optimizer averages parameters
// over the steps, it returns the averages.
func CutParams(cut *checkpoint.Cut) ([]checkpoint.Tensor, error) {
	return model.CutParams(cut)
}

// UsualDraw returns the default burn-in and gap for n samples. On noise levels, the samples of a ladder are about as many scans apart
// as it has rungs, which is of the order of the time between two restarts. Few samples are spread over enough scans for a verdict.
func (p *Parts) UsualDraw(n int) DrawOptions {
	return p.model().DefaultDraw(n)
}

// InUnits returns samples in the units of the data, [n·dim], as [Parts.EnergiesAt] takes them.
func (p *Parts) InUnits(s *Samples) []float64 {
	return p.model().InUnits(s)
}

// Temper adapts a ladder to the learner's model and measures it, see [Temper]. Seed 0 derives one from the experiment's that differs from
// the training.
func (p *Parts) Temper(ctx context.Context, b *backend.Backend, l engine.Learner, seed uint64, o TemperOptions) (*Tempering, error) {
	m, err := p.chooseModel(ctx, b, l)
	if err != nil {
		return nil, err
	}
	return m.Temper(ctx, b, l, seed, o)
}

// WriteSamples writes samples to a file, see [Samples]: by the ending of its name as csv or parquet, as fasta for aligned sequences, or else as npz.
func (p *Parts) WriteSamples(path string, s *Samples, l engine.Learner) error {
	return p.model().WriteSamples(path, s, l)
}

// SequencesFile, in a run's folder, has the samples of a model of aligned sequences as letters.
const SequencesFile = model.SequencesFile

// WriteSequences writes samples of a model of aligned sequences as a FASTA file.
func (p *Parts) WriteSequences(path string, s *Samples) error {
	return p.model().WriteSequences(path, s)
}

// Sampled returns parts with samples of the model, [n, dim] in its scaling, instead of missing training rows, so that figures have points
// and a range. If the rows are available it returns p.
func (p *Parts) Sampled(x []float32) *Parts {
	return (*Parts)(p.model().WithSampledRows(x))
}

// EnergiesOf evaluates an energy without weights at points x [n·dim].
func EnergiesOf(ctx context.Context, b *backend.Backend, e models.Energy, x []float64, scores bool) (*PointEnergies, error) {
	return model.EnergiesOf(ctx, b, e, x, scores)
}

// EnergiesAt evaluates the energy of the learner's model at points x [n·dim] in the units of the data. The error is
// [engine.ErrNoEnergy] for a model that is a vector field.
func (p *Parts) EnergiesAt(ctx context.Context, b *backend.Backend, l engine.Learner, x []float64, scores bool) (*PointEnergies, error) {
	m, err := p.chooseModel(ctx, b, l)
	if err != nil {
		return nil, err
	}
	return m.EnergiesAt(ctx, b, l, x, scores)
}

// EnergiesAgain is [Parts.EnergiesAt] for repeated calls: compiled keeps the programs, and must only be used with this learner.
func (p *Parts) EnergiesAgain(ctx context.Context, b *backend.Backend, compiled *engine.Programs, l engine.Learner, x []float64, scores bool) (*PointEnergies, error) {
	m, err := p.chooseModel(ctx, b, l)
	if err != nil {
		return nil, err
	}
	return m.EnergiesAgain(ctx, b, compiled, l, x, scores)
}

// WithKeptStep returns the parts for the weights that early stopping kept at a step, which figures then name in their titles. With nil
// they name the learner's step.
func (p *Parts) WithKeptStep(step *int) *Parts {
	return (*Parts)(p.model().WithKeptStep(step))
}
