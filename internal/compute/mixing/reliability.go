package mixing

import "slices"

// This file has the one rule by which the results of ladders are judged, and all its thresholds.
//
// The rule rests on restarts: a restart is a walker that was drawn from the reference and has reached the target (Syed, Bouchard-Côté,
// Deligiannidis and Doucet 2022). Only restarts bring new modes to the target. Without them, chains that sit in one mode have a perfect R̂
// and a large ESS. So a result is judged by its own ladders, and never by the restarts of others that ran in the same batch.

// Chains have mixed if their R̂ is below MixedRHat (Vehtari et al. 2021). Above ApartRHat they have not reached the same distribution
// (Gelman and Rubin 1992).
const MixedRHat, ApartRHat = 1.01, 1.1

// EarlyRHat is the limit of rules that end ladders before the scans that they are allowed. It is stricter than MixedRHat, since one of many
// looks at a noisy statistic passes more easily than a single one.
const EarlyRHat = 1.0085

// RHatBound returns the number that an R̂ must be below to meet a limit above 1. Verdicts and all rules for stopping compare with it, so
// that ladders never stop at an R̂ that their verdict rejects. R̂ is printed with three decimals, and one that meets a limit is never printed
// as that limit. A limit too close to 1 for that loses half of its distance.
func RHatBound(limit float64) float64 {
	const halfOfLastDecimal = 0.0005
	return max(limit-halfOfLastDecimal, (1+limit)/2)
}

// MinESS is the smallest effective sample size for an answer: the error of a mean is then a fifth of the standard deviation.
const MinESS = 30

// A Requirement is what ladders must reach for one use of their results. A limit of zero is not checked.
type Requirement struct {
	// RestartsPerLadder is the smallest mean number of restarts of a ladder.
	RestartsPerLadder uint64
	// MaxRHat is the largest R̂ of any statistic of the target chains.
	MaxRHat float64
	// MinESS is the smallest ESS of all ladders together, which is also low if they disagree.
	MinESS float64
	// MaxLogZError is the largest standard error of log Z, in nats.
	MaxLogZError float64
}

var (
	// LogZ is for the log Z of a model, on which every likelihood depends. The weights of its modes must be right, which takes many
	// restarts. The round's verdict must also be that it mixes, which includes MixedRHat.
	LogZ = Requirement{RestartsPerLadder: 10}

	// Subfamily is for one of the parts of the states whose Z add up to that of a model. Each has only a part of the effective samples, so
	// its R̂ may be larger.
	Subfamily = Requirement{RestartsPerLadder: LogZ.RestartsPerLadder, MaxRHat: ApartRHat}

	// Context is for one of thousands of contexts, each of which can afford only a few short ladders. Their errors average out in a
	// likelihood, and R̂ would be too noisy.
	Context = Requirement{RestartsPerLadder: 2, MinESS: MinESS, MaxLogZError: 0.25}

	// Fill is for the missing cells of one row. It is like a context, but needs no log Z.
	Fill = Requirement{RestartsPerLadder: Context.RestartsPerLadder, MinESS: MinESS}
)

// Evidence is what the ladders of one distribution have reached. A figure that is NaN meets no limit.
type Evidence struct {
	// Ladders is their number.
	Ladders int
	// Restarts is the number of restarts of all of them.
	Restarts uint64
	// RHat, ESS and LogZError are the figures that a [Requirement] limits.
	RHat, ESS, LogZError float64
}

// A Shortfall is the first condition of a requirement that is not met.
type Shortfall int

// The conditions are checked in this order, since each figure means little if an earlier one fails.
const (
	None Shortfall = iota
	FewRestarts
	HighRHat
	LowESS
	LargeLogZError
)

// Check judges ladders.
func (q Requirement) Check(e Evidence) Shortfall {
	switch {
	case !q.HasRestarts(e.Restarts, e.Ladders):
		return FewRestarts
	case q.MaxRHat > 0 && !(e.RHat <= q.MaxRHat):
		return HighRHat
	case q.MinESS > 0 && !(e.ESS >= q.MinESS):
		return LowESS
	case q.MaxLogZError > 0 && !(e.LogZError <= q.MaxLogZError):
		return LargeLogZError
	}
	return None
}

// MinRestarts returns the number of restarts that so many ladders need together.
func (q Requirement) MinRestarts(ladders int) uint64 { return q.RestartsPerLadder * uint64(ladders) }

// HasRestarts reports whether so many ladders together have enough restarts.
func (q Requirement) HasRestarts(restarts uint64, ladders int) bool {
	return restarts >= q.MinRestarts(ladders)
}

// LogZMark returns what a reliable log Z must be shown with, by the codes of a round's findings; "" for nothing.
func LogZMark(codes []string) string {
	switch {
	case slices.Contains(codes, "flat_prior"):
		return "arbitrary, since a prior is not normalised"
	case slices.Contains(codes, "nan_region"):
		return "excluding a region where the energy is NaN"
	}
	return ""
}
