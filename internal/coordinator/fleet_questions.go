package coordinator

import (
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
)

// Theta implements [engine.Learner].
func (f *Fleet) Theta() ([]float32, error) {
	if theta, passed := f.thetas.kept[f.given]; passed {
		return slices.Clone(theta), nil
	}
	data, err := f.look(replica.Theta, nil)
	if err != nil {
		return nil, err
	}
	return replica.Numbers[float32](data)
}

// Params implements [engine.Learner].
func (f *Fleet) Params() ([]checkpoint.Tensor, error) {
	data, err := f.look(replica.Params, nil)
	if err != nil {
		return nil, err
	}
	return replica.DecodeTensors(data)
}

// Energies implements [engine.Learner].
func (f *Fleet) Energies(x []float32) ([]float64, error) {
	data, err := f.look(replica.Energies, engine.Bytes(slices.Clone(x)))
	if err != nil {
		return nil, err
	}
	return replica.Numbers[float64](data)
}

// TargetChains copies the chains of group 0 on rung N to the host, [chains·dim].
func (f *Fleet) TargetChains() ([]float32, error) {
	data, err := f.look(replica.Chains, nil)
	if err != nil {
		return nil, err
	}
	return replica.Numbers[float32](data)
}

// Judge returns the evaluation of group 0's model on the held-out rows, which the lead replica of the group computes.
func (f *Fleet) Judge() (replica.Judgement, error) {
	data, err := f.look(replica.Judge, nil)
	if err != nil {
		return replica.Judgement{}, err
	}
	return replica.Decode[replica.Judgement](data)
}

// Surface returns the energies of group 0 for a picture, see [replica.Experiment]; it is empty for a training without pictures. Replicas of
// versions without pictures answer with a [ReplicaError].
func (f *Fleet) Surface() ([]byte, error) { return f.look(replica.Surface, nil) }

// look requests data about the parameters or chains of group 0. It sends the points x if they are not nil.
func (f *Fleet) look(op replica.Op, x []byte) (data []byte, err error) {
	err = f.retryGenerations(func() (err error) {
		if err := f.catchUp(); err != nil {
			return err
		}
		if op != replica.Chains { // the chains may be on several replicas
			data, err = f.askLead(replica.Command{Op: op, Bulk: x != nil}, x)
			return err
		}
		if _, err := f.all(replica.Command{Op: op}); err != nil {
			return err
		}
		data, err = f.fetch(0)
		return err
	})
	return data, err
}

// fresh returns the reports that the caller has not received yet. Each one combines the reports of all groups.
func (f *Fleet) fresh(groups []replica.GroupAnswer) []engine.Report {
	var out []engine.Report
	for i := range shortest(groups) {
		if groups[0].Reports[i].Step > f.given {
			out = append(out, together(groups, i))
		}
	}
	return out
}

// shortest returns the number of steps that all groups have reported.
func shortest(groups []replica.GroupAnswer) int {
	if len(groups) == 0 {
		return 0
	}
	n := len(groups[0].Reports)
	for _, g := range groups {
		n = min(n, len(g.Reports))
	}
	return n
}

// together returns the mean of the groups' i-th reports, and the sum of their non-finite proposals. For a single group it returns the
// report unchanged.
func together(groups []replica.GroupAnswer, i int) engine.Report {
	out := groups[0].Reports[i]
	out.Parts, out.Accept, out.Drift = slices.Clone(out.Parts), slices.Clone(out.Accept), slices.Clone(out.Drift)
	for g := 1; g < len(groups); g++ {
		r := groups[g].Reports[i]
		mean := func(into *float64, v float64) { *into += (v - *into) / float64(g+1) }
		mean(&out.Loss, r.Loss)
		mean(&out.GradNorm, r.GradNorm)
		for j := range min(len(out.Parts), len(r.Parts)) {
			mean(&out.Parts[j].Value, r.Parts[j].Value)
		}
		for k := range min(len(out.Accept), len(r.Accept)) {
			mean(&out.Accept[k], r.Accept[k])
		}
		for k := range min(len(out.Drift), len(r.Drift)) {
			mean(&out.Drift[k], r.Drift[k])
		}
		out.NonFinite += r.NonFinite
	}
	return out
}

// note stores the statistics of group 0's chains, and the exploration of the chains of all groups.
func (f *Fleet) note(groups []replica.GroupAnswer) {
	for _, g := range groups { // in their order
		if g.Facts == nil {
			continue
		}
		if g.Group == 0 {
			f.facts, f.sums = *g.Facts, g.Facts.Explored
			f.sums.Accept = slices.Clone(f.sums.Accept)
			continue
		}
		for k, a := range g.Facts.Explored.Accept[:min(len(f.sums.Accept), len(g.Facts.Explored.Accept))] {
			f.sums.Accept[k] += (a - f.sums.Accept[k]) / float64(g.Group+1)
		}
		f.sums.NonFinite += g.Facts.Explored.NonFinite
	}
}
