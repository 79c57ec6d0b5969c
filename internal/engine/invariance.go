package engine

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/spectral"
	"github.com/kelvin-ebm/kelvin/internal/engine/ladder"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// InvarianceConfig configures [Invariance].
type InvarianceConfig struct {
	Sampler   samplers.Config  // of an energy, without a box
	Tempering tempering.Config // 0 rungs mean 5; chains are not used
	Ladders   int              // independent ladders, which is the size of every sample; 0 means 20,000
	Seed      uint64
	// Contexts tests a conditional energy instead: each ladder has a context, which is the mean of its target. Not on the path noise.
	Contexts bool
}

// InvarianceReport is the result of the test. It passes if no rung has a P below Level.
type InvarianceReport struct {
	Rungs   []InvarianceRung `json:"rungs"`
	Level   float64          `json:"level"`
	Passed  bool             `json:"passed"`
	Seconds float64          `json:"seconds"`
}

// InvarianceRung is the worst result on a rung: the Kolmogorov–Smirnov distance between its states and its distribution, and the
// probability of a distance at least as large if the sampler is right.
type InvarianceRung struct {
	Beta float64 `json:"beta"`
	D    float64 `json:"d"`
	P    float64 `json:"p"`
}

const (
	invarianceDim     = 4
	invarianceRungs   = 5
	invarianceLadders = 20_000
	invarianceLevel   = 0.001 // of all tests together
	invarianceSteep   = 10.0  // precision of the target
	adaptLadders      = 64
	adaptScans        = 126 // in rounds of 2, 4, … 64 scans
)

// Invariance tests a kernel and its exchange of states on a ladder between two Gaussians, of precision 1 and 10 in four dimensions. Every
// rung is drawn independently from its own distribution. After each of the following scans, with exploration and sweep, p_β‖x‖² must still
// have a χ² distribution with four degrees of freedom, where p_β is the precision of the rung. There are two scans, one of each parity, or
// the first two windows if the schedule has windows. A rung fails below the level of 0.001, shared by all tests (Bonferroni).
//
// On the path noise the rungs are Gaussians whose variances depend on σ, and the ladder has the placement of the configuration.
//
// Chains need not reach equilibrium, so that errors of a few per cent are visible at once. If step sizes and ladder adapt, they first adapt
// on other chains, since a kernel that hardly moves would pass the test. Steps without a Metropolis test fail because of their bias if they
// are long enough. The windowed schedule also fails if energies stay correlated within a window, see [tempering.Schedules].
func Invariance(ctx context.Context, b *backend.Backend, cfg InvarianceConfig) (*InvarianceReport, error) {
	began := time.Now()
	fail := func(err error) (*InvarianceReport, error) { return nil, fmt.Errorf("engine: invariance: %w", err) }
	sc, err := cfg.sampler()
	if err != nil {
		return fail(err)
	}
	ladders := sc.Spec.Chains
	if c := sc.Tempering; c.Ladder == "adaptive" || c.Schedule == "windowed" && c.Window == 0 || sc.Spec.Sampler.TargetAccept() > 0 || sc.Spec.scaled() {
		if sc.Start, sc.Tempering.Window, err = adapted(ctx, b, sc); err != nil {
			return fail(err)
		}
	}
	shear(sc.Start.Scales)
	s, err := NewSampler(b, sc)
	if err != nil {
		return fail(err)
	}
	defer s.Close()

	betas := s.t.Ladder().Betas()
	precisions := make([]float64, len(betas))
	report := &InvarianceReport{Passed: true}
	for k, beta := range betas {
		precisions[k] = invarianceSteep * beta
		if sc.Spec.Reference != nil {
			precisions[k] += 1 - beta
		}
		if sc.Spec.noisy() != nil {
			precisions[k] = 1 / noisyVariance(sc.Spec.sigmas(betas)[k])
		}
		report.Rungs = append(report.Rungs, InvarianceRung{Beta: beta, P: 1})
	}
	means, starts := invarianceMeans(sc, betas, precisions), independent(precisions, ladders, cfg.Seed)
	for i, m := range means {
		starts[i] += m
	}
	if err := s.t.begin(nil, starts, nil); err != nil {
		return fail(err)
	}
	scans := 2 * max(1, sc.Tempering.Window)
	report.Level = invarianceLevel / float64(len(betas)*scans)
	for range scans {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		if _, err := s.t.Explore(); err != nil {
			return fail(err)
		}
		rows, err := s.Chains()
		if err != nil {
			return fail(err)
		}
		for i, m := range means {
			rows[i] -= m
		}
		for k, p := range precisions {
			rung := &report.Rungs[k]
			d, value := diagnostics.KolmogorovSmirnov(scaledSquares(rows[k*ladders*invarianceDim:(k+1)*ladders*invarianceDim], p), chiSquare4)
			if value < rung.P {
				rung.D, rung.P = d, value
			}
		}
	}
	for _, r := range report.Rungs {
		report.Passed = report.Passed && r.P >= report.Level
	}
	report.Seconds = time.Since(began).Seconds()
	return report, nil
}

// shear changes the learnt scales to a matrix that is not diagonal. A kernel must preserve the distribution with any matrix of scales, but
// the scales of a spherical distribution are a multiple of 1 and would hide a transposed factor.
func shear(scales []Scale) {
	for k, s := range scales {
		if len(s.Factor) != invarianceDim*invarianceDim {
			continue
		}
		leaning := slices.Clone(s.Factor)
		for i := range invarianceDim {
			for j := range i {
				leaning[i*invarianceDim+j] += 0.4 * s.Factor[i*invarianceDim+i]
			}
		}
		scales[k].Factor = leaning
	}
}

// sampler returns the configuration of the tested chains.
func (cfg InvarianceConfig) sampler() (SamplerConfig, error) {
	out := SamplerConfig{Tempering: cfg.Tempering}
	if out.Tempering.Rungs == 0 && len(out.Tempering.Betas) == 0 {
		out.Tempering.Rungs = invarianceRungs
	}
	out.Tempering = out.Tempering.WithDefaults()
	if cfg.Ladders < 0 {
		return out, fmt.Errorf("ladders: %d, want at least 1, or 0 for %d", cfg.Ladders, invarianceLadders)
	}
	ladders := cmp.Or(cfg.Ladders, invarianceLadders)
	out.Tempering.Chains = ladders
	sampler := cfg.Sampler.WithDefaults()
	if sampler.Discrete() {
		return out, fmt.Errorf("sampler.kind: %s moves bits and categories, and this test has real numbers: use mala, hmc, slice, rmhmc or langevin", sampler.Kind)
	}
	if sampler.IsFlow() || sampler.Settles() {
		return out, fmt.Errorf("sampler.kind: %s does not keep a distribution, use mala, hmc, slice, rmhmc or langevin", sampler.Kind)
	}
	if err := sampler.Validate(); err != nil {
		return out, fmt.Errorf("sampler: %w", err)
	}
	if len(sampler.Box) > 0 {
		return out, fmt.Errorf("sampler.box: %v, want none: the distributions of the test are Gaussians", sampler.Box)
	}
	target, err := models.NewHarmonic(invarianceDim, invarianceSteep)
	if err != nil {
		return out, err
	}
	out.Spec = Spec{Network: target, Rungs: out.Tempering.Rungs, Chains: ladders, Sampler: sampler, Seed: cfg.Seed}
	if out.Tempering.Path == "linear" {
		out.Spec.Reference = &models.Gaussian{Mean: make([]float64, invarianceDim), Std: slices.Repeat([]float64{1}, invarianceDim)}
	}
	if cfg.Contexts {
		if out.Tempering.Path == tempering.PathNoise {
			return out, errors.New("contexts on the path noise, want linear or power")
		}
		out.Spec.Network, out.Spec.Context = models.Contextual(shiftedHarmonic{target}).(models.Energy), invarianceDim
		out.Contexts = backend.To32(rng.New(cfg.Seed, rng.Dataset, 0, 0).Normals(ladders * invarianceDim))
	}
	if out.Tempering.Path == tempering.PathNoise {
		if !sampler.OnNoiseLevels() {
			return out, fmt.Errorf("sampler.kind: %s on the path noise, want mala, hmc or langevin, without slices and learnt scales", sampler.Kind)
		}
		levels := models.NoiseLevels{High: 1, SigmaMin: out.Tempering.SigmaMin, SigmaMax: out.Tempering.SigmaMax}
		out.Spec.Network = models.Fit{Noise: &levels, Covariance: wrongCovariance(out.Tempering.Covariance)}.Noisy(noisyGaussian{})
		out.Spec.Reference = &models.Gaussian{Mean: make([]float64, invarianceDim), Std: slices.Repeat([]float64{math.Sqrt(noisyVariance(levels.SigmaMax))}, invarianceDim)}
		out.layout = Layout{Placement: out.Tempering.Placement, Split: 1, Rungs: out.Spec.Rungs, Chains: ladders, Groups: 1}
	}
	return out, nil
}

// shiftedHarmonic is the conditional energy of the test: the target, moved to the context.
type shiftedHarmonic struct{ target models.Energy }

func (shiftedHarmonic) Dim() int               { return invarianceDim }
func (shiftedHarmonic) ContextDim() int        { return invarianceDim }
func (shiftedHarmonic) Params() []models.Param { return nil }

func (h shiftedHarmonic) Given(x *graph.Node, _ []*graph.Node) models.Fn {
	return func(y *graph.Node) *graph.Node { return h.target.Energy(graph.Sub(y, models.Tile(x, y)), nil) }
}

// invarianceMeans returns the mean of every chain under its context, [rungs·ladders·4] rung-major; nil without contexts.
func invarianceMeans(cfg SamplerConfig, betas, precisions []float64) (means []float32) {
	for k, beta := range betas {
		for _, x := range cfg.Contexts {
			means = append(means, x*float32(beta*invarianceSteep/precisions[k]))
		}
	}
	return means
}

// noisyGaussian is the energy of the test on the path noise. Its variance grows faster than noise would make it, and its κ is arbitrary, so
// that the proposals of swaps are wrong, and only their test keeps the distributions.
type noisyGaussian struct{}

// wrongCovariance returns a covariance of the given kind that is not that of [noisyGaussian]; nil for none.
func wrongCovariance(kind string) *spectral.Covariance {
	c := &spectral.Covariance{Mean: []float64{0.3, -0.2, 0, 0.1}, Variances: []float64{0.01, 0.1, 0.5, 2}}
	switch kind {
	case "full":
		c.Shape, c.Left = spectral.Full(invarianceDim), []float64{1}
		c.Right = []float64{0.2, -0.4, -0.4, -0.8, 0.4, 0.2, -0.8, 0.4, 0.4, 0.8, 0.2, -0.4, 0.8, -0.4, 0.4, 0.2}
	case "separable":
		c.Shape = spectral.Separable(1, 2, 2)
		c.Left, c.Right = []float64{0.6, 0.8, -0.8, 0.6}, []float64{0.96, -0.28, 0.28, 0.96}
	default:
		return nil
	}
	return c
}

func noisyVariance(sigma float64) float64 { return 1/invarianceSteep + 1.5*sigma*sigma }

func (noisyGaussian) Dim() int               { return invarianceDim }
func (noisyGaussian) Params() []models.Param { return nil }

func (noisyGaussian) AtNoise(x, sigma *graph.Node, _ []*graph.Node) (energy, kappa *graph.Node) {
	twice := graph.AddScalar(graph.MulScalar(graph.Square(sigma), 2*(noisyVariance(1)-noisyVariance(0))), 2*noisyVariance(0))
	return graph.Div(graph.ReduceSum(graph.Square(x), -1), twice), graph.Square(graph.Tanh(x))
}

// adapted returns the step sizes, the ladder and the window from adapting rounds on other chains.
func adapted(ctx context.Context, b *backend.Backend, cfg SamplerConfig) (_ Adapted, window int, err error) {
	cfg.Spec.Chains, cfg.Tempering.Chains, cfg.layout = adaptLadders, adaptLadders, Layout{}
	if n := adaptLadders * cfg.Spec.Context; n > 0 {
		cfg.Contexts = slices.Repeat(cfg.Contexts, (n+len(cfg.Contexts)-1)/len(cfg.Contexts))[:n]
	}
	s, err := NewSampler(b, cfg)
	if err != nil {
		return Adapted{}, 0, err
	}
	defer s.Close()
	if err := s.Start(nil); err != nil {
		return Adapted{}, 0, err
	}
	for scans := range ladder.Rounds(ladder.FirstRound, adaptScans) {
		if _, err := s.Round(ctx, RoundOptions{Scans: scans, Adapt: true}); err != nil {
			return Adapted{}, 0, err
		}
	}
	out := s.Adapted()
	out.Reference = nil // the test compares with the original reference
	if cfg.Tempering.Schedule == "windowed" {
		window = s.t.ensemble.Window()
	}
	return out, window, nil
}

// independent returns states of every rung, [rungs·ladders·4] rung-major, drawn from N(0, I/precision).
func independent(precisions []float64, ladders int, seed uint64) []float32 {
	out := make([]float32, len(precisions)*ladders*invarianceDim)
	for j := range ladders {
		z := rng.New(seed, rng.InitChains, 0, uint32(j))
		for k, p := range precisions {
			row := out[(k*ladders+j)*invarianceDim:][:invarianceDim]
			for i := range row {
				row[i] = float32(z.Normal() / math.Sqrt(p))
			}
		}
	}
	return out
}

// scaledSquares returns p‖x‖² of each row, or +Inf for a row that is not finite.
func scaledSquares(rows []float32, p float64) []float64 {
	out := make([]float64, len(rows)/invarianceDim)
	for i, x := range rows {
		out[i/invarianceDim] += p * float64(x) * float64(x)
	}
	for i, y := range out {
		if math.IsNaN(y) {
			out[i] = math.Inf(1)
		}
	}
	return out
}

// chiSquare4 is the distribution function of χ² with four degrees of freedom.
func chiSquare4(x float64) float64 {
	if math.IsInf(x, 1) {
		return 1
	}
	return -math.Expm1(-x/2) - x/2*math.Exp(-x/2)
}
