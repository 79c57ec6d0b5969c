package engine

import (
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// Adapted is the state of an adaptation, from which a later run on the same or a similar distribution can start.
type Adapted struct {
	Betas     []float64        // [K]; nil: the ladder of the configuration
	Factors   []float64        // [K], of the step sizes; nil for 1
	Reference *models.Gaussian // reference of the linear path; nil for Spec.Reference, which is always used if the reference is fixed
	Scales    []Scale          // [K], if steps use them; nil: those of the reference
	// RungSteps has the training step of the model of each rung, −1 for the reference, if the ladder leads along earlier models. It is then no
	// start for a ladder of temperatures.
	RungSteps []int `cbor:",omitempty"`
	Rounds    int   // rounds of a [Sampler] that led here, after some of which a variational reference is fitted
}

// adapting is the part of the chains that adapts: β, step sizes and the reference, only between two steps.
type adapting struct {
	ladder  *tempering.Ladder
	swaps   *tempering.Adapter   // nil for one rung; collects statistics even if the ladder is fixed
	sizes   *tempering.StepSizes // nil if step sizes are fixed
	factors []float64            // [K], the starting values of sizes
	scales  *learningScales      // nil if steps use none

	reference models.Gaussian // in use on a linear path of real states; for a mixture, its [Spec.Spread]
	fitted    moments         // of the target chains since the last refit
	points    uint64          // adaptation points so far
	refitAt   uint64          // adaptation point of the next refit of a variational reference
}

// halfLife is the half-life of the mean acceptances, in training steps: θ changes little over this time.
const halfLife = 5

// firstRefit is the first adaptation point at which a variational reference is fitted; the following ones are at twice, four times, … as
// many points.
const firstRefit = 4

func (t *TemperedChains) newAdapting() error {
	cfg, sp := t.cfg.Tempering, t.cfg.Spec
	if cfg.Rungs != sp.Rungs || cfg.Chains != sp.Chains {
		return fmt.Errorf("engine: tempering of %d rungs and %d chains, want those of the shard, %d and %d", cfg.Rungs, cfg.Chains, sp.Rungs, sp.Chains)
	}
	t.adapting = adapting{}
	a := &t.adapting
	var err error
	if start := t.cfg.Start.Betas; start != nil {
		a.ladder, err = tempering.LadderOf(start)
	} else {
		a.ladder, err = tempering.NewLadder(cfg)
	}
	if err != nil {
		return fmt.Errorf("engine: %w", err)
	}
	if a.ladder.NumRungs() != sp.Rungs {
		return fmt.Errorf("engine: ladder of %d rungs, want %d", a.ladder.NumRungs(), sp.Rungs)
	}
	a.factors = slices.Repeat([]float64{1}, sp.Rungs)
	if f := t.cfg.Start.Factors; f != nil {
		if len(f) != sp.Rungs {
			return fmt.Errorf("engine: %d step-size factors, want one for each of %d rungs", len(f), sp.Rungs)
		}
		copy(a.factors, f)
	}
	a.refitAt = firstRefit
	a.scales = t.startScales()
	t.setScales()
	if first := sp.Gaussian(); first != nil && sp.Reference != nil {
		a.reference = *first
		if q := t.cfg.Start.Reference; q != nil && sp.Variational {
			a.reference = *q
		}
		if m := sp.logMass(t.reference()); math.IsInf(m, -1) && sp.Domain != nil {
			return fmt.Errorf("engine: model.bounds hold nothing of the reference, want bounds around the data")
		} else if math.IsInf(m, -1) {
			return fmt.Errorf("engine: sampler.box: [%g, %g] holds nothing of the reference, want a box around the data", sp.Sampler.Box[0], sp.Sampler.Box[1])
		}
		if sp.Variational {
			t.group.setReference(a.reference)
		}
	}
	// Without a ladder the step size is fixed, unless the experiment sets target_accept.
	if target := sp.Sampler.TargetAccept(); target > 0 && (sp.Rungs > 1 || sp.Sampler.AcceptTarget != nil) {
		if a.sizes, err = tempering.NewStepSizes(sp.Rungs, target); err != nil {
			return fmt.Errorf("engine: %w", err)
		}
	}
	if sp.Rungs == 1 {
		return nil
	}
	if t.group.past != nil { // the model moves away from the last earlier one within a few steps
		a.swaps, err = tempering.NewAdapter(tempering.AdapterSettings{Rungs: sp.Rungs, Ladders: sp.Chains, HalfLife: float64(max(1, cfg.Scans)), Gain: 1})
		return err
	}
	scans := float64(max(1, cfg.Scans))
	a.swaps, err = tempering.NewAdapter(tempering.AdapterSettings{Rungs: sp.Rungs, Ladders: sp.Chains,
		// At least some 200 observations: n = B(1+ρ)/(1−ρ) ≈ 2.9·B·halfLife.
		HalfLife: max(halfLife*scans, 70/float64(sp.Chains)), Gain: 0.2, Decay: 0.6, MinCount: 200})
	if err != nil {
		return fmt.Errorf("engine: %w", err)
	}
	return nil
}

// Adapted returns the current state of ladder, step sizes and reference.
func (t *TemperedChains) Adapted() Adapted {
	if past := t.group.past; past != nil {
		return Adapted{Betas: past.betas(), RungSteps: past.steps(t.step)}
	}
	a := Adapted{Betas: t.adapting.ladder.Betas(), Factors: t.factors()}
	if q := t.adapting.reference; q.Mean != nil {
		a.Reference = &q
	}
	if t.adapting.scales != nil {
		a.Scales = t.adapting.scales.now
	}
	return a
}

// betas returns β of every rung, [K].
func (t *TemperedChains) betas() []float64 {
	if t.group.past != nil {
		return t.group.past.betas()
	}
	return t.adapting.ladder.Betas()
}

// Ladder returns the current ladder.
func (t *TemperedChains) Ladder() *tempering.Ladder { return t.adapting.ladder }

// StepSizes returns the step sizes of the rungs in the next scans, [K].
func (t *TemperedChains) StepSizes() []float64 { return t.rungStepSizes(t.epsAt(t.step, 0)) }

// factors returns the adapted factors of the step sizes, [K].
func (t *TemperedChains) factors() []float64 {
	out := slices.Clone(t.adapting.factors)
	if t.adapting.sizes != nil {
		for k, f := range t.adapting.sizes.Factors() {
			out[k] *= f
		}
	}
	return out
}

// rungStepSizes returns the step sizes of the rungs, [K], if that of the target is eps before its adaptation.
func (t *TemperedChains) rungStepSizes(eps float64) []float64 {
	sampler := t.cfg.Spec.Sampler
	return t.adaptSizes(sampler.RungStepSizes(eps, t.betas(), inUnitsOf(sampler.Mass, t.referenceStd())), eps)
}

// referenceStd returns the standard deviations of the reference that bound the step sizes, [dim]; nil if there are none.
func (t *TemperedChains) referenceStd() []float64 {
	if t.cfg.Spec.movesInMixtureUnits() {
		return slices.Repeat([]float64{1}, t.Dim())
	}
	return t.adapting.reference.Std
}

// adaptSizes applies the noise levels and the adapted factors to step sizes [K], in place.
func (t *TemperedChains) adaptSizes(out []float64, eps float64) []float64 {
	sp := t.cfg.Spec
	if sp.noisy() != nil { // the noise sets the narrowest direction of a rung
		for k, sigma := range sp.sigmas(t.betas()) {
			out[k] = eps * float64(sigma*sigma)
		}
	}
	for k, f := range t.factors() {
		out[k] = min(out[k]*f, sp.maxStepSize())
	}
	return out
}

// inUnitsOf returns standard deviations, [dim] or nil, in the units 1/√m in which chains with a mass step.
func inUnitsOf(mass samplers.Mass, std []float64) []float64 {
	if len(mass) == 0 || mass.Adapts() || mass.FollowsData() {
		return std
	}
	out := slices.Clone(std)
	for j := range out {
		out[j] *= math.Sqrt(mass[j%len(mass)])
	}
	return out
}

// observeSteps records the acceptance of a scan, for the step sizes.
func (t *TemperedChains) observeSteps(r Result) {
	if t.adapting.sizes == nil || t.shortSteps {
		return
	}
	accept := slices.Clone(r.Accept)
	for k := range t.cfg.Spec.drawn() / t.cfg.Spec.Chains { // independent draws have no step size
		accept[k] = math.NaN()
	}
	if limit := t.cfg.Spec.maxStepSize(); !math.IsInf(limit, 1) {
		target := t.cfg.Spec.Sampler.TargetAccept()
		for k, size := range t.StepSizes() { // a step size at its maximum cannot adapt further
			if size >= limit && accept[k] > target {
				accept[k] = target
			}
		}
	}
	t.adapting.sizes.Observe(accept)
}

// observeSwaps records the results of a scan and its sweep, for the ladder.
func (t *TemperedChains) observeSwaps(r Result, swept tempering.Swept) {
	t.adapting.swaps.Observe(swept)
	if t.cfg.Spec.noisy() != nil { // V before a swap says nothing about the state after it
		return
	}
	t.moves.add(r.V0, r.V)
	if !t.cfg.Spec.pooled() && t.group.past == nil { // else sweepPast has set it
		t.drift.before = r.V
	}
}

// adaptPoint is the point between two training steps at which ladder, step sizes and reference may change. The conservation laws are
// also checked here.
func (t *TemperedChains) adaptPoint() error {
	t.adapting.points++
	t.moveSizes()
	if err := t.adaptScales(); err != nil {
		return fmt.Errorf("engine: step %d: %w", t.step, err)
	}
	if t.ensemble == nil {
		return nil
	}
	if err := t.adaptLadder(); err != nil {
		return fmt.Errorf("engine: step %d: %w", t.step, err)
	}
	return nil
}

// moveSizes changes the step sizes according to the acceptances since the last time.
func (t *TemperedChains) moveSizes() {
	a, sp := &t.adapting, t.cfg.Spec
	if a.sizes == nil {
		return
	}
	// Rungs that learn their scales get new step sizes with these.
	fell := !sp.Sampler.Learns() && a.sizes.Fall(sp.Chains*sp.Sampler.Steps)
	if moved := a.sizes.Move(); moved || fell {
		t.tablesAt = tables{}
	}
}

// adaptLadder is the part of an adaptation point that needs several rungs.
func (t *TemperedChains) adaptLadder() error {
	if err := t.ensemble.Check(); err != nil {
		return err
	}
	if t.buffer != nil {
		if err := t.buffer.Check(); err != nil {
			return err
		}
	}
	a := &t.adapting
	if t.group.past == nil && t.cfg.Tempering.Ladder == "adaptive" {
		next, moved, err := a.swaps.Move(a.ladder)
		if err == nil && moved {
			err = t.setLadder(next)
		}
		if err != nil {
			return err
		}
	}
	if err := t.widen(a.swaps.Rejections()); err != nil || !t.cfg.Spec.Variational {
		return err
	}
	rows, err := t.TargetChains()
	if err != nil {
		return err
	}
	a.fitted.add(rows, t.Dim())
	if a.points == a.refitAt {
		a.refitAt *= 2
		t.refit()
	}
	return nil
}

func (t *TemperedChains) setLadder(next *tempering.Ladder) error {
	if err := t.ensemble.SetLadder(next); err != nil {
		return err
	}
	t.adapting.ladder, t.tablesAt = next, tables{}
	return nil
}

// widen sets the window of the windowed schedule from the rejection rates, if the configuration does not set it.
func (t *TemperedChains) widen(rejections []float64) error {
	if cfg := t.cfg.Tempering; cfg.Schedule != "windowed" || cfg.Window > 0 {
		return nil
	}
	worst := 0.0
	for _, r := range rejections {
		if math.IsNaN(r) {
			return nil
		}
		worst = max(worst, r)
	}
	if w := tempering.Window(1-worst, t.cfg.Spec.Rungs); w != t.ensemble.Window() {
		return t.ensemble.SetWindow(w)
	}
	return nil
}

// refit sets the variational reference to the moments of the target chains. This changes the function V, so all its statistics are dropped.
func (t *TemperedChains) refit() {
	a := &t.adapting
	a.reference = a.fitted.gaussian(a.reference)
	a.fitted = moments{}
	t.group.setReference(a.reference)
	t.tablesAt = tables{} // step sizes follow its width
	t.forget()
}

// forget drops all statistics, since they belong to another distribution. Walkers keep their direction.
func (t *TemperedChains) forget() {
	t.adapting.swaps.Forget()
	t.ensemble.Reset()
	t.moves.reset()
	t.drift.before = nil
}

// equalWeights gives every negative of the target rung the same weight.
func (t *TemperedChains) equalWeights() {
	sp := t.cfg.Spec
	if !sp.Weighted {
		return
	}
	t.weights = make([]float32, sp.negatives())
	target := t.weights[len(t.weights)-sp.Chains:]
	for j := range target {
		target[j] = 1 / float32(sp.Chains)
	}
}

// weigh sets the weights of the negatives after a sweep: the shares of their columns. With virtual swaps, both states of a tried pair
// get the probability with which they would be on the target rung.
func (t *TemperedChains) weigh(swept tempering.Swept) {
	sp := t.cfg.Spec
	if !sp.Weighted {
		return
	}
	below, target := make([]float32, sp.Chains), make([]float32, sp.Chains)
	for j, share := range cuts.Shares(t.plan.Draw, t.ensemble.Warming) {
		stay := 1.0 // probability of the state that is on the target rung now
		if alpha := swept.Target[j]; t.cfg.Tempering.VirtualSwaps && !math.IsNaN(alpha) {
			stay = 1 - alpha
			if swept.TargetSwapped[j] {
				stay = alpha
			}
		}
		target[j], below[j] = float32(share*stay), float32(share*(1-stay))
	}
	t.weights = target
	if sp.Virtual {
		t.weights = append(below, target...)
	}
}

// tables has the step size and the noise scale on the device, which are only uploaded when they change; zero if there are none.
type tables struct{ eps, noise float64 }

// scheduled returns the value of a sampler's schedule at a training step and a chain step of its scan.
func (t *TemperedChains) scheduled(s schedules.Schedule, step, m int) float64 {
	if t.cfg.Spec.Loss.Compat == "torchebm" { // its sampler starts its schedules again at every call
		return s.At(m)
	}
	return s.At(t.cfg.StepsBefore + step)
}

// epsAt returns ε of the target rung without adaptation.
func (t *TemperedChains) epsAt(step, m int) float64 { return t.scheduled(t.stepSize, step, m) }

// setSteps uploads β and the step sizes of a training step to the device, if they have changed.
func (t *TemperedChains) setSteps(step int) error {
	sp := t.cfg.Spec
	n := sp.Sampler.Steps
	now := tables{t.epsAt(step, 0), t.scheduled(t.noise, step, 0)}
	if !(now.eps > 0) {
		return fmt.Errorf("engine: sampler.step_size: %g at step %d, want a positive number", now.eps, step)
	}
	if now == t.tablesAt {
		return nil
	}
	t.group.SetLadder(t.betas(), t.rungStepSizes(now.eps))
	factor, noise := make([]float64, n), make([]float64, n)
	levels := sp.Sampler.NoiseFactors()
	for m := range n {
		factor[m], noise[m] = t.epsAt(step, m)/now.eps, t.scheduled(t.noise, step, m)
		if levels != nil {
			noise[m] *= levels[m]
		}
	}
	t.group.SetTables(factor, noise)
	t.tablesAt = now
	return nil
}
