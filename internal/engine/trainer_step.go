package engine

import (
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/pkg/buffer"
)

// TrainStep makes one optimizer step and the scans after it. A scan moves the chains of every rung, and a sweep then decides their swaps,
// which the next call of the devices applies. The documentation of the package has the formulas.
func (t *Trainer) TrainStep() (Report, error) {
	if t.perm == nil {
		return Report{}, ErrNotStarted
	}
	matching := t.cfg.Spec.matching(t.step) // the step learns by score matching, without chains
	draw, next, err := t.prepareStep(matching)
	if err != nil {
		return Report{}, err
	}
	r, err := t.group.Train(t.scan, t.step, t.learning.paced(t.step), t.positives, draw) // swaps, gradient, optimizer and the first scan
	if err != nil {
		return Report{}, err
	}
	rate, scans := t.learning.paced(t.step), t.countScans() // Other groups may have changed these two.
	t.step++
	if fault := r.notFinite(t.step); fault != nil {
		t.findLost(fault)
		return Report{}, fault
	}
	report := Report{Step: t.step, Loss: r.Scores.Loss, GradNorm: r.Scores.GradNorm, Rate: rate, Parts: r.Parts}
	if matching {
		return t.endMatching(report)
	}
	t.drift.measure(draw.Perm, r.V0, t.betas())
	t.reportChains(&report, r, scans)
	t.steer(r, scans)
	if err := t.sweep(r, next, true); err != nil {
		return Report{}, err
	}
	if err := t.makeLaterScans(&report, scans); err != nil {
		return Report{}, err
	}
	if err := t.endStep(); err != nil {
		return Report{}, err
	}
	return report, nil
}

// prepareStep sets the step sizes and the batch of the next step. It returns what the devices need to put the chains in place, and the
// columns of the replay buffer that the step's first scan moves.
func (t *Trainer) prepareStep(matching bool) (Draw, buffer.Plan, error) {
	if err := t.setSteps(t.step); err != nil {
		return Draw{}, buffer.Plan{}, err
	}
	if err := t.nextBatch(t.step); err != nil {
		return Draw{}, buffer.Plan{}, err
	}
	if err := t.contextsOfStep(t.step); err != nil {
		return Draw{}, buffer.Plan{}, err
	}
	t.group.rowContexts = t.group.contexts
	weights := t.weights // weights of the rows that end here, not of those that start
	draw, next, err := t.drawForStep(t.step+1, nil)
	if err != nil {
		return Draw{}, buffer.Plan{}, err
	}
	draw.Weights, draw.PositiveWeights = weights, t.cfg.PositiveWeights
	if matching || t.countScans() == 1 {
		t.planEarlyGradient(t.step+1, next.Draw)
	}
	return draw, next, nil
}

// reportChains adds to a report the results of the step's first scan, and the pace at which the step was made.
func (t *Trainer) reportChains(report *Report, r Result, scans int) {
	report.Accept, report.NonFinite = r.Accept, r.NonFinite
	if t.learning.pace.now.Factor < 1 {
		report.RateFactor = t.learning.pace.now.Factor
	}
	if t.cfg.MaxScans > 0 {
		report.Scans = scans
	}
}

// makeLaterScans makes the scans of a step after its first one, and completes the report with the results of all.
func (t *Trainer) makeLaterScans(report *Report, scans int) error {
	for i := 1; i < scans; i++ {
		r, err := t.laterScan(i, scans)
		if err != nil {
			return err
		}
		for k := range report.Accept {
			report.Accept[k] += (r.Accept[k] - report.Accept[k]) / float64(i+1)
		}
		report.NonFinite += r.NonFinite
	}
	t.explored.Add(report.Accept, report.NonFinite)
	report.Drift, report.Walkers = t.drift.ess, t.Walkers()
	return nil
}

// scanInStep makes a scan of a training step after its first one. The last one may begin the next step.
func (t *Trainer) scanInStep(last bool) (Result, error) {
	draw, plan, err := t.drawForStep(t.step, nil)
	if err != nil {
		return Result{}, err
	}
	if last {
		t.planEarlyGradient(t.step, plan.Draw)
	}
	return t.scanFrom(draw, plan, true)
}

// endStep does what is due only after some steps: it replaces rungs that are earlier models, adapts the ladder and the step sizes, and
// calls [TrainerConfig.Finish].
func (t *Trainer) endStep() error {
	if err := t.replacePast(); err != nil {
		return err
	}
	if t.step%t.cfg.Tempering.AdaptEvery == 0 {
		if err := t.adaptPoint(); err != nil {
			return err
		}
	}
	if t.cfg.Finish != nil && t.step == t.cfg.LastStep && t.Lead() {
		t.FreeTables()
		if err := t.theta.EditAverage(t.cfg.Finish); err != nil {
			return fmt.Errorf("engine: step %d: %w", t.step, err)
		}
	}
	return nil
}

// findLost adds to the fault of a step the chain that caused it, if a chain's state was not finite before. All processes of a group must
// call it. The rows on the device belong to the scan after the step, without a pending sweep; a state that is not finite stays so.
func (t *Trainer) findLost(fault *NonFiniteError) {
	live, err := t.group.live()
	if err != nil || fault.Place != placeOf["energy_model"] {
		return
	}
	target := live[(t.cfg.Spec.rows()-t.Chains())*t.Dim():]
	if i := slices.IndexFunc(target, stats.IsNotFinite); i >= 0 {
		fault.Place += fmt.Sprintf(" (chain %d of rung %d is at %v)", i/t.Dim(), t.Rungs()-1, target[i])
	}
}
