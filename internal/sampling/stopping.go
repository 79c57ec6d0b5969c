package sampling

import (
	"context"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/compute/mixing"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file decides when the measured scans of a ladder end.

// Until has rules for ending the measured scans. The first rule that is met ends them; zero means no rule.
type Until struct {
	Restarts uint64        // tempered restarts, over all ladders
	Time     time.Duration // time for these scans
	RHat     float64       // largest split R̂ of the target chains, above 1
	LogZ     *ForLogZ
}

// ForLogZ ends the scans as soon as log Z is probably reliable, or certainly cannot become so within the allowed number.
type ForLogZ struct {
	After    int    // smallest number of scans
	Within   int    // largest number of scans
	Restarts uint64 // required number, over all ladders
	Expect   bool   // also end the scans if R̂ is so large that it will not be small enough within them

	precision Precision // see [UntilPrecise]
}

// due reports whether to compute R̂. Scans with Expect are expensive, so it is computed more often.
func (z ForLogZ) due(scans int) bool {
	return scans == z.After || rhatAt(scans) || z.Expect && z.After > 0 && scans%z.After == 0
}

// met is called at the scans at which R̂ is computed.
func (z ForLogZ) met(at engine.Standing) bool {
	switch {
	case at.Scans < z.After:
		return false
	case float64(at.Restarts)*float64(z.Within) < float64(z.Restarts)*float64(at.Scans):
		return true // at this rate, there will not be enough restarts
	}
	bound := mixing.RHatBound(mixing.MixedRHat)
	if z.Expect && (at.RHat()-1)*float64(at.Scans) > 4*(bound-1)*float64(z.Within) { // of chains that mix, it falls with the number of scans, but not evenly
		return true
	}
	return at.Restarts >= z.Restarts && at.RHatBelow(bound)
}

// checkLadders returns an error if there are too few ladders for R̂.
func (u Until) checkLadders(n int) error {
	if u.RHat > 0 && n < tempering.FewestForRHat {
		return fmt.Errorf("rhat: compares ladders, and tempering.chains is %d: want at least %d, better 8", n, tempering.FewestForRHat)
	}
	return nil
}

// met returns the name of the first rule that is met; "" if none is. R̂ only counts after the time for ten round trips according to the
// swap acceptance, because before that the ladders cannot differ.
func (u Until) met(at engine.Standing) string {
	switch {
	case u.Restarts > 0 && at.Restarts >= u.Restarts:
		return "restarts"
	case u.Time > 0 && at.Elapsed >= u.Time:
		return "time"
	case u.RHat > 0 && rhatAt(at.Scans) && at.ExpectedTrips() >= 10 && at.RHatBelow(mixing.RHatBound(u.RHat)):
		return "rhat"
	case u.LogZ != nil && (u.LogZ.due(at.Scans) && u.LogZ.met(at) || u.LogZ.futile(at)):
		return "log_z"
	case u.LogZ != nil && u.LogZ.precision.met(at):
		return "precision"
	}
	return ""
}

// mayBeMet reports whether a rule other than Time can be met after a scan with at most so many restarts.
func (u Until) mayBeMet(scans int, restarts uint64) bool {
	if u.Restarts > 0 && restarts >= u.Restarts || u.RHat > 0 && rhatAt(scans) {
		return true
	}
	z := u.LogZ
	return z != nil && (scans >= z.After && z.due(scans) || z.precision.LogZError != 0 && scans >= min(z.After, z.precision.After) && isLook(scans, lookGrowth))
}

// rhatAt reports whether to compute R̂ after this number of scans: 64, 96, 144 and so on, so that the total cost stays low.
func rhatAt(scans int) bool { return isLook(scans, 2) }

// EndedBy returns options whose measured scans also end when the caller finds that log Z is decided.
func EndedBy(o TemperOptions, decided func(engine.Standing) bool) TemperOptions {
	o.ends = decided
	return o
}

// mayEnd reports whether stop can end the round after a scan with at most so many restarts, apart from interrupts and the time.
func (o TemperOptions) mayEnd(scans int, restarts uint64) bool {
	return o.ends != nil || o.Stop.mayBeMet(scans, restarts) || o.looksBeyond(scans)
}

// looksBeyond reports whether it is decided after a scan if the round goes on beyond Scans. R̂ takes time, so that is rare.
func (o TemperOptions) looksBeyond(scans int) bool {
	return o.Beyond > o.Scans && (scans == o.Scans || scans > o.Scans && scans%(max(o.Scans, o.Beyond/Beyond)/4+1) == 0)
}

// stop returns [engine.ErrEnough] if the measured round ends after a scan, and notes why. After Scans, it goes on only while the ladders are
// likely to agree within Beyond.
func (t *temperer) stop(ctx context.Context, at engine.Standing) error {
	if t.ends != nil && t.ends(at) {
		t.out.Ended = "log_z"
		return engine.ErrEnough
	}
	if err := EndByRules(ctx, t.Stop, at, t.out); err != nil || !t.looksBeyond(at.Scans) {
		return err
	}
	needed := agreesAfter(at)
	undecided := needed == 0 || needed > float64(at.Scans) || !mixing.LogZ.HasRestarts(at.Restarts, t.cfg.Spec.Chains)
	early := at.Scans < t.Beyond/Beyond // too early for a forecast
	if undecided && early || needed > float64(at.Scans) && needed <= float64(t.Beyond) {
		t.out.Ended = "agreement"
		return nil
	}
	return engine.ErrEnough
}

// agreesAfter estimates the scans after which the R̂ of the ladders will be below 1.01: for chains that mix, R̂² − 1 is inversely proportional
// to the number of scans. It is 0 if the walkers do not travel, since R̂ then says nothing.
func agreesAfter(at engine.Standing) float64 {
	enough := mixing.RHatBound(mixing.MixedRHat)
	rhat := at.RHat()
	if at.Restarts == 0 || !(at.ExpectedTrips() >= 10) || math.IsNaN(rhat) {
		return 0
	}
	return (rhat*rhat - 1) / (enough*enough - 1) * float64(at.Scans)
}

// EndByRules ends a round if a rule is met or ctx cancelled, and notes which.
func EndByRules(ctx context.Context, u Until, at engine.Standing, out *Tempering) error {
	rule := u.met(at)
	if ctx.Err() != nil {
		rule = "interrupted"
	}
	if rule == "" {
		return nil
	}
	out.Ended = rule
	return engine.ErrEnough
}

// Precision says when a ladder knows enough to end before [ForLogZ.After]. It has one condition for log Z and one for the samples, and both
// must hold, besides all that the verdict requires: a precise log Z does not show that the samples mix.
type Precision struct {
	After     int     // smallest number of scans, such as those that the samples need
	LogZError float64 // largest standard error of log Z, in nats; +Inf if it is not needed
	ESS       float64 // smallest effective sample size of every statistic of the target chains
}

// firstLook and lookGrowth space the looks at a round, so that they cost little: after 64 scans, and then whenever it is an eighth longer.
const firstLook, lookGrowth = 64, 8

// UntilPrecise returns u, which must have a rule LogZ, with one that ends the scans when p is met. [Tempering.Ended] is then "precision".
// An adaptive ladder with this rule also drops rungs that it does not need.
func UntilPrecise(u Until, p Precision) Until {
	z := *u.LogZ
	z.precision = p
	u.LogZ = &z
	return u
}

// met reports whether the round so far is good enough. The zero value is never met.
func (p Precision) met(at engine.Standing) bool {
	if p.LogZError == 0 || at.Scans < p.After || !isLook(at.Scans, lookGrowth) || !at.RHatBelow(mixing.RHatBound(mixing.EarlyRHat)) {
		return false
	}
	r, err := at.Round()
	return err == nil && p.logZIsPrecise(r) && p.samplesSuffice(r)
}

func (p Precision) logZIsPrecise(r *tempering.Round) bool {
	return math.IsInf(p.LogZError, 1) || r.LogZDoubt() == "" && r.LogZ.BridgeErr <= p.LogZError
}

func (p Precision) samplesSuffice(r *tempering.Round) bool {
	for _, ess := range r.ESS {
		if ess < p.ESS {
			return false
		}
	}
	return r.Mixes() && !slices.ContainsFunc(r.Advice(), func(a tempering.Advice) bool { return a.Code == "ess" })
}

// futile reports whether a ladder that has made z.After scans gains nothing by further ones: log Z is precise, and the ladders, which nearly
// agree, will not do so within z.Within scans. Their verdict stays "not yet mixed".
func (z ForLogZ) futile(at engine.Standing) bool {
	if z.precision.LogZError == 0 || at.Scans < z.After || at.Scans != z.After && !isLook(at.Scans, lookGrowth) {
		return false
	}
	r, err := at.Round()
	if err != nil || r.Status() != tempering.StatusNotYetMixed || r.LogZ != nil && r.LogZ.BridgeErr > z.precision.LogZError {
		return false
	}
	return futileESS(r, z.Within)
}

// futileESS reports whether some statistic of a round would have less than half of the ESS that an R̂ of 1.01 needs, even after so many
// scans. R̂² − 1 is about the number of split chains over the ESS, so each ladder needs an ESS of 100.
func futileESS(r *tempering.Round, scans int) bool {
	const essPerLadder = 100
	for _, ess := range r.ESS {
		if ess*float64(scans)/float64(r.Scans) < essPerLadder*float64(r.Ladders)/2 {
			return true
		}
	}
	return false
}

// isLook reports whether a round is examined after this number of scans, if it must grow by one part in so many between two looks.
func isLook(scans, parts int) bool {
	look := firstLook
	for look < scans {
		look += look / parts
	}
	return look == scans
}

// endsEarly reports whether the options have a rule of [UntilPrecise].
func (o TemperOptions) endsEarly() bool {
	return o.Stop.LogZ != nil && o.Stop.LogZ.precision.LogZError > 0
}
