package plan

import (
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/averaging"
)

// Efficiency estimates how well the replicas are used with a given network.
type Efficiency struct {
	Speed     float64 `json:"link_speed"` // bits a second
	Computing float64 `json:"computing"`  // seconds of a step on the busiest replica
	Waiting   float64 `json:"waiting"`    // seconds of a step on the wire, see [Links.Wait]; on GPUs also in the hosts
	Share     float64 `json:"share"`      // of their time in which the replicas compute, on average
	// Better has the keys of another layout for the same replicas, chains and batch, as for --set, and BetterShare its share; nil if none
	// gains 5 points. A layout that averages parameters is named only if none that keeps one model reaches 70 %.
	Better      []string `json:"better,omitempty"`
	BetterShare float64  `json:"better_share,omitempty"`
}

// The thresholds of [Efficiency.Better].
const (
	minGain    = 0.05
	goodEnough = 0.7
)

// Efficiency estimates the use of the replicas on links with a speed in bits a second. mean and busiest are the seconds that a replica
// computes in a step. On GPUs, eight replicas share a machine and its link. It needs a plan from [New].
func (p *Plan) Efficiency(speed, mean, busiest float64) Efficiency {
	out := Efficiency{Speed: speed, Computing: busiest, Waiting: p.experiment.waiting(p.holders(), speed, busiest)}
	out.Share = mean / (busiest + out.Waiting)
	for _, other := range p.experiment.alternatives(len(p.Replicas)) {
		best := max(out.Share, out.BetterShare)
		if other.rounds() && best >= goodEnough {
			break
		}
		computing, holders := busiest, p.holders()
		if other.Layout != p.experiment.Layout || other.OnAll != p.experiment.OnAll { // every replica then has the same work
			computing, holders = mean, engine.Spread(other.Layout.NumShards(), len(p.Replicas))
		}
		if share := mean / (computing + other.waiting(holders, speed, computing)); share >= best+minGain {
			out.Better, out.BetterShare = other.keys, share
		}
	}
	return out
}

func (p *Plan) holders() []int {
	holders := make([]int, len(p.Shards))
	for _, s := range p.Shards {
		holders[s.ID] = s.Replica
	}
	return holders
}

// alternative is an experiment with other values of some keys.
type alternative struct {
	Experiment
	keys []string
}

// alternatives returns other layouts for some replicas: first those that train one model, then those with more and more steps between rounds.
func (e Experiment) alternatives(replicas int) (out []alternative) {
	if replicas < 2 {
		return nil
	}
	l := e.Layout
	if l.Placement == "rung" && e.Exchange == "state" && !e.Past && !e.Noise && e.Pool == 0 {
		labels := e
		labels.Exchange = "label"
		out = append(out, alternative{labels, []string{"tempering.exchange=label"}})
	}
	if a, ok := e.divided(replicas, 1); ok && l.Groups == 1 && a.keys != nil {
		out = append(out, a)
	}
	groups := replicas
	if cards := e.cardsOfMachine(); e.OnGPU && replicas > cards {
		if a, ok := e.groupByMachine(replicas); ok && !e.rounds() {
			return append(out, a)
		}
		groups = replicas / cards
	}
	for _, every := range []int{10, 50, 250} {
		a, ok := e.divided(replicas, groups)
		switch {
		case e.rounds() && every <= e.Averaging.Every:
			continue
		case e.rounds():
			a.Averaging.Outer, a.Averaging.Format = e.Averaging.Outer, e.Averaging.Format
		case e.Averaging.Outer == "sync":
			a.keys = append(a.keys, "averaging.outer=mean")
		}
		if a.Averaging.Every = every; ok {
			a.keys = append(slices.Clip(a.keys), fmt.Sprintf("averaging.every=%d", every))
			out = append(out, a)
		}
	}
	return out
}

// divided returns the experiment with whole ladders on every replica, in some groups.
func (e Experiment) divided(replicas, groups int) (a alternative, ok bool) {
	l := e.Layout
	a.Experiment = e
	chains, batch, split := l.Chains*l.Groups, e.Batch*l.Groups, replicas/groups
	a.Layout = engine.Layout{Placement: "ladder", Split: split, Rungs: l.Rungs, Chains: chains / groups, Groups: groups}
	a.Batch, a.Pool, a.OnAll, a.Averaging = batch/groups, e.Pool*l.Groups/groups, true, averaging.Config{Groups: groups}.WithDefaults()
	set := func(key string, from, to any) {
		if from != to {
			a.keys = append(a.keys, fmt.Sprintf("%s=%v", key, to))
		}
	}
	if l.Chains == 0 {
		set("train.split", l.Split, split)
	} else {
		set("tempering.placement", l.Placement, "ladder")
		set("tempering.split", l.Split, split)
		set("tempering.chains", l.Chains, a.Layout.Chains)
		if split > 1 && !e.OnAll {
			set("tempering.gradient_on", "cold", "all")
		}
	}
	set("train.batch", e.Batch, a.Batch)
	set("averaging.groups", l.Groups, groups)
	return a, !e.Past && replicas%groups == 0 && chains%replicas == 0 && batch%replicas == 0 && a.Pool%split == 0 && (e.Pool == 0 || groups == l.Groups)
}
