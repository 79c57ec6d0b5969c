package cuts

import (
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// enoughAttempts is the number of swaps per pair at which rejection rates have a standard error of 1/16, which is enough to space a ladder.
const enoughAttempts = 64

// Respaced returns a ladder with another number of rungs for the training of a group's cut. Each pair gets an equal share of the barrier if
// the cut has enough swaps, else an equal distance in ln β along the current ladder. The ends do not change.
func Respaced(cut *checkpoint.Cut, rungs int) ([]float64, error) {
	record, err := readLadder(cut)
	if err != nil {
		return nil, err
	}
	if rungs < 2 {
		return nil, fmt.Errorf("cut of step %d: a ladder of %d rungs, want at least 2", cut.Step, rungs)
	}
	if curve := seenBarrier(cut.Files["chains"], record); curve != nil {
		if ladder, err := curve.Ladder(rungs); err == nil { // an error means that two β would be equal: use the other way
			return ladder.Betas(), nil
		}
	}
	return spread(record.Betas, rungs), nil
}

// readLadder reads the record of a cut, which must have a ladder.
func readLadder(cut *checkpoint.Cut) (*ChainRecord, error) {
	record, err := ReadChains(cut)
	if err == nil && record.Live == nil {
		err = fmt.Errorf("cut of step %d: a single rung, want a ladder of at least 2", cut.Step)
	}
	if err == nil && slices.ContainsFunc(cut.Files["chains"], isNamed(RungSteps)) {
		err = fmt.Errorf("cut of step %d: its rungs are earlier models (tempering.path: trajectory), which follow from the training, want a ladder of temperatures", cut.Step)
	}
	return record, err
}

// seenBarrier estimates the barrier from the swaps recorded in a cut; nil if there were too few.
func seenBarrier(chains []checkpoint.Tensor, r *ChainRecord) *tempering.Curve {
	var seen tempering.AdapterState
	if Read(chains, Swaps(&seen)...) != nil {
		return nil
	}
	ladder, err := tempering.LadderOf(r.Betas)
	if err != nil {
		return nil
	}
	// The means do not depend on the half-life.
	pairs, err := tempering.NewAdapter(tempering.AdapterSettings{Rungs: r.Rungs, Ladders: r.Chains, HalfLife: 1, Gain: 1})
	if err != nil || pairs.Restore(seen) != nil || slices.Min(pairs.Counts()) < enoughAttempts {
		return nil
	}
	curve, err := pairs.Curve(ladder)
	if err != nil {
		return nil
	}
	return curve
}

// OnLadder moves the cut of a group to another ladder. Training can continue from the result with an experiment that has as many rungs. The
// given cut does not change; the result shares its parameters, optimizer and averaging.
//
// Every rung of the shorter ladder is paired with one of the longer, the ends with the ends and the others with the nearest ones; a pair
// keeps its states. A new rung starts from a copy of its hotter neighbour's states, as a new walker whose lineage number is that of the
// original plus 1. All columns then count as warming, see [tempering.Ensemble.Warming]. The walkers of removed rungs are dropped. The
// others keep their order and are numbered from 0, followed by the new ones. Step sizes are interpolated. Statistics of pairs, restarts
// and trips start again.
func OnLadder(cut *checkpoint.Cut, betas []float64) (*checkpoint.Cut, error) {
	fail := func(err error) (*checkpoint.Cut, error) {
		return nil, fmt.Errorf("ladder of the cut of step %d: %w", cut.Step, err)
	}
	record, err := readLadder(cut)
	if err != nil {
		return nil, err
	}
	if _, err := tempering.LadderOf(betas); err != nil {
		return fail(err)
	}
	switch k := len(betas); {
	case k < 2 || k > math.MaxInt32/record.Pool:
		return fail(fmt.Errorf("%d rungs, want at least 2 and, of %d columns, at most %d", k, record.Pool, math.MaxInt32/record.Pool))
	case record.Betas[0] == 0 && betas[0] != 0:
		return fail(fmt.Errorf("β = %g on rung 0, want 0 on the linear path, whose hottest rung is the reference", betas[0]))
	case record.Betas[0] > 0 && betas[0] == 0:
		return fail(errors.New("β = 0 on rung 0, want a positive number on the power path"))
	}
	var meta Meta
	if err := json.Unmarshal(cut.Meta, &meta); err != nil {
		return fail(err)
	}
	chains, err := relaid(cut.Files["chains"], record, betas)
	if err != nil {
		return fail(err)
	}
	meta.Rungs, meta.Swaps, meta.SwapMoves, meta.Explored = len(betas), 0, 0, nil
	out := &checkpoint.Cut{Step: cut.Step, Files: map[string][]checkpoint.Tensor{}}
	for name, file := range cut.Files {
		out.Files[name] = file
	}
	out.Files["chains"] = chains
	if out.Meta, err = json.Marshal(meta); err != nil {
		return fail(err)
	}
	if _, err := ReadChains(out); err != nil {
		return fail(err)
	}
	return out, nil
}

// relaid returns the chains of a cut for another ladder.
func relaid(chains []checkpoint.Tensor, r *ChainRecord, betas []float64) ([]checkpoint.Tensor, error) {
	k, pairs := len(betas), len(betas)-1
	from := sources(r.Betas, betas)
	walkers := rewalked(r.Live, from, r.Pool)
	none := tempering.AdapterState{Alpha: make([]float64, pairs), Weight: make([]float64, pairs), Square: make([]float64, pairs), Fresh: make([]float64, pairs)}
	changed := slices.Concat(Write(Walkers(&walkers)...), Write(Swaps(&none)...), []checkpoint.Tensor{
		vector("betas", slices.Clone(betas)), vector("energy_products", make([]float64, 3*k)),
		vector("energies", []float64{}), vector("scale_sums", []float64{}), // left empty, since some of their states are gone
		vector("step_sum", make([]float64, k)), vector("step_count", make([]uint64, k)),
		vector("rows", upTo(k*r.Chains)), // every chain is in its own row
	})
	out := slices.Clone(chains)
	for i, t := range out {
		var err error
		switch t.Name {
		case "live":
			out[i], err = r.moved(t, from, r.Chains)
		case "pool":
			out[i], err = r.moved(t, from, r.Pool)
		case "step_log":
			var logs []float64
			if logs, err = checkpoint.Values[float64](chains, t.Name, r.Rungs); err == nil {
				out[i] = vector(t.Name, interpolated(r.Betas, logs, betas))
			}
		case "scale_factors", "scale_widths":
			var scales []float64
			if scales, err = checkpoint.Values[float64](chains, t.Name, -1); err == nil {
				out[i] = vector(t.Name, copied(scales, r.Rungs, from))
			}
		case "weights":
			var slots []int32
			if slots, err = r.liveSlots(chains); err == nil { // as after a sweep that tried no pair: the last rung is the target
				weights := make([]float32, t.Shape[0])
				for j, share := range Shares(slots, func(c int) bool { return walkers.Warming[c] }) {
					weights[len(weights)-len(slots)+j] = float32(share)
				}
				out[i] = vector(t.Name, weights)
			}
		default:
			if at := slices.IndexFunc(changed, isNamed(t.Name)); at >= 0 {
				out[i] = changed[at]
			}
		}
		if err != nil {
			return nil, err
		}
	}
	return out, nil
}

// copied returns numbers that every rung has for the new rungs, each from the rung that it starts from.
func copied(of []float64, rungs int, from []source) (out []float64) {
	size := len(of) / rungs
	for _, s := range from {
		out = append(out, of[s.rung*size:(s.rung+1)*size]...)
	}
	return out
}

// moved returns the states for the new rungs, each copied from the rung that it starts from.
func (r *ChainRecord) moved(t checkpoint.Tensor, from []source, columns int) (checkpoint.Tensor, error) {
	rows, err := ReadStates([]checkpoint.Tensor{t}, t.Name, r.Space, r.Rungs*columns, r.Dim)
	if err != nil {
		return t, err
	}
	size := columns * r.Dim
	data := make([]float32, 0, len(from)*size)
	for _, s := range from {
		data = append(data, rows[s.rung*size:(s.rung+1)*size]...)
	}
	return WriteStates(t.Name, r.Space, data, r.Dim)
}

// rewalked returns the walkers of all columns on another ladder.
func rewalked(old *tempering.State, from []source, columns int) tempering.State {
	k, pairs := len(from), len(from)-1
	grown := slices.ContainsFunc(from, func(s source) bool { return s.copied })
	s := tempering.State{
		Labels: make([]int32, k*columns), Lineage: make([]uint32, k*columns), Direction: make([]uint8, k*columns), Scans: old.Scans,
		Restarts: make([]uint64, columns), Trips: make([]uint64, columns), Since: slices.Clone(old.Since), Warming: slices.Clone(old.Warming),
		Swapped: make([]bool, pairs*columns), Attempts: make([]uint64, pairs), Accepted: make([]uint64, pairs), AlphaSum: make([]float64, pairs),
		Up: make([]uint64, k), Down: make([]uint64, k),
	}
	for c := range columns {
		var kept []int32 // labels, in order
		for _, f := range from {
			if !f.copied {
				kept = append(kept, old.Labels[f.rung*columns+c])
			}
		}
		slices.Sort(kept)
		fresh := len(kept)
		for rung, f := range from {
			was := old.Labels[f.rung*columns+c]
			label, _ := slices.BinarySearch(kept, was)
			lineage := old.Lineage[int(was)*columns+c]
			if f.copied {
				label, lineage = fresh, lineage+1
				fresh++
			}
			s.Labels[rung*columns+c], s.Lineage[label*columns+c] = int32(label), lineage
			// A column stops warming only after a walk from rung 0 to the target that started on this ladder.
			if !grown {
				s.Direction[label*columns+c] = old.Direction[int(was)*columns+c]
			}
		}
		s.Warming[c] = s.Warming[c] || grown
		s.Since[c] = max(s.Since[c], s.Scans[c]-min(s.Scans[c], 2*uint64(k)))
	}
	return s
}

// liveSlots returns for each chain that scans move its column in the pool, or −1.
func (r *ChainRecord) liveSlots(chains []checkpoint.Tensor) ([]int32, error) {
	p, err := r.pages(chains)
	if err != nil || p.write != nil {
		return p.write, err
	}
	return upTo(r.Chains), nil
}

// Shares returns the weights of chains among the negatives of a step, which sum to 1. columns has the column of each chain, −1 for none.
// Warming columns are not samples of the model and have weight 0, unless all of them are warming.
func Shares(columns []int32, warming func(column int) bool) []float64 {
	cold := func(column int32) bool { return column >= 0 && warming(int(column)) }
	all := !slices.ContainsFunc(columns, func(column int32) bool { return !cold(column) })
	out, count := make([]float64, len(columns)), 0.0
	for j, column := range columns {
		if all || !cold(column) {
			out[j] = 1
			count++
		}
	}
	for j := range out {
		out[j] /= count
	}
	return out
}

// upTo returns the numbers from 0 to n−1.
func upTo(n int) []int32 {
	out := make([]int32, n)
	for i := range out {
		out[i] = int32(i)
	}
	return out
}
