package sampling

import (
	"context"
	"fmt"
	"math"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/ladder/reliability"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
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
	const enough = 0.009
	above := at.RHat() - 1
	if z.Expect && above*float64(at.Scans) > 4*enough*float64(z.Within) { // of chains that mix, it falls with the number of scans, but not evenly
		return true
	}
	return at.Restarts >= z.Restarts && above < enough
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
	case u.RHat > 0 && rhatAt(at.Scans) && at.ExpectedTrips() >= 10 && at.RHat() < u.RHat:
		return "rhat"
	case u.LogZ != nil && (u.LogZ.due(at.Scans) && u.LogZ.met(at) || u.LogZ.futile(at)):
		return "log_z"
	case u.LogZ != nil && u.LogZ.precision.met(at):
		return "precision"
	}
	return ""
}

// rhatAt reports whether to compute R̂ after this number of scans: 64, 96, 144 and so on, so that the total cost stays low.
func rhatAt(scans int) bool {
	look := 64
	for look < scans {
		look += look / 2
	}
	return look == scans
}

// EndedBy returns options whose measured scans also end when the caller finds that log Z is decided.
func EndedBy(o TemperOptions, decided func(engine.Standing) bool) TemperOptions {
	o.ends = decided
	return o
}

// stop returns [engine.ErrEnough] if the measured round ends after a scan, and notes why. After Scans, it goes on only while the ladders are
// likely to agree within Beyond.
func (t *temperer) stop(ctx context.Context, at engine.Standing) error {
	if t.ends != nil && t.ends(at) {
		t.out.Ended = "log_z"
		return engine.ErrEnough
	}
	if err := EndByRules(ctx, t.Stop, at, t.out); err != nil || at.Scans < t.Scans || t.Beyond <= t.Scans {
		return err
	}
	if at.Scans > t.Scans && at.Scans%(max(t.Scans, t.Beyond/Beyond)/4+1) != 0 { // R̂ takes time
		return nil
	}
	needed := agreesAfter(at)
	undecided := needed == 0 || needed > float64(at.Scans) || !reliability.LogZ.HasRestarts(at.Restarts, t.cfg.Spec.Chains)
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
	const enough = 1.0095 // is printed as 1.010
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
