package engine

import (
	"errors"
	"fmt"
	"slices"
	"sync"

	"github.com/kelvin-ebm/kelvin/internal/engine/averaging"
	"github.com/kelvin-ebm/kelvin/internal/engine/collective"
)

// shardGroup lets the shards of a group make an optimizer step together, also across processes.
type shardGroup struct {
	layout Layout
	group  int
	places []Place
	held   []bool // whether the shard of each place is local
	mesh   Mesh
	sync   bool   // averages the gradients of all groups at every step; their leads make the same calls
	alone  bool   // there is only one shard, and nothing is sent
	call   uint64 // number of calls that used the mesh: the same on every process

	rounded *allReduce // of the leads; nil unless sync has a format
	// stepCalls are the calls of the last two optimizer steps, the earlier one first.
	stepCalls [2]uint64

	exchanges *collective.Step // see plan; nil before the first optimizer step
}

// newShardGroup returns the shards of a group; local has the ids of the local shards, nil for all.
func newShardGroup(layout Layout, group int, local []uint32, mesh Mesh) shardGroup {
	if mesh == nil {
		mesh = &LocalMesh{}
	}
	p := shardGroup{layout: layout, group: group, places: layout.Shards(group), mesh: mesh, alone: layout.PerGroup() == 1}
	for _, place := range p.places {
		p.held = append(p.held, local == nil || slices.Contains(local, place.ID))
	}
	return p
}

// synchronise makes all groups of the layout average their gradients at every step; travel says how these are sent.
func (p *shardGroup) synchronise(travel averaging.Config) {
	p.sync = p.layout.Groups > 1
	p.alone, p.rounded = p.alone && !p.sync, newAllReduce(p.sync, travel)
}

// sumsAcrossGroups reports whether one reduction in float32 adds the gradients of all shards of all groups.
func (p *shardGroup) sumsAcrossGroups() bool { return p.sync && p.rounded == nil }

// delays reports whether a step applies the gradient of the step before it.
func (p *shardGroup) delays() bool { return p.rounded != nil && p.rounded.delays }

// traced is a [Mesh] that records a timeline.
type traced interface {
	// Computes starts a span of computation, and returns the function that ends it.
	Computes(what string) (end func())
}

// computes starts a span in the timeline of the mesh, if it has one, and returns the function that ends it.
func (p *shardGroup) computes(what string) (end func()) {
	if t, ok := p.mesh.(traced); ok {
		return t.Computes(what)
	}
	return func() {}
}

// release drops the blobs that the local shards posted before a call.
func (p *shardGroup) release(call uint64) {
	if p.delays() { // Other leads may still be in the exchange before the last.
		call = min(call, p.stepCalls[0])
	}
	for i, place := range p.places {
		if p.held[i] {
			p.mesh.Release(place.ID, call)
		}
	}
}

// key returns the key of a blob that a shard posts for all in this call; keyTo is for one other shard, and leadKey for blobs of the lead.
func (p *shardGroup) key(kind Kind, from int) Key {
	return Key{Shard: p.places[from].ID, Kind: kind, Scan: p.call}
}

func (p *shardGroup) keyTo(kind Kind, from, to int) Key {
	key := p.key(kind, from)
	key.To = p.places[to].ID
	return key
}

func (p *shardGroup) leadKey(kind Kind) Key { return p.key(kind, p.layout.Lead()) }

// each calls f for every local shard, in parallel. A single one uses the caller's goroutine, so that its replica does not grow a new stack
// for every program that it runs.
func (p *shardGroup) each(f func(i int) error) error {
	call := func(i int) error {
		if err := f(i); err != nil {
			return fmt.Errorf("shard %d: %w", p.places[i].ID, err)
		}
		return nil
	}
	if first := slices.Index(p.held, true); first >= 0 && !slices.Contains(p.held[first+1:], true) {
		return call(first)
	}
	errs := make([]error, len(p.places))
	var wait sync.WaitGroup
	for i, held := range p.held {
		if held {
			wait.Go(func() { errs[i] = call(i) })
		}
	}
	wait.Wait()
	return errors.Join(errs...)
}
