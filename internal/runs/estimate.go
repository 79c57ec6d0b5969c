package runs

import (
	"context"
	"errors"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
	"github.com/kelvin-ebm/kelvin/internal/training/display"
)

// EstimateTime makes the first steps of a training for about a second and discards them. It returns the time per step, and the time before
// the first step. If later steps take longer, the time is their mean. It writes nothing.
func EstimateTime(ctx context.Context, cfg *experiment.Config, opts Options) (before, step time.Duration, err error) {
	const enough = time.Second
	began := runclock.Now()
	opts.Resume = false
	opts.Replicas = 0
	if cfg, err = opts.prepareNetwork(ctx, cfg); err != nil {
		return 0, 0, err
	}
	parts, err := opts.buildNew(ctx, cfg.Clone(), "")
	if err != nil {
		return 0, 0, err
	}
	opts.Backend.Interrupt = ctx.Done()
	b, l, err := parts.Open(ctx, opts.Backend)
	if err != nil {
		return 0, 0, err
	}
	defer func() {
		l.Close()
		err = errors.Join(err, b.Close())
	}()
	if _, err := parts.Begin(l, opts.Params); err != nil {
		return 0, 0, err
	}
	if _, err := l.TrainStep(); err != nil { // the first step includes compiling
		return 0, 0, err
	}
	before = runclock.Since(began)
	from, since := l.Step(), runclock.Now()
	for l.Step() < parts.Steps && runclock.Since(since) < enough {
		if err := ctx.Err(); err != nil {
			return 0, 0, err
		}
		if _, err := l.TrainStep(); err != nil {
			return 0, 0, err
		}
	}
	work := display.ProgressOptions{Total: parts.Steps}
	work.SlowerFrom, work.Slower = parts.Config.SlowerFrom()
	each := float64(runclock.Since(since)) / float64(max(1, l.Step()-from))
	return before, time.Duration(each * work.StepsLeft(0) / float64(parts.Steps)), nil
}
