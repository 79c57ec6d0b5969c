package tempering

import (
	"fmt"
	"math"

	"github.com/kelvin-ebm/kelvin/internal/support/advice"
)

// travel checks whether walkers move from the reference to the target. Swaps may be accepted without leading there.
func (r *Round) travel() []advice.Finding {
	k, expected := len(r.Betas), r.expectedTrips()
	if k < 2 {
		return nil
	}
	scans := fmt.Sprintf("%s of %s", number(r.Scans, "scan"), number(r.Ladders, "ladder"))
	pair, rejection := largestOf(r.Rejections)
	switch {
	case r.Restarts == 0 && rejection > 0.9 && r.Scans >= 2*k:
		return []advice.Finding{newFinding("bad", fmt.Sprintf("no restart in %s, %s", scans, accepts(pair, rejection)), r.moreRungs())}
	case r.Restarts == 0 && expected >= 10:
		return []advice.Finding{newFinding("bad", fmt.Sprintf("no restart in %s, where the swap acceptance allows %.0f", scans, expected), r.moreSteps())}
	case !(expected >= 10):
		return []advice.Finding{newFinding("note", fmt.Sprintf("%s in %s are too few for a verdict", number(r.Restarts, "restart"), scans), r.longer())}
	case r.Path == PathTrajectory: // a state stays in the mode that it came with: how fast walkers travel says little, and R̂ and the age of the states enough
		if rounded(r.Old, 2) > 0.01 {
			return []advice.Finding{newFinding("warn", fmt.Sprintf("%.2f states per ladder are older than the %s measured", r.Old, number(r.Scans, "scan")), r.longer())}
		}
	case expected >= 20 && r.efficiency() < 0.5*(1-r.lateness()):
		level := "warn"
		if _, rhat := largest(r.RHat, 1); r.efficiency() < 0.1 || apart(rhat) { // trips are missing, and the ladders disagree
			level = "bad"
		}
		return []advice.Finding{newFinding(level, fmt.Sprintf("exploration too short, %s of the round trips that the swap acceptance allows", percent(r.efficiency())), r.moreSteps())}
	}
	return nil
}

// nearly checks whether the ladders have not quite reached the same distribution yet. It comes before all rules about possible causes.
func (r *Round) nearly() []advice.Finding {
	if name, rhat := largest(r.RHat, 1); !r.few() && !math.IsNaN(rhat) && !mixed(rhat) && !apart(rhat) {
		return []advice.Finding{r.disagreement("warn", name, rhat)}
	}
	return nil
}

func (r *Round) disagreement(level, name string, rhat float64) advice.Finding {
	remedies := []advice.Remedy{r.longer()}
	switch {
	case len(r.Betas) < 2 && apart(rhat):
		remedies[0] = advice.Set("tempering.rungs", 6).Say("use a ladder")
	case len(r.Betas) > 1 && r.Path != PathTrajectory:
		remedies = append(remedies, r.moreSteps().After(" or "))
	}
	problem := fmt.Sprintf("the %ss disagree on %s, R̂ %.3f, want below 1.01", r.noun(), name, rhat)
	if apart(rhat) && r.hasFewRungs() && !r.firstOrder() { // The cause comes before its symptom.
		return newFinding(level, fmt.Sprintf("%s are too few for a barrier of %.1f, so %s", number(len(r.Betas), "rung"), r.Barrier, problem), r.moreRungs())
	}
	return newFinding(level, problem, remedies...)
}

// hasFewRungs reports whether a ladder whose rungs can be chosen has less than one pair for each unit of its barrier.
func (r *Round) hasFewRungs() bool {
	return len(r.Betas) > 1 && r.Path != PathTrajectory && float64(len(r.Betas)) < r.Barrier+1
}

// agreement checks how well the ladders agree about the target.
func (r *Round) agreement() (out []advice.Finding) {
	if name, rhat := largest(r.RHat, 1); apart(rhat) && !r.few() {
		level := "bad"
		if r.fewEach() { // a few trips a ladder prove no disagreement
			level = "warn"
		}
		out = append(out, r.disagreement(level, name, rhat))
	}
	return out
}

// effectiveSamples checks whether there are enough for R̂ and for standard errors.
func (r *Round) effectiveSamples() (out []advice.Finding) {
	if name, ess := largest(r.ESS, -1); math.Floor(ess) < 400 {
		out = append(out, newFinding("warn", fmt.Sprintf("%.0f effective samples of %s, want 400", math.Floor(ess), name), r.longer()))
	}
	return out
}

// numbers checks for numbers that the swap rule and the explorer had to reject because they were not finite.
func (r *Round) numbers() []advice.Finding {
	if r.NonFinite == 0 {
		return nil
	}
	level := "warn"
	if proposals := r.Scans * r.Ladders * max(1, len(r.Betas)-1) * r.ChainSteps; float64(r.NonFinite) < 0.01*float64(proposals) && !r.SingleMatrices {
		level = "note" // as at the end of a support, or after a trajectory that was too long for a narrow place
	}
	return []advice.Finding{newFinding(level, fmt.Sprintf("an energy that is not finite, %s", number(r.NonFinite, "time")), r.finite())}
}

// finite returns what may help against energies that are not finite.
func (r *Round) finite() advice.Remedy {
	if r.SingleMatrices {
		return advice.Say("export the energy in float64, since it factorises nearly singular matrices, or add more to their diagonals")
	}
	return advice.Say("check the energy for overflow and invalid arguments, such as the log of a negative number")
}

// pairs checks whether the ladder has the right number of rungs in the right places.
func (r *Round) pairs() (out []advice.Finding) {
	k := len(r.Betas)
	if k < 2 || len(r.Rejections) != k-1 {
		return nil
	}
	pair, rejection := largestOf(r.Rejections)
	if r.Path == PathTrajectory { // the rungs are those that the training offers
		if rejection > 0.9 {
			out = append(out, newFinding("warn", accepts(pair, rejection)+": the training left no models between them", r.longer()))
		}
		return out
	}
	easy, minRejection := smallestOf(r.Rejections)
	atLeast := ""
	if r.BarrierLowerBound {
		atLeast = "at least "
	}
	few := r.hasFewRungs()
	switch low := r.low(); {
	case r.firstOrder():
		out = append(out, newFinding("warn", fmt.Sprintf("%s at a sharp peak of the barrier, as at a first-order transition", accepts(pair, rejection)), r.smootherPath()...))
	case few:
		out = append(out, newFinding("warn", fmt.Sprintf("%s for a barrier of %s%.1f, %s", number(k, "rung"), atLeast, r.Barrier, accepts(pair, rejection)),
			r.moreRungs()))
	case len(low) > 3:
		out = append(out, newFinding("warn", fmt.Sprintf("%d of %s accept less than 20 %%, lowest: %s", len(low), number(k-1, "pair"), pairAt(pair, rejection)),
			r.moreRungs()))
	default:
		for _, i := range low {
			out = append(out, newFinding("warn", accepts(i, r.Rejections[i]), r.moreRungs()))
		}
	}
	if r.Kind == "measure" && r.Search == nil && r.Attempts >= 100 && 1-minRejection > 2*(1-rejection) {
		out = append(out, newFinding("warn", fmt.Sprintf("uneven ladder, %s and %s", accepts(pair, rejection), pairAt(easy, minRejection)), advice.Say("adapt it longer")))
	}
	if maxRungs := 6*r.Barrier + 2; float64(k) > maxRungs && !r.BarrierLowerBound {
		out = append(out, newFinding("note", fmt.Sprintf("%s for a barrier of %.2g", number(k, "rung"), r.Barrier),
			advice.Say("%s would be enough; more ladders help more", number(SuggestRungs(r.Barrier), "rung"))))
	}
	if r.BarrierLowerBound && !few {
		out = append(out, newFinding("note", fmt.Sprintf("the barrier %.1f is a lower bound, since some pair almost never accepts", r.Barrier)))
	}
	return out
}

// low are the pairs that accept less than a fifth, lowest rung first.
func (r *Round) low() (pairs []int) {
	for i, x := range r.Rejections {
		if x > 0.8 {
			pairs = append(pairs, i)
		}
	}
	return pairs
}

// share is that of a pair in the barrier.
func (r *Round) share(pair int) float64 {
	share, _ := Barrier(r.Rejections[pair:pair+1], float64(r.Attempts))
	return share
}

// missing is the number of rungs that would split a pair into parts that reject about half.
func missing(share float64) int { return max(int(math.Round(2*share))-1, 1) }

// missingRungs is missing over all pairs that accept too little.
func (r *Round) missingRungs() int {
	n := 0
	for _, i := range r.low() {
		n += missing(r.share(i))
	}
	return n
}

// firstOrder reports whether a single pair has an unusual rejection rate and share per β, although the ladder was adapted. The distribution
// then jumps between two phases at one β, and more rungs help little.
func (r *Round) firstOrder() bool {
	low := r.low()
	if r.Kind != "measure" || r.Path == PathTrajectory || len(low) != 1 || len(r.Rejections) < 3 {
		return false
	}
	i := low[0]
	share, rest := r.share(i), 0.0
	for j := range r.Rejections {
		if j != i {
			rest += r.share(j)
		}
	}
	others := rest / float64(len(r.Rejections)-1)
	density := share / (r.Betas[i+1] - r.Betas[i])
	mean := (share + rest) / (1 - r.Betas[0])
	return r.Rejections[i] > 0.9 && share > 2*others && density > 5*mean
}

// smootherPath returns what may help with a first-order transition.
func (r *Round) smootherPath() []advice.Remedy {
	adaptive := advice.Set("tempering.ladder", "adaptive").After(" and ")
	switch {
	case r.Search != nil:
		return []advice.Remedy{r.moreSteps()}
	case r.Path == "power":
		return []advice.Remedy{useSetting("tempering.path", "linear"), advice.Set("tempering.reference", "variational").After(" and ")}
	case r.Reference == "variational", r.Reference == MixtureReference, r.Reference == "sites", r.Path == PathNoise:
		return []advice.Remedy{adaptive.Say("use {} and more rungs")}
	case r.Reference == "uniform":
		return []advice.Remedy{advice.Set("tempering.reference", nil).Say("use a {} with the frequencies of the distribution, sites for those of data, else variational,"), adaptive}
	}
	return []advice.Remedy{useSetting("tempering.reference", "variational"), adaptive}
}

// exploration checks the explorer.
func (r *Round) exploration() (out []advice.Finding) {
	if rung, rho := largestOf(r.RhoV); rounded(rho, 2) > 0.5 {
		level := "warn"
		_, rhat := largest(r.RHat, 1)
		places := r.Reference == MixtureReference || r.Slices > 0 || r.Explorer == "slice" // where V may differ less within a place than between places
		switch travels := r.efficiency() >= 0.5; {
		case places && travels && mixed(rhat): // new states from the reference change the place
			level = "note"
		case rounded(rho, 2) > 0.95 && !r.tooShort() && !(places && travels): // whatever the swaps do, they always get the same energies
			level = "bad"
		}
		out = append(out, newFinding(level, fmt.Sprintf("the chains move slowly on rung %d, autocorrelation %.2f, want 0.5 or less", rung, rho), r.moreSteps()))
		if r.Schedule == "windowed" {
			out = append(out, newFinding("warn", "biased: the windowed schedule keeps the distributions of the rungs only if exploration forgets the energies", useSetting("tempering.schedule", "deo")))
		}
	}
	if r.TargetAccept > 0 {
		off := make([]float64, len(r.Accept))
		for i, a := range r.Accept {
			off[i] = math.Abs(a - r.TargetAccept)
			if i == 0 && r.Fresh() && len(r.Betas) > 1 { // independent draws
				off[i] = math.NaN()
			}
			if r.Discrete && a > r.TargetAccept { // sites that hardly depend on each other may all change at once
				off[i] = math.NaN()
			}
		}
		if rung, maxOff := largestOf(off); maxOff > 0.2 {
			step := advice.Smaller("sampler.step_size", r.targetStepSize()/3)
			if r.Accept[rung] > r.TargetAccept {
				step = advice.Larger("sampler.step_size", 3*r.targetStepSize())
			}
			out = append(out, newFinding("warn", fmt.Sprintf("the explorer accepts %s on rung %d, want about %s", percent(r.Accept[rung]), rung, percent(r.TargetAccept)),
				step.Say("use %s", step.Words)))
		}
	}
	if r.biased() {
		out = append(out, newFinding("warn", "biased: "+r.Explorer+" has no Metropolis test, and its step size changes every rung's distribution", useSetting("sampler.kind", "mala")))
	}
	if r.Stuck > 0 {
		out = append(out, newFinding("warn", fmt.Sprintf("%s stayed on one rung for more than %s", number(r.Stuck, "walker"), number(10*len(r.Betas), "scan"))))
	}
	return out
}

// energies checks whether neighbouring rungs have common energies. Pairs with too little acceptance are skipped, since another rule reports them.
func (r *Round) energies() []advice.Finding {
	off := make([]float64, len(r.Overlap))
	for i, o := range r.Overlap {
		off[i] = 1 - o
		if i < len(r.Rejections) && r.Rejections[i] > 0.8 {
			off[i] = math.NaN()
		}
	}
	if i, maxOff := largestOf(off); rounded(maxOff, 2) > 0.9 {
		return []advice.Finding{newFinding("warn", fmt.Sprintf("rungs %d–%d share %s of their energies, want 10 %%", i, i+1, percent(1-maxOff)), r.moreRungs())}
	}
	return nil
}

// evidence checks whether log Z is reliable.
func (r *Round) evidence() (out []advice.Finding) {
	z := r.LogZ
	if r.LogZFault != "" {
		out = append(out, newFinding("warn", "log Z is not known, "+r.LogZFault, r.finite()))
	}
	if z == nil {
		return out
	}
	if lack := r.lackingRestarts(); lack != "" {
		out = append(out, newFinding("warn", "log Z is not reliable after "+lack, r.longer()))
	}
	switch forward, reverse := rounded(z.ForwardK, 2) > 0.7, rounded(z.ReverseK, 2) > 0.7; {
	case r.Search != nil:
	case forward && reverse:
		out = append(out, newFinding("warn", fmt.Sprintf("forward and reverse log Z are unreliable, k̂ %.2f and %.2f of their weights, want 0.7 or less", z.ForwardK, z.ReverseK), r.moreRungs()))
	case forward:
		out = append(out, newFinding("note", fmt.Sprintf("forward log Z is unreliable, k̂ %.2f of its weights", z.ForwardK)))
	case reverse:
		out = append(out, newFinding("note", fmt.Sprintf("reverse log Z is unreliable, k̂ %.2f of its weights", z.ReverseK)))
	}
	if r.Ladders < 8 {
		out = append(out, newFinding("note", fmt.Sprintf("errors of log Z from %s are rough", number(r.Ladders, "ladder")), advice.Larger("tempering.chains", 8).Say("use 8 or more {}")))
	}
	return out
}

// healthy returns the good results of the round.
func (r *Round) healthy() []advice.Finding {
	if len(r.Betas) < 2 || r.Restarts < 10 || !(r.efficiency() >= 0.5) {
		return nil
	}
	return []advice.Finding{newFinding("ok", fmt.Sprintf("%s in %s, %s of the round trips that the swap acceptance allows", number(r.Restarts, "restart"), number(r.Ladders, "ladder"), percent(r.efficiency())))}
}
