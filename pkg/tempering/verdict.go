package tempering

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/compute/mixing"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
)

// Finding is a result of a round in words.
type Finding struct {
	Level string `json:"level"` // bad: the round does not mix; warn, note: results may mislead, seriously or slightly; ok
	Text  string `json:"text"`
}

// levels of a finding, gravest first.
var levels = []string{"bad", "warn", "note", "ok"}

// Unseen is a remark for good verdicts about what no verdict can know.
const Unseen = "convergence checks cannot detect unvisited modes or tails"

// FewestForRHat is the number of ladders or chains that an R̂ needs: two are not enough for the variance between them.
const FewestForRHat = 3

// rules are the checks for every round. Each skips values that the round does not have.
var rules = []struct {
	code  string // see [Advice]
	check func(*Round) []advice.Finding
}{
	{"missed_mode", (*Round).otherStarts},
	{"paths_disagree", (*Round).bothPaths},
	{"drift", (*Round).drift},
	{"r_hat", (*Round).nearly},
	{"round_trips", (*Round).travel},
	{"r_hat", (*Round).agreement},
	{"ess", (*Round).effectiveSamples},
	{"known_values", (*Round).knownDistribution},
	{"non_finite", (*Round).numbers},
	{"rungs", (*Round).pairs},
	{"explorer", (*Round).exploration},
	{"overlap", (*Round).energies},
	{"log_z", (*Round).evidence},
	{"round_trips", (*Round).healthy},
}

func (r *Round) diagnose() []advice.Finding {
	if r.Subfamilies != nil {
		return r.diagnoseSubfamilies()
	}
	all := r.listChecks() // first among equally serious ones: they name a cause, the chains only its symptoms
	for _, rule := range rules {
		for _, d := range rule.check(r) {
			d.Code = rule.code
			all = append(all, d)
		}
	}
	slices.SortStableFunc(all, func(a, b advice.Finding) int {
		return slices.Index(levels, a.Level) - slices.Index(levels, b.Level)
	})
	return all
}

// Findings returns the findings of the round, the most serious first.
func (r *Round) Findings() []Finding {
	var out []Finding
	for _, d := range r.diagnose() {
		out = append(out, Finding{d.Level, r.caller().Render(d.With(": ", d.Remedies...))})
	}
	return out
}

// Verdict says in one line whether the round mixes, and what to do if it does not. It says "mixes" only if R̂ is known and below 1.01
// for every statistic of the target chains, or if every [Subfamily] is reliable; what it cannot know is in [Unseen].
func (r *Round) Verdict() string { return r.Conclusion().String() }

// Conclusion returns the verdict in its parts: Problem is its text without the remedy. Code and Level are those of the finding that it
// quotes, and empty if it quotes none.
func (r *Round) Conclusion() Advice { return r.wordAdvice(r.Judge().Conclusion) }

// Judge returns the verdict and all findings as data, with each remedy as a key and a value.
func (r *Round) Judge() advice.Verdict {
	all := r.diagnose()
	status, reason, quoted := r.judge(all)
	phrase := status.Phrase()
	if n := countWarnings(all); status == StatusMixes && n > 0 {
		phrase += ", with " + number(n, "warning")
	}
	return advice.Judge(reason.Prefix(phrase+": "), all, quoted, status == StatusMixes)
}

func countWarnings(all []advice.Finding) (n int) {
	for _, a := range all {
		if a.Level == "warn" {
			n++
		}
	}
	return n
}

// judge returns the status for the results of diagnose, its reason, and the index of the result that this quotes, or −1.
func (r *Round) judge(all []advice.Finding) (status Status, reason advice.Finding, quoted int) {
	const none = -1
	if r.Subfamilies != nil {
		return r.judgeSubfamilies(all)
	}
	var gravest advice.Finding
	if len(all) > 0 {
		gravest = all[0]
	}
	improper := slices.IndexFunc(all, func(a advice.Finding) bool { return a.Code == "improper" })
	unfinished := slices.IndexFunc(all, func(a advice.Finding) bool { return a.Code == "unfinished_search" })
	budget := slices.IndexFunc(all, func(a advice.Finding) bool { return a.Code == "budget" })
	_, rhat := largest(r.RHat, 1)
	switch {
	case improper >= 0:
		return StatusImproper, all[improper], improper
	case budget >= 0: // whatever else is wrong may follow from it
		return StatusTooShort, all[budget], budget
	case gravest.Level == "bad" && r.missesKnown():
		return StatusMissesKnown, gravest, 0
	case gravest.Level == "bad":
		return StatusDoesNotMix, gravest, 0
	case r.Settles:
		return StatusUnknown, advice.Finding{Problem: "every sample is the end of its own chain, and nothing shows whether the chain was long enough"}, none
	case r.Search != nil && r.Search.CutShort:
		return StatusTooShort, newFinding("", "the time ran out during the search for modes", advice.Larger("time", 0).Say("allow more")), none
	case r.tooShort() && countWarnings(all) > 0:
		return StatusTooShort, r.addLonger(gravest).Prefix(r.length() + "; "), 0
	case r.tooShort():
		return StatusTooShort, newFinding("", r.length(), r.longer()), none
	case r.few():
		problem := fmt.Sprintf("R̂ compares %ss, and there %s", r.noun(), isOrAre(r.Ladders))
		return StatusUnknown, newFinding("", problem, advice.Larger("tempering.chains", 4).Say("use 4 or more {}")), none
	case math.IsNaN(rhat) && len(r.Betas) < 2:
		return StatusUnknown, advice.Finding{Problem: "one rung, and no R̂"}, none
	case math.IsNaN(rhat):
		return StatusUnknown, advice.Finding{Problem: "no R̂ of the target rung, whose numbers are constant or not finite"}, none
	case unfinished >= 0:
		return StatusUnknown, all[unfinished], unfinished
	case !mixed(rhat) || r.drift() != nil:
		return StatusNotYetMixed, gravest, 0
	case countWarnings(all) > 0:
		return StatusMixes, gravest.Prefix(r.summary() + "; "), 0
	}
	return StatusMixes, advice.Finding{Problem: r.summary()}, none
}

// Warnings returns the findings that a reader must know in addition to the verdict, which has the most serious one. Each remedy is named
// once. If the round does not mix, lesser findings without a remedy of their own are left to [Round.Findings].
func (r *Round) Warnings() (out []string) { return r.caller().RenderAll(r.Judge().Warnings) }

// Mixes reports whether the verdict is that the round mixes, with warnings or without.
func (r *Round) Mixes() bool { return r.Status() == StatusMixes }

// LogZDoubt says why log Z of the round, and a likelihood that depends on it, must not be reported; "" if they are reliable. A value with
// a doubt is never a headline. The many short ladders of contexts have weaker requirements.
func (r *Round) LogZDoubt() string {
	if r.LogZ == nil {
		if r.LogZFault != "" {
			return "it is not known, " + r.LogZFault
		}
		return "it was not measured"
	}
	if r.Subfamilies != nil {
		return r.unmixedSubfamilies()
	}
	if lack := r.lackingRestarts(); lack != "" {
		return lack
	}
	if math.IsNaN(r.LogZ.Bridge) || math.IsInf(r.LogZ.Bridge, 0) {
		return fmt.Sprintf("the bridge gives %v", r.LogZ.Bridge)
	}
	if !r.Mixes() {
		return "verdict of its ladder: " + r.Verdict()
	}
	if r.heavyTailed() {
		return fmt.Sprintf("k̂ %.2f and %.2f of its weights, want 0.7 or less", r.LogZ.ForwardK, r.LogZ.ReverseK)
	}
	return ""
}

// heavyTailed reports whether the weights of both one-sided estimates are too uneven to trust. After a search the error of
// log Z includes the mass that swaps do not reach; k̂ says nothing there, since a close reference has nearly equal weights of any shape.
func (r *Round) heavyTailed() bool {
	return r.Search == nil && rounded(r.LogZ.ForwardK, 2) > 0.7 && rounded(r.LogZ.ReverseK, 2) > 0.7
}

// SamplesDoubt says why no statistic of the samples, such as a distance from the data, must be reported: the model would be blamed for what
// its ladder has missed. It is "" if they are reliable. Chains without swaps have no ladder, and a round that is too short proves nothing.
func (r *Round) SamplesDoubt() string {
	if all := r.diagnose(); len(r.Betas) < 2 || len(all) == 0 || all[0].Level != "bad" {
		return ""
	}
	return "verdict of its ladder: " + r.Verdict()
}

// RestartsForLogZ is the number of restarts, over all ladders, without which LogZDoubt has a doubt.
func RestartsForLogZ(ladders int) uint64 { return mixing.LogZ.MinRestarts(ladders) }

// lackingRestarts describes the restarts of the round if they are too few for log Z; else it is "".
func (r *Round) lackingRestarts() string {
	if mixing.LogZ.HasRestarts(r.Restarts, r.Ladders) {
		return ""
	}
	return fmt.Sprintf("%s of %s, want %d", number(r.Restarts, "restart"), number(r.Ladders, "ladder"), RestartsForLogZ(r.Ladders))
}

// noun returns "ladder", or "chain" for chains that do not swap.
func (r *Round) noun() string {
	if len(r.Betas) < 2 {
		return "chain"
	}
	return "ladder"
}

// few reports whether there are too few ladders for an R̂. It is false if the number is not known.
func (r *Round) few() bool { return r.Ladders > 0 && r.Ladders < FewestForRHat }

func isOrAre(n int) string {
	if n == 1 {
		return "is 1"
	}
	return fmt.Sprintf("are %d", n)
}

// length describes how long a round was.
func (r *Round) length() string {
	if len(r.Betas) < 2 {
		return fmt.Sprintf("%s of %s", number(r.Scans, "scan"), number(r.Ladders, "chain"))
	}
	return fmt.Sprintf("%s in %s of %s", number(r.Restarts, "restart"), number(r.Scans, "scan"), number(r.Ladders, "ladder"))
}

// summary returns the good results of a round.
func (r *Round) summary() string {
	var parts []string
	if len(r.Betas) > 1 {
		parts = append(parts, number(r.Restarts, "restart"))
	}
	if _, rhat := largest(r.RHat, 1); !math.IsNaN(rhat) {
		parts = append(parts, fmt.Sprintf("R̂ %.3f", rhat))
	}
	if z := r.LogZ; z != nil && r.lackingRestarts() == "" && !r.heavyTailed() {
		decimals := decimalsOf(z.BridgeErr)
		text := fmt.Sprintf("log Z %.*f", decimals, z.Bridge)
		if !math.IsNaN(z.BridgeErr) {
			text += fmt.Sprintf(" ± %.*f", decimals, z.BridgeErr)
		}
		if mark := mixing.LogZMark(r.CheckCodes); mark != "" {
			text += " (" + mark + ")"
		}
		parts = append(parts, text)
	}
	if r.Search != nil {
		parts = append(parts, r.Search.String())
	}
	return strings.Join(parts, ", ")
}

// expectedTrips is the number of round trips that the swap acceptance allows in the scans in which a trip can end.
func (r *Round) expectedTrips() float64 {
	return r.PredictedTripRate * float64(max(r.Scans-2*len(r.Betas), 0)*r.Ladders)
}

func (r *Round) efficiency() float64 { return r.TripRate / r.PredictedTripRate }

// lateness is the share of the trips that may be missing because the walkers of a ladder began on any rung: if x trips are expected of
// each walker, a new ladder makes about x − 0.7, whatever its length, rejections and schedule (simulated at constant rejection, K from
// 6 to 50).
func (r *Round) lateness() float64 {
	return min(0.7*float64(len(r.Betas)*r.Ladders)/r.expectedTrips(), 1)
}

// tooShort says that the round cannot show whether the ladder mixes: fewer than ten round trips were expected of all ladders, or the
// ladders disagree and fewer than ten were expected of each. The number of actual trips does not matter: a few happen by luck.
func (r *Round) tooShort() bool {
	if len(r.Betas) < 2 {
		return r.Scans < minChainScans
	}
	_, rhat := largest(r.RHat, 1)
	return !(r.expectedTrips() >= 10) || apart(rhat) && r.fewEach()
}

// minChainScans is the number of draws of chains without swaps that are needed to compare mean and variance of their halves.
const minChainScans = 10

// fewEach says that fewer than ten round trips were expected of each ladder.
func (r *Round) fewEach() bool {
	return len(r.Betas) > 1 && !(r.expectedTrips() >= 10*float64(r.Ladders))
}

// apart says that the ladders have not reached the same distribution, mixed that they cannot be told apart.
func apart(rhat float64) bool { return rounded(rhat, 3) > mixing.ApartRHat }

func mixed(rhat float64) bool { return rhat < mixing.RHatBound(mixing.MixedRHat) }

// rounded is x as it is printed, so that no finding compares digits that the reader does not see.
func rounded(x float64, decimals int) float64 {
	y, err := strconv.ParseFloat(strconv.FormatFloat(x, 'f', decimals, 64), 64)
	if err != nil {
		panic(err) // it can read everything that it writes
	}
	return y
}

// accepts and pairAt describe a pair by its acceptance.
func accepts(pair int, rejection float64) string {
	return fmt.Sprintf("rungs %d–%d accept %s", pair, pair+1, percent(1-rejection))
}

func pairAt(pair int, rejection float64) string {
	return fmt.Sprintf("rungs %d–%d %s", pair, pair+1, percent(1-rejection))
}

func percent(x float64) string {
	if x > 0 && x < 0.01 {
		return "less than 1 %"
	}
	return fmt.Sprintf("%.0f %%", 100*x)
}

// number is a count and its noun.
func number[N int | uint64](n N, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprintf("%d %ss", n, noun)
}

// largestOf is the place and value of the largest number, ignoring NaN; −1 and NaN if there is none.
func largestOf(v []float64) (int, float64) {
	at, best := -1, math.NaN()
	for i, x := range v {
		if x > best || at < 0 && !math.IsNaN(x) {
			at, best = i, x
		}
	}
	return at, best
}

func smallestOf(v []float64) (int, float64) {
	at, best := largestOf(scaled(-1, v))
	return at, -best
}

// largest is the name and value of the number with the largest sign·x, the first of its names where several are equal.
func largest(of map[string]float64, sign float64) (string, float64) {
	names := slices.Sorted(maps.Keys(of))
	values := make([]float64, len(names))
	for i, name := range names {
		values[i] = sign * of[name]
	}
	at, best := largestOf(values)
	if at < 0 {
		return "", math.NaN()
	}
	return names[at], sign * best
}
