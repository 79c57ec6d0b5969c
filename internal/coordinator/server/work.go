package server

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/blobs"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/internal/training"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// drivers has the drivers of this coordinator: while it leads, one for each admitted experiment. It is safe for concurrent use.
type drivers struct {
	site

	mu       sync.Mutex
	all      map[ledger.ID]*driver
	outlines map[ledger.ID]outline // see outlineOf

	former sync.Mutex // held while records of earlier versions are added to a history
}

func newDrivers(s site) *drivers {
	s.trials = newTrials()
	return &drivers{site: s, all: map[ledger.ID]*driver{}, outlines: map[ledger.ID]outline{}}
}

// start starts the driver of an experiment.
func (d *drivers) start(lead context.Context, exp ledger.Experiment) Driver {
	d.mu.Lock()
	defer d.mu.Unlock()
	var before failures
	if last := d.all[exp.ID]; last != nil && last.ended() {
		before = last.after
	}
	one := drive(lead, d.site, exp, before)
	d.all[exp.ID] = one
	return one
}

// tidyEvery is the time between two searches for remains of deleted experiments.
const tidyEvery = time.Minute

// repeat does a chore at once and then after each pause, until ctx ends. It logs a failure as a warning about what.
func repeat(ctx context.Context, log *slog.Logger, what string, pause time.Duration, chore func(context.Context) error) {
	for {
		if err := chore(ctx); err != nil && ctx.Err() == nil {
			log.Warn(what, "error", err)
		}
		select {
		case <-time.After(pause):
		case <-ctx.Done():
			return
		}
	}
}

// forget deletes data of experiments that are no longer in the ledger.
func (d *drivers) forget(ctx context.Context) error {
	there := map[ledger.ID]bool{}
	_, _, err := d.node.View(ctx, consensus.Leader, func(st *ledger.State) {
		for e := range st.All() {
			there[e.ID] = true
		}
	})
	if err != nil {
		return err
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	gone := func(id ledger.ID) bool {
		if there[id] {
			return false
		}
		one := d.all[id]
		return one == nil || one.ended()
	}
	maps.DeleteFunc(d.outlines, func(id ledger.ID, _ outline) bool { return gone(id) })
	if err := d.deleteLegacyMetrics(gone); err != nil {
		return err
	}
	maps.DeleteFunc(d.all, func(id ledger.ID, _ *driver) bool { return gone(id) })
	return nil
}

// ended reports whether the driver has written everything.
func (d *driver) ended() bool {
	select {
	case <-d.done:
		return true
	default:
		return false
	}
}

// Settle implements [Work].
func (d *drivers) Settle(ctx context.Context) {
	d.mu.Lock()
	var all []*driver
	for _, one := range d.all {
		all = append(all, one)
	}
	d.mu.Unlock()
	var wait sync.WaitGroup
	for _, one := range all {
		wait.Go(func() { one.cut(ctx) })
	}
	wait.Wait()
}

// of returns the driver of an experiment; nil if there is none.
func (d *drivers) of(exp ledger.ID) *driver {
	d.mu.Lock()
	defer d.mu.Unlock()
	if one := d.all[exp]; one != nil && !one.ended() {
		return one
	}
	return nil
}

// Facts implements [Work].
func (d *drivers) Facts(exp ledger.ID) (Facts, bool) {
	one := d.of(exp)
	if one == nil {
		return Facts{}, false
	}
	return one.Facts(), true
}

// Page implements [pictured].
func (d *drivers) Page(exp ledger.ID) *dashboard.Live {
	if one := d.of(exp); one != nil {
		return one.page
	}
	return nil
}

// Draining implements [Work].
func (d *drivers) Draining(exp ledger.ID, replica string) bool {
	fleet, err := d.fleet(exp)
	return err == nil && fleet.Draining(replica)
}

// Drain implements [Work].
func (d *drivers) Drain(_ context.Context, exp ledger.ID, replica string) error {
	if fleet, err := d.fleet(exp); err != nil {
		return err
	} else if !fleet.Drain(replica) {
		return api.Errorf(api.NotFound, "replica %s has no lease", replica)
	}
	return nil
}

// Evict implements [Work].
func (d *drivers) Evict(_ context.Context, exp ledger.ID, replica string) error {
	fleet, err := d.fleet(exp)
	if err != nil {
		return err
	}
	fleet.Evict(replica)
	return nil
}

func (d *drivers) fleet(exp ledger.ID) (*coordinator.Fleet, error) {
	if one := d.of(exp); one != nil {
		if fleet := one.reach(); fleet != nil {
			return fleet, nil
		}
	}
	return nil, api.Errorf(api.Conflict, "no driver works on the experiment")
}

// outlineOf returns the outline of an experiment. It is parsed once, and again after a change of the ladder.
func (d *drivers) outlineOf(exp ledger.Experiment) (*training.Outline, error) {
	d.mu.Lock()
	it, ok := d.outlines[exp.ID]
	d.mu.Unlock()
	if ok && bytes.Equal(it.spec, exp.Spec) {
		return it.Outline, nil
	}
	read, err := readOutline(exp.Spec, exp.Dir)
	if err != nil {
		return nil, fmt.Errorf("experiment %s: %w", exp.Name, err)
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	d.outlines[exp.ID] = read
	return read.Outline, nil
}

// Shards implements [Work].
func (d *drivers) Shards(exp ledger.Experiment) ([]api.Shard, error) {
	outline, err := d.outlineOf(exp)
	if err != nil {
		return nil, err
	}
	var out []api.Shard
	for group := range outline.Layout.Groups {
		for _, place := range outline.Layout.Shards(group) {
			s := api.Shard{Meta: api.Kind("Shard"), Shard: place.ID, Group: uint32(group),
				Rows: uint32((place.Rungs[1] - place.Rungs[0]) * (place.Ladders[1] - place.Ladders[0]))}
			if outline.Layout.Placement == "rung" {
				rung := place.Rungs[0]
				s.Rung = &rung
			}
			out = append(out, s)
		}
	}
	return out, nil
}

// Ladder implements [Work].
func (d *drivers) Ladder(ctx context.Context, exp ledger.Experiment) (api.Ladder, error) {
	if one := d.of(exp.ID); one != nil {
		if v, ok := one.chains(); ok {
			return ladderOf(v), nil
		}
	}
	_, books, err := d.books(ctx, exp)
	if err != nil {
		return api.Ladder{}, err
	}
	b := books[0]
	if b.Live == nil {
		return api.Ladder{}, api.Errorf(api.NotFound, "experiment %s has a single rung", exp.Name)
	}
	v := view{step: uint64(b.Step), betas: b.Betas}
	if b.Models != nil {
		v.models = []int{-1}
		for _, step := range b.Models {
			v.models = append(v.models, int(step))
		}
		v.models = append(v.models, b.Step)
	}
	for k := range b.Live.Attempts {
		v.stats.Pairs = append(v.stats.Pairs, tempering.PairStats{Attempts: b.Live.Attempts[k], Accepted: b.Live.Accepted[k], AlphaSum: b.Live.AlphaSum[k]})
	}
	for c := range b.Live.Trips {
		v.stats.Restarts, v.stats.Trips = v.stats.Restarts+b.Live.Restarts[c], v.stats.Trips+b.Live.Trips[c]
	}
	if b.Scan > 0 {
		v.tripRate = float64(v.stats.Trips) / float64(b.Scan)
	}
	return ladderOf(v), nil
}

// ladderOf converts a ladder for clients. Numbers that are not known yet are left out.
func ladderOf(v view) api.Ladder {
	out := api.Ladder{Meta: api.Kind("Ladder"), Step: v.step, Restarts: v.stats.Restarts, RoundTrips: v.stats.Trips, RoundTripRate: v.tripRate}
	for k, beta := range v.betas {
		r := api.Rung{Meta: api.Kind("Rung"), Rung: uint32(k), Beta: beta}
		if k < len(v.models) {
			r.ModelStep = &v.models[k]
		}
		if k < len(v.sizes) {
			r.StepSize = v.sizes[k]
		}
		if k < len(v.accept) {
			r.ExplorerAccept = &v.accept[k]
		}
		if k < len(v.stats.Pairs) && v.stats.Pairs[k].Attempts > 0 {
			p := v.stats.Pairs[k]
			accept := p.AlphaSum / float64(p.Attempts)
			r.SwapAccept, r.SwapAttempts, r.SwapAccepted = &accept, p.Attempts, p.Accepted
		}
		out.Rungs = append(out.Rungs, r)
	}
	if attempts := v.stats.Attempts(); attempts > 0 {
		out.Barrier, _ = tempering.Barrier(v.stats.Rejections(), float64(attempts))
	}
	return out
}

// Buffer implements [Work].
func (d *drivers) Buffer(ctx context.Context, exp ledger.Experiment) (api.Buffer, error) {
	cut, books, err := d.books(ctx, exp)
	if err != nil {
		return api.Buffer{}, err
	}
	s := cuts.BufferOf(books).Stats()
	return api.Buffer{Meta: api.Kind("Buffer"), Step: uint64(s.Step), Groups: uint32(s.Groups), Columns: uint64(s.Columns), Live: uint64(s.Live),
		Rungs: uint32(len(s.Rungs)), Dim: uint64(s.Dim), AgeMin: s.AgeMin, AgeMean: s.AgeMean, AgeMax: s.AgeMax, Bytes: s.Bytes, Fill: cuts.Fill(cut)}, nil
}

// books returns the chains of the last cut and their records, by group.
func (d *drivers) books(ctx context.Context, exp ledger.Experiment) (cut *checkpoint.Cut, out []*cuts.ChainRecord, err error) {
	if cut, err = d.lastChains(ctx, exp); err != nil {
		return nil, nil, err
	}
	out, err = cuts.ReadGroups(cut)
	if errors.Is(err, cuts.ErrNoChains) {
		err = api.Errorf(api.NotFound, "experiment %s does not keep chains between steps", exp.Name)
	}
	return cut, out, err
}

// lastChains reads only the chains of the last cut.
func (d *drivers) lastChains(ctx context.Context, exp ledger.Experiment) (*checkpoint.Cut, error) {
	if len(exp.Cuts) == 0 {
		return nil, api.Errorf(api.NotFound, "experiment %s has no checkpoint yet", exp.Name)
	}
	manifest, err := d.node.Blob(ctx, exp.Cuts[len(exp.Cuts)-1].Manifest)
	if err != nil {
		return nil, err
	}
	index, err := checkpoint.ParseIndex(manifest)
	if err != nil {
		return nil, err
	}
	for {
		cut, err := cuts.Only(index, cuts.ChainsFile).Load(func(file checkpoint.File) (io.ReadCloser, error) {
			content, _, err := d.node.OpenBlob(ctx, file.SHA256)
			return content, err
		}, 1, nil)
		if !errors.Is(err, blobs.ErrCorrupt) { // a damaged copy has been moved away, and is fetched again
			return cut, err
		}
	}
}
