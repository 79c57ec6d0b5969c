package kelvin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/gomlx/gomlx/pkg/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/evaluation"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// Samples are draws of a density, with what the chains found.
type Samples struct {
	Rows [][]float64 // [n][dim], in the units of the data

	// Mixes says that the chains agree with each other; use the rows only then. Verdict says it in words, with what to do if they do not.
	// Without chains, as for a flow, they are false and "".
	Mixes   bool
	Verdict string

	// LogZ is the logarithm of the integral of exp(−E), with its standard error: for a posterior the evidence. Both are NaN if they are not
	// reliable, and for the samples of a [Model], which has [Model.LogProb].
	LogZ, LogZError float64
}

func newSamples(x []float64, dim int, round *tempering.Round) *Samples {
	s := &Samples{Rows: slices.Collect(slices.Chunk(x, dim)), LogZ: math.NaN(), LogZError: math.NaN()}
	if round != nil {
		s.Mixes, s.Verdict = round.Mixes(), round.Verdict()
	}
	return s
}

// SampleOption is a setting of [Sample] and [Model.Sample].
type SampleOption func(*sampleSettings)

type sampleSettings struct {
	seed uint64 // 0 if not given
	sets []string
}

func sampleOptions(options []SampleOption) (s sampleSettings) {
	for _, option := range options {
		option(&s)
	}
	return s
}

// WithSeed makes the draws those of a seed, as the flag --seed does; 0 is no seed.
func WithSeed(seed uint64) SampleOption { return func(s *sampleSettings) { s.seed = seed } }

// WithSet replaces keys of the sections sampler and tempering: "sampler.box=[-5, 5]", "tempering.rungs=12".
func WithSet(sets ...string) SampleOption {
	return func(s *sampleSettings) { s.sets = append(s.sets, sets...) }
}

// Sample draws n states from the density exp(−E)/Z by parallel tempering, and measures log Z. It searches for the scale of the density and
// adapts the ladder, as `coordinator sample --model` does, whose rows it gives for the same seed. Without [WithSeed] the seed is 1.
func Sample(ctx context.Context, energy models.Energy, n int, options ...SampleOption) (_ *Samples, err error) {
	defer func() {
		if err != nil {
			err = fmt.Errorf("kelvin: %w", err)
		}
	}()
	if energy == nil || energy.Dim() < 1 {
		return nil, errors.New("no energy, want one of at least 1 coordinate, such as that of EnergyFunc")
	}
	asked, keys := sampleOptions(options), map[string][]string{}
	for _, set := range asked.sets {
		section, key, _ := strings.Cut(set, ".")
		if section != "sampler" && section != "tempering" {
			return nil, fmt.Errorf("WithSet: %q, want sampler.key=value or tempering.key=value", set)
		}
		keys[section] = append(keys[section], key)
	}
	o, err := sampling.Defaults(energy, n, keys["sampler"], keys["tempering"])
	if err != nil {
		return nil, err
	}
	o.Seed = cmp.Or(asked.seed, o.Seed)
	b, err := backend.Open(ctx, backend.DefaultConfig(), backend.Options{})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, b.Close()) }()
	got, err := evaluation.SampleEnergy(ctx, b, energy, o)
	if err = cmp.Or(err, ctx.Err()); err != nil {
		return nil, err
	}
	s := newSamples(backend.To64(got.X), energy.Dim(), got.Round)
	s.Verdict, s.Mixes = got.Verdict(), s.Mixes && got.Improper == ""
	if r := got.Round; r != nil && r.LogZ != nil && r.LogZDoubt() == "" {
		s.LogZ, s.LogZError = r.LogZ.Bridge, r.LogZ.BridgeErr
	}
	return s, nil
}

// EnergyFunc returns an energy without parameters. f builds E [batch] of states x [batch, dim] with the graph functions of GoMLX, which
// also give its gradient; the energy of a row must not depend on the others.
func EnergyFunc(dim int, f func(x *graph.Node) *graph.Node) models.Energy { return &function{dim, f} }

type function struct {
	dim int
	f   func(x *graph.Node) *graph.Node
}

func (e *function) Dim() int                                          { return e.dim }
func (e *function) Params() []models.Param                            { return nil }
func (e *function) Energy(x *graph.Node, _ []*graph.Node) *graph.Node { return e.f(x) }

// ReadEnergy reads an energy that was exported from PyTorch (.onnx) or JAX (.mlir), or fields and couplings of bits (.npz, .safetensors).
// [evaluation.ReadEnergy] has options, for example for spins.
func ReadEnergy(path string) (models.Energy, error) {
	file, err := evaluation.ReadEnergy(path, evaluation.EnergyFileOptions{})
	if err != nil {
		return nil, fmt.Errorf("kelvin: %w", err)
	}
	return file.Energy, nil
}
