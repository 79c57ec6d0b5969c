package posterior

import (
	"fmt"
	"math"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/engine/ladder"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file keeps a run within Options.MaxCalls and Options.Time. The phases end by themselves at shares of both, see [run.late]. What is
// under way then may still be long if a call is slow, so the target has hard limits too, beyond which every point is outside.

const (
	// MinCalls is the lowest Options.MaxCalls.
	MinCalls = 100
	// overtime is the share of Options.Time at which evaluations stop. It lets a scan end that has begun in time.
	overtime = 1.2
	// Of Options.MaxCalls, checkCalls are kept for the checks after the last scan, and frontEndCalls for a front end, which tries the
	// function before the run.
	checkCalls, frontEndCalls = 128 + nanProbes, 32
)

// limits stop the evaluations of a target.
type limits struct {
	maxCalls        uint64    // of target.gradients; 0 for none
	deadline        time.Time // zero for none
	spent           bool      // a fork's parent has no calls left
	secondsPerPoint float64   // in the last call; 0 before the first
	refused         bool      // some point was not evaluated
}

// setLimits gives the target those of the options. An energy of known cost is on a tape, and too fast to need a deadline.
func (r *run) setLimits() {
	if r.MaxCalls > 0 {
		r.maxGradients, r.maxCalls = r.MaxCalls, r.MaxCalls-frontEndCalls
	}
	if r.Time > 0 && r.Cost == 0 {
		r.deadline = r.began.Add(time.Duration(overtime * float64(r.Time)))
	}
}

// allowed returns how many of n points the next call may have. The deadline waits for a first point inside, without which there is no result.
func (t *target) allowed(n int) int {
	const firstCall = 4 // points, before anything is known of their cost
	if t.spent {
		return 0
	}
	if t.maxCalls > 0 {
		n = int(min(uint64(n), t.maxCalls-min(t.gradients, t.maxCalls)))
	}
	if t.deadline.IsZero() {
		return n
	}
	left := runclock.Until(t.deadline).Seconds()
	switch {
	case left <= 0 && stats.IsFinite(t.lowest):
		return 0
	case left <= 0 || t.secondsPerPoint == 0:
		return min(n, firstCall)
	}
	return int(min(float64(n), math.Ceil(left/t.secondsPerPoint/2)))
}

// forFork returns the limits of a fork. It cannot count the calls of the others, so it makes all of its move or none.
func (t *target) forFork() limits {
	return limits{deadline: t.deadline, secondsPerPoint: t.secondsPerPoint, spent: t.maxCalls > 0 && t.gradients >= t.maxCalls}
}

// outOfCalls reports whether another scan and the checks may exceed Options.MaxCalls.
func (w *openRound) outOfCalls() bool {
	scan := (w.allGradients() - w.gradientsBefore) / uint64(w.scans())
	return w.MaxCalls > 0 && w.allGradients()+2*scan+uint64((drawnAhead+thinProposals)*w.Ladders)+checkCalls > w.maxCalls
}

// countsCalls reports whether calls are the cost that the user cares about.
func (r *run) countsCalls() bool { return r.NoGradients || r.MaxCalls > 0 }

// checkBudget adds a finding to the last round if a limit has ended the run before its work was done. shortfall is that of the round. The
// time alone ends a run with gradients between two scans, and leaves the verdict to its chains.
func (r *run) checkBudget(round *tempering.Round, ended string, shortfall float64) {
	if !(r.refused && !r.cutShort || r.countsCalls() && (r.cutShort || (ended == "calls" || ended == "time") && !(shortfall <= 1))) {
		return
	}
	limit, remedy := "the time ran out", advice.Larger("time", 0)
	if r.MaxCalls > 0 && (r.Time == 0 || float64(r.allGradients())/float64(r.MaxCalls) > runclock.Since(r.began).Seconds()/r.Time.Seconds()) {
		limit, remedy = fmt.Sprintf("the %d calls ran out", r.MaxCalls), advice.Larger("max-calls", 4*float64(r.MaxCalls))
	}
	problem := limit + " before the requested precision"
	if _, effective, _, _ := round.Yield(); r.cutShort {
		problem = limit + " during the search for modes"
	} else if effective > 0 && round.LogZ != nil {
		problem += fmt.Sprintf(", at an ESS of %.0f and log Z %.2f ± %.2f", effective, round.LogZ.Bridge, round.LogZ.BridgeErr)
	}
	ladder.AddCheck(round, advice.Finding{Code: "budget", Level: "warn", Problem: problem, Remedies: []advice.Remedy{remedy.Say("allow more")}})
}

// nextCall returns how many of some points the next call may have, and how many evaluations that counts as: a point at a bound takes two.
func (t *target) nextCall(points []point) (n, calls int) {
	n = t.allowed(len(points))
	if !t.blackBox && t.maxCalls == 0 {
		return n, n
	}
	for ; ; n /= 2 {
		calls = n
		for _, edge := range t.atEdges(points[:n]) {
			if edge != nil {
				calls++
			}
		}
		if n == 0 || t.maxCalls == 0 || t.gradients+uint64(calls) <= t.maxCalls {
			return n, calls
		}
	}
}

// forChecks returns the target for evaluations after the last scan. Only those of a black box are counted.
func (t *target) forChecks() *target {
	if t.blackBox {
		return t
	}
	return t.fork()
}
