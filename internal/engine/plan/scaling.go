package plan

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/collective"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// Scaling estimates how much faster the replicas of a plan are than one, if each has a processor or a card of its own and the links are
// fast. For slow links see [Efficiency].
type Scaling struct {
	// Timed is set if the work was measured. Otherwise it is counted, for one 2 GHz core in each replica, or for A100s.
	Timed bool `json:"timed"`
	// Serial is the share of one replica's training time that is not divided among shards: optimizer steps, the decisions of all swaps,
	// checks on held-out rows, and the gradient unless all shards compute it. Messages come in addition.
	Serial  float64 `json:"serial"`
	Speedup float64 `json:"speedup"` // of the training
	// Step is the mean seconds of a training step on GPUs, with eight in a machine, and Precision that of its products; both are zero on CPUs.
	Step      float64 `json:"step,omitempty"`
	Precision string  `json:"precision,omitempty"`
	// Evaluation is the largest speed-up of the evaluation's chains, whose shards send only records; 0 if it has none.
	Evaluation float64 `json:"evaluation,omitempty"`
	// Warnings say that these replicas, or more, would hardly help, and what to change.
	Warnings []string `json:"warnings,omitempty"`
}

// Costs in seconds, from traces of MLPs with 18,000 and 257,000 parameters on 2 GHz cores.
const (
	multiplyAddCost = 0.09e-9 // in the gradient at one state, for each multiply-add of the forward pass
	optimizerCost   = 0.24e-3 // of summing the gradients and an optimizer step, apart from parameterCost
	parameterCost   = 8.8e-9  // the same for each parameter
	sweepCost       = 65e-9   // of deciding the swaps of a scan, for each chain
	messageCost     = 0.2e-3  // for the replica that sends or receives it
	byteCost        = 1e-9    // of copying, for each byte of [Links.Serial]
)

// minDoublingGain is the speed-up below which twice as many replicas hardly help.
const minDoublingGain = 1.2

// stepCost has the seconds of the parts of a training step, of one group or on the replicas that are busiest with each.
type stepCost struct {
	chains, gradient float64 // which shards can share
	optimizer, sweep float64
	checks           float64 // the step's share of the checks on held-out rows
	messages, copies float64

	minChains, minGradient float64 // of a group: no replica needs less, see [Experiment.launchSeconds]
}

func (c stepCost) total() float64 {
	return c.chains + c.gradient + c.optimizer + c.sweep + c.checks + c.messages + c.copies
}

// Scaling estimates the speed-up of the plan's replicas, from the measured work or, if that is nil, from counts. It returns nil for a plan
// without a [Job], and needs one from [New].
func (p *Plan) Scaling(measured *Work) *Scaling {
	e, replicas := p.experiment, len(p.Replicas)
	if e.Job == nil {
		return nil
	}
	group := e.groupCost(measured)
	alone := e.costOn(make([]int, len(p.Shards)), group)
	if e.OnGPU { // One card would train one model, and not every group.
		alone.optimizer = group.optimizer
	}
	s := &Scaling{Timed: measured != nil, Speedup: alone.total() / e.costOn(p.holders(), group).total()}
	serial := group.optimizer + group.sweep + group.checks
	if !e.sharesGradient() {
		serial += group.gradient
	}
	s.Serial = serial / alone.total()
	if e.OnGPU {
		s.Step, s.Precision = p.stepOnCards(group), cmp.Or(e.Precision, backend.Float32)
	}
	all, _ := e.Job.busiestGradients(1)
	if busiest, _ := e.Job.busiestGradients(replicas); busiest > 0 {
		s.Evaluation = all / busiest
	}
	if p.Standbys > 0 {
		key := "tempering.split"
		if e.Layout.Chains == 0 {
			key = "train.split"
		}
		s.Warnings = append(s.Warnings, fmt.Sprintf("replicas beyond %d do not help, since they get no shard: use fewer, or a larger %s if the experiment allows one", replicas, key))
	}
	if text := p.littleGain(group); text != "" {
		s.Warnings = append(s.Warnings, text)
	}
	return s
}

// sharesGradient reports whether the shards of a group divide its gradient, or would by default if there were several.
func (e Experiment) sharesGradient() bool { return e.OnAll || e.Layout.PerGroup() == 1 }

// littleGain returns a warning if the plan's replicas are hardly faster than half as many, or on CPUs twice as many hardly faster
// than they; else "".
func (p *Plan) littleGain(group stepCost) string {
	e, replicas, shards := p.experiment, len(p.Replicas), len(p.Shards)
	alone, now := e.costOn(make([]int, shards), group).total(), e.costOn(p.holders(), group)
	for fewer := 1; fewer < replicas; fewer *= 2 {
		seconds := e.costOn(engine.Spread(shards, fewer), group).total()
		if 2*fewer > replicas && seconds > now.total() || seconds >= minDoublingGain*now.total() {
			continue
		}
		compared := "one"
		if fewer > 1 {
			compared = fmt.Sprintf("one, and %d already ~%.2g times", fewer, alone/seconds)
		}
		return fmt.Sprintf("%d replicas hardly help: they train ~%.2g times as fast as %s; %s", replicas, alone/now.total(), compared, e.wayOut(now, group, replicas))
	}
	if e.OnGPU { // More GPUs get another batch and other groups, which package layout compares.
		return ""
	}
	if 2*replicas > shards {
		e.OnAll = e.sharesGradient()
		e.Layout.Split *= 2
		shards *= 2
	}
	if cmp.Or(e.Layout.Chains, e.Batch) < e.Layout.Split {
		return ""
	}
	if e.Layout.Chains > 0 { // the nearest number that the shards can share will do for an estimate
		e.Layout.Chains -= e.Layout.Chains % e.Layout.Split
	}
	e.Pool -= e.Pool % e.Layout.Split
	doubled := e.costOn(engine.Spread(shards, 2*replicas), group)
	if now.total() >= minDoublingGain*doubled.total() {
		return ""
	}
	return fmt.Sprintf("more replicas would hardly help: %d would train ~%.2g times as fast as one; %s", 2*replicas, alone/doubled.total(), e.wayOut(doubled, group, 2*replicas))
}

// wayOut names the largest part of a step on some replicas that they do not share, and what makes it smaller.
func (e Experiment) wayOut(on, group stepCost, replicas int) string {
	moreWork := "a larger train.batch"
	if e.Layout.Chains > 0 {
		moreWork = "more tempering.chains or sampler.steps, or a larger train.batch"
	}
	even := float64(e.Layout.Groups) / float64(replicas)
	uneven, unshared := on.chains+on.gradient-even*(group.chains+group.gradient), 0.0
	launches := max(0, group.minChains-even*group.chains) + max(0, group.minGradient-even*group.gradient)
	if !e.sharesGradient() {
		unshared = on.gradient - even*group.gradient
	}
	type cause struct {
		seconds float64
		text    string
	}
	return slices.MaxFunc([]cause{
		{on.messages + on.sweep, "a step is too short for its messages: give each replica more work, by " + moreWork},
		{on.optimizer + on.copies, "copying and updating the parameters takes too much of a step: use " + moreWork + ", or averaging.groups, which exchange them less often"},
		{on.checks, "one replica makes the checks on held-out rows: use a larger evaluate.every"},
		{unshared, "one shard computes the gradient: use tempering.gradient_on: all"},
		{launches, "a card has too few rows for its kernels: give each more work, by " + moreWork},
		{uneven - unshared - launches, "they get unequal work: use a number of replicas that divides the shards"},
	}, func(a, b cause) int { return cmp.Compare(a.seconds, b.seconds) }).text
}

// groupCost returns the mean cost of a step of one group on one replica. Steps of score matching have no chains, so more of them is serial.
// Measured seconds are divided among the parts in the proportions of the counts.
func (e Experiment) groupCost(measured *Work) stepCost {
	j, c := e.Job, e.fullStepCost(measured)
	if j.MatchingSteps == 0 {
		return c
	}
	later := float64(j.Steps-j.MatchingSteps) * (j.TimedGradients + j.LearningGradients)
	gradient := e.secondsOfGradient() * max(0, j.TrainingGradients-later) / float64(j.MatchingSteps)
	optimizer := e.optimizerSeconds()
	if measured != nil {
		factor := measured.Matching / (gradient + optimizer)
		gradient *= factor
		optimizer *= factor
	}
	matching := float64(j.MatchingSteps) / float64(j.Steps)
	c.gradient += matching * (gradient - c.gradient)
	c.optimizer += matching * (optimizer - c.optimizer)
	c.chains *= 1 - matching
	c.minChains *= 1 - matching
	c.sweep *= 1 - matching
	return c
}

// fullStepCost is [Experiment.groupCost] for the steps after those of score matching.
func (e Experiment) fullStepCost(measured *Work) stepCost {
	j, each := e.Job, e.secondsOfGradient()
	c := stepCost{gradient: each * j.LearningGradients, optimizer: e.optimizerSeconds(), checks: each * j.CheckGradients / float64(max(1, j.Steps))}
	if e.Layout.Chains > 0 {
		c.chains = each * j.TimedGradients
	}
	if e.Layout.Rungs > 1 {
		c.sweep = sweepCost * float64(e.Scans*e.Layout.Rungs*e.Layout.Chains)
	}
	if e.Table > 0 { // the pairs of the data are counted once
		c.gradient = each * float64(e.Layout.Chains)
	}
	c.minChains, c.minGradient = e.launchSeconds()
	if measured == nil {
		return c
	}
	learning := measured.Learning / (c.gradient + c.optimizer)
	scans := learning
	if c.chains > 0 {
		scans = measured.Scans / (c.chains + c.sweep)
	}
	timed := stepCost{chains: scans * c.chains, sweep: scans * c.sweep, checks: scans * c.checks, gradient: learning * c.gradient, optimizer: learning * c.optimizer}
	timed.minChains, timed.minGradient = min(c.minChains, timed.chains), min(c.minGradient, timed.gradient)
	return timed
}

// costOn returns the cost of a step if replica holders[i] holds shard i. group is that of [Experiment.groupCost].
func (e Experiment) costOn(holders []int, group stepCost) stepCost {
	replicas, perGroup := countReplicas(holders), e.Layout.PerGroup()
	held, leads, groups := make([]float64, replicas), make([]float64, replicas), make([]float64, replicas)
	shards := e.shards(holders)
	for _, holder := range holders {
		held[holder] += 1 / float64(perGroup)
	}
	for g := range e.Layout.Groups {
		members := shards.Members(g)
		leads[holders[members[0]]]++
		for _, member := range members {
			groups[holders[member]]++
		}
	}
	learners := leads
	if e.OnAll {
		learners = held
	}
	return stepCost{
		chains: max(slices.Max(held)*group.chains, group.minChains), gradient: max(slices.Max(learners)*group.gradient, group.minGradient),
		optimizer: slices.Max(leads) * group.optimizer,
		sweep:     slices.Max(groups) * group.sweep, checks: group.checks, messages: messageCost * e.maxMessages(holders), copies: e.copyCost(holders),
	}
}

// copyCost returns the seconds of a step in which its bytes are copied. One replica copies nothing that matters.
func (e Experiment) copyCost(holders []int) float64 {
	if countReplicas(holders) == 1 {
		return 0
	}
	if e.OnGPU {
		return e.exchangeOnCards(holders)
	}
	return byteCost * e.links(holders).Serial
}

// maxMessages returns the largest number of messages that one replica sends and receives in a step. Slices of large vectors are left out:
// they take direct connections while others are computed or copied, so their bytes are what counts. So are copies between cards.
func (e Experiment) maxMessages(holders []int) float64 {
	handled := make([]float64, countReplicas(holders))
	large, published := 4*e.Params >= collective.Large, map[[2]int]bool{}
	e.transfers(e.Exchange, holders, func(t transfer) {
		if (large || e.OnGPU) && (t.kind == engine.PartBlob || t.kind == engine.GradientBlob || t.kind == engine.ThetaBlob) {
			return
		}
		handled[t.to] += t.blobs
		blob := [2]int{int(t.kind), t.from}
		if !published[blob] {
			handled[t.from] += t.blobs
		}
		published[blob] = t.kind == engine.GatheredBlob || t.kind == engine.ThetaBlob // once for a whole group
	})
	return slices.Max(handled)
}
