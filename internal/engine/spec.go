package engine

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/spectral"
	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/energy/potts"
	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/internal/energy/regularise"
	"github.com/kelvin-ebm/kelvin/internal/energy/whiten"
	"github.com/kelvin-ebm/kelvin/internal/engine/explore"
	"github.com/kelvin-ebm/kelvin/internal/engine/learn"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/states"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// Spec has the constants in the programs of a shard: the model, the path, the shapes. Values that may change during a run (β, step sizes,
// learning rate, random keys) are inputs of every call.
type Spec struct {
	Network models.Energy // f_θ; the rungs of a [models.Noisy] are its noise levels, see [tempering.PathNoise]
	// Base is in E = f_θ − log Base; nil for E = f_θ. It may be any distribution of the states, or a wall.
	Base models.Density
	// Reference is q of the linear path, whose draws are rung 0; nil for the power path. It is a *[models.Gaussian], *[models.NormalMixture] or
	// *[models.Sites], a *domain.Mixture or *molecule.Reference of bounded states, or an *mdn.Network of a context.
	Reference models.Density
	// Start is the distribution of the first states if there is no Reference; nil: Base.
	Start models.Density
	// Spread is the Gaussian that gives a ladder from a mixture its first step sizes and scales; nil: the moments of a NormalMixture.
	Spread *models.Gaussian

	// Domain has the real states; nil for all of space. A Gaussian is constant along its closed intervals.
	Domain *domain.Domain
	// Space says which states are discrete; the zero value is real numbers.
	Space states.Space
	// Context is the number of values in the context of a ladder if Network is a [models.Contextual] one; else 0.
	Context int
	// Aligned selects the scans for aligned sequences, see [explore.Spec]. They depend on how the rungs are divided into shards.
	Aligned bool
	// Cell restricts a ladder of a fixed pairwise model of categories on the CPU to a part of its states, see [explore.Spec]; nil for all.
	// log Z is then relative to the mass of Reference in the cell.
	Cell *potts.Cell

	Rungs  int // K
	Chains int // B, ladders
	Pool   int // M, columns of the replay buffer; equal to Chains if every column is live
	Batch  int // positives in a training step; 0 for chains alone, which read neither Objective nor Optimizer

	// FromData starts every scan at given rows instead of the last states of the chains (CD-k); needs Rungs = 1.
	FromData bool
	// Mix adds fresh starts or jitter to the drawn rows, see [Draw].
	Mix bool

	// Weighted gives the negatives of a step weights, see [Draw]; Virtual also uses those of the second coldest rung.
	Weighted, Virtual bool
	// WeightedRows gives the positives of a step weights, see [Draw].
	WeightedRows bool
	// Variational makes q an input of every call, see [explore.Chains.SetReference]; Reference is the first one.
	Variational bool
	// Past says that the rungs between the reference and the target are earlier states of the parameters, see [tempering.PathTrajectory]. Each
	// rung then needs a shard of its own.
	Past bool
	// Exchange is one of Exchanges, what a swap moves; "" is state.
	Exchange string

	Loss           losses.Config
	Objective      losses.Loss // asks for negatives; nil: contrastive divergence with the penalties of Loss
	Sampler        samplers.Config
	Kernel         samplers.Kernel // the caller's own kernel, instead of that of Sampler, whose kind then only tells whether steps are adjusted; else nil
	Optimizer      learn.OptimizerConfig
	Whitening      *whiten.Preconditioner // see [learn.Config]
	Regularisation *regularise.Terms      // likewise

	Seed  uint64
	Shard uint32 // number of the shard in the experiment: part of every device key
}

// Exchanges lists the values of Spec.Exchange. With "state" a row of the device belongs to a rung, and a swap moves the states of two rows.
// With "label" the states stay, and a swap only moves β and the step size of the two rows. Any row may then be on rung 0, so chain steps
// are computed for all rows, and dropped if rung 0 is drawn again. The chains have the same distribution either way, but not the same bits.
func Exchanges() []string { return tempering.Exchanges }

func (s Spec) validate() error {
	var errs []error
	if s.Network == nil {
		errs = append(errs, errors.New("no network"))
	} else if s.Network.Dim() < 1 {
		errs = append(errs, fmt.Errorf("network: dimension %d, want at least 1", s.Network.Dim()))
	}
	if s.Rungs < 1 || s.Chains < 1 || s.Batch < 0 || s.Pool < s.Chains {
		errs = append(errs, fmt.Errorf("rungs %d, chains %d, batch %d, pool %d: want rungs, chains ≥ 1, batch ≥ 0, pool ≥ chains", s.Rungs, s.Chains, s.Batch, s.Pool))
	}
	if m := len(s.Sampler.Mass); m > 1 && s.Network != nil && m != s.Network.Dim() {
		errs = append(errs, advice.Keyf("sampler.mass", "%d numbers, want 1 or %d, the dimension", m, s.Network.Dim()))
	}
	if s.FromData && (s.Rungs != 1 || s.Pool != s.Chains || s.Batch > 0 && s.Batch != s.Chains) {
		errs = append(errs, fmt.Errorf("chains from the data: rungs %d, pool %d, batch %d, want 1 rung, no pool and a row for each of the %d chains", s.Rungs, s.Pool, s.Batch, s.Chains))
	}
	if s.Objective != nil && s.Network != nil && s.Batch > 0 {
		if fault := s.misfit(); fault != "" {
			errs = append(errs, errors.New("loss: "+fault))
		}
	}
	if s.Network != nil {
		errs = append(errs, s.validateDistributions())
	}
	if _, fielded := s.Network.(models.Fielded); is[*models.Sites](s.Base) && s.Sampler.Conditional() && s.Kernel == nil && s.Network != nil && !fielded {
		errs = append(errs, advice.Keyf("sampler.kind", "%s draws sites given the others, and the energy has no field that could hold the base: use model.base: none, or dmala", s.Sampler.Kind))
	}
	if s.Past && (s.Rungs < tempering.LeastPast || s.Reference == nil || s.Variational || s.byLabel() || s.pooled()) {
		errs = append(errs, fmt.Errorf("past models as rungs: want at least %d rungs, a fixed reference, exchange of states, and neither a pool nor fresh starts", tempering.LeastPast))
	}
	errs = append(errs, s.validateNoise(), s.validateContext(), s.validateDomain())
	if s.Exchange != "" && !slices.Contains(Exchanges(), s.Exchange) {
		errs = append(errs, fmt.Errorf("exchange: %q, want one of %s", s.Exchange, strings.Join(Exchanges(), ", ")))
	}
	if s.Sampler.Repels() {
		errs = append(errs, fmt.Errorf("sampler.repulsion: %g couples the chains, and those of a ladder or a training are independent: sample with one rung, or leave it out", s.Sampler.Repulsion))
	}
	if s.Sampler.Mass.Adapts() && s.Rungs < 2 {
		errs = append(errs, advice.Keyf("sampler.mass", "adapt needs a ladder, whose rungs learn their scales: use a number without one"))
	}
	if (s.Sampler.Learns() || s.Sampler.Slices > 0) && s.byLabel() {
		errs = append(errs, errors.New("exchange: label moves the rungs between the rows, whose scales stay: use state with sampler.mass: adapt, sampler.slices and sampler.kind: slice"))
	}
	if s.Sampler.Independent > 0 && (s.Reference == nil || s.Space.Discrete() || s.Past) {
		errs = append(errs, advice.Keyf("sampler.independent", "%d, whose proposals are draws of a reference: want a linear path of at least 2 rungs, or 0", s.Sampler.Independent))
	}
	if s.byLabel() && s.Rungs < 2 {
		errs = append(errs, fmt.Errorf("exchange: label of %d rung, want at least 2 rungs", s.Rungs))
	}
	if s.byLabel() && s.pooled() {
		errs = append(errs, fmt.Errorf("exchange: label with pool %d of %d chains, mix %t: use state where a scan moves chains in and out of a pool or mixes fresh starts in", s.Pool, s.Chains, s.Mix))
	}
	return errors.Join(errs...)
}

// validateDomain returns an error unless the chains can be folded, see package domain.
func (s Spec) validateDomain() error {
	switch {
	case s.Domain == nil:
		return nil
	case s.Space.Discrete() || s.Context > 0 || s.noisy() != nil:
		return errors.New("a domain of the states: want a plain energy of real numbers, without a context")
	case !s.Sampler.FollowsDynamics() || s.Sampler.Mass.Adapts() || len(s.Sampler.Box)+len(s.Sampler.Clamp) > 0:
		return advice.Keyf("sampler.kind", "%s on a domain of the states, want mala, hmc or langevin, without box, clamp and mass: adapt", s.Sampler.Kind)
	}
	return nil
}

// comparedDim is the dimension of a state in the statistics of R̂, see [domain.Compared].
func (s Spec) comparedDim() int { return s.dim() + s.Domain.Angles() }

// misfit says why a loss from the caller cannot learn from the chains; "" if it can.
func (s Spec) misfit() string {
	needs := s.Objective.Needs(s.Batch, s.dim())
	switch {
	case !needs.Negatives || needs.Source || needs.Chains != nil || needs.Field || needs.Hidden:
		return "want one that asks for negatives, and neither for a source nor for chains or a field of its own"
	case s.Weighted && !needs.Weighted:
		return "the negatives have weights (virtual swaps, or fresh starts in a ladder), want a loss whose Needs are Weighted"
	}
	return ""
}

// firstColumn is the number of the shard's first column in the experiment, if all shards have one size.
func (s Spec) firstColumn() int { return int(s.Shard) * s.Pool }

func (s Spec) dim() int  { return s.Network.Dim() }
func (s Spec) rows() int { return s.Rungs * s.Chains }

// drawn returns the number of rows, from row 0 on, with independent draws from the reference: rung 0 of a linear path.
func (s Spec) drawn() int { return s.explored().Drawn }

func (s Spec) pooled() bool { return s.Pool > s.Chains || s.Mix }

func (s Spec) byLabel() bool { return s.Exchange == "label" }

// negatives is the number of negatives of a step, the last rows of all.
func (s Spec) negatives() int {
	if s.noisy() != nil { // all rungs but the reference
		return s.rows() - s.Chains
	}
	if s.Virtual {
		return min(2, s.Rungs) * s.Chains
	}
	return s.Chains
}

// Energy returns E = f_θ − log base.
func (s Spec) Energy() models.Energy { return models.WithDensity(s.Network, s.onDomain(s.Base)) }

// learning returns the configuration of the network's parameters. They have a loss and an optimizer only if there is a batch.
func (s Spec) learning() learn.Config {
	if s.Batch == 0 {
		return learn.Config{Network: s.Network, Base: s.onDomain(s.Base)}
	}
	loss := s.Objective
	if loss == nil && s.noisy() != nil {
		loss, _ = s.Loss.Build() // validateNoise reports the error
	}
	if loss == nil {
		loss = losses.ContrastiveDivergence{Penalties: losses.Penalties{Energy: s.Loss.EnergyPenalty, Gradient: s.Loss.GradientPenalty}}
	}
	return learn.Config{Network: s.Network, Base: s.onDomain(s.Base), Loss: loss, Optimizer: s.Optimizer, L1: s.Loss.L1, L2: s.Loss.L2, Seed: s.Seed,
		Whitening: s.Whitening, Regularisation: s.Regularisation}
}

// explored returns the configuration of all chains.
func (s Spec) explored() explore.Spec {
	return s.exploring([2]int{0, s.Rungs}, s.Chains, s.Pool)
}

// ChainsOn returns the kind of backend for the chains if b is used for learning, see [backend.Backend.ForChains].
func (s Spec) ChainsOn(b *backend.Backend) string {
	c := explore.New(programs.On(b, &Programs{}), s.explored(), nil, s.Seed, s.Shard)
	defer c.Close()
	return c.Backend().Kind()
}

// LossOn returns the kind of backend for the loss if b is used for learning. It is that of b, except where auto has chosen the CPU for a
// network with the covariance of its data: XLA takes about twice as long for its second derivatives, so the loss follows the chains.
func (s Spec) LossOn(b *backend.Backend) string {
	n, noisy := s.Network.(*models.Noisy)
	if noisy && b.Kind() == backend.CPU && !b.Named() && spectral.Of(n.NoiseConditional).Covariance() != nil {
		return s.ChainsOn(b)
	}
	return b.Kind()
}

// learnsOn returns the backend for the loss and the optimizer, see [backend.Backend.ForLoss].
func (s Spec) learnsOn(b *backend.Backend) (*backend.Backend, error) {
	if s.Batch == 0 || s.explored().Indexed(b) || s.ChainsOn(b) == b.Kind() {
		return b, nil
	}
	if s.LossOn(b) != b.Kind() {
		return b.Chains(), nil
	}
	in := append(programs.Theta(s.Network, programs.Shaped("theta", dtypes.Float32, max(1, models.NumParams(s.Network)))), programs.Shaped("rows", dtypes.Float32, s.Batch+s.negatives(), s.dim()))
	if s.Context > 0 {
		in = append(in, programs.Shaped(programs.Context, dtypes.Float32, s.Batch, s.Context))
	}
	d, err := programs.On(b, &Programs{}).ForLoss(programs.New("energies", "", in, func(n programs.Nodes) []*graph.Node {
		return []*graph.Node{models.At(s.Network, n.Weights(s.Network))(n["rows"])}
	}))
	return d.Backend, err
}

// exploring returns the specification for the chains of a shard with the given range of rungs, number of ladders, and number of columns of
// the replay buffer.
func (s Spec) exploring(rungs [2]int, ladders, pool int) explore.Spec {
	e := explore.Spec{Network: s.Network, Base: s.onDomain(s.Base), Moves: s.Variational, Space: s.Space, Domain: s.Domain, Context: s.Context, Rungs: rungs[1] - rungs[0], Chains: ladders, Mix: s.Mix,
		AnyRung: s.byLabel(), Alone: s.Rungs == 1, Given: s.FromData, Aligned: s.Aligned, Cell: s.Cell, Sampler: s.Sampler, Kernel: s.Kernel}
	e.Incoming = e.Rungs < s.Rungs && !e.AnyRung
	if s.pooled() {
		e.Pool = pool
	}
	if !e.Alone || s.Sampler.Independent > 0 {
		e.Reference = s.onDomain(s.Reference)
	}
	if e.Reference != nil && !e.Alone && (rungs[0] == 0 || e.AnyRung) {
		e.Drawn = ladders
	}
	return e
}

func b2i(b bool) int {
	if b {
		return 1
	}
	return 0
}
