package engine

import (
	"cmp"
	"errors"
	"fmt"
	"iter"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/energy/mdn"
	"github.com/kelvin-ebm/kelvin/internal/engine/explore"
	"github.com/kelvin-ebm/kelvin/internal/engine/learn"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// ErrNotLead is returned if only another process has the answer: the process with the shard that makes the optimizer steps of the group.
var ErrNotLead = errors.New("engine: another process holds the group's lead shard")

// State has everything of a group that a cut must contain, on the host. Random numbers need no state.
type State struct {
	Theta, EMA []float32   // EMA is nil if the optimizer keeps no average
	Moments    [][]float32 // optimizer state
	Live, Pool []float32   // chains; Pool is nil if every column is live
	// Rows is used with `exchange: label`: for each row of Live, the row of the device that has its chain, [rows], so that a
	// restored shard continues with the same random numbers. If it is nil, every chain is in its own row.
	Rows []int32
	Past []PastModel // of the rungs between the reference and the target; nil if these have the current parameters
}

// group has the chains of a group, on one or several shards. All processes with some of these shards make the same calls in the same order.
// They must agree on the energies, which all of them get through the mesh. Chains are numbered over the group, k·B + b, as if there were
// only one shard.
type group struct {
	*parameters
	positions
	spec      Spec
	shards    []*explore.Chains // one for each place; nil for shards in other processes
	trained   uint64            // the last call that made an optimizer step
	compiling bool              // the programs of the scans have been requested
	noSwaps   bool              // see [tempering.Config.NoSwaps]
	sharesV0  bool              // all processes need V0, not only the lead
	early     earlyGradient

	betas, steps []float32   // of the rungs; their σ in place of β if they are noise levels
	past         *pastModels // nil if all rungs have the current parameters
	agreed       agreement

	contexts []float32      // of the ladders in the next scan, [B·Context]; nil without a context
	mixtures []*mdn.Mixture // see [TemperedChains.mixtureAt]

	stored *[]float32 // the replay buffer of driven chains, which is on the host, [K·M·dim]; nil for others
	// scanElsewhere makes the scan of a shard of driven chains in another process; nil makes it here.
	scanElsewhere func(shard int, scan uint64, draw explore.Draw) (explore.Found, error)
}

// newGroup creates the local shards of the configuration. Programs are compiled at their first call.
func newGroup(b *backend.Backend, cfg ChainsConfig) (*group, error) {
	spec, layout := cfg.Spec, cfg.Layout
	if err := spec.validate(); err != nil {
		return nil, fmt.Errorf("engine: shard: %w", err)
	}
	if layout.Split == 0 {
		layout = Layout{Placement: "ladder", Split: 1, Rungs: spec.Rungs, Chains: spec.Chains, Groups: 1}
		if spec.Past {
			layout.Placement = "rung"
		}
	}
	if err := layout.Validate(); err != nil {
		return nil, fmt.Errorf("engine: group: %w", err)
	}
	several := layout.PerGroup() > 1
	switch {
	case layout.Rungs != spec.Rungs || layout.Chains != spec.Chains:
		return nil, fmt.Errorf("engine: group: layout of %d rungs and %d chains, want %d and %d", layout.Rungs, layout.Chains, spec.Rungs, spec.Chains)
	case several && spec.Sampler.Mass.Adapts():
		return nil, errors.New("engine: group: sampler.mass: adapt needs all rungs and ladders on one shard: use placement ladder and split 1")
	case spec.Past && layout.Placement != "rung":
		return nil, errors.New("engine: group: rungs with models of their own need placement rung")
	case spec.Cell != nil && (!spec.explored().Indexed(b) || spec.Reference == nil || spec.Rungs < 2 || spec.Batch > 0 || spec.byLabel()):
		return nil, errors.New("engine: group: a cell needs a fixed pairwise model of categories, Gibbs sweeps on the CPU, and a ladder with a reference that exchanges states")
	case spec.Pool%layout.Split != 0:
		return nil, fmt.Errorf("engine: group: a replay buffer of %d columns, want a multiple of split, %d", spec.Pool, layout.Split)
	}
	p := newShardGroup(layout, cfg.Group, cfg.Local, cfg.Mesh)
	if !several {
		p.places[0].ID = spec.Shard
	}
	b, err := spec.learnsOn(b)
	if err != nil {
		return nil, err
	}
	g := &group{parameters: newParameters(b, spec.learning(), cfg.Programs, p, spec.Batch), positions: newPositions(spec, p.places, layout.Split),
		spec: spec, noSwaps: cfg.Tempering.NoSwaps && spec.noisy() != nil}
	if cfg.driven {
		g.theta.Device = g.theta.Device.Training(true)
	}
	if spec.Past {
		unused := thetaTensor(make([]float32, g.theta.Size))
		g.past = newPastModels(spec.Rungs, onChains(b, g.programs, spec, unused).Training(spec.Batch > 0))
		backend.Release(unused)
	}
	for i, place := range p.places {
		var chains *explore.Chains
		if p.held[i] {
			chains = g.newChains(place, spec.Pool/layout.Split)
			chains.StatesStay = cfg.driven // Driven chains read only their negatives.
		}
		g.shards = append(g.shards, chains)
	}
	if spec.Variational {
		g.setReference(*spec.Gaussian())
	}
	return g, nil
}

// newChains returns the chains of a place, with the given number of columns of the replay buffer.
func (g *group) newChains(place Place, pool int) *explore.Chains {
	spec := g.spec.exploring(place.Rungs, place.Ladders[1]-place.Ladders[0], pool)
	if g.past == nil || place.Rungs[1] == g.spec.Rungs {
		return explore.New(g.theta.Device, spec, &g.theta.Theta, g.spec.Seed, place.ID)
	}
	return explore.New(g.past.device, spec, g.past.at(place.Rungs[0]), g.spec.Seed, place.ID)
}

// heldShards yields the local shards with their places.
func (g *group) heldShards() iter.Seq2[int, *explore.Chains] {
	return func(yield func(int, *explore.Chains) bool) {
		for i, s := range g.shards {
			if s != nil && !yield(i, s) {
				return
			}
		}
	}
}

// Close frees the device memory.
func (g *group) Close() {
	for _, s := range g.heldShards() {
		s.Close()
	}
	g.early.sent.release()
	g.past.close()
	g.parameters.close()
}

// NewState returns the state at the start of a training: given weights, chains in live [rows·dim] and pool.
func (g *group) NewState(theta, live, pool []float32) State {
	return stateOf(g.theta.Begin(theta), live, pool)
}

func stateOf(weights learn.State, live, pool []float32) State {
	return State{Theta: weights.Theta, EMA: weights.EMA, Moments: weights.Moments, Live: live, Pool: pool}
}

// weights returns the part of a state that does not belong to chains.
func (st State) weights() learn.State {
	return learn.State{Theta: st.Theta, EMA: st.EMA, Moments: st.Moments}
}

// Load distributes a state to the shards.
func (g *group) Load(st State) error {
	dim := g.spec.dim()
	if g.stored != nil {
		*g.stored, st.Pool = slices.Clone(st.Pool), nil
	}
	if err := cmp.Or(learn.CheckLength("chains", len(st.Live), g.spec.rows()*dim), learn.CheckLength("pool", len(st.Pool), len(g.slots)*dim)); err != nil {
		return err
	}
	if err := g.put(st.Rows, g.spec.byLabel()); err != nil {
		return fmt.Errorf("engine: load state: rows: %w", err)
	}
	if err := g.theta.Load(st.weights(), g.Lead()); err != nil {
		return err
	}
	g.agreed.setTheta(st.Theta)
	g.early.sent.release()
	g.agreed.swaps, g.early = 0, earlyGradient{}
	if err := g.loadPast(st.Past); err != nil {
		return err
	}
	live, pool := scatter(g.at, g.held, st.Live, dim), scatter(g.slots, g.held, st.Pool, dim)
	for i, s := range g.heldShards() {
		s.Load(live[i], pool[i])
	}
	g.setRows()
	return nil
}

// State collects the state of all shards at the lead; the other processes send their part and return ErrNotLead.
func (g *group) State() (State, error) {
	live, pool, err := g.states(g.Lead(), true)
	if err != nil {
		return State{}, err
	}
	if !g.Lead() {
		return State{}, ErrNotLead
	}
	if g.stored != nil {
		pool = slices.Clone(*g.stored)
	}
	weights, err := g.theta.State()
	st := stateOf(weights, live, pool)
	st.Rows = slices.Clone(g.labels)
	st.Past = g.past.models()
	return st, err
}

// live collects the chains of all shards on every process, [rows·dim], as the last scan left them.
func (g *group) live() ([]float32, error) {
	live, _, err := g.states(true, false)
	return live, err
}

// SetTheta replaces the parameters.
func (g *group) SetTheta(theta []float32) {
	g.theta.SetTheta(theta)
	if !g.alone { // a single shard compares no hash
		g.agreed.setTheta(theta)
	}
}

// Energies evaluates E at points x [n·dim], in float32, with the parameters of Theta.
func (g *group) Energies(x []float32) ([]float64, error) {
	if err := g.answers(); err != nil {
		return nil, err
	}
	if g.spec.Context > 0 {
		return nil, errNeedsContexts
	}
	return g.theta.Energies(x, 1)
}

// SetLadder sets β and the step size of each rung. They are inputs of the programs, not constants in them.
func (g *group) SetLadder(betas, stepSizes []float64) {
	if g.spec.noisy() != nil {
		betas = g.spec.sigmas(betas)
	}
	g.betas, g.steps = backend.To32(betas), backend.To32(stepSizes)
	g.agreed.setLadder(betas, stepSizes)
	g.setRows()
}

// setRows sets β and the step size of every row of a device to those of the rung whose chain it has.
func (g *group) setRows() {
	if g.betas == nil { // no ladder yet
		return
	}
	betas, steps := g.byRow(g.betas), g.byRow(g.steps)
	for i, s := range g.heldShards() {
		s.SetRows(betas[i], steps[i])
	}
}

// byRow returns for each local shard the value of the rung of each of its rows.
func (g *group) byRow(perRung []float32) [][]float32 {
	of := make([]float32, len(g.at))
	for i := range of {
		of[i] = perRung[i/g.chains]
	}
	return scatter(g.at, g.held, of, 1)
}

// SetTables sets, for every chain step of a scan, the factor on the step size and Langevin's noise scale.
func (g *group) SetTables(steps, noise []float64) {
	g.agreed.setTables(steps, noise)
	for _, s := range g.heldShards() {
		s.SetTables(steps, noise)
	}
}

// setReference changes the reference q of a linear path, without a new program; needs Spec.Variational. The next scan uses it; the values V
// of the last scan belong to the old q. q must have the dimension of the states.
func (g *group) setReference(q models.Gaussian) {
	g.agreed.setReference(q)
	for _, s := range g.heldShards() {
		s.SetReference(q)
	}
}
