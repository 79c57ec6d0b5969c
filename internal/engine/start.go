package engine

import (
	"context"
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// StartAt draws the first states and makes the first scans, with weights in the flat order of the network's parameters. Chains must begin
// where the energy is finite: if these scans find an energy that is not, all starts are checked, those without a finite energy are drawn
// again, and the scans are repeated.
func (t *TemperedChains) StartAt(theta []float32) error {
	t.given = true
	return t.startAt(context.Background(), theta)
}

// startAt starts the chains. On noise levels that is a descent of many evaluations, which ends with ctx.
func (t *TemperedChains) startAt(ctx context.Context, theta []float32) error {
	sp := t.cfg.Spec
	columns := sp.Chains
	if sp.pooled() {
		columns = sp.Pool
	}
	rows := make([]float32, sp.Rungs*columns*sp.dim())
	if sp.noisy() != nil {
		if err := t.begin(theta, rows, nil); err != nil {
			return err
		}
		return t.descend(ctx)
	}
	if sp.Context > 0 {
		return t.startConditional(theta, rows)
	}
	t.fillColumns(rng.InitChains, 0, rows, columns, nil)
	if err := t.placeFirstStates(rows, columns); err != nil {
		return err
	}
	if nonFinite, err := t.startWith(theta, rows); err != nil || !nonFinite || sp.FromData {
		return err
	}
	if redrawn, err := t.redrawStarts(theta, rows, columns); err != nil || !redrawn {
		return err
	}
	_, err := t.startWith(theta, rows)
	return err
}

// placeFirstStates writes those of [TrainerConfig.FirstStates] into rows, [rungs·columns·dim].
func (t *TemperedChains) placeFirstStates(rows []float32, columns int) error {
	if t.cfg.FirstStates == nil {
		return nil
	}
	given, err := t.cfg.FirstStates()
	if err != nil {
		return err
	}
	sp, dim := t.cfg.Spec, t.cfg.Spec.dim()
	given = given[max(0, len(given)-sp.Rungs):]
	for k, states := range given {
		rung := sp.Rungs - len(given) + k
		for column := range columns {
			from := (sp.firstColumn() + column) % (len(states) / dim)
			confine(&sp, rows[(rung*columns+column)*dim:][:dim], backend.To64(states[from*dim:][:dim]))
		}
	}
	return nil
}

// confine writes a state, folded into the walls of the sampler and into the domain.
func confine(sp *Spec, into []float32, state []float64) {
	box, walled := sp.Sampler.Bounds()
	for i, v := range state {
		if walled {
			v = box.Fold(v)
		}
		into[i] = float32(v)
	}
	sp.Domain.Fold(into[:len(state)])
}

// startWith makes the first scans from given states of all columns. nonFinite reports whether they found an energy that is not finite; it is
// the same in all processes of a group.
func (t *TemperedChains) startWith(theta, rows []float32) (nonFinite bool, err error) {
	sp := t.cfg.Spec
	live, pool := rows, []float32(nil)
	if sp.pooled() {
		live, pool = make([]float32, sp.rows()*sp.dim()), rows
		t.plan.Write = slices.Repeat([]int32{-1}, sp.Chains) // no rows to write back yet
	}
	if err := t.begin(theta, live, pool); err != nil {
		return false, err
	}
	if !sp.FromData && !sp.rowLadders() {
		if err := t.warmUp(); err != nil {
			return false, err
		}
	}
	for range t.cfg.Tempering.Scans {
		if _, err := t.Explore(); err != nil {
			return false, err
		}
	}
	return t.nonFinite, nil
}

// begin resets everything to the first step, with the given weights, states of the chains, and states of the replay buffer. It makes no scan.
func (t *TemperedChains) begin(theta, live, pool []float32) error {
	if err := t.rewind(); err != nil {
		return err
	}
	first := t.group.NewState(theta, live, pool)
	first.Past = t.firstPast(first.Theta)
	if err := t.group.Load(first); err != nil {
		return err
	}
	t.perm, t.nonFinite = identityPerm(t.cfg.Spec.rows()), false
	t.equalWeights()
	return t.setSteps(0)
}

// redrawStarts draws those of the first states [rungs·columns·dim] again at which the energy is not finite, and reports whether there were
// any.
func (t *TemperedChains) redrawStarts(theta, rows []float32, columns int) (redrawn bool, err error) {
	sp := t.cfg.Spec
	dim, drawn := sp.dim(), 0
	if sp.drawn() > 0 { // rung 0 has new states at every scan
		drawn = columns
	}
	good := func(x []float64) ([]bool, error) {
		energies, err := t.theta.EnergiesUnder(theta, backend.To32(x))
		ok := make([]bool, len(energies))
		for i, e := range energies {
			ok[i] = stats.IsFinite(e)
		}
		return ok, err
	}
	x := backend.To64(rows[drawn*dim:])
	ok, err := good(x)
	if err != nil || !slices.Contains(ok, false) {
		return false, err
	}
	if t.cfg.Buffer.Init == "point" {
		return false, fmt.Errorf("engine: buffer.point: %v: the energy is not finite there, give a point with a finite energy", t.cfg.Buffer.Point)
	}
	draw := t.startDistribution()
	err = samplers.Starts{Rows: len(ok), Dim: dim, Good: good, Draw: func(row, n int, into []float64) {
		rung, column := (drawn+row)/columns, (drawn+row)%columns
		z := rng.New(sp.Seed, rng.InitChains, uint64(n), uint32((sp.firstColumn()+column)*sp.Rungs+rung))
		state := make([]float32, dim)
		draw(z, rung, state)
		copy(into, backend.To64(state))
	}}.Settle(x, ok)
	if err != nil {
		return false, fmt.Errorf("engine: %w", err)
	}
	copy(rows[drawn*dim:], backend.To32(x))
	return true, nil
}

// startFunc draws the first state of a chain on a rung.
type startFunc func(z *rng.Stream, rung int, into []float32)

// startDistribution returns the distribution of the first states that buffer.init names.
func (t *TemperedChains) startDistribution() startFunc {
	sp, init, dim := t.cfg.Spec, t.cfg.Buffer.Init, t.cfg.Spec.dim()
	mean, std, state := make([]float64, dim), make([]float64, dim), make([]float64, dim)
	q, initial := sp.Gaussian(), sp.Initial()
	for i := range std {
		switch {
		case t.ring():
			std[i] = jitter
		case init != "normal" && q != nil:
			mean[i], std[i] = q.Mean[i], q.Std[i]
		default:
			std[i] = 1
		}
	}
	sites, ok := initial.(*models.Sites)
	if !ok {
		sites = new(models.UniformSites(sp.Space))
	}
	if init == "normal" || t.ring() {
		initial = nil
	}
	return func(z *rng.Stream, rung int, into []float32) {
		switch {
		case init == "point":
			copy(state, t.cfg.Buffer.Point)
		case init == "data" && (rung == sp.Rungs-1 || q == nil && sp.Reference == nil || sp.Wall() != nil || sp.Domain != nil):
			// The hotter rungs start at the reference, unless the network alone is the energy: it may then have hard cores.
			copy(state, t.cfg.dataRow(z.IntN, dim))
		case sp.Space.Discrete():
			sp.Space.Expand(sites.Draw(z.Float64), into)
			return
		case init == "uniform":
			lo, hi := -1.0, 1.0
			if r := t.cfg.Buffer.Range; len(r) == 2 {
				lo, hi = r[0], r[1]
			}
			for i := range state {
				state[i] = lo + float64((hi-lo)*z.Float64())
			}
		case is[restrictedMixture](initial):
			copy(state, initial.(restrictedMixture).Draw(z))
		case is[*models.NormalMixture](initial):
			initial.(*models.NormalMixture).Draw(z.Float64, z.Normal, state)
		default:
			for i := range state {
				state[i] = mean[i] + float64(std[i]*z.Normal())
			}
		}
		confine(&sp, into, state)
	}
}
