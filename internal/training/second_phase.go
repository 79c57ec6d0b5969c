package training

import (
	"fmt"
	"math"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// This file decides whether a dense network gets its second phase, and whether the weights of that are kept. internal/evaluate/DESIGN.md has
// the reasons.

// minMixtureGap is the lead of the large mixture over the small one, in nats, from which the prior holds a network back.
const minMixtureGap = 0.05

// secondPhase follows the checks of a training that has one, see [experiment.Recipe]. Its zero value is for other trainings.
type secondPhase struct {
	from     int   // its first step
	isWanted bool  // the validation rows reject the mixture of the prior
	toBeat   check // of the weights that are kept
}

// readGap notes what a check says of the mixture of the prior.
func (s *secondPhase) readGap(rec runlog.Record) {
	if gap, has := rec.Number(evaluate.MixtureGapKey); has && s.from > 0 {
		s.isWanted = gap > minMixtureGap
	}
}

// isSkippedAfter reports whether a training that has made a step ends without that phase.
func (s *secondPhase) isSkippedAfter(step int) bool {
	return s.from > 0 && step == s.from && !s.isWanted
}

func (s *secondPhase) explainSkip() string {
	return fmt.Sprintf("held-out rows gain less than %g nats by a larger mixture than that of the prior, so no second phase follows", minMixtureGap)
}

// seeSecondPhase is [earlyStop.seeLatest] for a check in the second phase, and counts the refusals too. Only the weights at its end can be
// kept: while the rate is high, their likelihood is too uncertain to tell them from the earlier ones.
func (p *earlyStop) seeSecondPhase(now check, shown float64, endsPhase bool) (kept bool) {
	before := p.second.toBeat
	loss, widened := now.nll-before.nll, now.gap-before.gap
	if now.isUnconverged { // Its log Z may lack the wells around the training rows.
		loss += max(0, widened-harmlessGap)
	}
	isWorse := loss > max(math.Hypot(now.stdErr, before.stdErr), minChange)
	if isWorse && widened > loss/2 || now.hasHiddenWells() {
		p.refusals++
		return false
	}
	p.refusals = 0
	if isWorse || !endsPhase {
		return false
	}
	p.second.toBeat, p.reference, p.step, p.shown = now, now, now.step, shown
	return true
}
