package engine

import (
	"fmt"
	"slices"

	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/internal/engine/averaging"
	"github.com/kelvin-ebm/kelvin/internal/engine/collective"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

// learning makes the optimizer steps of a trainer, with the shards that learn together.
type learning struct {
	*parameters
	rate schedules.Schedule
	pace pace
	// unshared says that this process has all shards, and skips the copies of the parameters that others would need.
	unshared bool
}

// newLearning returns the optimizer steps of some parameters. With sync, all groups of their layout average their gradients at every step.
func newLearning(p *parameters, sync bool, travel averaging.Config) (_ *learning, err error) {
	if sync {
		p.synchronise(travel)
	}
	l, optimizer := &learning{parameters: p}, p.theta.Optimizer
	if p.delays() && optimizer.MinDriftESS != 0 {
		return nil, fmt.Errorf("engine: optimizer.min_drift_ess: %g, want 0 with averaging.delay", optimizer.MinDriftESS)
	}
	if l.rate, err = optimizer.LR.Build(); err != nil {
		return nil, fmt.Errorf("engine: optimizer.lr: %w", err)
	}
	if span := optimizer.Cooldown; len(span) == 2 {
		l.rate = cooledRate{l.rate, span[0], span[1]}
	}
	return l, nil
}

// shardRunner runs a program on the input of a shard.
type shardRunner func(shard int, run func([]programs.Input) ([]float32, error)) ([]float32, error)

// learn makes an optimizer step: the lead by itself, or from the gradients of all shards. These add up to the gradient, or their mean is
// the gradient if each shard has its own loss. sent is the result of an earlier [learning.contribute] for this step, which replaces
// from; else nil. All shards get the scores. If there are several, they also get numbers by which they can tell that they have the same
// parameters: these themselves, or the scores if the parameters stay on the devices.
func (l *learning) learn(rate float64, step int, all, mean bool, from shardRunner, sent *contribution) (witness, scores []float32, err error) {
	all = all && len(l.places) > 1
	l.stepCalls = [2]uint64{l.stepCalls[1], l.call}
	if err := l.prepare(step); err != nil {
		return nil, nil, err
	}
	switch {
	case all || l.sync:
		if sent == nil {
			if sent, err = l.contribute(l.call, all, from); err != nil {
				return nil, nil, err
			}
		}
		scores, err = l.descend(rate, step, all, mean, sent)
	case l.Lead():
		learned := l.computes("gradient and optimizer")
		scores, err = from(l.layout.Lead(), func(in []programs.Input) ([]float32, error) {
			return l.theta.Device.Read(l.theta.Learn(rate, step, in))
		})
		learned()
		if err != nil || l.alone || l.unshared {
			return nil, scores, err
		}
	}
	if err != nil {
		return nil, nil, err
	}
	return l.shareStep(l.plan(all, l.theta.Size), scores)
}

// shareStep gives all shards the lead's parameters and scores, and the pace of the groups if that decides their scans. Its results are
// those of [learning.learn].
func (l *learning) shareStep(plan *collective.Step, scores []float32) (witness, _ []float32, err error) {
	var pace []float32
	if l.pace.maxExtra > 0 {
		pace = l.describePace()
	}
	scores = slices.Concat(scores, pace)
	switch {
	case l.onDevices():
		scores, err = l.shareOnDevices(plan, scores)
		witness = scores
	case l.Lead():
		witness, err = l.sendTheta(plan, scores)
	default:
		witness, scores, err = l.receiveTheta(plan)
	}
	if err != nil {
		return nil, nil, err
	}
	last := len(scores) - len(pace)
	l.adoptPace(scores[last:])
	return witness, scores[:last], nil
}

// prepare does the host's part of an optimizer step, if this process makes it.
func (l *learning) prepare(step int) error {
	if !l.Lead() {
		return nil
	}
	return l.theta.Prepare(step)
}

// paced returns the learning rate of a step.
func (l *learning) paced(step int) float64 { return l.rate.At(step) * l.pace.now.Factor }

// describePace returns the numbers of the pace that groups average with their gradients, so that they keep the same parameters and make
// the same calls; nil if they do not. The factor is a difference from 1, so that the mean is exact if no group is slower.
func (l *learning) describePace() []float32 {
	if !l.sync || l.pace.minShare == 0 {
		return nil
	}
	return []float32{float32(l.pace.now.Factor - 1), float32(l.pace.now.ExtraScans)}[:1+b2i(l.pace.maxExtra > 0)]
}

// adoptPace is the inverse of describePace.
func (l *learning) adoptPace(numbers []float32) {
	if len(numbers) > 0 {
		l.pace.now.Factor = 1 + float64(numbers[0])
	}
	if len(numbers) > 1 {
		l.pace.now.ExtraScans = float64(numbers[1])
	}
}

// renewRate returns the learning rate of a step after the groups have shared their pace, if they do.
func (l *learning) renewRate(rate float64, step int) float64 {
	if l.describePace() == nil {
		return rate
	}
	return l.paced(step)
}

// withPace returns a sum whose first term is the gradient of shard i, followed by its part of the pace if the same reduction shares that.
func (l *learning) withPace(sum []float32, i int) []float32 {
	if !l.sumsAcrossGroups() {
		return sum
	}
	pace := l.describePace()
	if i != l.layout.Lead() {
		clear(pace)
	}
	return append(sum, pace...)
}

// contribution has the gradients of the local shards in a step, until [learning.descend] uses them.
type contribution struct {
	parts    [][]float32       // on the host, see [shardGroup.scatterParts]; they have been sent
	arrays   []*tensors.Tensor // that have the memory of the parts, see [learning.inPlace]
	subtrees []subtree         // or on the device, see [learning.sumLocalShards]
}

// release frees what has not been used. It does nothing for nil.
func (c *contribution) release() {
	if c == nil {
		return
	}
	for _, s := range c.subtrees {
		backend.Release(s.sum)
	}
	backend.Release(c.arrays...)
	*c = contribution{}
}

// gradientOf returns the gradient and the scores of shard i: on the device, or as counted if the host has computed them.
func (l *learning) gradientOf(i int, from shardRunner) (gradient *tensors.Tensor, counted []float32, err error) {
	counted, err = from(i, func(in []programs.Input) ([]float32, error) {
		out, err := l.theta.Device.Run(l.theta.Gradient(in))
		if err == nil {
			gradient = out[0]
		}
		return nil, err
	})
	return gradient, counted, err
}

// contribute computes the gradients of all local shards, or only that of the lead, and begins their reduction in a call.
func (l *learning) contribute(call uint64, all bool, from shardRunner) (*contribution, error) {
	computed, plan := l.computes("gradient"), l.plan(all, l.theta.Size)
	if l.onDevices() {
		defer computed()
		return l.sumLocalShards(plan, from)
	}
	c := &contribution{parts: make([][]float32, len(l.places)), arrays: make([]*tensors.Tensor, len(l.places))}
	err := l.each(func(i int) error {
		if !all && i != l.layout.Lead() {
			return nil
		}
		array, part, err := l.gradientOf(i, from)
		switch {
		case array == nil || err != nil:
		case l.inPlace():
			c.arrays[i] = array
			part, err = view(array)
		default:
			part, err = programs.ReadOnce(array)
		}
		c.parts[i] = l.withPace(part, i)
		return err
	})
	computed()
	if err != nil {
		c.release()
		return nil, err
	}
	l.scatterParts(plan, call, c.parts, slices.ContainsFunc(c.arrays, func(array *tensors.Tensor) bool { return array != nil }))
	return c, nil
}

// descend takes part in the reduction of the gradients that were contributed. At the lead it makes the optimizer step, and returns its
// scores; elsewhere nil.
func (l *learning) descend(rate float64, step int, all, mean bool, c *contribution) ([]float32, error) {
	plan := l.plan(all, l.theta.Size)
	if l.onDevices() {
		return l.descendOnDevices(rate, step, plan, mean, c)
	}
	defer c.release()
	gradient, scores, err := l.reduceGradient(plan, mean, c.parts)
	if err != nil || gradient == nil {
		return nil, err
	}
	if l.rounded != nil {
		if err := l.averageOnHost(plan, gradient); err != nil {
			return nil, err
		}
	}
	rate = l.renewRate(rate, step)
	defer l.computes("optimizer")()
	scores = slices.Clone(scores)
	if own := c.arrays[l.layout.Lead()]; own != nil {
		scores[1], err = l.descendInPlace(rate, step, own, gradient)
	} else {
		err = l.theta.Borrow(func() (err error) {
			_, scores[1], err = l.theta.Descend(rate, step, gradient)
			return err
		})
	}
	return scores, err
}

// reduceGradient is [shardGroup.reduce] with the scores of this group. It takes the mean pace of the groups, if their sum has it.
func (l *learning) reduceGradient(plan *collective.Step, mean bool, parts [][]float32) (gradient, scores []float32, err error) {
	gradient, tails, err := l.reduce(plan, parts, mean)
	if err != nil || gradient == nil {
		return nil, nil, err
	}
	if !l.sumsAcrossGroups() {
		return gradient, tails[0], nil
	}
	scores = tails[l.group]
	pace := l.describePace()
	if pace == nil {
		return gradient, scores, nil
	}
	last := len(scores) - len(pace)
	for i, tail := range tails {
		tails[i] = tail[last:]
	}
	if err := averaging.Mean(pace, tails, nil); err != nil {
		return nil, nil, fmt.Errorf("engine: %w", err)
	}
	l.adoptPace(pace)
	return gradient, scores[:last], nil
}

// cooledRate is a learning rate with [learn.OptimizerConfig.Cooldown]. Before that it has the bits of its schedule.
type cooledRate struct {
	schedules.Schedule
	from, to int
}

func (r cooledRate) At(step int) float64 {
	return r.Schedule.At(step) * min(1, float64(max(0, r.to-step))/float64(r.to-r.from))
}
