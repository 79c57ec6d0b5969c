package plan

import (
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/engine"
)

// Memory are the bytes on a replica's device. Workspace is an estimate, the rest is counted:
//
//	parameters  4·P for each group of which the replica holds shards, and once the large arrays that are not trained
//	optimizer   4·P for each vector of the optimizer's state, with the lead
//	average     4·P where optimizer.ema keeps an average, with the lead
//	chains      4·n·(D + 2): states, β and step size of n rows; on noise levels 4·n·(7D + 4): state and candidate, each with E, ∇E and κ, and the offer
//	pool        4·k·m·D of a replay buffer that is larger than the chains: k rungs of the part, m = M / split columns, that a shard keeps
//	inputs      what a call brings: positives 4·batch·D and, where the group has several shards, the negatives, with the lead, or
//	            with each shard its slice of both, where all compute the gradient;
//	            4·n of a sweep's permutation and, where single rungs exchange states, 4·n·D of incoming ones; what
//	            goes into the pool and out of it; fresh starts
//	workspace   the larger of exploring, 4·n·(2A + N + 6D), and learning, 4·(m·(2A + N) + P), with A values of the products and N of the
//	            normalisations in the network for a state, and m = batch + negatives, or a slice of them: forward and backward each keep
//	            the product's output; six states
//	            a row are the chain's, its proposal's, their gradients, the noise and the result; rows that are drawn need
//	            no gradient and come before the others, with A each; a gradient that contains one
//	            counts twice. Learning also keeps the patches of convolutions, if there are any. With the lead, learning takes 4·P more for the new parameters and for each vector of the optimizer's state and the
//	            average: the old ones are freed after the step. Shards of a replica work at the same time. On a GPU the state is updated
//	            in place, and the shards work in turn: n of them that learn need one workspace, and 4·P·log₂ n for partial sums. What a compiler
//	            fuses, or saves for speed, is not seen
type Memory struct {
	Parameters int `json:"parameters"`
	Optimizer  int `json:"optimizer"`
	Average    int `json:"average"`
	Chains     int `json:"chains"`
	Pool       int `json:"pool"`
	Inputs     int `json:"inputs"`
	Workspace  int `json:"workspace"`
	Total      int `json:"total"`
}

// replica computes what one replica stores.
func (e Experiment) replica(id int, holders []int) Replica {
	out := Replica{ID: id}
	m := &out.Memory
	var exploring, learning, learners int
	together := func(a, b int) int { return a + b }
	if e.OnGPU {
		together = func(a, b int) int { return max(a, b) }
	}
	for g := range e.Layout.Groups {
		held := 0
		for i, p := range e.Layout.Shards(g) {
			if holders[p.ID] != id {
				continue
			}
			out.Shards = append(out.Shards, p.ID)
			n := p.Rows()
			if held++; held == 1 {
				m.Parameters += 4 * e.Params
			}
			if e.Past && p.Rungs[1] < e.Layout.Rungs {
				m.Parameters += 4 * e.Params
			}
			m.Chains += e.chains(n)
			switch {
			case e.FromData:
				m.Inputs += 4 * n * e.Dim
			case e.Exchange == "state" && e.Layout.Placement == "rung":
				m.Inputs += 4 * n * (1 + e.Dim)
			case e.Exchange == "state":
				m.Inputs += 4 * n
			}
			if e.Pool > 0 {
				m.Pool += 4 * e.slots(p) * e.Dim
				m.Inputs += 4 * (e.slots(p) + n) // what goes where
			}
			if e.Mix {
				m.Inputs += 4 * n * (e.Dim + 1)
			}
			drawn := 0
			if e.Fresh && !e.Noise && e.Exchange == "state" && p.Rungs[0] == 0 {
				drawn = p.Ladders[1] - p.Ladders[0]
			}
			exploring = together(exploring, e.exploring(n, drawn))
			if i == e.Layout.Lead() {
				m.Optimizer += 4 * (e.Params*e.Optimizer.Moments() + e.OptimizerState)
				m.Average += 4 * e.Params * e.averages()
			}
			if e.OnAll || i == e.Layout.Lead() {
				learning = together(learning, e.learning(m))
				learners++
			}
			if i == e.Layout.Lead() && !e.OnGPU {
				learning += 4 * (e.Params*(1+e.Optimizer.Moments()+e.averages()) + e.OptimizerState)
			}
		}
	}
	if e.OnGPU {
		learning += e.partialSums(learners)
	}
	m.Workspace = max(exploring, learning)
	if e.Table > 0 {
		*m = e.countedMemory(out)
	}
	if out.Shards != nil {
		m.Parameters += e.Fixed
	}
	m.Total = m.Parameters + m.Optimizer + m.Average + m.Chains + m.Pool + m.Inputs + m.Workspace
	out.Evaluation = e.evaluation(out, holders)
	out.Process = e.process(out)
	slices.Sort(out.Shards)
	return out
}

// chains returns the bytes of the state of n chains.
func (e Experiment) chains(n int) int {
	if e.Noise {
		return 4 * n * (7*e.Dim + 4)
	}
	return 4 * n * (e.Dim + 2)
}

// activations is the number of values that a gradient keeps for a state.
func (e Experiment) activations() int { return 2*e.Products + e.Normalised }

// exploring returns the workspace of a scan of n chains, of which some are drawn from the reference.
func (e Experiment) exploring(n, drawn int) int {
	return 4 * (max((n-drawn)*e.activations(), drawn*e.Products) + n*6*e.Dim)
}

// slots is the number of states of a replay buffer that a shard stores, over all its rungs.
func (e Experiment) slots(p engine.Place) int {
	return (p.Rungs[1] - p.Rungs[0]) * e.Pool / e.Layout.Split
}

// learning adds the inputs of the learning step, for the whole batch or the largest slice, and returns the workspace.
func (e Experiment) learning(m *Memory) int {
	l := e.Layout
	batch, ladders := e.Batch, l.Chains
	if e.OnAll {
		batch, ladders = engine.LargestPart(batch, l.PerGroup()), engine.LargestPart(ladders, l.PerGroup())
	}
	negatives := ladders
	if e.Virtual {
		negatives *= min(2, l.Rungs)
	}
	if e.Noise {
		negatives *= l.Rungs - 1
	}
	m.Inputs += 4 * batch * e.Dim
	if l.PerGroup() > 1 || e.synchronous() || e.Noise {
		m.Inputs += 4 * negatives * e.Dim
	}
	kept := e.activations() + e.Patches
	if e.Noise { // score matching contains a gradient; the contrast has a noisy row for every negative
		rows := 2 * (batch + negatives)
		if e.Work {
			rows += batch
		}
		return 4 * (rows*kept + e.Params)
	}
	if e.Twice {
		kept *= 2
	}
	return 4 * ((batch+negatives)*kept + e.Params)
}
