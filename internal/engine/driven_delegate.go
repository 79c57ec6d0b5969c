package engine

import (
	"bytes"
	"encoding/gob"
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/engine/explore"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file lets other processes make the scans of driven chains. Their caller reads and may change the states in every step, so unlike
// the shards of a sampler these keep nothing: a task has the states, and the answer brings them back.

// scanTask is everything that a scan of a shard depends on, besides the configuration and [driven.Setup].
type scanTask struct {
	Shard        int
	Scan, Seed   uint64
	Betas, Steps []float32        // by row
	Reference    *models.Gaussian // nil unless it moves
	Draw         explore.Draw
	Live         []byte // the states, in float32
}

// Delegate hands the scans of the shards to do, or with nil takes them back. do is called for all shards at once, and must return what
// ScanShard does: of these chains, or of others that have followed the last Setup.
func (d *driven) Delegate(do func(shard int, task []byte) (answer []byte, err error)) {
	g := d.t.group
	if g.scanElsewhere = nil; do == nil {
		return
	}
	g.scanElsewhere = func(shard int, scan uint64, draw explore.Draw) (found explore.Found, err error) {
		chains := g.shards[shard]
		live, err := chains.Live()
		if err != nil {
			return found, err
		}
		task := scanTask{Shard: shard, Scan: scan, Seed: chains.Seed, Betas: g.byRow(g.betas)[shard], Steps: g.byRow(g.steps)[shard], Draw: draw, Live: Bytes(live)}
		if g.spec.Variational {
			task.Reference = &d.t.adapting.reference
		}
		data, err := encodeGob(task)
		if err != nil {
			return found, err
		}
		if data, err = do(shard, data); err != nil {
			return found, err
		}
		const results = 4 // arrays that ScanShard puts first
		numbers, rest, err := unpackArrays[float64](data, results)
		if err != nil || len(numbers) != results || len(numbers[3]) != 1 {
			return found, fmt.Errorf("engine: an answer of %d bytes is not that of a shard", len(data))
		}
		return explore.Found{V: numbers[0], V0: numbers[1], Accept: numbers[2], NonFinite: int(numbers[3][0])}, g.loadShard(shard, rest)
	}
}

// ScanShard answers a task of Delegate, and replaces the states of that shard. Tasks for different shards may run at once.
func (d *driven) ScanShard(data []byte) ([]byte, error) {
	g := d.t.group
	var task scanTask
	if err := gob.NewDecoder(bytes.NewReader(data)).Decode(&task); err != nil {
		return nil, fmt.Errorf("engine: task of a shard: %w", err)
	}
	if task.Shard < 0 || task.Shard >= len(g.shards) {
		return nil, fmt.Errorf("engine: task of shard %d, want one of %d", task.Shard, len(g.shards))
	}
	chains := g.shards[task.Shard]
	chains.Seed = task.Seed
	chains.SetRows(task.Betas, task.Steps)
	if task.Reference != nil && g.spec.Variational {
		chains.SetReference(*task.Reference)
	}
	if err := g.loadShard(task.Shard, task.Live); err != nil {
		return nil, err
	}
	_, found, err := chains.Scan(task.Scan, task.Draw, nil)
	if err != nil {
		return nil, err
	}
	live, err := chains.Live()
	return append(packArrays(nil, found.V, found.V0, found.Accept, []float64{float64(found.NonFinite)}), Bytes(live)...), err
}

// loadShard gives a shard states in float32.
func (g *group) loadShard(shard int, data []byte) error {
	live, err := Numbers[float32](data)
	if want := g.places[shard].Rows() * g.spec.dim(); err != nil || len(live) != want {
		return fmt.Errorf("engine: shard %d: %d bytes do not have its %d numbers", shard, len(data), want)
	}
	g.shards[shard].Load(live, nil)
	return nil
}
