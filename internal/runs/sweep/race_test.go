package sweep

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// A continued training is compared by its best result over all steps, including those before the interruption.
func TestATrainingThatGoesOnKeepsItsBest(t *testing.T) {
	file, dir := write(t, moons), filepath.Join(t.TempDir(), "sweep")
	m := &made{quality: func(*experiment.Config) float64 { return 2 }}
	each := func(steps ...int) (records []runlog.Record) {
		for _, step := range steps {
			rec := runlog.Record{Step: step}
			rec.Set("test_nll", 5)
			if step == 10 {
				rec.Set("test_nll", 1)
			}
			records = append(records, rec)
		}
		return records
	}
	interrupted := true
	train := func(ctx context.Context, job Job) error {
		if job.Trial.Config.Seed != 4 {
			return m.train(ctx, job)
		}
		if !interrupted {
			for _, rec := range each(40, 60, 80, 100) { // from the cut of step 30
				if job.Each(rec); ctx.Err() != nil {
					return fmt.Errorf("%w at step %d", runs.ErrInterrupted, rec.Step)
				}
			}
			return m.train(ctx, Job{Trial: job.Trial, Dir: job.Dir})
		}
		if err := os.MkdirAll(job.Dir, 0o700); err != nil {
			return err
		}
		w, err := runlog.Create(job.Dir)
		if err != nil {
			return err
		}
		for _, rec := range each(10, 20, 30, 40, 50) {
			err = errors.Join(err, w.Write(rec))
		}
		return errors.Join(err, w.Close(), runlog.WriteRunInfo(job.Dir, runlog.RunInfo{Steps: 30}), errors.New("the machine went down"))
	}
	for range 2 {
		p := open(t, file, dir, "seed=1,2,3,4")
		if _, err := p.Run(t.Context(), Options{Train: train, StopEarly: true}); err != nil {
			t.Fatal(err)
		}
		if last := p.Trials[3]; !interrupted && last.State != Finished {
			t.Errorf("%s: %s, want it finished", last.State, last.Why)
		}
		interrupted = false
	}
}
