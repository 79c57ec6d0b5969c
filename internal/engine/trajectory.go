package engine

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/gomlx/gomlx/core/tensors"
	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/mixing"
	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/internal/engine/explore"
	"github.com/kelvin-ebm/kelvin/internal/engine/ladder"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// TrajectoryConfig has the distribution to sample, and the earlier ones along which it is sampled.
type TrajectoryConfig struct {
	// Spec has the model, its reference, the kernel, which needs a Metropolis test, and the number of ladders. Its fields for rungs and for
	// training are not used.
	Spec Spec
	// Models has the weights of earlier states of one training, oldest first. The last ones belong to the distribution to sample. Each
	// is a rung; the rung below them is the reference.
	Models [][]float32
	// Programs can be shared with others on the same backend; nil: new ones.
	Programs *Programs
	Start    [][]float32 // the first states of the chains for each model, [B·dim] each; nil: draws from the reference
}

// Trajectory samples a distribution along a ladder whose rungs are earlier states of the same model, instead of hotter copies of the
// current one: trajectory tempering (Béreux, Decelle, Furtlehner, Rosset and Seoane, arXiv 2405.15376). If a narrow mode has most of
// the mass, a tempered distribution jumps to it at some β, and no chain can follow; during the training the same mode became narrow
// gradually.
type Trajectory struct {
	cfg    TrajectoryConfig
	cache  *Programs
	origin *pastRung // draws of the reference, with V of the first model
	rungs  []*pastRung
	scan   uint64
	x      [][]float32 // states of every rung, the reference first, [K][B·dim]
	v      [][]float64 // V of the last exploration there, each under the model of its rung; those of the reference under the first, [K][B]
	fresh  [][]bool    // walkers that have not been on the last rung since they were drawn
	born   [][]uint64  // scans at which the walkers were drawn
	sizes  *tempering.StepSizes
	began  uint64 // scan at which the measurement began
	steps  []float64
}

// pastRung is a model on the device with its chains.
type pastRung struct {
	theta  *tensors.Tensor
	chains *explore.Chains
}

func (r *pastRung) close() {
	r.chains.Close()
	backend.Release(r.theta)
}

// pastSpec is what the chains of a single rung are made from; drawn ones are those of the reference.
func (s Spec) pastSpec(drawn bool) explore.Spec {
	e := explore.Spec{Network: s.Network, Base: s.onDomain(s.Base), Reference: s.onDomain(s.Reference), Space: s.Space, Domain: s.Domain, Rungs: 1, Chains: s.Chains, Given: !drawn, Sampler: s.Sampler, Kernel: s.Kernel}
	if drawn {
		e.Drawn = s.Chains
	}
	return e
}

func (cfg *TrajectoryConfig) check() error {
	s := cfg.Spec
	switch {
	case s.Network == nil || s.Chains < 1 || len(cfg.Models) == 0:
		return fmt.Errorf("engine: trajectory: %d models, %d ladders, want at least 1 of each", len(cfg.Models), s.Chains)
	case s.Reference == nil:
		return errors.New("engine: trajectory: no reference, want one that can be drawn from")
	case !s.Sampler.Adjusted() || s.Sampler.Learns() || s.Sampler.Slices > 0 || s.Sampler.Independent > 0:
		return fmt.Errorf("engine: trajectory: sampler.kind: %s, want one with a Metropolis test, and without scales that it learns", s.Sampler.Kind)
	}
	n := models.NumParams(s.Network)
	for k, theta := range cfg.Models {
		if len(theta) != n {
			return fmt.Errorf("engine: trajectory: model %d has %d weights, want %d", k, len(theta), n)
		}
	}
	return nil
}

// onChains is the device on which chains of a spec move, so that their models are there too.
func onChains(b *backend.Backend, cache *Programs, s Spec, theta *tensors.Tensor) programs.Device {
	probe := explore.New(programs.On(b, cache), s.pastSpec(false), &theta, s.Seed, 0)
	defer probe.Close()
	return programs.On(probe.Backend(), cache)
}

// NewTrajectory uploads the models to the device. Programs are compiled at their first call, once for all rungs.
func NewTrajectory(b *backend.Backend, cfg TrajectoryConfig) (*Trajectory, error) {
	cfg.Spec.Sampler = cfg.Spec.Sampler.WithDefaults()
	if err := cfg.check(); err != nil {
		return nil, err
	}
	s, k := cfg.Spec, len(cfg.Models)+1
	t := &Trajectory{cfg: cfg, cache: cfg.Programs}
	if t.cache == nil {
		t.cache = &Programs{}
	}
	first := thetaTensor(cfg.Models[0])
	device := onChains(b, t.cache, s, first)
	t.origin = &pastRung{theta: first}
	t.origin.chains = explore.New(device, s.pastSpec(true), &t.origin.theta, s.Seed, 0)
	t.origin.chains.SetRows(make([]float32, s.Chains), make([]float32, s.Chains))
	t.origin.chains.Load(make([]float32, s.Chains*s.dim()), nil)
	ones := slices.Repeat([]float64{1}, s.Sampler.Steps)
	t.origin.chains.SetTables(ones, ones)
	for i, theta := range cfg.Models {
		r := &pastRung{theta: thetaTensor(theta)}
		r.chains = explore.New(device, s.pastSpec(false), &r.theta, s.Seed, uint32(i+1))
		r.chains.SetTables(ones, ones)
		t.rungs = append(t.rungs, r)
	}
	var err error
	if t.sizes, err = tempering.NewStepSizes(len(cfg.Models), max(s.Sampler.TargetAccept(), 0.5)); err != nil {
		t.Close()
		return nil, err
	}
	t.x, t.v, t.fresh, t.born = make([][]float32, k), make([][]float64, k), make([][]bool, k), make([][]uint64, k)
	for i := range k {
		t.fresh[i], t.born[i] = make([]bool, s.Chains), make([]uint64, s.Chains)
		if i > 0 && cfg.Start != nil {
			t.x[i] = slices.Clone(cfg.Start[i-1])
		} else if t.x[i], _, err = t.draw(1<<40 + uint64(i)); err != nil {
			t.Close()
			return nil, err
		}
	}
	t.setSizes()
	return t, nil
}

// Close frees the device memory.
func (t *Trajectory) Close() {
	t.origin.close()
	for _, r := range t.rungs {
		r.close()
	}
	if t.cfg.Programs == nil {
		t.cache.Close()
	}
}

// States returns the states for each of the models, [B·dim] each.
func (t *Trajectory) States() [][]float32 { return t.x[1:] }

// TargetChains returns the states of the last rung, [B·dim].
func (t *Trajectory) TargetChains() ([]float32, error) { return t.x[len(t.x)-1], nil }

// Dim returns the dimension of a state.
func (t *Trajectory) Dim() int { return t.cfg.Spec.dim() }

// draw returns states drawn from the reference, [B·dim], and V of the first model at them.
func (t *Trajectory) draw(at uint64) ([]float32, []float64, error) {
	_, found, err := t.origin.chains.Scan(at, explore.Draw{Perm: identityPerm(t.cfg.Spec.Chains)}, nil)
	if err != nil {
		return nil, nil, err
	}
	x, err := t.origin.chains.Live()
	return x, found.V, err
}

func (t *Trajectory) setSizes() {
	n := t.cfg.Spec.Chains
	t.steps = t.sizes.Factors()
	for k, r := range t.rungs {
		t.steps[k] *= t.cfg.Spec.Sampler.StepSize.Start
		r.chains.SetRows(slices.Repeat([]float32{1}, n), slices.Repeat([]float32{float32(t.steps[k])}, n))
	}
}

// explore makes a scan of chain steps on every rung, and draws the reference again.
func (t *Trajectory) explore() (accept []float64, nonFinite int, err error) {
	if t.x[0], t.v[0], err = t.draw(t.scan); err != nil {
		return nil, 0, err
	}
	for b := range t.fresh[0] {
		t.fresh[0][b], t.born[0][b] = true, t.scan
	}
	for k, r := range t.rungs {
		_, found, err := r.chains.Scan(t.scan, explore.Draw{Starts: t.x[k+1]}, nil)
		if err != nil {
			return nil, 0, err
		}
		if t.x[k+1], err = r.chains.Live(); err != nil {
			return nil, 0, err
		}
		t.v[k+1] = found.V
		accept, nonFinite = append(accept, found.Accept[0]), nonFinite+found.NonFinite
	}
	return accept, nonFinite, nil
}

// ratios returns log π̃_{i+1} − log π̃_i at the states of rung i and at those of rung i+1, for every pair, [K−1][B] each. With log π̃_i =
// log q + V_i the reference is not in them, and V of the reference itself is 0.
func (t *Trajectory) ratios(ctx context.Context) (lower, upper [][]float64, err error) {
	n, k := t.cfg.Spec.Chains, len(t.x)
	lower, upper = make([][]float64, k-1), make([][]float64, k-1)
	lower[0], upper[0] = t.v[0], t.v[1]
	for i := 1; i < k; i++ { // model i at the states of its neighbours
		var x []float32
		if i > 1 {
			x = append(x, t.x[i-1]...)
		}
		if i < k-1 {
			x = append(x, t.x[i+1]...)
		}
		if len(x) == 0 {
			continue
		}
		v, err := t.rungs[i-1].chains.At(ctx, x, 2*n)
		if err != nil {
			return nil, nil, err
		}
		if i > 1 {
			lower[i-1] = minus(v[:n], t.v[i-1])
			v = v[n:]
		}
		if i < k-1 {
			upper[i] = minus(t.v[i+1], v)
		}
	}
	return lower, upper, nil
}

func minus(a, b []float64) []float64 { return floats.SubTo(make([]float64, len(a)), a, b) }

// swap tries the pairs of one parity. It returns the mean acceptance of all, [K−1], and which ladders had a restart, [B]. The ratio has both
// distributions at both states: with only the energy of each state in its own model the acceptance would be too high.
func (t *Trajectory) swap(lower, upper [][]float64) (accept []float64, restarted []bool) {
	n, dim := t.cfg.Spec.Chains, t.Dim()
	for i := range lower {
		sum := 0.0
		for b := range n {
			delta := lower[i][b] - upper[i][b]
			if math.IsNaN(delta) {
				continue
			}
			sum += math.Exp(min(0, delta))
			if uint64(i)%2 != t.scan%2 || !(math.Log(rng.New(t.cfg.Spec.Seed, rng.Swap, t.scan, uint32(i*n+b)).Float64()) < delta) {
				continue
			}
			for d := range dim {
				at := b*dim + d
				t.x[i][at], t.x[i+1][at] = t.x[i+1][at], t.x[i][at]
			}
			t.fresh[i][b], t.fresh[i+1][b] = t.fresh[i+1][b], t.fresh[i][b]
			t.born[i][b], t.born[i+1][b] = t.born[i+1][b], t.born[i][b]
		}
		accept = append(accept, sum/float64(n))
	}
	restarted = slices.Clone(t.fresh[len(t.fresh)-1])
	clear(t.fresh[len(t.fresh)-1])
	return accept, restarted
}

// trajectoryScan has the results of a scan of a [Trajectory].
type trajectoryScan struct {
	ladder.Scan
	// explored has the acceptance rate of the explorer under each model, and swapped that of each pair, [K−1] both.
	explored, swapped []float64
	// nonFinite counts the proposals whose energy was not finite.
	nonFinite int
}

// makeScan explores and swaps. With states, the result has those of the target rung before the swaps, and their energies.
func (t *Trajectory) makeScan(ctx context.Context, states bool) (s trajectoryScan, err error) {
	if err := ctx.Err(); err != nil {
		return s, err
	}
	if s.explored, s.nonFinite, err = t.explore(); err != nil {
		return s, err
	}
	if sp, top := t.cfg.Spec, len(t.x)-1; states {
		s.States = slices.Clone(t.x[top])
		for b, logReference := range sp.logDensities(sp.Reference, s.States) {
			s.Energy = append(s.Energy, -t.v[top][b]-logReference)
		}
	}
	lower, upper, err := t.ratios(ctx)
	if err != nil {
		return s, err
	}
	for i := range lower {
		s.Work = append(s.Work, lower[i], negated(upper[i]))
	}
	s.swapped, s.Restarted = t.swap(lower, upper)
	t.scan++
	return s, nil
}

// Adapt makes scans in which the step sizes change.
func (t *Trajectory) Adapt(ctx context.Context, scans int) error {
	for range scans {
		s, err := t.makeScan(ctx, false)
		if err != nil {
			return err
		}
		if t.cfg.Spec.Sampler.TargetAccept() > 0 {
			t.sizes.Observe(s.explored)
			t.sizes.Move()
			t.setSizes()
		}
	}
	t.began = t.scan
	return nil
}

// Measure makes scans that count, as [Sampler.Round] does.
func (t *Trajectory) Measure(ctx context.Context, o RoundOptions) (*tempering.Round, error) {
	if o.Scans < 1 {
		return nil, errors.New("engine: trajectory: no scans, want at least 1")
	}
	sp, k, n := t.cfg.Spec, len(t.x), t.cfg.Spec.Chains
	began, thinning := runclock.Now(), mixing.Thinning{Limit: maxComparedScans, Eager: true}
	recorder := ladder.NewRecorder(ladder.Options{Rungs: k, Ladders: n, Dim: sp.comparedDim(), Seed: sp.Seed, Energy: true, Work: thinning, Statistics: thinning})
	explored, rejected, nonFinite := make([]float64, k-1), make([]float64, k-1), 0 // sums over the scans
	lazy := &lazyFigures{
		trips: func() float64 {
			return tempering.PredictedTripRate(divided(rejected, recorder.Scans)) * float64(max(recorder.Scans-2*k, 0)*n)
		},
		rhats: func() map[string]float64 {
			return diagnostics.RHats(recorder.Names, grouped(recorder.Statistics.Values))
		},
	}
	for recorder.Scans < o.Scans {
		s, err := t.makeScan(ctx, recorder.Statistics.Due(recorder.Scans))
		if err != nil {
			return nil, err
		}
		s.States = domain.Compared(sp.Domain, s.States)
		recorder.Add(s.Scan)
		nonFinite += s.nonFinite
		for i := range k - 1 {
			explored[i] += s.explored[i]
			rejected[i] += 1 - s.swapped[i]
		}
		if o.Each == nil {
			continue
		}
		if err := o.Each(Standing{recorder.Scans, recorder.TotalRestarts(), runclock.Since(began), lazy}); errors.Is(err, ErrEnough) {
			break
		} else if err != nil {
			return nil, err
		}
	}
	summary := ladder.Summary{Path: tempering.PathTrajectory, Schedule: "deo", Reference: "gaussian", Explorer: sp.Sampler.Kind, ChainSteps: sp.Sampler.Steps,
		StepSizes: append([]float64{0}, t.steps...), Accept: append([]float64{1}, divided(explored, recorder.Scans)...),
		Rejections: divided(rejected, recorder.Scans), Attempts: uint64(recorder.Scans * n / 2), LogMass: sp.logMass(sp.Reference)}
	for i := range k {
		summary.Betas = append(summary.Betas, float64(i)/float64(k-1))
	}
	if sp.Space.Discrete() {
		summary.Reference = "sites"
	}
	r := recorder.Round(summary)
	r.Discrete, r.TargetAccept = sp.Sampler.Discrete(), sp.Sampler.TargetAccept()
	r.RHat, r.Old, r.NonFinite = lazy.rhats(), t.Old(), uint64(nonFinite)
	r.Trips, r.TripRate = r.Restarts, float64(r.Restarts)/float64(n*r.Scans)
	r.Seconds, r.Gradients = runclock.Since(began).Seconds(), uint64(r.Scans*len(t.rungs)*sp.pastSpec(false).Gradients())
	return r, nil
}

// divided returns the means that sums over n scans give.
func divided(sums []float64, n int) (means []float64) {
	for _, sum := range sums {
		means = append(means, sum/float64(n))
	}
	return means
}

// Old returns the number of walkers per ladder that were drawn before the measurement began.
func (t *Trajectory) Old() (old float64) {
	for _, ladder := range t.born[1:] {
		for _, born := range ladder {
			if born < t.began {
				old += 1 / float64(t.cfg.Spec.Chains)
			}
		}
	}
	return old
}

// groups is how many groups of ladders R̂ compares along past models.
const groups = 8

// grouped joins the ladders of a group to one chain, scan by scan. A state stays for long in a narrow mode, so that a single ladder says little
// of how much the modes weigh, however well all of them do together: this is nested R̂ (Margossian, Hoffman, Sountsov, Riou-Durand, Vehtari and
// Gelman 2024). Every second group begins at the data. With fewer than two ladders a group they stay alone.
func grouped(series [][][]float64) [][][]float64 {
	if len(series[0]) < 2*groups {
		return series
	}
	out := make([][][]float64, len(series))
	for i, ladders := range series {
		out[i] = make([][]float64, groups)
		for scan := range ladders[0] {
			for b := range len(ladders) / groups * groups {
				out[i][b%groups] = append(out[i][b%groups], ladders[b][scan])
			}
		}
	}
	return out
}
