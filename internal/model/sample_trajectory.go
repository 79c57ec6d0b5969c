package model

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/mixing"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// PastModel has the weights of a training at an earlier step, in the flat order of the network's parameters.
type PastModel struct {
	Step  int
	Theta []float32
}

// AlongScans is the default number of measured scans along past models. If log Z needs more, there are up to AlongPatience times as many.
const AlongScans, AlongPatience = 2000, 8

const (
	MaxPastRungs   = 24   // largest number of past models on a ladder
	pastWindow     = 0.3  // models are averaged over this share of the steps before and after one
	adaptPastScans = 300  // fewest scans in which the step sizes adapt
	hotScans       = 1000 // most scans along temperatures, to compare log Z
)

// Along samples the learner's model along earlier models of its training, oldest first, instead of temperatures: if a narrow mode has most
// of the mass, temperatures miss it and past models lead to it. It first selects the rungs. The last round has log Z along temperatures
// too, which is measured before; if this is interrupted, its result is returned.
func (sm Sampler) Along(ctx context.Context, b *backend.Backend, l engine.Learner, past []PastModel, seed uint64, o sampling.TemperOptions) (*sampling.Tempering, error) {
	m := sm.model
	if m.recipe().features().fixedPath {
		return nil, advice.Flagf("--path trajectory", "the rungs of this run are noise levels: leave the flag out")
	}
	if len(past) == 0 {
		return nil, advice.Flagf("--path trajectory", "the run has kept no past models, like runs of earlier versions: use the run's own ladder, or train it again")
	}
	if err := o.Validate(); err != nil {
		return nil, err
	}
	w, err := SnapshotOf(l)
	if err != nil {
		return nil, err
	}
	if seed == 0 {
		seed = rng.Uint64(m.Config.Seed, rng.Evaluate, 0, 3, 0)
	}
	ladder, err := sm.LogZConfig(w, seed)
	if err != nil {
		return nil, advice.Flagf("--path trajectory", "%w", err)
	}
	if s := m.Config.Sampler; ladder.Spec.Sampler.Learns() || ladder.Spec.Sampler.Slices > 0 || ladder.Spec.Sampler.Independent > 0 { // scales of a rung are learnt along temperatures alone
		mass := ladder.Spec.Sampler.Mass
		ladder.Spec.Sampler = samplers.Config{Kind: "mala", Steps: s.Steps, StepSize: s.StepSize}.WithDefaults()
		if s.Mass.FollowsData() {
			ladder.Spec.Sampler.Mass = mass
		}
	}
	cfg := engine.TrajectoryConfig{Spec: ladder.Spec, Programs: &engine.Programs{}}
	defer cfg.Programs.Close()
	hot, err := sm.Temper(ctx, b, l, seed, sampling.TemperOptions{AdaptScans: o.AdaptScans, Scans: min(o.Scans, hotScans), Stop: sampling.Until{Time: o.Stop.Time}, Each: o.Each, Scan: o.Scan})
	if err != nil || hot.Ended == "interrupted" {
		return hot, err
	}
	model, steps := averaged(past, PastModel{w.Step, w.Theta})
	chosen, states, err := engine.ChooseRungs(ctx, b, cfg, len(steps), model, MaxPastRungs)
	if err != nil {
		return nil, err
	}
	cfg.Start = states
	rungSteps := []int{-1}
	for _, i := range chosen {
		cfg.Models, rungSteps = append(cfg.Models, model(i)), append(rungSteps, steps[i])
	}
	if rows := sm.trainingStates(); rows != nil && rows.N() > 0 { // half of the ladders start at the data, and R̂ shows whether they forget it
		beginAt(cfg.Start[len(cfg.Start)-1], backend.To32(subset.Evenly(rows, cfg.Spec.Chains)), m.Data.Dim)
	}
	t, err := engine.NewTrajectory(b, cfg)
	if err != nil {
		return nil, err
	}
	defer t.Close()
	if err := t.Adapt(ctx, m.lengths.Adapting(o.AdaptScans, adaptPastScans)); err != nil {
		return nil, err
	}
	maxScans := o.Scans * max(o.Patience, 1)
	if maxScans > o.Scans {
		o.Stop.LogZ = &sampling.ForLogZ{After: o.Scans, Within: maxScans, Restarts: tempering.RestartsForLogZ(cfg.Spec.Chains)}
	}
	out := &sampling.Tempering{Name: m.Config.Name, Step: w.Step, Backend: b.Kind(), Ended: "scans", LogZOffset: hot.LogZOffset}
	draws := (o.Samples + cfg.Spec.Chains - 1) / cfg.Spec.Chains
	kept := mixing.Series[[]float32]{Thinning: mixing.Thinning{Limit: 2 * draws, Stride: o.Gap}, Kept: [][]float32{nil}} // No draw precedes the first scan.
	r, err := t.Measure(context.WithoutCancel(ctx), engine.RoundOptions{Scans: maxScans, Each: func(at engine.Standing) error {
		x, err := t.TargetChains()
		if err != nil {
			return err
		}
		kept.Add(at.Scans, slices.Clone(x))
		if at.Scans < maxScans && t.Old() > 0.01 { // log Z needs states that came from the reference
			return sampling.EndByRules(ctx, sampling.Until{Restarts: o.Stop.Restarts, Time: o.Stop.Time, RHat: o.Stop.RHat}, at, out)
		}
		return sampling.EndByRules(ctx, o.Stop, at, out)
	}})
	if err != nil {
		return nil, err
	}
	out.X = slices.Concat(rng.Thin(kept.Kept[1:], 1, draws)...)
	out.X = out.X[:min(len(out.X), o.Samples*m.Data.Dim)]
	r = sampling.ShiftLogZ(r, out.LogZOffset)
	r.RungSteps, r.Temperatures = rungSteps, tempering.NewOtherPath(hot.Final())
	out.Rounds = append(out.Rounds, r)
	if o.Each != nil {
		o.Each(r)
	}
	if len(out.X) == 0 {
		return out, nil
	}
	if err := sampling.FirstNonFinite(out.X, m.Data.Dim); err != nil {
		return nil, err
	}
	out.Energy, err = l.Energies(out.X)
	return out, err
}

// beginAt moves every second chain [B·dim] to rows [n·dim].
func beginAt(chains, rows []float32, dim int) {
	for at := dim; at < len(chains); at += 2 * dim {
		copy(chains[at:at+dim], rows[at%len(rows):])
	}
}

// averaged returns the models from which rungs are selected, with their steps: means of the weights around the kept steps, and the last
// model unchanged. The masses of the modes fluctuate from step to step, those of an averaged model less.
// A mean is computed whenever it is asked for, since all together are as large as the trajectory.
func averaged(past []PastModel, last PastModel) (model func(i int) []float32, steps []int) {
	past = slices.DeleteFunc(slices.Clone(past), func(m PastModel) bool { return m.Step >= last.Step })
	type window struct{ first, end int }
	var windows []window
	for _, middle := range past {
		at := float64(middle.Step)
		within := func(m PastModel) bool { return math.Abs(float64(m.Step)-at) <= pastWindow*at }
		first := slices.IndexFunc(past, within)
		end := first
		for end < len(past) && within(past[end]) {
			end++
		}
		if !slices.Contains(windows, window{first, end}) {
			windows = append(windows, window{first, end})
			steps = append(steps, middle.Step)
		}
	}
	model = func(i int) []float32 {
		if i == len(windows) {
			return last.Theta
		}
		sum, total := make([]float64, len(last.Theta)), 0.0
		for j := windows[i].first; j < windows[i].end; j++ {
			share := float64(past[min(j+1, len(past)-1)].Step-past[max(j-1, 0)].Step) + 1 // of the steps that it stands for
			total += share
			for k, v := range past[j].Theta {
				sum[k] += share * float64(v)
			}
		}
		mean := make([]float32, len(sum))
		for k, v := range sum {
			mean[k] = float32(v / total)
		}
		return mean
	}
	return model, append(steps, last.Step)
}

// WithPastModels returns a copy of the model with past ones, along which its evaluations draw samples, see Along.
func (m *Model) WithPastModels(past []PastModel) *Model {
	along := *m
	along.past = past
	return &along
}

// SampleAlong draws samples along earlier models.
func (sm Sampler) SampleAlong(ctx context.Context, b *backend.Backend, l engine.Learner, past []PastModel, o DrawOptions) (*Samples, error) {
	m := sm.model
	chains := m.Config.MeasuringChains()
	to := sampling.TemperOptions{AdaptScans: o.Burn, Scans: max(o.Scans, (o.Samples+chains-1)/chains*max(1, o.Gap)), Stop: o.Stop, Samples: o.Samples, Gap: o.Gap, Each: o.Each}
	if o.Stop == (sampling.Until{}) {
		to.Scans, to.Patience = max(to.Scans, AlongScans), AlongPatience
	}
	t, err := sm.Along(ctx, b, l, past, o.Seed, to)
	if err != nil {
		return nil, err
	}
	s := &Samples{X: t.X, Tempering: t, Round: t.Final(), Accept: t.Final().Accept}
	draw := chains * m.Data.Dim
	s.keepChains(o, s.X[:len(s.X)/draw*draw], chains, m.Data.Dim)
	w, err := SnapshotOf(l)
	if err == nil {
		err = m.recipe().restrict(ctx, b, w, s, cmp.Or(o.Seed, m.Config.Seed))
	}
	if err != nil {
		return nil, err
	}
	m.recipe().encoding().decodeSamples(s)
	return s, nil
}

// BothPaths compares log Z of a round along past models with that along temperatures; "" for other rounds.
func BothPaths(r *tempering.Round) string {
	hot := r.Temperatures
	if hot == nil || r.LogZ == nil {
		return ""
	}
	past := tempering.NewOtherPath(r)
	text := fmt.Sprintf("log Z along temperatures %s (%s), along past models %s (%s)", sampling.Uncertain(hot.LogZ, hot.Err), hot.Verdict, sampling.Uncertain(past.LogZ, past.Err), past.Verdict)
	if off := r.OffTemperatures(); off > tempering.DifferentPaths {
		text += fmt.Sprintf(": %.1f errors apart, so at least one path misses a part of the distribution", off)
	}
	return text
}

// PastModels returns the earlier models along which an evaluation draws its samples; nil for the ladder of the experiment.
func (m *Model) PastModels() []PastModel { return m.past }
