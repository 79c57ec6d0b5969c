package training

import (
	"math"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
)

// This file has the rule of train.keep_latest.

// check is a measurement of the validation rows, in nats.
type check struct {
	step           int
	nll, stdErr    float64
	gap, sampleGap float64   // see [evaluate.ValidationGapKey]
	batches        []float64 // see [evaluate.ValidationBatchesKey]; nil in records of earlier versions
	isUnconverged  bool      // see [evaluate.CheckConvergedKey]
	ofOutliers     float64   // the part of the gap that the median batch lacks
}

// lossByChance returns by how many nats the choice of the validation rows may make a check worse than the reference: twice the standard
// error of their difference. One very unlikely row raises that as much as the difference, so the standard error of the reference limits it.
func (c check) lossByChance(reference check) float64 {
	n := len(c.batches)
	if n < 2 || n != len(reference.batches) {
		return 0
	}
	var ofDifference, ofReference float64 // sums of squares
	for k, before := range reference.batches {
		difference := c.batches[k] - before
		ofDifference += float64(difference * difference)
		ofReference += float64(before * before)
	}
	return min(2*math.Sqrt(ofDifference), math.Sqrt(ofReference)) / math.Sqrt(float64(n*(n-1)))
}

// minChange is the smallest change of a likelihood that counts, in nats, even if log Z is exact.
const minChange = 0.002

// toleratedLossShare is the share by which a held-out loss may exceed the lowest one without a sign of overfitting.
const toleratedLossShare = 0.005

// minHarm is the loss against its start, in nats, from which a network on a mixture is not kept.
const minHarm = 0.01

// maxHarmlessLoss is the loss against its best check, in nats, beyond which a training that does not maximise the likelihood keeps no weights.
const maxHarmlessLoss = 0.05

// divergedLoss is the loss, in nats, from which such a training has diverged, even if the log Z of its best check is in doubt.
const divergedLoss = 2

// harmlessGap is a generalisation gap, in nats, that good models have too.
const harmlessGap = 1

// hasHiddenWells reports whether a network overfits, and new chains do not reach its rows. It has then dug wells around these which log Z
// lacks, so that its likelihood would seem to rise for ever.
func (c check) hasHiddenWells() bool {
	return c.gap-c.ofOutliers > harmlessGap && c.sampleGap > harmlessGap
}

// measureOutliers returns by how many nats the mean of the validation rows exceeds their median batch. One gross outlier can add hundreds.
func measureOutliers(batches []float64) float64 {
	if len(batches) == 0 {
		return 0
	}
	return max(0, -stats.Median(batches))
}

// seeLatest reports whether the weights of a check are kept: unless they overfit. A short ladder may miss a mode, and its likelihood is
// then too good by far more than its standard error. So a worse one counts as overfitting only if the gap, which needs no log Z, explains it,
// and the sampling error of the validation rows does not.
func (p *earlyStop) seeLatest(now check, shown float64) (kept bool) {
	const wrongFrom = 4 // standard errors
	noise := max(math.Hypot(now.stdErr, p.reference.stdErr), minChange)
	loss, widened := now.nll-p.reference.nll, now.gap-p.reference.gap
	isGain := loss < -noise
	if p.byLoss { // Samples gain much from steps that lower a field's loss very little.
		noise, isGain = toleratedLossShare*math.Abs(p.reference.nll), loss < 0
	}
	if now.isUnconverged { // Its log Z may lack the wells around the training rows, whose depth is the gap.
		isGain = loss+max(0, widened) < -noise
		loss += max(0, widened-harmlessGap)
	}
	if !p.found {
		p.start = now
	}
	switch {
	case p.found && now.hasHiddenWells(), p.onMixture && now.nll-p.start.nll > max(minHarm, 2*now.stdErr):
		p.without++
		return false
	case !p.found || isGain:
		p.reference, p.without = now, 0
	case p.onNoise && loss <= 2*noise: // The last steps correct the shares of the modes, which the likelihood hardly shows.
		p.without = 0
	case p.mayWorsen && loss > max(2*noise, maxHarmlessLoss) && (!p.reference.isUnconverged || widened > noise || loss > divergedLoss):
		p.without++
		return false
	case loss > 0 && widened > max(noise, loss/2), loss > noise && now.stdErr == 0:
		p.without++
		if loss > now.lossByChance(p.reference) {
			return false
		}
	case loss > wrongFrom*noise: // The log Z of the reference was wrong.
		p.reference, p.without = now, 0
	case !now.isUnconverged: // Such a check cannot show a plateau either.
		p.without++
	}
	p.found, p.step, p.shown = true, now.step, shown
	return true
}

// lastGain returns the step of the last improvement.
func (p *earlyStop) lastGain() int {
	if p.keepsLatest {
		return p.reference.step
	}
	return p.step
}
