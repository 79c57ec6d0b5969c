package runs

import (
	"context"
	"os"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/report"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// modelPicture is a picture of a finished run's model, as it was evaluated: the landscape, or the parameters of a model of discrete
// states. It takes a while, so it is made while the page already has the rest.
type modelPicture struct {
	done    chan struct{} // closed when picture is set, or when there will be none
	picture *dashboard.Picture
	stop    context.CancelFunc
}

// studio admits one picture at a time: whoever compares a hundred runs does not occupy all processors.
var studio = make(chan struct{}, 1)

// takeModel begins a picture that adds the model to the picture of its samples. Without the model's weights there is none.
func takeModel(f folder, c *report.Camera, samples dashboard.Picture) *modelPicture {
	ctx, stop := context.WithCancel(context.Background())
	m := &modelPicture{done: make(chan struct{}), stop: stop}
	go func() {
		defer close(m.done)
		defer stop()
		select {
		case studio <- struct{}{}:
			defer func() { <-studio }()
		case <-ctx.Done():
			return
		}
		if !f.lightCut() {
			return
		}
		run, err := OpenRun(ctx, f.dir, OpenOptions{Kind: backend.Go, WithoutRows: true})
		if err != nil {
			return
		}
		defer func() { _ = run.Close() }() // nothing was written
		if taken, err := c.Take(run.Trainer); err == nil && (taken.Landscape != nil || len(taken.Charts) > 0) {
			taken.Step, taken.Final = samples.Step, true
			if samples.Samples != nil {
				taken.Samples = samples.Samples
			}
			m.picture = &taken
		}
	}()
	return m
}

// lightCut says whether the last cut is small enough to be read for a picture.
func (f folder) lightCut() bool {
	steps, err := f.cuts().Steps()
	if err != nil || len(steps) == 0 {
		return false
	}
	parts, err := os.ReadDir(f.cutPath(steps[len(steps)-1]))
	if err != nil {
		return false
	}
	size := int64(0)
	for _, p := range parts {
		if info, err := p.Info(); err == nil {
			size += info.Size()
		}
	}
	return size <= smallData
}

// taken returns the picture once.
func (m *modelPicture) taken() []dashboard.Picture {
	select {
	case <-m.done:
		if p := m.picture; p != nil {
			m.picture = nil
			return []dashboard.Picture{*p}
		}
	default:
	}
	return nil
}
