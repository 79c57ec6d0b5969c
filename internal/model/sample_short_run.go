package model

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// A short-run model (Du and Mordatch 2019, Nijkamp et al. 2019) is trained with Langevin chains that are not meant to converge. What it
// learns is the distribution of such chains after a few scans, not exp(−E). Longer chains leave the data, and with their little noise they
// hardly move, so that later states repeat earlier ones.

// biasingKey returns the key because of which the Langevin chains of the training do not aim at exp(−E); "" if they do, or there are none.
func (m *Model) biasingKey() string {
	c := cmp.Or(m.trainedWith, m.Config)
	s := c.Sampler
	if !c.Loss.Chains() || c.Tempering.Rungs > 1 || s.Kind != "langevin" {
		return ""
	}
	beta, constant := s.EffectiveBeta()
	switch off := !constant || math.Abs(beta-1) > 0.01; {
	case off && s.NoiseStd != nil:
		return "noise_std"
	case off:
		return "noise_scale"
	case s.ClipValue != nil:
		return "clip_value"
	}
	return ""
}

// IsShortRun reports whether the model is sampled like a short-run model: by Langevin chains that do not aim at exp(−E), or that most scans
// of the training restart.
func (m *Model) IsShortRun() bool {
	c := m.Config
	return c.Sampler.Kind == "langevin" && c.Tempering.Rungs == 1 && c.Loss.Chains() && (m.biasingKey() != "" || m.RestartShare() >= 0.5)
}

// HasShortRunLoss reports whether the experiment asks for the short-run recipe by its name.
func (m *Model) HasShortRunLoss() bool { return m.Config.Loss.Kind == "short_run" }

// ContinuesBuffer reports whether samples are drawn like the negatives of that recipe: by chains that start at states of the replay buffer.
// Chains from noise under the last weights alone give far worse ones. An override of buffer.init asks for those.
func (sm Sampler) ContinuesBuffer() bool {
	m := sm.model
	newChains := m.trainedWith != nil && m.Config.Flagged("buffer.init")
	return m.HasShortRunLoss() && m.IsShortRun() && m.RestartShare() < 1 && m.Kind() == Plain && !newChains
}

// BufferStates returns the states of a learner's replay buffer, [size·dim]: those of the first group, whose model is evaluated.
func BufferStates(l Trained) ([]float32, error) {
	cut, err := l.Cut()
	if err != nil {
		return nil, fmt.Errorf("replay buffer: %w", err)
	}
	buffer, err := cuts.ReadBuffer(&cut)
	if err != nil {
		return nil, fmt.Errorf("replay buffer: %w", err)
	}
	return buffer.Arrays()[0].Data.([]float32), nil
}

// bufferStarts returns at most o.Samples states of the replay buffer in random order, [n·dim].
func (sm Sampler) bufferStarts(w Snapshot, o DrawOptions) (starts []float32, err error) {
	const orderStream = 1 // under rng.Sample
	if w.learner == nil {
		return nil, errors.New("the samples of loss.kind: short_run continue its replay buffer: want the snapshot of a learner, or a buffer.init for new chains")
	}
	states, err := BufferStates(w.learner)
	if err != nil {
		return nil, err
	}
	rows, stream := slices.Collect(slices.Chunk(states, sm.model.Data.Dim)), rng.New(o.Seed, rng.Sample, orderStream, 0)
	for i := range min(len(rows), o.Samples) {
		j := i + stream.IntN(len(rows)-i)
		rows[i], rows[j] = rows[j], rows[i]
		starts = append(starts, rows[i]...)
	}
	return starts, nil
}

// RestartShare is the share of the training's chains that restart in a scan. TorchEBM's buffer only adds noise to that share.
func (m *Model) RestartShare() float64 {
	if m.Config.Loss.LikeTorchEBM() {
		return 0
	}
	return m.Config.Buffer.Reinit
}

// WhyNoDensity returns why exp(−E) was not trained, so that its log Z is not worth measuring; "" if it was.
func (m *Model) WhyNoDensity() string {
	switch l, key := m.Config.Loss, m.biasingKey(); {
	case m.HasShortRunLoss():
		return "the chains of loss.kind: short_run are not in equilibrium, so exp(−E) is no density of the data"
	case key != "":
		return fmt.Sprintf("with sampler.%s the chains of the training do not sample exp(−E), so that is no density of the data", key)
	case l.LearnsOnlyFlow() && m.Config.Sampler.IsFlow():
		return "with loss.lambda_cd: 0 only the flow of the energy is trained, not its density"
	}
	return ""
}

// defaultScans is the default of evaluate.scans.
const defaultScans = 200

// ChainScans returns the scans that new chains make before the first sample, for the model after a number of training steps. This is
// evaluate.scans, except that its default is limited to the mean age of the negatives for a short-run model, and to one scan if its
// chains continue the replay buffer. separate reports whether every sample of such a model is the end of its own chain.
func (sm Sampler) ChainScans(steps int) (scans int, separate bool) {
	m := sm.model
	scans, separate = m.Config.Evaluate.Scans, m.IsShortRun()
	c := cmp.Or(m.trainedWith, m.Config)
	if !separate || scans != defaultScans || m.lengths.ScansGiven || c.Buffer.Size == 0 {
		return scans, separate
	}
	if sm.ContinuesBuffer() {
		return c.Tempering.Scans, true
	}
	// A column has been drawn a Poisson number of times, and restarts with probability r each time.
	drawn := float64(steps*c.Tempering.Scans) * float64(c.Tempering.Chains) / float64(c.Buffer.Size)
	age, r := drawn, m.RestartShare()
	if r > 0 {
		age = -math.Expm1(-r*drawn) / r
	}
	return int(math.Round(min(1+(1-r)*age, defaultScans))), true
}

// sampleShortRun returns the ends of chains after o.Burn scans, one for each sample: new ones, or those from o.starts.
func (sm Sampler) sampleShortRun(ctx context.Context, b *backend.Backend, w Snapshot, o DrawOptions) (*Samples, error) {
	if o.Trajectory {
		return nil, errors.New("trajectory: every sample of a short-run model is the end of its own chain, leave it out")
	}
	// Every scan restarts all chains, and makes all their steps.
	cfg := sm.chainsConfig(w, o.Seed, engine.LargestPart(sm.model.chains.Spec.Chains, max(1, o.parts)))
	cfg.Spec.Sampler.Steps *= max(1, o.Burn)
	cfg.Spec.Loss.Compat = "none"
	if o.starts != nil {
		return continueStarts(ctx, b, cfg, w.Theta, o)
	}
	cfg.Spec.Mix, cfg.Buffer.Reinit = true, 1
	t, err := startedAt(b, cfg, w.Theta)
	if err != nil {
		return nil, err
	}
	defer t.Close()
	out, want := &Samples{}, o.Samples*t.Dim()
	for {
		rows, err := t.TargetChains()
		if err != nil {
			return nil, err
		}
		if out.X = append(out.X, rows...); len(out.X) >= want {
			out.X = out.X[:want]
			return out, sampling.FirstNonFinite(out.X, t.Dim())
		}
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		if _, err := t.Explore(); err != nil {
			return nil, err
		}
	}
}

// continueStarts returns the ends of chains from o.starts. Once these are used up they serve again, with one more scan each time.
func continueStarts(ctx context.Context, b *backend.Backend, cfg engine.ChainsConfig, theta []float32, o DrawOptions) (*Samples, error) {
	t, err := engine.NewTemperedChains(b, cfg)
	if err != nil {
		return nil, err
	}
	defer t.Close()
	out, dim := &Samples{}, t.Dim()
	size := len(o.starts) / dim
	for first := o.first; first < o.first+o.Samples; first += t.Chains() {
		var states []float32
		for i := range t.Chains() {
			states = append(states, o.starts[(first+i)%size*dim:][:dim]...)
		}
		if err := cmp.Or(ctx.Err(), t.StartFrom(theta, states)); err != nil {
			return nil, err
		}
		for range first / size {
			if _, err := t.Explore(); err != nil {
				return nil, err
			}
		}
		rows, err := t.TargetChains()
		if err != nil {
			return nil, err
		}
		out.X = append(out.X, rows...)
	}
	out.X = out.X[:o.Samples*dim]
	return out, sampling.FirstNonFinite(out.X, dim)
}
