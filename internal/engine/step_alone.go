package engine

import (
	"errors"

	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/internal/engine/explore"
)

// This file has the step of a group with one shard, which sends nothing.

// JoinedFrom is the step from which on learning and a short scan are one call of one program. With short steps this saves a tenth of the
// time or more, but the program takes as long to compile as the two separate ones, and is compiled while these are running. It depends only
// on the step, so that a training has the same bits regardless of interruptions. On a GPU, where every call costs a transfer and a wait,
// they are one call from the first step on.
const JoinedFrom = 1000

// trainsAlone reports whether a step is one program of learning and one scan. Noise levels and counts need the host in between.
func (g *learningGroup) trainsAlone() bool {
	return g.alone && g.spec.noisy() == nil && g.counting == nil
}

// joined reports whether learning and the scan of a step are one call.
func (g *learningGroup) joined(step int) bool {
	return g.onOneDevice() && g.shards[0].Whole() && (step >= JoinedFrom || g.onGPU())
}

// trainAlone learns and explores on one device, in two calls or in one.
func (g *learningGroup) trainAlone(scan uint64, step int, learn programs.Program, d explore.Draw) (Result, error) {
	run := g.learnThenScan
	if g.joined(step) {
		run = g.learnAndScan
	} else if step >= JoinedFrom/4 && !g.joining && g.joined(JoinedFrom) {
		g.joining = true
		g.theta.Device.Ahead(g.shards[0].Joined(scan, d, &learn))
	}
	scores, found, err := run(scan, learn, d)
	if err != nil {
		return Result{}, err
	}
	r := g.result([]explore.Found{found})
	r.score(scores, g.theta.Parts())
	return r, nil
}

// learnAndScan makes a step in one call.
func (g *learningGroup) learnAndScan(scan uint64, learn programs.Program, d explore.Draw) (scores []float32, found explore.Found, err error) {
	defer g.computes("gradient, optimizer and chain steps")()
	return g.shards[0].Scan(scan, d, &learn)
}

// learnThenScan makes a step in two calls.
func (g *learningGroup) learnThenScan(scan uint64, learn programs.Program, d explore.Draw) (scores []float32, found explore.Found, err error) {
	learning := g.computes("gradient and optimizer")
	learned, err := g.theta.Device.Run(learn)
	learning()
	if err != nil {
		return nil, found, err
	}
	defer g.computes("chain steps")()
	_, found, err = g.shards[0].Scan(scan, d, nil)
	scores, reading := programs.ReadOnce(learned[0]) // read after the scan has started, so that the scan need not wait
	return scores, found, errors.Join(err, reading)
}

// scanAlone is [group.scanShards] for a ladder of temperatures in one shard.
func (g *group) scanAlone(scan uint64, d explore.Draw) ([]explore.Found, [][]float64, error) {
	_, found, err := g.shards[0].Scan(scan, d, nil)
	return []explore.Found{found}, nil, err
}

// resultAlone returns the result of that shard's scan.
func (g *group) resultAlone(found []explore.Found, around [][]float64) Result {
	r := g.result(found)
	if both := g.gatherAround(around); both != nil {
		r.Below, r.Above = both[:len(r.V)], both[len(r.V):]
	}
	return r
}
