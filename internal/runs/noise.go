package runs

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// noises are compared for loss.data_noise: auto, in standard deviations of the column with the smallest one.
var noises = []float64{0, 0.05, 0.15, 0.5}

const (
	noiseLooks            = 8    // measurements on held-out rows in a trial
	noiseHeldOut          = 0.15 // share of the rows that judge, if the experiment holds out none
	minStepsBetweenChecks = 25   // steps between two measurements, at least
)

// chooseNoise finds loss.data_noise for an experiment whose noise is 0 now. It makes a trial with each of several noises, always on the same
// rows, and returns the one with the best likelihood of held-out rows, with a sentence about it. A noise whose advantage over 0 is within the
// error of log Z is not chosen. The test rows have no part in this. A trial is as long as the training, since a shorter one overfits less.
func chooseNoise(ctx context.Context, p *model.Model, opts Options) (noise float64, why string, err error) {
	defer func() {
		if err != nil {
			err = fmt.Errorf("loss.data_noise: auto: %w", err)
		}
	}()
	dir, err := os.MkdirTemp("", "kelvin-noise-")
	if err != nil {
		return 0, "", err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	if !p.Own { // An exported network is in the experiment.
		opts.Network = nil
	}
	trial := p.Config.Clone()
	if p.Data.Validation == nil {
		if opts.Data != nil {
			return 0, "", errors.New("the rows come from a program, which holds out none of them: use a number, or rows of a file")
		}
		trial.Data.ValidationFraction = new(noiseHeldOut)
	}
	steps := p.Steps
	if trial.Train.OnlyTimed() {
		const stepsOfTimedTrial = 3000
		steps = stepsOfTimedTrial
	}
	trial.Train.MaxTime = 0
	every := max(minStepsBetweenChecks, steps/noiseLooks)
	last := every * min(noiseLooks, max(1, steps/every))
	trial.Reopen(p.Steps)
	trial.Train.Epochs, trial.Train.Steps, trial.Train.Patience, trial.Train.Frames = 0, last+1, 0, 0 // the last step is never made, so that nothing is evaluated after it
	trial.Evaluate.Every = every

	unit := narrowestColumn(p)
	var best, plain fitness
	var tried []string
	for i, share := range noises {
		trial := trial.Clone()
		trial.Loss.DataNoise = rounded(share * unit)
		got, err := judgeNoise(ctx, trial, filepath.Join(dir, fmt.Sprint(i)), last, p.Config.Train.Patience > 0, opts)
		if err != nil {
			return 0, "", err
		}
		tried = append(tried, fmt.Sprintf("%g", trial.Loss.DataNoise))
		if i == 0 {
			best, plain = got, got
		} else if got.nll < best.nll && plain.nll-got.nll > math.Hypot(plain.stdErr, got.stdErr) {
			best, noise = got, trial.Loss.DataNoise
		}
	}
	if math.IsInf(best.nll, 1) {
		return 0, "", errors.New("no trial had a reliable likelihood of held-out rows: use a number")
	}
	why = fmt.Sprintf("loss.data_noise: %g was chosen from %s by held-out rows", noise, strings.Join(tried, ", "))
	if noise > 0 && !math.IsInf(plain.nll, 1) {
		why += fmt.Sprintf(", which it explains %.3g nats per row better than 0 after %d steps", plain.nll-best.nll, last)
	}
	if held := p.Data.Validation; held != nil {
		why += fmt.Sprintf("; the training uses the other %d rows", p.Data.N())
	} else {
		why += fmt.Sprintf("; the training uses all %d rows", p.Data.N())
	}
	return noise, why, nil
}

// decideNoise chooses loss.data_noise, and builds the parts of the run with it.
func (r *run) decideNoise(ctx context.Context, cfg *experiment.Config) error {
	if r.opts.Progress != nil {
		fmt.Fprintf(r.opts.Progress, "loss.data_noise: auto: %d trials come first\n", len(noises))
	}
	noise, why, err := chooseNoise(ctx, r.parts, r.opts)
	if err != nil {
		return err
	}
	if r.opts.Progress != nil {
		fmt.Fprintln(r.opts.Progress, why)
	}
	cfg = cfg.Clone()
	cfg.Loss.DataNoise, r.chosen = noise, why
	r.parts, err = r.opts.buildNew(ctx, cfg, "")
	return err
}

// fitness is the mean −log p of held-out rows in a trial, in nats, with the standard error of its log Z; +Inf if it is not reliable.
type fitness struct{ nll, stdErr float64 }

// judgeNoise trains an experiment until the given step. It returns the best fitness if the training will keep its best weights, otherwise the last.
func judgeNoise(ctx context.Context, cfg *experiment.Config, dir string, last int, keepsBest bool, opts Options) (fitness, error) {
	short, end := context.WithCancelCause(ctx)
	defer end(nil)
	found, enough := fitness{nll: math.Inf(1)}, errors.New("enough steps")
	_, err := Train(short, cfg, Options{Out: dir, Backend: opts.Backend, Cores: opts.Cores, Network: opts.Network, Loss: opts.Loss, Kernel: opts.Kernel,
		Data: opts.Data, Test: opts.Test, Params: opts.Params, Each: func(rec runlog.Record) {
			now := fitness{nll: math.Inf(1)}
			_, measured := rec.Number(evaluate.NLLInDoubtKey)
			if nll, ok := rec.Number(evaluate.NLLKey); ok {
				now.nll, measured = nll, true
				now.stdErr, _ = rec.Number("log_z_std_err")
			}
			if measured && (!keepsBest || now.nll < found.nll) {
				found = now
			}
			if rec.Step >= last {
				end(enough)
			}
		}})
	switch {
	case ctx.Err() != nil:
		return found, ctx.Err()
	case err != nil && !errors.Is(context.Cause(short), enough):
		return found, err
	}
	return found, nil
}

// narrowestColumn returns the smallest standard deviation of the columns that are not constant, over at most 10,000 training rows; 1 without such a column.
func narrowestColumn(p *model.Model) float64 {
	dim, n := p.Data.Dim, min(p.Data.N(), 10_000)
	sums, squares, first, row := make([]float64, dim), make([]float64, dim), make([]float64, dim), make([]float64, dim)
	p.Data.ReadRow(first, 0)
	for i := range n {
		p.Data.ReadRow(row, i*p.Data.N()/n)
		for j, v := range row {
			v -= first[j] // which keeps the digits of columns far from 0
			sums[j] += v / float64(n)
			squares[j] += v * v / float64(n)
		}
	}
	narrowest := math.Inf(1)
	for j := range dim {
		if sd := math.Sqrt(squares[j] - sums[j]*sums[j]); sd > 1e-9*math.Abs(first[j]) && sd > 0 {
			narrowest = min(narrowest, sd)
		}
	}
	if math.IsInf(narrowest, 1) {
		return 1
	}
	return narrowest
}

// rounded returns a number with two digits.
func rounded(v float64) float64 {
	if v == 0 {
		return 0
	}
	unit := math.Pow(10, math.Floor(math.Log10(v))-1)
	return cmp.Or(math.Round(v/unit)*unit, v)
}

// undecided reports whether an experiment leaves its noise to be chosen.
func undecided(cfg *experiment.Config) bool { return cfg.Loss.DataNoise == losses.AutoNoise }
