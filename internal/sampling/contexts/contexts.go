// Package contexts answers questions about p(y | x) ∝ exp(−E(y | x)) for many contexts x at once: log Z(x) with its error, samples,
// moments, quantiles and the most likely y.
//
//	s := contexts.NewSolver(b, model)
//	defer s.Close()
//	results, err := s.Solve(ctx, x, contexts.Options{Samples: 100, Levels: []float64{0.05, 0.95}})
//
// Each context gets the cheapest method that is precise for it. A model that is only its mixture has exact answers, and in one dimension a
// network that corrects a mixture is integrated between the mixture's quantiles. In up to two dimensions comes a grid, which is refined for the context.
// A model with a mixture density network is next tried by importance sampling from that. The other contexts each get some ladders of one batch.
// States and contexts are in the coordinates of the network.
package contexts

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/data/columns"
	"github.com/kelvin-ebm/kelvin/internal/energy/mdn"
	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/sampling/flowdensity"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// Model is a conditional energy or flow with its weights.
type Model struct {
	Dim, Width int // numbers of a state and of a context
	Weights    []float32
	// Transform maps the data's columns to the states; nil for none. Means and standard deviations are then those of the columns, and the mode
	// is the state at which their density is highest.
	Transform *columns.Transform

	// Ladder has the energy, its reference, an exact kernel and the first number of rungs. The solver sets the chains and their contexts.
	Ladder engine.SamplerConfig
	// Mixture is the reference if that depends on the context, and may be the base too; else nil.
	Mixture *mdn.Network
	// Corrects says that the energy is the network less the log density of Mixture, and IsMixture that the network is 0 too.
	Corrects, IsMixture bool
	// Spread covers the states of all contexts. Unless the base is a mixture, grids begin around it.
	Spread models.Gaussian
	Box    *samplers.Box // of the states; nil for all of space

	// Flow has the field and its integrator; nil for an energy, which alone has the fields above.
	Flow *samplers.RunOptions
	// Density gives the energies of a flow, which are normalised. The solver closes it.
	Density *flowdensity.Solver
}

// Options say what [Solver.Solve] computes besides log Z(x).
type Options struct {
	Samples int       // draws for each context
	Moments bool      // mean and standard deviation
	Levels  []float64 // probabilities of quantiles, each between 0 and 1
	Mode    bool      // the state of the lowest energy
	// Points has a state for each context, [n·dim], at which the distribution functions of its coordinates are evaluated; nil for none.
	Points []float64

	Seed uint64
	// Scans is the smallest number of measured scans of a ladder; 0 is [DefaultScans].
	Scans int
	// Ladders uses ladders also where a cheaper method would do.
	Ladders bool
	// Progress is called with the number of finished contexts; it may be nil.
	Progress func(done, total int) `cbor:"-"`
}

// needsShape reports whether more than the integral is asked for.
func (o Options) needsShape() bool {
	return o.Samples > 0 || o.Moments || o.Levels != nil || o.Mode || o.Points != nil
}

// The methods of a [Result].
const (
	ByMixture    = "mixture"
	ByQuadrature = "quadrature"
	ByImportance = "importance"
	ByFlow       = "flow"
	ByLadders    = "bridge"
)

// Result is what is known about the distribution of one context. Results that were not asked for are nil.
type Result struct {
	// LogZ is log ∫ exp(−E(y | x)) dy, in nats. LogZError is its standard error, or the difference to a grid of twice
	// the spacing. Both are NaN if there is no estimate at all.
	LogZ, LogZError float64
	Method          string
	// ESS is the effective sample size, of ladders for their slowest coordinates; +Inf on a grid.
	ESS float64
	// Doubt says why the results are not reliable; "" if they are.
	Doubt string

	Samples   []float64 // [Samples·dim]
	Mean, Std []float64 // [dim]
	Quantiles []float64 // [len(Levels)·dim], of each coordinate by itself
	Mode      []float64 // [dim]
	CDF       []float64 // [dim], at the context's state of Options.Points

	Starts []float64 // [k·dim], from which the mode was searched
}

// Solver answers questions about one model, and keeps the compiled programs. One goroutine may use it at a time.
type Solver struct {
	Model
	// NeedsLadders says that the cheaper methods miss mass of this model, so that callers are to set [Options.Ladders].
	NeedsLadders bool

	backend     *backend.Backend
	compiled    programs.Cache
	evaluations int
	known       []*known // see [Solver.Know]
}

// NewSolver returns a solver on a device, which must stay open. The caller closes it.
func NewSolver(b *backend.Backend, m Model) *Solver {
	return &Solver{Model: m, backend: b}
}

// Close frees the programs.
func (s *Solver) Close() {
	s.compiled.Close()
	if s.Density != nil {
		s.Density.Close()
	}
}

// Indices of random streams under rng.Sample.
const (
	gridStream = 60 + iota
	ladderStream
	importanceStream
	rankingStream
	flowStream
	checkStream
)

// maxGridDim is the largest dimension in which grids are used.
const maxGridDim = 2

// Evaluations returns the work so far, in evaluations of the energy at one state.
func (s *Solver) Evaluations() int { return s.evaluations }

// Solve returns the results for contexts x [n·Width], which must be finite. They depend only on the arguments, apart
// from [Solver.Know].
func (s *Solver) Solve(ctx context.Context, x []float64, o Options) ([]Result, error) {
	n := len(x) / s.Width
	if len(x)%s.Width != 0 || o.Points != nil && len(o.Points) != n*s.Dim {
		return nil, fmt.Errorf("%d numbers of contexts and %d of states, want rows of %d and of %d", len(x), len(o.Points), s.Width, s.Dim)
	}
	p := &problem{Solver: s, Options: o, contexts: x, results: make([]Result, n)}
	if s.Flow != nil {
		return p.results, p.transport(ctx)
	}
	open := p.answerKnown(rng.Indices(n))
	if len(open) == 0 && n > 0 {
		return p.results, nil
	}
	var err error
	if s.IsMixture && !o.Ladders {
		open, err = nil, p.answerByMixture(ctx, open)
	} else if s.Corrects && s.Dim == 1 && !o.Ladders {
		open, err = p.integrateOverMixture(ctx, open)
	}
	if err != nil {
		return nil, err
	}
	if s.Dim <= maxGridDim && s.Box == nil && !o.Ladders {
		if open, err = p.integrate(ctx, open); err != nil {
			return nil, err
		}
	}
	if s.Mixture != nil && !o.Ladders {
		if open, err = p.weigh(ctx, open); err != nil {
			return nil, err
		}
	}
	if err := sampling.RunBatches(ctx, s.backend, open, p.planBatches); err != nil {
		return nil, err
	}
	if o.Mode {
		if err := p.findModes(ctx); err != nil {
			return nil, err
		}
	}
	return p.results, nil
}

// problem is a call of [Solver.Solve].
type problem struct {
	*Solver
	Options
	contexts []float64 // [n·Width]
	results  []Result  // [n]
	done     int
}

func (p *problem) context(i int) []float64 { return p.contexts[i*p.Width : (i+1)*p.Width] }

// advance reports that so many more contexts are finished.
func (p *problem) advance(contexts int) {
	if p.done += contexts; p.Progress != nil {
		p.Progress(p.done, len(p.results))
	}
}

// marginal is the distribution of one coordinate: a distribution function that is linear between its knots.
type marginal struct {
	knots, levels []float64 // both ascending; the levels go from 0 to 1
	mean, std     float64
}

func (m marginal) quantile(level float64) float64 { return interpolate(m.levels, m.knots, level) }

func (m marginal) cdf(y float64) float64 { return interpolate(m.knots, m.levels, y) }

// interpolate evaluates the polygon through (xs, ys), which is constant beyond its ends.
func interpolate(xs, ys []float64, x float64) float64 {
	i, _ := slices.BinarySearch(xs, x)
	switch {
	case math.IsNaN(x):
		return x
	case i == 0:
		return ys[0]
	case i == len(xs):
		return ys[i-1]
	}
	return ys[i-1] + (ys[i]-ys[i-1])*(x-xs[i-1])/(xs[i]-xs[i-1])
}

// describe sets the moments, quantiles and distribution functions of context i from the marginals of its coordinates.
func (p *problem) describe(r *Result, i int, marginals []marginal) {
	for j, m := range marginals {
		if p.Moments {
			if p.Transform != nil {
				m.mean, m.std = m.momentsIn(&p.Transform.Numbers[j])
			}
			r.Mean, r.Std = append(r.Mean, m.mean), append(r.Std, m.std)
		}
		if p.Points != nil {
			r.CDF = append(r.CDF, m.cdf(p.Points[i*len(marginals)+j]))
		}
	}
	if p.Mode && p.Transform != nil && p.Dim == 1 {
		r.Mode = marginals[0].likeliestValue(&p.Transform.Numbers[0])
	}
	for _, level := range p.Levels {
		for _, m := range marginals {
			r.Quantiles = append(r.Quantiles, m.quantile(level))
		}
	}
}

// describeDraws is describe for draws of equal weight, [n·dim].
func (p *problem) describeDraws(r *Result, i int, states []float64) {
	if !p.Moments && p.Levels == nil && p.Points == nil {
		return
	}
	marginals := make([]marginal, p.Dim)
	for j := range marginals {
		marginals[j] = empirical(rng.Column(states, p.Dim, j))
	}
	p.describe(r, i, marginals)
}

// failed returns the result of a context about which nothing is known, with NaN for everything that was asked.
func (p *problem) failed(method, why string) Result {
	dim := p.Dim
	nans := func(wanted bool, rows int) []float64 {
		if !wanted {
			return nil
		}
		return slices.Repeat([]float64{math.NaN()}, rows*dim)
	}
	return Result{
		LogZ: math.NaN(), LogZError: math.NaN(), Method: method, Doubt: why,
		Samples: nans(p.Samples > 0, p.Samples), Mean: nans(p.Moments, 1), Std: nans(p.Moments, 1),
		Quantiles: nans(p.Levels != nil, len(p.Levels)), Mode: nans(p.Mode, 1), CDF: nans(p.Points != nil, 1),
	}
}

func (o Options) scans() int { return cmp.Or(o.Scans, DefaultScans) }
