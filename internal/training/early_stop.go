package training

import (
	"fmt"
	"math"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// earlyStop decides when a training no longer improves: after a number of evaluations of the likelihood of held-out rows without an
// improvement. A likelihood that is too uncertain to report is never the best; if there was a reliable one before, it counts as an
// evaluation without an improvement. With evaluate.check_scans all are that uncertain, and count: overfitting costs far more than their
// errors. The decision depends only on the records of the run, so that an interrupted run ends at the same step.
type earlyStop struct {
	patience    int     // allowed evaluations without an improvement; 0: no limit
	rough       bool    // likelihoods in doubt count too
	found       bool    // there was a reliable likelihood
	step        int     // with the best likelihood; 0 is the start
	nll         float64 // there, in nats
	shown       float64 // the same in the units of the data
	stdErr      float64 // standard error of its log Z; 0 if it is exact
	without     int     // evaluations since then
	minGain     float64 // in nats, from which a network may go on without improving, see level
	gain        float64 // of the network over its base at the best step, in nats
	onTrial     bool    // see futile
	conditional bool    // the trial is longer, and ends if the base turns out to be no mixture
	looks       int     // evaluations after the start
	last        int     // step of the latest
	recorded    int     // step of the latest record, with or without an evaluation
	harms       bool    // there, the network was significantly worse than its base
	began       bool    // the start was evaluated

	keepsLatest bool  // train.keep_latest: step and shown are those of the kept weights, see seeLatest
	reference   check // with which seeLatest compares
	every       int   // steps between two checks
	allSteps    bool  // train.all_steps
	onMixture   bool  // the network corrects a mixture, so that the start is a good model with a certain log Z
	skipsStart  bool  // the loss has terms, of which the first weights have learnt nothing
	mayWorsen   bool  // the loss is not the likelihood, which may therefore fall on the training rows too
	start       check // the first one
	onNoise     bool  // the rungs are noise levels
	byLoss      bool  // the checks have [evaluate.LossKey], which stands for the NLL
	refusals    int   // checks of a plain energy in a row whose weights were not kept

	second secondPhase
}

// worthwhileGain is what a network must add to its mixture, in nats, for the training to wait for a lower learning rate.
const worthwhileGain = 0.05

// newEarlyStop returns the rule of an experiment. Those without model.rules are of earlier versions, and end where they did.
func newEarlyStop(cfg *experiment.Config) earlyStop {
	p := earlyStop{patience: cfg.Train.Patience, rough: cfg.Evaluate.CheckScans > 0, keepsLatest: cfg.Train.KeepLatest,
		onNoise: cfg.Tempering.OnNoise()}
	p.every = cfg.Evaluate.Every
	p.allSteps = cfg.Train.AllSteps
	p.second.from = cfg.Recipe().SecondPhase
	if cfg.Recipe().IsPlain {
		p.skipsStart = len(cfg.Loss.Terms) > 0
		p.onMixture = cfg.Model.Base == "mixture" && !p.skipsStart
		// Only a ladder or the proposals of a mixture carry chains between modes, so that they give the gradient of the likelihood.
		isProposed := cfg.Loss.Negatives() == losses.NegativesPersistent && cfg.Tempering.Reference == "mixture"
		p.mayWorsen = !cfg.Loss.Tempered() && !isProposed
	}
	if len(cfg.Model.Rules) > 0 {
		p.minGain = worthwhileGain
		p.onTrial = cfg.Optimizer.WeightDecay != 0 // without it, as in up to three dimensions, a network finds edges late
	}
	if cfg.Data.HasContext() && cfg.Model.Kind == "mlp" && cfg.Model.Transform != "" { // a new conditional model with the built-in network
		p.minGain, p.onTrial, p.conditional = worthwhileGain, true, true
	}
	return p
}

// see reads a record, and reports whether it has the best likelihood so far. A difference within the error of log Z is not an improvement.
func (p *earlyStop) see(rec runlog.Record) (better bool) {
	p.began = p.began || rec.Step == 0
	p.recorded = rec.Step
	if p.patience == 0 || p.skipsStart && rec.Step == 0 {
		return false
	}
	nll, quoted := rec.Number(evaluate.NLLKey)
	if loss, isLoss := rec.Number(evaluate.LossKey); isLoss {
		nll, quoted, p.byLoss = loss, true, true
	}
	inDoubt, doubted := rec.Number(evaluate.NLLInDoubtKey)
	if _, failed := rec.Number(failedCheckKey); !quoted && !doubted && !failed {
		return false
	}
	if doubted && p.rough {
		nll, quoted = inDoubt, true
	}
	if p.last = rec.Step; rec.Step > 0 {
		p.looks++
	}
	p.harms = harmful(rec) && !p.conditional
	if _, corrects := rec.Number(evaluate.GainKey); p.conditional && !corrects {
		p.onTrial = false
	}
	shown := nll
	if scaled, has := rec.Number(evaluate.ScaledNLLKey); has && !p.rough { // one in doubt is never scaled
		nll = scaled
	}
	stdErr, _ := rec.Number("log_z_std_err")
	if p.keepsLatest && quoted && !math.IsNaN(nll) {
		gap, _ := rec.Number(evaluate.ValidationGapKey)
		sampleGap, _ := rec.Number(evaluate.SampleGapKey)
		batches, _ := rec.List(evaluate.ValidationBatchesKey)
		gain, _ := rec.Number(evaluate.GainKey)
		if overfitsAtOnce := !p.found && rec.Step >= p.every && gain < -minHarm && gap > -gain/2; overfitsAtOnce && p.onMixture {
			p.seeLatest(check{nll: nll + gain}, shown+gain) // The mixture stands for the first weights, which were not measured.
		}
		now := check{step: rec.Step, nll: nll, stdErr: stdErr, gap: gap, sampleGap: sampleGap, batches: batches}
		converged, isPlain := rec.Number(evaluate.CheckConvergedKey)
		if isPlain {
			now.isUnconverged, now.ofOutliers = converged == 0, measureOutliers(batches)
		}
		p.second.readGap(rec)
		if ends, isSecond := rec.Number(evaluate.EndsPhaseKey); isSecond && p.found {
			return p.seeSecondPhase(now, shown, ends == 1)
		}
		if better = p.seeLatest(now, shown); better {
			p.refusals, p.second.toBeat = 0, now
		} else if isPlain {
			p.refusals++
		}
		if p.second.isWanted { // A plateau may be the prior's.
			p.without = 0
		}
		return better
	}
	if !quoted || math.IsNaN(nll) || p.found && !(p.nll-nll > math.Hypot(stdErr, p.stdErr) && certain(rec)) {
		if p.found && !(quoted && p.level(rec, nll)) {
			p.without++
		}
		return false
	}
	p.shown = shown
	p.gain, _ = rec.Number(evaluate.GainKey)
	p.found, p.step, p.nll, p.stdErr, p.without = true, rec.Step, nll, stdErr, 0
	return true
}

// level reports whether a network that clearly improves its mixture is as good as at its best, within the noise of a high learning rate.
// It is not overfitting yet, and gains more when the rate falls.
func (p *earlyStop) level(rec runlog.Record, nll float64) bool {
	gain, ok := rec.Number(evaluate.GainKey)
	stdErr, _ := rec.Number(evaluate.GainStdErrKey)
	return ok && gain > max(5*stdErr, p.minGain) && nll-p.nll < 2*stdErr
}

// certain reports whether a network is significantly better than the mixture with which it begins, if there is one: with many evaluations
// on few rows, one is better by chance.
func certain(rec runlog.Record) bool {
	gain, ok := rec.Number(evaluate.GainKey)
	stdErr, _ := rec.Number(evaluate.GainStdErrKey)
	return !ok || gain > stdErr
}

// harmful reports whether a network is significantly worse than the mixture with which it begins.
func harmful(rec runlog.Record) bool {
	gain, ok := rec.Number(evaluate.GainKey)
	stdErr, _ := rec.Number(evaluate.GainStdErrKey)
	return ok && gain < -2*stdErr
}

// nameFigure returns what the checks measure of held-out rows.
func (p *earlyStop) nameFigure() string {
	if p.byLoss {
		return "loss"
	}
	return "likelihood"
}

// over reports whether it is time to stop.
func (p *earlyStop) over() bool {
	return p.patience > 0 && !p.allSteps && (p.without >= p.patience || p.isRefusing() || p.futile() || p.second.isSkippedAfter(p.recorded))
}

// isRefusing reports whether validation has stopped accepting weights. A network that overfits does not recover, so that takes less than
// half of the patience.
func (p *earlyStop) isRefusing() bool {
	const minRefusals = 3
	return p.refusals >= max(minRefusals, p.patience/2)
}

// skipsCheck reports whether a training that makes all steps leaves out the check of a step: once its patience is used up, the steps since
// the last gain must double between two checks.
func (p *earlyStop) skipsCheck(step int) bool {
	return p.allSteps && p.patience > 0 && p.without >= p.patience && step-p.last < p.last-p.lastGain()
}

// A network that corrects a mixture is given up if it has gained less than promisingGain nats after a third of its patience and
// minTrialSteps steps. Half of that is enough if it only does harm.
const promisingGain, minTrialSteps = 0.02, 250

// futile reports whether such a network has had its trial, and adds next to nothing.
func (p *earlyStop) futile() bool {
	looks, steps := p.looks, p.last
	if p.harms && p.step == 0 {
		looks, steps = 2*looks, 2*steps
	}
	if p.conditional { // its averaged weights follow the training with a delay
		looks, steps = looks/2, steps/2
	}
	return p.onTrial && p.found && 3*looks >= p.patience && steps >= minTrialSteps && p.gain < promisingGain
}

// slowdown notices that a training has become much slower than it was. One slow minute tells nothing: replicas may have been lost, or the
// model evaluated.
type slowdown struct {
	since time.Time // when the current minute began, after step from; zero before the first step
	from  int
	best  time.Duration // time of a step in the best minute
	slow  int           // minutes in a row that were slow, at most 2
}

const (
	slowdownFactor = 4 // a step in a slow minute takes so many times as long
	slowdownEnds   = 2 // and less than so many times as long when that is over
)

// see takes every step, and returns a line when the training has been slow for two minutes, once until it is over.
func (s *slowdown) see(step int, now time.Time) string {
	if s.since.IsZero() {
		s.since, s.from = now, step
		return ""
	}
	if now.Sub(s.since) < time.Minute {
		return ""
	}
	took := now.Sub(s.since) / time.Duration(step-s.from)
	s.since, s.from = now, step
	switch {
	case s.best == 0 || took < s.best:
		s.best, s.slow = took, 0
	case took >= slowdownFactor*s.best && s.slow < 2:
		if s.slow++; s.slow == 2 {
			return fmt.Sprintf("slower than before: a step takes %.2g s, and took %.2g s: another program uses the machines, or a replica's connection is slow", took.Seconds(), s.best.Seconds())
		}
	case took < slowdownEnds*s.best:
		s.slow = 0
	}
	return ""
}
