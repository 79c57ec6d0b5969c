package engine

import (
	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/internal/engine/explore"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

// Draw says from which states the next scan starts, like [explore.Draw] but for all chains of a group, and has the weights of the rows from
// which a step learns.
type Draw struct {
	Perm []int32 // nil: no row moves; with `exchange: label` it moves β, and states stay
	// Source and Slots are for a pool: rows and slots are numbered k·B + b and k·M + m.
	Source, Slots []int32
	Write         []int32   // in place of Source with a context, see [explore.Draw]
	Keep, Add     []float32 // need Spec.Mix
	Starts        []float32 // of a scan that starts from given data (Spec.FromData), [rows·dim]
	// Weights has the weights of the negatives of a training call if Spec.Weighted is set, [B], or with Spec.Virtual [2B]: rung K−2, then
	// the target rung, after the sweep. Their sum is 1.
	Weights []float32
	// PositiveWeights has the weights of the positives of a training call if Spec.WeightedRows is set, [batch]. Their sum is 1.
	PositiveWeights []float32
}

// Scores are the scalars of a training step. Positives, Negatives and Penalty are the parts of [losses.ContrastiveDivergence]; Result.Parts
// has the parts of any loss.
type Scores struct {
	Loss, Positives, Negatives, Penalty, GradNorm float64
}

// NumScores is the number of scores that follow the parameters after a step of contrastive divergence.
const NumScores = 5

// Result is the result of a call.
type Result struct {
	V []float64 // V of every row after the scan, [rows]; empty for a single rung, which has no swaps
	// V0 is V of every row before the exploration, with the same parameters: compared with V it shows how much the exploration changes. On
	// a rung of independent draws it equals V, except for rounding.
	V0 []float64
	// Below and Above are V of the model of each rung at the states of the rung below it, and of the one above it, [rows]. Only if the rungs have
	// models of their own (Spec.Past); 0 where there is no such rung, and for the reference. If the rungs are noise levels, they are
	// each chain's part of the work of the path that begins at it, and of the one that ends at it, see [explore.NoiseChains].
	Below, Above []float64

	Accept    []float64 // acceptance of each rung's explorer; 1 on a rung of independent draws and for Langevin
	NonFinite int       // counted as in [explore.Found]
	Scores    Scores    // of a training call
	Parts     []Score   // of its loss; nil if another process computed it

	packed []float32 // all scores: the loss, the norm of the gradient, the parts
}

// score reads the scores of a training step in the format of package learn; a scan without training has none.
func (r *Result) score(packed []float32, parts []string) {
	if len(packed) == 0 {
		return
	}
	r.packed = packed
	r.Scores.Loss, r.Scores.GradNorm = float64(packed[0]), float64(packed[1])
	for i, name := range parts {
		value := float64(packed[2+i])
		r.Parts = append(r.Parts, Score{name, value})
		switch name {
		case "energy_data":
			r.Scores.Positives = value
		case "energy_model":
			r.Scores.Negatives = value
		case "energy_penalty":
			r.Scores.Penalty = value
		}
	}
}

// result puts the results of the shards into the order of the group.
func (g *group) result(found []explore.Found) (r Result) {
	v, v0 := make([][]float64, len(found)), make([][]float64, len(found))
	for i, f := range found {
		v[i], v0[i] = f.V, f.V0
		r.NonFinite += f.NonFinite
	}
	if g.spec.Rungs > 1 {
		r.V, r.V0 = gather(g.at, v, 1), gather(g.at, v0, 1)
	}
	if len(found) == 1 {
		r.Accept = g.rates(0, found[0].Accept)
		return r
	}
	rowsPerRate := make([]int, len(found)) // a shard has an acceptance for each rung, or for each row
	for i, f := range found {
		rowsPerRate[i] = g.places[i].Rows() / len(f.Accept)
	}
	r.Accept = make([]float64, g.spec.Rungs)
	for k := range r.Accept {
		for _, p := range g.at[k*g.spec.Chains:][:g.spec.Chains] {
			r.Accept[k] += found[p.shard].Accept[p.row/rowsPerRate[p.shard]]
		}
		r.Accept[k] /= float64(g.spec.Chains)
	}
	return r
}

// Programs stores compiled programs, so that trainers can share them; see [programs.Cache].
type Programs = programs.Cache

// Shard is a batch of chains with their common parameters, on one device. Row k·B + b has the chain of ladder b on rung k.
// Parameters and states stay on the device between calls; a call returns energies and scalars. Only one goroutine may use
// a shard.
type Shard struct{ *learningGroup }

// NewShard does not compile yet: each program is compiled once, at its first call.
func NewShard(b *backend.Backend, spec Spec) (*Shard, error) {
	spec.Optimizer.LR = schedules.Constant(1) // Each call of Train has its own rate.
	g, err := newLearningGroup(b, TrainerConfig{Spec: spec})
	if err != nil {
		return nil, err
	}
	return &Shard{g}, nil
}
