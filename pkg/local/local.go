// Package local trains, samples and evaluates an experiment in one process, and keeps the run's folder.
//
//	config, err := experiment.Load("examples/two-moons.yaml", nil)
//	if err != nil {
//		return err
//	}
//	summary, err := local.Train(ctx, config, local.Options{Out: "runs/two-moons", Progress: os.Stderr})
//	if err != nil {
//		return err
//	}
//	fmt.Println(*summary.Evaluation.NLL)
//
// If the context is cancelled, the training ends at the next step and saves a cut. Options.Resume continues from it, bit for bit.
//
// The package only collects the names that programs use. Their code is in the packages runs (folders of runs), evaluation (models and their
// figures), training (the steps) and cuts.
package local

import (
	"context"
	"io"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/cluster/runjob"
	"github.com/kelvin-ebm/kelvin/internal/support/duration"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/pkg/cuts"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/evaluation"
	"github.com/kelvin-ebm/kelvin/pkg/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
	"github.com/kelvin-ebm/kelvin/pkg/replica"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
	"github.com/kelvin-ebm/kelvin/pkg/runs"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
	"github.com/kelvin-ebm/kelvin/pkg/training"
)

type (
	Gallery     = runs.Gallery
	ModelFile   = evaluation.ModelFile
	Outline     = training.Outline
	Buffer      = cuts.Buffer
	BufferRung  = cuts.BufferRung
	BufferStats = cuts.BufferStats

	DrawOptions       = evaluation.DrawOptions
	EnergyFileOptions = evaluation.EnergyFileOptions
	EnergySamples     = evaluation.EnergySamples
	Evaluation        = evaluation.Evaluation
	FileEnergy        = evaluation.FileEnergy
	Landscape         = evaluation.Landscape
	Observable        = evaluation.Observable
	Parts             = evaluation.Parts
	PointEnergies     = evaluation.PointEnergies
	SampleOptions     = evaluation.SampleOptions
	Samples           = evaluation.Samples
	Scores            = evaluation.Scores
	Shares            = evaluation.Shares
	TemperOptions     = evaluation.TemperOptions
	Tempering         = evaluation.Tempering
	Trouble           = evaluation.Trouble
	Until             = evaluation.Until
	Watch             = evaluation.Watch

	Comparison  = runs.Comparison
	Export      = runs.Export
	KeyFigure   = runs.KeyFigure
	Ladder      = runs.Ladder
	OpenOptions = runs.OpenOptions
	Options     = runs.Options
	Outcome     = runs.Outcome
	Run         = runs.Run
	Stop        = runs.Stop
	Summary     = runs.Summary

	Recorder = training.Recorder
)

const (
	InsecureVariable = api.InsecureVariable
	TokenVariable    = api.TokenVariable

	TemperingFile = evaluation.TemperingFile

	SpawnGoroutine = runs.SpawnGoroutine
	SpawnNone      = runs.SpawnNone
	SpawnProcess   = runs.SpawnProcess
)

var (
	ErrNotDiagnosed  = evaluation.ErrNotDiagnosed
	ErrSerial        = evaluation.ErrSerial
	TemperingFigures = evaluation.TemperingFigures

	ErrInterrupted = runs.ErrInterrupted
	ErrNoRecords   = runs.ErrNoRecords
	ErrNoRun       = runs.ErrNoRun
	ErrRunExists   = runs.ErrRunExists
)

// Adopt prepares the data directory of a coordinator that takes over a run; see [runs.Adopt].
func Adopt(ctx context.Context, dataDir string) error { return runs.Adopt(ctx, dataDir) }

// AnalyticEnergy makes an analytic energy by name.
func AnalyticEnergy(name string, dim int, params map[string]any) (models.Energy, error) {
	return evaluation.AnalyticEnergy(name, dim, params)
}

// Build loads the data and makes the model, the reference and the ladder.
func Build(cfg *experiment.Config, network models.Network, loss losses.Loss) (*Parts, error) {
	return evaluation.Build(cfg, network, loss)
}

// CheckCut verifies the conservation laws on all groups of a cut and summarises what is conserved.
func CheckCut(cut *checkpoint.Cut) (ledger.Conservation, error) {
	return runs.CheckCut(cut)
}

// CheckNormalisable refuses to temper an energy whose exp(−E) has no integral.
func CheckNormalisable(e models.Energy, s samplers.Config) error {
	return evaluation.CheckNormalisable(e, s)
}

// Compare shows runs next to each other.
func Compare(outcomes []*Outcome) (*Comparison, error) {
	return runs.Compare(outcomes)
}

// CompareCurves draws the curves of several runs in the same figures, named like the runs.
func CompareCurves(dirs []string) (*plots.Figure, error) {
	return runs.CompareCurves(dirs)
}

// CurvesFigure draws loss, energies and acceptance over the steps of a run's metrics.
func CurvesFigure(dir, name string) (*plots.Figure, error) {
	return evaluation.CurvesFigure(dir, name)
}

// CutParams are the parameters of the model in a cut, of the first group if there are several, averaged over the steps if the optimizer
// keeps an average.
func CutParams(cut *checkpoint.Cut) ([]checkpoint.Tensor, error) {
	return evaluation.CutParams(cut)
}

// DataFigure draws the first images of a dataset, in colour if they have three channels.
func DataFigure(d *datasets.Dataset) (*plots.Figure, error) {
	return evaluation.DataFigure(d)
}

// AlongScans is the default number of measured scans along past models. If log Z needs more, there are up to AlongPatience times as many.
const AlongScans, AlongPatience = evaluation.AlongScans, evaluation.AlongPatience

// BothPaths compares log Z of a round along past models with that along temperatures; "" for other rounds.
func BothPaths(r *tempering.Round) string { return evaluation.BothPaths(r) }

// EnergiesOf evaluates an energy without weights at points x [n·dim].
func EnergiesOf(ctx context.Context, b *backend.Backend, e models.Energy, x []float64, scores bool) (*PointEnergies, error) {
	return evaluation.EnergiesOf(ctx, b, e, x, scores)
}

// EnergiesOfFile evaluates an energy from a file at points x [n·dim].
func EnergiesOfFile(ctx context.Context, b *backend.Backend, f *FileEnergy, x []float64, scores bool) (*PointEnergies, error) {
	return evaluation.EnergiesOfFile(ctx, b, f, x, scores)
}

// ReadEnergy reads an energy from a file, as it is.
func ReadEnergy(path string, o EnergyFileOptions) (*FileEnergy, error) {
	return evaluation.ReadEnergy(path, o)
}

// EstimateTime makes the first steps of a training, for a second or so, and throws them away.
func EstimateTime(ctx context.Context, cfg *experiment.Config, opts Options) (time.Duration, time.Duration, error) {
	return runs.EstimateTime(ctx, cfg, opts)
}

// Figures draws all that exists for a run into its folder and writes report.html.
func Figures(dir string, info runlog.RunInfo, p *Parts, t engine.Learner, ev *Evaluation) error {
	return evaluation.Figures(dir, info, p, t, ev)
}

// FormingGIF draws the landscapes kept during the run as an animation.
func FormingGIF(dir, name string) ([]byte, error) {
	return evaluation.FormingGIF(dir, name)
}

// KeyFigureNamed returns the figure with a key.
func KeyFigureNamed(key string) (KeyFigure, bool) {
	return runs.KeyFigureNamed(key)
}

// KeyFigures lists the figures by which trained models are compared, in the order in which they are shown.
func KeyFigures() []KeyFigure {
	return runs.KeyFigures()
}

// KnownFacts returns what is known about the distribution from which a sampler draws.
func KnownFacts(e models.Energy, s samplers.Config) (facts models.Facts, because string) {
	return evaluation.KnownFacts(e, s)
}

// LoadExperiment reads the resolved experiment of a run.
func LoadExperiment(dir string) (*experiment.Config, error) {
	return runs.LoadExperiment(dir)
}

// NewGallery shows the runs of folders.
func NewGallery(dirs ...string) *Gallery {
	return runs.NewGallery(dirs...)
}

// NewModelFile returns the model of an experiment with the parameters of a cut.
func NewModelFile(cfg *experiment.Config, cut *checkpoint.Cut) (*ModelFile, error) {
	return evaluation.NewModelFile(cfg, cut)
}

// OpenRun reads a run's experiment and data and puts its last whole cut on a device.
func OpenRun(ctx context.Context, dir string, opts OpenOptions) (*Run, error) {
	return runs.OpenRun(ctx, dir, opts)
}

// PageID identifies the run of a folder on the live page.
func PageID(dir string) string {
	return runs.PageID(dir)
}

// ParetoRemark explains what the Pareto shape of an estimate's weights says about the estimate.
func ParetoRemark(k float64) string {
	return evaluation.ParetoRemark(k)
}

// ReadOutcome reads the results of a run so far.
func ReadOutcome(dir string) (*Outcome, error) {
	return runs.ReadOutcome(dir)
}

// ReadOutline reads an experiment, whose relative paths start at dir on the replicas, and checks it.
func ReadOutline(yaml []byte, dir string) (*Outline, error) {
	return training.ReadOutline(yaml, dir)
}

// ReadTempering reads what Write wrote.
func ReadTempering(dir string) (*Tempering, error) {
	return evaluation.ReadTempering(dir)
}

// Reladder moves an experiment and its cut to another ladder.
func Reladder(cfg *experiment.Config, cut *checkpoint.Cut, to Ladder) (*experiment.Config, *checkpoint.Cut, error) {
	return runs.Reladder(cfg, cut, to)
}

// ReplaceCut puts a cut into the folder of a run and removes the one of its step and all later ones, so that training continues from it.
func ReplaceCut(dir string, cut *checkpoint.Cut) error {
	return runs.ReplaceCut(dir, cut)
}

// Replicated builds an experiment for a replica, from its resolved YAML.
func Replicated(yaml []byte, dir string) (replica.Experiment, error) {
	return training.Replicated(yaml, dir)
}

// ReplicatedOffer is Replicated for an experiment that brings the files of its model.
func ReplicatedOffer(offer replica.Offer) (replica.Experiment, error) {
	return runjob.Replicated(offer)
}

// RunCuts is the store of a run's cuts.
func RunCuts(dir string) (checkpoint.Store, error) {
	return runs.RunCuts(dir)
}

// SampleEnergy draws from exp(−E), tempered if opts has several rungs.
func SampleEnergy(ctx context.Context, b *backend.Backend, e models.Energy, opts SampleOptions) (*EnergySamples, error) {
	return evaluation.SampleEnergy(ctx, b, e, opts)
}

// SamplerConfig reads a sampler section from overrides as experiments have them, such as "kind=hmc", with the defaults of the kind.
func SamplerConfig(sets []string) (samplers.Config, error) {
	return evaluation.SamplerConfig(sets)
}

// SaveFigure writes a figure as png, svg or pdf, whatever the file's ending.
func SaveFigure(fig *plots.Figure, path, format string) error {
	return runs.SaveFigure(fig, path, format)
}

// ScoreRows computes the energies of the rows of a file that have all their numbers.
func ScoreRows(d *datasets.Dataset, energies func(x []float64) (*PointEnergies, error)) (*Scores, error) {
	return evaluation.ScoreRows(d, energies)
}

// SetLadder moves the run in a folder, its experiment and its last cut, to another ladder.
func SetLadder(dir string, to Ladder) (*experiment.Config, *checkpoint.Cut, error) {
	return runs.SetLadder(dir, to)
}

// Spawns lists the values of Options.Spawn.
func Spawns() []string {
	return runs.Spawns()
}

// Temper adapts a ladder to a distribution with fixed weights and then measures it.
func Temper(ctx context.Context, b *backend.Backend, cfg engine.SamplerConfig, theta []float32, o TemperOptions) (*Tempering, error) {
	return evaluation.Temper(ctx, b, cfg, theta, o)
}

// TemperEnergy adapts a ladder to exp(−E) and measures it.
func TemperEnergy(ctx context.Context, b *backend.Backend, e models.Energy, opts SampleOptions, o TemperOptions) (*Tempering, error) {
	return evaluation.TemperEnergy(ctx, b, e, opts, o)
}

// TemperingConfig reads a tempering section from overrides as experiments have them, "rungs=8" or "betas=[0, 0.1, 1]", with the defaults of an experiment.
func TemperingConfig(sets []string) (tempering.Config, error) {
	return evaluation.TemperingConfig(sets)
}

// TemperingFigure draws what the tempering in a folder showed.
func TemperingFigure(dir, kind string) (*plots.Figure, error) {
	return evaluation.TemperingFigure(dir, kind)
}

// TemperingKinds are the figures that the tempering in a folder has data for.
func TemperingKinds(dir string) ([]string, error) {
	return evaluation.TemperingKinds(dir)
}

// Train trains an experiment from its start or from its last cut, and leaves everything in the run's folder.
func Train(ctx context.Context, cfg *experiment.Config, opts Options) (*Summary, error) {
	return runs.Train(ctx, cfg, opts)
}

// Uncertain writes a number with its standard error, rounded to two digits of the error.
func Uncertain(v, stdErr float64) string {
	return evaluation.Uncertain(v, stdErr)
}

// WriteArrays writes an npz file whole or not at all.
func WriteArrays(path string, arrays []datasets.Array) error {
	return runs.WriteArrays(path, arrays)
}

// WriteFile writes a file whole or not at all.
func WriteFile(path string, data []byte) error {
	return runs.WriteFile(path, data)
}

// WriteParams writes parameters of a model, named as in the model section, as safetensors.
func WriteParams(path string, params []checkpoint.Tensor, model string) error {
	return runs.WriteParams(path, params, model)
}

// WriteSecret writes what fill writes to a file that only its owner can read, whole or not at all.
func WriteSecret(path string, fill func(io.Writer) error) error {
	return runs.WriteSecret(path, fill)
}

// NewRecorder returns a recorder that begins now, whatever the step; see [training.NewRecorder].
func NewRecorder(cfg *experiment.Config, _ int) *Recorder { return training.NewRecorder(cfg) }

// NewWatch returns a watch that continues after the earlier records of a training, see [evaluation.NewWatch].
func NewWatch(before []runlog.Record) *Watch { return evaluation.NewWatch(before) }

// Roughly writes a length of time as people say it: "about 3 h".
func Roughly(d time.Duration) string { return training.Roughly(d) }

// ReadBuffer reads the buffer of a cut, see [cuts.ReadBuffer].
func ReadBuffer(cut *checkpoint.Cut) (*Buffer, error) { return cuts.ReadBuffer(cut) }

// BufferOf is the buffer that the records of a cut's groups describe.
func BufferOf(groups []*cuts.ChainRecord) *Buffer { return cuts.BufferOf(groups) }

// Fill is the share of a cut's columns that scans have used, see [cuts.Fill].
func Fill(cut *checkpoint.Cut) float64 { return cuts.Fill(cut) }

// SameTraining says why a training cannot continue from the cut of another one, see [cuts.SameTraining].
func SameTraining(cut, other *checkpoint.Cut) error { return cuts.SameTraining(cut, other) }

// ReadToken reads the token of an experiment, see [api.ExperimentToken].
func ReadToken(path string) (string, error) { return api.ExperimentToken(path) }

// Version returns the program's version, see [replica.Version].
func Version() string { return replica.Version() }

// Duration is a flag for a length of time, see [experiment.Duration].
func Duration(into *time.Duration, value time.Duration) *duration.Flag {
	return experiment.Duration(into, value)
}
