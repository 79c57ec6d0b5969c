package sampling

import (
	"context"
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/mixing"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/ladder"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// NewChainRecorder returns a recorder for chains without swaps, so that they get a verdict like ladders. It keeps all scans.
func NewChainRecorder(seed uint64, chains, dim int, energies bool) *ladder.Recorder {
	return ladder.NewRecorder(ladder.Options{Rungs: 1, Ladders: chains, Dim: dim, Seed: seed, Energy: energies, Statistics: mixing.Thinning{Limit: math.MaxInt}})
}

// ChainRound summarises such chains as a round with a single rung.
func ChainRound(chains *ladder.Recorder, sampler samplers.Config, accept []float64) *tempering.Round {
	r := chains.Round(ladder.Summary{Explorer: sampler.Kind, ChainSteps: sampler.Steps, Betas: []float64{1}, Accept: slices.Clone(accept)})
	r.Unadjusted, r.Settles, r.Discrete = !sampler.Adjusted(), sampler.Settles(), sampler.Discrete()
	return r
}

// Chainwise reorders rows from [draws, chains, width] to [chains, draws, width].
func Chainwise[T any](rows []T, chains, width int) []T {
	out := make([]T, 0, len(rows))
	for c := range chains {
		for i := c * width; i < len(rows); i += chains * width {
			out = append(out, rows[i:i+width]...)
		}
	}
	return out
}

// Draws has states in the order of the draws, each with one state per chain.
type Draws struct {
	X      []float32 // [n, dim]
	Energy []float64 // [n]
}

// DrawLadder tempers a distribution, see [Temper], and returns n states. The tempering completes the last draw. With o.Scans 0, it makes as
// many scans as the states need.
func DrawLadder(ctx context.Context, b *backend.Backend, cfg engine.SamplerConfig, theta []float32, n int, o TemperOptions) (*Tempering, Draws, error) {
	times := (n + cfg.Spec.Chains - 1) / cfg.Spec.Chains
	o.Samples, o.Gap = times*cfg.Spec.Chains, max(1, o.Gap)
	if o.Scans == 0 {
		o.Scans = times * o.Gap
	}
	if o.thinned {
		o.Samples *= thinnedDraws
	}
	t, err := Temper(ctx, b, cfg, theta, o)
	if err != nil {
		return nil, Draws{}, err
	}
	t.X = rng.Thin(t.X, cfg.Spec.Chains*cfg.Spec.Network.Dim(), times)
	t.Energy = rng.Thin(t.Energy, cfg.Spec.Chains, times)
	all := Draws{t.X, t.Energy}
	t.X, t.Energy = t.X[:min(len(t.X), n*cfg.Spec.Network.Dim())], t.Energy[:min(len(t.Energy), n)]
	return t, all, nil
}

// chainMeans returns for each chain the mean of f over its states. Row i of x [n·dim] belongs to chain i mod chains.
func chainMeans[T float32 | float64](x []T, dim, chains int, f func(row []T) float64) []float64 {
	means, counts := make([]float64, chains), make([]float64, chains)
	for i := range len(x) / dim {
		means[i%chains] += f(x[i*dim : (i+1)*dim])
		counts[i%chains]++
	}
	for c, n := range counts {
		means[c] /= n
	}
	return means
}

// StateArrays returns n states as arrays for an npz file: x, energy unless it is nil, and chain unless chains is 0; row i then belongs to
// chain i mod chains.
func StateArrays(x any, n, dim int, energy []float64, chains int) []datasets.Array {
	out := []datasets.Array{{Name: "x", Shape: []int{n, dim}, Data: x}}
	if energy != nil {
		out = append(out, datasets.Array{Name: "energy", Shape: []int{n}, Data: energy})
	}
	if chains > 0 {
		of := make([]int32, n)
		for i := range of {
			of[i] = int32(i % chains)
		}
		out = append(out, datasets.Array{Name: "chain", Shape: []int{n}, Data: of})
	}
	return out
}

// SampleError is the error for an invalid sample, which is not finite or from a chain that never moved.
type SampleError struct {
	Row    int
	Value  float32
	Frozen int // number of frozen chains; row is then the first
	Steps  int // that they had
}

func (e *SampleError) Error() string {
	if e.Frozen > 0 {
		return fmt.Sprintf("%d chains never moved in %d steps, chain %d first: no samples; use a smaller sampler.step_size", e.Frozen, e.Steps, e.Row)
	}
	return fmt.Sprintf("sample %d is at %v: no samples; use a smaller sampler.step_size, or another sampler.kind", e.Row, e.Value)
}

// FirstNonFinite returns a *SampleError for the first row that is not finite; nil if there is none.
func FirstNonFinite(samples []float32, dim int) error {
	for i, v := range samples {
		if f := float64(v); math.IsNaN(f) || math.IsInf(f, 0) {
			return &SampleError{Row: i / dim, Value: v}
		}
	}
	return nil
}

// Explorer returns the name of a sampler, with a remark if it is biased.
func Explorer(s samplers.Config) string {
	switch {
	case s.IsFlow():
		return fmt.Sprintf("flow (%s, %s)", s.Mode, s.Integrator)
	case s.Deterministic():
		return s.Kind + " (an optimiser)"
	case !s.Adjusted():
		return s.Kind + " (biased)"
	}
	return s.Kind
}

// MeanAndError returns the mean of independent numbers and its standard error, NaN for a single number.
func MeanAndError(v []float64) (mean, stdErr float64) {
	for _, x := range v {
		mean += x / float64(len(v))
	}
	spread := 0.0
	for _, x := range v {
		spread += (x - mean) * (x - mean)
	}
	n := float64(len(v))
	return mean, math.Sqrt(spread / (n - 1) / n)
}
