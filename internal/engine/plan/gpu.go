package plan

import (
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// The costs of A100s with NVLink, in seconds and bytes. They are assumptions, which docs/gpu.md explains: nothing was measured on a card.
const (
	usualCards      = 8 // of a machine
	memoryBandwidth = 1.3e12
	linkBandwidth   = 200e9 // between two cards of a machine
	hostBandwidth   = 12e9  // between a card and the host
	launchCost      = 5e-6
	hostSpeed       = 30e9 // multiply-adds of one core in a matrix product, as measured on the EPYC
	// launchesOfArray is the number of kernels in a gradient, for each array of the parameters. `make gpu-compile` counts 3 to 4 for MLPs.
	launchesOfArray = 3.5
	// learningPasses is how many gradients for the state take as many kernels as one for the parameters.
	learningPasses = 2
)

// cardSpeed returns the floating-point operations that a card makes in a second, on average over a network. With TF32, half of the time is
// taken to be outside the products, and bfloat16 halves only the other half.
func cardSpeed(precision string) float64 {
	switch precision {
	case backend.TF32:
		return 55e12
	case backend.BF16:
		return 73e12
	}
	return 17e12
}

// secondsOfGradient returns the time for the gradient at one state.
func (e Experiment) secondsOfGradient() float64 {
	multiplyAdds := float64(max(e.MultiplyAdds, e.Dim))
	if !e.OnGPU {
		return multiplyAddCost * multiplyAdds
	}
	const operations = 4 // a multiplication and an addition, forward and backward
	return operations * multiplyAdds / cardSpeed(e.Precision)
}

// optimizerSeconds returns the time of an optimizer step. A card reads the gradient twice, and reads and writes each vector of the state.
func (e Experiment) optimizerSeconds() float64 {
	seconds := optimizerCost + e.OptimizerGradients*e.secondsOfGradient() + e.HostMultiplyAdds/hostSpeed
	if !e.OnGPU {
		return seconds + parameterCost*float64(e.Params)
	}
	passes := 2 + 2*(1+e.Optimizer.Moments()+e.averages())
	return seconds + float64(passes*4*e.Params)/memoryBandwidth
}

// launchSeconds returns the time below which the scans and the gradient of a shard do not fall on a card, however few rows it has.
func (e Experiment) launchSeconds() (chains, gradient float64) {
	if !e.OnGPU {
		return 0, 0
	}
	pass := launchCost * launchesOfArray * float64(e.Arrays)
	if e.Layout.Chains > 0 {
		chains = pass * e.Job.TimedGradients / float64(e.Layout.Rungs*e.Layout.Chains)
	}
	return chains, pass * learningPasses
}

// exchangeOnCards returns the seconds in which gradients and parameters move in a step, if replica holders[i] holds shard i, and each
// machine has neighbouring replicas. The rounds of the tree follow each other, and so do those of the broadcast. It has the step's share
// of an averaging round, but not the time on the wire.
func (e Experiment) exchangeOnCards(holders []int) float64 {
	bytes, machines := 4*float64(e.Params), e.machines(holders)
	members := len(e.shards(holders).Members(0))
	rounds := math.Ceil(math.Log2(float64(min(members, e.cardsOfMachine()))))
	seconds := rounds*bytes/linkBandwidth + e.roundOnCards(holders)/float64(max(1, e.Averaging.Every))
	if e.OnAll {
		seconds += rounds * bytes * (1/linkBandwidth + 3/memoryBandwidth)
	}
	switch {
	case e.synchronous(): // the host takes the mean of the groups
		return seconds + 2*float64(e.countWireBytes(e.Params))/hostBandwidth + e.countHostSeconds(holders)
	case len(e.shards(machines).Members(0)) > 1: // a sum down and up, and the parameters down and up
		return seconds + 4*bytes/hostBandwidth + byteCost*e.links(machines).Serial
	}
	return seconds
}

// stepOnCards returns the seconds of a step on the plan's replicas, each of which starts the kernels of its shards in turn.
func (p *Plan) stepOnCards(group stepCost) float64 {
	shards := float64(len(slices.MaxFunc(p.Replicas, func(a, b Replica) int { return len(a.Shards) - len(b.Shards) }).Shards))
	group.minChains *= shards
	if p.experiment.OnAll {
		group.minGradient *= shards
	}
	return p.experiment.costOn(p.holders(), group).total()
}

// partialSums returns the bytes of the gradients that a card keeps while it computes or receives another one, if some of its shards learn.
func (e Experiment) partialSums(learners int) int {
	if !e.OnAll || e.Layout.PerGroup() == 1 {
		return 0
	}
	return 4 * e.Params * max(1, int(math.Ceil(math.Log2(float64(max(1, learners))))))
}
