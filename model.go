package kelvin

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"sync"

	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/sampling/trained"
	"github.com/kelvin-ebm/kelvin/pkg/evaluation"
	"github.com/kelvin-ebm/kelvin/pkg/runs"
)

// Model is a trained model on a device. Its methods may be called from several goroutines, and run one after another.
type Model struct {
	evaluation *evaluation.Evaluation // nil if the run has none
	scratch    string                 // temporary folder that Close removes; "" for none

	mu    sync.Mutex
	run   *runs.Run // keeps its compiled programs; nil after Close
	free  func() error
	calls uint64 // of Sample without a seed
}

// ErrNoLogZ says that log Z of a model was not measured, or is not reliable. Differences of [Model.Energy] do not need it.
var ErrNoLogZ = errors.New("no reliable log Z")

// Open opens the folder of a run, whoever trained it: [Train], the command line, Python, or a cluster. Of o it reads Energy, Loss and Kernel,
// which must be those of the training. The caller closes the model.
func Open(ctx context.Context, dir string, o Options) (*Model, error) {
	if o.Steps != 0 || o.Seed != 0 || o.Set != nil || o.Labels != nil || o.Resume || o.Dir != "" && o.Dir != dir {
		return nil, errors.New("kelvin: Open with Steps, Seed, Set, Labels, Resume or another Dir, which are for Train: leave them out")
	}
	return open(ctx, dir, o)
}

func open(ctx context.Context, dir string, o Options) (*Model, error) {
	opened, err := runs.OpenRun(ctx, dir, runs.OpenOptions{Network: o.Energy, Loss: o.Loss, Kernel: o.Kernel, WithoutRows: true})
	if err != nil {
		return nil, fmt.Errorf("kelvin: %w", err)
	}
	m := &Model{}
	m.run, m.free = opened.Keep()
	path := filepath.Join(dir, "evaluation.json")
	text, err := os.ReadFile(path)
	if errors.Is(err, os.ErrNotExist) {
		return m, nil
	}
	if err == nil {
		err = json.Unmarshal(text, &m.evaluation)
	}
	if err != nil {
		return nil, errors.Join(fmt.Errorf("kelvin: %s: %w; `coordinator evaluate` writes it again", path, err), m.free())
	}
	return m, nil
}

// Close frees the device, and removes the files of a training without a Dir. A second call does nothing.
func (m *Model) Close() error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.run == nil {
		return nil
	}
	m.run = nil
	return errors.Join(m.free(), os.RemoveAll(m.scratch))
}

// with calls use while the model is open and nobody else uses it.
func (m *Model) with(use func(run *runs.Run) error) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.run == nil {
		return errors.New("kelvin: the model is closed")
	}
	if err := use(m.run); err != nil {
		return fmt.Errorf("kelvin: %w", err)
	}
	return nil
}

// Evaluation returns what the end of the training measured on held-out rows, with advice; nil for a run that has not ended.
func (m *Model) Evaluation() *evaluation.Evaluation { return m.evaluation }

// Sample draws n rows. Each call gives new ones, unless it has the same [WithSeed]; the first gives those of `coordinator sample --run`.
// The keys of [WithSet] are those of the sampler section.
func (m *Model) Sample(ctx context.Context, n int, options ...SampleOption) (out *Samples, err error) {
	if n < 1 {
		return nil, fmt.Errorf("kelvin: %d samples, want at least 1", n)
	}
	asked := sampleOptions(options)
	if asked.known != nil {
		return nil, errors.New("kelvin: WithPosterior is an option of the function Sample, not of a trained model")
	}
	err = m.with(func(run *runs.Run) (err error) {
		own := *run
		if own.Parts, err = run.Parts.With(asked.sets); err != nil {
			return err
		}
		p := own.Parts
		o := trained.Plan(p, run.Trainer.Step(), sampling.Length{Samples: n})
		o.Seed = asked.seed
		if asked.seed == 0 {
			if m.calls++; m.calls > 1 {
				o.Seed = p.Config.Seed<<32 + 1<<31 + m.calls // far from the seeds that people choose
			}
		}
		s, err := own.Samples(ctx, o)
		if err = cmp.Or(err, ctx.Err()); err != nil {
			return err
		}
		out = newSamples(p.InUnits(s), p.Data.Dim, s.Round)
		return nil
	})
	return out, err
}

// Energy returns E of each row: exp(−E) is the density up to a constant. A row with NaN gets the energy of its known numbers, or NaN if that
// needs a ladder, see [Density.Sample].
func (m *Model) Energy(ctx context.Context, rows [][]float64) (energy []float64, err error) {
	err = m.with(func(run *runs.Run) (err error) {
		_, energy, err = energies(ctx, run, rows)
		return err
	})
	return energy, err
}

func energies(ctx context.Context, run *runs.Run, rows [][]float64) (x, energy []float64, err error) {
	if x, err = flatten(rows, run.Parts.Data.Dim); err != nil {
		return nil, nil, err
	}
	for at, v := range x {
		if math.IsNaN(v) {
			x[at] = 0
		}
	}
	got, err := run.EnergiesAt(ctx, x, false)
	if err != nil {
		return nil, nil, err
	}
	return x, got.Energy, knownEnergies(ctx, run, rows, got.Energy)
}

// LogProb returns the log density of each row in the units of the data, in nats. The error is [ErrNoLogZ], with the reason, if its level is
// not known.
func (m *Model) LogProb(ctx context.Context, rows [][]float64) (logP []float64, err error) {
	err = m.with(func(run *runs.Run) (err error) {
		switch ev := m.evaluation; {
		case ev == nil:
			return fmt.Errorf("%w: the run has no evaluation, `coordinator evaluate` makes one", ErrNoLogZ)
		case ev.Quoted() == nil || ev.LogZ == nil:
			return fmt.Errorf("%w: %s", ErrNoLogZ, cmp.Or(ev.NLLDoubt, ev.NLLNote, "it was not measured, which needs test rows"))
		}
		logZ := *m.evaluation.LogZ
		if run.Parts.Config.Model.Transform != "auto" { // log Z is then that of the scaled rows
			for _, scale := range run.Parts.Constants().Data.Scale {
				logZ -= math.Log(math.Abs(scale))
			}
		}
		_, logP, err = energies(ctx, run, rows)
		for i, e := range logP {
			logP[i] = -e - logZ
		}
		return err
	})
	return logP, err
}

// OutlierScores returns how odd each row is: about −log of the share of the model's rows that are as odd. It needs the default model of
// tables; see [evaluation.Parts.OutlierScores]. A row with NaN gets NaN.
func (m *Model) OutlierScores(ctx context.Context, rows [][]float64) (scores []float64, err error) {
	err = m.with(func(run *runs.Run) error {
		x, energy, err := energies(ctx, run, rows)
		for i := 0; i < len(rows) && err == nil; i++ {
			if slices.ContainsFunc(rows[i], math.IsNaN) {
				energy[i] = math.NaN()
			}
		}
		if err == nil {
			scores, err = run.Parts.OutlierScores(ctx, run.Backend, run.Trainer, x, energy)
		}
		return err
	})
	return scores, err
}
