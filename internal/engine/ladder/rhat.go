package ladder

import (
	"maps"
	"math"

	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
)

// compared spares a recorder the R̂ that it need not compute: each sorts all draws of a statistic.
type compared struct {
	rhats map[string]float64 // of all statistics; nil after a scan
	worst int                // the statistic that has last been above a limit
}

// RHats returns the split R̂ of every statistic that has one, by name.
func (r *Recorder) RHats() map[string]float64 {
	if r.compared.rhats == nil {
		r.compared.rhats = diagnostics.RHats(r.Names, r.Statistics.Values)
	}
	return maps.Clone(r.compared.rhats)
}

// RHatBelow reports whether some statistics have an R̂, and all of these are below a limit.
func (r *Recorder) RHatBelow(limit float64) bool {
	if r.compared.rhats != nil {
		return MaxRHat(r.compared.rhats) < limit
	}
	rhats := map[string]float64{}
	for n := range r.Names {
		i := (r.compared.worst + n) % len(r.Names)
		rhat, err := diagnostics.SplitRHat(r.Statistics.Values[i])
		if err != nil || math.IsNaN(rhat) {
			continue
		}
		if rhat >= limit {
			r.compared.worst = i
			return false
		}
		rhats[r.Names[i]] = rhat
	}
	r.compared.rhats = rhats
	return len(rhats) > 0
}

// ess returns the effective sample size of every statistic that has one, by name.
func (r *Recorder) ess() map[string]float64 {
	sizes := map[string]float64{}
	for i, name := range r.Names {
		if ess, err := diagnostics.ESS(r.Statistics.Values[i]); err == nil && !math.IsNaN(ess) {
			sizes[name] = ess
		}
	}
	return sizes
}

// MaxRHat returns the largest R̂ of some statistics, or NaN if none has one.
func MaxRHat(rhats map[string]float64) float64 {
	worst := math.NaN()
	for _, rhat := range rhats {
		if math.IsNaN(worst) || rhat > worst {
			worst = rhat
		}
	}
	return worst
}
