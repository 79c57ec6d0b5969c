package sweep

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"syscall"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// The added setting is the best. While its result is unknown there is no winner, not even the earlier one.
func TestNothingIsRankedWhileAResultIsUnknown(t *testing.T) {
	for name, end := range map[string]error{"a lost connection": UnknownError{errors.New("no coordinator answers")}, "half a training": nil} {
		file, dir := write(t, moons), t.TempDir()
		m := &made{quality: func(c *experiment.Config) float64 { return float64(c.Train.Batch) }}
		if _, err := open(t, file, dir, "train.batch=8,16").Run(t.Context(), Options{Train: m.train}); err != nil {
			t.Fatal(err)
		}
		p := open(t, file, dir, "train.batch=4,8,16")
		_, err := p.Run(t.Context(), Options{Train: func(ctx context.Context, job Job) error {
			if err := errors.Join(m.train(ctx, job), runlog.WriteRunInfo(job.Dir, runlog.RunInfo{Steps: 10})); err != nil {
				t.Error(err)
			}
			return end
		}})
		if !errors.As(err, new(UnknownError)) || p.Trials[0].State != Unknown || exists(filepath.Join(dir, bestFile)) {
			t.Errorf("%s: %v, and the trial is %s, want it unknown and no %s", name, err, p.Trials[0].State, bestFile)
		}
		if r, err := open(t, file, dir, "train.batch=4,8,16").Run(t.Context(), Options{Train: m.train}); err != nil || r.Settings[0].Name != "train.batch=4" {
			t.Errorf("%s, once more: %+v, %v", name, r, err)
		}
	}
}

func TestOnlyAFailedTrainingCountsAsFailed(t *testing.T) {
	for _, tc := range []struct {
		ended string
		err   error
		want  string
	}{
		{runlog.Failed, errors.New("the loss is NaN"), Failed},
		{runlog.Failed, fmt.Errorf("checkpoint: %w", &fs.PathError{Err: syscall.ENOSPC}), Unknown},
		{runlog.Interrupted, errors.New("resume: the experiment is not the run's"), Unknown},
	} {
		dir := t.TempDir()
		if err := runlog.WriteRunInfo(dir, runlog.RunInfo{Ended: tc.ended}); err != nil {
			t.Fatal(err)
		}
		if got, _ := judgeEnd(t.Context(), dir, classifyError(tc.err, dir)); got != tc.want {
			t.Errorf("%v: %s, want %s", tc.err, got, tc.want)
		}
	}
}

func TestARunWithADamagedRecordIsNotDeleted(t *testing.T) {
	file, dir := write(t, moons), t.TempDir()
	m := &made{quality: func(*experiment.Config) float64 { return 1 }}
	if _, err := open(t, file, dir, "seed=1,2").Run(t.Context(), Options{Train: m.train}); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, "01", runlog.RunInfoFile), []byte("{"), 0o600); err != nil {
		t.Fatal(err)
	}
	wantRefusal(t, file, dir, "to train that run again", "seed=1,2")
}

func TestJobsAreSubmittedInTurnAndAwaitedTogether(t *testing.T) {
	var order []int
	all := make(chan struct{})
	p := open(t, write(t, moons), t.TempDir(), "seed=1,2,3,4,5")
	_, err := p.Run(t.Context(), Options{Elsewhere: true, Parallel: 5, Train: func(ctx context.Context, job Job) error {
		if order = append(order, job.Trial.Number); len(order) == 5 {
			close(all)
		}
		job.Submitted()
		<-all
		return (&made{quality: func(*experiment.Config) float64 { return 1 }}).train(ctx, job)
	}})
	if err != nil || !slices.IsSorted(order) {
		t.Errorf("%v, in the order %v", err, order)
	}
}
