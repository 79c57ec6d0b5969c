package tempering

import (
	"fmt"
	"maps"
	"math"
	"slices"

	"gonum.org/v1/gonum/stat/distuv"

	"github.com/kelvin-ebm/kelvin/internal/support/advice"
)

// PathNoise is the path of a ladder whose rungs are the data with less and less Gaussian noise, all given by one energy E(x, σ). β is a rung's
// place on it, see [Sigmas].
const PathNoise = "noise"

// Sigmas returns the noise level of each β on the path noise: σ^(−½) is linear in β, from sigmaMax at 0 to sigmaMin at 1. On images, equal steps
// of it have about equal shares of the barrier.
func Sigmas(betas []float64, sigmaMin, sigmaMax float64) []float64 {
	out := make([]float64, len(betas))
	for k, beta := range betas {
		root := (1-beta)/math.Sqrt(sigmaMax) + beta/math.Sqrt(sigmaMin)
		switch out[k] = 1 / (root * root); beta { // the ends without rounding
		case 0:
			out[k] = sigmaMax
		case 1:
			out[k] = sigmaMin
		}
	}
	return out
}

// validateNoise checks the keys that the path noise depends on.
func (c Config) validateNoise() (errs []error) {
	if c.Path != PathNoise {
		return nil
	}
	fault := func(format string, args ...any) { errs = append(errs, fmt.Errorf(format, args...)) }
	switch {
	case !(c.SigmaMin > 0) || math.IsInf(c.SigmaMin, 1):
		fault("sigma_min: %g, want a positive share of the range of the data, such as 0.1", c.SigmaMin)
	case !(c.SigmaMax > c.SigmaMin) || math.IsInf(c.SigmaMax, 1):
		fault("sigma_max: %g, want more than sigma_min, %g", c.SigmaMax, c.SigmaMin)
	}
	if !slices.Contains([]string{"", "auto", "none"}, c.Transform) {
		fault("transform: %q, want auto or none", c.Transform)
	}
	if !slices.Contains([]string{"", "draw", "mean"}, c.LastStep) {
		fault("last_step: %q, want draw or mean", c.LastStep)
	}
	if !slices.Contains([]string{"", "none", "full", "separable"}, c.Covariance) {
		fault("covariance: %q, want none, full or separable", c.Covariance)
	}
	if c.Rungs == 1 {
		fault("rungs: 1, want at least 2 under path: noise, the reference and the target")
	}
	for _, key := range []struct{ name, value, want, why string }{
		{"exchange", c.Exchange, "state", "whose swaps change the states"},
		{"schedule", c.Schedule, "deo", "which draws rung 0 again in every second scan"},
		{"reference", c.Reference, "gaussian", "whose reference is the data's Gaussian with noise sigma_max"},
	} {
		if key.value != key.want {
			fault("%s: %s, want %s under path: noise, %s", key.name, key.value, key.want, key.why)
		}
	}
	if c.VirtualSwaps {
		fault("virtual_swaps: true, want false under path: noise, which learns from all rungs")
	}
	return errs
}

// Halves has the statistic whose mean differs most between the two halves of a round, relative to its error. Chains on the path noise can drift
// for thousands of scans, all in the same direction, which R̂ hardly notices.
type Halves struct {
	Statistic string  `json:"statistic"`
	First     float64 `json:"first"`
	Second    float64 `json:"second"`
	Err       float64 `json:"err"` // standard error of the difference, over the ladders
	// P is the probability of a difference this large in any statistic without a drift: Student's t, with Bonferroni's correction.
	P float64 `json:"p"`
}

// driftLevel is the P below which the halves differ.
const driftLevel = 0.002

// CompareHalves compares the halves of a round. of has the means of each statistic in the first and in the second half, by ladder. The result is
// nil with fewer than [FewestForRHat] ladders, or if no statistic varies.
func CompareHalves(of map[string][2][]float64) (worst *Halves) {
	for _, name := range slices.Sorted(maps.Keys(of)) {
		first, second := of[name][0], of[name][1]
		n := float64(len(first))
		differences := make([]float64, len(first))
		for b := range differences {
			differences[b] = second[b] - first[b]
		}
		mean, variance := moments(differences)
		if n < FewestForRHat || !(variance > 0) || math.IsInf(variance, 1) {
			continue
		}
		h := Halves{Statistic: name, Err: math.Sqrt(variance / (n - 1))}
		h.First, _ = moments(first)
		h.Second = h.First + mean
		h.P = 2 * distuv.StudentsT{Sigma: 1, Nu: n - 1}.Survival(math.Abs(mean)/h.Err)
		if worst == nil || h.P < worst.P {
			worst = &h
		}
	}
	if worst != nil {
		worst.P = min(1, worst.P*float64(len(of)))
	}
	return worst
}

// drift checks whether the halves of the round agree.
func (r *Round) drift() []advice.Finding {
	h := r.Halves
	if h == nil || !(h.P < driftLevel) {
		return nil
	}
	decimals := decimalsOf(h.Err)
	return []advice.Finding{newFinding("warn", fmt.Sprintf("the chains still drift: %s moves from %.*f in the first half of the scans to %.*f ± %.*f in the second",
		h.Statistic, decimals, h.First, decimals, h.Second, decimals, h.Err), advice.Larger("burn", 0).Say("use a longer burn-in"))}
}
