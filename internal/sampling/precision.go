package sampling

import (
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// Precision says when a ladder knows enough to end before [ForLogZ.After]. It has one condition for log Z and one for the samples, and both
// must hold, besides all that the verdict requires: a precise log Z does not show that the samples mix.
type Precision struct {
	After     int     // smallest number of scans, such as those that the samples need
	LogZError float64 // largest standard error of log Z, in nats; +Inf if it is not needed
	ESS       float64 // smallest effective sample size of every statistic of the target chains
}

const (
	// earlyRHat is the R̂ below which a ladder may end early. It is stricter than the verdict's 1.01, since one of many looks at a noisy
	// statistic passes more easily than a single one.
	earlyRHat = 1.008
	// firstLook and lookGrowth space the looks at a round, so that they cost little: after 64 scans, and then whenever it is an eighth longer.
	firstLook, lookGrowth = 64, 8
)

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
	if p.LogZError == 0 || at.Scans < p.After || !isLook(at.Scans) || !(at.RHat() < earlyRHat) {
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
	if z.precision.LogZError == 0 || at.Scans < z.After || at.Scans != z.After && !isLook(at.Scans) {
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

// isLook reports whether a round is examined after this number of scans.
func isLook(scans int) bool {
	look := firstLook
	for look < scans {
		look += look / lookGrowth
	}
	return look == scans
}

// endsEarly reports whether the options have a rule of [UntilPrecise].
func (o TemperOptions) endsEarly() bool {
	return o.Stop.LogZ != nil && o.Stop.LogZ.precision.LogZError > 0
}

// withPruning lets an adaptive ladder that may end early also drop the rungs that its barrier does not need. Unless o.Tune is set, it never
// gets more rungs than it began with, since these have decided its budget and its memory.
func (o TemperOptions) withPruning(cfg engine.SamplerConfig) TemperOptions {
	if o.endsEarly() && !o.Tune && cfg.Tempering.Ladder == "adaptive" {
		o.Tune, o.maxRungs = true, cfg.Spec.Rungs
	}
	return o
}

// ampleRungs is the number of rungs that a pruned ladder keeps for a barrier: fewer than a third of the swaps are then rejected, instead of
// the half of [tempering.SuggestRungs], since rare states need closer rungs than the mean rejection shows.
func ampleRungs(barrier float64) int {
	const perBarrier, spare = 3, 2
	return int(math.Ceil(perBarrier*min(barrier, maxRungs))) + spare
}
