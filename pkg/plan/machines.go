package plan

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/cluster/collective"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
)

// This file estimates what machines with several GPUs wait for, and decides whether each should be a group.

// The processor seconds of a round in one process, on a 2 GHz core, from the runs of benchmarks/cluster/rounds.py with 2 and 8 machines.
// They are taken to follow each other, although several cores encrypt, and include the copies that a simulated card makes on the host.
const (
	roundByteCost = 4.5e-9 // for each byte of the parameters: the change of a group, its norm, and applying the update
	sentByteCost  = 2.6e-9 // for each byte that it sends: encrypting it, and decrypting as many
	ownedByteCost = 2.8e-9 // for each byte of its slices: the outer step
)

// intervals has the steps between two rounds that Kelvin chooses from; benchmarks/cluster/groups.py has checked the results.
var intervals = []int{10, 20, 50, 100, 200, 500}

const (
	// minRounds is the least number of rounds in a training whose interval Kelvin chooses.
	minRounds = 15
	// maxRoundShare is the share of the time that rounds may take before a longer interval is worth its risk.
	maxRoundShare = 0.02
)

// cardsOfMachine returns the number of GPUs that one process drives.
func (e Experiment) cardsOfMachine() int { return cmp.Or(e.cards, usualCards) }

// machines returns the machine of each shard, if replica holders[i] holds shard i and each machine has neighbouring replicas.
func (e Experiment) machines(holders []int) []int {
	machines := make([]int, len(holders))
	for shard, replica := range holders {
		machines[shard] = replica / e.cardsOfMachine()
	}
	return machines
}

// roundOnCards returns the seconds for which an averaging round stops the cards, without the time on the wire; 0 without rounds.
func (e Experiment) roundOnCards(holders []int) float64 {
	if !e.rounds() {
		return 0
	}
	replicas, machines := countReplicas(holders), float64(countReplicas(e.machines(holders)))
	bytes, groups := 4*float64(e.Params), math.Ceil(float64(e.Layout.Groups)/machines)
	copies := math.Ceil(math.Log2(float64(min(replicas, e.cardsOfMachine()))))
	sent := e.roundBytes(e.machines(holders))
	return bytes*((groups+1)/hostBandwidth+copies/linkBandwidth+groups*roundByteCost+ownedByteCost/machines) + sent*sentByteCost + messageCost*float64(replicas)
}

// waiting returns the seconds of a step in which the replicas do not compute, on links with a speed in bits a second. computing is the rest
// of the step. On CPUs it counts only the wire. On GPUs each machine has one link, and the cards also wait for the hosts, for each other, for
// the lead's optimizer and for the coordinator's commands.
func (e Experiment) waiting(holders []int, speed, computing float64) float64 {
	replicas := countReplicas(holders)
	if !e.OnGPU || replicas == 1 {
		return e.links(holders).Wait(speed)
	}
	seconds := e.links(e.machines(holders)).Wait(speed) + e.exchangeOnCards(holders) + messageCost*e.maxMessages(holders)
	if e.Layout.PerGroup() > 1 {
		seconds += e.optimizerSeconds()
	}
	commands := messageCost * float64(replicas) / collective.Stretch(replicas).Seconds()
	return seconds + commands*(computing+seconds)
}

// byMachines returns the experiment with a group for each machine. Its interval is the shortest at which rounds take little time, or else
// the longest that the length of the training allows.
func (e Experiment) byMachines(replicas int, speed, computing float64) (a alternative, ok bool) {
	cards := e.cardsOfMachine()
	if replicas <= cards || replicas%cards != 0 || e.Job != nil && e.Job.Steps < minRounds*intervals[0] {
		return a, false
	}
	if a, ok = e.divided(replicas, replicas/cards); !ok {
		return a, false
	}
	holders := engine.Spread(a.Layout.NumShards(), replicas)
	step := func(every int) float64 {
		a.Averaging.Outer, a.Averaging.Every = "nesterov", every
		return computing + a.waiting(holders, speed, computing)
	}
	withoutRounds := step(math.MaxInt32)
	for _, every := range intervals {
		if e.Job != nil && every*minRounds > e.Job.Steps || step(every)*(1-maxRoundShare) <= withoutRounds {
			break
		}
	}
	a.keys = append(slices.Clip(a.keys), "averaging.outer=nesterov", fmt.Sprintf("averaging.every=%d", a.Averaging.Every))
	return a, true
}

// Grouping is the advice to give each machine a group with its share of the rows and chains.
type Grouping struct {
	Groups, Every int
	// Before and After are the estimated [Efficiency.Share] with one model and with these groups.
	Before, After float64
}

// Grouping returns groups for machines that each have some GPUs and a link with a speed in bits a second, if the exchange between the
// machines takes more than 30 % of a step and groups avoid it; else nil. The work is counted for A100s. It needs a plan from [New], of one
// group and with a [Job]. Small parameters get no groups: their steps wait for kernels and messages, whatever the layout.
func (p *Plan) Grouping(cards int, speed float64) *Grouping {
	e, holders := p.experiment, p.holders()
	if e.cards = cards; !e.OnGPU || e.Job == nil || e.Layout.Groups > 1 || 4*e.Params < collective.Large {
		return nil
	}
	cost := e.costOn(holders, e.groupCost(nil))
	computing := cost.chains + cost.gradient
	a, ok := e.byMachines(len(p.Replicas), speed, computing)
	if !ok {
		return nil
	}
	before := computing / (computing + e.waiting(holders, speed, computing))
	after := computing / (computing + a.waiting(engine.Spread(a.Layout.NumShards(), len(p.Replicas)), speed, computing))
	if before >= goodEnough*after {
		return nil
	}
	return &Grouping{Groups: a.Layout.Groups, Every: a.Averaging.Every, Before: before, After: after}
}

// StepOnMachines returns the mean seconds of a training step on A100s, if each machine has some of them and a link with a speed in bits a
// second. It needs a plan for GPUs from [New], with a [Job].
func (p *Plan) StepOnMachines(cards int, speed float64) float64 {
	placed := *p
	placed.experiment.cards = cards
	e := placed.experiment
	return placed.stepOnCards(e.groupCost(nil)) + e.links(e.machines(p.holders())).Wait(speed)
}
