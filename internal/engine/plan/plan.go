// Package plan estimates the resources of a training and its evaluation before they start: what each replica holds, the memory on every
// device, the messages and bytes that are sent, and the speed-up. It only computes, without a device or a network.
//
//	p, err := plan.New(plan.Experiment{
//		Layout:   engine.Layout{Placement: "rung", Split: 1, Rungs: 8, Chains: 64, Groups: 1},
//		Exchange: "state", Scans: 1, Params: 250_000, Dim: 3 * 32 * 32, Batch: 64, Optimizer: learn.OptimizerConfig{Kind: "adam"},
//	}, []int{0, 1, 2, 3, 4, 5, 6, 7})
//	if err != nil {
//		return err
//	}
//	fmt.Println(p.Traffic[0].Total, p.Replicas[7].Memory.Total) // bytes a training step, bytes on the lead's device
//
// Below, P is the number of parameters, D the dimension of a state, K that of rungs, and a float32 takes 4 bytes. See [Traffic],
// [Memory] and [Scaling] for the formulas.
package plan

import (
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/averaging"
	"github.com/kelvin-ebm/kelvin/internal/engine/learn"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// Experiment has the numbers on which the estimates depend.
type Experiment struct {
	// Layout divides the chains into shards. A loss without chains has Chains 0, Rungs 1 and Split shards of the batch.
	Layout engine.Layout
	// OnAll is set if every shard computes the gradient for a slice of the step, see [engine.TrainerConfig].
	OnAll    bool
	Exchange string // what a swap moves: state or label
	Scans    int    // scans in a training step, at least 1
	// FollowsLag says that lagging chains get more scans, for which all shards need their energies twice. A plan counts only Scans.
	FollowsLag bool
	// Schedule and Window are those of the swaps, see [tempering.Config].
	Schedule string
	Window   int
	// Accept is the share of tried swaps that are accepted, [K−1] by pair; nil means a third for each.
	Accept []float64

	Params int // P
	Fixed  int // bytes of the large arrays that are not trained, which each device has once
	Dim    int // D
	Sites  int // sites of discrete states, which take a byte each in messages and cuts; 0 for real numbers
	Batch  int // data rows in a step of a group
	// Pool is M, the columns of a replay buffer that is separate from the live chains; 0 if every column is live.
	Pool     int
	Mix      bool // fresh starts or jitter are mixed in, see [engine.Spec]
	FromData bool // every scan starts at rows of the data
	Fresh    bool // rung 0 is an independent draw at every scan
	Virtual  bool // the negatives of a step come from the two coldest rungs
	Past     bool // the rungs between the reference and the target are earlier models, see [engine.Spec]
	Noise    bool // the rungs are noise levels; the estimates are those of the contrastive phase

	Optimizer learn.OptimizerConfig
	// OptimizerState counts the numbers that the optimizer keeps beside its moments, such as the bases of SOAP. OptimizerGradients is the
	// work of its step beyond that of Adam, in gradients at one state: the rotations, the score prior and the search for spurious minima.
	OptimizerState     int
	OptimizerGradients float64
	// HostMultiplyAdds is the mean work of a step for which the device waits: the renewal of SOAP's bases.
	HostMultiplyAdds float64

	// Products is the number of values that the matrix products and convolutions of one evaluation of the network give for a
	// state. Twice is set if the loss contains gradients with respect to the state, so that its gradient is a second
	// derivative.
	Products int
	Twice    bool
	// MultiplyAdds is the number of multiply-adds in one evaluation of the network at a state, or of look-ups in a sweep with a Table.
	MultiplyAdds int
	// Normalised is the number of values that the network's normalisation layers give for a state.
	Normalised int
	// Work is set if the loss of noise levels has the term on the work of swaps, which evaluates every row of the batch again.
	Work bool
	// Patches is the number of values that convolutions copy for a state, if they are products with patches on a GPU; else 0.
	Patches int
	// Table is the bytes of the couplings as sweeps look them up, if steps count pairs, see [engine.Spec.Counted]; else 0.
	Table int

	Averaging averaging.Config

	OnGo, OnGPU bool // the backend is go, or XLA on a GPU; else XLA on a CPU
	Data        int  // see [Plan]
	// Precision is that of the training on a GPU, see [backend.Config]; "" is float32. Arrays is the number of arrays of the parameters,
	// with which the kernels of a gradient grow.
	Precision string
	Arrays    int

	Job *Job // nil plans only a training step

	cards int // see [Experiment.cardsOfMachine]
}

// third is the assumed swap acceptance if none was measured.
const third = 1.0 / 3

// Validate reports every fault.
func (e Experiment) Validate() error {
	var errs []error
	fault := func(format string, args ...any) { errs = append(errs, fmt.Errorf(format, args...)) }
	if err := e.Layout.Validate(); err != nil {
		errs = append(errs, err)
	}
	if !slices.Contains(engine.Exchanges(), e.Exchange) {
		fault("exchange: %q, want one of %v", e.Exchange, engine.Exchanges())
	}
	for _, n := range []struct {
		name            string
		value, minValue int
	}{{"rungs", e.Layout.Rungs, 1}, {"chains", e.Layout.Chains, 0}, {"scans", e.Scans, 1}, {"window", e.Window, 0}, {"parameters", e.Params, 1}, {"dimension", e.Dim, 1},
		{"batch", e.Batch, 1}, {"pool", e.Pool, 0}, {"products", e.Products, 0}, {"patches", e.Patches, 0}, {"normalised", e.Normalised, 0}} {
		if n.value < n.minValue {
			fault("%s: %d, want at least %d", n.name, n.value, n.minValue)
		}
	}
	if e.Accept != nil && len(e.Accept) != e.Layout.Rungs-1 {
		fault("accept: %d pairs, want %d", len(e.Accept), e.Layout.Rungs-1)
	}
	for i, a := range e.Accept {
		if !(a >= 0 && a <= 1) {
			fault("accept: pair %d has %g, want a share in [0, 1]", i, a)
		}
	}
	if e.Averaging.Groups != 0 && e.Averaging.Groups != e.Layout.Groups {
		fault("averaging.groups: %d, want the %d of the layout", e.Averaging.Groups, e.Layout.Groups)
	}
	if e.Job != nil {
		for _, s := range e.Job.Stages {
			if s.Shards < 1 || s.Rows < 1 {
				fault("job: %s has %d shards of %d rows, want at least 1 of each", s.Name, s.Shards, s.Rows)
			}
		}
	}
	return errors.Join(errs...)
}

// Plan has the estimates for a training. It is the JSON of `coordinator plan`.
type Plan struct {
	Params    int    `json:"params"`
	Dim       int    `json:"dim"`
	Placement string `json:"placement"`
	Split     int    `json:"split"`
	Rungs     int    `json:"rungs"`
	Groups    int    `json:"groups"`

	Shards   []Shard   `json:"shards"`
	Replicas []Replica `json:"replicas"`
	Standbys int       `json:"standbys"` // replicas that hold no shard
	// Traffic is the traffic of a training step with the experiment's exchange, followed by the one with the other exchange.
	Traffic []Traffic `json:"traffic"`
	// Rounds has the traffic of an averaging round for each format, the experiment's first; empty if nothing is sent. Every is the number
	// of training steps between two.
	Rounds []Round `json:"averaging_rounds,omitempty"`
	Every  int     `json:"averaging_every,omitempty"`
	Cut    Cut     `json:"cut"`
	// Data is the memory for the data in every replica's process, not on its device. Mapped files are left out: they are in the page cache.
	Data        int         `json:"data"`
	Links       Links       `json:"links"`
	Coordinator Coordinator `json:"coordinator"`
	// Alone is the estimated peak memory in bytes of a process that trains without replicas, and so copies nothing for its checkpoints. It is 0
	// in a plan for several replicas.
	Alone int `json:"alone,omitempty"`

	Job   *Job   `json:"job,omitempty"`   // that of the experiment
	Parts []Part `json:"parts,omitempty"` // where the job is computed; [New] leaves it to the caller

	experiment Experiment
}

// Shard describes a shard and the replica that holds it.
type Shard struct {
	ID      uint32 `json:"id"`
	Group   int    `json:"group"`
	Rungs   [2]int `json:"rungs"`   // from, to
	Ladders [2]int `json:"ladders"` // of the group, from, to
	Rows    int    `json:"rows"`    // chains
	Replica int    `json:"replica"`
	Lead    bool   `json:"lead"` // it makes the optimizer steps of its group
}

// Replica has the memory on a replica's device, and what it sends and receives in a training step with the experiment's exchange.
type Replica struct {
	ID     int      `json:"id"`
	Shards []uint32 `json:"shards"`
	Memory Memory   `json:"memory"`
	// Evaluation is the estimated peak of the bytes on its device during the evaluation; 0 without a [Job].
	Evaluation int     `json:"evaluation,omitempty"`
	Process    int     `json:"process"` // estimated peak memory of its process, bytes; on a CPU it includes the device
	Sent       float64 `json:"sent"`
	Received   float64 `json:"received"`
}

// Round are the bytes that the coordinator exchanges in an averaging round: a contribution [P] from the lead of each group, and the update
// to every replica that holds a shard. Both are 0 for large parameters, which the replicas average among themselves, see [Links].
type Round struct {
	Format string `json:"format"`
	Up     int    `json:"up"`
	Down   int    `json:"down"`
}

// Cut are the bytes of a cut: the states of other shards that go to the leads of their groups, and from there everything to the
// coordinator: 4·(states + P·(1 + moments + average)) and a few more numbers. Groups that average their gradients have the same
// vectors, which are sent once. Stored adds what the coordinator keeps for averaging rounds.
type Cut struct {
	ToLeads       int `json:"to_leads"`
	ToCoordinator int `json:"to_coordinator"`
	Stored        int `json:"stored"`
}

// New makes the plan of an experiment in which replica holders[i] holds shard i. Replicas are numbered from 0 without gaps, so each holds
// at least one shard.
func New(e Experiment, holders []int) (*Plan, error) {
	if err := e.Validate(); err != nil {
		return nil, fmt.Errorf("plan: %w", err)
	}
	if n := e.Layout.NumShards(); len(holders) != n {
		return nil, fmt.Errorf("plan: holders of %d shards, want %d", len(holders), n)
	}
	if r := slices.Min(holders); r < 0 {
		return nil, fmt.Errorf("plan: replica %d, want 0 or more", r)
	}
	replicas := countReplicas(holders)
	for r := range replicas {
		if !slices.Contains(holders, r) {
			return nil, fmt.Errorf("plan: replica %d holds no shard, want one at least", r)
		}
	}
	l := e.Layout
	p := &Plan{Params: e.Params, Dim: e.Dim, Placement: l.Placement, Split: l.Split, Rungs: l.Rungs, Groups: l.Groups, Cut: e.cut(holders),
		Links: e.links(holders), Data: e.Data, Job: e.Job, experiment: e}
	p.Coordinator = e.coordinator()
	p.Traffic = []Traffic{e.traffic(e.Exchange, holders)}
	for _, other := range engine.Exchanges() {
		if other != e.Exchange && !e.Past && !e.Noise {
			p.Traffic = append(p.Traffic, e.traffic(other, holders))
		}
	}
	for r := range replicas {
		p.Replicas = append(p.Replicas, e.replica(r, holders))
	}
	e.transfers(e.Exchange, holders, func(t transfer) {
		p.Replicas[t.from].Sent += t.bytes + t.headers()
		p.Replicas[t.to].Received += t.bytes + t.headers()
	})
	for g := range e.Layout.Groups {
		for i, place := range e.Layout.Shards(g) {
			p.Shards = append(p.Shards, Shard{
				ID: place.ID, Group: g, Rungs: place.Rungs, Ladders: place.Ladders, Rows: place.Rows(), Replica: holders[place.ID], Lead: i == e.Layout.Lead(),
			})
		}
	}
	if e.rounds() {
		p.Every = e.Averaging.Every
		others := slices.DeleteFunc(slices.Clone(averaging.Formats), func(f string) bool { return f == e.Averaging.Format })
		for _, format := range append([]string{e.Averaging.Format}, others...) {
			p.Rounds = append(p.Rounds, e.roundIn(format, replicas))
		}
	}
	if len(p.Replicas) == 1 {
		p.Alone = e.alone(p.Replicas[0])
	}
	return p, nil
}

func countReplicas(holders []int) int { return slices.Max(holders) + 1 }

// state is the size of a state in messages and cuts, in bytes.
func (e Experiment) state() int {
	if e.Sites > 0 {
		return e.Sites
	}
	return 4 * e.Dim
}

// cut counts the bytes that a cut sends.
func (e Experiment) cut(holders []int) Cut {
	var c Cut
	vectors := 1 + e.Optimizer.Moments() + e.averages()
	if e.Past {
		vectors += e.Layout.Rungs - 2
	}
	outer := 0 // vectors of the coordinator: the parameters, Nesterov's momentum, and the residual of int8, which the groups have too
	if e.rounds() {
		outer = 1
		if e.Averaging.Outer == "nesterov" {
			outer++
		}
		if e.Averaging.Format == "int8" {
			outer, vectors = outer+1, vectors+1
		}
	}
	for g := range e.Layout.Groups {
		places := e.Layout.Shards(g)
		lead := holders[places[e.Layout.Lead()].ID]
		if g == 0 || !e.synchronous() {
			c.ToCoordinator += 4 * (e.Params*vectors + e.OptimizerState)
		}
		for _, p := range places {
			n := (p.Rows() + e.slots(p)) * e.state()
			c.ToCoordinator += n
			if holders[p.ID] != lead {
				c.ToLeads += n
			}
		}
	}
	c.Stored = c.ToCoordinator + 4*e.Params*outer
	return c
}

// averages is the number of vectors [P] of averaged parameters.
func (e Experiment) averages() int {
	if e.Optimizer.EMA > 0 {
		return 1
	}
	return 0
}

// accepted is the expected number of accepted swaps of a pair in a scan of one ladder. A pair is tried in every second scan;
// under the windowed schedule it is tried through every second window of W scans until it swaps, which it does with
// probability 1 − (1−a)^W.
func (e Experiment) accepted(pair int) float64 {
	a := third
	if e.Accept != nil {
		a = e.Accept[pair]
	}
	w := float64(e.window())
	return (1 - math.Pow(1-a, w)) / (2 * w)
}

func (e Experiment) window() int {
	switch {
	case e.Schedule != "windowed":
		return 1
	case e.Window > 0:
		return e.Window
	}
	mean := third
	if e.Accept != nil {
		mean = 0
		for _, a := range e.Accept {
			mean += a / float64(len(e.Accept))
		}
	}
	return tempering.Window(mean, e.Layout.Rungs)
}
