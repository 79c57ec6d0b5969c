package runjob

import (
	"cmp"
	"context"
	"encoding/json"
	"os"
	"path/filepath"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/report"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/samplejob"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/training"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// finishTraining does the end of a training: the evaluation, the samples, the figures and the report.
func finishTraining(ctx context.Context, p *model.Model, l samplejob.Leading) ([]byte, error) {
	ending, err := samplejob.DecodeEnding(l.Input)
	if err != nil {
		return nil, err
	}
	return inRun(ctx, p, l.Backend, l.Training, ending.Best, func(run *runs.Run) (Results, error) {
		if err := writeEnding(run, ending); err != nil {
			return Results{}, err
		}
		ev, err := run.Finish(ctx)
		if err != nil {
			return Results{}, err
		}
		conclusion := samplejob.Conclusion{Text: ev.Verdict, Evaluation: summary(ev), Result: evaluate.ResultOf(ev), Checksum: p.RowsSeen()}
		return Results{Conclusion: conclusion, Notes: p.Data.Notes}, nil
	})
}

// writeEnding writes what a training would have left in the run's folder, as far as the evaluation and the report read it.
func writeEnding(run *runs.Run, e samplejob.Ending) error {
	var info runlog.RunInfo
	if err := json.Unmarshal(e.Info, &info); err != nil {
		return err
	}
	info.Version, info.Seed = replica.Version(), run.Parts.Config.Seed
	info.Backend, info.Fingerprint = run.Backend.Kind(), run.Backend.Fingerprint().String()
	if err := runlog.WriteRunInfo(run.Dir, info); err != nil {
		return err
	}
	for _, page := range e.Frames {
		frames, err := report.UnpackFrames(page)
		if err != nil {
			return err
		}
		for _, frame := range frames {
			if err := frame.Save(run.Dir); err != nil {
				return err
			}
		}
	}
	if e.Halfway != nil {
		folder := filepath.Join(run.Dir, training.TrajectoryFolder)
		if err := os.Mkdir(folder, 0o777); err != nil {
			return err
		}
		if err := os.WriteFile(filepath.Join(folder, training.TrajectoryFile(e.HalfwayStep)), e.Halfway, 0o666); err != nil {
			return err
		}
	}
	return os.WriteFile(filepath.Join(run.Dir, runlog.MetricsFile), e.Metrics, 0o666)
}

// maxSentences keeps a summary well below [ledger.MaxTotals].
const maxSentences = 6

// summary returns what clients see of an evaluation without downloading it.
func summary(ev *evaluate.Evaluation) *api.Evaluation {
	s := &api.Evaluation{NLL: ev.Quoted(), NLLDoubt: ledger.Clip(ev.NLLDoubt), LogZ: ev.LogZ, Verdict: ledger.Clip(cmp.Or(ev.Verdict, ev.SamplesVerdict)), Fit: ledger.Clip(ev.Fit)}
	if s.NLL != nil {
		s.NLLError = ev.NLLError
	}
	for _, sentence := range ev.Sentences() {
		if len(s.Sentences) < maxSentences {
			s.Sentences = append(s.Sentences, ledger.Clip(sentence))
		}
	}
	return s
}
