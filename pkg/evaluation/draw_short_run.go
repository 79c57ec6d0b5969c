package evaluation

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"

	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/subsample"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/cuts"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
)

// A short-run model (Du and Mordatch 2019, Nijkamp et al. 2019) is trained with Langevin chains that are not meant to converge. What it
// learns is the distribution of such chains after a few scans, not exp(−E). Longer chains leave the data, and with their little noise they
// hardly move, so that later states repeat earlier ones.

// offDensity returns the key because of which the Langevin chains of the training do not aim at exp(−E); "" if they do, or there are none.
func (p *Parts) offDensity() string {
	c := cmp.Or(p.trained, p.Config)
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

// shortRun reports whether the model is sampled like a short-run model: by Langevin chains that do not aim at exp(−E), or that most scans
// of the training restart.
func (p *Parts) shortRun() bool {
	c := p.Config
	return c.Sampler.Kind == "langevin" && c.Tempering.Rungs == 1 && c.Loss.Chains() && (p.offDensity() != "" || p.restarts() >= 0.5)
}

// restarts is the share of the training's chains that restart in a scan. TorchEBM's buffer only adds noise to that share.
func (p *Parts) restarts() float64 {
	if p.Config.Loss.Compat == "torchebm" {
		return 0
	}
	return p.Config.Buffer.Reinit
}

// withoutDensity returns why exp(−E) was not trained, so that its log Z is not worth measuring; "" if it was.
func (p *Parts) withoutDensity() string {
	switch l, key := p.Config.Loss, p.offDensity(); {
	case key != "":
		return fmt.Sprintf("with sampler.%s the chains of the training do not sample exp(−E), so that is no density of the data", key)
	case l.Kind == "energy_matching" && l.LambdaCD.IsConstant(0) && p.Config.Sampler.IsFlow():
		return "with loss.lambda_cd: 0 only the flow of the energy is trained, not its density"
	}
	return ""
}

// usualScans is the default of evaluate.scans.
const usualScans = 200

// ChainScans returns the scans that new chains make before the first sample, for the model after a number of training steps. This is
// evaluate.scans, except that its default is limited to the mean age of the negatives for a short-run model. separate reports whether
// every sample of such a model is the end of its own chain.
func (p *Parts) ChainScans(steps int) (scans int, separate bool) {
	scans, separate = p.Config.Evaluate.Scans, p.shortRun()
	c := cmp.Or(p.trained, p.Config)
	if !separate || scans != usualScans || p.lengths.scansGiven || c.Buffer.Size == 0 {
		return scans, separate
	}
	// A column has been drawn a Poisson number of times, and restarts with probability r each time.
	drawn := float64(steps*c.Tempering.Scans) * float64(c.Tempering.Chains) / float64(c.Buffer.Size)
	age, r := drawn, p.restarts()
	if r > 0 {
		age = -math.Expm1(-r*drawn) / r
	}
	return int(math.Round(min(1+(1-r)*age, usualScans))), true
}

// drawShortRun returns the ends of new chains after o.Burn scans, one chain for each sample.
func (p *Parts) drawShortRun(ctx context.Context, b *backend.Backend, w trainedState, o DrawOptions) (*Samples, error) {
	if o.Trajectory {
		return nil, errors.New("trajectory: every sample of a short-run model is the end of its own chain, leave it out")
	}
	// Every call of the trainer restarts all chains, and makes all their steps.
	cfg := p.samplerConfig(w, o.Seed, o.Samples)
	cfg.Spec.Mix, cfg.Buffer.Reinit, cfg.Spec.Loss.Compat = true, 1, "none"
	cfg.Spec.Sampler.Steps *= max(1, o.Burn)
	t, err := startedAt(b, cfg, w.theta)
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

// judgeBuffer compares the replay buffer of a short-run model with the test rows. Its states come from many earlier models, and are often
// better than new chains; papers report both.
func (p *Parts) judgeBuffer(ev *Evaluation, l engine.Learner) error {
	if !p.shortRun() || p.Config.Buffer.Size < 2 || p.restarts() == 1 {
		return nil
	}
	cut, err := l.Cut()
	if err != nil {
		return fmt.Errorf("replay buffer: %w", err)
	}
	buffer, err := cuts.ReadBuffer(&cut)
	if err != nil {
		return fmt.Errorf("replay buffer: %w", err)
	}
	states := buffer.Arrays()[0].Data.([]float32) // of the first group, whose model is evaluated
	ev.buffer = backend.To32(subsample.Evenly(backend.To64(states), p.Data.Dim, p.Config.Evaluate.Samples))
	own := &Evaluation{samples: &Samples{X: ev.buffer}, classifier: ev.classifier}
	err = errors.Join(p.discrepancy(own), p.classify(own))
	ev.BufferMMD2, ev.BufferFrechet, ev.BufferClassTV = own.MMD2, own.Frechet, own.ClassTV
	if err != nil {
		return fmt.Errorf("replay buffer: %w", err)
	}
	return nil
}

// bufferFigure draws states of the replay buffer next to held-out rows.
func (p *Parts) bufferFigure(states []float32, step int) (*plots.Figure, error) {
	title, subtitle := p.title("replay buffer", step)
	x := backend.To64(states)
	if as, image := imagesOf(p.Data); image {
		return p.imagesFigure(as, x, nil, title, subtitle)
	}
	return p.space().picture(spread(p.Test, ShownPoints), firstPoints(x, p.Data.Dim), plots.SamplesOptions{Title: title, Subtitle: subtitle})
}
