package kelvin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"sync/atomic"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/runs/autoconfig"
	"github.com/kelvin-ebm/kelvin/internal/runs/query"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/evaluation"
)

// Model is a trained model on a device. Its methods may be called from several goroutines, and run one after another; a call stops
// waiting when its context ends. A question that it cannot answer gets a [*RefusalError].
type Model struct {
	evaluation atomic.Pointer[evaluation.Evaluation] // nil if its weights have none
	scratch    string                                // temporary folder that Close removes; "" for none

	inUse chan struct{} // a lock for which one can stop waiting; it guards the fields below
	query *query.Model  // keeps its compiled programs; nil after Close
	free  func() error
	calls uint64 // of Sample without a seed
}

// Open opens the folder of a run, whoever trained it: [Train], the command line, Python, or a cluster. Of o it reads Energy, ContextEnergy,
// Loss and Kernel, which must be those of the training. The network is needed only if it could not be exported, and an edited one is an
// error. A folder without a run gives [fs.ErrNotExist]. The caller closes the model.
//
// Set may have model.blend, which decides whether the model is the blend of network and mixture, and leaves the folder as it is.
func Open(ctx context.Context, dir string, o Options) (*Model, error) {
	ofBlend, others := model.SplitBlendSets(o.Set)
	if o.Steps != 0 || o.Seed != 0 || others != nil || o.Labels != nil || o.Contexts != nil || o.Resume || o.Dir != "" && o.Dir != dir {
		return nil, errors.New("kelvin: Open with Steps, Seed, Set, Labels, Contexts, Resume or another Dir, which are for Train: leave them out")
	}
	return open(ctx, dir, o, ofBlend...)
}

// open opens a run with overrides of model.blend. It does not read o.Set.
func open(ctx context.Context, dir string, o Options, ofBlend ...string) (_ *Model, err error) {
	defer recoverError(&err)
	options := runs.OpenOptions{Network: autoconfig.Request(o).Network(), Loss: o.Loss, Kernel: o.Kernel, WithoutRows: true}
	opened, err := runs.OpenRun(ctx, dir, options)
	if errors.Is(err, runs.ErrNoRun) {
		return nil, fmt.Errorf("kelvin: run %s: %w (%w), want the Dir of a training", dir, runs.ErrNoRun, fs.ErrNotExist)
	}
	if err != nil {
		return nil, wrap(err)
	}
	run, free := opened.Keep()
	asked, _, err := query.OfRun(run, options).WithBlend(ctx, ofBlend)
	if err != nil {
		return nil, errors.Join(wrap(err), free())
	}
	m := &Model{query: asked, free: free, inUse: make(chan struct{}, 1)}
	ev, err := m.query.Evaluation()
	if _, refused := errors.AsType[*query.Error](err); err != nil && !refused {
		return nil, errors.Join(wrap(err), free())
	}
	m.evaluation.Store(restateEvaluation(ev, advice.Train))
	return m, nil
}

// Close frees the device, and removes the files of a training without a Dir. A second call does nothing.
func (m *Model) Close() error {
	if m.inUse == nil {
		return nil
	}
	m.inUse <- struct{}{}
	defer func() { <-m.inUse }()
	if m.query == nil {
		return nil
	}
	m.query.Close()
	m.query = nil
	return errors.Join(m.free(), os.RemoveAll(m.scratch))
}

var errClosed = errors.New("kelvin: the model is closed")

// ask calls question while the model is open and nobody else uses it.
func ask[T any](ctx context.Context, m *Model, question func(*query.Model) (T, error)) (T, error) {
	return askFor(ctx, advice.Ask, m, question)
}

// askFor is ask for a task with settings of its own.
func askFor[T any](ctx context.Context, task advice.Task, m *Model, question func(*query.Model) (T, error)) (none T, err error) {
	if m.inUse == nil {
		return none, errClosed
	}
	select {
	case m.inUse <- struct{}{}:
	case <-ctx.Done():
		return none, wrap(ctx.Err())
	}
	defer func() { <-m.inUse }()
	defer recoverError(&err)
	if m.query == nil {
		return none, errClosed
	}
	answer, err := question(m.query)
	if err != nil {
		return none, wrapFor(task, err)
	}
	return answer, nil
}

// pointsOf returns rows as a model is asked about them.
func pointsOf(q *query.Model, rows [][]float64) (*datasets.Dataset, error) {
	x, err := autoconfig.Flatten(rows, q.Dim())
	if err != nil {
		return nil, err
	}
	return q.Points(x), nil
}

// Evaluation returns what the end of the training measured on held-out rows, with advice. It is nil unless these weights were evaluated:
// for a run that has not ended, also if it had ended once and was continued.
func (m *Model) Evaluation() *evaluation.Evaluation { return m.evaluation.Load() }

// restateEvaluation returns an evaluation whose advice names the options of this package; nil for nil.
func restateEvaluation(ev *evaluate.Evaluation, task advice.Task) *evaluation.Evaluation {
	return (*evaluation.Evaluation)(evaluate.Restate(ev, callerFor(task)))
}

// EvaluateOptions are the settings of [Model.Evaluate].
type EvaluateOptions struct {
	Set []string // keys of the sections sampler and evaluate, such as "evaluate.measure=2000", tempering.rungs, tempering.chains and model.blend
	// Save replaces the run's evaluation and report, so that [Model.LogProb] and [Model.Evaluation] use the result.
	Save bool
}

// Evaluate measures the model on its held-out rows again, as `coordinator evaluate` does.
func (m *Model) Evaluate(ctx context.Context, o EvaluateOptions) (*evaluation.Evaluation, error) {
	return askFor(ctx, advice.Evaluate, m, func(q *query.Model) (*evaluation.Evaluation, error) {
		found, err := q.Evaluate(ctx, query.EvaluateRequest{Set: o.Set, Save: o.Save})
		ev := restateEvaluation(found, advice.Evaluate)
		if err == nil && o.Save {
			m.evaluation.Store(ev)
		}
		return ev, err
	})
}

// Sample draws n rows. Each call gives new ones, unless it has the same [WithSeed]; the first gives those of `coordinator sample --run`.
// The keys of [WithSet] are those of the sampler section, model.blend, tempering.chains, and tempering.rungs unless they are noise levels.
func (m *Model) Sample(ctx context.Context, n int, options ...SampleOption) (*Samples, error) {
	settings := sampleOptions(options)
	if settings.known != nil {
		return nil, errors.New("kelvin: WithPosterior is an option of the function Sample, not of a trained model")
	}
	return askFor(ctx, advice.SampleRun, m, func(q *query.Model) (*Samples, error) {
		r, err := settings.withStarts(q, settings.request(n))
		if err != nil {
			return nil, err
		}
		if r.Seed == nil && n > 0 {
			r.Seed = m.nextSeed(q)
		}
		s, err := q.Sample(ctx, r)
		if err = cmp.Or(err, ctx.Err()); err != nil {
			return nil, err
		}
		return samplesOf(s, q.Dim()), nil
	})
}

// nextSeed returns the seed of a call for samples that has none. It is nil for the first, which then has that of the command line.
func (m *Model) nextSeed(q *query.Model) *uint64 {
	if m.calls++; m.calls == 1 {
		return nil
	}
	return new(q.Run().Parts.Config.Seed<<32 + 1<<31 + m.calls) // far from the seeds that people choose
}

// score returns one result of a request for each row.
func (m *Model) score(ctx context.Context, rows [][]float64, r query.ScoreRequest, result func(*query.Scores) []float64) ([]float64, error) {
	return ask(ctx, m, func(q *query.Model) ([]float64, error) {
		points, err := pointsOf(q, rows)
		if err != nil {
			return nil, err
		}
		scores, err := q.Score(ctx, points, r)
		if err != nil {
			return nil, err
		}
		return result(scores), nil
	})
}

// Energy returns E of each row: exp(−E) is the density up to a constant. A row with NaN gets the energy of its known numbers, or NaN if that
// needs a ladder, see [Density.Sample].
func (m *Model) Energy(ctx context.Context, rows [][]float64) (energy []float64, err error) {
	return m.score(ctx, rows, query.ScoreRequest{}, func(s *query.Scores) []float64 { return s.Energy })
}

// LogProb returns the log density of each row in the units of the data, in nats; for a row with NaN, that of its known numbers. The error is
// [ErrNoLogZ], with the reason, unless a reliable log Z was measured on these weights. A flow needs none, but complete rows. With more than 64
// numbers in a row its results are estimates, as are those of rows with NaN. [Model.FlowLogProb] gives their errors.
func (m *Model) LogProb(ctx context.Context, rows [][]float64) (logP []float64, err error) {
	return m.score(ctx, rows, query.ScoreRequest{LogProb: true}, func(s *query.Scores) []float64 { return s.LogProb })
}

// FlowLogProb is [Model.LogProb] with the standard error of each row in nats, which is nil if the results are exact. Those of rows with NaN
// are estimates too, under any model. label is the name or the number of a flow's class, for log p(x | label); with "" the labels have the
// shares that they have among the training rows.
func (m *Model) FlowLogProb(ctx context.Context, rows [][]float64, label string) (logP, stdErr []float64, err error) {
	logP, err = m.score(ctx, rows, query.ScoreRequest{LogProb: true, Product: query.Product{Label: given(label)}}, func(s *query.Scores) []float64 {
		stdErr = s.StdErr
		return s.LogProb
	})
	return logP, stdErr, err
}

// Export writes the whole model to an ONNX file for other runtimes, as `coordinator params export` does. Its input x has any number of rows
// in the units of the data. Its outputs are log_prob and energy, or without a reliable log Z only the energy: hasLogProb says which. The
// file of a vector field maps x, t and any labels y to the velocity. Other models than these and plain energies of real numbers are refused,
// with the reason no_export.
func (m *Model) Export(ctx context.Context, path string) (hasLogProb bool, err error) {
	return m.export(ctx, path, false)
}

// ExportWithGradient is [Model.Export] with the further output gradient, that of the energy for x, which has the shape of x.
func (m *Model) ExportWithGradient(ctx context.Context, path string) (hasLogProb bool, err error) {
	return m.export(ctx, path, true)
}

func (m *Model) export(ctx context.Context, path string, withGradient bool) (hasLogProb bool, err error) {
	return ask(ctx, m, func(q *query.Model) (bool, error) {
		file, err := q.Export(ctx, path, withGradient)
		return err == nil && slices.Contains(file.Outputs, "log_prob"), err
	})
}

// OutlierScores returns how odd each row is: about −log of the share of the model's rows that are as odd. It needs the default model of
// tables. A row with NaN is scored by its known numbers.
func (m *Model) OutlierScores(ctx context.Context, rows [][]float64) (scores []float64, err error) {
	return m.score(ctx, rows, query.ScoreRequest{Outliers: true}, func(s *query.Scores) []float64 { return s.Outlier })
}

// BrokenRules returns for each row the rules of the table that it breaks, as the evaluation's Rules lists them; nil for a row that keeps all.
func (m *Model) BrokenRules(rows [][]float64) ([][]string, error) {
	return ask(context.Background(), m, func(q *query.Model) ([][]string, error) {
		points, err := pointsOf(q, rows)
		if err != nil {
			return nil, err
		}
		broken := make([][]string, len(rows))
		copy(broken, q.BrokenRules(points))
		return broken, nil
	})
}

// ClassProb returns p(class | x) of each row, [rows][classes], and the names of the classes. The model must have been trained on labelled
// rows; the first call fits a classifier to them.
func (m *Model) ClassProb(ctx context.Context, rows [][]float64) (probabilities [][]float64, classes []string, err error) {
	got, err := ask(ctx, m, func(q *query.Model) (*query.Classes, error) {
		points, err := pointsOf(q, rows)
		if err != nil {
			return nil, err
		}
		return q.ClassProb(ctx, points)
	})
	if err != nil {
		return nil, nil, err
	}
	return got.Probabilities, got.Names, nil
}
