// Package explore runs Markov chains on one device: it puts the states of a scan in place, draws new states from the reference of a linear
// path, and makes chain steps under the tempered distributions of an energy. It has neither a loss nor an optimizer: the parameters are an
// array on the device that the caller owns and changes.
//
//	c := explore.New(device, spec, &theta, seed, 0)
//	err := c.Load(states, nil)
//	c.SetRows(betas, stepSizes)               // of every chain
//	c.SetTables(factors, noise)               // of every chain step
//	_, found, err := c.Scan(scan, explore.Draw{Perm: sweep}, nil)
package explore

import (
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/energy/potts"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// Spec has everything from which the programs of a batch of chains are made. Chains with equal specs share their programs.
type Spec struct {
	Network   models.Energy  // f_θ
	Base      models.Density // E = f_θ − log Base; nil for E = f_θ
	Reference models.Density // q of a linear path; nil for a power path, and without swaps
	Moves     bool           // q can change between calls, see [Chains.SetReference]
	Space     states.Space   // for discrete states; zero for real numbers
	Domain    *domain.Domain // of real states; nil for all of space. Base and Reference must be restricted to it
	Context   int            // numbers in the context of a ladder, for a [models.Contextual] network; else 0. See [Chains.SetContexts]

	Rungs, Chains int  // rows k·Chains + b hold the chains of rung k
	Pool          int  // columns of the replay buffer; 0 if every column is live
	Mix           bool // fresh starts or jitter are mixed in, see [Draw]
	Drawn         int  // how many rows, from the first on, are drawn again from q at every scan
	// AnyRung says that swaps exchange the β of rows, not their states. Any row may then be drawn again, so that all rows make chain steps,
	// and those at β = 0 ignore them.
	AnyRung  bool
	Incoming bool // some states come from other devices, see [Draw]
	Given    bool // every scan starts from states of the caller, see [Draw]
	Alone    bool // there are no swaps, so that the energies are not needed
	// Aligned says that the states are aligned sequences, whose modes only form near β = 1. With [Spec.Indexed], the coldest quarter of the rungs
	// then also draws the lengths of the gaps at both ends, and only the coldest rung makes all sweeps. No distribution changes.
	Aligned bool
	// Cell restricts the distributions of all rungs, the reference included, to a part of the states; nil for all. It needs [Spec.Indexed], a
	// Reference, and the table of the parameters, which must not change.
	Cell *potts.Cell

	Sampler samplers.Config
	Kernel  samplers.Kernel // the caller's own kernel, instead of that of Sampler, whose kind then only tells whether steps are adjusted; else nil
	same    bool            // the reference is the base, and does not change
	bonds   models.Bonded   // for sweeps on the host; nil: see withBonds
}

// graph returns the part of a spec that determines the graphs, with the kinds of its distributions: the other values are inputs.
func (s Spec) graph(base, reference models.Density) Spec {
	s.Base, s.Reference, s.Cell = base, reference, nil
	s.Sampler.Steps, s.Sampler.StepSize, s.Sampler.NoiseScale, s.Sampler.AcceptTarget = 0, schedules.Config{}, schedules.Config{}, nil
	return s
}

// maxFullCovarianceDim is the largest dimension in which a rung learns a full covariance; above it the factor is diagonal.
const maxFullCovarianceDim = 200

// Factored and Widened report which [samplers.Scales] a step uses.
func (s Spec) Factored() bool { return s.Sampler.Mass.Adapts() }
func (s Spec) Widened() bool  { return s.Sampler.Learns() && !s.Factored() || s.Sampler.Slices > 0 }

// Whole reports whether the factor of a rung is a matrix.
func (s Spec) Whole() bool { return s.dim() <= maxFullCovarianceDim }

func (s Spec) dim() int  { return s.Network.Dim() }
func (s Spec) rows() int { return s.Rungs * s.Chains }

// drawnRows is the number of rows at the beginning that are drawn from the reference and make no chain steps.
func (s Spec) drawnRows() int {
	if s.AnyRung {
		return 0
	}
	return s.Drawn
}

// maxBlock is the most gradients of the energy that are unrolled into one program: the compile time grows with them, and the overhead of a
// call is less than a hundredth of the time of ten gradients.
const maxBlock = 10

// minDeepArrays is the number of parameter arrays from which a program has only one chain step, if auto has preferred XLA on a CPU to Go for
// the chains. Ten steps of such a network take XLA 20 s longer to compile, and run no faster.
const minDeepArrays = 24

// blockSteps is the most chain steps of one program.
func (s Spec) blockSteps() int {
	if s.onHost() || s.drawnRows() == s.rows() { // no row makes chain steps
		return s.Sampler.Steps
	}
	if models.FactorsMatrices(s.Network) {
		return 1
	}
	return max(1, maxBlock/s.kernel(nil, nil, nil).Gradients())
}

// Gradients is the number of gradients that a scan computes for every moving row; a sweep counts as one.
func (s Spec) Gradients() int {
	each := 1
	if !s.onHost() {
		each = s.kernel(nil, nil, nil).Gradients()
	}
	sweeps := 0
	if s.Sampler.Slices > 0 {
		blocks := (s.Sampler.Steps + s.blockSteps() - 1) / s.blockSteps()
		sweeps = blocks * s.Sampler.Slices * samplers.SliceSteps{}.Gradients()
	}
	swaps := 0
	if _, noisy := s.Network.(*models.Noisy); noisy {
		swaps = s.rows()
	}
	return (s.Sampler.Steps*each+sweeps)*(s.rows()-s.drawnRows()) + swaps
}

// kernel returns the kernel of one chain step; weights and the reference are nodes of the graph, or nil if only its size is needed.
func (s Spec) kernel(noiseScale *Node, weights []*Node, reference models.Density) samplers.Kernel {
	if s.Kernel != nil {
		return s.Kernel
	}
	if !s.Space.Discrete() {
		return s.Sampler.NewKernel(noiseScale)
	}
	conditional, _ := s.Network.(models.Conditional) // a base is in the weights, see withBase
	sites, _ := reference.(*models.Sites)
	return s.Sampler.NewSiteKernel(s.Space, conditional, sites, weights)
}
