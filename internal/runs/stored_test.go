package runs_test

import (
	"errors"
	"io/fs"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

func TestAnEvaluationIsOnlyGivenForItsWeights(t *testing.T) {
	own := runs.StoredWeights{Step: 100}
	for _, tc := range []struct {
		name            string
		kept            *int
		finished        bool
		measured, asked runs.StoredWeights
		rewind          int
		current         bool
	}{
		{name: "its own", finished: true, measured: own, asked: own, current: true},
		{name: "resumed without a step", measured: own, asked: own, rewind: 100, current: true},
		{name: "a later checkpoint", measured: own, asked: runs.StoredWeights{Step: 101}},
		{name: "repeated from an earlier checkpoint", measured: own, asked: own, rewind: 50},
		{name: "the weights of a file", finished: true, measured: own, asked: runs.StoredWeights{Step: 100, File: "w"}},
		{name: "measured on those of a file", finished: true, measured: runs.StoredWeights{Step: 100, File: "w"}, asked: own},
		{name: "kept by early stopping", kept: new(60), finished: true, measured: own, asked: own, current: true},
		{name: "resumed after early stopping", kept: new(60), measured: own, asked: own},
	} {
		t.Run(tc.name, func(t *testing.T) {
			dir, info := t.TempDir(), runlog.RunInfo{}
			if tc.finished {
				info.Finished = time.Unix(1, 0)
			}
			if _, err := runs.ReadStoredEvaluation(dir, own); !errors.Is(err, fs.ErrNotExist) {
				t.Errorf("%v in an empty folder, want ErrNotExist", err)
			}
			err := errors.Join(runlog.WriteRunInfo(dir, info), runs.StoreEvaluation(dir, &evaluate.Evaluation{Step: 100, Kept: tc.kept}, tc.measured))
			if tc.rewind > 0 {
				err = errors.Join(err, runs.RewindEvaluation(dir, tc.rewind))
			}
			if err != nil {
				t.Fatal(err)
			}
			ev, err := runs.ReadStoredEvaluation(dir, tc.asked)
			if _, outdated := errors.AsType[*runs.OutdatedError](err); outdated == tc.current || (ev != nil) != tc.current {
				t.Errorf("%v, want an evaluation: %t", err, tc.current)
			}
			if err := runs.StoreEvaluation(dir, &evaluate.Evaluation{Step: 100}, own); err != nil {
				t.Fatal(err)
			}
			if _, err := runs.ReadStoredEvaluation(dir, own); err != nil {
				t.Errorf("%v after a new evaluation", err)
			}
		})
	}
}
