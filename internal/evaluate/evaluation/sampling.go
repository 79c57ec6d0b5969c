package evaluation

import (
	"context"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// EnergyFileOptions has properties of an energy that its file may not contain.
//
// All fields and methods: go doc github.com/kelvin-ebm/kelvin/internal/sampling.EnergyFileOptions
type EnergyFileOptions = sampling.EnergyFileOptions

// EnergySamples are draws from an analytic energy.
//
// All fields and methods: go doc github.com/kelvin-ebm/kelvin/internal/sampling.EnergySamples
type EnergySamples = sampling.EnergySamples

// ErrNotDiagnosed is returned for a folder without a tempering.
var ErrNotDiagnosed = sampling.ErrNotDiagnosed

// ErrSerial is returned if a repeated computation gave different bits.
var ErrSerial = sampling.ErrSerial

// FileEnergy is an energy from a file, ready for sampling.
//
// All fields and methods: go doc github.com/kelvin-ebm/kelvin/internal/sampling.FileEnergy
type FileEnergy = sampling.FileEnergy

// ForLogZ ends the scans as soon as log Z is probably reliable, or certainly cannot become so within the allowed number.
//
// All fields and methods: go doc github.com/kelvin-ebm/kelvin/internal/sampling.ForLogZ
type ForLogZ = sampling.ForLogZ

// Grid is an array of numbers, row by row.
//
// All fields and methods: go doc github.com/kelvin-ebm/kelvin/internal/sampling.Grid
type Grid = sampling.Grid

// Hamiltonian is a pairwise energy as in its file: E(x) = −h·x − Σ_{i<j} xᵢJᵢⱼxⱼ over the sites i of a state. For spins x is −1 or 1,
// for bits 0 or 1, and for categories xᵢ is one-hot, so that h has a number for each value of a site and J one for each pair of them.
//
// All fields and methods: go doc github.com/kelvin-ebm/kelvin/internal/sampling.Hamiltonian
type Hamiltonian = sampling.Hamiltonian

// Observable is a mean over the distribution of the samples, with its standard error from the jackknife over the independent chains; NaN
// for one chain.
//
// All fields and methods: go doc github.com/kelvin-ebm/kelvin/internal/sampling.Observable
type Observable = sampling.Observable

// PointEnergies has the energies of given points.
//
// All fields and methods: go doc github.com/kelvin-ebm/kelvin/internal/sampling.PointEnergies
type PointEnergies = sampling.PointEnergies

// SampleOptions are the options of SampleEnergy.
//
// All fields and methods: go doc github.com/kelvin-ebm/kelvin/internal/sampling.SampleOptions
type SampleOptions = sampling.SampleOptions

// TemperOptions are the options of Temper: how long the ladder adapts, when the result is good enough, and what is returned.
//
// All fields and methods: go doc github.com/kelvin-ebm/kelvin/internal/sampling.TemperOptions
type TemperOptions = sampling.TemperOptions

// Tempering is the result of tempering a fixed distribution. It is the content of a run's tempering.json.
//
// All fields and methods: go doc github.com/kelvin-ebm/kelvin/internal/sampling.Tempering
type Tempering = sampling.Tempering

// TemperingFile has the last tempering of a run's distribution.
const TemperingFile = sampling.TemperingFile

// Until has rules for ending the measured scans. The first rule that is met ends them; zero means no rule.
//
// All fields and methods: go doc github.com/kelvin-ebm/kelvin/internal/sampling.Until
type Until = sampling.Until

// AnalyticEnergy makes an analytic energy by name; dim 0 means 2 if the parameters do not fix it.
func AnalyticEnergy(name string, dim int, params map[string]any) (models.Energy, error) {
	return sampling.AnalyticEnergy(name, dim, params)
}

// CheckNormalisable returns an error if exp(−E) has no integral, since there is then no distribution at β = 1 and no log Z.
func CheckNormalisable(e models.Energy, s samplers.Config) error {
	return sampling.CheckNormalisable(e, s)
}

// KnownFacts returns the known properties of the distribution that a sampler draws from. If an option changes the distribution from
// exp(−E)/Z, there are none, and because names the option.
func KnownFacts(e models.Energy, s samplers.Config) (facts models.Facts, because string) {
	return sampling.KnownFacts(e, s)
}

// ReadEnergy reads an energy from a file: .onnx of PyTorch, .mlir of JAX, or the fields and couplings of a pairwise Hamiltonian in .npz or
// .safetensors. The error names the file.
func ReadEnergy(path string, o EnergyFileOptions) (*FileEnergy, error) {
	return sampling.ReadEnergy(path, o)
}

// ReadTempering reads what Write wrote.
func ReadTempering(dir string) (*Tempering, error) {
	return sampling.ReadTempering(dir)
}

// SampleEnergy draws from exp(−E), tempered if opts has several rungs. If the sampler is an optimiser, it finds minima instead.
func SampleEnergy(ctx context.Context, b *backend.Backend, e models.Energy, opts SampleOptions) (*EnergySamples, error) {
	return sampling.SampleEnergy(ctx, b, e, opts)
}

// SamplerConfig reads a sampler section from overrides as experiments have them, "kind=hmc" or "step_size={kind: cosine,
// start: 0.1, end: 0.01}", with the defaults of the kind. The error lists every fault with its key.
func SamplerConfig(sets []string) (samplers.Config, error) {
	return sampling.SamplerConfig(sets)
}

// Temper adapts a ladder to a distribution with fixed weights and then measures it. If the context is cancelled while measuring, the round
// ends after the current scan, and Tempering.Ended is interrupted.
func Temper(ctx context.Context, b *backend.Backend, cfg engine.SamplerConfig, theta []float32, o TemperOptions) (*Tempering, error) {
	return sampling.Temper(ctx, b, cfg, theta, o)
}

// TemperEnergy adapts a ladder to exp(−E) and measures it. It only uses the sampler, the ladder, the reference and the seed of opts.
func TemperEnergy(ctx context.Context, b *backend.Backend, e models.Energy, opts SampleOptions, o TemperOptions) (*Tempering, error) {
	return sampling.TemperEnergy(ctx, b, e, opts, o)
}

// TemperingConfig reads a tempering section from overrides as experiments have them, "rungs=8" or "betas=[0, 0.1, 1]",
// with the defaults of an experiment. Keys that only apply to training or replicas are refused. The error lists every
// fault with its key.
func TemperingConfig(sets []string) (tempering.Config, error) {
	return sampling.TemperingConfig(sets)
}

// Uncertain formats a number with its standard error, to two digits of the error.
func Uncertain(v, stdErr float64) string {
	return sampling.Uncertain(v, stdErr)
}

// EnergiesOfFile evaluates an energy from a file at points x [n·dim], in float64 if the file allows it.
func EnergiesOfFile(ctx context.Context, b *backend.Backend, f *FileEnergy, x []float64, scores bool) (*PointEnergies, error) {
	return sampling.EnergiesOfFile(ctx, b, f, x, scores)
}
