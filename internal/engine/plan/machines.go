package plan

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/averaging"
	"github.com/kelvin-ebm/kelvin/internal/engine/collective"
)

// This file estimates what machines with several GPUs wait for.

// The processor seconds of a round in one process, on a 2 GHz core, from the runs of benchmarks/cluster/rounds.py with 2 and 8 machines.
// They are taken to follow each other, although several cores encrypt, and include the copies that a simulated card makes on the host.
const (
	roundByteCost = 4.5e-9 // for each byte of the parameters: the change of a group, its norm, and applying the update
	sentByteCost  = 2.6e-9 // for each byte that it sends: encrypting it, and decrypting as many
	ownedByteCost = 2.8e-9 // for each byte of its slices: the outer step
)

const (
	// allReduceCost is the processor seconds for each byte that a host sends in an all-reduce, and receives, by benchmarks/cluster/machines.py.
	allReduceCost = 3.7e-9
	// coresOfCard is the number of cores for that work that a machine is taken to have for each of its cards.
	coresOfCard = 2
	// hiddenShare is the part of the wire's time that averaging.delay hides in benchmarks/cluster/machines.py. The messages that begin the
	// next step share the links with the gradients.
	hiddenShare = 2.0 / 3
)

// countHostSeconds returns how long the hosts work on the mean of the groups' gradients. Slices are encrypted and summed side by side.
func (e Experiment) countHostSeconds(holders []int) float64 {
	return allReduceCost * e.links(e.machines(holders)).Serial / float64(coresOfCard*e.cardsOfMachine())
}

// countHiddenSeconds returns what averaging.delay saves of a step of so many seconds, on links with a speed in bits a second.
func (e Experiment) countHiddenSeconds(step float64, holders []int, speed float64) float64 {
	if !e.roundsGradients() || !e.Averaging.Delay {
		return 0
	}
	wire := e.links(holders).Wait(speed)
	host := 0.0
	if e.OnGPU {
		wire = e.links(e.machines(holders)).Wait(speed)
		host = e.countHostSeconds(holders)
	}
	return min(hiddenShare*wire+host, step-wire-host)
}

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
		wire := e.links(holders).Wait(speed)
		return wire - e.countHiddenSeconds(computing+wire, holders, speed)
	}
	seconds := e.links(e.machines(holders)).Wait(speed) + e.exchangeOnCards(holders) + messageCost*e.maxMessages(holders)
	if e.Layout.PerGroup() > 1 {
		seconds += e.optimizerSeconds()
	}
	seconds -= e.countHiddenSeconds(computing+seconds, holders, speed)
	commands := messageCost * float64(replicas) / collective.Stretch(replicas).Seconds()
	return seconds + commands*(computing+seconds)
}

// groupByMachine returns the experiment with a group for each machine, which average their gradients in bfloat16. Small parameters get
// none: their steps wait for kernels and messages, whatever the layout.
func (e Experiment) groupByMachine(replicas int) (a alternative, ok bool) {
	cards := e.cardsOfMachine()
	if !e.OnGPU || replicas <= cards || replicas%cards != 0 || 4*e.Params < collective.Large {
		return a, false
	}
	groups := replicas / cards
	columns := e.Pool * e.Layout.Groups
	e.Pool = 0 // Unlike groups with rounds, these have one model, and may share out its buffer.
	a, ok = e.divided(replicas, groups)
	if columns > 0 {
		a.Pool = columns / groups
		a.keys = append(slices.Clip(a.keys), fmt.Sprintf("buffer.size=%d", a.Pool))
		ok = ok && columns%replicas == 0
	}
	a.Averaging = averaging.Config{Groups: groups, Outer: "sync", Format: "bf16", RoundGradients: true}.WithDefaults()
	a.keys = append(slices.Clip(a.keys), "averaging.outer=sync", "averaging.format=bf16")
	return a, ok
}

// Grouping is the advice to give each machine a group with its share of the rows and chains.
type Grouping struct {
	Groups, Every int // Every is 1: they average their gradients.
	// Before and After are the estimated [Efficiency.Share] without and with these groups.
	Before, After float64
}

// Grouping returns groups for machines that each have some GPUs and a link with a speed in bits a second; nil for one machine, for small
// parameters, and if the rows cannot be divided. The work is counted for A100s. It needs a plan from [New], of one group and with a [Job].
func (p *Plan) Grouping(cards int, speed float64) *Grouping {
	e, holders := p.experiment, p.holders()
	if e.cards = cards; e.Job == nil || e.Layout.Groups > 1 {
		return nil
	}
	cost := e.costOn(holders, e.groupCost(nil))
	computing := cost.chains + cost.gradient
	a, ok := e.groupByMachine(len(p.Replicas))
	if !ok {
		return nil
	}
	before := computing / (computing + e.waiting(holders, speed, computing))
	after := computing / (computing + a.waiting(engine.Spread(a.Layout.NumShards(), len(p.Replicas)), speed, computing))
	return &Grouping{Groups: a.Layout.Groups, Every: a.Averaging.Every, Before: before, After: after}
}

// OnMachines returns the plan with so many GPUs in a machine, in place of eight, for its estimates of time.
func (p *Plan) OnMachines(cards int) *Plan {
	placed := *p
	placed.experiment.cards = cards
	return &placed
}

// StepOnMachines returns the mean seconds of a training step on A100s, if each machine has some of them and a link with a speed in bits a
// second. It needs a plan for GPUs from [New], with a [Job].
func (p *Plan) StepOnMachines(cards int, speed float64) float64 {
	placed := p.OnMachines(cards)
	e := placed.experiment
	step := placed.stepOnCards(e.groupCost(nil)) + e.links(e.machines(p.holders())).Wait(speed)
	return step - e.countHiddenSeconds(step, p.holders(), speed)
}
