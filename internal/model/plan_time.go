package model

import (
	"context"
	"errors"
	"math"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/plan"
	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// PredictTime makes a few steps of one group of the training on this machine, and predicts from them the time of a step on the replicas of
// the plan. It needs the memory of that group, and writes nothing.
func (m *Model) PredictTime(ctx context.Context, opts backend.Options, of *plan.Plan) (_ *plan.Time, err error) {
	opts.Interrupt = ctx.Done()
	b, err := backend.Open(ctx, m.Config.Backend, opts)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, b.Close()) }()
	var work plan.Work
	if from, _ := m.Config.SlowerFrom(); from > 0 {
		if work.Matching, _, err = m.timeSteps(ctx, b, math.MaxInt); err != nil {
			return nil, err
		}
	}
	if work.Learning, work.Scans, err = m.timeSteps(ctx, b, 0); err != nil {
		return nil, err
	}
	out := of.Predict(work, !m.Config.Loss.Chains() || m.Config.Tempering.GradientOn == "all")
	out.Backend = b.Kind()
	return &out, nil
}

// timeSteps returns the seconds of a step, divided into its scans and the rest. On the path noise, the chains start at step contrastFrom.
func (m *Model) timeSteps(ctx context.Context, b *backend.Backend, contrastFrom int) (learning, scans float64, err error) {
	with := *m
	if m.Noise.Network != nil {
		with.chains.Spec.Loss.ContrastFrom = &contrastFrom
	}
	l, err := with.Learner(b)
	if err != nil {
		return 0, 0, err
	}
	defer l.Close()
	if err := l.Start(); err != nil {
		return 0, 0, err
	}
	step, err := secondsOf(ctx, func() error { _, err := l.TrainStep(); return err })
	if chains, ok := l.(*engine.Trainer); ok && err == nil && contrastFrom == 0 {
		scans, err = secondsOf(ctx, func() error { _, err := chains.Explore(); return err })
		scans = min(step, scans*float64(m.Config.Tempering.Scans))
	}
	return step - scans, scans, err
}

// secondsOf repeats f for about a second, and returns its mean time. The first call is not timed, since it compiles.
func secondsOf(ctx context.Context, f func() error) (float64, error) {
	if err := f(); err != nil {
		return 0, err
	}
	began := runclock.Now()
	for calls := 1; ; calls++ {
		if err := errors.Join(f(), ctx.Err()); err != nil {
			return 0, err
		}
		if took := runclock.Since(began); took >= time.Second || calls == 50 {
			return took.Seconds() / float64(calls), nil
		}
	}
}
