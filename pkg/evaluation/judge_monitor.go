package evaluation

import (
	"context"
	"errors"
	"fmt"
	"math"

	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// Monitor regularly compares a model in training with the test rows. It has its own random streams, so that it does not change the results
// of the training.
type Monitor struct {
	sampler  *engine.Sampler
	draws    *mixtureDraws
	modelled *Parts // the rows for the generalisation gap, whose noise takes longer to draw than their energies to compute
	warned   bool   // a warning about overfitting was given
}

func (m *Monitor) Close() {
	if m.sampler != nil {
		m.sampler.Close()
	}
	if m.draws != nil {
		m.draws.programs.Close()
	}
}

// Judge computes the figures for held-out rows that are due at the learner's step.
func (m *Monitor) Judge(ctx context.Context, p *Parts, b *backend.Backend, l engine.Learner) (out runlog.Judgement, err error) {
	due := DueAt(p.Config, l.Step(), p.Steps)
	if due.Likelihood {
		if out.Values, err = m.likelihood(ctx, p.judging().modelled(), b, l); err != nil {
			err = fmt.Errorf("no likelihood of them: %w", err)
		}
	}
	if due.Gap {
		if m.modelled == nil || p.noisy() == nil {
			m.modelled = p.modelled()
		}
		m.generalisation(m.modelled, p.Data.N(), l, &out)
	}
	return out, err
}

// Keys of the likelihood of held-out rows in the records of a training, as their mean −log p in nats. Likelihoods that [Evaluation.Quoted]
// would not return have a different key, so that curves, headlines and early stopping ignore them.
const (
	NLLKey        = "test_nll"
	NLLInDoubtKey = "test_nll_in_doubt"
	// GainKey is the key for how much better a network explains held-out rows than the mixture alone, in nats per row, with its standard error.
	GainKey       = "gain"
	GainStdErrKey = "gain_std_err"
)

// likelihood returns the likelihood of held-out rows: by importance sampling from a mixture that is the base, by quadrature in one or two
// dimensions, by enumeration of few discrete states, else with log Z from new chains on the training's ladder. It also returns log_z if it is known. A model without a density has neither.
func (m *Monitor) likelihood(ctx context.Context, p *Parts, b *backend.Backend, l engine.Learner) (out []runlog.Value, err error) {
	if p.Test.N() == 0 || p.NoLaw || p.field() != nil {
		return nil, nil
	}
	if err := p.insideWalls(); err != nil {
		return nil, err
	}
	add := func(key string, v float64) { out = append(out, runlog.Value{Key: key, Number: v}) }
	ev := &Evaluation{}
	addNLL := func() {
		if ev.Quoted() == nil {
			add(NLLInDoubtKey, *ev.NLL)
		} else {
			add(NLLKey, *ev.NLL)
		}
	}
	w, err := trainedStateOf(l)
	if err != nil {
		return nil, err
	}
	if p.Mixture != nil { // chains are not asked: they miss the same wells as in the training
		if m.draws == nil {
			m.draws = p.drawsOfMixture(drawsInTraining)
		}
		g, err := m.draws.gain(ctx, p, b, w.theta)
		if err != nil {
			return nil, err
		}
		ev.NLL, ev.NLLDoubt = new(p.nllOfMixture()-g.gain), g.doubt
		if addNLL(); g.doubt == "" && !math.IsNaN(g.gainErr) {
			add(GainKey, g.gain)
			add(GainStdErrKey, g.gainErr)
		}
		add("log_z", g.logZ)
		add("log_z_std_err", g.logZErr)
		return out, nil
	}
	switch err := p.space().exact(b, w, ev, l, quicklyEnumerated); {
	case errors.Is(err, diagnostics.ErrNotIntegrable): // this can happen temporarily for a network without a base
		return nil, nil
	case err != nil:
		return nil, err
	case ev.NLL != nil:
		addNLL()
		add("log_z", *ev.LogZ)
		return out, nil
	}
	cfg, err := p.forLogZ(w, rng.Uint64(p.Config.Seed, rng.Evaluate, 0, 3, 0))
	if err != nil {
		return nil, err
	}
	if m.sampler == nil {
		if m.sampler, err = engine.NewSampler(b, cfg); err != nil {
			return nil, err
		}
	}
	m.sampler.AtStep(w.steps)
	if err := m.sampler.StartFrom(w.theta, cfg.Start); err != nil {
		return nil, err
	}
	e := p.Config.Evaluate
	if _, err := m.sampler.Round(ctx, engine.RoundOptions{Scans: e.Scans, Adapt: true}); err != nil {
		return nil, err
	}
	var o TemperOptions
	o.Scans, o.Stop = p.untilSure(max(1, e.Measure))
	round, err := m.sampler.Round(ctx, engine.RoundOptions{Scans: o.Scans, Each: func(at engine.Standing) error { return sampling.EndByRules(ctx, o.Stop, at, &Tempering{}) }})
	if err != nil {
		return nil, err
	}
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	if round.LogZ == nil {
		return nil, fmt.Errorf("the ladder gave no log Z: %s", round.LogZFault)
	}
	nll, _, err := p.nllWith(round.LogZ.Bridge, l)
	if err != nil {
		return nil, err
	}
	ev.NLL, ev.NLLDoubt = &nll, round.LogZDoubt()
	addNLL()
	add("log_z", round.LogZ.Bridge)
	add("log_z_restarts", float64(round.Restarts)) // with few restarts, modes may be missing, and the likelihood is too good
	if z := round.LogZ.BridgeErr; !math.IsNaN(z) {
		add("log_z_std_err", z)
	}
	return out, nil
}

// quicklyEnumerated is the largest number of states that are enumerated during the training; with more, a ladder is faster.
const quicklyEnumerated = 1 << 16

// generalisation records how much less likely test rows are than training rows, and warns of overfitting. It evaluates the energies of 2000
// rows, and does not change the results of the training. p may have a selection of the training rows; rows is the number of all.
func (m *Monitor) generalisation(p *Parts, rows int, l engine.Learner, out *runlog.Judgement) {
	if p.Test.N() < 2 || p.NoLaw || p.field() != nil {
		return
	}
	test, err := p.rowEnergies(l, p.Test, 1000)
	if err != nil {
		return // the end of the training reports it
	}
	g, _, err := p.generalise(l, test)
	if err != nil {
		return
	}
	out.Values = append(out.Values, runlog.Value{Key: "generalisation_gap", Number: g.gap})
	if !g.overfitted(p.Data.Dim) || m.warned || p.expectsGap() {
		return
	}
	m.warned = true
	out.Notes = append(out.Notes, fmt.Sprintf("overfitting: held-out rows are %.2f ± %.2f nats less likely than training rows; use more rows than %d, fewer steps, or %s",
		g.gap, g.stdErr, rows, regularising(p.Config)))
}
