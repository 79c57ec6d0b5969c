package tempering

import (
	"fmt"
	"math"

	"gonum.org/v1/gonum/stat/distuv"

	"github.com/kelvin-ebm/kelvin/internal/compute/mixing"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
)

// Comparison compares a known value of the target distribution with the result of the round.
type Comparison struct {
	Statistic string  `json:"statistic"` // such as "mean of x_0"
	Value     float64 `json:"value"`
	Err       float64 `json:"err"` // standard error of Value, over ladders
	Known     float64 `json:"known"`
}

// Name returns the statistic as part of a sentence.
func (c Comparison) Name() string {
	if c.Statistic == "log Z" {
		return c.Statistic
	}
	return "the " + c.Statistic
}

// Off is the difference of the value from the known one in standard errors. It is NaN if the value has no error.
func (c Comparison) Off() float64 {
	if c.Value == c.Known {
		return 0
	}
	return (c.Value - c.Known) / c.Err
}

// FarthestOff is the comparison with the largest difference in standard errors; false if there is none.
func (r *Round) FarthestOff() (worst Comparison, ok bool) {
	for _, c := range r.Known {
		if off := math.Abs(c.Off()); !math.IsNaN(off) && (!ok || off > math.Abs(worst.Off())) {
			worst, ok = c, true
		}
	}
	return worst, ok
}

// byChance is the probability that at least one of the comparisons differs this much by chance: from Student's distribution for an error
// from this number of ladders, times the number of comparisons.
func (r *Round) byChance(c Comparison) float64 {
	t := distuv.StudentsT{Mu: 0, Sigma: 1, Nu: float64(max(r.Ladders-1, 1))}
	return 2 * t.CDF(-math.Abs(c.Off())) * float64(len(r.Known))
}

// offKnown returns the comparison with a significant difference.
func (r *Round) offKnown() (Comparison, bool) {
	c, ok := r.FarthestOff()
	return c, ok && r.byChance(c) < 1e-3
}

// OffKnown reports whether the result differs significantly from some known value.
func (r *Round) OffKnown() bool {
	_, off := r.offKnown()
	return off
}

// missesKnown reports whether the chains agree with each other, but not with a known value.
func (r *Round) missesKnown() bool {
	_, rhat := largest(r.RHat, 1)
	_, off := r.offKnown()
	return off && (r.Settles || mixed(rhat) && !r.few() && !r.tooShort())
}

// knownDistribution compares known values of the target with the chains. If the chains disagree with each other, this explains a
// difference; if they agree, there is another reason.
func (r *Round) knownDistribution() []advice.Finding {
	c, off := r.offKnown()
	if !off {
		return nil
	}
	decimals := decimalsOf(c.Err)
	text := fmt.Sprintf("%s is %.*f ± %.*f, known %.*f, %.1f errors off", c.Name(), decimals, c.Value, decimals, c.Err, decimals, c.Known, math.Abs(c.Off()))
	remedies := []advice.Remedy{advice.Larger("reference-std", 0).Say("start the chains wider"), r.longer()}
	switch {
	case r.biased():
		remedies = []advice.Remedy{useSetting("sampler.kind", "mala"), advice.Smaller("sampler.step_size", r.targetStepSize()/3)}
	case r.Settles:
		remedies = []advice.Remedy{r.moreSteps(), useSetting("sampler.kind", "mala")}
	}
	level := "warn"
	if r.missesKnown() {
		level = "bad"
	}
	return []advice.Finding{newFinding(level, text, remedies...)}
}

// Elsewhere describes a test in which the target chains of half of the ladders are moved to other places, such as rows of the data. If the
// ladder mixes, the start of its chains does not matter. If the distribution has a mode to which temperatures do not lead, as at a
// first-order transition, the chains that were moved there stay, and R̂ of all ladders shows it.
type Elsewhere struct {
	Places    string  `json:"places"`  // where they began, as "rows of the data"
	Ladders   int     `json:"ladders"` // that began there
	Scans     int     `json:"scans"`   // made until they were last compared
	Statistic string  `json:"statistic"`
	RHat      float64 `json:"r_hat"` // the largest one, which belongs to the statistic
	Apart     bool    `json:"apart"` // at that time they still had different distributions

	// Expected is the share of the distribution around one of the places, estimated from the curvature there, and Found that of the samples, if
	// it is much smaller; otherwise both are 0.
	Expected float64 `json:"expected,omitempty"`
	Found    float64 `json:"found,omitempty"`
}

// missed reports whether the ladder misses a part of the distribution.
func (e *Elsewhere) missed() bool { return e.Apart || e.Expected > 0 }

// Forgets reports whether ladders that began elsewhere now agree with the others, judged by the following round. They may disagree as much
// as before: if R̂ was 1.05, that of a short round is larger.
func (r *Round) Forgets(next *Round) (statistic string, rhat float64, forgets bool) {
	_, before := largest(r.RHat, 1)
	statistic, rhat = largest(next.RHat, 1)
	return statistic, rhat, !(rhat > 1+max(mixing.ApartRHat-1, 3*(before-1)))
}

// Comparable reports whether ladders that begin elsewhere can be compared with the round: it was long enough, and its walkers travel. The
// ladders may already disagree, which does not yet tell why.
func (r *Round) Comparable() bool {
	return len(r.Betas) > 1 && !r.few() && !r.tooShort() && r.Restarts > 0 && !r.missesKnown()
}

// otherStarts checks whether ladders reached the same distribution from all starts.
func (r *Round) otherStarts() []advice.Finding {
	e := r.Elsewhere
	if e == nil || !e.missed() {
		return nil
	}
	remedies := []advice.Remedy{advice.Say("use a reference that covers both places; Kelvin fits one to your own energy if it is given none")}
	switch {
	case r.Path == PathNoise:
		remedies = []advice.Remedy{advice.Larger("tempering.sigma_min", 0).Say("train with a larger {}")}
	case e.Places == FromData:
		remedies[0] = advice.Set("path", PathTrajectory).Say("sample along past models")
	case e.Places == FromAlignment:
		remedies = []advice.Remedy{r.longer().Say("the family has subfamilies or fragments that the ladder does not reach: for log Z, measure longer"),
			advice.Say("for samples, start the chains at training rows").After("; ")}
	}
	if e.Places == FromWall {
		return []advice.Finding{newFinding("bad", fmt.Sprintf("the ladder misses a part of the distribution: about %s of it is far from all rows, and %s of the samples are",
			percent(e.Expected), percent(e.Found)), advice.Say("train the model again"))}
	}
	if !e.Apart {
		return []advice.Finding{newFinding("bad", fmt.Sprintf("the ladder misses a part of the distribution: about %s of it should be at another minimum of the energy, and %s of the samples are",
			percent(e.Expected), percent(e.Found)), remedies...)}
	}
	return []advice.Finding{newFinding("bad", fmt.Sprintf("the ladder misses a part of the distribution: chains that begin at %s stay apart from the others, R̂ %.3f of %s after %s",
		e.Places, e.RHat, e.Statistic, number(e.Scans, "scan")), remedies...)}
}

// OtherPath is log Z of the same distribution along another path of rungs.
type OtherPath struct {
	LogZ    float64 `json:"log_z"`
	Err     float64 `json:"err"`
	Verdict string  `json:"verdict"` // the beginning of that ladder's verdict, as "does not mix"
	Mixes   bool    `json:"mixes"`
}

// NewOtherPath returns log Z of a round and how reliable it is; nil if it was not measured.
func NewOtherPath(r *Round) *OtherPath {
	if r.LogZ == nil {
		return nil
	}
	return &OtherPath{LogZ: r.LogZ.Bridge, Err: r.LogZ.BridgeErr, Verdict: r.Status().Phrase(), Mixes: r.Mixes()}
}

// OffTemperatures returns how far log Z is from that along temperatures, in standard errors of the difference; NaN if one of them is not known.
func (r *Round) OffTemperatures() float64 {
	if r.Temperatures == nil || r.LogZ == nil {
		return math.NaN()
	}
	return math.Abs(r.LogZ.Bridge-r.Temperatures.LogZ) / math.Hypot(r.LogZ.BridgeErr, r.Temperatures.Err)
}

// DifferentPaths is the number of standard errors above which two paths have certainly not found the same log Z.
const DifferentPaths = 4

// bothPaths checks whether past models and temperatures found the same log Z. If only the temperatures do not mix, the difference is explained.
func (r *Round) bothPaths() []advice.Finding {
	off := r.OffTemperatures()
	if !(off > DifferentPaths) || !r.Temperatures.Mixes {
		return nil
	}
	return []advice.Finding{newFinding("bad", fmt.Sprintf("log Z is %.3f along temperatures, whose ladder seems to mix, and %.3f along past models: %.1f errors apart", r.Temperatures.LogZ, r.LogZ.Bridge, off),
		r.longer().Say("believe neither, and measure longer"))}
}

// Places where target chains can begin without being led there by the ladder.
const (
	FromData      = "rows of the data"
	FromAlignment = "sequences of the alignment"
	FromWall      = "the wall around the rows"
	FromSearch    = "other minima of the energy"
)
