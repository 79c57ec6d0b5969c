package model

import (
	"context"
	"errors"
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// roundSteps is the number of training steps between two comparisons if no ladder adapts.
const roundSteps = 10

// CheckSerial makes the first adaptation rounds of a training twice and compares everything that the next step depends on.
// In the middle, the second training is saved, closed and restored, so that equal digests also show that resuming changes
// nothing. It writes nothing.
func (m *Model) CheckSerial(ctx context.Context, o backend.Options, params string, rounds int) (err error) {
	b, err := backend.Open(ctx, m.Config.Backend, o)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, b.Close()) }()
	every := m.Config.Tempering.AdaptEvery
	if every == 0 {
		every = roundSteps
	}
	steps := min(rounds*every, m.Steps)
	digests := func(restoreAt int) (out []string, err error) {
		l, err := m.Learner(b)
		if err != nil {
			return nil, err
		}
		defer func() { l.Close() }()
		if _, err := m.Begin(l, params); err != nil {
			return nil, err
		}
		for l.Step() < steps {
			if err := ctx.Err(); err != nil {
				return nil, err
			}
			if l.Step() == restoreAt {
				if l, err = m.restored(b, l); err != nil {
					return nil, err
				}
			}
			if _, err := l.TrainStep(); err != nil {
				return nil, err
			}
			if l.Step()%every != 0 && l.Step() != steps {
				continue
			}
			cut, err := l.Cut()
			if err != nil {
				return nil, err
			}
			digest, err := cut.Sum()
			if err != nil {
				return nil, err
			}
			out = append(out, digest)
		}
		return out, nil
	}
	return sampling.SameTwice(digests, steps/2, func(i int) string { return fmt.Sprintf("at step %d", min((i+1)*every, steps)) })
}

// restored closes l and returns a new learner in the same state.
func (m *Model) restored(b *backend.Backend, l engine.Learner) (engine.Learner, error) {
	cut, err := l.Cut()
	if err != nil {
		return l, err
	}
	fresh, err := m.Learner(b)
	if err != nil {
		return l, err
	}
	l.Close()
	return fresh, fresh.Restore(&cut)
}
